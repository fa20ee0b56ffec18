// The kubelet of one node, from one start to its stop: registers the node, renews its lease, reports its status and
// runs its pods. Owns its coroutines. stop() silences it at once; join() it before destroying it.
#pragma once
#include <memory>
#include <string>

#include "kubelet-sim/kubelet/node/evictions.hpp"
#include "kubelet-sim/kubelet/node/node_context.hpp"
#include "kubelet-sim/kubelet/node/node_pods.hpp"
#include "kubelet-sim/kubelet/node/static_pods.hpp"
#include "libs/api/heartbeats.hpp"
#include "libs/api/views/node.hpp"
#include "libs/base/ticks.hpp"

namespace kubeloop::kubelet_sim {

class NodeAgent {
 public:
  using NodePtr = std::shared_ptr<const api::Node>;

  // `profile`, `timings`, `runtime`, `objects` and `last_seen` must outlive the agent.
  NodeAgent(Env env, const NodeProfile& profile, const Timings& timings, Runtime& runtime,
            const ReferencedObjects& objects, const client::ApiClient& process_client, WriteSlots write_slots,
            NodePods::LastSeen& last_seen);

  // Starts registration, lease and status. Pods follow with pods().start().
  // `is_resumed`: it takes over from another kubelet, so no event says that it starts.
  // `is_booting`: see ManifestPods.
  void start(bool is_resumed, bool is_booting);
  // In place of start(), for a kubelet that does not reach the API server: it runs only static pods.
  void start_alone(bool is_booting) { static_pods_.start(is_booting); }
  void set_journal(decltype(NodeContext::journal) journal) { context_.journal = std::move(journal); }
  void set_network_plugin(bool is_there) { evictions_.set_network_plugin(is_there); }
  void skip_heartbeats(api::Heartbeats& heartbeats);
  void skip_normal_events() { context_.skips_normal_events = true; }
  void stop() { context_.tasks.stop(); }
  // If one of its tasks fails, `parent` fails too.
  void report_to(const TaskGroup& parent) { context_.tasks.report_to(parent); }
  awaitable<void> join() { return context_.tasks.join(); }

  NodePods& pods() { return pods_; }
  // Takes the pods that are bound to the node when it starts.
  void start_pods(const std::vector<NodePods::PodPtr>& bound) {
    pods_.start(bound, node_);
    for (const auto& pod : bound) evictions_.on_new_pod(*pod);
  }
  // Takes a change of one of the node's pods from the watch.
  void on_pod(const NodePods::PodPtr& before, const NodePods::PodPtr& after, std::uint64_t revision);
  // Takes the manifests of static pods that lie on the node.
  void set_manifests(api::StringMap files, StaticPods::Report report) {
    static_pods_.set_files(std::move(files), std::move(report));
  }
  // Takes a change of the node from the watch; null when it was deleted.
  void on_node(NodePtr node);
  const NodePtr& node() const { return node_; }
  // Whether the Node says where this process answers.
  bool has_reported() const { return has_reported_; }

 private:
  awaitable<void> run(bool is_resumed);
  awaitable<void> register_node();
  awaitable<bool> try_register();
  awaitable<void> keep_status();
  bool needs_status_sync();
  bool skip_report(Instant due);
  [[nodiscard]] Instant status_is_settled_until() const;
  void skip_reports_among(const SkippedRings& checks);
  awaitable<void> sync_status();
  awaitable<void> sync_allocatable();
  awaitable<void> sync_served_at();
  awaitable<Result<void>> send_status(const std::vector<api::Condition>& conditions, const std::string& facts);
  awaitable<void> keep_lease();
  bool skip_renewal();
  awaitable<void> ensure_lease();
  awaitable<bool> renew_lease();  // whether it has succeeded
  std::string lease_object() const;
  void update_node(const std::string& body);
  void event(std::string reason, std::string message);
  void record_schedulable_event();
  void record_condition_events(const std::vector<api::Condition>& before, const std::vector<api::Condition>& after);
  std::size_t count_present_images() const;

  NodeContext context_;
  NodePods pods_;
  Evictions evictions_;
  StaticPods static_pods_;
  const std::map<std::string, CachedImage>& images_;
  api::Heartbeat* renewal_ = nullptr;  // both null, if none is ever skipped
  api::Heartbeat* report_ = nullptr;
  NodePtr node_;  // the newest known version
  Instant started_at_{};
  std::string reported_facts_;  // the status last reported, without the conditions
  Instant reported_at_{};
  bool has_reported_ = false;
  bool was_ready_ = false;  // Ready was reported since this start
  bool is_cordoned_ = false;
  NodePtr settled_node_;  // the node and image count at the last check that found nothing to report
  std::size_t settled_images_ = 0;
  NodeHealth settled_health_;
  std::string facts_;  // cached node_facts(), and the image count that it belongs to
  std::size_t facts_images_ = 0;
  api::StringMap advertised_;  // the extended resources that it has made allocatable
  std::string lease_;          // the Lease at the API server as JSON; "" = unknown
};

}  // namespace kubeloop::kubelet_sim
