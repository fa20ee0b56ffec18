// The options of a controller manager, mostly flags of kube-controller-manager with Kubernetes' defaults. Timings that
// are constants in Kubernetes are options here so that scenarios can shorten them. Plain data.
#pragma once
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "libs/api/heartbeats.hpp"
#include "libs/base/crypto/certificates.hpp"
#include "libs/base/time.hpp"
#include "libs/client/leader_election.hpp"
#include "libs/client/pace.hpp"

namespace kubeloop::controller_manager {

struct Options {
  // Without a value there is no leader election: the controllers start immediately.
  std::optional<client::LeaderElectionOptions> election;

  std::shared_ptr<api::Heartbeats> heartbeats;  // may be null
  bool skips_normal_events = false;  // for runs in which nothing reads them

  client::Pace pace{.qps = 20, .burst = 30};  // of each controller

  // As in --controllers: "*" enables all, "name" enables one, "-name" disables one.
  std::vector<std::string> controllers = {"*"};

  // Each node gets a pod address range of `node_cidr_mask_size` bits out of `cluster_cidr`; ranges that overlap
  // `service_cluster_ip_range` are never assigned.
  std::string cluster_cidr = "10.128.0.0/9";
  std::string service_cluster_ip_range = "10.96.0.0/12";
  int node_cidr_mask_size = 24;
  std::optional<bool> allocates_node_cidrs;  // no value: only for nodes that a kubelet has registered

  // PEM of the certificate authority that signed the hub's certificate; published in every namespace. Empty in a
  // cluster without TLS.
  std::string root_ca_pem;
  // Signs approved certificate requests. If it is empty, an authority signs them that nobody trusts.
  crypto::Credential signing_ca;
  Duration cluster_signing_duration = std::chrono::hours(365 * 24);

  // Each controller acts as its own service account in kube-system. Otherwise the controller manager's own user
  // needs the rights of all controllers.
  bool uses_service_accounts = false;
  // Roles apply to an account even without its object, so a simulation saves these writes.
  bool creates_service_accounts = true;

  Duration node_monitor_period = std::chrono::seconds(5);
  Duration node_monitor_grace_period = std::chrono::seconds(50);
  Duration node_startup_grace_period = std::chrono::seconds(60);
  double node_eviction_rate = 0.1;  // nodes per second, in each zone
  double secondary_node_eviction_rate = 0.01;
  int large_cluster_size_threshold = 50;
  double unhealthy_zone_threshold = 0.55;

  // How many objects of each kind are reconciled concurrently.
  int concurrent_autoscaler_syncs = 5;
  int concurrent_endpoint_syncs = 5;
  int concurrent_endpointslice_syncs = 5;
  int concurrent_ephemeral_volume_syncs = 5;
  int concurrent_mirroring_syncs = 5;
  int concurrent_quota_syncs = 5;
  int concurrent_service_syncs = 1;
  int concurrent_token_syncs = 5;
  int concurrent_ttl_after_finished_syncs = 5;
  int concurrent_replicaset_syncs = 5;
  int concurrent_rc_syncs = 5;
  int concurrent_statefulset_syncs = 5;
  int concurrent_daemonset_syncs = 2;
  int concurrent_cron_job_syncs = 5;
  int concurrent_deployment_syncs = 5;
  int concurrent_job_syncs = 5;

  Duration pod_gc_period = std::chrono::seconds(20);
  Duration pod_gc_quarantine = std::chrono::seconds(40);
  int terminated_pod_gc_threshold = 12500;

  // Pod changes within this time are batched into one sync of a service. Kubernetes' flags default to 0.
  Duration endpoint_updates_batch_period = std::chrono::milliseconds(100);
  Duration endpointslice_updates_batch_period = std::chrono::milliseconds(100);
  int max_endpoints_per_slice = 100;

  // Delay between the deletion of a namespace and the removal of its content.
  Duration namespace_deletion_delay = std::chrono::seconds(5);
  int concurrent_namespace_syncs = 10;

  // flags.cpp explains these.
  Duration autoscaler_period = std::chrono::seconds(15);
  Duration autoscaler_downscale_stabilization = std::chrono::minutes(5);
  Duration autoscaler_cpu_initialization = std::chrono::minutes(5);
  Duration autoscaler_readiness_delay = std::chrono::seconds(30);
  double autoscaler_tolerance = 0.1;
  Duration claim_binder_period = std::chrono::seconds(15);
  Duration quota_recount_period = std::chrono::minutes(5);

  Duration gc_discovery_period = std::chrono::seconds(30);
  int concurrent_gc_syncs = 20;

  // Pod changes within this time are batched into one status update of a disruption budget.
  Duration disruption_batch_period = std::chrono::milliseconds(100);
};

// A flag of the program that scenarios may set as well.
struct OptionFlag {
  std::string name, help;
  std::function<std::string(Options&, const std::string& value)> set;  // returns what is wrong with the value, or ""
  bool is_switch = false;                                              // its value may be left out
};
const std::vector<OptionFlag>& option_flags();

// Uses the same lease name as kube-controller-manager. The caller must set `identity`.
inline client::LeaderElectionOptions default_election() {
  client::LeaderElectionOptions election;
  election.lease_name = "kube-controller-manager";
  election.event_source = "kube-controller-manager";
  return election;
}

}  // namespace kubeloop::controller_manager
