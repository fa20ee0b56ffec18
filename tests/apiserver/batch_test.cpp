// Tests POST /kubeloop/v1/batch: each request in it is handled as its own, and none gains a permission.
#include "libs/http/batch.hpp"

#include "tests/apiserver/hub_fixture.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr const char* kBatchedEvents = "/api/v1/namespaces/default/events";

http::Request batched_event(const std::string& name, const HeaderList& headers = {}) {
  http::Request request("POST", kBatchedEvents);
  request.headers.add("Content-Type", "application/json");
  for (const auto& [key, value] : headers) request.headers.add(key, value);
  request.body = Json{{"metadata", {{"name", name}}}, {"involvedObject", {{"namespace", "default"}}}}.dump();
  return request;
}

// The status of each request, or that of the batch if it is refused.
std::string codes_of_batch(HubFixture& hub, const std::vector<http::Request>& parts, const HeaderList& headers = {}) {
  std::string body, codes;
  for (const auto& part : parts) http::append_to_batch(body, part);
  const Answer answer = hub.request("POST", std::string(http::kBatchPath), body, headers);
  if (answer.code != 200) return "batch " + std::to_string(answer.code);
  const auto responses = http::read_batched_responses(answer.body).value();
  for (const auto& response : responses) {
    codes += std::to_string(response.code) + " ";
    CHECK(response.text().contains(R"("status":"Failure")") == (response.code >= 400));
  }
  return codes;
}

TEST_CASE("each request of a batch is validated and stored by itself, in order") {
  HubFixture hub;
  auto malformed = batched_event("c");
  malformed.body = "{";
  CHECK(codes_of_batch(hub, {batched_event("b"), batched_event("a"), batched_event("b"), malformed}) ==
        "201 201 409 400 ");
  const Json events = hub.get(kBatchedEvents).json().at("items");
  REQUIRE(events.size() == 2);
  const auto revision = [&](int i) { return std::stoi(events[i]["metadata"]["resourceVersion"].get<std::string>()); };
  CHECK(revision(0) == revision(1) + 1);
}

TEST_CASE("a batch returns the pod whose status it has patched") {
  HubFixture hub;
  hub.post("/api/v1/namespaces/default/serviceaccounts", {{"metadata", {{"name", "default"}}}});
  REQUIRE(hub.post("/api/v1/namespaces/default/pods",
                   R"({"metadata": {"name": "web.1"}, "spec": {"containers": [{"name": "a", "image": "a"}]}})"_json)
              .code == 201);
  http::Request patch("PATCH", "/api/v1/namespaces/default/pods/web.1/status");
  patch.headers.add("Content-Type", "application/merge-patch+json");
  patch.body = R"({"spec": {"nodeName": "node-1"}, "status": {"message": "patched"}})";
  std::string body;
  http::append_to_batch(body, patch);
  const auto responses = http::read_batched_responses(hub.request("POST", std::string(http::kBatchPath), body).body);
  const Json pod = Json::parse(responses.value().at(0).text());
  CHECK(pod.at("status").at("message") == "patched");
  CHECK_FALSE(pod.at("spec").contains("nodeName"));
  patch.target = "/api/v1/namespaces/default/pods/web.1";
  CHECK(codes_of_batch(hub, {patch}) == "batch 400");
}

TEST_CASE("a batch gives its sender no permission") {
  HubFixture hub;
  const HeaderList as_jane = {{"Impersonate-User", "jane"}};
  const HeaderList as_master = {{"Impersonate-User", "root"}, {"Impersonate-Group", "system:masters"}};
  CHECK(codes_of_batch(hub, {batched_event("a", as_jane), batched_event("b")}) == "403 201 ");
  CHECK(codes_of_batch(hub, {batched_event("c")}, as_jane) == "403 ");
  hub.peer = HubFixture::make_peer("jane", {});
  CHECK(codes_of_batch(hub, {batched_event("d"), batched_event("e", as_master)}) == "403 403 ");
  hub.peer = http::Peer();
  CHECK(codes_of_batch(hub, {batched_event("f")}) == "batch 403");
}

TEST_CASE("a batch with another kind of request is refused as a whole") {
  HubFixture hub;
  for (const char* target : {"/api/v1/namespaces/default/pods", "/kubeloop/v1/batch", "/api/v1/namespaces/a/b/events"})
    CHECK(codes_of_batch(hub, {batched_event("a"), http::Request("POST", target)}) == "batch 400");
  for (const char* header : {"Authorization", "X-Remote-User"})
    CHECK(codes_of_batch(hub, {batched_event("a", {{header, "root"}})}) == "batch 400");
  CHECK(codes_of_batch(hub, std::vector(http::kMaxBatchRequests + 1, batched_event("a"))) == "batch 400");
  for (const char* body : {"nonsense\r\n\r\n", "POST /kubeloop/v1/flow HTTP/1.1\r\nContent-Length: 9\r\n\r\n{}"})
    CHECK(hub.request("POST", std::string(http::kBatchPath), body).code == 400);
  CHECK(hub.get(std::string(http::kBatchPath)).code == 405);
  CHECK(hub.get(kBatchedEvents).json().at("items").empty());
}

}  // namespace
}  // namespace kubeloop::apiserver
