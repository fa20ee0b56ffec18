// Reads the origin of a manifest from Helm's comment, or from the annotations of a saved scenario.
#include "features/manifests/install/step_object.hpp"

#include <algorithm>
#include <string_view>

#include "clusters/spec/cluster_view.hpp"
#include "features/toolbox/helm/hooks.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/language/helm_templates.hpp"
#include "scenario-runner/language/manifest_file.hpp"
#include "scenario-runner/language/scenario.hpp"

namespace kubeloop::simulator {

const nlohmann::json& StepObject::manifest() const {
  return step->objects[index];
}

std::string StepObject::kind() const {
  return text_at(manifest(), {"kind"});
}

std::string StepObject::name() const {
  return text_at(manifest(), {"metadata", "name"});
}

std::string StepObject::key() const {
  const std::string space = text_at(manifest(), {"metadata", "namespace"});
  return kind() + "/" + (space == "default" ? "" : space) + "/" + name();
}

std::string StepObject::chart() const {
  if (index < step->origins.size() && !step->origins[index]->chart.empty()) return step->origins[index]->chart;
  return text_at(manifest(), {"metadata", "annotations", kChartAnnotation});
}

std::string StepObject::crds_file() const {
  if (index < step->origins.size() && step->origins[index]->chart.empty()) {
    const std::string& source = step->origins[index]->helm_template;
    const bool is_kustomization = to_lower(source.substr(source.rfind('/') + 1)).starts_with("kustomization");
    if (HelmTemplates::is_in_crds(source) && !is_kustomization) return source;
  }
  return text_at(manifest(), {"metadata", "annotations", kCrdsAnnotation});
}

std::optional<DeployTool> StepObject::tool() const {
  if (!step->deployer) return std::nullopt;
  const DeployTool named = step->deployer->tool;
  const bool is_helm = named == DeployTool::kHelm3 || named == DeployTool::kHelm4;
  return is_helm && !is_in_release() ? DeployTool::kKubectl : named;
}

bool StepObject::is_in_release() const {
  if (!step->deployer) return !chart().empty();
  if (step->deployer->tool == DeployTool::kKubectl || step->deployer->tool == DeployTool::kArgoCd) return false;
  return !chart().empty() || !crds_file().empty();
}

bool StepObject::is_helm_hook() const {
  return !kubelet_sim::helm::Hook::of(manifest()).events.empty();
}

bool StepObject::has_generated_name() const {
  constexpr std::size_t kDigits = 5;
  const std::string whole = name();
  const std::string prefix = text_at(manifest(), {"metadata", "generateName"});
  if (prefix.empty() || whole.size() <= kDigits) return false;
  const std::size_t cut = whole.size() - kDigits;
  return prefix.starts_with(whole.substr(0, cut)) && std::ranges::all_of(whole.substr(cut), is_digit);
}

std::vector<StepObject> objects_of(const ApplyStep& step) {
  std::vector<StepObject> objects;
  objects.reserve(step.objects.size());
  for (std::size_t i = 0; i < step.objects.size(); ++i) objects.push_back({&step, i});
  return objects;
}

std::vector<nlohmann::json> objects_to_save(const ApplyStep& step) {
  std::vector<nlohmann::json> saved = step.objects;
  for (const StepObject object : objects_of(step)) {
    const auto annotate = [&](const char* key, const std::string& value) {
      if (!value.empty()) saved[object.index]["metadata"].merge_patch({{"annotations", {{key, value}}}});
    };
    annotate(kChartAnnotation, object.chart());
    annotate(kCrdsAnnotation, object.crds_file());
  }
  return saved;
}

std::optional<StepObject> crd_of(StepObject object) {
  const std::string version = text_at(object.manifest(), {"apiVersion"});
  if (!version.contains('.')) return std::nullopt;
  const std::string kind = object.kind();
  for (const StepObject other : objects_of(*object.step)) {
    if (text_at(other.manifest(), {"spec", "names", "kind"}) == kind && other.kind() == "CustomResourceDefinition" &&
        version.starts_with(text_at(other.manifest(), {"spec", "group"}) + "/"))
      return other;
  }
  return std::nullopt;
}

std::vector<std::string> annotation_list(const nlohmann::json& manifest, const std::string& key) {
  const std::string text = text_at(manifest, {"metadata", "annotations", key});
  std::vector<std::string> words;
  for (const std::string_view word : split(text, ',')) {
    if (!trim(word).empty()) words.emplace_back(trim(word));
  }
  return words;
}

}  // namespace kubeloop::simulator
