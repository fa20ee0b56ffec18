// What a write asks for besides its object. The registry reads it from the request, and admission shows it to policies
// and webhooks.
#pragma once
#include <cstdint>
#include <functional>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>

namespace kubeloop::apiserver {

struct DeleteOptions {
  std::optional<std::int64_t> grace_seconds;
  std::string propagation_policy;  // "", Orphan, Background, Foreground
  std::optional<bool> orphan_dependents;
  std::optional<std::string> uid, resource_version;  // preconditions
  bool is_dry_run = false;

  DeleteOptions() = default;
};

// How admission sees a write to the subresource `scale`, which the update knows only as one of the parent.
struct ScaleView {
  std::function<nlohmann::json(const nlohmann::json& parent)> scale_of;
  std::function<void(const nlohmann::json& scale, nlohmann::json& parent)> set_replicas;
};

}  // namespace kubeloop::apiserver
