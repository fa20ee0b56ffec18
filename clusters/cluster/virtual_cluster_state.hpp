// The internals of VirtualCluster. Included only by its .cpp files.
#pragma once
#include <deque>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "apiserver/hub/hub.hpp"
#include "clusters/cluster/component_instance.hpp"
#include "clusters/cluster/etcd/observed_etcd.hpp"
#include "clusters/cluster/manifest_control_plane.hpp"
#include "clusters/cluster/sim_storage.hpp"
#include "clusters/cluster/virtual_cluster.hpp"
#include "libs/api/heartbeats.hpp"
#include "libs/base/signal.hpp"
#include "libs/base/task_group.hpp"

namespace kubeloop::simulator {

// Carries the hub's requests for kubelets to kubelet-sim, whatever the address of the node is.
class KubeletLink final : public http::Transport {
 public:
  explicit KubeletLink(std::function<http::Transport*()> find) : find_(std::move(find)) {}
  awaitable<Result<http::Response>> send(http::Request request) override;

 private:
  std::function<http::Transport*()> find_;  // null while it is dead
};

// The place of one API server.
struct VirtualHub {
  std::string name;
  std::size_t number = 0;
  std::shared_ptr<SimEtcd::Connection> connection;  // with etcd
  std::unique_ptr<apiserver::Store> store;
  std::unique_ptr<apiserver::Hub> hub;  // null while it is dead
  bool is_dying = false;                // the next hub starts only after this one has been destroyed
  bool is_frozen = false;
  Signal thawed;
};

struct VirtualCluster::State {
  State(SimLoop& l, Env e, VirtualClusterOptions o);

  // --- Any process, as control_plane.hpp names them.
  bool is_alive(const std::string& process);
  awaitable<void> kill_process(std::string name);
  awaitable<Result<void>> start_process(std::string name);
  VirtualHub* find_hub(std::string_view name);
  std::optional<std::size_t> find_member(std::string_view name) const;

  // --- The hubs.
  std::string store_name() const { return etcd ? "etcd" : options.medium == Medium::kSqlite ? "SQLite" : "memory"; }
  VirtualHub& choose_hub();
  awaitable<http::Response> handle(http::Request request);
  http::Handler handler();
  Result<void> open_store(VirtualHub& slot, const std::string& life);
  awaitable<Result<void>> start_hub(VirtualHub* slot);
  // With etcd, hubs start in the background. Returns when they serve, or when they cannot.
  awaitable<void> wait_for_starting_hubs();
  awaitable<void> watch_hub(awaitable<void> running);
  awaitable<void> kill_hub(VirtualHub* slot);
  void cut_clients();
  void on_power_cut(VirtualHub& slot);
  awaitable<void> read_flow(FlowRecord* record);
  std::unique_ptr<http::CuttableTransport> connect(const std::string& name, const Env& network);

  // --- The components.
  void hand_over_to_manifests();
  void start_instance(const std::string& name);
  // Runs one instance from its start to its end. An instance that ends by itself is dead, like a process that exits.
  awaitable<void> run_instance(std::string name, awaitable<void> running);
  // Kills the component as SIGKILL would: no request that it sends from now on reaches the hub.
  awaitable<void> kill(std::string name) { return end_instance(std::move(name), true); }
  awaitable<void> end_instance(std::string name, bool is_cut_off);
  void record_defect(std::string text) {
    if (defect.empty()) defect = std::move(text);
  }

  // --- Kills at a chosen moment.
  struct PendingKill {
    std::uint64_t write = 0;  // remaining writes before the kill; 0 = not at a write
    std::uint64_t step = 0;   // remaining steps before the kill; 0 = not at a step
    bool is_committed = false;
    Duration pause{};
  };
  void count_writes(const std::string& name, ComponentInstance& instance);
  void count_steps(const std::string& name, ComponentInstance& instance);
  awaitable<void> kill_and_restart(std::string name, Duration pause);
  // Restarts the component if it is dead, unless the scenario itself has killed it.
  awaitable<void> restart_if_dead(std::string name);

  // --- Faults.
  FaultTable& fault_table_of(const std::string& component);
  void set_frozen(const std::string& component, bool is_frozen);
  void set_skew(const std::string& component, Duration skew);
  void plan_kill(const Fault& fault);
  void plan_power_cut(const Fault& fault);
  void cancel_power_cut();
  void set_disk(const Fault& fault, bool is_on);
  Result<void> begin_node_fault(const Fault& fault, std::uint64_t id);
  Result<void> begin_component_fault(const Fault& fault, std::uint64_t id);
  awaitable<void> flap(std::string node, Duration every, std::uint64_t id);
  void restart_node(const std::string& name);

  SimLoop& loop;
  Env env;
  VirtualClusterOptions options;
  bool has_faults;  // gates and faulty transports are in place
  SimStorage storage;
  std::optional<ObservedEtcd> etcd;  // then `storage` is not used
  // Requests that a dead hub has not finished still ask its store, which fails.
  std::vector<std::unique_ptr<apiserver::Store>> dead_stores;
  KubeletLink kubelet_link{[this] {
    auto it = instances.find("kubelet-sim");
    return it == instances.end() ? nullptr : it->second->kubelet_port.get();
  }};
  std::unique_ptr<ManifestControlPlane> manifests;  // may be null; else no hub is started in `hubs`
  std::deque<VirtualHub> hubs;
  Rng balancing;
  std::unique_ptr<http::CuttableTransport> admin;
  std::uint64_t past_events = 0;             // in the flow logs of the dead hubs
  std::string past_history;                  // the hash of those logs
  std::map<std::string, FaultTable> tables;  // by component; they outlive the instances
  std::map<std::string, std::unique_ptr<ComponentInstance>> instances;
  std::map<std::string, int> starts;
  std::map<std::string, int> writes;                 // before the first death
  std::map<std::string, std::uint64_t> steps;        // before the first death
  std::map<std::string, PendingKill> pending_kills;  // for the current instances
  std::map<std::string, Duration> skews;
  std::set<std::string> killed_by_scenario;                // components that the scenario has killed
  std::vector<std::string> added_nodes;                    // in addition to the initial nodes
  std::shared_ptr<kubelet_sim::PersistenceOptions> disks;  // what a crash of kubelet-sim leaves
  std::set<std::string> stopped_by_scenario;               // nodes that the scenario has stopped
  std::map<std::uint64_t, Fault> active;
  api::Heartbeats::Hold fault_hold;      // from the first fault to the healing
  api::Heartbeats::Hold kill_plan_hold;  // a KillPlan counts every step
  std::uint64_t last_fault = 0;
  std::uint64_t last_stream = 0;
  bool is_stopping = false;
  StoredObjects stored_objects;
  std::vector<InstanceLinks> retired_links;
  TaskGroup tasks;     // kills and restarts in progress
  TaskGroup watching;  // runs the hubs
  Signal component_died;
  std::map<std::string, std::string> exit_reasons;  // components that ended by themselves, and why
  std::string defect;
};

}  // namespace kubeloop::simulator
