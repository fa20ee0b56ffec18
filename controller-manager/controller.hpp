// Declares the interface Controller, the ControllerContext that each controller receives (shared informers, a client
// with its own name, options), the list of all controllers, and the parser of the flag --controllers. The
// ControllerManager owns the controllers. To add one: a folder in controllers/ and a line in registrations.cpp.
#pragma once
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "controller-manager/object_index.hpp"
#include "controller-manager/options.hpp"
#include "controller-manager/owned_pods.hpp"
#include "libs/api/views/apps.hpp"
#include "libs/api/views/core.hpp"
#include "libs/api/views/node.hpp"
#include "libs/api/views/pod.hpp"
#include "libs/api/views/service.hpp"
#include "libs/api/views/storage.hpp"
#include "libs/api/views/workload.hpp"
#include "libs/base/env.hpp"
#include "libs/base/task_group.hpp"
#include "libs/client/informer.hpp"
#include "libs/client/work_queue.hpp"

namespace kubeloop::controller_manager {

// One list and watch per kind, shared by all controllers. The indexes at the end are updated before any other
// handler runs, so handlers may rely on them.
struct Informers {
  client::Informer<api::Node> nodes;
  client::Informer<api::Pod> pods;
  client::Informer<api::Lease> node_leases;
  client::Informer<api::Namespace> namespaces;
  client::Informer<api::ServiceAccount> service_accounts;
  client::Informer<api::ConfigMap> root_ca_maps;
  client::Informer<api::ReplicaSet> replica_sets;
  client::Informer<api::Deployment> deployments;
  client::Informer<api::StatefulSet> stateful_sets;
  client::Informer<api::DaemonSet> daemon_sets;
  client::Informer<api::ControllerRevision> revisions;
  client::Informer<api::CronJob> cron_jobs;
  client::Informer<api::ReplicationController> replication_controllers;
  client::Informer<api::PersistentVolumeClaim> claims;
  client::Informer<api::Job> jobs;
  client::Informer<api::Service> services;
  client::Informer<api::EndpointSlice> endpoint_slices;
  client::Informer<api::Endpoints> endpoints;
  client::Informer<api::PodDisruptionBudget> disruption_budgets;
  PodIndex pods_by_node;
  OwnedPods owned_pods;
  OwnedIndex<api::ReplicaSet> owned_replica_sets;
  OwnedIndex<api::ControllerRevision> owned_revisions;

  Informers(const Env& env, const client::ApiClient& client);
  void start(TaskGroup& tasks);
  bool are_synced() const;
};

struct ControllerContext {
  const Env& env;
  TaskGroup& tasks;          // an exception thrown by a task ends the process
  client::ApiClient client;  // sends the controller's actor name, such as "controller-manager/node-lifecycle"
  Informers& informers;
  const Options& options;
};

class Controller {
 public:
  virtual ~Controller() = default;
  // Spawned once after construction; runs until cancelled. Add informer handlers in the constructor: the informers are
  // not running yet then.
  virtual awaitable<void> run() = 0;
  // The work queues to report in the metrics, with their metric names.
  virtual std::vector<std::pair<std::string, const client::WorkQueue*>> queues() const { return {}; }
};

struct Registration {
  std::string_view name;   // Kubernetes' name for the controller, as used in --controllers
  std::string_view alias;  // the shorter name that the flag takes as well; "" if there is none
  std::string_view actor;  // the part of the actor name after "controller-manager/"
  std::unique_ptr<Controller> (*make)(ControllerContext context);
};

std::span<const Registration> registrations();

// Splits the value of the flag --controllers at its commas and replaces aliases with the controllers' full names. Fails
// if a name is unknown.
Result<std::vector<std::string>> parse_controllers(std::string_view text);

// Whether the entries of --controllers enable the controller `name`: "name" or "-name" takes precedence over "*".
// Source: IsControllerEnabled in k8s.io/controller-manager.
bool is_enabled(std::string_view name, const std::vector<std::string>& controllers);

}  // namespace kubeloop::controller_manager
