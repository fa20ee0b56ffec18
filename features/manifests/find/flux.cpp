// Follows Flux's Kustomization and HelmRelease. Declared in deployers.hpp.
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <set>
#include <utility>

#include "clusters/spec/cluster_view.hpp"
#include "features/manifests/find/deployers.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/language/assumed_secrets.hpp"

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
      if (!value.contains("ENC[") && value != kAssumedSecretValue && value != kMadeUpValue)
        entries[entry.key()] = std::move(value);
    }
  }
  return entries;
}

json referenced_setting(const DeployerContext& context, const json& reference) {
  return context.find_setting(api::text_at(reference, "kind"), api::text_at(reference, "name"));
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
  const std::string url = url_of_source(referenced_setting(context, source_reference));
  const bool is_own = url.empty() && is_own_flux_source(context.repository, source_reference);
  return local_directory(context.repository, url, path, field, is_own, application);
}

void add_flux_variables(const DeployerContext& context, const json& post_build, Application& application) {
  auto& variables = application.variables.emplace();
  std::set<std::string> names;
  bool has_all = true;
  for (const json& reference : member_of(post_build, "substituteFrom")) {
    const json setting = referenced_setting(context, reference);
    // A Secret that an operator fills has keys that the repository does not show.
    has_all = has_all && member_of(setting, "kind") == member_of(reference, "kind");
    for (const char* field : {"data", "stringData"}) {
      for (const auto& entry : member_of(setting, field).items()) names.insert(entry.key());
    }
    for (auto& [name, value] : readable_entries(setting)) variables[name] = value;
  }
  for (const auto& entry : member_of(post_build, "substitute").items())
    variables[*names.insert(entry.key()).first] = flux_scalar(entry.value());
  if (has_all) application.all_variables = std::move(names);
}

void follow_kustomization(const DeployerContext& context, const json& spec, Application& application) {
  const auto directory =
      directory_in_source(context, member_of(spec, "sourceRef"), api::text_at(spec, "path"), "/spec/path", application);
  if (!directory) return;
  ApplicationSource source{.kind = PathKind::kKustomization, .path = *directory};
  if (const auto package = package_at(*directory); !package || package->kind == PathKind::kChart) {
    source.kind = PathKind::kManifests;
    std::vector<std::string> kustomizations;
    source.resources = manifest_files_of(context.repository, *directory, true, &kustomizations);
    std::erase_if(source.resources, [](const std::string& file) { return file.ends_with(".json"); });
    source.resources.insert(source.resources.end(), kustomizations.begin(), kustomizations.end());
  }
  for (const char* key : {"patches", "images", "components", "namePrefix", "nameSuffix"}) {
    if (!member_of(spec, key).empty()) source.overlay[key] = spec[key];
  }
  application.namespace_ = api::text_at(spec, "targetNamespace");
  if (!application.namespace_.empty()) source.overlay["namespace"] = application.namespace_;
  if (const json& labels = member_of(member_of(spec, "commonMetadata"), "labels"); !labels.empty())
    source.overlay["labels"].push_back({{"pairs", labels}});
  application.sources.push_back(std::move(source));
  if (const json& post_build = member_of(spec, "postBuild"); !post_build.empty())
    add_flux_variables(context, post_build, application);
}

void add_values_from(const DeployerContext& context, const json& reference, ApplicationSource& source,
                     Application& application) {
  const auto entries = readable_entries(referenced_setting(context, reference));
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
  const json referenced = referenced_setting(context, member_of(spec, "chartRef"));
  if (api::text_at(member_of(spec, "chartRef"), "kind") == "OCIRepository") {
    const json& version = member_of(member_of(referenced, "spec"), "ref");
    const std::string name = referenced.is_null() ? api::text_at(spec["chartRef"], "name") : "";
    application.obstacle = remote_chart(url_of_source(referenced), name,
                                        flux_scalar(member_of(version, version.contains("tag") ? "tag" : "semver")));
    return;
  }
  const json& chart = member_of(referenced.is_null() ? member_of(spec, "chart") : referenced, "spec");
  const std::string url = url_of_source(referenced_setting(context, member_of(chart, "sourceRef")));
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
    std::error_code ignored;
    if (member_of(chart, "ignoreMissingValuesFiles") != true || std::filesystem::exists(path, ignored))
      source.values_files.push_back(path);
  }
  for (const json& reference : member_of(spec, "valuesFrom")) add_values_from(context, reference, source, application);
  if (member_of(spec, "values").is_object()) source.values.push_back(spec["values"]);
  source.release_name = api::text_at(spec, "releaseName");
  if (source.release_name.empty())
    source.release_name = concatenated({target, before_any("-", target), text_at(release, {"metadata", "name"})});
  if (!member_of(spec, "postRenderers").empty()) application.obstacle = Obstacle{"postRenderers are not simulated"};
  application.sources.push_back(std::move(source));
}

}  // namespace

Application follow_flux(const DeployerContext& context, const WrittenObject& deployer) {
  Application application{.deployer = deployer};
  if (api::text_at(deployer.value, "kind") == "HelmRelease") {
    follow_helm_release(context, deployer.value, application);
    return application;
  }
  follow_kustomization(context, member_of(deployer.value, "spec"), application);
  // `flux bootstrap` gives this name to the Kustomization of a whole cluster.
  if (text_at(deployer.value, {"metadata", "name"}) == "flux-system" && !application.sources.empty())
    application.cluster = shown_path(application.place());
  return application;
}

std::optional<Application> flux_application_at(const std::string& path) {
  auto repository = survey_repository({path}, {});
  if (!repository) return std::nullopt;
  survey_surroundings(*repository);
  for (const WrittenObject& deployer : repository->deployers) {
    const auto nearest_setting = [&](const std::string& kind, const std::string& name) {
      const auto [first, last] = repository->settings.equal_range(kind + "/" + name);
      const auto nearest = std::ranges::max_element(
          first, last, {}, [&](const auto& entry) { return shared_segments(entry.second.file, deployer.file); });
      return nearest == last ? json() : nearest->second.value;
    };
    if (api::text_at(deployer.value, "kind") != "Kustomization") continue;
    Application application = follow_flux({*repository, nearest_setting}, deployer);
    if (application.variables && application.place() == repository->named.front()) return application;
  }
  return std::nullopt;
}

}  // namespace kubeloop::simulator
