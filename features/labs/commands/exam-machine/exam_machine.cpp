// Gives the first prompt and the hosts of the tasks the programs kubeloop and ssh, and joins them with the terminal.
#include "features/labs/commands/exam-machine/exam_machine.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cstdio>
#include <list>

#include "clusters/launcher/credentials.hpp"
#include "clusters/launcher/process.hpp"
#include "features/labs/commands/exam-machine/exam_host.hpp"
#include "features/labs/commands/exam-machine/host_commands.hpp"
#include "features/labs/commands/exam-machine/relays.hpp"
#include "features/labs/commands/lab_commands.hpp"
#include "features/toolbox/commands/console_use.hpp"
#include "features/toolbox/commands/host_terminal.hpp"
#include "features/toolbox/commands/ssh.hpp"
#include "features/toolbox/console/tools.hpp"
#include "kubelet-sim/kubelet/requests/session.hpp"
#include "kubeloop/results/standard_streams.hpp"
#include "libs/base/printable.hpp"
#include "libs/base/text.hpp"
#include "libs/base/whole_files.hpp"
#include "libs/os/shell/commands.hpp"
#include "libs/os/shell/text_format.hpp"
#include "scenario-runner/checks/exec_client.hpp"

namespace kubeloop::cli {
namespace {

namespace fs = std::filesystem;
using kubelet_sim::Shell;
using kubelet_sim::UserTerminal;
using kubelet_sim::Words;

constexpr Duration kMirrorPeriod = 250ms, kLongestHostCommand = 30min;
constexpr std::size_t kFarewellColumns = 75;
constexpr const char* kLoginProgram = "kubeloop-login";
constexpr std::string_view kTaskHostPrefix = "task-";

// Connects anew after a failure, since a task may be to replace the certificates.
class TaskLink final : public http::Transport {
 public:
  TaskLink(lab::Host host, std::string cluster) : host_(std::move(host)), cluster_(std::move(cluster)) {}

  awaitable<Result<http::Response>> send(http::Request request) override {
    if (is_stale_) {
      auto fresh = simulator::connect_to_cluster(host_.env, host_.context, cluster_);
      if (!fresh) co_return failure(fresh.error());
      links_.push_back(std::move(*fresh));
      is_stale_ = false;
    }
    auto response = co_await links_.back()->send(std::move(request));
    is_stale_ |= !response;
    co_return response;
  }

 private:
  lab::Host host_;
  std::string cluster_;
  std::list<std::unique_ptr<http::Transport>> links_;  // the earlier ones may still have streams
  bool is_stale_ = true;
};

std::string home_of_first_prompt(const simulator::ClusterDirectory& first) {
  if (lab::is_reopened_task(first.name())) return first.file(kReopenedHome);
  return first.name().starts_with(lab::kExamPrefix) ? home_of_exam_machine() : first.file("home");
}

// Shared by the process and the coroutine, since the process may be killed first.
struct HostRun {
  Words arguments;  // of kubeloop; none: only the files are mirrored
  bool gets_terminal = false;
  bool logs_in = false;                      // the host of the open task is needed afterwards
  std::string cluster, work_folder, folder;  // of the shell in which it is typed
  bool has_worked = false;
  std::optional<Result<simulator::ProgramEnd>> end;
  kubelet_sim::WaitList ended;
};

class ExamMachine {
 public:
  ExamMachine(lab::Host host, const simulator::ClusterDirectory& first)
      : host_(std::move(host)),
        tasks_(host_.env),
        base_(host_.env, "learner", first.path(), home_of_first_prompt(first)) {
    base_.machine().add_program(kLoginProgram, std::bind_front(&ExamMachine::log_in, this));
    add_programs(base_);
  }

