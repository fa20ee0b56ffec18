// New releases of Flux and Argo CD add keys, and a cluster may have objects that the repository lacks. So an unknown
// key or name is a finding only if it is a slip away from a known one.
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
#include "libs/base/user_file.hpp"

namespace kubeloop::simulator {
namespace {

using api::member_of;
using nlohmann::json;

struct DeployerKeys {
  std::string_view kind;
  const char* pointer;
  std::string_view keys;
};

constexpr DeployerKeys kDeployerKeys[] = {
    {"Kustomization", "/spec",
     "commonMetadata components decryption deletionPolicy dependsOn force healthCheckExprs healthChecks images "
     "interval kubeConfig namePrefix nameSuffix patches path postBuild prune retryInterval serviceAccountName "
     "sourceRef suspend targetNamespace timeout wait"},
    {"Kustomization", "/spec/postBuild", "substitute substituteFrom"},
    {"HelmRelease", "/spec",
     "chart chartRef commonMetadata dependsOn driftDetection install interval kubeConfig maxHistory persistentClient "
     "postRenderers releaseName rollback serviceAccountName storageNamespace suspend targetNamespace test timeout "
     "uninstall upgrade values valuesFrom"},
    {"HelmRelease", "/spec/chart/spec",
     "chart ignoreMissingValuesFiles interval reconcileStrategy sourceRef valuesFile valuesFiles verify version"},
    {"Application", "/spec",
     "destination ignoreDifferences info project revisionHistoryLimit source sourceHydrator sources syncPolicy"},
    {"Application", "/spec/destination", "name namespace server"},
    {"Application", "/spec/source", "chart directory helm kustomize name path plugin ref repoURL targetRevision"},
    {"Application", "/spec/source/helm",
     "apiVersions fileParameters ignoreMissingValueFiles kubeVersion namespace parameters passCredentials releaseName "
     "skipCrds skipSchemaValidation skipTests valueFiles values valuesObject version"},
};

std::string text_of_repository_file(const std::string& path) {
  return read_user_file(path, {api::kMaxManifestBytes, Pipes::kRefuse}).value_or("");
}

const json& field_of_deployer(const WrittenObject& deployer, const std::string& pointer) {
  const json* field = &deployer.value;
  for (const auto key : split(std::string_view(pointer).substr(1), '/')) field = &member_of(*field, key);
  return *field;
}

FileFinding deployer_finding(const WrittenObject& deployer, const std::string& pointer, FindingRule rule,
                             const std::string& text, std::string remedy) {
  const int line = line_of_deployer_field(deployer, pointer);
  return {rule, shown_path(deployer.file), line > 0 ? line : deployer.line,
          printable_line(deployer_name(deployer.value) + " " + text), std::move(remedy)};
}

void add_misspelled_keys(const WrittenObject& deployer, std::vector<FileFinding>& found) {
  for (const auto& [kind, pointer, keys] : kDeployerKeys) {
    const json& map = field_of_deployer(deployer, pointer);
    if (kind != api::text_at(deployer.value, "kind") || !map.is_object()) continue;
    const auto words = split(keys, ' ');
    const std::vector<std::string> known(words.begin(), words.end());
    for (const auto& entry : map.items()) {
      const std::string doubt = std::ranges::count(known, entry.key()) > 0 ? "" : typo_doubt(entry.key(), known);
      if (doubt.empty()) continue;
      found.push_back(deployer_finding(deployer, (json::json_pointer(pointer) / entry.key()).to_string(),
                                       FindingRule::kUnknownField, "has the unknown field " + entry.key(), doubt));
      found.back().is_warning = false;
    }
  }
}

// The names of the repository's ConfigMaps, Secrets, sources or deployers of this kind.
std::vector<std::string> written_names_of(const Repository& repository, const std::string& kind) {
  std::vector<std::string> names;
  const auto add = [&](const WrittenObject& object) {
    if (api::text_at(object.value, "kind") == kind) names.push_back(text_at(object.value, {"metadata", "name"}));
  };
  std::ranges::for_each(repository.deployers, add);
  for (const auto& [key, setting] : repository.settings) add(setting);
  return names;
}

void add_misspelled_names(const DeployerContext& context, const WrittenObject& deployer,
                          std::vector<FileFinding>& found) {
  const auto check = [&](const json& reference, const std::string& pointer) {
    // A dependency has the kind of its dependent. It is reported even without a near name: Flux would wait forever.
    const bool is_dependency = pointer.starts_with("/spec/dependsOn");
    const std::string& kind = api::text_at(is_dependency ? deployer.value : reference, "kind");
    const std::string& name = api::text_at(reference, "name");
    if (name.empty() || name.contains("${") || name.contains(kMadeUpValue)) return;
    if (!is_dependency && !context.find_setting(kind, name).is_null()) return;
    const auto known = written_names_of(context.repository, kind);
    const std::string doubt = typo_doubt(name, known);
    if (std::ranges::count(known, name) > 0 || (doubt.empty() && !is_dependency)) return;
    found.push_back(deployer_finding(deployer, pointer + "/name", FindingRule::kMissingObject,
                                     fmt::format("names the {} {}, which this repository does not have", kind, name),
                                     doubt.empty() ? "correct the name, unless another repository has it" : doubt));
  };
  for (const std::string pointer : {"/spec/sourceRef", "/spec/chartRef", "/spec/chart/spec/sourceRef"})
    check(field_of_deployer(deployer, pointer), pointer);
  for (const std::string pointer : {"/spec/dependsOn", "/spec/valuesFrom", "/spec/postBuild/substituteFrom"}) {
    const json& list = field_of_deployer(deployer, pointer);
    for (std::size_t i = 0; list.is_array() && i < list.size(); ++i) check(list[i], fmt::format("{}/{}", pointer, i));
  }
}

}  // namespace

std::vector<FileFinding> mistakes_in_deployer(const DeployerContext& context, const WrittenObject& deployer) {
  std::vector<FileFinding> found;
  add_misspelled_keys(deployer, found);
  add_misspelled_names(context, deployer, found);
  return found;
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
  FileFinding found = deployer_finding(*deployer, "/spec", FindingRule::kDeployTool,
                                       "has no spec.decryption, so Flux refuses its Secrets that SOPS has encrypted",
                                       "add `decryption: {provider: sops, secretRef: {name: NAME}}`");
  found.is_warning = false;
  return {std::move(found)};
}

std::vector<FileFinding> undefined_flux_variables(const Application& application,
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
        fmt::format("defines no variable {0}, so Flux replaces ${{{0}}} with nothing", name),
        doubt.empty() ? fmt::format("define it, or write $${{{}}} if it is not meant for Flux", name) : doubt));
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
