// Starts and kills the hubs of the virtual cluster, chooses one for each request, and reads their flow logs. Implements
// a part of VirtualCluster.
#include <fmt/format.h>

#include <algorithm>

#include "apiserver/request/flow_log.hpp"
#include "apiserver/storage/etcd/etcd_store.hpp"
#include "clusters/cluster/cost_table.hpp"
#include "clusters/cluster/virtual_cluster_state.hpp"
#include "clusters/flow/merged_flow.hpp"
#include "clusters/spec/component_options.hpp"
#include "libs/base/crypto/encoding.hpp"

namespace kubeloop::simulator {
namespace {

constexpr std::size_t kDecodedObjects = 4096;

// Continues the hash of a history with what this log has recorded.
std::string history_with(const std::string& history, const apiserver::FlowLog& log) {
  return crypto::sha256_hex(history + log.digest());
}

// Gives `take` the events of each hub that runs in this place, and drops them from its log.
awaitable<void> feed_from_virtual_hub(const Env& env, VirtualHub& slot, apiserver::FlowKinds kinds,
                                      TakeFlowEvent take) {
  for (;;) {
    if (slot.hub) {
      const auto log = slot.hub->flow_log();
      const apiserver::FlowLog::Follower follower(*log, kinds);
      for (std::uint64_t next = 1; !log->is_closed(); log->drop_before(next)) {
        co_await log->wait(next, kinds);
        next = log->read(next, kinds, take);
      }
    }
    co_await sleep_for(env, kFlowRetry);
  }
}

}  // namespace

VirtualHub* VirtualCluster::State::find_hub(std::string_view name) {
  const auto found = std::ranges::find(hubs, name, &VirtualHub::name);
  return found == hubs.end() ? nullptr : &*found;
}

// Like a balancer that knows at once who is well, and keeps no client with one server: that shows most races.
VirtualHub& VirtualCluster::State::choose_hub() {
  if (hubs.size() == 1) return hubs.front();
  std::vector<VirtualHub*> well;
  for (auto& slot : hubs) {
    if (slot.hub && slot.hub->is_serving() && !slot.is_frozen) well.push_back(&slot);
  }
  if (!well.empty()) return *well[balancing.below(well.size())];
  const auto frozen = std::ranges::find_if(hubs, &VirtualHub::is_frozen);
  return frozen == hubs.end() ? hubs.front() : *frozen;
}

awaitable<http::Response> VirtualCluster::State::handle(http::Request request) {
  VirtualHub& slot = choose_hub();
  while (slot.is_frozen) co_await slot.thawed.wait();
  if (!slot.hub) co_return http::Response(503, "text/plain", "the API server is down");
  co_return co_await slot.hub->handle(std::move(request));
}

http::Handler VirtualCluster::State::handler() {
  return [this](http::Request request) {
    VirtualHub& slot = choose_hub();
    return slot.hub && !slot.is_frozen ? slot.hub->handle(std::move(request)) : handle(std::move(request));
  };
}

Result<void> VirtualCluster::State::open_store(VirtualHub& slot, const std::string& life) {
  if (etcd) {
    slot.connection = etcd->cluster.connect(slot.number, [this, &slot] { on_power_cut(slot); });
    slot.store = apiserver::make_etcd_store(env.child(life + "-store"), slot.connection, {});
    return {};
  }
  auto opened = storage.open();
  if (!opened) return failure(opened.error());
  slot.store = std::move(*opened);
  if (starts[slot.name] > 1 && options.observer) {
    options.observer->hub_restarted(slot.store->current(), env.clock.now());
  }
  return {};
}

awaitable<Result<void>> VirtualCluster::State::start_hub(VirtualHub* slot) {
  while (slot->is_dying) co_await component_died.wait();
  if (slot->hub) co_return Result<void>();  // another caller has started it meanwhile
  apiserver::HubOptions hub_options;
  hub_options.tracks_managers = false;  // no step or check of a scenario is about them
  hub_options.store_name = store_name();
  hub_options.stage_costs = stage_costs();
  hub_options.decoded_objects = kDecodedObjects;
  hub_options.heartbeats = options.heartbeats;
  hub_options.nodes = &kubelet_link;
  hub_options.advertise_address = fmt::format("172.18.255.{}", 254 - slot->number);
  apply_flags(options.flags_of("apiserver"), hub_options);
  if (options.adjust_hub) {
    if (auto adjusted = options.adjust_hub(hub_options); !adjusted) co_return adjusted;
  }
  const std::string life = slot->name + (hubs.size() > 1 ? "." : "") + std::to_string(++starts[slot->name]);
  if (auto opened = open_store(*slot, life); !opened) co_return opened;
  slot->hub = std::make_unique<apiserver::Hub>(env.child(life), *slot->store, hub_options);
  watching.spawn(life, watch_hub(slot->hub->until_stopped()));
  auto started = co_await slot->hub->start();
  co_return started;
}

awaitable<void> VirtualCluster::State::wait_for_starting_hubs() {
  constexpr Duration kPause = 10ms, kLongest = 30s;
  if (!etcd) co_return;
  const Instant deadline = env.clock.now() + kLongest;
  const auto is_starting = [](const VirtualHub& slot) { return slot.hub && !slot.hub->is_serving(); };
  do {
    co_await sleep_for(env, kPause);
  } while (std::ranges::any_of(hubs, is_starting) && etcd->cluster.has_quorum() && env.clock.now() < deadline);
}

awaitable<void> VirtualCluster::State::watch_hub(awaitable<void> running) {
  try {
    co_await std::move(running);
  } catch (const std::exception& e) {
    record_defect(std::string("apiserver failed: ") + e.what());
  }
}

// All clients lose their connections, also those to other hubs.
void VirtualCluster::State::cut_clients() {
  for (auto& [name, instance] : instances) instance->links.transport->cut();
  admin->cut();
}

awaitable<void> VirtualCluster::State::kill_hub(VirtualHub* slot) {
  slot->is_dying = true;
  cut_clients();
  slot->is_frozen = false;
  slot->thawed.notify();
  auto dying = std::move(slot->hub);
  if (etcd) {
    slot->connection->cut();
    co_await slot->store->shared()->stop();
  }
  co_await dying->stop();
  auto log = dying->flow_log();
  past_history = history_with(past_history, *log);
  past_events += log->next_number() - 1;
  log.reset();
  dying.reset();
  if (etcd) {
    dead_stores.push_back(std::move(slot->store));
  } else {
    storage.crash();
  }
  slot->store.reset();
  slot->is_dying = false;
  for (auto& [name, instance] : instances) instance->links.transport->restore();
  admin->restore();
  component_died.notify();
}

// The hub's machine is off at once: its clients get no more responses, and the hub is killed and restarted.
void VirtualCluster::State::on_power_cut(VirtualHub& slot) {
  if (etcd && !slot.hub) return;
  cut_clients();
  if (slot.hub) slot.hub->flow_log()->close();
  tasks.spawn("power cut", kill_and_restart(slot.name, pending_kills["apiserver"].pause));
}

// Reads the log of an only hub until it is closed: by a hub that stops, or by a power cut.
awaitable<void> VirtualCluster::State::read_flow(FlowRecord* record) {
  VirtualHub& slot = hubs.front();
  while (slot.is_frozen) co_await slot.thawed.wait();
  if (!slot.hub || !slot.hub->is_serving()) co_return;
  auto log = slot.hub->flow_log();
  if (!record->continues(log->next_number())) co_return;
  apiserver::FlowLog::Follower follower(*log, record->kinds());
  auto take = [record](const FlowEvent& event) {
    record->take(event);
    return true;
  };
  while (!record->is_full()) {
    co_await log->wait(record->next(), record->kinds());
    if (log->is_closed()) co_return;
    record->set_next(log->read(record->next(), record->kinds(), take));
    log->drop_before(record->next());  // nobody else reads it
  }
}

awaitable<void> VirtualCluster::follow_flow(FlowRecord* record) {
  auto state = state_;
  if (state->hubs.size() > 1) {
    const auto executor = co_await asio::this_coro::executor;
    const Env reading(executor, state->env.clock, state->env.rng.fork("flow"), state->env.log, state->env.faults);
    FeedFlow feed = [&](std::size_t hub, TakeFlowEvent take) {
      return feed_from_virtual_hub(reading, state->hubs[hub], record->kinds(), std::move(take));
    };
    co_return co_await merge_flows(reading, apiserver_names(state->options.plane), std::move(feed), into(*record));
  }
  while (!record->is_full()) {
    co_await state->read_flow(record);
    co_await sleep_for(state->env, kFlowRetry);
  }
}

std::uint64_t VirtualCluster::flow_events() const {
  if (state_->manifests) return state_->manifests->flow_events();
  std::uint64_t count = state_->past_events;
  for (const auto& slot : state_->hubs) count += slot.hub ? slot.hub->flow_log()->next_number() - 1 : 0;
  return count;
}

std::string VirtualCluster::history_hash() const {
  if (state_->manifests) return state_->manifests->history_hash();
  std::string history = state_->past_history;
  for (const auto& slot : state_->hubs) {
    if (slot.hub) history = history_with(history, *slot.hub->flow_log());
  }
  return history;
}

}  // namespace kubeloop::simulator
