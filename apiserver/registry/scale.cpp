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
#include "libs/api/codec/json_text.hpp"
#include "libs/http/query_switch.hpp"

namespace kubeloop::apiserver {
namespace {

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

const api::KindInfo& scale_kind() {
  return *api::Schema::builtin().find_kind("autoscaling", "v1", "Scale");
}

// Returns the wanted Scale, given the current one.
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
  const auto& revision = text_at(member(*scale, "metadata"), "resourceVersion");
  if (!revision.empty() || !kind.custom) out["metadata"]["resourceVersion"] = revision;
  return out;
}

std::shared_ptr<UpdateCall> call_for(const RequestContext& ctx, const Endpoint& endpoint) {
  auto call = std::make_shared<UpdateCall>();
  call->endpoint = endpoint;
  call->namespace_ = ctx.info.namespace_;
  call->name = ctx.info.name;
  call->subresource = ctx.info.subresource;
  call->stage = "decoding";
  call->scale = ScaleView{std::bind_front(scale_of, std::cref(*endpoint.kind)),
                          std::bind_front(set_replicas, std::cref(*endpoint.kind))};
  return call;
}

awaitable<http::Response> write_scale(HubPtr hub, RequestPtr ctx, Output output, std::shared_ptr<UpdateCall> call) {
  const Endpoint& endpoint = call->endpoint;
  auto updated = co_await run_update(hub, ctx, call);
  if (!updated) co_return status_response(*ctx, updated.error());
  const Json parent = object_tree(endpoint, *updated->object->object);
  co_return scale_response(*ctx, output, *endpoint.kind, parent, hub->env.clock.wall());
}

awaitable<http::Response> put_scale(HubPtr hub, RequestPtr ctx, Endpoint endpoint, Output output) {
  if (auto ok = check_write_options(*ctx, "UpdateOptions"); !ok) co_return status_response(*ctx, ok.error());
  auto body = decode_body(*ctx, *ctx->schema, scale_kind());
  if (!body) co_return status_response(*ctx, body.error());
  MakeScale make = [scale = std::move(*body)](const Json&) -> Result<Json> { return scale; };
  auto call = call_for(*ctx, endpoint);
  // A plain pointer is safe, because `call` owns this function.
  call->make_wanted = [self = call.get(), make](const Json* parent) { return scaled_parent(*self, make, *parent); };
  co_return co_await write_scale(hub, ctx, output, call);
}

// Kubernetes finds conflicts in the Scale of a custom object, but then fails to convert it. If nobody owns the
// replicas, it fails sooner.
Status failed_custom_apply(const RequestContext& ctx, const api::KindInfo& kind, Json configuration,
                           const api::FieldManager& manager, const Json& parent) {
  auto applied = api::apply_configuration(kind, parent, configuration, manager, http::is_switched_on(ctx.url, "force"));
  if (!applied) return applied.error();
  set_value_at_path(configuration, scale_paths(kind).specReplicasPath, -1);
  const bool is_owned = !api::apply_configuration(kind, parent, configuration, manager, false);
  const auto step = is_owned ? "failed to convert new object (/" + ctx.info.name
                             : "failed to create manager for existing fields: failed to convert live object (/";
  return api::plain_error(step +
                          "; autoscaling/v1, Kind=Scale) to proper version: request to convert CR to an invalid "
                          "group/version: autoscaling/v1");
}

// The parent to which `manager` has applied the replicas of a Scale.
Result<Json> applied_parent(const RequestContext& ctx, const UpdateCall& call, const Json& scale,
                            const api::FieldManager& manager, const Json& parent) {
  if (auto ok = validate_scale(call, scale); !ok) return std::unexpected(ok.error());
  if (auto ok = check_uid(call, scale, parent); !ok) return std::unexpected(ok.error());
  const auto& kind = *call.endpoint.kind;
  Json configuration{{"apiVersion", kind.api_version()}, {"kind", kind.kind}};
  configuration["metadata"]["name"] = call.name;
  const Json& replicas = member(member(scale, "spec"), "replicas");
  if (!replicas.is_null()) set_replicas(kind, scale, configuration);
  if (kind.custom) return failure(failed_custom_apply(ctx, kind, std::move(configuration), manager, parent));
  // 0 replicas are absent in a Scale, so that to apply them is always a change.
  Json live = parent;
  if (number_at(live["spec"], "replicas") == 0) live["spec"].erase("replicas");
  auto applied = api::apply_configuration(kind, live, configuration, manager, http::is_switched_on(ctx.url, "force"));
  if (applied && !(*applied)["spec"].contains("replicas")) (*applied)["spec"]["replicas"] = 0;
  return applied;
}

awaitable<http::Response> apply_scale(HubPtr hub, RequestPtr ctx, Endpoint endpoint, Output output) {
  if (auto ok = check_apply_options(*ctx); !ok) co_return status_response(*ctx, ok.error());
  auto call = call_for(*ctx, endpoint);
  call->is_apply = true;
  auto scale = read_configuration(*ctx, scale_kind(), *call);
  if (!scale) co_return status_response(*ctx, scale.error());
  auto manager = manager_of(*ctx, hub->env.clock.wall());
  manager.shown_version = scale_kind().api_version();
  call->make_wanted = [self = call.get(), ctx, scale = std::move(*scale), manager](const Json* parent) {
    return applied_parent(*ctx, *self, scale, manager, *parent);
  };
  co_return co_await write_scale(hub, ctx, output, call);
}

awaitable<http::Response> patch_scale(HubPtr hub, RequestPtr ctx, Endpoint endpoint, Output output) {
  if (is_apply_patch(*ctx)) co_return co_await apply_scale(hub, ctx, endpoint, output);
  if (auto ok = check_write_options(*ctx, "PatchOptions"); !ok) co_return status_response(*ctx, ok.error());
  auto patch = decode_patch(*ctx);
  if (!patch) co_return status_response(*ctx, patch.error());
  MakeScale make = [ctx, patch = std::move(*patch)](const Json& current) -> Result<Json> {
    return apply_patch(*ctx, *ctx->schema, scale_kind(), patch, current);
  };
  auto call = call_for(*ctx, endpoint);
  call->make_wanted = [self = call.get(), make](const Json* parent) { return scaled_parent(*self, make, *parent); };
  co_return co_await write_scale(hub, ctx, output, call);
}

}  // namespace

awaitable<http::Response> scale(HubPtr hub, RequestPtr ctx, Endpoint endpoint) {
  auto output = negotiate_output(*ctx, false);
  if (!output) co_return status_response(*ctx, output.error());
  if (ctx->info.verb == "update") co_return co_await put_scale(hub, ctx, endpoint, *output);
  if (ctx->info.verb == "patch") co_return co_await patch_scale(hub, ctx, endpoint, *output);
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
