// Decides what a DELETE does to an object: remove it at once, or only set its deletionTimestamp, so that finalizers,
// the kubelet or the namespace controller can complete the deletion. Pure.
#include "apiserver/registry/remove.hpp"

#include <algorithm>

#include "apiserver/kinds/custom/conditions.hpp"
#include "apiserver/kinds/metadata.hpp"
#include "libs/api/time.hpp"
#include "libs/base/planted.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr const char* kOrphan = "orphan";
constexpr const char* kForeground = "foregroundDeletion";

bool has_finalizer(const Json& object, const char* name) {
  const auto& finalizers = member(member(object, "metadata"), "finalizers");
  return finalizers.is_array() && std::find(finalizers.begin(), finalizers.end(), name) != finalizers.end();
}

// Sets or removes the garbage collector's two finalizers (orphan, foregroundDeletion). The options decide; without
// them, finalizers that the object already has; without those, the default of its kind.
void adjust_finalizers(Json& object, const DeleteOptions& options, bool is_collectable,
                       bool orphans_by_default = false) {
  bool is_explicit = !options.propagation_policy.empty() || options.orphan_dependents.has_value();
  bool orphan = is_explicit
                    ? options.propagation_policy == "Orphan" || options.orphan_dependents.value_or(false)
                    : has_finalizer(object, kOrphan) || (orphans_by_default && !has_finalizer(object, kForeground));
  bool foreground = is_explicit ? options.propagation_policy == "Foreground" : has_finalizer(object, kForeground);
  Json kept = Json::array();
  for (const auto& one : member(member(object, "metadata"), "finalizers")) {
    if (one != kOrphan && one != kForeground) kept.push_back(one);
  }
  if (is_collectable && orphan) kept.push_back(kOrphan);
  if (is_collectable && foreground) kept.push_back(kForeground);
  auto& metadata = object["metadata"];
  if (kept.empty()) {
    metadata.erase("finalizers");
  } else {
    metadata["finalizers"] = std::move(kept);
  }
}

bool has_finalizers(const Json& object) {
  return !member(member(object, "metadata"), "finalizers").empty();
}

void bump_generation_for_deletion(Json& metadata) {
  const auto& generation = member(metadata, "generation");
  if (generation.is_number_integer() && generation.get<std::int64_t>() > 0) {
    metadata["generation"] = generation.get<std::int64_t>() + 1;
  }
}

std::int64_t grace_of_pod(const Json& pod, const DeleteOptions& options) {
  const auto& spec = member(pod, "spec");
  const auto& own = member(spec, "terminationGracePeriodSeconds");
  std::int64_t grace = options.grace_seconds.value_or(own.is_number_integer() ? own.get<std::int64_t>() : 0);
  // If the pod has no node or its containers have ended, no kubelet would complete the deletion.
  if (text_at(spec, "nodeName").empty()) grace = 0;
  auto phase = text_at(member(pod, "status"), "phase");
  if (phase == "Succeeded" || phase == "Failed") grace = 0;
  return grace < 0 ? 1 : grace;
}

void mark(Json& object, WallTime at, std::int64_t grace) {
  object["metadata"]["deletionTimestamp"] = api::format_time(at);
  object["metadata"]["deletionGracePeriodSeconds"] = grace;
}

// A second DELETE can only shorten the grace period. Returns false when it does not.
bool shorten(Json& object, const DeleteOptions& options, WallTime now) {
  const auto& metadata = member(object, "metadata");
  auto before = member(metadata, "deletionGracePeriodSeconds").get<std::int64_t>();
  if (!options.grace_seconds || *options.grace_seconds == before) return false;
  if (*options.grace_seconds > before && !is_planted("deletion-can-be-postponed")) return false;
  auto grace = std::max<std::int64_t>(*options.grace_seconds, 0);
  auto old_end = api::parse_time(text_at(metadata, "deletionTimestamp")).value_or(now);
  auto end = old_end - std::chrono::seconds(before) + std::chrono::seconds(grace);
  if (end < now) {
    grace = grace != 0 ? 1 : 0;
    end = now + std::chrono::seconds(grace);
  }
  mark(object, end, grace);
  return true;
}

