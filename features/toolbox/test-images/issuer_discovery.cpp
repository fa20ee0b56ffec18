// `agnhost test-service-account-issuer-discovery`: checks a token with the keys that its issuer publishes.
#include <algorithm>

#include "features/toolbox/test-images/programs.hpp"
#include "kubelet-sim/traffic/reach.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/crypto/signing.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

nlohmann::json token_part(std::string_view text) {
  return api::parse_json(crypto::base64url_decode(text).value_or("")).value_or(nullptr);
}

// Null if that fails. The API server is the only issuer here, whatever address it publishes.
nlohmann::json published_by_issuer(Shell& shell, const std::string& url) {
  http::Request request("GET", traffic::WebAddress::parse(url).target);
  request.headers.add("Authorization",
                      "Bearer " + shell.text_of_file("/var/run/secrets/kubernetes.io/serviceaccount/token"));
  const auto answer = ask_server(shell.process(), "kubernetes.default.svc", 443, std::move(request));
  return answer && answer->code == 200 ? api::parse_json(answer->text()).value_or(nullptr) : nullptr;
}

}  // namespace

int play_issuer_discovery(Shell& shell, const Words& line) {
  const std::string token = shell.text_of_file(option_value(line, {"--token-path"}));
  const auto parts = split(token, '.');
  if (parts.size() != 3) return shell.fail("the file holds no token");
  const auto header = token_part(parts[0]), claims = token_part(parts[1]);
  const auto& audiences = api::member_of(claims, "aud");
  const nlohmann::json wanted = option_value(line, {"--audience"});
  if (std::find(audiences.begin(), audiences.end(), wanted) == audiences.end())
    return shell.fail("oidc: the token is for another audience");
  const std::string& issuer = api::text_at(claims, "iss");
  const auto discovery = published_by_issuer(shell, issuer + "/.well-known/openid-configuration");
  if (issuer.empty() || api::text_at(discovery, "issuer") != issuer)
    return shell.fail("oidc: the issuer cannot be discovered");
  const auto keys = published_by_issuer(shell, api::text_at(discovery, "jwks_uri"));
  for (const auto& one : api::member_of(keys, "keys")) {
    crypto::WebKey fields;
    for (const char* name : {"kty", "n", "e", "crv", "x", "y"}) fields[name] = api::text_at(one, name);
    const auto key = crypto::SigningKey::from_web_key(std::move(fields));
    shell.process().work(kTimeSlice);
    if (key && key->is_signed(token.substr(0, token.rfind('.')), crypto::base64url_decode(parts[2]).value_or(""),
                              api::text_at(header, "alg")))
      return shell.fail("OK: Validated signature on JWT", 0);
  }
  return shell.fail("oidc: no key of the issuer has signed the token");
}

}  // namespace kubeloop::kubelet_sim
