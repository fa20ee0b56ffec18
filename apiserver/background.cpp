// Implements the background tasks of the hub: applying the store's changes, removing expired objects, compaction, and
// creating the system namespaces and priority classes. The service `kubernetes` is in kubernetes_service.cpp.
#include "apiserver/background.hpp"

#include <algorithm>
#include <chrono>

#include "apiserver/admission/webhooks/webhooks.hpp"
#include "apiserver/aggregation/remote_apis.hpp"
#include "apiserver/authorization/authorizer.hpp"
#include "apiserver/custom/definitions.hpp"
#include "apiserver/fairness/flow_control.hpp"
#include "apiserver/metrics.hpp"
#include "apiserver/registry/commit.hpp"
#include "apiserver/registry/verbs.hpp"
#include "apiserver/strategies/system_priority_classes.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/status.hpp"
#include "libs/base/planted.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr std::size_t kChangesPerRead = 256;
constexpr Duration kRetryPause = std::chrono::seconds(1);
constexpr Duration kExpiryInterval = std::chrono::seconds(10);
constexpr std::size_t kExpiredPerRound = 500;
constexpr Duration kLagInterval = std::chrono::seconds(1);

void apply_change(HubState& hub, Change&& committed, bool is_live) {
  auto entry = std::make_shared<WatchChange>();
  const Change& change = entry->change = std::move(committed);
  entry->before = hub.objects.apply(change);
  hub.serving.authorizer->apply(change);
  note_webhook_change(hub, change);
  hub.serving.flow_control->note_change(change.key);
  if (is_live || !is_planted("hub-forgets-addresses")) hub.addresses.apply(change);
  if (is_live) hub.flow.record_commit(change);
  if (is_live) hub.decoded.keep(change.object);
  // Hardly anybody reads the replaced object again, and it is freed fastest now, while the processor has it cached.
  if (entry->before && entry->before->object) entry->before->object->forget();
  if (is_live && affects_conditions(change.key)) hub.conditions_due.notify();
  hub.watches.publish(entry);
  hub.definitions->apply(hub, change);
  hub.remote_apis->apply(change);
}

}  // namespace

RequestPtr make_internal_request(std::string verb, std::string resource, std::string namespace_, const char* part) {
  auto ctx = std::make_shared<RequestContext>(http::Request("", "/"));
  ctx->info.is_resource = true;
  ctx->info.verb = std::move(verb);
  ctx->info.version = "v1";
  ctx->info.resource = std::move(resource);
  ctx->info.namespace_ = std::move(namespace_);
  ctx->actor = part;
  ctx->cause = "timer";
  ctx->user.name = "system:apiserver";
  ctx->user.groups.push_back("system:masters");
  return ctx;
}

awaitable<Result<void>> load(HubPtr hub) {
  auto base = co_await hub->store.base();
  if (!base) co_return std::unexpected(base.error());
  for (const auto& change : base->changes) {
    hub->objects.apply(change);
    hub->remote_apis->apply(change);
    hub->addresses.apply(change);
    hub->definitions->apply(*hub, change);
    hub->serving.authorizer->apply(change);
    note_webhook_change(*hub, change);
    hub->serving.flow_control->note_change(change.key);
  }
  hub->objects.compact(base->revision);
  hub->watches.set_oldest(base->revision);
  while (hub->objects.revision() < hub->store.current()) {
    auto changes = co_await hub->store.changes_after(hub->objects.revision(), kChangesPerRead);
    if (!changes) co_return std::unexpected(changes.error());
    for (auto& change : *changes) apply_change(*hub, std::move(change), false);
  }
  co_return Result<void>();
}

awaitable<void> follow_changes(HubPtr hub) {
  for (;;) {
    auto changes = co_await hub->store.changes_after(hub->objects.revision(), kChangesPerRead);
    if (!changes) {
      hub->env.log.error("the store's changes cannot be read: {}", changes.error().message);
      co_await sleep_for(hub->env, kRetryPause);
      continue;
    }
    for (auto& change : *changes) apply_change(*hub, std::move(change), true);
    hub->applied.notify();
    if (changes->size() == kChangesPerRead) co_await yield(hub->env);
  }
}

awaitable<void> expire_objects(HubPtr hub) {
  for (;;) {
    co_await sleep_for(hub->env, kExpiryInterval);
    auto wall = hub->env.clock.wall().time_since_epoch();
    auto now_ms = std::chrono::duration_cast<std::chrono::milliseconds>(wall).count();
    for (const auto& object : hub->objects.expired(now_ms, kExpiredPerRound)) {
      auto ctx = make_internal_request("delete", "events", object->header->namespace_, "apiserver/expiry");
      auto write = make_delete(*object);
      auto removed = co_await commit_write(hub, ctx, std::move(write));
      if (!removed && !is_conflict(removed.error())) break;
    }
  }
}

awaitable<void> compact_store(HubPtr hub) {
  // Clients expect that revision 1 is gone: it is in every cluster that is some minutes old.
  constexpr Revision kFirst = 2;
  if (hub->objects.revision() > kFirst && hub->objects.compacted() < kFirst) {
    hub->objects.compact(kFirst);
    if (hub->watches.oldest() < kFirst) hub->watches.set_oldest(kFirst);
  }
  Revision seen = hub->objects.revision();
  for (;;) {
    co_await sleep_for(hub->env, hub->options.compaction_interval);
    // Readers have had a whole interval to use the revisions dropped here.
    Revision target = seen;
    seen = hub->objects.revision();
    if (target <= hub->objects.compacted()) continue;
    auto done = co_await hub->store.compact(target);
    if (!done) {
      hub->env.log.warning("compaction to revision {} failed: {}", target, done.error().message);
      continue;
    }
    hub->objects.compact(target);
    if (hub->watches.oldest() < target) hub->watches.set_oldest(target);
  }
}

awaitable<void> recover_store(HubPtr hub) {
  // A disk that is almost full fails again and again. The log must not fill it.
  constexpr Duration kBetweenReports = std::chrono::minutes(1);
  Instant next_report{};
  for (;;) {
    co_await sleep_for(hub->env, kRetryPause);
    if (hub->store.write_error().empty()) continue;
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