DeletionPlan plan_graceful(Json object, const DeleteOptions& options, WallTime now) {
  DeletionPlan plan;
  const auto& metadata = member(object, "metadata");
  if (!text_at(metadata, "deletionTimestamp").empty()) {
    if (!member(metadata, "deletionGracePeriodSeconds").is_number_integer()) {
      plan.kind = has_finalizers(object) ? DeletionPlan::Kind::kPending : DeletionPlan::Kind::kRemove;
      return plan;
    }
    bool was_over = member(metadata, "deletionGracePeriodSeconds") == 0;
    if (!shorten(object, options, now)) {
      // The grace period was over and there are no finalizers: an earlier removal was interrupted.
      plan.kind = was_over && !has_finalizers(object) ? DeletionPlan::Kind::kRemove : DeletionPlan::Kind::kPending;
      return plan;
    }
  } else {
    auto grace = grace_of_pod(object, options);
    mark(object, now + std::chrono::seconds(grace), grace);
    bump_generation_for_deletion(object["metadata"]);
  }
  adjust_finalizers(object, options, true);
  bool is_over = member(member(object, "metadata"), "deletionGracePeriodSeconds") == 0;
  plan.kind = is_over && !has_finalizers(object) ? DeletionPlan::Kind::kMarkThenRemove : DeletionPlan::Kind::kMark;
  plan.object = std::move(object);
  return plan;
}

// A namespace stays Terminating until the namespace controller has emptied spec.finalizers. It has no grace period.
DeletionPlan plan_namespace(Json object, const DeleteOptions& options, WallTime now) {
  DeletionPlan plan;
  bool is_being_deleted = !deletion_timestamp(object).empty();
  bool must_wait = !member(member(object, "spec"), "finalizers").empty();
  if (!is_being_deleted) {
    object["metadata"]["deletionTimestamp"] = api::format_time(now);
    object["status"]["phase"] = "Terminating";
    adjust_finalizers(object, options, true);
    must_wait = must_wait || has_finalizers(object);
    plan.kind = must_wait ? DeletionPlan::Kind::kMark : DeletionPlan::Kind::kMarkThenRemove;
    plan.object = std::move(object);
  } else {
    plan.kind = must_wait || has_finalizers(object) ? DeletionPlan::Kind::kPending : DeletionPlan::Kind::kRemove;
  }
  return plan;
}

}  // namespace

DeletionPlan plan_deletion(const Json& current, const Strategy& strategy, const DeleteOptions& given, WallTime now) {
  DeleteOptions options = given;
  if (options.grace_seconds && *options.grace_seconds < 0) options.grace_seconds = 1;
  if (strategy.deletes_gracefully) return plan_graceful(current, options, now);
  if (strategy.resource == "namespaces") return plan_namespace(current, options, now);
  DeletionPlan plan;
  Json object = current;
  if (strategy.resource == kDefinitionResource && deletion_timestamp(object).empty()) {
    mark_definition_deleted(object, now);
    plan.kind = DeletionPlan::Kind::kMark;
    plan.object = std::move(object);
    return plan;
  }
  adjust_finalizers(object, options, strategy.resource != "events", strategy.orphans_by_default);
  if (!has_finalizers(object) || is_planted("hub-removes-despite-finalizers")) return plan;
  bool is_being_deleted = !deletion_timestamp(object).empty();
  if (!is_being_deleted) {
    mark(object, now, 0);
    bump_generation_for_deletion(object["metadata"]);
  }
  plan.kind = object == current ? DeletionPlan::Kind::kPending : DeletionPlan::Kind::kMark;
  plan.object = std::move(object);
  return plan;
}

}  // namespace kubeloop::apiserver
