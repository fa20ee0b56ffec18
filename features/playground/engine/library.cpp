// Writes built-in files and archives below /library, and reads them with the loaders of the command line.
#include "features/playground/engine/library.hpp"

#include <fmt/format.h>

#include <fstream>
#include <ranges>

#include "features/labs/archive/archive.hpp"
#include "features/labs/archive/unpack.hpp"
#include "features/labs/course.hpp"
#include "features/labs/virtual-time/virtual_trials.hpp"
#include "kubeloop/built_in_files.hpp"
#include "libs/base/whole_files.hpp"
#include "scenario-runner/language/loading.hpp"

namespace kubeloop::playground {
namespace {

namespace fs = std::filesystem;
using nlohmann::json;

constexpr std::string_view kLibraryRoot = "/library/";

// Writes the built-in files at or below `folder`, and returns where that is.
std::string unpack_folder(const std::string& folder) {
  for (const auto& file : cli::built_in_files()) {
    if (file.path != folder && !file.path.starts_with(folder + "/")) continue;
    const fs::path path = fs::path(kLibraryRoot) / file.path;
    fs::create_directories(path.parent_path());
    std::ofstream(path, std::ios::binary) << file.text;
  }
  return std::string(kLibraryRoot) + folder;
}

std::string obstacle_of_lab(const lab::Lab& lab) {
  if (lab.is_killercoda) return "is a Killercoda scenario, which needs the installed program";
  const std::string obstacle = lab::virtual_obstacle(lab);
  return obstacle.empty() ? "" : obstacle.substr(0, obstacle.rfind(',')) + ", which the browser does not have";
}

}  // namespace

Result<void> Library::add_archive(const std::string& name, std::string_view bytes) {
  const auto files = lab::read_archive(bytes);
  if (!files) return failure(files.error().code(), files.error().reason(), name + ": " + files.error().message());
  const fs::path root = fmt::format("{}archive-{}", kLibraryRoot, folders_.size());
  const fs::path top = lab::top_of_archive(root, fs::path(name).filename(), *files);
  if (auto written = lab::write_tree(top, *files); !written) return written;
  const fs::path folder = lab::folder_with_labs(top);
  if (folder.empty()) return failure(404, "NotFound", name + ": there is no lab in this archive");
  folders_.push_back(folder);
  return {};
}

Result<lab::Catalogue> Library::catalogue() const {
  std::vector<std::string> folders = folders_;
  folders.insert(folders.begin(), unpack_folder("labs"));
  return lab::load_catalogue(folders);
}

Result<lab::Lab> Library::load_lab(const std::string& id, std::uint64_t seed) const {
  if (auto valid = lab::check_lab_id(id); !valid) return failure(valid.error());
  unpack_folder("labs/tracks.yaml");  // has the version of Kubernetes
  std::string folder = unpack_folder("labs/" + id);
  const lab::Course course = lab::find_course(folders_);
  for (const auto& entry : course.entries) {
    if (entry.id == id) folder = entry.directory;
  }
  if (!path_exists(folder)) return failure(404, "NotFound", fmt::format("there is no lab \"{}\"", id));
  auto lab = lab::load_lab(folder, seed);
  if (!lab) return lab;
  lab->id = id;
  if (const std::string obstacle = obstacle_of_lab(*lab); !obstacle.empty())
    return failure(501, "NotImplemented", fmt::format("the lab {} {}", id, obstacle));
  return lab;
}

bool is_built_in(const lab::LabInfo& info) {
  return info.folder.starts_with(fmt::format("{}labs/", kLibraryRoot));
}

std::string obstacle_of(const lab::LabInfo& info) {
  return obstacle_of_lab({info, "", "", ""});
}

json describe_scenarios() {
  unpack_folder("scenarios");
  json all = json::array();
  for (const auto& file : cli::built_in_files()) {
    if (!file.path.starts_with("scenarios/")) continue;
    const fs::path path = fs::path(kLibraryRoot) / file.path;
    const auto scenario = simulator::load_scenario(simulator::InputFile::named(path));
    if (!scenario || !scenario->runs_in_virtual_time) continue;  // some files are manifests that scenarios read
    all.push_back({{"name", path.stem().string()},
                   {"question", scenario->question.empty() ? scenario->description : scenario->question},
                   {"path", file.path},
                   {"isLesson", file.path.contains("/lessons/")}});
  }
  return all;
}

Result<simulator::Scenario> built_in_scenario(const std::string& name) {
  unpack_folder("scenarios");
  for (const auto& file : cli::built_in_files()) {
    if (file.path.starts_with("scenarios/") && fs::path(file.path).stem() == name)
      return simulator::load_scenario(simulator::InputFile::named(fs::path(kLibraryRoot) / file.path));
  }
  return failure(404, "NotFound", fmt::format("there is no scenario \"{}\"", name));
}

Result<quiz::Bank> built_in_questions() {
  const auto tracks = lab::load_tracks({}, unpack_folder("labs/tracks.yaml"));
  if (!tracks) return failure(tracks.error());
  quiz::Bank bank{.tracks = *tracks};
  unpack_folder("scenarios");
  for (const auto& file : cli::built_in_files()) {
    if (file.path.starts_with("scenarios/"))
      bank.scenarios[fs::path(file.path).stem()] = fs::path(kLibraryRoot) / file.path;
  }
  if (const auto added = quiz::add_questions(bank, unpack_folder("questions")); !added) return failure(added.error());
  return bank;
}

Result<simulator::Scenario> scenario_of_question(const std::string& key) {
  const auto bank = built_in_questions();
  if (!bank) return failure(bank.error());
  const auto question = bank->questions.find(key);
  if (question == bank->questions.end() || question->second.scenario.empty())
    return failure(404, "NotFound", fmt::format("there is no question \"{}\" with a scenario", key));
  return simulator::load_scenario(simulator::InputFile::named(question->second.scenario));
}

}  // namespace kubeloop::playground
