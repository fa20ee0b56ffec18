// Implements the background tasks of the hub: removing expired objects, compaction, repairs, and creating the system
// namespaces and priority classes. See also store_changes.cpp and kubernetes_service.cpp.
#include "apiserver/system/background.hpp"

#include <algorithm>
#include <chrono>

#include "apiserver/hub/metrics.hpp"
#include "apiserver/kinds/strategies/system_priority_classes.hpp"
#include "apiserver/registry/commit.hpp"
#include "apiserver/registry/stored_addresses.hpp"
#include "apiserver/registry/verbs.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/status.hpp"
#include "libs/base/ticks.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr Duration kRetryPause = std::chrono::seconds(1);
constexpr Duration kExpiryInterval = std::chrono::seconds(10);
// A task waits for the disk after each removal. A round has as many tasks as it needs to keep up with the writers.
constexpr std::size_t kExpiredPerTask = 500;
constexpr std::size_t kMostExpiryTasks = 256;
constexpr Duration kLagInterval = std::chrono::seconds(1);

awaitable<void> remove_expired(HubPtr hub, std::vector<StoredObjectPtr> objects) {
  for (const auto& object : objects) {
    auto ctx = make_internal_request("delete", "events", object->header->namespace_, "apiserver/expiry");
    auto write = make_delete(*object);
    auto removed = co_await commit_write(hub, ctx, std::move(write));
    if (!removed && !is_conflict(removed.error())) break;
  }
}

}  // namespace

awaitable<void> expire_objects(HubPtr hub) {
  const auto expired = [&](std::size_t limit) {
    return hub->objects.expired(hub->env.clock.wall().time_since_epoch() / 1ms, limit);
  };
  IdleTicks ticks(hub->env.clock, kExpiryInterval, [&] { return expired(1).empty(); }, {.until = [&] {
    const auto next = hub->objects.next_expiry_ms();
    const Clock& clock = hub->env.clock;
    return next ? clock.now() + (WallTime(std::chrono::milliseconds(*next)) - clock.wall()) : Instant::max();
  }});
  for (;;) {
    co_await ticks.sleep();
    auto objects = expired(kExpiredPerTask * kMostExpiryTasks);
    while (objects.size() > kExpiredPerTask) {
      const auto first = objects.end() - kExpiredPerTask;
      hub->tasks.spawn("expiry", remove_expired(hub, {first, objects.end()}));
      objects.erase(first, objects.end());
    }
    co_await remove_expired(hub, std::move(objects));
  }
}

awaitable<void> compact_store(HubPtr hub) {
  // Clients expect that revision 1 is gone: it is in every cluster that is some minutes old.
  constexpr Revision kFirst = 2;
  if (hub->objects.revision() > kFirst) forget_revisions_before(*hub, kFirst);
  // With an interval of 0, only the hub's memory is compacted.
  const bool compacts_store = hub->options.compaction_interval > Duration::zero();
  const Duration interval = compacts_store ? hub->options.compaction_interval : HubOptions().compaction_interval;
  Revision seen = hub->objects.revision();
  IdleTicks ticks(hub->env.clock, interval,
                  [&] { return seen == hub->objects.revision() && seen <= hub->objects.compacted(); });
  for (;;) {
    co_await ticks.sleep();
    // Readers have had a whole interval to use the revisions dropped here.
    Revision target = seen;
    seen = hub->objects.revision();
    // The revision of a shared store falls when it is restored from a backup.
    if (target <= hub->objects.compacted() || target > seen) continue;
    if (!compacts_store) {
      forget_revisions_before(*hub, target);
      continue;
    }
    auto done = co_await hub->store.compact(target);
    if (!done) {
      hub->env.log.warning("compaction to revision {} failed: {}", target, done.error().message());
      continue;
    }
    // If it was another server's turn, follow_changes() learns how far that one has compacted.
    if (hub->store.shared()) target = std::min(hub->store.compacted(), hub->objects.revision());
    forget_revisions_before(*hub, target);
  }
}

