// `kubeloop lab` for learners: list, start, task, hint, answer, play, check, reset, solution and stop.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include <filesystem>

#include "features/labs/commands/lab_commands.hpp"
#include "features/labs/commands/lab_history.hpp"
#include "features/labs/commands/lab_steps.hpp"
#include "features/labs/commands/settled_grade.hpp"
#include "features/labs/contents/lab_contents.hpp"
#include "features/labs/daemons/handover.hpp"
#include "features/labs/daemons/step_entry.hpp"
#include "features/labs/grading/judge.hpp"
#include "features/labs/learner/coverage.hpp"
#include "features/labs/learner/predictions.hpp"
#include "features/labs/steps.hpp"
#include "features/labs/virtual-time/solution_run.hpp"
#include "kubeloop/built_in_files.hpp"
#include "kubeloop/results/fitted_text.hpp"
#include "kubeloop/results/screen.hpp"
#include "kubeloop/results/standard_streams.hpp"
#include "libs/api/time.hpp"
#include "libs/base/printable.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/language/did_you_mean.hpp"
#include "scenario-runner/views/report/formats.hpp"

namespace kubeloop::cli {
namespace {

using lab::Attempt;
using lab::paragraph;
using lab::points_text;

std::string best_result_file(const std::string& id) {
  return lab::best_result_file(lab::state_folder(), id);
}

std::string next_steps(const Attempt& attempt) {
  if (attempt.is_in_exam()) return "`kubeloop exam status` shows all tasks and the time.";
  if (attempt.is_reopened())
    return "`kubeloop lab check` grades your repair, and the exam's score stays. `kubeloop lab stop` ends it.";
  if (attempt.lab.is_killercoda) return killercoda_advice(attempt);
  const auto& hints = attempt.lab.hints;
  const auto next = static_cast<std::size_t>(attempt.progress.hints);
  const std::string hint = next < hints.size() ? "the next `kubeloop lab hint` costs " + points_text(hints[next].cost)
                                               : "`kubeloop lab solution` shows a solution";
  return fmt::format("{} {}.",
                     attempt.lab.play.empty() ? "`kubeloop lab check` grades your work, as often as you like;"
                                              : "When you have answered, `kubeloop lab play` shows what happens;",
                     hint);
}

// The clusters of the running labs, and of the reopened tasks of exams.
std::vector<std::string> attempts_outside_exam() {
  auto names = lab::attempt_names();
  std::erase_if(names,
                [](const auto& one) { return !one.starts_with(lab::kLabPrefix) && !lab::is_reopened_task(one); });
  return names;
}

// "" if they are read with the built-in labs anyway.
std::string built_in_tracks() {
  return own_labs_folder() == built_in_folder("labs") ? "" : built_in_folder("labs") + "/tracks.yaml";
}

// A text of a lab for stdout, where it will be indented by `indent` columns.
std::string prose_for_screen(const std::string& markdown, std::size_t indent = 0) {
  const auto screen = screen_of(STDOUT_FILENO);
  return screen ? fitted_prose(markdown, screen->columns - indent) : markdown;
}

void print_debrief(const Attempt& attempt) {
  print_text(fmt::format("\n{}\n", prose_for_screen(paragraph(attempt.lab.debrief))));
  if (attempt.lab.objectives.empty()) return;
  auto tracks = tracks_for_lab(attempt.lab.folder).value_or(lab::Tracks());
  for (const auto& [exam, name, objective] : attempt.lab.objectives) {
    auto& domain = tracks[exam].domains[name];
    if (const std::string key = domain.present_key(objective); !key.empty())
      print_text(fmt::format("Exam objective ({}, {}): {}\n", exam, domain.title, domain.objectives[key].title));
  }
}

std::unexpected<Status> unknown_name(const std::string& what, const std::string& name,
                                     const std::set<std::string>& known) {
  return failure(400, "BadRequest",
                 fmt::format("there is no {} \"{}\"; choose one of: {}", what, name, fmt::join(known, ", ")));
}

template <class T>
std::set<std::string> names_of_entries(const std::map<std::string, T>& entries) {
  std::set<std::string> names;
  for (const auto& [name, entry] : entries) names.insert(name);
  return names;
}

int print_coverage(LabCall& call, const lab::Catalogue& catalogue) {
  auto exams = lab::coverage_of(catalogue);
  const LabCommand& command = call.command;
  for (auto& exam : exams) {
    if (command.domain.empty()) continue;
    std::erase_if(exam.objectives, [&command](const auto& one) { return one.domain != command.domain; });
  }
  std::erase_if(exams, [&command](const lab::ExamCoverage& one) {
    return one.objectives.empty() || (!command.track.empty() && one.exam != command.track);
  });
  if (command.output == "json") {
    print_json(lab::coverage_json(exams));
  } else {
    print_text(lab::coverage_text(exams));
  }
  for (const auto& [id, error] : catalogue.broken) call.terminal.error(error);
  return catalogue.broken.empty() ? 0 : 1;
}

// On a terminal that is too narrow for it, the table loses the domains, and long titles take two lines.
std::string lab_list_text(lab::Table table) {
  constexpr int kDomainColumn = 2;
  std::string text = table_text(table);
  const auto screen = screen_of(STDOUT_FILENO);
  if (!screen || screen_rows(text, screen->columns) <= table.size()) return text;
  for (auto& row : table) {
    row.erase(row.begin() + kDomainColumn);
    std::ranges::transform(row, row.begin(), printable_line);
  }
  return fitted_table(table, screen->columns);
}

}  // namespace

std::optional<int> best_percent(const std::string& id) {
  const auto best = lab::parse_outcome(simulator::read_file(best_result_file(id)).value_or(""));
  return best ? std::optional(best->percent()) : std::nullopt;
}

std::vector<std::string> running_labs() {
  auto names = lab::attempt_names();
  std::erase_if(names, [](const std::string& name) { return !name.starts_with(lab::kLabPrefix); });
  return names;
}

std::string environment_value(const char* name, const std::string& otherwise) {
  const char* value = std::getenv(name);
  return value && *value ? value : otherwise;
}

std::int64_t seconds_now(const LabCall& call) {
  return call.host.env.clock.wall().time_since_epoch() / 1s;
}

std::string own_labs_folder() {
  return environment_value("KUBELOOP_LABS", built_in_folder("labs"));
}

Result<lab::Catalogue> catalogue_of(const LabCommand& command) {
  if (auto unpacked = unpack_built_in("labs"); !unpacked) return failure(unpacked.error());
  std::vector<std::string> folders = command.labs;
  folders.insert(folders.begin(), own_labs_folder());
  auto catalogue = lab::load_catalogue(folders, built_in_tracks());
  if (!catalogue || command.track.empty() || catalogue->tracks.contains(command.track)) return catalogue;
  return unknown_name("track", command.track, names_of_entries(catalogue->tracks));
}

Result<lab::Tracks> tracks_for_lab(const std::string& folder, const std::vector<std::string>& labs) {
  if (auto unpacked = unpack_built_in("labs"); !unpacked) return failure(unpacked.error());
  std::vector<std::string> folders = lab::track_folders(labs);
  folders.insert(folders.begin(), own_labs_folder());
  folders.push_back((std::filesystem::path(folder) / "..").lexically_normal());
  return lab::load_tracks(folders, built_in_tracks());
}

Result<void> check_lab_is_known(const lab::Catalogue& catalogue, const std::string& id) {
  if (catalogue.broken.contains(id)) return failure(400, "BadRequest", catalogue.broken.at(id));
  if (catalogue.labs.contains(id)) return {};
  const std::string meant = simulator::did_you_mean(id, names_of_entries(catalogue.labs));
  return failure(404, "NotFound",
                 fmt::format("there is no lab \"{}\"; {}", id,
                             meant.empty() ? "`kubeloop lab list` shows all" : "did you mean " + meant + "?"));
}

std::uint64_t seed_of(const LabCommand& command) {
  return command.seed.value_or(random_seed() % 10'000);
}

Result<std::string> present_attempt(const LabCommand& command) {
  if (!command.id.empty()) return lab::kLabPrefix + command.id;
  if (auto cluster = lab::attempt_in_environment(); !cluster.empty()) return cluster;
  auto names = running_labs();
  if (names.size() == 1) return names[0];
  if (const auto reopened = attempts_outside_exam(); names.empty() && !reopened.empty()) {
    if (reopened.size() == 1) return reopened[0];
    return failure(400, "BadRequest", "several tasks are reopened; choose one with `kubeloop exam task N --reopen`");
  }
  if (names.empty() &&
      std::ranges::any_of(lab::attempt_names(), [](const auto& name) { return name.starts_with(lab::kExamPrefix); }))
    return failure(404, "NotFound", "first run the `export` command that `kubeloop exam task N` prints");
  if (names.empty())
    return failure(404, "NotFound",
                   "no lab is running; choose one from `kubeloop lab list`, then `kubeloop lab start ID`");
  for (auto& name : names) name.erase(0, 4);
  return failure(400, "BadRequest",
                 fmt::format("several labs are running; add the one you mean: {}", fmt::join(names, ", ")));
}

std::string task_text(const Attempt& attempt, bool has_intro) {
  std::string text =
      (has_intro ? paragraph(attempt.lab.task_with_rules()) : "") + lab::step_text(attempt.lab, attempt.progress.steps);
  for (const auto* question : attempt.lab.questions()) {
    if (lab::is_of_later_step(attempt.lab, attempt.progress.steps, *question)) continue;
    text += fmt::format("\nQuestion {}: {}", question->number, paragraph(question->ask));
    const auto given = attempt.progress.answers.find(std::to_string(question->number));
    for (char letter = 'a'; const auto& choice : question->choices) {
      const bool is_given = given != attempt.progress.answers.end() && given->second == choice;
      text += fmt::format("  {}) {}{}\n", letter++, choice, is_given ? "   <- your answer" : "");
    }
  }
  return text;
}

void print_task(const LabCall& call, const Attempt& attempt) {
  const lab::Lab& lab = attempt.lab;
  const std::string time = lab.minutes > 0 ? fmt::format(", about {} minutes", lab.minutes) : "";
  const std::string task = prose_for_screen(for_learners_shell(call, task_text(attempt)));
  print_text(fmt::format("\n# {} ({}{})\n\n{}", lab.title, points_text(lab.points), time, task));
  if (!lab.questions().empty()) fmt::print("\nAnswer with `kubeloop lab answer NUMBER LETTER`.\n");
}

lab::Outcome fitted_to_screen(lab::Outcome outcome) {
  constexpr std::size_t kQuoteIndent = 4;
  for (auto& task : outcome.tasks) {
    task.task = prose_for_screen(task.task, kQuoteIndent);
    task.debrief = prose_for_screen(task.debrief, kQuoteIndent);
  }
  return outcome;
}

void sign_outcome(const LabCall& call, lab::Outcome& outcome, std::int64_t started, std::int64_t finished) {
  outcome.learner = call.command.learner.empty() ? environment_value("USER", lab::kNoName) : call.command.learner;
  outcome.release = lab::release_in_results();
  outcome.finished = api::format_time(WallTime(std::chrono::seconds(finished)));
  outcome.seconds = finished - started;
}

Result<void> hand_in(LabCall& call, const lab::Outcome& outcome, bool is_recorded) {
  if (auto kept = outcome.pass_percent > 0 ? keep_review(outcome) : Result<void>(); !kept) return kept;
  const lab::Outcome told = is_recorded ? with_earlier_solution(call, outcome) : outcome;
  if (call.command.output == "json") {
    fmt::print("{}", to_json_text(told));
  } else if (outcome.pass_percent > 0) {
    fmt::print("{}", isatty(STDOUT_FILENO) == 1 ? lab::summary_text(outcome) : lab::to_text(outcome, call.has_color));
  }
  if (auto written = write_outcome_reports(call, told); !written) return written;
  if (auto printed = check_stdout(); !printed) return printed;  // an exam does not end with its result lost
  if (!is_recorded) return {};
  remember_grades(call, outcome);
  if (outcome.saw_solution() || outcome.percent() <= best_percent(outcome.id).value_or(-1)) return {};
  std::error_code ignored;
  std::filesystem::create_directories(std::filesystem::path(best_result_file(outcome.id)).parent_path(), ignored);
  return simulator::write_file(best_result_file(outcome.id), to_json_text(outcome));
}

awaitable<Result<int>> lab_list(LabCall& call) {
  const LabCommand& command = call.command;
  const auto catalogue = catalogue_of(command);
  if (!catalogue) co_return failure(catalogue.error());
  std::set<std::string> domains;
  for (const auto& [exam, track] : catalogue->tracks) {
    if (command.track.empty() || command.track == exam) domains.merge(names_of_entries(track.domains));
  }
  if (!command.domain.empty() && !domains.contains(command.domain))
    co_return unknown_name("domain", command.domain, domains);
  if (command.shows_coverage) co_return print_coverage(call, *catalogue);
  const auto running = running_labs();
  lab::Table table = {{"ID", "TITLE", "DOMAIN", "MINUTES", "LEVEL", "BEST"}};
  auto labs = nlohmann::ordered_json::array();
  std::vector<const lab::LabInfo*> listed;
  for (const lab::LabInfo* info : catalogue->in_order()) {
    const auto objective = std::ranges::find_if(info->objectives, [&](const lab::Objective& each) {
      return (command.track.empty() || each.exam == command.track) &&
             (command.domain.empty() || each.domain == command.domain);
    });
    const bool has_objective = objective != info->objectives.end();
    if (!has_objective && !(command.track + command.domain).empty()) continue;
    const std::string domain = has_objective ? objective->domain : "killercoda";
    listed.push_back(info);
    const auto best = best_percent(info->id);
    const bool is_running = std::ranges::count(running, lab::kLabPrefix + info->id) > 0;
    labs.push_back({{"id", info->id},
                    {"title", info->title},
                    {"domain", domain},
                    {"minutes", info->minutes},
                    {"level", info->level},
                    {"running", is_running}});
    if (best) labs.back()["bestPercent"] = *best;
    table.push_back({info->id, info->title, domain, info->minutes > 0 ? std::to_string(info->minutes) : "-",
                     info->level.empty() ? "-" : info->level,
                     (best ? fmt::format("{}%", *best) : "-") + (is_running ? " (running)" : "")});
  }
  if (command.output == "json") {
    print_json({{"labs", labs}});
  } else {
    print_text(lab_list_text(table));
  }
  for (const auto& warning : catalogue->warnings) call.terminal.line("warning: " + warning);
  for (const auto& [id, error] : catalogue->broken) call.terminal.error(error);
  call.terminal.line(listed.empty() ? "No labs match."
                                    : "\nStart one: kubeloop lab start " + easy_first_lab(listed)->id);
  if (lab::is_multiple_choice(command.track)) call.terminal.line("note: " + lab::quiz_advice(command.track));
  co_return catalogue->broken.empty() ? 0 : 1;
}

awaitable<Result<int>> lab_start(LabCall& call) {
  auto catalogue = catalogue_of(call.command);
  if (!catalogue) co_return failure(catalogue.error());
  const auto named = lab::add_named_directory(*catalogue, call.command.id);
  if (!named) co_return failure(named.error());
  const std::string& id = *named;
  if (auto found = check_lab_is_known(*catalogue, id); !found) co_return failure(found.error());
  if (const auto known = lab::load_attempt(lab::kLabPrefix + id); known && known->has_begun()) {
    if (std::error_code ignored;
        !std::filesystem::equivalent(known->lab.folder, catalogue->labs.at(id).folder, ignored))
      call.terminal.line(fmt::format("note: the running lab {} is the one in {}", id, known->lab.folder));
    co_return failure(
        409, "Conflict",
        fmt::format(
            "that lab is already running: `kubeloop lab task {}` continues it, `reset` restarts it, `stop` deletes it",
            id));
  }
  if (const std::string program = lab::missing_program(catalogue->labs.at(id)); !program.empty())
    co_return failure(404, "NotFound", fmt::format("the lab {} needs {}, which is not in your PATH", id, program));
  auto attempt = lab::plan_attempt(lab::kLabPrefix + id, catalogue->labs.at(id).folder, seed_of(call.command));
  if (!attempt) co_return failure(attempt.error());
  for (const auto& warning : attempt->lab.warnings) call.terminal.line("warning: " + warning);
  recall_help(call, *attempt);
  attempt->lab.choose_release(call.command.release);
  const KubernetesRelease release = attempt->lab.release.value_or(KubernetesRelease());
  if (call.command.release.value_or(release) != release)
    call.terminal.line(fmt::format("note: this lab is written for Kubernetes {}, and runs on that", release.text()));
  const std::string version = release == KubernetesRelease() ? "" : " on Kubernetes " + release.text();
  call.terminal.begin(fmt::format("Starting {} with seed {}{}", id, attempt->progress.seed, version));
  const auto begun = co_await lab::begin_attempt(call.host, *attempt);
  if (!begun) co_return failure(begun.error());
  call.terminal.done();
  call.offers_shell = !call.command.declines_shell;
  co_return co_await lab_task(call, *attempt);
}

awaitable<Result<int>> lab_task(LabCall& call, Attempt& attempt) {
  const auto runs = co_await lab::revive_attempt(call.host, attempt);
  if (!runs) co_return failure(runs.error());
  if (lab::is_entering_step(attempt)) {
    const auto entered = co_await enter_next_step(call, attempt, false);
    if (!entered) call.terminal.error(entered.error().message());
  }
  point_to_own_files(call, attempt.directory.name());
  print_task(call, attempt);
  co_return co_await enter(call, attempt, next_steps(attempt));
}

awaitable<Result<int>> lab_hint(LabCall& call, Attempt& attempt) {
  if (attempt.lab.is_killercoda) co_return print_folded_tips(attempt);
  if (auto saved = attempt.take_hint(); !saved) co_return failure(saved.error());
  print_text(for_learners_shell(call, lab::hints_text(attempt.lab.hints, attempt.progress.hints)));
  fmt::print("{}\n", next_steps(attempt));
  co_return 0;
}

awaitable<Result<int>> lab_answer(LabCall& call, Attempt& attempt) {
  const auto said =
      lab::give_answer(attempt.lab, attempt.progress, call.command.number, call.command.choice, attempt.is_in_exam());
  if (!said) co_return failure(said.error());
  if (auto saved = attempt.save(); !saved) co_return failure(saved.error());
  print_text(*said);
  co_return 0;
}

awaitable<Result<int>> lab_play(LabCall& /*call*/, Attempt& attempt) {
  const auto story = lab::show_play(attempt.lab, attempt.progress, attempt.work_folder());
  if (!story) co_return failure(story.error());
  if (auto saved = attempt.save(); !saved) co_return failure(saved.error());
  for (const auto& [path, text] : story->files) {
    if (auto written = simulator::write_file(path, text, 0644); !written) co_return failure(written.error());
  }
  print_text(story->message);
  co_return 0;
}

awaitable<Result<int>> lab_check(LabCall& call, Attempt& attempt) {
  if (!attempt.has_begun())
    co_return failure(404, "NotFound", "this lab has no cluster to grade; `kubeloop lab reset` restarts the lab");
  const auto runs = co_await lab::revive_attempt(call.host, attempt);
  if (!runs) co_return failure(runs.error());
  const bool is_json = call.command.output == "json";
  const bool is_repeated = lab::is_entering_step(attempt);
  if (is_repeated) {
    const auto code = co_await show_next_step(call, attempt, false);
    if (!code || (!is_json && call.command.reports.empty())) co_return code;
  }
  std::string shown;
  auto show = [&](const lab::TaskResult& task) {
    const bool is_open = lab::find_open_check(attempt.lab, attempt.progress.steps, task) != nullptr;
    if (is_json) return is_open;
    const std::string text = lab::to_text(task, call.has_color) + lab::describe_down_components(attempt);
    const bool redraws = call.command.is_watching && call.has_color;
    if (text != shown)
      fmt::print("{}{}",
                 redraws         ? "\x1b[H\x1b[J" + printable_line(task.title) + " (Ctrl-C ends watching)\n\n"
                 : shown.empty() ? ""
                                 : "\n",
                 text);
    std::fflush(stdout);
    shown = text;
    return is_open;
  };
  const lab::GoesOn goes_on = [&show](const lab::TaskResult& task, Instant) { return show(task); };
  auto grading = call.command.is_watching && !is_repeated
                     ? lab::grade(call.host, attempt, goes_on)
                     : grade_when_settled(call, attempt, lab::Patience::kForRollout);
  const auto task = co_await std::move(grading);
  if (!task) co_return failure(task.error());
  const bool is_done = !show(*task);
  const bool is_finished = is_done && !lab::has_next_step(attempt.lab, attempt.progress.steps);
  if (is_json) fmt::print(stderr, "{}", lab::describe_down_components(attempt));
  if (task->is_void() && !is_json) fmt::print("Undo that if you can; `kubeloop lab reset` restarts the lab.\n");
  const bool is_about_cluster = std::ranges::any_of(attempt.lab.checks, [](const auto& one) {
    return std::holds_alternative<simulator::Check>(one.what) || std::holds_alternative<lab::NodeCheck>(one.what);
  });
  if (is_about_cluster && !is_done && !task->is_void())
    call.terminal.line("A change can take a few seconds to take effect; `kubeloop lab check --watch` waits for it.");
  if (!is_json && (is_finished || attempt.progress.saw_play)) {
    print_debrief(attempt);
    fmt::print("\n{}`kubeloop lab stop` deletes the lab.\n", task->is_solved() ? "Solved! " : "");
  }
  std::fflush(stdout);
  lab::Outcome outcome{.id = task->id, .title = task->title, .seed = attempt.progress.seed, .tasks = {*task}};
  outcome.tasks[0].digest = lab::digest_of_lab(attempt.lab.folder);
  sign_outcome(call, outcome, attempt.progress.started, seconds_now(call));
  const auto kept = hand_in(call, outcome, !attempt.is_reopened());
  if (!kept) co_return failure(kept.error());
  if (is_repeated) co_return 0;
  if (is_done && !is_finished) co_return co_await show_next_step(call, attempt, true);
  co_return task->is_solved() ? 0 : kNotPassed;
}

awaitable<Result<int>> lab_reset(LabCall& call, Attempt& attempt) {
  call.terminal.begin("Bringing " + attempt.lab.id + " back to its start");
  const auto begun = co_await lab::begin_attempt(call.host, attempt);
  if (!begun) co_return failure(begun.error());
  call.terminal.done();
  point_to_own_files(call, attempt.directory.name());
  co_return 0;
}

awaitable<Result<int>> lab_solution(LabCall& call, Attempt& attempt) {
  if (attempt.lab.is_killercoda) co_return print_folded_solution(attempt);
  attempt.progress.saw_solution = true;
  if (auto saved = attempt.save(); !saved) co_return failure(saved.error());
  if (isatty(STDOUT_FILENO) == 1) {
    const std::string shown = lab::shown_solution(attempt.lab, attempt.progress.seed);
    if (for_learners_shell(call, attempt.lab.solution).contains("kubeloop ssh"))
      print_text("# Outside the lab's shell, write `kubeloop ssh` for `ssh`.\n");
    fmt::print("{}", printable(shown));
    co_return 0;
  }
  // A pipe gets only the script, without escapes, so that bash can run it.
  const std::string solution = paragraph(attempt.lab.solution);
  // `kubeloop ssh` would take the rest of the script as its input, unless bash has read all of it before.
  fmt::print("{}", solution.contains("kubeloop ssh") ? "{\n" + solution + "}\n" : solution);
  co_return 0;
}

awaitable<Result<int>> lab_stop(LabCall& call) {
  auto clusters = attempts_outside_exam();
  if (!call.command.is_for_all) {
    const auto cluster = present_attempt(call.command);
    if (!cluster) co_return failure(cluster.error());
    if (cluster->starts_with(lab::kExamPrefix) && !lab::is_reopened_task(*cluster))
      co_return failure(403, "Forbidden", "this is a task of an exam; `kubeloop exam finish` ends that");
    if (std::ranges::count(clusters, *cluster) == 0)
      co_return failure(404, "NotFound", *cluster + " is not running; name the lab that you mean");
    clusters = {*cluster};
  }
  const bool was_in_use = std::ranges::count(clusters, lab::attempt_in_environment()) > 0;
  for (const auto& cluster : clusters) {
    remember_help(call, cluster);
    const std::string what = cluster.starts_with(lab::kLabPrefix) ? "lab " : "the reopened task ";
    call.terminal.begin("Deleting " + what + cluster.substr(cluster.find('-') + 1));
    const auto ended = co_await lab::end_attempt(call.host, cluster);
    if (!ended) co_return failure(ended.error());
    call.terminal.done();
    point_to_own_files(call, cluster);
  }
  if (was_in_use) print_way_back(call);
  co_return 0;
}

}  // namespace kubeloop::cli
