// The verbs of `kubeloop lab`, `exam` and `quiz` with their options, as a table.
#include <fmt/format.h>
#include <unistd.h>

#include <csignal>
#include <map>

#include "clusters/launcher/cluster_health.hpp"
#include "features/labs/commands/exam_state.hpp"
#include "features/labs/commands/lab_commands.hpp"
#include "features/labs/commands/lab_history.hpp"
#include "features/labs/commands/lab_steps.hpp"
#include "kubeloop/built_in_files.hpp"
#include "kubeloop/options.hpp"
#include "kubeloop/version_option.hpp"
#include "libs/base/noted_texts.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::cli {
namespace {

template <AttemptVerb* verb, bool is_allowed_in_exam = false>
awaitable<Result<int>> on_attempt(LabCall& call) {
  const auto cluster = present_attempt(call.command);
  if (!cluster) co_return failure(cluster.error());
  auto attempt = lab::load_attempt(*cluster);
  if (!attempt) co_return failure(attempt.error());
  if (attempt->is_in_exam() && !is_allowed_in_exam) {
    co_return failure(403, "Forbidden", "an exam has no checks, hints or solutions; `kubeloop exam finish` grades it");
  }
  if (auto is_open = attempt->is_in_exam() ? check_not_handed_in() : Result<void>(); !is_open)
    co_return failure(is_open.error());
  auto code = co_await verb(call, *attempt);
  remember_help(call, *cluster, AttemptState::kGoesOn);
  co_return code;
}

// The event loop cannot handle a signal while the verb blocks, and a quiz has nothing to clean up.
template <QuizVerb* verb>
awaitable<Result<int>> as_blocking(LabCall& call) {
  for (const int number : {SIGINT, SIGTERM, SIGPIPE}) std::signal(number, SIG_DFL);
  co_return verb(call);
}

struct VerbRow {
  const char *command, *name, *options, *help;
  LabVerb* run;
  const char* example = "";  // its arguments
  const char* heading = "";  // under which only --help-all lists it
};
constexpr const char* kForAuthors = "Write labs, and grade a class";
constexpr VerbRow kLabVerbs[] = {
    {"lab", "list", "--track --domain --coverage --labs --output", "list the labs, with your best results", lab_list,
     "--track ckad"},
    {"lab", "next", "--track --labs --output", "suggest a lab for your weakest objective", lab_next, "--track cka"},
    {"lab", "start", "ID --seed --shell --no-shell --labs --kubernetes-version",
     "start a lab on a cluster of its own, and print the task", lab_start, "services-do-not-answer --seed 1"},
    {"lab", "status", "--output", "show the running labs, and your best results", lab_status},
    {"lab", "task", "[ID] --shell", "print the task again", on_attempt<lab_task, true>},
    {"lab", "hint", "[ID]", "show the next hint (costs points)", on_attempt<lab_hint>},
    {"lab", "answer", "N CHOICE [ID]", "answer a question of the task", on_attempt<lab_answer, true>, "1 b"},
    {"lab", "play", "[ID]", "run a prediction lab, and grade your answers", on_attempt<lab_play>},
    {"lab", "check", "[ID] --watch --report --output", "grade your work (exit code 4 if a check fails)",
     on_attempt<lab_check>, "--learner ada --report json=ada.json"},
    {"lab", "skip", "[ID]", "skip the current step, and forfeit its points", on_attempt<lab_skip>},
    {"lab", "reset", "[ID]", "reset the lab, and set your own files aside; hint penalties remain",
     on_attempt<lab_reset, true>},
    {"lab", "solution", "[ID]", "show the solution; this attempt will not count toward your best score",
     on_attempt<lab_solution>},
    {"lab", "stop", "[ID] --all", "end the lab, and delete its cluster; your own files stay", lab_stop},
    {"lab", "new", "DIR", "create a lab from a template", lab_new, "my-lab", kForAuthors},
    {"lab", "lint", "DIR --seed --static --only --labs --kubernetes-version --output",
     "validate labs, and run their solutions", lab_lint, "my-lab", kForAuthors},
    {"lab", "pack", "DIR ARCHIVE", "package a lab or a directory of labs as an archive for --labs", lab_pack,
     "my-labs week-1.zip", kForAuthors},
    {"lab", "results", "DIR --table --labs", "summarize the JSON results in a directory", lab_results,
     "handed-in -o csv", kForAuthors},
    {"exam", "start", "[IDS] --track! --full --minutes --seed --no-solutions --labs --kubernetes-version",
     "pick random tasks, and start the timer", exam_start, "--track ckad --full"},
    {"exam", "task", "N --shell --no-shell --reopen --ago", "open a task, on a cluster of its own", exam_task, "1"},
    {"exam", "answer", "N CHOICE", "answer question N of the open task", on_attempt<lab_answer, true>, "1 b"},
    {"exam", "flag", "N", "mark a task for later, or remove the mark", exam_flag, "1"},
    {"exam", "status", "--output", "show the tasks and the time that is left", exam_status},
    {"exam", "finish", "--report --output", "grade all tasks and end the exam (exit code 4 if not passed)",
     exam_finish},
    {"exam", "review", "[TASK] --ago --page --output", "show what was wrong in a finished exam, and the solutions",
     exam_review, "3"},
    {"exam", "stop", "--force", "end the exam without grading it", exam_stop},
    {"exam", "standing", "--track? --labs --output", "show your grades by domain, past exams, and what to practice",
     exam_standing, "--track cka"},
    {"quiz", "start", "--exam --topic --round --shuffle --questions",
     "answer questions, and read why each choice is right or wrong", as_blocking<quiz_practice>,
     "--track kcna --objective scheduling"},
    {"quiz", "status", "--exam --topic --questions --output", "show your progress by objective",
     as_blocking<quiz_status>, "--track kcna"},
    {"quiz", "exam", "--exam --size --shuffle --questions --report",
     "start or continue a timed mock exam (exit code 4 if it is failed)", as_blocking<quiz_exam>, "--track kcsa"},
    {"quiz", "stop", "--force", "end the mock exam without grading it", as_blocking<quiz_stop>},
    {"quiz", "play", "QUESTION --questions", "run the scenario that shows the answer to a question",
     as_blocking<quiz_play>, "kcna/pending-without-cpu"},
    {"quiz", "lint", "DIR --questions", "validate a directory of questions, and run their scenarios",
     as_blocking<quiz_lint>, "my-questions"},
};

std::string check_is_number(const std::string& text) {
  return std::ranges::all_of(text, is_digit) ? "" : "first give the number of the question or task, such as 1";
}

void add_lab_option(CommandLine& verb, std::string_view name, LabCommand& to) {
  if (name == "ID") verb.add("ID", to.id, "a lab ID from `kubeloop lab list`, or a lab directory").required();
  if (name == "[ID]") verb.add("ID", to.id, "lab ID (default: the lab in $KUBECONFIG, or the only running lab)");
  if (name == "DIR") verb.add("DIR", to.folder, "path of the directory").required();
  if (name == "ARCHIVE")
    verb.add("ARCHIVE", to.archive, "the file to write: NAME.zip or NAME.tar.gz").named("FILE").required();
  if (name == "[IDS]") verb.add("ID", to.ids, "use these labs in this order, instead of random tasks").named("ID...");
  if (name == "--full")
    verb.add("--full", to.is_full, "15 to 17 tasks in 120 minutes, scored by the weights of the domains");
  if (name == "--no-solutions") verb.add("--no-solutions", to.hides_solutions, "show no solutions in the result");
  if (name == "N") verb.add("N", to.number, "number of the question or task").checked(check_is_number).required();
  if (name == "CHOICE") verb.add("CHOICE", to.choice, "a letter, or a part of the choice's text").required();
  if (name == "--track") verb.add("--track", to.track, "only labs for this exam: cka, ckad, cks or kcna").named("EXAM");
  if (name == "--track!") verb.add("--track", to.track, "cka, ckad, cks or kcna").named("EXAM").required();
  if (name == "--track?")
    verb.add("--track", to.track, "cka, ckad, cks, kcna or kcsa (default: that of your last exam)").named("EXAM");
  if (name == "--domain")
    verb.add("--domain", to.domain, "only labs of this domain, such as troubleshooting").named("NAME");
  if (name == "--labs") verb.add("--labs", to.labs, "extra directory or archive of labs").named("DIR").repeatable();
  if (name == "--seed")
    verb.add("--seed", to.seed, "random seed; the same seed gives the same tasks, names and numbers").named("SEED");
  if (name == "--kubernetes-version") add_version_option(verb, to.release, "version for labs that do not specify one");
  if (name == "--shell")
    verb.add("--shell", to.opens_shell, "open a shell in the working directory, with KUBECONFIG, k and ssh");
  if (name == "--no-shell") verb.add("--no-shell", to.declines_shell, "do not offer that shell on a terminal");
  if (name == "--watch") verb.add("--watch", to.is_watching, "regrade on every change until all checks pass");
  if (name == "--all") verb.add("--all", to.is_for_all, "delete all running labs");
  if (name == "--force") verb.add("--force", to.is_forced, "stop even if that discards your work");
  if (name == "--coverage")
    verb.add("--coverage", to.shows_coverage, "list the objectives of the exams, each with its labs");
  if (name == "--only") {
    verb.add("--only", to.only, "run only this: solution, right-NAME, wrong-NAME, or the ID of a mutant").named("NAME");
    verb.add("--workers", to.jobs, "number of solutions to run in parallel").in_range(1, 16).shows_default();
  }
  if (name == "--output") add_output_option(verb, to.output);
  if (name == "--table") {
    verb.add("-o,--output", to.output, "output format")
        .one_of({"text", "csv", "excel", "excel-semicolon", "json"})
        .shows_default();
  }
  if (name == "--static") {
    verb.add("--static", to.is_static, "only read the files; do not run the solutions");
    verb.add("--virtual", to.is_virtual, "use only virtual time, and skip the labs that cannot run there");
    verb.add("--allow-host-access", to.allows_host_access, "run the solutions on this machine, in real time");
    verb.add("--mutate", to.tries_mutants, "also run mutation tests, in virtual time where possible");
    verb.add("-v,--verbose", to.is_verbose, "print what each check says when it fails");
  }
  if (name == "--minutes") {
    verb.add("--minutes", to.minutes, "the time for all tasks (default: 60; with --full 120)").in_range(1, 600);
    verb.add("--count", to.tasks, "how many tasks (default: up to 8, with --full 15 to 17)").in_range(1, 50);
  }
  if (name == "--report") {
    add_report_option(verb, to.reports, lab_report_formats());
    verb.add("--learner", to.learner, "your name in the result (default: $USER)").named("NAME");
  }
}

void add_review_option(CommandLine& verb, std::string_view name, LabCommand& to) {
  if (name == "[TASK]") verb.add("N", to.number, "only this task").in_range(1, 50);
  if (name == "--ago")
    verb.add("--ago", to.exams_ago, "an earlier exam: 1 is the one before the last").in_range(0, 1000);
  if (name == "--page") add_report_option(verb, to.reports, lab_report_formats());
  if (name == "--reopen")
    verb.add("--reopen", to.reopens, "open a task of a finished exam as you left it; the score stays");
}

void add_quiz_option(CommandLine& verb, std::string_view name, LabCommand& to) {
  if (name == "QUESTION") verb.add("QUESTION", to.id, "EXAM/ID, as shown after an answer").required();
  if (name == "--exam") verb.add("--track", to.track, "kcna, kcsa, or the exam of your own questions").named("EXAM");
  if (name == "--topic") {
    verb.add("--domain", to.domain, "only this domain, such as fundamentals").named("NAME");
    verb.add("--objective", to.objective, "only this objective, such as scheduling").named("NAME");
  }
  if (name == "--round") verb.add("--count", to.tasks, "how many questions (default: 10)").in_range(1, 500);
  if (name == "--size") {
    verb.add("--count", to.tasks, "how many questions (default: 60)").in_range(1, 500);
    verb.add("--minutes", to.minutes, "the time for all questions (default: 90)").in_range(1, 600);
  }
  if (name == "--shuffle") verb.add("--seed", to.seed, "random seed for the questions and their choices").named("SEED");
  if (name == "--questions") {
    verb.add("--questions", to.questions, "extra directory of questions").named("DIR").repeatable();
    verb.add("--no-built-in", to.omits_built_in, "leave out the built-in questions");
  }
}

int fail_with_advice(Terminal& terminal, const Status& error) {
  const int code = terminal.fail(error);
  if (simulator::is_disk_full(error.message())) terminal.line("Free some disk space, and repeat the command.");
  return code;
}

awaitable<int> run_verb(LabVerb* verb, LabCall call) {
  const auto code = co_await verb(call);
  co_return code ? *code : fail_with_advice(call.terminal, code.error());
}

}  // namespace

