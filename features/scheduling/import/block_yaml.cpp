// Reads the wanted parts of YAML in block style, and skips the others by their indentation. Declared in
// kept_fields.hpp.
#include <algorithm>

#include "features/scheduling/import/kept_fields.hpp"
#include "libs/api/codec/yaml.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

bool has_dash(const BlockLine& line) {
  return line.text.starts_with("- ");
}

// Takes the first line and those below it. The entries of a list may have the indentation of their key.
BlockLines take_block(BlockLines& lines, bool takes_dashes) {
  const std::size_t indent = lines[0].indent;
  std::size_t count = 1;
  for (; count < lines.size(); ++count) {
    const BlockLine& line = lines[count];
    if (line.indent < indent || (line.indent == indent && !(takes_dashes && has_dash(line)))) break;
  }
  return std::exchange(lines, lines.subspan(count)).first(count);
}

// Whether the text has no character that YAML could take for syntax.
bool is_simple_word(std::string_view text) {
  return std::ranges::all_of(text, [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= '-' && c <= ':') || (c >= '@' && c <= 'Z') || c == '_' || c == '%';
  });
}

std::optional<json> read_block_scalar(std::string_view text) {
  if (text == "{}") return json::object();
  if (text == "[]") return json::array();
  const bool is_quoted = text.size() > 1 && (text[0] == '"' || text[0] == '\'') && text.back() == text[0];
  if (is_quoted) text = text.substr(1, text.size() - 2);
  if (!is_simple_word(text) || text == "-" || text.ends_with(':')) return std::nullopt;
  if (is_quoted) return json(text);
  return api::resolve_plain_scalar(text);
}

std::size_t find_colon(std::string_view text) {
  return std::min(text.find(": "), text.ends_with(':') ? text.size() - 1 : std::string_view::npos);
}

bool add_block_member(json& mapping, BlockLines member, const KeptFields& wanted, int depth) {
  const std::string_view text = member[0].text;
  const std::string_view key = text.substr(0, find_colon(text));
  if (key.size() == text.size() || !is_simple_word(key)) return false;
  const KeptFields* inner = wanted.find(key);
  if (!inner) return true;
  const bool is_below = key.size() + 1 == text.size();
  if (!is_below && member.size() > 1) return false;
  auto value = is_below ? read_block(member.subspan(1), *inner, depth) : read_block_scalar(text.substr(key.size() + 2));
  return value && mapping.emplace(key, std::move(*value)).second;
}

}  // namespace

BlockLines take_block_member(BlockLines& lines) {
  return take_block(lines, true);
}

BlockLines take_block_entry(BlockLines& lines) {
  if (!has_dash(lines[0])) return {};
  const BlockLines entry = take_block(lines, false);
  const std::size_t width = entry[0].text.find_first_not_of(' ', 1);
  entry[0] = {entry[0].indent + width, entry[0].text.substr(width)};
  return entry;
}

std::optional<json> read_block(BlockLines lines, const KeptFields& wanted, int depth) {
  if (lines.empty() || depth > api::kMaxYamlDepth) return std::nullopt;
  const BlockLine first = lines[0];
  if (lines.size() == 1 && !has_dash(first) && find_colon(first.text) == std::string_view::npos) {
    return read_block_scalar(first.text);
  }
  json value = has_dash(first) ? json::array() : json::object();
  while (!lines.empty()) {
    if (lines[0].indent != first.indent) return std::nullopt;
    if (value.is_array()) {
      auto entry = read_block(take_block_entry(lines), wanted, depth + 1);
      if (!entry) return std::nullopt;
      value.push_back(std::move(*entry));
    } else if (!add_block_member(value, take_block_member(lines), wanted, depth + 1)) {
      return std::nullopt;
    }
  }
  return value;
}

}  // namespace kubeloop::simulator
