// Starts and stops an informer for each kind as discovery adds or removes it.
#include "controller-manager/controllers/garbage-collector/monitors.hpp"

#include <algorithm>

#include "controller-manager/framework/kind_follower.hpp"

namespace kubeloop::controller_manager {
namespace {

bool is_collectable(const ServedKind& kind) {
  bool is_event = kind.plural == "events" && (kind.group.empty() || kind.group == "events.k8s.io");
  return kind.is_preferred && !is_event && kind.supports("delete") && kind.supports("list") && kind.supports("watch");
}

}  // namespace

Monitors::Monitors(const ControllerContext& context, Handler handler)
    : context_(context), handler_(std::move(handler)) {
  auto& shared = context.informers;
  use_shared(shared.nodes);
  use_shared(shared.pods);
  use_shared(shared.namespaces);
  use_shared(shared.service_accounts);
  use_shared(shared.replica_sets);
  use_shared(shared.deployments);
  use_shared(shared.stateful_sets);
  use_shared(shared.daemon_sets);
  use_shared(shared.revisions);
  use_shared(shared.cron_jobs);
  use_shared(shared.replication_controllers);
  use_shared(shared.jobs);
  use_shared(shared.services);
  use_shared(shared.endpoint_slices);
  use_shared(shared.endpoints);
  use_shared(shared.disruption_budgets);
  use_shared(shared.claims);
  use_shared(shared.volumes);
  use_shared(shared.storage_classes);
  // Node leases change every few seconds, so they are not watched twice.
  use_shared(shared.node_leases, "metadata.namespace!=kube-node-lease");
}

void Monitors::use_shared(AnyInformer& informer, std::string other_selector) {
  const api::Resource& resource = informer.kind();
  informer.add_metadata_handler(std::bind_front(std::cref(handler_), resource.api_version(), resource.kind));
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
    const auto& [key, monitor] = entry;
    bool is_unknown = std::ranges::binary_search(kinds.failed, monitor->kind().api_version());
    bool is_wanted = wanted.contains(key) && wanted.at(key)->is_same_resource(monitor->kind());
    if (is_wanted || is_unknown) return false;
    monitor->stop();
    if (!monitor->objects().objects().empty()) stopped_.push_back(monitor);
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
  auto handler = [this, api_version = kind.api_version(), name = kind.kind](const auto& before, const auto& after,
                                                                            std::uint64_t revision) {
    handler_(api_version, name, before ? &before->metadata : nullptr, after ? &after->metadata : nullptr, revision);
  };
  monitors_[key] = KindWatch::start(context_, "garbage collector: " + kind.group_resource(), kind, std::move(handler),
                                    std::move(selector));
}

const KindWatch* Monitors::find_monitor(const ServedKind& in_any_version) const {
  auto it = monitors_.lower_bound(Key(in_any_version.group, in_any_version.plural, ""));
  bool is_found = it != monitors_.end() && it->second->kind().group_resource() == in_any_version.group_resource();
  return is_found ? it->second.get() : nullptr;
}

void Monitors::report_missing(const KindWatch& stopped, const KindWatch* successor) {
  for (const auto& [key, object] : stopped.objects().objects()) {
    auto current = successor ? successor->objects().find(key) : nullptr;
    if (current && current->metadata.uid == object->metadata.uid) continue;
    handler_(stopped.kind().api_version(), stopped.kind().kind, &object->metadata, nullptr, 0);
  }
}

awaitable<bool> Monitors::settle() {
  client::ApiClient api_client = context_.client;
  bool is_settled = true;
  const auto candidates = stopped_;  // follow() may add more meanwhile
  for (const auto& stopped : candidates) {
    const std::string name = stopped->kind().group_resource();
    const KindWatch* successor = find_monitor(stopped->kind());
    if (successor && !successor->objects().is_synced()) {
      is_settled = false;
      continue;
    }
    if (!successor) {
      if (!defined_.contains(name)) continue;
      // A definition may serve no version at all, and still have its objects.
      auto definition = co_await api_client.get(kDefinitions, "", name, client::Cause());
      if (definition) continue;
      if (definition.error().code() != 404) {
        is_settled = false;
        continue;
      }
    }
    report_missing(*stopped, successor);
    std::erase(stopped_, stopped);
  }
  co_return is_settled;
}

bool Monitors::are_synced() const {
  bool are_shared = std::ranges::all_of(
      shared_, [](const auto& entry) { return !entry.second.is_served || entry.second.is_synced(); });
  return are_shared &&
         std::ranges::all_of(monitors_, [](const auto& entry) { return entry.second->objects().is_synced(); });
}

}  // namespace kubeloop::controller_manager
