// Builds the pod of a DaemonSet, with the tolerations that keep it on a troubled node, and matches it with nodes.
#include "controller-manager/controllers/daemonset/plan.hpp"

#include "controller-manager/framework/object_writes.hpp"
#include "controller-manager/framework/references.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/node_rules.hpp"

namespace kubeloop::controller_manager {
namespace {

using nlohmann::json;

const std::string kTemplateGenerationLabel = "pod-template-generation";

// Replaces a toleration of the template that differs only in its time limit.
void tolerate_always(json& tolerations, const std::string& trouble, const char* effect) {
  json wanted = {{"key", "node.kubernetes.io/" + trouble}, {"operator", "Exists"}, {"effect", effect}};
  for (auto& given : tolerations) {
    json unlimited = given;
    unlimited.erase("tolerationSeconds");
    if (unlimited != wanted) continue;
    given = wanted;
    return;
  }
  tolerations.push_back(wanted);
}

}  // namespace

DaemonPod::DaemonPod(const api::DaemonSet& set, std::string_view hash)
    : namespace_(set.metadata.namespace_),
      document_(owned_pod(api::parse_document(set.spec.template_.text), api::kDaemonSets, set.metadata)) {
  json &labels = document_["metadata"]["labels"], &tolerations = document_["spec"]["tolerations"];
  labels[kRevisionLabel] = hash;
  auto generation = entry_of(set.metadata.annotations, kTemplateGenerationAnnotation);
  if (!generation.empty()) labels[kTemplateGenerationLabel] = generation;
  for (const char* trouble : {"not-ready", "unreachable"}) tolerate_always(tolerations, trouble, "NoExecute");
  for (const char* trouble : {"disk-pressure", "memory-pressure", "pid-pressure", "unschedulable"}) {
    tolerate_always(tolerations, trouble, "NoSchedule");
  }
  if (document_["spec"].value("hostNetwork", false)) tolerate_always(tolerations, "network-unavailable", "NoSchedule");
  view_ = api::view_of<api::Pod>(document_);
}

bool DaemonPod::should_start_on(const api::Node& node) const {
  return may_stay_on(node) && !api::find_untolerated(node.spec.taints, view_.spec.tolerations);
}

bool DaemonPod::may_stay_on(const api::Node& node) const {
  auto evicts = [&](const api::Taint& taint) {
    return taint.effect == "NoExecute" && !api::is_tolerated(taint, view_.spec.tolerations);
  };
  return (view_.spec.nodeName.empty() || view_.spec.nodeName == node.metadata.name) &&
         api::matches_node_affinity(view_, node) && std::ranges::none_of(node.spec.taints, evicts);
}

Write DaemonPod::create_on(const std::string& node) const {
  json pod = document_, required;
  required["nodeSelectorTerms"][0]["matchFields"][0] = {
      {"key", "metadata.name"}, {"operator", "In"}, {"values", json::array({node})}};
  pod["spec"]["affinity"]["nodeAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"] = std::move(required);
  return create_owned_pod(namespace_, std::move(pod));
}

bool DaemonPod::is_same_version(const api::Pod& pod) const {
  auto has_same = [&](const std::string& label) {
    auto wanted = view_.metadata.labels.find(label);
    return wanted != view_.metadata.labels.end() && wanted->second == entry_of(pod.metadata.labels, label);
  };
  return has_same(kRevisionLabel) || has_same(kTemplateGenerationLabel);
}

std::string DaemonPod::node_of(const api::Pod& pod) {
  const auto* terms = api::required_terms(pod);
  if (!pod.spec.nodeName.empty() || !terms) return pod.spec.nodeName;
  for (const auto& term : *terms) {
    for (const auto& field : term.matchFields) {
      if (field.key == "metadata.name" && field.operator_ == "In" && field.values.size() == 1) return field.values[0];
    }
  }
  return "";
}

}  // namespace kubeloop::controller_manager
