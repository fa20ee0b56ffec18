// Writes the report of a run as text and as JSON.
#include "scenario-runner/views/report/run_report.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>

#include "libs/api/time.hpp"
#include "libs/base/printable.hpp"
#include "libs/base/text.hpp"
#include "libs/base/word_wrap.hpp"

namespace kubeloop::simulator {
namespace {

using ordered = nlohmann::ordered_json;

std::string cause_text(const StoryLine& line) {
  if (line.cause.empty()) return "";
  if (line.is_cause_inferred) return "  because of rev " + line.cause + " (inferred)";
  return line.cause == "timer" ? "  because of a timer" : "  because of rev " + line.cause;
}

constexpr std::size_t kDetailWidth = 110;
constexpr std::size_t kMaxStoryLines = 400;

// For prose that may be a block of lines in its file.
std::string as_one_line(std::string text) {
  std::ranges::replace(text, '\n', ' ');
  return printable_line(trim(text));
}

// Wraps `text` to lines of at most kDetailWidth characters, each indented by `indent` spaces.
std::string wrapped(const std::string& text, std::size_t indent) {
  return wrap_words(std::string(indent, ' '), printable_line(text), indent + 2, indent + kDetailWidth);
}

std::string story_text(const RunReport& report, bool shows_requests) {
  std::string out;
  std::size_t actor_width = 5;
  for (const auto& line : report.story) actor_width = std::max(actor_width, line.actor.size());
  std::size_t shown = std::min(report.story.size(), kMaxStoryLines);
  std::set<std::string_view> told;  // the rule that allows a kind of request is shown once
  for (std::size_t i = 0; i < shown; ++i) {
    const auto& line = report.story[i];
    double at = static_cast<double>((line.time - report.began).count()) / 1e9;
    std::string written = line.revision != 0 ? fmt::format("  -> rev {}", line.revision) : "";
    if (!line.hub.empty()) written += "  at " + line.hub;
    out += fmt::format("{:>4} {:>9.3f}s  {:<{}}  {} {}{}{}\n", line.number, at, printable_line(line.actor), actor_width,
                       printable_line(line.action), printable_line(line.object), written,
                       printable_line(cause_text(line)));
    if (shows_requests && !line.stages.empty()) out += wrapped(stages_text(line), 19 + actor_width);
    for (const auto& detail : line.details) out += wrapped(detail, 19 + actor_width);
    if (!line.access.empty() && ((shows_requests && told.insert(line.access).second) || line.code == 403)) {
      out += wrapped(line.access, 19 + actor_width);
    }
  }
  if (report.story.size() > shown) {
    out += fmt::format(" ... {} more lines (--report json=FILE has all)\n", report.story.size() - shown);
  }
  return out;
}

// The injected faults, the violation, and the commits that led to it.
std::string faults_text(const RunReport& report) {
  std::string out;
  auto at = [&report](WallTime time) { return static_cast<double>((time - report.began).count()) / 1e9; };
  for (const auto& fault : report.faults) out += fmt::format("  fault  {:>9.3f}s  {}\n", at(fault.time), fault.text);
  if (report.healed != WallTime{}) out += fmt::format("  healed {:>9.3f}s\n", at(report.healed));
  if (report.violation) {
    out += fmt::format("  WRONG  {:>9.3f}s  {}: {}\n", at(report.violation->time), report.violation->checker,
                       report.violation->text);
  }
  const char* first = report.violation ? "" : "the cluster's last write, which may be unrelated: ";
  for (std::size_t i = 0; i < report.causes.size(); ++i) {
    out += fmt::format("         {}{}\n", i == 0 ? first : "because of ", printable_line(report.causes[i]));
  }
  return out;
}

std::string program_logs_text(const RunReport& report) {
  constexpr std::ptrdiff_t kShownLines = 15;
  std::string out;
  for (const auto& log : report.program_logs) {
    if (log.text.empty()) continue;
    const auto lines = split(trim(log.text, "\n"), '\n');
    const auto first = lines.end() - std::min(std::ssize(lines), kShownLines);
    out += fmt::format("The log of {} ends with:\n  {}\n\n", log.program, fmt::join(first, lines.end(), "\n  "));
  }
  return out;
}

ordered faults_json(const std::vector<ReportedFault>& faults) {
  ordered list = ordered::array();
  for (const auto& fault : faults)
    list.push_back({{"time", api::format_micro_time(fault.time)}, {"fault", fault.text}});
  return list;
}

std::string steps_text(const RunReport& report, bool shows_all) {
  std::string out;
  for (const auto& step : report.steps) {
    bool is_passed = step.verdict == Verdict::kPassed;
    if (step.diagnosis) out += step.message + "\n";
    if (step.diagnosis || (is_passed && step.message.empty() && !shows_all)) continue;
    double took = static_cast<double>((step.ended - step.started).count()) / 1e9;
    const char* mark = is_passed ? "ok  " : "FAIL";
    if (step.verdict == Verdict::kCannotTell) mark = "CANNOT TELL";
    if (step.is_skipped) mark = "skip";
    out += fmt::format("  {} {:<6} {} ({:.3f}s)\n", mark, fmt::format("l.{}", step.line), step.text, took);
    if (!step.message.empty()) out += fmt::format("       {}\n", fmt::join(split(step.message, '\n'), "\n       "));
    if (const auto& found = step.timeout_diagnosis)
      out += fmt::format("\nDiagnosis: {}\n{}\n", diagnosis_summary(*found), diagnosis_text(*found));
  }
  for (const auto& check : report.checks) {
    if (shows_all || !check.is_passed()) out += "  " + to_line(check) + "\n";
  }
  for (const auto& name : report.skipped_checks) out += "  skip " + name + ": skipped under fault injection\n";
  if (!report.checks.empty()) out += "  " + summary(report.checks) + "\n";
  return out + left_out_text(report.left_out);
}

ordered time_json(const std::optional<WallTime>& time) {
  return time ? ordered(api::format_micro_time(*time)) : ordered(nullptr);
}

ordered story_json(const std::vector<StoryLine>& story) {
  ordered lines = ordered::array();
  for (const auto& line : story) {
    ordered entry = {{"number", line.number},
                     {"time", api::format_micro_time(line.time)},
                     {"actor", line.actor},
                     {"action", line.action},
                     {"object", line.object}};
    if (line.revision != 0) entry["revision"] = line.revision;
    if (!line.hub.empty()) entry["apiserver"] = line.hub;
    if (!line.cause.empty()) entry["cause"] = line.cause;
    if (line.is_cause_inferred) entry["inferred"] = true;
    if (!line.reason.empty()) entry["reason"] = ordered::parse(line.reason);
    if (line.code != 0) entry["code"] = line.code;
    if (!line.access.empty()) entry["access"] = line.access;
    auto details = line.details;
    if (!line.stages.empty()) details.insert(details.begin(), stages_text(line));
    if (!details.empty()) entry["details"] = details;
    lines.push_back(std::move(entry));
  }
  return lines;
}

ordered left_out_json(const std::vector<LeftOut>& left_out) {
  ordered list = ordered::array();
  for (const LeftOut& entry : left_out) {
    ordered item = {{"stage", stage_name(entry.stage)}, {"subject", entry.subject}, {"cause", entry.cause}};
    if (!entry.scope.empty()) item["in"] = entry.scope;
    item["text"] = entry.text;
    if (!entry.remedy.empty()) item["remedy"] = entry.remedy;
    if (!entry.file.empty()) item.update({{"file", entry.file}, {"line", entry.line}});
    if (entry.accepted) item["accepted"] = *entry.accepted;
    list.push_back(ordered::parse(item.dump(-1, ' ', false, ordered::error_handler_t::replace)));  // any file name
  }
  return list;
}

// A failed check is an answer, and so is a file that a finding names as unreadable.
bool is_broken_run(const RunReport& report) {
  if (report.verdict != Verdict::kError && report.verdict != Verdict::kDiverged && report.verdict != Verdict::kInUse &&
      report.verdict != Verdict::kSafety)
    return false;
  return !report.has_unreadable_file();
}

ordered report_json(const RunReport& report) {
  ordered steps = ordered::array(), pods = ordered::array(), shortened = ordered::array();
  for (const auto& step : report.steps) {
    ordered entry = {{"step", step.text},
                     {"line", step.line},
                     {"verdict", step.is_skipped ? "skipped" : verdict_name(step.verdict)},
                     {"started", api::format_micro_time(step.started)},
                     {"ended", api::format_micro_time(step.ended)}};
    if (!step.message.empty()) entry["message"] = step.message;
    if (!step.command.empty()) entry.update({{"command", step.command}, {"output", step.output}});
    if (step.is_skipped) entry["skipped"] = true;
    if (step.findings()) entry["diagnosis"] = diagnosis_json(*step.findings());
    steps.push_back(std::move(entry));
  }
  for (const auto& pod : report.pods) {
    pods.push_back({{"pod", pod.pod},
                    {"node", pod.node},
                    {"created", time_json(pod.created)},
                    {"scheduled", time_json(pod.scheduled)},
                    {"pulled", time_json(pod.pulled)},
                    {"started", time_json(pod.started)},
                    {"ready", time_json(pod.ready)},
                    {"terminating", time_json(pod.terminating)},
                    {"deleted", time_json(pod.deleted)}});
  }
  for (const auto& timing : report.shortened) {
    shortened.push_back({{"timing", timing.name}, {"value", format_duration(timing.value)}});
  }
  ordered out = {{"scenario", report.scenario},
                 {"description", report.description},
                 {"time", report.is_virtual ? "virtual" : "real"},
                 {"seed", report.seed}};
  if (report.shuffle_seed) out["shuffle"] = *report.shuffle_seed;
  if (report.release != KubernetesRelease()) out["kubernetesVersion"] = report.release.text();
  out["verdict"] = verdict_name(report.verdict);
  if (!report.message.empty()) out["message"] = report.message;
  if (!report.left_out.empty()) out["leftOut"] = left_out_json(report.left_out);
  if (!report.history.empty()) out["history"] = report.history;
  if (report.violation) {
    out["violation"] = {{"checker", report.violation->checker},
                        {"message", report.violation->text},
                        {"revision", report.violation->revision},
                        {"time", api::format_micro_time(report.violation->time)}};
  }
  if (!report.causes.empty()) out["causes"] = report.causes;
  if (!report.faults.empty()) out["faults"] = faults_json(report.faults);
  if (report.healed != WallTime{}) out["healed"] = api::format_micro_time(report.healed);
  out["flowEvents"] = report.flow_events;
  if (report.is_truncated) out["truncated"] = true;
  if (!shortened.empty()) out["shortenedTimings"] = shortened;
  if (!report.question.empty()) out["question"] = report.question;
  if (!report.answer.empty()) out["answer"] = report.answer;
  if (report.setup_steps > 0) out["setupSteps"] = report.setup_steps;
  out["steps"] = steps;
  if (!report.checks.empty()) {
    ordered checks = ordered::array();
    for (const auto& check : report.checks) checks.push_back(to_json(check));
    out["checks"] = checks;
  }
  if (const auto skipped = report.skipped().size(); skipped > 0) out["skipped"] = skipped;
  if (!report.skipped_checks.empty()) out["skippedChecks"] = report.skipped_checks;
  for (const auto& log : report.program_logs) out["programs"].push_back({{"name", log.program}, {"log", log.text}});
  out["pods"] = pods;
  out["story"] = story_json(report.story);
  return out;
}

std::string verdict_without_message(const RunReport& report) {
  std::string mode = report.is_virtual ? "virtual time" : "real time";
  if (report.is_virtual) mode += fmt::format(", seed {}", report.seed);
  if (report.shuffle_seed) mode += fmt::format(", shuffle {}", *report.shuffle_seed);
  if (report.release != KubernetesRelease()) mode += ", Kubernetes " + report.release.text();
  // Somebody who runs plain manifests has written no assertion.
  const bool is_unready = report.verdict == Verdict::kAssertion && !report.steps.empty() &&
                          report.steps.back().diagnosis && report.steps.back().verdict == Verdict::kAssertion;
  std::string text =
      fmt::format("{} ({}): {}, {} step{}", report.scenario, mode, is_unready ? "failed" : verdict_name(report.verdict),
                  report.steps.size(), report.steps.size() == 1 ? "" : "s");
  if (report.skipped_steps() > 0) text += fmt::format(" ({} skipped under faults)", report.skipped_steps());
  if (const auto checks = report.skipped_checks.size(); checks > 0)
    text += fmt::format(", {} check{} skipped under faults", checks, checks == 1 ? "" : "s");
  return printable(text);
}

// Whether the message only repeats a step or a check that steps_text() shows. That of a diagnosis is a summary.
bool is_message_listed(const RunReport& report) {
  const auto is_step = [&report](const StepOutcome& step) {
    return !step.diagnosis && report.message.ends_with(step.text + ": " + step.message);
  };
  const auto is_check = [&report](const CheckOutcome& check) {
    return report.message == "check " + check.name + ": " + check.problem;
  };
  return std::ranges::any_of(report.steps, is_step) || std::ranges::any_of(report.checks, is_check);
}

}  // namespace

Duration RunReport::duration() const {
  WallTime last = began;
  for (const auto& step : steps) last = std::max(last, step.ended);
  return last - began;
}

std::vector<std::string> RunReport::skipped() const {
  std::vector<std::string> names;
  for (const auto& step : steps) {
    if (step.is_skipped) names.push_back(fmt::format("line {}: {}", step.line, step.text));
  }
  for (const auto& name : skipped_checks) names.push_back("check " + name);
  return names;
}

std::size_t RunReport::skipped_steps() const {
  return static_cast<std::size_t>(std::ranges::count_if(steps, &StepOutcome::is_skipped));
}

const StepOutcome* RunReport::last_diagnosed_step() const {
  const auto step = std::ranges::find_if(steps.rbegin(), steps.rend(), &StepOutcome::findings);
  return step == steps.rend() ? nullptr : &*step;
}

bool RunReport::has_unreadable_file() const {
  const StepOutcome* step = last_diagnosed_step();
  const auto is_unreadable = [](const ObjectDiagnosis& object) { return object.kind == "File" && !object.is_ready(); };
  return step != nullptr && std::ranges::any_of(step->findings()->objects, is_unreadable);
}

void settle_verdict(RunReport& report, const std::vector<AcceptedEntry>& accepted) {
  accept_left_out(report.left_out, accepted);
  const bool is_only_ground = report.verdict == Verdict::kCannotTell && report.message.empty();
  report.verdict = verdict_with(is_only_ground && !report.left_out.empty() ? Verdict::kPassed : report.verdict,
                                report.left_out);
}

Judgement judgement_of(const std::vector<RunReport>& reports) {
  Judgement all{.name = reports.size() == 1 ? reports.front().scenario : "kubeloop run"};
  for (const RunReport& report : reports) {
    all.found = worse(all.found, report.verdict);
    all.left_out.insert(all.left_out.end(), report.left_out.begin(), report.left_out.end());
    all.is_broken = all.is_broken || is_broken_run(report);
  }
  return all;
}

void add_judgement(ordered& document, const Judgement& judgement) {
  document["result"] = verdict_label(judgement.verdict());
  if (!judgement.left_out.empty()) document["leftOut"] = left_out_json(judgement.left_out);
}

std::string verdict_line(const RunReport& report) {
  return verdict_without_message(report) + (report.message.empty() ? "" : ": " + printable(report.message));
}

std::string title_text(const RunReport& report, std::size_t width) {
  const std::string& subject = report.question.empty() ? report.description : report.question;
  return wrap_words("", as_one_line(report.scenario + (subject.empty() ? "" : ": " + subject)), 2, width);
}

std::vector<Paragraph> paragraphs_of(const RunReport& report, std::size_t width) {
  PlainStory story = report.plain_story;
  // The faults and the causes of a failure are listed with times that count from the start of the cluster.
  if (!report.faults.empty() || !report.causes.empty() || report.violation) story.origin = report.began;
  std::vector<Paragraph> paragraphs = paragraphs_of(story, width);
  paragraphs.insert(paragraphs.begin(),
                    {title_text(report, width) + (story.given.empty() ? "\n" : ""), Tone::kUser, story.origin});
  return paragraphs;
}

std::string to_text(const RunReport& report, Verbosity verbosity, std::size_t width) {
  std::string out;
  if (verbosity >= Verbosity::kWrites) {
    out = report.scenario + (report.description.empty() ? "" : ": " + report.description) + "\n\n" +
          story_text(report, verbosity == Verbosity::kRequests);
  } else {
    if (!report.is_told) out = to_text(paragraphs_of(report, width));
    // The answer is the author's claim, which only a run that has passed supports.
    if (!report.answer.empty() && report.verdict == Verdict::kPassed)
      out += (report.plain_story.ending.empty() ? "\n" : "") +
             wrap_words("", "Answer: " + as_one_line(report.answer), 2, width);
  }
  out += "\n";
  if (const std::string bars = verbosity == Verbosity::kPlain ? "" : gantt(report.pods); !bars.empty())
    out += bars + "\n";
  if (report.verdict != Verdict::kPassed || verbosity != Verbosity::kPlain) out += program_logs_text(report);
  out += steps_text(report, verbosity != Verbosity::kPlain);
  out += faults_text(report);
  for (const auto& timing : report.shortened) {
    out += fmt::format("  note: in real time {} is shortened to {}\n", timing.name, format_duration(timing.value));
  }
  if (report.is_truncated) out += "  note: more events happened than were recorded; the story has gaps\n";
  return printable(out) + (is_message_listed(report) ? verdict_without_message(report) : verdict_line(report)) + "\n";
}

std::string to_diagnosis_text(const std::vector<RunReport>& reports) {
  std::string out;
  for (const auto& report : reports)
    out += (reports.size() > 1 ? title_text(report) + "\n" : "") + steps_text(report, false);
  return printable(out);
}

std::string to_json_text(const std::vector<RunReport>& reports) {
  ordered list = ordered::array();
  for (const auto& report : reports) list.push_back(report_json(report));
  ordered out = {{"format", 1}, {"scenarios", list}};
  return out.dump(2) + "\n";
}

}  // namespace kubeloop::simulator
