// Reads the folder of a class.
#include "features/labs/results/handed_in.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <filesystem>
#include <map>
#include <set>

#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"

namespace kubeloop::lab {
namespace {

namespace fs = std::filesystem;

// Folders that cannot be searched are listed like files, so that they get a line too.
void list_handed_in(const fs::path& folder, std::set<std::string>& paths) {
  std::error_code error, ignored;
  for (fs::directory_iterator entry(folder, error); !error && entry != fs::directory_iterator();
       entry.increment(error)) {
    if (is_folder_clutter(entry->path().filename().string())) continue;
    if (entry->is_directory(ignored) && !entry->is_symlink(ignored)) {
      list_handed_in(entry->path(), paths);
    } else {
      paths.insert(entry->path());
    }
  }
  if (error) paths.insert(folder);
}

Result<Outcome> outcome_in(const Result<std::string>& text, const std::string& path) {
  if (!text) return failure(text.error());
  if (auto valid = check_utf8(*text, path); !valid) return failure(valid.error());
  return parse_outcome(*text);
}

std::string left_out_line(const std::string& path, std::string why) {
  if (why.starts_with(path + ":")) why.erase(0, why.find(' ', path.size()) + 1);
  return path + " is left out: " + why;
}

}  // namespace

HandedIn read_handed_in(const std::string& path) {
  std::error_code ignored;
  const bool is_folder = fs::is_directory(path, ignored);
  std::set<std::string> paths;
  if (is_folder) list_handed_in(path, paths);
  if (!is_folder) paths.insert(path);
  HandedIn found;
  std::map<std::pair<std::string, std::string>, std::vector<std::string>> files_of_cell;  // by learner and id
  for (const auto& file : paths) {
    const auto text = read_user_file(file, {.pipes = is_folder ? Pipes::kRefuse : Pipes::kRemember});
    auto outcome = outcome_in(text, file);
    const std::string name = to_lower(fs::path(file).filename().string());
    if (outcome) {
      if (outcome->learner == kNoName) {
        const fs::path within = is_folder ? fs::path(file).lexically_relative(path) : fs::path(file).filename();
        outcome->learner = fmt::format("{} ({})", kNoName, within.string());
      }
      files_of_cell[{outcome->learner, outcome->id}].push_back(file);
      found.outcomes.push_back(std::move(*outcome));
    } else if (!is_folder || name.contains(".json") || (text && text->contains("\"checksum\""))) {
      found.damaged.push_back(left_out_line(file, outcome.error().message()));
    } else if (!name.ends_with(".html")) {
      found.others.push_back(left_out_line(file, outcome.error().message()));
    } else if (!paths.contains(fs::path(file).replace_extension(".json"))) {
      found.others.push_back(left_out_line(file, "the table needs the result of --report json=FILE"));
    }
  }
  for (const auto& [cell, files] : files_of_cell) {
    if (files.size() == 1) continue;
    found.merged.push_back(fmt::format("these results of {} all have the name {}, so only the best one counts: {}",
                                       cell.second, cell.first, fmt::join(files, ", ")));
  }
  return found;
}

}  // namespace kubeloop::lab
