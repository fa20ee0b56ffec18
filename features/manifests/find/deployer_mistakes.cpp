// New releases of Flux and Argo CD add keys. So an unknown key is a mistake only if it is a slip away from a known one.
#include "features/manifests/find/deployer_mistakes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>
#include <utility>

#include "clusters/spec/cluster_view.hpp"
#include "features/manifests/provided/needs.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/yaml_reader.hpp"
#include "libs/base/printable.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator {
namespace {

using api::member_of;
using nlohmann::json;

// The keys that are honoured, or that change neither what is rendered nor its order. A map without a row is taken
// whole.
constexpr std::pair<std::string_view, std::string_view> kDeployerKeys[] = {
    {"Kustomization.spec",
     "buildMetadata commonMetadata components decryption deletionPolicy dependsOn force healthCheckExprs healthChecks "
     "ignore ignoreMissingComponents images interval kubeConfig namePrefix nameSuffix patches path postBuild prune "
     "retryInterval serviceAccountName sourceRef suspend targetNamespace timeout validation wait"},
    {"Kustomization.spec.dependsOn", "name namespace"},
    {"Kustomization.spec.images", "digest name newName newTag"},
    {"Kustomization.spec.patches", "patch target"},
    {"Kustomization.spec.postBuild", "substitute substituteFrom substituteStrategy"},
    {"Kustomization.spec.postBuild.substituteFrom", "kind name optional"},
    {"Kustomization.spec.sourceRef", "apiVersion kind name namespace"},
    {"HelmRelease.spec",
     "chart chartRef commonMetadata dependsOn driftDetection healthCheckExprs install interval kubeConfig maxHistory "
     "persistentClient releaseName rollback serviceAccountName storageNamespace suspend targetNamespace test timeout "
     "uninstall upgrade values valuesFrom waitStrategy"},
    {"HelmRelease.spec.chart.spec",
     "chart ignoreMissingValuesFiles interval reconcileStrategy sourceRef valuesFiles verify version"},
    {"HelmRelease.spec.dependsOn", "name namespace"},
    {"HelmRelease.spec.install",
     "crds createNamespace disableHooks disableOpenAPIValidation disableSchemaValidation disableTakeOwnership "
     "disableWait disableWaitForJobs remediation replace serverSideApply skipCRDs strategy timeout"},
    {"HelmRelease.spec.valuesFrom", "kind name optional targetPath valuesKey"},
    {"Application.spec", "destination ignoreDifferences info project revisionHistoryLimit source sources syncPolicy"},
    {"Application.spec.destination", "name namespace server"},
    {"Application.spec.source", "chart directory helm kustomize name path plugin ref repoURL targetRevision"},
    {"Application.spec.source.directory", "exclude include jsonnet recurse"},
    {"Application.spec.source.helm",
     "ignoreMissingValueFiles parameters passCredentials releaseName skipCrds skipSchemaValidation skipTests "
     "valueFiles values valuesObject version"},
    {"Application.spec.source.helm.parameters", "forceString name value"},
    {"Application.spec.source.kustomize",
     "commonAnnotations commonLabels components forceCommonAnnotations forceCommonLabels images labelWithoutSelector "
     "namePrefix nameSuffix namespace patches replicas version"},
    {"Application.spec.syncPolicy", "automated retry syncOptions"},
};

// The keys of `spec` without which Flux's CRDs refuse an object, by kind.
const std::pair<std::string, std::string> kRequiredKeys[] = {{"Kustomization", "interval"},
                                                             {"Kustomization", "prune"},
                                                             {"Kustomization", "sourceRef"},
                                                             {"HelmRelease", "interval"}};

constexpr std::string_view kDeployerVersions =
    "argoproj.io/v1alpha1 kustomize.toolkit.fluxcd.io/v1 kustomize.toolkit.fluxcd.io/v1beta2 helm.toolkit.fluxcd.io/v2 "
    "helm.toolkit.fluxcd.io/v2beta1 helm.toolkit.fluxcd.io/v2beta2";

// `row` is the path of `value` as in kDeployerKeys.
void check_deployer_keys(const WrittenObject& deployer, const json& value, const std::string& row,
                         const json::json_pointer& pointer, Application& application) {
  const auto* known = std::ranges::find(kDeployerKeys, row, [](const auto& entry) { return entry.first; });
  const auto words = split(known == std::end(kDeployerKeys) ? "" : known->second, ' ');
  for (const auto& entry : value.items()) {
    const std::string& key = entry.key();
    const std::string place = (pointer / key).to_string();
    if (!entry.value().is_string() && (row.ends_with("postBuild.substitute") ||
                                       (row.ends_with("helm.parameters") && value.is_object() && key == "value")))
      application.mistakes.push_back(deployer_finding(deployer, place, FindingRule::kRejectedObject,
                                                      "needs a string for " + key, "put the value in quotes"));
    if (value.is_array() || known == std::end(kDeployerKeys) || std::ranges::count(words, key) > 0) {
      const std::string inner = value.is_array() ? row : concatenated({row, ".", key == "sources" ? "source" : key});
      if (entry.value().is_structured())
        check_deployer_keys(deployer, entry.value(), inner, pointer / key, application);
    } else if (const std::string doubt = typo_doubt(key, {words.begin(), words.end()});
               !doubt.empty() && key != "valuesFile") {
      application.mistakes.push_back(
          deployer_finding(deployer, place, FindingRule::kUnknownField, "has the unknown field " + key, doubt));
    } else if (!application.obstacle && !entry.value().empty()) {
      application.obstacle = Obstacle{fmt::format("the field {} is not simulated", key), "", false, place};
    }
  }
}

}  // namespace

