// Asks `helm version` only where the answer is needed.
#include "features/manifests/install/choose_deployer.hpp"

#include <chrono>
#include <string>

#include "clusters/spec/cluster_view.hpp"
#include "features/manifests/install/step_object.hpp"
#include "scenario-runner/language/manifest_file.hpp"
#include "scenario-runner/steps/apply.hpp"

namespace kubeloop::simulator {
namespace {

DeployTool tool_that_manifests_suggest(const ApplyStep& step) {
  DeployTool tool = DeployTool::kKubectl;
  for (const StepObject object : objects_of(step)) {
    if (!object.chart().empty()) return DeployTool::kHelm4;
    const auto* annotations = at(object.manifest(), {"metadata", "annotations"});
    if (annotations == nullptr) continue;
    for (const auto& annotation : annotations->items()) {
      const std::string& key = annotation.key();
      if (key.starts_with("argocd.argoproj.io/hook") || key.starts_with("argocd.argoproj.io/sync-"))
        tool = DeployTool::kArgoCd;
      if (key.starts_with("kustomize.toolkit.fluxcd.io/")) tool = DeployTool::kFlux;
    }
  }
  return tool;
}

}  // namespace

Result<std::optional<Deployer>> named_deployer(const CheckRequest& request, std::optional<Deployer> of_project) {
  if (request.manifests.deployed_by.empty()) return of_project;
  const auto named = parse_deployer(request.manifests.deployed_by);
  if (!named) return failure(400, "BadRequest", "--deployed-by: " + named.error().message());
  return std::optional(*named);
}

Deployer likely_deployer(const ApplyStep& step, const CheckRequest& request, bool has_called_helm) {
  if (!has_called_helm) return {.tool = tool_that_manifests_suggest(step)};
  ProgramCall call;
  call.command = {"helm", "version", "--short"};
  call.environment["KUBECONFIG"] = "/dev/null";
  call.folder = ".";
  call.within = std::chrono::minutes(1);
  const auto end = request.run_program(call);
  return {.tool = end && end->out.starts_with("v3.") ? DeployTool::kHelm3 : DeployTool::kHelm4};
}

std::vector<FileFinding> warnings_of_kubectl(const ApplyStep& step) {
  std::vector<FileFinding> findings;
  for (const StepObject object : objects_of(step)) {
    if (object.tool() != DeployTool::kKubectl) continue;
    const Manifest& origin = *step.origins[object.index];
    const auto warn = [&](const std::string& pointer, const char* text, const char* remedy) {
      const auto [file, line] = origin_of_field(origin, pointer).written;
      findings.push_back({FindingRule::kKubectlApply, file, line, text, remedy, true, origin.helm_template});
    };
    if (!step.deployer->is_server_side && is_too_large_to_annotate(object.manifest()))
      warn("", "this object is too large for `kubectl apply`", "use --server-side or Helm");
    if (object.has_generated_name())
      warn("/metadata/generateName", "`kubectl apply` rejects generateName", "use `kubectl create`");
  }
  return findings;
}

bool keeps_revisions(const std::optional<Deployer>& named) {
  return !named || (named->tool != DeployTool::kArgoCd && named->tool != DeployTool::kKubectl);
}

}  // namespace kubeloop::simulator
