// kubectl rollout history, undo, pause, resume and restart. `rollout status` is in waiting.cpp.
#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/kubectl/describe/describers.hpp"
#include "features/toolbox/kubectl/tab_writer.hpp"
#include "features/toolbox/kubectl/writing.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/rollout_status.hpp"
#include "libs/api/time.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

// ReplicaSets or ControllerRevisions, by their number.
using RevisionHistory = std::map<std::int64_t, Target>;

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

RevisionHistory revisions_of_workload(Invocation& run, const Target& owner, std::string_view tool) {
  if (!api::has_rollouts(owner.kind.name))
    give_up(fmt::format("no {} has been implemented for \"{}\"", tool, owner.kind.with_group(owner.kind.name)));
  const bool has_sets = owner.kind.name == "Deployment";
  const Kind kind = run.kinds_named(has_sets ? "replicasets.apps" : "controllerrevisions.apps").at(0);
  Json list = run.api.get(Target{kind, owner.namespace_}.collection_path());
  RevisionHistory history;
  for (Json& item : list["items"]) {
    const Json& owners = json_at(item, "metadata.ownerReferences");
    if (owners.empty() || text_at(owners[0], "uid") != text_at(owner.manifest, "metadata.uid")) continue;
    const auto number = has_sets ? whole_number(annotation_text(item, "deployment.kubernetes.io/revision"))
                                 : integer_at(item, "revision");
    item["apiVersion"] = kind.api_version();
    item["kind"] = kind.name;
    history[number] = {kind, owner.namespace_, text_at(item, "metadata.name"), item};
  }
  return history;
}

Json template_of_revision(const Target& revision) {
  Json pod = json_at(revision.manifest, revision.kind.name == "ReplicaSet" ? "spec.template" : "data.spec.template");
  pod.erase("$patch");
  return pod;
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
    for (const auto& [number, revision] : history) report_typed(run, revision, revision.manifest, "");
    return;
  }
  if (wanted > 0) {
    const Target& revision = history.at(wanted);
    Json pod = template_of_revision(revision);
    const std::string& cause = annotation_text(revision.manifest, kChangeCause);
    if (!cause.empty() && target.kind.name == "Deployment") pod["metadata"]["annotations"][kChangeCause] = cause;
    return run.shell.print(fmt::format("{} with revision #{}\n{}\n", target.label(), wanted, described_revision(pod)));
  }
  if (history.empty()) return run.shell.print(target.label() + " \nNo rollout history found.\n");
  run.shell.print(target.label() + " \nREVISION  CHANGE-CAUSE\n");
  for (const auto& [number, revision] : history) {
    const std::string& cause = annotation_text(revision.manifest, kChangeCause);
    run.shell.print(fmt::format("{:<10}{}\n", number, cause.empty() ? "<none>" : cause));
  }
  run.shell.print("\n");
}

// A Deployment gets the annotations of the ReplicaSet back, except those that controllers and apply keep.
Json annotations_after_rollback(const Json& deployment, const Json& set) {
  const auto stays = [](const std::string& key) {
    return key == kLastApplied || key.starts_with("deployment.kubernetes.io/");
  };
  Json annotations = Json::object();
  for (const auto& [key, value] : json_at(deployment, "metadata.annotations").items()) {
    if (stays(key)) annotations[key] = value;
  }
  for (const auto& [key, value] : json_at(set, "metadata.annotations").items()) {
    if (!stays(key)) annotations[key] = value;
  }
  return annotations;
}

void roll_back(Invocation& run, const Target& target) {
  const RevisionHistory history = revisions_of_workload(run, target, "rollbacker");
  const bool is_deployment = target.kind.name == "Deployment";
  auto number = run.flags.number("to-revision", 0);
  if (number == 0 && history.size() < 2) {
    give_up(is_deployment ? fmt::format("no rollout history found for deployment \"{}\"", target.name)
                          : "no last revision to roll back to");
  }
  if (number == 0) number = std::next(history.rbegin())->first;
  if (!history.contains(number)) give_up(fmt::format("unable to find specified revision {} in history", number));
  Json pod = template_of_revision(history.at(number));
  if (run.is_dry_run("client"))
    return report_typed(run, target, target.manifest,
                        (is_deployment ? "" : "will roll back to ") + described_revision(pod));
  if (json_at(target.manifest, "spec.paused") == true)
    give_up("you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again");
  if (is_deployment) pod["metadata"]["labels"].erase("pod-template-hash");
  Json wanted = target.manifest;
  wanted["spec"]["template"] = std::move(pod);
  if (wanted == target.manifest) {
    return report_typed(run, target, wanted,
                        fmt::format("skipped rollback (current template already matches revision {})", number));
  }
  if (is_deployment)
    wanted["metadata"]["annotations"] = annotations_after_rollback(target.manifest, history.at(number).manifest);
  report_typed(run, target, send_change(run, target, wanted, "kubectl"), "rolled back");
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
