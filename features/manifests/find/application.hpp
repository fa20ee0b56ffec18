// One application of a repository: what is rendered, with which settings, and to which cluster it goes.
#pragma once
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "features/manifests/find/repository.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/os/kernel/made_up.hpp"
#include "scenario-runner/language/finding_rules.hpp"

namespace kubeloop::simulator {

// Stands for a variable or an encrypted value that the repository does not reveal. It is valid in most names.
using kubelet_sim::kMadeUpValue;

struct ApplicationSource {
  PathKind kind = PathKind::kManifests;  // or kChart or kKustomization
  std::string path;                      // absolute, like all paths here
  std::vector<std::string> resources{};  // of plain manifests: the files; for Flux also kustomizations below `path`
  nlohmann::json overlay{};              // the keys that a deployer writes into the kustomization, or null

  // Of a chart. Later ones win: the files, the values, the options.
  std::vector<std::string> values_files{};
  std::vector<nlohmann::json> values{};
  std::vector<std::string> helm_options{};
  std::string release_name{};
  bool drops_default_values = false;  // its values.yaml does not count
  bool skips_schema = false;          // its values are not validated, because Helm would read outside the chart
};

// Why an application is not checked.
struct Obstacle {
  std::string text;
  std::string remedy{};
  bool is_mistake = false;  // of the repository, and not a limit of kubeloop
  std::string field{};      // the JSON pointer of its cause in the deployer, if that is known
};

struct Application {
  std::string name{};
  std::vector<ApplicationSource> sources{};
  std::string namespace_{};  // for objects without one
  std::optional<Obstacle> obstacle{};
  std::set<std::string> inputs{};        // the files and directories that rendering reads
  bool lifts_load_restrictions = false;  // Kustomize may read files outside a kustomization's directory

  std::string cluster{};  // its name; "" for an application that is checked alone

  // Only if a deployer has led to it:
  std::optional<WrittenObject> deployer{};
  std::optional<std::map<std::string, std::string>> variables{};  // the known ones, if Flux substitutes
  std::optional<std::set<std::string>> all_variables{};           // with encrypted ones, if all sources are here
  std::vector<FileFinding> mistakes{};                            // in the deployer itself

  [[nodiscard]] bool is_deployed_by(std::string_view kind) const {
    return deployer && api::text_at(deployer->value, "kind") == kind;
  }
  // Its first path, or else the file of its deployer.
  [[nodiscard]] const std::string& place() const { return sources.empty() ? deployer->file : sources.front().path; }
};

}  // namespace kubeloop::simulator
