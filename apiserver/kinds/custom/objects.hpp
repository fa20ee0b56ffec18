// What a write does differently for a custom object: decoding, preparing, validating, and its Scale. The kind must be
// compiled (compile_aside). Pure. Source: apiextensions-apiserver's registry/customresource.
#pragma once
#include "apiserver/kinds/custom/custom_kind.hpp"
#include "apiserver/kinds/strategies/validation.hpp"
#include "libs/api/codec/json.hpp"

namespace kubeloop::apiserver {

// Decodes the metadata, prunes the rest and adds the defaults. The result of server-side apply is not pruned. The error
// has only the reason as its message.
Result<api::Decoded> decode_custom_object(const CustomKind& kind, Json document, bool is_applied = false);
// The same for the body of a request, with the errors of one.
Result<api::Decoded> decode_custom_body(const CustomKind& kind, Json document, std::string_view body);

const Strategy& custom_strategy(const CustomKind& kind);
api::Findings validate_custom_object(const ObjectWrite& write);

// The value at a path such as ".spec.replicas"; null when there is none.
const Json& value_at_path(const Json& object, std::string_view path);
void set_value_at_path(Json& object, std::string_view path, Json value);

}  // namespace kubeloop::apiserver
