// Builds the OpenAPI v3 documents, one for each part of the API, and the index that lists them.
// openapi_components.cpp makes the schemas in a document, openapi_paths.cpp the paths.
#include "libs/api/schema/discovery.hpp"

#include <nlohmann/json.hpp>

#include "libs/api/openapi/openapi_parts.hpp"
#include "libs/base/crypto/encoding.hpp"

namespace kubeloop::api {
namespace {

using nlohmann::json;

json document_of(const Schema& schema, const OpenApiPart& part) {
  json paths = json::object();
  OpenApiComponents components(schema);
  add_openapi_part(part, components, paths);
  json document;
  document["openapi"] = "3.0.0";
  document["info"] = openapi_info(schema.gates().release());
  document["paths"] = std::move(paths);
  document["components"]["schemas"] = components.take();
  return document;
}

}  // namespace

json openapi_info(KubernetesRelease release) {
  return {{"title", "Kubernetes"}, {"version", release.version()}};
}

std::vector<OpenApiDocument> openapi_documents(const Schema& schema) {
  std::vector<OpenApiDocument> documents;
  for (const auto& part : openapi_parts(schema)) {
    OpenApiDocument document;
    document.path = part.path;
    document.text = document_of(schema, part).dump();
    document.hash = crypto::sha256_hex(document.text);
    documents.push_back(std::move(document));
  }
  return documents;
}

std::string openapi_index(const std::vector<OpenApiDocument>& documents) {
  json index;
  index["paths"] = json::object();
  for (const OpenApiDocument& document : documents) {
    index["paths"][document.path]["serverRelativeURL"] = "/openapi/v3/" + document.path + "?hash=" + document.hash;
  }
  return index.dump();
}

}  // namespace kubeloop::api
