// Readers of the configurations of single admission plugins. Each checks all of `file`, and fills its part of
// `options`. Errors name file and line. Source: the plugins in k8s.io/kubernetes/plugin/pkg/admission.
#pragma once
#include "apiserver/admission/options.hpp"
#include "apiserver/request/config_file.hpp"

namespace kubeloop::apiserver {

Result<void> read_event_limits(ConfigFile& file, AdmissionOptions& options);
Result<void> read_image_policy(ConfigFile& file, AdmissionOptions& options);
Result<void> read_node_selectors(ConfigFile& file, AdmissionOptions& options);
Result<void> read_pod_security(ConfigFile& file, AdmissionOptions& options);

}  // namespace kubeloop::apiserver
