// The errors of `helm lint` in a chart that loads and renders. Source: Helm's pkg/chart/v2/lint/rules.
#include <algorithm>

#include "features/toolbox/helm/commands.hpp"

namespace kubeloop::kubelet_sim::helm {
namespace {

void lint_addresses(const Json& metadata, Words& errors) {
  for (const Json& maintainer : member_of(metadata, "maintainers")) {
    const std::string name = text_at(maintainer, "name");
    const std::string email = text_at(maintainer, "email");
    if (name.empty()) {
      errors.emplace_back("each maintainer requires a name");
    } else if (!email.empty() && !email.contains('@')) {
      errors.push_back(fmt::format("invalid email '{}' for maintainer '{}'", email, name));
    }
  }
  for (const Json& source : member_of(metadata, "sources")) {
    if (source.is_string() && !source.get<std::string>().contains(':'))
      errors.push_back(fmt::format("invalid source URL '{}'", source.get<std::string>()));
  }
  if (const std::string icon = text_at(metadata, "icon"); !icon.empty() && !icon.contains(':'))
    errors.push_back(fmt::format("invalid icon URL '{}'", icon));
}

// `metadata` is Chart.yaml as it was written.
Words lint_metadata(const Json& metadata) {
  Words errors;
  const std::string version = text_at(metadata, "apiVersion");
  if (version != "v1" && version != "v2") {
    errors.push_back(fmt::format(R"(apiVersion {}. The value must be either "v1" or "v2")",
                                 version.empty() ? "is required" : "'" + version + "' is not valid"));
  }
  for (const char* field : {"version", "appVersion"}) {
    if (member_of(metadata, field).is_number())
      errors.push_back(fmt::format("{} should be of type string but it's of type float64", field));
  }
  lint_addresses(metadata, errors);
  if (version == "v2") return errors;
  if (!text_at(metadata, "type").empty()) {
    errors.push_back(
        fmt::format("chart type is not valid in apiVersion '{}'. It is valid in apiVersion 'v2'", version));
  }
  if (!member_of(metadata, "dependencies").empty()) {
    errors.push_back(fmt::format(
        "dependencies are not valid in the Chart file with apiVersion '{}'. They are valid in apiVersion 'v2'",
        version));
  }
  return errors;
}

}  // namespace

Words lint_files(const Chart& chart) {
  Words errors = lint_metadata(parse_yaml_value(chart.file("Chart.yaml"), "Chart.yaml"));
  for (std::string& error : errors) error.insert(0, "Chart.yaml: ");
  static const auto kExtensions = split(".yaml .yml .tpl .txt", ' ');
  for (const auto& [path, text] : *chart.files) {
    const std::string_view name = base_name(path);
    const std::string_view extension = name.contains('.') ? name.substr(name.rfind('.')) : "";
    if (!path.starts_with("templates/") || std::ranges::count(kExtensions, extension) > 0) continue;
    errors.push_back(fmt::format("{}: file extension '{}' not valid. Valid extensions are .yaml, .yml, .tpl, or .txt",
                                 path, extension));
  }
  const Json& dependencies = member_of(chart.metadata, "dependencies");
  for (const Chart& subchart : chart.subcharts) {
    const auto is_meant = [&](const Json& dependency) { return text_at(dependency, "name") == subchart.name(); };
    if (std::ranges::none_of(dependencies, is_meant))
      errors.push_back("chart metadata is missing these dependencies: " + subchart.name());
  }
  return errors;
}

Words lint_documents(const Chart& chart, const std::vector<Document>& documents) {
  static const auto kKinds = split("Deployment ReplicaSet DaemonSet StatefulSet", ' ');
  Words errors;
  for (const Document& document : documents) {
    const std::string path = document.source.substr(chart.name().size() + 1);
    if (!path.starts_with("templates/") || std::ranges::count(kKinds, document.hook.kind) == 0) continue;
    if (document.text.contains("matchLabels") || document.text.contains("matchExpressions")) continue;
    errors.push_back(fmt::format("{}: a {} must contain matchLabels or matchExpressions, and \"{}\" does not", path,
                                 document.hook.kind, text_at(parse_yaml_value(document.text, path), "metadata.name")));
  }
  return errors;
}

}  // namespace kubeloop::kubelet_sim::helm
