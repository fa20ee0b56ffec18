// The flags of the program apiserver that envtest and kubeadm pass, and that `kubeloop up` does not need.
// libs/api/flags/ deals with the flags of kube-apiserver that have no effect here.
#pragma once
#include <string>

#include "libs/base/command_line.hpp"
#include "libs/base/crypto/certificates.hpp"

namespace kubeloop::apiserver {

struct ServerProgramOptions;

struct DropInFlags {
  std::string cert_dir;
  std::string runtime_config;
  std::string endpoint_reconciler = "lease";
  std::string kubelet_client_certificate;
  bool allows_privileged = true;
  bool skips_fsync = false;
  bool disables_http2 = true;

  void add_to(CommandLine& line);
};

// Whether --advertise-address may have this value: "", or why not.
std::string check_advertised(const std::string& text);
// Call after parsing: sets the options that follow from these flags.
void apply_drop_in_flags(const CommandLine& line, ServerProgramOptions& options);
// Call after that. In node mode, sets the options that the environment decides. Returns an error message, or "".
std::string apply_node_mode(const CommandLine& line, ServerProgramOptions& options);
// The certificate of --cert-dir, which is made if it is missing.
Result<crypto::Credential> credential_of_cert_dir(const ServerProgramOptions& options, WallTime now);

}  // namespace kubeloop::apiserver
