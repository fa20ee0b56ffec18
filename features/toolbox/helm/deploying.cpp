// Applies, deletes and waits for the objects and hooks of a release.
#include <algorithm>

#include "features/toolbox/helm/commands.hpp"
#include "libs/api/codec/object_parts.hpp"
#include "libs/api/patch/client_apply.hpp"
#include "libs/api/rollout_status.hpp"
#include "libs/api/schema/schema.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::kubelet_sim::helm {
namespace {

using api::has_true_condition;

// Why an object is not ready; "" if it is. Gives up if it never will be.
std::string unreadiness(const Json& object, bool must_finish) {
  const std::string kind = text_at(object, "kind");
  const std::string phase = text_at(object, "status.phase");
  if (object.is_null()) return "Resource not found";
  if (api::has_rollouts(kind) && text_at(object, "spec.updateStrategy.type") != "OnDelete") {
    const auto progress = api::rollout_status(kind, object);
    if (!progress) give_up(progress.error());
    return progress->is_complete ? "" : progress->text;
  }
  if (kind == "Job" && must_finish && has_true_condition(object, "Failed")) give_up("Job Failed");
  if (kind == "Job" && must_finish) return has_true_condition(object, "Complete") ? "" : "Job in progress";
  if (kind == "Pod" && phase == "Failed") give_up("the pod has failed");
  if (kind == "Pod")
    return phase == "Succeeded" || (!must_finish && has_true_condition(object, "Ready"))
               ? ""
               : "Pod is in the " + phase + " phase";
  if (kind == "CustomResourceDefinition") return has_true_condition(object, "Established") ? "" : "Install in progress";
  return kind == "PersistentVolumeClaim" && phase != "Bound" ? "PVC is not Bound" : "";
}

// Until `obstacle` returns "" for each of them, or --timeout has passed.
void await_objects(Run& run, const std::vector<Target>& objects,
                   const std::function<std::string(const Json&)>& obstacle) {
  Process& process = run.shell.process();
  const Instant deadline = process.own_time() + run.flags.duration("timeout", 5min);
  for (const Target& object : objects) {
    const auto not_ready = [&](std::string_view status, const std::string& message) {
      return fmt::format("resource {}/{}/{} not ready. status: {}, message: {}", object.kind.name, object.namespace_,
                         object.name, status, message);
    };
    for (Duration pause = 100ms;; pause = std::min<Duration>(2 * pause, 2s)) {
      run.shell.set_memory(0);
      const Json live = run.cluster().api.find(object.path());
      std::string why;
      if (const auto refusal = refusal_of([&] { why = obstacle(live); }))
        give_up(not_ready("Failed", refusal->message));
      if (why.empty()) break;
      if (process.own_time() >= deadline) give_up(not_ready("InProgress", why) + "\ncontext deadline exceeded");
      for (Duration slept{}; slept < pause; slept += 100ms) {  // a signal does not end a sleep
        process.sleep(100ms);
        run.give_up_if_cancelled();
      }
    }
  }
}

const Target* find_same_object(const std::vector<Target>& objects, const Target& object) {
  const auto found = std::ranges::find_if(objects, [&](const Target& other) {
    return std::tie(other.name, other.namespace_, other.kind.name, other.kind.group) ==
           std::tie(object.name, object.namespace_, object.kind.name, object.kind.group);
  });
  return found == objects.end() ? nullptr : &*found;
}

Json ownership_of(const Json& release) {
  return {{"labels", {{"app.kubernetes.io/managed-by", "Helm"}}},
          {"annotations",
           {{"meta.helm.sh/release-name", text_at(release, "name")},
            {"meta.helm.sh/release-namespace", text_at(release, "namespace")}}}};
}

// `last` is the manifest of the previous revision, from which a client-side apply finds what to remove.
void apply_object(Run& run, const Json& release, const Target& object, const Json& last, const Json& live) {
  auto& session = run.cluster().api;
  const std::string query = run.flags.is_on("disable-openapi-validation") ? "?fieldManager=helm"
                                                                          : "?fieldManager=helm&fieldValidation=Strict";
  if (text_at(release, "apply_method") == "ssa") {
    const std::string path = object.path() + query + (run.flags.is_on("force-conflicts") ? "&force=true" : "");
    const auto refusal = refusal_of([&] { session.patch(path, "apply", object.manifest); });
    if (!refusal) return;
    give_up(fmt::format("{} object {}/{} {}/{}, Kind={}: {}",
                        refusal->code == 409 ? "conflict occurred while applying" : "server-side apply failed for",
                        object.namespace_, object.name, object.kind.group, object.kind.version, object.kind.name,
                        refusal->message));
  }
  if (live.is_null()) return void(session.write("POST", object.collection_path() + query, object.manifest));
  const auto* known = api::Schema::newest().find_kind(object.kind.group, object.kind.version, object.kind.name);
  const Json patch = api::client_apply_patch(last, object.manifest, live, known ? known->type : nullptr);
  const auto refusal =
      refusal_of([&] { session.patch(object.path() + query, known ? "strategic-merge" : "merge", patch); });
  if (refusal)
    give_up(fmt::format("cannot patch \"{}\" with kind {}: {}", object.name, object.kind.name, refusal->message));
}

void run_hook_step(Run& run, const Json& release, HookStep::Kind step, const std::string& manifest) {
  for (const Target& object : objects_in(run, manifest)) {
    if (step == HookStep::Kind::kDelete) delete_object(run, object, true);
    if (step == HookStep::Kind::kCreate) apply_object(run, release, object, nullptr, nullptr);
    if (step == HookStep::Kind::kAwait)
      await_objects(run, {object}, [](const Json& live) { return live.is_null() ? "" : unreadiness(live, true); });
  }
}

}  // namespace

