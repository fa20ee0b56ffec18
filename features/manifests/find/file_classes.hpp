// Gives each file below the named paths one class: checked, no manifest, or left out. The check of a single application
// and that of a repository both take their list of files, and what is left out of them, from here.
#pragma once
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "features/manifests/find/repository.hpp"
#include "scenario-runner/verdict/verdict.hpp"

namespace kubeloop::simulator {

enum class FileClass : std::uint8_t { kChecked, kNoManifest, kLeftOut };

struct ClassedFile {
  std::string path;  // as it is shown
  FileClass kind = FileClass::kChecked;
  std::string reason{};  // "" if it is checked
  // Whether the text report names it. It does not name a README, nor each file of a chart that is left out as a whole.
  bool is_told = false;
};

// What the applications have made of the files. The paths are absolute.
struct FileUse {
  std::set<std::string> read{};        // by an application that is checked
  std::set<std::string> unrendered{};  // needed by one that is left out
  bool has_chosen_values = false;      // the user has named one chart and its values, so its other values do not count
};

// Returns the use of only those files that the user has named with -f.
FileUse use_of_values(const Repository& repository, const std::vector<std::string>& options);

// Returns the files in the order of their paths.
std::vector<ClassedFile> classify_files(const Repository& repository, const FileUse& use);

// Returns an entry for each file that is left out, unless its chart or application has one.
std::vector<LeftOut> files_left_out(const std::vector<ClassedFile>& files);

// Returns the member `files` of the JSON report.
nlohmann::ordered_json files_json(const std::vector<ClassedFile>& files);

}  // namespace kubeloop::simulator
