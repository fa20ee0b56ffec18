// Lint pass for what steps and checks expect of objects: reports unknown kinds, fields and conditions, and steps that a
// kind does not support.
#include "scenario-runner/lint/lint_passes.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "libs/api/rollout_status.hpp"
#include "scenario-runner/language/did_you_mean.hpp"
#include "scenario-runner/language/expression.hpp"
#include "scenario-runner/language/fields.hpp"
#include "scenario-runner/lint/custom_schemas.hpp"
#include "scenario-runner/lint/schema_walk.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

bool has_conditions(const api::Type& type) {
  const auto* status = type.find("status");
  if (!status) return type.other_fields != nullptr;
  if (!status->type) return status->scalar == api::Scalar::kRaw;
  return status->type->find("conditions") || status->type->other_fields;
}

// {"spec": {"replicas": null}} for self.spec.replicas, as far as the names are those of fields of structs.
json pattern_of_fields(const api::Type* type, const std::vector<std::string>& names) {
  json pattern;
  json* inner = &pattern;
  for (const auto& name : names) {
    if (!type) break;
    inner = &(*inner)[name];
    const api::Field* field = type->find(name);
    type = field && field->shape == api::Shape::kOne ? field->type : nullptr;
  }
  return pattern;
}

// The condition types of a kind, sorted: those that this control plane sets and those that Kubernetes defines. Empty
// when any type is possible.
const std::vector<std::string>& known_conditions(const std::string& kind) {
  static const std::map<std::string, std::vector<std::string>> kConditions = {
      {"Pod",
       {"ContainersReady", "DisruptionTarget", "Initialized", "PodReadyToStartContainers", "PodResizeInProgress",
        "PodResizePending", "PodScheduled", "Ready"}},
      {"Node", {"DiskPressure", "MemoryPressure", "NetworkUnavailable", "PIDPressure", "Ready"}},
      {"Deployment", {"Available", "Progressing", "ReplicaFailure"}},
      {"ReplicaSet", {"ReplicaFailure"}},
      {"ReplicationController", {"ReplicaFailure"}},
      {"Job", {"Complete", "Failed", "FailureTarget", "SuccessCriteriaMet", "Suspended"}},
      {"CustomResourceDefinition",
       {"Established", "KubernetesAPIApprovalPolicyConformant", "NamesAccepted", "NonStructuralSchema", "Terminating"}},
      {"PodDisruptionBudget", {"DisruptionAllowed"}},
      {"Namespace",
       {"NamespaceContentRemaining", "NamespaceDeletionContentFailure", "NamespaceDeletionDiscoveryFailure",
        "NamespaceDeletionGroupVersionParsingFailure", "NamespaceFinalizersRemaining"}}};
  static const std::vector<std::string> kAny;
  auto found = kConditions.find(kind);
  return found == kConditions.end() ? kAny : found->second;
}

// Condition types that the author defines: readiness gates, and conditions set by manifests or patches.
void collect_custom_conditions(const json& value, std::set<std::string>& found) {
  if (value.is_object()) {
    for (const char* key : {"conditionType", "type"}) {
      auto it = value.find(key);
      if (it != value.end() && it->is_string()) found.insert(it->get<std::string>());
    }
  }
  if (!value.is_structured()) return;
  for (const auto& inner : value) collect_custom_conditions(inner, found);
}

class ExpectationLint {
 public:
  explicit ExpectationLint(Source& source) : source_(source) {
    visit(source.document.value, "", [this](const std::string& pointer, const json& value) {
      bool is_manifest = value.is_object() && value.contains("apiVersion") && !pointer.empty();
      if (is_manifest || pointer.ends_with("/patch")) collect_custom_conditions(value, custom_conditions_);
      return !is_manifest;
    });
  }

  void check(const std::string& pointer, const json& value) {
    for (const char* key : {"object", "objects", "regarding"}) {
      auto it = value.find(key);
      if (it == value.end() || !it->is_string()) continue;
      check_named_object(pointer, std::string(key), it->get<std::string>(), value);
    }
  }

 private:
  void check_named_object(const std::string& pointer, const std::string& key, const std::string& text,
                          const json& value) {
    ObjectPath path;
    path.kind = text;
    if (key != "objects") {
      auto parsed = parse_object_path(text);
      if (!parsed) return;  // already reported by the parser
      path = *parsed;
    }
    std::string at = pointer + "/" + key;
    source_.bind_kind(path, pointer);
    const auto* kind = find_served_kind(path);
    if (!kind && source_.may_name_kind(path.kind)) return;
    if (!kind) return report_kind(at, path);
    if (!path.custom) kind = in_own_release(at, *kind);
    if (!kind) return;
    if (path.custom && !source_.definitions.is_schema_known(*path.custom, source_.step_at(pointer))) return;
    const api::Type* type = path.custom ? &schemas_.type_of(path.custom) : kind->type;
    if (!kind->is_namespaced && !path.namespace_.empty()) {
      source_.fail("KL210", at, "a " + kind->kind + " is cluster-scoped", path.kind + "/" + path.name);
    }
    auto condition = value.find("condition");
    if (condition != value.end() && condition->is_string())
      check_condition(pointer + "/condition", *kind, type, condition->get<std::string>());
    if (type) {
      check_document(pointer, "matches", Document::kPattern, kind->kind, *type, value);
      if (!path.custom || !is_refused(pointer))
        check_document(pointer, "with", Document::kPatch, kind->kind, *type, value);
      check_expression(pointer + "/expr", kind->kind, *type, value);
    }
    bool is_scaled = pointer.ends_with("/scale");
    bool can_scale = std::ranges::any_of(kind->subresources, [](const auto& sub) { return sub.name == "scale"; });
    if (is_scaled && !can_scale) source_.fail("KL218", at, "a " + kind->kind + " cannot be scaled");
    if (pointer.ends_with("/undo") && (kind->group != "apps" || !api::has_rollouts(kind->kind)))
      source_.fail("KL218", at, "a " + kind->kind + " has no rollout to undo");
  }

