// Prepares the parts of a managed cluster, and collects the doubts of a play.
#include "features/scheduling/whatif/managed_cluster.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <utility>

#include "controller-manager/framework/effects.hpp"
#include "features/scheduling/whatif/other_schedulers.hpp"
#include "features/scheduling/whatif/webhooks.hpp"
#include "libs/api/selectors/label_selector.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

Result<std::vector<std::string>> nodes_to_upgrade(const Dump& dump, const WhatIfQuestion& question,
                                                  const WhatIfAnswer& answer) {
  std::vector<std::string> names;
  if (question.upgraded_nodes.empty()) return names;
  const auto selector = api::parse_label_selector(question.upgraded_nodes);
  if (!selector) return failure(400, "BadRequest", "--upgrade-nodes: " + selector.error().message());
  std::set<std::string> pools;
  for (const json& node : dump.objects) {
    if (dump_kind(node) != "Node") continue;
    const auto labels = node["metadata"].value("labels", api::StringMap());
    const std::string name = node["metadata"]["name"];
    const std::string pool = pool_label_of(node).second;
    if (!pool.empty()) pools.insert(pool);
    const bool is_of_provider = labels.contains("node-role.kubernetes.io/control-plane") ||
                                controller_manager::entry_of(labels, "eks.amazonaws.com/compute-type") == "fargate";
    if (is_of_provider || answer.models.contains(name) || question.removed_nodes.contains(name)) continue;
    if (pool == question.upgraded_nodes || selector->matches(labels)) names.push_back(name);
  }
  std::ranges::sort(names);
  if (!names.empty()) return names;
  const std::string known = pools.empty() ? "" : fmt::format("; the pools are: {}", fmt::join(pools, ", "));
  return failure(400, "BadRequest",
                 fmt::format("--upgrade-nodes: no worker node has the pool or the labels \"{}\"{}",
                             question.upgraded_nodes, known));
}

// Whether the loss of its pods could fail the change. It may be behind any Service of its namespace.
bool is_judged(std::span<const WhatIfLimit> limits, const std::string& workload, const WhatIfAnswer& answer) {
  const auto space = workload.find(' ');
  const std::string services = "Service" + workload.substr(space, workload.find('/') + 1 - space);
  const bool is_batch = workload.starts_with("Job ") || workload.starts_with("CronJob ");
  return limits.empty() || std::ranges::any_of(limits, [&](const WhatIfLimit& limit) {
           if (is_batch && limit.metric() == "downtime") return false;
           return is_under_limit(limit, workload) || std::ranges::any_of(answer.services, [&](const auto& service) {
                    return service.first.starts_with(services) && is_under_limit(limit, service.first);
                  });
         });
}

void add_new_line(std::vector<std::string>& lines, const std::string& line) {
  if (std::ranges::count(lines, line) == 0) lines.push_back(line);
}

}  // namespace

Result<ManagedCluster> prepare_managed_cluster(Dump& dump, std::vector<Release>& releases,
                                               const WhatIfQuestion& question, WhatIfAnswer& answer) {
  auto upgraded = nodes_to_upgrade(dump, question, answer);
  if (!upgraded) return failure(upgraded.error());
  ManagedCluster cluster;
  cluster.upgraded = std::move(*upgraded);
  cluster.grace_periods = grace_periods_of(dump);
  if (!cluster.upgraded.empty() || question.autoscales || !question.node_pools.empty())
    cluster.templates = NodeTemplates(dump);
  cluster.admission = PodAdmission(dump, releases, question);
  answer.notes.insert(answer.notes.end(), cluster.admission.notes().begin(), cluster.admission.notes().end());
  if (cluster.admission.is_needed()) dump.objects.push_back(webhook_for_new_pods());
  return cluster;
}

bool has_starting_pods(const Census& census) {
  return std::ranges::any_of(census.pods(), [](const Census::Pod& pod) {
    if (!pod.is_running || pod.is_ready || !pod.view->spec.containers.front().readinessProbe) return false;
    const auto* containers = api::find_condition(pod.view->status.conditions, "ContainersReady");
    return containers == nullptr || containers->status != "True";
  });
}

void add_doubts_of_play(const Census& census, const ManagedCluster& cluster, const api::StringMap& guesses,
                        std::span<const WhatIfLimit> limits, WhatIfAnswer& answer) {
  std::set<std::pair<std::string, std::string>> doubts;  // each with its workload
  std::set<std::string> notes;
  std::set<std::string> rollouts;  // must finish whatever the limits
  for (const Census::Pod& pod : census.pods()) {
    const api::ObjectMeta& metadata = pod.view->metadata;
    if (pod.fate.origin != PodFate::Origin::kNew) continue;
    if (pod.workload->must_roll_out) rollouts.insert(pod.workload->name);
    if (const auto guess = guesses.find(metadata.uid); guess != guesses.end())
      doubts.emplace(pod.workload->name, guess->second);
    if (pod.is_unbound && !pod.no_scale_up.empty())
      notes.insert("pools, and zones of a pool, that have no node in the dump: only --node-pools adds them");
    if (pod.view->spec.nodeName.empty()) continue;
    if (const auto doubt = controller_manager::entry_of(metadata.annotations, kDoubtAnnotation); !doubt.empty())
      doubts.emplace(pod.workload->name, doubt);
    if (const auto note = controller_manager::entry_of(metadata.annotations, kAssumedAnnotation); !note.empty())
      notes.insert(note);
  }
  for (const auto& [name, guess] : guesses) {
    if (name.contains(' ')) doubts.emplace(name, guess);
  }
  for (const auto& [workload, doubt] : doubts) {
    const bool matters = rollouts.contains(workload) || is_judged(limits, workload, answer);
    add_new_line(matters ? answer.unknowns : answer.notes, fmt::format("{}: {}", workload, doubt));
  }
  for (const auto& [name, workload] : answer.workloads) {
    if (workload.down && !workload.down.lasts && !cluster.admission.knows_start_of(name))
      notes.insert("how long your pods take to become Ready: add that to the downtime");
  }
  for (const auto& note : notes) add_new_line(answer.notes, note);
}

}  // namespace kubeloop::simulator