  // Makes it the task of kubectl and ssh at the first prompt. Does only what is needed if it is that already.
  Result<void> open_task(const std::string& cluster) {
    const auto attempt = lab::load_attempt(cluster);
    if (!attempt) return failure(attempt.error());
    auto& link = links_[cluster];
    if (!link) link = std::make_shared<TaskLink>(host_, cluster);
    const bool is_other = base_.cluster() != cluster;
    if (auto opened = base_.open_task(*attempt, *link, tasks_); !opened) return opened;
    synchronize();
    if (is_other && login_shell_) point_at_task(*login_shell_);
    return {};
  }

  awaitable<int> serve() {
    if (is_at_terminal()) raw_.emplace();
    const bool has_terminal = raw_.has_value();
    const kubelet_sim::ChannelRequest wanted{true, true, true, has_terminal, has_terminal, has_terminal};
    session_ = kubelet_sim::UserSession::exec(base_.machine().system(), {kLoginProgram}, wanted);
    tasks_.spawn("keyboard", pass_keyboard());
    const auto waiter = std::make_shared<kubelet_sim::SignalWaiter>();
    for (Instant next_mirror{}; show_output() && !session_->final_status() && !has_attempt_ended_;) {
      if (host_.env.clock.now() >= next_mirror) {
        synchronize();
        next_mirror = host_.env.clock.now() + kMirrorPeriod;
      }
      session_->watch(waiter);
      co_await waiter->signal.wait_until(host_.env, next_mirror);
    }
    co_return exit_code_;
  }

  awaitable<void> switch_off() {
    synchronize();
    for (auto& [cluster, computer] : task_hosts_) computer.machine().system()->kill();
    base_.machine().system()->kill();
    co_await tasks_.stop_and_join();
    if (!raw_) co_return;
    raw_.reset();
    tcflush(STDIN_FILENO, TCIFLUSH);  // what was typed ahead is meant for the simulated machine
    fmt::print("{}", farewell());
  }

 private:
  // The next command runs on the learner's own computer, so nobody may overlook this.
  std::string farewell() const {
    const std::string rule(kFarewellColumns, '=');
    const std::string way_back = is_at_task() && !lab::is_reopened_task(base_.cluster())
                                     ? "exam task " + task_of_cluster(base_.cluster())
                                     : "lab task";
    const bool can_return = lab::is_attempt(base_.cluster());
    return fmt::format("\n{0}\nYou have LEFT the simulated machine. Commands now run on your own computer.\n{1}{0}\n",
                       rule, can_return ? fmt::format("To go back, run: kubeloop {} --shell\n", way_back) : "");
  }

  void add_programs(ExamHost& computer) {
    lab::LearnerMachine& machine = computer.machine();
    machine.add_program("kubeloop", std::bind_front(&ExamMachine::run_kubeloop, this, std::cref(computer)));
    machine.add_program("ssh", std::bind_front(&ExamMachine::run_ssh_program, this, std::cref(computer)));
    machine.reach_pods_by({std::bind_front(&ExamMachine::join_pod, this, std::cref(computer)),
                           [this, &computer](const std::string& pod, std::int64_t port) {
                             return relay_port(host_.env, tasks_, links_.at(computer.cluster()), pod, port);
                           }});
  }

  // The task must have been open at the first prompt.
  Result<void> switch_on_task_host(const std::string& cluster) {
    const auto attempt = lab::load_attempt(cluster);
    if (!attempt) return failure(attempt.error());
    const auto [entry, is_new] = task_hosts_.try_emplace(cluster, host_.env, host_of_task(cluster),
                                                         attempt->directory.path(), attempt->directory.file("home"));
    if (is_new) add_programs(entry->second);
    auto opened = entry->second.open_task(*attempt, *links_.at(cluster), tasks_);
    synchronize();
    return opened;
  }

  // The first prompt shares the working directories with the hosts, so it has a turn before them and one after.
  void synchronize() {
    synchronize(base_);
    for (auto& [cluster, computer] : task_hosts_) synchronize(computer);
    if (!task_hosts_.empty()) synchronize(base_);
  }

  void synchronize(ExamHost& computer) {
    for (const auto& problem : computer.synchronize(host_.env.clock.wall()))
      fmt::print(stderr, "warning: {}{}\n", printable_line(problem), raw_ ? "\r" : "");
  }

