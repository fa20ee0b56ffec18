// The informers of a controller manager: one list and watch per kind, shared by all controllers. The kinds that many
// controllers read have a name here; a controller gets any other from of().
#pragma once
#include <typeindex>

#include "controller-manager/framework/object_index.hpp"
#include "controller-manager/framework/owned_pods.hpp"
#include "libs/api/views/apps.hpp"
#include "libs/api/views/core.hpp"
#include "libs/api/views/node.hpp"
#include "libs/api/views/pod.hpp"
#include "libs/api/views/service.hpp"
#include "libs/api/views/workload.hpp"
#include "libs/api/volume_rules.hpp"
#include "libs/base/task_group.hpp"
#include "libs/client/informer.hpp"

namespace kubeloop::controller_manager {

using client::AnyInformer, client::Informer, client::key_in;

class InformerSet {
 public:
  InformerSet(const Env& env, const client::ApiClient& client) : env_(env), client_(client) {}

  // Returns the same informer for the same arguments. Call it before start(): in the constructor of a controller.
  template <class T>
  Informer<T>& of(const api::Resource& kind, const char* field_selector = "", const char* namespace_ = "") {
    const auto name = kind.path(namespace_, "") + " " + field_selector;
    for (const auto& one : members_) {
      if (one.name == name && one.view == typeid(T)) return *static_cast<Informer<T>*>(one.informer.get());
    }
    client::ListOptions options;
    options.field_selector = field_selector;
    options.namespace_ = namespace_;
    options.depth = api::Depth::kOutline;
    auto made = std::make_shared<Informer<T>>(env_, client_, kind, options);
    members_.push_back({name, typeid(T), made});
    return *made;
  }

  void start(TaskGroup& tasks);
  bool are_synced() const;

 private:
  struct Member {
    std::string name;
    std::type_index view;
    std::shared_ptr<AnyInformer> informer;
  };
  const Env& env_;
  client::ApiClient client_;
  std::vector<Member> members_;
};

struct Informers : InformerSet {
  Informers(const Env& env, const client::ApiClient& client);

  Informer<api::Node>& nodes;
  Informer<api::Pod>& pods;
  Informer<api::Lease>& node_leases;
  Informer<api::Namespace>& namespaces;
  Informer<api::ServiceAccount>& service_accounts;
  Informer<api::ConfigMap>& root_ca_maps;
  Informer<api::ReplicaSet>& replica_sets;
  Informer<api::Deployment>& deployments;
  Informer<api::StatefulSet>& stateful_sets;
  Informer<api::DaemonSet>& daemon_sets;
  Informer<api::ControllerRevision>& revisions;
  Informer<api::CronJob>& cron_jobs;
  Informer<api::ReplicationController>& replication_controllers;
  Informer<api::Job>& jobs;
  Informer<api::Service>& services;
  Informer<api::EndpointSlice>& endpoint_slices;
  Informer<api::Endpoints>& endpoints;
  Informer<api::PodDisruptionBudget>& disruption_budgets;
  Informer<api::PersistentVolumeClaim>& claims;
  Informer<api::PersistentVolume>& volumes;
  Informer<api::StorageClass>& storage_classes;

  // These are updated before any other handler runs, so handlers may rely on them.
  PodIndex pods_by_node;
  WordIndex<api::Pod> pods_by_claim{api::claim_keys_of};
  OwnedPods owned_pods;
  OwnedIndex<api::ReplicaSet> owned_replica_sets;
  OwnedIndex<api::ControllerRevision> owned_revisions;

  // The garbage collector, which watches CustomResourceDefinitions anyway, reports their changes here. May be empty.
  std::function<void(const std::string& name, bool exists)> on_definition;
};

}  // namespace kubeloop::controller_manager
