// Words the entries for objects and checks that are left out, and finds the causes that may be due to them.
#include "features/manifests/check/left_out.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <utility>

#include "clusters/spec/cluster_view.hpp"
#include "features/manifests/install/install_plan.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/resource.hpp"
#include "libs/api/schema/custom_groups.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/diagnosis/workload_state.hpp"

namespace kubeloop::simulator {
namespace {

bool rests_on_made_up_value(const RenderedApplication& rendered, const ObjectDiagnosis& object,
                            const RootCause& cause) {
  if (cause.text.contains(kMadeUpValue)) return true;
  if (cause.rule == FindingRule::kMissingKey || cause.rule == FindingRule::kMissingSubPath) return false;
  if (cause.fields.empty()) return rendered.made_up.contains(object.kind + " " + object.name);
  return std::ranges::any_of(cause.fields, [&rendered](const FaultyField& field) {
    const auto found = rendered.made_up.find(field.kind + " " + field.name);
    return found != rendered.made_up.end() && std::ranges::any_of(found->second, [&field](const std::string& pointer) {
             return is_at_or_below(pointer, field.pointer);
           });
  });
}

using CauseTest = std::function<bool(const ObjectDiagnosis&, const RootCause&)>;

// Returns the objects that had such a cause as an error.
std::vector<const ObjectDiagnosis*> excuse_causes(Diagnosis& diagnosis, const std::string& why, const CauseTest& test) {
  std::vector<const ObjectDiagnosis*> excused;
  for (ObjectDiagnosis& object : diagnosis.objects) {
    for (RootCause& cause : std::exchange(object.causes, {})) {
      if (cause.is_note() || !test(object, cause)) {
        object.causes.push_back(std::move(cause));
        continue;
      }
      (cause.is_warning ? object.guesses : object.unchecked).push_back(why + ": " + cause.text);
      if (!cause.is_warning) excused.push_back(&object);
    }
  }
  return excused;
}

}  // namespace

std::optional<FileFinding> no_workload_finding(const Manifests& manifests) {
  const Manifest* custom = nullptr;
  for (const auto& manifest : manifests) {
    const nlohmann::json& object = manifest->document.value;
    if (!api::is_custom_group(api::group_of(api::text_at(object, "apiVersion")))) {
      if (is_workload_resource(to_lower(api::text_at(object, "kind")) + "s")) return std::nullopt;
    } else if (custom == nullptr) {
      custom = manifest.get();
    }
  }
  if (custom == nullptr) return std::nullopt;
  const nlohmann::json& object = custom->document.value;
  const SourceLine place = origin_of_field(*custom, "/kind").written;
  return FileFinding{FindingRule::kNoWorkload,
                     place.file,
                     place.line,
                     fmt::format("no workload ran, and no controller for the {} {} is simulated",
                                 api::text_at(object, "kind"), text_at(object, {"metadata", "name"})),
                     "check the manifests that it stands for, or ignore this rule",
                     true,
                     custom->helm_template};
}

std::vector<LeftOut> objects_left_out(const Manifests& manifests, const std::string& space, SeenWorkloads& seen) {
  std::vector<LeftOut> entries;
  for (const auto& manifest : manifests) {
    const nlohmann::json& object = manifest->document.value;
    const std::string written = text_at(object, {"metadata", "namespace"});
    const std::string name = diagnosed_object_name(
        {api::text_at(object, "kind"), written.empty() ? space : written, text_at(object, {"metadata", "name"})});
    const auto add = [&](const Manifest& origin, const char* cause, const std::string& text, const char* remedy) {
      const auto [file, line] = origin_of_field(origin, "/kind").written;
      entries.push_back({LeftOut::Stage::kNotRun, name, cause, "", text, remedy, file, line});
    };
    if (may_make_pods(object))
      add(*manifest, "not-simulated", "its controller, which makes pods, is not simulated", "accept it with --declare");
    if (!is_workload_resource(to_lower(api::text_at(object, "kind")) + "s") || name.ends_with(' ') ||
        at(object, {"metadata", "annotations", "helm.sh/hook"}) != nullptr)
      continue;
    const auto earlier = std::exchange(seen[name], manifest);
    if (earlier && earlier->document.value != object)
      add(*earlier, "replaced", "the one in " + origin_of_field(*manifest, "/kind").written.file + " replaces it",
          "check each by itself; for an update, use OLD --then NEW");
  }
  return entries;
}

std::vector<LeftOut> hooks_left_out(const ApplyStep& step) {
  std::vector<LeftOut> entries;
  InstalledCharts none;
  for (const InstallAction& action : plan_installation(step, none)) {
    if (action.kind != InstallAction::Kind::kValidate || !is_workload_resource(to_lower(action.object.kind()) + "s"))
      continue;
    // A test deploys nothing, and the hooks of an upgrade run with --then.
    const std::string events = text_at(action.object.manifest(), {"metadata", "annotations", "helm.sh/hook"});
    if (events.contains("test") || events.contains("upgrade")) continue;
    const auto [file, line] = origin_of_field(*step.origins[action.object.index], "/kind").written;
    entries.push_back({LeftOut::Stage::kNotRun, action.object.kind() + " " + action.object.name(), "hook-not-run", "",
                       "it is a hook that no installation runs, so only its fields are checked",
                       "accept it with --declare", file, line});
  }
  return entries;
}

LeftOut empty_chart_left_out(const std::string& chart) {
  return {LeftOut::Stage::kNotRun, chart, "renders-nothing", "", "the chart renders no object with these values",
          "switch on what you want to check, with -f or --set", chart};
}

LeftOut schema_left_out(const std::string& chart) {
  return {LeftOut::Stage::kNotApplied, "values.schema.json", "schema-not-checked", "",
          "it refers to another file or a URL, so the values are not validated",
          "if you trust the chart, name it, or add --allow-host-access", chart + "/Chart.yaml"};
}

// An object that was rejected for a made-up value is missing for all others, so their findings about it go too.
std::vector<LeftOut> excuse_doubtful_causes(const RenderedApplication& rendered, const UnseenParts& unseen,
                                            Diagnosis& diagnosis) {
  std::vector<LeftOut> entries;
  const auto leave_out = [&entries](const ObjectDiagnosis& object, const char* cause) {
    entries.push_back({LeftOut::Stage::kNotJudged, diagnosed_object_name(object), cause, "", object.unchecked.back(),
                       "", object.place.file, object.place.line});
  };
  for (const ObjectDiagnosis& object : diagnosis.objects) {
    for (const RootCause& cause : object.causes) {
      if (cause.rule != FindingRule::kUnknownField || !cause.is_warning || cause.fields.empty()) continue;
      const FaultyField& field = cause.fields.front();
      entries.push_back({LeftOut::Stage::kNotApplied, faulty_field_name(field), "unknown-field", "", cause.text,
                         cause.remedy, field.file, field.line});
    }
  }
  const std::string made_up = "this may be due to a made-up value";
  const auto rests_on_it = [&rendered](const ObjectDiagnosis& object, const RootCause& cause) {
    return !cause.is_repetition && rests_on_made_up_value(rendered, object, cause);
  };
  // Charts name their objects after the release.
  const auto may_come_with = [](const std::vector<std::string>& names, const std::set<std::string>& spaces) {
    return [&names, &spaces](const ObjectDiagnosis& object, const RootCause& cause) {
      if (cause.rule == FindingRule::kEmptySelector) return spaces.contains(object.namespace_);
      return std::ranges::any_of(names, [&cause](const auto& name) { return cause.missing_name.contains(name); });
    };
  };
  std::vector<std::string> absent;
  std::set<std::string> absent_namespaces;
  for (const ObjectDiagnosis* object : excuse_causes(diagnosis, made_up, rests_on_it)) {
    if (object->has_run) continue;
    if (object->state.contains("rejected")) leave_out(*object, "rejected");
    absent.push_back(object->name);
    absent_namespaces.insert(object->namespace_);
  }
  excuse_causes(diagnosis, made_up, may_come_with(absent, absent_namespaces));
  const std::string ipv4 = "the simulated cluster has no IPv6";
  const auto needs_ipv6 = [](const ObjectDiagnosis& object, const RootCause& cause) {
    const auto is_family = [](const FaultyField& field) { return field.pointer.starts_with("/spec/ipFamil"); };
    return object.kind == "Service" && cause.text.contains("not configured") && !cause.text.contains("Unsupported") &&
           std::ranges::all_of(cause.fields, is_family);
  };
  for (const ObjectDiagnosis* service : excuse_causes(diagnosis, ipv4, needs_ipv6)) {
    leave_out(*service, "ipv6");
    excuse_causes(diagnosis, ipv4,
                  [service](const auto&, const auto& cause) { return cause.missing_name == service->name; });
  }
  for (const ObjectDiagnosis* object : excuse_causes(diagnosis, "a chart that was not rendered may bring this",
                                                     may_come_with(unseen.names, unseen.namespaces)))
    leave_out(*object, "needs-chart");
  const auto needs_nodes = [&unseen](const ObjectDiagnosis& /*object*/, const RootCause& cause) {
    return unseen.has_unknown_nodes && !cause.is_repetition &&
           (cause.rule == FindingRule::kUnschedulable || cause.rule == FindingRule::kInsufficientResources);
  };
  for (const ObjectDiagnosis* object : excuse_causes(diagnosis, ".kubeloop.yaml describes no nodes", needs_nodes))
    leave_out(*object, "needs-nodes");
  if (entries.empty() && rendered.made_up.empty()) return entries;
  const bool has_own_error = std::ranges::any_of(diagnosis.objects, [](const ObjectDiagnosis& object) {
    return std::ranges::any_of(object.causes,
                               [](const RootCause& cause) { return !cause.is_warning && !cause.is_repetition; });
  });
  if (!has_own_error)
    excuse_causes(diagnosis, made_up, [](const auto&, const auto& cause) { return cause.is_repetition; });
  return entries;
}

}  // namespace kubeloop::simulator
