// `kubeloop lab`, `exam` and `quiz`: their options, and a function for each of their verbs, which returns the exit
// code. lab_options.cpp lists them; lab.cpp has those for learners, lab_authoring.cpp those for teachers, exam*.cpp
// the exam, quiz.cpp the quiz.
#pragma once
#include "features/labs/attempt.hpp"
#include "kubeloop/command_runtime.hpp"
#include "kubeloop/commands.hpp"
#include "kubeloop/results/reports.hpp"

namespace kubeloop::cli {

inline constexpr int kNotPassed = 4;
inline constexpr const char* kLabShellVariable = "KUBELOOP_LAB_SHELL";  // set in the shell that enter() opens
inline constexpr std::string_view kOnExamMachine = "machine";           // its value if that shell is simulated

// The options of all verbs of `lab`, `exam` and `quiz`.
struct LabCommand {
  bool is_virtual = false, tries_mutants = false;
  bool allows_host_access = false;
  std::string id, folder, choice, track, domain, learner, only, output = "text";
  std::string archive;           // to write
  std::vector<std::string> ids;  // the labs of an exam
  bool is_full = false;
  std::vector<std::string> labs, reports;
  std::optional<std::uint64_t> seed;
  int number = 0, minutes = 0, tasks = 0, jobs = 4;  // minutes and tasks: 0 = the default of the exam
  bool opens_shell = false, is_watching = false, is_for_all = false, is_static = false, is_verbose = false;
  bool shows_coverage = false, declines_shell = false, omits_built_in = false, hides_solutions = false;
  bool is_forced = false, reopens = false;
  int exams_ago = 0;
  std::string objective;
  std::vector<std::string> questions;        // directories
  std::optional<KubernetesRelease> release;  // for the labs that name none
};

struct LabCall {
  lab::Host host;
  const LabCommand& command;
  Terminal terminal;
  bool has_color = false;  // stdout is a terminal, and NO_COLOR is not set
  const Reports* reports = nullptr;  // of --report
  bool offers_shell = false;
};

using LabVerb = awaitable<Result<int>>(LabCall& call);
LabVerb lab_list, lab_start, lab_status, lab_stop;
LabVerb lab_new, lab_lint, lab_results;
LabVerb lab_next, lab_pack;
LabVerb exam_start, exam_task, exam_flag, exam_status, exam_finish, exam_stop, exam_standing, exam_review;
LabVerb reopen_exam_task;  // `exam task --reopen`

// These block while they wait for input.
using QuizVerb = Result<int>(LabCall& call);
QuizVerb quiz_practice, quiz_status, quiz_exam, quiz_stop, quiz_play, quiz_lint;

// These act on the learner's present attempt.
using AttemptVerb = awaitable<Result<int>>(LabCall& call, lab::Attempt& attempt);
AttemptVerb lab_task, lab_hint, lab_answer, lab_play, lab_check, lab_reset, lab_solution;
// The clusters of the labs that run, without those of an exam.
std::vector<std::string> running_labs();
// The learner's best result in a lab, if any.
std::optional<int> best_percent(const std::string& id);
// The cluster of the lab that the command names, else of that in $KUBECONFIG, else of the only one that runs.
Result<std::string> present_attempt(const LabCommand& command);

// lab_options.cpp. `line` must have parsed a verb of `lab`, `exam` or `quiz` before it is run.
void define_lab_commands(CommandLine& line, LabCommand& command);
int run_lab_command(const CommandLine& line, const LabCommand& command);
std::vector<std::string> lab_ids();

// `otherwise` if the variable is unset or empty.
std::string environment_value(const char* name, const std::string& otherwise);
// Since 1970.
std::int64_t seconds_now(const LabCall& call);

// $KUBELOOP_LABS, else the folder to which catalogue_of() unpacks the built-in labs.
std::string own_labs_folder();
// Ours, and those of --labs. 400 when --track names no exam.
Result<lab::Catalogue> catalogue_of(const LabCommand& command);
// Ours, those of the folders `labs`, and those of a tracks.yaml beside that lab.
Result<lab::Tracks> tracks_for_lab(const std::string& folder, const std::vector<std::string>& labs = {});
// 404 with a guess when there is no such lab, 400 when it cannot be read.
Result<void> check_lab_is_known(const lab::Catalogue& catalogue, const std::string& id);
// Replaces the archives in --labs, and in the argument of the verbs "start" and "lint", by folders with their labs.
Result<LabCommand> with_archives_unpacked(LabCommand command, std::string_view verb);
// That of --seed, else a short random one, which people can type again.
std::uint64_t seed_of(const LabCommand& command);

// The file that exists while an exam is running.
std::string exam_file();
// The directory with the results and the stored tasks of finished exams, and the lock of the running one.
std::string folder_of_reviews();
// "exam-2" for 2, and the reverse. `cluster` must be that of a task.
std::string cluster_of_task(int number);
std::string task_of_cluster(const std::string& cluster);

// The task with its questions, and the answers given so far. Without `has_intro`, it begins at the present step.
std::string task_text(const lab::Attempt& attempt, bool has_intro = true);
// Prints that under its heading.
void print_task(const LabCall& call, const lab::Attempt& attempt);
// A text of a lab with `ssh` for `kubeloop ssh`, if the learner is in the lab's shell or about to be offered it.
std::string for_learners_shell(const LabCall& call, const std::string& text);
// Prints how to use the attempt's cluster, and then `next`. With --shell, or if the learner accepts the offer,
// opens a shell that uses it: on a simulated machine for an exam, or for a lab that works on nodes.
awaitable<Result<int>> enter(LabCall& call, const lab::Attempt& attempt, std::string next);
// For a learner whose shell uses a cluster that has ended.
void print_way_back(LabCall& call);
// With its texts broken for the width of the terminal, if stdout is one.
lab::Outcome fitted_to_screen(lab::Outcome outcome);
// Stores the signed result of an exam for `exam review`. That of a repeated hand-in replaces the earlier one.
Result<void> keep_review(const lab::Outcome& exam);
// Stops the tasks of the exam whose review was just stored, and keeps them for `exam task --reopen`. If there is no
// room for all, those that come first stay. A problem is only a warning.
awaitable<void> keep_tasks(LabCall& call, std::vector<lab::Attempt> tasks);
// Adds the learner, the release and the times, which are seconds since 1970.
void sign_outcome(const LabCall& call, lab::Outcome& outcome, std::int64_t started, std::int64_t finished);
const ReportFormats& lab_report_formats();
// Checks the files of --report. On failure, prints the error and returns the exit code.
std::expected<Reports, int> open_outcome_reports(const LabCommand& command);
// Writes them.
Result<void> write_outcome_reports(LabCall& call, const lab::Outcome& outcome);
// Writes the reports of a signed result, prints and stores that of an exam, and keeps any result if it is the best so
// far. Unless `is_recorded`, the history and the best results stay as they are.
Result<void> hand_in(LabCall& call, const lab::Outcome& outcome, bool is_recorded = true);

}  // namespace kubeloop::cli
