// Patches a node, and deletes its pods.
#include "features/scheduling/whatif/node_requests.hpp"

#include <tuple>
#include <utility>
#include <vector>

namespace kubeloop::simulator {

awaitable<void> cordon_node(client::ApiClient& client, std::string node) {
  std::ignore = co_await client.raw("PATCH", api::kNodes.path("", node), "application/merge-patch+json",
                                    R"({"spec":{"unschedulable":true}})", client::Cause());
}

awaitable<void> delete_pods_on(const Census& census, client::ApiClient& client, std::string node) {
  std::vector<std::pair<std::string, std::string>> names;
  for (const Census::Pod& pod : census.pods()) {
    if (pod.counts && pod.view->spec.nodeName == node && pod.workload->plural != "daemonsets")
      names.emplace_back(pod.view->metadata.namespace_, pod.view->metadata.name);
  }
  for (const auto& [space, name] : names)
    std::ignore = co_await client.remove(api::kPods, space, name, R"({"gracePeriodSeconds":0})", client::Cause());
}

}  // namespace kubeloop::simulator
