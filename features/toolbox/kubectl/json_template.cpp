// Fills the templates of -o jsonpath: text, paths in braces, and ranges.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "features/toolbox/kubectl/go_format.hpp"
#include "features/toolbox/kubectl/printing.hpp"
#include "features/toolbox/kubectl/record_sizes.hpp"
#include "libs/api/codec/go_texts.hpp"
#include "libs/api/json_path.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

// Text, a path, or a range over the values of a path.
struct TemplatePart {
  std::string text;
  std::optional<api::JsonPath> path;
  bool is_range = false;
  std::vector<TemplatePart> inner;
};

TemplatePart template_path(std::string_view text) {
  TemplatePart part{std::string(text), api::JsonPath::parse(text)};
  if (!part.path) give_up(fmt::format("error parsing jsonpath {{{}}}", text));
  return part;
}

std::size_t closing_brace(std::string_view text) {
  char quote = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] == '\\') {
      ++i;
    } else if (quote != 0 ? text[i] == quote : text[i] == '"' || text[i] == '\'') {
      quote = quote != 0 ? '\0' : text[i];
    } else if (quote == 0 && text[i] == '}') {
      return i;
    }
  }
  give_up(fmt::format("error parsing jsonpath {}, unclosed action", text));
}

// Takes parts from `rest`, up to its end or that of the range.
std::vector<TemplatePart> take_template_parts(std::string_view& rest, int depth) {
  constexpr int kMaxRanges = 8;
  if (depth > kMaxRanges) give_up("error parsing jsonpath: the ranges are nested too deeply");
  std::vector<TemplatePart> parts;
  while (!rest.empty()) {
    if (rest[0] != '{') {
      parts.push_back({std::string(rest.substr(0, rest.find('{')))});
      rest.remove_prefix(parts.back().text.size());
      continue;
    }
    const auto end = closing_brace(rest);
    auto action = rest.substr(1, end - 1);
    rest.remove_prefix(end + 1);
    action = trim(action, " ");
    if (action == "end" && depth > 0) break;
    const bool is_range = action.starts_with("range ");
    parts.push_back(template_path(action.substr(is_range ? 6 : 0)));
    parts.back().is_range = is_range;
    if (is_range) parts.back().inner = take_template_parts(rest, depth + 1);
  }
  return parts;
}

std::vector<const Json*> found_by(Shell& shell, const TemplatePart& part, const Json& object) {
  constexpr std::size_t kScansPerVisit = 20;
  std::size_t visits = 0;
  auto values = part.path->find_all(object, visits);
  shell.scan(visits * kScansPerVisit);
  if (!values)
    give_up(fmt::format(
        "error executing jsonpath \"{{{}}}\": an index is out of bounds, or the path does not fit the object",
        part.text));
  return std::move(*values);
}

std::string shown_json_value(const Json& value) {
  return value.is_structured() || value.is_null() ? api::html_escaped_json(json_text(value)) : go_text(value);
}

// For --allow-missing-template-keys=false. After a filter or wildcard, no result need not mean a missing key.
[[noreturn]] void refuse_missing_key(const TemplatePart& part) {
  if (part.text.find_first_of("*?:") != part.text.npos || part.text.contains("..")) {
    give_up(fmt::format("kubeloop: {{{}}} finds nothing; whether a key is missing is not simulated for such a path",
                        part.text));
  }
  give_up(fmt::format("error executing jsonpath \"{{{}}}\": a key is not found", part.text));
}

std::string shown_results(const std::vector<const Json*>& values, bool prints_json) {
  if (prints_json) {
    Json all = Json::array();
    for (const Json* value : values) all.push_back(*value);
    return api::html_escaped_json(json_text(all, 4)) + "\n";
  }
  Words texts;
  for (const Json* value : values) texts.push_back(shown_json_value(*value));
  return fmt::format("{}", fmt::join(texts, " "));
}

std::string filled_parts(Shell& shell, const std::vector<TemplatePart>& parts, const Json& object,
                         JsonPathOptions options) {
  std::string out;
  for (const auto& part : parts) {
    shell.take_step();
    const Json text = part.text;
    const auto values = part.path ? found_by(shell, part, object) : std::vector{&text};
    if (values.empty() && !options.allows_missing_keys) refuse_missing_key(part);
    for (const Json* value : values) {
      if (part.is_range) {
        out += filled_parts(shell, part.inner, *value, options);
      } else {
        shell.use_memory(json_text(*value).size());
      }
    }
    if (!part.is_range) out += shown_results(values, options.prints_json);
  }
  return out;
}

std::vector<TemplatePart> parsed_json_template(std::string_view text) {
  constexpr std::size_t kMaxBytes = 8 << 10;
  if (text.size() > kMaxBytes) give_up("kubeloop: the template is too long");
  return take_template_parts(text, 0);
}

}  // namespace

void check_json_template(std::string_view text) {
  parsed_json_template(text);
}

std::string fill_json_template(Shell& shell, std::string_view text, const Json& object, JsonPathOptions options) {
  return filled_parts(shell, parsed_json_template(text), object, options);
}

std::vector<Json> json_values_at(Shell& shell, std::string path, const Json& object) {
  shell.take_step();
  shell.scan(path.size() * kBytesOfRecord);
  if (path.starts_with('{') && path.ends_with('}')) path = path.substr(1, path.size() - 2);
  if (path.find_first_of("{}") != path.npos) {
    give_up(
        "unexpected path string, expected a 'name1.name2' or '.name1.name2' or '{name1.name2}' or '{.name1.name2}'");
  }
  const auto part = template_path(path.starts_with('.') ? path : "." + path);
  std::vector<Json> values;
  for (const Json* value : found_by(shell, part, object)) {
    shell.use_memory(json_text(*value).size());
    values.push_back(*value);
  }
  return values;
}

Words values_at(Shell& shell, std::string path, const Json& object) {
  Words texts;
  for (const Json& value : json_values_at(shell, std::move(path), object)) texts.push_back(shown_json_value(value));
  return texts;
}

}  // namespace kubeloop::kubelet_sim::kubectl
