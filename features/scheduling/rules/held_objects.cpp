// Follows the changes of the store, and keeps the indexes of the pods that have a node.
#include "features/scheduling/rules/held_objects.hpp"

#include <algorithm>
#include <ranges>

#include "libs/api/codec/json_member.hpp"
#include "libs/api/volume_rules.hpp"

namespace kubeloop::simulator {
namespace {

// During a resize, the spec and the status name different amounts.
api::Amounts resized_amounts(api::Amounts wanted, const api::StringMap& allocated,
                             const Boxed<api::ResourceRequirements>& actual, bool is_most) {
  const api::Amounts granted = api::read_amounts(allocated);
  const api::Amounts running = actual ? api::read_amounts(actual->requests) : api::Amounts();
  for (const api::Amounts* other : {&granted, &running}) {
    if (is_most) api::raise_amounts(wanted, *other);
    if (is_most || other->empty()) continue;
    for (auto& [name, amount] : wanted) {
      amount = std::min(amount, other->contains(name) ? other->at(name) : api::Quantity());
    }
  }
  return wanted;
}

api::Amounts amounts_taken_by(const api::Pod& pod, bool is_most) {
  api::Amounts total = api::pod_level_requests(pod.spec);
  if (!total.empty()) {
    auto held = resized_amounts(total, pod.status.allocatedResources, pod.status.resources, is_most);
    for (auto& [name, amount] : total) amount = held[name];
  }
  total.merge(api::sum_over_containers(pod.spec, [&](const api::Container& container) {
    api::Amounts wanted = api::read_amounts(container.resources.requests);
    for (const auto* statuses : {&pod.status.containerStatuses, &pod.status.initContainerStatuses}) {
      const auto status = std::ranges::find(*statuses, container.name, &api::ContainerStatus::name);
      if (status == statuses->end()) continue;
      return resized_amounts(std::move(wanted), status->allocatedResources, status->resources, is_most);
    }
    return wanted;
  }));
  api::add_amounts(total, api::read_amounts(pod.spec.overhead));
  if (pod.status.extendedResourceClaimStatus && !is_most) {
    for (const auto& one : pod.status.extendedResourceClaimStatus->requestMappings) total.erase(one.resourceName);
  }
  total["pods"] = api::Quantity::from_value(1);
  return total;
}

// Whatever the selector matches has one of these labels. {""} if it asks for none.
std::vector<std::string> labels_asked_by(const api::SelectorSpec& selector) {
  if (!selector.matchLabels.empty()) {
    return {selector.matchLabels.begin()->first + "=" + selector.matchLabels.begin()->second};
  }
  const auto listing = std::ranges::find(selector.matchExpressions, "In", &api::SelectorExpression::operator_);
  if (listing == selector.matchExpressions.end()) return {""};
  std::set<std::string> labels;
  for (const auto& value : listing->values) labels.insert(listing->key + "=" + value);
  return {labels.begin(), labels.end()};
}

std::vector<std::string> index_keys_of(const api::StringMap& labels) {
  std::vector<std::string> keys = {""};
  for (const auto& [key, value] : labels) keys.push_back(key + "=" + value);
  return keys;
}

std::vector<const HeldPod*> pods_under(const std::map<std::string, HeldObjects::Pods, std::less<>>& index,
                                       const std::vector<std::string>& keys) {
  std::vector<const HeldPod*> pods;
  for (const auto& key : keys) {
    const auto found = index.find(key);
    if (found == index.end()) continue;
    for (const auto& entry : found->second) pods.push_back(entry.second.get());
  }
  return pods;
}

template <class View>
void note_view(HeldObjects::Views<View>& views, const std::string& key, const apiserver::Change& change) {
  views.erase(key);
  if (change.kind != apiserver::Change::Kind::kPut) return;
  if (auto view = change.object->view<View>()) views.emplace(key, std::move(*view));
}

std::vector<std::string> devices_owned_by(const api::ResourceClaim* claim) {
  std::vector<std::string> ids;
  if (claim == nullptr || !claim->status.allocation) return ids;
  for (const auto& device : claim->status.allocation->devices.results) {
    if (!device.adminAccess && device.shareID.empty()) ids.push_back(device.id());
  }
  return ids;
}

constexpr std::string_view kHeldResources[] = {"pods",
                                               "nodes",
                                               "namespaces",
                                               "persistentvolumeclaims",
                                               "persistentvolumes",
                                               "storageclasses.storage.k8s.io",
                                               "csinodes.storage.k8s.io",
                                               "csidrivers.storage.k8s.io",
                                               "volumeattachments.storage.k8s.io",
                                               "deviceclasses.resource.k8s.io",
                                               "resourceclaims.resource.k8s.io"};

const std::vector<api::PodAffinityTerm> kNoAffinityTerms;

}  // namespace

std::string held_key(const api::ObjectMeta& metadata) {
  return metadata.namespace_.empty() ? metadata.name : metadata.namespace_ + "/" + metadata.name;
}

bool selector_matches(const api::SelectorSpec& selector, const api::StringMap& labels) {
  const auto is_met = [&](const api::SelectorExpression& expression) {
    const auto label = labels.find(expression.key);
    if (label == labels.end()) return expression.operator_ == "NotIn" || expression.operator_ == "DoesNotExist";
    if (expression.operator_ == "Exists") return true;
    return expression.operator_ == (std::ranges::count(expression.values, label->second) > 0 ? "In" : "NotIn");
  };
  return std::ranges::includes(labels, selector.matchLabels) && std::ranges::all_of(selector.matchExpressions, is_met);
}

const std::vector<api::PodAffinityTerm>& required_affinity(const api::Pod& pod) {
  if (!pod.spec.affinity) return kNoAffinityTerms;
  return pod.spec.affinity->podAffinity.requiredDuringSchedulingIgnoredDuringExecution;
}

const std::vector<api::PodAffinityTerm>& required_anti_affinity(const api::Pod& pod) {
  if (!pod.spec.affinity) return kNoAffinityTerms;
  return pod.spec.affinity->podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution;
}

std::set<std::string, std::less<>> ignored_resources_of(const nlohmann::json& configuration) {
  using api::member_of;
  std::set<std::string, std::less<>> ignored;
  for (const auto& profile : member_of(configuration, "profiles")) {
    for (const auto& plugin : member_of(profile, "pluginConfig")) {
      for (const char* list : {"ignoredResources", "ignoredResourceGroups"}) {
        for (const auto& name : member_of(member_of(plugin, "args"), list)) {
          if (name.is_string()) ignored.insert(name.get<std::string>());
        }
      }
    }
  }
  for (const auto& extender : member_of(configuration, "extenders")) {
    for (const auto& resource : member_of(extender, "managedResources")) {
      if (member_of(resource, "ignoredByScheduler") == true) ignored.insert(api::text_at(resource, "name"));
    }
  }
  return ignored;
}

HeldPod::HeldPod(std::shared_ptr<const api::Pod> view, std::string node_name)
    : pod(std::move(view)), key(held_key(pod->metadata)), node(std::move(node_name)) {
  least = amounts_taken_by(*pod, false);
  const bool has_status = !pod->status.containerStatuses.empty() || pod->status.extendedResourceClaimStatus;
  most = has_status ? amounts_taken_by(*pod, true) : least;
}

bool HeldObjects::holds(std::string_view resource) {
  return std::ranges::count(kHeldResources, resource) > 0;
}

void HeldObjects::note(const apiserver::Change& change) {
  if (!change.header || !holds(change.header->resource)) return;
  const apiserver::Header& header = *change.header;
  const std::string key = header.namespace_.empty() ? header.name : header.namespace_ + "/" + header.name;
  const std::string_view plural = std::string_view(header.resource).substr(0, header.resource.find('.'));
  if (plural == "pods") {
    if (change.kind != apiserver::Change::Kind::kPut) return erase_pod(key);
    if (const auto pod = change.object->view<api::Pod>()) put_pod(*pod, (*pod)->spec.nodeName);
  }
  if (plural == "nodes") note_view(nodes, key, change);
  if (plural == "namespaces") note_view(namespaces, key, change);
  if (plural == "persistentvolumeclaims") note_view(claims, key, change);
  if (plural == "persistentvolumes") note_view(volumes, key, change);
  if (plural == "storageclasses") note_view(storage_classes, key, change);
  if (plural == "csinodes") note_view(csi_nodes, key, change);
  if (plural == "csidrivers") note_view(csi_drivers, key, change);
  if (plural == "volumeattachments") note_view(attachments, key, change);
  if (plural == "deviceclasses") note_view(device_classes, key, change);
  if (plural == "resourceclaims") note_device_claim(change, key);
}

void HeldObjects::note_device_claim(const apiserver::Change& change, const std::string& key) {
  for (const auto& id : devices_owned_by(find_held(device_claims_, key))) device_owners_.erase({id, key});
  note_view(device_claims_, key, change);
  for (const auto& id : devices_owned_by(find_held(device_claims_, key))) device_owners_.emplace(id, key);
}

void HeldObjects::put_pod(std::shared_ptr<const api::Pod> pod, std::string node) {
  put_pod(std::make_shared<const HeldPod>(std::move(pod), std::move(node)));
}

void HeldObjects::put_pod(HeldPodPtr pod) {
  erase_pod(pod->key);
  if (pod->pod->is_terminal()) return;
  count(pod, true);
  HeldPodPtr& place = pods_[pod->key];
  place = std::move(pod);
}

void HeldObjects::erase_pod(const std::string& key) {
  if (const auto entry = pods_.extract(key)) count(entry.mapped(), false);
}

void HeldObjects::count(const HeldPodPtr& pod, bool is_added) {
  if (pod->node.empty()) return;
  const auto enter = [&](Index& index, const std::vector<std::string>& keys) {
    for (const auto& key : keys) {
      Pods& pods = index[key];
      if (is_added) pods[pod->key] = pod;
      if (!is_added) pods.erase(pod->key);
      if (pods.empty()) index.erase(key);
    }
  };
  enter(by_label_, index_keys_of(pod->pod->metadata.labels));
  enter(by_claim_, api::claim_keys_of(*pod->pod));
  for (const auto& term : required_anti_affinity(*pod->pod)) {
    if (term.labelSelector) enter(by_repelling_, labels_asked_by(*term.labelSelector));
  }
  Load& load = loads_[pod->node];
  const auto change = is_added ? api::add_amounts : api::subtract_amounts;
  change(load.least, pod->least);
  change(load.most, pod->most);
  if (is_added) load.pods[pod->key] = pod;
  if (!is_added) load.pods.erase(pod->key);
  if (load.pods.empty()) loads_.erase(pod->node);
}

HeldPodPtr HeldObjects::find_pod(std::string_view key) const {
  const auto found = pods_.find(key);
  return found == pods_.end() ? nullptr : found->second;
}

const HeldObjects::Load& HeldObjects::load_of(std::string_view node) const {
  static const Load kNoLoad;
  const auto found = loads_.find(node);
  return found == loads_.end() ? kNoLoad : found->second;
}

std::vector<const HeldPod*> HeldObjects::pods_selected_by(const api::SelectorSpec& selector) const {
  return pods_under(by_label_, labels_asked_by(selector));
}

std::vector<const HeldPod*> HeldObjects::pods_that_repel(const api::StringMap& labels) const {
  return by_repelling_.empty() ? std::vector<const HeldPod*>() : pods_under(by_repelling_, index_keys_of(labels));
}

std::vector<const HeldPod*> HeldObjects::users_of_claim(const std::string& claim_key) const {
  return pods_under(by_claim_, {claim_key});
}

std::vector<std::string> HeldObjects::owners_of_device(const std::string& id) const {
  std::vector<std::string> owners;
  for (auto it = device_owners_.lower_bound({id, ""}); it != device_owners_.end() && it->first == id; ++it) {
    owners.push_back(it->second);
  }
  return owners;
}

}  // namespace kubeloop::simulator
