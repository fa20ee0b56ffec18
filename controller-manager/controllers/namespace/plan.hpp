// Tracks how far the deletion of a namespace's content has progressed and reports it in the namespace's status. Pure.
// Source: Kubernetes' namespaced resources deleter (pkg/controller/namespace/deletion); pods are deleted first,
// everything else when they are gone (KEP-5080).
#pragma once
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "controller-manager/framework/effects.hpp"
#include "libs/api/views/core.hpp"
#include "libs/api/views/pod.hpp"
#include "libs/base/result.hpp"
#include "libs/base/time.hpp"

#include <nlohmann/json.hpp>

namespace kubeloop::controller_manager {

// The entry of spec.finalizers that this controller removes.
inline constexpr const char* kNamespaceFinalizer = "kubernetes";

// The objects of one kind that remain after their deletion was requested.
struct KindRemoval {
  std::string group, version, plural;
  std::int64_t remaining = 0;
  std::map<std::string, std::int64_t> finalizers;  // finalizer -> number of remaining objects that have it
  std::int64_t estimate_seconds = 0;               // expected time until they are gone; 0 if unknown
  std::string error;                               // "" if there was no error

  bool is_pods() const { return group.empty() && plural == "pods"; }
};

// The result of one deletion round over all kinds.
struct ContentRemoval {
  std::string discovery_error;
  std::vector<KindRemoval> kinds;

  std::int64_t estimate_seconds() const;
  // All errors in one line, "" if there were none. After an error the round is repeated with backoff.
  std::string error() const;
};

// Evaluates the remaining objects of a kind. They are expected if there is an estimate or they have finalizers
// (estimate then: 15 s); otherwise they are an error.
void judge_remaining(KindRemoval& kind, const std::string& namespace_, const std::vector<api::ObjectMeta>& left);

// The longest grace period, in seconds, of the namespace's pods that have not ended; 0 if the namespace has been
// terminating for longer than that.
std::int64_t pods_estimate(const std::vector<std::shared_ptr<const api::Pod>>& pods, const api::Namespace& namespace_,
                           WallTime now);

// How long to wait before the next round if no event arrives. Source: worker in namespace_controller.go.
inline Duration requeue_delay(std::int64_t estimate_seconds) {
  return std::chrono::seconds(estimate_seconds / 2 + 1);
}
// The patch for status.conditions; no value if they are up to date.
std::optional<nlohmann::json> plan_conditions(const api::Namespace& namespace_, const ContentRemoval& removal,
                                              WallTime now);

// Removes this controller's finalizer from the namespace, whose text this is.
Effects plan_finalizing(const std::string& text);

}  // namespace kubeloop::controller_manager
