// Checks scenario files without running them, formats the findings, and explains their codes (KL101). `kubeloop lint`
// prints them, and `kubeloop run` refuses files with errors. This is the public header; lint_passes.hpp lists the
// checks.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include <string>
#include <string_view>
#include <vector>

#include "scenario-runner/language/input_file.hpp"

namespace kubeloop::simulator {

class Definitions;

// One error or warning.
struct LintFinding {
  std::string code;  // "KL101"; see LintCode
  std::string path;  // the scenario file, or a manifest file that it names
  int line = 0;      // line and column count from 1, columns in bytes; 0 = no position
  int column = 0;
  std::string message;
  std::string suggestion;  // the probably intended text, or a hint; may be empty
  bool is_warning = false;

  bool operator==(const LintFinding&) const = default;
  std::string pointer;  // of the value, in its document
};

// Checks the text of a scenario file or of a file of kind Checks. Returns all findings in order of position, those in
// manifest files last. Manifest files are read relative to `file`. Time and memory are bounded for any input.
// `installed` is as for load_scenarios().
std::vector<LintFinding> lint_scenario(const InputFile& file, std::string_view text,
                                       const Definitions* installed = nullptr);
// The same for a file; if it cannot be read, that is the finding.
std::vector<LintFinding> lint_scenario_file(const InputFile& file, const Definitions* installed = nullptr);

bool has_errors(const std::vector<LintFinding>& findings);

// `path:12:5: unknown key "conditon" in a wait step (KL101): did you mean "condition"?`
std::string to_line(const LintFinding& finding);
// The suggestion for people: `did you mean "condition"?` for a word, other advice as it is.
std::string suggestion_text(const LintFinding& finding);

// Several lines in the style of a compiler: "path:12:5: error KL101: MESSAGE", the line of the file with a caret below,
// and the suggestion. `file_text` is the text of the finding's file; "" = show no line.
std::string to_text(const LintFinding& finding, const std::string& file_text);
// The same for all findings; reads the files.
std::string to_text(const std::vector<LintFinding>& findings);

// "2 errors, 1 warning in 3 files"
std::string summary(const std::vector<LintFinding>& findings, std::size_t files);

// {"files": 3, "errors": 2, "warnings": 1, "findings": [{code, severity, path, line, column, message, meant}]}
nlohmann::json to_json(const std::vector<LintFinding>& findings, std::size_t files);

// The explanation of a code. Codes are stable: that of a removed check is never used again.
// docs/reference/lint-codes.md has the same table; a test compares them.
struct LintCode {
  std::string_view code;
  std::string_view meaning;  // one line
  std::string_view fix;
  std::string_view wrong, right;  // examples in YAML; may be empty
};

// All codes, sorted.
const std::vector<LintCode>& lint_codes();

// Ignores case; null when there is no such code.
const LintCode* find_lint_code(std::string_view code);

// What `kubeloop lint --explain` prints.
std::string explain(const LintCode& code);

}  // namespace kubeloop::simulator
