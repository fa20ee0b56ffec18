// Builds the answers that contain one object: the whole object, a Table or PartialObjectMetadata.
#include "apiserver/hub/output.hpp"

#include <fmt/format.h>

#include "apiserver/kinds/custom/columns.hpp"
#include "apiserver/kinds/custom/custom_kind.hpp"
#include "apiserver/request/responses.hpp"
#include "libs/api/codec/json_text.hpp"

namespace kubeloop::apiserver {

namespace {

// Why the form that the client asked for does not fit: metadata of one object for a list, or the reverse. "" if it
// fits.
std::string form_error(const RequestContext& ctx, const OutputFormat& format) {
  const bool is_list = ctx.info.verb == "list";
  if (format.transform != Transform::kPartialObjectMetadata || format.is_of_list == is_list) return "";
  if (!is_list && ctx.info.verb != "get") return "";
  const auto endpoint = find_endpoint(*ctx.schema, ctx.info.group, ctx.info.version, ctx.info.resource);
  if (!endpoint) return "";
  const auto package = ctx.info.group.empty() ? "core" : ctx.info.group.substr(0, ctx.info.group.find('.'));
  return fmt::format("you requested {}, but the requested object is {} (*{}.{})",
                     is_list ? "PartialObjectMetadata" : "PartialObjectMetadataList", is_list ? "a list" : "not a list",
                     package, is_list ? endpoint->kind->list_kind : endpoint->kind->kind);
}

}  // namespace

Result<Output> negotiate_output(const RequestContext& ctx, bool is_watch) {
  auto format = negotiate(ctx.request.headers.get("Accept"));
  if (!format) return failure(api::not_acceptable(media_types()));
  if (is_watch && format->format == Format::kYaml) return failure(api::not_acceptable(media_types(true)));
  if (auto why = form_error(ctx, *format); !why.empty()) return failure(406, "NotAcceptable", std::move(why));
  auto include = parse_include_object(ctx.url.get("includeObject"));
  if (!include) return std::unexpected(include.error());
  Output out;
  out.format = *format;
  out.include_object = *include;
  return out;
}

Json object_tree(const Endpoint& endpoint, const api::Object& object) {
  Json tree = object.copy_document();
  endpoint.from_stored(tree);
  return tree;
}

Json partial_metadata(const Json& object, const std::string& transform_version) {
  Json out = Json::object();
  out["kind"] = "PartialObjectMetadata";
  out["apiVersion"] = "meta.k8s.io/" + transform_version;
  out["metadata"] = member(object, "metadata");
  return out;
}

Json table_of(const api::KindInfo& kind, const std::vector<Json>& objects, WallTime now, const TableMetadata& metadata,
              const TableOptions& options) {
  if (kind.custom) return custom_kind(kind).columns().table(objects, now, metadata, options);
  TableOptions gated = options;
  gated.gates = kind.gates;
  return make_table(kind.group_resource(), objects, now, metadata, gated);
}

http::Response object_tree_response(const RequestContext& ctx, const Output& output, int code,
                                    const std::string& resource, Json tree, WallTime now, const api::KindInfo* kind) {
  if (output.format.transform == Transform::kPartialObjectMetadata) {
    tree = partial_metadata(tree, output.format.transform_version);
  } else if (output.format.transform == Transform::kTable) {
    TableMetadata metadata;
    metadata.resource_version = text_at(member(tree, "metadata"), "resourceVersion");
    TableOptions options;
    options.gates = ctx.schema->gates();
    options.include_object = output.include_object;
    options.api_version = "meta.k8s.io/" + output.format.transform_version;
    std::vector<Json> rows;
    rows.push_back(std::move(tree));
    tree = kind ? table_of(*kind, rows, now, metadata, options) : make_table(resource, rows, now, metadata, options);
  }
  return json_response(ctx, code, api::json_text(tree));
}

http::Response object_response(const RequestContext& ctx, const Endpoint& endpoint, const Output& output, int code,
                               const api::ObjectPtr& object, WallTime now) {
  if (output.is_plain(endpoint) && object->revision() != 0 && !wants_pretty(ctx.request, ctx.url)) {
    return http::Response(code, "application/json", std::make_shared<const api::ObjectBody>(object));
  }
  auto tree = object_tree(endpoint, *object);
  return object_tree_response(ctx, output, code, endpoint.kind->group_resource(), std::move(tree), now, endpoint.kind);
}

}  // namespace kubeloop::apiserver
