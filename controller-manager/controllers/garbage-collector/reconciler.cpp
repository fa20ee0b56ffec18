// Processes two queues: objects that may have to be deleted, and owners being deleted whose dependents must be
// orphaned.
#include "controller-manager/controllers/garbage-collector/reconciler.hpp"
#include "controller-manager/controllers/factories.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "libs/api/schema/custom_groups.hpp"
#include "libs/base/planted.hpp"
#include "libs/base/ticks.hpp"
#include "libs/client/api_client.hpp"

namespace kubeloop::controller_manager {
namespace {

constexpr Duration kFirstDiscoveryRetry = std::chrono::seconds(1);
// A kind that cannot be listed delays the start by at most this long. Source: the initial sync timeout of
// kube-controller-manager.
constexpr Duration kSyncLimit = std::chrono::seconds(30);
constexpr Duration kGraphSyncPoll = std::chrono::milliseconds(100);
constexpr Duration kSettleRetry = std::chrono::seconds(1);
constexpr int kMaxOwnerConflicts = 5;

// Whether the answer to a request for an object means that the object does not exist.
bool is_not_found(const Status& answer) {
  return answer.code() == 404 && !is_unserved(answer);
}

// The kind may be a custom one.
api::Decision wait_for_garbage(const ServedKind& kind, const api::ObjectMeta& object, api::Reason why) {
  const std::string name = api::flow_resource(kind.plural, kind.group);
  return api::Decision::waits({"", "", name, "", kind.is_namespaced}, object, std::move(why));
}

}  // namespace

GarbageCollector::GarbageCollector(ControllerContext context)
    : context_(std::move(context)),
      events_(context_.env.child("events"), context_.tasks, context_.client, "garbage-collector-controller", ""),
      decisions_(context_.env.child("decisions"), context_.tasks,
                 context_.client.as({context_.client.identity().actor, "", {}}), !context_.options.skips_normal_events),
      to_delete_(context_.env.child("delete")),
      to_orphan_(context_.env.child("orphan")),
      monitors_(context_, [this](std::string_view api_version, std::string_view kind, const api::ObjectMeta* before,
                                 const api::ObjectMeta* after, std::uint64_t revision) {
        on_object_change(api_version, kind, before, after, revision);
      }) {}

std::vector<std::pair<std::string, const client::WorkQueue*>> GarbageCollector::queues() const {
  return {{"garbage_collector_attempt_to_delete", &to_delete_}, {"garbage_collector_attempt_to_orphan", &to_orphan_}};
}

awaitable<void> GarbageCollector::run() {
  for (;;) {
    const bool is_discovered = co_await kinds_.refresh(client::Cause());
    if (is_discovered) break;
    co_await sleep_for(context_.env, kFirstDiscoveryRetry);
  }
  co_await wait_until_synced();
  for (int i = 0; i < context_.options.concurrent_gc_syncs; ++i) {
    context_.tasks.spawn("collect garbage", client::run_reconciler(context_.env, to_delete_, deleter_));
    context_.tasks.spawn("orphan", client::run_reconciler(context_.env, to_orphan_, orphaner_));
    context_.tasks.spawn("release dependents", release_dependents());
  }
  co_await rediscover_periodically();
}

void GarbageCollector::on_discovery() {
  discovered_.notify();
  monitors_.follow(kinds_.kinds());
  if (std::exchange(followed_, kinds_.kinds().all) == kinds_.kinds().all) return;
  for (const auto& uid : std::exchange(lacking_kind_, {})) to_delete_.add(uid, client::Cause());
}

awaitable<void> GarbageCollector::settle_monitors() {
  for (;;) {
    const bool is_settled = co_await monitors_.settle();
    if (is_settled) {
      co_await discovered_.wait();
    } else {
      co_await sleep_for(context_.env, kSettleRetry);
    }
  }
}

awaitable<void> GarbageCollector::rediscover_periodically() {
  IdleTicks ticks(context_.env.clock, context_.options.gc_discovery_period, [this] { return !may_have_new_kinds_; });
  while (true) {
    co_await ticks.sleep();
    may_have_new_kinds_ = false;
    if (!co_await kinds_.refresh(client::Cause()) || !kinds_.kinds().failed.empty()) may_have_new_kinds_ = true;
  }
}

awaitable<void> GarbageCollector::wait_until_synced() {
  Instant limit = context_.env.clock.now() + kSyncLimit;
  while (!monitors_.are_synced() && context_.env.clock.now() < limit) co_await sleep_for(context_.env, kGraphSyncPoll);
  if (!monitors_.are_synced()) context_.env.log.warning("not every kind could be listed; collecting without them");
}

void GarbageCollector::on_object_change(std::string_view api_version, std::string_view kind,
                                        const api::ObjectMeta* before, const api::ObjectMeta* after,
                                        std::uint64_t revision) {
  const auto& metadata = after ? *after : *before;
  if (kind == "APIService") may_have_new_kinds_ = true;
  if (kind == kDefinitions.kind && api::group_of(api_version) == kDefinitions.group) {
    if (!std::exchange(has_definitions_, true)) context_.tasks.spawn("settle monitors", settle_monitors());
    monitors_.note_definition(metadata.name);
    kinds_.note_change();
    if (const auto& report = context_.informers.on_definition) report(metadata.name, after != nullptr);
  }
  if (!after) decisions_.state(metadata.uid, {}, revision);
  if (before && after && is_same_for_graph(*before, *after)) return;
  ObjectIdentity identity;
  identity.api_version = api_version;
  identity.kind = kind;
  identity.namespace_ = metadata.namespace_;
  identity.name = metadata.name;
  identity.uid = metadata.uid;
  enqueue_work(after ? graph_.observe(identity, before, *after) : graph_.forget(identity), revision);
}

void GarbageCollector::enqueue_work(const GraphWork& work, client::Cause cause) {
  for (const auto& invalid : work.invalid) report(invalid, cause);
  for (const auto& uid : work.to_delete) to_delete_.add(uid, cause);
  for (const auto& uid : work.to_delete_later) to_delete_.add_rate_limited(uid, cause);
  for (const auto& uid : work.to_orphan) to_orphan_.add(uid, cause);
}

void GarbageCollector::report(const GraphWork::InvalidOwner& invalid, client::Cause cause) {
  api::ObjectReference about;
  about.apiVersion = invalid.dependent.api_version;
  about.kind = invalid.dependent.kind;
  about.namespace_ = invalid.dependent.namespace_;
  about.name = invalid.dependent.name;
  about.uid = invalid.dependent.uid;
  events_.event(
      about, "Warning", "OwnerRefInvalidNamespace",
      fmt::format("ownerRef {} does not exist in namespace \"{}\"", invalid.owner.text(), invalid.dependent.namespace_),
      cause);
}

// The backoff grows to many minutes, which is too long to wait once the kind is there.
awaitable<GarbageCollector::Outcome> GarbageCollector::attempt_or_await_kind(std::string uid, client::Cause cause) {
  lacking_kind_.erase(uid);
  auto outcome = co_await attempt_to_delete(uid, cause);
  if (!outcome && outcome.error().code() == 404) lacking_kind_.insert(uid);
  co_return outcome;
}

awaitable<GarbageCollector::Outcome> GarbageCollector::attempt_to_delete(std::string uid, client::Cause cause) {
  const Node* node = graph_.find(uid);
  // Already being deleted; its dependents are queued when it is gone.
  if (!node || (node->is_being_deleted && !node->is_deleting_dependents)) co_return client::ReconcileResult();
  auto identity = node->identity;
  auto kind = kind_of(identity.api_version, identity.kind);
  if (!kind) co_return failure(std::move(kind.error()));
  auto live = co_await get_live(*kind, identity, cause);
  if (!live) co_return failure(std::move(live.error()));
  if (!*live) {
    enqueue_work(graph_.confirm_absent(identity), cause);
    co_return client::ReconcileResult();
  }
  cause.fold((*live)->revision());
  node = graph_.find(uid);
  bool is_waiting = node && node->is_deleting_dependents;
  Result<void> done;
  if (is_waiting) {
    std::vector<api::Decision> wait;
    if (node->blocking > 0) wait = {wait_for_garbage(*kind, **live, api::Reason("dependents-block"))};
    decisions_.state(uid, std::move(wait), cause);
    done = co_await continue_foreground(identity, cause);
  } else {
    done = co_await collect(identity, *kind, **live, cause);
  }
  if (!done) co_return failure(std::move(done.error()));
  node = graph_.find(uid);
  // The object exists but no informer has shown it. Retry until one does: otherwise nobody would notice its deletion.
  if (node && node->is_virtual) co_return failure(409, "Conflict", identity.text() + " has not been seen yet");
  co_return client::ReconcileResult();
}

awaitable<Result<void>> GarbageCollector::continue_foreground(ObjectIdentity identity, client::Cause cause) {
  const Node* node = graph_.find(identity.uid);
  if (!node) co_return Result<void>();
  if (node->blocking == 0) co_return co_await remove_finalizer(identity, kForegroundFinalizer, cause);
  for (const Node* dependent : node->dependents) {
    auto is_blocking = [&](const auto& reference) {
      return reference.uid == identity.uid && reference.blockOwnerDeletion;
    };
    if (!dependent->is_deleting_dependents && std::ranges::any_of(dependent->owners, is_blocking))
      to_delete_.add(dependent->identity.uid, cause);
  }
  co_return Result<void>();
}

awaitable<Result<void>> GarbageCollector::collect(ObjectIdentity identity, ServedKind kind, api::ObjectMeta live,
                                                  client::Cause cause) {
  std::vector<OwnerFinding> owners;
  for (const auto& reference : live.ownerReferences) {
    auto state = co_await check_owner(reference, identity, cause);
    // The owner's kind may be about to be served.
    if ((state ? !*state : state.error().code() == 404) && graph_.find(identity.uid)) {
      api::Reason why(state ? "owner-out-of-reach" : "owner-kind-unknown");
      why.with("kind", reference.kind).with("owner", reference.name);
      api::Decision decision = wait_for_garbage(kind, live, why);
      if (state) decision.outcome = api::Decision::Outcome::kLeaves;
      decisions_.state(identity.uid, {std::move(decision)}, cause);
    }
    if (!state) co_return failure(std::move(state.error()));
    if (!*state) co_return Result<void>();
    OwnerFinding finding;
    finding.uid = reference.uid;
    finding.state = **state;
    owners.push_back(std::move(finding));
  }
  decisions_.state(identity.uid, {}, cause);
  const Node* node = graph_.find(identity.uid);
  bool has_dependents = node && !node->dependents.empty();
  bool has_deleting = has_dependents && std::ranges::any_of(node->dependents, &Node::is_deleting_dependents);
  auto plan = plan_collection(live, owners, has_dependents, has_deleting);
  if (plan.kind == CollectPlan::Kind::kKeep) co_return Result<void>();
  if (plan.kind == CollectPlan::Kind::kRelease) {
    auto patch = release_patch(live, plan.released);
    co_return co_await patch_references(identity, kind, std::move(patch), cause);
  }
  if (plan.unblocks_first) {
    auto patch = unblock_patch(live);
    auto patched = co_await patch_references(identity, kind, std::move(patch), cause);
    if (!patched) co_return patched;
  }
  api::Reason reason(owners.front().state == OwnerState::kWaiting ? "owner-waits" : "owner-gone");
  const Node* owner = graph_.find(live.ownerReferences.front().uid);
  if (owner && !owner->identity.namespace_.empty() && owner->identity.namespace_ != identity.namespace_)
    reason = api::Reason("owner-elsewhere").with("namespace", owner->identity.namespace_);
  reason.with("kind", live.ownerReferences.front().kind).with("owner", live.ownerReferences.front().name);
  co_return co_await remove(identity, kind, live, plan.policy, reason, cause);
}

awaitable<Result<void>> GarbageCollector::remove(ObjectIdentity identity, ServedKind kind, api::ObjectMeta live,
                                                 std::string policy, api::Reason reason, client::Cause cause) {
  auto deleter = context_.client.because(std::move(reason));
  client::DeleteOptions options(identity.uid);
  options.resource_version = live.resourceVersion;
  options.propagation_policy = policy;
  auto removed = co_await deleter.remove(kind.resource(), identity.namespace_, identity.name, options.json(), cause);
  if (!removed && removed.error().code() == 409) {
    // The object has changed. That matters only if its owners have changed.
    auto again = co_await get_live(kind, identity, cause);
    if (!again) co_return failure(std::move(again.error()));
    if (*again) {
      bool is_same = std::ranges::equal((*again)->ownerReferences, live.ownerReferences, is_same_reference);
      if (!is_same) co_return failure(std::move(removed.error()));
      options.resource_version.clear();
      removed = co_await deleter.remove(kind.resource(), identity.namespace_, identity.name, options.json(), cause);
    } else {
      removed = failure(404, "NotFound", "");
    }
  }
  if (!removed && !is_not_found(removed.error())) co_return failure(std::move(removed.error()));
  if (!removed) enqueue_work(graph_.confirm_absent(identity), cause);
  co_return Result<void>();
}

awaitable<Result<std::optional<OwnerState>>> GarbageCollector::check_owner(api::OwnerReference reference,
                                                                           ObjectIdentity dependent,
                                                                           client::Cause cause) {
  ObjectIdentity owner;
  owner.api_version = reference.apiVersion;
  owner.kind = reference.kind;
  owner.name = reference.name;
  owner.uid = reference.uid;
  if (graph_.absent_owners().contains(owner)) co_return OwnerState::kDangling;
  owner.namespace_ = dependent.namespace_;
  if (graph_.absent_owners().contains(owner)) co_return OwnerState::kDangling;
  // An owner that has gone with its definition cannot be asked for. Without that knowledge, the dependent stays.
  const Node* node = graph_.find(dependent.uid);
  const bool was_deleted = node && node->deleted_owners.contains(owner.uid);
  auto kind = kind_of(owner.api_version, owner.kind);
  if (!kind && was_deleted) co_return OwnerState::kDangling;
  if (!kind) co_return failure(std::move(kind.error()));
  if (!kind->is_namespaced) owner.namespace_.clear();
  if (kind->is_namespaced && dependent.namespace_.empty()) co_return std::optional<OwnerState>();
  auto live = co_await get_live(*kind, owner, cause);
  if (!live && was_deleted && is_unserved(live.error())) co_return OwnerState::kDangling;
  if (!live) co_return failure(std::move(live.error()));
  if (!*live) {
    graph_.absent_owners().add(owner);
    co_return OwnerState::kDangling;
  }
  bool is_waiting = !(*live)->deletionTimestamp.empty() && has_finalizer(**live, kForegroundFinalizer);
  co_return is_waiting ? OwnerState::kWaiting : OwnerState::kSolid;
}

awaitable<GarbageCollector::Outcome> GarbageCollector::attempt_to_orphan(std::string uid, client::Cause cause) {
  const Node* node = graph_.find(uid);
  if (!node) co_return client::ReconcileResult();
  auto identity = node->identity;
  auto job = std::make_shared<OrphanJob>();
  job->owner_uid = uid;
  job->cause = cause;
  for (const Node* dependent : node->dependents) {
    Release release;
    release.job = job;
    release.dependent = dependent->identity;
    releases_.push_back(std::move(release));
    ++job->open;
  }
  releases_filled_.notify();
  while (job->open > 0) co_await job->done.wait();
  if (job->error) co_return failure(std::move(*job->error));
  auto removed = co_await remove_finalizer(identity, kOrphanFinalizer, cause);
  if (!removed) co_return failure(std::move(removed.error()));
  co_return client::ReconcileResult();
}

awaitable<void> GarbageCollector::release_dependents() {
  while (true) {
    while (releases_.empty()) co_await releases_filled_.wait();
    Release next = std::move(releases_.front());
    releases_.pop_front();
    std::vector<std::string> owners(1, next.job->owner_uid);
    auto released = co_await release(next.dependent, std::move(owners), next.job->cause);
    if (!released && !next.job->error) next.job->error = std::move(released.error());
    if (--next.job->open == 0) next.job->done.notify();
  }
}

awaitable<Result<void>> GarbageCollector::release(ObjectIdentity dependent, std::vector<std::string> owner_uids,
                                                  client::Cause cause) {
  auto kind = kind_of(dependent.api_version, dependent.kind);
  if (!kind) co_return failure(std::move(kind.error()));
  api::ObjectMeta metadata;
  metadata.uid = dependent.uid;
  auto patch = release_patch(metadata, owner_uids);
  auto body = patch.strategic;
  auto patched = co_await context_.client.patch(kind->resource(), dependent.namespace_, dependent.name,
                                                client::PatchType::kStrategicMerge, std::move(body), cause);
  if (!patched && patched.error().code() == 415) {
    auto live = co_await get_live(*kind, dependent, cause);
    if (!live) co_return failure(std::move(live.error()));
    if (!*live) co_return Result<void>();
    patch = release_patch(**live, owner_uids);
    body = patch.merge;
    patched = co_await context_.client.patch(kind->resource(), dependent.namespace_, dependent.name,
                                             client::PatchType::kMerge, std::move(body), cause);
  }
  if (patched || is_not_found(patched.error())) co_return Result<void>();
  co_return failure(std::move(patched.error()));
}

awaitable<Result<void>> GarbageCollector::patch_references(ObjectIdentity identity, ServedKind kind,
                                                           ReferencePatch patch, client::Cause cause) {
  auto patched = co_await context_.client.patch(kind.resource(), identity.namespace_, identity.name,
                                                client::PatchType::kStrategicMerge, std::move(patch.strategic), cause);
  if (!patched && patched.error().code() == 415) {
    patched = co_await context_.client.patch(kind.resource(), identity.namespace_, identity.name,
                                             client::PatchType::kMerge, std::move(patch.merge), cause);
  }
  if (!patched) co_return failure(std::move(patched.error()));
  co_return Result<void>();
}

awaitable<Result<void>> GarbageCollector::remove_finalizer(ObjectIdentity identity, std::string finalizer,
                                                           client::Cause cause) {
  auto kind = kind_of(identity.api_version, identity.kind);
  if (!kind) co_return failure(std::move(kind.error()));
  Status last;
  for (int attempt = 0; attempt < kMaxOwnerConflicts; ++attempt) {
    auto live = co_await get_live(*kind, identity, cause);
    if (!live) co_return failure(std::move(live.error()));
    if (!*live) co_return Result<void>();
    auto body = finalizer_patch(**live, finalizer.c_str());
    if (body.empty()) co_return Result<void>();
    auto patched = co_await context_.client.patch(kind->resource(), identity.namespace_, identity.name,
                                                  client::PatchType::kMerge, std::move(body), cause);
    if (patched || is_not_found(patched.error())) co_return Result<void>();
    last = std::move(patched.error());
    if (last.code() != 409) break;
  }
  co_return failure(std::move(last));
}

awaitable<Result<std::optional<api::ObjectMeta>>> GarbageCollector::get_live(ServedKind kind, ObjectIdentity identity,
                                                                             client::Cause cause) {
  std::optional<api::ObjectMeta> found;
  // The coordinates of a virtual node may be wrong: a namespaced kind without a namespace, or the reverse.
  if (kind.is_namespaced && identity.namespace_.empty()) co_return found;
  auto namespace_ = kind.is_namespaced ? identity.namespace_ : std::string();
  auto text = co_await context_.client.get(kind.resource(), namespace_, identity.name, cause);
  if (!text && is_not_found(text.error())) co_return found;
  if (!text) co_return failure(std::move(text.error()));
  auto object = api::decode_view<api::AnyObject>(*text);
  if (!object) co_return failure(std::move(object.error()));
  bool is_same_object = object->metadata.uid == identity.uid || is_planted("collector-trusts-names");
  if (is_same_object) found = std::move(object->metadata);
  co_return found;
}

Result<ServedKind> GarbageCollector::kind_of(const std::string& api_version, const std::string& kind) {
  if (const auto* served = kinds_.kinds().find(api_version, kind)) return *served;
  may_have_new_kinds_ = true;
  return failure(404, "NotFound", fmt::format("no kind {} is served in version {}", kind, api_version));
}

std::unique_ptr<Controller> make_garbage_collector(const ControllerContext& context) {
  return std::make_unique<GarbageCollector>(context);
}

}  // namespace kubeloop::controller_manager
