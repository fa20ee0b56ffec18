// Asks the daemons of a cluster for their health, and the hub for the leases and nodes.
#include "clusters/launcher/cluster_health.hpp"

#include <fmt/format.h>

#include <nlohmann/json.hpp>
#include <optional>
#include <set>

#include "clusters/launcher/cluster_up.hpp"
#include "clusters/launcher/credentials.hpp"
#include "clusters/launcher/etcd_members.hpp"
#include "controller-manager/framework/options.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/object_parts.hpp"
#include "libs/api/codec/view.hpp"
#include "libs/api/time.hpp"
#include "libs/base/cancellable.hpp"
#include "libs/client/leader_election.hpp"
#include "scheduler/scheduler.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

constexpr Duration kAskLimit = std::chrono::seconds(5);  // generous: a busy machine must not look like a dead daemon

// Nothing when there was no answer in time, or another one than 200.
awaitable<std::optional<std::string>> read_from_hub(const Env& env, http::Transport& hub, std::string target) {
  http::Request request("GET", std::move(target));
  auto sending = hub.send(std::move(request));
  auto response = co_await with_deadline(env, kAskLimit, std::move(sending));
  if (!response || !*response || (*response)->code != 200) co_return std::nullopt;
  co_return (*response)->text();
}

std::string flag_of(const Daemon& daemon, const std::string& flag, std::string otherwise) {
  std::string start = "--" + flag + "=";
  for (const auto& word : daemon.argv) {
    if (word.starts_with(start)) otherwise = word.substr(start.size());
  }
  return otherwise;
}

// Nothing for a daemon that acts without a lease.
std::optional<client::LeaderElectionOptions> election_of(const std::string& name, const Daemon& daemon) {
  client::LeaderElectionOptions election;
  if (name == "scheduler") election = scheduler::default_election();
  if (name == "controller-manager") election = controller_manager::default_election();
  if (election.lease_name.empty() || flag_of(daemon, "leader-elect", "true") == "false") return std::nullopt;
  election.lease_name = flag_of(daemon, "leader-elect-resource-name", election.lease_name);
  election.lease_namespace = flag_of(daemon, "leader-elect-resource-namespace", election.lease_namespace);
  election.identity = daemon.identity;
  return election;
}

awaitable<bool> is_led(const Env& env, http::Transport& hub, client::LeaderElectionOptions election, WallTime since) {
  auto text = co_await read_from_hub(
      env, hub,
      "/apis/coordination.k8s.io/v1/namespaces/" + election.lease_namespace + "/leases/" + election.lease_name);
  auto lease = api::decode_view<api::Lease>(text.value_or(""));
  co_return lease&& has_leader(lease->spec, election.identity, since, env.clock.wall());
}

// "" if every member answers and has a leader.
awaitable<std::string> find_missing_member(const Env& env, etcd::Client& client) {
  const auto members = co_await client.member_statuses(env.clock.now() + kAskLimit);
  for (const auto& member : members) {
    if (member.leader_id == 0)
      co_return member.endpoint + ": " + (member.problem.empty() ? "no leader" : member.problem);
  }
  co_return "";
}

// The nodes that have a kubelet, and are not in the NodeList.
std::set<std::string> deleted_nodes(const json& kubelets, const std::string& node_list) {
  std::set<std::string> names;
  const auto list = json::parse(node_list, nullptr, false);
  if (!list.is_object()) return names;
  for (const auto& node : kubelets) {
    if (!node.value("adopted", true)) names.insert(api::text_at(node, "name"));
  }
  for (const auto& node : api::member_of(list, "items"))
    names.erase(api::text_at(api::member_of(node, "metadata"), "name"));
  return names;
}

// `kubelets` is kubelet-sim's list of its nodes.
std::string missing_kubelets(const json& kubelets, const std::set<std::string>& deleted, const std::string& cluster,
                             NodeGoal goal) {
  std::string down;
  for (const auto& node : kubelets) {
    const std::string name = node.value("name", "");
    const bool runs = node.value("running", true);
    if (runs && !node.value("reported", true)) return "the kubelet of " + name + " has not registered";
    if (!runs && !node.value("adopted", true) && !deleted.contains(name)) down = name;
  }
  if (down.empty() || goal == NodeGoal::kReported) return "";
  return fmt::format("{0}{1}; see `kubeloop ssh --name {2} {1} -- journalctl -u kubelet`", kKubeletDown, down, cluster);
}

}  // namespace

