// What one sync of a StatefulSet, a DaemonSet or a CronJob has to do, as plain data: writes, events and the new status.
// The plans of these controllers return it, and WorkloadController carries it out.
#pragma once
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "controller-manager/effects.hpp"
#include "controller-manager/owned_pods.hpp"
#include "libs/api/views/apps.hpp"

namespace kubeloop::controller_manager {

// An event about the workload.
struct WorkloadEvent {
  std::string type, reason, message;
};

// A write in the namespace of the workload.
struct WorkloadWrite {
  enum class Verb { kCreate, kPatch, kPatchStatus, kDelete };
  Verb verb = Verb::kCreate;
  api::Resource kind{};
  std::string name, uid;  // of the object that is patched or deleted
  nlohmann::json body;    // the new object, or a strategic merge patch
  // In its message, "{}" stands for the name of the object.
  std::optional<WorkloadEvent> on_success;
  // The error is appended to their messages.
  std::vector<WorkloadEvent> on_failure;

  static WorkloadWrite create(const api::Resource& kind, nlohmann::json object);
  static WorkloadWrite patch(const api::Resource& kind, const api::ObjectMeta& object, nlohmann::json patch);
  static WorkloadWrite patch_status(const api::Resource& kind, const api::ObjectMeta& object, nlohmann::json status);
  static WorkloadWrite remove(const api::Resource& kind, const api::ObjectMeta& object);
  // Adds the events Successful<action> and Failed<action>.
  WorkloadWrite reported(const std::string& action, std::string success, std::string failure) &&;
};

// Each of these writes is sent only when the one before it has succeeded.
using WriteSequence = std::vector<WorkloadWrite>;

struct SyncPlan {
  // Sent in concurrent batches of 1, 2, 4, ... sequences, until a batch has a failure.
  std::vector<WriteSequence> writes;
  bool adopts = false;    // then the hub must first confirm that the workload is not being deleted
  nlohmann::json status;  // a patch that is sent last, even after a failure; null if the status is right
  std::vector<WorkloadEvent> events;
  std::optional<Duration> requeue_after;

  void add(WorkloadWrite write) { writes.emplace_back().push_back(std::move(write)); }
  void requeue_within(Duration time) { requeue_after = std::min(time, requeue_after.value_or(time)); }
  bool changes_anything() const { return !writes.empty() || !status.is_null(); }
};

// A new object with the labels, the annotations and the spec of the template.
nlohmann::json object_from_template(const api::Resource& kind, const std::string& name,
                                    const api::ObjectTemplate& from);

// Whether the pod has been ready for long enough. If only time is missing, asks `plan` for a sync at that time.
bool check_available(const api::Pod& pod, std::int64_t min_ready_seconds, WallTime now, SyncPlan& plan);

}  // namespace kubeloop::controller_manager
