// Finds the scenarios in a folder, and names what looks like one but is left out. find_scenario_files() is declared in
// input_files.hpp.
#include "scenario-runner/language/scenario_folders.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "libs/api/codec/json_member.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"
#include "scenario-runner/language/input_files.hpp"
#include "scenario-runner/language/path_kind.hpp"

namespace kubeloop::simulator {
namespace {

namespace fs = std::filesystem;

constexpr int kMaxFolderDepth = 3;
constexpr std::size_t kMaxFolderEntries = 100'000;   // in all folders below one that is named
constexpr std::size_t kMaxMisnamedBytes = 1u << 20;  // a larger file is opened only if it is named like YAML

// Stricter, because programs, documentation and reports also mention scenarios.
bool is_misnamed_scenario(const fs::path& path) {
  const auto text = read_user_file(path, {.max_bytes = kMaxMisnamedBytes, .pipes = Pipes::kRefuse});
  if (!text || !text->contains("kubeloop.dev/v")) return false;
  const auto documents = api::parse_yaml(*text, "");
  if (!documents) return to_lower(path.filename().string()).contains(".yaml");
  return !documents->empty() && to_lower(api::text_at(documents->front().value, "kind")) == "scenario";
}

// Where in the directory an entry lies.
struct SearchPlace {
  int depth = 0;
  std::string why_not{};  // why scenarios here are not run; "" = they are
  bool is_hidden = false;
  bool is_in_package = false;

  [[nodiscard]] bool has_plain_manifests() const { return !is_hidden && !is_in_package; }
};

class ScenarioSearch {
 public:
  DirectorySearch found;

  void search(const fs::path& folder, const SearchPlace& place) {
    std::error_code error;
    for (fs::directory_iterator entry(folder, error); !error && entry != fs::directory_iterator();
         entry.increment(error)) {
      found.has_too_many_entries = ++entries_ > kMaxFolderEntries;
      if (found.has_too_many_entries) return;
      if (!is_folder_clutter(entry->path().filename().string())) take(*entry, place);
    }
    if (error) leave_out(folder, error.message());
  }

 private:
  void leave_out(const fs::path& path, std::string_view why) {
    found.notes.push_back(fmt::format("{} is left out: {}", path.string(), why));
  }

  void take(const fs::directory_entry& entry, SearchPlace place) {
    const fs::path& path = entry.path();
    const std::string extension = to_lower(path.extension().string());
    const bool is_hidden = path.filename().string().starts_with('.');
    place.is_hidden = place.is_hidden || is_hidden;
    std::error_code ignored;
    if (!entry.is_directory(ignored)) {
      if (extension == ".yaml" || extension == ".yml") return take_yaml(path, place);
      if (extension == ".json" && place.has_plain_manifests()) found.json_files.push_back(path);
      if (is_misnamed_scenario(path)) leave_out(path, "it is a scenario, but its name does not end in .yaml or .yml");
    } else if (entry.is_symlink(ignored)) {
      if (place.why_not.empty()) leave_out(path, "links to directories are not followed");
    } else {
      if (is_hidden) place.why_not = "it is in a hidden directory";
      if (++place.depth > kMaxFolderDepth)
        place.why_not = fmt::format("it is more than {} directories deep", kMaxFolderDepth);
      if (place.has_plain_manifests() && package_at(path)) {
        found.packages.push_back(path);
        place.is_in_package = true;
      }
      search(path, place);
    }
  }

  void take_yaml(const fs::path& path, const SearchPlace& place) {
    const auto text = read_referenced_file(path);
    const PathKind kind = text ? kind_of_text(*text, path) : PathKind::kUnknown;
    if (kind == PathKind::kManifests && place.has_plain_manifests()) found.yaml_manifests.push_back(path);
    if (!place.why_not.empty()) {
      if (kind == PathKind::kScenarios) leave_out(path, place.why_not);
    } else if (!text) {
      found.notes.push_back(text.error().message() + "; it is left out");
    } else if (kind == PathKind::kScenarios) {
      found.scenarios.push_back(path);
    } else if (kind == PathKind::kChecks) {
      leave_out(path, "it has only checks");
    } else if (kind == PathKind::kWorkloads) {
      found.workloads.push_back(path);
      leave_out(path, "workloads run only when their file is named");
    } else if (kind == PathKind::kOtherYaml && text->contains("steps:") && place.has_plain_manifests()) {
      leave_out(path, "it has neither kubeloop's apiVersion nor the kind Scenario");
    } else if (std::ranges::all_of(*text, is_space)) {
      leave_out(path, "it is empty");
    }
  }

  std::size_t entries_ = 0;
};

}  // namespace

std::vector<std::string> DirectorySearch::manifests() const {
  std::vector<std::string> files = yaml_manifests;
  for (const auto& path : json_files) {
    const auto text = read_user_file(path, {.max_bytes = kMaxMisnamedBytes, .pipes = Pipes::kRefuse});
    if (text && text->contains("apiVersion") && kind_of_text(*text, path) == PathKind::kManifests)
      files.push_back(path);
  }
  std::ranges::sort(files);
  return files;
}

DirectorySearch search_directory(const std::string& path) {
  ScenarioSearch search;
  search.search(path, {});
  DirectorySearch& found = search.found;
  for (auto* list : {&found.scenarios, &found.workloads, &found.packages, &found.notes}) std::ranges::sort(*list);
  return std::move(found);
}

Result<std::vector<InputFile>> find_scenario_files(const std::vector<std::string>& named,
                                                   const std::function<void(const std::string&)>& note) {
  std::vector<InputFile> files;
  for (const auto& path : named) {
    if (std::error_code ignored; !fs::is_directory(path, ignored)) {
      files.push_back(InputFile::named(path));
      continue;
    }
    DirectorySearch search = search_directory(path);
    if (search.has_too_many_entries) {
      return failure(413, "RequestEntityTooLarge", fmt::format("{}: more than {} files", path, kMaxFolderEntries));
    }
    if (note) std::ranges::for_each(search.notes, note);
    if (search.scenarios.empty()) return failure(400, "BadRequest", path + ": no scenarios in this directory");
    for (auto& scenario : search.scenarios) files.push_back(InputFile::found(std::move(scenario), path));
  }
  if (files.size() > kMaxScenarioFiles) {
    return failure(413, "RequestEntityTooLarge", fmt::format("more than {} files", kMaxScenarioFiles));
  }
  return files;
}

}  // namespace kubeloop::simulator
