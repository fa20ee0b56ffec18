// kubectl create -f, apply and replace. On the client, apply removes what the last manifest had and this one lacks.
#include <fmt/format.h>

#include <algorithm>

#include "kubelet-sim/programs/kubectl/verbs.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/schema/schema.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

std::string manifest_query(const Invocation& run, const std::string& manager) {
  const std::string check = run.flags.value("validate", "strict");
  const char* level = check == "false" || check == "ignore" ? "Ignore" : check == "warn" ? "Warn" : "Strict";
  return run.write_query(manager) + "&fieldValidation=" + level;
}

// Puts `error when creating "FILE": ` before the server's message.
void while_doing(const Target& target, std::string_view what, const std::function<void()>& work) {
  auto refusal = refusal_of(work);
  if (!refusal) return;
  if (refusal->text.starts_with("Error from server"))
    refusal->text.insert(refusal->text.find(": ") + 2, fmt::format("error when {} \"{}\": ", what, target.file));
  throw Refusal(std::move(*refusal));
}

void for_each_manifest(Invocation& run, const Words& words, std::string_view verb,
                       const std::function<void(Target&)>& use) {
  if (!words.empty()) give_up(fmt::format("kubeloop: kubectl {} {} is unknown or not simulated", verb, words[0]));
  if (!run.flags.has("filename")) give_up("must specify one of -f and -k");
  auto manifests = run.manifests();
  if (manifests.empty() && run.exit_code == 0) give_up(fmt::format("no objects passed to {}", verb));
  for (auto& target : manifests) run.attempt([&] { use(target); });
}

void apply_on_client(Invocation& run, Target& target) {
  const std::string manager = "kubectl-client-side-apply";
  api::note_as_applied(target.manifest);
  const Json live = run.api.find(target.path());
  if (live.is_null()) return while_doing(target, "creating", [&] { create_object(run, target, manager); });
  const Json& noted = api::member_of(json_at(live, "metadata.annotations"), kLastApplied);
  if (run.is_dry_run("client")) {
    return run.report(target, target.manifest,
                      noted == target.manifest["metadata"]["annotations"][kLastApplied] ? "unchanged" : "configured");
  }
  const auto last = read_yaml(run.shell, noted.is_string() ? noted.get<std::string>() : "", kLastApplied);
  const auto* known = api::Schema::builtin().find_kind(target.kind.group, target.kind.version, target.kind.name);
  const Json patch =
      api::client_apply_patch(last.empty() ? Json() : last[0], target.manifest, live, known ? known->type : nullptr);
  const Json result =
      run.api.patch(target.path() + manifest_query(run, manager), known ? "strategic-merge" : "merge", patch);
  run.report(target, result, result == live ? "unchanged" : "configured");
}

void replace_by_force(Invocation& run, Target& target) {
  if (run.flags.has("dry-run")) give_up("--dry-run can not be used when --force is set");
  Json options{{"propagationPolicy", "Background"}};
  if (const auto grace = run.flags.number("grace-period", -1); grace >= 0) options["gracePeriodSeconds"] = grace;
  const std::string uid = text_at(run.api.find(target.path()), "metadata.uid");
  if (!uid.empty()) {
    run.api.write("DELETE", target.path(), options);
    run.shell.print(
        fmt::format("{} \"{}\" deleted\n", target.kind.with_group(to_lower(target.kind.name)), target.name));
    for (; text_at(run.api.find(target.path()), "metadata.uid") == uid; run.shell.process().sleep(500ms))
      run.shell.set_memory(0);
  }
  target.manifest["metadata"].erase("resourceVersion");
  create_object(run, target, "kubectl-replace", "replaced");
}

}  // namespace

void create_object(Invocation& run, Target target, const std::string& manager, const std::string& done) {
  if (run.flags.is_on("save-config")) api::note_as_applied(target.manifest);
  if (!run.is_dry_run("client"))
    target.manifest = run.api.write("POST", target.collection_path() + manifest_query(run, manager), target.manifest);
  target.name = text_at(target.manifest, "metadata.name");
  run.report(target, target.manifest, done);
}

void create_from_files(Invocation& run, const Words& words) {
  for_each_manifest(run, words, "create", [&](Target& target) {
    while_doing(target, "creating", [&] { create_object(run, target, "kubectl-create"); });
  });
}

void apply_files(Invocation& run, const Words& words) {
  for_each_manifest(run, words, "apply", [&](Target& target) {
    if (!run.flags.is_on("server-side")) return apply_on_client(run, target);
    const auto query = manifest_query(run, "kubectl") + (run.flags.is_on("force-conflicts") ? "&force=true" : "");
    run.report(target, run.api.patch(target.path() + query, "apply", target.manifest), "serverside-applied");
  });
}

void replace_from_files(Invocation& run, const Words& words) {
  for_each_manifest(run, words, "replace", [&](Target& target) {
    if (run.flags.is_on("force")) return replace_by_force(run, target);
    while_doing(target, "replacing", [&] {
      if (text_at(target.manifest, "metadata.resourceVersion").empty())
        target.manifest["metadata"]["resourceVersion"] =
            text_at(run.api.get(target.path()), "metadata.resourceVersion");
      run.report(target, run.api.write("PUT", target.path() + manifest_query(run, "kubectl-replace"), target.manifest),
                 "replaced");
    });
  });
}

}  // namespace kubeloop::kubelet_sim::kubectl
