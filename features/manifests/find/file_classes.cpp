// A file is checked only if an application has read it. Otherwise the survey decides.
#include "features/manifests/find/file_classes.hpp"

#include <algorithm>
#include <array>

#include "features/manifests/find/file_survey.hpp"
#include "libs/base/printable.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator {
namespace {

bool has_at_or_below(const std::set<std::string>& paths, const std::string& top) {
  const auto next = paths.lower_bound(top + "/");
  return paths.contains(top) || (next != paths.end() && is_at_or_below(*next, top));
}

// Values have no header, so their name, their place and their keys must tell them from the settings of other tools.
bool may_be_values(const Repository& repository, const RepositoryEntry& entry) {
  if (entry.keys.empty() && !entry.is_invalid) return false;
  const std::size_t top = is_at_or_below(entry.path, repository.root) ? repository.root.size() : entry.path.rfind('/');
  const bool is_so_named = to_lower(entry.path.substr(top)).contains("values");
  if (entry.is_invalid) return is_so_named;
  const auto is_known = [&](const std::string& key) { return repository.value_keys.contains(key); };
  // Many tools have `image` or `env`, but only a chart has `replicaCount`.
  const auto is_telling = [&](const std::string& key) {
    return is_known(key) && (is_so_named || entry.is_in_chart || key != to_lower(key));
  };
  return (is_so_named && entry.is_in_chart) || std::ranges::any_of(entry.keys, is_telling) ||
         std::ranges::all_of(entry.keys, is_known);
}

ClassedFile class_of(const Repository& repository, const RepositoryEntry& entry, const FileUse& use) {
  const std::string path = shown_path(entry.path);
  const auto is_in = [&entry](const std::set<std::string>& paths) {
    return entry.chart.empty() ? has_at_or_below(paths, entry.path) : paths.contains(entry.chart);
  };
  if (is_in(use.read)) return {path};
  if (is_in(use.unrendered)) return {path, FileClass::kLeftOut, "its application is not checked"};
  if (entry.is_left_out)
    return {path, FileClass::kLeftOut, entry.reason, entry.chart.empty() || entry.path == entry.chart + "/Chart.yaml"};
  if (may_be_values(repository, entry)) {
    if (use.has_chosen_values) return {path, FileClass::kNoManifest, "-f names other values", true};
    return {path, FileClass::kLeftOut,
            "no chart is rendered with these values; to check them, name the chart and add -f", true};
  }
  const bool is_yaml =
      has_manifest_extension(entry.path) && !entry.path.substr(entry.path.rfind('/')).starts_with("/.");
  return {path, FileClass::kNoManifest, entry.reason,
          entry.reason == kHasNoObject ? is_yaml && !entry.is_in_chart : entry.reason != kIsNoYaml};
}

}  // namespace

FileUse use_of_values(const Repository& repository, const std::vector<std::string>& options) {
  FileUse use{.has_chosen_values = !options.empty() && std::ranges::any_of(repository.named, is_chart)};
  for (const std::string& option : options) {
    for (const auto name : split(option, ',')) use.read.insert(normal_path(std::string(trim(name, "\""))));
  }
  return use;
}

std::vector<ClassedFile> classify_files(const Repository& repository, const FileUse& use) {
  std::vector<ClassedFile> files;
  for (const RepositoryEntry& entry : repository.entries) {
    if (repository.is_named_or_below(entry.path)) files.push_back(class_of(repository, entry, use));
  }
  std::ranges::sort(files, {}, &ClassedFile::path);
  return files;
}

std::vector<LeftOut> files_left_out(const std::vector<ClassedFile>& files) {
  std::vector<LeftOut> entries;
  for (const ClassedFile& file : files) {
    if (file.kind == FileClass::kLeftOut && file.is_told)
      entries.push_back({LeftOut::Stage::kNotRead, file.path, "not-read", "", file.reason, "", file.path});
  }
  return entries;
}

nlohmann::ordered_json files_json(const std::vector<ClassedFile>& files) {
  constexpr std::array kNames{"checked", "no manifest", "left out"};
  auto list = nlohmann::ordered_json::array();
  for (const ClassedFile& file : files) {
    list.push_back({{"path", printable_line(file.path)}, {"class", kNames.at(static_cast<std::size_t>(file.kind))}});
    if (!file.reason.empty()) list.back()["reason"] = file.reason;
  }
  return list;
}

}  // namespace kubeloop::simulator
