// Changes the dump as the question says, replays it, and reads the fates of the pods from the recording.
#include "scenario-runner/scheduling/whatif/whatif.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <memory>
#include <utility>

#include "apiserver/kinds/strategies/strategy.hpp"
#include "scenario-runner/run/run_scenario.hpp"
#include "scenario-runner/scheduling/regression/recording.hpp"

namespace kubeloop::simulator {
namespace {

using apiserver::member;
using nlohmann::json;

// How each pod stands before the replay. Those that have a node are "evicted" if they appear in the answer.
std::map<std::string, PodFate> pods_before(const Dump& dump, const std::set<std::string>& created) {
  std::map<std::string, PodFate> pods;
  for (const json& object : dump.objects) {
    if (dump_kind(object) != "Pod") continue;
    const std::string key = names_in_dump(object);
    PodFate& fate = pods[key];
    fate.has_controller =
        object["metadata"].contains("ownerReferences") || !annotation_of(object, kStandInAnnotation).empty();
    fate.from = fate.to = apiserver::text_at(member(object, "spec"), "nodeName");
    if (created.contains(key)) {
      fate = {.origin = PodFate::Origin::kNew, .to = fate.to};
    } else if (!fate.from.empty()) {
      fate.origin = PodFate::Origin::kEvicted;
    } else if (const std::string& was_on = annotation_of(object, kWasOnAnnotation); !was_on.empty()) {
      fate.origin = PodFate::Origin::kRemovedNode;
      fate.from = was_on;
    }
    if (!fate.to.empty()) continue;
    fate.why =
        member(object, "spec").contains("schedulingGates")
            ? "it has scheduling gates"
            : fmt::format("it was not tried: \"{}\" has no profile here (see --config), or a ResourceClaim is missing",
                          member(object, "spec").value("schedulerName", "default-scheduler"));
  }
  return pods;
}

Scenario replay_of(const Dump& dump, const std::string& config) {
  Scenario scenario;
  scenario.name = "whatif";
  scenario.nodes = 0;
  scenario.state = {.path = "the dump", .text = std::make_shared<const std::string>(state_text(dump))};
  scenario.components["controller-manager"].is_off = scenario.components["kubelet-sim"].is_off = true;
  scenario.components["scheduler"].config = config;
  constexpr Duration kQuiet = std::chrono::seconds(15);
  scenario.steps.push_back({.text = "barrier", .action = BarrierStep{kQuiet, std::chrono::hours(1)}});
  return scenario;
}

void read_fates(const RecordedRun& run, std::map<std::string, PodFate> before, WhatIfAnswer& answer) {
  for (const auto& decision : run.pods) {
    for (const auto& victim : decision.victims) {
      before[victim].to.clear();
      before[victim].why = "it is evicted, and nothing replaces it";
    }
  }
  for (const auto& decision : run.pods) {
    PodFate& fate = before[decision.pod];
    fate.victims = decision.victims;
    // A pod without a controller is not tried again after it was evicted.
    if (fate.why.starts_with("it is evicted") && !fate.has_controller) continue;
    fate.to = decision.node;
    fate.why = decision.message;
  }
  for (auto& [key, fate] : before) {
    const auto moved = answer.pods.find(key);  // from a spare node
    const bool has_stayed = fate.origin == PodFate::Origin::kEvicted && fate.to == fate.from;
    if (moved != answer.pods.end()) fate.to = moved->second.to;
    if (moved != answer.pods.end() && has_stayed) fate.origin = PodFate::Origin::kRemovedNode;
    if (moved != answer.pods.end() || !has_stayed) answer.pods[key] = std::move(fate);
  }
}

Result<std::set<std::string>> change_dump(Dump& dump, const WhatIfQuestion& question, WhatIfAnswer& answer) {
  std::erase_if(dump.objects, [](const json& object) { return !annotation_of(object, kArrivesAnnotation).empty(); });
  answer.nodes_before = static_cast<std::size_t>(std::ranges::count(dump.objects, "Node", dump_kind));
  answer.notes = dump.header.gaps;
  auto added = add_copied_nodes(dump, question);
  auto removed = added ? remove_nodes(dump, question, *added) : added;
  if (!removed) return failure(removed.error());
  answer.added = std::move(*added);
  answer.removed = std::move(*removed);
  if (answer.nodes_after() == 0) return failure(400, "BadRequest", "no node would be left");
  if (question.manifests.empty()) return std::set<std::string>();
  return apply_manifests(dump, question.manifests, answer);
}

}  // namespace

std::string names_in_dump(const json& object) {
  return apiserver::text_at(object["metadata"], "namespace") + "/" + apiserver::text_at(object["metadata"], "name");
}

bool WhatIfAnswer::is_fine() const {
  const auto is_lost = [](const auto& entry) {
    return entry.second.to.empty() && entry.second.origin != PodFate::Origin::kPending;
  };
  return refusals.empty() && std::ranges::none_of(pods, is_lost) &&
         std::ranges::none_of(budgets, &BudgetObjection::blocks);
}

Result<WhatIfAnswer> answer_what_if(Dump dump, const WhatIfQuestion& question, const Spectator& spectator) {
  WhatIfAnswer answer;
  const auto created = change_dump(dump, question, answer);
  if (!created) return failure(created.error());
  if (auto settled = settle_dump(dump); !settled) return failure(settled.error());
  const auto budgets = protected_pods(dump);
  auto before = pods_before(dump, *created);
  const Scenario scenario = replay_of(dump, question.config);
  dump = {};
  RecordOptions options{.spectator = &spectator, .replaces_victims = true};
  if (question.wants_fewest_nodes) {
    options.at_end = [&](auto& cache) { remove_spare_nodes(cache, question.config, spectator.has_quit, answer); };
  }
  const auto run = record_run(scenario, options);
  if (!run) return failure(run.error());
  if (!run->failure.empty()) return failure(500, "InternalError", run->failure);
  read_fates(*run, std::move(before), answer);
  answer.budgets = find_objections(budgets, answer.pods);
  return answer;
}

}  // namespace kubeloop::simulator
