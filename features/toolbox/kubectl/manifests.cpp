// kubectl create -f, replace and kustomize.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "features/toolbox/kubectl/kustomize/kustomize.hpp"
#include "features/toolbox/kubectl/writing.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

void create_from_manifest(Invocation& run, Target target, const std::string& manager, const std::string& done) {
  if (run.flags.is_on("save-config")) api::note_as_applied(target.manifest);
  const Json result = send_creation(run, target, manager);
  target.name = text_at(result, "metadata.name");
  report_object(run, target, result, done);
}

void replace_from_manifest(Invocation& run, Target target) {
  record_command(run, target.manifest);
  const bool was_applied = json_at(target.manifest, "metadata.annotations").contains(kLastApplied);
  if (was_applied || run.flags.is_on("save-config")) api::note_as_applied(target.manifest);
  if (run.is_dry_run("client")) return report_object(run, target, target.manifest, "replaced");
  const std::string path = target.path() + (run.flags.has("subresource") ? "/" + run.flags.value("subresource") : "");
  if (text_at(target.manifest, "metadata.resourceVersion").empty())
    target.manifest["metadata"]["resourceVersion"] = text_at(run.api.get(path), "metadata.resourceVersion");
  const Json result = run.api.write("PUT", path + validated_query(run, "kubectl-replace"), target.manifest);
  report_object(run, target, result, "replaced");
}

// Whether --raw has been carried out.
bool sends_raw_file(Invocation& run, const std::string& method) {
  if (!run.flags.has("raw")) return false;
  if (run.flags.all("filename").size() != 1) give_up("--raw can only use a single local file or stdin");
  for (const char* flag : {"output", "recursive", "selector", "dry-run", "force", "kustomize"}) {
    if (run.flags.has(flag)) give_up(fmt::format("--raw and --{} are mutually exclusive", flag));
  }
  run.shell.print(run.api.send(method, run.flags.value("raw"), read_file(run.shell, run.flags.value("filename"))));
  return true;
}

}  // namespace

std::vector<Target> required_manifests(Invocation& run, const Words& words, std::string_view verb) {
  if (!words.empty())
    give_up(
        fmt::format("Unexpected args: [{}]\nSee 'kubectl {} -h' for help and examples", fmt::join(words, " "), verb));
  if (!run.flags.names_manifests()) give_up("must specify one of -f and -k");
  auto manifests = run.manifests();
  if (manifests.empty() && run.exit_code == 0) give_up(fmt::format("no objects passed to {}", verb));
  return manifests;
}

void create_from_files(Invocation& run, const Words& words) {
  if (sends_raw_file(run, "POST")) return;
  for (const auto& target : required_manifests(run, words, "create")) {
    run.attempt([&] {
      while_doing(target, "creating", [&] { create_from_manifest(run, target, "kubectl-create", "created"); });
    });
  }
}

void replace_from_files(Invocation& run, const Words& words) {
  if (sends_raw_file(run, "PUT")) return;
  const bool is_forced = run.flags.is_on("force");
  for (const char* flag : {"grace-period", "timeout"}) {
    if (run.flags.has(flag) && !is_forced) give_up(fmt::format("--{} must have --force specified", flag));
  }
  if (is_forced && (run.is_dry_run("client") || run.is_dry_run("server")))
    give_up("--dry-run can not be used when --force is set");
  const auto manifests = required_manifests(run, words, "replace");
  if (is_forced) delete_for_replacement(run, manifests, true);
  for (Target target : manifests) {
    run.attempt([&] {
      if (!is_forced) return while_doing(target, "replacing", [&] { replace_from_manifest(run, target); });
      if (json_at(target.manifest, "metadata.annotations").contains(kLastApplied))
        api::note_as_applied(target.manifest);
      create_from_manifest(run, target, "kubectl-replace", "replaced");
    });
  }
}

void print_kustomization(Invocation& run, const Words& words) {
  if (words.size() > 1) give_up("specify one path to kustomization.yaml");
  const std::string restrictor = run.flags.value("load-restrictor", "LoadRestrictionsRootOnly");
  const bool may_read_outside = restrictor == "LoadRestrictionsNone";
  if (!may_read_outside && restrictor != "LoadRestrictionsRootOnly")
    give_up("illegal flag value --load-restrictor " + restrictor +
            "; legal values: [LoadRestrictionsRootOnly LoadRestrictionsNone]");
  const std::string file = run.flags.value("output");
  if (!file.empty() && run.shell.has_folder(file)) give_up("kubeloop: --output with a directory is not simulated");
  const std::string text = kustomize::build_directory(run.shell, words.empty() ? "." : words[0], may_read_outside);
  if (file.empty()) return run.shell.print(text);
  if (!run.shell.write_file(file, text)) run.exit_code = 1;
}

}  // namespace kubeloop::kubelet_sim::kubectl