  // Returns false when nobody reads it any more.
  bool show_output() {
    for (auto piece = session_->take_output(); !piece.empty(); piece = session_->take_output()) {
      const auto print = [this](std::string_view bytes, bool is_error) {
        return raw_ ? raw_->print(bytes, is_error) : print_remote(bytes, is_error);
      };
      if (!print(piece.printed, false) || !print(piece.errors, true)) return false;
      std::fflush(stdout);
      if (raw_ && !piece.edit_request.empty()) raw_->take_message(kubelet_sim::kEditChannel, piece.edit_request);
    }
    return true;
  }

  awaitable<void> pass_keyboard() {
    for (;;) {
      while (session_->is_full() && !raw_) co_await sleep_for(host_.env, 10ms);
      std::string message(1, '\0');
      if (raw_) {
        message = co_await raw_->read_message(host_.env);
      } else {
        message += co_await read_stdin(host_.env);
      }
      if (message.size() == 1) break;
      const auto channel = static_cast<kubelet_sim::Channel>(message[0]);
      if (channel == kubelet_sim::Channel::kInput) session_->receive(message.substr(1));
      session_->receive_about_terminal(channel, message.substr(1));
    }
    session_->end_input();
  }

  void point_at_task(Shell& shell) const {
    const std::string task = is_at_task() ? "task " + task_of_cluster(base_.cluster()) : "lab";
    base_.point_at_task(shell, fmt::format("({}) learner$ ", task));
  }

  bool is_at_task() const { return base_.cluster().starts_with(lab::kExamPrefix); }

  // The first process becomes the shell, so that a change of the task can move it.
  int log_in(Shell& shell, const Words& /*line*/) {
    if (std::exchange(has_logged_in_, true)) return shell.fail("kubeloop: you are logged in");
    point_at_task(shell);
    login_shell_ = &shell;
    shell.process().on_exit = [this](int code) {
      login_shell_ = nullptr;
      exit_code_ = code;
    };
    return shell.exec_shell("bash", std::nullopt, {"bash"}, "");
  }

  int enter_node(const ExamHost& from, Shell& shell, const std::string& node, Words command) {
    const int task = node.starts_with(kTaskHostPrefix) ? leading_number<int>(node.substr(kTaskHostPrefix.size())) : 0;
    if (is_at_task() && task > 0 && node == host_of_task(cluster_of_task(task)))
      return enter_task_host(from, shell, task, command);
    const bool has_terminal = UserTerminal::of(shell.input()) && UserTerminal::of(shell.process().streams[1]);
    auto console = find_console(host_.env, host_.context, {from.cluster(), node, std::move(command)}, has_terminal);
    const auto code =
        console ? relay_session(host_.env, tasks_, shell,
                                {std::move(console->transport), std::move(console->request), true, has_terminal})
                : failure(console.error());
    if (console) note_console_use(console->cluster);
    return code ? *code : shell.fail("ssh: " + code.error().message(), kSshFailed);
  }

  int run_ssh_program(const ExamHost& from, Shell& shell, const Words& line) {
    const Words rest = kubelet_sim::CommandLine(shell, line).operands;
    if (rest.empty()) return shell.fail("usage: ssh NODE [COMMAND]; `kubectl get nodes` lists the nodes", kSshFailed);
    Words without_node = line;  // options may also follow it
    without_node.erase(without_node.end() - std::ssize(rest));
    const kubelet_sim::CommandLine options(shell, without_node);
    const auto at = rest[0].find('@');
    const std::string user = at == std::string::npos ? options.value('l', "root") : rest[0].substr(0, at);
    if (user != "root") shell.fail(fmt::format("ssh: you are root on a simulated node; `su - {}` changes that", user));
    if (options.has('n')) shell.process().streams[0] = std::make_shared<kubelet_sim::Stream>();
    return enter_node(from, shell, rest[0].substr(at + 1), options.operands);
  }

