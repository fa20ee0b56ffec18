// Reads charts from directories and archives within the limits, and writes them.
#include "features/toolbox/helm/chart.hpp"

#include <algorithm>

#include "features/toolbox/helm/versions.hpp"
#include "features/toolbox/kubectl/go_format.hpp"
#include "libs/os/archive/gzip.hpp"
#include "libs/os/archive/tar_format.hpp"
#include "libs/os/shell/commands.hpp"
#include "libs/os/shell/patterns.hpp"

namespace kubeloop::kubelet_sim::helm {
namespace {

// What a chart and its subcharts have used of the limits.
struct ChartSize {
  void add_file(std::size_t size) {
    bytes += size;
    if (bytes > kMaxChartBytes || ++files > kMaxChartFiles)
      give_up(
          fmt::format("kubeloop: the chart has more than {} MiB or {} files", kMaxChartBytes >> 20, kMaxChartFiles));
  }

  std::size_t bytes = 0;
  std::size_t files = 0;
};

bool is_ignored(std::string_view rules, const std::string& path, bool is_directory) {
  for (const auto line : split(rules, '\n')) {
    std::string_view rule = trim(line);
    if (rule.empty() || rule.starts_with('#')) continue;
    if (rule.contains("**")) give_up("double-star (**) syntax is not supported");
    const bool is_negated = rule.starts_with('!');
    rule.remove_prefix(is_negated ? 1 : 0);
    const bool may_apply = is_directory || !rule.ends_with('/');
    rule.remove_suffix(rule.ends_with('/') ? 1 : 0);
    const bool matches = may_apply && matches_glob(trim(rule, "/"), rule.contains('/') ? path : base_name(path));
    if (matches != is_negated) return true;
  }
  return false;
}

// Without unknown and empty fields. A number counts as a string.
Json parse_metadata(std::string_view text) {
  const Json given = parse_yaml_value(text, "Chart.yaml");
  Json metadata = {{"apiVersion", "v1"}};
  for (const auto name : split("apiVersion name version appVersion description type home icon kubeVersion", ' ')) {
    const Json& value = member_of(given, name);
    if (!value.is_null() && value != "") metadata[std::string(name)] = kubectl::go_text(with_whole_numbers(value));
  }
  for (const auto name : split("keywords sources maintainers dependencies annotations deprecated", ' ')) {
    if (!member_of(given, name).empty()) metadata[std::string(name)] = member_of(given, name);
  }
  for (const std::string name : {"name", "version"}) {
    if (!metadata.contains(name)) give_up(fmt::format("validation: chart.metadata.{} is required", name));
  }
  const std::string name = metadata["name"];
  if (name.contains('/') || name == "." || name == "..")
    give_up(fmt::format("validation: chart.metadata.name \"{}\" is invalid", name));
  if (!Version::parse(text_at(metadata, "version")))
    give_up(fmt::format("validation: chart.metadata.version {} is invalid", json_text(metadata["version"])));
  if (const auto type = metadata.value("type", "library"); type != "library" && type != "application")
    give_up("validation: chart.metadata.type must be application or library");
  return metadata;
}

// Helm could not read a release with `version: 1.0` as a number.
void write_numbers_as_text(Json& value) {
  if (value.is_number()) value = kubectl::go_text(with_whole_numbers(value));
  if (!value.is_structured()) return;
  for (Json& part : value) write_numbers_as_text(part);
}

Chart load_chart_tree(ChartFiles files, ChartSize& size, int depth) {
  if (depth > kMaxSubchartDepth)
    give_up(fmt::format("kubeloop: subcharts are nested more than {} deep", kMaxSubchartDepth));
  if (!files.contains("Chart.yaml")) give_up("Chart.yaml file is missing");
  std::map<std::string, ChartFiles> below;
  for (auto& [path, text] : files) {
    if (text.starts_with("\xef\xbb\xbf")) text.erase(0, 3);
    if (!path.starts_with("charts/") || path[7] == '_' || path[7] == '.' || path.ends_with(".prov")) continue;
    const std::size_t slash = path.find('/', 7);
    if (slash != path.npos) {
      below[path.substr(0, slash)][path.substr(slash + 1)] = text;
    } else if (path.ends_with(".tgz")) {
      below[path] = unpack_chart(text);
      for (const auto& [name, unpacked] : below[path]) size.add_file(unpacked.size());
    }
  }
  Chart chart{.metadata = parse_metadata(files["Chart.yaml"]), .files = std::make_shared<ChartFiles>(std::move(files))};
  chart.values = parse_values(chart.file("values.yaml"), "values.yaml");
  const Json required =
      member_of(parse_yaml_value(chart.file("requirements.yaml"), "requirements.yaml"), "dependencies");
  if (!required.empty()) chart.metadata["dependencies"] = required;
  for (const char* part : {"annotations", "dependencies"}) {
    if (chart.metadata.contains(part)) write_numbers_as_text(chart.metadata[part]);
  }
  for (auto& [path, subchart] : below) {
    const auto refusal =
        refusal_of([&] { chart.subcharts.push_back(load_chart_tree(std::move(subchart), size, depth + 1)); });
    if (refusal)
      give_up(fmt::format("error unpacking subchart {} in {}: {}", base_name(path), chart.name(), refusal->message));
  }
  return chart;
}

}  // namespace

bool matches_glob(std::string_view pattern, std::string_view path) {
  const auto open = pattern.find('{');
  if (const auto close = pattern.find('}', open); close != pattern.npos) {
    if (std::ranges::count(pattern, '{') > 2) give_up("kubeloop: a pattern has more than two {...}");
    return std::ranges::any_of(split(pattern.substr(open + 1, close - open - 1), ','), [&](std::string_view choice) {
      return matches_glob(concatenated({pattern.substr(0, open), choice, pattern.substr(close + 1)}), path);
    });
  }
  return (pattern.contains("**") || std::ranges::count(pattern, '/') == std::ranges::count(path, '/')) &&
         matches_pattern(pattern, path);
}

ChartFiles Chart::other_files() const {
  static const auto kOwn = split("Chart.yaml Chart.lock values.yaml values.schema.json", ' ');
  ChartFiles others;
  for (const auto& [path, text] : *files) {
    if (!path.starts_with("templates/") && !path.starts_with("charts/") && std::ranges::count(kOwn, path) == 0)
      others[path] = text;
  }
  return others;
}

ChartFiles read_chart_files(Shell& shell, const std::string& path) {
  if (!shell.has_folder(path)) return unpack_chart(kubectl::read_file(shell, path));
  const std::string root = path_below(shell.absolute(path), "");
  if (!shell.find_file(root + "Chart.yaml")) give_up("Chart.yaml file is missing");
  const std::string rules = "templates/.?*\n" + shell.text_of_file(root + ".helmignore");
  ChartFiles files;
  ChartSize size;
  const auto add = [&](const std::string& found, File& file, int depth) {
    if (depth == 0) return true;
    const std::string name = found.substr(root.size());
    shell.scan(rules.size());
    if (is_ignored(rules, name, file.is_folder())) return false;
    size.add_file(file.size());
    if (file.kind == File::Kind::kRegular) files[name] = kubectl::read_file(shell, found);
    if (!files.contains(name) && !file.is_folder()) give_up("cannot load irregular file " + found);
    return file.is_folder();
  };
  if (!walk_files(shell, "helm", root, add, nullptr, true)) give_up("cannot read all files of the chart");
  return files;
}

ChartFiles unpack_chart(std::string_view bytes) {
  if (!bytes.starts_with("\x1f\x8b")) give_up("the file does not appear to be a gzipped archive");
  const auto tar = archive::gunzip(bytes, kMaxChartBytes);
  auto entries = tar ? archive::read_tar_entries(*tar, kMaxChartFiles) : failure(tar.error());
  if (!entries) give_up("cannot read the chart's archive: " + entries.error().message());
  ChartFiles files;
  for (auto& entry : *entries) {
    if (entry.kind != archive::ArchiveEntry::Kind::kFile) continue;
    const std::string path = entry.path.substr(entry.path.find('/') + 1);
    if (std::ranges::count(split(path, '/'), "..") > 0) give_up("chart illegally references parent directory");
    if (path.starts_with('/')) give_up("chart illegally contains absolute paths");
    files[path] = std::move(entry.bytes);
  }
  return files;
}

std::string pack_chart(const std::string& name, const ChartFiles& files) {
  std::vector<archive::ArchiveEntry> entries;
  for (const auto& [path, text] : files) entries.push_back({.path = name + "/" + path, .bytes = text});
  return archive::gzip(archive::write_tar(entries));
}

void write_files(Shell& shell, const std::string& directory, const ChartFiles& files) {
  for (const auto& [name, text] : files) {
    const std::string path = path_below(directory, name);
    std::ignore = shell.make_folders(shell.absolute(path + "/.."));  // else the write fails
    if (!shell.write_file(path, text)) give_up("cannot write " + path);
  }
}

Chart load_chart(ChartFiles files) {
  ChartSize size;
  for (const auto& [path, text] : files) size.add_file(text.size());
  return load_chart_tree(std::move(files), size, 0);
}

}  // namespace kubeloop::kubelet_sim::helm
