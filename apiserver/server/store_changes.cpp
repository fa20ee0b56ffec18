// Implements load() and follow_changes() (background.hpp): passes the store's changes to the object map, to everything
// that is derived from stored objects, and to the watches.
#include <unordered_set>

#include "apiserver/admission/webhooks/webhooks.hpp"
#include "apiserver/aggregation/remote_apis.hpp"
#include "apiserver/authorization/authorizer.hpp"
#include "apiserver/fairness/flow_control.hpp"
#include "apiserver/hub/definitions.hpp"
#include "apiserver/registry/owed_heartbeats.hpp"
#include "apiserver/registry/stored_addresses.hpp"
#include "apiserver/system/background.hpp"
#include "libs/base/planted.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr std::size_t kChangesPerRead = 256;
constexpr Duration kPauseAfterFailedRead = std::chrono::seconds(1);

// A change that no watch gets.
void apply_unwatched(HubState& hub, const Change& change) {
  hub.objects.apply(change);
  hub.remote_apis->apply(change);
  count_addresses(hub.addresses, change);
  hub.definitions->apply(hub, change);
  hub.serving.authorizer->apply(change);
  note_webhook_change(hub, change);
  hub.serving.flow_control->note_change(change.key);
  if (change.header) hub.decoded.keep(change.object, change.header->resource);
}

// Watches that would have got an unreadable value end before its revision. They cannot begin again while it lasts.
void pass_over(HubState& hub, const Change& change) {
  if (change.kind == Change::Kind::kUnreadable) {
    constexpr std::string_view kRoot = "/registry/";
    hub.watches.end(std::string_view(change.key).substr(0, change.key.find('/', kRoot.size()) + 1));
  }
  hub.objects.advance(change.revision);
  hub.watches.advance(change.revision);
}

// What hubs on a shared store write for each other is left out of the flow log.
bool is_bookkeeping(const HubState& hub, const Header& header) {
  return hub.store.shared() && (header.resource == kServerLeases || is_derived_claim(header));
}

void apply_change(HubState& hub, Change&& committed, bool is_live) {
  if (!committed.header) return pass_over(hub, committed);
  auto entry = std::make_shared<WatchChange>();
  const Change& change = entry->change = std::move(committed);
  entry->before = hub.objects.apply(change);
  hub.serving.authorizer->apply(change);
  note_webhook_change(hub, change);
  hub.serving.flow_control->note_change(change.key);
  if (is_live) interrupt_heartbeats_after(hub, change);
  if (is_live || !is_planted("hub-forgets-addresses")) count_addresses(hub.addresses, change);
  if (is_live && !is_bookkeeping(hub, *change.header)) hub.flow.record_commit(change);
  hub.decoded.keep(change.object, change.header->resource);
  // Hardly anybody reads the replaced object again, and it is freed fastest now, while the processor has it cached.
  if (entry->before && entry->before->object) hub.decoded.put_away(*entry->before->object, change.header->resource);
  if (is_live && affects_conditions(change.key)) hub.conditions_due.notify();
  hub.watches.publish(entry);
  hub.history.bytes += change.object ? change.object->weight() : 0;
  if (hub.history.bytes >= hub.options.max_history_bytes / 2) hub.history = {0, hub.history.half_end, change.revision};
  hub.definitions->apply(hub, change);
  hub.remote_apis->apply(change);
}

// Brings everything to the state of `base`, after changes have been missed. It takes one turn of the event loop however
// large the store is, so that no request sees a mixture of both states.
void begin_again(HubState& hub, const Base& base) {
  std::unordered_set<std::string_view> keys;
  for (const auto& change : base.changes) keys.insert(change.key);
  hub.objects.restart_at(0);
  for (const auto& stored : hub.objects.list("", "")) {
    if (keys.contains(stored->key)) continue;
    Change removal;
    removal.key = stored->key;
    removal.kind = Change::Kind::kDelete;
    removal.header = stored->header;
    removal.object = stored->object;
    apply_unwatched(hub, removal);
  }
  for (const auto& change : base.changes) {
    const auto stored = hub.objects.get(change.key);
    if (!stored || stored->object != change.object) apply_unwatched(hub, change);
  }
  hub.objects.restart_at(base.revision);
  hub.watches.restart_at(base.revision);
  hub.conditions_due.notify();
  hub.applied.notify();
}

}  // namespace

awaitable<Result<void>> load(HubPtr hub) {
  auto base = co_await hub->store.base();
  if (!base) co_return std::unexpected(base.error());
  for (const auto& change : base->changes) apply_unwatched(*hub, change);
  forget_revisions_before(*hub, base->revision);
  // The base of a shared store is recent, and requests wait for the rest.
  while (!hub->store.shared() && hub->objects.revision() < hub->store.current()) {
    auto changes = co_await hub->store.changes_after(hub->objects.revision(), kChangesPerRead);
    if (!changes) co_return std::unexpected(changes.error());
    for (auto& change : *changes) apply_change(*hub, std::move(change), false);
  }
  co_return Result<void>();
}

awaitable<void> follow_changes(HubPtr hub) {
  for (;;) {
    auto changes = co_await hub->store.changes_after(hub->objects.revision(), kChangesPerRead);
    if (!changes && changes.error().code() == 410 && hub->store.shared()) {
      const auto base = co_await hub->store.base();
      if (base) begin_again(*hub, *base);
      continue;
    }
    if (!changes) {
      hub->env.log.error("the store's changes cannot be read: {}", changes.error().message());
      co_await sleep_for(hub->env, kPauseAfterFailedRead);
      continue;
    }
    for (auto& change : *changes) apply_change(*hub, std::move(change), true);
    // Another server may have compacted the store.
    if (hub->store.shared()) forget_revisions_before(*hub, std::min(hub->store.compacted(), hub->objects.revision()));
    hub->applied.notify();
    if (changes->size() >= kChangesPerRead) co_await yield(hub->env);
  }
}

void forget_revisions_before(HubState& hub, Revision revision) {
  hub.objects.compact(revision);
  if (hub.watches.oldest() < revision) hub.watches.set_oldest(revision);
}

}  // namespace kubeloop::apiserver
