// Makes root causes of the decisions that components have recorded. Declared in causes.hpp.
#include <array>

#include "clusters/flow/flow_text.hpp"
#include "clusters/flow/reason_words.hpp"
#include "clusters/flow/stated_decisions.hpp"
#include "clusters/spec/object_reference.hpp"
#include "scenario-runner/diagnosis/causes.hpp"
#include "scenario-runner/language/source.hpp"

namespace kubeloop::simulator::diagnosis {
namespace {

struct Advice {
  std::string_view rules;  // of reasons
  Rule finding;
  const char* remedy;
};
// The first row that has a decision counts. Other waits end by themselves.
constexpr auto kAdvice = std::to_array<Advice>({
    {"waits-paused", Rule::kUnfinished, "kubectl rollout resume"},
    {"job-without-pods", Rule::kUnfinished, "raise that number"},
    {"job-managed-elsewhere", Rule::kUnfinished, "remove the field, or run that controller"},
    {"never-due", Rule::kUnfinished, "correct it, unless its Jobs are started by hand"},
    {"waits-min-ready", Rule::kUnfinished, "wait"},
    {"readiness-gate", Rule::kUnfinished, "remove the gate, or run the controller that sets its condition"},
    {"daemon-leaves-out waits-daemon-nodes", Rule::kUnschedulable, "correct the pod template, or label a node"},
    {"driver-and-selector driver-and-source driver-and-sharing", Rule::kUnboundPvc,
     "request only what the StorageClass offers"},
    {"foreign-provisioner", Rule::kUnboundPvc, "check its name; kubeloop simulates only the usual provisioners"},
    {"no-such-class empty-class no-default-class no-provisioner", Rule::kUnboundPvc,
     "add a PV, or name a StorageClass with a provisioner"},
    {"named-volume-unfit volume-lost", Rule::kUnboundPvc, "make the two match"},
    {"waits-provisioner new-volume-instead", Rule::kUnboundPvc, "wait, and check that the provisioner runs"},
});

}  // namespace

std::vector<FaultyField> deciding_fields(Evidence& evidence, const nlohmann::json& reason, const Part& subject,
                                         const Part& written) {
  std::vector<Part> own, others;
  for (const auto& field : fields_of_reason(reason, "")) {
    const ObjectParts owner = object_parts(Part(field)["object"].text());
    const std::string pointer = pointer_of_field(Part(field)["path"].text());
    const auto resource = find_resource(owner.resource);
    if (owner.resource.empty() || (resource && resource->kind == subject.kind() && owner.name == subject.name())) {
      const bool is_in_spec = pointer.starts_with("/spec/");
      own.push_back(is_in_spec ? written.below(text_after(pointer, "/spec", "")) : subject.below(pointer));
    } else if (resource && owner.resource != "nodes" && owner.resource != "pods") {
      if (const Part other = evidence.find(owner.resource, owner.namespace_, owner.name))
        others.push_back(other.below(pointer));
    }
  }
  // A default is nowhere in a manifest.
  std::ranges::stable_partition(own, [](const Part& field) { return static_cast<bool>(field); });
  std::vector<FaultyField> fields(own.begin(), own.end());
  fields.insert(fields.end(), others.begin(), others.end());
  return fields;
}

Finding decided_cause(Evidence& evidence, const Part& subject, const Part& written) {
  auto reasons = evidence.reasons(subject, "leaves");
  const std::size_t leaving = reasons.size();
  std::ranges::move(evidence.reasons(subject, "waits"), std::back_inserter(reasons));
  for (const Advice& advice : kAdvice) {
    const auto rules = split(advice.rules, ' ');
    for (std::size_t i = 0; i < reasons.size(); ++i) {
      if (std::ranges::count(rules, Part(reasons[i])["rule"].text()) == 0) continue;
      const DecisionWords words = decision_in_words(i < leaving ? "leaves" : "waits", reasons[i], "it", "it");
      const char* actor = subject.kind() == "Pod" ? "kubelet" : "controller";
      return RootCause{advice.finding,
                       fmt::format("its {} {}{}{}", actor, words.predicate, words.because.empty() ? "" : ", because ",
                                   words.because),
                       advice.remedy, deciding_fields(evidence, reasons[i], subject, written)};
    }
  }
  return std::nullopt;
}

}  // namespace kubeloop::simulator::diagnosis
