// Finds labs in folders, the files in a lab, and the programs that it needs. Nothing that looks like a part of a lab is
// passed over in silence. Declared in lab.hpp.
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>

#include "lab-runner/killercoda/scenario.hpp"
#include "lab-runner/lab.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"

namespace kubeloop::lab {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kMaxWorkFiles = 100;  // and folders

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

// A Killercoda scenario may be named by its index.json.
std::string directory_of_lab(const fs::path& path) {
  if (path.filename() != "index.json") return path;
  return path.has_parent_path() ? path.parent_path() : ".";
}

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

std::vector<std::string> lab_folders(const std::string& folder) {
  if (is_lab_folder(folder)) return {folder};
  if (fs::path(folder).filename() == "index.json") return {directory_of_lab(folder)};
  std::vector<std::string> found = killercoda::find_scenarios(folder);
  std::error_code ignored;
  for (const auto& entry : fs::directory_iterator(folder, ignored)) {
    if (is_lab_folder(entry.path()) && !entry.path().filename().string().starts_with('_'))
      found.push_back(entry.path().string());
  }
  std::ranges::sort(found);
  return found;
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
