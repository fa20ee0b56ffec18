// Tests `kubeloop lint`: each broken sample file has exactly the expected findings, and our own scenarios have none.
#include <doctest/doctest.h>
#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <filesystem>
#include <set>
#include <sstream>

#include "scenario-runner/language/input_files.hpp"
#include "scenario-runner/language/lint.hpp"
#include "tests/scenario-runner/samples.hpp"
#include "tests/support/command.hpp"
#include "tests/support/named_scenarios.hpp"

namespace kubeloop::simulator {
namespace {

namespace fs = std::filesystem;

// The finding in the form of the golden files: "KL101 8:40 MESSAGE", and "meant: ..." on the next line. Warnings begin
// with "warning", and findings in another file name that file.
std::string golden_text(const LintFinding& finding, const std::string& path) {
  std::string file = finding.path == path ? "" : fs::path(finding.path).filename().string() + ":";
  std::string message = finding.message;
  // Messages about other files name them as they were found.
  std::string folder = fs::path(path).parent_path().string() + "/";
  for (auto at = message.find(folder); at != std::string::npos; at = message.find(folder))
    message.erase(at, folder.size());
  std::string text = fmt::format("{}{} {}{}:{} {}\n", finding.is_warning ? "warning " : "", finding.code, file,
                                 finding.line, finding.column, message);
  if (!finding.suggestion.empty()) text += "meant: " + finding.suggestion + "\n";
  return text;
}

// The comment lines at the top that begin with "# expect: " and "# meant: ".
std::string expected_of(const std::string& text) {
  std::string expected;
  std::istringstream lines(text);
  std::string line;
  while (std::getline(lines, line)) {
    if (line.ends_with('\r')) line.pop_back();
    if (line.starts_with("# expect: ")) expected += line.substr(10) + "\n";
    if (line.starts_with("# meant: ")) expected += line.substr(2) + "\n";
    if (!line.starts_with('#')) break;
  }
  return expected;
}

TEST_CASE("each broken file has exactly the findings that its first lines announce") {
  int count = 0;
  std::set<std::string> codes;
  std::set<fs::path> files;
  for (const auto& entry : fs::directory_iterator(kSourceFolder / "tests/golden/lint")) {
    if (entry.path().extension() == ".yaml") files.insert(entry.path());
  }
  for (const auto& file : files) {
    std::string text = kubeloop::tests::read_text(file);
    std::string expected = expected_of(text);
    if (text.starts_with("# a part")) continue;  // a manifest that another file includes
    std::string found;
    for (const auto& finding : lint_scenario(file.string(), text)) {
      found += golden_text(finding, file.string());
      codes.insert(finding.code);
    }
    CHECK_MESSAGE(found == expected, file.filename().string(), "\nfound:\n", found, "expected:\n", expected);
    if (!expected.empty()) ++count;
  }
  CHECK(count >= 65);
  for (const auto& code : codes) CHECK_MESSAGE(find_lint_code(code), code);
}

TEST_CASE("every scenario that comes with kubeloop can be parsed") {
  int count = 0;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(source_folder() + "/scenarios")) {
    std::string text = entry.path().string();
    if (!text.ends_with(".yaml") || text.ends_with("/web.yaml")) continue;  // web.yaml is a manifest
    auto scenario = load_scenario(text);
    CHECK_MESSAGE(scenario.has_value(), text, ": ", scenario ? "" : scenario.error().message());
    if (scenario) CHECK(entry.path().stem() == scenario->name);
    ++count;
  }
  CHECK(count >= 12);
}

TEST_CASE("the scenarios that come with kubeloop have no findings") {
  int count = 0;
  for (const auto& entry : fs::recursive_directory_iterator(kSourceFolder / "scenarios")) {
    std::string path = entry.path().string();
    if (entry.is_directory()) continue;
    std::string text = kubeloop::tests::read_text(entry.path());
    bool is_scenario = path.ends_with(".yaml") && text.find("kind: Scenario") != std::string::npos;
    if (!is_scenario) continue;
    CHECK_MESSAGE(to_text(lint_scenario(path, text)) == "", path);
    ++count;
  }
  CHECK(count >= 12);
}

TEST_CASE("codes are unique, in order, and explained") {
  std::string last;
  for (const auto& code : lint_codes()) {
    CHECK_MESSAGE(std::string(code.code) > last, code.code);
    last = code.code;
    CHECK_FALSE(code.meaning.empty());
    CHECK_FALSE(code.fix.empty());
  }
  REQUIRE(find_lint_code("kl104"));
  CHECK(explain(*find_lint_code("kl104")) ==
        "KL104: an invalid duration\n\nwrite a number and its unit (ms, s, m or h), or several: 1m30s.\n\n"
        "wrong:\n  sleep: 10\nright:\n"
        "  sleep: 10s\n");
  CHECK_FALSE(find_lint_code("KL999"));
}

TEST_CASE("a finding is shown like a compiler error: the position, the line and a caret") {
  LintFinding finding;
  finding.code = "KL101";
  finding.path = "x.yaml";
  finding.line = 2;
  finding.column = 5;
  finding.message = "unknown key \"conditon\" in a wait step";
  finding.suggestion = "condition";
  CHECK(to_text(finding, "a\nb: {conditon: c}\n") ==
        "x.yaml:2:5: error KL101: unknown key \"conditon\" in a wait step\n"
        "    b: {conditon: c}\n"
        "        ^\n"
        "    did you mean \"condition\"?\n");
  CHECK(to_line(finding) == "x.yaml:2:5: unknown key \"conditon\" in a wait step (KL101): did you mean \"condition\"?");
  LintFinding quoted = finding;
  quoted.message = "it is \"2\"";
  quoted.suggestion = "2";
  CHECK(to_line(quoted).ends_with("it is \"2\" (KL101): remove the quotes"));
  finding.is_warning = true;
  finding.suggestion.clear();
  // The caret counts characters, not bytes; a tab or an invalid byte is one character wide.
  CHECK(to_text(finding, "a\n\t\xc3\xa4\xff-x\n") ==
        "x.yaml:2:5: warning KL101: unknown key \"conditon\" in a wait step\n     \xc3\xa4?-x\n       ^\n");
  finding.column = 301;
  std::string shown = to_text(finding, "a\n" + std::string(300, 'x') + "Y" + std::string(300, 'z') + "\n");
  CHECK(shown.find("\n    ..." + std::string(70, 'x') + "Y") != std::string::npos);
  CHECK(shown.find("\n    " + std::string(73, ' ') + "^\n") != std::string::npos);
  // The file may have changed since, so that the line no longer exists.
  CHECK(to_text(finding, "") == "x.yaml:2:301: warning KL101: unknown key \"conditon\" in a wait step\n");
}

TEST_CASE("the summary and the JSON output count errors and warnings") {
  LintFinding error, warning;
  error.code = "KL101";
  warning.code = "KL310";
  warning.is_warning = true;
  CHECK(summary({error, warning, error}, 2) == "2 errors, 1 warning in 2 files");
  CHECK(summary({}, 1) == "0 errors, 0 warnings in 1 file");
  auto json = to_json({error, warning}, 1);
  CHECK(json["errors"] == 1);
  CHECK(json["warnings"] == 1);
  CHECK(json["findings"][1]["severity"] == "warning");
  CHECK_FALSE(json["findings"][1].contains("meant"));
}

TEST_CASE("a missing file is a finding") {
  auto findings = lint_scenario_file("/nowhere/x.yaml");
  REQUIRE(findings.size() == 1);
  CHECK(to_text(findings) == "/nowhere/x.yaml: error KL401: no such file, or it cannot be read\n");
}

}  // namespace
}  // namespace kubeloop::simulator
