// Rewrites the headers of a request that is passed on, and those of its answer.
#include "apiserver/aggregation/proxy.hpp"

#include "apiserver/authentication/authentication.hpp"
#include "apiserver/request/responses.hpp"

namespace kubeloop::apiserver {
namespace {

void name_user_in_headers(const User& user, http::Headers& headers) {
  headers.set("X-Remote-User", user.name);
  if (!user.uid.empty()) headers.set("X-Remote-Uid", user.uid);
  for (const auto& group : user.groups) headers.add("X-Remote-Group", group);
  for (const auto& [key, values] : user.extra) {
    for (const auto& value : values) headers.add("X-Remote-Extra-" + http::url_encode(key), value);
  }
}

// A name from a certificate or a token may hold anything, and must not become a further header.
bool has_line_break_in_header(const http::Headers& headers) {
  for (const auto& [name, value] : headers.fields()) {
    if (value.find_first_of(std::string_view("\r\n\0", 3)) != std::string::npos) return true;
  }
  return false;
}

// They describe one connection, not the message.
void remove_connection_headers(http::Headers& headers) {
  for (const char* name : {"Host", "Content-Length", "Transfer-Encoding", "Keep-Alive", "TE", "Trailer", "Expect",
                           "Proxy-Authorization", "Proxy-Authenticate", "Proxy-Connection"}) {
    headers.erase(name);
  }
  // A client could name X-Remote-Group in it, which a further proxy would then drop.
  headers.erase("Connection");
  if (headers.has("Upgrade")) headers.add("Connection", "Upgrade");
}

http::Request request_to_pass_on(const HubState& hub, const RequestContext& ctx) {
  http::Request request(ctx.request.method, ctx.request.target);
  request.body = ctx.request.body;
  auto& headers = request.headers = ctx.request.headers;
  remove_credentials(headers, hub.serving.authentication->options().front_proxy);
  remove_connection_headers(headers);
  headers.set("Kubeloop-Relays", "true");  // for our HTTP client, which then does not wait for the whole body
  headers.set("Audit-Id", ctx.audit_id);
  headers.set("X-Forwarded-Host", std::string(ctx.request.headers.get("Host")));
  headers.set("X-Forwarded-Proto", "https");
  const std::string& peer = ctx.request.peer.address;
  const std::string earlier(headers.get("X-Forwarded-For"));
  headers.set("X-Forwarded-For", (earlier.empty() ? "" : earlier + ", ") + peer.substr(0, peer.rfind(':')));
  return request;
}

}  // namespace

awaitable<Result<http::Response>> send_to_remote_api(HubPtr hub, RemoteApiPtr api, http::ClientTls tls,
                                                     const User* user, http::Request request) {
  name_user_in_headers(*user, request.headers);
  if (has_line_break_in_header(request.headers)) {
    co_return failure(api::service_unavailable("net/http: invalid header field value"));
  }
  const auto& own = hub->serving.authentication->options();
  tls.certificate_pem = own.proxy_client_certificate.text;
  tls.key_pem = own.proxy_client_key.text;
  co_return co_await send_to_service(hub, api->service, std::move(tls), std::move(request));
}

RemoteApiPtr remote_api_of_request(const HubState& hub, const RequestContext& ctx) {
  if (hub.remote_apis->all().empty()) return nullptr;
  const auto& parts = ctx.url.segments;
  const bool is_openapi = parts.size() == 5 && parts[0] == "openapi" && parts[1] == "v3";
  const std::size_t first = is_openapi ? 2 : 0;
  if (parts.size() < first + 3 || parts[first] != "apis") return nullptr;
  return find_remote_api(hub, parts[first + 1], parts[first + 2]);
}

awaitable<http::Response> pass_on(HubPtr hub, RequestPtr ctx, RemoteApiPtr api) {
  if (text_at(api->available, "status") != "True") co_return text_response(503, "service unavailable\n");
  auto answer = co_await send_to_remote_api(hub, api, api->tls, &ctx->user, request_to_pass_on(*hub, *ctx));
  if (!answer) co_return text_response(503, "error trying to reach service: " + answer.error().message() + "\n");
  if (answer->code / 100 == 3 && answer->headers.has("Location")) {
    co_return text_response(502, "the backend attempted to redirect this request, which is not permitted\n");
  }
  remove_connection_headers(answer->headers);
  answer->headers.erase("Kubeloop-Dial");
  // The other server has chosen the format, so answer_format.hpp must find nothing to convert.
  ctx->request.headers.erase("Accept");
  ctx->request.headers.erase("Upgrade");
  co_return std::move(*answer);
}

}  // namespace kubeloop::apiserver
