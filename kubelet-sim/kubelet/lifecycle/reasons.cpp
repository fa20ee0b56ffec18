// Reads the reasons from a container's record and its log.
#include "kubelet-sim/kubelet/lifecycle/reasons.hpp"

#include <algorithm>

#include "libs/os/images/failure_line.hpp"

namespace kubeloop::kubelet_sim {

bool may_print_secrets(const api::Pod& pod) {
  const auto reads = [](const api::Container& container) {
    return std::ranges::any_of(container.env,
                               [](const auto& one) { return one.valueFrom && one.valueFrom->secretKeyRef; }) ||
           std::ranges::any_of(container.envFrom, [](const auto& one) { return static_cast<bool>(one.secretRef); });
  };
  const auto holds = [](const api::Volume& volume) {
    const auto is_secret = [](const auto& source) { return static_cast<bool>(source.secret); };
    return is_secret(volume) || (volume.projected && std::ranges::any_of(volume.projected->sources, is_secret));
  };
  return std::ranges::any_of(pod.spec.containers, reads) || std::ranges::any_of(pod.spec.initContainers, reads) ||
         std::ranges::any_of(pod.spec.ephemeralContainers, reads) || std::ranges::any_of(pod.spec.volumes, holds);
}

api::Reason exit_reason(const api::Pod& pod, const ContainerRecord& record) {
  if (record.reason == "OOMKilled") {
    const auto limit = record.resources.limits.find("memory");
    return api::Reason("out-of-memory").with("limit", limit == record.resources.limits.end() ? "" : limit->second);
  }
  const bool is_secret = may_print_secrets(pod);
  if (record.reason == "StartError") return api::Reason("start-error").with("message", is_secret ? "" : record.message);
  const auto& log = record.inside->log;
  const std::string end = log.text(log.position_of_last(kFailureLogLines));
  return api::Reason("exit-code")
      .with("code", record.exit_code)
      .with("log", failure_line(record.spec_image, end, is_secret));
}

api::Reason restart_reason(const api::Pod& pod, const api::Container& container, const ContainerRecord& record) {
  if (record.is_removed()) return api::Reason("restart-all");
  if (record.is_stopping) return api::Reason("was-stopped");
  const std::string& policy = container.restartPolicy.empty() ? pod.spec.restartPolicy : container.restartPolicy;
  if (policy == "Never" || (policy == "OnFailure" && record.exit_code == 0))
    return api::Reason("restart-rule").with("code", record.exit_code);
  return api::Reason("restart-policy").with("code", record.exit_code).with("policy", policy);
}

}  // namespace kubeloop::kubelet_sim
