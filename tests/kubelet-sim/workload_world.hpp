// For tests: a KubeletWorld with a network, in which pods and other objects are written as in a manifest.
#pragma once
#include <fmt/ranges.h>

#include "libs/api/codec/yaml.hpp"
#include "libs/api/resource.hpp"
#include "tests/kubelet-sim/kubelet_world.hpp"

namespace kubeloop::kubelet_sim {

class WorkloadWorld : public KubeletWorld {
 public:
  explicit WorkloadWorld(KubernetesRelease release = {}) : KubeletWorld(1, 1, std::nullopt, false, release) {
    run_for(1s);
    give_network();
  }
  void create(const std::string& path, const std::string& yaml) {
    const auto answer = hub.post(path, api::parse_yaml(yaml, "object")->front().value);
    REQUIRE_MESSAGE(answer.code == 201, answer.body);
  }
  void start(const std::string& name, const std::string& container, const std::string& more = "") {
    create(
        api::kPods.path("default", ""),
        fmt::format("{{metadata: {{name: {}}}, spec: {{nodeName: node-1, restartPolicy: Never, containers: [{{name: c, "
                    "{}}}], {}}}}}",
                    name, container, more));
    run_for(15s);
  }
  std::string log(const std::string& name) { return hub.get(api::kPods.path("default", name) + "/log").body; }
  std::string events(const std::string& name) { return fmt::format("{}", fmt::join(events_about("Pod", name), "\n")); }
};

}  // namespace kubeloop::kubelet_sim
