// Finds and reads the files of a chart.
#include "features/manifests/render/origins/chart_sources.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "libs/base/text.hpp"
#include "libs/base/whole_files.hpp"

namespace kubeloop::simulator::origins {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kMaxTracedCharts = 200;

bool is_chart_directory(const std::string& path) {
  return path_exists(source_path(path, "Chart.yaml"));
}

// In the order of their names.
template <class Iterator>
std::vector<std::string> entries_of_chart(const std::string& directory) {
  std::vector<std::string> paths;
  std::error_code error;
  for (Iterator entry(directory, error), end; !error && entry != end && paths.size() < kMaxManifestEntries;
       entry.increment(error))
    paths.push_back(entry->path().string());
  std::ranges::sort(paths);
  return paths;
}

std::vector<Written> declared_dependencies(const std::string& directory) {
  for (const char* file : {"Chart.yaml", "requirements.yaml"}) {
    if (const Written list = read_written_key(source_path(directory, file), "dependencies")) return list.children;
  }
  return {};
}

// A dependency from file:// is packed into charts/, but its source is what the user edits. "" if there is neither.
std::string directory_of_dependency(const std::string& parent, const std::string& name, const Written& declaration) {
  constexpr std::string_view kLocal = "file://";
  if (std::string unpacked = source_path(parent, "charts/" + name); is_chart_directory(unpacked)) return unpacked;
  const std::string& repository = declaration["repository"].value;
  const std::string local = repository.starts_with(kLocal) ? source_path(parent, repository.substr(kLocal.size())) : "";
  return !local.empty() && is_chart_directory(local) ? local : "";
}

void append_chart_values(std::vector<Written> documents, std::vector<Written>& values) {
  for (Written& document : documents) {
    outline_templates_in_values(document);
    values.push_back(std::move(document));
  }
}

// Where the path within the innermost chart begins, after "shop/charts/db/".
std::size_t start_within_chart(const std::vector<std::string_view>& steps) {
  std::size_t start = 1;
  while (start + 2 < steps.size() && steps[start] == "charts") start += 2;
  return start;
}

}  // namespace

ChartSources::ChartSources(const std::string& path, std::vector<Written> values) {
  const bool is_unpacked = is_chart_directory(path);
  Chart top{is_unpacked ? path : "", {is_unpacked ? source_path(path, "Chart.yaml") : source_path("", path), 1}};
  if (is_unpacked) append_chart_values(read_written(source_path(path, "values.yaml")).documents, top.values);
  append_chart_values(std::move(values), top.values);
  charts_.emplace("", std::move(top));
}

const ChartSources::Chart& ChartSources::chart_of(const std::string& source) {
  const Chart* chart = &charts_.at("");
  const auto steps = split(source, '/');
  std::string key;
  for (std::size_t i = 2; i < start_within_chart(steps); i += 2) {
    key += concatenated({"/", steps[i]});
    chart = &dependency_of(*chart, key, std::string(steps[i]));
  }
  return *chart;
}

const ChartSources::Chart& ChartSources::dependency_of(const Chart& parent, const std::string& key,
                                                       const std::string& name) {
  if (const auto known = charts_.find(key); known != charts_.end()) return known->second;
  Chart chart{"", parent.declaration};
  if (!parent.directory.empty()) {
    Written declaration;
    for (const Written& entry : declared_dependencies(parent.directory)) {
      if ((entry["alias"] ? entry["alias"] : entry["name"]).value == name) declaration = entry;
    }
    if (declaration) chart.declaration = declaration.place;
    chart.directory =
        directory_of_dependency(parent.directory, declaration ? declaration["name"].value : name, declaration);
  }
  if (!chart.directory.empty())
    append_chart_values(read_written(source_path(chart.directory, "values.yaml")).documents, chart.values);
  for (const Written& values : parent.values) {
    Written& section = chart.values.emplace_back(values[name]);
    if (values["global"]) section.children.push_back(values["global"]);
  }
  return charts_.emplace(key, std::move(chart)).first->second;
}

std::string ChartSources::template_file(const std::string& source) {
  std::string file = chart_of(source).directory;
  if (file.empty()) return "";
  const auto steps = split(source, '/');
  for (std::size_t i = start_within_chart(steps); i < steps.size(); ++i)
    file = source_path(file, std::string(steps[i]));
  std::error_code ignored;
  return fs::is_regular_file(file, ignored) ? file : "";
}

SourceLine ChartSources::place_of_template(const std::string& source, int line) {
  const std::string file = template_file(source);
  return file.empty() ? chart_of(source).declaration : SourceLine{file, line};
}

// As in Helm, a chart's definition overrides that of its dependency.
void ChartSources::read_named_templates(const std::string& directory, std::set<std::string>& seen) {
  if (directory.empty() || seen.size() >= kMaxTracedCharts || !seen.insert(directory).second) return;
  const auto files = entries_of_chart<fs::recursive_directory_iterator>(source_path(directory, "templates"));
  for (const std::string& file : files) {
    const std::string text = read_source_text(file);
    if (text.contains("define")) named_templates_->merge(template_outlines(text, file));
  }
  for (const Written& entry : declared_dependencies(directory))
    read_named_templates(directory_of_dependency(directory, entry["name"].value, entry), seen);
  for (const std::string& entry : entries_of_chart<fs::directory_iterator>(source_path(directory, "charts")))
    read_named_templates(is_chart_directory(entry) ? entry : "", seen);
}

FieldOrigin ChartSources::trace(const std::string& source, const nlohmann::json& object, const std::string& pointer,
                                const std::string& part) {
  using Role = SourceTree::Role;
  const Chart& chart = chart_of(source);
  const int top_layer = static_cast<int>(chart.values.size());
  const std::string file = template_file(source);
  if (!named_templates_) {
    std::set<std::string> seen;
    named_templates_.emplace();
    read_named_templates(chart_of("").directory, seen);
  }
  if (!templates_.contains(file)) templates_[file] = template_outlines(read_source_text(file), file)[""];
  const TemplateOutline& outline = templates_.at(file);

  ObjectSources sources;
  for (const auto& [name, named] : *named_templates_) sources.templates[name] = &named.ingredients;
  for (const Written& document : outline.documents) sources.trees.push_back({&document, Role::kObject, top_layer});
  const Ingredients used = with_included(sources, outline.ingredients);
  bool has_unread_template = file.empty();
  for (const std::string& name : used.templates) {
    const auto named = named_templates_->find(name);
    has_unread_template = has_unread_template || named == named_templates_->end();
    if (named == named_templates_->end()) continue;
    for (const Written& fragment : named->second.documents)
      sources.trees.push_back({&fragment, Role::kFragment, top_layer});
  }
  const auto in_template = find_written_line(sources, object, pointer, part);

  sources.used_values = used.values;
  if (has_unread_template) sources.used_values.insert("^.");
  int layer = 0;
  for (const Written& values : chart.values) sources.trees.push_back({&values, Role::kValues, layer++});
  const SourceLine fallback = in_template.value_or(place_of_template(source, 1));
  return {find_written_line(sources, object, pointer, part).value_or(fallback), file.empty() ? SourceLine() : fallback};
}

}  // namespace kubeloop::simulator::origins
