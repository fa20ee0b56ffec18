// Keeps an HttpClient for each origin that a call has led to, and turns a redirect into the next request.
#include "libs/http/web_client.hpp"

#include <fmt/format.h>

#include <map>

#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"
#include "libs/http/socket_stream.hpp"

namespace kubeloop::http {
namespace {

constexpr int kMaxRequestsOfCall = 10;  // as in Go
constexpr std::size_t kMaxOrigins = 16;

std::string basic_authorization(const std::string& user_and_password) {
  return "Basic " + crypto::base64_encode(user_and_password);
}

bool is_redirect(const Response& response) {
  const int code = response.code;
  const bool is_known = code == 301 || code == 302 || code == 303 || code == 307 || code == 308;
  return is_known && !response.headers.get("Location").empty();
}

void turn_into_get(Request& request) {
  request.method = "GET";
  request.body.clear();
  request.headers.erase("Content-Type");
}

void drop_identity(Headers& headers) {
  const auto before = std::exchange(headers, {});
  for (const auto& [name, value] : before.fields()) {
    const auto lower = to_lower(name);
    if (lower != "authorization" && !lower.starts_with("impersonate-")) headers.add(name, value);
  }
}

Route route_to(const AbsoluteUrl& url, const std::optional<AbsoluteUrl>& proxy) {
  Route route;
  route.host = proxy ? proxy->host : url.host;
  route.port = proxy ? proxy->port : url.port;
  if (!proxy || !url.is_tls) return route;
  route.tunnel_request = fmt::format("CONNECT {0} HTTP/1.1\r\nHost: {0}\r\n", sendable_target(url.address()));
  if (proxy->user_and_password) {
    route.tunnel_request += "Proxy-Authorization: " + basic_authorization(*proxy->user_and_password) + "\r\n";
  }
  route.tunnel_request += "\r\n";
  return route;
}

class WebClient final : public Transport {
 public:
  struct Origin {
    std::shared_ptr<HttpClient> client;
    std::optional<AbsoluteUrl> proxy;
  };

  WebClient(Env env, WebClientOptions options) : env_(std::move(env)), options_(std::move(options)) {
    options_.client.has_streams = false;
  }

  awaitable<Result<Response>> send(Request request) override {
    AbsoluteUrl url = options_.server;
    url.target = sendable_target(request.target);
    if (!request.headers.has("User-Agent")) request.headers.add("User-Agent", "kubeloop");
    for (int sent = 0; sent < kMaxRequestsOfCall; ++sent) {
      auto response = co_await send_once(url, request);
      if (!response || !is_redirect(*response)) co_return response;
      auto next = resolve_reference(url, response->headers.get("Location"));
      if (!next) co_return failure(503, "ServiceUnavailable", "cannot follow the redirect: " + next.error().message());
      url = std::move(*next);
      if (response->code < 307) turn_into_get(request);
      if (!may_get_identity(url)) drop_identity(request.headers);
    }
    co_return failure(503, "ServiceUnavailable", fmt::format("stopped after {} redirects", kMaxRequestsOfCall));
  }

  Result<Origin> origin_of(const AbsoluteUrl& url) {
    if (const auto known = origins_.find(url.origin()); known != origins_.end()) return known->second;
    const auto proxy = choose_proxy(options_.proxies, url);
    if (!proxy) return failure(proxy.error());
    if (url.is_tls && !tls_) {
      auto made = make_client_context(options_.tls);
      if (!made) return failure(made.error());
      tls_ = std::move(*made);
    }
    const auto name = options_.tls.server_name.empty() ? url.host : options_.tls.server_name;
    StreamSource source = [executor = env_.executor, route = route_to(url, *proxy), tls = url.is_tls ? tls_ : nullptr,
                           name] { return make_client_stream(executor, route, tls, name); };
    auto options = options_.client;
    options.host = url.address();
    if (*proxy) options.host += " behind the proxy " + (*proxy)->address();
    if (origins_.size() >= kMaxOrigins) origins_.clear();
    Origin& origin = origins_[url.origin()];
    origin.client = std::make_shared<HttpClient>(env_.child("origin"), std::move(source), std::move(options));
    origin.proxy = *proxy;
    return origin;
  }

 private:
  bool may_get_identity(const AbsoluteUrl& url) const {
    return to_lower(url.host) == to_lower(options_.server.host) && (url.is_tls || !options_.server.is_tls);
  }

  awaitable<Result<Response>> send_once(const AbsoluteUrl& url, Request request) {
    const auto origin = origin_of(url);
    if (!origin) co_return failure(503, "ServiceUnavailable", origin.error().message());
    request.target = url.target;
    request.headers.set("Host", url.authority());
    // As in Go, the URL's user goes before other credentials.
    if (url.user_and_password) request.headers.set("Authorization", basic_authorization(*url.user_and_password));
    if (origin->proxy && !url.is_tls) {
      request.target.insert(0, url.origin());
      const auto& user = origin->proxy->user_and_password;
      if (user) request.headers.set("Proxy-Authorization", basic_authorization(*user));
    }
    co_return co_await origin->client->send(std::move(request));
  }

  Env env_;
  WebClientOptions options_;
  TlsContext tls_;  // made when it is first needed
  std::map<std::string, Origin> origins_;
};

}  // namespace

Result<std::unique_ptr<Transport>> make_web_client(Env env, WebClientOptions options) {
  const AbsoluteUrl server = options.server;
  auto client = std::make_unique<WebClient>(std::move(env), std::move(options));
  if (auto first = client->origin_of(server); !first) return failure(first.error());
  return client;
}

}  // namespace kubeloop::http
