// Reads the messages of Helm 3 and 4.
#include "features/manifests/render/origins/helm_errors.hpp"

#include <algorithm>
#include <optional>
#include <ranges>

#include "features/manifests/render/origins/rendered_line.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator::origins {
namespace {

struct NamedTemplate {
  std::string source;
  int line = 0;  // 0 if the message has none
};

// "shop/templates/web.yaml:12:3", in the order of the message: from the outer template to the included ones.
std::vector<NamedTemplate> templates_in_error(std::string_view error) {
  constexpr std::string_view kDirectory = "/templates/";
  std::vector<NamedTemplate> found;
  for (std::size_t at = error.find(kDirectory); at != std::string_view::npos; at = error.find(kDirectory, at + 1)) {
    const std::size_t start = error.find_last_of(" (\"\n", at) + 1;
    const std::size_t end = std::min(error.find_first_of(":)\" \n", at), error.size());
    const int line = error.substr(end).starts_with(':') ? leading_number<int>(error.substr(end + 1)) : 0;
    found.push_back({std::string(error.substr(start, end - start)), line});
  }
  return found;
}

// Helm's own line number counts in the rendered text.
SourceLine place_of_invalid_yaml(ChartSources& chart, const std::string& source, const std::string& output) {
  const std::size_t start = output.find("# Source: " + source + "\n");
  if (start == std::string::npos) return chart.place_of_template(source, 1);
  const std::string text = output.substr(start, output.find("\n# Source: ", start) - start);
  const int line = parse_written(text, {source, 1}).error_line;
  const RenderedField field = field_at_line(text, line);
  const FieldOrigin origin = chart.trace(source, field.object, field.pointer, field.part);
  return origin.in_template.file.empty() ? origin.written : origin.in_template;
}

// After the name of a chart, Helm lists "- at '/image/tag': ...", or before 3.18 "- image.tag: ...".
std::optional<SourceLine> place_of_rejected_value(ChartSources& chart, std::string_view error) {
  const std::size_t item = error.find(":\n- ", error.find("specifications of the schema"));
  if (item == std::string_view::npos) return std::nullopt;
  const std::size_t name_start = error.rfind('\n', item) + 1;
  const std::string name(error.substr(name_start, item - name_start));
  std::string_view line = error.substr(item + std::string_view(":\n- ").size());
  line = line.substr(0, line.find('\n'));
  const bool has_pointer = line.starts_with("at '");
  const auto quoted = split(line, '\'');
  auto keys = has_pointer ? split(quoted[1], '/') : split(line.substr(0, line.find(':')), '.');
  if (has_pointer && line.contains("additional properties '")) keys.push_back(quoted[std::min(3UZ, quoted.size() - 1)]);
  std::optional<SourceLine> place;
  std::size_t most_keys = 1;
  for (const std::string& source : {"chart/charts/" + name + "/values.yaml", std::string()}) {
    for (const Written& values : chart.values_for(source)) {
      const Written* node = &values;
      std::size_t found = 0;
      for (const std::string_view key : keys) {
        if (!(*node)[key]) continue;
        node = &(*node)[key];
        ++found;
      }
      if (found < most_keys) continue;
      most_keys = found;
      place = node->place;
    }
  }
  return place;
}

std::optional<SourceLine> place_of_dependency(const std::string& chart_file, std::string_view error) {
  const Written dependencies = read_written_key(chart_file, "dependencies");
  for (const Written& entry : dependencies.children) {
    if (contains_word(error.substr(error.rfind(':') + 1), entry["name"].value)) return entry.place;
  }
  return std::nullopt;
}

}  // namespace

SourceLine place_of_helm_error(ChartSources& chart, const std::string& error,
                               const std::vector<std::string>& input_files,
                               const std::function<std::string()>& invalid_output) {
  const auto templates = templates_in_error(error);
  for (const auto& [source, line] : templates | std::views::reverse) {
    if (line > 0 && chart.has_template(source)) return chart.place_of_template(source, line);
  }
  if (!templates.empty()) {
    const auto& [source, line] = templates.front();
    return line > 0 ? chart.place_of_template(source, line) : place_of_invalid_yaml(chart, source, invalid_output());
  }
  for (const std::string& file : input_files) {
    if (const int line = read_written(file).error_line; line > 0) return {file, line};
  }
  if (const auto value = place_of_rejected_value(chart, error)) return *value;
  const SourceLine top = chart.place_of_template("", 1);
  return place_of_dependency(top.file, error).value_or(top);
}

}  // namespace kubeloop::simulator::origins
