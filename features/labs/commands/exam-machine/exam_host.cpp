// Points a LearnerMachine at a task, and keeps its files.
#include "features/labs/commands/exam-machine/exam_host.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "libs/base/text.hpp"
#include "libs/base/whole_files.hpp"
#include "libs/os/shell/commands.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::cli {
namespace {

namespace fs = std::filesystem;

constexpr const char* kMachineHome = "/root";
constexpr const char* kMachineKubeconfig = "/root/.kube/config";  // a link to that of the open task
// What is typed here after a forgotten `ssh`.
constexpr std::string_view kProgramsOfNodes =
    "apt apt-get apt-mark crictl docker dpkg journalctl kubeadm modprobe podman swapoff swapon sysctl systemctl";

int send_to_node(kubelet_sim::Shell& shell, const kubelet_sim::Words& line) {
  return shell.fail(fmt::format("kubeloop: this machine is no node, so {} does nothing here. `kubectl get nodes` lists "
                                "the nodes, and `ssh NODE` enters one.",
                                kubelet_sim::base_name(line[0])));
}

bool does_api_server_run(const simulator::ClusterDirectory& directory) {
  auto record = directory.read();
  return record && is_alive(record->daemons["apiserver"].process);
}

}  // namespace

ExamHost::ExamHost(const Env& env, const std::string& name, const std::string& directory, fs::path home)
    : machine_(env, directory, [](const std::string&) { return nullptr; }, name), home_(std::move(home)) {
  mirrors_.try_emplace("", kMachineHome, home_, lab::state_folder());
  for (const auto program : split(kProgramsOfNodes, ' ')) machine_.add_program(std::string(program), send_to_node);
  // A login shell, such as that of `sudo -i`, begins with the variables of the machine.
  auto variables = machine_.system()->variables.unpacked();
  variables["KUBECONFIG"] = kMachineKubeconfig;
  machine_.system()->variables = kubelet_sim::PackedVariables(variables);
  machine_.write_file("/usr/bin/ll", {"#!/bin/bash\nls -al \"$@\"\n", true});
}

Result<void> ExamHost::open_task(const lab::Attempt& attempt, http::Transport& api, TaskGroup& tasks) {
  const auto record = attempt.directory.read();
  if (!record) return failure(record.error());
  if (auto copied = copy_kubeconfig(attempt); !copied) return copied;
  machine_.serve_api(record->port, api, tasks, std::bind_front(does_api_server_run, attempt.directory));
  cluster_ = attempt.directory.name();
  work_ = attempt.work_folder();
  mirrors_.try_emplace(cluster_, work_, work_);
  root().add(kMachineKubeconfig, kubelet_sim::File::Kind::kLink, fmt::format("{}/.kube/{}", kMachineHome, cluster_));
  return {};
}

void ExamHost::point_at_task(kubelet_sim::Shell& shell, const std::string& prompt) const {
  auto& variables = shell.scope().variables;
  variables["PS1"] = kubelet_sim::ShellVariable{prompt, true};
  variables["KUBECONFIG"] = kubelet_sim::ShellVariable{kMachineKubeconfig, true};
  variables["PWD"] = kubelet_sim::ShellVariable{work_, true};
  shell.scope().folder = work_;
}

std::vector<std::string> ExamHost::synchronize(WallTime now) {
  std::vector<std::string> problems;
  for (auto& [cluster, mirror] : mirrors_) {
    auto more = mirror.synchronize(root(), now);
    std::ranges::move(more, std::back_inserter(problems));
  }
  return problems;
}

// The learner's changes stay, until the task begins anew. They never reach the kubeconfig of the real kubectl.
Result<void> ExamHost::copy_kubeconfig(const lab::Attempt& attempt) {
  const fs::path copy = home_ / ".kube" / attempt.directory.name();
  std::error_code ignored;
  fs::create_directories(copy.parent_path(), ignored);
  if (path_exists(copy) && fs::last_write_time(copy, ignored) >= fs::last_write_time(attempt.kubeconfig(), ignored))
    return {};
  const auto text = read_file(attempt.kubeconfig());
  return text ? write_file(copy, *text) : failure(text.error());
}

}  // namespace kubeloop::cli
