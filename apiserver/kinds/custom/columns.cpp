// Computes the cells of custom objects from the paths of their printer columns.
#include "apiserver/kinds/custom/columns.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>

#include "apiserver/kinds/printers/cells.hpp"
#include "libs/api/codec/go_texts.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/time.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

using nlohmann::json;

// Any value as Go prints it; lists and objects as Go's JSON, which escapes what is special in HTML.
std::string printed_cell(const json& value) {
  if (value.is_string()) return value.get<std::string>();
  if (value.is_null()) return "<no value>";
  if (value.is_number_float()) {
    std::array<char, 32> digits{};
    const auto end = std::to_chars(digits.begin(), digits.end(), value.get<double>(), std::chars_format::general).ptr;
    return {digits.begin(), end};
  }
  return api::html_escaped_json(api::json_text(value));
}

json integer_cell(const json& value) {
  constexpr double kBeyondInt64 = 0x1p63;
  if (!value.is_number()) return nullptr;
  if (value.is_number_integer()) return value;
  const auto number = value.get<double>();
  return std::abs(number) < kBeyondInt64 ? json(static_cast<std::int64_t>(number)) : json();
}

json date_cell(const json& value, WallTime now) {
  if (!value.is_string()) return nullptr;
  const auto& text = value.get_ref<const std::string&>();
  if (text.empty() || text == "null" || text == "0001-01-01T00:00:00Z") return cells::kUnknown;
  // WallTime cannot hold every year. A time in the future has no age, and Go's durations end at 292 years.
  if (!api::parse_time(text) || text >= "2200") return "<invalid>";
  return text < "1800" ? "292y" : cells::since(text, now);
}

json typed_cell(std::string_view type, const json* value, WallTime now) {
  if (value == nullptr) return nullptr;
  if (type == "string") return printed_cell(*value);
  if (type == "integer") return integer_cell(*value);
  if (type == "date") return date_cell(*value, now);
  const bool fits = type == "number" ? value->is_number() : value->is_boolean();
  return fits ? *value : json();
}

json custom_column_definition(const json& column) {
  json definition = json::object();
  for (const char* key : {"name", "type", "format"}) definition[key] = cells::text(column, {key});
  definition["description"] =
      cells::text_or(column, {"description"},
                     "Custom resource definition column (in JSONPath format): " + cells::text(column, {"jsonPath"}));
  definition["priority"] = cells::number(column, {"priority"});
  return definition;
}

}  // namespace

CustomColumns::CustomColumns(const json& additional_printer_columns) {
  static const json kAgeOnly = json::array({{{"name", "Age"},
                                             {"type", "date"},
                                             {"description", cells::kAgeColumn.description},
                                             {"jsonPath", ".metadata.creationTimestamp"}}});
  definitions_.push_back(custom_column_definition(
      {{"name", "Name"}, {"type", "string"}, {"format", "name"}, {"description", cells::kNameText}}));
  for (const json& column : additional_printer_columns.empty() ? kAgeOnly : additional_printer_columns) {
    auto path = api::JsonPath::parse(cells::text(column, {"jsonPath"}));
    if (!path) break;
    columns_.push_back(Column{cells::text(column, {"type"}), std::move(*path)});
    definitions_.push_back(custom_column_definition(column));
  }
}

json CustomColumns::table(const std::vector<json>& objects, WallTime now, const TableMetadata& metadata,
                          const TableOptions& options) const {
  // The table of a resource without a printer has all but the right columns.
  json table = make_table("", objects, now, metadata, options);
  if (options.has_columns) table["columnDefinitions"] = definitions_;
  json& rows = table["rows"];
  if (objects.empty()) rows = json::array();
  for (std::size_t i = 0; i < objects.size(); ++i) {
    json row = json::array({cells::name(objects[i])});
    for (const Column& column : columns_)
      row.push_back(typed_cell(column.type, column.path.find_first(objects[i]), now));
    rows[i]["cells"] = std::move(row);
  }
  return table;
}

}  // namespace kubeloop::apiserver
