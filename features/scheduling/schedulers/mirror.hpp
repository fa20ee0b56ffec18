// What a scheduler that is a program of its own may see of the cluster: all that our scheduler knows at the moment of a
// decision, but of the pods that wait, only those that it is offered. It follows the cluster's changes, and says which
// objects of the MirrorServer must be written again. Pure.
#pragma once
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "apiserver/storage/store.hpp"
#include "scheduler/review.hpp"

namespace kubeloop::simulator {

// "/registry/pods/NAMESPACE/NAME" for "NAMESPACE/NAME".
std::string pod_store_key(const std::string& key);
apiserver::Change pod_change(nlohmann::json pod);

bool is_mirrored(const apiserver::Header& header);
// For the pod that was placed as the `number`th, and that no kubelet starts. It is later than any real start.
std::string late_start_time(std::int64_t number);

class Mirror {
 public:
  void note_change(const apiserver::Change& change, Instant at);
  // Until the cluster has the binding, the pod is shown on this node all the same. "" takes that back.
  void assume(const std::string& key, const std::string& uid, const std::string& node);
  void hide(const std::string& uid) { hidden_.insert(uid); }
  // The server may have something else at this key.
  void mark_stale(const std::string& key);

  // Takes in what our scheduler has seen by now.
  void advance_to(const scheduler::Attempt& attempt);
  // In the order of their first changes, in which the program must learn of nodes.
  std::vector<std::string> take_stale_keys();

  // What the server must have at this key; nothing = no object. A nominated pod is shown with a scheduling gate.
  std::optional<apiserver::Change> shown(const std::string& key);
  // The pod as it is offered, without an earlier refusal. Nothing if the cluster no longer has it.
  std::optional<apiserver::Change> offered(const std::string& key) const;
  // The keys of the waiting pods that must be offered with this one, itself included.
  std::vector<std::string> gang_of(const std::string& key) const;
  bool is_node_or_pod(const std::string& key) const;
  bool is_in_gang(const std::string& key) const { return gang_by_key_.contains(key); }

 private:
  void apply(const apiserver::Change& change);
  std::string node_of(const apiserver::Change& pod) const;

  std::deque<std::pair<Instant, apiserver::Change>> unseen_;  // changes of pods and nodes
  std::map<std::string, apiserver::Change> objects_;
  std::vector<std::string> stale_;
  std::set<std::string> is_stale_, hidden_;
  std::map<std::string, std::pair<std::string, std::string>> assumed_;  // uid and node, by key
  std::map<std::string, std::string> nominated_;                        // the node, by key
  std::map<std::string, std::set<std::string>> gangs_;                  // the keys of their waiting pods
  std::map<std::string, std::string> gang_by_key_;
  std::map<std::string, std::string> start_times_;  // by key, of pods that no kubelet has started
  std::int64_t starts_ = 0;
};

}  // namespace kubeloop::simulator
