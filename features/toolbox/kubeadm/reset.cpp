// `kubeadm reset`: stops the kubelet, and removes the node's containers and what init or join have written.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "features/toolbox/console/cpu_manager.hpp"
#include "features/toolbox/kubeadm/commands.hpp"
#include "features/toolbox/kubeadm/repeated_run.hpp"
#include "features/toolbox/kubeadm/static_pods.hpp"

namespace kubeloop::kubelet_sim::kubeadm {
namespace {

void clear_folder(KubeadmRun& run, const std::string& folder) {
  for (const auto& name : run.disk.names_in(folder)) run.disk.remove(folder + "/" + name);
}

void remove_etcd_data(KubeadmRun& run) {
  std::string folder = "/var/lib/etcd";
  if (const auto manifest = run.disk.find(manifest_path("etcd"))) {
    kubectl::refusal_of([&] {  // with a broken manifest, the usual folder counts
      for (const Json& pod : kubectl::read_yaml(run.shell, *manifest, "etcd.yaml")) {
        for (const Json& volume : json_at(pod, "spec.volumes")) {
          const std::string path = absolute_path("/", text_at(volume, "hostPath.path"));
          if (text_at(volume, "name") == "etcd-data" && path != "/") folder = path;
        }
      }
    });
  }
  if (run.disk.names_in(folder).empty()) return;
  run.say("[reset] Deleted contents of the etcd data directory: " + folder);
  clear_folder(run, folder);
}

void clean_up_node(KubeadmRun& run) {
  run.say("[reset] Stopping the kubelet service");
  if (!run.machine.kubelet().unit.empty()) run_systemctl(run.machine, run.shell, {"systemctl", "stop", "kubelet"});
  for (const auto& container : containers_on(run.machine.runtime, run.machine.node.name)) {
    container.record.inside->is_removed = true;
    if (const auto first = container.record.inside->main()) first->exit_after(0s, 128 + SIGKILL);
  }
  const Words folders = {kManifestFolder, "/var/lib/kubelet/pki", run.configuration.pki_folder()};
  run.say(fmt::format("[reset] Deleting contents of directories: [{}]", fmt::join(folders, " ")));
  for (const auto& folder : folders) clear_folder(run, folder);
  Words files = {kKubeletConfigFile, "/var/lib/kubelet/kubeadm-flags.env", kKubeletKubeconfig};
  for (const auto& kind : certificate_kinds()) {
    if (kind.is_kubeconfig()) files.push_back(run.pki.path(kind));
  }
  run.say(fmt::format("[reset] Deleting files: [{}]", fmt::join(files, " ")));
  for (const auto& file : files) run.disk.remove(file);
  run.disk.remove(kCpuStateFile);
  run.disk.remove(kUnfinishedRunFile);
  run.say(
      "\nThe reset process does not clean the CNI configuration (/etc/cni/net.d) and your kubeconfig files, and it\n"
      "does not delete the Node from its cluster.");
}

}  // namespace

void reset_node(KubeadmRun& run) {
  run.allow_operands(run.runs_one_phase() ? 2 : 0);
  const auto ask = [&] {
    if (!run.flags.is_on("force") && json_at(run.document("ResetConfiguration"), "force") != true) {
      run.shell.fail(
          "[reset] WARNING: Changes made to this host by 'kubeadm init' or 'kubeadm join' will be reverted.");
      run.confirm("[reset] Are you sure you want to proceed?", "aborted reset operation");
    }
    run.say("[preflight] Running pre-flight checks");
  };
  run.run_phases({{"preflight", ask}, {"remove-etcd-member", [&] { remove_etcd_data(run); }}, {"cleanup-node", [&] {
                                                                                                 clean_up_node(run);
                                                                                               }}});
}

}  // namespace kubeloop::kubelet_sim::kubeadm
