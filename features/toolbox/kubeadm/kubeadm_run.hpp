// One run of the program kubeadm on a node: its flags and configuration, and what all its commands do with the node and
// the API server. Everything here throws a kubectl::Refusal when it fails.
#pragma once
#include <functional>

#include "features/toolbox/console/programs.hpp"
#include "features/toolbox/kubeadm/package_database.hpp"
#include "features/toolbox/kubeadm/pki.hpp"

namespace kubeloop::kubelet_sim::kubeadm {

using kubectl::ApiSession;

inline constexpr const char* kSystemSecrets = "/api/v1/namespaces/kube-system/secrets";
inline constexpr const char* kControlPlaneRole = "node-role.kubernetes.io/control-plane";

// A step of a command, such as "certs/apiserver".
struct Phase {
  std::string name;
  std::function<void()> run;
};

class KubeadmRun {
 public:
  // `given.operands` are those after the name of the command. Reads the file that --config names.
  KubeadmRun(Machine& on, Shell& in, kubectl::Flags given);
  KubeadmRun(const KubeadmRun&) = delete;

  void say(std::string_view text) const { shell.print(std::string(text) + "\n"); }
  // Gives up unless the user types "y".
  void confirm(std::string_view question, const std::string& refusal) const;
  void allow_operands(std::size_t most) const;
  // The document of that kind in the file of --config; null if there is none.
  const Json& document(const std::string& kind) const;
  // The value of the flag, else that at `path` in the document, else "".
  std::string setting(const std::string& flag, const std::string& kind, std::string_view path) const;
  // Secret in real time; in virtual time it follows from the seed.
  std::string random_word(std::size_t length, std::string_view alphabet) const;

  // Runs all phases except those of --skip-phases, or the one that the operands name: "phase certs all".
  void run_phases(const std::vector<Phase>& phases) const;
  bool runs_one_phase() const { return !flags.operands.empty() && flags.operands[0] == "phase"; }
  // Repeats `attempt` while it gives up. After `limit`, gives up with `context` and the last error.
  void retry(Duration limit, const std::string& context, const std::function<void()>& attempt) const;

  // With the kubeconfig of --kubeconfig, or else that one.
  ApiSession session(const std::string& kubeconfig = kAdminKubeconfig) const;
  // Takes `configuration` from kubeadm's ConfigMaps. `stage` is for the message: "upgrade".
  void fetch_configuration(ApiSession& api, std::string_view stage);
  // The same, unless --config has it; the defaults stay if the cluster does not answer.
  void fetch_configuration_if_possible(std::string_view stage);

  Machine& machine;
  Shell& shell;
  const kubectl::Flags flags;
  const ClusterPlan& plan;
  const Release own_release;  // of the package kubeadm
  NodeDisk disk;
  Configuration configuration;
  std::string strict_error;  // about unknown fields in the file
  Pki pki;

 private:
  void check_fields(const std::string& kind, const Json& document, bool knows_all_fields);
  void read_config_file(const std::string& path);

  std::map<std::string, Json> documents_;  // by kind
};

// Creates the objects, or changes those that exist.
void create_or_update(ApiSession& api, const std::vector<Json>& objects);
// The mirror pods of that component on all nodes.
Json component_pods(ApiSession& api, const std::string& component);
// Gives up if a value of the configuration is malformed, or cannot be simulated.
void validate_configuration(const Configuration& configuration);

// "stable", "stable-1.35" and "1.35.1" -> "v1.35.2" or "v1.35.1". Any other text stays as it is.
std::string resolved_version(const std::string& text, Release own);
// In one unit: "23h", "364d", "9y"; "<invalid>" for the past.
std::string short_duration(Duration time);

}  // namespace kubeloop::kubelet_sim::kubeadm
