// Holds the table, and answers for a build that lacks labs.
#include "kubeloop/command_features.hpp"

namespace kubeloop::cli {

CommandFeatures& command_features() {
  static CommandFeatures features;
  return features;
}

bool is_lab_cluster(const std::string& cluster) {
  const auto& labs = command_features().labs;
  return labs && labs->is_lab(cluster);
}

bool is_exam_cluster(const std::string& cluster) {
  const auto& labs = command_features().labs;
  return labs && labs->is_exam(cluster);
}

bool refuses_in_exam(const std::string& cluster) {
  if (!is_exam_cluster(cluster)) return false;
  Terminal().error(
      "this command is disabled during an exam, because it would give the diagnosis away; use kubectl and `kubeloop "
      "ssh`, or end the exam with `kubeloop exam finish`");
  return true;
}

}  // namespace kubeloop::cli