const json& field_of_deployer(const WrittenObject& deployer, const std::string& pointer) {
  const json* field = &deployer.value;
  for (const auto key : split(std::string_view(pointer).substr(1), '/')) field = &member_of(*field, key);
  return *field;
}

FileFinding deployer_finding(const WrittenObject& deployer, const std::string& pointer, FindingRule rule,
                             const std::string& text, std::string remedy) {
  const int line = line_of_deployer_field(deployer, pointer);
  return {rule,
          shown_path(deployer.file),
          line > 0 ? line : deployer.line,
          printable_line(deployer_name(deployer.value) + " " + text),
          std::move(remedy),
          false};
}

void check_fields_of_deployer(const WrittenObject& deployer, Application& application) {
  check_deployer_keys(deployer, deployer.value, api::text_at(deployer.value, "kind"), json::json_pointer(),
                      application);
  const std::string& version = api::text_at(deployer.value, "apiVersion");
  if (!version.empty() && std::ranges::count(split(kDeployerVersions, ' '), version) == 0)
    application.obstacle = Obstacle{"the apiVersion " + version + " is not simulated", "", false, "/apiVersion"};
  for (const auto& [kind, key] : kRequiredKeys) {
    if (api::text_at(deployer.value, "kind") == kind && field_of_deployer(deployer, "/spec/" + key).is_null())
      application.obstacle = Obstacle{"it has no " + key, "add spec." + key + ", which Flux requires", true, "/spec"};
  }
}

std::vector<FileFinding> missing_decryption(const Repository& repository, const Application& application) {
  const auto& deployer = application.deployer;
  if (!deployer || api::text_at(deployer->value, "kind") != "Kustomization" ||
      !field_of_deployer(*deployer, "/spec/decryption").is_null())
    return {};
  // A patch that kubeloop has not applied may add the field. The Kustomization of `flux bootstrap` patches itself.
  const auto may_add_it = [](const WrittenObject& other) {
    const json& patches = field_of_deployer(other, "/spec/patches");
    return patches.dump(-1, ' ', false, json::error_handler_t::replace).contains("decryption");
  };
  if (text_at(deployer->value, {"metadata", "name"}) == "flux-system" ||
      std::ranges::any_of(repository.deployers, may_add_it))
    return {};
  return {deployer_finding(*deployer, "/spec", FindingRule::kDeployTool,
                           "has no spec.decryption, so Flux refuses its Secrets that SOPS has encrypted",
                           "add `decryption: {provider: sops, secretRef: {name: NAME}}`")};
}

std::vector<FileFinding> undefined_flux_variables(const Repository& repository, const Application& application,
                                                  const std::set<std::string>& unknown) {
  std::vector<FileFinding> found;
  if (!application.all_variables) return found;
  const std::vector<std::string> known(application.all_variables->begin(), application.all_variables->end());
  for (const std::string& name : unknown) {
    // `unknown` also has the expressions that are not simulated.
    if (application.all_variables->contains(name) || name.find_first_of(":/#%^,+?") != std::string::npos) continue;
    const std::string doubt = typo_doubt(name, known);
    found.push_back(deployer_finding(
        *application.deployer, "/spec/postBuild", FindingRule::kUndefinedVariable,
        fmt::format("defines no variable {}, so {}", name,
                    repository.has_lenient_flux ? "Flux replaces it with nothing" : "Flux 2.9 and later fail"),
        doubt.empty() ? fmt::format("define it, or write $${{{}}} if it is not meant for Flux", name) : doubt));
    found.back().is_warning = repository.has_lenient_flux;
    for (const std::string& file : application.inputs) {
      const std::string text = text_of_repository_file(file);
      const std::size_t place = text.find("${" + name + "}");
      if (place == std::string::npos) continue;
      found.back().path = shown_path(file);
      found.back().line = 1 + static_cast<int>(std::ranges::count(std::string_view(text).substr(0, place), '\n'));
      break;
    }
  }
  return found;
}

int line_of_deployer_field(const WrittenObject& deployer, const std::string& pointer) {
  for (api::YamlDocument& document : api::read_manifest_text(text_of_repository_file(deployer.file)).documents) {
    if (document.positions["/kind"].line == deployer.line) return document.key_positions[pointer].line;
  }
  return 0;
}

}  // namespace kubeloop::simulator
