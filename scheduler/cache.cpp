// Implements the scheduler's cache: tracks nodes and their pods, reserves room for pods that are being bound, and
// provides the snapshot that decisions read. Orders the nodes so that the search alternates between zones.
#include "scheduler/cache.hpp"

#include <algorithm>

#include "libs/api/node_rules.hpp"
#include "libs/base/invariant.hpp"
#include "libs/base/planted.hpp"
#include "scheduler/framework/plugin.hpp"

namespace kubeloop::scheduler {
namespace {

bool has_same_images(const api::Node& a, const api::Node& b) {
  return std::ranges::equal(a.status.images, b.status.images, [](const auto& x, const auto& y) {
    return x.sizeBytes == y.sizeBytes && x.names == y.names;
  });
}

}  // namespace

void NodeTree::add(const api::Node& node) {
  auto key = api::zone_key(node);
  auto zone = std::find_if(zones_.begin(), zones_.end(), [&](const Zone& z) { return z.key == key; });
  if (zone == zones_.end()) {
    Zone fresh;
    fresh.key = std::move(key);
    zone = zones_.insert(zones_.end(), std::move(fresh));
  }
  if (std::find(zone->nodes.begin(), zone->nodes.end(), node.metadata.name) != zone->nodes.end()) return;
  zone->nodes.push_back(node.metadata.name);
  ++size_;
}

void NodeTree::update(const api::Node& before, const api::Node& after) {
  if (api::zone_key(before) == api::zone_key(after)) return;
  remove(before);
  add(after);
}

void NodeTree::remove(const api::Node& node) {
  auto key = api::zone_key(node);
  auto zone = std::find_if(zones_.begin(), zones_.end(), [&](const Zone& z) { return z.key == key; });
  if (zone == zones_.end()) return;
  size_ -= std::erase(zone->nodes, node.metadata.name);
  if (zone->nodes.empty()) zones_.erase(zone);
}

std::vector<std::string> NodeTree::order() const {
  std::vector<std::string> names;
  names.reserve(size_);
  for (std::size_t i = 0; names.size() < size_; ++i) {
    for (const auto& zone : zones_) {
      if (i < zone.nodes.size()) names.push_back(zone.nodes[i]);
    }
  }
  return names;
}

Reservation& Reservation::operator=(Reservation&& other) noexcept {
  if (this != &other) {
    release();
    cache_ = std::exchange(other.cache_, nullptr);
    alive_ = std::move(other.alive_);
    uid_ = std::move(other.uid_);
  }
  return *this;
}

void Reservation::release() {
  auto* cache = std::exchange(cache_, nullptr);
  if (cache != nullptr && !alive_.expired()) cache->forget(uid_);
}

std::unique_ptr<Cache> Cache::copy() const {
  auto other = std::make_unique<Cache>();
  for (const auto& [name, info] : nodes_) {
    other->nodes_[name] = std::make_unique<NodeInfo>(*info);
    for (const auto& pod : info->pods) other->snapshot_.pods.add(pod, info->slot);
  }
  other->pods_ = pods_;
  other->free_slots_ = free_slots_;
  other->tree_ = tree_;
  other->order_ = order_;
  other->changed_nodes_ = changed_nodes_;
  other->snapshot_.images = snapshot_.images;
  other->snapshot_.objects = snapshot_.objects;
  other->snapshot_.assumed_volumes = snapshot_.assumed_volumes;
  other->snapshot_.assumed_devices = snapshot_.assumed_devices;
  return other;
}

void Cache::add_object(std::string_view plural, const nlohmann::json& object) {
  if (plural == api::kNodes.plural) add_node(std::make_shared<const api::Node>(api::view_of<api::Node>(object)));
  if (plural == api::kPods.plural) {
    auto pod = std::make_shared<const api::Pod>(api::view_of<api::Pod>(object));
    if (!pod->spec.nodeName.empty() && !pod->is_terminal()) add_pod(make_pod_info(std::move(pod)));
  }
  objects().for_each_kind([&]<class T>(ObjectTable<T>& table, const api::Resource& resource, EventSource) {
    if (resource.plural != plural) return;
    const auto view = std::make_shared<const T>(api::view_of<T>(object));
    const auto& meta = view->metadata;
    objects().set(table, resource.is_namespaced ? meta.namespace_ + "/" + meta.name : meta.name, view);
  });
}

NodeInfo& Cache::node_info(const std::string& name) {
  auto& info = nodes_[name];
  if (info) return *info;
  if (free_slots_.empty()) free_slots_.push_back(static_cast<NodeSlot>(nodes_.size() - 1));
  info = std::make_unique<NodeInfo>(name);
  info->slot = free_slots_.back();
  free_slots_.pop_back();
  is_stale_ = true;
  return *info;
}

void Cache::add_node(std::shared_ptr<const api::Node> node) {
  const auto& name = node->metadata.name;
  auto& info = node_info(name);
  if (info.node) {
    auto before = info.node;
    update_node(before, std::move(node));
    return;
  }
  tree_.add(*node);
  ++changed_nodes_[name];
  is_stale_ = true;
  info.set_node(std::move(node));
  mark_images(info, true);
}

void Cache::update_node(const std::shared_ptr<const api::Node>& before, std::shared_ptr<const api::Node> after) {
  auto& info = node_info(after->metadata.name);
  if (!info.node) {
    add_node(std::move(after));
    return;
  }
  tree_.update(*info.node, *after);
  if (info.labels() != after->metadata.labels) is_stale_ = true;
  // Most updates are heartbeats, which do not change the images.
  bool is_same = has_same_images(*info.node, *after);
  if (!is_same) mark_images(info, false);
  info.set_node(std::move(after));
  if (!is_same) mark_images(info, true);
}

void Cache::remove_node(const api::Node& node) {
  auto it = nodes_.find(node.metadata.name);
  if (it == nodes_.end() || !it->second->node) return;
  auto& info = *it->second;
  tree_.remove(*info.node);
  --changed_nodes_[info.name];
  is_stale_ = true;
  mark_images(info, false);
  info.set_node(nullptr);
  erase_empty_ghost(node.metadata.name);
}

void Cache::mark_images(const NodeInfo& info, bool is_present) {
  for (const auto& image : info.node->status.images) {
    for (const auto& name : image.names) {
      auto& state = snapshot_.images.try_emplace(name, ImageState{image.sizeBytes}).first->second;
      if (state.is_on(info.slot) != is_present) {
        if (state.by_slot.size() <= info.slot) state.by_slot.resize(info.slot + 1);
        state.by_slot[info.slot] = is_present;
        state.node_count += is_present ? 1 : -1;
      }
      if (state.node_count == 0) snapshot_.images.erase(name);
    }
  }
}

Reservation Cache::assume(PodInfoPtr pod, const std::string& node) {
  std::string uid = pod->uid();
  if (is_planted("scheduler-forgets-assumed-pods")) return Reservation();
  insert_pod(std::move(pod), node, true);
  return Reservation(*this, alive_, std::move(uid));
}

void Cache::assume_plans(const std::string& uid, const CycleState& state) {
  if (const auto* volumes = state.find<VolumePlan>()) assume_volumes(uid, *volumes);
  const auto* devices = state.find<DevicePlan>();
  if (devices == nullptr || !snapshot_.assumed_devices.emplace(uid, *devices).second) return;
  for (const auto& step : devices->steps) objects().devices.hold(step.allocation, 1);
}

void Cache::add_pod(PodInfoPtr pod) {
  auto it = pods_.find(pod->uid());
  if (it != pods_.end()) erase_pod(it);
  const std::string node = pod->pod->spec.nodeName;
  insert_pod(std::move(pod), node, false);
}

void Cache::remove_pod(const std::string& uid) {
  auto it = pods_.find(uid);
  if (it != pods_.end()) erase_pod(it);
}

void Cache::forget(const std::string& uid) {
  auto it = pods_.find(uid);
  if (it != pods_.end() && it->second.is_assumed) erase_pod(it);
}

void Cache::insert_pod(PodInfoPtr pod, const std::string& node, bool is_assumed) {
  const auto [entry, is_new] = pods_.try_emplace(pod->uid());
  must_hold(is_new, "the scheduler's cache counts a pod only once");
  CachedPod& cached = entry->second;
  cached.pod = pod;
  cached.node = overlooked_.contains(pod->uid()) ? "" : node;
  cached.is_assumed = is_assumed;
  auto& info = node_info(cached.node);
  snapshot_.pods.add(pod, info.slot);
  info.add_pod(std::move(pod));
}

void Cache::erase_pod(std::map<std::string, CachedPod>::iterator it) {
  const std::string node = it->second.node;
  auto& info = node_info(node);
  snapshot_.pods.remove(it->second.pod, info.slot);
  snapshot_.assumed_volumes.erase(it->first);
  if (const auto planned = snapshot_.assumed_devices.extract(it->first)) {
    for (const auto& step : planned.mapped().steps) objects().devices.hold(step.allocation, -1);
  }
  const std::size_t pods_before = info.pods.size();
  info.remove_pod(it->first);
  must_hold(info.pods.size() + 1 == pods_before, "a cached pod is among the pods of its node");
  // A pod that came with a nodeName may have had the same host port as one that stays.
  if (!it->second.pod->host_ports.empty()) {
    for (const auto& other : info.pods) info.used_ports.insert(other->host_ports.begin(), other->host_ports.end());
  }
  pods_.erase(it);
  erase_empty_ghost(node);
}

void Cache::erase_empty_ghost(const std::string& name) {
  auto it = nodes_.find(name);
  if (it == nodes_.end() || it->second->node || !it->second->pods.empty()) return;
  free_slots_.push_back(it->second->slot);
  nodes_.erase(it);
}

PodInfoPtr Cache::find_pod(const std::string& uid) const {
  auto it = pods_.find(uid);
  return it == pods_.end() ? nullptr : it->second.pod;
}

bool Cache::is_assumed(const std::string& uid) const {
  auto it = pods_.find(uid);
  return it != pods_.end() && it->second.is_assumed;
}

std::string Cache::node_of(const std::string& uid) const {
  auto it = pods_.find(uid);
  return it == pods_.end() ? "" : it->second.node;
}

std::size_t Cache::assumed_count() const {
  return static_cast<std::size_t>(
      std::count_if(pods_.begin(), pods_.end(), [](const auto& entry) { return entry.second.is_assumed; }));
}

const Snapshot& Cache::snapshot(const Nominator* nominator) {
  snapshot_.nominator = nominator;
  bool has_changed =
      std::any_of(changed_nodes_.begin(), changed_nodes_.end(), [](const auto& entry) { return entry.second != 0; });
  if (has_changed) order_ = tree_.order();
  changed_nodes_.clear();
  must_hold(order_.size() == tree_.size(), "the search order has every node of the tree");
  if (is_stale_) {
    snapshot_.nodes.clear();
    snapshot_.by_name.clear();
    std::vector<const NodeInfo*> by_slot(nodes_.size() + free_slots_.size());
    for (const auto& name : order_) {
      const NodeInfo* info = nodes_.at(name).get();
      must_hold(info->node != nullptr, "a deleted node is not searched");
      must_hold(info->slot < by_slot.size() && !by_slot[info->slot], "each node has a slot of its own");
      snapshot_.nodes.push_back(info);
      snapshot_.by_name.emplace(info->name, info);
      by_slot[info->slot] = info;
    }
    snapshot_.labels.reset(std::move(by_slot));
    is_stale_ = false;
  }
  return snapshot_;
}

}  // namespace kubeloop::scheduler
