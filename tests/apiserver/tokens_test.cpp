// The tokens of service accounts: what TokenRequest issues, and that the hub accepts a token only as long as it is
// valid.
#include <doctest/doctest.h>

#include "apiserver/authentication/authentication.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "tests/apiserver/hub_fixture.hpp"

using namespace kubeloop;
using namespace kubeloop::apiserver;

namespace {

const std::string kAccounts = "/api/v1/namespaces/default/serviceaccounts";
const std::string kReviews = "/apis/authentication.k8s.io/v1/";

HubOptions with_key() {
  static const crypto::SigningKey kKey = crypto::SigningKey::make().value();
  auto options = HubFixture::default_options();
  auto authentication = std::make_shared<AuthenticationOptions>();
  authentication->service_accounts.keys = {kKey};
  options.authentication = authentication;
  return options;
}

Json named(const char* kind, const char* name) {
  return Json{{"apiVersion", "v1"}, {"kind", kind}, {"metadata", Json{{"name", name}}}};
}

struct Tokens : HubFixture {
  Tokens() : HubFixture(1, with_key()) { REQUIRE(post(kAccounts, named("ServiceAccount", "bot")).code == 201); }

  Answer ask(Json spec, const std::string& account = "bot") {
    Json request{{"apiVersion", "authentication.k8s.io/v1"}, {"kind", "TokenRequest"}, {"spec", std::move(spec)}};
    return post(kAccounts + "/" + account + "/token", request);
  }
  std::string token(Json spec = Json::object()) {
    auto answer = ask(std::move(spec));
    REQUIRE(answer.code == 201);
    return answer.json()["status"]["token"];
  }
  static Json claims(const std::string& token) {
    const auto start = token.find('.') + 1;
    return Json::parse(crypto::base64url_decode(token.substr(start, token.rfind('.') - start)).value());
  }
  // Sends a SelfSubjectReview with this token instead of a certificate.
  Answer who_am_i(const std::string& token) {
    const auto admin = std::exchange(peer, http::Peer());
    HeaderList headers;
    headers.emplace_back("Authorization", "Bearer " + token);
    auto answer = request("POST", kReviews + "selfsubjectreviews", "{}", headers);
    peer = admin;
    return answer;
  }
  Json review(const std::string& token, const Json& audiences = Json::array()) {
    Json body{{"spec", Json{{"token", token}, {"audiences", audiences}}}};
    return post(kReviews + "tokenreviews", body).json()["status"];
  }
  void advance(Duration by) {
    loop.run_until(loop.now() + by, [] { return false; });
  }
};

}  // namespace

TEST_CASE("a token makes its bearer the service account") {
  Tokens hub;
  const auto token = hub.token();
  const auto claims = Tokens::claims(token);
  CHECK(claims["iss"] == "https://kubernetes.default.svc.cluster.local");
  CHECK(claims["aud"] == Json::array({claims["iss"]}));
  CHECK(claims["sub"] == "system:serviceaccount:default:bot");
  CHECK(claims["exp"].get<std::int64_t>() - claims["iat"].get<std::int64_t>() == 3600);
  auto me = hub.who_am_i(token);
  REQUIRE(me.code == 201);
  const Json user = me.json()["status"]["userInfo"];
  CHECK(user["username"] == "system:serviceaccount:default:bot");
  CHECK(user["uid"] == claims["kubernetes.io"]["serviceaccount"]["uid"]);
  CHECK(user["groups"] ==
        Json::array({"system:serviceaccounts", "system:serviceaccounts:default", "system:authenticated"}));
  CHECK(user["extra"]["authentication.kubernetes.io/credential-id"][0] == "JTI=" + claims["jti"].get<std::string>());
}

TEST_CASE("a token is refused when it is changed, for somebody else, expired, or its account is gone") {
  Tokens hub;
  const auto token = hub.token();
  auto changed = token;
  changed[changed.find('.') + 20] ^= 1;
  CHECK(hub.who_am_i(changed).code == 401);
  CHECK(hub.who_am_i(token.substr(0, token.rfind('.') + 1)).code == 401);
  CHECK(hub.who_am_i(hub.token(Json{{"audiences", Json::array({"vault"})}})).code == 401);
  const auto other = hub.token(Json{{"expirationSeconds", 7200}});
  hub.advance(std::chrono::minutes(62));
  CHECK(hub.who_am_i(token).code == 401);
  CHECK(hub.who_am_i(other).code == 201);
  CHECK(hub.remove(kAccounts + "/bot").code == 200);
  CHECK(hub.who_am_i(other).code == 401);
  // Another account of the same name does not make it valid again.
  CHECK(hub.post(kAccounts, named("ServiceAccount", "bot")).code == 201);
  CHECK(hub.who_am_i(other).code == 401);
}

TEST_CASE("a token that is bound to a pod ends with it, and lives longer when the pod's kubelet asks for it") {
  Tokens hub;
  const std::string pods = "/api/v1/namespaces/default/pods";
  Json pod = named("Pod", "web");
  pod["spec"] = Json::parse(R"({"serviceAccountName":"bot","containers":[{"name":"app","image":"nginx"}]})");
  REQUIRE(hub.post(pods, pod).code == 201);
  const Json reference{{"kind", "Pod"}, {"apiVersion", "v1"}, {"name", "web"}};
  const auto token = hub.token(Json{{"boundObjectRef", reference}, {"expirationSeconds", 3607}});
  const auto claims = Tokens::claims(token);
  CHECK(claims["exp"].get<std::int64_t>() - claims["iat"].get<std::int64_t>() == 365 * 24 * 3600);
  CHECK(claims["kubernetes.io"]["warnafter"].get<std::int64_t>() - claims["iat"].get<std::int64_t>() == 3607);
  const Json user = hub.who_am_i(token).json()["status"]["userInfo"];
  CHECK(user["extra"]["authentication.kubernetes.io/pod-name"] == Json::array({"web"}));
  CHECK(hub.ask(Json{{"boundObjectRef", reference}}, "default").code == 404);  // there is no such account
  REQUIRE(hub.remove(pods + "/web").code == 200);
  CHECK(hub.who_am_i(token).code == 401);
}

TEST_CASE("a TokenReview says whose token it is, and why one is not valid") {
  Tokens hub;
  const auto token = hub.token(Json{{"audiences", Json::array({"vault", "x"})}});
  const Json status = hub.review(token, Json::array({"vault"}));
  CHECK(status["authenticated"] == true);
  CHECK(status["audiences"] == Json::array({"vault"}));
  CHECK(status["user"]["username"] == "system:serviceaccount:default:bot");
  CHECK(hub.review("nonsense")["error"] == "invalid bearer token");
  CHECK(hub.review(token, Json::array({"y"}))["error"] ==
        R"([invalid bearer token, token audiences ["vault" "x"] is invalid for the target audiences ["y"]])");
}

TEST_CASE("others can check the tokens with the documents of the issuer") {
  Tokens hub;
  const auto issuer = hub.get("/.well-known/openid-configuration").json();
  CHECK(issuer["issuer"] == "https://kubernetes.default.svc.cluster.local");
  const Json key = hub.get("/openid/v1/jwks").json()["keys"][0];
  const auto token = hub.token();
  const auto header = Json::parse(crypto::base64url_decode(token.substr(0, token.find('.'))).value());
  CHECK(header["kid"] == key["kid"]);
  CHECK(key["e"] == "AQAB");
  CHECK(crypto::base64url_decode(key["n"].get<std::string>())->size() == 256);
}
