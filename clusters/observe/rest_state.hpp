// All objects in the store when the cluster has come to rest after a scenario, decoded once for all checkers that
// compare them. Leaves out events and leases.
#pragma once
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "clusters/observe/ledger.hpp"
#include "clusters/observe/observer.hpp"
#include "libs/api/views/apps.hpp"
#include "libs/api/views/core.hpp"
#include "libs/api/views/devices.hpp"
#include "libs/api/views/node.hpp"
#include "libs/api/views/pod.hpp"
#include "libs/api/views/quota.hpp"
#include "libs/api/views/service.hpp"
#include "libs/api/views/storage.hpp"
#include "libs/api/views/workload.hpp"

namespace kubeloop::simulator {

struct RestObject {
  std::string resource;  // "pods", "deployments.apps"
  std::string title;     // "pods/default/web"
  api::ObjectMeta metadata;
};

struct RestState {
  Instant at{};
  WallTime wall{};
  std::vector<RestObject> objects;  // all objects, by key
  std::vector<std::shared_ptr<const api::Pod>> pods;
  std::vector<api::Node> nodes;
  std::vector<api::Namespace> namespaces;
  std::vector<api::ReplicaSet> replica_sets;
  std::vector<api::Deployment> deployments;
  std::vector<api::StatefulSet> stateful_sets;
  std::vector<api::DaemonSet> daemon_sets;
  std::vector<api::ReplicationController> replication_controllers;
  std::vector<api::Job> jobs;
  std::vector<api::Service> services;
  std::vector<api::EndpointSlice> slices;
  std::vector<api::PersistentVolumeClaim> claims;
  std::vector<api::ResourceClaim> device_claims;
  std::vector<api::DeviceClass> device_classes;
  std::vector<api::PersistentVolume> volumes;
  std::vector<api::ResourceQuota> quotas;
  std::vector<api::PodDisruptionBudget> budgets;
  std::set<std::string> custom_kinds;                           // those that are served: "example.com/v1 Widget"
  std::map<std::string, std::vector<const api::Pod*>> pods_of;  // by the uid of their controller
  std::map<std::string, std::vector<const api::Pod*>> pods_in;  // by namespace
};

// The resource of each object is looked up in the ledger; objects that are not in it are left out.
RestState read_rest_state(const StoredObjects& objects, const Ledger& ledger, Instant at, WallTime wall);

bool is_ready(const api::Pod& pod);
// True for a pod that counts as a replica: it has neither ended nor is it being deleted.
bool is_active(const api::Pod& pod);

}  // namespace kubeloop::simulator
