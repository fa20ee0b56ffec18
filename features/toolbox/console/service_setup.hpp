// Reads how a node's services are set up: their systemd units, and the flags and files of the kubelet. These functions
// find the mistakes that troubleshooting exercises plant, and name them as the real programs do. They change nothing.
#pragma once
#include <expected>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "kubelet-sim/kubelet/requests/kubelet_server.hpp"
#include "kubelet-sim/runtime/control_plane.hpp"
#include "libs/os/kernel/process.hpp"

namespace kubeloop::kubelet_sim {

inline constexpr std::size_t kMaxNodeConfigBytes = 256 << 10;  // of a unit, a configuration or a manifest
inline constexpr std::size_t kMaxNodeConfigFiles = 128;        // in a folder of drop-ins or manifests
inline constexpr std::string_view kContainerdSocket = "/run/containerd/containerd.sock";
inline constexpr const char* kRotatedClientFile = "/var/lib/kubelet/pki/kubelet-client-current.pem";

// The text of a regular file within the limit. The error is in the words of Go: "open PATH: no such file or directory".
std::expected<std::string, std::string> read_node_config(FileSystem& files, std::string_view path);
// Its first document.
std::expected<nlohmann::json, std::string> read_yaml_config(FileSystem& files, const std::string& path);

// Path and text of a unit's file, and then of its drop-ins in the order in which they apply. Empty: there is no unit.
using UnitFiles = std::vector<std::pair<std::string, std::string>>;
UnitFiles read_unit(FileSystem& files, const std::string& service, const std::string& type = ".service");
// The last value of a setting such as "Description"; "" if there is none.
std::string unit_setting(const UnitFiles& unit, std::string_view name);
// ExecStart, with the variables of Environment and EnvironmentFile.
Words unit_command(FileSystem& files, const UnitFiles& unit);

struct KubeletPorts {
  std::int64_t secure = 10250, read_only = 0, health = 10248;  // 0: closed
  std::string address = "0.0.0.0", health_address = "127.0.0.1";
  std::string tls_min_version, tls_cipher_suites;  // as in the flags; "": the defaults
  std::string certificate_file, key_file;          // "": those that the kubelet makes itself
  bool requests_certificate = false;               // serverTLSBootstrap
};

// What the kubelet has read from its kubeconfig. Empty if certificates are placeholders, or the server is wrong.
struct KubeletIdentity {
  std::string server, cas, certificate;
};

struct KubeletSetup {
  std::string static_pod_path = "/etc/kubernetes/manifests";  // "": no static pods
  std::string cut_off_by;                                     // why it cannot reach the API server; "": it can
  std::int64_t max_pods = 0;                                  // 0: as the machine has it
  std::map<std::string, std::int64_t> reserved;               // thousandths, by resource
  std::map<std::string, std::string> labels;
  Words name_servers;
  std::string domain;
  std::string unsafe_sysctls;  // see NodeProfile
  KubeletPorts ports;
  KubeletAccess access;
  bool has_seccomp_default = false;
  std::map<std::string, std::string> eviction_hard;  // see NodeProfile
  KubeletIdentity identity;
  bool rotates_certificate = false;
  std::string manifest_url;  // "": none
  std::string cpu_policy = "none";
  std::string reserved_cpus;  // "0-1": those that no container gets for itself
  std::string configuration;  // JSON: its files and flags, merged; "": that of a new node
  Words notes;                // for the journal
};

// What a kubelet meets outside its files.
struct KubeletSurroundings {
  bool does_containerd_run = true;
  Words servers = {"https://control-plane:6443"};  // at which an API server answers; this one is in node.files
  std::optional<ApiServerTrust> trust;             // nothing: certificates are placeholders
  WallTime now{};
  bool does_containerd_serve_cri = true;
  int cpus = 1;
  KubernetesRelease release{};  // of the installed kubelet
};

// What a kubelet with this command line runs with, or the error with which it exits.
std::expected<KubeletSetup, std::string> read_kubelet_setup(FileSystem& files, const Words& command,
                                                            const KubeletSurroundings& around);

// Why the kubelet and that API server do not accept each other's certificates; "" if they do.
std::string kubelet_tls_error(const KubeletIdentity& identity, const ApiServerTrust& trust, WallTime now);

// What a client of the container runtime says when nobody listens on that socket.
std::string runtime_dial_error(std::string_view socket);

// That of a plain node.
const nlohmann::json& default_kubelet_configuration();

}  // namespace kubeloop::kubelet_sim
