// The text of `kubectl explain` for a kind or one of its fields. Pure.
#pragma once
#include "features/toolbox/kubectl/invocation.hpp"

namespace kubeloop::kubelet_sim::kubectl {

// `document` is the OpenAPI v3 document of the kind's group and version. Gives up if it does not have the kind.
const Json& schema_of_kind(const Json& document, const Kind& kind);

// `path` leads from the schema of a kind to a field: {"spec", "containers"}. Gives up if there is no such field.
std::string explained_schema(const Json& document, const Json& root, const Words& path, bool is_recursive);

}  // namespace kubeloop::kubelet_sim::kubectl
