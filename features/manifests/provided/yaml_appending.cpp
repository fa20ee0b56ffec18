// Finds the place for new text by the positions that the parser reports, and checks the result by parsing it again.
#include "features/manifests/provided/yaml_appending.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>
#include <string_view>
#include <utility>

#include "libs/api/codec/yaml.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

struct YamlAddition {
  std::string key;  // "" if the list exists
  std::vector<CommentedEntry> entries;

  [[nodiscard]] std::string in_block_style(const std::string& indent) const {
    std::string text = key.empty() ? "" : fmt::format("{}{}:\n", indent, key);
    for (const auto& entry : entries) text += fmt::format("{0}# {1}\n{0}- {2}\n", indent, entry.comment, entry.text);
    return text;
  }

  // For the beginning of a collection in flow style, whose end would be harder to find.
  [[nodiscard]] std::string in_flow_style(const std::string& indent) const {
    std::string text;
    for (const auto& entry : entries) text += fmt::format("\n{0}# {1}\n{0}{2},", indent, entry.comment, entry.text);
    return key.empty() ? text + "\n" + indent : fmt::format("{}: [{}\n{}], ", key, text, indent);
  }
};

std::size_t offset_of_next_line(std::string_view text, std::size_t offset) {
  return std::min(text.find('\n', offset), text.size() - 1) + 1;
}

std::size_t offset_of_yaml_line(std::string_view text, int line) {
  std::size_t offset = 0;
  for (int i = 1; i < line; ++i) offset = offset_of_next_line(text, offset);
  return offset;
}

// The offset after the last line of the block collection whose first line begins at `offset`. Comments after that line
// are taken to be about what follows, unless they end the document.
std::size_t end_of_yaml_block(std::string_view text, std::size_t offset, std::size_t indent, bool is_list) {
  std::size_t end = offset;
  for (; offset < text.size(); offset = offset_of_next_line(text, offset)) {
    const std::string_view line = text.substr(offset, offset_of_next_line(text, offset) - offset);
    const std::string_view content = trim(line);
    if (content.empty() || content.starts_with('#')) continue;
    const std::size_t own = line.find_first_not_of(' ');
    if (line.starts_with("---") || line.starts_with("...")) break;
    if (own < indent || (own == indent && is_list && !content.starts_with('-'))) return end;
    end = offset + line.size();
  }
  return is_list || indent > 0 ? end : offset;
}

std::string with_inserted_yaml(std::string text, std::size_t offset, std::string_view inserted, bool is_lines) {
  const std::string_view line_end = text.contains("\r\n") ? "\r\n" : "\n";
  const bool lacks_line_end = is_lines && offset > 0 && text[offset - 1] != '\n';
  const std::string lines = fmt::format("{}", fmt::join(split(inserted, '\n'), line_end));
  return text.insert(offset, concatenated({lacks_line_end ? line_end : "", lines}));
}

// `pointer` is that of the innermost value that exists.
std::string with_yaml_addition(const std::string& text, const api::YamlDocument& document, const std::string& pointer,
                               const YamlAddition& addition) {
  const auto position = document.positions.find(pointer);
  if (position == document.positions.end())
    return with_inserted_yaml(text, text.size(), addition.in_block_style(""), true);
  const auto key = document.key_positions.find(pointer);
  const bool has_key = key != document.key_positions.end();
  const std::string inner(has_key ? static_cast<std::size_t>(key->second.column) + 1 : 2, ' ');
  const json& value = document.value[json::json_pointer(pointer)];
  if (value.is_null() && has_key) {
    const std::size_t after_key = offset_of_next_line(text, offset_of_yaml_line(text, key->second.line));
    return with_inserted_yaml(text, after_key, addition.in_block_style(inner), true);
  }
  const std::size_t line = offset_of_yaml_line(text, position->second.line);
  const std::size_t start = std::min(line + static_cast<std::size_t>(position->second.column) - 1, text.size());
  if (text[start] == '[' || text[start] == '{')
    return with_inserted_yaml(text, start + 1, addition.in_flow_style(inner), false);
  const std::size_t indent = std::min(text.find_first_not_of(' ', line), text.size()) - line;
  return with_inserted_yaml(text, end_of_yaml_block(text, line, indent, value.is_array()),
                            addition.in_block_style(std::string(indent, ' ')), true);
}

std::optional<api::YamlDocument> only_yaml_document(const std::string& text) {
  auto documents = api::parse_yaml(text, "");
  if (!documents || documents->size() > 1) return std::nullopt;
  return documents->empty() ? api::YamlDocument() : std::move(documents->front());
}

}  // namespace

std::string flow_yaml(const json& value, const std::vector<std::string>& first) {
  if (value.is_string()) {
    const auto& text = value.get_ref<const std::string&>();
    const auto is_plain = [](unsigned char c) {
      return std::isalnum(c) != 0 || c == '.' || c == '/' || c == '-' || c == '_';
    };
    if (std::ranges::all_of(text, is_plain) && !text.starts_with('-') && api::resolve_plain_scalar(text) == value)
      return text;
  }
  if (!value.is_structured()) return value.dump(-1, ' ', true, json::error_handler_t::replace);
  std::vector<std::string> parts;
  for (const std::string& key : first) {
    if (value.contains(key)) parts.push_back(key + ": " + flow_yaml(value[key]));
  }
  for (const auto& item : value.items()) {
    if (value.is_array()) {
      parts.push_back(flow_yaml(item.value(), first));
    } else if (std::ranges::count(first, item.key()) == 0) {
      parts.push_back(flow_yaml(item.key()) + ": " + flow_yaml(item.value()));
    }
  }
  return value.is_array() ? fmt::format("[{}]", fmt::join(parts, ", ")) : fmt::format("{{{}}}", fmt::join(parts, ", "));
}

std::optional<std::string> with_list_entries(const std::string& text, const std::string& key,
                                             const std::vector<CommentedEntry>& entries) {
  const auto before = only_yaml_document(text);
  if (!before) return std::nullopt;
  const bool exists = before->value.contains(key);
  json expected = before->value;
  json& list = expected[key];
  if (!list.is_null() && !list.is_array()) return std::nullopt;
  std::string result = with_yaml_addition(text, *before, exists ? "/" + key : "", {exists ? "" : key, entries});
  const auto after = only_yaml_document(result);
  if (!after || !after->value.contains(key)) return std::nullopt;
  const json& added = after->value[key];
  const auto is_kept = [&added](const json& old) { return std::ranges::count(added, old) > 0; };
  if (added.size() != list.size() + entries.size() || !std::ranges::all_of(list, is_kept)) return std::nullopt;
  list = added;
  return expected == after->value ? std::optional(std::move(result)) : std::nullopt;
}

}  // namespace kubeloop::simulator
