// Translates the part spec.cluster of a scenario into the options of the components: nodes and images for kubelet-sim,
// and flags for all of them. Also validates flags. They have the names that the real programs use, so that they mean
// the same in real and in virtual time.
#pragma once
#include <set>
#include <string>
#include <vector>

#include "apiserver/hub/hub.hpp"
#include "clusters/spec/cluster_spec.hpp"
#include "controller-manager/framework/options.hpp"
#include "kubelet-sim/kubelet_sim.hpp"
#include "kubelet-sim/runtime/timings.hpp"
#include "libs/client/leader_election.hpp"

namespace kubeloop::simulator {

// The node with this number, counted from 1.
kubelet_sim::NodeProfile profile_of(const NodePool& pool, int number);

// The nodes and images of the scenario as options of kubelet-sim. The plain nodes come first, then those of the pools
// in the order of the file, named POOL-1, POOL-2, ... The nodes of a pool are spread over its zones in turn. Timings
// are the defaults.
kubelet_sim::Options machines_of(const ClusterSpec& spec);

// True when the scenario says more about its nodes than their number: pools, image behaviours, kube-proxy's delay or
// how pods start.
bool has_own_machines(const ClusterSpec& spec);

// What commands print for a cluster with `podStart: instant`.
inline constexpr const char* kInstantStartNote =
    "note: podStart: instant skips image pulls, init containers, postStart hooks and probes";

// The number of all nodes, except that of a control plane.
int node_count(const ClusterSpec& spec);

// The text of a file with a valid KubeSchedulerConfiguration, for ComponentSetup::config. Errors name the file.
Result<std::string> load_scheduler_config(const std::string& path);

// The names of a component's flags; empty when there is no such component.
std::set<std::string> known_flags(const std::string& component);

// Returns why the value of a flag is invalid, as a message for users; "" = it is valid.
std::string flag_problem(const std::string& component, const Flag& flag);
// Returns why a component's flags cannot be combined; "" = they can.
std::string flags_problem(const std::string& component, const std::vector<Flag>& flags);

// Set the options that the flags name, and skip flags that flag_problem() rejects. `election` belongs to the component;
// --leader-elect=false resets it.
void apply_flags(const std::vector<Flag>& flags, apiserver::HubOptions& options);
void apply_flags(const std::vector<Flag>& flags, controller_manager::Options& options);
void apply_scheduler_flags(const std::vector<Flag>& flags, std::optional<client::LeaderElectionOptions>& election);
void apply_flags(const std::vector<Flag>& flags, kubelet_sim::Timings& timings);
void apply_flags(const std::vector<Flag>& flags, client::Pace& pace);

// `pace: unlimited`: gives the scheduler, the controller manager and kubelet-sim that flag.
void lift_limits(std::map<std::string, ComponentSetup>& components);

}  // namespace kubeloop::simulator
