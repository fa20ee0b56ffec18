// Checks Host, Origin and the token of a request.
#include "features/web/ui/gatekeeper.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/base/crypto/encoding.hpp"
#include "libs/base/rng.hpp"
#include "libs/base/text.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::simulator {
namespace {

// With any port, since a tunnel of ssh or an editor may have another one.
bool names_loopback(std::string_view host) {
  const auto colon = host.rfind(':');
  if (colon != std::string_view::npos && std::ranges::all_of(host.substr(colon + 1), is_digit))
    host = host.substr(0, colon);
  return host == "127.0.0.1" || host == "localhost" || host == "[::1]";
}

// Compares hashes, so that the time tells nothing about the secret.
bool is_same_secret(std::string_view given, std::string_view secret) {
  return !secret.empty() && crypto::sha256(given) == crypto::sha256(secret);
}

http::Response turned_away(int code, const char* why) {
  return {code, "text/plain; charset=utf-8", why};
}

}  // namespace

std::string new_page_token() {
  return fmt::format("{:016x}{:016x}", random_seed(), random_seed());
}

std::optional<http::Response> Gatekeeper::stop(const http::Request& request) {
  const std::string_view host = request.headers.get("Host");
  if (!names_loopback(host)) return turned_away(403, "this page is only served as 127.0.0.1 or localhost\n");
  if (request.headers.has("Origin") && request.headers.get("Origin") != concatenated({"http://", host}))
    return turned_away(403, "cross-origin requests are not allowed\n");
  const http::Url url = http::parse_url(request.target);
  const bool is_get = request.method == "GET";
  if (is_get && is_same_secret(url.get("ticket"), ticket_)) {
    ticket_.clear();
    http::Response onward(303, "text/plain", "");
    onward.headers.set("Location", "/?token=" + token_);
    return onward;
  }
  const std::string_view authorization = request.headers.get("Authorization");
  constexpr std::string_view kBearer = "Bearer ";
  if (authorization.starts_with(kBearer) && is_same_secret(authorization.substr(kBearer.size()), token_))
    return std::nullopt;
  if (is_get && is_same_secret(url.get("token"), token_)) return std::nullopt;
  if (url.path == "/favicon.ico") return turned_away(204, "");
  return turned_away(401, "this needs the token: open the whole URL that kubeloop has printed\n");
}

}  // namespace kubeloop::simulator
