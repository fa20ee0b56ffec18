// Checks the options for the store of a cluster, and compares them with those of one that exists.
#include "clusters/launcher/store_options.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <filesystem>

namespace kubeloop::simulator {
namespace {

// The daemons may be started again from any folder.
EtcdAccess with_absolute_paths(EtcdAccess access) {
  for (auto* path : {&access.ca_file, &access.certificate_file, &access.key_file}) {
    if (!path->empty()) *path = std::filesystem::absolute(*path).lexically_normal().string();
  }
  return access;
}

}  // namespace

bool StoreOptions::wants_etcd() const {
  return store == "etcd" || etcd_members || apiservers > 1 || !etcd.servers.empty();
}

StoreOptions with_control_plane(StoreOptions given, const ControlPlane& plane) {
  if (!plane.has_etcd) return given;
  if (!given.store) given.store = "etcd";
  if (!given.apiservers) given.apiservers = plane.apiservers;
  if (!given.etcd_members && given.etcd.servers.empty()) given.etcd_members = plane.etcd_members;
  return given;
}

Result<void> choose_store(const StoreOptions& options, ClusterRecord& record) {
  const auto refuse = [](const std::string& message) { return failure(400, "BadRequest", message); };
  const bool is_foreign = !options.etcd.servers.empty();
  if (options.wants_etcd() && options.store.value_or("etcd") != "etcd") {
    return refuse("--store " + *options.store + " has one API server and no etcd; use --store etcd");
  }
  if (is_foreign && options.etcd_members) return refuse("--etcd-members starts an etcd, --etcd-servers names one");
  if (!is_foreign && options.etcd != EtcdAccess()) {
    return refuse("--etcd-cafile, --etcd-certfile, --etcd-keyfile and --etcd-prefix require --etcd-servers");
  }
  record.plane.has_etcd = options.wants_etcd();
  record.store = record.plane.has_etcd ? "etcd" : options.store.value_or("sqlite");
  record.plane.apiservers = options.apiservers.value_or(1);
  record.plane.etcd_members = record.plane.has_etcd && !is_foreign ? options.etcd_members.value_or(1) : 0;
  record.etcd = with_absolute_paths(options.etcd);
  return {};
}

std::string store_difference(const StoreOptions& options, const ClusterRecord& record) {
  const ControlPlane& plane = record.plane;
  if (options.store.value_or(record.store) != record.store || (options.wants_etcd() && !plane.has_etcd)) {
    return "--store " + record.store;
  }
  if (options.apiservers.value_or(plane.apiservers) != plane.apiservers) {
    return fmt::format("--apiservers {}", plane.apiservers);
  }
  const bool has_members = options.etcd_members.value_or(plane.etcd_members) == plane.etcd_members;
  const bool has_access = options.etcd == EtcdAccess() || with_absolute_paths(options.etcd) == record.etcd;
  if (has_members && has_access) return "";
  if (!plane.has_etcd) return "--store " + record.store;
  if (plane.etcd_members > 0) return fmt::format("--etcd-members {}", plane.etcd_members);
  return fmt::format("--etcd-servers {}, with its own certificates and prefix", fmt::join(record.etcd.servers, ","));
}

}  // namespace kubeloop::simulator