awaitable<void> limit_history(HubPtr hub) {
  constexpr Duration kInterval = std::chrono::seconds(5);
  for (;;) {
    const Revision target = hub->history.half_start;
    co_await sleep_for(hub->env, kInterval);  // so that readers can finish
    if (target <= hub->objects.compacted()) continue;
    const auto done = co_await hub->store.compact(target);
    if (done) forget_revisions_before(*hub, target);
    if (!done) hub->env.log.warning("compaction to revision {} failed: {}", target, done.error().message());
  }
}

awaitable<void> repair_address_claims(HubPtr hub) {
  constexpr Duration kInterval = std::chrono::minutes(3);
  for (Revision settled = 0;;) {
    const Revision seen = hub->objects.revision();
    for (auto& repair : plan_claim_repairs(*hub, settled)) {
      std::vector<Write> writes;
      writes.push_back(std::move(repair.write));
      const auto done = co_await hub->store.shared()->commit_together(std::move(writes), std::move(repair.guards));
      if (!done && !is_conflict(done.error())) break;
    }
    settled = seen;
    co_await sleep_for(hub->env, kInterval);
  }
}

awaitable<void> recover_store(HubPtr hub) {
  // A disk that is almost full fails again and again. The log must not fill it.
  constexpr Duration kBetweenReports = std::chrono::minutes(1);
  Instant next_report{};
  IdleTicks ticks(hub->env.clock, kRetryPause, [&] { return hub->store.write_error().empty(); });
  for (;;) {
    co_await ticks.sleep();
    const bool is_reported = hub->env.clock.now() >= next_report;
    if (is_reported) {
      next_report = hub->env.clock.now() + kBetweenReports;
      hub->env.log.error("the store accepts no writes: {}; trying again every second", hub->store.write_error());
    }
    for (bool has_recovered = false; !has_recovered;) {
      auto recovered = co_await hub->store.recover();
      has_recovered = recovered.has_value();
      if (!has_recovered) co_await sleep_for(hub->env, kRetryPause);
    }
    if (is_reported) hub->env.log.info("the store accepts writes again");
  }
}

awaitable<void> measure_loop_lag(HubPtr hub) {
  for (;;) {
    Instant due = hub->env.clock.now() + kLagInterval;
    co_await sleep_until(hub->env, due);
    hub->metrics->loop_lag_seconds = std::chrono::duration<double>(hub->env.clock.now() - due).count();
  }
}

awaitable<Result<void>> ensure_system_namespaces(HubPtr hub) {
  auto endpoint = find_endpoint(api::Schema::builtin(), "", "v1", "namespaces");
  if (!endpoint) co_return failure(api::internal_error("the schema has no namespaces"));
  for (const char* name : {"default", "kube-node-lease", "kube-public", "kube-system"}) {
    if (hub->objects.get(endpoint->key("", name))) continue;
    auto object = Json::object();
    object["apiVersion"] = "v1";
    object["kind"] = "Namespace";
    object["metadata"]["name"] = name;
    endpoint->strategy->set_defaults(object);
    auto ctx = make_internal_request("create", "namespaces", "", "apiserver");
    auto created = co_await create_decoded(hub, ctx, *endpoint, std::move(object));
    if (!created && !is_conflict(created.error())) co_return std::unexpected(created.error());
  }
  co_return Result<void>();
}

awaitable<Result<void>> ensure_system_priority_classes(HubPtr hub) {
  auto endpoint = find_endpoint(api::Schema::builtin(), "scheduling.k8s.io", "v1", "priorityclasses");
  if (!endpoint) co_return failure(api::internal_error("the schema has no priorityclasses"));
  for (const auto& wanted : kSystemPriorityClasses) {
    if (hub->objects.get(endpoint->key("", wanted.name))) continue;
    auto object = Json::object();
    object["apiVersion"] = "scheduling.k8s.io/v1";
    object["kind"] = "PriorityClass";
    object["metadata"]["name"] = std::string(wanted.name);
    object["value"] = wanted.value;
    object["description"] = std::string(wanted.description);
    api::apply_defaults(*endpoint->stored->type, object);
    auto ctx = make_internal_request("create", "priorityclasses", "", "apiserver");
    ctx->info.group = "scheduling.k8s.io";
    auto created = co_await create_decoded(hub, ctx, *endpoint, std::move(object));
    if (!created && !is_conflict(created.error())) co_return std::unexpected(created.error());
  }
  co_return Result<void>();
}

}  // namespace kubeloop::apiserver
