// Checks the ConfigMaps, Secrets and PVCs that a pod names. Declared in causes.hpp.
#include "clusters/flow/reason_words.hpp"
#include "scenario-runner/diagnosis/causes.hpp"

namespace kubeloop::simulator::diagnosis {
namespace {

Finding data_cause(Evidence& evidence, const std::string& plural, const Part& reference) {
  if (!reference || *reference["optional"] == true) return std::nullopt;
  const Part name = reference[reference["secretName"] ? "secretName" : "name"];
  if (auto missing = missing_object(evidence, plural, name)) return missing;
  const auto causes = missing_keys(reference, evidence.find(plural, name.space(), name.text()));
  return causes.empty() ? Finding() : causes.front();
}

Finding either_data_cause(Evidence& evidence, const Part& holder, const std::string& suffix) {
  auto cause = data_cause(evidence, "configmaps", holder["configMap" + suffix]);
  return cause ? cause : data_cause(evidence, "secrets", holder["secret" + suffix]);
}

// The volume binder's verdict on the PV that comes closest. It names only one obstacle, which may hide another class.
Finding passed_over_cause(Evidence& evidence, const Part& claim, const Part& spec, const nlohmann::json& reason) {
  Finding best;
  for (const Part& group : Part(reason)["candidates"].items()) {
    const Part verdict = group["verdict"];
    const Part volume = evidence.find("persistentvolumes", "", text_after(group["objects"]["0"].text(), "/", ""));
    const bool is_of_class = volume["spec"]["storageClassName"].text() == claim["spec"]["storageClassName"].text();
    if (!volume || (!is_of_class && (best || verdict["what"].text() != "storageClassName"))) continue;
    const bool is_taken = static_cast<bool>(volume["spec"]["claimRef"]);
    best = {Rule::kUnboundPvc, fmt::format("the PV {} does not fit: {}", volume.name(), reason_in_words(*verdict)),
            is_taken ? "add a PV for each PVC" : "make the two match"};
    const nlohmann::json own = {{"candidates", {*group}}};
    best->fields = deciding_fields(evidence, own, claim, spec);
    if (is_taken || best->fields.empty()) best->fields = {spec["storageClassName"]};
    if (is_of_class && !is_taken) break;
  }
  return best;
}

}  // namespace

std::vector<std::string> data_keys(const Part& source) {
  std::vector<std::string> keys;
  for (const char* data : {"data", "binaryData", "stringData"}) {
    for (const Part& entry : source[data].items()) keys.push_back(entry.key());
  }
  return keys;
}

std::vector<RootCause> missing_keys(const Part& reference, const Part& source) {
  const auto keys = data_keys(source);
  auto uses = reference["items"].items();
  uses.push_back(reference);
  std::vector<RootCause> causes;
  for (const Part& use : uses) {
    const Part key = use["key"];
    if (!key || std::ranges::count(keys, key.shown()) > 0) continue;
    causes.push_back({Rule::kMissingKey,
                      fmt::format("the {} {} has no key {}", source.kind(), source.name(), key.shown()),
                      choice_remedy(key.shown(), keys, "add that key"),
                      {key, source["data"]}});
  }
  return causes;
}

Finding environment_cause(Evidence& evidence, const Part& container) {
  for (const Part& source : container["envFrom"].items()) {
    if (auto cause = either_data_cause(evidence, source, "Ref")) return cause;
  }
  for (const Part& variable : container["env"].items()) {
    if (auto cause = either_data_cause(evidence, variable["valueFrom"], "KeyRef")) return cause;
  }
  return std::nullopt;
}

Finding volume_cause(const PodCase& at) {
  const auto of_claim = [&](const std::string& name, const Part& written) -> Finding {
    const Part claim = at.evidence.find("persistentvolumeclaims", at.pod.space(), name);
    auto cause = claim ? claim_cause(at.evidence, claim, written ? written : claim["spec"]) : std::nullopt;
    if (!cause) return cause;
    return reached_by(fmt::format("its PVC {} is {}", name, claim["status"]["phase"].text()), *cause);
  };
  const auto is_mounted = [&](const Part& volume) {
    for (const char* list : {"initContainers", "containers"}) {
      for (const Part& container : at.pod["spec"][list].items()) {
        if (container["volumeMounts"].find("name", volume["name"].text())) return true;
      }
    }
    return false;
  };
  for (const Part& model : at.spec.object()["spec"]["volumeClaimTemplates"].items()) {
    if (auto cause = of_claim(model["metadata"]["name"].text() + "-" + at.pod.name(), model["spec"])) return cause;
  }
  for (const Part& volume : at.spec["volumes"].items()) {
    const Part name = volume["persistentVolumeClaim"]["claimName"];
    // A volumeClaimTemplate replaces the volume of its name.
    if (*at.pod["spec"]["volumes"].find("name", volume["name"].text())["persistentVolumeClaim"]["claimName"] != *name)
      continue;
    Finding cause = missing_object(at.evidence, "persistentvolumeclaims", name);
    if (!cause && name) cause = of_claim(name.text(), Part());
    if (volume["ephemeral"])
      cause = of_claim(at.pod.name() + "-" + volume["name"].text(), volume["ephemeral"]["volumeClaimTemplate"]["spec"]);
    auto sources = volume["projected"]["sources"].items();
    sources.push_back(volume);
    for (const Part& source : sources) {
      if (!cause && at.pod["spec"]["nodeName"] && is_mounted(volume))
        cause = either_data_cause(at.evidence, source, "");
    }
    if (cause) return cause;
  }
  return std::nullopt;
}

Finding claim_cause(Evidence& evidence, const Part& claim, const Part& spec) {
  if (claim["status"]["phase"].text() == "Bound") return std::nullopt;
  if (auto missing = missing_object(evidence, "persistentvolumes", spec["volumeName"])) return missing;
  auto cause = decided_cause(evidence, claim, spec);
  const auto waits_for_pod = [](const auto& reason) { return Part(reason)["rule"].text() == "first-consumer"; };
  if (!cause && std::ranges::any_of(evidence.reasons(claim, "waits"), waits_for_pod)) return std::nullopt;
  if (!cause) cause = {Rule::kUnboundPvc, "no volume is bound to it yet", "wait, and check that its controller runs"};
  for (const auto& reason : evidence.reasons(claim, "leaves")) {
    if (Part(reason)["rule"].text() == "new-volume-instead") continue;
    if (auto unfit = passed_over_cause(evidence, claim, spec, reason)) return unfit;
  }
  if (auto missing = missing_object(evidence, "storageclasses", spec["storageClassName"])) return missing;
  const FaultyField class_ = spec["storageClassName"];
  const auto is_class = [&](const FaultyField& field) { return field.pointer == class_.pointer; };
  if (std::ranges::none_of(cause->fields, is_class)) cause->fields.push_back(class_);
  return cause;
}

}  // namespace kubeloop::simulator::diagnosis