std::string missing_nodes(const std::string& text, int expected) {
  auto list = json::parse(text, nullptr, false);
  if (!list.is_object()) list = json::object();
  int count = 0;
  std::string example;
  for (const auto& node : list.value("items", json::array())) {
    const bool is_ready = api::has_true_condition(node, "Ready");
    bool is_tainted = false;
    for (const auto& taint : node.value("spec", json::object()).value("taints", json::array())) {
      if (taint.value("key", "") == "node.kubernetes.io/not-ready") is_tainted = true;
    }
    if (is_ready && !is_tainted) {
      ++count;
    } else if (example.empty()) {
      example = fmt::format(" ({} is not)", node.value("metadata", json::object()).value("name", ""));
    }
  }
  return count >= expected ? "" : fmt::format("{} of {} nodes are Ready{}", count, expected, example);
}

std::string failed_check(const std::string& body) {
  auto start = body.find("[-]");
  if (start == std::string::npos) return "its response to /readyz is: " + body.substr(0, body.find('\n'));
  std::string line = body.substr(start + 3, body.find('\n', start) - start - 3);
  auto reason = line.find(" failed: ");
  return reason == std::string::npos ? line : line.substr(reason + 9);
}

awaitable<std::string> ask_server(const Env& env, http::Transport& server) {
  http::Request request("GET", "/readyz");
  Instant deadline = env.clock.now() + kAskLimit;
  auto sending = server.send(std::move(request));
  auto response = co_await with_deadline(env, kAskLimit, std::move(sending));
  bool is_late = !response || (!*response && env.clock.now() >= deadline);  // a cancelled request may return an error
  if (is_late) co_return fmt::format("it does not respond within {} s", kAskLimit / std::chrono::seconds(1));
  if (!*response) co_return response->error().message();
  co_return (*response)->code == 200 ? "" : failed_check((*response)->text());
}

awaitable<std::string> ask_daemon(const Env& env, boost::asio::io_context& context, ClusterDirectory directory,
                                  ClusterRecord record, std::string name) {
  const bool serves_api = is_apiserver_name(name) || name == kBalancer;
  auto server = serves_api ? connect_to_apiserver(env, context, directory, apiserver_url(record, name))
                           : connect_to_daemon(env, context, record.daemons[name].port);
  if (!server) co_return server.error().message();
  co_return co_await ask_server(env, **server);
}

awaitable<Result<void>> wait_for_etcd(const Env& env, ClusterDirectory directory, ClusterRecord record) {
  constexpr Duration kOwnLimit = std::chrono::seconds(60);  // a member reads its whole database when it starts
  constexpr Duration kForeignLimit = std::chrono::seconds(10);
  constexpr Duration kAttempt = std::chrono::milliseconds(500);
  const auto client = connect_to_etcd(env, record.etcd);
  if (!client) co_return failure(client.error());
  const auto names = etcd_member_names(record.plane);
  const Instant deadline = env.clock.now() + (names.empty() ? kForeignLimit : kOwnLimit);
  etcd::RangeRequest request;
  request.keys = etcd::KeyRange::only("health");
  for (;;) {
    const Instant attempt_end = env.clock.now() + kAttempt;
    const auto read = co_await (*client)->range(request, attempt_end);
    for (const auto& name : names) {
      auto running = co_await check_running(env, directory, record.daemons[name].process, name);
      if (!running) co_return running;
    }
    std::string problem = read ? "" : read.error().message;
    const bool is_refused = !read && env.clock.now() < attempt_end;
    if (is_refused) co_return failure(503, "ServiceUnavailable", "etcd: " + problem);
    if (read && !names.empty()) problem = co_await find_missing_member(env, **client);
    if (problem.empty()) co_return Result<void>();
    if (env.clock.now() >= deadline) co_return failure(504, "Timeout", "etcd is not ready: " + problem);
    co_await sleep_for(env, std::chrono::milliseconds(50));
  }
}

