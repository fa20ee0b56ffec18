// Turns positions into lines and columns, and draws the snippets.
#include "libs/cel/syntax/diagnostics.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/cel/text/characters.hpp"

namespace kubeloop::cel {
namespace {

// Both are cel-go's.
constexpr std::size_t kMaxReportedErrors = 100;
constexpr std::size_t kMaxSnippetBytes = 16384;

// Characters outside ASCII get wide dots and a wide caret.
std::string snippet(std::string_view line, std::size_t bytes_before) {
  std::string shown(line);
  std::ranges::replace(shown, '\t', ' ');
  std::string marks;
  std::size_t at = 0;
  while (at < bytes_before) {
    const std::size_t length = first_character(line.substr(at)).length;
    marks += length > 1 ? "\uff0e" : ".";
    at += length;
  }
  marks += at < line.size() && first_character(line.substr(at)).length > 1 ? "\uff3e" : "^";
  return fmt::format("\n | {}\n | {}", shown, marks);
}

}  // namespace

void Diagnostics::report(Position position, std::string message) {
  if (++count_ <= kMaxReportedErrors) entries_.push_back({position, std::move(message)});
}

CompileError Diagnostics::described(const Entry& entry) const {
  CompileError error{.message = entry.message};
  if (entry.position == kNoPosition) {
    error.text = "ERROR: <input>:-1:0: " + entry.message;
    return error;
  }
  const std::string_view before = source_.substr(0, entry.position);
  const std::size_t begin = before.rfind('\n') + 1;  // 0 in the first line
  const std::string_view line = source_.substr(begin, source_.find('\n', begin) - begin);
  error.line = static_cast<int>(std::ranges::count(before, '\n')) + 1;
  error.column = static_cast<int>(count_characters(before.substr(begin))) + 1;
  error.text = fmt::format("ERROR: <input>:{}:{}: {}", error.line, error.column, entry.message);
  if (!source_.empty() && line.size() <= kMaxSnippetBytes) error.text += snippet(line, before.size() - begin);
  return error;
}

CompileError Diagnostics::error(CompileError::Stage stage) const {
  std::vector<Entry> sorted = entries_;
  // Adding 1 puts kNoPosition first.
  std::ranges::stable_sort(sorted, {}, [](const Entry& entry) { return entry.position + 1; });
  CompileError error = described(sorted.front());
  error.stage = stage;
  for (std::size_t i = 1; i < sorted.size(); ++i) error.text += "\n" + described(sorted[i]).text;
  if (count_ > sorted.size()) error.text += fmt::format("\n{} more errors were truncated", count_ - sorted.size());
  return error;
}

}  // namespace kubeloop::cel
