// Looks at the processes of the cluster, and asks kubelet-sim for its nodes.
#include "features/web/ui/switches.hpp"

#include <boost/asio/this_coro.hpp>

#include "clusters/cluster/process_cluster.hpp"
#include "clusters/launcher/cluster_health.hpp"
#include "clusters/launcher/credentials.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/cancellable.hpp"
#include "scenario-runner/views/moments/plain_words.hpp"
#include "scenario-runner/views/questions/answers.hpp"

namespace kubeloop::simulator {
namespace {

constexpr Duration kLookEvery = 1s;
constexpr std::string_view kNodePrefix = "nodes/";

}  // namespace

awaitable<void> Switches::watch(bool sees_nodes) {
  for (;;) {
    auto record = directory_.read().value_or(ClusterRecord());
    for (const auto& [name, daemon] : record.daemons) {
      const ProcessState state = state_of(daemon.process);
      if (daemon.process.pid != 0 && state == ProcessState::kGone) exit_code_of(daemon.process);  // if it is our child
      feed_.note_switch(env_.clock.wall(), name, state == ProcessState::kRunning);
    }
    const Daemon& kubelets = record.daemons["kubelet-sim"];
    if (sees_nodes && state_of(kubelets.process) == ProcessState::kRunning)
      co_await look_at_nodes(kubelets.port, record.daemons["controller-manager"].argv);
    co_await turned_.wait_until(env_, env_.clock.now() + kLookEvery);
  }
}

awaitable<void> Switches::look_at_nodes(int port, std::vector<std::string> controller_argv) {
  auto kubelets = connect_to_daemon(env_, context_, port);
  if (!kubelets) co_return;
  http::Request request("GET", node_control_path(directory_, port, ""));
  auto fetching = fetch_text(**kubelets, std::move(request));
  const auto text = co_await with_deadline(env_, kLookEvery, std::move(fetching));
  if (!text || !*text) co_return;
  const auto list = nlohmann::json::parse(**text, nullptr, false);
  nodes_.clear();
  for (const auto& node : api::member_of(list, "nodes")) {
    const std::string name = std::string(kNodePrefix) + api::text_at(node, "name");
    nodes_.insert(name);
    feed_.note_switch(env_.clock.wall(), name, api::member_of(node, "running") == true, controller_argv);
  }
}

awaitable<Result<void>> Switches::turn(std::string name, bool is_on) {
  const auto lock = DirectoryLock::acquire(directory_);
  if (!lock) co_return failure(lock.error());
  auto record = directory_.read();
  if (!record) co_return failure(record.error());
  auto admin = connect_to_cluster(env_, context_, directory_.name());
  if (!admin) co_return failure(admin.error());
  const bool is_node = name.starts_with(kNodePrefix);
  // To start a node that kubelet-sim does not know would add it.
  if (is_node && !nodes_.contains(name)) co_return failure(404, "NotFound", "kubelet-sim does not simulate " + name);
  ProcessCluster cluster(env_, context_, directory_, *record, std::move(*admin), false);
  Result<void> done;
  if (is_node) {
    const std::string node = name.substr(kNodePrefix.size());
    auto turning = is_on ? cluster.start_node(node) : cluster.stop_node(node);
    done = co_await std::move(turning);
  } else if (is_on) {
    done = co_await cluster.start_component(name);
    const bool had_lease = done && (name == "scheduler" || name == "controller-manager");
    if (had_lease) co_await release_lease_of(env_, cluster.admin(), name, record->daemons[name]);
  } else {
    done = co_await cluster.kill_component(name, "");
  }
  turned_.notify();
  co_return done;
}

}  // namespace kubeloop::simulator
