// Signs and checks the tokens of service accounts.
#include "apiserver/authentication/service_account_tokens.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "apiserver/kinds/endpoint.hpp"
#include "apiserver/kinds/metadata.hpp"
#include "libs/api/status.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr const char* kLegacyIssuer = "kubernetes/serviceaccount";
constexpr const char* kInvalidated = "service account token has been invalidated";

std::optional<WallTime> deleted_at(const StoredObject& object) {
  return api::parse_time(deletion_timestamp(object.object->document()));
}

std::string quoted_list(const std::vector<std::string>& texts) {
  std::vector<std::string> quoted;
  for (const auto& text : texts) quoted.push_back(api::go_quoted(text));
  return fmt::format("[{}]", fmt::join(quoted, " "));
}

User account_user(const Json& about, const std::string& token_id) {
  const Json& account = member(about, "serviceaccount");
  const auto& namespace_ = text_at(about, "namespace");
  User user;
  user.name = fmt::format("system:serviceaccount:{}:{}", namespace_, text_at(account, "name"));
  user.uid = text_at(account, "uid");
  user.groups = {"system:serviceaccounts", "system:serviceaccounts:" + namespace_};
  const std::string prefix = "authentication.kubernetes.io/";
  if (!token_id.empty()) user.extra[kCredentialId] = {"JTI=" + token_id};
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
  claims["iss"] = options_.issuers.front();
  return sign_web_token(options_.keys.front(), claims);
}

Identification ServiceAccountTokens::check(std::string_view text, const Audiences& wanted) {
  const auto token = WebToken::parse(text);
  if (!token) return {};
  const auto& issuer = text_at(token->claims, "iss");
  const bool is_bound = std::ranges::count(options_.issuers, issuer) > 0;
  if (!is_bound && issuer != kLegacyIssuer) return {};
  const bool is_signed = std::ranges::any_of(options_.keys, [&](const auto& key) {
    return (token->key_id.empty() || token->key_id == key.id()) && token->is_signed_by(key);
  });
  if (!is_signed) return Identification::invalid("invalid signature, no keys found");
  return is_bound ? check_bound(*token, wanted) : check_legacy(*token, text);
}

Identification ServiceAccountTokens::check_bound(const WebToken& token, const Audiences& wanted) const {
  const auto meant = string_or_list(member(token.claims, "aud")).value_or(Audiences());
  auto audiences = common_audiences(meant, wanted);
  if (audiences.empty()) {
    return Identification::invalid(fmt::format("token audiences {} is invalid for the target audiences {}",
                                               quoted_list(meant), quoted_list(wanted)));
  }
  const auto now = clock_.wall(), until = token.valid_until() + kClockLeeway;
  if (now > until) return Identification::invalid("service account token has expired");
  if (now + kClockLeeway < token.valid_from()) return Identification::invalid("service account token is not valid yet");
  const Json& about = member(token.claims, "kubernetes.io");
  std::vector<StoredObjectPtr> objects;
  // The token of a pod names the pod's node, but is not bound to it.
  for (const std::string kind : {"serviceaccount", "secret", about.contains("pod") ? "pod" : "node"}) {
    if (kind != "serviceaccount" && !about.contains(kind)) continue;
    auto object = find_bound_object(about, kind);
    if (!object) return Identification::invalid(object.error().message());
    objects.push_back(*object);
  }
  auto found = Identification::of(account_user(about, text_at(token.claims, "jti")));
  found.audiences = std::move(audiences);
  found.still_holds = while_unchanged(objects, until);
  return found;
}

Identification ServiceAccountTokens::check_legacy(const WebToken& token, std::string_view text) const {
  auto claim = [&](const std::string& name) { return text_at(token.claims, "kubernetes.io/serviceaccount/" + name); };
  const auto secret = objects_.get(fmt::format("/registry/secrets/{}/{}", claim("namespace"), claim("secret.name")));
  if (!secret || deleted_at(*secret) || secret_value(*secret, "token") != text)
    return Identification::invalid(kInvalidated);
  Json about{{"namespace", claim("namespace")}};
  about["serviceaccount"] = Json{{"name", claim("service-account.name")}, {"uid", claim("service-account.uid")}};
  const auto account = find_bound_object(about, "serviceaccount");
  if (!account) return Identification::invalid(account.error().message());
  auto found = Identification::of(account_user(about, ""));
  if (found.user->name != text_at(token.claims, "sub")) return Identification::invalid("sub claim is invalid");
  found.still_holds = while_unchanged({secret, *account}, WallTime::max());
  return found;
}

Result<StoredObjectPtr> ServiceAccountTokens::find_bound_object(const Json& about, const std::string& kind) const {
  const Json& bound = member(about, kind);
  const auto &namespace_ = text_at(about, "namespace"), &name = text_at(bound, "name"), &uid = text_at(bound, "uid");
  auto refuse = [&](const std::string& for_account, const std::string& for_others) {
    return failure(401, "Unauthorized", kind == "serviceaccount" ? for_account : for_others);
  };
  auto object = objects_.get(find_endpoint(api::Schema::builtin(), "", "v1", kind + "s")->key(namespace_, name));
  if (!object) return refuse(fmt::format("serviceaccounts \"{}\" not found", name), kInvalidated);
  if (const auto& present = object->header->uid; present != uid) {
    return refuse(
        fmt::format("service account UID ({}) does not match claim ({})", present, uid),
        fmt::format("{} UID ({}) does not match service account {} ref claim ({})", kind, present, kind, uid));
  }
  if (deleted_at(*object).value_or(WallTime::max()) >= clock_.wall() - kClockLeeway) return object;
  return refuse(fmt::format("service account {}/{} has been deleted", namespace_, name), kInvalidated);
}

std::function<bool()> ServiceAccountTokens::while_unchanged(const std::vector<StoredObjectPtr>& objects,
                                                            WallTime until) const {
  std::vector<std::pair<std::string, Revision>> revisions;  // not the objects, which would stay in memory
  for (const auto& object : objects) {
    revisions.emplace_back(object->key, object->revision);
    until = std::min(until, deleted_at(*object).value_or(until));
  }
  return [this, revisions, until] {
    return clock_.wall() <= until && std::ranges::all_of(revisions, [this](const auto& known) {
             const auto object = objects_.get(known.first);
             return object && object->revision == known.second;
           });
  };
}

Json ServiceAccountTokens::issuer_document(const std::string& keys_url) const {
  Json document{{"issuer", options_.issuers.front()},
                {"jwks_uri", options_.keys_url.empty() ? keys_url : options_.keys_url}};
  document["response_types_supported"] = Json::array({"id_token"});
  document["subject_types_supported"] = Json::array({"public"});
  std::set<std::string> algorithms;
  for (const auto& key : options_.keys) algorithms.insert(key.algorithm());
  document["id_token_signing_alg_values_supported"] = algorithms;
  return document;
}

Json ServiceAccountTokens::keys_document() const {
  Json keys = Json::array();
  for (const auto& key : options_.keys) keys.emplace_back(key.web_key());
  return Json{{"keys", std::move(keys)}};
}

}  // namespace kubeloop::apiserver
