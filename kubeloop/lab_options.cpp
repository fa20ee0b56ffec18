// The verbs of `kubeloop lab` and `kubeloop exam` with their options, as a table.
#include <unistd.h>

#include "kubeloop/lab_commands.hpp"
#include "kubeloop/options.hpp"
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
  co_return co_await verb(call, *attempt);
}

struct VerbRow {
  const char *command, *name, *options, *help;
  LabVerb* run;
};
constexpr VerbRow kLabVerbs[] = {
    {"lab", "list", "--track --domain --labs", "list the labs, with your best results", lab_list},
    {"lab", "start", "ID --seed --shell --labs", "start a lab on a cluster of its own, and print the task", lab_start},
    {"lab", "task", "[ID] --shell", "print the task again", on_attempt<lab_task, true>},
    {"lab", "hint", "[ID]", "take the next hint; it costs points", on_attempt<lab_hint>},
    {"lab", "answer", "N CHOICE [ID]", "answer a question of the task", on_attempt<lab_answer, true>},
    {"lab", "play", "[ID]", "see what really happens, after you have predicted it", on_attempt<lab_play>},
    {"lab", "check", "[ID] --watch --report", "grade your work (exit code 4 unless all is right)",
     on_attempt<lab_check>},
    {"lab", "reset", "[ID]", "bring the cluster and the work folder back to the start; hints stay taken",
     on_attempt<lab_reset, true>},
    {"lab", "solution", "[ID]", "show the solution; then this attempt sets no record", on_attempt<lab_solution>},
    {"lab", "stop", "[ID] --all", "end the lab, and remove its cluster and its work folder", lab_stop},
    {"lab", "new", "FOLDER", "make the folder of a new lab", lab_new},
    {"lab", "lint", "FOLDER --seed --static --labs", "find what is wrong with a lab, or with each in a folder",
     lab_lint},
    {"lab", "results", "FOLDER --output", "make a table of the JSON results in a folder", lab_results},
    {"exam", "start", "--track! --minutes --seed --labs", "draw tasks, and start the clock", exam_start},
    {"exam", "task", "N --shell", "open a task, on a cluster of its own", exam_task},
    {"exam", "answer", "N CHOICE", "answer question N of the open task", on_attempt<lab_answer, true>},
    {"exam", "flag", "N", "mark a task for later, or remove the mark", exam_flag},
    {"exam", "status", "", "show the tasks and the time that is left", exam_status},
    {"exam", "finish", "--report", "grade all tasks and end the exam (exit code 4 if not passed)", exam_finish},
};

std::string check_result_file(const std::string& text) {
  return text.size() > 5 && (text.starts_with("json=") || text.starts_with("html=")) ? ""
                                                                                     : "write json=FILE or html=FILE";
}

std::string check_is_number(const std::string& text) {
  return std::ranges::all_of(text, is_digit) ? "" : "first give the number of the question or task, such as 1";
}

void add_lab_option(CommandLine& verb, std::string_view name, LabCommand& to) {
  if (name == "ID") verb.add("ID", to.id, "as `kubeloop lab list` shows it").required();
  if (name == "[ID]") verb.add("ID", to.id, "which lab (default: that of $KUBECONFIG, or the only one that runs)");
  if (name == "FOLDER") verb.add("FOLDER", to.folder, "").required();
  if (name == "N") verb.add("N", to.number, "its number").checked(check_is_number).required();
  if (name == "CHOICE") verb.add("CHOICE", to.choice, "a letter, or a part of the choice's text").required();
  if (name == "--track") verb.add("--track", to.track, "only labs for this exam: cka, ckad or kcna");
  if (name == "--track!") verb.add("--track", to.track, "cka, ckad or kcna").required();
  if (name == "--domain") verb.add("--domain", to.domain, "only labs of this domain, such as troubleshooting");
  if (name == "--labs") verb.add("--labs", to.labs, "a further folder of labs").repeatable();
  if (name == "--seed") verb.add("--seed", to.seed, "the same seed draws the same names, numbers and tasks");
  if (name == "--shell") verb.add("--shell", to.opens_shell, "open a shell in the work folder, with KUBECONFIG set");
  if (name == "--watch") verb.add("--watch", to.is_watching, "grade again at each change, until all is right");
  if (name == "--all") verb.add("--all", to.is_for_all, "all labs that run");
  if (name == "--output") verb.add("-o,--output", to.output, "text or csv").one_of({"text", "csv"}).shows_default();
  if (name == "--static") {
    verb.add("--static", to.is_static, "only read the files; do not try the solution");
    verb.add("--verbose", to.is_verbose, "print what each check says when it fails");
  }
  if (name == "--minutes") {
    verb.add("--minutes", to.minutes, "the time for all tasks").in_range(1, 600).shows_default();
    verb.add("--tasks", to.tasks, "how many tasks").in_range(1, 50).shows_default();
  }
  if (name == "--report") {
    verb.add("--report", to.reports, "also write json=FILE or html=FILE").checked(check_result_file).repeatable();
    verb.add("--learner", to.learner, "your name in the result (default: $USER)");
  }
}

awaitable<int> run_verb(LabVerb* verb, LabCall call) {
  const auto code = co_await verb(call);
  co_return code ? *code : call.terminal.fail(code.error());
}

}  // namespace

void define_lab_commands(CommandLine& line, LabCommand& command) {
  auto labs = line.add_command("lab", "learn by doing: tasks on a cluster, graded at once");
  auto exam = line.add_command("exam", "take several labs against the clock");
  for (const auto& row : kLabVerbs) {
    auto verb = (std::string_view(row.command) == "lab" ? labs : exam).add_command(row.name, row.help);
    for (auto option : split(row.options, ' ')) add_lab_option(verb, option, command);
  }
}

int run_lab_command(const CommandLine& line, const LabCommand& command) {
  const auto* row = std::ranges::find_if(
      kLabVerbs, [&](const VerbRow& one) { return line.has_command(std::string(one.command) + " " + one.name); });
  const bool has_color = isatty(STDOUT_FILENO) && !std::getenv("NO_COLOR");
  return run_real([&](const Env& env, boost::asio::io_context& context) {
    return run_verb(row->run, LabCall{{env, context, program_folder()}, command, Terminal(), has_color});
  });
}

std::string default_cluster() {
  const std::string attempt = lab::attempt_in_environment();
  return lab::is_attempt(attempt) ? attempt : "kubeloop";
}

std::vector<std::string> lab_ids() {
  std::vector<std::string> ids;
  for (const auto& folder : lab::lab_folders(own_labs_folder())) ids.push_back(folder.substr(folder.rfind('/') + 1));
  return ids;
}

}  // namespace kubeloop::cli
