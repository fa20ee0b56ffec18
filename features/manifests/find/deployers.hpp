// Follows the objects of Flux and Argo CD to the applications that they deploy. One that is in another repository, or
// that cannot be followed, gets an obstacle. Nothing is started.
#pragma once
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "features/manifests/find/application.hpp"

namespace kubeloop::simulator {

struct DeployerContext {
  const Repository& repository;
  // The ConfigMap, Secret or Flux source that a reference with a kind and a name means; null if there is none.
  std::function<nlohmann::json(const nlohmann::json& reference)> find_setting;
};

// `deployer` passes is_deployer(). The names and inputs of the applications are left to the caller.
std::vector<Application> follow_deployer(const DeployerContext& context, const WrittenObject& deployer);

// The application of the Flux Kustomization that deploys this directory with variables, if its repository has one.
std::optional<Application> flux_application_at(const std::string& path);

// Of the repository's files, the setting that `deployer` most likely means: by its namespace, and by paths that are
// like `cluster` and the deployer's own.
nlohmann::json written_setting(const Repository& repository, const nlohmann::json& reference,
                               const WrittenObject& deployer, const std::string& cluster);
// Flux looks in the deployer's own namespace, unless the reference has one.
std::string namespace_of_reference(const nlohmann::json& reference, const WrittenObject& deployer);

// "HelmRelease shop/web"
std::string deployer_name(const nlohmann::json& deployer);
std::string qualified_name(const std::string& kind, const std::string& space, const std::string& name);

// --- The parts, for each other.

Application follow_flux(const DeployerContext& context, const WrittenObject& deployer);  // flux.cpp
// One for the sources in this repository, and one for each other source.
std::vector<Application> follow_argo_cd(const DeployerContext& context, const WrittenObject& deployer);  // argo_cd.cpp
// The Applications of an ApplicationSet. The error says what is not simulated.
Result<std::vector<nlohmann::json>> generate_applications(const Repository& repository, const nlohmann::json& set);

// The directory that `path` names in the repository at `url`, if that is this one. An empty `url` stands for this one.
// Otherwise, and if the directory is missing, `application` gets an obstacle at the deployer's `field`. With
// `is_surely_own`, an empty `url` is no guess, so a missing directory is a mistake.
std::optional<std::string> local_directory(const Repository& repository, const std::string& url,
                                           const std::string& path, const char* field, bool is_surely_own,
                                           Application& application);
// Whether Kustomize would find a kustomization there.
bool has_kustomization_file(const std::string& directory);
// For a chart in a Helm repository or a registry. With a `url` that ends in the chart's name, `chart` is "".
Obstacle remote_chart(const std::string& url, const std::string& chart, const std::string& version);

}  // namespace kubeloop::simulator
