// kubectl drain. Source: k8s.io/kubectl/pkg/drain.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "features/toolbox/kubectl/verbs.hpp"
#include "libs/api/drain_plan.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

constexpr Duration kEvictionRetry = 5s, kDrainPoll = 1s;

// Gives up if the flags do not allow it for all.
std::vector<Target> pods_to_evict(Invocation& run, const std::string& node) {
  const Target all{run.kinds_named("pods").at(0)};
  const Json list = run.api.get(all.collection_path() + "?fieldSelector=spec.nodeName%3D" + http::url_encode(node) +
                                "&labelSelector=" + http::url_encode(run.flags.value("pod-selector")));
  const api::DrainPlan plan =
      api::plan_drain(json_at(list, "items"), {.ignores_daemon_sets = run.flags.is_on("ignore-daemonsets"),
                                               .deletes_empty_dir_data = run.flags.is_on("delete-emptydir-data"),
                                               .forces = run.flags.is_on("force")});
  if (!plan.refusals.empty()) {
    give_up(
        fmt::format("unable to drain node \"{0}\" due to error: {1}, continuing command...\n"
                    "There are pending nodes to be drained:\n {0}\n{2}",
                    node, fmt::join(plan.refusals, ", "), fmt::join(plan.refusals, "\n")));
  }
  if (!plan.warnings.empty()) run.shell.fail(fmt::format("Warning: {}", fmt::join(plan.warnings, "; ")));
  std::vector<Target> pods;
  pods.reserve(plan.evicted.size());
  for (const Json& pod : plan.evicted)
    pods.push_back({all.kind, text_at(pod, "metadata.namespace"), text_at(pod, "metadata.name"), pod});
  return pods;
}

// Returns false if a disruption budget does not allow it now.
bool evict_pod(Invocation& run, const Target& pod) {
  Json options = Json::object();
  if (const auto grace = run.flags.number("grace-period", -1); grace >= 0) options["gracePeriodSeconds"] = grace;
  if (run.is_dry_run("server")) options["dryRun"].push_back("All");
  const Json eviction{{"apiVersion", "policy/v1"},
                      {"kind", "Eviction"},
                      {"metadata", {{"name", pod.name}, {"namespace", pod.namespace_}}},
                      {"deleteOptions", options}};
  const bool deletes = run.flags.is_on("disable-eviction");
  if (!deletes && !run.is_dry_run("server"))
    run.shell.print(fmt::format("evicting pod {}/{}\n", pod.namespace_, pod.name));
  const auto refusal = refusal_of([&] {
    run.api.write(deletes ? "DELETE" : "POST", pod.path() + (deletes ? "" : "/eviction"), deletes ? options : eviction);
  });
  if (!refusal || refusal->code == 404) return true;
  const auto what = fmt::format(R"(error when evicting pods/"{}" -n "{}")", pod.name, pod.namespace_);
  if (refusal->code != 429) give_up(what + ": " + refusal->message);
  run.shell.fail(fmt::format("{} (will retry after 5s): {}", what, refusal->message));
  return false;
}

void drain_node(Invocation& run, const Target& node) {
  Process& process = run.shell.process();
  const Duration limit = run.flags.duration("timeout", 0s);
  const Instant deadline = process.own_time() + (limit > 0s ? limit : kLongestRun);
  std::vector<Target> refused = pods_to_evict(run, node.name), ending;
  if (run.is_dry_run("client") || run.is_dry_run("server")) {
    const char* note = run.is_dry_run("client") ? "dry run" : "server dry run";
    for (const auto& pod : refused) {
      run.shell.print(fmt::format("evicting pod {}/{} ({})\n", pod.namespace_, pod.name, note));
      if (run.is_dry_run("server")) evict_pod(run, pod);
    }
    return run.report(node, node.manifest, "drained");
  }
  const auto is_evicted = [&](const Target& pod) {
    if (!evict_pod(run, pod)) return false;
    ending.push_back(pod);
    return true;
  };
  const auto is_gone = [&](const Target& pod) {
    if (text_at(run.api.find(pod.path()), "metadata.uid") == text_at(pod.manifest, "metadata.uid")) return false;
    run.shell.print(pod.label() + (run.flags.is_on("disable-eviction") ? " deleted\n" : " evicted\n"));
    return true;
  };
  for (Instant next_try = process.own_time();; process.sleep(kDrainPoll)) {
    if (process.own_time() >= next_try) {
      std::erase_if(refused, is_evicted);
      next_try = process.own_time() + kEvictionRetry;
    }
    std::erase_if(ending, is_gone);
    if (refused.empty() && ending.empty()) return run.shell.print(node.label() + " drained\n");
    if (process.own_time() >= deadline)
      give_up(fmt::format("unable to drain node \"{}\" due to error: global timeout reached", node.name));
    run.shell.set_memory(0);
  }
}

}  // namespace

void drain_nodes(Invocation& run, const Words& words) {
  if (words.empty() && !run.flags.has("selector")) give_up("USAGE: drain NODE [flags]");
  cordon_nodes(run, words);
  if (run.exit_code != 0) return;
  Words named = words;
  if (named.empty() || !named[0].contains('/')) named.insert(named.begin(), "nodes");
  run.for_each_object(named, [&](const Target& node) { drain_node(run, node); });
}

}  // namespace kubeloop::kubelet_sim::kubectl
