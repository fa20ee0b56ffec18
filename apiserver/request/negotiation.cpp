// Parses the Accept header and chooses the best format that the hub supports.
#include "apiserver/request/negotiation.hpp"

#include <algorithm>
#include <array>

#include "libs/api/codec/protobuf.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr std::array kFormats{std::pair{Format::kJson, std::string_view("application/json")},
                              std::pair{Format::kYaml, std::string_view("application/yaml")},
                              std::pair{Format::kProtobuf, api::kProtobufMediaType}};

// Nothing when it is no media type.
std::optional<MediaClause> read_clause(std::string_view text) {
  MediaClause clause;
  const auto parts = split(text, ';');
  const auto type = trim(parts[0], " ");
  if (std::ranges::count(type, '/') > 1 || (type != "*" && !type.contains('/'))) return std::nullopt;
  clause.type = type == "*" ? "*/*" : type;
  for (std::size_t i = 1; i < parts.size(); ++i) {
    const auto equals = parts[i].find('=');
    if (equals == std::string_view::npos) continue;
    const auto name = trim(parts[i].substr(0, equals), " "), value = trim(parts[i].substr(equals + 1), " ");
    if (value.empty() || value.contains('=')) continue;
    if (name != "q") {
      clause.params[std::string(name)] = value;
    } else {
      clause.q = leading_number<decltype(clause.q)>(value);
    }
  }
  return clause;
}

// Not an order, because a type without a wildcard goes before one with it whatever their q is. So the result depends on
// the steps of the sorting, which are those of Go for short lists.
bool goes_before(const MediaClause& a, const MediaClause& b) {
  if (a.q > b.q) return true;
  if (!a.type.starts_with("*/") && b.type.starts_with("*/")) return true;
  return !a.type.ends_with("/*") && b.type.ends_with("/*");
}

// The transformation that the parameters ask for. False when it does not exist.
bool read_transform(const std::map<std::string, std::string>& params, OutputFormat& out) {
  auto param = [&](const char* name) {
    const auto it = params.find(name);
    return it == params.end() ? std::string() : it->second;
  };
  out.transform_version = param("v");
  const auto as = param("as");
  if (param("g") != "meta.k8s.io" || (out.transform_version != "v1" && out.transform_version != "v1beta1"))
    return false;
  out.is_of_list = as == "PartialObjectMetadataList";
  out.transform = as == "Table" ? Transform::kTable : Transform::kPartialObjectMetadata;
  return as == "Table" ? out.format != Format::kProtobuf : out.is_of_list || as == "PartialObjectMetadata";
}

std::optional<OutputFormat> fit(const MediaClause& clause, Format format, bool may_transform) {
  OutputFormat out;
  out.format = format;
  for (const auto& [name, value] : clause.params) {
    if (name == "stream" && (format == Format::kYaml || value != "watch")) return std::nullopt;
    if (name == "sv" && (!may_transform || value != "v1")) return std::nullopt;
  }
  const auto& params = clause.params;
  if (!params.contains("as") && !params.contains("g") && !params.contains("v")) return out;
  if (!may_transform || !read_transform(params, out)) return std::nullopt;
  return out;
}

template <class Matches>
bool names_type(std::string_view header, Matches matches) {
  return std::ranges::any_of(split(header, ','),
                             [&](std::string_view part) { return matches(trim(part.substr(0, part.find(';')), " ")); });
}

}  // namespace

std::vector<MediaClause> parse_accept(std::string_view header) {
  std::vector<MediaClause> clauses;
  for (auto part : split(header.empty() ? "*/*" : header, ',')) {
    auto clause = read_clause(trim(part, " "));
    if (!clause) continue;
    clauses.push_back(std::move(*clause));
    for (auto i = clauses.size() - 1; i > 0 && goes_before(clauses[i], clauses[i - 1]); --i) {
      std::swap(clauses[i], clauses[i - 1]);
    }
  }
  return clauses;
}

std::optional<OutputFormat> negotiate(std::string_view accept, bool may_transform) {
  // A shortcut for our own components, which always send this.
  if (accept.empty() || accept == "application/json") return OutputFormat();
  for (const auto& clause : parse_accept(accept)) {
    for (const auto& [format, type] : kFormats) {
      if (clause.type != type && clause.type != "application/*" && clause.type != "*/*") continue;
      if (auto out = fit(clause, format, may_transform)) return out;
    }
  }
  return std::nullopt;
}

std::vector<std::string> media_types(bool is_stream) {
  std::vector<std::string> out;
  for (const auto& [format, type] : kFormats) {
    if (!is_stream) out.emplace_back(type);
    if (is_stream && format != Format::kYaml) out.push_back(std::string(type) + ";stream=watch");
  }
  return out;
}

std::optional<Status> media_type_error(const http::Request& request, bool is_collection) {
  constexpr std::string_view kPatches[] = {"application/json-patch+json", "application/merge-patch+json",
                                           "application/strategic-merge-patch+json", "application/apply-patch+yaml"};
  const auto is_patch = [&](std::string_view type) { return std::ranges::count(kPatches, type) != 0; };
  if (request.method == "PATCH" && !names_type(request.headers.get("Content-Type"), is_patch)) {
    return Status(415, "UnsupportedMediaType", "415: Unsupported Media Type");
  }
  const auto accept = request.headers.get("Accept");
  const auto is_format = [](std::string_view type) {
    return type == "*/*" || std::ranges::any_of(kFormats, [&](const auto& one) { return one.second == type; });
  };
  if (accept.empty() || accept == "application/json" || names_type(accept, is_format)) return std::nullopt;
  std::string available;
  for (const bool is_stream : {false, true}) {
    if (is_stream && !is_collection) break;
    for (const auto& type : media_types(is_stream)) available += (available.empty() ? "" : ", ") + type;
  }
  return Status(406, "NotAcceptable", "406: Not Acceptable\n\nAvailable representations: " + available);
}

namespace {

bool asks_for_pretty(const http::Request& request, const http::Url& url) {
  if (const auto value = url.get("pretty"); !value.empty()) {
    return value == "1" || value == "t" || value == "T" || value == "true" || value == "True" || value == "TRUE";
  }
  const auto agent = request.headers.get("User-Agent");
  return request.headers.get("Accept").contains("pretty=1") || agent.starts_with("curl") || agent.starts_with("Wget") ||
         agent.starts_with("Mozilla/5.0");
}

}  // namespace

bool wants_pretty(const http::Request& request, const http::Url& url) {
  if (!asks_for_pretty(request, url)) return false;
  const auto format = negotiate(request.headers.get("Accept"), true);
  return !format || format->format == Format::kJson;  // the others are made from compact JSON
}

}  // namespace kubeloop::apiserver
