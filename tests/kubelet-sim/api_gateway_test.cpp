// What containers send to the API server arrives with their own rights, and never with those of kubelet-sim.
#include "apiserver/authentication/authentication.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/crypto/key_proof.hpp"
#include "tests/kubelet-sim/api_script.hpp"
#include "tests/kubelet-sim/kubelet_world.hpp"

using namespace kubeloop;
using namespace kubeloop::kubelet_sim;

namespace {

const std::string kPassedOn = "/kubeloop/v1/container";

std::string bearer_without_signature(const std::string& user,
                                     const std::string& audience = "https://kubernetes.default.svc.cluster.local") {
  const nlohmann::json claims{{"aud", audience}, {"sub", user}};
  return "Bearer " + crypto::base64url_encode(R"({"alg":"none"})") + "." + crypto::base64url_encode(claims.dump()) +
         ".unsigned";
}

// The user as whom the hub takes a request, or the code of its refusal.
std::string user_of_request(apiserver::HubFixture& hub, const std::string& prefix, const std::string& header,
                            const std::string& value) {
  const auto answer =
      hub.request("POST", prefix + "/apis/authentication.k8s.io/v1/selfsubjectreviews", "{}", {{header, value}});
  return answer.code == 201 ? answer.json()["status"]["userInfo"]["username"].get<std::string>()
                            : std::to_string(answer.code);
}

std::string log_of_api_script(KubeletWorld& world, const std::string& script) {
  start_api_script(world, script);
  CHECK(world.run_until(5min, [&] { return world.has_phase("asker", "Succeeded"); }));
  return world.hub.get("/api/v1/namespaces/default/pods/asker/log").body;
}

}  // namespace

TEST_CASE("a container does not get the rights of kubelet-sim") {
  KubeletWorld world;
  const auto log = log_of_api_script(world, R"sh(
    ask /version
    ask /api/v1/pods; grep -c system:anonymous /tmp/answer
    ask /api/v1/pods -H "$own"; grep -c system:serviceaccount:default:default /tmp/answer
    ask /api/v1/pods -H "$own" -H 'Impersonate-User: system:node:node-1' -H 'Impersonate-Group: system:nodes'
    ask /api/v1/pods -H 'X-Remote-User: admin' -H 'X-Remote-Group: system:masters'
    ask /api -H "Kubeloop-Container-$own"
    ask /kubeloop/v1/container/api/v1/pods
    ask /../../../api/v1/pods --path-as-is
    ask /api -H 'Authorization: Bearer wrong'
    ask /api -H "$own"
    ask /api/v1/namespaces/default/pods/asker/exec -H "$own" -H 'Upgrade: websocket')sh");
  CHECK(log == "200 403 1\n403 1\n403 403 403 403 403 401 200 501 ");
}

TEST_CASE("the watch of a container is returned after a while") {
  KubeletWorld world;
  allow_pods_everything(world);
  const auto log = log_of_api_script(world, R"sh(
    began=$(date +%s); ask '/api/v1/nodes?watch=true' -H "$own"; grep -c ADDED /tmp/answer
    echo $((($(date +%s) - began) / 10))
    for i in $(seq 20); do ask /api/v1/nodes -H "$own" >>/tmp/codes & done; wait; grep -o 200 /tmp/codes | wc -l)sh");
  CHECK(log == "200 1\n3\n20\n");
}

TEST_CASE("an unsigned token counts only for a container, within the process, in a hub without a key") {
  const std::string account = "system:serviceaccount:default:bot", header = "Kubeloop-Container-Authorization";
  const auto token = bearer_without_signature(account);
  const nlohmann::json bot{{"metadata", {{"name", "bot"}}}};
  apiserver::HubFixture hub;
  CHECK(user_of_request(hub, kPassedOn, header, token) == "401");
  REQUIRE(hub.post("/api/v1/namespaces/default/serviceaccounts", bot).code == 201);
  CHECK(user_of_request(hub, kPassedOn, header, token) == account);
  CHECK(user_of_request(hub, kPassedOn, "Authorization", token) == "403");  // that is the passer's
  CHECK(user_of_request(hub, kPassedOn, header, bearer_without_signature(account, "vault")) == "401");
  CHECK(user_of_request(hub, kPassedOn, header, bearer_without_signature("system:kubeloop:default:bot")) == "401");
  hub.peer = http::Peer();
  CHECK(user_of_request(hub, kPassedOn, header, token) == "401");
  CHECK(user_of_request(hub, "", "Authorization", token) == "401");

  auto options = apiserver::HubFixture::default_options();
  auto authentication = std::make_shared<apiserver::AuthenticationOptions>();
  authentication->service_accounts.keys = {crypto::SigningKey::make().value()};
  options.authentication = authentication;
  apiserver::HubFixture signing(1, options);
  REQUIRE(signing.post("/api/v1/namespaces/default/serviceaccounts", bot).code == 201);
  CHECK(user_of_request(signing, kPassedOn, header, token) == "401");
  const auto issued =
      signing.post("/api/v1/namespaces/default/serviceaccounts/bot/token", {{"spec", nlohmann::json::object()}});
  CHECK(user_of_request(signing, kPassedOn, header, "Bearer " + issued.json()["status"]["token"].get<std::string>()) ==
        account);
}

TEST_CASE("the certificate of a container counts only with its key, for one request, and from the right authority") {
  const std::string header = "Kubeloop-Container-Certificate";
  const std::string purpose = "POST /apis/authentication.k8s.io/v1/selfsubjectreviews";
  const crypto::Validity valid(WallTime(std::chrono::sys_days(std::chrono::year(2025) / 12 / 1)));
  const auto ca = crypto::make_ca("ca", valid).value(), other_ca = crypto::make_ca("ca", valid).value();
  apiserver::AuthenticationOptions options;
  options.client_ca.text = ca.certificate_pem;
  auto hub_options = apiserver::HubFixture::default_options();
  hub_options.authentication = std::make_shared<apiserver::AuthenticationOptions>(options);
  apiserver::HubFixture hub(1, hub_options);
  const auto user_of = [&](const crypto::Credential& own, const std::string& signed_for) {
    return user_of_request(hub, kPassedOn, header, crypto::make_key_proof(own, signed_for).value());
  };
  const auto jane = crypto::make_client_certificate(ca, "jane", {}, valid).value();
  const auto stranger = crypto::make_client_certificate(other_ca, "jane", {}, valid).value();
  const auto expired = crypto::make_client_certificate(ca, "jane", {}, crypto::Validity(valid.not_before, 1h)).value();
  CHECK(user_of(jane, purpose) == "jane");
  CHECK(user_of(stranger, purpose) == "401");
  CHECK(user_of(expired, purpose) == "401");
  CHECK(user_of(jane, "GET /version") == "403");  // anonymous
  CHECK(crypto::make_key_proof({jane.certificate_pem, stranger.key_pem}, purpose).error().message() ==
        "tls: private key does not match public key");
  const auto own = crypto::make_key_proof(jane, purpose).value();
  const auto foreign = crypto::make_key_proof(stranger, purpose).value();
  const auto mixed = foreign.substr(0, foreign.find(',')) + own.substr(own.find(','));
  CHECK(user_of_request(hub, kPassedOn, header, mixed) == "403");
  CHECK(user_of_request(hub, kPassedOn, header, "placeholder jane") == "jane");
  hub.peer = http::Peer();  // as over a real connection
  CHECK(user_of_request(hub, kPassedOn, header, "placeholder jane") == "403");
}