bool is_waiting(const Flags& flags) {
  const std::string strategy =
      flags.value("wait", flags.is_on("rollback-on-failure") || flags.is_on("atomic") ? "true" : "false");
  if (strategy == "true" || strategy == "watcher" || strategy == "legacy") return true;
  if (strategy == "false" || strategy == "hookOnly") return false;
  give_up(fmt::format("invalid wait input \"{}\". Valid inputs are watcher, hookOnly, and legacy", strategy));
}

std::vector<Target> objects_in(Run& run, std::string_view manifest) {
  std::vector<Target> objects;
  for (Json& object : kubectl::read_manifests(run.shell, manifest, "the manifest")) {
    Target target{.namespace_ = text_at(object, "metadata.namespace"), .name = text_at(object, "metadata.name")};
    run.cluster().all_kinds();
    if (const auto refusal = refusal_of([&] { target.kind = run.cluster().kind_of(object); })) {
      give_up(
          fmt::format("unable to build kubernetes objects from release manifest: resource mapping not found for name: "
                      "\"{}\" namespace: \"{}\" from \"\": {}",
                      target.name, target.namespace_, refusal->message));
    }
    if (target.namespace_.empty()) target.namespace_ = run.namespace_();
    if (!target.kind.is_namespaced) target.namespace_.clear();
    target.manifest = std::move(object);
    objects.push_back(std::move(target));
  }
  return objects;
}

void install_crds(Run& run, const Chart& chart) {
  const auto crds = objects_in(run, manifest_text(crds_of(chart)));
  if (crds.empty()) return;
  for (const Target& crd : crds) {
    if (run.cluster().api.find(crd.path()).is_null())
      apply_object(run, {{"apply_method", "ssa"}}, crd, nullptr, nullptr);
  }
  await_objects(run, crds, [](const Json& live) { return unreadiness(live, false); });
  run.forget_kinds();
}

void check_ownership(Run& run, const Json& release, const Json& previous) {
  const auto owned = objects_in(run, text_at(previous, "manifest"));
  const Json ownership = ownership_of(release);
  for (const Target& object : objects_in(run, text_at(release, "manifest"))) {
    const Json live = find_same_object(owned, object) ? Json() : run.cluster().api.find(object.path());
    if (live.is_null() || run.flags.is_on("take-ownership")) continue;
    std::string problems;
    for (const std::string part : {"label", "annotation"}) {
      for (const auto& [key, wanted] : ownership[part + "s"].items()) {
        const Json& value = member_of(json_at(live, "metadata." + part + "s"), key);
        if (value == wanted) continue;
        problems += fmt::format("; {} validation error: ", part);
        problems += value.is_null() ? fmt::format("missing key \"{}\": must be set to {}", key, json_text(wanted))
                                    : fmt::format("key \"{}\" must equal {}: current value is {}", key,
                                                  json_text(wanted), json_text(value));
      }
    }
    if (problems.empty()) continue;
    give_up(fmt::format(
        "unable to continue with {}: {} \"{}\" in namespace \"{}\" exists and cannot be imported into the current "
        "release: invalid ownership metadata{}",
        previous.is_null() ? "install" : "update", object.kind.name, object.name, object.namespace_, problems));
  }
}

