// Reads catalogue.yaml, finds its entries, and makes their charts.
#include "features/toolbox/catalogue/catalogue.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "features/toolbox/addon_manifests.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/base/invariant.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/patterns.hpp"

namespace kubeloop::kubelet_sim::stand_ins {
namespace {

struct Table {
  std::vector<Entry> entries;
  std::string definitions;
};

Table read_catalogue() {
  const auto documents = api::parse_yaml(embedded_catalogue().at(0).text, "catalogue.yaml");
  must_hold(documents.has_value(), "the catalogue is valid YAML");
  const nlohmann::json& all = documents->at(0).value;
  Table read{.entries = {}, .definitions = all.at("definitions")};
  for (const auto& row : all.at("entries")) {
    const auto texts = [&](const char* key) { return row.value(key, Entry::Texts()); };
    read.entries.push_back({.name = row.at("name"),
                            .lacks = row.at("lacks"),
                            .chart = row.value("chart", ""),
                            .values = row.value("values", ""),
                            .objects = row.value("objects", ""),
                            .crds = row.value("crds", ""),
                            .namespace_ = row.value("namespace", ""),
                            .repositories = texts("repositories"),
                            .versions = texts("versions"),
                            .urls = texts("urls"),
                            .kustomizations = texts("kustomizations"),
                            .scripts = texts("scripts"),
                            .packages = row.value("packages", decltype(Entry::packages)())});
  }
  return read;
}

const Table& catalogue_table() {
  static const Table kTable = read_catalogue();
  return kTable;
}

}  // namespace

std::string Entry::description() const {
  return fmt::format("a built-in stand-in for {}, {}", name, lacks);
}

const std::vector<Entry>& all_entries() {
  return catalogue_table().entries;
}

const Entry* find_address(Entry::Texts Entry::* patterns, std::string_view address) {
  constexpr std::size_t kMaxAddressBytes = 300;
  if (!address.starts_with("https://") || address.size() > kMaxAddressBytes) return nullptr;
  for (const Entry& entry : all_entries()) {
    if (std::ranges::any_of(entry.*patterns, [&](const auto& pattern) { return matches_pattern(pattern, address); }))
      return &entry;
  }
  return nullptr;
}

const Entry* find_package(const std::string& name) {
  const auto found = std::ranges::find_if(all_entries(), [&](const Entry& one) { return one.packages.contains(name); });
  return found == all_entries().end() ? nullptr : &*found;
}

std::vector<const Entry*> charts_in(std::string_view repository) {
  std::vector<const Entry*> found;
  for (const Entry& entry : all_entries()) {
    if (std::ranges::count(entry.repositories, trim(repository, "/")) > 0) found.push_back(&entry);
  }
  return found;
}

std::map<std::string, std::string> chart_files(const Entry& entry, std::string_view version) {
  nlohmann::json metadata = {{"apiVersion", "v2"},
                             {"name", entry.chart.empty() ? "stand-in" : entry.chart},
                             {"version", version},
                             {"description", "kubeloop's stand-in for " + entry.name}};
  metadata["annotations"][kMark] = entry.warning();
  for (const auto& versions : entry.versions) {
    const auto pair = split(versions, ':');
    if (!metadata.contains("appVersion") || pair[0] == version) metadata["appVersion"] = pair[1];
  }
  std::map<std::string, std::string> files = {
      {"Chart.yaml", api::to_yaml(metadata)},
      {"values.yaml", fmt::format("# kubeloop's stand-in for {} has only these values.\n{}", entry.name, entry.values)},
      {"templates/_definitions.tpl", catalogue_table().definitions},
      {"templates/_objects.tpl", entry.objects},
      {"templates/objects.yaml",
       R"({{ include "expanded" (list . (include (print .Template.BasePath "/_objects.tpl") .)) }})"},
      {"templates/NOTES.txt", fmt::format("This is {}.\n", entry.description())}};
  if (!entry.crds.empty()) files["crds/" + entry.crds + ".yaml"] = addon_manifest(entry.crds);
  return files;
}

std::string list_of_charts() {
  std::string text = "kubeloop has stand-ins for these charts:";
  for (const Entry& entry : all_entries()) {
    if (!entry.chart.empty()) text += fmt::format("\n  {:22}{}", entry.chart, entry.repositories.at(0));
  }
  return text;
}

std::string list_of_manifests() {
  std::string text = "kubeloop has stand-ins for these manifests, where * is any version:";
  for (const Entry& entry : all_entries()) {
    for (const auto& url : entry.urls) text += "\n  " + url;
  }
  return text;
}

std::string list_of_packages() {
  Entry::Texts names;
  for (const Entry& entry : all_entries()) {
    for (const auto& [name, programs] : entry.packages) names.push_back(name);
  }
  return fmt::format("kubeloop has the programs that `help` lists, and stand-ins for these packages:\n  {}",
                     fmt::join(names, " "));
}

}  // namespace kubeloop::kubelet_sim::stand_ins
