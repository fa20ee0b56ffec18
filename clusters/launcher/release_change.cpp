// Checks that the flags and the objects of a cluster fit another release, and stops the daemons of the old one.
#include "clusters/launcher/release_change.hpp"

#include <fmt/format.h>

#include "apiserver/storage/sqlite_state.hpp"
#include "apiserver/system/newer_fields.hpp"
#include "clusters/launcher/cluster_snapshot.hpp"
#include "clusters/launcher/node_disks.hpp"
#include "clusters/launcher/snapshot_files.hpp"
#include "kubelet-sim/runtime/release_mark.hpp"
#include "libs/api/flags/feature_gates.hpp"

namespace kubeloop::simulator {
namespace {

Result<void> with_downgrade_advice(Result<void> fits, KubernetesRelease newer) {
  if (fits || fits.error().reason() != apiserver::kWouldLoseData) return fits;
  fits.error().message() += fmt::format("; remove them first, or keep --kubernetes-version {}", newer.text());
  return fits;
}

// Nothing says which release has written the keys in somebody else's etcd.
bool may_find_newer_keys(const ClusterStart& change, const ClusterRecord& record) {
  return change.is_new && has_foreign_etcd(record) && release_of(record) < kNewestRelease;
}

// `target` is the record with the release and the flags that the cluster is going to have.
awaitable<Result<void>> check_stored_objects(const ClusterStart& change, ClusterRecord target) {
  ClusterRecord source = target;
  source.version = kNewestRelease.build();  // an older one would not see the fields in etcd's values
  const auto objects = co_await read_cluster_objects(change.env, change.directory, source);
  if (!objects) co_return failure(objects.error());
  co_return apiserver::check_objects_fit(*objects, release_of(target),
                                         daemon_flag(target, "apiserver", "feature-gates"));
}

Result<void> check_flags_fit(const ClusterRecord& target) {
  for (const auto& [daemon, flags] : target.flags) {
    const auto problem = api::feature_gates_problem(daemon_flag(target, daemon, "feature-gates"), release_of(target));
    if (problem.empty()) continue;
    return failure(409, "Conflict",
                   fmt::format("--feature-gates of the {} does not fit Kubernetes {}: {}", daemon,
                               release_of(target).text(), problem));
  }
  return {};
}

awaitable<Result<void>> stop_for_release(const ClusterStart& change, ClusterRecord record) {
  const auto saved = co_await save_disks_before_stop(change.env, change.context, change.directory, record);
  if (!saved && saved.error().code() != 404) co_return saved;
  std::erase_if(record.daemons, [](const auto& daemon) { return is_etcd_name(daemon.first); });
  co_await stop_daemons(change.env, record);
  co_return Result<void>();
}

}  // namespace

KubernetesRelease first_release(const UpOptions& options, const std::string& data_dir) {
  return std::max(options.release.value_or(KubernetesRelease()), kubelet_sim::release_of_data(data_dir));
}

bool needs_release_change(const ClusterStart& change, const ClusterRecord& record) {
  const KubernetesRelease present = release_of(record);
  return change.options.release.value_or(present) != present || may_find_newer_keys(change, record);
}

awaitable<Result<void>> change_release(const ClusterStart& change, ClusterRecord& record) {
  const KubernetesRelease from = release_of(record), to = change.options.release.value_or(from);
  ClusterRecord target = record;
  target.version = to.build();
  auto done = change_apiserver_flags(target.flags["apiserver"], change.options);
  if (!done) co_return done;
  if (to == from) {
    done = co_await check_stored_objects(change, target);
    const bool would_lose = !done && done.error().reason() == apiserver::kWouldLoseData;
    co_return would_lose ? with_downgrade_advice(done, kNewestRelease) : Result<void>();  // the server reports others
  }
  const bool runs = is_daemon_alive(record, apiserver_names(record.plane).front());
  if (record.store == "memory" && runs) {
    co_return failure(409, "Conflict",
                      fmt::format("cluster \"{}\" has --store memory, so a restart with Kubernetes {} would lose all "
                                  "objects",
                                  record.name, to.text()));
  }
  const bool may_lose = to < from && record.store != "memory";
  change.progress(
      fmt::format("{} from Kubernetes {} to {}", to < from ? "Downgrading" : "Upgrading", from.text(), to.text()));
  done = check_flags_fit(target);
  if (done && may_lose) done = co_await check_stored_objects(change, target);
  if (done) done = co_await stop_for_release(change, record);
  if (!done) co_return with_downgrade_advice(done, from);
  // A client may have written between the check and the stop.
  if (may_lose && runs) done = co_await check_stored_objects(change, target);
  if (done) done = kubelet_sim::set_release_of_data(record.data_dir, to);
  if (!done) {
    done.error().message() += fmt::format("\nThe cluster is stopped; `kubeloop up --name {}` resumes it.", record.name);
    co_return done;
  }
  record.version = target.version;
  co_return change.directory.write(record);
}

Result<void> check_kubeadm_release(const ClusterRecord& record, KubernetesRelease release) {
  const int steps = release.minor - release_of(record).minor;
  if (steps > 1 || steps < -1) {
    const KubernetesRelease next{release_of(record).minor + (steps > 0 ? 1 : -1)};
    return failure(409, "Conflict",
                   "kubeadm changes only one minor version at a time; first use --kubernetes-version " + next.text());
  }
  if (steps >= 0) return {};
  const auto state = apiserver::read_sqlite_state(store_in_use(record));
  if (!state) return failure(state.error());
  std::vector<api::ObjectPtr> objects;
  objects.reserve(state->rows.size());
  for (const auto& [key, row] : state->rows) objects.push_back(row.object);
  return with_downgrade_advice(apiserver::check_objects_fit(objects, release, ""), release_of(record));
}

}  // namespace kubeloop::simulator
