// kube-apiserver stores CustomResourceDefinitions as apiextensions.k8s.io/v1beta1, a version that it no longer serves.
// There, what all versions of a definition have in common is written only once. Pure. Source: the conversions of
// apiextensions-apiserver.
#pragma once
#include <nlohmann/json_fwd.hpp>

namespace kubeloop::apiserver::etcd_driver {

// `definition` is valid.
void definition_to_v1beta1(nlohmann::json& definition);
// `definition` is any JSON object; what does not fit is left for the decoder to refuse.
void definition_from_v1beta1(nlohmann::json& definition);

}  // namespace kubeloop::apiserver::etcd_driver
