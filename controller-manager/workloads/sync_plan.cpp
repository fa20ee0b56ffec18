// Builds the writes that StatefulSets, DaemonSets and CronJobs plan, and makes objects from their templates. Also
// checks whether a pod has been ready long enough to count as available.
#include "controller-manager/workloads/sync_plan.hpp"

#include "libs/api/codec/json_text.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::controller_manager {

using nlohmann::json;

WorkloadWrite WorkloadWrite::create(const api::Resource& kind, json object) {
  return {Verb::kCreate, kind, "", "", std::move(object), {}, {}};
}

WorkloadWrite WorkloadWrite::patch(const api::Resource& kind, const api::ObjectMeta& object, json patch) {
  return {Verb::kPatch, kind, object.name, object.uid, std::move(patch), {}, {}};
}

WorkloadWrite WorkloadWrite::patch_status(const api::Resource& kind, const api::ObjectMeta& object, json status) {
  return {Verb::kPatchStatus, kind, object.name, object.uid, {{"status", std::move(status)}}, {}, {}};
}

WorkloadWrite WorkloadWrite::remove(const api::Resource& kind, const api::ObjectMeta& object) {
  return {Verb::kDelete, kind, object.name, object.uid, nullptr, {}, {}};
}

WorkloadWrite WorkloadWrite::reported(const std::string& action, std::string success, std::string failure) && {
  on_success = {"Normal", "Successful" + action, std::move(success)};
  on_failure.push_back({"Warning", "Failed" + action, std::move(failure)});
  return std::move(*this);
}

json object_from_template(const api::Resource& kind, const std::string& name, const api::ObjectTemplate& from) {
  json metadata = {{"name", name}, {"labels", from.metadata.labels}, {"annotations", from.metadata.annotations}};
  return {{"apiVersion", kind.api_version()},
          {"kind", kind.kind},
          {"metadata", metadata},
          {"spec", api::parse_document(from.spec.text)}};
}

bool check_available(const api::Pod& pod, std::int64_t min_ready_seconds, WallTime now, SyncPlan& plan) {
  if (!is_ready(pod)) return false;
  if (min_ready_seconds == 0) return true;
  auto since = api::parse_time(api::find_condition(pod.status.conditions, "Ready")->lastTransitionTime);
  if (!since) return false;
  Duration missing = std::max(*since, WallTime()) - now + std::chrono::seconds(min_ready_seconds);
  if (missing > 0s) plan.requeue_within(missing);
  return missing <= 0s;
}

}  // namespace kubeloop::controller_manager
