// Chooses the format of a response from the Accept header: JSON, YAML or protobuf; whole objects, a Table, or only
// metadata. Pure functions. Source: k8s.io/apiserver/pkg/endpoints/handlers/negotiation, go-restful and goautoneg.
#pragma once
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "libs/http/message.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::apiserver {

struct MediaClause {
  std::string type;                           // "application/json"
  std::map<std::string, std::string> params;  // without q
  double q = 1;
};

// The clauses of an Accept header, the preferred ones first. An empty header means */*.
std::vector<MediaClause> parse_accept(std::string_view header);

enum class Format { kJson, kYaml, kProtobuf };
enum class Transform { kNone, kTable, kPartialObjectMetadata };

struct OutputFormat {
  Format format = Format::kJson;
  Transform transform = Transform::kNone;
  std::string transform_version = "v1";  // of meta.k8s.io: v1 or v1beta1
  bool is_of_list = false;               // the client asked for PartialObjectMetadataList
};

// Nothing when no clause fits: answer 406. `may_transform` is false for errors, which are always whole.
std::optional<OutputFormat> negotiate(std::string_view accept, bool may_transform = true);

// The media types of the responses, in the order in which the server prefers them, and those of watches.
std::vector<std::string> media_types(bool is_stream = false);

// The 406 or 415 with which the router refuses a request to a resource when no media type of its headers is known;
// "application/*" is none.
std::optional<Status> media_type_error(const http::Request& request, bool is_collection);

// Whether to indent JSON: as ?pretty or the Accept header says, else for clients whose output people read (curl, wget,
// browsers).
bool wants_pretty(const http::Request& request, const http::Url& url);

}  // namespace kubeloop::apiserver
