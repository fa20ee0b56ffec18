// Decodes all stored objects once the cluster is at rest, for the checkers that compare them.
#include "clusters/observe/rest_state.hpp"

#include "clusters/observe/ledger.hpp"
#include "clusters/spec/definitions.hpp"
#include "libs/api/codec/view.hpp"

namespace kubeloop::simulator {
namespace {

template <class T>
void add_to(std::vector<T>& list, const api::Object& object) {
  if (auto view = object.view<T>()) list.push_back(**view);
}

void add_pod(RestState& state, const api::Object& object) {
  auto view = object.view<api::Pod>();
  if (!view) return;
  auto pod = std::move(*view);
  if (const auto* owner = api::controller_of(pod->metadata)) state.pods_of[owner->uid].push_back(pod.get());
  state.pods_in[pod->metadata.namespace_].push_back(pod.get());
  state.pods.push_back(std::move(pod));
}

void add_typed(RestState& state, std::string_view resource, const api::Object& object) {
  if (resource == "pods") add_pod(state, object);
  if (resource == "nodes") add_to(state.nodes, object);
  if (resource == "namespaces") add_to(state.namespaces, object);
  if (resource == "replicasets.apps") add_to(state.replica_sets, object);
  if (resource == "deployments.apps") add_to(state.deployments, object);
  if (resource == "statefulsets.apps") add_to(state.stateful_sets, object);
  if (resource == "daemonsets.apps") add_to(state.daemon_sets, object);
  if (resource == "replicationcontrollers") add_to(state.replication_controllers, object);
  if (resource == "jobs.batch") add_to(state.jobs, object);
  if (resource == "services") add_to(state.services, object);
  if (resource == "endpointslices.discovery.k8s.io") add_to(state.slices, object);
  if (resource == "persistentvolumeclaims") add_to(state.claims, object);
  if (resource == "resourceclaims.resource.k8s.io") add_to(state.device_claims, object);
  if (resource == "deviceclasses.resource.k8s.io") add_to(state.device_classes, object);
  if (resource == "persistentvolumes") add_to(state.volumes, object);
  if (resource == "resourcequotas") add_to(state.quotas, object);
  if (resource == "poddisruptionbudgets.policy") add_to(state.budgets, object);
  if (resource != "customresourcedefinitions.apiextensions.k8s.io") return;
  for (const auto& kind : kinds_of_definition(object.copy_document()))
    state.custom_kinds.insert(kind->info.api_version() + " " + kind->info.kind);
}

}  // namespace

RestState read_rest_state(const StoredObjects& objects, const Ledger& ledger, Instant at, WallTime wall) {
  RestState state;
  state.at = at;
  state.wall = wall;
  for (const auto& [key, object] : objects) {
    const auto* stored = ledger.find(key);
    if (!stored || !object) continue;
    const auto& header = *stored->header;
    if (header.resource == "events" || header.resource == "leases.coordination.k8s.io") continue;
    auto any = object->view<api::AnyObject>();
    if (!any) continue;
    state.objects.push_back(RestObject{header.resource, object_name(header), (*any)->metadata});
    add_typed(state, header.resource, *object);
  }
  return state;
}

bool is_ready(const api::Pod& pod) {
  const auto* condition = api::find_condition(pod.status.conditions, "Ready");
  return condition && condition->status == "True";
}

bool is_active(const api::Pod& pod) {
  return !pod.is_terminal() && pod.metadata.deletionTimestamp.empty();
}

}  // namespace kubeloop::simulator