  int join_pod(const ExamHost& from, Shell& shell, std::string target, bool has_input, bool has_terminal) {
    has_terminal = has_terminal && UserTerminal::of(shell.input());
    if (has_input) target += "&stdin=true";
    if (has_terminal) target = kubelet_sim::replace_all(target, "?stderr=true", "?tty=true");
    RelayedSession session{links_.at(from.cluster()), simulator::exec_request(target, {}), has_input, has_terminal};
    const auto code = relay_session(host_.env, tasks_, shell, std::move(session));
    if (!code) shell.process().exit(shell.fail("error: " + code.error().message()));
    return *code;
  }

  awaitable<Result<simulator::ProgramEnd>> call_host(const HostRun& run) {
    simulator::ProgramCall call;
    call.command = run.arguments;
    call.command.insert(call.command.begin(), host_.bin_dir + "/kubeloop");
    std::error_code ignored;
    call.folder = fs::is_directory(run.work_folder, ignored) ? run.work_folder : "/";
    if (kubelet_sim::is_within(run.folder, run.work_folder) && fs::is_directory(run.folder, ignored))
      call.folder = run.folder;
    setenv("KUBECONFIG", simulator::ClusterDirectory::of(run.cluster)->file("kubeconfig").c_str(), 1);
    call.within = kLongestHostCommand;
    if (!run.gets_terminal) co_return co_await simulator::run_program(host_.env, call);
    show_output();
    const auto code = raw_->lend_to(call.command, call.folder);
    if (!code) co_return failure(500, "InternalError", call.command[0] + " cannot be started");
    simulator::ProgramEnd end;
    end.exit_code = *code;
    co_return end;
  }

  awaitable<void> run_on_host(std::shared_ptr<HostRun> run) {
    synchronize();
    Result<simulator::ProgramEnd> end = simulator::ProgramEnd();
    const Words& words = run->arguments;
    if (!words.empty()) end = co_await call_host(*run);
    const bool has_worked = end && (words.empty() || end->exit_code == 0);
    const bool switches = has_worked && words.size() > 2 && words[0] == "exam" && words[1] == "task";
    const std::string cluster = switches ? cluster_of_task(leading_number<int>(words[2])) : base_.cluster();
    auto opened = lab::is_attempt(cluster) ? open_task(cluster) : Result<void>();
    // A reset replaces the kubeconfig of the host on which it is typed.
    const std::string& own = run->logs_in ? cluster : run->cluster;
    if (opened && has_worked && (run->logs_in || (task_hosts_.contains(own) && lab::is_attempt(own))))
      opened = switch_on_task_host(own);
    if (!opened && end) end->err += "kubeloop: " + opened.error().message() + "\n";
    run->has_worked = has_worked && opened.has_value();
    run->end = std::move(end);
    run->ended.notify();
  }

  std::shared_ptr<HostRun> wait_for_host(const ExamHost& computer, Shell& shell, HostRun wanted) {
    auto run = std::make_shared<HostRun>(std::move(wanted));
    run->cluster = computer.cluster();
    run->work_folder = computer.work_folder();
    run->folder = shell.absolute(".");
    tasks_.spawn("kubeloop", run_on_host(run));
    while (!run->end) shell.process().wait(run->ended);
    return run;
  }

