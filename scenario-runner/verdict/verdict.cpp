// Compares and names verdicts, and matches what was left out with what the user has accepted.
#include "scenario-runner/verdict/verdict.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "libs/base/printable.hpp"
#include "libs/base/word_wrap.hpp"

namespace kubeloop::simulator {
namespace {

constexpr const char* kCannotTellReason = "CannotTell";
constexpr std::size_t kLeftOutWidth = 100;

template <class Entry>
std::tuple<std::string, std::string, std::string> left_out_identity(const Entry& entry) {
  return {entry.subject, entry.cause, entry.scope};
}

}  // namespace

int exit_code_for(Verdict verdict) {
  return static_cast<int>(verdict == Verdict::kCannotTell ? Verdict::kAssertion : verdict);
}

std::string verdict_name(Verdict verdict) {
  switch (verdict) {
    case Verdict::kPassed:
      return "passed";
    case Verdict::kError:
      return "error";
    case Verdict::kUsage:
      return "usage";
    case Verdict::kCannotTell:
      return "cannot tell";
    case Verdict::kAssertion:
      return "assertion failed";
    case Verdict::kTimeout:
      return "timed out";
    case Verdict::kDiverged:
      return "diverged";
    case Verdict::kInUse:
      return "in use";
    case Verdict::kSafety:
      return "safety violated";
    case Verdict::kLiveness:
      return "not live";
  }
  return "error";
}

Verdict worse(Verdict a, Verdict b) {
  static constexpr Verdict kOrder[] = {Verdict::kPassed,   Verdict::kCannotTell, Verdict::kTimeout,
                                       Verdict::kLiveness, Verdict::kAssertion,  Verdict::kSafety,
                                       Verdict::kInUse,    Verdict::kError,      Verdict::kDiverged};
  auto rank = [](Verdict verdict) { return std::ranges::find(kOrder, verdict); };
  return rank(a) >= rank(b) ? a : b;
}

std::string verdict_label(Verdict verdict) {
  if (verdict == Verdict::kCannotTell) return "CANNOT TELL";
  return verdict == Verdict::kPassed ? "PASS" : "FAIL";
}

std::string stage_name(LeftOut::Stage stage) {
  static constexpr std::array kNames = {"not read", "not applied", "not run", "not judged"};
  return kNames.at(static_cast<std::size_t>(stage));
}

std::string LeftOut::sentence() const {
  return printable_line(fmt::format("{}{} was {}: {}", subject, scope.empty() ? "" : " in " + scope, stage_name(stage),
                                    text.empty() ? cause : text));
}

std::vector<AcceptedEntry> accept_left_out(std::vector<LeftOut>& left_out, const std::vector<AcceptedEntry>& accepted) {
  std::map<std::tuple<std::string, std::string, std::string>, std::pair<std::string, bool>> reasons;  // and if used
  for (const AcceptedEntry& entry : accepted) reasons.try_emplace(left_out_identity(entry), entry.reason, false);
  for (LeftOut& entry : left_out) {
    const auto found = reasons.find(left_out_identity(entry));
    if (found == reasons.end()) continue;
    entry.accepted = found->second.first;
    found->second.second = true;
  }
  std::vector<AcceptedEntry> unused = accepted;
  std::erase_if(unused, [&reasons](const AcceptedEntry& entry) { return reasons.at(left_out_identity(entry)).second; });
  return unused;
}

std::vector<AcceptedEntry> entries_to_accept(const std::vector<LeftOut>& left_out, const std::string& reason) {
  std::set<std::tuple<std::string, std::string, std::string>> seen;
  std::vector<AcceptedEntry> entries;
  for (const LeftOut& entry : left_out) {
    if (!entry.accepted && seen.insert(left_out_identity(entry)).second)
      entries.push_back({entry.subject, entry.cause, entry.scope, reason});
  }
  return entries;
}

std::size_t count_open(const std::vector<LeftOut>& left_out) {
  return static_cast<std::size_t>(std::ranges::count(left_out, std::optional<std::string>(), &LeftOut::accepted));
}

Verdict verdict_with(Verdict found, const std::vector<LeftOut>& left_out) {
  return found == Verdict::kPassed && count_open(left_out) > 0 ? Verdict::kCannotTell : found;
}

std::string left_out_text(const std::vector<LeftOut>& left_out, std::size_t most) {
  std::string out;
  std::size_t open = 0;
  for (const LeftOut& entry : left_out) {
    if (entry.accepted || ++open > most) continue;
    out += wrap_words("  left out: ", entry.sentence(), 12, kLeftOutWidth);
    if (!entry.file.empty() && (entry.file != entry.subject || entry.line > 1))
      out += fmt::format("    place:  {}:{}\n", printable_line(entry.file), entry.line);
    if (!entry.remedy.empty()) out += wrap_words("    remedy: ", printable_line(entry.remedy), 12, kLeftOutWidth);
  }
  return open > most ? out + fmt::format("  left out: {} more\n", open - most) : out;
}

std::string Judgement::headline() const {
  const std::size_t open = count_open(left_out);
  const std::size_t accepted = left_out.size() - open;
  std::string line = summary;
  const auto add = [&line](const std::string& part) { line += (line.empty() ? "" : "; ") + part; };
  if (open > 0) add(fmt::format("{} {} left out", open, open == 1 ? "input was" : "inputs were"));
  if (accepted > 0) add(fmt::format("{} left out and accepted", accepted));
  return verdict_label(verdict()) + (line.empty() ? "" : ": " + printable_line(line));
}

Status cannot_tell_status(std::string why) {
  return {500, kCannotTellReason, std::move(why)};
}

bool is_cannot_tell(const Status& status) {
  return status.reason() == kCannotTellReason;
}

}  // namespace kubeloop::simulator
