// Follows Argo CD's Application. Declared in deployers.hpp.
#include <fmt/format.h>
#include <fnmatch.h>

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <utility>

#include "clusters/spec/cluster_view.hpp"
#include "features/manifests/find/deployer_mistakes.hpp"
#include "features/manifests/find/deployers.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/base/text.hpp"
#include "libs/base/whole_files.hpp"

namespace kubeloop::simulator {
namespace {

namespace fs = std::filesystem;
using api::member_of;
using nlohmann::json;

// "*.yaml" or "{a.yaml,b/*}"
bool matches_argo_glob(const std::string& pattern, const std::string& path) {
  const auto open = pattern.find('{');
  const auto close = pattern.find('}', open);
  if (close == std::string::npos) return ::fnmatch(pattern.c_str(), path.c_str(), 0) == 0;
  const std::string choices = pattern.substr(open + 1, close - open - 1);
  return std::ranges::any_of(split(choices, ','), [&](std::string_view choice) {
    const std::string chosen = concatenated({pattern.substr(0, open), choice, pattern.substr(close + 1)});
    return ::fnmatch(chosen.c_str(), path.c_str(), 0) == 0;
  });
}

// "nginx:1.27", "nginx=mirror/nginx:1.27" or "nginx@sha256:...", as `kustomize edit set image` reads them.
json kustomize_image_of(const std::string& text) {
  const auto equals = text.find('=');
  std::string image = text.substr(equals + 1);
  json entry;
  if (const auto at = image.find('@'); at != std::string::npos) {
    entry["digest"] = image.substr(at + 1);
    image.resize(at);
  }
  if (const auto colon = image.find(':', image.rfind('/') + 1); colon != std::string::npos) {
    entry["newTag"] = image.substr(colon + 1);
    image.resize(colon);
  }
  entry["name"] = equals == std::string::npos ? image : text.substr(0, equals);
  entry["newName"] = image;
  return entry;
}

json argo_overlay(const json& kustomize) {
  json overlay;
  for (const char* key : {"namePrefix", "nameSuffix", "namespace", "commonAnnotations", "patches", "components"}) {
    if (!member_of(kustomize, key).empty()) overlay[key] = kustomize[key];
  }
  if (const json& labels = member_of(kustomize, "commonLabels"); !labels.empty())
    overlay["labels"].push_back(
        {{"pairs", labels}, {"includeSelectors", member_of(kustomize, "labelWithoutSelector") != true}});
  for (const json& image : member_of(kustomize, "images")) {
    if (image.is_string()) overlay["images"].push_back(kustomize_image_of(image.get<std::string>()));
  }
  for (const json& entry : member_of(kustomize, "replicas")) {
    const json& count = member_of(entry, "count");
    overlay["replicas"].push_back(
        {{"name", member_of(entry, "name")},
         {"count", count.is_string() ? json(leading_number<int>(count.get<std::string>())) : count}});
  }
  return overlay;
}

void add_argo_values(const Repository& repository, const json& helm, ApplicationSource& source,
                     Application& application) {
  for (const json& file : member_of(helm, "valueFiles")) {
    const std::string name = file.is_string() ? file.get<std::string>() : "";
    // "$values/a.yaml" begins at the root of another source, and "/a.yaml" at that of this one.
    const bool is_from_root = name.starts_with('$') || name.starts_with('/');
    const std::string path =
        normal_path(is_from_root ? repository.root + "/" + name.substr(name.find('/') + 1) : source.path + "/" + name);
    std::error_code ignored;
    if (name.find_first_of("*?[") != std::string::npos) {
      const auto before = source.values_files.size();
      const std::string top = directory_above(path.substr(0, path.find_first_of("*?[")));
      for (const auto& found :
           repository.contains(top) ? files_for_deployer(repository, top, path_exists) : std::vector<std::string>()) {
        if (::fnmatch(path.c_str(), found.c_str(), FNM_PATHNAME) == 0) source.values_files.push_back(found);
      }
      if (name.contains("**")) application.obstacle = Obstacle{"** in valueFiles is not simulated"};
      if (name.contains("**") || source.values_files.size() > before) continue;
    }
    if (fs::exists(path, ignored)) {
      source.values_files.push_back(path);
    } else if (name.contains("://") || name.starts_with('$')) {
      application.obstacle = Obstacle{"its values are not in this repository: " + name};
    } else if (member_of(helm, "ignoreMissingValueFiles") != true) {
      application.obstacle = Obstacle{"there is no values file " + shown_path(path), "correct valueFiles", true,
                                      "/spec/source/helm/valueFiles"};
    }
  }
  const auto written = api::parse_yaml(api::text_at(helm, "values"), "helm.values", api::RepeatedKeys::kUseLast);
  if (member_of(helm, "valuesObject").is_object()) {
    source.values.push_back(helm["valuesObject"]);
  } else if (!written) {
    application.obstacle = Obstacle{written.error().message(), "", true};
  } else if (!written->empty()) {
    source.values.push_back(written->front().value);
  }
  for (const json& parameter : member_of(helm, "parameters")) {
    std::string value;
    const std::string& text = api::text_at(parameter, "value");
    for (const char c : text)
      value += c == ',' && !text.starts_with('{') && !value.ends_with('\\') ? "\\," : std::string(1, c);
    if (value.contains("ARGOCD_")) value = kMadeUpValue;  // a variable of the build environment
    source.helm_options.push_back(fmt::format("--set{}={}={}",
                                              member_of(parameter, "forceString") == true ? "-string" : "",
                                              api::text_at(parameter, "name"), value));
  }
  if (member_of(helm, "skipCrds") == true) source.helm_options.emplace_back("--include-crds=false");
  if (member_of(helm, "skipSchemaValidation") == true) source.helm_options.emplace_back("--skip-schema-validation");
}

void add_argo_directory(const Repository& repository, const json& settings, ApplicationSource& source,
                        Application& application) {
  source.resources =
      files_for_deployer(repository, source.path, [&](const auto&) { return member_of(settings, "recurse") == true; });
  std::erase_if(source.resources, [&](const std::string& file) {
    const std::string name = fs::path(file).lexically_relative(source.path);
    const std::string& included = api::text_at(settings, "include");
    return matches_argo_glob(api::text_at(settings, "exclude"), name) ||
           (!included.empty() && !matches_argo_glob(included, name)) || !is_read_by_argo_cd(repository, file);
  });
  std::error_code error;
  for (fs::directory_iterator entry(source.path, error), end; !error && entry != end; entry.increment(error)) {
    if (entry->path().extension() == ".jsonnet") application.obstacle = Obstacle{"Jsonnet is not rendered"};
  }
}

// Argo CD drops empty settings before it looks at them.
bool has_argo_settings(const json& settings) {
  if (!settings.is_object()) return !settings.empty() && settings != false && settings != "";
  return std::any_of(settings.begin(), settings.end(), has_argo_settings);
}

// Tools such as the Image Updater commit their parameters to these files.
void merge_source_files(const Repository& repository, const std::string& directory, json& written,
                        Application& application) {
  const std::string name = text_at(application.deployer->value, {"metadata", "name"});
  for (const auto& file : {directory + "/.argocd-source.yaml", directory + "/.argocd-source-" + name + ".yaml"}) {
    if (!path_exists(file) || !repository.contains(file)) continue;
    const auto documents = api::parse_yaml(text_of_repository_file(file), shown_path(file));
    if (!documents) application.obstacle = Obstacle{documents.error().message(), "", true};
    if (!documents || documents->empty()) continue;
    written.merge_patch(documents->front().value);
    const json as_deployer = {{"kind", "Application"}, {"spec", {{"source", documents->front().value}}}};
    check_fields_of_deployer({as_deployer, file}, application);
  }
}

// Adds the source to `application`, or gives that an obstacle.
void add_argo_source(const Repository& repository, json written, Application& application) {
  const std::string url = api::text_at(written, "repoURL");
  if (!api::text_at(written, "chart").empty() || url.starts_with("oci://")) {
    application.obstacle = remote_chart(url, api::text_at(written, "chart"), api::text_at(written, "targetRevision"));
    return;
  }
  const auto directory =
      local_directory(repository, url, api::text_at(written, "path"), "/spec/source/path", false, application);
  if (!directory) return;
  merge_source_files(repository, *directory, written, application);
  const auto package = package_at(*directory);
  ApplicationSource source{.kind = package ? package->kind : PathKind::kManifests, .path = *directory};
  int types = 0;
  for (const auto& [key, kind] : {std::pair("helm", PathKind::kChart), std::pair("kustomize", PathKind::kKustomization),
                                  std::pair("directory", PathKind::kManifests)}) {
    if (!has_argo_settings(member_of(written, key))) continue;
    source.kind = kind;
    if (++types > 1) application.obstacle = Obstacle{"it has more than one of helm, kustomize and directory", "", true};
  }
  if (source.kind == PathKind::kKustomization && !has_kustomization_file(*directory))
    application.obstacle = Obstacle{shown_path(*directory) + " has no kustomization.yaml", "remove kustomize", true};
  if (source.kind == PathKind::kChart) {
    source.release_name = text_at(written, {"helm", "releaseName"});
    if (source.release_name.empty()) source.release_name = text_at(application.deployer->value, {"metadata", "name"});
    add_argo_values(repository, member_of(written, "helm"), source, application);
  } else if (source.kind == PathKind::kKustomization) {
    source.overlay = argo_overlay(member_of(written, "kustomize"));
  } else {
    add_argo_directory(repository, member_of(written, "directory"), source, application);
  }
  if (written.contains("plugin")) application.obstacle = Obstacle{"a plugin of Argo CD renders it"};
  application.sources.push_back(std::move(source));
}

}  // namespace

std::vector<Application> follow_argo_cd(const DeployerContext& context, const WrittenObject& deployer) {
  const json& spec = member_of(deployer.value, "spec");
  const json& destination = member_of(spec, "destination");
  Application blank{.namespace_ = api::text_at(destination, "namespace"), .deployer = deployer};
  blank.cluster = api::text_at(destination, destination.contains("name") ? "name" : "server");
  if (blank.cluster == "in-cluster" || blank.cluster.contains("kubernetes.default.svc")) blank.cluster.clear();
  const json sources = member_of(spec, "sources").empty() ? json::array({member_of(spec, "source")}) : spec["sources"];
  Application local = blank;
  std::vector<Application> applications;
  for (const json& written : sources) {
    if (!written.contains("path") && !written.contains("chart")) continue;  // it only lends its files to the others
    Application part = blank;
    add_argo_source(context.repository, written, part);
    if (!part.obstacle) {
      local.sources.push_back(std::move(part.sources.front()));
      std::ranges::move(part.mistakes, std::back_inserter(local.mistakes));
    } else {
      applications.push_back(std::move(part));
    }
  }
  if (!local.sources.empty()) applications.push_back(std::move(local));
  return applications;
}

}  // namespace kubeloop::simulator
