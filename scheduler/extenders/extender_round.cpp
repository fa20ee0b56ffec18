// Prepares the calls to extenders (filter, score, review a preemption), and applies their answers to a scheduling
// decision. The cluster may have changed since they were asked: a node that an answer does not mention is refused, and
// gets no points.
#include "scheduler/extenders/extender_round.hpp"

#include <fmt/core.h>

namespace kubeloop::scheduler {
namespace {

using Verb = ExtenderCall::Verb;

constexpr std::int64_t kExtenderScale = 10;  // from an extender's 0..10 to the plugins' 0..100
constexpr const char* kAnswerIsMissing = "waiting for an extender";

bool is_asked_about(const ExtenderSpec& extender, const api::Pod& pod) {
  auto uses_managed = [&](const api::Container& container) {
    return std::ranges::any_of(extender.managedResources, [&](const ManagedResource& resource) {
      return container.resources.requests.contains(resource.name) || container.resources.limits.contains(resource.name);
    });
  };
  return extender.managedResources.empty() || std::ranges::any_of(pod.spec.containers, uses_managed) ||
         std::ranges::any_of(pod.spec.initContainers, uses_managed);
}

PluginStatus refusal_in(const ExtenderAnswer& answer, const std::string& node) {
  auto status = PluginStatus::unresolvable("node(s) were left out by an extender");
  if (answer.refused.contains(node)) status = PluginStatus::unschedulable(answer.refused.at(node));
  if (answer.unresolvable.contains(node)) status = PluginStatus::unresolvable(answer.unresolvable.at(node));
  status.plugin = kExtenderName;
  return status;
}

Result<std::vector<PreemptionCandidate>> accepted_by(const ExtenderSpec& extender, const ExtenderAnswer& answer,
                                                     const std::vector<PreemptionCandidate>& candidates) {
  std::vector<PreemptionCandidate> accepted;
  for (const auto& candidate : candidates) {
    const NodeInfo& node = *candidate.node;
    const auto named = answer.victims.find(node.name);
    if (named == answer.victims.end() || named->second.uids.empty()) continue;
    accepted.push_back({&node, {}, named->second.budget_violations});
    auto& victims = accepted.back().victims;
    for (const auto& uid : named->second.uids) {
      const auto pod = std::ranges::find(node.pods, uid, &PodInfo::uid);
      if (pod == node.pods.end()) {
        return failure(
            502, "",
            fmt::format(
                "extender: {} claims to preempt pod (UID: {}) on node: {}, but the pod is not found on that node",
                extender.urlPrefix, uid, node.name));
      }
      if (std::ranges::count(victims, *pod) == 0) victims.push_back(*pod);
    }
  }
  return accepted;
}

}  // namespace

ExtenderRound::ExtenderRound(std::span<const ExtenderSpec> extenders, const PodInfo& pod) : pod_(pod.pod) {
  for (const auto& extender : extenders) {
    if (is_asked_about(extender, *pod_)) extenders_.push_back(&extender);
  }
}

bool ExtenderRound::wants_choice() const {
  return std::ranges::any_of(extenders_,
                             [](auto* one) { return !one->filterVerb.empty() || !one->prioritizeVerb.empty(); });
}

const ExtenderSpec* ExtenderRound::binder() const {
  const auto found = std::ranges::find_if(extenders_, [](auto* one) { return !one->bindVerb.empty(); });
  return found == extenders_.end() ? nullptr : *found;
}

const Result<ExtenderAnswer>* ExtenderRound::ask(const Key& key, std::span<const NodeInfo* const> nodes) {
  if (const auto known = answers_.find(key); known != answers_.end()) return &known->second;
  open_key_ = key;
  open_call_.emplace(*std::get<0>(key), std::get<1>(key), pod_);
  for (const NodeInfo* node : nodes) open_call_->nodes.push_back(node->name);
  return nullptr;
}

void ExtenderRound::answer(Result<ExtenderAnswer> answer) {
  answers_.emplace(open_key_, std::move(answer));
  open_call_.reset();
}

std::vector<std::string> ExtenderRound::ignored_errors() const {
  std::vector<std::string> errors;
  for (const auto& [key, answer] : answers_) {
    const auto& [extender, verb, is_nominated] = key;
    if (!answer && (extender->ignorable || verb == Verb::kPrioritize)) errors.push_back(answer.error().message());
  }
  return errors;
}

PluginStatus ExtenderRound::filter(std::vector<const NodeInfo*>& feasible, bool is_nominated,
                                   std::vector<NodeVerdict>& refused) {
  for (const ExtenderSpec* extender : extenders_) {
    if (extender->filterVerb.empty() || feasible.empty()) continue;
    const auto* answer = ask({extender, Verb::kFilter, is_nominated}, feasible);
    if (answer == nullptr) return PluginStatus::error(kAnswerIsMissing);
    if (!*answer && extender->ignorable) continue;
    if (!*answer) return PluginStatus::error(answer->error().message());
    for (const NodeInfo* node : std::exchange(feasible, {})) {
      if ((*answer)->passed.contains(node->name)) {
        feasible.push_back(node);
      } else {
        refused.push_back({node, refusal_in(**answer, node->name)});
      }
    }
  }
  return PluginStatus::success();
}

PluginStatus ExtenderRound::score(ScoreTable& table) {
  for (const ExtenderSpec* extender : extenders_) {
    if (extender->prioritizeVerb.empty()) continue;
    const auto* answer = ask({extender, Verb::kPrioritize, false}, table.nodes);
    if (answer == nullptr) return PluginStatus::error(kAnswerIsMissing);
    if (!*answer) continue;
    const auto& scores = (*answer)->scores;
    table.columns.push_back({extender->urlPrefix, extender->weight});
    for (std::size_t i = 0; i < table.nodes.size(); ++i) {
      const auto given = scores.find(table.nodes[i]->name);
      table.raw_scores.push_back(given == scores.end() ? 0 : given->second);
      table.scores.push_back(table.raw_scores.back() * kExtenderScale);
      table.totals[i] += table.scores.back() * extender->weight;
    }
  }
  return PluginStatus::success();
}

PluginStatus ExtenderRound::review(std::vector<PreemptionCandidate>& candidates) {
  for (const ExtenderSpec* extender : extenders_) {
    if (extender->preemptVerb.empty() || candidates.empty()) continue;
    const auto* answer = ask({extender, Verb::kPreempt, false}, {});
    if (answer == nullptr) {
      for (const auto& candidate : candidates) {
        auto& victims = open_call_->victims[candidate.node->name];
        victims.budget_violations = candidate.budget_violations;
        for (const auto& victim : candidate.victims) victims.pods.push_back(victim->pod);
      }
      return PluginStatus::error(kAnswerIsMissing);
    }
    auto accepted = *answer ? accepted_by(*extender, **answer, candidates) : failure(answer->error());
    if (!accepted && !extender->ignorable) return PluginStatus::error(accepted.error().message());
    if (accepted) candidates = std::move(*accepted);
  }
  return PluginStatus::success();
}

}  // namespace kubeloop::scheduler
