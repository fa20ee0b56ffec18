// The subresources that connect to a kubelet, pod or service: where the request goes, and the errors.
#include <doctest/doctest.h>

#include "libs/base/crypto/encoding.hpp"
#include "libs/http/websocket.hpp"
#include "tests/apiserver/hub_fixture.hpp"

using namespace kubeloop;
using namespace kubeloop::apiserver;

namespace {

// Stands for all kubelets and pods: repeats what it was asked.
struct Echo : http::Transport {
  awaitable<Result<http::Response>> send(http::Request request) override {
    http::Response response(200, "text/plain", request.method + " " + request.target);
    co_return response;
  }
};

HubOptions options_with(http::Transport* nodes) {
  auto options = HubFixture::default_options();
  options.nodes = nodes;
  return options;
}

// A hub with a pod on a node, whose kubelet has an address.
struct Connected : HubFixture {
  explicit Connected(http::Transport* nodes = nullptr) : HubFixture(1, options_with(nodes)) {
    Json node = Json::parse(R"({"metadata":{"name":"n"},"status":{"addresses":[{"type":"Hostname","address":"n"},
      {"type":"InternalIP","address":"172.18.0.5"}],"daemonEndpoints":{"kubeletEndpoint":{"Port":10250}}}})");
    REQUIRE(post("/api/v1/nodes", node).code == 201);
    REQUIRE(put("/api/v1/nodes/n/status", node).code == 200);
    REQUIRE(post("/api/v1/namespaces/default/serviceaccounts", Json{{"metadata", Json{{"name", "default"}}}}).code ==
            201);
    Json pod = Json::parse(R"({"metadata":{"name":"p"},"spec":{"nodeName":"n","containers":[
      {"name":"app","image":"nginx","ports":[{"containerPort":8080}]}]},"status":{"podIP":"10.1.2.3",
      "podIPs":[{"ip":"10.1.2.3"}]}})");
    REQUIRE(post(kPods, pod).code == 201);
    REQUIRE(put(kPods + "/p/status", pod).code == 200);
  }
  std::string message(const std::string& target) { return get(target).json()["message"]; }
};

}  // namespace

TEST_CASE("logs come from the kubelet of the pod's node, proxied requests go to the pod") {
  Echo echo;
  Connected hub(&echo);
  CHECK(hub.get(kPods + "/p/log?tailLines=5&container=app").body ==
        "GET https://172.18.0.5:10250/containerLogs/default/p/app?tailLines=5");
  CHECK(hub.get(kPods + "/p/proxy/a/b?c=d").body == "GET http://10.1.2.3:8080/a/b?c=d");
  CHECK(hub.request("POST", kPods + "/https:p:443/proxy").body == "POST https://10.1.2.3:443/");
  CHECK(hub.get("/api/v1/nodes/n/proxy/metrics").body == "GET https://172.18.0.5:10250/metrics");
  HeaderList upgrade;
  upgrade.emplace_back("Upgrade", "websocket");
  CHECK(hub.request("POST", kPods + "/p/exec?command=ls&command=-l&stdout=true&stdin=false", "", upgrade).body ==
        "POST https://172.18.0.5:10250/exec/default/p/app?command=ls&command=-l&output=1");
}

TEST_CASE("where no kubelet answers, the client reads what the API server could not reach") {
  Connected hub;
  CHECK(hub.message(kPods + "/p/log") ==
        "Get \"https://172.18.0.5:10250/containerLogs/default/p/app\": dial tcp 172.18.0.5:10250: connect: connection "
        "refused");
  CHECK(hub.message(kPods + "/p/proxy/") ==
        "error trying to reach service: dial tcp 10.1.2.3:8080: connect: connection refused");
  CHECK(hub.message(kPods + "/p/exec?command=ls") == "Upgrade request required");
  CHECK(hub.get(kPods + "/p/log?container=x").code == 400);
}

TEST_CASE("exec, attach and port-forward cannot dial a stopped kubelet") {
  struct Stopped : http::Transport {
    awaitable<Result<http::Response>> send(http::Request /*request*/) override {
      co_return http::Response(503, "text/plain", "the kubelet is silent");
    }
  } stopped;
  Connected hub(&stopped);
  for (const char* target : {"exec?command=ls&stdout=1", "attach?stdout=1", "portforward"}) {
    const auto answer = hub.get(kPods + "/p/" + target, {{"Upgrade", "SPDY/3.1"}});
    REQUIRE(answer.code == 500);
    CHECK(answer.json()["message"] == "error dialing backend: dial tcp 172.18.0.5:10250: connect: connection refused");
  }
}

TEST_CASE("the kubelet gets the options of the subresource, with switches as it wants them") {
  Echo echo;
  Connected hub(&echo);
  const auto query_for = [&](const std::string& target) {
    const auto answer = hub.get(kPods + "/p/" + target, {{"Upgrade", "SPDY/3.1"}});
    return answer.code == 200 ? answer.body.substr(answer.body.find('?')) : answer.json().value("message", "");
  };
  CHECK(query_for("exec?tty=False&stdout=True&command=b&stderr=&stdin=0&command=a&input=1") ==
        "?command=b&command=a&error=1&output=1");
  CHECK(query_for("attach?stdin=yes&tty=TRUE&command=a") == "?input=1&tty=1");
  CHECK(query_for("log?timestamps=True&previous=False&follow=1&pretty=true") == "?follow=true&timestamps=true");
  CHECK(query_for("log?sinceTime=yesterday").starts_with("parsing time \"yesterday\""));
  CHECK(query_for("portforward?ports=80,81&ports=82") == "?port=80%2C81%2C82");
  CHECK(query_for("portforward?ports=http") ==
        "cannot convert to []int32: strconv.ParseUint: parsing \"http\": invalid syntax");
}

TEST_CASE("a log over a WebSocket is an empty message, then its bytes or their base64") {
  Echo echo;
  Connected hub(&echo);
  const auto offering = [](const char* protocols) {
    return HeaderList{{"Connection", "Upgrade"}, {"Upgrade", "websocket"}, {"Sec-WebSocket-Protocol", protocols}};
  };
  const auto frames = [&](const char* protocols) {
    auto stream = hub.watch(kPods + "/p/log", offering(protocols));
    CHECK(stream.code == 101);
    while (hub.read_chunk(stream, std::chrono::seconds(1))) {
    }
    CHECK(stream.is_over);
    return stream.buffer;
  };
  const std::string log = hub.get(kPods + "/p/log").body;
  std::string binary;
  std::string text;
  for (const auto& message : {std::string(), log}) {
    http::append_frame(binary, http::FrameKind::kBinary, message);
    http::append_frame(text, http::FrameKind::kText, crypto::base64_encode(message));
  }
  CHECK(frames("") == binary);
  CHECK(frames("chat, binary.k8s.io") == binary);
  CHECK(frames("base64.binary.k8s.io") == text);
  CHECK(hub.get(kPods + "/p/log", offering("chat")).code == 403);
  CHECK(hub.get(kPods + "/nobody/log", offering("")).code == 404);
}
