// Chooses the checks for each kind, and merges their findings with those of the simulation.
#include "features/manifests/references/references.hpp"

#include <utility>

#include "clusters/spec/object_reference.hpp"
#include "features/manifests/references/pass.hpp"
#include "libs/api/schema/custom_groups.hpp"
#include "scenario-runner/diagnosis/workload_state.hpp"
#include "scenario-runner/language/assumed_secrets.hpp"
#include "scenario-runner/language/did_you_mean.hpp"

namespace kubeloop::simulator::references {
namespace {

void check_scale_target(Pass& pass, const Part& target) {
  const std::string plural = to_lower(target["kind"].text()) + "s";
  if (is_workload_resource(plural) && !api::is_custom_group(api::group_of(target["apiVersion"].text())))
    pass.check_name(plural, target["name"]);
}

void check_role_binding(Pass& pass, const Part& binding) {
  const Part role = binding["roleRef"];
  if (role["kind"].text() == "Role") pass.check_name("roles", role["name"], Severity::kWarning);
  if (role["kind"].text() == "ClusterRole") pass.check_name("clusterroles", role["name"], Severity::kWarning);
  for (const Part& subject : binding["subjects"].items()) {
    const bool is_local = !subject["namespace"] || subject["namespace"].text() == binding.space();
    if (subject["kind"].text() == "ServiceAccount" && is_local)
      pass.check_name("serviceaccounts", subject["name"], Severity::kWarning);
  }
}

bool is_same_object(const FaultyField& a, const FaultyField& b) {
  return a.kind == b.kind && a.namespace_ == b.namespace_ && a.name == b.name;
}

// The simulation often sees only that a probe or a mount fails, and blames the whole of it.
bool is_symptom_of(const RootCause& seen, const RootCause& wrong) {
  const FaultyField& exact = wrong.fields.front();
  const bool is_related = (seen.rule == Rule::kProbeFails && wrong.rule == Rule::kProbePort) ||
                          (seen.rule == Rule::kPodSetup && exact.pointer.contains("/subPath"));
  return is_related && !seen.fields.empty() && is_same_object(seen.fields.front(), exact) &&
         exact.pointer.starts_with(seen.fields.front().pointer + "/");
}

// Many fields may name the same missing object. One value may have several wrong variables.
bool repeats(const RootCause& wrong, const RootCause& earlier) {
  if (earlier.text == wrong.text && (wrong.is_warning || !earlier.is_warning)) return true;
  const FaultyField& field = wrong.fields.front();
  const auto is_that_field = [&](const FaultyField& other) {
    return is_same_object(other, field) && other.pointer == field.pointer;
  };
  return wrong.rule != Rule::kUndefinedVariable && std::ranges::any_of(earlier.fields, is_that_field);
}

void add_once(RootCause wrong, std::vector<RootCause>& causes) {
  if (std::ranges::any_of(causes, [&](const RootCause& earlier) { return repeats(wrong, earlier); })) return;
  const auto symptom = std::ranges::find_if(causes, [&](const RootCause& seen) { return is_symptom_of(seen, wrong); });
  if (symptom == causes.end()) return causes.push_back(std::move(wrong));
  symptom->fields = std::move(wrong.fields);
  symptom->remedy = wrong.text + "; " + wrong.remedy;
}

}  // namespace

std::string namespace_of(const Part& part) {
  return part.space().empty() ? "default" : part.space();
}

Part Pass::lookup(const std::string& plural, const Part& name) {
  const auto resource = find_resource(plural);
  if (!resource || name.text().empty()) return {};
  const std::string space = namespace_or_default(*resource, name.space());
  for (const Part& manifest : evidence.inert()) {
    const bool is_there = space.empty() || namespace_of(manifest) == space;
    if (is_there && manifest.kind() == resource->kind && manifest.name() == name.text()) return manifest;
  }
  return evidence.find(plural, space, name.text());
}

std::optional<std::set<std::string>> Pass::known_keys(const std::string& plural, const Part& name) {
  const Part source = lookup(plural, name);
  if (!source || source["metadata"]["annotations"][kAssumedSecretAnnotation].text() == kAssumedKeysAndValues)
    return std::nullopt;
  const auto keys = diagnosis::data_keys(source);
  return std::set<std::string>(keys.begin(), keys.end());
}

void Pass::check_name(const std::string& plural, const Part& name, Severity severity, Rule rule) {
  if (name.text().empty() || lookup(plural, name) || (plural == "serviceaccounts" && name.text() == "default")) return;
  const bool may_exist = knowledge == Knowledge::kManifestsOnly;
  const std::string space = namespace_or_default(find_resource(plural).value(), name.space());
  if (may_exist && did_you_mean(name.text(), evidence.names(plural, space)).empty()) return;
  Finding missing = diagnosis::missing_object(evidence, plural, name);
  if (!missing || missing->fields.empty()) return;
  if (may_exist) missing->text = "in the manifests, " + missing->text;
  missing->rule = rule;
  missing->is_warning = may_exist || severity == Severity::kWarning;
  found.push_back(std::move(*missing));
}

std::vector<RootCause> check_references(Evidence& evidence, const Part& object, Knowledge knowledge) {
  Pass pass{evidence, knowledge};
  const std::string& kind = object.kind();
  const std::string group(api::group_of(object["apiVersion"].text()));
  check_backends(pass, object);
  if (group == "monitoring.coreos.com" && (kind == "ServiceMonitor" || kind == "PodMonitor"))
    check_monitor(pass, object);
  if (!api::is_custom_group(group)) {
    if (const Part pod = diagnosis::template_of(object)) check_pod(pass, pod);
    if (kind == "Service") check_service(pass, object);
    if (kind == "HorizontalPodAutoscaler") check_scale_target(pass, object["spec"]["scaleTargetRef"]);
    if (kind.ends_with("RoleBinding")) check_role_binding(pass, object);
  }
  std::vector<RootCause> causes;
  for (RootCause& cause : pass.found) add_once(std::move(cause), causes);
  return causes;
}

void add_wrong_references(Evidence& evidence, const Part& object, ObjectDiagnosis& out) {
  const Part scaled = object["spec"]["scaleTargetRef"];
  const auto is_scaled = [&scaled](const Part& custom) {
    return api::is_custom_group(api::group_of(custom["apiVersion"].text())) && custom.kind() == scaled["kind"].text() &&
           custom.name() == scaled["name"].text();
  };
  for (RootCause& cause : out.causes) {
    if (cause.rule == Rule::kHpaCannotScale && std::ranges::any_of(evidence.inert(), is_scaled))
      cause = {.rule = Rule::kNotChecked, .text = "it scales a custom resource", .is_warning = true};
  }
  // After a note, the pod may not have come as far as the reference.
  const bool works_anyway = out.is_ready() && std::ranges::none_of(out.causes, &RootCause::is_note);
  for (RootCause& cause : check_references(evidence, object, Knowledge::kWholeCluster)) {
    cause.is_warning = cause.is_warning || (works_anyway && cause.rule != Rule::kPodSetup);
    add_once(std::move(cause), out.causes);
  }
}

}  // namespace kubeloop::simulator::references
