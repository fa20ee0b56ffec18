// Signs and checks the tokens of service accounts.
#include "apiserver/authentication/service_account_tokens.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "apiserver/registry/endpoint.hpp"
#include "apiserver/registry/metadata.hpp"
#include "libs/api/status.hpp"
#include "libs/api/time.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

// Clocks may differ by this; an object that is being deleted counts for that long, too.
constexpr std::int64_t kLeewaySeconds = 60;

std::int64_t unix_seconds(WallTime time) {
  return std::chrono::floor<std::chrono::seconds>(time).time_since_epoch().count();
}

// A part of a token: base64url-encoded JSON. Null when it is not.
Json decode_part(std::string_view part) {
  auto text = crypto::base64url_decode(part);
  Json value = text ? Json::parse(*text, nullptr, false) : Json();
  return value.is_object() ? value : Json();
}

std::vector<std::string> texts_of(const Json& value) {
  std::vector<std::string> out;
  if (value.is_string()) out.push_back(value.get<std::string>());
  if (!value.is_array()) return out;
  for (const Json& one : value) {
    if (one.is_string()) out.push_back(one.get<std::string>());
  }
  return out;
}

std::string quoted_list(const std::vector<std::string>& texts) {
  std::vector<std::string> quoted;
  for (const auto& text : texts) quoted.push_back(api::go_quoted(text));
  return fmt::format("[{}]", fmt::join(quoted, " "));
}

User user_of(const Json& claims) {
  const Json& about = member(claims, "kubernetes.io");
  const Json& account = member(about, "serviceaccount");
  const auto& namespace_ = text_at(about, "namespace");
  User user;
  user.name = fmt::format("system:serviceaccount:{}:{}", namespace_, text_at(account, "name"));
  user.uid = text_at(account, "uid");
  user.groups = {"system:serviceaccounts", "system:serviceaccounts:" + namespace_};
  const std::string prefix = "authentication.kubernetes.io/";
  if (const auto& id = text_at(claims, "jti"); !id.empty()) user.extra[prefix + "credential-id"] = {"JTI=" + id};
  for (const std::string kind : {"node", "pod"}) {
    const Json& bound = member(about, kind);
    if (text_at(bound, "name").empty()) continue;
    user.extra[prefix + kind + "-name"] = {text_at(bound, "name")};
    if (const auto& uid = text_at(bound, "uid"); !uid.empty()) user.extra[prefix + kind + "-uid"] = {uid};
  }
  return user;
}

}  // namespace

Result<std::string> ServiceAccountTokens::sign(Json claims) const {
  if (options_.keys.empty()) return failure(api::unknown_path());
  const auto& key = options_.keys.front();
  claims["iss"] = options_.issuers.front();
  const Json header{{"alg", "RS256"}, {"kid", key.id()}};
  std::string token = crypto::base64url_encode(header.dump()) + "." + crypto::base64url_encode(claims.dump());
  auto signature = key.sign(token);
  if (!signature) return signature;
  return token + "." + crypto::base64url_encode(*signature);
}

bool ServiceAccountTokens::is_issuer(const std::string& name) const {
  return std::ranges::find(options_.issuers, name) != options_.issuers.end();
}

std::shared_ptr<const Json> ServiceAccountTokens::signed_claims(std::string_view token) const {
  constexpr std::size_t kMaxKnown = 1000;
  if (auto known = known_.find(std::string(token)); known != known_.end()) return known->second;
  const auto parts = split(token, '.');
  auto signature = crypto::base64url_decode(parts[2]);
  const Json header = decode_part(parts[0]);
  const auto text = token.substr(0, token.rfind('.'));
  const bool is_signed =
      signature && text_at(header, "alg") == "RS256" && std::ranges::any_of(options_.keys, [&](const auto& key) {
        const auto& id = text_at(header, "kid");
        return (id.empty() || id == key.id()) && key.is_signed(text, *signature);
      });
  if (!is_signed) return nullptr;
  if (known_.size() >= kMaxKnown) known_.clear();
  return known_[std::string(token)] = std::make_shared<const Json>(decode_part(parts[1]));
}

