// Finds the Services that a pod is told to call: in its variables, arguments and configuration files, and in the
// commands with which scripts wait for a server. Pure.
#pragma once
#include <nlohmann/json.hpp>

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "scenario-runner/diagnosis/evidence.hpp"

namespace kubeloop::simulator {

struct ServiceAddress {
  std::string namespace_;
  std::string name;
  int port = 0;  // 0: not known
};

class ServiceAddresses {
 public:
  // `manifests` must outlive this.
  explicit ServiceAddresses(const std::vector<nlohmann::json>& manifests);

  // `spec` is that of a pod or a pod template among the manifests.
  std::vector<ServiceAddress> in_pod(const diagnosis::Part& spec);

 private:
  // Nothing for a name outside the cluster.
  [[nodiscard]] std::optional<ServiceAddress> service_at(std::string_view host, int port,
                                                         const std::string& own_namespace) const;

  const std::vector<nlohmann::json>& manifests_;
  std::set<std::string, std::less<>> namespaces_ = {"default"};
  diagnosis::Evidence evidence_;
};

}  // namespace kubeloop::simulator
