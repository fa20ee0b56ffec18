// The kubelet asks the API server for new certificates when 70 to 90 % of their lifetime has passed. Each function is
// the body of a process of the node, and runs until that is killed.
#pragma once
#include "features/toolbox/console/machine.hpp"
#include "libs/os/kernel/tls.hpp"

namespace kubeloop::kubelet_sim {

inline constexpr const char* kIssuedServingFile = "/var/lib/kubelet/pki/kubelet-server-current.pem";

// serverTLSBootstrap. Also gets the first certificate, if `tls` lacks one.
void rotate_serving_certificate(const std::shared_ptr<TlsSettings>& tls, Machine& machine, Process& self);
// rotateCertificates
void rotate_client_certificate(Machine& machine, Process& self);

}  // namespace kubeloop::kubelet_sim
