// Tests in virtual time how long credentials count, how often outside servers are asked, and the files that configure
// authentication. tests/authentication/ has the tests with real TLS and with forged credentials.
#include "apiserver/authentication/authentication.hpp"
#include "apiserver/authentication/claim_expressions.hpp"

#include "libs/api/time.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/http/tls.hpp"
#include "tests/apiserver/hub_fixture.hpp"

namespace kubeloop::apiserver {
namespace {

// A hub, and an outside server that gives the same answer to everything, after 100 ms.
struct GuardedHub : HubFixture {
  explicit GuardedHub(std::shared_ptr<AuthenticationOptions> given = std::make_shared<AuthenticationOptions>())
      : HubFixture(1, HubOptions{.authentication = given}), options(*given) {}
  ~GuardedHub() { options.webhook.reset(); }  // it needs the loop

  // Makes changes of `options` count.
  void restart() {
    stop();
    start();
  }
  struct Line final : http::Transport {
    explicit Line(GuardedHub& w) : world(w) {}
    awaitable<Result<http::Response>> send(http::Request) override {
      ++world.calls;
      try {
        co_await sleep_for(world.env, 100ms);
      } catch (const boost::system::system_error&) {
        co_return failure(503, "", "cancelled");  // as HttpTransport does
      }
      co_return http::Response(world.code, "application/json", world.answer.dump());
    }
    GuardedHub& world;
  };
  std::shared_ptr<OutsideServer> outside() {
    return std::make_shared<OutsideServer>(env.child("outside"), std::make_unique<Line>(*this), "/");
  }
  // Sends the token `count` times at once. Returns how many requests were served.
  int served(const std::string& token, std::size_t count = 1, const std::string& query = "") {
    auto request = make_request("GET", "/version" + query, "", {{"Authorization", "Bearer " + token}});
    request.peer = {};
    std::vector<std::optional<http::Response>> responses(count);
    TaskGroup tasks(env);
    for (auto& response : responses) tasks.spawn("request", keep(hub->handle(request), response));
    loop.run_until(loop.now() + 2min, [&] { return tasks.live() == 0; });
    return static_cast<int>(std::ranges::count_if(responses, [](const auto& one) { return one.value().code == 200; }));
  }
  Json review(const std::string& token, const Audiences& audiences = {}) {
    Json body{{"spec", Json{{"token", token}, {"audiences", audiences}}}};
    return post("/apis/authentication.k8s.io/v1/tokenreviews", body).json()["status"];
  }

  AuthenticationOptions& options;
  Json answer;
  int code = 200, calls = 0;
};

TEST_CASE("a certificate counts only while it and its authority are valid") {
  GuardedHub hub;
  const auto ca = crypto::make_ca("ca", crypto::Validity(hub.loop.wall(), 3min)).value();
  const auto pem =
      crypto::make_client_certificate(ca, "jane", {}, crypto::Validity(hub.loop.wall() + 1min))->certificate_pem;
  const auto der = crypto::base64_decode(pem.substr(0, pem.find("-----END")).substr(pem.find('\n'))).value();
  hub.options.client_ca.text = ca.certificate_pem;
  hub.restart();
  hub.peer = {.certificate = std::make_shared<http::PeerCertificate>(http::PeerCertificate{{der}, "hash"})};
  for (int code : {401, 200, 401}) {
    CHECK(hub.get("/version").code == code);
    hub.run_for(100s);
  }
}

TEST_CASE("a token file has quoted groups, and the last line for a token wins") {
  GuardedHub hub;
  hub.options.static_tokens = parse_token_file("t,old,0\r\n\n,nobody,1\nt,ada,2,\"a,\"\"b\"\r\n", "f").value();
  hub.restart();
  CHECK(hub.review("t")["user"].dump() ==
        R"({"groups":["a","\"b","system:authenticated"],"uid":"2","username":"ada"})");
  CHECK(hub.review("t", {"vault"})["error"] == "invalid bearer token");
  CHECK(parse_token_file("a,b,c\na,b", "f").error().message().starts_with("f:2: must have at least 3 columns"));
  CHECK_FALSE(parse_token_file("a,b,c,\"d", "f").has_value());
  CHECK(parse_token_file("t;ada;1;a,b,c", "f").error().message() ==
        "f:1: has semicolons between its columns, not commas");
  const auto saved = parse_token_file("Token,User,UID\n,,\n t, ada, 1,\"a, b\"\n", "f").value();
  REQUIRE(saved.size() == 1);
  CHECK(saved.at("t").name == "ada");
  CHECK(saved.at("t").groups.back() == "b");
}

