// Builds responses that contain an object, as the client asked for it: the whole object, a Table, or only its metadata.
// If possible, the stored JSON is sent unchanged. Otherwise the object is decoded into a "tree" (nlohmann::json) and
// converted. All of them are JSON; answer_format.hpp makes YAML or protobuf of it at the end of the request.
#pragma once
#include <string>

#include <nlohmann/json.hpp>

#include "apiserver/kinds/endpoint.hpp"
#include "apiserver/kinds/printers/table.hpp"
#include "apiserver/request/negotiation.hpp"
#include "apiserver/request/request_context.hpp"
#include "libs/api/object.hpp"

namespace kubeloop::apiserver {

struct Output {
  OutputFormat format;
  IncludeObject include_object = IncludeObject::kMetadata;

  // Whether stored objects can be sent as they are.
  bool is_plain(const Endpoint& endpoint) const {
    return format.transform == Transform::kNone && !endpoint.is_converted();
  }
};

// 406 when no clause of Accept fits, 400 for a bad includeObject.
Result<Output> negotiate_output(const RequestContext& ctx, bool is_watch);

// The object in the version of the path, with its resourceVersion (none when the revision is 0).
nlohmann::json object_tree(const Endpoint& endpoint, const api::Object& object);
// A PartialObjectMetadata of the object.
nlohmann::json partial_metadata(const nlohmann::json& object, const std::string& transform_version);

// The Table of objects of a built-in or custom kind.
nlohmann::json table_of(const api::KindInfo& kind, const std::vector<nlohmann::json>& objects, WallTime now,
                        const TableMetadata& metadata, const TableOptions& options);

// One object, given as a tree. A Table has the columns of `kind`, or without one those of `resource` (find_printer()).
http::Response object_tree_response(const RequestContext& ctx, const Output& output, int code,
                                    const std::string& resource, nlohmann::json tree, WallTime now,
                                    const api::KindInfo* kind = nullptr);
// One stored object.
http::Response object_response(const RequestContext& ctx, const Endpoint& endpoint, const Output& output, int code,
                               const api::ObjectPtr& object, WallTime now);

}  // namespace kubeloop::apiserver
