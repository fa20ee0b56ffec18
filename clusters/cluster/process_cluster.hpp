// Implements Cluster for a cluster of real daemons: each component is a process of its own, which is killed with
// SIGKILL. process_faults.cpp implements the faults.
#pragma once
#include <boost/asio/io_context.hpp>

#include <map>
#include <memory>
#include <set>
#include <string>

#include "clusters/cluster/cluster.hpp"
#include "clusters/launcher/cluster_up.hpp"
#include "libs/base/task_group.hpp"

namespace kubeloop::simulator {

class ProcessCluster final : public Cluster {
 public:
  // `owns_daemons`: stop() ends all daemons and removes the cluster's directory.
  ProcessCluster(const Env& env, boost::asio::io_context& context, ClusterDirectory directory, ClusterRecord record,
                 std::unique_ptr<http::Transport> admin, bool owns_daemons);

  http::Transport& admin() override { return *admin_; }
  awaitable<Result<std::string>> ask_scheduler(std::string target) override;
  awaitable<Result<void>> start_node(std::string name) override;
  awaitable<Result<void>> stop_node(std::string name) override;
  awaitable<Result<void>> kill_component(std::string name, std::string place) override;
  awaitable<Result<void>> start_component(std::string name) override;
  // Supports what can be done to real processes: nodes that stop or flap, components that are killed (SIGKILL) or
  // frozen (SIGSTOP).
  awaitable<Result<std::uint64_t>> begin_fault(Fault fault) override;
  awaitable<void> end_fault(std::uint64_t id) override;
  awaitable<void> heal() override;
  std::string ended() const override;
  awaitable<void> stop() override;
  Result<std::string> kubeconfig() const override;
  std::string store_name() const override { return record_.store == "sqlite" ? "SQLite" : record_.store; }

 private:
  awaitable<Result<void>> call_daemon(std::string daemon, std::string method, std::string target, std::string body);
  awaitable<Result<void>> start_process(std::string name);
  awaitable<Result<void>> wait_until_dead(std::string name);
  awaitable<Result<void>> signal_daemon(std::string name, int signal);
  awaitable<void> restart_later(std::string name, Duration pause, std::uint64_t id);
  awaitable<void> flap(std::string node, Duration every, std::uint64_t id);

  const Env& env_;
  boost::asio::io_context& context_;
  ClusterDirectory directory_;
  ClusterRecord record_;
  std::unique_ptr<http::Transport> admin_;
  bool owns_daemons_;
  std::set<std::string> dying_;   // will die when they reach a named place
  std::set<std::string> killed_;  // killed and not restarted yet
  std::map<std::uint64_t, Fault> active_;
  std::uint64_t last_fault_ = 0;
  TaskGroup tasks_;  // restarts killed components and flaps nodes
};

}  // namespace kubeloop::simulator
