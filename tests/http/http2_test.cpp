// Tests the limits of an HTTP/2 connection, with frames that the test writes. In virtual time.
#include <doctest/doctest.h>

#include "tests/http/wire.hpp"

namespace kubeloop::http {
namespace {

enum class FrameType : std::uint8_t { kHeaders = 1, kSettings = 4, kPing = 6, kContinuation = 9 };
constexpr char kEndOfStream = 1, kEndOfHeaders = 4;

std::string h2_frame(FrameType type, char flags, char stream, const std::string& payload) {
  const std::size_t size = payload.size();
  return std::string{0, static_cast<char>(size >> 8), static_cast<char>(size), static_cast<char>(type), flags, 0, 0, 0,
                     stream} +
         payload;
}

// A literal of HPACK. Both texts are shorter than 127 bytes.
std::string h2_field(const std::string& name, const std::string& value) {
  return std::string{0, static_cast<char>(name.size())} + name + static_cast<char>(value.size()) + value;
}

std::string h2_request(const std::string& path) {
  return h2_field(":method", "GET") + h2_field(":scheme", "https") + h2_field(":authority", "a") +
         h2_field(":path", path);
}

// A client is known by the header "token".
struct Http2Wire : Wire {
  explicit Http2Wire(SessionLimits limits = {})
      : Wire([this](Request request) { return answer(std::move(request)); }, limits, PipeOptions(),
             [](const Request&) { return std::optional<Response>(); }) {
    host->takes_http2 = true;
    host->look_up_client = [this](Request head) { return name_of(std::move(head)); };
    send("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + h2_frame(FrameType::kSettings, 0, 0, ""));
  }
  awaitable<Response> answer(Request request) const {
    if (request.target == "/slow") co_await sleep_for(env(), 10min);
    co_return Response(200, "text/plain", request.target == "/big" ? std::string(1'000'000, 'x') : "the answer");
  }
  awaitable<std::string> name_of(Request head) {
    ++look_ups;
    co_return std::string(head.headers.get("token"));
  }
  void ask(char stream, const std::string& header) {
    send(h2_frame(FrameType::kHeaders, kEndOfStream | kEndOfHeaders, stream, header));
  }

  int look_ups = 0;
};

TEST_CASE("HTTP/2: pings do not keep a stranger's connection open") {
  Http2Wire wire;
  wire.ask(1, h2_request("/"));
  CHECK(wire.take().contains("the answer"));
  for (int i = 0; i < 3; ++i) {
    wire.pass(3s);
    wire.send(h2_frame(FrameType::kPing, 0, 0, "12345678"));
    CHECK(wire.take().ends_with("12345678"));
  }
  wire.pass(2s);
  CHECK(wire.has_ended);
  CHECK(wire.host->counters.expired == 1);
}

TEST_CASE("HTTP/2: one stream makes its client known, which may then be idle for longer") {
  Http2Wire wire;
  wire.ask(1, h2_request("/") + h2_field("token", "jane"));
  wire.pass(4min);
  wire.ask(3, h2_request("/slow") + h2_field("token", "jane"));
  wire.take();
  wire.pass(14min);
  CHECK(wire.take().contains("the answer"));
  CHECK(wire.look_ups == 1);
  CHECK_FALSE(wire.has_ended);
  wire.pass(2min);
  CHECK(wire.has_ended);
}

TEST_CASE("HTTP/2: a header that arrives byte by byte gets no more time than any other") {
  Http2Wire wire;
  const std::string frame = h2_frame(FrameType::kHeaders, kEndOfStream | kEndOfHeaders, 3, h2_request("/"));
  wire.ask(1, h2_request("/slow") + h2_field("token", "jane"));
  wire.send(frame.substr(0, 10));
  for (std::size_t i = 0; i < 4; ++i) {
    CHECK_FALSE(wire.has_end_of_stream);
    wire.send(frame.substr(10 + i, 1));
    wire.pass(8s);
  }
  CHECK(wire.has_end_of_stream);
}

TEST_CASE("HTTP/2: a client that never opens its window is disconnected") {
  Http2Wire wire;
  wire.ask(1, h2_request("/big"));
  wire.pass(21s);
  CHECK(wire.has_ended);
}

TEST_CASE("HTTP/2: a header that is too large gets 431, and the connection goes on") {
  Http2Wire wire(SessionLimits{.header_bytes = 1000});
  std::string fields;
  for (int i = 0; i < 20; ++i) fields += h2_field("x-filler", std::string(100, 'x'));
  wire.send(h2_frame(FrameType::kHeaders, kEndOfStream, 1, h2_request("/")));
  wire.send(h2_frame(FrameType::kContinuation, kEndOfHeaders, 1, fields));
  CHECK(wire.take().contains(R"("code":431)"));
  wire.ask(3, h2_request("/"));
  CHECK(wire.take().contains("the answer"));
}

}  // namespace
}  // namespace kubeloop::http
