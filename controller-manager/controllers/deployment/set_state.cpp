// Updates the annotations of ReplicaSets, and computes the limits from maxSurge and maxUnavailable.
#include "controller-manager/controllers/deployment/set_state.hpp"

#include <algorithm>
#include <array>
#include <string_view>

#include "controller-manager/framework/field_values.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::controller_manager {
namespace {

constexpr std::size_t kLongestHistory = 2000;

constexpr std::array<std::string_view, 6> kNotCopied = {
    "kubectl.kubernetes.io/last-applied-configuration",
    kRevision,
    kRevisionHistory,
    kDesiredReplicas,
    kMaxReplicas,
    "deprecated.deployment.rollback.to",
};

// Drops the oldest revisions when the history would become too long.
std::string append_revision(std::string history, const std::string& revision) {
  while (!history.empty() && history.size() + 1 + revision.size() > kLongestHistory) {
    auto comma = history.find(',');
    history = comma == std::string::npos ? std::string() : history.substr(comma + 1);
  }
  return history.empty() ? revision : history + "," + revision;
}

}  // namespace

bool is_rolling_update(const api::Deployment& deployment) {
  return deployment.spec.strategy.type != "Recreate";
}

RolloutLimits rollout_limits(const api::Deployment& deployment) {
  RolloutLimits limits;
  if (!is_rolling_update(deployment)) return limits;
  std::int64_t wanted = wanted_replicas(deployment);
  std::string surge = "25%", unavailable = "25%";
  if (const auto& rolling = deployment.spec.strategy.rollingUpdate) {
    if (!rolling->maxSurge.empty()) surge = rolling->maxSurge;
    if (!rolling->maxUnavailable.empty()) unavailable = rolling->maxUnavailable;
  }
  limits.surge = int_or_percent(surge, wanted, true).value_or(0);
  limits.unavailable = int_or_percent(unavailable, wanted, false).value_or(0);
  if (limits.surge == 0 && limits.unavailable == 0) limits.unavailable = 1;
  limits.unavailable = std::min(limits.unavailable, wanted);
  return limits;
}

std::optional<std::int64_t> number_in(const api::StringMap& annotations, const char* key) {
  auto it = annotations.find(key);
  if (it == annotations.end()) return std::nullopt;
  return parse_number<std::int64_t>(it->second);
}

std::int64_t highest_revision(const std::vector<SetState>& sets) {
  std::int64_t highest = 0;
  for (const auto& set : sets) highest = std::max(highest, number_in(set.annotations, kRevision).value_or(0));
  return highest;
}

void set_revision_annotations(SetState& set, const api::Deployment& deployment, std::int64_t revision) {
  for (const auto& [key, value] : deployment.metadata.annotations) {
    if (std::ranges::find(kNotCopied, key) == kNotCopied.end()) set.annotations[key] = value;
  }
  auto it = set.annotations.find(kRevision);
  bool has_one = it != set.annotations.end() && !it->second.empty();
  auto number = number_in(set.annotations, kRevision);
  if (has_one && !number) return;  // not a number: another client has set it
  // It stays higher if old sets have been removed since.
  if (number.value_or(0) >= revision) return;
  if (has_one) {
    auto& history = set.annotations[kRevisionHistory];
    history = append_revision(history, it->second);
  }
  set.annotations[kRevision] = std::to_string(revision);
}

void set_size_annotations(SetState& set, const api::Deployment& deployment) {
  std::int64_t wanted = wanted_replicas(deployment);
  set.annotations[kDesiredReplicas] = std::to_string(wanted);
  set.annotations[kMaxReplicas] = std::to_string(wanted + rollout_limits(deployment).surge);
}

}  // namespace kubeloop::controller_manager
