// Turns the rows of a Table into lines.
#include "features/toolbox/kubectl/tables.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "features/toolbox/kubectl/go_format.hpp"
#include "features/toolbox/kubectl/verbs.hpp"
#include "features/toolbox/kubectl/writing.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/time.hpp"
#include "libs/os/shell/quoting.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

// Only its first line.
std::string table_cell_text(const Json& cell) {
  std::string text = cell.is_null() ? "" : go_text(cell);
  if (const auto end = text.find_first_of("\f\n\r"); end != text.npos) text.replace(end, text.npos, "...");
  return without_terminal_controls(text);
}

std::string labels_cell_text(const Json& labels) {
  Words texts;
  for (const auto& [key, value] : labels.items()) texts.push_back(key + "=" + go_text(value));
  return texts.empty() ? "<none>" : fmt::format("{}", fmt::join(texts, ","));
}

}  // namespace

Json as_table(Json response, WallTime now) {
  if (text_at(response, "kind") == "Table") return response;
  Json table = {{"metadata", json_at(response, "metadata")},
                {"columnDefinitions", Json::array({{{"name", "Name"}, {"format", "name"}}, {{"name", "Age"}}})}};
  for (Json& object : response.contains("items") ? std::move(response["items"]) : Json::array({std::move(response)})) {
    const auto created = api::parse_time(text_at(object, "metadata.creationTimestamp"));
    const Words cells = {text_at(object, "metadata.name"), created ? api::human_duration(now - *created) : "<unknown>"};
    table["rows"].push_back({{"cells", cells}, {"object", std::move(object)}});
  }
  return table;
}

TablePrinter::TablePrinter(const Flags& flags, Kind kind, bool shows_kind)
    : kind_(std::move(kind)),
      shows_kind_(shows_kind || flags.is_on("show-kind")),
      shows_namespace_(kind_.is_namespaced && flags.is_on("all-namespaces")),
      shows_labels_(flags.is_on("show-labels")),
      is_wide_(flags.value("output") == "wide"),
      needs_header_(!flags.is_on("no-headers")),
      label_columns_(list_in_flag(flags, "label-columns")) {}

Words TablePrinter::header(bool has_event) const {
  Words names;
  if (has_event) names.emplace_back("EVENT");
  if (shows_namespace_) names.emplace_back("NAMESPACE");
  for (const Json& column : columns_) {
    if (is_shown(column)) names.push_back(with_case(text_at(column, "name"), true));
  }
  for (const auto& label : label_columns_) names.push_back(with_case(label.substr(label.rfind('/') + 1), true));
  if (shows_labels_) names.emplace_back("LABELS");
  return names;
}

Words TablePrinter::cells_of(const Json& row) const {
  const Json &given = json_at(row, "cells"), &labels = json_at(row, "object.metadata.labels");
  Words cells;
  if (shows_namespace_) cells.push_back(text_at(row, "object.metadata.namespace"));
  for (std::size_t i = 0; i < std::min(columns_.size(), given.size()); ++i) {
    if (!is_shown(columns_[i])) continue;
    cells.push_back(table_cell_text(given[i]));
    if (shows_kind_ && text_at(columns_[i], "format") == "name") cells.back() = Target{kind_, "", cells.back()}.label();
  }
  for (const auto& label : label_columns_) cells.push_back(api::text_at(labels, label));
  if (shows_labels_) cells.push_back(labels_cell_text(labels));
  return cells;
}

void TablePrinter::add(const Json& table, const std::string& event) {
  if (const Json& columns = json_at(table, "columnDefinitions"); !columns.empty()) columns_ = columns;
  for (const Json& row : json_at(table, "rows")) {
    if (std::exchange(needs_header_, false)) pending_ += fmt::format("{}\n", fmt::join(header(!event.empty()), "\t"));
    if (!event.empty()) pending_ += fmt::format("{:8}\t", event);
    pending_ += fmt::format("{}\n", fmt::join(cells_of(row), "\t"));
  }
}

std::string TablePrinter::take_text() {
  return tabs_.aligned(std::exchange(pending_, ""));
}

}  // namespace kubeloop::kubelet_sim::kubectl
