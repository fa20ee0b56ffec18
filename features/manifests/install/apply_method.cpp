// One function for each tool that has annotations of its own.
#include "features/manifests/install/apply_method.hpp"

#include <algorithm>
#include <string>

#include "clusters/spec/cluster_view.hpp"
#include "features/toolbox/helm/hooks.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/language/scenario.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

// Flux reads labels too, and ignores the case.
bool has_flux_setting(const json& manifest, const std::string& name, const std::string& value) {
  const std::string key = "kustomize.toolkit.fluxcd.io/" + name;
  return to_lower(text_at(manifest, {"metadata", "annotations", key})) == value ||
         to_lower(text_at(manifest, {"metadata", "labels", key})) == value;
}

bool has_sync_option(const json& manifest, const std::string& option) {
  return std::ranges::count(annotation_list(manifest, "argocd.argoproj.io/sync-options"), option) > 0;
}

ApplyMethod method_of_flux(StepObject object, const json& earlier) {
  ApplyMethod method;
  method.options.request = ApplyRequest::kServerSide;
  method.options.forces_conflicts = true;
  method.options.manager = object.is_in_release() ? "helm-controller" : "kustomize-controller";
  if (object.is_in_release()) return method;
  const json& manifest = object.manifest();
  if (object.step->deployer->forces || has_flux_setting(manifest, "force", "enabled") ||
      has_flux_setting(earlier, "force", "enabled"))
    method.recreation = ApplyMethod::Recreation::kIfRejected;
  method.skips_existing = has_flux_setting(manifest, "ssa", "ifnotpresent") ||
                          has_flux_setting(manifest, "ssa", "ignore") ||
                          has_flux_setting(manifest, "reconcile", "disabled");
  method.drops_unknown_fields = true;
  return method;
}

ApplyMethod method_of_argo(StepObject object, const json& earlier) {
  const Deployer& deployer = *object.step->deployer;
  const json& manifest = object.manifest();
  const auto has = [&](const char* option) {
    return has_sync_option(manifest, option) || has_sync_option(earlier, option);
  };
  const bool forces = deployer.forces || has("Force=true");
  const bool is_server_side = (deployer.is_server_side || has_sync_option(manifest, "ServerSideApply=true")) &&
                              !has_sync_option(manifest, "ServerSideApply=false");
  ApplyMethod method;
  if (deployer.replaces || has("Replace=true")) {
    method.options.request = ApplyRequest::kReplace;
    const bool holds_objects = object.kind() == "Namespace" || object.kind() == "CustomResourceDefinition";
    if (forces && !holds_objects) method.recreation = ApplyMethod::Recreation::kAlways;
  } else if (is_server_side) {
    method.options.request = ApplyRequest::kServerSide;
    method.options.manager = "argocd-controller";
    method.options.forces_conflicts = true;
  } else if (forces) {
    method.recreation = ApplyMethod::Recreation::kIfRejected;
  }
  method.drops_unknown_fields = method.options.request != ApplyRequest::kServerSide;
  return method;
}

}  // namespace

ApplyMethod apply_method_of(StepObject object, const json& earlier) {
  const auto tool = object.tool();
  if (tool == DeployTool::kFlux) return method_of_flux(object, earlier);
  if (tool == DeployTool::kArgoCd) return method_of_argo(object, earlier);
  ApplyMethod method;
  method.drops_unknown_fields = tool == DeployTool::kHelm3;
  if (tool == DeployTool::kHelm4 || (tool && object.step->deployer->is_server_side)) {
    method.options.request = ApplyRequest::kServerSide;
    method.options.manager = tool == DeployTool::kHelm4 ? "helm" : "kubectl";
    method.options.forces_conflicts = object.step->deployer->forces_conflicts;
  }
  return method;
}

bool is_kept_when_dropped(StepObject object) {
  if (object.is_in_release()) return kubelet_sim::helm::is_kept(object.manifest());
  if (object.tool() == DeployTool::kArgoCd) return has_sync_option(object.manifest(), "Prune=false");
  return has_flux_setting(object.manifest(), "prune", "disabled");
}

}  // namespace kubeloop::simulator
