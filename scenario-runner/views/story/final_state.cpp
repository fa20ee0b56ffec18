// Sums up the last recorded state of each object.
#include "scenario-runner/views/story/final_state.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "clusters/spec/cluster_view.hpp"
#include "scenario-runner/diagnosis/workload_state.hpp"
#include "scenario-runner/language/object_state.hpp"
#include "scenario-runner/views/story/plain_words.hpp"

namespace kubeloop::simulator {
namespace {

constexpr std::size_t kMaxFinalClauses = 6;  // of one sentence

std::string final_sentence(std::vector<std::string> clauses) {
  if (const auto all = clauses.size(); all > kMaxFinalClauses) {
    clauses.resize(kMaxFinalClauses);
    clauses.push_back(fmt::format("and {} more", all - kMaxFinalClauses));
  }
  return clauses.empty() ? "" : fmt::format("; {}", fmt::join(clauses, "; "));
}

}  // namespace

std::string final_state_in_words(const ObjectRecord& objects) {
  if (objects.is_full()) return "The story ends before the run: more has changed than could be recorded.";
  std::map<std::string_view, const RecordedChange*> latest;
  for (const auto& [revision, change] : objects.changes()) latest[change.key] = &change;
  std::map<std::string, std::vector<std::string>> pods_by_state;
  std::vector<std::string> workloads, pods, troubles;
  for (const auto& [key, change] : latest) {
    const ObjectParts name = object_parts(key);
    const bool is_node = name.resource == "nodes", is_claim = name.resource == "persistentvolumeclaims";
    if (change->type == "DELETED" || !(is_node || is_claim || is_workload_resource(name.resource))) continue;
    const nlohmann::json object = change->parsed();
    const std::string phase = text_at(object, {"status", "phase"});
    if (is_node) {
      if (!has_condition(object, "Ready")) troubles.push_back(object_in_words(name) + " is not Ready");
    } else if (is_claim) {
      if (phase != "Bound") troubles.push_back(object_in_words(name) + " is " + phase);
    } else if (name.resource == "pods") {
      pods_by_state[is_terminating(object) ? "Terminating" : pod_state_in_words(object)].push_back(short_name(name));
    } else if (at(object, {"metadata", "ownerReferences"}) == nullptr) {
      const auto state = workload_state(name.resource, object);
      workloads.insert(state.is_complete ? workloads.end() : workloads.begin(),
                       object_in_words(name) + " " + state.text);
    }
  }
  pods.reserve(pods_by_state.size());
  for (const auto& [state, names] : pods_by_state)
    pods.push_back(names.size() == 1 ? "the pod " + names[0] + " is " + state
                                     : fmt::format("{} pods are {}", names.size(), state));
  if (pods.empty()) pods.emplace_back("there are no pods");
  return "In the end," + (final_sentence(workloads) + final_sentence(pods) + final_sentence(troubles)).substr(1) + ".";
}

}  // namespace kubeloop::simulator