void define_lab_commands(CommandLine& line, LabCommand& command) {
  auto labs = line.add_command("lab", "solve a task on a cluster of its own, with hints and instant grading");
  labs.set_examples(
      "kubeloop lab list --track ckad\nkubeloop lab start services-do-not-answer --shell\nkubeloop lab check");
  auto exam = line.add_command("exam", "take a timed practice exam for the CKA, CKAD or CKS");
  exam.set_examples("kubeloop exam start --track ckad\nkubeloop exam task 1\nkubeloop exam finish");
  auto quiz = line.add_command("quiz", "practice multiple-choice questions for the KCNA and KCSA");
  quiz.set_examples("kubeloop quiz start --track kcna\nkubeloop quiz status\nkubeloop quiz exam --track kcna");
  const std::map<std::string_view, CommandLine*> parents = {{"lab", &labs}, {"exam", &exam}, {"quiz", &quiz}};
  for (const auto& row : kLabVerbs) {
    parents.at(row.command)->begin_group(row.heading);
    auto verb = parents.at(row.command)->add_command(row.name, row.help);
    verb.set_examples(
        fmt::format("kubeloop {} {}{}{}", row.command, row.name, before_any(" ", row.example), row.example));
    for (auto option : split(row.options, ' ')) {
      add_lab_option(verb, option, command);
      add_review_option(verb, option, command);
      add_quiz_option(verb, option, command);
    }
  }
}

