// Makes the learner's machine from the parts of a node, without its services, and runs programs on either.
#include "features/labs/virtual-time/learner_machine.hpp"

#include <fmt/format.h>

#include "features/toolbox/console/tools.hpp"
#include "features/toolbox/kubeadm/node_programs.hpp"
#include "kubelet-sim/programs/program_table.hpp"
#include "kubelet-sim/traffic/api_gateway.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"

namespace kubeloop::lab {
namespace {

using kubelet_sim::File;

// Beyond those of Debian. Null: as in containers.
constexpr std::pair<kubelet_sim::NodeProgram*, std::string_view> kLearnerTools[] = {
    {kubelet_sim::run_node_kubectl, "kubectl"},
    {kubelet_sim::run_k, "k"},
    {kubelet_sim::run_helm, "helm"},
    {kubelet_sim::run_yq, "yq"},
    {kubelet_sim::run_editor, "vi vim nano editor"},
    {kubelet_sim::run_pager, "less more"},
    {kubelet_sim::run_strings, "strings"},
    {kubelet_sim::kubeadm::run_openssl, "openssl"},
    {kubelet_sim::run_help, "help"},
    {kubelet_sim::run_man, "man"},
    {kubelet_sim::run_scripted_tool, "arch column reset tree"},
    {kubelet_sim::run_su, "su"},
    {kubelet_sim::run_sudo, "sudo"},
    {nullptr, "envsubst jq hexdump xxd curl wget nc watch ps pgrep pkill"},
};

// A process that somebody waits for. It does not outlive the wait, but what it has left in the background does.
struct AttendedProcess {
  std::shared_ptr<kubelet_sim::Container> system;
  kubelet_sim::ProcessPointer process;

  ~AttendedProcess() {
    if (!process) return;
    process->session->is_attended = false;
    if (!process->exit_code()) system->signal(*process->session, SIGKILL);
  }
};

void take_all(kubelet_sim::Stream& stream, std::string& text) {
  while (const auto piece = stream.take()) {
    if (piece->empty()) return;
    text += *piece;
  }
}

}  // namespace

LearnerMachine::LearnerMachine(const Env& env, const std::string& directory, FindNode find_node, std::string hostname)
    : env_(env),
      profile_{.name = std::move(hostname), .address = "192.168.0.2"},
      runtime_(env.clock, kubelet_sim::kAllPrograms, env.rng.fork("learner"), kubelet_sim::Timings()),
      root_(runtime_.machine(profile_.name)),
      machine_(std::make_shared<kubelet_sim::Machine>(profile_, runtime_, [] {})) {
  machine_->find_machine = std::move(find_node);
  for (const auto& [run, names] : kLearnerTools) {
    for (const auto name : split(names, ' ')) {
      const auto file = root_->add(concatenated({"/usr/bin/", name}), File::Kind::kProgram);
      if (run) file->run = std::bind_front(run, std::ref(*machine_));
    }
  }
  kubelet_sim::Container& own = *system();
  own.folder = directory + "/work";
  root_->add(own.folder, File::Kind::kFolder);
  auto variables = own.variables.unpacked();
  variables["KUBECONFIG"] = directory + "/kubeconfig";
  own.variables = kubelet_sim::PackedVariables(variables);
}

void LearnerMachine::serve_api(int port, http::Transport& hub, TaskGroup& tasks, std::function<bool()> is_api_up) {
  kubelet_sim::Container& own = *system();
  std::erase_if(own.network->listeners, [port](const kubelet_sim::Listener& one) { return one.port == port; });
  own.network->listen(
      {.port = port,
       .is_loopback_only = true,
       .accept = kubelet_sim::serve_http(*own.main(), kubelet_sim::traffic::api_gateway(env_, hub, tasks)),
       .is_open = std::move(is_api_up)});
}

void LearnerMachine::add_program(const std::string& name, std::function<kubelet_sim::Command> run) {
  root_->add("/usr/bin/" + name, File::Kind::kProgram)->run = std::move(run);
}

void LearnerMachine::write_file(const std::string& path, const WorkFile& file) {
  if (path.ends_with('/')) {
    root_->add(path, File::Kind::kFolder);
  } else {
    root_->add(path, File::Kind::kRegular, file.bytes)->mode = file.is_executable ? 0700 : 0600;
  }
}

Result<std::string> LearnerMachine::read_file(const std::string& path) const {
  const auto file = system()->files->find(path);
  if (!file) return failure(404, "NotFound", path + ": there is no such file");
  if (file->kind != File::Kind::kRegular) return failure(400, "BadRequest", path + ": it is not a regular file");
  if (file->size() > kMaxUserFileBytes) return failure(413, "RequestEntityTooLarge", path + ": it is too large");
  return decode_user_text(file->text(), path);
}

bool LearnerMachine::append_to_file(const std::string& path, std::string_view text) {
  const WallTime now = env_.clock.wall();
  const auto file = system()->files->create(path, File::Kind::kRegular, system()->credentials, now);
  return file && (*file)->append(text, now);
}

awaitable<Result<simulator::CommandEnd>> run_simulated(const Env& env, std::shared_ptr<kubelet_sim::Container> system,
                                                       const CommandCall& call) {
  const AttendedProcess attended{system, system->spawn(kubelet_sim::command_body(call.command))};
  if (!attended.process) co_return failure(400, "BadRequest", "it cannot be started: there are too many processes");
  kubelet_sim::Process& process = *attended.process;
  const kubelet_sim::Pipe output, errors;
  kubelet_sim::Pipe input;
  if (!call.input.empty()) input.writer->put(call.input, env.clock.wall());
  input.writer.reset();
  process.streams = {input.reader, output.writer, errors.writer};
  process.session->is_attended = system->was_entered = true;
  const auto waiter = std::make_shared<kubelet_sim::SignalWaiter>();
  const Instant deadline = env.clock.now() + call.within;
  simulator::CommandEnd end;
  for (;;) {
    take_all(*output.reader, end.out);
    take_all(*errors.reader, end.err);
    if (end.out.size() + end.err.size() > kMaxNodeOutput)
      co_return failure(413, "RequestEntityTooLarge", fmt::format("it prints more than {} MiB", kMaxNodeOutput >> 20));
    if (const auto code = process.exit_code()) {
      end.exit_code = *code;
      co_return end;
    }
    if (env.clock.now() >= deadline)
      co_return failure(504, "Timeout", "it does not finish within " + format_duration(call.within));
    output.reader->watch(waiter);
    errors.reader->watch(waiter);
    process.ended.add(waiter);
    co_await waiter->signal.wait_until(env, deadline);
  }
}

}  // namespace kubeloop::lab
