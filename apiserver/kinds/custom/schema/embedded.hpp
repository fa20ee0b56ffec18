// Resources inside a custom object (x-kubernetes-embedded-resource): their apiVersion, kind and metadata are decoded
// and validated like those of any object. Pure. Source: apiextensions-apiserver's package objectmeta.
#pragma once
#include <optional>

#include "apiserver/kinds/custom/schema/findings.hpp"
#include "apiserver/kinds/custom/schema/node.hpp"

namespace kubeloop::apiserver::structural {

enum class Malformed : std::uint8_t { kFails, kIsDropped };

// Decodes the resources in `value` and returns the first error. The paths of unknown fields of their metadata go to
// `unknown`.
std::optional<StatusCause> decode_embedded(const Node& node, Json& value, const Place& place, Malformed malformed,
                                           Notes& unknown);
// Decodes the metadata in all defaults of a schema, which therefore never add what a client could not send.
void decode_embedded_defaults(Node& node);

// Checks the resources in a value that decode_embedded() has accepted.
void check_embedded(const Node& node, const Json& value, const Place& place, Findings& findings);

}  // namespace kubeloop::apiserver::structural
