// kubectl rollout history, undo, pause, resume and restart. `rollout status` is in waiting.cpp.
#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/kubectl/describe/describers.hpp"
#include "features/toolbox/kubectl/tab_writer.hpp"
#include "features/toolbox/kubectl/writing.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/rollback.hpp"
#include "libs/api/rollout_status.hpp"
#include "libs/api/time.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

using api::RevisionHistory;
using api::template_of_revision;

// Here a type alone means all of its objects.
void for_each_workload(Invocation& run, const Words& words, const std::function<void(const Target&)>& use) {
  if (words.empty() && !run.flags.names_manifests()) give_up("required resource not specified");
  for (const auto& named : run.targets(words, true)) {
    run.attempt([&] {
      for (const auto& target : run.fetch(named)) run.attempt([&] { use(target); });
    });
  }
}

std::string quoted_workload(const Target& target) {
  return fmt::format("{} \"{}\"", target.kind.with_group(target.kind.plural), target.name);
}

const std::string& annotation_text(const Json& object, std::string_view key) {
  return api::text_at(json_at(object, "metadata.annotations"), key);
}

Kind kind_of_revisions(Invocation& run, const Target& owner) {
  return run.kinds_named(owner.kind.name == "Deployment" ? "replicasets.apps" : "controllerrevisions.apps").at(0);
}

RevisionHistory revisions_of_workload(Invocation& run, const Target& owner, std::string_view tool) {
  if (!api::has_rollouts(owner.kind.name))
    give_up(fmt::format("no {} has been implemented for \"{}\"", tool, owner.kind.with_group(owner.kind.name)));
  const Json list = run.api.get(Target{kind_of_revisions(run, owner), owner.namespace_}.collection_path());
  return api::revisions_of(owner.manifest, json_at(list, "items"));
}

// The real kubectl does not align the tabs either.
std::string described_revision(const Json& pod) {
  describe::Page page(WallTime(), nullptr);
  describe::add_pod_template(page, pod);
  return without_terminal_controls(page.text());
}

void print_history(Invocation& run, const Target& target) {
  RevisionHistory history = revisions_of_workload(run, target, "history viewer");
  const auto wanted = run.flags.number("revision", 0);
  if (wanted > 0) {
    std::erase_if(history, [&](const auto& entry) { return entry.first != wanted; });
    if (history.empty()) give_up("unable to find the specified revision");
  }
  if (run.flags.has("output")) {
    const Kind kind = kind_of_revisions(run, target);
    for (auto& [number, revision] : history) {
      revision.update({{"apiVersion", kind.api_version()}, {"kind", kind.name}});
      report_typed(run, {kind, target.namespace_, text_at(revision, "metadata.name"), revision}, revision, "");
    }
    return;
  }
  if (wanted > 0) {
    const Json& revision = history.at(wanted);
    Json pod = template_of_revision(revision);
    const std::string& cause = annotation_text(revision, kChangeCause);
    if (!cause.empty() && target.kind.name == "Deployment") pod["metadata"]["annotations"][kChangeCause] = cause;
    return run.shell.print(fmt::format("{} with revision #{}\n{}\n", target.label(), wanted, described_revision(pod)));
  }
  if (history.empty()) return run.shell.print(target.label() + " \nNo rollout history found.\n");
  run.shell.print(target.label() + " \nREVISION  CHANGE-CAUSE\n");
  for (const auto& [number, revision] : history) {
    const std::string& cause = annotation_text(revision, kChangeCause);
    run.shell.print(fmt::format("{:<10}{}\n", number, cause.empty() ? "<none>" : cause));
  }
  run.shell.print("\n");
}

void roll_back(Invocation& run, const Target& target) {
  const RevisionHistory history = revisions_of_workload(run, target, "rollbacker");
  const std::string& kind = target.kind.name;
  const auto number = api::revision_to_restore(kind, target.manifest, history, run.flags.number("to-revision", 0));
  if (!number) give_up(number.error().message());
  if (run.is_dry_run("client")) {
    const std::string described = described_revision(template_of_revision(history.at(*number)));
    return report_typed(run, target, target.manifest, (kind == "Deployment" ? "" : "will roll back to ") + described);
  }
  const auto wanted = api::rolled_back(kind, target.manifest, history.at(*number));
  if (!wanted) give_up(wanted.error().message());
  if (*wanted == target.manifest) {
    return report_typed(run, target, *wanted,
                        fmt::format("skipped rollback (current template already matches revision {})", *number));
  }
  report_typed(run, target, send_change(run, target, *wanted, "kubectl"), "rolled back");
}

void set_paused(Invocation& run, const Words& words, bool is_wanted) {
  for_each_workload(run, words, [&](const Target& target) {
    if (target.kind.name != "Deployment")
      give_up(quoted_workload(target) + (is_wanted ? " pausing" : " resuming") + " is not supported");
    if ((json_at(target.manifest, "spec.paused") == true) == is_wanted)
      give_up(quoted_workload(target) + (is_wanted ? " is already paused" : " is not paused"));
    Json changed = target.manifest;
    changed["spec"]["paused"] = is_wanted ? Json(true) : Json();
    report_typed(run, target, send_change(run, target, changed, "kubectl-rollout"), is_wanted ? "paused" : "resumed");
  });
}

}  // namespace

void show_rollout_history(Invocation& run, const Words& words) {
  if (const auto revision = run.flags.number("revision", 0); revision < 0)
    give_up(fmt::format("revision must be a positive integer: {}", revision));
  for_each_workload(run, words, [&](const Target& target) { print_history(run, target); });
}

void undo_rollouts(Invocation& run, const Words& words) {
  for_each_workload(run, words, [&](const Target& target) { roll_back(run, target); });
}

void pause_rollouts(Invocation& run, const Words& words) {
  set_paused(run, words, true);
}

void resume_rollouts(Invocation& run, const Words& words) {
  set_paused(run, words, false);
}

void restart_rollouts(Invocation& run, const Words& words) {
  for_each_workload(run, words, [&](const Target& target) {
    if (!api::has_rollouts(target.kind.name)) give_up(quoted_workload(target) + " restarting is not supported");
    if (json_at(target.manifest, "spec.paused") == true)
      give_up(quoted_workload(target) + " can't restart paused deployment (run rollout resume first)");
    Json changed = target.manifest;
    changed["spec"]["template"]["metadata"]["annotations"]["kubectl.kubernetes.io/restartedAt"] =
        api::format_time(run.shell.process().wall());
    if (changed == target.manifest) {
      give_up(
          fmt::format("failed to create patch for {}: if restart has already been triggered within the past "
                      "second, please wait before attempting to trigger another",
                      target.name));
    }
    report_typed(run, target, send_change(run, target, changed, "kubectl-rollout"), "restarted");
  });
}

}  // namespace kubeloop::kubelet_sim::kubectl
