// The parts of spec.cluster that the clusters themselves need: pools of nodes, and components that are off or have
// their own flags. Plain data. A Scenario adds its steps to a ClusterSpec.
#pragma once
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "clusters/spec/control_plane.hpp"
#include "libs/api/views/meta.hpp"
#include "libs/api/views/node.hpp"
#include "libs/base/kubernetes_release.hpp"
#include "libs/base/time.hpp"
#include "libs/os/images/image.hpp"

namespace kubeloop::simulator {

// Within which limits the autoscaler changes a pool.
struct PoolScaling {
  int min = 0, max = 0;
  int priority = 0;
  Duration boot_time = std::chrono::minutes(2);
  std::optional<double> price;  // of a node for an hour
};

// `count` equal nodes, named NAME-1 to NAME-count.
struct NodePool {
  std::string name;
  int count = 0;
  std::vector<std::string> zones;  // assigned to the nodes in turn; may be empty
  std::string region;
  api::StringMap capacity;  // replaces the default capacity per resource
  api::StringMap labels;
  std::vector<api::Taint> taints;
  api::StringMap devices;  // of each node, by driver: the JSON list of them, as in a ResourceSlice
  std::optional<PoolScaling> scaling;
};

// Name without leading dashes, and value: {"node-monitor-period", "1s"}.
using Flag = std::pair<std::string, std::string>;

// A scheduler that is a program of its own (features/scheduling/schedulers/).
struct SchedulerCommand {
  std::string line;             // its words, quoted as in a shell; "" = there is none
  std::string folder = ".";     // in which it runs
  std::set<std::string> names;  // the values of spec.schedulerName that it serves; empty: those of its configuration
  Duration patience = std::chrono::seconds(30);  // for its start, and for each answer
};

struct ComponentSetup {
  bool is_off = false;  // not running until a step starts it
  std::vector<Flag> flags;
  std::string config;  // scheduler only: the text of a valid KubeSchedulerConfiguration; "" = the defaults
  SchedulerCommand program;  // scheduler only: decides in its place
};

// The objects of another cluster, with which this one begins (features/scheduling/import/).
struct StateFile {
  std::string path;                   // "" = the cluster begins empty
  std::set<std::string> rescheduled;  // the pods of these schedulers begin without a node
  bool reschedules_all = false;       // so do those of every profile of the scheduler
  std::shared_ptr<const std::string> text;  // if set, it is read instead of the file
};

// A timeout or period of Kubernetes that the scenario shortens.
struct Timing {
  std::string name;  // node-monitor-grace-period, ...
  Duration value{};
};

struct ClusterSpec {
  std::optional<KubernetesRelease> release;  // absent: that of `state`, or the default
  int nodes = 3;  // without those in pools; named node-1 to node-N
  std::vector<NodePool> node_pools;
  std::map<std::string, ComponentSetup> components;  // by name; components with default setup are missing
  ControlPlane control_plane;
  bool is_kubeadm = false;  // it has the node `controlplane` too, with static pods and add-ons
  kubelet_sim::ImageRules behaviours;
  std::optional<Duration> kube_proxy_delay;  // absent: the default
  bool is_start_instant = false;             // podStart: instant
  StateFile state;
  std::vector<Timing> real_timings;  // used in real time only
};

}  // namespace kubeloop::simulator
