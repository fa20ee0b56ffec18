// Reads the old annotations that hold a list of tolerations or taints as JSON. Pure. Source:
// GetTolerationsFromPodAnnotations and GetTaintsFromNodeAnnotations of Kubernetes.
#pragma once
#include <string>

#include "apiserver/kinds/strategies/strategy.hpp"

namespace kubeloop::apiserver {

// The items in the annotation `key`, as structs of `type` ("Taint" or "Toleration"). Empty when there is no such
// annotation, or when it cannot be read; then an error at `path`, the path of the annotations, says why.
Json list_in_annotation(const Json& annotations, const std::string& key, const std::string& type,
                        const std::string& path, FieldErrors& errors);

}  // namespace kubeloop::apiserver
