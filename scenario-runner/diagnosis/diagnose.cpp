// Chooses the rules for each object, and has those for the kinds that need only a few.
#include "scenario-runner/diagnosis/diagnose.hpp"

#include "apiserver/kinds/strategies/strategy.hpp"
#include "apiserver/kinds/strategies/validation.hpp"
#include "clusters/spec/object_reference.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/schema/custom_groups.hpp"
#include "libs/api/schema/schema.hpp"
#include "libs/os/shell/text_format.hpp"
#include "scenario-runner/diagnosis/causes.hpp"
#include "scenario-runner/diagnosis/workload_state.hpp"
#include "scenario-runner/language/assumed_secrets.hpp"
#include "scenario-runner/language/did_you_mean.hpp"

namespace kubeloop::simulator {

namespace diagnosis {
namespace {

void diagnose_claim(Evidence& evidence, const Part& claim, ObjectDiagnosis& out) {
  out.state = "is " + claim["status"]["phase"].text();
  if (auto cause = claim_cause(evidence, claim, claim["spec"])) out.causes = {*cause};
  if (out.causes.empty() && claim["status"]["phase"].text() == "Pending")
    out.state += " until a pod that uses it is scheduled";
}

void diagnose_node(Evidence& /*evidence*/, const Part& node, ObjectDiagnosis& out) {
  out.state = has_condition(*node, "Ready") ? "is Ready" : "is not Ready";
  for (const Part& taint : node["spec"]["taints"].items())
    out.state += fmt::format(", with the taint {}:{}", taint["key"].text(), taint["effect"].text());
  if (auto cause = node_cause(node)) out.causes = {*cause};
}

// The status of the HPA is silent about this while another metric works.
Finding missing_request(Evidence& evidence, const Part& scaler, const Part& workload) {
  const Part labels = template_of(workload)["metadata"]["labels"];
  for (const Part& metric : scaler["spec"]["metrics"].items()) {
    const Part source = metric[metric["resource"] ? "resource" : "containerResource"];
    if (!labels || source["target"]["type"].text() != "Utilization") continue;
    const std::string& resource = source["name"].text();
    for (const Part& pod : evidence.list("pods", scaler.space())) {
      if (!has_labels(pod, labels) || pod["spec"]["resources"]["requests"][resource]) continue;
      if (!pod.name().starts_with(workload.name() + "-")) continue;
      for (const std::string list : {"containers", "initContainers"}) {
        for (const Part& container : pod["spec"][list].items()) {
          const std::string& name = container["name"].text();
          if (list == "initContainers" && container["restartPolicy"].text() != "Always") continue;
          if (source["container"] && source["container"].text() != name) continue;
          if (container["resources"]["requests"][resource]) continue;
          return RootCause{Rule::kHpaCannotScale,
                           fmt::format("missing request for {} in container {} of Pod {}", resource, name, pod.name()),
                           "utilization is a percentage of the request, so every container needs one",
                           {template_of(workload)["spec"][list].find("name", name)["resources"]["requests"][resource]}};
        }
      }
    }
  }
  return std::nullopt;
}

void diagnose_autoscaler(Evidence& evidence, const Part& scaler, ObjectDiagnosis& out) {
  const Part target = scaler["spec"]["scaleTargetRef"], conditions = scaler["status"]["conditions"];
  const Part able = conditions.find("type", "AbleToScale"), active = conditions.find("type", "ScalingActive");
  const std::string plural = to_lower(target["kind"].text()) + "s";
  const Part workload =
      is_workload_resource(plural) ? evidence.find(plural, scaler.space(), target["name"].text()) : Part();
  if (able["reason"].text() == "FailedGetScale") {
    const RootCause unscalable{.rule = Rule::kHpaCannotScale,
                               .text = able["message"].text(),
                               .remedy = "name a workload that can be scaled",
                               .fields = {is_workload_resource(plural) ? target : target["kind"]},
                               .missing_name = workload ? "" : target["name"].text()};
    out.causes = {missing_object(evidence, plural, target["name"]).value_or(unscalable)};
  } else if (const auto missing = missing_request(evidence, scaler, workload)) {
    out.causes = {*missing};
  } else if (active["status"].text() == "False") {
    // kubeloop has no adapter for custom and external metrics.
    const Part metrics = scaler["spec"]["metrics"];
    const bool is_simulated = metrics.find("type", "Resource") || metrics.find("type", "ContainerResource");
    out.causes = {as_warning({is_simulated ? Rule::kHpaCannotScale : Rule::kNotChecked, active["message"].text(), ""})};
  }
  out.state = out.causes.empty() ? "wants the size " + scaler["status"]["desiredReplicas"].shown() : "cannot scale";
}

// For PDBs and NetworkPolicies.
void diagnose_selection(Evidence& evidence, const Part& object, ObjectDiagnosis& out) {
  const auto cause = selector_cause(
      evidence, object["spec"][object.kind() == "NetworkPolicy" ? "podSelector" : "selector"]["matchLabels"]);
  out.state = cause ? "selects no pod" : "is in effect";
  if (cause) out.causes = {as_warning(*cause)};
}

void diagnose_binding(Evidence& evidence, const Part& binding, ObjectDiagnosis& out) {
  const Part role = binding["roleRef"];
  if (auto missing = missing_object(evidence, to_lower(role["kind"].text()) + "s", role["name"]))
    out.causes = {as_warning(*missing)};
  for (const Part& subject : binding["subjects"].items()) {
    const std::string& space = subject["namespace"] ? subject["namespace"].text() : binding.space();
    if (subject["kind"].text() != "ServiceAccount" || evidence.find("serviceaccounts", space, subject["name"].text()))
      continue;
    out.causes.push_back(
        as_warning({Rule::kMissingObject,
                    fmt::format("there is no ServiceAccount {} in the namespace {}", subject["name"].text(), space),
                    "correct the subject, or add that ServiceAccount",
                    {subject["name"], subject["namespace"]}}));
    out.causes.back().missing_name = subject["name"].text();
    mention_namesake(evidence, "serviceaccounts", space, subject["name"].text(), out.causes.back());
  }
  out.state = out.causes.empty() ? "is in effect" : "names something that does not exist";
}

using Rules = void (*)(Evidence&, const Part&, ObjectDiagnosis&);

Rules rules_for(const std::string& plural) {
  static const std::map<std::string, Rules> kRules = {{"services", diagnose_service},
                                                      {"ingresses", diagnose_ingress},
                                                      {"persistentvolumeclaims", diagnose_claim},
                                                      {"nodes", diagnose_node},
                                                      {"horizontalpodautoscalers", diagnose_autoscaler},
                                                      {"poddisruptionbudgets", diagnose_selection},
                                                      {"networkpolicies", diagnose_selection},
                                                      {"rolebindings", diagnose_binding},
                                                      {"clusterrolebindings", diagnose_binding}};
  if (is_workload_resource(plural)) return diagnose_workload;
  return kRules.contains(plural) ? kRules.at(plural) : nullptr;
}

// Why any cluster would refuse a custom resource, whatever its CRD says. A ConfigMap has the same rules for metadata.
std::optional<Status> metadata_refusal(const Part& manifest) {
  const api::Schema& schema = api::Schema::newest();
  const api::KindInfo& kind = *schema.find_kind("", "v1", "ConfigMap");
  auto decoded = api::decode_document(schema, kind, {{"metadata", *manifest["metadata"]}});
  if (!decoded)
    return Status{400, "BadRequest", kubelet_sim::replace_all(decoded.error().message(), kind.kind, manifest.kind())};
  if (!decoded->warnings.empty())
    return Status{400, "BadRequest", "strict decoding error: " + decoded->warnings.front()};
  decoded->object["metadata"].emplace("namespace", "default");
  const apiserver::Strategy strategy;
  apiserver::FieldErrors errors;
  apiserver::check_metadata({kind, kind, strategy, decoded->object}, api::check_dns1123_subdomain, errors);
  if (errors.empty()) return std::nullopt;
  return api::invalid(manifest.kind(), manifest.name(), std::move(errors));
}

// Without a state if there is nothing to say.
ObjectDiagnosis examine(Evidence& evidence, const Patient& patient, MoreRules more_rules = nullptr) {
  const Part manifest(patient.manifest);
  ObjectDiagnosis out{manifest.kind(), manifest.space(), manifest.name()};
  out.place = manifest["kind"];
  const auto target = target_of(patient.manifest);
  const std::string& version = manifest["apiVersion"].text();
  const bool is_custom = api::is_custom_group(api::group_of(version));
  const auto* namesake = is_custom && patient.refusal ? find_served_kind(out.kind) : nullptr;
  const bool is_misspelled =
      namesake != nullptr && (version.contains(".k8s.") || version.contains(".kubernetes.io/") ||
                              !did_you_mean(version, std::vector{namesake->api_version()}).empty());
  const bool is_unserved = patient.refusal && patient.refusal->code() == 404 && patient.refusal->kind().empty();
  const auto add_more = [&](const Part& object) {
    if (more_rules != nullptr && (evidence.is_thorough() || !out.is_ready())) more_rules(evidence, object, out);
  };
  const bool lacks_definition = is_custom && !is_misspelled && is_unserved;
  const auto refusal = lacks_definition ? metadata_refusal(manifest) : patient.refusal;
  if (is_custom && !is_misspelled && !refusal) {
    out.state = "is not checked";
    out.causes = {as_warning({Rule::kNotChecked,
                              patient.refusal ? "the cluster has no CRD for it in " + version
                                              : "kubeloop stores custom resources, but does not check their readiness",
                              ""})};
    if (const auto secret = declared_secret(patient.manifest))
      out.state += fmt::format("; its Secret {} is assumed to appear", secret->name);
    add_route_warnings(evidence, manifest, out);
    add_more(manifest);
  } else if (refusal) {
    out.state = "was rejected by the API server";
    out.causes = {refusal_cause(evidence, manifest, *refusal)};
    if (lacks_definition && refusal->causes().empty()) out.causes.front().fields = {manifest["metadata"]};
    add_more(manifest);
  } else if (const std::string plural(target ? target->resource.plural : ""); rules_for(plural) != nullptr) {
    const Part object = evidence.find(plural, target->namespace_, out.name);
    if (object["metadata"]["deletionTimestamp"] && object["metadata"]["finalizers"]) {
      out.state = "is Terminating";
      out.causes = {{Rule::kUnfinished,
                     "it waits for the finalizers " + object["metadata"]["finalizers"].shown(),
                     "wait for their controllers; a PVC waits for the pods that use it",
                     {object["metadata"]["finalizers"]}}};
    } else if (object) {
      rules_for(plural)(evidence, object, out);
      add_object_warnings(evidence, object, out);
      add_more(object);
    } else if (!patient.may_be_gone) {
      out.state = "no longer exists";
      out.causes = {missing_object(evidence, "nodes", manifest["spec"]["nodeName"])
                        .value_or(RootCause{Rule::kMissingObject,
                                            "something has deleted it; the timeline shows why",
                                            "",
                                            {manifest["metadata"]}})};
    }
  }
  return out;
}

}  // namespace
}  // namespace diagnosis

bool can_diagnose(const std::string& plural) {
  return diagnosis::rules_for(plural) != nullptr;
}

awaitable<Result<Diagnosis>> diagnose(client::ApiClient& client, const std::vector<Patient>& patients, WallTime now,
                                      bool is_thorough, MoreRules more_rules) {
  std::vector<diagnosis::Part> manifests;
  std::vector<diagnosis::Part> inert;
  for (const Patient& patient : patients) {
    manifests.emplace_back(patient.manifest);
    if (patient.refusal || !target_of(patient.manifest)) inert.emplace_back(patient.manifest);
  }
  diagnosis::Evidence evidence(now, std::move(manifests), std::move(inert), is_thorough);
  Diagnosis found;
  for (const Patient& patient : patients) {
    ObjectDiagnosis one = diagnosis::examine(evidence, patient, more_rules);
    while (!evidence.is_complete()) {
      const auto fetched = co_await evidence.fetch(client);
      if (!fetched) co_return failure(fetched.error());
      one = diagnosis::examine(evidence, patient, more_rules);
    }
    if (!one.state.empty()) found.objects.push_back(std::move(one));
  }
  co_return found;
}

Diagnosis diagnose_stored(const ListStored& list_stored, const StoredDecisions& decisions,
                          const std::vector<Patient>& patients, WallTime now) {
  diagnosis::Evidence evidence(now, {}, {}, false);
  Diagnosis found;
  for (const Patient& patient : patients) {
    ObjectDiagnosis one = diagnosis::examine(evidence, patient);
    while (!evidence.is_complete()) {
      evidence.fill(list_stored, decisions);
      one = diagnosis::examine(evidence, patient);
    }
    if (!one.state.empty()) found.objects.push_back(std::move(one));
  }
  return found;
}

Duration reaction_time(const nlohmann::json& manifest) {
  constexpr std::int64_t kLongest = 3600, kUsualPeriod = 10, kUsualThreshold = 3;
  const auto bounded = [&](const diagnosis::Part& value, std::int64_t usual) {
    return std::clamp<std::int64_t>(value.number(usual), 0, kLongest);
  };
  const diagnosis::Part root(manifest);
  std::int64_t seconds = bounded(root["spec"]["minReadySeconds"], 0);
  for (const auto& container : container_parts(template_of(root)["spec"])) {
    for (const std::string kind : {"startupProbe", "livenessProbe", "readinessProbe"}) {
      const auto probe = container[kind];
      const auto tries = kind != "readinessProbe" ? bounded(probe["failureThreshold"], kUsualThreshold) + 1 : 1;
      if (probe)
        seconds = std::max(
            seconds, bounded(probe["initialDelaySeconds"], 0) + tries * bounded(probe["periodSeconds"], kUsualPeriod));
    }
  }
  return std::chrono::seconds(std::min(seconds, kLongest));
}

}  // namespace kubeloop::simulator
