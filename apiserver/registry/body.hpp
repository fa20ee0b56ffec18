// Decodes request bodies (JSON, YAML or protobuf) into objects of a kind, and reads the options of writes. The errors
// are those of Kubernetes: 400, 413, 415, 422. Pure, except that it adds warnings to the request.
#pragma once
#include <optional>
#include <string>

#include <nlohmann/json.hpp>

#include "apiserver/request/request_context.hpp"
#include "apiserver/request/write_options.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/schema/schema.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::apiserver {

enum class BodyType { kJson, kYaml, kProtobuf };

// From the Content-Type header; JSON when there is none. 415 for an unsupported type.
Result<BodyType> body_type(const RequestContext& ctx);

// The body as an object of `kind`, with the schema's defaults. Unknown and duplicate fields are ignored, warned about
// or refused, as ?fieldValidation says.
Result<nlohmann::json> decode_body(RequestContext& ctx, const api::Schema& schema, const api::KindInfo& kind);

// Handles `warnings` as ?fieldValidation says (default: Warn): adds them to the response, refuses the request, or
// ignores them.
Result<void> apply_field_validation(RequestContext& ctx, const api::KindInfo& kind,
                                    const std::vector<std::string>& warnings);

// 422: an option in the query or the body is not valid. `kind` is "PatchOptions" and so on.
Status invalid_options(std::string_view kind, StatusCause cause);
// Validates dryRun, fieldValidation and fieldManager of a create, update or patch. `options_kind` is the name in error
// messages: "CreateOptions", "UpdateOptions" or "PatchOptions".
Result<void> check_write_options(const RequestContext& ctx, const char* options_kind);

// The options of a DELETE: from its body when there is one, else from the query.
Result<DeleteOptions> read_delete_options(RequestContext& ctx, const api::Schema& schema);
// The same from a decoded DeleteOptions object, which may be null.
Result<DeleteOptions> delete_options_of(const nlohmann::json& object);

}  // namespace kubeloop::apiserver
