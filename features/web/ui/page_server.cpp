// Listens, lets the gatekeeper see each request, and tells the browser how to treat the answers.
#include "features/web/ui/page_server.hpp"

#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "features/web/ui/gatekeeper.hpp"
#include "scenario-runner/views/story/ascii_json.hpp"

namespace kubeloop::simulator {
namespace {

struct GuardedHandler {
  Gatekeeper gatekeeper;
  http::Handler handler;
};

awaitable<http::Response> serve_guarded(std::shared_ptr<GuardedHandler> guarded, http::Request request) {
  auto response = guarded->gatekeeper.stop(request);
  if (!response) response = co_await guarded->handler(std::move(request));
  response->headers.set("Cache-Control", "no-store");
  response->headers.set("X-Content-Type-Options", "nosniff");
  response->headers.set("Referrer-Policy", "no-referrer");
  response->headers.set("Cross-Origin-Resource-Policy", "same-origin");
  // The rest of the policy is in the page; this part counts only as a header.
  response->headers.set("Content-Security-Policy", "frame-ancestors 'none'");
  co_return std::move(*response);
}

}  // namespace

Result<PageServer> serve_page(const Env& env, boost::asio::io_context& context, std::string address, int port,
                              http::Handler handler) {
  const std::string token = new_page_token(), ticket = new_page_token();
  auto guarded = std::make_shared<GuardedHandler>(Gatekeeper(token, ticket), std::move(handler));
  http::ServerOptions options;
  options.address = std::move(address);
  options.port = static_cast<std::uint16_t>(port);
  options.limits.body_bytes = 1024;  // no request has a body
  options.limits.gzip_from_bytes = SIZE_MAX;
  options.limits.connections = options.limits.strangers = kMaxPageConnections;
  auto server = http::HttpServer::listen(
      context, env.child("page"),
      [guarded](http::Request request) { return serve_guarded(guarded, std::move(request)); }, options);
  if (!server) return failure(server.error());
  const std::string root = fmt::format("http://127.0.0.1:{}/", (*server)->port());
  return PageServer{std::move(*server), root + "?token=" + token, root + "?ticket=" + ticket};
}

http::Response html_answer(std::string page) {
  return {200, "text/html; charset=utf-8", std::move(page)};
}

http::Response json_answer(std::string text) {
  return {200, "application/json", std::move(text)};
}

http::Response text_answer(const Result<std::string>& text) {
  const nlohmann::json body = {{text ? "text" : "problem", text ? *text : text.error().message()}};
  return json_answer(ascii_json(body));
}

http::Response no_such_page() {
  return {404, "text/plain", "there is no such page\n"};
}

}  // namespace kubeloop::simulator
