// Parses JSON from clients, strictly and within limits, decodes it into objects of a kind by the schema, and adds the
// schema's defaults. Pure. Whatever a body contains, the result is a Status (400 BadRequest, 413 when too large), never
// an exception or deep recursion.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include <nlohmann/json.hpp>

#include "libs/api/schema/schema.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::api {

struct JsonNode;

// The limits of one document.
inline constexpr std::size_t kMaxJsonBytes = 3 * 1024 * 1024;  // Kubernetes' limit of a request body
inline constexpr int kMaxJsonDepth = 100;
// The largest object that fits into etcd rarely has half as many. Each costs some microseconds on its way to the store.
inline constexpr std::size_t kMaxJsonValues = 100'000;
inline constexpr std::size_t kMaxWarnings = 100;

// Which wording to use for a value of the wrong type; Kubernetes has one for each way in which the document was made.
enum class Wording {
  kRequest,          // a request body: `Pod in version "v1" cannot be handled as a Pod: json: cannot unmarshal ...`
  kPatchedDocument,  // the result of a JSON or merge patch: `json: cannot unmarshal ...`
  kStrategicMerge,   // the result of a strategic merge: `unrecognized type: int32`
};

struct Decoded {
  nlohmann::json object;
  // `unknown field "spec.foo"`, `duplicate field "spec.bar"`, in the order of the document, at most kMaxWarnings. The
  // query parameter fieldValidation decides what happens with them.
  std::vector<std::string> warnings;
};

// Parses one JSON value, which must be UTF-8, within the limits above, and followed by nothing else. Of duplicate keys
// the last one wins; `duplicates` receives `duplicate field "a.b[0].c"` for each.
Result<nlohmann::json> parse_json(std::string_view text, std::vector<std::string>* duplicates = nullptr);

// Decodes a request body into an object of `kind`: checks types, drops unknown fields, nulls and the empty values that
// Kubernetes' encoder omits, makes quantities and times canonical, and sets apiVersion and kind. Errors have
// Kubernetes' messages: `Pod in version "v1" cannot be handled as a Pod: ...`.
Result<Decoded> decode_object(const Schema& schema, const KindInfo& kind, std::string_view text);

// The same for a document that has already been parsed (YAML, the result of a patch). Warnings are sorted by key.
Result<Decoded> decode_document(const Schema& schema, const KindInfo& kind, nlohmann::json document,
                                Wording wording = Wording::kRequest);
// The same for a document tree (json_tree.hpp), as made from protobuf. apiVersion and kind are members of it.
Result<Decoded> decode_tree(const Schema& schema, const KindInfo& kind, JsonNode document,
                            Wording wording = Wording::kRequest);

// Decodes a single struct: no apiVersion and kind, and the error (400) has only the reason as its message.
Result<Decoded> decode_struct(const Type& type, JsonNode value, Wording wording = Wording::kRequest);

// A faster decode_struct(), which works in place, but only for values without errors and warnings. Returns false for
// any other value. The value may then be partly decoded; decode_struct() still gives the same result for it.
bool decode_clean(const Type& type, nlohmann::json& value);

// Adds the schema's defaults to `value`, an object of `type`, at every level: for absent fields, and in absent structs
// that are not pointers in Kubernetes. Defaults that depend on other fields are set by apiserver/kinds.
void apply_defaults(const Type& type, nlohmann::json& value);

// The error for a body that cannot be decoded as `expected`. `kind` and `version` are those in the body. Source:
// apimachinery's transformDecodeError.
Status cannot_be_handled(std::string_view kind, std::string_view version, const KindInfo& expected,
                         std::string_view why);
// The error for a body that is not even JSON, YAML or protobuf.
Status unrecognized(const KindInfo& expected, std::string_view why, std::string_view body);

}  // namespace kubeloop::api
