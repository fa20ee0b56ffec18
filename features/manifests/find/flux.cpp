// Follows Flux's Kustomization and HelmRelease. Declared in deployers.hpp.
#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <set>
#include <utility>

#include "clusters/spec/cluster_view.hpp"
#include "features/manifests/find/deployers.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"
#include "libs/base/whole_files.hpp"

namespace kubeloop::simulator {
namespace {

using api::member_of;
using nlohmann::json;

std::string flux_scalar(const json& value) {
  return value.is_string() ? value.get<std::string>() : value.is_null() ? "" : value.dump();
}

// The entries of a ConfigMap or a Secret, without those that are encrypted.
std::map<std::string, std::string> readable_entries(const json& object) {
  std::map<std::string, std::string> entries;
  for (const std::string field : {"data", "stringData"}) {
    for (const auto& entry : member_of(object, field).items()) {
      std::string value = flux_scalar(entry.value());
      if (field == "data" && api::text_at(object, "kind") == "Secret")
        value = crypto::base64_decode(value).value_or(kMadeUpValue);
      if (!value.contains("ENC[") && value != kMadeUpValue) entries[entry.key()] = std::move(value);
    }
  }
  return entries;
}

std::string url_of_source(const json& source) {
  return api::text_at(member_of(source, "spec"), "url");
}

// `flux bootstrap` may keep the GitRepository out of the files. It is this repository if another Kustomization with the
// same source has a path that exists here.
bool is_own_flux_source(const Repository& repository, const json& reference) {
  return std::ranges::any_of(repository.deployers, [&](const WrittenObject& other) {
    const json& spec = member_of(other.value, "spec");
    const json& source = member_of(spec, "sourceRef");
    const std::string directory = normal_path(repository.root + "/" + api::text_at(spec, "path"));
    std::error_code ignored;
    return member_of(source, "kind") == member_of(reference, "kind") &&
           member_of(source, "name") == member_of(reference, "name") && directory != repository.root &&
           repository.contains(directory) && std::filesystem::is_directory(directory, ignored);
  });
}

std::optional<std::string> directory_in_source(const DeployerContext& context, const json& source_reference,
                                               const std::string& path, const char* field, Application& application) {
  const std::string url = url_of_source(context.find_setting(source_reference));
  const bool is_own = url.empty() && is_own_flux_source(context.repository, source_reference);
  return local_directory(context.repository, url, path, field, is_own, application);
}

void add_flux_variables(const DeployerContext& context, const json& post_build, Application& application) {
  auto& variables = application.variables.emplace();
  std::set<std::string> names;
  bool has_all = true;
  for (const json& reference : member_of(post_build, "substituteFrom")) {
    const json setting = context.find_setting(reference);
    // A Secret that an operator fills has keys that the repository does not show.
    has_all = has_all && member_of(setting, "kind") == member_of(reference, "kind");
    for (const char* field : {"data", "stringData"}) {
      for (const auto& entry : member_of(setting, field).items()) names.insert(entry.key());
    }
    for (auto& [name, value] : readable_entries(setting)) variables[name] = value;
  }
  for (const auto& entry : member_of(post_build, "substitute").items())
    variables[*names.insert(entry.key()).first] = flux_scalar(entry.value());
  for (auto& [name, value] : variables) std::erase(value, '\n');
  for (const std::string& name : names) {
    const auto is_letter = [](unsigned char c) { return std::isalnum(c) != 0 || c == '_'; };
    if (name.empty() || is_digit(name[0]) || !std::ranges::all_of(name, is_letter))
      application.obstacle = Obstacle{fmt::format("Flux refuses the variable '{}': var name is invalid", name),
                                      "use only letters, digits and _", true, "/spec/postBuild"};
  }
  if (has_all && names.empty() && member_of(post_build, "substituteStrategy") != "Always")
    application.variables.reset();
  if (has_all) application.all_variables = std::move(names);
}

void follow_kustomization(const DeployerContext& context, const json& spec, Application& application) {
  const auto directory =
      directory_in_source(context, member_of(spec, "sourceRef"), api::text_at(spec, "path"), "/spec/path", application);
  if (!directory) return;
  ApplicationSource source{.kind = PathKind::kKustomization, .path = *directory};
  if (!has_kustomization_file(*directory)) {  // Flux writes one that lists all that it finds
    source.kind = PathKind::kManifests;
    const json origin = context.find_setting(member_of(spec, "sourceRef"));
    const auto is_ignored = [&](const std::string& file) {
      return file.ends_with(".json") ||
             is_ignored_by_flux(context.repository, file, text_at(origin, {"spec", "ignore"}));
    };
    auto files = files_for_deployer(context.repository, *directory, [&](const std::string& below) {
      if (!has_kustomization_file(below)) return true;
      if (!is_ignored(below + "/kustomization.yaml")) source.resources.push_back(below);
      return false;
    });
    std::erase_if(files, is_ignored);
    source.resources.insert(source.resources.begin(), files.begin(), files.end());
  }
  for (const std::string key : {"patches", "images", "components", "namePrefix", "nameSuffix", "buildMetadata"}) {
    if (!member_of(spec, key).empty()) source.overlay[key] = spec[key];
  }
  if (member_of(spec, "ignoreMissingComponents") == true && member_of(source.overlay, "components").is_array())
    std::erase_if(source.overlay["components"].get_ref<json::array_t&>(),
                  [&](const json& name) { return !path_exists(*directory + "/" + flux_scalar(name)); });
  application.namespace_ = api::text_at(spec, "targetNamespace");
  if (!application.namespace_.empty()) source.overlay["namespace"] = application.namespace_;
  application.sources.push_back(std::move(source));
  if (const json& post_build = member_of(spec, "postBuild"); !post_build.empty())
    add_flux_variables(context, post_build, application);
}

void add_values_from(const DeployerContext& context, const json& reference, ApplicationSource& source,
                     Application& application) {
  const auto entries = readable_entries(context.find_setting(reference));
  const std::string& key = api::text_at(reference, "valuesKey");
  const auto entry = entries.find(key.empty() ? "values.yaml" : key);
  if (entry == entries.end() && member_of(reference, "optional") == true) return;
  if (const std::string& target = api::text_at(reference, "targetPath"); !target.empty()) {
    source.helm_options.push_back(
        fmt::format("--set={}={}", target, entry == entries.end() ? kMadeUpValue : entry->second));
    return;
  }
  const auto documents = api::parse_yaml(entry == entries.end() ? "" : entry->second, "", api::RepeatedKeys::kUseLast);
  if (entry == entries.end() || !documents) {
    application.obstacle = Obstacle{fmt::format("its values in the {} {} are missing or encrypted",
                                                api::text_at(reference, "kind"), api::text_at(reference, "name"))};
  } else if (!documents->empty()) {
    source.values.push_back(documents->front().value);
  }
}

void follow_helm_release(const DeployerContext& context, const json& release, Application& application) {
  const json& spec = member_of(release, "spec");
  const std::string& target = api::text_at(spec, "targetNamespace");
  application.namespace_ = target.empty() ? text_at(release, {"metadata", "namespace"}) : target;
  const json referenced = context.find_setting(member_of(spec, "chartRef"));
  if (api::text_at(member_of(spec, "chartRef"), "kind") == "OCIRepository") {
    const json& version = member_of(member_of(referenced, "spec"), "ref");
    const std::string name = referenced.is_null() ? api::text_at(spec["chartRef"], "name") : "";
    application.obstacle = remote_chart(url_of_source(referenced), name,
                                        flux_scalar(member_of(version, version.contains("tag") ? "tag" : "semver")));
    return;
  }
  const json& chart = member_of(referenced.is_null() ? member_of(spec, "chart") : referenced, "spec");
  const std::string url = url_of_source(context.find_setting(member_of(chart, "sourceRef")));
  if (api::text_at(member_of(chart, "sourceRef"), "kind") != "GitRepository") {
    application.obstacle = remote_chart(url, api::text_at(chart, "chart"), flux_scalar(member_of(chart, "version")));
    return;
  }
  const auto directory = directory_in_source(context, member_of(chart, "sourceRef"), api::text_at(chart, "chart"),
                                             "/spec/chart/spec/chart", application);
  if (!directory) return;
  ApplicationSource source{.kind = PathKind::kChart, .path = *directory};
  for (const json& file : member_of(chart, "valuesFiles")) {
    const std::string path = normal_path(context.repository.root + "/" + flux_scalar(file));
    if (member_of(chart, "ignoreMissingValuesFiles") != true || path_exists(path)) source.values_files.push_back(path);
  }
  source.drops_default_values = !source.values_files.empty();
  const json& install = member_of(spec, "install");
  if (member_of(install, "disableHooks") == true) source.helm_options.emplace_back("--no-hooks");
  if (member_of(install, "disableSchemaValidation") == true)
    source.helm_options.emplace_back("--skip-schema-validation");
  if (member_of(install, "crds") == "Skip" || member_of(install, "skipCRDs") == true)
    source.helm_options.emplace_back("--include-crds=false");
  for (const json& reference : member_of(spec, "valuesFrom")) add_values_from(context, reference, source, application);
  if (member_of(spec, "values").is_object()) source.values.push_back(spec["values"]);
  source.release_name = api::text_at(spec, "releaseName");
  if (source.release_name.empty())
    source.release_name = concatenated({target, before_any("-", target), text_at(release, {"metadata", "name"})});
  if (constexpr std::size_t kLongestName = 53; source.release_name.size() > kLongestName)
    application.obstacle = Obstacle{"Flux shortens the name of its release, which is not simulated", "set releaseName"};
  application.sources.push_back(std::move(source));
}

}  // namespace

Application follow_flux(const DeployerContext& context, const WrittenObject& deployer) {
  Application application{.deployer = deployer};
  const json& spec = member_of(deployer.value, "spec");
  if (application.is_deployed_by("HelmRelease")) {
    follow_helm_release(context, deployer.value, application);
  } else {
    follow_kustomization(context, spec, application);
  }
  if (const json& target = member_of(spec, "kubeConfig"); !target.empty())
    application.cluster = text_at(target, {target.contains("secretRef") ? "secretRef" : "configMapRef", "name"});
  return application;
}

std::optional<Application> flux_application_at(const std::string& path) {
  auto repository = survey_repository({path}, {});
  if (!repository) return std::nullopt;
  survey_surroundings(*repository);
  for (const WrittenObject& deployer : repository->deployers) {
    const auto nearest_setting = [&](const json& named) { return written_setting(*repository, named, deployer, ""); };
    if (api::text_at(deployer.value, "kind") != "Kustomization") continue;
    Application application = follow_flux({*repository, nearest_setting}, deployer);
    if (application.variables && application.place() == repository->named.front()) return application;
  }
  return std::nullopt;
}

}  // namespace kubeloop::simulator
