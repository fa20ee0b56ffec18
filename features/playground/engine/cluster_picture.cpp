// Follows the cluster over its direct transport, and looks at its components and kubelets once a second.
#include "features/playground/engine/cluster_picture.hpp"

#include <algorithm>
#include <set>

#include "features/web/ui/follower.hpp"
#include "features/web/ui/inspection.hpp"
#include "scenario-runner/views/questions/answers.hpp"

namespace kubeloop::playground {
namespace {

constexpr Duration kSwitchesPoll = 1s;
constexpr std::string_view kNodeSwitch = "nodes/";

}  // namespace

void ClusterPicture::start(TaskGroup& tasks) {
  const auto connect = [this] {
    simulator::FollowedCluster cluster{lab_.connect_as_admin().value()};
    cluster.hubs.push_back({"apiserver", lab_.connect_as_admin().value()});
    return cluster;
  };
  tasks.spawn("follow the cluster", simulator::follow_cluster(lab_.env(), connect, feed_));
  tasks.spawn("watch the switches", watch_switches());
}

awaitable<void> ClusterPicture::watch_switches() {
  for (;;) {
    look_at_switches();
    co_await sleep_for(lab_.env(), kSwitchesPoll);
  }
}

void ClusterPicture::look_at_switches() {
  const WallTime now = lab_.env().clock.wall();
  if (lab_.lab().is_kubeadm) return;
  for (const char* name : simulator::kDaemons) feed_.note_switch(now, name, lab_.cluster().is_alive(name));
  const auto* kubelets = lab_.cluster().kubelet_sim();
  if (!may_break_ || !kubelets || !kubelets->is_synced()) return;
  for (const auto& node : kubelets->node_names())
    feed_.note_switch(now, concatenated({kNodeSwitch, node}), kubelets->is_node_running(node));
}

awaitable<Result<std::string>> ClusterPicture::serve(http::Url url) {
  if (simulator::is_inspection_route(url.path))
    co_return co_await simulator::serve_inspection(lab_.cluster().admin(), std::move(url), lab_.env().clock.wall());
  const bool is_switch = url.path == "/stop" || url.path == "/start";
  const bool is_question = url.path == "/explain" || url.path == "/reach" || url.path == "/log";
  if (!is_question && !(may_break_ && (is_switch || url.path == "/delete")))
    co_return failure(404, "NotFound", "there is no such page");
  const simulator::AskScheduler ask = [this](const std::string& target) {
    return lab_.cluster().ask_scheduler(target);
  };
  if (!is_switch) co_return co_await simulator::serve_pod_route(lab_.cluster().admin(), ask, std::move(url));
  if (std::exchange(is_turning_, true)) co_return failure(409, "Conflict", "the last change is still under way");
  const auto turned = co_await turn(std::string(url.get("name")), url.path == "/start");
  is_turning_ = false;
  look_at_switches();
  if (!turned) co_return failure(turned.error());
  co_return std::string();
}

awaitable<Result<void>> ClusterPicture::turn(std::string name, bool is_on) {
  simulator::VirtualCluster& cluster = lab_.cluster();
  if (name.starts_with(kNodeSwitch)) {
    const std::string node = name.substr(kNodeSwitch.size());
    if (const auto known = lab_.find_node(node); !known) co_return failure(known.error());
    auto turning = is_on ? cluster.start_node(node) : cluster.stop_node(node);
    co_return co_await std::move(turning);
  }
  std::set<std::string> others(std::begin(simulator::kDaemons), std::end(simulator::kDaemons));
  if (others.erase(name) == 0) co_return failure(404, "NotFound", "there is no component " + name);
  auto turning = is_on ? lab_.start_all_but(std::move(others)) : cluster.kill_component(name, "");
  co_return co_await std::move(turning);
}

}  // namespace kubeloop::playground
