// Checks the answer of an admission webhook, and reads its denial or its patch.
#include <fmt/format.h>

#include "apiserver/admission/webhooks/admission_call.hpp"
#include "apiserver/admission/webhooks/answer_fields.hpp"
#include "libs/api/codec/go_texts.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/codec/lenient_text.hpp"
#include "libs/api/status.hpp"
#include "libs/base/crypto/encoding.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr AnswerField kAdmissionFields[] = {
    {"response", "object", "AdmissionReview", "v1.AdmissionResponse"},
    {"response.uid", "string", "AdmissionResponse", "types.UID"},
    {"response.allowed", "bool", "AdmissionResponse", "bool"},
    {"response.status", "object", "AdmissionResponse", "v1.Status"},
    {"response.status.message", "string", "Status", "string"},
    {"response.status.reason", "string", "Status", "v1.StatusReason"},
    {"response.status.code", "number", "Status", "int32"},
    {"response.status.details", "object", "Status", "v1.StatusDetails"},
    {"response.status.details.causes", "array", "StatusDetails", "[]v1.StatusCause"},
    {"response.patchType", "string", "AdmissionResponse", "v1.PatchType"},
    {"response.auditAnnotations", "object", "AdmissionResponse", "map[string]string"},
    {"response.auditAnnotations.*", "string", "AdmissionResponse", "string"},
    {"response.warnings", "array", "AdmissionResponse", "[]string"},
    {"response.warnings.*", "string", "AdmissionResponse", "string"}};

// Why the answer is not one to this call; "" if it is. An answer of v1beta1 is taken as it comes.
std::string answer_problem(const PreparedCall& call, const Json& answer, bool has_patch) {
  const Json& response = member(answer, "response");
  if (response.is_null()) return "webhook response was absent";
  if (call.webhook->review_version != "v1") return "";
  const auto& uid = text_at(response, "uid");
  if (uid != call.uid) return fmt::format("expected response.uid=\"{}\", got {}", call.uid, api::go_quoted(uid));
  if (auto ok = check_answer_kind(answer, kAdmissionGroup, "AdmissionReview"); !ok) return ok.error().message();
  const bool has_type = !member(response, "patchType").is_null();
  if (!call.webhook->is_mutating && has_patch) return "validating webhook may not return response.patch";
  if (!call.webhook->is_mutating && has_type) return "validating webhook may not return response.patchType";
  if (has_patch && !has_type) return "webhook returned response.patch but not response.patchType";
  if (has_type && !has_patch) return "webhook returned response.patchType but not response.patch";
  if (has_type && text_at(response, "patchType").empty()) return "webhook returned invalid response.patchType of \"\"";
  return "";
}

Status denial_by(const Webhook& webhook, const Json& given) {
  const auto code = number_at(given, "code");
  Status status(code < 400 ? 400 : code > 599 ? 500 : static_cast<int>(code), text_at(given, "reason"), "");
  const auto& why = text_at(given, "message").empty() ? status.reason() : text_at(given, "message");
  status.message() = fmt::format("admission webhook \"{}\" denied the request{}", webhook.name,
                                 why.empty() ? " without explanation" : ": " + why);
  const Json& details = member(given, "details");
  status.name() = text_at(details, "name");
  status.group() = text_at(details, "group");
  status.kind() = text_at(details, "kind");
  status.uid() = text_at(details, "uid");
  status.retry_after_seconds() = static_cast<int>(number_at(details, "retryAfterSeconds"));
  for (const Json& cause : member(details, "causes")) {
    status.causes().push_back({text_at(cause, "reason"), text_at(cause, "message"), text_at(cause, "field")});
  }
  return status;
}

// Go reads bytes from base64, or from a list of numbers.
std::expected<std::string, std::string> decode_patch_bytes(const Json& given) {
  auto refuse = [](std::string_view found, std::string_view type) {
    return std::unexpected(fmt::format(
        "json: cannot unmarshal {} into Go struct field AdmissionResponse.response.patch of type {}", found, type));
  };
  if (given.is_null() || given.is_array()) {
    auto bytes = api::bytes_of_list(given);
    if (!bytes) return refuse(bytes.error(), "uint8");
    return bytes;
  }
  if (!given.is_string()) return refuse(json_type_in_go(given), "[]uint8");
  const auto& encoded = given.get_ref<const std::string&>();
  if (auto bytes = crypto::base64_decode(encoded)) return std::move(*bytes);
  return std::unexpected(fmt::format("illegal base64 data at input byte {}", api::first_bad_base64(encoded)));
}

Result<Json> decode_operations(const std::string& text) {
  auto patch = api::parse_json(text);
  if (!patch || patch->is_null()) return patch;
  auto refuse = [](const Json& value, const char* type) {
    const auto given = json_type_in_go(value);
    return failure(api::plain_error(fmt::format("json: cannot unmarshal {} into Go value of type {}", given, type)));
  };
  if (!patch->is_array()) return refuse(*patch, "jsonpatch.Patch");
  for (const Json& operation : *patch) {
    if (!operation.is_object() && !operation.is_null()) return refuse(operation, "jsonpatch.Operation");
  }
  return patch;
}

}  // namespace

std::string read_admission_answer(const PreparedCall& call, const Json& answer, CallOutcome& outcome) {
  const auto typed = check_answer_fields(answer, kAdmissionFields);
  if (!typed) return "failed to call webhook: " + typed.error().message();
  const Json& response = member(answer, "response");
  const auto patch = decode_patch_bytes(member(response, "patch"));
  if (!patch) return "failed to call webhook: " + patch.error();
  if (auto problem = answer_problem(call, answer, !patch->empty()); !problem.empty()) {
    return "received invalid webhook response: " + problem;
  }
  outcome.warnings = member(response, "warnings");
  outcome.audit_annotations = member(response, "auditAnnotations");
  if (member(response, "allowed") != true) outcome.denial = denial_by(*call.webhook, member(response, "status"));
  if (outcome.denial || patch->empty() || !call.webhook->is_mutating) return "";
  auto operations = decode_operations(*patch);
  if (!operations) return "received undecodable patch in webhook response: " + operations.error().message();
  if (operations->empty()) return "";
  const auto& type = text_at(response, "patchType");
  if (call.webhook->review_version == "v1" && type != "JSONPatch")
    return "unsupported patch type " + api::go_quoted(type);
  outcome.patch = std::move(*operations);
  outcome.patch_bytes = patch->size();
  return "";
}

}  // namespace kubeloop::apiserver
