// Files selectors and pods under their labels.
#include "controller-manager/framework/label_index.hpp"

#include "controller-manager/framework/object_index.hpp"
#include "libs/client/informer.hpp"

namespace kubeloop::controller_manager {

void LabelIndex::set_selector(const api::ObjectMeta& owner, const api::StringMap& required) {
  erase_selector(owner);
  Label rarest{owner.namespace_, "", ""};
  std::size_t fewest = SIZE_MAX;
  for (const auto& [key, value] : required) {
    Label label{owner.namespace_, key, value};
    const auto group = owner_names_.find(label);
    const std::size_t count = group == owner_names_.end() ? 0 : group->second.size();
    if (count >= fewest) continue;
    fewest = count;
    rarest = std::move(label);
  }
  owner_names_[rarest].insert(owner.name);
  label_of_owner_[{owner.namespace_, owner.name}] = std::move(rarest);
}

void LabelIndex::erase_selector(const api::ObjectMeta& owner) {
  const auto known = label_of_owner_.extract({owner.namespace_, owner.name});
  if (!known) return;
  auto& names = owner_names_.at(known.mapped());
  names.erase(owner.name);
  if (names.empty()) owner_names_.erase(known.mapped());
}

void LabelIndex::apply(const PodPtr& before, const PodPtr& after) {
  if (indexed_keys_.empty() || (before && after && before->metadata.labels == after->metadata.labels)) return;
  for (const std::string& key : indexed_keys_) {
    if (before) file_pod(*before, key, false);
    if (after) file_pod(*after, key, true);
  }
}

void LabelIndex::file_pod(const api::Pod& pod, const std::string& label_key, bool is_added) {
  const auto found = pod.metadata.labels.find(label_key);
  if (found == pod.metadata.labels.end()) return;
  const Label label{pod.metadata.namespace_, label_key, found->second};
  auto& keys = pod_keys_[label];
  if (is_added) keys.insert(client::key_of(pod));
  if (!is_added) keys.erase(client::key_of(pod));
  if (keys.empty()) pod_keys_.erase(label);
}

std::set<std::string> LabelIndex::selectors_for(const api::Pod& pod) const {
  std::set<std::string> names;
  if (owner_names_.empty()) return names;
  const auto add = [&](std::string_view key, std::string_view value) {
    const auto group = owner_names_.find(Label(pod.metadata.namespace_, key, value));
    if (group != owner_names_.end()) names.insert(group->second.begin(), group->second.end());
  };
  add("", "");
  for (const auto& [key, value] : pod.metadata.labels) add(key, value);
  return names;
}

std::vector<LabelIndex::PodPtr> LabelIndex::pods_for(const api::ObjectMeta& owner, const Pods& pods) {
  constexpr std::size_t kMaxIndexedKeys = 32;
  const auto known = label_of_owner_.find({owner.namespace_, owner.name});
  const std::string key = known == label_of_owner_.end() ? "" : std::get<1>(known->second);
  if (!key.empty() && indexed_keys_.size() < kMaxIndexedKeys && indexed_keys_.insert(key).second) {
    for (const auto& [pod_key, pod] : pods) file_pod(*pod, key, true);
  }
  std::vector<PodPtr> found;
  if (!indexed_keys_.contains(key)) {
    for (const auto& [pod_key, pod] : in_namespace(pods, owner.namespace_)) found.push_back(pod);
  } else if (const auto group = pod_keys_.find(known->second); group != pod_keys_.end()) {
    for (const std::string& pod_key : group->second) found.push_back(pods.at(pod_key));
  }
  return found;
}

}  // namespace kubeloop::controller_manager
