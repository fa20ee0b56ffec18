// Which pods of a node `kubectl drain` evicts, and which make it give up. Pure. Source: k8s.io/kubectl/pkg/drain.
#pragma once
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

namespace kubeloop::api {

// The flags of the same names.
struct DrainFlags {
  bool ignores_daemon_sets = false;
  bool deletes_empty_dir_data = false;
  bool forces = false;
};

struct DrainPlan {
  std::vector<nlohmann::json> evicted;
  // Each is a reason with its pods, in kubectl's words: "REASON: a/b, c/d". With a refusal, nothing may be evicted.
  std::vector<std::string> refusals;
  std::vector<std::string> warnings;
};

// `pods` is the array of the node's pods.
DrainPlan plan_drain(const nlohmann::json& pods, const DrainFlags& flags);

}  // namespace kubeloop::api
