// Implements commit_shared(): adds guards and claims to a write, and plans them again when they have changed.
#include "apiserver/registry/shared_commit.hpp"

#include "apiserver/hub/definitions.hpp"
#include "apiserver/registry/commit.hpp"
#include "apiserver/registry/stored_addresses.hpp"
#include "libs/api/status.hpp"
#include "libs/base/planted.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr const char* kOutdatedCause = "Outdated";
// For the watch to bring the write with which ours has conflicted.
constexpr Duration kLongestCatchUp = std::chrono::seconds(8);

bool is_open_container(const HubState& hub, const StoredObject& container) {
  if (container.header->resource == kDefinitionResource) {
    return !hub.definitions->find(container.header->name)->is_terminating();
  }
  return container.header->fields.find("status.phase") != "Terminating";
}

// A container that has merely changed, for example in its labels, is guarded at its new revision.
Result<std::vector<Guard>> guards_of(const HubState& hub, const Containers* containers) {
  std::vector<Guard> guards;
  if (containers == nullptr) return guards;
  for (const auto& then : containers->open) {
    const auto now = hub.objects.get(then->key);
    if (!now || now->header->uid != then->header->uid || !is_open_container(hub, *now)) {
      return failure(outdated(then->header->path() + " is being deleted"));
    }
    guards.push_back({now->key, now->revision});
  }
  return guards;
}

class PortsLock {
 public:
  explicit PortsLock(ServiceAddresses& addresses) : addresses_(addresses) { addresses_.are_ports_locked = true; }
  ~PortsLock() {
    addresses_.are_ports_locked = false;
    addresses_.ports_unlocked.notify();
  }
  PortsLock(const PortsLock&) = delete;

 private:
  ServiceAddresses& addresses_;
};

// A key whose value cannot be decoded is at a revision that the map does not know, so every attempt would conflict.
std::optional<Status> find_damage(const SharedStore& store, const std::vector<Write>& writes,
                                  const std::vector<Guard>& guards) {
  if (!store.has_damage()) return std::nullopt;
  for (const auto& write : writes) {
    if (auto damage = store.damage(write.key)) return damage;
  }
  for (const auto& guard : guards) {
    if (auto damage = store.damage(guard.key)) return damage;
  }
  return std::nullopt;
}

}  // namespace

Containers find_containers(const HubState& hub, const Endpoint& endpoint, const std::string& namespace_) {
  Containers containers;
  if (!hub.store.shared()) return containers;
  auto add = [&](const std::string& key) {
    auto container = hub.objects.get(key);
    if (container && is_open_container(hub, *container)) containers.open.push_back(std::move(container));
  };
  if (endpoint.kind->is_namespaced) add("/registry/namespaces/" + namespace_);
  if (endpoint.kind->custom)
    add("/registry/apiextensions.k8s.io/customresourcedefinitions/" + endpoint.kind->full_name);
  return containers;
}

awaitable<Result<Revision>> commit_shared(HubPtr hub, Write write, const Containers* containers) {
  SharedStore& store = *hub->store.shared();
  const bool is_service = write.header->resource == "services" && !is_planted("hubs-claim-no-addresses");
  std::optional<PortsLock> lock;
  if (is_service && changes_node_ports(write, hub->objects.get(write.key).get())) {
    while (hub->addresses.are_ports_locked) co_await hub->addresses.ports_unlocked.wait();
    lock.emplace(hub->addresses);
  }
  for (int attempt = 0; attempt < kMaxUpdateAttempts; ++attempt) {
    const auto current = hub->objects.get(write.key);
    // The map has another revision than the writer saw. The key cannot be at that one again, unless it was absent.
    if ((current ? current->revision : 0) != write.expected) break;
    auto guards = guards_of(*hub, containers);
    if (!guards) co_return failure(std::move(guards.error()));
    auto writes = is_service ? plan_claims(*hub, write, current.get()) : std::vector<Write>();
    if (!writes) co_return failure(std::move(writes.error()));
    writes->insert(writes->begin(), write);
    if (auto damage = find_damage(store, *writes, *guards)) co_return failure(std::move(*damage));
    auto revision = co_await store.commit_together(std::move(*writes), std::move(*guards));
    if (revision && lock) co_await wait_until_applied(hub, *revision, kLongestCatchUp);
    if (revision || !is_conflict(revision.error())) co_return revision;
    const bool has_caught_up = co_await wait_until_applied(hub, store.current(), kLongestCatchUp);
    if (!has_caught_up)
      co_return failure(api::service_unavailable("etcd is not available: its watch has fallen behind"));
  }
  const auto current = hub->objects.get(write.key);
  if ((current ? current->revision : 0) == write.expected) co_return failure(outdated("too many competing writes"));
  co_return failure(409, "Conflict", fmt::format("{} is not at revision {}", write.key, write.expected));
}

Status outdated(std::string message) {
  Status status(409, "Conflict", std::move(message));
  status.causes().push_back({kOutdatedCause, status.message(), ""});
  return status;
}

bool is_outdated(const Status& status) {
  return status.code() == 409 && !status.causes().empty() && status.causes().front().reason == kOutdatedCause;
}

}  // namespace kubeloop::apiserver
