// Gives a LearnerMachine the programs kubeloop and ssh, points it at a task, and joins its shell with the terminal.
#include "features/labs/commands/exam-machine/exam_machine.hpp"

#include <fmt/format.h>

#include <cstdio>
#include <list>

#include "clusters/launcher/credentials.hpp"
#include "clusters/launcher/process.hpp"
#include "features/labs/commands/exam-machine/folder_mirror.hpp"
#include "features/labs/commands/exam-machine/host_commands.hpp"
#include "features/labs/commands/exam-machine/relays.hpp"
#include "features/labs/commands/lab_commands.hpp"
#include "features/labs/virtual-time/learner_machine.hpp"
#include "features/toolbox/commands/host_terminal.hpp"
#include "features/toolbox/commands/ssh.hpp"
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
constexpr const char* kMachineHome = "/root";
constexpr const char* kMachineKubeconfig = "/root/.kube/config";  // a link to that of the open task
constexpr const char* kLoginProgram = "kubeloop-login";
// What is typed here after a forgotten `ssh`.
constexpr std::string_view kProgramsOfNodes =
    "apt apt-get apt-mark crictl docker dpkg journalctl kubeadm modprobe podman swapoff swapon sysctl systemctl";

int send_to_node(Shell& shell, const Words& line) {
  return shell.fail(fmt::format("kubeloop: this machine is no node, so {} does nothing here. `kubectl get nodes` lists "
                                "the nodes, and `ssh NODE` enters one.",
                                kubelet_sim::base_name(line[0])));
}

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

bool does_api_server_run(const simulator::ClusterDirectory& directory) {
  auto record = directory.read();
  return record && is_alive(record->daemons["apiserver"].process);
}

std::string home_of_first_prompt(const simulator::ClusterDirectory& first) {
  if (lab::is_reopened_task(first.name())) return first.file(kReopenedHome);
  return first.name().starts_with(lab::kExamPrefix) ? home_of_exam_machine() : first.file("home");
}

// Shared by the process and the coroutine, since the process may be killed first.
struct HostRun {
  Words arguments;
  std::string folder;
  bool gets_terminal = false;
  std::optional<Result<simulator::ProgramEnd>> end;
  kubelet_sim::WaitList ended;
};

class ExamMachine {
 public:
  ExamMachine(lab::Host host, const simulator::ClusterDirectory& first)
      : host_(std::move(host)),
        tasks_(host_.env),
        machine_(host_.env, first.path(), [](const std::string&) { return nullptr; }),
        home_(home_of_first_prompt(first)) {
    mirrors_.try_emplace("", kMachineHome, home_, lab::state_folder());
    machine_.add_program(kLoginProgram, std::bind_front(&ExamMachine::log_in, this));
    machine_.add_program("kubeloop", std::bind_front(&ExamMachine::run_kubeloop, this));
    machine_.add_program("ssh", std::bind_front(&ExamMachine::run_ssh_program, this));
    for (const auto name : split(kProgramsOfNodes, ' ')) machine_.add_program(std::string(name), send_to_node);
    machine_.write_file("/usr/bin/ll", {"#!/bin/bash\nls -al \"$@\"\n", true});
    machine_.reach_pods_by(
        {std::bind_front(&ExamMachine::join_pod, this), [this](const std::string& pod, std::int64_t port) {
           return relay_port(host_.env, tasks_, links_.at(cluster_), pod, port);
         }});
  }

  // Makes it the task of kubectl and ssh. Does only what is needed if it is that already.
  Result<void> open_task(const std::string& cluster) {
    const auto attempt = lab::load_attempt(cluster);
    const auto record = attempt ? attempt->directory.read() : failure(attempt.error());
    if (!record) return failure(record.error());
    if (auto copied = copy_kubeconfig(*attempt); !copied) return copied;
    auto& link = links_[cluster];
    if (!link) link = std::make_shared<TaskLink>(host_, cluster);
    machine_.serve_api(record->port, *link, tasks_, std::bind_front(does_api_server_run, attempt->directory));
    work_ = attempt->work_folder();
    mirrors_.try_emplace(cluster, work_, work_);
    synchronize();
    root().add(kMachineKubeconfig, kubelet_sim::File::Kind::kLink, fmt::format("{}/.kube/{}", kMachineHome, cluster));
    setenv("KUBECONFIG", attempt->kubeconfig().c_str(), 1);
    if (std::exchange(cluster_, cluster) != cluster && login_shell_) point_at_task(*login_shell_);
    return {};
  }

