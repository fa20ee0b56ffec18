// Reads scenario files, and turns YAML errors into lint findings with their line and column.
#include "scenario-runner/language/input_files.hpp"

#include <algorithm>
#include <charconv>

#include "clusters/flow/confidential_inputs.hpp"
#include "libs/api/codec/yaml_reader.hpp"
#include "libs/base/user_file.hpp"
#include "scenario-runner/language/host_access.hpp"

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

LintFinding finding_of(const std::string& path, const api::YamlProblem& problem) {
  using enum api::YamlProblem::Kind;
  const auto finding = [&](const char* code, const std::string& message, const char* suggestion = "") {
    return make_finding(path, code, problem.position.line, problem.position.column, message, suggestion);
  };
  const std::string message = problem.message + (problem.advice.empty() ? "" : "; " + problem.advice);
  if (problem.kind == kLimit) return finding("KL004", message);
  if (problem.kind == kEncoding) return finding("KL005", message);
  if (problem.kind == kRepeatedKey)
    return finding("KL006", message, "a mapping can have each key only once; merge the two");
  if (problem.kind == kTab) return finding("KL007", problem.advice, "indent with spaces, two per level");
  if (problem.kind == kInvisible) return finding("KL008", message);
  return finding("KL001", "invalid YAML: " + message);
}

}  // namespace

Result<std::string> read_input_file(const std::string& path) {
  return read_user_file(path);
}

Result<std::string> read_referenced_file(const std::string& path) {
  return read_user_file(path, {.pipes = Pipes::kRefuse});
}

Result<std::string> read_input(const InputFile& file) {
  if (file.is_named()) return read_input_file(file.path());
  if (!file.may_reach_host() && !stays_in_repository(file.path(), file.directory()))
    return failure(host_access_refusal(file.path() + ": a link leads out of the repository"));
  return read_referenced_file(file.path());
}

LintFinding unreadable_finding(const std::string& path, const Status& error) {
  std::string_view rest = error.message();
  if (rest.starts_with(path + ":")) rest.remove_prefix(path.size() + 1);
  const int line = take_number(rest);
  if (rest.starts_with(' ')) rest.remove_prefix(1);
  const char* code = error.code() == 413 ? "KL004" : "KL401";
  if (error.reason() == kNotText) code = "KL005";
  if (error.code() == 403) code = "KL404";
  return make_finding(path, code, line, line > 0 ? 1 : 0, std::string(rest), "");
}

std::expected<api::YamlDocument, LintFinding> read_scenario_document(const std::string& path, std::string_view text) {
  api::YamlReading reading = api::read_documents(text, api::YamlDialect::kOwn);
  note_documents(text, reading);
  if (const auto* problem = reading.first_problem()) return std::unexpected(finding_of(path, *problem));
  if (reading.documents.empty()) {
    return std::unexpected(make_finding(path, "KL002", 1, 1, "the file is empty", ""));
  }
  if (reading.documents.size() > 1) {
    const auto [line, column] = reading.documents[1].positions.at("");
    return std::unexpected(make_finding(path, "KL003", line, column, "more than one document in a scenario file",
                                        "put each scenario into its own file"));
  }
  return std::move(reading.documents[0]);
}

}  // namespace kubeloop::simulator
