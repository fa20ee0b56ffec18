// The one rule of all commands that judge: a result is PASS only if nothing failed and nothing was left out. Pure.
// A command fills a Judgement, calls accept_left_out() with the user's entries (language/accepted_entries.hpp), and
// takes its first line and exit code from it. views/report/formats.hpp has JUnit, SARIF, annotations and JSON.
// A RunReport has its own entries: fill `left_out`, and call settle_verdict(). judgement_of() joins several runs.
#pragma once
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "libs/base/result.hpp"

namespace kubeloop::simulator {

// The result of a run. Except for kCannotTell, the values are exit codes: use exit_code_for().
enum class Verdict : int {
  kPassed = 0,
  kError = 1,
  kUsage = 2,
  kCannotTell = 3,  // nothing has failed, but something was left out
  kAssertion = 4,
  kTimeout = 5,
  kDiverged = 6,
  kInUse = 7,
  kSafety = 8,    // a checker saw a state that must never occur
  kLiveness = 9,  // the cluster did not recover after all faults had ended
};

// 4 for kCannotTell, as for a failed check.
int exit_code_for(Verdict verdict);
// "passed", "cannot tell", "assertion failed" and so on.
std::string verdict_name(Verdict verdict);
// "PASS", "CANNOT TELL", or "FAIL" for all others.
std::string verdict_label(Verdict verdict);
// From worst: diverged, error, in use, safety violated, assertion failed, not live, timed out, cannot tell.
Verdict worse(Verdict a, Verdict b);

// An input that a command has not read, applied, run or judged. `subject`, `cause` and `scope` identify it in the
// user's file, so they contain no line number, count, generated name or absolute path.
struct LeftOut {
  enum class Stage : std::uint8_t { kNotRead, kNotApplied, kNotRun, kNotJudged };

  Stage stage = Stage::kNotJudged;
  std::string subject;  // "apps/web.yaml", "Rollout shop/web", "field spec.patches of Kustomization flux-system/apps"
  std::string cause;    // an ID that never changes: "template", "rejected"
  std::string scope{};  // the application or cluster, if the subject can be in several
  std::string text{};   // why, as a clause without the subject: "the API server rejects it: ..."
  std::string remedy{};
  std::string file{};  // "" if it is in none
  int line = 1;
  std::optional<std::string> accepted{};  // the user's reason; it then no longer counts

  // "Rollout shop/web in prod was not run: TEXT"
  [[nodiscard]] std::string sentence() const;
  bool operator==(const LeftOut&) const = default;
};

// "not read", "not applied", "not run" or "not judged".
std::string stage_name(LeftOut::Stage stage);

// An entry of the user's file. It accepts what has the same subject, cause and scope.
struct AcceptedEntry {
  std::string subject, cause, scope;
  std::string reason{};
  bool operator==(const AcceptedEntry&) const = default;
};

// Marks the entries that are accepted, and returns those of `accepted` that match none.
std::vector<AcceptedEntry> accept_left_out(std::vector<LeftOut>& left_out, const std::vector<AcceptedEntry>& accepted);
// What would accept all entries that are still open, each once.
std::vector<AcceptedEntry> entries_to_accept(const std::vector<LeftOut>& left_out, const std::string& reason);
// How many are not accepted.
std::size_t count_open(const std::vector<LeftOut>& left_out);

// `found` is the verdict on what was checked. A failure stays one; a pass with an open entry becomes kCannotTell.
Verdict verdict_with(Verdict found, const std::vector<LeftOut>& left_out);

// One paragraph for each of the first `most` open entries, with its place and remedy. "" if none is open.
std::string left_out_text(const std::vector<LeftOut>& left_out, std::size_t most = 20);

// The result of a command.
struct Judgement {
  std::string name;                  // of what was judged, for reports
  Verdict found = Verdict::kPassed;  // on what was checked
  std::string summary{};             // of what was checked: "12 applications: 1 failed, 11 ready"
  std::vector<LeftOut> left_out{};
  bool is_broken = false;  // the command was interrupted, or has failed for a reason that no finding has

  [[nodiscard]] Verdict verdict() const { return verdict_with(found, left_out); }
  [[nodiscard]] int exit_code() const { return exit_code_for(verdict()); }
  // "CANNOT TELL: SUMMARY; 2 inputs were left out", without a line end.
  [[nodiscard]] std::string headline() const;
};

// The error of a check that neither holds nor fails. Its step or CheckOutcome then has the verdict kCannotTell.
Status cannot_tell_status(std::string why);
bool is_cannot_tell(const Status& status);

}  // namespace kubeloop::simulator