TokenFinding ServiceAccountTokens::check(std::string_view token, const std::vector<std::string>& audiences) const {
  constexpr std::size_t kMaxBytes = 64 * 1024;
  TokenFinding finding;
  if (token.size() > kMaxBytes || std::ranges::count(token, '.') != 2) return finding;
  auto signed_by_us = signed_claims(token);
  if (!signed_by_us) {
    const bool is_ours = is_issuer(text_at(decode_part(split(token, '.')[1]), "iss"));
    if (is_ours) finding.error = "invalid signature, no keys found";
    return finding;
  }
  const Json& claims = *signed_by_us;
  if (!is_issuer(text_at(claims, "iss"))) return finding;
  const auto meant = texts_of(member(claims, "aud"));
  for (const auto& one : meant) {
    if (std::ranges::find(audiences, one) != audiences.end()) finding.audiences.push_back(one);
  }
  if (finding.audiences.empty()) {
    finding.error = fmt::format("token audiences {} is invalid for the target audiences {}", quoted_list(meant),
                                quoted_list(audiences));
    return finding;
  }
  finding.error = check_claims(claims);
  finding.is_valid = finding.error.empty();
  if (finding.is_valid) finding.user = user_of(claims);
  return finding;
}

std::string ServiceAccountTokens::check_claims(const Json& claims) const {
  const auto now = unix_seconds(clock_.wall());
  if (now - kLeewaySeconds > number_at(claims, "exp")) return "service account token has expired";
  if (now + kLeewaySeconds < number_at(claims, "nbf")) return "service account token is not valid yet";
  const Json& about = member(claims, "kubernetes.io");
  if (auto error = check_bound_object(about, "serviceaccount", "serviceaccounts"); !error.empty()) return error;
  if (auto error = check_bound_object(about, "secret", "secrets"); !error.empty()) return error;
  if (auto error = check_bound_object(about, "pod", "pods"); !error.empty()) return error;
  // The token of a pod names the pod's node, but is not bound to it.
  return about.contains("pod") ? "" : check_bound_object(about, "node", "nodes");
}

std::string ServiceAccountTokens::check_bound_object(const Json& claims, const char* kind, const char* plural) const {
  const Json& bound = member(claims, kind);
  const bool is_account = std::string_view(kind) == "serviceaccount";
  if (bound.is_null() && !is_account) return "";
  auto endpoint = find_endpoint(api::Schema::builtin(), "", "v1", plural);
  const auto &namespace_ = text_at(claims, "namespace"), &name = text_at(bound, "name"), &uid = text_at(bound, "uid");
  auto object = endpoint ? objects_.get(endpoint->key(namespace_, name)) : nullptr;
  if (!object) {
    return is_account ? fmt::format("serviceaccounts \"{}\" not found", name)
                      : "service account token has been invalidated";
  }
  if (object->header->uid != uid) {
    if (is_account) return fmt::format("service account UID ({}) does not match claim ({})", object->header->uid, uid);
    return fmt::format("{} UID ({}) does not match service account {} ref claim ({})", kind, object->header->uid, kind,
                       uid);
  }
  auto deleted = api::parse_time(deletion_timestamp(object->object->document()));
  if (!deleted || unix_seconds(*deleted) >= unix_seconds(clock_.wall()) - kLeewaySeconds) return "";
  return is_account ? fmt::format("service account {}/{} has been deleted", namespace_, name)
                    : "service account token has been invalidated";
}

Json ServiceAccountTokens::issuer_document(const std::string& keys_url) const {
  Json document{{"issuer", options_.issuers.front()}, {"jwks_uri", keys_url}};
  document["response_types_supported"] = Json::array({"id_token"});
  document["subject_types_supported"] = Json::array({"public"});
  document["id_token_signing_alg_values_supported"] = Json::array({"RS256"});
  return document;
}

Json ServiceAccountTokens::keys_document() const {
  Json keys = Json::array();
  for (const auto& key : options_.keys) {
    Json one{{"use", "sig"}, {"kty", "RSA"}, {"kid", key.id()}, {"alg", "RS256"}};
    one["n"] = crypto::base64url_encode(key.modulus());
    one["e"] = crypto::base64url_encode(key.exponent());
    keys.push_back(std::move(one));
  }
  return Json{{"keys", std::move(keys)}};
}

}  // namespace kubeloop::apiserver
