// Handles PATCH: JSON patch, merge patch and strategic merge patch. Applies the patch to the current object in the
// version of the path, and writes the result like the body of a PUT. A resourceVersion inside the patch is a
// precondition.
#include "apiserver/registry/update.hpp"

#include <algorithm>

#include "apiserver/audit/auditor.hpp"
#include "apiserver/hub/output.hpp"
#include "apiserver/kinds/custom/objects.hpp"
#include "apiserver/registry/body.hpp"
#include "apiserver/registry/commit.hpp"
#include "apiserver/registry/managers.hpp"
#include "apiserver/registry/verbs.hpp"
#include "apiserver/request/responses.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/patch/apply_patch.hpp"
#include "libs/api/patch/merge_list.hpp"
#include "libs/base/worker_thread.hpp"

namespace kubeloop::apiserver {
namespace {

Result<PatchKind> patch_kind(const RequestContext& ctx) {
  auto type = ctx.request.headers.get("Content-Type");
  type = type.substr(0, type.find(';'));
  while (type.ends_with(' ')) type.remove_suffix(1);
  if (type == "application/json-patch+json") return PatchKind::kJson;
  if (type == "application/merge-patch+json") return PatchKind::kMerge;
  if (type == "application/strategic-merge-patch+json") return PatchKind::kStrategicMerge;
  return failure(api::unsupported_media_type(
      {"application/json-patch+json", "application/merge-patch+json", "application/strategic-merge-patch+json"}));
}

// Operations can change single members of managedFields; a stored object has them as text.
void parse_managers(Json& object, const Json& operations) {
  auto is_about_managers = [](const Json& one) { return text_at(one, "path").starts_with("/metadata/managedFields/"); };
  if (!std::ranges::any_of(operations, is_about_managers) || !member(object, "metadata").is_object()) return;
  auto managers = object["metadata"].find("managedFields");
  if (managers != object["metadata"].end()) *managers = Json::parse(api::json_text(*managers), nullptr, false);
}

Result<Json> apply_one_patch(const Patch& patch, Json current, const api::Type& type) {
  switch (patch.kind) {
    case PatchKind::kJson:
      parse_managers(current, patch.body);
      return api::apply_json_patch(std::move(current), patch.body);
    case PatchKind::kMerge:
      return api::apply_merge_patch(std::move(current), patch.body);
    case PatchKind::kStrategicMerge:
      break;
  }
  return api::apply_strategic_merge(std::move(current), patch.body, type);
}

// What a patch has changed, as an object with the members on the way there.
Json touched_parts(const Patch& patch) {
  if (patch.kind == PatchKind::kMerge) return patch.body;
  Json touched = Json::object();
  for (const auto& operation : patch.body) {
    for (const char* name : {"path", "from"}) {
      Json* at = &touched;
      const std::string path = text_at(operation, name);
      for (std::size_t begin = 1, end = 0; (end = path.find('/', begin)) != std::string::npos; begin = end + 1) {
        at = &(*at)[path.substr(begin, end - begin)];
        if (at->is_null()) *at = Json::object();
      }
    }
  }
  return touched;
}

void append_as_shown(std::string& out, const Json& value, const api::Type* type, const Json& touched);

void append_member(std::string& out, const std::string& name, const Json& value, const api::Type* type,
                   const Json& touched) {
  api::append_name(out, name);
  append_as_shown(out, value, type, touched);
  out += ",";
}

void append_in_order_of_type(std::string& out, const Json& object, const api::Type& type) {
  for (const auto& field : type.fields) {
    if (field.is_inline) append_in_order_of_type(out, object, *field.type);
    const auto part = object.find(field.name);
    if (part != object.end()) append_member(out, field.name, *part, field.type, Json());
  }
}

// Appends a part of a patched document as Kubernetes prints it: the members of an object are in the order of its type,
// or sorted by name where the patch has changed something inside.
void append_as_shown(std::string& out, const Json& value, const api::Type* type, const Json& touched) {
  if (!value.is_structured()) {
    api::append_document(out, value);
    return;
  }
  out += value.is_array() ? "[" : "{";
  if (value.is_array()) {
    for (std::size_t i = 0; i < value.size(); ++i) {
      append_as_shown(out, value[i], type, member(touched, std::to_string(i)));
      out += ",";
    }
  } else if (type != nullptr && !touched.is_object()) {
    append_in_order_of_type(out, value, *type);
  } else {
    for (const auto& [name, part] : value.items()) {
      const api::Field* field = type != nullptr ? type->find(name) : nullptr;
      append_member(out, name, part, field != nullptr ? field->type : nullptr, member(touched, name));
    }
  }
  if (out.back() == ',') out.pop_back();
  out += value.is_array() ? "]" : "}";
}

std::string as_shown(const Json& document, const api::Type* type, const Json& touched) {
  std::string out;
  append_as_shown(out, document, type, touched);
  return out;
}

// The error when the patched document is not a valid object of the kind. It shows the patch for a strategic merge, and
// the patched document for the others. Source: applyPatchToCurrentObject of jsonPatcher and smpPatcher in
// k8s.io/apiserver.
Status invalid_result(const Patch& patch, const Json& document, const api::Type* type, std::string_view why) {
  bool is_strategic = patch.kind == PatchKind::kStrategicMerge;
  std::vector<StatusCause> causes;
  causes.push_back(api::field::invalid(
      "patch", is_strategic ? api::merge_list::go_printed(patch.body) : as_shown(document, type, touched_parts(patch)),
      why));
  return api::invalid("", "", std::move(causes));
}

// Kubernetes adds no prefix to the errors of a strategic merge.
Status unreadable_patch(PatchKind kind, const std::string& why) {
  return api::bad_request((kind == PatchKind::kStrategicMerge ? "" : "error decoding patch: ") + why);
}

std::string patch_type_error(const Json& found, const std::string& into, const char* wanted) {
  const std::string name = found.is_boolean() ? "bool" : found.type_name();
  return "json: cannot unmarshal " + name + " into Go " + into + " of type " + wanted;
}

// Go reads null as a list without operations, or as an operation without members.
void replace_null_operations(Json& body) {
  if (body.is_null()) body = Json::array();
  if (!body.is_array()) return;
  for (Json& operation : body) {
    if (operation.is_null()) operation = Json::object();
  }
}

// An error message when the body is not of the JSON type that the patch needs, or "".
std::string shape_error(PatchKind kind, const Json& body, bool checks_fields) {
  if (kind != PatchKind::kJson) {
    return body.is_object() ? "" : patch_type_error(body, "value", "map[string]interface {}");
  }
  if (!body.is_array()) return patch_type_error(body, "value", "[]handlers.jsonPatchOp");
  for (const auto& operation : body) {
    if (!operation.is_object()) return patch_type_error(operation, "value", "handlers.jsonPatchOp");
    if (!checks_fields) continue;
    for (const std::string name : {"op", "path", "from"}) {
      const Json& value = member(operation, name);
      if (value.is_string() || value.is_null()) continue;
      return patch_type_error(value, "struct field jsonPatchOp." + name, "string");
    }
  }
  return "";
}

Result<Json> make_patched(RequestContext& ctx, const api::Schema& schema, const Endpoint& endpoint, const Patch& patch,
                          const Json& stored) {
  Json converted;
  if (endpoint.is_converted()) {
    converted = stored;
    endpoint.from_stored(converted);
  }
  const Json& current = endpoint.is_converted() ? converted : stored;
  auto patched = apply_patch(ctx, schema, *endpoint.kind, patch, current);
  if (!patched) return patched;
  endpoint.to_stored(*patched);
  if (endpoint.strategy->set_defaults) endpoint.strategy->set_defaults(*patched);
  return patched;
}

}  // namespace

bool is_apply_patch(const RequestContext& ctx) {
  return ctx.request.headers.get("Content-Type").starts_with("application/apply-patch+yaml");
}

Result<Patch> decode_patch(const RequestContext& ctx) {
  auto kind = patch_kind(ctx);
  if (!kind) return std::unexpected(kind.error());
  if (ctx.request.body.size() > api::kMaxJsonBytes) {
    return failure(api::too_large("limit is " + std::to_string(api::kMaxJsonBytes)));
  }
  Patch out;
  out.kind = *kind;
  auto body = api::parse_json(ctx.request.body, &out.duplicates);
  if (!body) return failure(unreadable_patch(out.kind, body.error().message()));
  if (out.kind == PatchKind::kJson) replace_null_operations(*body);
  const auto why = shape_error(out.kind, *body, ctx.url.get("fieldValidation") != "Ignore");
  if (!why.empty()) return failure(unreadable_patch(out.kind, why));
  if (ctx.audited) ctx.audited->note_patch(*body);
  out.body = std::move(*body);
  return out;
}

Result<Json> apply_patch(RequestContext& ctx, const api::Schema& schema, const api::KindInfo& kind, const Patch& patch,
                         const Json& current) {
  auto patched = apply_one_patch(patch, current, *kind.type);
  if (!patched) return patched;
  // Decoding consumes the document. Some errors show it, so it is built again for them.
  auto invalid = [&](std::string_view why) {
    auto document = apply_one_patch(patch, current, *kind.type);
    if (document && kind.custom) *document = Json::parse(api::json_text(*document), nullptr, false);  // all is sorted
    return failure(invalid_result(patch, document ? *document : Json(), kind.custom ? nullptr : kind.type, why));
  };
  if (!kind.custom) keep_managers_reset(*patched, *patched);
  auto wording =
      patch.kind == PatchKind::kStrategicMerge ? api::Wording::kStrategicMerge : api::Wording::kPatchedDocument;
  auto decoded = kind.custom ? decode_custom_object(custom_kind(kind), std::move(*patched))
                             : api::decode_document(schema, kind, std::move(*patched), wording);
  if (!decoded) return invalid(decoded.error().message());
  auto warnings = patch.duplicates;
  warnings.insert(warnings.end(), decoded->warnings.begin(), decoded->warnings.end());
  if (auto ok = apply_field_validation(ctx, kind, warnings); !ok) {
    std::string all = "strict decoding error: ";
    for (std::size_t i = 0; i < warnings.size(); ++i) all += (i == 0 ? "" : ", ") + warnings[i];
    return invalid(all);
  }
  api::apply_defaults(*kind.type, decoded->object);
  return std::move(decoded->object);
}

awaitable<http::Response> patch(HubPtr hub, RequestPtr ctx, Endpoint endpoint) {
  if (is_apply_patch(*ctx)) co_return co_await apply(hub, ctx, endpoint);
  auto output = negotiate_output(*ctx, false);
  if (!output) co_return status_response(*ctx, output.error());
  if (ctx->url.has("force")) {
    auto forced = api::field::forbidden("force", "may not be specified for non-apply patch");
    co_return status_response(*ctx, invalid_options("PatchOptions", std::move(forced)));
  }
  if (auto ok = check_write_options(*ctx, "PatchOptions"); !ok) co_return status_response(*ctx, ok.error());
  auto decode = [&] { return decode_patch(*ctx); };
  auto decoded = co_await run_aside(hub->options.worker, ctx->request.body.size(), decode);
  if (!decoded) co_return status_response(*ctx, decoded.error());
  FreedAside call_holder(hub->options.worker, ctx->request.body.size(), std::make_shared<UpdateCall>());
  const auto& call = call_holder.value;
  call->endpoint = endpoint;
  call->namespace_ = ctx->info.namespace_;
  call->name = ctx->info.name;
  call->subresource = ctx->info.subresource;
  call->is_patch = true;
  call->stage = "decoding";
  call->make_wanted = [ctx, endpoint, body = std::move(*decoded)](const Json* current) -> Result<Json> {
    return make_patched(*ctx, *ctx->schema, endpoint, body, *current);
  };
  auto updated = co_await run_update(hub, ctx, call);
  if (!updated) co_return status_response(*ctx, updated.error());
  co_return object_response(*ctx, endpoint, *output, 200, updated->object->object, hub->env.clock.wall());
}

}  // namespace kubeloop::apiserver