awaitable<std::string> find_obstacle(const Env& env, boost::asio::io_context& context, ClusterDirectory directory,
                                     ClusterRecord record, http::Transport& hub, WallTime since, NodeGoal goal) {
  const auto names = daemon_names(record);
  for (const auto& name : names) {
    if (record.off.contains(name) || is_etcd_name(name)) continue;
    std::string reason = co_await ask_daemon(env, context, directory, record, name);
    if (!reason.empty()) co_return name + " is not ready: " + reason;
    auto election = election_of(name, record.daemons[name]);
    if (!election) continue;
    bool has_one = co_await is_led(env, hub, *election, since);
    if (!has_one) co_return "the lease " + election->lease_name + " has no leader yet";
    // One that stands by is ready, but a new leader is not until its caches have synced: so ask again.
    reason = co_await ask_daemon(env, context, directory, record, name);
    if (!reason.empty()) co_return name + " is not ready: " + reason;
  }
  json kubelets;
  if (goal != NodeGoal::kReady && !record.off.contains("kubelet-sim")) {
    const http::Request request("GET", "nodes");
    const auto listed = co_await ask_kubelets(env, context, directory, record.daemons["kubelet-sim"].port, request);
    if (!listed) co_return listed.error().message();
    kubelets = api::member_of(json::parse(*listed, nullptr, false), "nodes");
  }
  const bool needs_nodes = goal != NodeGoal::kReported && gets_ready_nodes(record);
  std::optional<std::string> nodes;
  if (needs_nodes) nodes = co_await read_from_hub(env, hub, "/api/v1/nodes");
  const auto deleted = deleted_nodes(kubelets, kubelets.empty() ? "" : nodes.value_or(""));
  const std::string obstacle = missing_kubelets(kubelets, deleted, record.name, goal);
  if (!obstacle.empty() || !needs_nodes) co_return obstacle;
  co_return missing_nodes(nodes.value_or(""), all_nodes(record) - static_cast<int>(deleted.size()));
}

awaitable<std::optional<int>> count_nodes(const Env& env, boost::asio::io_context& context, std::string cluster) {
  const auto server = connect_to_cluster(env, context, cluster);
  if (!server) co_return std::nullopt;
  const auto text = co_await read_from_hub(env, **server, "/api/v1/nodes?limit=1");
  if (!text) co_return std::nullopt;
  const auto list = json::parse(*text, nullptr, false);
  const auto remaining = api::number_at(api::member_of(list, "metadata"), "remainingItemCount");
  co_return static_cast<int>(std::ssize(api::member_of(list, "items")) + remaining);
}

bool gets_ready_nodes(const ClusterRecord& record) {
  return !record.off.contains("kubelet-sim") && !record.off.contains("controller-manager");
}

bool has_leader(const api::LeaseSpec& lease, const std::string& own, WallTime since, WallTime now) {
  auto renewed = api::parse_time(lease.renewTime);
  if (lease.holderIdentity.empty() || !renewed) return false;
  if (lease.holderIdentity != own && *renewed < since) return false;
  // A leader without an API server gives up after two thirds of this time, so it may be about to end.
  return now - *renewed < std::chrono::seconds(lease.leaseDurationSeconds.value_or(0)) / 3;
}

awaitable<void> release_lease_of(const Env& env, http::Transport& hub, std::string name, Daemon dead) {
  auto election = election_of(name, dead);
  if (!election || dead.identity.empty()) co_return;
  client::ClientIdentity identity;
  identity.actor = "kubeloop";
  client::LeaderElector elector(env.child("lease"), client::ApiClient(hub, identity), *election);
  co_await elector.release_for_dead();
  co_await elector.stop();
}

bool is_disk_full(const std::string& message) {
  return std::ranges::any_of(std::array{"No space left", "Disk quota exceeded", "disk is full", "disk full"},
                             [&message](const char* cause) { return message.contains(cause); });
}

std::string kubeadm_advice(const ClusterRecord& record) {
  return fmt::format("The control plane runs in static pods: see `kubeloop ssh --name {} controlplane -- crictl ps -a`",
                     record.name);
}

}  // namespace kubeloop::simulator
