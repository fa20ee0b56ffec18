// kubectl edit, and other commands that change an object by what it has: certificate, rollout and set.
#include <fmt/format.h>

#include <algorithm>

#include "kubelet-sim/programs/kubectl/verbs.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/api/time.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

// The merge patch that turns `before` into `after`.
Json merge_difference(const Json& before, const Json& after) {
  if (!before.is_object() || !after.is_object()) return after;
  Json patch = Json::object();
  for (const auto& [key, value] : after.items()) {
    if (api::member_of(before, key) != value) patch[key] = merge_difference(api::member_of(before, key), value);
  }
  for (const auto& old : before.items()) {
    if (!after.contains(old.key())) patch[old.key()] = nullptr;
  }
  return patch;
}

void edit_object(Invocation& run, const Target& target) {
  Shell& shell = run.shell;
  Json before = target.manifest;
  before["metadata"].erase("managedFields");
  const auto path = fmt::format("/tmp/kubectl-edit-{}.yaml", shell.container().rng.below(1U << 31));
  if (!shell.write_file(path, "# Change the object below. An empty file cancels the edit.\n" + api::to_yaml(before)))
    give_up("the object cannot be written to a file");
  const std::string editor = shell.value_of("KUBE_EDITOR").value_or(shell.value_of("EDITOR").value_or("vi"));
  if (shell.run({"sh", "-c", editor + " " + path}) != 0)
    give_up("there was a problem with the editor \"" + editor + "\"");
  const auto refusal = refusal_of([&] {
    const auto after = read_yaml(shell, read_file(shell, path), path);
    if (after.empty() || after[0] == before) return void(shell.fail("Edit cancelled, no changes made."));
    const auto query = run.write_query("kubectl-edit") + "&fieldValidation=Strict";
    run.report(target, run.api.patch(target.path() + query, "merge", merge_difference(before, after[0])), "edited");
  });
  if (!refusal) return void(shell.remove_file(path));
  shell.fail(refusal->text + "\nA copy of your changes has been stored to \"" + path + "\"");
  give_up("Edit cancelled, no valid changes were saved.");
}

void decide_requests(Invocation& run, Words words, const std::string& type, const std::string& verb,
                     const std::string& done) {
  if (words.empty()) give_up("one or more CSRs must be specified as <name>");
  if (!words[0].contains('/')) words.insert(words.begin(), "certificatesigningrequests");
  run.for_each_object(words, [&](const Target& target) {
    Json request = target.manifest;
    Json& conditions = request["status"]["conditions"];
    if (std::none_of(conditions.begin(), conditions.end(),
                     [&](const Json& one) { return text_at(one, "type") == type; })) {
      conditions.push_back({{"type", type},
                            {"status", "True"},
                            {"reason", "Kubectl" + verb},
                            {"message", "This CSR was " + done + " by kubectl certificate " + to_lower(verb) + "."},
                            {"lastUpdateTime", api::format_time(run.shell.process().wall())}});
      request = run.api.write("PUT", target.path() + "/approval", request);
    }
    run.report(target, request, done);
  });
}

// The ReplicaSets of a Deployment.
std::map<std::int64_t, Json> sets_by_revision(Invocation& run, const Target& owner) {
  if (owner.kind.name != "Deployment") give_up("kubeloop: revisions are simulated only for Deployments");
  std::map<std::int64_t, Json> sets;
  const Json list = run.api.get(Target{Kind{"apps", "v1", "replicasets"}, owner.namespace_}.collection_path());
  for (const Json& set : json_at(list, "items")) {
    const Json& owners = json_at(set, "metadata.ownerReferences");
    const Json& revision = api::member_of(json_at(set, "metadata.annotations"), "deployment.kubernetes.io/revision");
    if (!owners.empty() && revision.is_string() && text_at(owners[0], "uid") == text_at(owner.manifest, "metadata.uid"))
      sets[whole_number(revision.get<std::string>())] = set;
  }
  return sets;
}

const Json& set_of_revision(const std::map<std::int64_t, Json>& sets, std::int64_t revision) {
  if (!sets.contains(revision)) give_up(fmt::format("unable to find specified revision {} in history", revision));
  return sets.at(revision);
}

void set_paused(Invocation& run, const Words& words, bool is_wanted) {
  run.for_each_object(words, [&](const Target& target) {
    const auto object = fmt::format("{} \"{}\"", target.kind.with_group(target.kind.plural), target.name);
    if (target.kind.name != "Deployment")
      give_up(object + (is_wanted ? " pausing" : " resuming") + " is not supported");
    if ((json_at(target.manifest, "spec.paused") == true) == is_wanted)
      give_up(object + (is_wanted ? " is already paused" : " is not paused"));
    const Json patch{{"spec", {{"paused", is_wanted ? Json(true) : Json()}}}};
    run.report(target, run.api.patch(target.path() + run.write_query("kubectl-rollout"), "merge", patch),
               is_wanted ? "paused" : "resumed");
  });
}

