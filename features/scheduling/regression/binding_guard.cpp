// Copies the scheduler's objects for the rule, and only those that may have changed: a replay has 100,000 attempts.
#include "features/scheduling/regression/binding_guard.hpp"

#include <algorithm>
#include <utility>

#include "features/scheduling/rules/legal_binding.hpp"

namespace kubeloop::simulator {
namespace {

template <class View>
void copy_views(const scheduler::ObjectTable<View>& from, HeldObjects::Views<View>& to) {
  auto own = to.begin();
  for (const auto& [key, view] : from.all) {
    if (own == to.end() || own->second != view) {
      while (own != to.end() && own->first < key) own = to.erase(own);
      own = to.insert_or_assign(own, key, view);
    }
    ++own;
  }
  to.erase(own, to.end());
}

}  // namespace

void BindingGuard::note_configuration(const nlohmann::json& configuration) {
  held_.ignored_resources.merge(ignored_resources_of(configuration));
}

void BindingGuard::copy_node(const std::string& name, const scheduler::NodeInfo* node) {
  CopiedNode& copy = copied_[name];
  static const scheduler::NodeInfo kAbsent("");
  if (node == nullptr) node = &kAbsent;
  if (copy.node != node->node) {
    copy.node = node->node;
    held_.nodes.erase(name);
    if (copy.node) held_.nodes.emplace(name, copy.node);
  }
  const auto [gone, come] = std::ranges::mismatch(copy.pods, node->pods);
  for (auto pod = gone; pod != copy.pods.end(); ++pod) {
    // A later pod of that name may be on another node by now.
    const HeldPodPtr held = held_.find_pod((*pod)->key);
    if (held && held->node == name) held_.erase_pod((*pod)->key);
  }
  copied_pods_ = copied_pods_ + node->pods.size() - copy.pods.size();
  copy.pods.erase(gone, copy.pods.end());
  for (auto pod = come; pod != node->pods.end(); ++pod) {
    copy.pods.push_back(*pod);
    if (checked_ && checked_->pod == (*pod)->pod) {  // its requests are added up already
      checked_->node = name;
      held_.put_pod(std::move(checked_));
      checked_ = nullptr;
    } else {
      held_.put_pod((*pod)->pod, name);
    }
  }
}

void BindingGuard::copy_all(const scheduler::Attempt& attempt) {
  copied_at_ = attempt.now;
  const auto& nodes = attempt.cache.nodes();
  for (const auto& [name, copy] : copied_) {
    if (!nodes.contains(name)) copy_node(name, nullptr);
  }
  for (const auto& [name, node] : nodes) copy_node(name, node.get());
  const scheduler::ClusterObjects& objects = attempt.snapshot.objects;
  copy_views(objects.device_classes, held_.device_classes);
  std::erase_if(held_.namespaces, [&](const auto& entry) { return !objects.namespaces.all.contains(entry.first); });
  for (const auto& [name, view] : objects.namespaces.all) {
    auto& own = held_.namespaces[name];
    if (!own || own->metadata.labels != view->metadata.labels)
      own = std::make_shared<const api::AnyObject>(api::AnyObject{.metadata = view->metadata});
  }
}

std::string BindingGuard::breach_of(const scheduler::Attempt& attempt, const std::string& node) {
  for (const auto& name : chosen_) copy_node(name, attempt.snapshot.find(name));
  if (std::exchange(chosen_for_, attempt.pod.uid()) != attempt.pod.uid()) chosen_.clear();
  chosen_.insert(node);
  copy_node(node, attempt.snapshot.find(node));
  // While the clock stands still, only the scheduler's own bindings and evictions change anything.
  if (copied_at_ != attempt.now || copied_pods_ != attempt.cache.pod_count()) copy_all(attempt);
  const scheduler::ClusterObjects& objects = attempt.snapshot.objects;
  if (!attempt.pod.claims.empty()) {
    copy_views(objects.claims, held_.claims);
    copy_views(objects.volumes, held_.volumes);
    copy_views(objects.storage_classes, held_.storage_classes);
    copy_views(objects.csi_nodes, held_.csi_nodes);
  }
  auto pod = std::make_shared<HeldPod>(attempt.pod.pod, "");
  auto breaches = breaches_of(held_, *pod, node, BindingStage::kDecided);
  if (!breaches.empty()) {
    copy_all(attempt);
    breaches = breaches_of(held_, *pod, node, BindingStage::kDecided);
  }
  checked_ = std::move(pod);
  return breaches.empty() ? "" : breaches.front().text;
}

}  // namespace kubeloop::simulator
