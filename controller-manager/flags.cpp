// The flags that set Options, under the names that they have in kube-controller-manager. The program and the clusters
// in virtual time both read this table.
#include <fmt/format.h>

#include <charconv>

#include "controller-manager/framework/controller.hpp"

namespace kubeloop::controller_manager {
namespace {

constexpr int kMostWorkers = 1000;
constexpr Duration kLongestFlagTime = std::chrono::hours(100 * 365 * 24);  // so that a date plus this fits its type

OptionFlag time_flag(const char* name, Duration Options::* member, const char* help, Duration shortest = 1ms) {
  return {name, fmt::format("{} ({})", help, format_go_duration(Options().*member)),
          [=](Options& options, const std::string& text) -> std::string {
            const auto value = parse_go_duration(text);
            if (!value) return "\"" + text + "\" is not a duration like 50s";
            if (*value < shortest || *value > kLongestFlagTime)
              return fmt::format("\"{}\" is not a duration from {} to {}", text, format_go_duration(shortest),
                                 format_go_duration(kLongestFlagTime));
            options.*member = *value;
            return "";
          }};
}

template <class Number>
OptionFlag number_flag(const char* name, Number Options::* member, Number lowest, Number highest,
                       const std::string& help) {
  return {name, fmt::format("{} ({})", help, Options().*member),
          [=](Options& options, const std::string& text) -> std::string {
            Number value{};
            const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
            if (error != std::errc() || *end != 0 || !(lowest <= value && value <= highest))
              return fmt::format("\"{}\" is not a number from {} to {}", text, lowest, highest);
            options.*member = value;
            return "";
          }};
}

OptionFlag workers_flag(const char* name, int Options::* member, const char* objects) {
  return number_flag(name, member, 1, kMostWorkers, fmt::format("how many {} are synced at a time", objects));
}

template <class Bool>
OptionFlag switch_flag(const char* name, Bool Options::* member, const char* help) {
  const auto set = [=](Options& options, const std::string& text) {
    options.*member = text != "false";
    return text.empty() || text == "true" || text == "false" ? "" : "\"" + text + "\" is neither true nor false";
  };
  return {name, help, set, true};
}

// Accepted so that the command line of a real controller manager works.
OptionFlag idle_flag(const char* name, const char* why) {
  return {name, fmt::format("has no effect: {}", why), [](Options&, const std::string&) { return ""; }};
}

std::string choose_controllers(Options& options, const std::string& text) {
  auto chosen = parse_controllers(text);
  if (!chosen) return chosen.error().message();
  options.controllers = std::move(*chosen);
  return "";
}

const std::vector<OptionFlag> kOptionFlags = {
    {"controllers", "comma-separated: * enables all, NAME enables one, -NAME disables one (*)", choose_controllers},
    switch_flag("use-service-account-credentials", &Options::uses_service_accounts,
                "each controller acts as its own service account (true)"),

    switch_flag("allocate-node-cidrs", &Options::allocates_node_cidrs,
                "give each node a network for its pods (only nodes with a kubelet)"),
    time_flag("node-monitor-period", &Options::node_monitor_period, "how often the heartbeats of nodes are checked"),
    time_flag("node-monitor-grace-period", &Options::node_monitor_grace_period,
              "time without a heartbeat after which a node becomes Unknown"),
    time_flag("node-startup-grace-period", &Options::node_startup_grace_period,
              "the same for a new node that has not posted a status yet"),
    number_flag("node-eviction-rate", &Options::node_eviction_rate, 0.0, 1e6,
                "failed nodes per second, in each zone, whose pods are evicted"),
    number_flag("secondary-node-eviction-rate", &Options::secondary_node_eviction_rate, 0.0, 1e6,
                "the same in an unhealthy zone"),
    number_flag("large-cluster-size-threshold", &Options::large_cluster_size_threshold, 0, INT32_MAX,
                "zones with more nodes use that rate, smaller ones stop evictions"),
    number_flag("unhealthy-zone-threshold", &Options::unhealthy_zone_threshold, 0.0, 1.0,
                "share of nodes that are not ready from which a zone is unhealthy"),
    number_flag("terminated-pod-gc-threshold", &Options::terminated_pod_gc_threshold, 0, INT32_MAX,
                "how many terminated pods are kept"),

    time_flag("endpoint-updates-batch-period", &Options::endpoint_updates_batch_period,
              "how long pod changes are batched before the Endpoints of a service are synced", 0s),
    time_flag("endpointslice-updates-batch-period", &Options::endpointslice_updates_batch_period,
              "the same for its EndpointSlices", 0s),
    number_flag("max-endpoints-per-slice", &Options::max_endpoints_per_slice, 1, 1000,
                "maximum number of endpoints in an EndpointSlice"),

    time_flag("horizontal-pod-autoscaler-sync-period", &Options::autoscaler_period,
              "how often an autoscaler reads its metrics"),
    time_flag("horizontal-pod-autoscaler-downscale-stabilization", &Options::autoscaler_downscale_stabilization,
              "it scales down only as far as all recommendations of this time allow", 0s),
    time_flag("horizontal-pod-autoscaler-cpu-initialization-period", &Options::autoscaler_cpu_initialization,
              "so long after a pod's start, its CPU counts only if measured while it was ready", 0s),
    time_flag("horizontal-pod-autoscaler-initial-readiness-delay", &Options::autoscaler_readiness_delay,
              "a pod that became unready so soon after its start counts as never ready", 0s),
    number_flag("horizontal-pod-autoscaler-tolerance", &Options::autoscaler_tolerance, 0.0, 1e6,
                "the share by which a metric may miss its target"),

    time_flag("pvclaimbinder-sync-period", &Options::claim_binder_period,
              "how often the event of a claim that waits is repeated"),
    time_flag("resource-quota-sync-period", &Options::quota_recount_period, "how often quotas are counted afresh"),
    time_flag("cluster-signing-duration", &Options::cluster_signing_duration, "the longest life of a certificate",
              10min),

    workers_flag("concurrent-cron-job-syncs", &Options::concurrent_cron_job_syncs, "CronJobs"),
    workers_flag("concurrent-daemonset-syncs", &Options::concurrent_daemonset_syncs, "DaemonSets"),
    workers_flag("concurrent-deployment-syncs", &Options::concurrent_deployment_syncs, "Deployments"),
    workers_flag("concurrent-endpoint-syncs", &Options::concurrent_endpoint_syncs, "Endpoints"),
    workers_flag("concurrent-ephemeralvolume-syncs", &Options::concurrent_ephemeral_volume_syncs,
                 "pods with ephemeral volumes"),
    workers_flag("concurrent-gc-syncs", &Options::concurrent_gc_syncs, "objects of the garbage collector"),
    workers_flag("concurrent-horizontal-pod-autoscaler-syncs", &Options::concurrent_autoscaler_syncs, "autoscalers"),
    workers_flag("concurrent-job-syncs", &Options::concurrent_job_syncs, "Jobs"),
    workers_flag("concurrent-namespace-syncs", &Options::concurrent_namespace_syncs, "deleted namespaces"),
    workers_flag("concurrent-rc-syncs", &Options::concurrent_rc_syncs, "ReplicationControllers"),
    workers_flag("concurrent-replicaset-syncs", &Options::concurrent_replicaset_syncs, "ReplicaSets"),
    workers_flag("concurrent-resource-quota-syncs", &Options::concurrent_quota_syncs, "quotas"),
    workers_flag("concurrent-service-endpoint-syncs", &Options::concurrent_endpointslice_syncs, "Services' slices"),
    workers_flag("concurrent-service-syncs", &Options::concurrent_service_syncs, "load balancers"),
    workers_flag("concurrent-serviceaccount-token-syncs", &Options::concurrent_token_syncs, "token Secrets"),
    workers_flag("concurrent-statefulset-syncs", &Options::concurrent_statefulset_syncs, "StatefulSets"),
    workers_flag("concurrent-ttl-after-finished-syncs", &Options::concurrent_ttl_after_finished_syncs, "finished Jobs"),
    workers_flag("mirroring-concurrent-service-endpoint-syncs", &Options::concurrent_mirroring_syncs,
                 "mirrored Endpoints"),

    idle_flag("attach-detach-reconcile-sync-period", "nothing is polled"),
    idle_flag("min-resync-period", "nothing is polled"),
    idle_flag("namespace-sync-period", "nothing is polled"),
    idle_flag("service-account-private-key-file", "the API server signs all tokens"),
};

}  // namespace

const std::vector<OptionFlag>& option_flags() {
  static const auto kAll = [] {
    auto all = kOptionFlags;
    for (const client::PaceFlag& flag : client::pace_flags()) {
      const auto set = [&flag](Options& options, const std::string& text) { return flag.set(options.pace, text); };
      all.push_back({flag.name, flag.help, set});
    }
    return all;
  }();
  return kAll;
}

}  // namespace kubeloop::controller_manager
