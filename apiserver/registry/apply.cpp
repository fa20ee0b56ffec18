// Handles server-side apply: a PATCH with the content type application/apply-patch+yaml. libs/api/apply/ decides; this
// file checks the request and writes the result like the body of a PUT.
#include "libs/api/apply/managed_fields.hpp"

#include <fmt/format.h>

#include "apiserver/audit/auditor.hpp"
#include "apiserver/hub/output.hpp"
#include "apiserver/kinds/custom/objects.hpp"
#include "apiserver/registry/body.hpp"
#include "apiserver/registry/managers.hpp"
#include "apiserver/registry/update.hpp"
#include "apiserver/registry/verbs.hpp"
#include "apiserver/request/responses.hpp"
#include "libs/api/apply/typed_fields.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/base/text.hpp"
#include "libs/base/worker_thread.hpp"
#include "libs/http/query_switch.hpp"

namespace kubeloop::apiserver {
namespace {

std::string shown_kind(const Json& object) {
  auto version = text_at(object, "apiVersion");
  return fmt::format("{}{}, Kind={}", version.find('/') == std::string::npos ? "/" : "", version,
                     text_at(object, "kind"));
}

// YAML's most frequent error in the words of Kubernetes, which names no line if it is the first.
std::string shown_yaml_error(const std::string& error) {
  const int line = std::atoi(error.c_str() + error.find(':') + 1);
  if (!error.ends_with("illegal map value")) return error;
  return fmt::format("yaml: {}mapping values are not allowed in this context",
                     line > 1 ? fmt::format("line {}: ", line) : "");
}

// Repeated keys are warnings, or errors with ?fieldValidation=Strict.
Result<Json> parse_configuration(RequestContext& ctx) {
  const std::string& body = ctx.request.body;
  if (body.size() > api::kMaxJsonBytes) {
    return failure(api::too_large("limit is " + std::to_string(api::kMaxJsonBytes)));
  }
  std::vector<std::string> duplicates;
  if (auto json = api::parse_json(body, &duplicates); json && duplicates.empty()) return json;
  auto documents = api::parse_yaml(body, "yaml", api::RepeatedKeys::kUseLast);
  if (!documents) {
    return failure(api::bad_request("error decoding YAML: error converting YAML to JSON: " +
                                    shown_yaml_error(documents.error().message)));
  }
  if (documents->empty()) return Json::object();
  auto& first = documents->front();
  const auto mode = ctx.url.get("fieldValidation");
  if (!first.repeated_keys.empty() && mode == "Strict") {
    return failure(api::bad_request(
        fmt::format("error strict decoding YAML: error converting YAML to JSON: yaml: unmarshal errors:\n  {}",
                    fmt::join(first.repeated_keys, "\n  "))));
  }
  if (mode != "Ignore") ctx.warnings = first.repeated_keys;
  return std::move(first.value);
}

Status not_applicable(const Json& configuration, const std::string& why) {
  const auto& metadata = member(configuration, "metadata");
  return api::plain_error(fmt::format("failed to create typed patch object ({}/{}; {}): {}",
                                      text_at(metadata, "namespace"), text_at(metadata, "name"),
                                      shown_kind(configuration), why));
}

// A custom object can be older than its schema, and have values of other types.
Result<void> check_live_types(const api::KindInfo& kind, Json& live) {
  Json metadata = std::exchange(live["metadata"], Json());
  const std::string errors = api::check_applied(*kind.type, live);
  live["metadata"] = std::move(metadata);
  std::vector<std::string_view> wrong_types;  // it may have duplicates
  for (std::string_view line : split(errors, '\n')) {
    if (line.contains(": expected ")) wrong_types.push_back(line.substr(line.find_first_not_of(' ')));
  }
  if (wrong_types.empty()) return {};
  std::string why = wrong_types.size() > 1 ? "errors:" : "";
  for (std::string_view error : wrong_types) why.append(why.empty() ? "" : "\n  ").append(error);
  return failure(api::plain_error(fmt::format(
      "failed to create manager for existing fields: failed to convert new object ({}/{}; {}) to smd typed: {}",
      text_at(live["metadata"], "namespace"), text_at(live["metadata"], "name"), shown_kind(live), why)));
}

Result<Json> make_applied(RequestContext& ctx, const Endpoint& endpoint, const Json& configuration,
                          const api::FieldManager& manager, const Json* stored) {
  Json live = stored ? *stored : Json::object();
  if (stored) endpoint.from_stored(live);
  const auto& kind = *endpoint.kind;
  if (stored && kind.custom) {
    if (auto ok = check_live_types(kind, live); !ok) return failure(ok.error());
  }
  auto applied = api::apply_configuration(kind, live, configuration, manager, http::is_switched_on(ctx.url, "force"));
  if (!applied) return applied;
  auto decoded = kind.custom
                     ? decode_custom_object(custom_kind(kind), std::move(*applied), /*is_applied=*/true)
                     : api::decode_document(*ctx.schema, kind, std::move(*applied), api::Wording::kPatchedDocument);
  if (!decoded) return failure(not_applicable(configuration, decoded.error().message));
  if (kind.is_namespaced) decoded->object["metadata"]["namespace"] = ctx.info.namespace_;
  api::apply_defaults(*kind.type, decoded->object);
  endpoint.to_stored(decoded->object);
  if (endpoint.strategy->set_defaults) endpoint.strategy->set_defaults(decoded->object);
  return std::move(decoded->object);
}

}  // namespace

Result<Json> read_configuration(RequestContext& ctx, const api::KindInfo& kind, const UpdateCall& call) {
  auto parsed = parse_configuration(ctx);
  if (!parsed) return parsed;
  const Json& configuration = *parsed;
  if (ctx.audited) ctx.audited->note_patch(configuration);
  if (text_at(configuration, "apiVersion") != kind.api_version() || text_at(configuration, "kind") != kind.kind) {
    return failure(api::bad_request("invalid object type: " + shown_kind(configuration)));
  }
  if (!member(member(configuration, "metadata"), "managedFields").empty()) {
    return failure(api::bad_request("metadata.managedFields must be nil"));
  }
  if (auto why = api::check_applied(*kind.type, configuration); !why.empty()) {
    return failure(not_applicable(configuration, why));
  }
  Json named = configuration;  // the check also fills in what the configuration leaves out
  if (auto ok = check_matches_url(call, named); !ok) return std::unexpected(ok.error());
  return parsed;
}

Result<void> check_apply_options(const RequestContext& ctx) {
  if (auto ok = check_write_options(ctx, "PatchOptions"); !ok) return ok;
  if (!ctx.url.get("fieldManager").empty()) return {};
  return failure(invalid_options("PatchOptions", api::field::required("fieldManager", "is required for apply patch")));
}

awaitable<http::Response> apply(HubPtr hub, RequestPtr ctx, Endpoint endpoint) {
  auto output = negotiate_output(*ctx, false);
  if (!output) co_return status_response(*ctx, output.error());
  if (auto ok = check_apply_options(*ctx); !ok) co_return status_response(*ctx, ok.error());
  auto call = std::make_shared<UpdateCall>();
  call->endpoint = endpoint;
  call->namespace_ = ctx->info.namespace_;
  call->name = ctx->info.name;
  call->subresource = ctx->info.subresource;
  call->is_apply = true;
  call->may_create = call->subresource.empty();
  auto read = [&] { return read_configuration(*ctx, *endpoint.kind, *call); };
  auto configuration = co_await run_aside(hub->options.worker, ctx->request.body.size(), read);
  if (!configuration) co_return status_response(*ctx, configuration.error());
  call->stage = "decoding";
  call->make_wanted = [ctx, endpoint, body = std::move(*configuration),
                       manager = manager_of(*ctx, hub->env.clock.wall())](const Json* stored) {
    return make_applied(*ctx, endpoint, body, manager, stored);
  };
  auto updated = co_await run_update(hub, ctx, call);
  if (!updated) co_return status_response(*ctx, updated.error());
  int code = updated->is_created ? 201 : 200;
  co_return object_response(*ctx, endpoint, *output, code, updated->object->object, hub->env.clock.wall());
}

}  // namespace kubeloop::apiserver
