// The ownership graph: a node for every object by uid, linked to the objects that name it as their owner. An owner that
// no informer has delivered yet is a virtual node until it is observed or the API server confirms that it does not
// exist. Pure: each change returns the work that it causes. The cost of an ordinary update grows with the object's
// owners, not with its dependents. Source: Kubernetes' GraphBuilder. Owned by the garbage collector.
#pragma once
#include <compare>
#include <cstddef>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "libs/api/views/meta.hpp"

namespace kubeloop::controller_manager {

// Identifies an object. Cluster-scoped objects have no namespace.
struct ObjectIdentity {
  std::string api_version, kind, namespace_, name, uid;

  auto operator<=>(const ObjectIdentity&) const = default;
  bool operator==(const ObjectIdentity&) const = default;
  // "[v1/Pod, namespace: default, name: web, uid: 1]"
  std::string text() const;
};

// Owners that are known not to exist, so that 10,000 dependents of one owner do not cause 10,000 requests. Keeps the
// 500 most recently used. Source: ReferenceCache in Kubernetes' garbage collector.
class AbsentOwners {
 public:
  void add(const ObjectIdentity& identity);
  bool contains(const ObjectIdentity& identity);  // marks the entry as recently used

 private:
  static constexpr std::size_t kMaxKept = 500;
  std::list<ObjectIdentity> by_use_;  // most recently used first
  std::map<ObjectIdentity, std::list<ObjectIdentity>::iterator> positions_;
};

inline constexpr const char* kOrphanFinalizer = "orphan";
inline constexpr const char* kForegroundFinalizer = "foregroundDeletion";

bool has_finalizer(const api::ObjectMeta& metadata, const char* finalizer);

struct Node {
  ObjectIdentity identity;
  std::vector<api::OwnerReference> owners;

  struct ByName {
    bool operator()(const Node* a, const Node* b) const;
  };
  std::set<Node*, ByName> dependents;
  std::set<std::string> deleted_owners;  // the uids of those whose deletion an informer has reported
  int blocking = 0;                     // number of dependents' references with blockOwnerDeletion
  bool is_virtual = false;              // known only from references to it
  bool is_being_deleted = false;        // has a deletionTimestamp
  bool is_deleting_dependents = false;  // deleted in the foreground: waits for its blocking dependents
};

// The work that a change of the graph causes: uids in the order in which to process them.
struct GraphWork {
  std::vector<std::string> to_delete;        // check whether to delete the object or remove its dangling references
  std::vector<std::string> to_delete_later;  // the same, after a backoff
  std::vector<std::string> to_orphan;        // remove the references of its dependents
  // A reference to an owner in another namespace, or from a cluster-scoped object to a namespaced one.
  struct InvalidOwner {
    std::string uid;
    ObjectIdentity dependent;
    ObjectIdentity owner;  // as referenced, in the dependent's namespace
  };
  std::vector<InvalidOwner> invalid;
};

class Graph {
 public:
  // An informer added or updated the object. `before` is null if it was not known before.
  GraphWork observe(const ObjectIdentity& identity, const api::ObjectMeta* before, const api::ObjectMeta& after);
  // An informer reported that the object is gone.
  GraphWork forget(const ObjectIdentity& identity);
  // Call when the hub has no object with this kind, name and uid.
  GraphWork confirm_absent(const ObjectIdentity& identity);

  // Null if there is no such node. Valid until the next change of the graph.
  const Node* find(const std::string& uid) const;
  std::size_t size() const { return nodes_.size(); }
  AbsentOwners& absent_owners() { return absent_; }

 private:
  Node* at(const std::string& uid);
  Node* add(const ObjectIdentity& identity);
  void become_observed(Node& node, const ObjectIdentity& identity, GraphWork& work);
  void add_to_owners(Node& node, const std::vector<api::OwnerReference>& added, GraphWork& work);
  void remove_from_owners(Node& node, const std::set<std::string>& uids, GraphWork& work);
  void change_owners(Node& node, const std::vector<api::OwnerReference>& owners, GraphWork& work);
  void start_policies(Node& node, const api::ObjectMeta* before, const api::ObjectMeta& after, GraphWork& work);
  // Removes the node and queues its dependents, and owners that no longer have to wait for it.
  void remove(Node& node, const ObjectIdentity& identity, GraphWork& work);
  // Dependents may reference the same uid with different coordinates (apiVersion, kind, namespace, name). If no object
  // exists at one set of coordinates, the virtual node gets the next set.
  void rename_virtual(Node& node, const ObjectIdentity& absent, const std::vector<Node*>& others, GraphWork& work);

  std::map<std::string, std::unique_ptr<Node>> nodes_;  // by uid
  AbsentOwners absent_;
};

// Whether an update changes nothing that the graph depends on, so that it can be skipped.
bool is_same_for_graph(const api::ObjectMeta& before, const api::ObjectMeta& after);

bool is_same_reference(const api::OwnerReference& a, const api::OwnerReference& b);

}  // namespace kubeloop::controller_manager
