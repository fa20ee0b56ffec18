// Connects to the daemons of an attempt, reads its files, and runs the commands of its solutions.
#include "features/labs/daemons/daemon_lab.hpp"

#include <fmt/format.h>

#include "clusters/launcher/credentials.hpp"
#include "features/labs/daemons/handover.hpp"
#include "libs/api/kubeconfig.hpp"
#include "libs/base/cancellable.hpp"
#include "scenario-runner/checks/exec_client.hpp"
#include "scenario-runner/language/input_files.hpp"

namespace kubeloop::lab {
namespace {

bool is_own_server(const simulator::ClusterDirectory& directory, std::string server) {
  const auto record = directory.read();
  if (server.ends_with('/')) server.pop_back();
  return record &&
         (server == simulator::server_url(*record) || server == fmt::format("https://localhost:{}", record->port));
}

}  // namespace

Progress DaemonLab::progress() {
  if (auto fresh = load_progress(attempt_.directory)) attempt_.progress = std::move(*fresh);
  return attempt_.progress;
}

Result<std::shared_ptr<const simulator::ClusterView>> DaemonLab::start_objects() {
  if (std::string loss = describe_loss(attempt_); !loss.empty()) return failure(500, kStateLost, std::move(loss));
  auto start = parse_start(simulator::read_file(attempt_.directory.file("start.json")).value_or(""));
  if (!start) return failure(start.error());
  return std::make_shared<const simulator::ClusterView>(std::move(*start));
}

Result<void> DaemonLab::save_steps(StepProgress steps) {
  attempt_.progress.steps = std::move(steps);
  return attempt_.save();
}

Result<std::unique_ptr<http::Transport>> DaemonLab::connect_as_admin() {
  return simulator::connect_to_cluster(host_.env, host_.context, attempt_.directory.name());
}

Result<std::unique_ptr<http::Transport>> DaemonLab::sign_in(const std::string& kubeconfig) {
  const auto config = api::load_kubeconfig(work_folder() + "/" + kubeconfig);
  if (!config) return failure(config.error());
  // The file may have come with the lab, so its server and the keys that it names are a stranger's choice.
  if (!is_own_server(attempt_.directory, config->server))
    return failure(400, "BadRequest", "its server " + config->server + " is not the cluster of this lab");
  return api::connect_hub(host_.context, host_.env.child("sign-in"), *config);
}

Result<std::string> DaemonLab::read_work_file(const std::string& name) {
  return simulator::read_referenced_file(work_folder() + "/" + name);
}

awaitable<Result<simulator::CommandEnd>> DaemonLab::run_on_node(std::string node, const CommandCall& call) {
  return run_on_daemon_node(host_.env, host_.context, attempt_.directory, std::move(node), call);
}

awaitable<Result<simulator::CommandEnd>> DaemonLab::run_as_learner(std::string script, Duration within) {
  const char* path = std::getenv("PATH");
  simulator::ProgramCall call;
  call.command = {"bash", "-c", std::move(script), attempt_.directory.file("variables")};
  call.environment = {{"KUBECONFIG", attempt_.kubeconfig()},
                      {"KUBECACHEDIR", attempt_.directory.file("cache")},
                      {"PATH", host_.bin_dir + ":" + (path ? path : "")}};
  call.folder = work_folder();
  call.within = within;
  auto end = co_await simulator::run_program(env(), call);
  if (!end) co_return failure(end.error());
  if (end->is_timed_out) co_return failure(504, "Timeout", "it does not finish within " + format_duration(within));
  co_return simulator::CommandEnd{end->exit_code, std::move(end->out), std::move(end->err)};
}

awaitable<Result<void>> DaemonLab::reboot() {
  const auto record = attempt_.directory.read();
  if (!record) co_return failure(record.error());
  co_await kill_daemons(env(), *record);
  co_return co_await revive_attempt(host_, attempt_);
}

awaitable<Result<TaskResult>> grade(Host host, Attempt attempt, GoesOn goes_on) {
  DaemonLab cluster(std::move(host), attempt);
  co_return co_await grade(cluster, std::move(goes_on));
}

}  // namespace kubeloop::lab
