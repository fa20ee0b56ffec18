// Tests the protocols in which clients other than kubectl exec and forward ports. Source: the streaming server of
// k8s.io/kubelet, and wsstream in k8s.io/apimachinery.
#include <doctest/doctest.h>

#include "libs/base/crypto/encoding.hpp"
#include "libs/http/websocket.hpp"
#include "tests/kubelet-sim/kubelet_world.hpp"

namespace kubeloop::kubelet_sim {
namespace {

using namespace std::string_literals;
using Messages = std::vector<std::string>;

// A pod with nginx, and the client of one WebSocket to it.
struct SocketToPod {
  SocketToPod() {
    world.run_for(1s);
    world.give_network();
    world.create_pod(world.pod_body("web", "nginx:1.27", "node-1"));
    REQUIRE(world.run_until(30s, [&] { return world.has_phase("web", "Running"); }));
    world.run_for(5s);
  }
  ~SocketToPod() { hang_up(); }

  void hang_up() {
    if (auto* stream = std::get_if<std::unique_ptr<http::Duplex>>(&response.body)) (*stream)->close();
    world.run_for(1s);
    CHECK(tasks.live() == 0);
    received.clear();
  }
  // Returns the protocol that was agreed on, or the code of the refusal.
  std::string open(const std::string& target, const std::string& offered, const std::string& upgrade = "websocket") {
    hang_up();
    const char* field = upgrade == "websocket" ? "Sec-WebSocket-Protocol" : "X-Stream-Protocol-Version";
    http::Request request("GET", target);
    request.headers.add("Connection", "keep-alive, Upgrade");
    request.headers.add("Upgrade", upgrade);
    if (!offered.empty()) request.headers.add(field, offered);
    response =
        target.starts_with("/exec") ? serve_command(*world.sim, request) : serve_port_forward(*world.sim, request);
    if (response.code != 101) return std::to_string(response.code);
    tasks.spawn("read", read_all());
    return std::string(response.headers.get(field));
  }
  void send(std::string_view payload, http::FrameKind kind = http::FrameKind::kBinary) {
    std::string frame;
    http::append_client_frame(frame, kind, payload);
    for (const char byte : frame) {
      tasks.spawn("write", write(std::string(1, byte)));
      world.run_for(1ms);
    }
  }
  // What comes within a second. All but binary messages begin with their kind.
  Messages take() {
    static const std::map<http::FrameKind, std::string> kPrefixes = {{http::FrameKind::kBinary, ""},
                                                                     {http::FrameKind::kText, "text "},
                                                                     {http::FrameKind::kPong, "pong "},
                                                                     {http::FrameKind::kClose, "close "}};
    world.run_for(1s);
    Messages messages;
    while (const auto frame = http::read_server_frame(received)) {
      messages.push_back(kPrefixes.at(frame->kind) + frame->payload);
      received.erase(0, frame->size);
    }
    return messages;
  }

  http::Duplex& stream() { return *std::get<std::unique_ptr<http::Duplex>>(response.body); }
  awaitable<void> write(std::string bytes) { std::ignore = co_await stream().write(std::move(bytes)); }
  awaitable<void> read_all() {
    for (;;) {
      auto piece = co_await stream().read();
      if (!piece || piece->empty()) co_return;
      received += *piece;
    }
  }

  KubeletWorld world;
  http::Response response;
  std::string received;
  TaskGroup tasks{world.hub.env};
};

constexpr const char* kClosed = "close \x03\xe8";
const std::string kExec = "/exec/default/web/c?";
const std::string kForward = "/portForward/default/web?";

}  // namespace

TEST_CASE("exec takes version 5 if it is offered, else the client's first known protocol") {
  SocketToPod client;
  const auto target = kExec + "command=true&output=1";
  CHECK(client.open(target, "v4.channel.k8s.io, v5.channel.k8s.io") == "v5.channel.k8s.io");
  CHECK(client.open(target, "v3.channel.k8s.io,channel.k8s.io,v4.channel.k8s.io") == "channel.k8s.io");
  CHECK(client.open(target, "") == "");
  CHECK(client.open(target, "chat") == "403");
  CHECK(client.open(target, "v2.channel.k8s.io", "SPDY/3.1") == "v2.channel.k8s.io");
  CHECK(client.open(target, "base64.channel.k8s.io", "SPDY/3.1") == "403");
  CHECK(client.open(target, "", "SPDY/3.1") == "400");
  CHECK(client.open(kExec + "command=true&output=False", "") == "400");
}

TEST_CASE("exec before version 4 tells only of a failure, as plain text") {
  SocketToPod client;
  client.open(kExec + "command=echo&command=hi&output=1", "channel.k8s.io");
  CHECK(client.take() == Messages{"\1", "\1hi\n", kClosed});
  client.open(kExec + "command=false&error=1", "");
  CHECK(client.take() == Messages{"\2", "\3command terminated with non-zero exit code: exit status 1", kClosed});
}

TEST_CASE("exec with base64 reads and writes text") {
  SocketToPod client;
  client.open(kExec + "command=head&command=-n1&input=1&output=1", "v4.base64.channel.k8s.io");
  client.send("0!!", http::FrameKind::kText);
  client.send("0aGkK", http::FrameKind::kText);
  const auto status = crypto::base64_encode(R"({"metadata":{},"status":"Success"})");
  CHECK(client.take() == Messages{"text 1", "text 1aGkK", "text 3" + status, kClosed});
}

TEST_CASE("port-forward with channels: the ports, an error for one that is closed, the bytes, and the end") {
  SocketToPod client;
  CHECK(client.open(kForward + "port=300,80", "v5.channel.k8s.io,v4.channel.k8s.io") == "v4.channel.k8s.io");
  auto messages = client.take();
  REQUIRE(messages.size() == 5);
  CHECK(messages.back().starts_with("\1error forwarding port 300: "));
  CHECK(messages.back().ends_with("connection refused"));
  messages.pop_back();
  CHECK(messages == Messages{"\0\x2c\1"s, "\1\x2c\1", "\2\x50\0"s, "\3\x50\0"s});
  client.send("\2GET / HTTP/1.0\r\n\r\n");
  messages = client.take();
  REQUIRE(messages.size() >= 2);
  CHECK(messages.front().starts_with("\2HTTP/1.1 200"));
  CHECK(messages.back() == kClosed);

  client.open(kForward + "port=80", "v4.base64.channel.k8s.io");
  CHECK(client.take() == Messages{"text 0UAA=", "text 1UAA="});
  CHECK(client.open(kForward + "port=80", "channel.k8s.io") == "403");
  std::string many = "port=80";
  for (int i = 0; i < 40; ++i) many += ",80";
  for (const auto& query : {""s, "port=0"s, "port=65536"s, many}) CHECK(client.open(kForward + query, "") == "400");
}

TEST_CASE("every WebSocket of the kubelet answers a ping, and a close with a close") {
  SocketToPod client;
  for (const auto& [target, protocol] :
       {std::pair(kExec + "command=cat&input=1&output=1", "v4.channel.k8s.io"),
        std::pair(kForward + "port=80", "v4.channel.k8s.io"), std::pair(kForward, "SPDY/3.1+portforward.k8s.io")}) {
    CAPTURE(target);
    REQUIRE(client.open(target, protocol) == protocol);
    client.take();
    client.send("here?", http::FrameKind::kPing);
    CHECK(client.take() == Messages{"pong here?"});
    client.send("\x03\xe8", http::FrameKind::kClose);
    CHECK(client.take() == Messages{kClosed});
    CHECK(client.tasks.live() == 0);
  }
}

}  // namespace kubeloop::kubelet_sim
