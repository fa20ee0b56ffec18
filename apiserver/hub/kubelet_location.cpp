// Reads the address of a kubelet from its Node.
#include "apiserver/hub/kubelet_location.hpp"

#include "apiserver/kinds/strategies/strategy.hpp"
#include "libs/api/status.hpp"

namespace kubeloop::apiserver {

Result<Location> kubelet_of(const Json& node) {
  const Json& status = member(node, "status");
  const Json& addresses = member(status, "addresses");
  Location out;
  out.scheme = "https";
  for (const char* type : {"InternalIP", "ExternalIP", "Hostname"}) {
    for (const Json& one : addresses) {
      if (out.host.empty() && text_at(one, "type") == type) out.host = text_at(one, "address");
    }
  }
  if (out.host.empty()) return failure(api::plain_error("no preferred addresses found; known addresses: []"));
  const auto port = number_at(member(member(status, "daemonEndpoints"), "kubeletEndpoint"), "Port");
  out.port = std::to_string(port > 0 ? port : 10250);
  const Json& annotations = member(member(node, "metadata"), "annotations");
  out.served_at = text_at(annotations, "kubeloop.dev/served-at");
  // Whoever may annotate a node must not choose what its kubelet is asked.
  if (out.served_at.find_first_not_of("0123456789abcdef.:/") != std::string::npos) out.served_at.clear();
  return out;
}

Result<std::string> kubelet_url(const Json& node) {
  const auto location = kubelet_of(node);
  if (!location) return std::unexpected(location.error());
  return location->real_url();
}

}  // namespace kubeloop::apiserver
