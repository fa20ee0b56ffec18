// Tests the reviews, which ask who somebody is and what they may do, and the approval of certificate requests.
#include <doctest/doctest.h>

#include "libs/base/crypto/encoding.hpp"
#include "tests/apiserver/hub_fixture.hpp"

using namespace kubeloop;
using namespace kubeloop::apiserver;

namespace {

const std::string kRequests = "/apis/certificates.k8s.io/v1/certificatesigningrequests";

Json certificate_request() {
  const auto pem = "-----BEGIN CERTIFICATE REQUEST-----\neA==\n-----END CERTIFICATE REQUEST-----\n";
  Json request;
  request["metadata"]["name"] = "jane";
  request["spec"]["request"] = crypto::base64_encode(pem);
  request["spec"]["signerName"] = "example.com/signer";
  request["spec"]["usages"] = {"client auth"};
  return request;
}

Json decision(const char* type) {
  Json patch;
  patch["status"]["conditions"] = Json::array({Json{{"type", type}, {"status", "True"}}});
  return patch;
}

}  // namespace

TEST_CASE("the sender of a request learns its name and groups") {
  HubFixture hub;
  hub.peer = HubFixture::make_peer("jane", {"dev"});
  auto answer = hub.post("/apis/authentication.k8s.io/v1/selfsubjectreviews", Json::object());
  CHECK(answer.code == 201);
  CHECK(answer.json()["status"]["userInfo"]["username"] == "jane");
  CHECK(answer.json()["status"]["userInfo"]["groups"] == Json{"dev", "system:authenticated"});
}

TEST_CASE("a review can only be created") {
  HubFixture hub;
  CHECK(hub.get("/apis/authentication.k8s.io/v1/tokenreviews").code == 405);
}

TEST_CASE("a certificate request names its sender, and only its approval can approve it, once and for all") {
  HubFixture hub;
  Json request = certificate_request();
  request["spec"]["username"] = "eve";
  CHECK(hub.post(kRequests, request).json()["spec"]["username"] == "admin");
  CHECK(hub.patch(kRequests + "/jane/status", decision("Approved"), "merge-patch").code == 422);
  auto approved = hub.patch(kRequests + "/jane/approval", decision("Approved"), "merge-patch");
  CHECK(approved.code == 200);
  CHECK(approved.json()["status"]["conditions"][0]["lastUpdateTime"].is_string());
  CHECK(hub.patch(kRequests + "/jane/approval", decision("Denied"), "merge-patch").code == 422);
}
