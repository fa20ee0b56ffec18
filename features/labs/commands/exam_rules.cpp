// Names the commands that an exam does not allow.
#include "features/labs/commands/exam_rules.hpp"

#include "features/labs/attempt.hpp"
#include "kubeloop/command_runtime.hpp"

namespace kubeloop::cli {

bool refuses_in_exam(const std::string& cluster) {
  if (!cluster.starts_with(lab::kExamPrefix) || !lab::is_attempt(cluster)) return false;
  Terminal().error(
      "this command is disabled during an exam, because it would give the diagnosis away; use kubectl and `kubeloop "
      "ssh`, or end the exam with `kubeloop exam finish`");
  return true;
}

}  // namespace kubeloop::cli
