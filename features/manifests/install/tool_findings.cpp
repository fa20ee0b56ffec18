// The messages of Helm that these findings quote are those of Helm 3.19 and 4.2.
#include "features/manifests/install/tool_findings.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

#include "clusters/spec/object_reference.hpp"
#include "features/manifests/install/argo_plan.hpp"
#include "features/toolbox/helm/hooks.hpp"
#include "libs/api/apply/slot.hpp"
#include "libs/api/codec/json_member.hpp"
#include "scenario-runner/diagnosis/causes.hpp"
#include "scenario-runner/language/scenario.hpp"
#include "scenario-runner/language/source.hpp"
#include "scenario-runner/lint/lint_passes.hpp"

namespace kubeloop::simulator {
namespace {

using diagnosis::Part;
using nlohmann::json;
using ToolRole = ToolFinding::Role;

std::string_view tool_name_of(StepObject object) {
  return name_of_tool(object.tool().value_or(DeployTool::kHelm4));
}

// The object's namespace is the one that the diagnosis has for it.
FaultyField deployed_field(StepObject object, std::string pointer) {
  const auto target = target_of(object.manifest());
  return {object.kind(), target ? target->namespace_ : Part(object.manifest()).space(), object.name(),
          std::move(pointer)};
}

ToolFinding tool_finding(ToolRole role, StepObject object, std::string pointer, RootCause cause) {
  cause.fields = {deployed_field(object, std::move(pointer))};
  return {role, deployed_field(object, "/kind"), std::move(cause)};
}

struct RepeatedEntry {
  std::string pointer;
  std::string words;  // `env has two entries with the name "MODE"`
};

void add_repeated_entries(const api::Slot& slot, const Part& value, std::vector<RepeatedEntry>& found) {
  if (!slot.has_parts(*value)) return;
  std::set<std::string> seen;
  for (const Part& item : value.items()) {
    add_repeated_entries(slot.inside(item.key()), item, found);
    if (!slot.is_list() || seen.insert(slot.step_of(*item)).second) continue;
    std::vector<std::string> keys;
    for (const auto& key : slot.field->list_map_keys) {
      if (item[std::string(key)]) keys.push_back(fmt::format("the {} {}", key, (*item[std::string(key)]).dump()));
    }
    if (keys.empty()) keys.emplace_back("the same value");
    found.push_back(
        {FaultyField(item).pointer, fmt::format("{} has two entries with {}", value.key(), fmt::join(keys, " and "))});
  }
}

// The items of a list that server-side apply cannot tell apart. Only for built-in kinds.
std::vector<RepeatedEntry> repeated_entries_of(const json& manifest) {
  std::vector<RepeatedEntry> found;
  const auto target = target_of(manifest);
  if (!target) return found;
  const api::Resource& resource = target->resource;
  if (const auto* kind = api::Schema::newest().find_kind(resource.group, resource.version, resource.kind))
    add_repeated_entries(api::Slot::of(*kind->type), Part(manifest), found);
  return found;
}

// "" if the tool can create the object.
std::string why_name_fails(StepObject object) {
  const DeployTool tool = *object.tool();
  const bool is_hook = object.is_in_release() && object.is_helm_hook();
  if (!object.has_generated_name()) {
    const bool has_both = static_cast<bool>(Part(object.manifest())["metadata"]["generateName"]);
    return has_both && tool == DeployTool::kHelm4 && !is_hook ? "name and generateName cannot both be set" : "";
  }
  if (tool == DeployTool::kKubectl) return "";  // the user may mean `kubectl create`
  if (tool == DeployTool::kArgoCd && is_argo_hook(object.manifest())) return "";
  if (tool == DeployTool::kHelm3 && is_hook &&
      !kubelet_sim::helm::Hook::of(object.manifest()).is_deleted_at("before-hook-creation"))
    return "";
  return "resource name may not be empty";
}

// How the tool gets past a field that cannot be updated; "" if it has no way, or one that loses data.
std::string way_to_recreate(StepObject object) {
  if (object.kind().starts_with("PersistentVolume") || install_phase(object.manifest()) == 0) return "";
  if (object.tool() == DeployTool::kArgoCd)
    return "Argo CD creates it again in each sync if it has the annotation argocd.argoproj.io/sync-options: "
           "Force=true,Replace=true";
  if (object.tool() == DeployTool::kFlux && !object.is_in_release())
    return "Flux creates it again if it has the annotation kustomize.toolkit.fluxcd.io/force: enabled";
  if (!object.is_in_release() || object.kind() != "Job") return "";
  if (object.is_helm_hook())
    return fmt::format("{} does that for a hook with the delete policy before-hook-creation", tool_name_of(object));
  std::string way = fmt::format("{} creates a new Job if it is a hook, or has {{{{ .Release.Revision }}}} in its name",
                                tool_name_of(object));
  if (object.name().ends_with('1')) way += " (which is always 1 in the output of `helm template`)";
  return way;
}

// The CRD in crds/ that an upgrade has not applied, although it has changed.
std::optional<StepObject> skipped_crd_of(StepObject object, const json& installed_crd) {
  const auto crd = crd_of(object);
  if (!crd || !crd->is_in_release() || crd->crds_file().empty()) return std::nullopt;
  return api::member_of(installed_crd, "spec") == api::member_of(crd->manifest(), "spec") ? std::nullopt : crd;
}

RootCause skipped_crd_cause(StepObject crd, const std::string& symptom) {
  return {FindingRule::kDeployTool,
          fmt::format("{}; {} installs crds/ only once, so the upgrade does not apply the CRD {}", symptom,
                      tool_name_of(crd), crd.name()),
          crd.tool() == DeployTool::kFlux
              ? "set spec.upgrade.crds of the HelmRelease to CreateReplace"
              : fmt::format("before the upgrade, apply {} with `kubectl apply --server-side --force-conflicts`",
                            crd.crds_file())};
}

// The API server has filled in rollingUpdate for the earlier version. No tool owns it, so none removes it.
std::optional<ToolFinding> leftover_strategy_finding(StepObject object, const ApplyMethod& method,
                                                     const Status& rejection) {
  for (const StatusCause& error : rejection.causes()) {
    const std::string pointer = pointer_of_field(error.field);
    if (!pointer.ends_with("/rollingUpdate") || Part(object.manifest()).below(pointer)) continue;
    const bool is_server_side = method.options.request == ApplyRequest::kServerSide;
    const std::string way = way_to_recreate(object);
    return tool_finding(
        ToolRole::kExplainsRejection, object, pointer.substr(0, pointer.rfind('/')) + "/type",
        {FindingRule::kDeployTool,
         fmt::format("{}; the API server has filled in that field for the earlier version, and the {} of {} leaves it",
                     rejection.message(), is_server_side ? "server-side apply" : "patch", tool_name_of(object)),
         fmt::format("first deploy a version that sets {} to its present value, and then this one{}{}", error.field,
                     before_any("; or: ", way), way)});
  }
  return std::nullopt;
}

std::optional<ToolFinding> conflict_finding(StepObject object, const Status& rejection) {
  const auto conflict = std::ranges::find(rejection.causes(), "FieldManagerConflict", &StatusCause::reason);
  if (conflict == rejection.causes().end()) return std::nullopt;
  const std::string field = conflict->field.substr(1, conflict->field.find('[') - 1);
  return tool_finding(ToolRole::kExplainsRejection, object, pointer_of_field(field),
                      {FindingRule::kDeployTool,
                       fmt::format("the server-side apply of {} does not take a field from another manager: {}",
                                   tool_name_of(object), rejection.message()),
                       fmt::format("leave out {}; if you deploy with --force-conflicts, say so with --deployed-by "
                                   "{},force-conflicts",
                                   field, object.step->deployer->text())});
}

std::optional<ToolFinding> late_namespace_finding(StepObject object, const Status& rejection) {
  if (rejection.code() != 404 || rejection.kind() != "namespaces" || !object.is_helm_hook()) return std::nullopt;
  const auto is_missing = [&](StepObject other) {
    return other.kind() == "Namespace" && other.name() == rejection.name();
  };
  if (std::ranges::none_of(objects_of(*object.step), is_missing)) return std::nullopt;
  return tool_finding(ToolRole::kExplainsRejection, object, "/metadata/namespace",
                      {FindingRule::kDeployTool,
                       fmt::format("{}; {} creates that Namespace only after this hook", rejection.message(),
                                   tool_name_of(object)),
                       "create the namespace outside the chart, or run the hook after the installation"});
}

}  // namespace

void add_tool_findings(Diagnosis& found, const ToolFindings& findings) {
  std::set<std::string> explained;
  for (const auto& [role, place, cause] : findings) {
    auto object = std::ranges::find_if(found.objects, [&](const ObjectDiagnosis& one) {
      return std::tie(one.kind, one.namespace_, one.name) == std::tie(place.kind, place.namespace_, place.name);
    });
    // A later kubectl command may have repaired it.
    if (role != ToolRole::kStandsAlone && (object == found.objects.end() || object->is_ready())) continue;
    if (object == found.objects.end())
      object = found.objects.insert(object, {place.kind, place.namespace_, place.name, "is applied", {}});
    object->place = place;
    if (role == ToolRole::kExtendsRemedy) {
      for (RootCause& other : object->causes) {
        if (other.rule == cause.rule) other.remedy += "; " + cause.remedy;
      }
      continue;
    }
    if (role == ToolRole::kExplainsRejection && explained.insert(diagnosed_object_name(*object)).second)
      object->causes.clear();
    if (role == ToolRole::kStandsAlone && !cause.is_warning) {
      std::erase_if(object->causes, [](const RootCause& other) { return other.is_note(); });
      object->state = "cannot be deployed";
    }
    const auto is_same = [&](const RootCause& other) { return other.text == cause.text; };
    if (std::ranges::none_of(object->causes, is_same)) object->causes.push_back(cause);
  }
}

ToolFindings findings_of_applied(StepObject object, const ApplyMethod& method) {
  ToolFindings findings;
  if (!object.tool()) return findings;
  const std::string_view tool = tool_name_of(object);
  for (auto& [pointer, words] : repeated_entries_of(object.manifest())) {
    findings.push_back(tool_finding(
        ToolRole::kStandsAlone, object, std::move(pointer),
        diagnosis::as_warning(
            {FindingRule::kRepeatedEntry,
             fmt::format("{}; {} accepts that, but a server-side apply, as by Helm 4 or Flux, does not", words, tool),
             "remove one of them"})));
  }
  if (const std::string why = why_name_fails(object); !why.empty()) {
    findings.push_back(tool_finding(
        ToolRole::kStandsAlone, object, "/metadata/generateName",
        {FindingRule::kDeployTool, fmt::format("{} fails on generateName: {}", tool, why),
         object.is_in_release() ? "set only a name; with {{ .Release.Revision }} in it, each upgrade makes a new object"
                                : "set a name instead"}));
  }
  if (object.tool() == DeployTool::kArgoCd && method.options.request == ApplyRequest::kClientSide &&
      is_too_large_to_annotate(object.manifest())) {
    findings.push_back(
        tool_finding(ToolRole::kStandsAlone, object, "/kind",
                     {FindingRule::kDeployTool,
                      "Argo CD copies the manifest into an annotation, which may have at most 256 KiB: \"Too long\"",
                      "give it the annotation argocd.argoproj.io/sync-options: ServerSideApply=true"}));
  }
  return findings;
}

ToolFindings findings_of_rejected(StepObject object, const ApplyMethod& method, const Status& rejection,
                                  const json& installed_crd) {
  ToolFindings findings;
  if (!object.tool()) return findings;
  const std::string_view tool = tool_name_of(object);
  if (method.options.request == ApplyRequest::kServerSide && rejection.message().contains("duplicate entries")) {
    for (auto& [pointer, words] : repeated_entries_of(object.manifest())) {
      findings.push_back(
          tool_finding(ToolRole::kExplainsRejection, object, std::move(pointer),
                       {FindingRule::kRepeatedEntry,
                        fmt::format("{}, so the server-side apply of {} fails: duplicate entries for key", words, tool),
                        "remove one of them"}));
    }
    return findings;
  }
  if (const auto crd = skipped_crd_of(object, installed_crd); crd && rejection.code() != 404) {
    const std::string field = rejection.causes().empty() ? "spec" : rejection.causes().front().field;
    return {tool_finding(ToolRole::kExplainsRejection, object, pointer_of_field(field),
                         skipped_crd_cause(*crd, rejection.message()))};
  }
  if (rejection.reason() == "AlreadyExists") {
    const bool is_hook = object.is_helm_hook();
    return {tool_finding(ToolRole::kExplainsRejection, object, "/metadata/name",
                         {FindingRule::kDeployTool,
                          fmt::format("{}; {} only creates {}", rejection.message(), tool,
                                      is_hook ? "hooks, and has not deleted this one" : "objects in an installation"),
                          is_hook ? "add before-hook-creation to helm.sh/hook-delete-policy"
                                  : "the chart has this object twice: remove one, or rename it"})};
  }
  if (auto leftover = leftover_strategy_finding(object, method, rejection)) return {std::move(*leftover)};
  if (auto conflict = conflict_finding(object, rejection)) return {std::move(*conflict)};
  if (auto late = late_namespace_finding(object, rejection)) return {std::move(*late)};
  if (std::string way = way_to_recreate(object); !way.empty())
    return {tool_finding(ToolRole::kExtendsRemedy, object, "", {FindingRule::kImmutableField, "", std::move(way)})};
  return findings;
}

ToolFindings findings_of_dropped_fields(StepObject object, const std::string& message, const json& installed_crd) {
  constexpr std::string_view kMark = "unknown field \"";
  const auto crd = skipped_crd_of(object, installed_crd);
  ToolFindings findings;
  for (std::size_t at = message.find(kMark); at != std::string::npos; at = message.find(kMark, at + 1)) {
    const std::string field = diagnosis::text_after(std::string_view(message).substr(at), kMark, "\"");
    const std::string text = fmt::format("unknown field \"{}\": {} deploys the object without it", field,
                                         tool_name_of(object));
    RootCause cause{FindingRule::kUnknownField, text, "correct its name or its indentation, or remove it"};
    for (const auto& found : lint_manifest(object.manifest())) {
      if (found.pointer == pointer_of_field(field) && !found.suggestion.empty()) cause.remedy = suggestion_text(found);
    }
    if (crd) cause = skipped_crd_cause(*crd, fmt::format("the unknown field \"{}\" is dropped", field));
    findings.push_back(
        tool_finding(ToolRole::kStandsAlone, object, pointer_of_field(field), diagnosis::as_warning(cause)));
  }
  return findings;
}

std::optional<ToolFinding> finding_of_unknown_kind(StepObject object) {
  const StepObject crd = crd_of(object).value();
  const std::string version = Part(object.manifest())["apiVersion"].text();
  if (!Part(crd.manifest())["spec"]["versions"].find("name", version.substr(version.find('/') + 1)))
    return std::nullopt;
  const std::string symptom = fmt::format(R"(no matches for kind "{}" in version "{}")", object.kind(), version);
  if (!crd.crds_file().empty()) {
    return tool_finding(ToolRole::kStandsAlone, object, "/kind", skipped_crd_cause(crd, symptom));
  }
  return tool_finding(ToolRole::kStandsAlone, object, "/kind",
                      {FindingRule::kDeployTool,
                       fmt::format("{}; {} looks up the kind before it creates the CRD {} of the same chart", symptom,
                                   tool_name_of(object), crd.name()),
                       "move the CRD to crds/ or to a chart of its own, or make this object a post-install hook"});
}

ToolFinding finding_of_foreign_object(StepObject object) {
  return tool_finding(ToolRole::kStandsAlone, object, "/metadata/name",
                      {FindingRule::kDeployTool,
                       fmt::format("it exists, but as a hook or from crds/ it is no part of the release, so {} fails: "
                                   "invalid ownership metadata",
                                   tool_name_of(object)),
                       "upgrade once with `helm upgrade --take-ownership`"});
}

ToolFinding finding_of_deletion(StepObject object) {
  const std::string_view tool = tool_name_of(object);
  RootCause cause{FindingRule::kDeletedData, "", ""};
  if (object.kind() == "PersistentVolumeClaim") {
    cause.text = fmt::format("{} deletes this PVC to create it again, and its data may be lost", tool);
    cause.remedy = "give the changed PVC a new name, and do not force the update of this one";
  } else {
    const bool is_hook = object.is_in_release() && object.is_helm_hook();
    cause.text = fmt::format("{} deletes {}, and with it all objects {}; kubeloop has left them", tool,
                             is_hook ? "this hook in an upgrade" : "it, since the new version has dropped it",
                             object.kind() == "Namespace" ? "in it" : "of its kind");
    const char* keep = object.is_in_release()               ? "helm.sh/resource-policy: keep"
                       : object.tool() == DeployTool::kFlux ? "kustomize.toolkit.fluxcd.io/prune: disabled"
                                                            : "argocd.argoproj.io/sync-options: Prune=false";
    cause.remedy = is_hook ? "run this hook only for an installation"
                           : fmt::format("first deploy a version in which it has the annotation {}", keep);
  }
  return tool_finding(ToolRole::kStandsAlone, object, "/metadata/name", diagnosis::as_warning(std::move(cause)));
}

void blame_order(ObjectDiagnosis& diagnosed, StepObject object, const std::vector<StepObject>& later) {
  for (RootCause& cause : diagnosed.causes) {
    if (cause.rule != FindingRule::kMissingObject || cause.fields.empty() || !object.tool()) continue;
    const std::string name = Part(object.manifest()).below(cause.fields.front().pointer).text();
    const auto lacked = std::ranges::find_if(later, [&](StepObject other) {
      const bool is_used_by_pods = install_phase(other.manifest()) == 1 || other.kind() == "PersistentVolumeClaim";
      return is_used_by_pods && other.name() == name && cause.text.contains(other.kind());
    });
    if (lacked == later.end()) continue;
    cause.remedy = fmt::format("{} creates the {} {} only later: {}", tool_name_of(object), lacked->kind(), name,
                               object.tool() == DeployTool::kArgoCd
                                   ? "give it the same phase as this object, and an earlier sync wave"
                                   : "make it a hook with a lower helm.sh/hook-weight, or run this hook later");
  }
}

}  // namespace kubeloop::simulator
