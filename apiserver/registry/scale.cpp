// Handles the subresource `scale`. A Scale is not stored: it is computed from an object with replicas, such as a
// Deployment, and writing it changes that object's spec.replicas.
#include "apiserver/registry/verbs.hpp"

#include <fmt/core.h>

#include "apiserver/hub/output.hpp"
#include "apiserver/kinds/custom/columns.hpp"
#include "apiserver/kinds/custom/objects.hpp"
#include "apiserver/kinds/strategies/pods/pods.hpp"
#include "apiserver/registry/body.hpp"
#include "apiserver/registry/commit.hpp"
#include "apiserver/registry/managers.hpp"
#include "apiserver/registry/read.hpp"
#include "apiserver/registry/update.hpp"
#include "apiserver/request/responses.hpp"
#include "libs/api/apply/scale_managers.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/http/query_switch.hpp"

namespace kubeloop::apiserver {
namespace {

using api::scale_kind;

constexpr const char* kPrinter = "scales.autoscaling";

const ScalePaths& scale_paths(const api::KindInfo& kind) {
  static const ScalePaths kBuiltin{".spec.replicas", ".status.replicas", ""};
  return kind.custom ? *custom_kind(kind).version().subresources.scale : kBuiltin;
}

std::string selector_of_scaled(const api::KindInfo& kind, const Json& parent) {
  if (!kind.custom) return api::selector_text(read_selector_spec(member(member(parent, "spec"), "selector")));
  const Json& text = value_at_path(parent, scale_paths(kind).labelSelectorPath);
  return text.is_string() ? text.get<std::string>() : "";
}

// A custom object need not have replicas.
bool lacks_replicas(const api::KindInfo& kind, const Json& parent) {
  return kind.custom && value_at_path(parent, scale_paths(kind).specReplicasPath).is_null();
}

Json scale_of(const api::KindInfo& kind, const Json& parent) {
  Json scale = Json::object();
  scale["apiVersion"] = "autoscaling/v1";
  scale["kind"] = "Scale";
  auto& metadata = scale["metadata"] = Json::object();
  for (const char* name : {"name", "namespace", "uid", "resourceVersion", "creationTimestamp"}) {
    const auto& value = member(member(parent, "metadata"), name);
    if (!value.is_null()) metadata[name] = value;
  }
  // Kubernetes' encoder leaves out 0 replicas.
  auto& spec = scale["spec"] = Json::object();
  const auto& wanted = value_at_path(parent, scale_paths(kind).specReplicasPath);
  if (wanted.is_number_integer() && wanted != 0) spec["replicas"] = wanted;
  auto& status = scale["status"] = Json::object();
  const auto& seen = value_at_path(parent, scale_paths(kind).statusReplicasPath);
  status["replicas"] = seen.is_number_integer() ? seen.get<std::int64_t>() : 0;
  auto selector = selector_of_scaled(kind, parent);
  if (!selector.empty()) status["selector"] = selector;
  return scale;
}

http::Response scale_response(const RequestContext& ctx, const Output& output, const api::KindInfo& kind,
                              const Json& parent, WallTime now) {
  Json scale = scale_of(kind, parent);
  if (!kind.custom || output.format.transform != Transform::kTable) {
    return object_tree_response(ctx, output, 200, kPrinter, std::move(scale), now);
  }
  static const CustomColumns kColumns(Json::parse(R"([
    {"name": "Desired", "type": "integer", "jsonPath": ".spec.replicas"},
    {"name": "Available", "type": "integer", "jsonPath": ".status.replicas"},
    {"name": "Age", "type": "date", "jsonPath": ".metadata.creationTimestamp"}])"));
  const TableMetadata metadata{.resource_version = text_at(scale["metadata"], "resourceVersion")};
  const TableOptions options{output.include_object, true, "meta.k8s.io/" + output.format.transform_version};
  return json_response(ctx, 200, api::json_text(kColumns.table(std::vector<Json>(1, scale), now, metadata, options)));
}

api::ReplicaPaths replica_paths(const api::KindInfo& kind) {
  api::ReplicaPaths paths;
  paths[kind.api_version()] = scale_paths(kind).specReplicasPath;
  if (!kind.custom) return paths;
  for (const auto& other : custom_kind(kind).definition().versions()) {
    const auto& scale = other->version().subresources.scale;
    paths[other->info().api_version()] = scale ? scale->specReplicasPath : "";
  }
  return paths;
}

// Returns the wanted Scale with its managers, given the current one.
using MakeScale = std::function<Result<Json>(const Json& current)>;

Result<void> validate_scale(const UpdateCall& call, const Json& scale) {
  const auto& replicas = member(member(scale, "spec"), "replicas");
  if (call.endpoint.kind->custom) return {};  // the validation of the parent refuses it
  if (!replicas.is_number_integer() || replicas.get<std::int64_t>() >= 0) return {};
  std::vector<StatusCause> causes;
  causes.push_back(api::field::invalid("spec.replicas", replicas, "must be greater than or equal to 0"));
  return failure(api::invalid("Scale.autoscaling", call.name, std::move(causes)));
}

Result<void> check_uid(const UpdateCall& call, const Json& scale, const Json& parent) {
  auto wanted = text_at(member(scale, "metadata"), "uid");
  auto found = text_at(member(parent, "metadata"), "uid");
  if (wanted.empty() || wanted == found) return {};
  auto resource = call.endpoint.kind->plural + "/scale." + call.endpoint.kind->group;
  auto detail = fmt::format("Precondition failed: UID in precondition: {}, UID in object meta: {}", wanted, found);
  return failure(api::conflict(resource, call.name, detail));
}

void set_replicas(const api::KindInfo& kind, const Json& scale, Json& parent) {
  set_value_at_path(parent, scale_paths(kind).specReplicasPath, number_at(member(scale, "spec"), "replicas"));
}

// The parent with the replicas and the resourceVersion of the wanted Scale. The update checks that resourceVersion.
Result<Json> scaled_parent(const UpdateCall& call, const MakeScale& make_scale, const Json& parent) {
  constexpr std::int64_t kNotSet = std::numeric_limits<std::int32_t>::min();
  const api::KindInfo& kind = *call.endpoint.kind;
  Json current = scale_of(kind, parent);
  if (lacks_replicas(kind, parent)) current["spec"]["replicas"] = kNotSet;
  const auto paths = replica_paths(kind);
  api::copy_managers_to_scale(parent, paths, current);
  auto scale = make_scale(current);
  if (!scale) return scale;
  if (kind.custom && number_at(member(*scale, "spec"), "replicas") == kNotSet) {
    const auto path = api::go_quoted(scale_paths(kind).specReplicasPath);
    return failure(api::bad_request("the spec replicas field " + path + " cannot be empty"));
  }
  if (auto ok = check_matches_url(call, *scale); !ok) return std::unexpected(ok.error());
  if (auto ok = validate_scale(call, *scale); !ok) return std::unexpected(ok.error());
  if (auto ok = check_uid(call, *scale, parent); !ok) return std::unexpected(ok.error());
  Json out = parent;
  set_replicas(kind, *scale, out);
  api::copy_managers_from_scale(*scale, paths, kind, out);
  const auto& revision = text_at(member(*scale, "metadata"), "resourceVersion");
  if (!revision.empty() || !kind.custom) out["metadata"]["resourceVersion"] = revision;
  return out;
}

awaitable<http::Response> write_scale(HubPtr hub, RequestPtr ctx, Endpoint endpoint, Output output, MakeScale make) {
  auto call = std::make_shared<UpdateCall>();
  call->endpoint = endpoint;
  call->namespace_ = ctx->info.namespace_;
  call->name = ctx->info.name;
  call->subresource = ctx->info.subresource;
  call->stage = "decoding";
  call->scale = ScaleView{std::bind_front(scale_of, std::cref(*endpoint.kind)),
                          std::bind_front(set_replicas, std::cref(*endpoint.kind))};
  // A plain pointer is safe, because `call` owns this function.
  call->make_wanted = [self = call.get(), make = std::move(make)](const Json* parent) {
    return scaled_parent(*self, make, *parent);
  };
  auto updated = co_await run_update(hub, ctx, call);
  if (!updated) co_return status_response(*ctx, updated.error());
  const Json parent = object_tree(endpoint, *updated->object->object);
  co_return scale_response(*ctx, output, *endpoint.kind, parent, hub->env.clock.wall());
}

Result<MakeScale> read_put_scale(const RequestPtr& ctx, const api::FieldManager& manager) {
  if (auto ok = check_write_options(*ctx, "UpdateOptions"); !ok) return failure(ok.error());
  auto body = decode_body(*ctx, *ctx->schema, scale_kind());
  if (!body) return failure(body.error());
  return [body = std::move(*body), manager](const Json& current) -> Result<Json> {
    Json scale = body;
    api::record_update(scale_kind(), current, manager, scale);
    return scale;
  };
}

Result<MakeScale> read_scale_patch(const RequestPtr& ctx, const api::FieldManager& manager) {
  if (auto ok = check_write_options(*ctx, "PatchOptions"); !ok) return failure(ok.error());
  auto patch = decode_patch(*ctx);
  if (!patch) return failure(patch.error());
  return [ctx, patch = std::move(*patch), manager](const Json& current) {
    auto scale = apply_patch(*ctx, *ctx->schema, scale_kind(), patch, current);
    if (scale) api::record_update(scale_kind(), current, manager, *scale);
    return scale;
  };
}

// Kubernetes finds conflicts in the Scale of a custom object, but then fails to convert it, unless nothing changes. If
// nobody owns the replicas, it fails sooner.
Status unconverted_custom_scale(const std::string& step) {
  return api::plain_error(fmt::format(
      "failed to {} to proper version: request to convert CR to an invalid group/version: autoscaling/v1", step));
}

Result<Json> applied_scale(const RequestContext& ctx, bool is_custom, const Json& configuration,
                           const api::FieldManager& manager, const Json& current) {
  if (is_custom && !current["metadata"].contains("managedFields")) {
    return failure(unconverted_custom_scale(
        "create manager for existing fields: failed to convert live object (/; autoscaling/v1, Kind=Scale)"));
  }
  const bool is_forced = http::is_switched_on(ctx.url, "force");
  auto scale = api::apply_configuration(scale_kind(), current, configuration, manager, is_forced);
  if (!scale) return scale;
  const bool is_changed = !is_same_but(*scale, current, "metadata") ||
                          !is_same_but(member(*scale, "metadata"), current["metadata"], "managedFields");
  const std::string step = "convert new object (" + api::shown_identity(configuration) + ")";
  if (is_custom && is_changed) return failure(unconverted_custom_scale(step));
  auto decoded = api::decode_document(*ctx.schema, scale_kind(), std::move(*scale), api::Wording::kStrategicMerge);
  if (decoded) return std::move(decoded->object);
  return failure(api::plain_error(fmt::format("failed to {} to proper version: {}", step, decoded.error().message())));
}

Result<MakeScale> read_applied_scale(const RequestPtr& ctx, bool is_custom, const api::FieldManager& manager) {
  if (auto ok = check_apply_options(*ctx); !ok) return failure(ok.error());
  auto configuration = read_configuration(*ctx);
  if (!configuration) return failure(configuration.error());
  return [ctx, is_custom, configuration = std::move(*configuration), manager](const Json& current) {
    return applied_scale(*ctx, is_custom, configuration, manager, current);
  };
}

Result<MakeScale> read_scale_write(const RequestPtr& ctx, const api::KindInfo& kind, WallTime now) {
  const auto manager = manager_of(*ctx, now);
  if (ctx->info.verb == "update") return read_put_scale(ctx, manager);
  if (is_apply_patch(*ctx)) return read_applied_scale(ctx, kind.custom != nullptr, manager);
  return read_scale_patch(ctx, manager);
}

}  // namespace

awaitable<http::Response> scale(HubPtr hub, RequestPtr ctx, Endpoint endpoint) {
  auto output = negotiate_output(*ctx, false);
  if (!output) co_return status_response(*ctx, output.error());
  if (ctx->info.verb == "update" || ctx->info.verb == "patch") {
    auto make = read_scale_write(ctx, *endpoint.kind, hub->env.clock.wall());
    if (!make) co_return status_response(*ctx, make.error());
    co_return co_await write_scale(hub, ctx, endpoint, *output, std::move(*make));
  }
  auto object = co_await get_stored(hub, ctx, endpoint);
  if (!object) co_return status_response(*ctx, object.error());
  const Json parent = object_tree(endpoint, *(*object)->object);
  if (lacks_replicas(*endpoint.kind, parent)) {
    const auto path = api::go_quoted(scale_paths(*endpoint.kind).specReplicasPath);
    co_return status_response(*ctx, api::internal_error("the spec replicas field " + path + " does not exist"));
  }
  co_return scale_response(*ctx, *output, *endpoint.kind, parent, hub->env.clock.wall());
}

}  // namespace kubeloop::apiserver
