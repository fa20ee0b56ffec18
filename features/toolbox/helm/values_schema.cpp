// Checks values against the common keywords of JSON Schema, and warns about the others.
#include <algorithm>
#include <set>

#include "features/toolbox/helm/chart.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/base/utf8.hpp"
#include "libs/cel/pattern.hpp"

namespace kubeloop::kubelet_sim::helm {
namespace {

bool has_schema_type(const Json& value, const Json& type) {
  if (type.is_array()) return std::ranges::any_of(type, [&](const Json& one) { return has_schema_type(value, one); });
  return type == value.type_name() || (type == "integer" && value.is_number_integer());
}

bool matches_schema_pattern(const std::string& text, const std::string& expression) {
  const auto pattern = cel::Pattern::compile(expression);
  if (!pattern) give_up("values.schema.json: " + pattern.error());
  return pattern->is_found_in(text);
}

using Keyword = std::pair<std::string_view, bool (*)(const Json& value, const Json& rule)>;
constexpr Keyword kSimpleKeywords[] = {
    {"type", has_schema_type},
    {"const", [](const Json& value, const Json& rule) { return value == rule; }},
    {"enum", [](const Json& value, const Json& rule) { return std::ranges::count(rule, value) > 0; }},
    {"minimum", [](const Json& value, const Json& rule) { return !value.is_number() || value >= rule; }},
    {"maximum", [](const Json& value, const Json& rule) { return !value.is_number() || value <= rule; }},
    {"minItems", [](const Json& value, const Json& rule) { return !value.is_array() || value.size() >= rule; }},
    {"minLength", [](const Json& value,
                     const Json& rule) { return !value.is_string() || utf8_length(value.get<std::string>()) >= rule; }},
    {"maxLength", [](const Json& value,
                     const Json& rule) { return !value.is_string() || utf8_length(value.get<std::string>()) <= rule; }},
    {"pattern",
     [](const Json& value, const Json& rule) { return !value.is_string() || matches_schema_pattern(value, rule); }}};

constexpr std::string_view kUncheckedKeywords =
    "$ref not if contains propertyNames dependencies dependentRequired dependentSchemas uniqueItems multipleOf "
    "maxItems "
    "minProperties maxProperties exclusiveMinimum exclusiveMaximum prefixItems patternProperties unevaluatedProperties";

struct SchemaCheck {
  // A line for each violation.
  std::string problems(const Json& value, const Json& schema, const std::string& path, int depth) {
    constexpr int kMaxChecks = 200'000;
    if (depth > api::kMaxJsonDepth || ++checks > kMaxChecks)
      give_up("kubeloop: values.schema.json takes too many steps");
    if (schema == false) return fmt::format("- at '{}': not allowed\n", path);
    std::string found;
    for (const auto& [keyword, rule] : schema.items()) found += problems_by(keyword, value, schema, path, depth + 1);
    return found;
  }

  std::string problems_by(const std::string& keyword, const Json& value, const Json& schema, const std::string& path,
                          int depth) {
    const Json& rule = member_of(schema, keyword);
    const auto unless = [&](bool holds) {
      return holds ? ""
                   : fmt::format("- at '{}': got {:.80}, want {} {:.200}\n", path, json_text(value), keyword,
                                 json_text(rule));
    };
    const auto* simple = std::ranges::find(kSimpleKeywords, keyword, &Keyword::first);
    if (simple != std::end(kSimpleKeywords)) return unless(simple->second(value, rule));
    std::string found;
    if (keyword == "$ref" && text_at(schema, keyword).starts_with('#')) {
      found = problems(value, root.at(Json::json_pointer(text_at(schema, keyword).substr(1))), path, depth);
    } else if (keyword == "allOf" || keyword == "anyOf" || keyword == "oneOf") {
      const auto fits = [&](const Json& choice) { return problems(value, choice, path, depth).empty(); };
      const auto count = static_cast<std::size_t>(std::ranges::count_if(rule, fits));
      found = unless(keyword == "anyOf" ? count > 0 : count == (keyword == "oneOf" ? 1 : rule.size()));
    } else if (keyword == "required" && value.is_object()) {
      for (const Json& name : rule) {
        if (name.is_string() && !value.contains(name))
          found += fmt::format("- at '{}': missing property {}\n", path, json_text(name));
      }
    } else if (value.is_array() ? keyword == "items"
                                : value.is_object() && (keyword == "properties" || keyword == "additionalProperties")) {
      for (const auto& [name, part] : value.items()) {
        const bool is_additional =
            !member_of(schema, "properties").contains(name) && !schema.contains("patternProperties");
        if (keyword == "additionalProperties" && !is_additional) continue;
        found += problems(part, keyword == "properties" ? member_of(rule, name) : rule, path + "/" + name, depth);
      }
    } else if (static const auto kUnchecked = split(kUncheckedKeywords, ' ');
               std::ranges::count(kUnchecked, keyword) > 0) {
      unchecked.insert(keyword);
    }
    return found;
  }

  Json root;
  std::set<std::string> unchecked;
  int checks = 0;
};

}  // namespace

Words check_values(const Chart& chart, const Json& values) {
  Words warnings;
  if (chart.files->contains("values.schema.json")) {
    auto schema = api::parse_json(chart.file("values.schema.json"));
    if (!schema) give_up("values.schema.json: " + schema.error().message());
    SchemaCheck check{std::move(*schema)};
    if (const auto problems = check.problems(with_whole_numbers(values), check.root, "", 0); !problems.empty()) {
      give_up(fmt::format("values don't meet the specifications of the schema(s) in the following chart(s):\n{}:\n{}",
                          chart.name(), problems));
    }
    if (!check.unchecked.empty()) {
      warnings.push_back(fmt::format("kubeloop: in values.schema.json of {}, these are not checked: {}", chart.name(),
                                     fmt::join(check.unchecked, ", ")));
    }
  }
  for (const Chart& subchart : chart.subcharts)
    std::ranges::move(check_values(subchart, member_of(values, subchart.name())), std::back_inserter(warnings));
  return warnings;
}

}  // namespace kubeloop::kubelet_sim::helm
