// Puts the hooks of charts around their other objects, and finds what an upgrade removes.
#include "features/manifests/install/install_plan.hpp"

#include <algorithm>
#include <iterator>
#include <optional>
#include <set>
#include <utility>

#include "clusters/spec/cluster_view.hpp"
#include "features/manifests/install/apply_method.hpp"
#include "features/manifests/install/argo_plan.hpp"
#include "features/toolbox/helm/hooks.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/language/scenario.hpp"

namespace kubeloop::simulator {
namespace {

namespace helm = kubelet_sim::helm;

class InstallPlanner {
 public:
  using enum InstallAction::Kind;

  InstallPlanner(const ApplyStep& step, const InstalledCharts& installed)
      : deployer_(step.deployer), installed_(installed), objects_(objects_of(step)) {
    std::ranges::stable_sort(objects_, {}, [](StepObject one) { return install_phase(one.manifest()); });
    for (const StepObject one : objects_) {
      if (!one.is_in_release() && deployer_ && deployer_->prunes) charts[""].push_back(one);
      if (one.is_in_release()) charts[chart_of(one)].push_back(one);
    }
    for (const auto& [name, before] : installed) {
      if (charts.contains(name)) replaced_.insert(replaced_.end(), before.begin(), before.end());
    }
  }

  std::vector<InstallAction> plan() {
    for (const StepObject one : replaced_) {
      if (is_hook(one)) actions_.push_back({kForget, one});
    }
    if (deployer_ && deployer_->tool == DeployTool::kArgoCd) {
      std::ranges::copy(plan_argo_sync(objects_, removal_of_dropped()), std::back_inserter(actions_));
    } else {
      add_objects(true);
      add_checks_of_helm();
      add_hooks("pre-");
      add_objects(false);
      std::ranges::copy(removal_of_dropped(), std::back_inserter(actions_));
      add_hooks("post-");
    }
    add_idle_hooks();
    bool has_waited = false;
    for (const StepObject one : objects_) {
      if (one.kind() != "CronJob" || is_hook(one) || one.is_helm_hook()) continue;
      if (!std::exchange(has_waited, true)) actions_.push_back({kAwaitWorkloads});
      actions_.push_back({kTryCronJob, one});
    }
    return std::move(actions_);
  }

  InstalledCharts charts;

 private:
  static bool is_from_crds(StepObject one) { return one.is_in_release() && one.chart().empty(); }
  static bool is_hook(StepObject one) {
    if (one.tool() == DeployTool::kArgoCd) return is_argo_hook(one.manifest());
    return one.is_helm_hook() && !is_from_crds(one);
  }

  // Helm prints a chart's crds/ right before its templates. Their own path does not always name the chart.
  static std::string chart_of(StepObject one) {
    for (StepObject next = one; next.index < one.step->objects.size(); ++next.index) {
      if (!next.chart().empty()) return next.chart();
    }
    const std::string file = one.crds_file();
    return file.substr(0, file.find("/crds/"));
  }

  // crds/, and the Namespaces, CRDs and settings in other files, exist before a chart's hooks run.
  [[nodiscard]] bool comes_before_hooks(StepObject one) const {
    if (!one.is_in_release()) return install_phase(one.manifest()) <= 1;
    return deployer_ ? is_from_crds(one) : install_phase(one.manifest()) == 0;
  }

  void add_objects(bool before_hooks) {
    std::set<std::string> created;
    for (const StepObject one : objects_) {
      if (comes_before_hooks(one) != before_hooks) continue;
      const bool is_upgrade = one.is_in_release() && installed_.contains(chart_of(one));
      if (is_from_crds(one) && is_upgrade && !deployer_->upgrades_crds) continue;
      if (is_hook(one) && (one.is_in_release() || !is_hook_of_installation(one))) continue;
      // Without Helm's comments, this may still be Helm's output.
      const bool may_be_helms = one.chart().empty() && one.tool() != DeployTool::kFlux;
      if (is_hook(one) && may_be_helms && one.kind() == "Job") actions_.push_back({kDeleteHook, one});
      const bool is_repeated = !created.insert(text_at(one.manifest(), {"apiVersion"}) + one.key()).second;
      const bool collides = is_repeated && one.tool() == DeployTool::kHelm3 && !is_upgrade && !is_from_crds(one);
      actions_.push_back({collides ? kCreate : kApply, one});
    }
  }

  void add_idle_hooks() {
    std::set<std::size_t> sent;
    for (const InstallAction& action : actions_) {
      if (action.kind == kApply || action.kind == kCreate) sent.insert(action.object.index);
    }
    for (const StepObject one : objects_) {
      if (is_hook(one) && !sent.contains(one.index) &&
          text_at(one.manifest(), {"metadata", "annotations", "argocd.argoproj.io/hook"}) != "Skip")
        actions_.push_back({kValidate, one});
    }
  }

  static bool is_hook_of_installation(StepObject one) {
    return std::ranges::any_of(helm::Hook::of(one.manifest()).events, [](const std::string& event) {
      return event.contains("install") || event.contains("upgrade");
    });
  }

