// GET /openapi/v2: all kinds in one Swagger 2.0 document, from which Terraform, Helm and kubectl take types, required
// fields and the rules for merging. Pure.
#pragma once
#include <string>
#include <string_view>

#include <nlohmann/json_fwd.hpp>

#include "libs/api/schema/schema.hpp"

namespace kubeloop::api {

// Slow: keep the result.
nlohmann::json openapi_v2(const Schema& schema);

// A result of openapi_v2() as the message openapi.v2.Document of github.com/google/gnostic-models.
std::string openapi_v2_protobuf(const nlohmann::json& document);

inline constexpr std::string_view kOpenApiV2MediaType = "application/com.github.proto-openapi.spec.v2.v1.0+protobuf";
// Clients ask for this type, but cannot parse an answer that names it.
inline constexpr std::string_view kOpenApiV2AskedType = "application/com.github.proto-openapi.spec.v2@v1.0+protobuf";

}  // namespace kubeloop::api
