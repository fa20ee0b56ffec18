// Groups the causes of all applications by their rule and place, and writes the sections of the report.
#include "features/manifests/report/repository_report.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <map>
#include <memory>
#include <span>
#include <utility>

#include "features/web/report/html.hpp"
#include "libs/base/printable.hpp"
#include "libs/base/text.hpp"
#include "libs/base/word_wrap.hpp"
#include "scenario-runner/diagnosis/guesses.hpp"

namespace kubeloop::simulator {
namespace {

constexpr std::array kOutcomeNames{"failed",      "cannot be rendered", "ready",
                                   "cannot tell", "without a workload", "not checked"};
constexpr std::size_t kMaxListedEntries = 10;
constexpr std::size_t kMaxAlikeEntries = 3;  // more of one rule or reason are summed up

const char* name_of_outcome(ApplicationOutcome outcome) {
  return kOutcomeNames[static_cast<std::size_t>(outcome)];
}

const Diagnosis* diagnosis_of_application(const ApplicationReport& application) {
  const StepOutcome* step = application.run.last_diagnosed_step();
  return step == nullptr ? nullptr : step->findings();
}

std::string report_row(std::string_view label, const std::string& text) {
  constexpr std::size_t kIndent = 13;
  constexpr std::size_t kWidth = 100;
  return wrap_words(fmt::format("{:>11}  ", label), printable_line(text), kIndent, kWidth);
}

std::string first_names(const std::vector<std::string>& names, bool is_verbose, std::size_t most = kMaxListedEntries) {
  const std::size_t shown = is_verbose ? names.size() : std::min(names.size(), most);
  return fmt::format("{}{}", fmt::join(std::span(names).first(shown), ", "),
                     shown < names.size() ? fmt::format(" and {} more", names.size() - shown) : "");
}

struct SharedCause {
  ObjectDiagnosis object;  // the first that has the cause, with only this one
  std::vector<std::string> applications{};
  std::vector<std::string> other_objects{};
};

void add_name_once(std::vector<std::string>& names, const std::string& name) {
  if (std::ranges::count(names, name) == 0) names.push_back(name);
}

std::vector<SharedCause> grouped_causes(const RepositoryReport& report, bool wants_warnings) {
  std::vector<SharedCause> groups;
  std::map<std::string, std::size_t> indexes;
  for (const ApplicationReport& application : report.applications) {
    const Diagnosis* diagnosis = diagnosis_of_application(application);
    if (diagnosis == nullptr || application.outcome() == ApplicationOutcome::kUnreadable) continue;
    // If it is not checked, the first object says why, which is listed elsewhere.
    for (const ObjectDiagnosis& object : std::span(diagnosis->objects).subspan(application.is_checked ? 0 : 1)) {
      for (const RootCause& cause : object.causes) {
        if (cause.is_note() || cause.is_repetition || cause.is_warning != wants_warnings) continue;
        // Overlays of one base word the same mistake differently, with their own namespaces and prefixes.
        const FaultyField& place = cause.fields.empty() ? object.place : cause.fields.front();
        const bool has_line = place.line > 1 && !place.file.ends_with("(rendered)");
        const std::string rule = finding_rule_id(cause.rule);
        const std::array keys{
            rule + cause.text + (cause.rule == FindingRule::kMissingObject ? "" : place.file),
            fmt::format("{} {}:{} {}", rule, place.file, place.line, has_line ? place.pointer : cause.text)};
        std::size_t index = groups.size();
        for (const auto& key : keys) index = indexes.contains(key) ? indexes[key] : index;
        for (const auto& key : keys) indexes.emplace(key, index);
        if (index == groups.size())
          groups.push_back({{object.kind, object.namespace_, object.name, object.state, {cause}}});
        add_name_once(groups[index].applications, application.run.scenario);
        if (diagnosed_object_name(object) != diagnosed_object_name(groups[index].object))
          add_name_once(groups[index].other_objects, diagnosed_object_name(object));
      }
    }
  }
  return groups;
}

std::string place_of_shared_cause(const SharedCause& group) {
  const auto& fields = group.object.causes.front().fields;
  if (fields.empty() || fields.front().file.empty()) return diagnosed_object_name(group.object);
  return fmt::format("{}:{}", fields.front().file, fields.front().line);
}

// The API server repeats its grammar for each wrong value.
void shorten_rejection(RootCause& cause) {
  constexpr std::size_t kMaxBytes = 250;
  if (cause.rule != FindingRule::kRejectedObject || cause.text.size() <= kMaxBytes) return;
  if (const auto end = cause.text.rfind(' ', kMaxBytes); end != std::string::npos)
    cause.text = cause.text.substr(0, end) + " ...";
}

std::string causes_text(const RepositoryReport& report, bool wants_warnings, bool is_verbose) {
  std::vector<SharedCause> groups = grouped_causes(report, wants_warnings);
  std::map<FindingRule, std::vector<std::string>> places;  // of the warnings that are summed up
  for (const SharedCause& group : groups) {
    if (wants_warnings && !is_verbose) places[group.object.causes.front().rule].push_back(place_of_shared_cause(group));
  }
  std::erase_if(places, [](const auto& entry) { return entry.second.size() <= kMaxAlikeEntries; });
  std::string out;
  std::string last_heading;
  for (SharedCause& group : groups) {
    RootCause& cause = group.object.causes.front();
    const auto alike = places.find(cause.rule);
    if (alike != places.end() && alike->second.empty()) continue;
    if (!is_verbose) shorten_rejection(cause);
    const std::string heading = wrap_words("", printable_line(first_names(group.applications, is_verbose)), 2, 100);
    if (heading != last_heading) out += (out.empty() ? "" : "\n") + heading;
    last_heading = heading;
    out += diagnosis_text({{group.object}});
    if (!group.other_objects.empty())
      out += report_row("also:", first_names(group.other_objects, is_verbose, kMaxAlikeEntries));
    if (alike == places.end()) continue;
    std::vector<std::string> others = std::exchange(alike->second, {});
    others.erase(others.begin());
    out += report_row("same rule:", first_names(others, false) + "; -v shows each");
  }
  return out.empty() ? out : out + "\n";
}

// The runs that have failed without a diagnosis, by their messages.
std::string errors_text(const RepositoryReport& report, bool is_verbose) {
  std::map<std::string, std::vector<std::string>> by_message;
  for (const ApplicationReport& application : report.applications) {
    const RunReport& run = application.run;
    if (run.verdict == Verdict::kPassed || (!run.steps.empty() && run.steps.back().diagnosis)) continue;
    const std::string own_name = run.scenario + ": ";  // the heading has it
    by_message[run.message.substr(run.message.starts_with(own_name) ? own_name.size() : 0)].push_back(run.scenario);
  }
  std::string out;
  for (const auto& [message, names] : by_message) {
    out += wrap_words("", printable_line(first_names(names, is_verbose)), 2, 100);
    const char* label = "ERROR";
    for (const auto line : split(message, '\n')) {
      if (!trim(line).empty()) out += report_row(std::exchange(label, ""), std::string(line));
    }
    out += "\n";
  }
  return out;
}

// Templates and leftovers fail too, and the user may not care about them.
std::string undeployed_text(const RepositoryReport& report, bool is_verbose) {
  std::vector<std::string> names;
  bool has_deployers = false;
  for (const ApplicationReport& application : report.applications) {
    has_deployers = has_deployers || (application.is_checked && !application.deployed_by.empty());
    if (application.deployed_by.empty() && application.outcome() <= ApplicationOutcome::kUnreadable)
      names.push_back(application.run.scenario);
  }
  if (!has_deployers || names.empty()) return "";
  const std::string note = fmt::format(
      "no object of Flux or Argo CD was found that deploys {}. Leave out templates and unused files with --exclude",
      first_names(names, is_verbose));
  return report_row("note:", note) + "\n";
}

std::string unchecked_text(const RepositoryReport& report, bool is_verbose) {
  std::map<std::string, std::vector<std::pair<std::string, std::string>>> by_reason;  // names and remedies
  for (const ApplicationReport& application : report.applications) {
    if (application.is_checked) continue;
    const ObjectDiagnosis& object = diagnosis_of_application(application)->objects.front();
    const RootCause& cause = object.causes.empty() ? object.ignored.front().cause : object.causes.front();
    by_reason[cause.text].emplace_back(application.run.scenario, cause.remedy);
  }
  std::string out;
  std::size_t shown = 0;
  std::size_t hidden = 0;
  for (const auto& [reason, entries] : by_reason) {
    const bool is_summed_up = !is_verbose && entries.size() > kMaxAlikeEntries;
    if (!is_verbose && shown >= kMaxListedEntries) {
      hidden += entries.size();
      continue;
    }
    for (const auto& [name, remedy] : std::span(entries).first(is_summed_up ? 1 : entries.size())) {
      out += report_row("not checked", concatenated({name, ": ", reason}));
      if (!remedy.empty()) out += report_row("", remedy);
      ++shown;
    }
    if (is_summed_up) out += report_row("", fmt::format("the same for {} more; -v lists all", entries.size() - 1));
  }
  if (hidden > 0) out += report_row("not checked", fmt::format("{} more; -v lists all", hidden));
  return out;
}

// The name, and why kubeloop cannot tell.
std::string with_first_doubt(const ApplicationReport& application) {
  for (const ObjectDiagnosis& object : diagnosis_of_application(application)->objects) {
    if (!object.unchecked.empty())
      return fmt::format("{}: {}: {}", application.run.scenario, diagnosed_object_name(object), object.unchecked[0]);
  }
  return application.run.scenario;
}

std::string remainder_text(const RepositoryReport& report, bool is_verbose) {
  std::string out;
  for (const ApplicationOutcome outcome :
       {ApplicationOutcome::kReady, ApplicationOutcome::kCannotTell, ApplicationOutcome::kNoWorkload}) {
    const char* label = outcome == ApplicationOutcome::kNoWorkload ? "no workload" : name_of_outcome(outcome);
    std::vector<std::string> names;
    std::size_t explained = 0;
    for (const ApplicationReport& application : report.applications) {
      if (application.outcome() != outcome) continue;
      if (outcome == ApplicationOutcome::kCannotTell && (is_verbose || ++explained <= kMaxAlikeEntries)) {
        out += report_row(label, with_first_doubt(application));
      } else {
        names.push_back(application.run.scenario);
      }
    }
    if (!names.empty()) out += report_row(label, first_names(names, is_verbose));
  }
  std::vector<std::string> assuming;
  for (const ApplicationReport& application : report.applications) {
    if (application.assumptions.empty()) continue;
    assuming.push_back(fmt::format("{}: {}", application.run.scenario, fmt::join(application.assumptions, "; ")));
  }
  if (assuming.size() > 3 && !is_verbose)
    assuming = {
        fmt::format("{} applications have made-up values or use objects of others; -v lists them", assuming.size())};
  for (const auto& line : assuming) out += report_row("guessed:", line);
  std::map<std::string, std::vector<std::string>> by_reason;
  for (const SkippedFile& file : report.skipped) by_reason[file.reason].push_back(file.path);
  for (const auto& [reason, paths] : by_reason)
    out += report_row("skipped", fmt::format("{} ({})", first_names(paths, is_verbose, kMaxAlikeEntries), reason));
  return out;
}

bool has_any_workload_run(const RepositoryReport& report) {
  return std::ranges::any_of(report.applications, [](const ApplicationReport& application) {
    const Diagnosis* diagnosis = diagnosis_of_application(application);
    return diagnosis != nullptr && std::ranges::any_of(diagnosis->objects, &ObjectDiagnosis::has_run);
  });
}

constexpr const char* kRepositoryCss =
    ".repository{max-width:62rem;margin:0 auto;padding:2rem 1rem;display:grid;gap:1rem}"
    ".repository>*{min-width:0}.repository pre{font:.85rem/1.45 var(--mono);overflow-x:auto;padding:.75rem;margin:0;"
    "background:var(--card);border:1px solid var(--rule);border-radius:6px}"
    ".repository summary{cursor:pointer;padding:.2rem 0;overflow-wrap:anywhere}"
    ".repository b{display:inline-block;min-width:11rem;color:var(--soft)}"
    ".repository b.bad{color:var(--bad)}.repository b.good{color:var(--ok)}";

}  // namespace

ApplicationOutcome ApplicationReport::outcome() const {
  if (!is_checked) return ApplicationOutcome::kNotChecked;
  if (run.verdict == Verdict::kError) return ApplicationOutcome::kUnreadable;
  const Diagnosis* diagnosis = diagnosis_of_application(*this);
  if (run.verdict != Verdict::kPassed || diagnosis == nullptr) return ApplicationOutcome::kFailed;
  if (!std::ranges::all_of(diagnosis->objects, [](const auto& object) { return object.unchecked.empty(); }))
    return ApplicationOutcome::kCannotTell;
  return std::ranges::any_of(diagnosis->objects, &ObjectDiagnosis::has_run) ? ApplicationOutcome::kReady
                                                                            : ApplicationOutcome::kNoWorkload;
}

Verdict RepositoryReport::verdict() const {
  Verdict verdict = Verdict::kPassed;
  for (const RunReport& run : runs()) verdict = worse(verdict, run.verdict);
  return verdict;
}

std::vector<RunReport> RepositoryReport::runs() const {
  std::vector<RunReport> runs;
  runs.reserve(applications.size() + 1);
  for (const ApplicationReport& application : applications) runs.push_back(application.run);
  if (!skipped.empty()) {
    const auto diagnosis = std::make_shared<Diagnosis>();
    for (const SkippedFile& file : skipped) {
      const RootCause note{.rule = FindingRule::kNotChecked, .text = file.reason, .is_warning = true};
      diagnosis->objects.push_back({"File", "", printable_line(file.path), "is skipped", {note}});
    }
    runs.push_back({.scenario = "skipped files", .is_virtual = true});
    runs.back().steps.push_back({.text = "find the applications", .diagnosis = diagnosis});
  }
  const auto has_passed = [](const RunReport& run) { return run.verdict == Verdict::kPassed; };
  if (fails_on_warnings && !has_any_workload_run(*this) && std::ranges::all_of(runs, has_passed))
    runs.push_back({.scenario = name,
                    .is_virtual = true,
                    .verdict = Verdict::kAssertion,
                    .message = "no workload ran, and --fail-on-warnings is set"});
  return runs;
}

std::string counts_line(const RepositoryReport& report) {
  std::vector<std::string> counts;
  for (std::size_t i = 0; i < kOutcomeNames.size(); ++i) {
    const auto count =
        std::ranges::count(report.applications, static_cast<ApplicationOutcome>(i), &ApplicationReport::outcome);
    if (count > 0) counts.push_back(fmt::format("{} {}", count, kOutcomeNames[i]));
  }
  const std::size_t all = report.applications.size();
  std::string line = fmt::format("{} application{}: {}", all, all == 1 ? "" : "s", fmt::join(counts, ", "));
  const auto is_failed = [](const ApplicationReport& one) { return one.outcome() == ApplicationOutcome::kFailed; };
  if (!has_any_workload_run(report) && std::ranges::none_of(report.applications, is_failed))
    line += "; no workload ran";
  const auto fails_unchecked = [](const ApplicationReport& one) {
    return !one.is_checked && one.run.verdict != Verdict::kPassed;
  };
  if (std::ranges::any_of(report.applications, fails_unchecked))
    line += "; with --fail-on-warnings, \"not checked\" fails unless you ignore the rule no-workload";
  return line;
}

std::string repository_text(const RepositoryReport& report, bool is_verbose) {
  return causes_text(report, false, is_verbose) + errors_text(report, is_verbose) +
         undeployed_text(report, is_verbose) + causes_text(report, true, is_verbose) +
         unchecked_text(report, is_verbose) + remainder_text(report, is_verbose) +
         wrap_words("", counts_line(report), 2, 100);
}

std::string unrendered_text(const RepositoryReport& report) {
  return errors_text(report, false);
}

std::string repository_json(const RepositoryReport& report) {
  auto document = nlohmann::ordered_json::parse(to_json_text(report.runs()));
  document["applications"] = nlohmann::ordered_json::array();
  for (const ApplicationReport& application : report.applications) {
    document["applications"].push_back({{"name", application.run.scenario},
                                        {"outcome", name_of_outcome(application.outcome())},
                                        {"deployedBy", application.deployed_by},
                                        {"guesses", application.assumptions}});
  }
  document["skippedFiles"] = nlohmann::ordered_json::array();
  for (const SkippedFile& file : report.skipped)
    document["skippedFiles"].push_back({{"path", printable_line(file.path)}, {"reason", file.reason}});
  return document.dump(2) + "\n";
}

std::string repository_html(const RepositoryReport& report) {
  const auto block = [](const std::string& text) { return "<pre tabindex=\"0\">" + escape_markup(text) + "</pre>\n"; };
  const auto section = [&block](const char* title, const std::string& text) {
    return text.empty() ? "" : fmt::format("<h2>{}</h2>\n{}", title, block(std::string(trim(text, "\n"))));
  };
  std::string html = fmt::format("<main class=\"repository\"><h1>{}</h1>\n", escape_markup(counts_line(report)));
  html += section("Failures", causes_text(report, false, true) + errors_text(report, true));
  html += section("Warnings", causes_text(report, true, true)) + "<h2>Applications</h2><div>\n";
  for (std::size_t i = 0; i < kOutcomeNames.size(); ++i) {
    for (const ApplicationReport& application : report.applications) {
      const ApplicationOutcome outcome = application.outcome();
      if (outcome != static_cast<ApplicationOutcome>(i)) continue;
      const Diagnosis* diagnosis = diagnosis_of_application(application);
      std::string text = diagnosis == nullptr ? printable(application.run.message) + "\n" : diagnosis_text(*diagnosis);
      for (const auto& assumption : application.assumptions) text += report_row("guessed:", assumption);
      if (!application.deployed_by.empty()) text += report_row("deployer:", application.deployed_by);
      const char* tone = outcome == ApplicationOutcome::kReady         ? "good"
                         : application.run.verdict != Verdict::kPassed ? "bad"
                                                                       : "";
      html += fmt::format("<details><summary><b class=\"{}\">{}</b> {}</summary>{}</details>\n", tone, kOutcomeNames[i],
                          escape_markup(application.run.scenario), block(text.empty() ? "no workload ran" : text));
    }
  }
  std::string skipped;
  for (const SkippedFile& file : report.skipped) skipped += printable_line(file.path + ": " + file.reason) + "\n";
  return page_of_lead(report.name,
                      {html + "</div>\n" + section("Skipped files", skipped) + "</main>\n", kRepositoryCss});
}

}  // namespace kubeloop::simulator
