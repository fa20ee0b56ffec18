// Reads scenario files, and turns YAML errors into lint findings with their line and column.
#include "scenario-runner/language/input_files.hpp"

#include <algorithm>
#include <charconv>

#include "libs/base/user_file.hpp"

namespace kubeloop::simulator {
namespace {

LintFinding make_finding(const std::string& path, const std::string& code, int line, int column,
                         const std::string& message, const std::string& suggestion) {
  LintFinding finding;
  finding.code = code;
  finding.path = path;
  finding.line = line;
  finding.column = column;
  finding.message = message;
  finding.suggestion = suggestion;
  return finding;
}

// Removes a prefix like "12:" from `text` and returns the number; 0 when there is no such prefix.
int take_number(std::string_view& text) {
  int value = 0;
  auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc() || end == text.data() + text.size() || *end != ':') return 0;
  text.remove_prefix(static_cast<std::size_t>(end - text.data()) + 1);
  return value;
}

std::string_view line_of(std::string_view text, int line) {
  for (; line > 1; --line) {
    auto end = text.find('\n');
    if (end == std::string_view::npos) return "";
    text.remove_prefix(end + 1);
  }
  return text.substr(0, text.find('\n'));
}

// Whether there is a tab in the indentation of the line or at the column.
bool has_tab(std::string_view text, int line, int column) {
  std::string_view here = line_of(text, line);
  auto first = here.find_first_not_of(" \t");
  bool is_indented = here.substr(0, first).find('\t') != std::string_view::npos;
  auto at = static_cast<std::size_t>(std::max(0, column - 1));
  return is_indented || (at < here.size() && here[at] == '\t');
}

LintFinding refusal(const std::string& path, std::string_view text, const std::string& status) {
  std::string_view rest = status;
  if (rest.starts_with(path + ":")) rest.remove_prefix(path.size() + 1);
  int line = take_number(rest);
  int column = take_number(rest);
  if (rest.starts_with(' ')) rest.remove_prefix(1);
  std::string message(rest);
  auto found = [&](std::string_view what) { return message.find(what) != std::string::npos; };
  if (found("larger than") || found("nested deeper") || found("more than")) {
    return make_finding(path, "KL004", line, column, message, "");
  }
  if (found("not UTF-8")) return make_finding(path, "KL005", line, column, message, "");
  if (found("(U+")) return make_finding(path, "KL008", line, column, message, "");
  if (found("already set in map")) {
    return make_finding(path, "KL006", line, column, message, "a mapping can have each key only once; merge the two");
  }
  if (has_tab(text, line, column)) {
    return make_finding(path, "KL007", line, column, "YAML does not allow tabs as indentation",
                        "indent with spaces, two per level");
  }
  return make_finding(path, "KL001", line, column, "invalid YAML: " + message, "");
}

}  // namespace

Result<std::string> read_input_file(const std::string& path) {
  return read_user_file(path);
}

Result<std::string> read_referenced_file(const std::string& path) {
  return read_user_file(path, {.pipes = Pipes::kRefuse});
}

LintFinding unreadable_finding(const std::string& path, const Status& error) {
  std::string_view rest = error.message();
  if (rest.starts_with(path + ":")) rest.remove_prefix(path.size() + 1);
  const int line = take_number(rest);
  if (rest.starts_with(' ')) rest.remove_prefix(1);
  const char* code = error.code() == 413 ? "KL004" : "KL401";
  if (error.reason() == kNotText) code = "KL005";
  return make_finding(path, code, line, line > 0 ? 1 : 0, std::string(rest), "");
}

std::expected<api::YamlDocument, LintFinding> read_scenario_document(const std::string& path, std::string_view text) {
  auto documents = api::parse_yaml(text, path);
  if (!documents) return std::unexpected(refusal(path, text, documents.error().message()));
  if (documents->empty() || (*documents)[0].value.is_null()) {
    return std::unexpected(make_finding(path, "KL002", 1, 1, "the file is empty", ""));
  }
  if (documents->size() > 1) {
    auto second = (*documents)[1].positions.find("");
    int line = second == (*documents)[1].positions.end() ? 1 : second->second.line;
    int column = second == (*documents)[1].positions.end() ? 1 : second->second.column;
    return std::unexpected(make_finding(path, "KL003", line, column, "more than one document in a scenario file",
                                        "put each scenario into its own file"));
  }
  return std::move((*documents)[0]);
}

}  // namespace kubeloop::simulator
