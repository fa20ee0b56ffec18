// Installs the packages of a release on the nodes, and runs `kubeadm upgrade` there, the control plane first.
#include "features/toolbox/commands/kubeadm_upgrade.hpp"

#include <fmt/format.h>

#include "clusters/launcher/cluster_health.hpp"
#include "clusters/launcher/credentials.hpp"
#include "kubelet-sim/runtime/control_plane.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/cancellable.hpp"
#include "libs/base/task_group.hpp"
#include "scenario-runner/checks/daemon_nodes.hpp"
#include "scenario-runner/language/text_check.hpp"

namespace kubeloop::cli {
namespace {

constexpr Duration kNodeUpgradeLimit = 10min;  // kubeadm waits two minutes for each of four components
constexpr std::size_t kQuotedUpgradeOutput = 400;

// It names the release until the last node has saved its change. The API server has the release long before.
std::string upgrade_mark(const simulator::ClusterRecord& record) {
  return record.data_dir + "/upgrading";
}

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

awaitable<void> watch_for_full_disk(const simulator::ClusterStart& change, Result<void>& saved,
                                    std::shared_ptr<CancelGate> upgrade) {
  while (saved || !simulator::is_disk_full(saved.error().message())) {
    co_await sleep_for(change.env, 2s);
    saved = co_await save_daemon_nodes(change.env, change.context, change.directory);
  }
  upgrade->cancel();
}

// On a full disk, kubeadm would wait for minutes, and then blame a component.
awaitable<Result<simulator::CommandEnd>> run_unless_disk_fills(const simulator::ClusterStart& change, std::string node,
                                                               const simulator::CommandCall& call) {
  const auto gate = std::make_shared<CancelGate>();
  Result<void> saved;
  TaskGroup watcher(change.env);
  watcher.spawn("disk", watch_for_full_disk(change, saved, gate));
  Result<simulator::CommandEnd> end;
  std::exception_ptr cancellation;
  try {
    auto running = run_on_daemon_node(change.env, change.context, change.directory, node, call);
    end = co_await run_cancellable(change.env.executor, std::move(running), gate);
  } catch (...) {
    cancellation = std::current_exception();
  }
  co_await asio::this_coro::throw_if_cancelled(false);
  co_await watcher.stop_and_join();
  co_await asio::this_coro::throw_if_cancelled(true);
  if (!saved && simulator::is_disk_full(saved.error().message())) co_return failure(saved.error());
  if (cancellation) std::rethrow_exception(cancellation);
  co_return end;
}

}  // namespace

std::string describe_unfinished_upgrade(const simulator::ClusterRecord& record) {
  const auto release = parse_release(read_file(upgrade_mark(record)).value_or(""));
  if (!release) return "";
  return fmt::format(
      "the change to Kubernetes {0} has not finished; `kubeloop up --name {1} --kubernetes-version {0}` completes it",
      release->text(), record.name);
}

awaitable<Result<simulator::ClusterRecord>> change_release_with_kubeadm(const simulator::ClusterStart& change,
                                                                        simulator::ClusterRecord record) {
  const KubernetesRelease release = change.options.release.value_or(KubernetesRelease());
  if (auto fits = simulator::check_kubeadm_release(record, release); !fits) co_return failure(fits.error());
  const auto nodes = co_await kubeadm_node_names(change, record.daemons["kubelet-sim"].port);
  if (!nodes) co_return failure(nodes.error());
  auto done = write_file(upgrade_mark(record), release.text());
  if (done) done = sync_path(record.data_dir);
  if (!done) co_return failure(done.error());
  for (const auto& node : *nodes) {
    change.progress(fmt::format("Running `kubeadm upgrade` for {} on {}", release.version(), node));
    const std::string script = node_upgrade_script(release, node == nodes->front());
    const simulator::CommandCall call{{"bash", "-c", script}, "", kNodeUpgradeLimit};
    const auto end = co_await run_unless_disk_fills(change, node, call);
    if (!end)
      co_return failure(500, "InternalError",
                        node + ": " + end.error().message() + "\n" + describe_unfinished_upgrade(record));
    if (end->exit_code == 0) continue;
    co_return failure(
        500, "InternalError",
        fmt::format("{0}: {1}\nRemove the cause in `kubeloop ssh --name {2} {0}`, and repeat this command.", node,
                    simulator::end_of_text(end->err, kQuotedUpgradeOutput), record.name));
  }
  if (auto read = change.directory.read()) record = std::move(*read);
  done = change.directory.write(record);
  if (done) done = co_await save_daemon_nodes(change.env, change.context, change.directory);
  if (!done) co_return failure(done.error());
  std::remove(upgrade_mark(record).c_str());
  co_return co_await simulator::start_cluster(change.env, change.context, change.directory, change.options,
                                              change.progress);
}

}  // namespace kubeloop::cli
