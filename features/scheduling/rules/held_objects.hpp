// The objects of a cluster that the rules for schedulers read, indexed so that one question does not visit every pod.
// It shares nothing with the scheduler's cache, which the rules check. Pure; a copy is independent of its original.
#pragma once
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "apiserver/storage/store.hpp"
#include "libs/api/quota/amounts.hpp"
#include "libs/api/views/devices.hpp"
#include "libs/api/views/storage.hpp"

namespace kubeloop::simulator {

// "namespace/name", or only the name of an object that has no namespace.
std::string held_key(const api::ObjectMeta& metadata);
bool selector_matches(const api::SelectorSpec& selector, const api::StringMap& labels);
const std::vector<api::PodAffinityTerm>& required_affinity(const api::Pod& pod);
const std::vector<api::PodAffinityTerm>& required_anti_affinity(const api::Pod& pod);

struct HeldPod {
  HeldPod(std::shared_ptr<const api::Pod> view, std::string node_name);

  std::shared_ptr<const api::Pod> pod;
  std::string key, node;  // `node` is "" while it waits
  // What it takes of a node, with "pods". The two differ while it is resized.
  api::Amounts least, most;

  // Without the namespace "default".
  std::string name() const { return pod->metadata.namespace_ == "default" ? pod->metadata.name : key; }
  std::int64_t priority() const { return pod->spec.priority.value_or(0); }
  bool is_terminating() const { return !pod->metadata.deletionTimestamp.empty(); }
};
using HeldPodPtr = std::shared_ptr<const HeldPod>;

// The extended resources, and groups of them, that a KubeSchedulerConfiguration leaves to somebody else.
std::set<std::string, std::less<>> ignored_resources_of(const nlohmann::json& configuration);

class HeldObjects {
 public:
  template <class View>
  using Views = std::map<std::string, std::shared_ptr<const View>, std::less<>>;  // by held_key()
  using Pods = std::map<std::string, HeldPodPtr, std::less<>>;
  struct Load {
    Pods pods;
    api::Amounts least, most;
  };

  // Whether note() reads changes of this resource, "plural[.group]".
  static bool holds(std::string_view resource);
  // Takes any change of the store.
  void note(const apiserver::Change& change);
  // Replaces the pod of that name. One that has ended is only removed. `node` is where it counts, whatever its spec
  // says; "" is nowhere.
  void put_pod(std::shared_ptr<const api::Pod> pod, std::string node);
  void put_pod(HeldPodPtr pod);
  void erase_pod(const std::string& key);

  const Pods& pods() const { return pods_; }
  HeldPodPtr find_pod(std::string_view key) const;
  const Load& load_of(std::string_view node) const;
  // These return pods that have a node. The first two may return more than those asked for.
  std::vector<const HeldPod*> pods_selected_by(const api::SelectorSpec& selector) const;
  std::vector<const HeldPod*> pods_that_repel(const api::StringMap& labels) const;
  std::vector<const HeldPod*> users_of_claim(const std::string& claim_key) const;
  // The keys of the ResourceClaims that have this device, "driver/pool/device", to themselves.
  std::vector<std::string> owners_of_device(const std::string& id) const;
  const Views<api::ResourceClaim>& device_claims() const { return device_claims_; }

  Views<api::Node> nodes;
  Views<api::AnyObject> namespaces;
  Views<api::PersistentVolumeClaim> claims;
  Views<api::PersistentVolume> volumes;
  Views<api::StorageClass> storage_classes;
  Views<api::CSINode> csi_nodes;
  Views<api::CSIDriver> csi_drivers;
  Views<api::VolumeAttachment> attachments;
  Views<api::DeviceClass> device_classes;
  // Extended resources, and groups of them, that the scheduler's configuration leaves to somebody else.
  std::set<std::string, std::less<>> ignored_resources;

 private:
  using Index = std::map<std::string, Pods, std::less<>>;
  void count(const HeldPodPtr& pod, bool is_added);
  void note_device_claim(const apiserver::Change& change, const std::string& key);

  Pods pods_;
  std::map<std::string, Load, std::less<>> loads_;
  Index by_label_;      // "key=value", and "" for all
  Index by_repelling_;  // a label that an anti-affinity term asks for, or "" for a term that asks for none
  Index by_claim_;
  Views<api::ResourceClaim> device_claims_;
  std::set<std::pair<std::string, std::string>> device_owners_;  // the device, and the claim
};

// Null if there is none.
template <class View>
const View* find_held(const HeldObjects::Views<View>& views, std::string_view key) {
  const auto found = views.find(key);
  return found == views.end() ? nullptr : found->second.get();
}

}  // namespace kubeloop::simulator
