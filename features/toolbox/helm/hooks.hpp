// Helm's rules for hooks and for the objects that it never deletes, which the annotations of a manifest decide. Pure.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include <nlohmann/json_fwd.hpp>

namespace kubeloop::kubelet_sim::helm {

struct Hook {
  std::string name;
  std::string kind;
  std::vector<std::string> events;  // none: the manifest is not a hook
  std::int64_t weight = 0;
  std::vector<std::string> delete_policies;

  static Hook of(const nlohmann::json& manifest);
  // `moment` is "before-hook-creation", "hook-succeeded" or "hook-failed". A CRD is never deleted.
  bool is_deleted_at(std::string_view moment) const;
};

struct HookStep {
  enum class Kind : std::uint8_t { kDelete, kCreate, kAwait };
  Kind kind;
  std::size_t hook;  // an index
};

// What happens at an event such as "pre-install", as long as no hook fails.
std::vector<HookStep> plan_hooks(const std::vector<Hook>& hooks, std::string_view event);

// Whether the object stays when its release no longer has it.
bool is_kept(const nlohmann::json& object);

}  // namespace kubeloop::kubelet_sim::helm
