// Groups the causes of all applications by their rule and place, and writes the sections of the report.
#include "features/manifests/report/repository_report.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <map>
#include <ranges>
#include <span>
#include <utility>

#include "features/web/report/html.hpp"
#include "libs/base/printable.hpp"
#include "libs/base/text.hpp"
#include "libs/base/word_wrap.hpp"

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
    for (const ObjectDiagnosis& object : diagnosis->objects) {
      for (const RootCause& cause : object.causes) {
        if (cause.is_note() || cause.is_repetition || cause.is_warning != wants_warnings) continue;
        // Overlays of one base word the same mistake differently, with their own namespaces and prefixes.
        const FaultyField& place = cause.fields.empty() ? object.place : cause.fields.front();
        const bool has_line = place.line > 1 && !place.file.ends_with("(rendered)");
        const std::string rule = finding_rule_id(cause.rule);
        const std::array keys{
            rule + cause.text + (cause.rule == FindingRule::kMissingObject ? cause.remedy : place.file),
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

std::string causes_text(const RepositoryReport& report, bool wants_warnings, bool is_verbose) {
  const std::vector<SharedCause> groups = grouped_causes(report, wants_warnings);
  std::map<FindingRule, std::vector<std::string>> places;  // of the warnings that are summed up
  for (const SharedCause& group : groups) {
    if (wants_warnings && !is_verbose) places[group.object.causes.front().rule].push_back(place_of_shared_cause(group));
  }
  std::erase_if(places, [](const auto& entry) { return entry.second.size() <= kMaxAlikeEntries; });
  std::string out;
  std::string last_heading;
  for (const SharedCause& group : groups) {
    const auto alike = places.find(group.object.causes.front().rule);
    if (alike != places.end() && alike->second.empty()) continue;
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

std::string open_entries_text(const RepositoryReport& report, bool is_verbose) {
  const std::vector<LeftOut> entries = report.judgement().left_out;
  if (count_open(entries) == 0) return "";
  const char* more = !is_verbose && count_open(entries) > kMaxListedEntries ? "; -v lists all" : "";
  return left_out_text(entries, is_verbose ? entries.size() : kMaxListedEntries) +
         report_row("note:", fmt::format("--declare accepts what is left out, in .kubeloop.yaml{}", more)) + "\n";
}

bool is_skipped(const ClassedFile& file) {
  return file.kind == FileClass::kNoManifest && file.is_told;
}

std::string remainder_text(const RepositoryReport& report, bool is_verbose) {
  std::string out;
  for (const ApplicationOutcome outcome :
       {ApplicationOutcome::kReady, ApplicationOutcome::kCannotTell, ApplicationOutcome::kNoWorkload}) {
    const char* label = outcome == ApplicationOutcome::kNoWorkload ? "no workload" : name_of_outcome(outcome);
    std::vector<std::string> names;
    for (const ApplicationReport& application : report.applications) {
      if (application.outcome() == outcome) names.push_back(application.run.scenario);
    }
    if (!names.empty()) out += report_row(label, first_names(names, is_verbose));
  }
  std::vector<std::string> assuming;
  for (const ApplicationReport& application : report.applications) {
    if (application.assumptions.empty()) continue;
    assuming.push_back(fmt::format("{}: {}", application.run.scenario, fmt::join(application.assumptions, "; ")));
  }
  if (assuming.size() > kMaxAlikeEntries && !is_verbose)
    assuming = {fmt::format("{} applications rest on a guess or a made-up value; -v lists them", assuming.size())};
  for (const auto& line : assuming) out += report_row("guessed:", line);
  std::map<std::string, std::vector<std::string>> by_reason;
  for (const ClassedFile& file : report.files | std::views::filter(is_skipped))
    by_reason[file.reason].push_back(file.path);
  for (const auto& [reason, paths] : by_reason)
    out += report_row("skipped", fmt::format("{} ({})", first_names(paths, is_verbose, kMaxAlikeEntries), reason));
  return out;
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
  if (run.verdict == Verdict::kError) return ApplicationOutcome::kUnreadable;
  const Diagnosis* diagnosis = diagnosis_of_application(*this);
  if (diagnosis == nullptr || !diagnosis->passes()) return ApplicationOutcome::kFailed;
  if (!is_checked) return ApplicationOutcome::kNotChecked;
  // What the user has accepted no longer counts against the verdict, but it has still not become ready.
  const auto is_unproven = [](const LeftOut& entry) { return entry.stage >= LeftOut::Stage::kNotRun; };
  if (run.verdict == Verdict::kCannotTell || std::ranges::any_of(run.left_out, is_unproven))
    return ApplicationOutcome::kCannotTell;
  return std::ranges::any_of(diagnosis->objects, &ObjectDiagnosis::has_run) ? ApplicationOutcome::kReady
                                                                            : ApplicationOutcome::kNoWorkload;
}

std::vector<RunReport> RepositoryReport::runs() const {
  std::vector<RunReport> runs;
  runs.reserve(applications.size() + 1);
  for (const ApplicationReport& application : applications) runs.push_back(application.run);
  if (!unread.empty())
    settle_verdict(runs.emplace_back(RunReport{.scenario = "other files", .is_virtual = true, .left_out = unread}));
  return runs;
}

Judgement RepositoryReport::judgement() const {
  Judgement judgement = judgement_of(runs());
  std::vector<std::string> counts;
  for (std::size_t i = 0; i < kOutcomeNames.size(); ++i) {
    const auto count =
        std::ranges::count(applications, static_cast<ApplicationOutcome>(i), &ApplicationReport::outcome);
    if (count > 0) counts.push_back(fmt::format("{} {}", count, kOutcomeNames[i]));
  }
  judgement.summary = fmt::format("{} application{}: {}", applications.size(), applications.size() == 1 ? "" : "s",
                                  fmt::join(counts, ", "));
  return judgement;
}

std::string repository_text(const RepositoryReport& report, bool is_verbose) {
  return wrap_words("", report.judgement().headline(), 2, 100) + "\n" + causes_text(report, false, is_verbose) +
         errors_text(report, is_verbose) + undeployed_text(report, is_verbose) + open_entries_text(report, is_verbose) +
         causes_text(report, true, is_verbose) + remainder_text(report, is_verbose);
}

std::string errors_text(const RepositoryReport& report, bool is_verbose) {
  std::map<std::string, std::vector<std::string>> by_message;
  for (const ApplicationReport& application : report.applications) {
    const RunReport& run = application.run;
    if (run.verdict != Verdict::kError) continue;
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

std::string repository_json(const RepositoryReport& report) {
  auto document = nlohmann::ordered_json::parse(to_json_text(report.runs()));
  add_judgement(document, report.judgement());
  document["applications"] = nlohmann::ordered_json::array();
  for (const ApplicationReport& application : report.applications) {
    document["applications"].push_back({{"name", application.run.scenario},
                                        {"outcome", name_of_outcome(application.outcome())},
                                        {"deployedBy", application.deployed_by},
                                        {"cluster", application.cluster},
                                        {"guesses", application.assumptions}});
  }
  document["files"] = files_json(report.files);
  document["skippedFiles"] = nlohmann::ordered_json::array();
  for (const ClassedFile& file : report.files | std::views::filter(is_skipped))
    document["skippedFiles"].push_back({{"path", printable_line(file.path)}, {"reason", file.reason}});
  return document.dump(2) + "\n";
}

std::string repository_html(const RepositoryReport& report) {
  const auto block = [](const std::string& text) { return "<pre tabindex=\"0\">" + escape_markup(text) + "</pre>\n"; };
  std::string html = fmt::format("<main class=\"repository\"><h1>{}</h1>\n{}<h2>Applications</h2><div>\n",
                                 escape_markup(report.judgement().headline()), block(repository_text(report, true)));
  for (const ApplicationReport& application : report.applications) {
    const Diagnosis* diagnosis = diagnosis_of_application(application);
    std::string text = diagnosis == nullptr ? printable(application.run.message) + "\n" : diagnosis_text(*diagnosis);
    if (!application.deployed_by.empty()) text += report_row("deployer:", application.deployed_by);
    html += fmt::format("<details><summary><b class=\"{}\">{}</b> {}</summary>{}</details>\n",
                        application.run.verdict == Verdict::kPassed ? "good" : "bad",
                        name_of_outcome(application.outcome()), escape_markup(application.run.scenario), block(text));
  }
  return page_of_lead(report.name, {html + "</div></main>\n", kRepositoryCss});
}

}  // namespace kubeloop::simulator
