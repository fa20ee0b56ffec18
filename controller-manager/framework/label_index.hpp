// Narrows down which selectors may match a pod, and which pods a selector, so that neither side is scanned for each
// change of the other. A selector is filed under one label that it requires. Pure; each controller owns one.
#pragma once
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "libs/api/views/pod.hpp"

namespace kubeloop::controller_manager {

class LabelIndex {
 public:
  using PodPtr = std::shared_ptr<const api::Pod>;
  using Pods = std::map<std::string, PodPtr>;  // by "namespace/name"

  // `owner` has a selector that requires these labels, and perhaps more. Replaces its earlier one.
  void set_selector(const api::ObjectMeta& owner, const api::StringMap& required);
  void erase_selector(const api::ObjectMeta& owner);
  // Must get every change of a pod.
  void apply(const PodPtr& before, const PodPtr& after);

  // The names of the owners whose selectors may match the pod.
  std::set<std::string> selectors_for(const api::Pod& pod) const;
  // The pods that the owner's selector may match. `pods` are all that apply() has got.
  std::vector<PodPtr> pods_for(const api::ObjectMeta& owner, const Pods& pods);

 private:
  // A namespace, and the key and value of a label. With an empty key, it stands for the whole namespace.
  using Label = std::tuple<std::string, std::string, std::string>;
  using Groups = std::map<Label, std::set<std::string>>;

  void file_pod(const api::Pod& pod, const std::string& label_key, bool is_added);

  std::map<std::pair<std::string, std::string>, Label> label_of_owner_;
  Groups owner_names_, pod_keys_;
  std::set<std::string> indexed_keys_;  // pods are filed only under the label keys that pods_for() has needed
};

}  // namespace kubeloop::controller_manager
