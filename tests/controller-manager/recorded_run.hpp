// Repeats a recording of tests/golden/controllers on an API server, a scheduler and a controller manager in virtual
// time (recorded_run.cpp), and compares the outcome with the recorded one (recorded_outcome.cpp).
#pragma once
#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "libs/api/views/meta.hpp"

namespace kubeloop::controller_manager {

// The namespace of every run; the recordings say {ns}.
inline const std::string kRunNamespace = "the-recording";

// What came of the steps, in the notation of the recordings. Objects are called "Pod/web-0".
struct RunOutcome {
  std::map<std::string, nlohmann::json> objects;  // their last states
  std::vector<std::string> order;                 // "new Pod/web-0", "gone Pod/web-0"
  nlohmann::json events;                          // each has `about`, `type`, `reason` and `message`
  std::vector<std::string> failed_steps;
};

RunOutcome repeat_recording(const nlohmann::json& recording);
// One line for each difference. It does not count which of several equal pods was chosen, nor which node.
std::vector<std::string> differences(const nlohmann::json& recording, const RunOutcome& outcome);

// Translates between the random names of a run and those of the recordings, in which web-H1-R2 is the second pod of the
// first template.
class StableNames {
 public:
  // Call this for every new object, in the order of their creation.
  void learn(const std::string& kind, const api::ObjectMeta& object);
  std::string stable(std::string text) const;
  std::string real(std::string text) const;
  // The object as a recording has it: without the defaults of pods, and without what differs in every run.
  nlohmann::json stable_object(nlohmann::json object) const;

 private:
  std::map<std::string, std::string, std::greater<>> names_, hashes_;  // by real name; a prefix comes after the name
  std::map<std::string, int> suffixes_;                                // how many, by prefix
  long first_minute_ = 0;
};

void replace_everywhere(std::string& text, const std::string& from, const std::string& to);

}  // namespace kubeloop::controller_manager