TEST_CASE("a WebSocket may bring its token as a subprotocol; kubelets and pods see no credentials") {
  GuardedHub hub;
  hub.options.static_tokens["t"] = {"ada"};
  hub.restart();
  auto head = hub.make_request("GET", "/api", "", {{"Upgrade", "websocket"}, {"X-Remote-User", "a"}, {"X-Who", "a"}});
  head.peer = {};
  CHECK(hub.hub->refuse(head).has_value());
  head.headers.add("Sec-WebSocket-Protocol", "v5, base64url.bearer.authorization.k8s.io.dA");
  CHECK_FALSE(hub.hub->refuse(head).has_value());
  head.headers.add("Authorization", "Bearer t");
  head.headers.add("Impersonate-User", "a");
  remove_credentials(head.headers, {.username_headers = {"x-who"}});
  CHECK(head.headers.fields() == HeaderList{{"Upgrade", "websocket"}, {"Sec-WebSocket-Protocol", "v5"}});
}

TEST_CASE("a bootstrap token counts as long as its Secret says so") {
  GuardedHub hub;
  const std::string secrets = "/api/v1/namespaces/kube-system/secrets", token = "abcdef.0123456789abcdef";
  auto secret = Json::parse(R"({"metadata":{"name":"bootstrap-token-abcdef"},"type":"bootstrap.kubernetes.io/token",
    "stringData":{"token-id":"abcdef","token-secret":"0123456789abcdef","usage-bootstrap-authentication":"true",
                  "auth-extra-groups":"system:bootstrappers:a"}})");
  secret["stringData"]["expiration"] = api::format_time(hub.loop.wall() + 1min);
  REQUIRE(hub.post(secrets, secret).code == 201);
  CHECK(hub.served(token) == 0);
  hub.options.accepts_bootstrap_tokens = true;
  hub.restart();
  CHECK(hub.review(token)["user"] == Json::parse(R"({"username":"system:bootstrap:abcdef",
    "groups":["system:bootstrappers","system:bootstrappers:a","system:authenticated"]})"));
  for (const auto& item : secret["stringData"].items()) {
    CAPTURE(item.key());
    Json spoiled = secret;
    spoiled["stringData"][item.key()] = "system:masters";
    hub.put(secrets + "/bootstrap-token-abcdef", spoiled);
    CHECK(hub.served(token) == 0);
    hub.put(secrets + "/bootstrap-token-abcdef", secret);
    CHECK(hub.served(token) == 1);
  }
  hub.run_for(61s);
  CHECK(hub.served(token) == 0);
}

TEST_CASE("a webhook is asked once in two minutes for each token, and lets nobody in when it fails") {
  GuardedHub hub;
  hub.options.webhook = hub.outside();
  hub.restart();
  hub.answer = Json::parse(R"({"status":{"authenticated":true,"user":{"username":"ada","extra":{"a":["b"]}}}})");
  CHECK(hub.served("t", 20) == 20);
  CHECK(hub.review("t")["user"]["extra"]["a"][0] == "b");
  hub.answer["status"]["audiences"] = Audiences{"vault"};
  hub.run_for(119s);
  CHECK(hub.served("t") == 1);
  CHECK(hub.calls == 1);
  hub.run_for(2s);
  CHECK(hub.served("t") + hub.served("t") == 0);
  CHECK(hub.calls == 2);
  CHECK(hub.review("t", {"vault"})["authenticated"] == true);

  hub.answer["status"].erase("audiences");
  hub.code = 500;
  hub.calls = 0;
  CHECK(hub.served("u", 20) == 0);
  CHECK(hub.calls == 5);
  hub.code = 200;
  hub.run_for(2s);
  CHECK(hub.served("u", 600) == 500);  // no more may wait
}

TEST_CASE("the keys of an OpenID provider are fetched seldom, outlast its failure, and end when it withdraws them") {
  GuardedHub hub;
  const auto key = crypto::SigningKey::read(crypto::make_ca("a", crypto::Validity(WallTime()))->key_pem).value();
  auto token_for = [&](Duration life) {
    const auto end = (hub.loop.wall() + life).time_since_epoch() / 1s;
    return sign_web_token(key, Json{{"iss", "https://id"}, {"aud", "k"}, {"sub", "ada"}, {"exp", end}}).value();
  };
  hub.options.providers = {{.issuer = "https://id", .audiences = {"k"}}};
  hub.options.open_server = [&](const auto&) { return hub.outside(); };
  hub.restart();
  const auto token = token_for(1h), brief = token_for(1min);
  hub.answer = Json{{"issuer", "https://other"}, {"jwks_uri", "https://id/keys"}, {"keys", std::vector{key.web_key()}}};
  CHECK(hub.review(token)["error"] == "[invalid bearer token, oidc: discovery: the document is not this issuer's]");
  hub.answer["issuer"] = "https://id";
  hub.run_for(3s);
  CHECK(hub.served(token, 20) == 20);
  CHECK(hub.served(token + "AA", 20) == 0);
  CHECK(hub.calls <= 7);
  CHECK(hub.served(brief) == 1);
  hub.run_for(1min);
  CHECK(hub.served(brief) == 0);
  hub.code = 503;
  hub.run_for(11min);
  CHECK(hub.served(token) + hub.served(token) == 2);
  hub.code = 200;
  hub.answer["keys"] = Json::array();
  hub.run_for(11min);
  CHECK(hub.served(token, 1, "?timeout=1ms") == 0);
  CHECK(hub.served(token) == 0);
}

