// Creates, updates and deletes mirror slices as plan.cpp decides.
#include "controller-manager/controllers/endpointslice-mirroring/reconciler.hpp"

#include <fmt/core.h>

#include "controller-manager/controllers/endpointslice/slice_object.hpp"
#include "controller-manager/object_writes.hpp"
#include "controller-manager/references.hpp"

namespace kubeloop::controller_manager {
namespace {

constexpr Duration kStaleMirrorRetry = std::chrono::seconds(1);
constexpr client::RetryDelays kMirrorRetry{std::chrono::seconds(1), std::chrono::seconds(100)};

}  // namespace

EndpointSliceMirrors::EndpointSliceMirrors(ControllerContext context)
    : context_(std::move(context)),
      events_(context_.env.child("events"), context_.tasks, context_.client, "endpoint-slice-mirroring-controller", ""),
      queue_(context_.env.child("queue"), kMirrorRetry) {
  auto on_change = [this](const auto& before, const auto& after, std::uint64_t revision) {
    auto key = client::key_of(after ? *after : *before);
    if (slices_.contains(key) || find_source(key)) queue_.add(key, revision);
  };
  context_.informers.services.add_handler(on_change);
  context_.informers.endpoints.add_handler(on_change);
  context_.informers.endpoint_slices.add_handler([this](const auto& before, const auto& after, std::uint64_t revision) {
    on_slice_change(before, after, revision);
  });
}

std::vector<std::pair<std::string, const client::WorkQueue*>> EndpointSliceMirrors::queues() const {
  return {{"endpoint_slice_mirroring", &queue_}};
}

awaitable<void> EndpointSliceMirrors::run() {
  co_await context_.informers.services.wait_until_synced();
  co_await context_.informers.endpoints.wait_until_synced();
  co_await context_.informers.endpoint_slices.wait_until_synced();
  // Until now a service may have been unknown when its Endpoints arrived.
  for (const auto& [key, endpoints] : context_.informers.endpoints.objects()) {
    if (find_source(key)) queue_.add(key, endpoints->metadata.revision());
  }
  co_await run_workers(context_, queue_, *this, context_.options.concurrent_mirroring_syncs);
}

void EndpointSliceMirrors::on_slice_change(const SlicePtr& before, const SlicePtr& after, std::uint64_t revision) {
  if (before && is_mirror_slice(*before)) {
    auto key = service_key_of(*before);
    auto it = slices_.find(key);
    if (it != slices_.end()) it->second.erase(client::key_of(*before));
    if (it != slices_.end() && it->second.empty()) slices_.erase(it);
    queue_.add(key, revision);
  }
  if (after && is_mirror_slice(*after)) {
    auto key = service_key_of(*after);
    slices_[key][client::key_of(*after)] = after;
    queue_.add(key, revision);
  }
}

EndpointSliceMirrors::EndpointsPtr EndpointSliceMirrors::find_source(const std::string& key) const {
  auto service = context_.informers.services.find(key);
  if (!service || !service->spec.selector.empty()) return nullptr;
  auto endpoints = context_.informers.endpoints.find(key);
  return endpoints && wants_mirror(*endpoints) ? endpoints : nullptr;
}

awaitable<Result<client::ReconcileResult>> EndpointSliceMirrors::reconcile(std::string name, client::Cause cause) {
  client::ReconcileResult result;
  if (!own_writes_.are_seen(name, context_.informers.endpoint_slices.revision())) {
    result.requeue_after = kStaleMirrorRetry;
    co_return result;
  }
  std::vector<SlicePtr> slices;
  if (auto it = slices_.find(name); it != slices_.end()) {
    for (const auto& [key, slice] : it->second) slices.push_back(slice);
  }
  auto endpoints = find_source(name);
  MirrorPlan plan;
  if (endpoints) {
    plan = plan_mirror(*endpoints, slices);
  } else {
    plan.slices.removes = std::move(slices);
    own_writes_.forget(name);
  }
  if (plan.skipped > 0) {
    events_.event(reference_to(api::kEndpoints, endpoints->metadata), "Warning", "TooManyAddressesToMirror",
                  fmt::format("A max of {} addresses can be mirrored to EndpointSlices per Endpoints subset. {} "
                              "addresses were skipped",
                              kMaxMirroredAddresses, plan.skipped),
                  cause);
  }
  auto done = co_await apply_plan(endpoints, std::move(plan.slices), cause);
  if (!done) co_return failure(std::move(done.error()));
  co_return result;
}

awaitable<Result<void>> EndpointSliceMirrors::apply_plan(EndpointsPtr endpoints, SlicePlan plan, client::Cause cause) {
  for (const auto& change : plan.creates) {
    const auto& owner = endpoints->metadata;
    auto body = new_slice_body(api::kEndpoints, owner, change.after);
    auto created = co_await context_.client.create(api::kEndpointSlices, owner.namespace_, std::move(body), cause);
    if (!created && is_namespace_terminating(created.error())) co_return Result<void>();
    if (!created) co_return failure(std::move(created.error()));
    own_writes_.record(client::key_of(*endpoints), *created);
  }
  for (const auto& change : plan.updates) {
    const auto& slice = change.before->metadata;
    auto updated = co_await context_.client.patch(api::kEndpointSlices, slice.namespace_, slice.name,
                                                  client::PatchType::kMerge, slice_patch(change), cause);
    if (!updated) co_return failure(std::move(updated.error()));
    own_writes_.record(client::key_of(*endpoints), *updated);
  }
  for (const auto& slice : plan.removes) {
    auto removed = co_await remove_object(context_.client, api::kEndpointSlices, slice->metadata, cause);
    if (!removed) co_return removed;
  }
  co_return Result<void>();
}

}  // namespace kubeloop::controller_manager
