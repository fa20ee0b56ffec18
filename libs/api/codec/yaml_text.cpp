// Reads block scalars by YAML 1.1, section 9.1, and finds invisible characters in the place of spaces.
#include "libs/api/codec/yaml_text.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/base/invisible_characters.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::api {
namespace {

// Without its line break. Returns whether it had one.
bool take_yaml_line(std::string_view& text, std::string_view& line) {
  const std::size_t end = text.find('\n');
  line = text.substr(0, end);
  if (line.ends_with('\r')) line.remove_suffix(1);
  text.remove_prefix(end == std::string_view::npos ? text.size() : end + 1);
  return end != std::string_view::npos;
}

std::size_t count_leading_spaces(std::string_view line) {
  return std::min(line.find_first_not_of(' '), line.size());
}

// Of the first line that has more than spaces; npos when there is none.
std::size_t first_indentation(std::string_view text) {
  for (std::string_view line; !text.empty();) {
    take_yaml_line(text, line);
    if (count_leading_spaces(line) < line.size()) return count_leading_spaces(line);
  }
  return std::string_view::npos;
}

std::string read_block_lines(std::string_view text, std::size_t indentation, std::string_view header) {
  std::string value;
  std::size_t breaks = 0;  // since the last line with content
  bool can_fold = false;
  for (std::string_view line; !text.empty();) {
    const bool has_break = take_yaml_line(text, line);
    const std::size_t spaces = count_leading_spaces(line);
    if (spaces < line.size() && spaces < indentation) break;
    if (line.size() > indentation) {
      line.remove_prefix(indentation);
      const bool is_foldable = header[0] == '>' && line[0] != ' ' && line[0] != '\t';
      if (can_fold && is_foldable && --breaks == 0) value += ' ';
      value.append(breaks, '\n').append(line);
      can_fold = is_foldable;
      breaks = 0;
    }
    if (has_break) ++breaks;
  }
  if (header.contains('+')) return value.append(breaks, '\n');
  return header.contains('-') || value.empty() || breaks == 0 ? value : value + '\n';
}

}  // namespace

std::string reread_block_scalar(std::string_view text, std::size_t offset, std::string parsed) {
  constexpr std::string_view kBlank = " \t\r\n";
  text.remove_prefix(offset);
  while (text.starts_with('&') || text.starts_with('!')) {
    text.remove_prefix(std::min(text.find_first_not_of(kBlank, text.find_first_of(kBlank)), text.size()));
  }
  if (!text.starts_with('|') && !text.starts_with('>')) return parsed;
  std::string_view header;
  take_yaml_line(text, header);
  header = header.substr(0, header.find_first_of(" \t#"));
  // The indentation may count from that of the parent, which only yaml-cpp knows. What it has left of it tells.
  const std::size_t kept = first_indentation(parsed);
  const std::size_t written = first_indentation(text);
  if (kept == std::string_view::npos) {
    const bool has_only_breaks = parsed.find_first_not_of('\n') == std::string::npos;
    return has_only_breaks ? read_block_lines(text, std::string_view::npos, header) : parsed;
  }
  return written > kept && written != std::string_view::npos ? read_block_lines(text, written - kept, header) : parsed;
}

bool begins_line(std::string_view text, std::size_t offset) {
  const std::size_t before = text.substr(0, offset).find_last_not_of(" -");
  return before == std::string_view::npos || text[before] == '\n';
}

std::string find_invisible_syntax(std::string_view scalar, bool may_be_key) {
  const InvisibleCharacter* found = find_invisible_edge(scalar);
  const std::string_view word = scalar.substr(0, scalar.find(' '));
  if (const auto* inner = may_be_key && !found ? find_invisible_character(word) : nullptr) {
    const std::string_view before = word.substr(0, word.find(inner->bytes));
    if (before == "-" || before.ends_with(':')) found = inner;
  }
  if (!found) return "";
  return fmt::format("{} is not a space in YAML; retype this place, or put the text in quotes", found->name);
}

std::string with_probable_cause(std::string_view text, int line, std::string message) {
  const auto lines = split(text, '\n');
  // The parser may notice it only in the next line.
  for (int number = line; number >= std::max(line - 1, 1) && !message.contains("(U+"); --number) {
    const auto* found = number <= std::ssize(lines) ? find_invisible_character(lines[number - 1]) : nullptr;
    if (found) message += fmt::format("; line {} has {}, which is not a space in YAML", number, found->name);
  }
  const std::string_view own = line >= 1 && line <= std::ssize(lines) ? lines[line - 1] : "";
  if (own.substr(count_leading_spaces(own)).starts_with('\t')) message += "; YAML does not allow tabs as indentation";
  if (own.starts_with("```")) message += "; remove the ``` of Markdown";
  return message;
}

}  // namespace kubeloop::api
