// The options of `kubeloop sched check`, the scenario of its counterexample, and its reports.
#include "features/scheduling/commands/sched_check.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <filesystem>
#include <ranges>
#include <set>

#include "clusters/spec/program_launch.hpp"
#include "features/scheduling/check/rule_search.hpp"
#include "features/scheduling/commands/sched_sides.hpp"
#include "kubeloop/long_work.hpp"
#include "kubeloop/options.hpp"
#include "kubeloop/results/result_file.hpp"
#include "kubeloop/version_option.hpp"
#include "libs/base/printable.hpp"
#include "libs/base/shell_word.hpp"
#include "libs/base/whole_files.hpp"
#include "libs/base/word_wrap.hpp"
#include "scenario-runner/language/parse.hpp"
#include "scenario-runner/sweep/shrink.hpp"
#include "scenario-runner/views/report/formats.hpp"

namespace kubeloop::cli {
namespace {

using namespace simulator;

constexpr const char* kSchedCheck = "kubeloop sched check";
constexpr std::int64_t kBuiltInCases = 1000, kProgramCases = 200;
constexpr std::size_t kCheckTextWidth = 100;

struct CheckedScheduler {
  const SchedCheckCommand& command;
  SearchResult found;
  std::vector<std::string> saved;  // the failure's file, or those of the unrepeated ones
  Judgement judgement;
  std::set<std::string> names;  // the values of schedulerName that it serves
};

std::string so_many(std::int64_t count, const char* noun) {
  return fmt::format("{} {}{}", count, noun, count == 1 ? "" : "s");
}

std::string history_size_text(const HistorySize& size) {
  return fmt::format("{}, {} and {}", so_many(size.nodes, "node"), so_many(size.pods, "pod"),
                     so_many(size.changes, "change"));
}

nlohmann::json rest_step_of(const SchedCheckCommand& command) {
  nlohmann::json options = nlohmann::json::object();
  if (!command.skipped.empty()) options["skip"] = std::set(command.skipped.begin(), command.skipped.end());
  if (command.fails_on_known_bugs) options["knownBugs"] = true;
  if (command.patience > Duration::zero()) options["patience"] = format_go_duration(command.patience);
  return {{kRulesStep, options}};
}

Result<RuleSearch> rule_search_of(const SchedCheckCommand& command) {
  SchedCommand sched;
  sched.scheduler_names = command.scheduler_names;
  sched.scheduler_timeout = command.scheduler_timeout;
  auto setup = setup_of_side(side_with(sched, command.scheduler, command.config, command.release), Scenario());
  if (!setup) return failure(setup.error());
  const bool has_program = !setup->program.line.empty();
  if (!has_program && !command.scheduler_names.empty()) {
    return failure(400, "BadRequest", "--scheduler-name needs a program in --scheduler");
  }
  RuleSearch search;
  search.setup = {std::move(*setup), command.release.value_or(KubernetesRelease()), command.seed,
                  Interruption::is_requested};
  search.rest = rest_step_of(command);
  search.without = {command.without.begin(), command.without.end()};
  search.first_case = command.first_case;
  search.workers = command.workers;
  search.cases = has_program ? kProgramCases : kBuiltInCases;
  if (command.cases > 0) search.cases = command.cases;
  if (command.time > Duration::zero()) search.time = command.time;
  for (const std::string& path : command.manifests) {
    const api::YamlDocument document{.value = {{"file", path}}};
    Source source("--apply", document);
    search.preparation.push_back(parse_apply(source, document.value, ""));
    if (source.has_error()) return failure(400, "BadRequest", "--apply: " + source.findings().front().message);
  }
  return search;
}

// A scenario names files, and starts its program, from its own directory.
std::string seen_from(const std::string& folder, const std::string& path) {
  namespace fs = std::filesystem;
  std::error_code error;
  if (path.empty() || fs::path(path).is_absolute()) return path;
  const fs::path way = fs::relative(fs::current_path(error), fs::weakly_canonical(fs::absolute(folder), error), error);
  const std::string moved = (way / path).lexically_normal().string();
  return moved.contains('/') ? moved : "./" + moved;
}

std::string command_seen_from(const std::string& folder, const std::string& line) {
  std::vector<std::string> words = split_command(line).value();
  for (std::string& word : words) {
    const std::size_t begin = word.starts_with('-') && word.contains('=') ? word.find('=') + 1 : 0;
    const std::string path = word.substr(begin);
    std::error_code error;
    const bool is_path = path.contains('/') || (&word != &words.front() &&
                                                (path == "." || std::filesystem::is_regular_file(path, error)));
    if (is_path && std::filesystem::exists(path, error)) word.replace(begin, path.size(), seen_from(folder, path));
    if (!word.contains(kKubeconfigWord) || word.contains(' ')) word = shell_word(word);
  }
  return fmt::format("{}", fmt::join(words, " "));
}

nlohmann::json scheduler_of_counterexample(const SchedCheckCommand& command, const ComponentSetup& setup) {
  if (setup.program.line.empty()) {
    return setup.config.empty() ? nlohmann::json() : nlohmann::json{{"config", configuration_of(setup).value()}};
  }
  std::string line = command.scheduler;
  if (!command.config.empty()) line += " --config " + shell_word(command.config);
  nlohmann::json scheduler = {{"command", command_seen_from(command.folder, line)}};
  if (!setup.program.names.empty()) scheduler["names"] = setup.program.names;
  if (setup.program.patience != SchedulerCommand().patience)
    scheduler["timeout"] = format_go_duration(setup.program.patience);
  return scheduler;
}

Result<std::string> save_counterexample(const SchedCheckCommand& command, const RuleSearch& search,
                                        const Counterexample& found) {
  const std::string name = fmt::format("{}-{}-{}", found.violation.rule, command.seed, found.number);
  nlohmann::json document = {{"apiVersion", "kubeloop.dev/v1"}, {"kind", "Scenario"}, {"metadata", {{"name", name}}}};
  nlohmann::json& spec = document["spec"];
  spec["cluster"] = {{"nodes", 0}, {"components", {{"kubelet-sim", "off"}}}};
  if (auto scheduler = scheduler_of_counterexample(command, search.setup.scheduler); !scheduler.is_null()) {
    spec["cluster"]["components"]["scheduler"] = std::move(scheduler);
  }
  if (command.release) spec["cluster"]["kubernetesVersion"] = command.release->text();
  if (command.seed != 1) spec["seed"] = command.seed;
  for (const auto& path : command.manifests) {
    spec["setup"].push_back({{"apply", {{"file", seen_from(command.folder, path)}}}});
  }
  spec["steps"] = found.steps;
  const std::string comment =
      printable(fmt::format("Fails: {}.\n{}.", found.violation.headline, fmt::join(found.violation.lines, ".\n")));
  DirectoryFile file{name + ".yaml", scenario_text(document, comment), DirectoryFile::IfItExists::kKeep};
  const auto path = [&] { return (std::filesystem::path(command.folder) / file.name).string(); };
  // The user may have edited an earlier one.
  for (int number = 2; path_exists(path()) && read_file(path()) != file.text; ++number)
    file.name = fmt::format("{}.{}.yaml", name, number);
  if (const auto written = write_result_directory(command.folder, {file}); !written) return failure(written.error());
  return path();
}

Judgement judge_search(const RuleSearch& search, const SearchResult& found, const std::vector<std::string>& saved) {
  Judgement judgement{.name = kSchedCheck, .is_broken = found.is_interrupted};
  const RuleReach& totals = found.totals;
  if (found.failure) {
    judgement.found = Verdict::kAssertion;
    judgement.summary = fmt::format("{}, in case {} ({})", found.failure->violation.headline, found.failure->number,
                                    found.failure->violation.rule);
    return judgement;
  }
  judgement.summary = fmt::format("{}, with {} ({} after waiting) and {}", so_many(found.cases, "case"),
                                  so_many(totals.bindings, "binding"), totals.late_bindings,
                                  so_many(totals.evictions, "eviction"));
  auto& left_out = judgement.left_out;
  for (std::size_t i = 0; i < found.unrepeated.size(); ++i) {
    const RuleViolation& violation = found.unrepeated[i].violation;
    left_out.push_back({.subject = fmt::format("case {}", found.unrepeated[i].number),
                        .cause = "not-repeated",
                        .text = fmt::format("{} once, but not with a new scheduler. {}", violation.headline,
                                            fmt::join(violation.lines, ". ")),
                        .remedy = "look for a race in the scheduler with " + saved[i]});
  }
  if (found.is_interrupted) {
    left_out.push_back({LeftOut::Stage::kNotRun, "the rest of the budget", "interrupted", "", "it was interrupted"});
    return judgement;
  }
  if (found.cases < search.cases && found.unrepeated.empty()) {
    left_out.push_back({LeftOut::Stage::kNotRun, "the rest of the budget", "out-of-time", "",
                        fmt::format("--time has ended the check after {} of {} cases", found.cases, search.cases),
                        "give it more time, or fewer --cases"});
  }
  std::ranges::move(scheduling::idle_profiles(totals.account), std::back_inserter(left_out));
  std::ranges::move(scheduling::idle_extenders(totals.account, configuration_of(search.setup.scheduler).value()),
                    std::back_inserter(left_out));
  if (totals.bindings > 0 && totals.gang_pods > 0 && totals.gang_bindings == 0)
    left_out.push_back({.subject = kWholeGangs, .cause = "no-gangs", .text = "the scheduler has placed no gang"});
  return judgement;
}

std::string counterexample_text(const Counterexample& found, const std::string& path) {
  std::string text;
  for (const std::string& line : found.violation.lines) text += "  " + line + ".\n";
  text += fmt::format("  shrunk from {} to {}\n", history_size_text(found.first_size), history_size_text(found.size));
  if (found.failed_replays < found.replays) {
    text += fmt::format("  it has failed in {} of {} runs with a new scheduler\n", found.failed_replays, found.replays);
  }
  return text + fmt::format("  saved as {0}; `kubeloop run {1}` plays it\n", path, shell_word(path));
}

std::string sched_check_text(const CheckedScheduler& checked, const std::string& /*path*/) {
  const SearchResult& found = checked.found;
  std::string text = checked.judgement.headline() + "\n";
  if (found.failure) return text + counterexample_text(*found.failure, checked.saved.front());
  text += left_out_text(checked.judgement.left_out);
  const auto add = [&text](const char* label, const auto& names) {
    if (std::ranges::empty(names)) return;
    const std::string words = fmt::format("{}", fmt::join(names, ", "));
    text += std::string(trim(wrap_words(label, words, 4, kCheckTextWidth), "\n")) + "\n";
  };
  std::vector<std::string> rules, unreached;
  for (const std::string rule : kSchedulingRules) {
    const bool is_skipped = std::ranges::count(checked.command.skipped, rule) > 0;
    const bool is_idle = (rule == kWholeGangs && found.totals.gang_pods == 0) ||
                         (rule == kJustifiedPreemption && found.totals.evictions == 0);
    (is_skipped || is_idle ? unreached : rules).push_back(rule + (is_skipped ? " (--skip)" : ""));
  }
  for (const HistoryField& field : history_fields()) {
    const auto why = found.unused_fields.find(field.name);
    if (found.fields.contains(field.name)) continue;
    unreached.push_back(field.name + (why == found.unused_fields.end() ? "" : " (" + why->second + ")"));
  }
  if (!checked.names.contains("default-scheduler")) {
    text += fmt::format("  it serves only {}: a pod without that schedulerName gets no node from it\n",
                        fmt::join(checked.names, " and "));
  }
  add("  rules: ", rules);
  add("  plugins reached: ", std::views::keys(found.plugins));
  add("  fields reached: ", std::views::keys(found.fields));
  add("  not reached: ", unreached);
  if (!found.known_bugs.empty()) text += "  excused, as known bugs of kube-scheduler (--known-bugs fails on them):\n";
  for (const auto& [bug, cases] : found.known_bugs) text += fmt::format("    {}: {}\n", so_many(cases, "case"), bug);
  return text;
}

std::string sched_check_json(const CheckedScheduler& checked, const std::string& /*path*/) {
  const SearchResult& found = checked.found;
  nlohmann::ordered_json all = {{"format", 1}, {"scenarios", checked.saved}};
  add_judgement(all, checked.judgement);
  all["seed"] = checked.command.seed;
  all["cases"] = found.cases;
  all["bindings"] = found.totals.bindings;
  all["bindingsAfterWaiting"] = found.totals.late_bindings;
  all["evictions"] = found.totals.evictions;
  all["skippedRules"] = checked.command.skipped;
  if (const auto& one = found.failure) {
    all["failure"] = {{"rule", one->violation.rule},   {"summary", one->violation.headline},
                      {"lines", one->violation.lines}, {"case", one->number},
                      {"nodes", one->size.nodes},      {"pods", one->size.pods},
                      {"changes", one->size.changes},  {"scenario", checked.saved.front()}};
  }
  all["plugins"] = found.plugins;
  all["fields"] = found.fields;
  all["unusedFields"] = found.unused_fields;
  all["knownBugs"] = found.known_bugs;
  return all.dump(2, ' ', true, nlohmann::json::error_handler_t::replace) + "\n";
}

std::string sched_check_junit(const CheckedScheduler& checked, const std::string& path) {
  const SearchResult& found = checked.found;
  std::vector<std::string> rules(kSchedulingRules.begin(), kSchedulingRules.end());
  rules.emplace_back(kKeepsRunning);
  std::vector<JunitCase> cases;
  for (const std::string& rule : rules) {
    JunitCase& one = cases.emplace_back(JunitCase{.name = rule});
    if (found.failure && found.failure->violation.rule == rule) {
      one.verdict = Verdict::kAssertion;
      one.message = sched_check_text(checked, path);
      continue;
    }
    if (found.failure) one.message = "the check has ended at the first failure";
    if (rule == kWholeGangs && found.totals.gang_pods == 0) one.message = "no case had a gang";
    if (rule == kJustifiedPreemption && found.totals.evictions == 0) one.message = "no pod was evicted";
    if (std::ranges::count(checked.command.skipped, rule) > 0) one.message = "turned off by --skip";
    one.is_skipped = !one.message.empty();
  }
  return to_junit(checked.judgement, {{kSchedCheck, std::move(cases)}});
}

const ReportTable<CheckedScheduler>& sched_check_report_table() {
  static const ReportTable<CheckedScheduler> table(
      {{{"text"}, sched_check_text},
       {{"json", Syntax::kJson}, sched_check_json},
       {{"junit", Syntax::kMarkup}, sched_check_junit}},
      [](const WantedReport& report, const CommandFailure& failure) {
        const std::string label = report.format.name == "text" ? verdict_label(Verdict::kCannotTell) + ": " : "";
        return label + plain_failure_report(report, failure, "works", false);
      });
  return table;
}

int check_scheduler(const SchedCheckCommand& command, const Reports& reports) {
  Terminal terminal;
  if (std::set(command.skipped.begin(), command.skipped.end()).size() == kSchedulingRules.size()) {
    terminal.error("--skip leaves no rule");
    return static_cast<int>(Verdict::kUsage);
  }
  auto search = rule_search_of(command);
  if (!search) return terminal.fail(search.error());
  if (const auto checked = check_result_directory(command.folder); !checked) return terminal.fail(checked.error());
  const Interruption interruption;
  terminal.begin_briefly("checking the scheduler");
  search->show_progress = [&terminal](const std::string& text) {
    if (terminal.is_due()) terminal.progress(text);
  };
  auto found = search_rules(*search);
  terminal.done();
  if (!found) return terminal.fail(found.error());
  CheckedScheduler checked{command, std::move(*found), {}, {}, served_names(search->setup.scheduler).value()};
  for (const Counterexample& one :
       checked.found.failure ? std::vector{*checked.found.failure} : checked.found.unrepeated) {
    const auto path = save_counterexample(command, *search, one);
    if (!path) return terminal.fail(path.error());
    checked.saved.push_back(*path);
  }
  checked.judgement = judge_search(*search, checked.found, checked.saved);
  if (const auto written = reports.write(sched_check_report_table().of(checked)); !written)
    return terminal.fail(written.error());
  return checked.found.is_interrupted ? kInterrupted : checked.judgement.exit_code();
}

}  // namespace

void define_sched_check(CommandLine& parent, SchedCheckCommand& check) {
  auto command = parent.add_command("check", "look for a history in which a scheduler breaks a rule (exit code 4)");
  command.set_examples(
      "kubeloop sched check --scheduler-config scheduler.yaml\n"
      "kubeloop sched check --scheduler \"./my-scheduler --config c.yaml\" --report junit=check.xml");
  command.add("--scheduler", check.scheduler, "check this scheduler program (default: the built-in one)")
      .named("COMMAND");
  command.add("--scheduler-config", check.config, "a KubeSchedulerConfiguration").named("FILE");
  command.add("--skip", check.skipped, "turn this rule off")
      .one_of({kSchedulingRules.begin(), kSchedulingRules.end()})
      .repeatable();
  command.add("--cases", check.cases, "number of histories (default: 1000; for a program 200)")
      .in_range(1, 100'000'000);
  command.add("--time", check.time, "give up after this time, with CANNOT TELL");
  command.add("--seed", check.seed, "the same seed gives the same histories").in_range(0, 1e15).shows_default();
  command.add("--out", check.folder, "directory for the scenario of a failure").named("DIR").shows_default();
  command.add("-o,--output", check.format, "output format").one_of({"text", "json", "junit"}).shows_default();
  add_report_option(command, check.reports, sched_check_report_table());
  command.begin_group("Histories");
  std::vector<std::string> fields;
  for (const HistoryField& field : history_fields()) fields.emplace_back(field.name);
  const auto check_field = [fields](const std::string& name) {
    return std::ranges::count(fields, name) > 0 ? "" : fmt::format("the fields are {}", fmt::join(fields, ", "));
  };
  command.add("--without", check.without, "generate none of these fields, as a passed check names them")
      .checked(check_field, "FIELD")
      .repeatable();
  command.add("--apply", check.manifests, "apply these manifests first; a PodGroup CRD adds gangs")
      .named("FILE")
      .repeatable();
  command.add("--first-case", check.first_case, "begin with this history").in_range(1, 1e9).shows_default();
  add_workers_option(command, check.workers);
  add_version_option(command, check.release, "the version of Kubernetes");
  command.begin_group("Programs");
  command
      .add("--scheduler-name", check.scheduler_names,
           "a schedulerName that the program serves (default: those of its configuration)")
      .named("NAME")
      .repeatable();
  command.add("--scheduler-timeout", check.scheduler_timeout, "how long it may take to start (default: 30s)");
  command.add("--patience", check.patience, "how long it may sleep while a pod fits (default: 3s)");
  command.add("--known-bugs", check.fails_on_known_bugs, "also fail on the known bugs of kube-scheduler");
}

int run_sched_check(const SchedCheckCommand& command) {
  auto reports = Reports::open(sched_check_report_table(), command.reports, kSchedCheck);
  if (!reports) return reports.error();
  reports->print_too(command.format);
  return reports->finish(check_scheduler(command, *reports));
}

}  // namespace kubeloop::cli
