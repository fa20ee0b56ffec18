// The labs, questions and scenarios that the playground offers: the built-in ones, and the labs of archives. The code
// that runs them reads folders, so they are written to the module's file system in memory when they are needed.
#pragma once
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "features/labs/quiz/bank.hpp"
#include "scenario-runner/language/scenario.hpp"

namespace kubeloop::playground {

class Library {
 public:
  // Its labs replace those with the same ids. Errors: those of read_archive(), and 404 when it has no lab.
  Result<void> add_archive(const std::string& name, std::string_view bytes);

  Result<lab::Catalogue> catalogue() const;
  // 404 for an unknown id, 501 for a lab that cannot run here.
  Result<lab::Lab> load_lab(const std::string& id, std::uint64_t seed) const;

 private:
  std::vector<std::string> folders_;  // of the archives
};

bool is_built_in(const lab::LabInfo& info);
// Why the lab cannot run in the browser; "" if it can.
std::string obstacle_of(const lab::LabInfo& info);

// [{name, question, path, isLesson}] of those that run in virtual time. The path is that in the source tree.
nlohmann::json describe_scenarios();
// 404 for an unknown name.
Result<simulator::Scenario> built_in_scenario(const std::string& name);

Result<quiz::Bank> built_in_questions();
// The scenario that shows the answer to the question with this key. 404 if it has none.
Result<simulator::Scenario> scenario_of_question(const std::string& key);

}  // namespace kubeloop::playground
