// Creates the informers that have a name, and keeps their indexes up to date.
#include "controller-manager/framework/informers.hpp"

#include <algorithm>

namespace kubeloop::controller_manager {

void InformerSet::start(TaskGroup& tasks) {
  for (const auto& one : members_) tasks.spawn(one.name, one.informer->run());
}

bool InformerSet::are_synced() const {
  return std::ranges::all_of(members_, [](const Member& one) { return one.informer->is_synced(); });
}

Informers::Informers(const Env& env, const client::ApiClient& client)
    : InformerSet(env, client),
      nodes(of<api::Node>(api::kNodes)),
      pods(of<api::Pod>(api::kPods)),
      node_leases(of<api::Lease>(api::kLeases, "", "kube-node-lease")),
      namespaces(of<api::Namespace>(api::kNamespaces)),
      service_accounts(of<api::ServiceAccount>(api::kServiceAccounts)),
      root_ca_maps(of<api::ConfigMap>(api::kConfigMaps, "metadata.name=kube-root-ca.crt")),
      replica_sets(of<api::ReplicaSet>(api::kReplicaSets)),
      deployments(of<api::Deployment>(api::kDeployments)),
      stateful_sets(of<api::StatefulSet>(api::kStatefulSets)),
      daemon_sets(of<api::DaemonSet>(api::kDaemonSets)),
      revisions(of<api::ControllerRevision>(api::kControllerRevisions)),
      cron_jobs(of<api::CronJob>(api::kCronJobs)),
      replication_controllers(of<api::ReplicationController>(api::kReplicationControllers)),
      jobs(of<api::Job>(api::kJobs)),
      services(of<api::Service>(api::kServices)),
      endpoint_slices(of<api::EndpointSlice>(api::kEndpointSlices)),
      endpoints(of<api::Endpoints>(api::kEndpoints)),
      disruption_budgets(of<api::PodDisruptionBudget>(api::kPodDisruptionBudgets)),
      claims(of<api::PersistentVolumeClaim>(api::kPersistentVolumeClaims)),
      volumes(of<api::PersistentVolume>(api::kPersistentVolumes)),
      storage_classes(of<api::StorageClass>(api::kStorageClasses)) {
  pods.add_handler([this](const auto& before, const auto& after, std::uint64_t) {
    pods_by_node.apply(before, after);
    pods_by_claim.apply(before, after);
    owned_pods.apply(before, after);
  });
  revisions.add_handler(
      [this](const auto& before, const auto& after, std::uint64_t) { owned_revisions.apply(before, after); });
  replica_sets.add_handler(
      [this](const auto& before, const auto& after, std::uint64_t) { owned_replica_sets.apply(before, after); });
}

}  // namespace kubeloop::controller_manager
