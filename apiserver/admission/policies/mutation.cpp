// Implements the two types of mutations.
#include "apiserver/admission/policies/mutation.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "libs/api/apply/slot.hpp"
#include "libs/api/apply/typed_fields.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/patch/json_operations.hpp"
#include "libs/api/status.hpp"
#include "libs/cel/patch_documents.hpp"

namespace kubeloop::apiserver {
namespace {

// A configuration would replace such a value as a whole, and so drop what it does not repeat. Kubernetes does not look
// into the values of maps. The depth is that of the value.
class AtomicPlaces {
 public:
  void search_struct(const api::Type& type, const Json& value, const std::string& path) {
    for (auto it = value.begin(); it != value.end(); ++it) {
      if (const api::Field* field = type.find(it.key())) search_field(*field, *it, path + "." + it.key());
    }
  }

  std::vector<std::string> paths;

 private:
  void search_field(const api::Field& field, const Json& value, const std::string& path) {
    constexpr std::size_t kMaxAtomicPaths = 100;
    const bool is_untyped = field.shape == api::Shape::kOne && field.type == nullptr;
    if (!value.is_structured() || is_untyped || paths.size() >= kMaxAtomicPaths) return;
    if (api::Slot::of(field).is_leaf(value)) paths.push_back(path);
    if (field.shape == api::Shape::kOne && value.is_object()) search_struct(*field.type, value, path);
    for (std::size_t i = 0; field.shape == api::Shape::kList && i < value.size(); ++i) {
      const auto item = fmt::format("{}[{}]", path, i);
      if (field.inner) {
        search_field(*field.inner, value[i], item);
      } else if (field.type && value[i].is_object()) {
        if (field.type->is_atomic) paths.push_back(item);
        search_struct(*field.type, value[i], item);
      }
    }
  }
};

std::unexpected<Status> failed_mutation(std::string message) {
  return failure(422, "Invalid", std::move(message));
}

Result<Json> merge_mutation(const api::Schema& schema, const ObjectKind& kind, const Json& object, Json configuration) {
  auto refuse = [](std::string_view step, std::string_view why) {
    return failed_mutation(fmt::format("error applying patch: {}: {}", step, why));
  };
  constexpr std::string_view kTyping = "failed to convert patch object to typed object";
  // Kubernetes looks for the schema in the OpenAPI document of the kind's own group, which lacks those of subresources.
  const api::KindInfo* known = schema.find_kind(kind.group, kind.version, kind.kind);
  const auto name = fmt::format("{}/{}, Kind={}", kind.group, kind.version, kind.kind);
  if (known == nullptr || !known->is_served) return refuse(kTyping, "no corresponding type for " + name);
  configuration["apiVersion"] = known->api_version();
  configuration["kind"] = known->kind;
  const api::Type& type = *known->type;
  auto problem = api::check_types(type, configuration, api::RepeatedItems::kRefused);
  if (!problem.empty()) return refuse(kTyping, problem);
  AtomicPlaces atomic;
  atomic.search_struct(type, configuration, "");
  if (!atomic.paths.empty()) {
    return refuse("invalid ApplyConfiguration",
                  fmt::format("may not mutate atomic arrays, maps or structs: {}", fmt::join(atomic.paths, ", ")));
  }
  problem = api::check_types(type, object, api::RepeatedItems::kAllowed);
  if (!problem.empty()) return refuse("failed to convert original object to typed object", problem);
  Json merged = api::merge_fields(type, object, configuration);
  if (known->custom) return merged;
  auto decoded = api::decode_document(schema, *known, std::move(merged), api::Wording::kStrategicMerge);
  if (decoded) return std::move(decoded->object);
  return failed_mutation(
      fmt::format("unable to convert unstructured object to {}: {}", name, decoded.error().message()));
}

Result<Json> patch_by_mutation(const Json& object, const Json& operations) {
  auto patched = api::apply_json_operations(object, operations);
  if (patched) return std::move(*patched);
  // An operation `test` is the way to make a patch conditional.
  const std::string& why = patched.error();
  if (why.starts_with("testing value ") && why.ends_with(": test failed")) return object;
  return failed_mutation("JSON Patch: " + why);
}

}  // namespace

std::expected<Json, std::string> evaluate_mutation(const CompiledPolicy::Mutation& mutation, Evaluator& evaluator,
                                                   const ExpressionInput& input, const PolicyInput& more) {
  constexpr std::size_t kBytesInPlace = 32 * 1024;
  if (!mutation.expression.program) return std::unexpected(mutation.expression.program.error());
  ExpressionRun run(evaluator, input, more, kPolicyBudget);
  run.add_authorizer();
  const cel::Value value = run.evaluate(mutation.expression);
  if (run.is_out_of_budget()) return std::unexpected(ExpressionRun::kOutOfBudget);
  if (value.is_error()) return std::unexpected(std::string(value.as_string()));
  const auto to_json = mutation.is_json_patch ? cel::json_patch_json : cel::apply_configuration_json;
  auto patch = to_json(value, kBytesInPlace);
  if (!patch && patch.error() == cel::kPatchTooLarge && evaluator.may_take_long()) {
    patch = to_json(value, api::kMaxJsonBytes);
  }
  return patch;
}

Result<PatchedObject> apply_mutation(const AdmissionAttributes& attributes, const api::KindInfo& version,
                                     const Json& object, Json patch) {
  const api::Schema& schema = *attributes.request->schema;
  const ObjectKind kind = object_kind(attributes, version);
  const Json sent = patchable_form(object);
  auto changed =
      patch.is_array() ? patch_by_mutation(sent, patch) : merge_mutation(schema, kind, sent, std::move(patch));
  if (!changed) return failure(changed.error());
  // Many mutations could otherwise double it again and again.
  if (api::json_text(*changed).size() > api::kMaxJsonBytes) return failed_mutation("the mutated object is too large");
  auto patched = settle_patched_object(schema, kind, object, sent, std::move(*changed));
  if (!patched) return patched;
  if (const auto& unknown = patched->unknown_fields; !unknown.empty()) {
    return failure(api::internal_error(fmt::format("strict decoding error: {}", fmt::join(unknown, ", "))));
  }
  // Kubernetes tries to convert the result directly into the version of the request, which no built-in kind can.
  const ObjectKind asked = object_kind(attributes, *attributes.requested);
  if (version.custom || (asked.group == kind.group && asked.version == kind.version)) return patched;
  return failed_mutation(fmt::format("converting ({}.{}) to ({}.{}): unknown conversion", kind.version, kind.kind,
                                     asked.version, asked.kind));
}

}  // namespace kubeloop::apiserver
