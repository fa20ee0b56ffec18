// Finds what stands in the way of a drain. Declared in play.hpp.
#include "features/scheduling/whatif/play.hpp"
#include "scenario-runner/diagnosis/evidence.hpp"
#include "scheduler/framework/pod_index.hpp"

namespace kubeloop::simulator {

std::vector<DrainedBudget> budgets_on(Census& census, const std::set<std::string>& nodes) {
  std::map<std::string, std::vector<const Census::Pod*>> by_namespace;
  for (const auto& pod : census.pods()) {
    if (pod.counts && nodes.contains(pod.view->spec.nodeName) && !pod.is_pinned())
      by_namespace[pod.view->metadata.namespace_].push_back(&pod);
  }
  std::vector<DrainedBudget> budgets;
  for (const auto& [key, object] : census.objects("poddisruptionbudgets")) {
    auto pods = by_namespace[key.substr(0, key.find('/'))];
    if (pods.empty()) continue;
    const diagnosis::Part budget(object->document());
    if (!budget["spec"]["selector"]) continue;
    const auto selector = api::view_of<api::SelectorSpec>(*budget["spec"]["selector"]);
    std::erase_if(pods, [&](const auto* pod) { return !scheduler::selects(selector, pod->view->metadata.labels); });
    std::string owner = annotation_of(*budget, kStandInAnnotation);
    if (owner.contains('/')) owner.insert(owner.find('/'), " " + budget.space());
    budgets.push_back({{key, std::ssize(pods), budget["status"]["disruptionsAllowed"].number()}, pods, owner});
  }
  return budgets;
}

std::set<std::string> drainable_nodes(Census& census, std::vector<std::string>& needed) {
  std::set<std::string> nodes;
  for (const auto& [key, object] : census.objects("nodes")) {
    if (!census.is_dead(key.substr(1))) nodes.insert(key.substr(1));
  }
  const auto keep = [&](const Census::Pod& pod, const std::string& why) {
    if (nodes.erase(pod.view->spec.nodeName) > 0) needed.push_back(pod.view->spec.nodeName + ": " + why);
  };
  for (const auto& budget : budgets_on(census, nodes)) {
    for (const auto* pod : budget.pods) {
      if (budget.objection.allowed == 0) keep(*pod, "the PDB " + budget.objection.budget + " allows no eviction");
    }
  }
  for (const auto& pod : census.pods()) {
    if (pod.counts && !pod.is_pinned() && !pod.has_controller())
      keep(pod, pod.key() + " has no controller that would replace it");
  }
  return nodes;
}

}  // namespace kubeloop::simulator
