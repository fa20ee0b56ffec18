// Injects faults into a cluster of real daemons: kills or freezes processes with signals, and stops nodes. Implements a
// part of ProcessCluster.
#include <signal.h>

#include <algorithm>

#include "clusters/cluster/process_cluster.hpp"

namespace kubeloop::simulator {
namespace {

// How long a killed component stays dead if the fault does not say.
constexpr Duration kDefaultProcessPause = std::chrono::seconds(1);

}  // namespace

awaitable<Result<void>> ProcessCluster::signal_daemon(std::string name, int signal) {
  const auto processes = processes_of(record_.plane, name);
  if (processes.empty()) co_return failure(404, "NotFound", "the cluster has no component " + name);
  bool is_reached = false;
  for (const auto& process : processes)
    is_reached = send_signal(record_.daemons[process].process, signal) || is_reached;
  if (!is_reached) co_return failure(409, "Conflict", name + " is dead");
  co_return Result<void>();
}

awaitable<void> ProcessCluster::restart_later(std::string name, Duration pause, std::uint64_t id) {
  co_await sleep_for(env_, pause);
  if (active_.erase(id) == 0) co_return;  // healed in the meantime
  const auto is_alive = [this](const std::string& process) { return is_daemon_alive(record_, process); };
  if (std::ranges::all_of(processes_of(record_.plane, name), is_alive)) co_return;
  auto started = co_await start_component(name);
  if (!started) env_.log.warning("{}", started.error().message());
}

awaitable<void> ProcessCluster::flap(std::string node, Duration every, std::uint64_t id) {
  bool is_stopped = true;
  while (active_.contains(id)) {
    co_await sleep_for(env_, every);
    if (!active_.contains(id)) break;
    Result<void> done;
    if (is_stopped) {
      done = co_await start_node(node);
    } else {
      done = co_await stop_node(node);
    }
    if (done) is_stopped = !is_stopped;
  }
}

awaitable<Result<std::uint64_t>> ProcessCluster::begin_fault(Fault fault) {
  const auto& info = info_of(fault.kind);
  bool is_at_a_moment = fault.kind == FaultKind::kKill && (fault.count > 0 || fault.step > 0);
  if (!info.works_in_real_time || is_at_a_moment) {
    co_return failure(400, "BadRequest", "this fault works only in virtual time: " + describe(fault));
  }
  std::uint64_t id = ++last_fault_;
  Result<void> begun;
  if (info.area == FaultArea::kNode) {
    begun = co_await stop_node(fault.target);
  } else if (fault.kind == FaultKind::kFreeze) {
    begun = co_await signal_daemon(fault.target, SIGSTOP);
  } else {
    begun = co_await kill_component(fault.target, "");
  }
  if (!begun) co_return failure(begun.error());
  active_[id] = fault;
  if (fault.kind == FaultKind::kNodeFlap) tasks_.spawn("flap", flap(fault.target, fault.amount, id));
  if (fault.kind == FaultKind::kKill) {
    Duration pause = fault.duration > Duration::zero() ? fault.duration : kDefaultProcessPause;
    tasks_.spawn("start " + fault.target, restart_later(fault.target, pause, id));
  }
  co_return id;
}

awaitable<void> ProcessCluster::end_fault(std::uint64_t id) {
  auto it = active_.find(id);
  if (it == active_.end()) co_return;
  if (it->second.kind == FaultKind::kKill) co_return;  // ends when the component has been restarted
  Fault fault = std::move(it->second);
  active_.erase(it);
  Result<void> ended;
  if (info_of(fault.kind).area == FaultArea::kNode) ended = co_await start_node(fault.target);
  if (fault.kind == FaultKind::kFreeze) ended = co_await signal_daemon(fault.target, SIGCONT);
  if (!ended) env_.log.warning("{}", ended.error().message());
}

awaitable<void> ProcessCluster::heal() {
  while (!active_.empty()) {
    auto [id, fault] = *active_.begin();
    if (fault.kind == FaultKind::kKill) {
      co_await restart_later(fault.target, Duration::zero(), id);
    } else {
      co_await end_fault(id);
    }
  }
}

}  // namespace kubeloop::simulator