int run_lab_command(const CommandLine& line, const LabCommand& command) {
  set_noting_texts(false);  // a task may tell the learner a password
  const auto* row = std::ranges::find_if(
      kLabVerbs, [&](const VerbRow& one) { return line.has_command(std::string(one.command) + " " + one.name); });
  const bool has_color = isatty(STDOUT_FILENO) && !std::getenv("NO_COLOR");
  const auto unpacked = with_archives_unpacked(command, line.has_command("quiz") ? "" : row->name);
  if (Terminal terminal; !unpacked) return fail_with_advice(terminal, unpacked.error());
  const auto reports = open_outcome_reports(command);
  if (!reports) return reports.error();
  return run_real([&](const Env& env, boost::asio::io_context& context) {
    return run_verb(row->run, LabCall{{env, context, program_folder()}, *unpacked, Terminal(), has_color, &*reports});
  });
}

std::vector<std::string> lab_ids() {
  std::vector<std::string> ids;
  for (const auto& file : built_in_files()) {
    const auto parts = split(file.path, '/');
    const bool is_lab = parts.size() == 3 && parts[0] == "labs" && parts[2] == "lab.yaml";
    if (is_lab && !parts[1].starts_with('_')) ids.emplace_back(parts[1]);
  }
  return ids;
}

}  // namespace kubeloop::cli
