// The charts of the catalogue, as the repositories for which they stand in would serve them.
#include "features/toolbox/catalogue/catalogue.hpp"
#include "features/toolbox/helm/commands.hpp"
#include "features/toolbox/helm/versions.hpp"

namespace kubeloop::kubelet_sim::helm {
namespace {

void add_value_paths(const Json& values, const std::string& path, Words& paths) {
  if (!values.is_object() || values.empty()) return paths.push_back(path);
  for (const auto& [key, value] : values.items()) add_value_paths(value, path.empty() ? key : path + "." + key, paths);
}

}  // namespace

Json stand_in_index(const std::string& repository) {
  Json index;
  for (const auto* entry : stand_ins::charts_in(repository)) {
    index["apiVersion"] = "v1";
    for (const auto& versions : entry->versions) {
      const ChartFiles files = stand_ins::chart_files(*entry, split(versions, ':')[0]);
      index["entries"][entry->chart].push_back(parse_yaml_value(files.at("Chart.yaml"), "Chart.yaml"));
    }
  }
  return index;
}

std::string stand_in_archive(const std::string& repository, const std::string& name, const std::string& constraint) {
  for (const auto* entry : stand_ins::charts_in(repository)) {
    if (entry->chart != name) continue;
    for (const auto& versions : entry->versions) {
      const auto version = split(versions, ':')[0];
      if (satisfies(version, constraint)) return pack_chart(name, stand_ins::chart_files(*entry, version));
    }
    if (Version::parse(constraint) && std::ranges::count(constraint, '.') >= 2)
      return pack_chart(name, stand_ins::chart_files(*entry, constraint));
    give_up(fmt::format("kubeloop: the stand-in for {} lists no version {}; name an exact one", name, constraint));
  }
  give_up(fmt::format("kubeloop: the chart {} of {} is not simulated\n{}", name, repository,
                      stand_ins::list_of_charts()));
}

void warn_of_stand_in(Shell& shell, const Chart& chart) {
  const Json& warning = member_of(member_of(chart.metadata, "annotations"), stand_ins::kMark);
  if (warning.is_string()) shell.fail(warning.get<std::string>());
}

void check_stand_in_values(const Chart& chart, const Json& values) {
  for (const Chart& subchart : chart.subcharts) check_stand_in_values(subchart, member_of(values, subchart.name()));
  if (!member_of(chart.metadata, "annotations").contains(stand_ins::kMark)) return;
  Words known, given;
  add_value_paths(parse_values(chart.file("values.yaml"), "values.yaml"), "", known);
  add_value_paths(values, "", given);
  for (const auto& path : given) {
    const auto covers = [&](const std::string& own) { return path == own || path.starts_with(own + "."); };
    if (path.empty() || path == "global" || std::ranges::any_of(known, covers)) continue;
    give_up(fmt::format("kubeloop: the stand-in for {} does not simulate the value {}. Its values: {}", chart.name(),
                        path, known == Words{""} ? "none" : fmt::format("{}", fmt::join(known, " "))));
  }
}

}  // namespace kubeloop::kubelet_sim::helm
