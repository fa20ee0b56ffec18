// The files of a repository, sorted by what they are. Paths are absolute, and all lists are in the order of their
// paths. Nothing is started, and nothing outside the repository is read.
#pragma once
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "libs/base/result.hpp"
#include "scenario-runner/language/path_kind.hpp"

namespace kubeloop::simulator {

inline constexpr std::size_t kMaxRepositoryEntries = 200'000;  // files and directories

struct WrittenObject {
  nlohmann::json value;
  std::string file;
  int line = 1;
};

inline constexpr const char* kExcluded = "it is excluded";

// A file, or a directory that is not entered, with what it is if no application reads it.
struct RepositoryEntry {
  std::string path;
  std::string reason;               // why it is not checked then
  bool is_left_out = false;         // it may have manifests
  std::string chart{};              // the chart with which Helm reads it; "" if none
  bool is_in_chart = false;         // it lies below a chart, but Helm does not read it by itself
  bool is_invalid = false;          // it is no valid YAML, and has no header of an object
  std::vector<std::string> keys{};  // of valid YAML without an object: those at its top
};

struct Repository {
  std::string root;                     // of the Git repository; without one, the current directory or the named one
  bool has_git = false;                 // whether `root` is that of Git
  std::set<std::string> names;          // the last segments of its remotes' URLs and of `root`, in lower case
  std::vector<std::string> named;       // the paths on the command line
  std::vector<std::string> exclusions;  // patterns, as absolute paths

  // Below the named paths; after survey_surroundings(), perhaps also from the rest of the repository:
  std::vector<Package> packages;  // without subcharts
  std::vector<std::string> manifest_files;
  std::vector<RepositoryEntry> entries;
  std::set<std::string> value_keys;  // at the top of any chart's values.yaml
  bool has_scenarios = false;
  bool has_foreign_files = false;        // which a reader of plain manifests would fail on, or pass over
  std::set<std::string> with_variants;   // directories whose subdirectories have different versions of one object
  std::vector<WrittenObject> deployers;  // see is_deployer()
  // ConfigMaps, Secrets and Flux's sources, by "KIND/NAME".
  std::multimap<std::string, WrittenObject> settings;
  std::map<std::string, std::string> source_ignores;  // the texts of Flux's .sourceignore, by their directories
  bool has_lenient_flux = false;                      // it replaces an undefined variable with nothing
  bool has_unrestricted_argo_cd = false;              // its Kustomize reads files outside a kustomization's directory

  // Also through links. Git's own files are outside, because they can hold credentials.
  [[nodiscard]] bool contains(const std::string& path) const;
  [[nodiscard]] bool is_named_or_below(const std::string& path) const;
  [[nodiscard]] bool is_excluded(const std::string& path) const;
};

// Only with `named` and the fields before it.
Repository repository_around(const std::vector<std::string>& paths);
// Reads what is below `paths`. An exclusion is a path or a shell pattern, in which * also matches slashes.
Result<Repository> survey_repository(const std::vector<std::string>& paths, const std::vector<std::string>& exclusions);
// Adds the rest of the repository if that has deployers, or `in_any_case`: it may go to the same clusters.
void survey_surroundings(Repository& repository, bool in_any_case = false);

// The YAML and JSON files below a directory, also hidden ones. `enters` is asked for each subdirectory.
std::vector<std::string> files_for_deployer(const Repository& repository, const std::string& directory,
                                            const std::function<bool(const std::string&)>& enters);
// Whether Argo CD takes the file for manifests, even if they are broken.
bool is_read_by_argo_cd(const Repository& repository, const std::string& path);
// Whether Flux leaves the file out of its copy of the repository. `more_patterns` is spec.ignore of its source.
bool is_ignored_by_flux(const Repository& repository, const std::string& path, const std::string& more_patterns = "");

// Whether it is Flux's Kustomization or HelmRelease, or Argo CD's Application or ApplicationSet.
bool is_deployer(const nlohmann::json& object);

// Absolute, and without "..", "." or a slash at its end. Links are not resolved.
std::string normal_path(const std::string& path);
// Relative to the current directory, if it is below it.
std::string shown_path(const std::string& path);
std::string directory_above(const std::string& path);
// "" if it cannot be read.
std::string text_of_repository_file(const std::string& path);
bool is_at_or_below(const std::string& path, const std::string& directory);
// "https://example.com/team/Shop.git" gives "shop".
std::string repository_name_of(const std::string& url);
// How many names of directories the two paths share, at any position. It tells which of several files belongs to the
// same cluster or environment.
std::size_t shared_segments(const std::string& path, const std::string& other);

}  // namespace kubeloop::simulator