// Patches the pod spec of each object. `for_container` is merged into those that -c names.
void patch_pod_specs(Invocation& run, const Words& words, const Json& for_pod, const Json& for_container,
                     const std::string& done) {
  run.for_each_object(words, [&](const Target& target) {
    const Json::json_pointer where(pod_spec_pointer(target.kind));
    Json patch;
    patch[where] = for_pod;
    for (const Json& container : target.manifest.value(where / "containers", Json::array())) {
      const std::string name = text_at(container, "name"), wanted = run.flags.value("containers", "*");
      if (for_container.is_null() || (wanted != "*" && wanted != name)) continue;
      patch[where]["containers"].push_back(for_container);
      patch[where]["containers"].back()["name"] = name;
    }
    if (patch[where].is_null()) give_up("unable to find container named " + run.flags.value("containers"));
    run.report(target, run.api.patch(target.path() + run.write_query("kubectl-set"), "strategic-merge", patch), done);
  });
}

}  // namespace

void edit_objects(Invocation& run, const Words& words) {
  run.for_each_object(words, [&](const Target& target) { edit_object(run, target); });
}

void approve_certificates(Invocation& run, const Words& words) {
  decide_requests(run, words, "Approved", "Approve", "approved");
}

void deny_certificates(Invocation& run, const Words& words) {
  decide_requests(run, words, "Denied", "Deny", "denied");
}

void show_rollout_history(Invocation& run, const Words& words) {
  run.for_each_object(words, [&](const Target& target) {
    const auto sets = sets_by_revision(run, target);
    if (const auto revision = run.flags.number("revision", 0); revision != 0) {
      return run.shell.print(fmt::format("{} with revision #{}\n{}", target.label(), revision,
                                         api::to_yaml(json_at(set_of_revision(sets, revision), "spec.template"))));
    }
    run.shell.print(target.label() + " \nREVISION  CHANGE-CAUSE\n");
    for (const auto& [revision, set] : sets) {
      const Json& cause = api::member_of(json_at(set, "metadata.annotations"), "kubernetes.io/change-cause");
      run.shell.print(fmt::format("{:<10}{}\n", revision, cause.is_string() ? cause.get<std::string>() : "<none>"));
    }
    run.shell.print("\n");
  });
}

void undo_rollouts(Invocation& run, const Words& words) {
  run.for_each_object(words, [&](const Target& target) {
    const auto sets = sets_by_revision(run, target);
    auto revision = run.flags.number("to-revision", 0);
    if (revision == 0 && sets.size() < 2)
      give_up(fmt::format("no rollout history found for deployment \"{}\"", target.name));
    if (revision == 0) revision = std::next(sets.rbegin())->first;
    if (json_at(target.manifest, "spec.paused") == true) give_up("you cannot rollback a paused deployment");
    const Json& set = set_of_revision(sets, revision);
    Json wanted = target.manifest;
    wanted["spec"]["template"] = json_at(set, "spec.template");
    wanted["spec"]["template"]["metadata"]["labels"].erase("pod-template-hash");
    if (wanted == target.manifest)
      return run.report(target, wanted,
                        fmt::format("skipped rollback (current template already matches revision {})", revision));
    wanted["metadata"]["annotations"]["kubernetes.io/change-cause"] =
        api::member_of(json_at(set, "metadata.annotations"), "kubernetes.io/change-cause");
    const Json patch = merge_difference(target.manifest, wanted);
    run.report(target, run.api.patch(target.path() + run.write_query("kubectl-rollout"), "merge", patch),
               "rolled back");
  });
}

void pause_rollouts(Invocation& run, const Words& words) {
  set_paused(run, words, true);
}

void resume_rollouts(Invocation& run, const Words& words) {
  set_paused(run, words, false);
}

void set_variables(Invocation& run, const Words& words) {
  Words names;
  Json variables;
  for (const auto& word : words) {
    if (const auto equals = word.find('='); equals != word.npos) {
      variables.push_back(
          {{"name", word.substr(0, equals)}, {"value", word.substr(equals + 1)}, {"valueFrom", nullptr}});
    } else if (word.ends_with('-')) {
      variables.push_back({{"name", word.substr(0, word.size() - 1)}, {"$patch", "delete"}});
    } else {
      names.push_back(word);
    }
  }
  if (variables.empty()) give_up("at least one environment variable must be provided");
  patch_pod_specs(run, names, Json(), {{"env", variables}}, "env updated");
}

void set_resources(Invocation& run, const Words& words) {
  Json resources;
  for (const char* part : {"limits", "requests"}) {
    if (run.flags.has(part)) resources[part] = pairs_in_flag(run.flags, part);
  }
  if (resources.is_null())
    give_up("you must specify an update to requests or limits (in the form of --requests/--limits)");
  patch_pod_specs(run, words, Json(), {{"resources", resources}}, "resource requirements updated");
}

void set_account(Invocation& run, const Words& words) {
  if (words.size() < 2) give_up("serviceaccount is required");
  const Json spec{{"serviceAccountName", words.back()}, {"serviceAccount", words.back()}};
  patch_pod_specs(run, Words(words.begin(), words.end() - 1), spec, Json(), "serviceaccount updated");
}

}  // namespace kubeloop::kubelet_sim::kubectl