  awaitable<int> serve() {
    if (is_at_terminal()) raw_.emplace();
    const bool has_terminal = raw_.has_value();
    const kubelet_sim::ChannelRequest wanted{true, true, true, has_terminal, has_terminal, has_terminal};
    session_ = kubelet_sim::UserSession::exec(machine_.system(), {kLoginProgram}, wanted);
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
    machine_.system()->kill();
    co_await tasks_.stop_and_join();
  }

 private:
  kubelet_sim::File& root() const { return *machine_.system()->files->find("/"); }

  // The learner's changes stay, until the task begins anew. They never reach the kubeconfig of the real kubectl.
  Result<void> copy_kubeconfig(const lab::Attempt& attempt) {
    const fs::path copy = home_ / ".kube" / attempt.directory.name();
    std::error_code ignored;
    fs::create_directories(copy.parent_path(), ignored);
    if (path_exists(copy) && fs::last_write_time(copy, ignored) >= fs::last_write_time(attempt.kubeconfig(), ignored))
      return {};
    const auto text = read_file(attempt.kubeconfig());
    return text ? write_file(copy, *text) : failure(text.error());
  }

  void synchronize() {
    for (auto& [cluster, mirror] : mirrors_) {
      for (const auto& problem : mirror.synchronize(root(), host_.env.clock.wall()))
        fmt::print(stderr, "warning: {}{}\n", printable_line(problem), raw_ ? "\r" : "");
    }
  }