  // Opens the task as `kubeloop exam task` does, without printing it. Mirrors the files before and after.
  int enter_task_host(const ExamHost& from, Shell& shell, int number, const Words& command) {
    if (&from != &base_)
      return shell.fail("ssh: you are on " + host_of_task(from.cluster()) + "; `exit` leaves it first", kSshFailed);
    HostRun login{.logs_in = true};
    if (cluster_of_task(number) != base_.cluster()) login.arguments = {"exam", "task", std::to_string(number)};
    const auto run = wait_for_host(base_, shell, std::move(login));
    if (!*run->end) return shell.fail("ssh: " + run->end->error().message(), kSshFailed);
    if (!run->has_worked) return shell.fail(std::string(trim((*run->end)->err)), kSshFailed);
    ExamHost& target = task_hosts_.at(cluster_of_task(number));
    Words line{"bash"};
    if (!command.empty()) line = {"bash", "-c", fmt::format("{}", fmt::join(command, " "))};
    const int code =
        kubelet_sim::run_in_container(shell, target.machine().system(), [&target, line](kubelet_sim::Process& process) {
          Shell own(process, "bash");
          target.point_at_task(own, host_of_task(target.cluster()) + "$ ");
          return own.exec(line);
        });
    wait_for_host(base_, shell, HostRun());
    return code;
  }

  int run_kubeloop(const ExamHost& computer, Shell& shell, const Words& line) {
    constexpr int kWrongUsage = 2;
    if (line.size() > 2 && line[1] == "ssh") {
      const auto command = line.begin() + (line.size() > 3 && line[3] == "--" ? 4 : 3);
      return enter_node(computer, shell, line[2], Words(command, line.end()));
    }
    auto arguments = host_arguments(line, computer.cluster());
    if (!arguments) return shell.fail("kubeloop: " + arguments.error().message(), kWrongUsage);
    const bool gets_terminal = UserTerminal::of(shell.input()) && UserTerminal::of(shell.process().streams[1]) &&
                               UserTerminal::of(shell.process().streams[2]) && !shell.process().ignored[SIGINT];
    const auto run = wait_for_host(computer, shell, {std::move(*arguments), gets_terminal});
    if (!*run->end) return shell.fail("kubeloop: " + run->end->error().message());
    const simulator::ProgramEnd& end = **run->end;
    shell.print(end.out);
    shell.write(2, end.err);
    // In a pipeline, the rest must get the output first; then the shell stays.
    if (!lab::is_attempt(base_.cluster()) && run->gets_terminal) {
      exit_code_ = end.exit_code;
      has_attempt_ended_ = true;
      shell.process().sleep(kMirrorPeriod * 2);
    }
    return end.exit_code;
  }

  lab::Host host_;
  TaskGroup tasks_;
  std::map<std::string, std::shared_ptr<TaskLink>> links_;  // by cluster
  Shell* login_shell_ = nullptr;
  bool has_logged_in_ = false, has_attempt_ended_ = false;
  int exit_code_ = 0;
  ExamHost base_;                               // of the first prompt
  std::map<std::string, ExamHost> task_hosts_;  // by cluster; those that ssh has entered
  std::optional<RawTerminal> raw_;
  std::unique_ptr<kubelet_sim::UserSession> session_;
};

}  // namespace

std::string host_of_task(const std::string& cluster) {
  return std::string(kTaskHostPrefix) + task_of_cluster(cluster);
}

std::string home_of_exam_machine() {
  return lab::state_folder() + "/exam.home";
}

awaitable<Result<int>> run_exam_machine(lab::Host host, std::string cluster) {
  const auto directory = simulator::ClusterDirectory::of(cluster);
  if (!directory) co_return failure(directory.error());
  setenv(kLabShellVariable, std::string(kOnExamMachine).c_str(), 1);
  // What kubeloop pages for this machine goes to a less that runs no commands and saves no files.
  if (const char* pager = std::getenv("PAGER"); pager != nullptr && *pager != '\0') unsetenv("PAGER");
  setenv("LESSSECURE", "1", 1);
  std::fflush(stdout);
  print_verbatim_from_now_on();
  ExamMachine machine(std::move(host), *directory);
  if (auto opened = machine.open_task(cluster); !opened) co_return failure(opened.error());
  int code = 0;
  std::exception_ptr error;
  try {
    code = co_await machine.serve();
  } catch (...) {
    error = std::current_exception();
  }
  co_await asio::this_coro::throw_if_cancelled(false);
  co_await machine.switch_off();
  if (error) std::rethrow_exception(error);
  co_return code;
}

}  // namespace kubeloop::cli
