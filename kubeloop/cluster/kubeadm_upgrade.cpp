// Installs the packages of a release on the nodes, and runs `kubeadm upgrade` there, the control plane first.
#include "kubeloop/cluster/kubeadm_upgrade.hpp"

#include <fmt/format.h>

#include "clusters/launcher/credentials.hpp"
#include "kubelet-sim/runtime/control_plane.hpp"
#include "lab-runner/daemon_lab.hpp"
#include "libs/api/codec/json_member.hpp"
#include "scenario-runner/language/text_check.hpp"

namespace kubeloop::cli {
namespace {

constexpr Duration kNodeUpgradeLimit = 10min;  // kubeadm waits two minutes for each of four components
constexpr std::size_t kQuotedUpgradeOutput = 400;

// A node that has been reset gets only the packages.
std::string node_upgrade_script(KubernetesRelease release, bool is_first) {
  return fmt::format(R"(set -e
sed -i 's#:/v1[.][0-9]*/#:/v{0}/#' /etc/apt/sources.list.d/kubernetes.list
apt-get update
apt-get install -y --allow-downgrades --allow-change-held-packages kubeadm={0}.0-1.1 kubelet={0}.0-1.1 kubectl={0}.0-1.1
apt-mark hold kubeadm kubelet kubectl
if [ -f /etc/kubernetes/kubelet.conf ]; then kubeadm upgrade {1}; systemctl restart kubelet; fi)",
                     release.text(), is_first ? "apply --yes " + release.version() : "node");
}

// In the order in which they are upgraded.
awaitable<Result<std::vector<std::string>>> kubeadm_node_names(const simulator::ClusterStart& change, int port) {
  const http::Request request("GET", "nodes");
  const auto text = co_await simulator::ask_kubelets(change.env, change.context, change.directory, port, request);
  if (!text) co_return failure(text.error());
  const auto list = nlohmann::json::parse(*text, nullptr, false);
  std::vector<std::string> names = {kubelet_sim::kubeadm::kControlPlaneName};
  for (const auto& node : api::member_of(list, "nodes")) {
    const std::string& name = api::text_at(node, "name");
    if (name != names.front() && api::member_of(node, "adopted") != true) names.push_back(name);
  }
  co_return names;
}

}  // namespace

awaitable<Result<simulator::ClusterRecord>> change_release_with_kubeadm(const simulator::ClusterStart& change,
                                                                        simulator::ClusterRecord record) {
  const KubernetesRelease release = change.options.release.value_or(KubernetesRelease());
  if (auto fits = simulator::check_kubeadm_release(record, release); !fits) co_return failure(fits.error());
  const auto nodes = co_await kubeadm_node_names(change, record.daemons["kubelet-sim"].port);
  if (!nodes) co_return failure(nodes.error());
  const lab::Host host{change.env, change.context, change.options.bin_dir};
  for (const auto& node : *nodes) {
    change.progress(fmt::format("Running `kubeadm upgrade` for {} on {}", release.version(), node));
    const std::string script = node_upgrade_script(release, node == nodes->front());
    const lab::CommandCall call{{"bash", "-c", script}, "", kNodeUpgradeLimit};
    const auto end = co_await lab::run_on_daemon_node(host, change.directory, node, call);
    if (end && end->exit_code == 0) continue;
    const std::string problem = end ? simulator::end_of_text(end->err, kQuotedUpgradeOutput) : end.error().message();
    co_return failure(
        500, "InternalError",
        fmt::format("{0}: {1}\nContinue manually in `kubeloop ssh --name {2} {0}`.", node, problem, record.name));
  }
  if (auto read = change.directory.read()) record = std::move(*read);
  if (auto written = change.directory.write(record); !written) co_return failure(written.error());
  co_return co_await simulator::start_cluster(change.env, change.context, change.directory, change.options,
                                              change.progress);
}

}  // namespace kubeloop::cli
