// Creates, updates and deletes EndpointSlices as plan.cpp decides.
#include "controller-manager/controllers/endpointslice/reconciler.hpp"

#include <fmt/core.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "controller-manager/controllers/endpointslice/slice_object.hpp"
#include "controller-manager/object_writes.hpp"
#include "controller-manager/references.hpp"
#include "libs/base/planted.hpp"

namespace kubeloop::controller_manager {
namespace {

// Delay before a sync that another client's change of a slice causes. Source: endpointSliceChangeMinSyncDelay in
// Kubernetes' controller.
constexpr Duration kSliceChangeDelay = std::chrono::seconds(1);
constexpr client::RetryDelays kEndpointSliceRetry{std::chrono::seconds(1), std::chrono::seconds(1000)};

Status with_context(const char* verb, const std::string& slice, const api::ObjectMeta& service, Status status) {
  status.message = fmt::format("failed to {} {}EndpointSlice for Service {}/{}: {}", verb, slice, service.namespace_,
                               service.name, status.message);
  return status;
}

}  // namespace

EndpointSlices::EndpointSlices(ControllerContext context)
    : context_(std::move(context)),
      events_(context_.env.child("events"), context_.tasks, context_.client, "endpoint-slice-controller", ""),
      queue_(context_.env.child("queue"), kEndpointSliceRetry) {
  context_.informers.services.add_handler([this](const auto& before, const auto& after, std::uint64_t revision) {
    queue_.add(client::key_of(after ? *after : *before), revision);
  });
  context_.informers.pods.add_handler([this](const auto& before, const auto& after, std::uint64_t revision) {
    bool is_being_deleted = !after || !after->metadata.deletionTimestamp.empty();
    if (is_being_deleted && is_planted("endpoint-slices-ignore-removal")) return;
    for (const auto& key : affected_services(context_.informers.services.objects(), before, after)) {
      auto size = pod_counts_.find(key);
      auto delay = batch_period(context_.options.endpointslice_updates_batch_period,
                                size == pod_counts_.end() ? 0 : size->second);
      queue_.add_after(key, delay, revision);
    }
  });
  context_.informers.endpoint_slices.add_handler([this](const auto& before, const auto& after, std::uint64_t revision) {
    on_slice_change(before, after, revision);
  });
}

std::vector<std::pair<std::string, const client::WorkQueue*>> EndpointSlices::queues() const {
  return {{"endpoint_slice", &queue_}};
}

awaitable<void> EndpointSlices::run() {
  co_await context_.informers.services.wait_until_synced();
  co_await context_.informers.pods.wait_until_synced();
  co_await context_.informers.nodes.wait_until_synced();
  co_await context_.informers.endpoint_slices.wait_until_synced();
  co_await run_workers(context_, queue_, *this, context_.options.concurrent_endpointslice_syncs);
}

void EndpointSlices::on_slice_change(const SlicePtr& before, const SlicePtr& after, std::uint64_t revision) {
  std::string old_service = before ? service_key_of(*before) : "";
  std::string new_service = after ? service_key_of(*after) : "";
  if (!old_service.empty() && old_service != new_service) {
    auto it = slices_.find(old_service);
    if (it != slices_.end()) it->second.erase(client::key_of(*before));
    if (it != slices_.end() && it->second.empty()) slices_.erase(it);
  }
  if (!new_service.empty()) slices_[new_service][client::key_of(*after)] = after;
  bool is_own_removal = !after && deleted_.erase(before->metadata.uid) > 0;
  bool is_managed = (before && is_managed_slice(*before)) || (after && is_managed_slice(*after));
  if (!is_managed || is_own_removal) return;
  if (!old_service.empty() && old_service != new_service) enqueue_changed(old_service, revision);
  if (!new_service.empty()) enqueue_changed(new_service, revision);
}

void EndpointSlices::enqueue_changed(const std::string& service_key, std::uint64_t revision) {
  bool is_seen = own_writes_.are_seen(service_key, context_.informers.endpoint_slices.revision());
  if (is_seen && waiting_.erase(service_key) > 0) return queue_.add(service_key, revision);
  // Not newer than our last write, so it is one of our own changes.
  if (!own_writes_.are_seen(service_key, revision - 1)) return;
  auto delay = std::max(kSliceChangeDelay, context_.options.endpointslice_updates_batch_period);
  queue_.add_after(service_key, delay, revision);
}

std::vector<SlicePtr> EndpointSlices::slices_of(const std::string& service_key) const {
  std::vector<SlicePtr> result;
  auto it = slices_.find(service_key);
  if (it == slices_.end()) return result;
  for (const auto& [key, slice] : it->second) {
    bool is_being_deleted = !slice->metadata.deletionTimestamp.empty() || deleted_.contains(slice->metadata.uid);
    if (is_managed_slice(*slice) && !is_being_deleted) result.push_back(slice);
  }
  return result;
}

awaitable<Result<client::ReconcileResult>> EndpointSlices::reconcile(std::string name, client::Cause cause) {
  if (!own_writes_.are_seen(name, context_.informers.endpoint_slices.revision())) {
    waiting_.insert(name);
    client::ReconcileResult later;
    later.requeue_after = kSliceChangeDelay;
    co_return later;
  }
  waiting_.erase(name);
  auto service = context_.informers.services.find(name);
  // The garbage collector removes the slices of a deleted service. One that lost its selector keeps them.
  if (!service || !has_endpoints(*service)) {
    triggers_.forget(name);
    pod_counts_.erase(name);
    if (!service) own_writes_.forget(name);
    co_return client::ReconcileResult();
  }
  auto pods = selected_pods(*service, context_.informers.pods.objects());
  pod_counts_[name] = pods.size();
  auto slices = slices_of(name);
  SliceInput input{*service, pods, slices, context_.informers.nodes.objects(),
                   static_cast<std::size_t>(context_.options.max_endpoints_per_slice)};
  auto plan = plan_slices(input);
  auto trigger_time = triggers_.observe(*service, pods);
  auto done = co_await apply_plan(service, std::move(plan), trigger_time, cause);
  if (!done) {
    events_.event(reference_to(api::kServices, service->metadata), "Warning", "FailedToUpdateEndpointSlices",
                  fmt::format("Error updating Endpoint Slices for Service {}: {}", name, done.error().message), cause);
    co_return failure(std::move(done.error()));
  }
  co_return client::ReconcileResult();
}

awaitable<Result<void>> EndpointSlices::apply_plan(ServicePtr service, SlicePlan plan,
                                                   std::optional<WallTime> trigger_time, client::Cause cause) {
  auto key = client::key_of(*service);
  for (auto& change : plan.creates) {
    set_trigger_time(change, trigger_time);
    auto body = new_slice_body(api::kServices, service->metadata, change.after);
    auto created = co_await create(service, std::move(body), cause);
    if (!created && is_namespace_terminating(created.error())) co_return Result<void>();
    if (!created) co_return failure(with_context("create", "", service->metadata, std::move(created.error())));
  }
  for (auto& change : plan.updates) {
    set_trigger_time(change, trigger_time);
    auto patch = slice_patch(change);
    auto updated = co_await update(key, change.before, std::move(patch), cause);
    const auto& name = change.before->metadata.name;
    if (!updated) co_return failure(with_context("update", name + " ", service->metadata, std::move(updated.error())));
  }
  for (const auto& slice : plan.removes) {
    auto removed = co_await remove(slice, cause);
    const auto& name = slice->metadata.name;
    if (!removed) co_return failure(with_context("delete", name + " ", service->metadata, std::move(removed.error())));
  }
  if (plan.problems.size() == 1) co_return failure(500, "InternalError", plan.problems.front());
  if (!plan.problems.empty())
    co_return failure(500, "InternalError", fmt::format("[{}]", fmt::join(plan.problems, ", ")));
  co_return Result<void>();
}

awaitable<Result<void>> EndpointSlices::create(ServicePtr service, std::string body, client::Cause cause) {
  auto created =
      co_await context_.client.create(api::kEndpointSlices, service->metadata.namespace_, std::move(body), cause);
  if (!created) co_return failure(std::move(created.error()));
  own_writes_.record(client::key_of(*service), *created);
  co_return Result<void>();
}

awaitable<Result<void>> EndpointSlices::update(std::string service_key, SlicePtr slice, std::string patch,
                                               client::Cause cause) {
  auto updated = co_await context_.client.patch(api::kEndpointSlices, slice->metadata.namespace_, slice->metadata.name,
                                                client::PatchType::kMerge, std::move(patch), cause);
  if (!updated) co_return failure(std::move(updated.error()));
  own_writes_.record(service_key, *updated);
  co_return Result<void>();
}

awaitable<Result<void>> EndpointSlices::remove(SlicePtr slice, client::Cause cause) {
  auto removed = co_await remove_object(context_.client, api::kEndpointSlices, slice->metadata, cause);
  if (!removed) co_return removed;
  auto known = context_.informers.endpoint_slices.find(client::key_of(*slice));
  if (known && known->metadata.uid == slice->metadata.uid) deleted_.insert(slice->metadata.uid);
  co_return Result<void>();
}

}  // namespace kubeloop::controller_manager
