// Fills the templates of -o jsonpath: text, paths in braces, and ranges.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "kubelet-sim/programs/kubectl/invocation.hpp"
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

Words shown_values(Shell& shell, const std::vector<const Json*>& values) {
  Words texts;
  for (const Json* value : values) {
    texts.push_back(value->is_string() ? value->get<std::string>() : json_text(*value));
    shell.use_memory(texts.back().size());
  }
  return texts;
}

void fill_parts(Shell& shell, const std::vector<TemplatePart>& parts, const Json& object, std::string& out) {
  for (const auto& part : parts) {
    shell.take_step();
    if (!part.path) {
      shell.use_memory(part.text.size());
      out += part.text;
    } else if (part.is_range) {
      for (const Json* value : found_by(shell, part, object)) fill_parts(shell, part.inner, *value, out);
    } else {
      out += fmt::format("{}", fmt::join(shown_values(shell, found_by(shell, part, object)), " "));
    }
  }
}

}  // namespace

std::string fill_template(Shell& shell, std::string_view text, const Json& object) {
  constexpr std::size_t kMaxBytes = 8 << 10;
  if (text.size() > kMaxBytes) give_up("kubeloop: the template is too long");
  std::string out;
  fill_parts(shell, take_template_parts(text, 0), object, out);
  return out;
}

Words values_at(Shell& shell, std::string path, const Json& object) {
  shell.take_step();
  shell.scan(path.size() * sizeof(TemplatePart));
  if (path.starts_with('{') && path.ends_with('}')) path = path.substr(1, path.size() - 2);
  const auto part = template_path(path.starts_with('.') ? path : "." + path);
  return shown_values(shell, found_by(shell, part, object));
}

}  // namespace kubeloop::kubelet_sim::kubectl
