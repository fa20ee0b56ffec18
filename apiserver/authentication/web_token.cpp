// Reads and signs JSON web tokens.
#include "apiserver/authentication/web_token.hpp"

#include <algorithm>
#include <set>

#include "apiserver/kinds/strategies/strategy.hpp"
#include "libs/api/codec/json_tree.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

bool has_repeated_key(const api::JsonNode& node) {
  std::set<std::string_view> keys;
  return std::ranges::any_of(node.children, [&](const auto& child) {
    return (node.kind == api::JsonNode::Kind::kObject && !keys.insert(child.key).second) || has_repeated_key(child);
  });
}

WallTime claimed_time(const Json& seconds) {
  constexpr double kLatest = 9e9;  // the year 2255; WallTime ends soon after
  return WallTime(std::chrono::seconds(static_cast<std::int64_t>(std::clamp(seconds.get<double>(), 0.0, kLatest))));
}

}  // namespace

Json parse_strict_object(std::string_view text) {
  auto tree = api::parse_json_tree(text);
  if (!tree || tree->kind != api::JsonNode::Kind::kObject || has_repeated_key(*tree)) return Json();
  return api::from_tree(std::move(*tree));
}

std::optional<std::vector<std::string>> string_or_list(const Json& value) {
  if (value.is_object()) return std::nullopt;
  std::vector<std::string> strings;
  for (const Json& one : value) {  // a scalar is its own only element
    if (!one.is_string()) return std::nullopt;
    strings.push_back(one.get<std::string>());
  }
  return strings;
}

std::optional<WebToken> WebToken::parse(std::string_view text) {
  constexpr std::size_t kMaxBytes = 64 * 1024;
  if (text.size() > kMaxBytes || std::ranges::count(text, '.') != 2) return std::nullopt;
  const auto parts = split(text, '.');
  auto decoded = [&](std::size_t part) { return crypto::base64url_decode(parts[part]).value_or(""); };
  const Json header = parse_strict_object(decoded(0));
  WebToken token{text_at(header, "alg"), text_at(header, "kid"), parse_strict_object(decoded(1)),
                 std::string(text.substr(0, text.rfind('.'))), decoded(2)};
  if (header.is_null() || header.contains("crit") || token.claims.is_null()) return std::nullopt;
  // The last character has unused bits. They must be zero, or a changed token would still be valid.
  if (crypto::base64url_encode(token.signature) != parts[2]) token.signature.clear();
  return token;
}

WallTime WebToken::valid_from() const {
  const Json& seconds = member(claims, "nbf");
  return seconds.is_number() ? claimed_time(seconds) : seconds.is_null() ? WallTime() : WallTime::max();
}

WallTime WebToken::valid_until() const {
  const Json& seconds = member(claims, "exp");
  return seconds.is_number() ? claimed_time(seconds) : WallTime();
}

Result<std::string> sign_web_token(const crypto::SigningKey& key, const Json& claims) {
  const Json header{{"alg", key.algorithm()}, {"kid", key.id()}};
  const auto text = crypto::base64url_encode(header.dump()) + "." + crypto::base64url_encode(claims.dump());
  auto signature = key.sign(text);
  if (!signature) return signature;
  return text + "." + crypto::base64url_encode(*signature);
}

}  // namespace kubeloop::apiserver
