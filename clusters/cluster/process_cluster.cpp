// Controls a cluster of real daemons: starts and kills their processes, and asks kubelet-sim over HTTP to start and
// stop nodes.
#include "clusters/cluster/process_cluster.hpp"

#include <signal.h>

#include <algorithm>

#include "clusters/launcher/cluster_health.hpp"
#include "clusters/launcher/credentials.hpp"
#include "clusters/launcher/etcd_members.hpp"
#include "libs/api/kubeconfig.hpp"

namespace kubeloop::simulator {
namespace {

std::string node_path(const ClusterDirectory& directory, const ClusterRecord& record, const std::string& node) {
  const auto kubelets = record.daemons.find("kubelet-sim");
  return kubelets == record.daemons.end() ? "" : node_control_path(directory, kubelets->second.port, node);
}

}  // namespace
namespace {

constexpr Duration kProcessDeathWait = std::chrono::minutes(1);

}  // namespace

ProcessCluster::ProcessCluster(const Env& env, boost::asio::io_context& context, ClusterDirectory directory,
                               ClusterRecord record, std::unique_ptr<http::Transport> admin, bool owns_daemons)
    : env_(env),
      context_(context),
      directory_(std::move(directory)),
      record_(std::move(record)),
      admin_(std::move(admin)),
      owns_daemons_(owns_daemons),
      tasks_(env) {}

awaitable<Result<void>> ProcessCluster::call_daemon(std::string daemon, std::string method, std::string target,
                                                    std::string body) {
  auto it = record_.daemons.find(daemon);
  if (it == record_.daemons.end() || !is_alive(it->second.process)) {
    co_return failure(503, "ServiceUnavailable", daemon + " is dead");
  }
  auto transport = connect_to_daemon(env_, context_, it->second.port);
  if (!transport) co_return failure(transport.error());
  http::Request request(std::move(method), std::move(target));
  request.headers.add("Content-Type", "text/plain");
  request.headers.add("Authorization", "Bearer " + api::access_key(directory_.file("credentials/" + daemon + ".conf")));
  request.body = std::move(body);
  auto response = co_await (*transport)->send(std::move(request));
  if (!response) co_return failure(response.error());
  if (response->code >= 300) co_return failure(response->code, "", daemon + ": " + response->text());
  co_return Result<void>();
}

awaitable<Result<std::string>> ProcessCluster::ask_scheduler(std::string target) {
  return ask_scheduler_of(env_, context_, directory_, http::Request("GET", std::move(target)));
}

awaitable<Result<void>> ProcessCluster::start_node(std::string name) {
  co_return co_await call_daemon("kubelet-sim", "POST", node_path(directory_, record_, name) + "/start", "");
}

awaitable<Result<void>> ProcessCluster::stop_node(std::string name) {
  co_return co_await call_daemon("kubelet-sim", "POST", node_path(directory_, record_, name) + "/stop", "");
}

awaitable<Result<void>> ProcessCluster::kill_component(std::string name, std::string place) {
  if (!place.empty()) {
    // Before the request: the component may die before its answer arrives.
    bool was_dying = !dying_.insert(name).second;
    bool was_killed = !killed_.insert(name).second;
    auto asked = co_await call_daemon(name, "PUT", "/kubeloop/v1/faults/" + place, "kill");
    if (!asked && !was_dying) dying_.erase(name);
    if (!asked && !was_killed) killed_.erase(name);
    co_return asked;
  }
  auto victims = processes_of(record_.plane, name);
  if (victims.empty()) co_return failure(404, "NotFound", "the cluster has no component " + name);
  std::erase_if(victims, [this](const std::string& victim) { return !is_daemon_alive(record_, victim); });
  if (victims.empty()) co_return failure(409, "Conflict", name + " is already dead");
  for (const auto& victim : victims) {
    send_signal(record_.daemons.at(victim).process, SIGKILL);
    killed_.insert(victim);
  }
  for (const auto& victim : victims) {
    auto dead = co_await wait_until_dead(victim);
    if (!dead) co_return dead;
  }
  co_return Result<void>();
}

awaitable<Result<void>> ProcessCluster::wait_until_dead(std::string name) {
  ProcessId process = record_.daemons.at(name).process;
  bool is_gone = co_await wait_until_gone(env_, process, kProcessDeathWait);
  if (!is_gone) {
    co_return failure(504, "Timeout", name + " did not reach the place at which it was to be killed");
  }
  exit_code_of(process);
  co_return Result<void>();
}

awaitable<Result<void>> ProcessCluster::start_component(std::string name) {
  auto dead = processes_of(record_.plane, name);
  if (dead.empty()) co_return failure(404, "NotFound", "the cluster has no component " + name);
  std::erase_if(dead, [this](const std::string& process) {
    return is_daemon_alive(record_, process) && !dying_.contains(process);
  });
  const auto daemon = record_.daemons.find(name);
  const bool comes_back_by_itself =
      daemon != record_.daemons.end() && std::ranges::count(daemon->second.argv, "--leader-elect-rejoin") > 0;
  if (dead.empty() && !comes_back_by_itself) co_return failure(409, "Conflict", name + " is alive");
  for (const auto& process : dead) {
    auto started = co_await start_process(process);
    if (!started) co_return started;
  }
  // So that the next step can write. While another member is dead or frozen, it does not wait for that one.
  if (is_etcd_name(name)) {
    const auto ready = co_await wait_for_etcd(env_, directory_, record_);
    if (!ready && ready.error().code() == 504) co_return ready;
  }
  co_return Result<void>();
}

awaitable<Result<void>> ProcessCluster::start_process(std::string name) {
  auto it = record_.daemons.find(name);
  if (it == record_.daemons.end()) co_return failure(404, "NotFound", "the cluster has no component " + name);
  if (state_of(it->second.process) != ProcessState::kGone) {
    auto dead = co_await wait_until_dead(name);
    if (!dead) co_return dead;
  }
  if (record_.is_kubeadm && name == "kubelet-sim") {
    const auto current = directory_.read();
    if (current) co_await stop_daemons(env_, *current);  // its API server may still hold the port
  }
  dying_.erase(name);
  killed_.erase(name);
  auto process = restart_daemon(directory_, record_, name, owns_daemons_);
  if (!process) co_return failure(process.error());
  co_return Result<void>();
}

Result<std::string> ProcessCluster::kubeconfig() const {
  return admin_kubeconfig(directory_, server_url(record_), record_.is_insecure);
}

std::string ProcessCluster::ended() const {
  std::string text;
  for (const auto& [name, daemon] : record_.daemons) {
    bool was_never_started = daemon.process.pid == 0;
    if (was_never_started || killed_.contains(name) || is_alive(daemon.process)) continue;
    text += (text.empty() ? "" : ", ") + name + ": see " + directory_.file("logs/" + name + ".log");
  }
  return text;
}

awaitable<void> ProcessCluster::stop() {
  co_await tasks_.stop_and_join();
  if (!owns_daemons_) co_return;
  co_await stop_daemons(env_, record_);
  if (record_.plane.has_etcd && record_.plane.etcd_members == 0) {
    const auto erased = co_await erase_etcd_keys(env_, record_.etcd);
    if (!erased) env_.log.warning("etcd keeps the keys below {}: {}", record_.etcd.prefix, erased.error().message());
  }
  auto removed = directory_.remove(record_);
  if (!removed) env_.log.warning("{}", removed.error().message());
}

}  // namespace kubeloop::simulator
