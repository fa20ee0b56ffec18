// Applies pod and node events to the scheduler's cache and queue, and retries waiting pods that may now fit. Handles
// each pod event by the pod's state: bound, waiting or deleted.
#include "scheduler/object_changes.hpp"

#include "libs/base/planted.hpp"

namespace kubeloop::scheduler {
namespace {

PodInfoPtr live_info(const std::shared_ptr<const api::Pod>& pod) {
  return pod && !pod->is_terminal() ? make_pod_info(pod) : nullptr;
}

bool is_assigned(const PodInfoPtr& pod) {
  return pod && !pod->pod->spec.nodeName.empty();
}

}  // namespace

void ObjectChanges::on_pod(const std::shared_ptr<const api::Pod>& before, const std::shared_ptr<const api::Pod>& after,
                           Instant now, std::uint64_t revision) {
  auto old_info = before ? cache_.find_pod(before->metadata.uid) : nullptr;
  if (!old_info || old_info->pod != before) old_info = live_info(before);
  auto info = live_info(after);
  if (!info) {
    if (old_info) on_deleted(old_info, now, revision);
  } else if (is_assigned(info)) {
    on_assigned(old_info, info, now, revision);
  } else if (queue_.has_profile_for(*after)) {
    on_pending(old_info, info, now, revision);
  }
}

void ObjectChanges::on_assigned(const PodInfoPtr& before, const PodInfoPtr& after, Instant now,
                                std::uint64_t revision) {
  ClusterEvent event;
  event.source = EventSource::kAssignedPod;
  event.pod_after = after;
  event.revision = revision;
  if (is_assigned(before)) {
    event.pod_before = before;
    event.actions = pod_actions(*before, *after);
  } else {
    event.actions = action::kAdd;
    // Another client has bound an assumed pod elsewhere.
    const bool has_moved = cache_.is_assumed(after->uid()) && cache_.node_of(after->uid()) != after->pod->spec.nodeName;
    if (has_moved) queue_.move_all(departure_of(cache_.find_pod(after->uid()), revision), now);
    queue_.note_placed(after, after->pod->spec.nodeName, now);
    queue_.remove(after->uid());
  }
  cache_.add_pod(after);
  queue_.move_all(event, now);
}

void ObjectChanges::on_pending(const PodInfoPtr& before, const PodInfoPtr& after, Instant now, std::uint64_t revision) {
  // The pod has been assumed on a node: do not schedule it a second time.
  if (cache_.is_assumed(after->uid())) return;
  // A restored backup can take a binding back.
  if (const auto bound = cache_.find_pod(after->uid())) on_deleted(bound, now, revision);
  if (before) {
    queue_.update(before, after, now, revision);
  } else {
    queue_.add(after, now, revision);
  }
}

void ObjectChanges::on_deleted(const PodInfoPtr& before, Instant now, std::uint64_t revision) {
  const bool was_on_node = !cache_.node_of(before->uid()).empty();
  queue_.nominate(before, "", now);
  queue_.remove(before->uid());
  cache_.remove_pod(before->uid());
  if (!was_on_node || is_planted("scheduler-ignores-freed-room")) return;
  queue_.move_all(departure_of(before, revision), now);
}

void ObjectChanges::on_node(const std::shared_ptr<const api::Node>& before,
                            const std::shared_ptr<const api::Node>& after, Instant now, std::uint64_t revision) {
  ClusterEvent event;
  event.source = EventSource::kNode;
  event.node_before = before;
  event.node_after = after;
  event.objects = &cache_.objects();
  event.revision = revision;
  if (!after) {
    event.actions = action::kDelete;
    queue_.move_all(event, now);
    cache_.remove_node(*before);
    return;
  }
  if (before) {
    event.actions = node_actions(*before, *after);
    cache_.update_node(before, after);
  } else {
    event.actions = action::kAdd;
    cache_.add_node(after);
  }
  if (event.actions != 0) queue_.move_all(event, now);
}

}  // namespace kubeloop::scheduler