  // Reports a kind that the scenario's release lacks, and returns null then.
  const api::KindInfo* in_own_release(const std::string& pointer, const api::KindInfo& kind) {
    const auto* own = schema_of(source_).find_kind(kind.group, kind.version, kind.kind);
    if (!own) report_kind_of_other_release(source_, pointer, kind.api_version(), kind.kind);
    return own;
  }

  void report_kind(const std::string& pointer, const ObjectPath& path) {
    std::string suggestion = suggest_kind(path.kind, source_.definitions);
    ObjectPath better = path;
    better.kind = suggestion;
    if (!suggestion.empty() && !path.name.empty()) suggestion = better.text();
    source_.bind_kind(better, pointer);
    const auto* kind = find_served_kind(better);
    if (path.name.empty() && kind) suggestion = better.kind.contains('.') ? kind->full_name : kind->plural;
    if (suggestion.empty() && source_.definitions.is_open)
      suggestion = "write PLURAL.GROUP for a custom resource whose CRD this file does not apply";
    source_.fail("KL202", pointer, "there is no kind \"" + path.kind + "\"", suggestion);
  }

  void check_condition(const std::string& pointer, const api::KindInfo& kind, const api::Type* fields,
                       const std::string& text) {
    auto equals = text.find('=');
    std::string type = text.substr(0, equals);
    std::string status = equals == std::string::npos ? "True" : text.substr(equals + 1);
    if (!fields || !has_conditions(*fields)) {
      return source_.fail("KL209", pointer, "a " + kind.kind + " has no conditions", "use \"matches\" instead");
    }
    const auto& known = known_conditions(kind.type ? kind.kind : "");
    bool is_known = known.empty() || std::ranges::find(known, type) != known.end() || custom_conditions_.contains(type);
    if (!is_known) {
      std::string suggestion = did_you_mean(type, known);
      if (!suggestion.empty() && equals != std::string::npos) suggestion += "=" + status;
      if (suggestion.empty()) suggestion = fmt::format("its conditions are {}", fmt::join(known, ", "));
      return source_.fail("KL209", pointer, "a " + kind.kind + " never has a condition \"" + type + "\"", suggestion);
    }
    static const std::vector<std::string> kStatus = {"True", "False", "Unknown"};
    if (std::ranges::find(kStatus, status) != kStatus.end()) return;
    std::string suggestion = did_you_mean(status, kStatus);
    source_.fail("KL209", pointer, "a condition is True, False or Unknown, never \"" + status + "\"",
                 suggestion.empty() ? "" : type + "=" + suggestion);
  }

  void check_document(const std::string& pointer, const std::string& key, Document document, const std::string& kind,
                      const api::Type& type, const json& value) {
    auto it = value.find(key);
    if (it == value.end() || !it->is_object()) return;
    SchemaWalk(source_, document, kind).check(pointer + "/" + key, type, *it);
  }

  // The fields that the expression selects must be fields of the kind.
  void check_expression(const std::string& pointer, const std::string& kind, const api::Type& type, const json& value) {
    auto it = value.find("expr");
    if (it == value.end() || !it->is_string() || source_.has_error_at(pointer)) return;
    const auto expression =
        CheckExpression::compile(it->get<std::string>(), CheckExpression::Subject::kOneObject, false);
    if (!expression) return;
    for (const auto& names : (*expression)->fields())
      SchemaWalk(source_, Document::kPattern, kind).check(pointer, type, pattern_of_fields(&type, names));
  }

  // Whether the step with this value must be refused: its patch may be wrong then.
  bool is_refused(const std::string& pointer) const {
    return source_.document.value.contains(json::json_pointer(pointer).parent_pointer() / "refused");
  }

  Source& source_;
  std::set<std::string> custom_conditions_;
  CustomSchemas schemas_;
};

}  // namespace

void check_expectations(Source& source) {
  ExpectationLint checker(source);
  visit(source.document.value, "", [&checker](const std::string& pointer, const json& value) {
    bool is_manifest = value.is_object() && value.contains("apiVersion") && !pointer.empty();
    if (value.is_object() && !is_manifest) checker.check(pointer, value);
    return !is_manifest;
  });
}

}  // namespace kubeloop::simulator
