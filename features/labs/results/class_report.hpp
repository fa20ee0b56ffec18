// What a teacher learns from the results of a class: the grades, the results whose lab was edited, and the checks that
// failed most. Pure functions.
#pragma once
#include <cstdint>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "features/labs/results/results.hpp"

namespace kubeloop::lab {

// The labs as the teacher has them.
struct Originals {
  struct Copy {
    std::string digest;
    bool is_built_in = false;
  };
  std::map<std::string, Copy> labs;  // by id
  std::string release;               // of this program, as in Outcome
};

// How the lab of a result compares with the original. An exam has the last of the states of its labs.
enum class LabState : std::uint8_t {
  kSame,
  kNoDigest,      // as in the results of earlier releases
  kUnknown,       // the teacher has no lab with that id
  kOtherRelease,  // it differs from the built-in lab, which may be so because the learner has another release
  kEdited,
};
LabState state_of_labs(const Outcome& outcome, const Originals& originals);

// The best result of each learner in each lab or exam, and the mean of each column. A result that has a remark, such as
// "saw solution", counts only if the learner has none without.
Table class_table(const std::vector<Outcome>& outcomes, const Originals& originals = {});
// The same for a spreadsheet: the cells hold only percentages, and a last column has the remarks and hints.
Table class_sheet(const std::vector<Outcome>& outcomes, const Originals& originals);
// The checks that fail in the results of that table, those that fail most first. Leaves out labs that differ.
Table failed_checks_table(const std::vector<Outcome>& outcomes, const Originals& originals);
// A line for each thing that the teacher should look into.
std::vector<std::string> class_notes(const std::vector<Outcome>& outcomes, const Originals& originals);
// Every result that was handed in, not only the best of each learner, and the failed checks.
nlohmann::ordered_json class_json(const std::vector<Outcome>& outcomes, const Originals& originals);

}  // namespace kubeloop::lab
