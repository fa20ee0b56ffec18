// Serves /openapi/v2, /openapi/v3 and the documents below it. Each version is made at the first request for it, on the
// worker thread. Source of the headers: the handlers of k8s.io/kube-openapi.
#include "apiserver/endpoints/endpoints.hpp"

#include <nlohmann/json.hpp>

#include "apiserver/authentication/authenticator.hpp"
#include "apiserver/negotiation.hpp"
#include "apiserver/responses.hpp"
#include "libs/api/schema/discovery.hpp"
#include "libs/api/schema/openapi_v2.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/worker_thread.hpp"

namespace kubeloop::apiserver {
namespace {

// A value that is computed once, aside. Requests that come meanwhile wait for it.
template <class T>
class MadeOnce {
 public:
  using Make = T (*)(const api::Schema&);

  awaitable<const T*> get(WorkerThread* worker, api::SchemaPtr schema, Make make) {
    while (is_being_made_) co_await attempt_ended_.wait();
    if (value_) co_return &*value_;
    is_being_made_ = true;
    const AtScopeEnd end([this] {
      is_being_made_ = false;
      attempt_ended_.notify();
    });
    auto work = [&] { return make(*schema); };
    value_ = co_await run_aside(worker, kLongWork + 1, work);
    co_return &*value_;
  }

 private:
  std::optional<T> value_;
  bool is_being_made_ = false;
  Signal attempt_ended_;
};

struct SwaggerForms {
  std::string json, protobuf;
  std::string hash;  // of the JSON
};

SwaggerForms make_swagger_forms(const api::Schema& schema) {
  const auto document = api::openapi_v2(schema);
  SwaggerForms forms;
  forms.json = document.dump();
  forms.protobuf = api::openapi_v2_protobuf(document);
  forms.hash = crypto::sha256_hex(forms.json);
  return forms;
}

// The first type in the Accept header that version 2 has; "" if there is none.
std::string_view swagger_media_type(const RequestContext& ctx) {
  for (const auto& clause : parse_accept(ctx.request.headers.get("Accept"))) {
    const auto& type = clause.type;
    if (type == "application/json" || type == "application/*" || type == "*/*") return "application/json";
    if (type == api::kOpenApiV2MediaType || type == api::kOpenApiV2AskedType) return api::kOpenApiV2MediaType;
  }
  return "";
}

http::Response swagger_response(const RequestContext& ctx, const SwaggerForms& forms, std::string_view media_type) {
  const bool is_protobuf = media_type == api::kOpenApiV2MediaType;
  http::Response response(200, std::string(media_type), is_protobuf ? forms.protobuf : forms.json);
  response.headers.set("Vary", "Accept");
  return with_etag(ctx, std::move(response), "\"" + forms.hash + (is_protobuf ? "-protobuf" : "") + "\"");
}

constexpr std::string_view kOpenApiV3Root = "/openapi/v3";

http::Response openapi_v3_response(const RequestContext& ctx, const std::vector<api::OpenApiDocument>& documents) {
  const auto path = std::string_view(ctx.info.path).substr(kOpenApiV3Root.size());
  if (path.empty()) {
    auto text = api::openapi_index(documents);
    const auto etag = "\"" + crypto::sha256_hex(text) + "\"";
    return with_etag(ctx, json_response(ctx, 200, std::move(text)), etag);
  }
  for (const auto& document : documents) {
    if (path.substr(1) != document.path) continue;
    auto response = with_etag(ctx, http::Response(200, "application/json", document.text), "\"" + document.hash + "\"");
    if (ctx.url.get("hash") == document.hash) {
      response.headers.set("Cache-Control", "public, immutable");
      response.headers.set("Expires", "Fri, 01 Jan 2100 00:00:00 GMT");
    }
    return response;
  }
  return http::Response(404, "text/plain; charset=utf-8", "");
}

}  // namespace

struct OpenApiDocuments {
  MadeOnce<SwaggerForms> v2;
  MadeOnce<std::vector<api::OpenApiDocument>> v3;
};

std::shared_ptr<OpenApiDocuments> SchemaDocuments::openapi(const api::Schema& schema) {
  follow(schema);
  if (!openapi_) openapi_ = std::make_shared<OpenApiDocuments>();
  return openapi_;
}

bool is_openapi_path(std::string_view path) {
  return path == "/openapi/v2" || path == kOpenApiV3Root || path.starts_with("/openapi/v3/");
}

awaitable<http::Response> serve_openapi(HubPtr hub, RequestPtr ctx) {
  const auto documents = hub->documents.openapi(*ctx->schema);
  if (ctx->info.path != "/openapi/v2") {
    const auto* all = co_await documents->v3.get(hub->options.worker, ctx->schema, api::openapi_documents);
    co_return openapi_v3_response(*ctx, *all);
  }
  const auto media_type = swagger_media_type(*ctx);
  if (media_type.empty()) co_return http::Response(406, "text/plain; charset=utf-8", "");
  const auto* forms = co_await documents->v2.get(hub->options.worker, ctx->schema, make_swagger_forms);
  co_return swagger_response(*ctx, *forms, media_type);
}

}  // namespace kubeloop::apiserver
