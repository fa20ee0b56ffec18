// Builds the command line of each daemon of a cluster: the files and ports that `up` has chosen, shortened timings,
// and the user's own flags, which take precedence.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <filesystem>

#include "clusters/launcher/cluster_up.hpp"
#include "clusters/launcher/node_disks.hpp"
#include "kubelet-sim/kubelet_sim.hpp"

namespace kubeloop::simulator {

bool has_instant_starts(const ClusterDirectory& directory) {
  const auto machines = kubelet_sim::parse_config(read_file(directory.file(kMachinesFile)).value_or(""));
  return machines && machines->is_start_instant;
}

// An installed kubeloop has its daemons in libexec/, so that they are not on the PATH. In a build they are beside it.
std::string daemon_program(const std::string& bin_dir, const std::string& name) {
  const auto installed = (std::filesystem::path(bin_dir) / "../libexec/kubeloop" / name).lexically_normal();
  std::error_code ignored;
  return std::filesystem::exists(installed, ignored) ? installed.string() : bin_dir + "/" + name;
}

namespace {

std::string timing_of(const UpOptions& options, const std::string& name) {
  for (const auto& timing : options.timings) {
    if (timing.name == name) return format_duration(timing.value);
  }
  return "";
}

// Each of `flags` replaces those of the same name in `argv`.
void replace_flags(std::vector<std::string>& argv, const std::vector<std::string>& flags) {
  for (const auto& flag : flags) {
    std::erase_if(argv, [&](const std::string& old) { return old.starts_with(flag.substr(0, flag.find('=')) + "="); });
  }
  argv.insert(argv.end(), flags.begin(), flags.end());
}

// "audit-log-path=a.log" becomes "--audit-log-path=/FOLDER/a.log", because the daemon may be restarted from anywhere.
std::string complete_flag(std::string flag, const std::string& folder) {
  flag.replace(0, flag.find_first_not_of('-'), "--");
  const auto equals = flag.find('=');
  if (equals == flag.npos) return flag + "=true";
  const std::string name = flag.substr(0, equals), value = flag.substr(equals + 1);
  const bool is_path = name.ends_with("-file") || name.ends_with("-path") || name.ends_with("-config");
  if (!is_path || value.empty() || value == "-") return flag;
  return name + "=" + (std::filesystem::absolute(folder) / value).lexically_normal().string();
}

void add_flags(std::vector<std::string>& argv, const ClusterRecord& record, const std::string& component) {
  if (release_of(record) != KubernetesRelease()) argv.push_back("--kubernetes-version=" + release_of(record).text());
  auto own = record.flags.find(component);
  if (own != record.flags.end()) replace_flags(argv, own->second);
}

void add_timing(std::vector<std::string>& argv, const ClusterRecord& record, const UpOptions& options,
                const std::string& name) {
  std::string value = timing_of(options, name);
  // A flag that the scenario sets takes precedence over a shortened timing.
  if (!value.empty() && !has_flag(record, name)) argv.push_back("--" + name + "=" + value);
}

void add_store_flags(std::vector<std::string>& argv, const ClusterRecord& record) {
  if (!record.plane.has_etcd) argv.push_back("--store=" + record.store);
  if (record.store == "sqlite") argv.push_back("--data-dir=" + record.data_dir);
  const EtcdAccess& etcd = record.etcd;
  if (!etcd.servers.empty()) argv.push_back(fmt::format("--etcd-servers={}", fmt::join(etcd.servers, ",")));
  if (!etcd.ca_file.empty()) argv.push_back("--etcd-cafile=" + etcd.ca_file);
  if (!etcd.certificate_file.empty()) argv.push_back("--etcd-certfile=" + etcd.certificate_file);
  if (!etcd.key_file.empty()) argv.push_back("--etcd-keyfile=" + etcd.key_file);
  if (!etcd.prefix.empty()) argv.push_back("--etcd-prefix=" + etcd.prefix);
}

// The API server accepts tolerations only in whole seconds.
void add_seconds(std::vector<std::string>& argv, const ClusterRecord& record, const UpOptions& options,
                 const std::string& name) {
  if (has_flag(record, name)) return;
  for (const auto& timing : options.timings) {
    if (timing.name == name) argv.push_back(fmt::format("--{}={}", name, timing.value / std::chrono::seconds(1)));
  }
}

// As kubeadm sets them. Whoever has a front proxy of their own sets all --requestheader flags themselves.
void add_front_proxy_flags(std::vector<std::string>& argv, const ClusterDirectory& directory,
                           const ClusterRecord& record) {
  if (!std::filesystem::exists(directory.file("pki/front-proxy-client.crt"))) return;
  argv.push_back("--proxy-client-cert-file=" + directory.file("pki/front-proxy-client.crt"));
  argv.push_back("--proxy-client-key-file=" + directory.file("pki/front-proxy-client.key"));
  if (has_flag(record, "requestheader-client-ca-file")) return;
  argv.push_back("--requestheader-client-ca-file=" + directory.file("pki/front-proxy-ca.crt"));
  argv.insert(argv.end(),
              {"--requestheader-allowed-names=front-proxy-client", "--requestheader-username-headers=X-Remote-User",
               "--requestheader-uid-headers=X-Remote-Uid", "--requestheader-group-headers=X-Remote-Group",
               "--requestheader-extra-headers-prefix=X-Remote-Extra-"});
}

}  // namespace

bool has_flag(const ClusterRecord& record, const std::string& name) {
  for (const auto& [component, flags] : record.flags) {
    for (const auto& flag : flags) {
      if (flag.starts_with("--" + name + "=")) return true;
    }
  }
  return false;
}

std::vector<std::string> apiserver_argv(const ClusterDirectory& directory, const ClusterRecord& record,
                                        const UpOptions& options, int port) {
  std::vector<std::string> argv = {daemon_program(options.bin_dir, "apiserver"),
                                   fmt::format("--secure-port={}", port)};
  add_store_flags(argv, record);
  argv.push_back("--kubelet-key-file=" + directory.file("credentials/kubelet-sim.conf"));
  if (record.is_insecure) {
    argv.push_back("--insecure");
  } else {
    argv.push_back("--tls-cert-file=" + directory.file("pki/apiserver.crt"));
    argv.push_back("--tls-private-key-file=" + directory.file("pki/apiserver.key"));
    argv.push_back("--client-ca-file=" + directory.file("pki/ca.crt"));
    argv.push_back("--service-account-signing-key-file=" + directory.file("pki/sa.key"));
    const bool has_own_config = has_flag(record, "authentication-config") || has_flag(record, "oidc-issuer-url") ||
                                has_flag(record, "anonymous-auth");
    if (!has_own_config) argv.push_back("--authentication-config=" + directory.file("pki/authentication.yaml"));
    argv.push_back("--enable-bootstrap-token-auth");
    add_front_proxy_flags(argv, directory, record);
  }
  add_seconds(argv, record, options, "default-not-ready-toleration-seconds");
  add_seconds(argv, record, options, "default-unreachable-toleration-seconds");
  add_flags(argv, record, "apiserver");
  return argv;
}

std::vector<std::string> component_argv(const ClusterDirectory& directory, const std::string& name,
                                        const ClusterRecord& record, const UpOptions& options, int port) {
  std::vector<std::string> argv = {daemon_program(options.bin_dir, name),
                                   "--kubeconfig=" + directory.file("credentials/" + name + ".conf"),
                                   fmt::format("--secure-port={}", port)};
  if (options.seed != 0) argv.push_back(fmt::format("--seed={}", options.seed));
  if (options.rejoins_elections && name != "kubelet-sim") argv.emplace_back("--leader-elect-rejoin");
  if (name == "controller-manager") {
    if (!record.is_insecure) {
      argv.push_back("--root-ca-file=" + directory.file("pki/ca.crt"));
      argv.push_back("--cluster-signing-cert-file=" + directory.file("pki/ca.crt"));
      argv.push_back("--cluster-signing-key-file=" + directory.file("pki/ca.key"));
    }
    for (const char* timing : {"node-monitor-period", "node-monitor-grace-period", "node-startup-grace-period"}) {
      add_timing(argv, record, options, timing);
    }
  }
  if (name == "scheduler" && std::filesystem::exists(directory.file(kSchedulerFile))) {
    argv.push_back("--config=" + directory.file(kSchedulerFile));
  }
  if (name == "kubelet-sim") {
    argv.push_back("--hide-key");
    argv.push_back("--data-dir=" + disks_directory(record));
    argv.push_back(record.has_machines ? "--config=" + directory.file(kMachinesFile)
                                       : fmt::format("--nodes={}", record.nodes));
    add_timing(argv, record, options, "node-lease-renew-interval");
  }
  add_flags(argv, record, name);
  return argv;
}

Result<void> change_apiserver_flags(std::vector<std::string>& flags, const UpOptions& options) {
  std::vector<std::string> wanted;
  for (const auto& flag : options.apiserver_flags) {
    wanted.push_back(complete_flag(flag, options.flags_folder));
    for (const char* own : {"--secure-port=", "--store=", "--data-dir=", "--insecure="}) {
      if (!wanted.back().starts_with(own)) continue;
      return failure(400, "BadRequest",
                     flag + ": use --port, --store, --data-dir or --insecure of `kubeloop up` instead");
    }
    for (const char* own : {"--etcd-servers=", "--etcd-cafile=", "--etcd-certfile=", "--etcd-keyfile=",
                            "--etcd-prefix=", "--kubernetes-version="}) {
      if (wanted.back().starts_with(own))
        return failure(400, "BadRequest", flag + ": this is an option of `kubeloop up`");
    }
  }
  replace_flags(flags, wanted);
  std::erase_if(flags, [](const std::string& flag) { return flag.find('=') == flag.size() - 1; });
  return {};
}

}  // namespace kubeloop::simulator
