// Turns RunReports into JUnit XML, SARIF or a sequence diagram, and escapes text for these formats.
// run_report.hpp makes plain text and JSON. Pure: equal runs give equal bytes. Each format has a .cpp file of its own.
#pragma once
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "libs/base/utf8.hpp"
#include "scenario-runner/views/report/placed_findings.hpp"
#include "scenario-runner/views/report/run_report.hpp"

namespace kubeloop::simulator {

// A scenario that was selected, but not run.
struct SkippedScenario {
  std::string name, reason;
};

// JUnit XML for build servers: one test suite per run, one test case per step. A failed assertion or a timeout is a
// failure, any other problem an error; a step that was not reached, or left out under faults, is skipped. A run that
// failed without a failed step gets a test case of its own. Each failure names the command that repeats the run.
// Each object of the last diagnosis is a test case too, and so is each input that was left out.
std::string to_junit(const std::vector<RunReport>& reports, const std::vector<SkippedScenario>& skipped = {});

// The findings of each run's last diagnosis (see placed_findings.hpp), and what it has left out.
std::string to_sarif(const std::vector<RunReport>& reports);
std::string to_github_annotations(const std::vector<RunReport>& reports);

struct MermaidLimits {
  std::size_t messages = 120;       // of all runs together; a note counts the others
  std::size_t characters = 40'000;  // GitHub refuses to draw more than 50,000
  std::size_t label = 110;          // code points per message
};

// The plain story as a Mermaid `sequenceDiagram`, which GitHub and others can draw. Several runs follow one another,
// each under a note with its name.
std::string to_mermaid(const std::vector<RunReport>& reports, MermaidLimits limits = {});
// A Markdown page that contains the diagram.
std::string to_mermaid_page(const std::vector<RunReport>& reports, MermaidLimits limits = {});

// The plain story as a sequence diagram in an SVG file, with at most 120 messages. `filter` gets each text before it is
// broken into lines, after which a confidential value could no longer be found in it.
using TextFilter = std::function<std::string(const std::string&)>;
std::string to_sequence_svg(const std::vector<RunReport>& reports, const TextFilter& filter = {});

// Escapes `text` for use as a Mermaid label: characters with a meaning in Mermaid become codes ("#59;"), line breaks
// become spaces, and text beyond `limit` code points is cut off.
std::string mermaid_label(std::string_view text, std::size_t limit);

// The code points of `utf8`, with U+FFFD for each byte that is not part of valid UTF-8.
std::u32string code_points(std::string_view utf8);

// Makes text safe for use as content and in double-quoted attributes, in XML 1.0 and HTML. Characters that XML cannot
// contain (control characters, U+FFFE, U+FFFF) become U+FFFD; line breaks and tabs become character references.
std::string escape_markup(std::string_view text);

struct JunitCase {
  std::string name;
  Duration took{};
  Verdict verdict = Verdict::kPassed;
  std::string message;  // why it failed or was skipped
  bool is_skipped = false;
};
// The same format with one suite for each scenario, by its name, for results that are no whole reports.
std::string suites_to_junit(const std::vector<std::pair<std::string, std::vector<JunitCase>>>& suites,
                            const std::vector<SkippedScenario>& skipped = {});

// --- The same formats for any command that judges. An open entry is a failed test case or an error; an accepted one is
// a skipped test case, and no finding.

// `suites` has what was checked. If the judgement is no pass and no case shows that, a case with its headline is added.
std::string to_junit(const Judgement& judgement, std::vector<std::pair<std::string, std::vector<JunitCase>>> suites);
// `executionSuccessful` is false only if the judgement is broken: GitHub refuses such a file.
std::string to_sarif(const Judgement& judgement, std::vector<PlacedFinding> findings);
std::string to_github_annotations(const Judgement& judgement, std::vector<PlacedFinding> findings);

}  // namespace kubeloop::simulator
