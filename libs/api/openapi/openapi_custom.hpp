// OpenAPI for custom kinds. A document is joined from pieces of text, one for each kind, so that a new kind costs only
// its own piece. Pure. Source: apiextensions-apiserver, controller/openapi/builder.
#pragma once
#include <span>
#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "libs/api/schema/schema.hpp"

namespace kubeloop::api {

struct OpenApiPiece {
  std::string paths, schemas;                    // members of JSON objects, without the braces
  std::string protobuf_paths, protobuf_schemas;  // version 2 only: fields of the messages Paths and Definitions
  std::vector<std::string> names;                // of its schemas
};

// `root` is the openAPIV3Schema of the kind's version, which has passed validation.
OpenApiPiece custom_openapi_v3_piece(const Schema& schema, const KindInfo& kind, nlohmann::json root);
OpenApiPiece custom_openapi_v2_piece(const Schema& schema, const KindInfo& kind, nlohmann::json root);
// The piece that comes first in a document: in version 3 the built-in types that custom kinds refer to, in version 2
// all that is built in.
OpenApiPiece first_openapi_v3_piece(const Schema& schema);
OpenApiPiece first_openapi_v2_piece(const Schema& schema);

// Whole documents. A piece is left out if one before it has a schema of the same name.
std::string joined_openapi_v3(std::span<const OpenApiPiece* const> pieces, KubernetesRelease release = {});
std::string joined_openapi_v2(std::span<const OpenApiPiece* const> pieces, KubernetesRelease release = {});
std::string joined_openapi_v2_protobuf(std::span<const OpenApiPiece* const> pieces, KubernetesRelease release = {});

}  // namespace kubeloop::api
