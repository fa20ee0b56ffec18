// Starts and stops an informer for each kind as discovery adds or removes it.
#include "controller-manager/controllers/garbage-collector/monitors.hpp"

#include <algorithm>

#include "libs/base/cancellable.hpp"

namespace kubeloop::controller_manager {
namespace {

bool is_collectable(const ServedKind& kind) {
  bool is_event = kind.plural == "events" && (kind.group.empty() || kind.group == "events.k8s.io");
  return kind.is_preferred && !is_event && kind.supports("delete") && kind.supports("list") && kind.supports("watch");
}

client::ListOptions metadata_of(std::string field_selector) {
  client::ListOptions options;
  options.field_selector = std::move(field_selector);
  options.metadata_only = true;
  return options;
}

}  // namespace

struct Monitors::Monitor {
  Monitor(const Env& env, const client::ApiClient& client, ServedKind k, std::string field_selector)
      : kind(std::move(k)),
        informer(env, client, kind.resource(), metadata_of(std::move(field_selector))),
        gate(std::make_shared<CancelGate>()) {}

  ServedKind kind;  // the informer's resource points into it
  client::Informer<api::AnyObject> informer;
  std::shared_ptr<CancelGate> gate;
};

Monitors::Monitors(const ControllerContext& context, Handler handler)
    : context_(context), handler_(std::move(handler)) {
  auto& shared = context.informers;
  use_shared(shared.nodes, api::kNodes);
  use_shared(shared.pods, api::kPods);
  use_shared(shared.namespaces, api::kNamespaces);
  use_shared(shared.service_accounts, api::kServiceAccounts);
  use_shared(shared.replica_sets, api::kReplicaSets);
  use_shared(shared.deployments, api::kDeployments);
  use_shared(shared.stateful_sets, api::kStatefulSets);
  use_shared(shared.daemon_sets, api::kDaemonSets);
  use_shared(shared.revisions, api::kControllerRevisions);
  use_shared(shared.cron_jobs, api::kCronJobs);
  use_shared(shared.replication_controllers, api::kReplicationControllers);
  use_shared(shared.jobs, api::kJobs);
  use_shared(shared.services, api::kServices);
  use_shared(shared.endpoint_slices, api::kEndpointSlices);
  use_shared(shared.endpoints, api::kEndpoints);
  use_shared(shared.disruption_budgets, api::kPodDisruptionBudgets);
  use_shared(shared.claims, api::kPersistentVolumeClaims);
  use_shared(shared.volumes, api::kPersistentVolumes);
  use_shared(shared.storage_classes, api::kStorageClasses);
  // Node leases change every few seconds, so they are not watched twice.
  use_shared(shared.node_leases, api::kLeases, "metadata.namespace!=kube-node-lease");
}

template <class T>
void Monitors::use_shared(client::Informer<T>& informer, const api::Resource& resource, std::string other_selector) {
  informer.add_handler([this, api_version = resource.api_version(), kind = resource.kind](
                           const auto& before, const auto& after, std::uint64_t revision) {
    handler_(api_version, kind, before ? &before->metadata : nullptr, after ? &after->metadata : nullptr, revision);
  });
  Shared entry;
  entry.is_synced = [&informer] { return informer.is_synced(); };
  entry.other_selector = std::move(other_selector);
  Key key(resource.group, resource.plural, resource.version);
  shared_.emplace(std::move(key), std::move(entry));
}

void Monitors::follow(const ServedKinds& kinds) {
  std::map<Key, const ServedKind*> wanted;
  for (const auto& kind : kinds.all) {
    if (is_collectable(kind)) wanted.emplace(Key(kind.group, kind.plural, kind.version), &kind);
  }
  std::erase_if(monitors_, [&](auto& entry) {
    bool is_unknown = std::ranges::binary_search(kinds.failed, entry.second->kind.api_version());
    if (wanted.contains(entry.first) || is_unknown) return false;
    entry.second->gate->cancel();
    return true;
  });
  for (const auto& [key, kind] : wanted) {
    auto shared = shared_.find(key);
    bool is_shared = shared != shared_.end();
    if (is_shared) shared->second.is_served = true;
    bool is_delivered = is_shared && shared->second.other_selector.empty();
    if (!is_delivered && !monitors_.contains(key)) start(key, *kind);
  }
}

void Monitors::start(const Key& key, const ServedKind& kind) {
  auto shared = shared_.find(key);
  auto selector = shared == shared_.end() ? std::string() : shared->second.other_selector;
  auto monitor = std::make_shared<Monitor>(context_.env, context_.client, kind, std::move(selector));
  monitor->informer.add_handler([this, api_version = kind.api_version(), name = kind.kind](
                                    const auto& before, const auto& after, std::uint64_t revision) {
    handler_(api_version, name, before ? &before->metadata : nullptr, after ? &after->metadata : nullptr, revision);
  });
  monitors_.emplace(key, monitor);
  context_.tasks.spawn("garbage collector: " + kind.group_resource(), run(monitor, context_.env.executor));
}

awaitable<bool> Monitors::run_informer(std::shared_ptr<Monitor> monitor) {
  co_await monitor->informer.run();
  co_return true;
}

awaitable<void> Monitors::run(std::shared_ptr<Monitor> monitor, asio::any_io_executor executor) {
  co_await run_cancellable(executor, run_informer(monitor), monitor->gate);
}

bool Monitors::are_synced() const {
  bool are_shared = std::ranges::all_of(
      shared_, [](const auto& entry) { return !entry.second.is_served || entry.second.is_synced(); });
  return are_shared &&
         std::ranges::all_of(monitors_, [](const auto& entry) { return entry.second->informer.is_synced(); });
}

}  // namespace kubeloop::controller_manager
