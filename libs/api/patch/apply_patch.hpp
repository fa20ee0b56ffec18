// Applies Kubernetes' three patch formats: JSON patch and JSON merge patch (json_patch.cpp), and strategic merge patch
// (strategic_merge.cpp). Each function takes the document by value and returns the patched one, or an error. Pure.
#pragma once
#include <cstddef>

#include <nlohmann/json.hpp>

#include "libs/api/schema/schema.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::api {

inline constexpr std::size_t kMaxJsonPatchOperations = 10'000;
inline constexpr std::size_t kMaxJsonPatchCopiedBytes = 3 * 1024 * 1024;  // by all copy operations together
inline constexpr int kMaxPatchedDepth = 100;

// JSON patch, RFC 6902. `operations` is the decoded body: an array of {op, path, value | from}. Errors are Kubernetes':
// 400 when it is not such an array, 413 for too many operations, 422 (without details) when an operation cannot be
// applied, its test fails, or a limit above is exceeded.
Result<nlohmann::json> apply_json_patch(nlohmann::json document, const nlohmann::json& operations);

// JSON merge patch, RFC 7386: objects are merged, null deletes, everything else (lists too) replaces. 400 when `patch`
// is not an object.
Result<nlohmann::json> apply_merge_patch(nlohmann::json document, const nlohmann::json& patch);

// Strategic merge patch: a merge patch that knows from the schema which lists are merged, and by which key. `type` is
// that of `current`. Directives: $patch, $retainKeys, $setElementOrder/F, $deleteFromPrimitiveList/F; in an added or
// replaced part they may stay. Errors are Kubernetes': 400 for malformed directives, 422 for lists of lists, and 500
// without a reason for what it does not classify (a list element without its merge key, an order that contradicts
// $setElementOrder, an unknown $patch). Source: apimachinery util/strategicpatch.
Result<nlohmann::json> apply_strategic_merge(nlohmann::json current, const nlohmann::json& patch, const Type& type);

}  // namespace kubeloop::api