  // What Helm asks the API server about all ordinary objects, before it creates the first.
  void add_checks_of_helm() {
    std::set<std::string> outside_release;
    for (const StepObject one : replaced_) {
      if (is_hook(one) || is_from_crds(one)) outside_release.insert(one.key());
    }
    for (const StepObject one : objects_) {
      if (!deployer_ || !one.is_in_release() || is_hook(one) || is_from_crds(one)) continue;
      if (crd_of(one)) actions_.push_back({kLookUpKind, one});
      // Flux takes such an object over.
      if (outside_release.contains(one.key()) && one.tool() != DeployTool::kFlux)
        actions_.push_back({kCheckOwner, one});
    }
  }

  void add_hooks(const std::string& prefix) {
    for (const auto& [name, all] : charts) {
      if (name.empty()) continue;
      const std::string event = prefix + (installed_.contains(name) ? "upgrade" : "install");
      std::vector<StepObject> objects;
      std::ranges::copy_if(all, std::back_inserter(objects), is_hook);
      std::vector<helm::Hook> hooks;
      hooks.reserve(objects.size());
      for (const StepObject one : objects) hooks.push_back(helm::Hook::of(one.manifest()));
      const auto steps = helm::plan_hooks(hooks, event);
      if (prefix == "post-" && !steps.empty()) actions_.push_back({kAwaitWorkloads, {}, "the " + event + " hooks"});
      for (const auto [kind, index] : steps) add_hook_step(kind, objects[index], event);
    }
  }

  void add_hook_step(helm::HookStep::Kind kind, StepObject hook, const std::string& event) {
    const bool is_namespace = hook.kind() == "Namespace";
    if (kind == helm::HookStep::Kind::kAwait) actions_.push_back({kAwaitHook, hook, event});
    if (kind == helm::HookStep::Kind::kDelete && !is_namespace) actions_.push_back({kDeleteHook, hook});
    if (kind == helm::HookStep::Kind::kDelete && is_namespace && event.ends_with("upgrade"))
      add_deletion_warning(hook, actions_);
    if (kind != helm::HookStep::Kind::kCreate) return;
    if (deployer_ && crd_of(hook)) actions_.push_back({kLookUpKind, hook});
    actions_.push_back({hook.tool() == DeployTool::kHelm3 && !is_namespace ? kCreate : kApply, hook});
  }

  // Only if this version still has something that would go with the Namespace or the CRD.
  void add_deletion_warning(StepObject holder, std::vector<InstallAction>& actions) const {
    const bool is_namespace = holder.kind() == "Namespace";
    const std::string held_kind = text_at(holder.manifest(), {"spec", "names", "kind"});
    const auto depends = [&](StepObject one) {
      if (is_namespace) return text_at(one.manifest(), {"metadata", "namespace"}) == holder.name();
      return one.kind() == held_kind || one.key() == holder.key();
    };
    if (deployer_ && std::ranges::any_of(objects_, depends)) actions.push_back({kWarnOfDeletion, holder});
  }

  [[nodiscard]] std::vector<InstallAction> removal_of_dropped() const {
    std::set<std::string> present;
    for (const StepObject one : objects_) {
      if (!is_hook(one) && !is_from_crds(one)) present.insert(one.key());
    }
    std::vector<InstallAction> actions;
    for (const StepObject one : replaced_) {
      if (is_hook(one) || is_from_crds(one) || present.contains(one.key())) continue;
      if (!is_kept_when_dropped(one) && install_phase(one.manifest()) > 0) actions.push_back({kDelete, one});
      if (!is_kept_when_dropped(one) && install_phase(one.manifest()) == 0) add_deletion_warning(one, actions);
      actions.push_back({kForget, one});
    }
    return actions;
  }

  std::optional<Deployer> deployer_;
  const InstalledCharts& installed_;
  std::vector<StepObject> objects_;
  std::vector<StepObject> replaced_;
  std::vector<InstallAction> actions_;
};

}  // namespace

std::vector<InstallAction> plan_installation(const ApplyStep& step, InstalledCharts& installed) {
  InstallPlanner planner(step, installed);
  auto actions = planner.plan();
  for (auto& [name, objects] : planner.charts) installed[name] = std::move(objects);
  return actions;
}

int install_phase(const nlohmann::json& object) {
  static const auto kSettings = split(
      "ResourceQuota LimitRange PriorityClass RuntimeClass StorageClass IngressClass PersistentVolume ServiceAccount "
      "Secret ConfigMap Role ClusterRole RoleBinding ClusterRoleBinding",
      ' ');
  const std::string kind = text_at(object, {"kind"});
  if (kind == "Namespace" || kind == "CustomResourceDefinition") return 0;
  if (std::ranges::count(kSettings, kind) > 0) return 1;
  return kind.ends_with("WebhookConfiguration") || kind == "APIService" ? 3 : 2;
}

}  // namespace kubeloop::simulator
