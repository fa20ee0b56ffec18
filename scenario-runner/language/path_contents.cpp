// Applies the rule of path_contents.hpp. To tell a scenario's own manifests from others, it looks for their names in
// the scenarios.
#include "scenario-runner/language/path_contents.hpp"

#include <algorithm>
#include <filesystem>
#include <set>

#include "libs/api/codec/json_member.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"
#include "scenario-runner/language/input_files.hpp"
#include "scenario-runner/language/loading.hpp"
#include "scenario-runner/language/manifest_file.hpp"
#include "scenario-runner/language/matrix.hpp"
#include "scenario-runner/language/scenario_folders.hpp"

namespace kubeloop::simulator {
namespace {

namespace fs = std::filesystem;

// One spelling for each path, so that paths can be compared.
fs::path comparable_path(const fs::path& path) {
  std::error_code ignored;
  return (fs::absolute(path, ignored) / "").lexically_normal().parent_path();
}

bool lies_below(const fs::path& path, const fs::path& directory) {
  return comparable_path(path).string().starts_with((comparable_path(directory) / "").string());
}

// The paths that scenarios name: in an apply step, in the command of a program, or anywhere else.
class NamedPaths {
 public:
  void add_scenario(const std::string& path) {
    const auto document = read_scenario_document(path, read_referenced_file(path).value_or(""));
    if (!document) return;
    directory_ = fs::path(path).parent_path();
    add_value(document->value, false);
    if (!api::member_of(document->value, "spec").contains("matrix")) return;
    Source source(path, *document);
    for (const auto& combination : expand_matrix(source, {})) add_value(combination.document.value, false);
  }

  [[nodiscard]] bool has(const std::string& manifest) const {
    fs::path path = comparable_path(manifest);
    if (words_.contains(path)) return true;
    while (path.has_relative_path() && !applied_.contains(path)) path = path.parent_path();
    return applied_.contains(path);
  }

 private:
  void add_value(const nlohmann::json& value, bool is_applied) {
    if (value.is_string()) return add_text(value.get_ref<const std::string&>(), is_applied);
    if (!value.is_structured()) return;
    for (const auto& item : value.items())
      add_value(item.value(), value.is_object() ? item.key() == "file" : is_applied);
  }

  void add_text(const std::string& text, bool is_applied) {
    if (is_applied) applied_.insert(comparable_path(directory_ / text));
    std::string spaced = text;
    std::ranges::replace_if(spaced, [](char c) { return is_space(c) || c == '='; }, ' ');
    for (const auto word : split(spaced, ' ')) {
      if (word.empty()) continue;
      if (follows_file_option_) applied_.insert(comparable_path(directory_ / word));
      if (word.contains('.') || word.contains('/')) words_.insert(comparable_path(directory_ / word));
      follows_file_option_ = word == "-f" || word == "-k" || word == "--filename";
    }
  }

  fs::path directory_;  // of the scenario that is being read
  bool follows_file_option_ = false;
  std::set<fs::path> words_;
  // Only these stand for all files below them: the "." of `go run .` applies no manifest.
  std::set<fs::path> applied_;
};

PathKind kind_of_file(const std::string& path) {
  const auto text = read_user_file(path, {.max_bytes = api::kMaxManifestBytes});
  if (!text) return PathKind::kUnknown;
  if (fs::path(path).filename() == kProjectFileName) return PathKind::kProjectFile;
  const PathKind kind = kind_of_text(*text, path);
  return kind == PathKind::kOtherYaml && load_cluster_file(InputFile::named(path)) ? PathKind::kClusterFile : kind;
}

// For a directory with scenarios and without a marker file.
void weigh_manifests(const DirectorySearch& found, PathContents& contents) {
  contents.kind = PathKind::kScenarios;
  const std::vector<std::string> manifests = found.manifests();
  if (manifests.empty() && found.packages.empty()) return;
  NamedPaths named;
  for (const auto& path : found.scenarios) named.add_scenario(path);
  for (const auto& path : found.workloads) named.add_scenario(path);
  const auto is_at_top = [top = comparable_path(contents.path)](const std::string& path) {
    return comparable_path(path).parent_path() == top;
  };
  const bool has_top_scenario = std::ranges::any_of(found.scenarios, is_at_top);
  // A test that applies the applications of a repository does not check them.
  std::error_code ignored;
  const bool is_repository = fs::exists(fs::path(contents.path) / ".git", ignored);
  const auto is_application = [&](const std::string& path) {
    return is_repository && std::ranges::none_of(found.scenarios, [&path](const std::string& scenario) {
             return lies_below(path, comparable_path(scenario).parent_path());
           });
  };
  for (const auto& path : manifests) {
    const bool is_above_scenarios = !has_top_scenario && is_at_top(path);
    contents.is_mixed = contents.is_mixed || is_above_scenarios;
    const bool is_used = named.has(path);
    if (!is_used || is_application(path)) contents.other_manifests.push_back(path);
    if (!is_used && is_above_scenarios) contents.kind = PathKind::kManifests;
  }
  for (const auto& path : found.packages) {
    const auto is_inside = [&path](const std::string& scenario) { return lies_below(scenario, path); };
    if (!named.has(path) || is_application(path) || std::ranges::any_of(found.scenarios, is_inside))
      contents.other_manifests.push_back(path);
  }
  std::ranges::sort(contents.other_manifests);
  contents.is_mixed = contents.is_mixed || !contents.other_manifests.empty();
}

}  // namespace

PathContents contents_of(const std::string& path) {
  PathContents contents{.path = path};
  const auto package = package_at(path);
  if (std::error_code ignored; !fs::is_directory(path, ignored)) {
    contents.kind = package ? package->kind : kind_of_file(path);
    return contents;
  }
  const DirectorySearch found = search_directory(path);
  contents.scenarios = found.scenarios;
  if (package) {
    contents.kind = package->kind;
    contents.is_mixed = !found.scenarios.empty();
  } else if (!found.scenarios.empty()) {
    weigh_manifests(found, contents);
  } else if (const auto manifests = read_manifests(path); !manifests || !manifests->empty()) {
    contents.kind = PathKind::kManifests;
  }
  return contents;
}

}  // namespace kubeloop::simulator
