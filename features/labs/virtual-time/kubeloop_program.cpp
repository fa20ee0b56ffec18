// Reads the command line in the simulated process. The work is done by a coroutine, with the code of the real commands.
#include "features/labs/virtual-time/kubeloop_program.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "features/labs/learner/predictions.hpp"
#include "features/labs/steps.hpp"
#include "features/labs/virtual-time/virtual_lab.hpp"
#include "features/toolbox/console/tools.hpp"
#include "features/toolbox/kubectl/api_session.hpp"
#include "libs/base/text.hpp"
#include "libs/os/terminal/user_terminal.hpp"
#include "scenario-runner/views/questions/answers.hpp"
#include "scenario-runner/views/questions/explain.hpp"
#include "scenario-runner/views/questions/whole_cluster.hpp"
#include "scenario-runner/views/questions/why.hpp"
#include "scenario-runner/views/questions/workload.hpp"

namespace kubeloop::lab {
namespace {

using kubelet_sim::Shell;
using kubelet_sim::Words;
using kubelet_sim::kubectl::Flags;
using kubelet_sim::kubectl::give_up;

constexpr int kWrongUsageCode = 2, kNotPassedCode = 4, kSshFailedCode = 255;
constexpr Duration kLongestWatch = 2min;

// Shared by the process and the coroutine, since the process may be killed first.
struct ProgramRun {
  VirtualLab& lab;
  Flags flags;  // its operands are those after the name of the command
  std::string folder;
  bool prints_to_terminal = false;
  std::optional<std::string> input;  // the text of the file that the command names
  std::string notes;
  int exit_code = 0;
  std::optional<Result<std::string>> output;
  kubelet_sim::WaitList ended;
};
using CommandWork = awaitable<Result<std::string>>(ProgramRun& run);

awaitable<Result<std::string>> ask_about_placement(ProgramRun& run, bool is_capacity) {
  const Flags& flags = run.flags;
  simulator::VirtualCluster& cluster = run.lab.cluster();
  simulator::AskedCluster asked{run.lab.env(), cluster.admin()};
  asked.ask_scheduler = [&cluster, is_capacity](const http::Request& request) {
    return is_capacity ? cluster.ask_capacity(request.target, request.body) : cluster.ask_scheduler(request.target);
  };
  asked.note = [&run](const std::string& line) { run.notes += line + "\n"; };
  scheduler::Question question;
  question.namespace_ = flags.value("namespace", question.namespace_);
  question.output = flags.value("output", question.output);
  question.node = flags.value("node");
  question.wants_all_filters = flags.has("all-filters");
  question.wants_changes = flags.has("would-fit");
  question.max_pods = leading_number(flags.value("max"), question.max_pods);
  if (flags.operands.empty())
    co_return co_await simulator::explain_cluster(asked, flags.value("namespace"), question.output);
  if (is_capacity) {
    Result<std::string> manifests = run.input.value_or("");
    if (!run.input) manifests = co_await simulator::read_workload(asked.hub, flags.operands[0], question.namespace_);
    if (!manifests) co_return manifests;
    co_return co_await simulator::explain_capacity(asked, question, *manifests, flags.operands[0]);
  }
  question.pod = flags.operands[0];
  co_return co_await simulator::explain_object(asked, question);
}

awaitable<Result<std::string>> work_explain(ProgramRun& run) {
  return ask_about_placement(run, false);
}

awaitable<Result<std::string>> work_capacity(ProgramRun& run) {
  return ask_about_placement(run, true);
}

awaitable<Result<std::string>> work_why(ProgramRun& run) {
  const Flags& flags = run.flags;
  simulator::AccessQuestion question{flags.operands[0], flags.operands[1], flags.operands[2],
                                     flags.value("subresource"), flags.all("group")};
  for (const auto& group : flags.all("as-group")) question.groups.push_back(group);
  if (flags.has("namespace")) question.namespace_ = flags.value("namespace");
  question.is_cluster_wide = flags.has("all-namespaces");
  question.output = flags.value("output", question.output);
  const auto asked = co_await simulator::with_account_of_workload(run.lab.cluster().admin(), question);
  if (!asked) co_return failure(asked.error());
  const auto answer = co_await simulator::explain_permission(run.lab.cluster().admin(), *asked);
  if (!answer) co_return failure(answer.error());
  run.exit_code = answer->exit_code;
  co_return answer->text;
}

awaitable<Result<std::string>> work_up(ProgramRun& run) {
  const auto started = co_await run.lab.start_components(run.flags.all("apiserver-flag"), run.folder);
  if (!started) co_return failure(started.error());
  co_return fmt::format("The cluster {} is up.\n", run.lab.name());
}

awaitable<Result<std::string>> work_stop(ProgramRun& run) {
  co_await run.lab.stop_components();
  co_return fmt::format("The cluster {} is stopped; `kubeloop up` starts it again.\n", run.lab.name());
}

awaitable<Result<std::string>> work_answer(ProgramRun& run) {
  const Words& words = run.flags.operands;
  co_return give_answer(run.lab.lab(), run.lab.own_progress(), parse_number<int>(words[0]).value_or(0), words[1],
                        run.lab.is_in_exam());
}

awaitable<Result<std::string>> work_play(ProgramRun& run) {
  const auto story = show_play(run.lab.lab(), run.lab.own_progress(), run.lab.work_folder(), PlayDiagram::kNone);
  if (!story) co_return failure(story.error());
  for (const auto& [path, text] : story->files) run.lab.machine().write_file(path, {text});
  co_return story->message;
}

awaitable<Result<std::string>> work_reach(ProgramRun& run) {
  const Words& words = run.flags.operands;
  http::Transport& hub = run.lab.cluster().admin();
  const auto pod = co_await simulator::find_client_pod(hub, words[0], run.flags.value("namespace", "default"));
  if (!pod) co_return failure(pod.error());
  if (!pod->note.empty()) run.notes += "note: " + pod->note + "\n";
  const auto answer = co_await simulator::ask_kubelet_for_reach(hub, pod->namespace_, pod->name, words[1]);
  if (!answer) co_return failure(answer.error());
  run.exit_code = answer->value("reached", false) ? 0 : kNotPassedCode;
  co_return simulator::reach_text(*answer);
}

awaitable<Result<std::string>> go_to_next_step(VirtualLab& lab, bool is_passed) {
  if (!has_next_step(lab.lab(), lab.own_progress().steps))
    co_return failure(400, "BadRequest", "this lab has no next step to skip to");
  const std::size_t step = lab.own_progress().steps.present();
  while (lab.is_entering_step) co_await sleep_for(lab.env(), 100ms);
  if (lab.own_progress().steps.present() == step) {
    lab.is_entering_step = true;
    const auto begun = co_await begin_next_step(lab, is_passed);
    lab.is_entering_step = false;
    if (!begun) co_return failure(begun.error());
  }
  co_return step_text(lab.lab(), lab.own_progress().steps);
}

awaitable<Result<std::string>> work_check(ProgramRun& run) {
  const Lab& lab = run.lab.lab();
  const StepProgress steps = run.lab.own_progress().steps;
  while (run.lab.is_entering_step) co_await sleep_for(run.lab.env(), 100ms);
  if (run.lab.own_progress().steps.present() != steps.present()) co_return step_text(lab, run.lab.own_progress().steps);
  const Instant deadline = run.lab.env().clock.now() + (run.flags.has("watch") ? kLongestWatch : 0s);
  const GoesOn goes_on = [&](const TaskResult& result, Instant) {
    return find_open_check(lab, steps, result) && run.lab.env().clock.now() < deadline;
  };
  const auto result = co_await grade(run.lab, goes_on);
  if (!result) co_return failure(result.error());
  const bool is_same_step = run.lab.own_progress().steps.present() == steps.present();
  if (find_open_check(lab, steps, *result) || !has_next_step(lab, steps) || !is_same_step) {
    run.exit_code = result->is_solved() ? 0 : kNotPassedCode;
    co_return to_text(*result, false);
  }
  const auto next = co_await go_to_next_step(run.lab, true);
  if (!next) co_return next;
  co_return to_text(*result, false) + *next;
}

awaitable<Result<std::string>> work_skip(ProgramRun& run) {
  return go_to_next_step(run.lab, false);
}

awaitable<Result<std::string>> work_hint(ProgramRun& run) {
  const auto& hints = run.lab.lab().hints;
  int& taken = run.lab.own_progress().hints;
  taken = std::min(taken + 1, static_cast<int>(hints.size()));
  co_return hints.empty() ? "This lab has no hints.\n" : hints_text(hints, taken);
}

awaitable<Result<std::string>> work_solution(ProgramRun& run) {
  run.lab.own_progress().saw_solution = true;
  co_return run.prints_to_terminal ? run.lab.solution_text() : paragraph(run.lab.lab().solution);
}

struct ProgramCommand {
  std::string_view name, operands, summary, flags;
  CommandWork* work;  // null: ssh
  bool is_off_in_exam = false;
};
constexpr ProgramCommand kProgramCommands[] = {
    {"ssh", "NODE", "open a shell on a node, or run the command after --", "", nullptr},
    {"explain", "[OBJECT]", "say what is wrong, or why an object is as it is",
     "namespace,n= output,o= node= all-filters would-fit", work_explain, true},
    {"capacity", "FILE", "count how many more such pods would fit", "namespace,n= output,o= max=", work_capacity, true},
    {"why", "USER VERB TARGET", "say which RBAC rule allows a request",
     "namespace,n= output,o= all-namespaces,A group= as-group= subresource=", work_why, true},
    {"reach", "POD TARGET", "say whether a pod can reach HOST:PORT, and why", "namespace,n=", work_reach, true},
    {"up", "", "start the components of the cluster that do not run", "apiserver-flag=", work_up},
    {"stop", "", "stop all components of the cluster", "", work_stop},
    {"lab answer", "N CHOICE", "answer a question of the task", "", work_answer},
    {"lab play", "", "run a prediction lab, and grade your answers", "", work_play, true},
    {"lab check", "", "grade your work, and continue with the next step", "watch", work_check, true},
    {"lab skip", "", "skip this step", "", work_skip, true},
    {"lab hint", "", "show the next hint (costs points)", "", work_hint, true},
    {"lab solution", "", "show the solution", "", work_solution, true},
};

std::string program_help(const VirtualLab& lab) {
  std::vector<std::vector<std::string>> rows;
  for (const auto& command : kProgramCommands) {
    if (command.is_off_in_exam && lab.is_in_exam()) continue;
    rows.push_back({fmt::format("  kubeloop {} {}", command.name, command.operands), std::string(command.summary)});
  }
  return "These commands of kubeloop work here:\n" + aligned_rows(rows);
}

const ProgramCommand& command_of_line(const Words& line) {
  std::vector<std::string_view> names;
  for (const auto& command : kProgramCommands) {
    const auto words = split(command.name, ' ');
    if (line.size() > words.size() && std::equal(words.begin(), words.end(), line.begin() + 1)) return command;
    names.push_back(command.name);
  }
  give_up(fmt::format("in virtual time, kubeloop has only these commands: {}", fmt::join(names, ", ")));
}

Flags flags_of_command(const VirtualLab& lab, const ProgramCommand& command, const Words& line) {
  Flags flags(Words(line.begin() + std::ssize(split(command.name, ' ')), line.end()),
              concatenated({"name=", before_any(" ", command.flags), command.flags}));
  const std::size_t wanted = command.operands.empty() ? 0 : split(command.operands, ' ').size();
  const std::size_t required = wanted - (command.operands.ends_with(']') ? 1 : 0);
  if (flags.operands.size() < required || (command.work && flags.operands.size() > wanted))
    give_up(fmt::format("usage: kubeloop {} {}", command.name, command.operands));
  if (flags.value("name", lab.name()) != lab.name())
    give_up(fmt::format("there is no cluster \"{}\"; the lab's cluster is {}", flags.value("name"), lab.name()));
  return flags;
}

// Like ssh, it joins the words and gives them to a shell.
int run_ssh_command(VirtualLab& lab, Shell& shell, const Flags& flags) {
  const auto node = lab.find_node(flags.operands[0]);
  if (!node) return shell.fail("error: " + node.error().message(), kSshFailedCode);
  Words words(flags.operands.begin() + 1, flags.operands.end());
  words.insert(words.end(), flags.command.begin(), flags.command.end());
  const Words line = words.empty() ? Words{"bash"} : Words{"bash", "-c", fmt::format("{}", fmt::join(words, " "))};
  return kubelet_sim::run_in_container(shell, *node, kubelet_sim::command_body(line));
}

awaitable<void> do_command_work(std::shared_ptr<ProgramRun> run, CommandWork* work) {
  run->output = co_await work(*run);
  run->ended.notify();
}

int run_program_command(VirtualLab& lab, Shell& shell, const Words& line) {
  const auto own_end = std::ranges::find(line, "--");
  const bool has_help_option = std::find(line.begin(), own_end, "--help") != own_end;
  if (has_help_option || line.size() == 1 || line[1] == "help" || line[1] == "-h") {
    shell.print(program_help(lab));
    return 0;
  }
  const ProgramCommand& command = command_of_line(line);
  if (command.is_off_in_exam && lab.is_in_exam()) return shell.fail("error: this command is disabled during an exam");
  const auto run =
      std::make_shared<ProgramRun>(ProgramRun{lab, flags_of_command(lab, command, line), shell.absolute(".")});
  if (!command.work) return run_ssh_command(lab, shell, run->flags);
  run->prints_to_terminal = kubelet_sim::UserTerminal::of(shell.process().streams[1]) != nullptr;
  if (command.operands == "FILE") {
    const std::string& word = run->flags.operands[0];
    const auto refusal =
        kubelet_sim::kubectl::refusal_of([&] { run->input = kubelet_sim::kubectl::read_file(shell, word); });
    if (refusal && !simulator::names_workload(word)) return shell.fail(refusal->text, kWrongUsageCode);
  }
  lab.tasks().spawn("kubeloop", do_command_work(run, command.work));
  while (!run->output) shell.process().wait(run->ended);
  const Result<std::string>& output = *run->output;
  if (!run->notes.empty()) shell.write(2, run->notes);
  if (!output) return shell.fail("error: " + output.error().message());
  shell.print(*output);
  return run->exit_code;
}

}  // namespace

int run_kubeloop_program(VirtualLab& lab, Shell& shell, const Words& line) {
  int code = 0;
  const auto refusal = kubelet_sim::kubectl::refusal_of([&] { code = run_program_command(lab, shell, line); });
  return refusal ? shell.fail(refusal->text, kWrongUsageCode) : code;
}

}  // namespace kubeloop::lab
