// Follows Argo CD's Application. Declared in deployers.hpp.
#include <fmt/format.h>
#include <fnmatch.h>

#include <algorithm>
#include <filesystem>
#include <utility>

#include "clusters/spec/cluster_view.hpp"
#include "features/manifests/find/deployers.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/base/text.hpp"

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
  if (!member_of(helm, "fileParameters").empty()) application.obstacle = Obstacle{"fileParameters are not simulated"};
}

void add_argo_directory(const Repository& repository, const json& settings, ApplicationSource& source,
                        Application& application) {
  source.resources = manifest_files_of(repository, source.path, member_of(settings, "recurse") == true);
  std::erase_if(source.resources, [&](const std::string& file) {
    const std::string name = fs::path(file).lexically_relative(source.path);
    const std::string& included = api::text_at(settings, "include");
    return matches_argo_glob(api::text_at(settings, "exclude"), name) ||
           (!included.empty() && !matches_argo_glob(included, name));
  });
  std::error_code error;
  for (fs::directory_iterator entry(source.path, error), end; !error && entry != end; entry.increment(error)) {
    if (entry->path().extension() == ".jsonnet") application.obstacle = Obstacle{"Jsonnet is not rendered"};
  }
}

// Adds the source to `application`, or gives that an obstacle.
void add_argo_source(const Repository& repository, const json& written, Application& application) {
  const std::string& url = api::text_at(written, "repoURL");
  if (!api::text_at(written, "chart").empty() || url.starts_with("oci://")) {
    application.obstacle = remote_chart(url, api::text_at(written, "chart"), api::text_at(written, "targetRevision"));
    return;
  }
  const auto directory =
      local_directory(repository, url, api::text_at(written, "path"), "/spec/source/path", false, application);
  if (!directory) return;
  const auto package = written.contains("directory") ? std::nullopt : package_at(*directory);
  ApplicationSource source{.kind = package ? package->kind : PathKind::kManifests, .path = *directory};
  if (source.kind == PathKind::kChart) {
    source.release_name = text_at(written, {"helm", "releaseName"});
    if (source.release_name.empty()) source.release_name = text_at(application.deployer->value, {"metadata", "name"});
    add_argo_values(repository, member_of(written, "helm"), source, application);
  } else if (package) {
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
      continue;
    }
    const std::string release = text_at(written, {"helm", "releaseName"});
    local.unseen_releases.push_back(release.empty() ? text_at(deployer.value, {"metadata", "name"}) : release);
    applications.push_back(std::move(part));
  }
  if (!local.sources.empty()) applications.push_back(std::move(local));
  return applications;
}

}  // namespace kubeloop::simulator
