// Finds labs in folders, the files in a lab, and the programs that it needs. Nothing that looks like a part of a lab is
// passed over in silence. Declared in lab.hpp.
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <filesystem>

#include "features/labs/killercoda/scenario.hpp"
#include "features/labs/lab.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"
#include "scenario-runner/language/input_files.hpp"

namespace kubeloop::lab {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kMaxWorkFiles = 100;  // and folders
constexpr std::size_t kMaxSearchedDirectories = 20'000;

// "Play.YML.txt" becomes "play.yaml".
std::string intended_name(const fs::path& path) {
  fs::path name = to_lower(path.filename().string());
  if (name.extension() == ".txt") name = name.stem();
  if (name.extension() == ".yml") name.replace_extension(".yaml");
  return name;
}

bool is_lab_folder(const fs::path& folder) {
  std::error_code ignored;
  return std::ranges::any_of(fs::directory_iterator(folder, ignored), [](const fs::directory_entry& entry) {
    const std::string name = intended_name(entry.path());
    return name == "lab.yaml" || name == "task.md";
  });
}

// Deep in a repository, a task.md, a lab.yaml or an index.json may belong to something else.
bool has_more_signs_of_lab(const fs::path& folder) {
  if (killercoda::is_scenario(folder)) {
    const std::string index = simulator::read_referenced_file(folder / "index.json").value_or("");
    return index.contains("\"backend\"") || index.contains("\"details\"");
  }
  std::error_code ignored;
  return std::ranges::count_if(std::array{"lab.yaml", "task.md", "checks.yaml"},
                               [&](const char* name) { return fs::exists(folder / name, ignored); }) > 1;
}

struct LabSearch {
  std::vector<std::string> found;
  std::size_t directories = 0;
  bool is_cut_short = false;

  void visit(const fs::path& folder, int depth) {
    if (++directories > kMaxSearchedDirectories || depth > kMaxLabDepth) {
      is_cut_short = true;
      return;
    }
    const bool is_scenario = killercoda::is_scenario(folder);
    if ((is_scenario || is_lab_folder(folder)) && (depth <= 1 || has_more_signs_of_lab(folder))) {
      found.push_back(folder);
      if (!is_scenario) return;
    }
    std::error_code ignored;
    if (depth > 1 && fs::is_symlink(folder, ignored)) return;  // it may lead in a circle
    for (const auto& entry : fs::directory_iterator(folder, ignored)) {
      const std::string name = entry.path().filename();
      const bool is_hidden = name.starts_with('.') || name.starts_with('_') || (is_scenario && name == "assets");
      if (!is_hidden && entry.is_directory(ignored)) visit(entry.path(), depth + 1);
    }
  }
};

Result<void> add_work_files(const std::string& folder, const std::string& prefix, std::vector<std::string>& names) {
  std::error_code ignored;
  for (const auto& entry : fs::directory_iterator(folder + "/" + prefix, ignored)) {
    const std::string name = entry.path().filename();
    if (is_folder_clutter(name)) continue;
    if (names.size() == kMaxWorkFiles) {
      return failure(400, "BadRequest", fmt::format("{}: more than {} files and directories", folder, kMaxWorkFiles));
    }
    const bool is_folder = entry.is_directory(ignored);
    const std::string path = prefix + name + (is_folder ? "/" : "");
    names.push_back(path);
    if (!is_folder) continue;
    if (auto added = add_work_files(folder, path, names); !added) return added;
  }
  return {};
}

}  // namespace

std::string directory_of_lab(const std::string& path) {
  const fs::path index = path;
  if (index.filename() != "index.json") return path;
  return index.has_parent_path() ? index.parent_path() : ".";
}

std::vector<std::string> lab_folders(const std::string& folder, std::vector<std::string>* warnings) {
  if (fs::path(folder).filename() == "index.json") return {directory_of_lab(folder)};
  LabSearch search;
  search.visit(folder, 0);
  if (search.is_cut_short && warnings) {
    warnings->push_back(fmt::format("{}: only {} directories and {} levels are searched for labs", folder,
                                    kMaxSearchedDirectories, kMaxLabDepth));
  }
  std::ranges::sort(search.found);
  return std::move(search.found);
}

std::vector<std::string> track_folders(const std::vector<std::string>& folders) {
  std::vector<std::string> all;
  for (const auto& folder : folders) {
    all.push_back(folder);
    for (const auto& lab : lab_folders(folder)) {
      const std::string above = fs::path(lab).parent_path();
      if (lab != folder && above != all.back()) all.push_back(above);
    }
  }
  return all;
}

Result<std::string> add_named_directory(Catalogue& catalogue, const std::string& name) {
  if (catalogue.labs.contains(name)) return name;
  const std::string folder = directory_of_lab(name);
  if (!is_lab_folder(folder) && !killercoda::is_scenario(folder)) {
    if (!name.contains('/')) return name;
    return failure(404, "NotFound", name + ": there is no lab.yaml or index.json in it");
  }
  const auto lab = load_lab(folder, 1);
  if (!lab) return failure(lab.error());
  for (const auto& [id, known] : catalogue.labs) {
    if (std::error_code ignored; fs::equivalent(known.folder, folder, ignored)) return id;
  }
  catalogue.broken.erase(lab->id);
  catalogue.labs[lab->id] = static_cast<const LabInfo&>(*lab);
  return lab->id;
}

Result<void> check_file_names(const std::string& folder, const std::vector<std::string>& expected) {
  std::error_code ignored;
  for (const auto& entry : fs::directory_iterator(folder, ignored)) {
    const std::string name = intended_name(entry.path());
    if (std::ranges::count(expected, name) == 0 || fs::exists(fs::path(folder) / name, ignored)) continue;
    return failure(400, "BadRequest",
                   fmt::format("{}:1: it is read only under the name {}", entry.path().string(), name));
  }
  return {};
}

Result<std::vector<std::string>> file_names_below(const std::string& folder) {
  std::vector<std::string> names;
  if (auto added = add_work_files(folder, "", names); !added) return failure(added.error());
  std::ranges::sort(names);
  return names;
}

bool is_in_path(const std::string& program) {
  const char* path = std::getenv("PATH");
  return std::ranges::any_of(split(path ? path : "", ':'), [&program](std::string_view folder) {
    return access((fs::path(folder) / program).c_str(), X_OK) == 0;
  });
}

std::string missing_program(const LabInfo& lab) {
  const auto missing = std::ranges::find_if_not(lab.needs, is_in_path);
  return missing == lab.needs.end() ? "" : *missing;
}

}  // namespace kubeloop::lab
