// Groups the objects by phase and wave. Each group is applied at once, and must be healthy before the next begins.
#include "features/manifests/install/argo_plan.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <iterator>
#include <set>
#include <utility>

#include "clusters/spec/cluster_view.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

constexpr std::array<const char*, 3> kArgoPhases = {"PreSync", "Sync", "PostSync"};
constexpr std::size_t kArgoPreSync = 0;
constexpr std::size_t kArgoSync = 1;
constexpr std::size_t kArgoPostSync = 2;

// Helm's hooks count only for an object that has none of Argo CD. A sync is both an installation and an upgrade.
std::set<std::size_t> argo_phases_of(const json& manifest) {
  if (!is_argo_hook(manifest)) return {kArgoSync};
  std::set<std::size_t> phases;
  const auto own = annotation_list(manifest, "argocd.argoproj.io/hook");
  for (std::size_t phase = 0; phase < kArgoPhases.size(); ++phase) {
    if (std::ranges::count(own, std::string(kArgoPhases.at(phase))) > 0) phases.insert(phase);
  }
  if (!own.empty()) return phases;
  for (const auto& event : annotation_list(manifest, "helm.sh/hook")) {
    if (event == "pre-install" || event == "pre-upgrade") phases.insert(kArgoPreSync);
    if (event == "post-install" || event == "post-upgrade") phases.insert(kArgoPostSync);
  }
  return phases;
}

std::int64_t argo_wave_of(const json& manifest) {
  for (const char* key : {"argocd.argoproj.io/sync-wave", "helm.sh/hook-weight"}) {
    if (const auto wave = parse_go_integer(text_at(manifest, {"metadata", "annotations", key}))) return *wave;
  }
  return 0;
}

// `policy` is "BeforeHookCreation" or "HookSucceeded".
bool is_argo_hook_deleted(StepObject hook, const std::string& policy) {
  static const std::map<std::string, std::string> kOfHelm = {{"before-hook-creation", "BeforeHookCreation"},
                                                             {"hook-succeeded", "HookSucceeded"},
                                                             {"hook-failed", "HookFailed"}};
  if (!is_argo_hook(hook.manifest()) || install_phase(hook.manifest()) == 0) return false;
  auto policies = annotation_list(hook.manifest(), "argocd.argoproj.io/hook-delete-policy");
  for (const auto& word : annotation_list(hook.manifest(), "helm.sh/hook-delete-policy")) {
    if (kOfHelm.contains(word)) policies.push_back(kOfHelm.at(word));
  }
  return policies.empty() ? policy == "BeforeHookCreation" : std::ranges::count(policies, policy) > 0;
}

using ArgoStage = std::pair<std::size_t, std::int64_t>;  // a phase and a wave

// Returns the objects whose health Argo CD waits for if another stage follows.
std::vector<StepObject> add_argo_stage(ArgoStage stage, const std::vector<StepObject>& objects,
                                       std::vector<InstallAction>& actions) {
  using enum InstallAction::Kind;
  for (const StepObject object : objects) {
    if (is_argo_hook_deleted(object, "BeforeHookCreation")) actions.push_back({kDeleteHook, object});
  }
  for (const StepObject object : objects) actions.push_back({kApply, object});
  std::vector<StepObject> awaited;
  for (const StepObject object : objects) {
    if (is_argo_hook(object.manifest()) && (object.kind() == "Job" || object.kind() == "Pod")) {
      actions.push_back({kAwaitHook, object, kArgoPhases.at(stage.first)});
    } else {
      awaited.push_back(object);
    }
  }
  return awaited;
}

}  // namespace

bool is_argo_hook(const json& manifest) {
  if (at(manifest, {"metadata", "annotations", "argocd.argoproj.io/hook"}) != nullptr) return true;
  const json* helms = at(manifest, {"metadata", "annotations", "helm.sh/hook"});
  return helms != nullptr && *helms != "crd-install";
}

std::vector<InstallAction> plan_argo_sync(const std::vector<StepObject>& objects,
                                          const std::vector<InstallAction>& pruning) {
  using enum InstallAction::Kind;
  std::vector<InstallAction> actions;
  std::map<ArgoStage, std::vector<StepObject>> stages;
  for (const StepObject object : objects) {
    const auto phases = argo_phases_of(object.manifest());
    // Argo CD moves a Namespace or a CRD in front of the first object that needs it.
    if (install_phase(object.manifest()) == 0 && !phases.empty()) {
      actions.push_back({kApply, object});
      continue;
    }
    for (const std::size_t phase : phases) stages[{phase, argo_wave_of(object.manifest())}].push_back(object);
  }
  bool has_pruned = false;
  const auto prune = [&] {
    if (!std::exchange(has_pruned, true)) std::ranges::copy(pruning, std::back_inserter(actions));
  };
  std::vector<StepObject> awaited;
  for (const auto& [stage, members] : stages) {
    if (stage.first == kArgoPostSync) prune();
    const std::string name = stage.first == kArgoSync ? fmt::format("the sync wave {}", stage.second)
                                                      : fmt::format("the {} hooks", kArgoPhases.at(stage.first));
    if (!awaited.empty()) actions.push_back({kAwaitWorkloads, {}, name, awaited});
    awaited = add_argo_stage(stage, members, actions);
  }
  prune();
  for (const StepObject object : objects) {
    if (argo_phases_of(object.manifest()).empty() || !is_argo_hook_deleted(object, "HookSucceeded")) continue;
    actions.push_back({kDeleteHook, object});
  }
  return actions;
}

}  // namespace kubeloop::simulator
