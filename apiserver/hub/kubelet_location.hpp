// Where the API server reaches the kubelet of a node, and the pods behind it.
#pragma once
#include <nlohmann/json_fwd.hpp>
#include <string>

#include "libs/base/result.hpp"

namespace kubeloop::apiserver {

// Where a request goes.
struct Location {
  std::string scheme, host;
  std::string port;       // "": that of the scheme
  std::string target;     // path and query
  std::string served_at;  // where the simulated node really answers: "127.0.0.1:PORT"; "" = at its own address
  std::string pod_route;  // below `served_at`, if the address is that of a simulated pod

  std::string address() const {
    const auto shown = host.contains(':') ? "[" + host + "]" : host;
    return shown + ":" + (port.empty() ? (scheme == "https" ? "443" : "80") : port);
  }
  std::string url() const { return scheme + "://" + address() + target; }
  std::string real_url() const { return served_at.empty() ? url() : "http://" + served_at + pod_route + target; }
};

// The kubelet of this Node, as its status says. 500 if it has no address.
Result<Location> kubelet_of(const nlohmann::json& node);
// The URL, without a path, at which HubOptions::nodes reaches the kubelet of this Node. 500 if it has no address.
Result<std::string> kubelet_url(const nlohmann::json& node);

}  // namespace kubeloop::apiserver
