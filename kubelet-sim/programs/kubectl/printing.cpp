// Prints objects in the formats of -o, and rows in columns.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "kubelet-sim/programs/kubectl/invocation.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

std::vector<Words> custom_column_rows(Invocation& run, std::string_view columns, const Json& items) {
  Words names, paths;
  for (auto column : split(columns, ',')) {
    const auto colon = column.find(':');
    if (colon == column.npos)
      give_up(fmt::format("unexpected custom-columns spec: {}, expected <header>:<json-path-expr>", column));
    names.emplace_back(column.substr(0, colon));
    paths.emplace_back(column.substr(colon + 1));
  }
  std::vector<Words> rows;
  if (!run.flags.is_on("no-headers")) rows.push_back(names);
  for (const Json& item : items) {
    run.shell.use_memory(paths.size() * sizeof(std::string));
    auto& row = rows.emplace_back();
    for (const auto& path : paths) {
      const auto values = values_at(run.shell, path, item);
      row.push_back(values.empty() ? "<none>" : fmt::format("{}", fmt::join(values, ",")));
    }
  }
  return rows;
}

void hide_managed_fields(Json& object) {
  if (json_at(object, "metadata").is_object()) object["metadata"].erase("managedFields");
}

}  // namespace

void Invocation::print_object(Json object) {
  const std::string output = flags.value("output"), format = output.substr(0, output.find('='));
  const std::string argument = output.substr(std::min(format.size() + 1, output.size()));
  const bool is_list = text_at(object, "kind") == "List";
  if (format == "jsonpath") return shell.print(fill_template(shell, argument, object));
  if (format == "json" || format == "yaml") {
    if (!flags.is_on("show-managed-fields")) {
      hide_managed_fields(object);
      if (is_list) std::ranges::for_each(object["items"], hide_managed_fields);
    }
    return shell.print(format == "json" ? json_text(object, 4) + "\n" : api::to_yaml(object));
  }
  const Json items = is_list ? std::move(object["items"]) : Json::array({std::move(object)});
  if (format == "custom-columns") return print_rows(custom_column_rows(*this, argument, items));
  for (const Json& item : items) {
    const std::string version = text_at(item, "apiVersion");
    const std::string group = version.contains('/') ? "." + version.substr(0, version.find('/')) : "";
    shell.print(fmt::format("{}{}/{}\n", to_lower(text_at(item, "kind")), group, text_at(item, "metadata.name")));
  }
}

void Invocation::report(const Target& target, const Json& object, const std::string& what) {
  const std::string output = flags.value("output");
  if (output == "name") return shell.print(target.label() + "\n");
  if (!output.empty()) return print_object(object);
  const char* note = is_dry_run("client") ? " (dry run)" : is_dry_run("server") ? " (server dry run)" : "";
  shell.print(fmt::format("{} {}{}\n", target.label(), what, note));
}

void Invocation::print_rows(const std::vector<Words>& rows) {
  constexpr std::size_t kLeastWidth = 6, kGap = 3;
  std::vector<std::size_t> widths;
  for (const auto& row : rows) {
    widths.resize(std::max(widths.size(), row.size()), kLeastWidth);
    for (std::size_t i = 0; i < row.size(); ++i) widths[i] = std::max(widths[i], row[i].size() + kGap);
  }
  for (const auto& row : rows) {
    shell.take_step();
    std::string line;
    for (std::size_t i = 0; i < row.size(); ++i) {
      line += row[i];
      if (i + 1 < row.size()) line.append(widths[i] - row[i].size(), ' ');
    }
    shell.print(line + "\n");
  }
}

}  // namespace kubeloop::kubelet_sim::kubectl
