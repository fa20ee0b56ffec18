// Checker "nothing-left-over": at rest, nothing remains whose owner, node or namespace is gone.
#include <fmt/core.h>

#include <algorithm>
#include <set>

#include "clusters/observe/checker.hpp"
#include "clusters/observe/rest_state.hpp"
#include "libs/api/resource.hpp"
#include "libs/api/schema/custom_groups.hpp"
#include "libs/api/schema/schema.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::simulator {
namespace {

// A kubelet may learn of a deletion late; it gets this much extra time.
constexpr Duration kLate = std::chrono::minutes(1);

bool is_overdue(const api::ObjectMeta& metadata, WallTime now) {
  auto due = api::parse_time(metadata.deletionTimestamp);
  return due && *due + kLate < now;
}

bool is_ready_node(const api::Node& node) {
  const auto* condition = api::find_condition(node.status.conditions, "Ready");
  return condition && condition->status == "True";
}

// The garbage collector cannot ask for an owner whose kind is not served, so it may keep the dependents.
bool is_undefined(const RestState& state, const api::OwnerReference& owner) {
  const auto group = api::group_of(owner.apiVersion);
  if (api::is_custom_group(group)) return !state.custom_kinds.contains(owner.apiVersion + " " + owner.kind);
  const std::string_view whole = owner.apiVersion;
  const auto version = whole.substr(whole.find('/') + 1);
  const api::KindInfo* kind = api::Schema::newest().find_kind(group, version, owner.kind);
  return kind == nullptr || !kind->is_served;
}

class RestLeftovers final : public Checker {
 public:
  std::string_view name() const override { return "nothing-left-over"; }
  std::string_view rule() const override {
    return "at rest, the controlling owner and the namespace of every object exist, and so does the node of every pod; "
           "pods on ready nodes and empty namespaces are removed once their deletion is due";
  }
  void check_rest(const RestState& state) override;

 private:
  void check_owners(const RestState& state);
  void check_pods(const RestState& state);
  void check_namespaces(const RestState& state);
};

void RestLeftovers::check_rest(const RestState& state) {
  check_owners(state);
  check_pods(state);
  check_namespaces(state);
}

void RestLeftovers::check_owners(const RestState& state) {
  std::set<std::string_view> uids;
  for (const auto& object : state.objects) uids.insert(object.metadata.uid);
  for (const auto& object : state.objects) {
    const auto* owner = api::controller_of(object.metadata);
    // An object that is being deleted but held by a finalizer may outlive its owner.
    if (!owner || uids.contains(owner->uid) || !object.metadata.deletionTimestamp.empty()) continue;
    const auto is_unknown = [&state](const api::OwnerReference& any) { return is_undefined(state, any); };
    if (std::ranges::any_of(object.metadata.ownerReferences, is_unknown)) continue;
    report_violation(fmt::format("{} exists, but its owner {} {} does not", object.title, owner->kind, owner->name), 0,
                     state.at);
  }
}

void RestLeftovers::check_pods(const RestState& state) {
  std::map<std::string_view, const api::Node*> nodes;
  for (const auto& node : state.nodes) nodes[node.metadata.name] = &node;
  for (const auto& pod : state.pods) {
    const auto& metadata = pod->metadata;
    if (pod->spec.nodeName.empty()) continue;
    auto object = fmt::format("pods/{}/{}", metadata.namespace_, metadata.name);
    auto it = nodes.find(pod->spec.nodeName);
    if (it == nodes.end()) {
      report_violation(fmt::format("{} is on {}, which does not exist", object, pod->spec.nodeName), 0, state.at);
      continue;
    }
    bool should_be_gone = is_overdue(metadata, state.wall) && metadata.finalizers.empty();
    if (!should_be_gone || !is_ready_node(*it->second)) continue;
    report_violation(fmt::format("{} should have been removed at {} and is still on {}, which is ready", object,
                                 metadata.deletionTimestamp, pod->spec.nodeName),
                     0, state.at);
  }
}

void RestLeftovers::check_namespaces(const RestState& state) {
  std::set<std::string_view> existing, used;
  for (const auto& one : state.namespaces) existing.insert(one.metadata.name);
  for (const auto& object : state.objects) {
    const auto& namespace_ = object.metadata.namespace_;
    if (namespace_.empty()) continue;
    used.insert(namespace_);
    if (existing.contains(namespace_)) continue;
    report_violation(fmt::format("{} exists, but its namespace does not", object.title), 0, state.at);
  }
  for (const auto& one : state.namespaces) {
    // The namespace controller removes only its own finalizer from the spec.
    const auto is_foreign = [](const std::string& finalizer) { return finalizer != "kubernetes"; };
    // It cannot know that the namespace is empty while an aggregated API does not respond.
    const auto* discovery = api::find_condition(one.status.conditions, "NamespaceDeletionDiscoveryFailure");
    const bool is_held = !one.metadata.finalizers.empty() || std::ranges::any_of(one.spec.finalizers, is_foreign) ||
                         used.contains(one.metadata.name) || (discovery != nullptr && discovery->status == "True");
    if (is_held || !is_overdue(one.metadata, state.wall)) continue;
    report_violation(fmt::format("namespaces/{} is still terminating, although it is empty", one.metadata.name), 0,
                     state.at);
  }
}

}  // namespace

std::unique_ptr<Checker> make_rest_leftovers() {
  return std::make_unique<RestLeftovers>();
}

}  // namespace kubeloop::simulator
