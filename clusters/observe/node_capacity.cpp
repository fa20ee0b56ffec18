// Checker "node-capacity": when a pod is bound to a node, the node has enough capacity for all its pods. Requests are
// summed exactly as the scheduler and the kubelet do it.
#include <fmt/core.h>

#include <algorithm>
#include <map>
#include <unordered_map>

#include "clusters/observe/checker.hpp"
#include "libs/api/codec/view.hpp"
#include "libs/api/quota/amounts.hpp"
#include "libs/api/views/node.hpp"

namespace kubeloop::simulator {
namespace {

// For this long the scheduler may not have seen that a node has become smaller, or that a pod was created on it.
constexpr Duration kSchedulerDelay = std::chrono::minutes(1);

api::Amounts requests_of(const Commit& commit) {
  auto pod = commit.change.object->view<api::Pod>();
  api::Amounts out = pod ? api::pod_requests(**pod) : api::Amounts();
  if (pod && (*pod)->status.extendedResourceClaimStatus) {
    // DRA devices provide these, not the node.
    for (const auto& one : (*pod)->status.extendedResourceClaimStatus->requestMappings) out.erase(one.resourceName);
  }
  out["pods"] = api::Quantity::from_value(1);
  return out;
}

api::Quantity amount_of(const api::Amounts& amounts, const std::string& name) {
  auto it = amounts.find(name);
  return it == amounts.end() ? api::Quantity() : it->second;
}

class NodeCapacity final : public Checker {
 public:
  std::string_view name() const override { return "node-capacity"; }
  std::string_view rule() const override {
    return "when a pod is bound, the requests of all pods on the node that have not ended are within the node's "
           "allocatable, for each resource that the pod requests, and for the number of pods";
  }
  void check(const Commit& commit) override;

 private:
  struct Node {
    bool is_known = false;
    api::Amounts allocatable, earlier;  // `earlier` is the value before the last change
    Instant changed{};
    api::Amounts used;
  };
  struct Pod {
    std::string node;
    api::Amounts requests;
    Instant known_from{};  // to the scheduler
  };
  void check_node(const Commit& commit);
  void check_pod(const Commit& commit);
  void check_binding(const Commit& commit, const Pod& pod, const Node& node);
  api::Quantity unseen_on(const std::string& node, const std::string& resource, Instant now) const;
  void release(const std::string& uid);

  std::map<std::string, Node> nodes_;
  std::unordered_map<std::string, Pod> pods_;  // by uid; bound pods that have not ended
};

void NodeCapacity::check(const Commit& commit) {
  if (commit.is_of("pods")) {
    check_pod(commit);
  } else if (commit.is_of("nodes")) {
    check_node(commit);
  }
}

void NodeCapacity::check_node(const Commit& commit) {
  Node& node = nodes_[commit.header().name];
  if (commit.is_delete()) {
    node.is_known = false;
    if (node.used.empty()) nodes_.erase(commit.header().name);
    return;
  }
  auto text = client::find_member(commit.part("status"), "allocatable");
  auto before = client::find_member(commit.part_before("status"), "allocatable");
  if (node.is_known && text == before) return;
  node.earlier = node.is_known ? std::move(node.allocatable) : api::Amounts();
  node.is_known = true;
  node.changed = commit.at;
  auto read = api::decode_view<api::StringMap>(text.empty() ? "{}" : text);
  node.allocatable = read ? api::read_amounts(*read) : api::Amounts();
}

void NodeCapacity::release(const std::string& uid) {
  auto it = pods_.find(uid);
  if (it == pods_.end()) return;
  auto& used = nodes_[it->second.node].used;
  api::subtract_amounts(used, it->second.requests);
  std::erase_if(used, [](const auto& one) { return one.second.is_zero(); });
  pods_.erase(it);
}

void NodeCapacity::check_pod(const Commit& commit) {
  const auto& uid = commit.header().uid;
  auto name = commit.field("spec.nodeName");
  if (commit.is_delete() || name.empty() || is_final_phase(commit.field("status.phase"))) {
    release(uid);
    return;
  }
  auto it = pods_.find(uid);
  bool is_same = it != pods_.end() && it->second.node == name;
  if (is_same && commit.part("spec") == commit.part_before("spec")) return;
  bool is_binding = commit.before && commit.field_before("spec.nodeName").empty();
  Pod pod{name, requests_of(commit), is_binding ? commit.at : commit.at + kSchedulerDelay};
  if (is_same) {
    // A resize asks the kubelet for more, which it may never grant.
    for (auto& [resource, amount] : pod.requests) amount = std::min(amount, amount_of(it->second.requests, resource));
    pod.known_from = it->second.known_from;
  }
  release(uid);
  Node& node = nodes_[name];
  api::add_amounts(node.used, pod.requests);
  if (is_binding && node.is_known) check_binding(commit, pod, node);
  pods_.emplace(uid, std::move(pod));
}

api::Quantity NodeCapacity::unseen_on(const std::string& node, const std::string& resource, Instant now) const {
  api::Amounts unseen;
  for (const auto& [uid, pod] : pods_) {
    if (pod.node == node && pod.known_from > now) api::add_amounts(unseen, pod.requests);
  }
  return amount_of(unseen, resource);
}

void NodeCapacity::check_binding(const Commit& commit, const Pod& pod, const Node& node) {
  bool is_recent = commit.at - node.changed < kSchedulerDelay;
  for (const auto& [resource, amount] : pod.requests) {
    if (amount.is_zero()) continue;
    auto available = amount_of(node.allocatable, resource);
    auto limit = is_recent ? std::max(available, amount_of(node.earlier, resource)) : available;
    auto used = amount_of(node.used, resource);
    if (used <= limit || used <= limit + unseen_on(pod.node, resource, commit.at)) continue;
    report_violation(
        fmt::format("{}, which requests {} of {}, was bound to {} at revision {}: its pods now request {}, it has {}",
                    commit.name(), amount.text(), resource, pod.node, commit.change.revision, used.text(),
                    available.text()),
        commit.change.revision, commit.at);
    return;
  }
}

}  // namespace

std::unique_ptr<Checker> make_node_capacity() {
  return std::make_unique<NodeCapacity>();
}

}  // namespace kubeloop::simulator