  // Returns false when nobody reads it any more.
  bool show_output() {
    for (auto piece = session_->take_output(); !piece.empty(); piece = session_->take_output()) {
      if (!print_remote(piece.printed, false) || !print_remote(piece.errors, true)) return false;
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
    const bool is_in_exam = cluster_.starts_with(lab::kExamPrefix);
    const std::string task = is_in_exam ? "task " + cluster_.substr(cluster_.find('-') + 1) : "lab";
    auto& variables = shell.scope().variables;
    variables["PS1"] = kubelet_sim::ShellVariable{fmt::format("({}) learner$ ", task), true};
    variables["KUBECONFIG"] = kubelet_sim::ShellVariable{kMachineKubeconfig, true};
    variables["PWD"] = kubelet_sim::ShellVariable{work_, true};
    shell.scope().folder = work_;
  }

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

  int enter_node(Shell& shell, const std::string& node, Words command) {
    const bool has_terminal = UserTerminal::of(shell.input()) && UserTerminal::of(shell.process().streams[1]);
    auto console = find_console(host_.env, host_.context, {cluster_, node, std::move(command)}, has_terminal);
    const auto code =
        console ? relay_session(host_.env, tasks_, shell,
                                {std::move(console->transport), std::move(console->request), true, has_terminal})
                : failure(console.error());
    return code ? *code : shell.fail("ssh: " + code.error().message(), kSshFailed);
  }

  int run_ssh_program(Shell& shell, const Words& line) {
    const Words rest = kubelet_sim::CommandLine(shell, line).operands;
    if (rest.empty()) return shell.fail("usage: ssh NODE [COMMAND]; `kubectl get nodes` lists the nodes", kSshFailed);
    Words without_node = line;  // options may also follow it
    without_node.erase(without_node.end() - std::ssize(rest));
    const kubelet_sim::CommandLine options(shell, without_node);
    const auto at = rest[0].find('@');
    const std::string user = at == std::string::npos ? options.value('l', "root") : rest[0].substr(0, at);
    if (user != "root") shell.fail(fmt::format("ssh: you are root on a simulated node; `su - {}` changes that", user));
    if (options.has('n')) shell.process().streams[0] = std::make_shared<kubelet_sim::Stream>();
    return enter_node(shell, rest[0].substr(at + 1), options.operands);
  }

  int join_pod(Shell& shell, std::string target, bool has_input, bool has_terminal) {
    has_terminal = has_terminal && UserTerminal::of(shell.input());
    if (has_input) target += "&stdin=true";
    if (has_terminal) target = kubelet_sim::replace_all(target, "?stderr=true", "?tty=true");
    RelayedSession session{links_.at(cluster_), simulator::exec_request(target, {}), has_input, has_terminal};
    const auto code = relay_session(host_.env, tasks_, shell, std::move(session));
    if (!code) shell.process().exit(shell.fail("error: " + code.error().message()));
    return *code;
  }

  awaitable<Result<simulator::ProgramEnd>> call_host(const HostRun& run) {
    simulator::ProgramCall call;
    call.command = run.arguments;
    call.command.insert(call.command.begin(), host_.bin_dir + "/kubeloop");
    call.folder = run.folder;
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
    if (std::error_code ignored; !kubelet_sim::is_within(run->folder, work_) || !fs::is_directory(run->folder, ignored))
      run->folder = fs::is_directory(work_, ignored) ? work_ : "/";
    auto end = co_await call_host(*run);
    const Words& words = run->arguments;
    const bool switches = end && end->exit_code == 0 && words.size() > 2 && words[0] == "exam" && words[1] == "task";
    const std::string cluster = switches ? lab::kExamPrefix + std::to_string(leading_number<int>(words[2])) : cluster_;
    if (lab::is_attempt(cluster)) {
      if (auto opened = open_task(cluster); !opened && end) end->err += "kubeloop: " + opened.error().message() + "\n";
    }
    run->end = std::move(end);
    run->ended.notify();
  }

  int run_kubeloop(Shell& shell, const Words& line) {
    constexpr int kWrongUsage = 2;
    if (line.size() > 2 && line[1] == "ssh")
      return enter_node(shell, line[2], Words(line.begin() + (line.size() > 3 && line[3] == "--" ? 4 : 3), line.end()));
    auto arguments = host_arguments(line, cluster_);
    if (!arguments) return shell.fail("kubeloop: " + arguments.error().message(), kWrongUsage);
    const auto run = std::make_shared<HostRun>();
    run->arguments = std::move(*arguments);
    run->folder = shell.absolute(".");
    run->gets_terminal = UserTerminal::of(shell.input()) && UserTerminal::of(shell.process().streams[1]) &&
                         UserTerminal::of(shell.process().streams[2]) && !shell.process().ignored[SIGINT];
    tasks_.spawn("kubeloop", run_on_host(run));
    while (!run->end) shell.process().wait(run->ended);
    if (!*run->end) return shell.fail("kubeloop: " + run->end->error().message());
    const simulator::ProgramEnd& end = **run->end;
    shell.print(end.out);
    shell.write(2, end.err);
    // In a pipeline, the rest must get the output first; then the shell stays.
    if (!lab::is_attempt(cluster_) && run->gets_terminal) {
      shell.fail("The simulated machine is switched off; you are back on your own computer.");
      exit_code_ = end.exit_code;
      has_attempt_ended_ = true;
      shell.process().sleep(kMirrorPeriod * 2);
    }
    return end.exit_code;
  }

  lab::Host host_;
  TaskGroup tasks_;
  std::map<std::string, std::shared_ptr<TaskLink>> links_;  // by cluster
  std::string cluster_, work_;                              // of the open task
  Shell* login_shell_ = nullptr;
  bool has_logged_in_ = false, has_attempt_ended_ = false;
  int exit_code_ = 0;
  lab::LearnerMachine machine_;
  fs::path home_;
  std::map<std::string, FolderMirror> mirrors_;  // by cluster; "": the home directory
  std::optional<RawTerminal> raw_;
  std::unique_ptr<kubelet_sim::UserSession> session_;
};

}  // namespace

std::string home_of_exam_machine() {
  return lab::state_folder() + "/exam.home";
}

awaitable<Result<int>> run_exam_machine(lab::Host host, std::string cluster) {
  const auto directory = simulator::ClusterDirectory::of(cluster);
  if (!directory) co_return failure(directory.error());
  setenv(kLabShellVariable, std::string(kOnExamMachine).c_str(), 1);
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