TEST_CASE("an invalid AuthenticationConfiguration is refused with the field and the reason") {
  const auto valid = Json::parse(R"({"apiVersion":"apiserver.config.k8s.io/v1","kind":"AuthenticationConfiguration",
    "jwt":[{"issuer":{"url":"https://id","audiences":["k"]},"claimMappings":{"username":{"claim":"sub","prefix":""}},
            "claimValidationRules":[{"claim":"a","requiredValue":"b"}]}]})");
  auto parse = [](const Json& file) { return parse_authentication_configuration({"f", file.dump()}, {"https://hub"}); };
  CHECK(parse(valid).value().providers.at(0).required_claims.at("a") == "b");
  const char* const kMistakes[][3] = {
      {"/kind", "Pod", "f: kind: must be"},
      {"/jwt", "a", "jwt: must be of type array"},
      {"/jwt/0/issuer/URL", "a", "jwt[0].issuer.URL: unknown field"},
      {"/jwt/0/issuer/url", "http://id", "url: must be an https URL"},
      {"/jwt/0/issuer/url", "https://hub", "url: must differ"},
      {"/jwt/0/issuer/audiences/1", "b", "audienceMatchPolicy: must be MatchAny"},
      {"/jwt/0/issuer/certificateAuthority", "a", "must be PEM"},
      {"/jwt/0/claimMappings/groups/claim", "a", "groups.prefix: is required"},
      {"/jwt/0/claimMappings/username/expression", "claims.sub", "username: claim and expression can't both be set"},
      {"/jwt/0/userValidationRules/0/expression", "user.name", "undefined field 'name'"},
      {"/jwt/0/claimValidationRules/1/expression", "claims.a", "Rules[1].expression: must evaluate to bool"},
      {"/jwt/0/claimMappings/extra/0/key", "a.k8s.io/b", "extra[0].key: k8s.io, kubernetes.io and their"},
      {"/anonymous/conditions/0/path", "/livez", "enabled should be set to true"}};
  for (const auto& mistake : kMistakes) {
    Json file = valid;
    file[Json::json_pointer(mistake[0])] = mistake[1];
    const auto parsed = parse(file);
    REQUIRE_FALSE(parsed.has_value());
    CHECK_MESSAGE(parsed.error().message().contains(mistake[2]), parsed.error().message());
  }
}

TEST_CASE("expressions make a user of the claims, and check both") {
  auto jwt = Json::parse(R"json({
      "claimValidationRules": [{"expression": "claims.exp - claims.nbf <= 60.0", "message": "lives too long"}],
      "claimMappings": {"username": {"expression": "claims.name + ':x'"}, "uid": {"expression": "claims.sub"},
                        "groups": {"expression": "claims.roles.split(',')"},
                        "extra": [{"key": "a.example/t", "valueExpression": "claims.?t.orValue('')"}]},
      "userValidationRules": [{"expression": "!user.username.startsWith('system:')", "message": "reserved"}]})json");
  const auto expressions = read_claim_expressions(jwt).value();
  const auto claims = Json::parse(R"({"name":"jane","sub":"7","roles":"a,,b","t":["u"],"nbf":0,"exp":60})");
  User user;
  CHECK(apply_claim_expressions(*expressions, claims, user) == "");
  CHECK(Json{user.name, user.uid, user.groups, user.extra}.dump() ==
        R"(["jane:x","7",["a","b"],{"a.example/t":["u"]}])");
  const std::tuple<const char*, Json, const char*> refusals[] = {{"exp", 61, "failed: lives too long"},
                                                                 {"name", "system", "failed: reserved"},
                                                                 {"sub", 7, "must return a string"},
                                                                 {"t", true, "a string or a list of strings"}};
  for (const auto& [claim, value, ending] : refusals) {
    Json changed = claims;
    changed[claim] = value;
    CHECK(apply_claim_expressions(*expressions, changed, user).ends_with(ending));
  }
  jwt["claimMappings"]["username"]["expression"] = "claims.email";
  CHECK(read_claim_expressions(jwt).error().message().contains("claims.email_verified must be used"));
}

TEST_CASE("a full cache drops what has not been used for the longest time, and more for a long key") {
  ExpiringCache<int> cache(2);
  cache.put("a", 1);
  cache.put("b", 2);
  CHECK(cache.find("a", Instant()));
  cache.put("c", 3);
  CHECK_FALSE(cache.find("b", Instant()));
  CHECK(cache.find("a", Instant()));
  cache.put(std::string(3000, 'x'), 4);
  CHECK_FALSE(cache.find("a", Instant()));
}

}  // namespace
}  // namespace kubeloop::apiserver
