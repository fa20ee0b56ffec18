// The exams that a learner has finished, each in a few figures. The command line keeps them in one file, and the
// playground in its storage.
#pragma once
#include <cstdint>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "features/labs/results/results.hpp"

namespace kubeloop::lab {

inline constexpr std::size_t kMaxPastExams = 200;  // beyond it, the oldest is forgotten
inline constexpr std::size_t kMaxReviews = 50;     // beyond it, the oldest exam keeps only these figures

struct PastExam {
  std::string id;        // of its Outcome: "exam-cka" or "quiz-kcna"
  std::string finished;  // RFC 3339
  std::uint64_t seed = 0;
  std::int64_t seconds = 0;
  int tasks = 0;
  int percent = 0;
  bool is_passed = false;
  std::string weakest_domain;  // its title; "" if all points were earned
  std::int64_t started = 0;    // seconds since 1970; 0: `seconds` before it finished

  bool operator==(const PastExam&) const = default;
};
void to_json(nlohmann::json& out, const PastExam& exam);
void from_json(const nlohmann::json& in, PastExam& exam);

PastExam past_exam_of(const Outcome& outcome);
// Whether both are one exam: handed in twice, or still running in a copy. A running one has no `finished`.
bool is_same_sitting(const PastExam& one, const PastExam& other);

// The oldest first; none if there is no file. An error if the file is damaged or has a newer format.
Result<std::vector<PastExam>> load_past_exams(const std::string& state_folder);
// Renames a damaged file, so that a new list can begin. Returns its new path, or "" if it is not damaged.
Result<std::string> set_damaged_past_exams_aside(const std::string& state_folder);
// Replaces the entry of the same exam, so that an interrupted hand-in can be repeated. A file that cannot be read stays
// as it is, and its error is returned.
Result<void> add_past_exam(const std::string& state_folder, const PastExam& exam);

}  // namespace kubeloop::lab