void run_hooks(Run& run, Json& release, const std::string& event) {
  using enum HookStep::Kind;
  if (run.flags.is_on("no-hooks")) return;
  std::vector<Hook> hooks;
  for (const Json& hook : member_of(release, "hooks")) {
    hooks.push_back({text_at(hook, "name"), text_at(hook, "kind"), hook.value("events", Words()),
                     integer_at(hook, "weight"), hook.value("delete_policies", Words())});
  }
  std::vector<std::size_t> started;
  for (const HookStep step : plan_hooks(hooks, event)) {
    Json& hook = release["hooks"][step.hook];
    if (step.kind == kCreate) {
      started.push_back(step.hook);
      hook["last_run"]["started_at"] = api::format_micro_time(run.shell.process().wall());
    }
    const auto refusal = refusal_of([&] { run_hook_step(run, release, step.kind, text_at(hook, "manifest")); });
    if (step.kind != kDelete) {
      hook["last_run"]["completed_at"] = api::format_micro_time(run.shell.process().wall());
      hook["last_run"]["phase"] = refusal ? "Failed" : "Succeeded";
    }
    if (!refusal) continue;
    for (const std::size_t i : started) {
      if (step.kind == kAwait && hooks[i].is_deleted_at(i == step.hook ? "hook-failed" : "hook-succeeded"))
        run_hook_step(run, release, kDelete, text_at(release["hooks"][i], "manifest"));
    }
    const std::string prefix = event.ends_with("-install") ? "failed " + event : event + " hooks failed";
    give_up(prefix + ": " + refusal->message);
  }
}

void deploy_objects(Run& run, const Json& release, const Json& previous, std::vector<Target>& created) {
  const auto before = objects_in(run, text_at(previous, "manifest"));
  auto objects = objects_in(run, text_at(release, "manifest"));
  Words errors;  // one object that is rejected does not stop the others
  for (Target& object : objects) {
    object.manifest["metadata"].merge_patch(ownership_of(release));
    const Json live = run.cluster().api.find(object.path());
    const Target* last = find_same_object(before, object);
    if (live.is_null()) created.push_back(object);
    const auto refusal = refusal_of([&] { apply_object(run, release, object, last ? last->manifest : Json(), live); });
    if (refusal) errors.push_back(refusal->message);
    if (refusal && live.is_null() && !previous.is_null()) break;
  }
  if (!errors.empty()) give_up(fmt::format("{}", fmt::join(errors, " && ")));
  for (const Target& object : before) {
    if (!find_same_object(objects, object) && !is_kept(run.cluster().api.find(object.path())))
      delete_object(run, object, false);
  }
  if (!is_waiting(run.flags)) return;
  await_objects(run, objects, [&](const Json& live) {
    return unreadiness(live, run.flags.is_on("wait-for-jobs") && text_at(live, "kind") == "Job");
  });
}

void delete_object(Run& run, const Target& object, bool waits) {
  std::string policy = run.flags.value("cascade", "background");
  if (policy != "background" && policy != "foreground" && policy != "orphan")
    give_up(fmt::format(R"(invalid cascade value ({}). Must be "background", "foreground", or "orphan")", policy));
  policy[0] = static_cast<char>(policy[0] - 'a' + 'A');
  const auto refusal =
      refusal_of([&] { run.cluster().api.write("DELETE", object.path(), {{"propagationPolicy", policy}}); });
  if (refusal && refusal->code != 404) throw Refusal(*refusal);
  if (waits)
    await_objects(run, {object}, [](const Json& live) { return live.is_null() ? "" : "Resource still exists"; });
}

}  // namespace kubeloop::kubelet_sim::helm
