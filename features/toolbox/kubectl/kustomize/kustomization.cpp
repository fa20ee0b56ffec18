// Reads kustomization.yaml and the other files that configure Kustomize, and checks them against a table of types.
#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/kubectl/kustomize/steps.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim::kubectl::kustomize {
namespace {

// A field is NAME:TYPE, or only NAME for a string. "[]" before a type makes a list of it, and "{}" a map. A field with
// the type "-" is not simulated.
const std::map<std::string_view, std::string_view> kTypes = {
    {"Kustomization",
     "apiVersion kind metadata:Metadata resources:[]string bases:[]string components:[]string namespace namePrefix "
     "nameSuffix commonLabels:{}string labels:[]Label commonAnnotations:{}string images:[]Image imageTags:[]Image "
     "replicas:[]Replica patches:[]Patch patchesJson6902:[]Patch patchesStrategicMerge:[]string "
     "configMapGenerator:[]ConfigMapArgs secretGenerator:[]SecretArgs generatorOptions:GeneratorOptions "
     "replacements:[]Replacement vars:[]Var configurations:[]string sortOptions:SortOptions buildMetadata:- crds:- "
     "openapi:- generators:- transformers:- validators:- helmCharts:- helmGlobals:- helmChartInflationGenerator:-"},
    {"Metadata", "name namespace labels:{}string annotations:{}string"},
    {"Label", "pairs:{}string includeSelectors:bool includeTemplates:bool fields:[]FieldSpec"},
    {"Image", "name newName newTag tagSuffix digest"},
    {"Replica", "name count:int64"},
    {"Patch", "path patch target:Selector options:{}bool"},
    {"Selector", "group version kind name namespace labelSelector annotationSelector"},
    {"ConfigMapArgs",
     "name namespace behavior literals:[]string files:[]string envs:[]string env options:GeneratorOptions"},
    {"SecretArgs",
     "name namespace behavior literals:[]string files:[]string envs:[]string env options:GeneratorOptions type"},
    {"GeneratorOptions", "labels:{}string annotations:{}string disableNameSuffixHash:bool immutable:bool"},
    {"Replacement", "path source:SourceSelector sourceValue targets:[]TargetSelector"},
    {"SourceSelector", "group version kind name namespace fieldPath options:FieldOptions"},
    {"TargetSelector", "select:Selector reject:[]Selector fieldPaths:[]string options:FieldOptions"},
    {"FieldOptions", "delimiter index:int64 create:bool"},
    {"Var", "name objref:Target fieldref:FieldSelector"},
    {"Target", "apiVersion group version kind name namespace"},
    {"FieldSelector", "fieldPath"},
    {"SortOptions", "order legacySortOptions:LegacySortOptions"},
    {"LegacySortOptions", "orderFirst:[]string orderLast:[]string"},
    {"Configuration",
     "namePrefix:[]FieldSpec nameSuffix:[]FieldSpec namespace:[]FieldSpec commonLabels:[]FieldSpec labels:[]FieldSpec "
     "templateLabels:[]FieldSpec commonAnnotations:[]FieldSpec images:[]FieldSpec replicas:[]FieldSpec "
     "varReference:[]FieldSpec nameReference:[]NameReference"},
    {"NameReference", "group version kind fieldSpecs:[]FieldSpec"},
    {"FieldSpec", "group version kind path create:bool"}};

constexpr std::pair<const char*, const char*> kDeprecatedFields[] = {
    {"bases", "resources"},         {"commonLabels", "labels"},           {"imageTags", "images"},
    {"patchesJson6902", "patches"}, {"patchesStrategicMerge", "patches"}, {"vars", "replacements"}};

Json zero_value(std::string_view type) {
  if (type == "string") return "";
  if (type == "bool") return false;
  if (type == "int64") return 0;
  return type.starts_with("[]") ? Json::array() : Json::object();
}

// Like Go, it ignores the case of field names. The result has their usual spelling.
Json checked(const Json& value, std::string_view type, const std::string& path) {
  Json result = zero_value(type);
  if (value.is_null()) return result;
  if (type == "int64" ? !value.is_number_integer() : value.type() != result.type()) {
    give_up(fmt::format("invalid Kustomization: json: cannot unmarshal {} into Go struct field {} of type {}",
                        value.type_name(), path, type));
  }
  if (!value.is_structured()) return value;
  if (!kTypes.contains(type)) {
    result = value;
    for (Json& member : result) member = checked(member, type.substr(2), path);
    return result;
  }
  const auto fields = split(kTypes.at(type), ' ');
  for (const auto& member : value.items()) {
    const auto field = std::ranges::find(
        fields, to_lower(member.key()), [](std::string_view text) { return to_lower(text.substr(0, text.find(':'))); });
    if (field == fields.end()) give_up(fmt::format(R"(invalid Kustomization: json: unknown field "{}")", member.key()));
    const auto parts = split(*field, ':');
    const std::string name(parts[0]);
    if (field->ends_with(":-")) {
      if (!member.value().empty()) give_up(fmt::format("kubeloop: {} in a kustomization is not simulated", name));
    } else if (!member.value().is_null()) {
      result[name] = checked(member.value(), parts.size() > 1 ? parts[1] : "string", concatenated({path, ".", name}));
    }
  }
  return result;
}

void check_kind(const Json& kustomization) {
  const std::string kind = kustomization.value("kind", "Kustomization");
  if (kind != "Kustomization" && kind != "Component") give_up("kind should be Kustomization or Component");
  const std::string version = fmt::format("kustomize.config.k8s.io/{}", kind == "Component" ? "v1alpha1" : "v1beta1");
  if (kustomization.value("apiVersion", version) != version)
    give_up(fmt::format("apiVersion for {} should be {}", kind, version));
}

}  // namespace

Json read_typed_file(Build& build, const std::string& path, std::string_view type) {
  const auto documents = read_yaml(build.shell, build.read(path), path);
  const Json document = documents.empty() ? Json() : documents[0];
  build.count_value(document);
  const bool is_list = document.is_array() && type == "Replacement";
  return checked(document, concatenated({is_list ? "[]" : "", type}), std::string(type));
}

Json read_kustomization(Build& build) {
  const std::string& directory = build.directories.back();
  Words names{"kustomization.yaml", "kustomization.yml", "Kustomization"};
  std::erase_if(names, [&](const auto& name) { return !build.shell.find_file(path_below(directory, name)); });
  if (names.size() > 1) give_up("Found multiple kustomization files under: " + directory);
  if (names.empty()) {
    give_up(fmt::format(
        "unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '{}'",
        directory));
  }
  Json kustomization = read_typed_file(build, names[0], "Kustomization");
  for (const auto& [field, successor] : kDeprecatedFields) {
    if (!kustomization.contains(field)) continue;
    build.shell.fail(
        fmt::format("# Warning: '{}' is deprecated. Please use '{}' instead. {}Run 'kustomize edit fix' to update your "
                    "Kustomization automatically.",
                    field, successor, field == std::string_view("vars") ? "[EXPERIMENTAL] " : ""));
    if (!is_in_list(field, "bases imageTags")) continue;
    for (const Json& entry : kustomization[field]) kustomization[successor].push_back(entry);
  }
  if (kustomization.size() == kustomization.count("kind") + kustomization.count("apiVersion"))
    give_up("kustomization.yaml is empty");
  check_kind(kustomization);
  return kustomization;
}

}  // namespace kubeloop::kubelet_sim::kubectl::kustomize
