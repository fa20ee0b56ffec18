// The scheduler's view of nodes, their search order, and the pods on them. Bound pods come from the API server; a pod
// that has just been scheduled is *assumed* on its node until the API server reports it there or the binding fails.
// Single-threaded; owned by the Scheduler. Source: the cache of Kubernetes' scheduler.
#pragma once
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "libs/api/views/node.hpp"
#include "scheduler/framework/snapshot.hpp"

namespace kubeloop::scheduler {

// The order in which nodes are searched: round robin over the zones, so that feasible nodes are found in all of them.
// Zones are in the order in which they were first seen, nodes in the order in which they were added.
class NodeTree {
 public:
  void add(const api::Node& node);
  // If the node's zone has changed, moves it to the end of its new zone.
  void update(const api::Node& before, const api::Node& after);
  void remove(const api::Node& node);
  // All node names: the first node of every zone, then the second of every zone, and so on.
  std::vector<std::string> order() const;
  std::size_t size() const { return size_; }

 private:
  struct Zone {
    std::string key;
    std::vector<std::string> nodes;
  };
  std::vector<Zone> zones_;
  std::size_t size_ = 0;
};

class Cache;
class CycleState;

// Keeps an assumed pod in the cache. Removes it again when destroyed without commit(). May outlive the cache.
class Reservation {
 public:
  Reservation() = default;
  Reservation(Reservation&& other) noexcept
      : cache_(std::exchange(other.cache_, nullptr)), alive_(std::move(other.alive_)), uid_(std::move(other.uid_)) {}
  Reservation& operator=(Reservation&& other) noexcept;
  ~Reservation() { release(); }

  // The hub accepted the binding: the pod stays until the hub reports it as bound or gone.
  void commit() { cache_ = nullptr; }
  // Removes the pod now, unless the hub has already reported it as bound.
  void release();

 private:
  friend class Cache;
  Reservation(Cache& cache, std::weak_ptr<char> alive, std::string uid)
      : cache_(&cache), alive_(std::move(alive)), uid_(std::move(uid)) {}
  Cache* cache_ = nullptr;
  std::weak_ptr<char> alive_;
  std::string uid_;
};

class Cache {
 public:
  Cache() = default;
  Cache(const Cache&) = delete;
  // An independent cache with the same contents and search order, for trying out changes.
  std::unique_ptr<Cache> copy() const;

  // Adds an object of the resource with this plural name. Ignores kinds that no plugin reads, and pods that take no
  // room.
  void add_object(std::string_view plural, const nlohmann::json& object);
  ClusterObjects& objects() { return snapshot_.objects; }
  const ClusterObjects& objects() const { return snapshot_.objects; }
  void set_time(WallTime now) { snapshot_.now = now; }

  void add_node(std::shared_ptr<const api::Node> node);
  void update_node(const std::shared_ptr<const api::Node>& before, std::shared_ptr<const api::Node> after);
  // If pods are still on the node, it stays as a ghost (see NodeInfo).
  void remove_node(const api::Node& node);

  // Adds the pod to the node until the hub reports it. The pod must not be in the cache yet.
  [[nodiscard]] Reservation assume(PodInfoPtr pod, const std::string& node);
  // Keeps the planned volumes from other pods until the assumed pod is bound or removed.
  void assume_volumes(const std::string& uid, VolumePlan plan) { snapshot_.assumed_volumes[uid] = std::move(plan); }
  // The same for all that the Reserve plugins have planned.
  void assume_plans(const std::string& uid, const CycleState& state);
  // Wherever this pod goes, it takes no room: it is kept on a ghost.
  void overlook(const std::string& uid) { overlooked_.insert(uid); }
  // Adds a pod that the hub reports as bound; replaces an assumed one with the same uid.
  void add_pod(PodInfoPtr pod);
  // Removes a pod that is gone according to the hub. Ignores unknown uids.
  void remove_pod(const std::string& uid);

  // Null if the cache does not have the pod.
  PodInfoPtr find_pod(const std::string& uid) const;
  bool is_assumed(const std::string& uid) const;
  // The name of the node that the pod is on, or "" if the cache does not have the pod.
  std::string node_of(const std::string& uid) const;
  const std::map<std::string, std::unique_ptr<NodeInfo>>& nodes() const { return nodes_; }
  std::size_t assumed_count() const;
  std::size_t plan_count() const { return snapshot_.assumed_volumes.size() + snapshot_.assumed_devices.size(); }
  std::size_t pod_count() const { return pods_.size(); }

  // The nodes in search order. As upstream, the order is recomputed only after a node was added or removed, so a node
  // whose zone changed keeps its position until then. Valid until the next change of the cache.
  const Snapshot& snapshot(const Nominator* nominator = nullptr);

 private:
  friend class Reservation;
  struct CachedPod {
    PodInfoPtr pod;
    std::string node;
    bool is_assumed = false;
  };

  NodeInfo& node_info(const std::string& name);
  void insert_pod(PodInfoPtr pod, const std::string& node, bool is_assumed);
  void erase_pod(std::map<std::string, CachedPod>::iterator it);
  void erase_empty_ghost(const std::string& name);
  void forget(const std::string& uid);
  void mark_images(const NodeInfo& info, bool is_present);

  std::map<std::string, std::unique_ptr<NodeInfo>> nodes_;
  std::map<std::string, CachedPod> pods_;  // by uid
  std::set<std::string> overlooked_;
  std::vector<NodeSlot> free_slots_;
  NodeTree tree_;
  std::vector<std::string> order_;  // node names in the order of the last snapshot
  std::map<std::string, int>
      changed_nodes_;     // since the last snapshot: +1 added, -1 removed, 0 removed and added again
  bool is_stale_ = true;  // the nodes or labels in snapshot_ are out of date
  Snapshot snapshot_;
  std::shared_ptr<char> alive_ = std::make_shared<char>();
};

}  // namespace kubeloop::scheduler
