// Finds the kinds that each step writes or checks.
#include "scenario-runner/run/readers.hpp"

#include <algorithm>

#include "clusters/spec/cluster_view.hpp"
#include "libs/api/schema/schema.hpp"
#include "scenario-runner/checks/track.hpp"

namespace kubeloop::simulator {
namespace {

template <class... T>
bool is_step_of_type(const Step& step) {
  return (std::holds_alternative<T>(step.action) || ...);
}

ObjectPath path_of_manifest(const nlohmann::json& object) {
  return {text_at(object, {"kind"}), namespace_of(object), text_at(object, {"metadata", "name"})};
}

// A path without a name stands for many objects.
std::vector<ObjectPath> written_objects(const Step& step) {
  if (const auto* patch = std::get_if<PatchStep>(&step.action)) return {patch->object};
  if (const auto* removal = std::get_if<DeleteStep>(&step.action)) return {removal->object};
  if (const auto* create = std::get_if<CreateStep>(&step.action)) return {path_of_manifest(create->what.manifest)};
  if (const auto* load = std::get_if<LoadStep>(&step.action)) return {path_of_manifest(load->what.manifest)};
  std::vector<ObjectPath> paths;
  if (const auto* apply = std::get_if<ApplyStep>(&step.action))
    std::ranges::transform(apply->objects, std::back_inserter(paths), path_of_manifest);
  return paths;
}

bool grants_permissions(const Step& step) {
  return std::ranges::any_of(written_objects(step), [](const ObjectPath& path) {
    const api::KindInfo* kind = find_served_kind(path.kind);
    return kind != nullptr && kind->group == "rbac.authorization.k8s.io";
  });
}

template <class Predicate>
bool has_check(const Scenario& scenario, Predicate is_wanted) {
  const auto has_it = [&](const Step& step) {
    const Check* check = check_of_step(step);
    return check != nullptr && is_wanted(*check);
  };
  return std::ranges::any_of(scenario.checks, is_wanted, &NamedCheck::check) ||
         std::ranges::any_of(scenario.steps, has_it);
}

}  // namespace

const Check* check_of_step(const Step& step) {
  if (const auto* wait = std::get_if<WaitStep>(&step.action)) return &wait->expected;
  if (const auto* assertion = std::get_if<AssertStep>(&step.action)) return &assertion->expected;
  if (const auto* invariant = std::get_if<InvariantStep>(&step.action)) return &invariant->check;
  if (const auto* later = std::get_if<EventuallyStep>(&step.action)) return &later->check;
  const auto* sustained = std::get_if<SustainedStep>(&step.action);
  return sustained ? &sustained->check : nullptr;
}

bool reads_history(const Scenario& scenario) {
  return has_check(scenario, needs_history);
}

bool may_read_events(const Scenario& scenario) {
  const auto reads_them = [](const Check& check) {
    return std::ranges::any_of(kinds_of(check), [](const api::Resource& kind) { return kind.plural == "events"; });
  };
  const auto may_read_anything = [](const Step& step) {
    return is_step_of_type<FaultStep, ComponentStep, CodeStep, KubectlStep, DiagnoseStep>(step) ||
           grants_permissions(step);
  };
  return scenario.is_kubeadm || !scenario.programs.empty() || reads_history(scenario) ||
         has_check(scenario, reads_them) || std::ranges::any_of(scenario.steps, may_read_anything);
}

}  // namespace kubeloop::simulator
