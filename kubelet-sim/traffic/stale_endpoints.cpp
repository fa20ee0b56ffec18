// Remembers the endpoints that have stopped being ready. It arms a timer only for one that gets a connection, so a
// cluster without traffic runs as it would without the delay.
#include "kubelet-sim/traffic/stale_endpoints.hpp"

#include <fmt/format.h>

#include <nlohmann/json.hpp>
#include <set>
#include <span>

#include "kubelet-sim/traffic/cluster.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::kubelet_sim::traffic {
namespace {

bool takes_connections(const api::Endpoint& endpoint) {
  return !endpoint.addresses.empty() && endpoint.conditions.ready.value_or(true);
}

}  // namespace

std::string StaleEndpoint::pod() const {
  const auto& target = endpoint.targetRef;
  return target && target->kind == "Pod" ? fmt::format("{}/{}", target->namespace_, target->name) : "";
}

void StaleEndpoints::note_change(const api::EndpointSlice* before, const api::EndpointSlice* after,
                                 std::uint64_t revision) {
  if (before == nullptr || delay_ == Duration::zero()) return;
  const auto services = index_words(*before);
  if (services.empty()) return;
  std::set<std::string_view> still_ready;
  for (const auto& endpoint : after ? std::span(after->endpoints) : std::span<const api::Endpoint>()) {
    if (takes_connections(endpoint)) still_ready.insert(endpoint.addresses[0]);
  }
  const Instant now = env_.clock.now();
  for (const auto& endpoint : before->endpoints) {
    if (!takes_connections(endpoint) || still_ready.contains(endpoint.addresses[0])) continue;
    StaleEndpoint stale{services[0], endpoint, before->ports, now, env_.clock.wall(), revision};
    by_age_.push_back(by_service_.emplace(services[0], std::make_shared<StaleEndpoint>(std::move(stale))));
  }
  while (!by_age_.empty() && (by_age_.size() > kMaxEndpoints || by_age_.front()->second->since + delay_ <= now)) {
    by_service_.erase(by_age_.front());
    by_age_.pop_front();
  }
}

std::vector<std::shared_ptr<StaleEndpoint>> StaleEndpoints::of(const std::string& service, Instant client_began) const {
  std::vector<std::shared_ptr<StaleEndpoint>> found;
  const auto [first, last] = by_service_.equal_range(service);
  for (auto entry = first; entry != last; ++entry) {
    const Instant since = entry->second->since;
    if (client_began < since && env_.clock.now() < since + delay_) found.push_back(entry->second);
  }
  return found;
}

void StaleEndpoints::count(const std::shared_ptr<StaleEndpoint>& stale, const Party& client, bool is_lost) {
  const bool is_first = ++stale->requests == 1;
  const bool is_first_loss = is_lost && ++stale->lost == 1;
  if (is_first || is_first_loss) {
    stale->client = client.pod ? full_name(client.pod->metadata) : client.ip;
    stale->node = client.node.empty() ? stale->endpoint.nodeName : client.node;
  }
  if (tasks_ == nullptr) return;
  if (is_first_loss) tasks_->spawn("kube-proxy", post(*stale, false));
  if (is_first) tasks_->spawn("kube-proxy", post_when_dropped(stale));
}

std::string StaleEndpoints::note_about(const StaleEndpoint& stale, bool is_dropped) const {
  const std::string& address = stale.endpoint.addresses[0];
  const std::string target = stale.pod().empty() ? address : "pod " + stale.pod();
  const std::string sentence =
      is_dropped ? fmt::format("kube-proxy drops {} from Service {}, {} late; connections in that time: {}, lost: {}",
                               target, stale.service, format_duration(delay_), stale.requests, stale.lost)
                 : fmt::format("{} loses a connection to Service {}: kube-proxy sends it to {}, which has stopped",
                               stale.client, stale.service, target);
  const nlohmann::json values = {{"address", address},
                                 {"at", api::format_micro_time(env_.clock.wall())},
                                 {"client", stale.client},
                                 {"delay_us", delay_ / std::chrono::microseconds(1)},
                                 {"lost", stale.lost},
                                 {"name", is_dropped ? "dropped" : "lost"},
                                 {"pod", stale.pod()},
                                 {"requests", stale.requests},
                                 {"service", stale.service},
                                 {"since", api::format_micro_time(stale.since_wall)},
                                 {"step", sentence}};
  return api::json_text(nlohmann::json{{"kube_proxy", values}});
}

// As best effort: without its note, only the story lacks a line. Of kubelet-sim's users, only nodes may post notes.
awaitable<void> StaleEndpoints::post(StaleEndpoint stale, bool is_dropped) {
  if (stale.node.empty()) co_return;
  client::ApiClient node = client_.as({"kubelet-sim/" + stale.node, "system:node:" + stale.node, {"system:nodes"}});
  std::string note = note_about(stale, is_dropped);
  std::ignore = co_await node.raw("POST", "/kubeloop/v1/flow", "application/json", std::move(note),
                                  client::Cause(stale.revision));
}

awaitable<void> StaleEndpoints::post_when_dropped(std::shared_ptr<StaleEndpoint> stale) {
  co_await sleep_until(env_, stale->since + delay_);
  co_await post(*stale, true);
}

}  // namespace kubeloop::kubelet_sim::traffic
