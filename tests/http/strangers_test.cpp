// Tests what the HTTP server grants to clients that it does not know, and how it shares connections and memory among
// all clients. In virtual time.
#include <doctest/doctest.h>

#include "tests/http/wire.hpp"

using namespace kubeloop;
using namespace kubeloop::http;

namespace {

awaitable<Response> answer(Request request) {
  if (request.target == "/big") co_return Response(200, "text/plain", std::string(1'000'000, 'x'));
  co_return Response(200, "text/plain", request.target + " " + std::to_string(request.body.size()));
}

std::optional<Response> refuse_writes(const Request& head) {
  if (head.method == "GET" || !head.peer.common_name.empty()) return std::nullopt;
  return status_response(403, "Forbidden", "strangers may not " + head.method);
}

Peer known_peer() {
  Peer peer;
  peer.common_name = "jane";
  return peer;
}

struct StrangerWire : Wire {
  explicit StrangerWire(Peer peer = {}, SessionLimits limits = {})
      : Wire(answer, limits, PipeOptions(), refuse_writes, std::move(peer)) {}
};

}  // namespace

TEST_CASE("strangers: a refused one gets its answer before its body is read, and no 100 Continue") {
  for (const char* fields :
       {"Content-Length: 3000000\r\n\r\n", "Content-Length: 3000000\r\nExpect: 100-continue\r\n\r\n",
        "Transfer-Encoding: chunked\r\n\r\nfffff\r\n"}) {
    CAPTURE(fields);
    StrangerWire wire;
    wire.send(std::string("POST /pods HTTP/1.1\r\n") + fields);
    auto text = wire.take();
    CHECK(text.starts_with("HTTP/1.1 403 Forbidden\r\n"));
    CHECK(text.find("\r\nConnection: close\r\n") != std::string::npos);
    CHECK(text.find("strangers may not POST") != std::string::npos);
    CHECK(wire.has_end_of_stream);
    for (int i = 0; i < 20; ++i) wire.send(std::string(100'000, 'x'));
    CHECK(!wire.has_ended);  // still reading, so that the client can read the answer
    CHECK(wire.host->bodies_bytes == 0);
    wire.pass(3s);
    CHECK(wire.has_ended);
    CHECK(wire.host->counters.requests == 0);
  }
}

TEST_CASE("strangers: what they may ask for is answered, but a large body with it is refused") {
  StrangerWire wire;
  wire.send("GET /version HTTP/1.1\r\nContent-Length: 5\r\n\r\n");
  wire.send("hello");
  CHECK(wire.take().ends_with("\r\n\r\n/version 5"));
  wire.send("GET /version HTTP/1.1\r\nContent-Length: 3000000\r\n\r\n");
  for (int i = 0; i < 5; ++i) wire.send(std::string(5'000, 'x'));
  CHECK(wire.take().starts_with("HTTP/1.1 413 "));
}

TEST_CASE("strangers: a known client's large body is read, after 100 Continue if it asks") {
  StrangerWire wire(known_peer());
  wire.send("POST /pods HTTP/1.1\r\nContent-Length: 1000000\r\nExpect: 100-continue\r\n\r\n");
  CHECK(wire.take() == "HTTP/1.1 100 Continue\r\n\r\n");
  wire.send(std::string(1'000'000, 'x'));
  CHECK(wire.take().ends_with("\r\n\r\n/pods 1000000"));
  CHECK(wire.host->bodies_bytes == 0);
}

TEST_CASE("strangers: one whose headers prove a name is a known client, even if it takes long to find that out") {
  StrangerWire wire;
  wire.host->look_up_client = [&wire](Request head) -> awaitable<std::string> {
    co_await sleep_for(wire.host->env, 15s);
    co_return std::string(head.headers.get("Token"));
  };
  wire.send("GET /large HTTP/1.1\r\nToken: jane\r\nContent-Length: 1000000\r\n\r\n");
  wire.pass(16s);
  wire.send(std::string(1'000'000, 'x'));
  CHECK(wire.take().ends_with("\r\n\r\n/large 1000000"));
  wire.pass(1min);
  CHECK(!wire.has_ended);
}

TEST_CASE("strangers: a body that arrives byte by byte gets no more time than any other") {
  StrangerWire wire;
  wire.host->look_up_client = [](Request) -> awaitable<std::string> { co_return ""; };
  wire.send("GET /version HTTP/1.1\r\nContent-Length: 100\r\n\r\n");
  for (int i = 0; i < 12; ++i) {
    wire.send("x");
    wire.pass(1s);
  }
  CHECK(wire.has_ended);
}

TEST_CASE("strangers: their connections end after 10 s without progress, those of known clients later") {
  const std::string slow = "GET / HTTP/1.1\r\nX: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa";
  for (bool is_known : {false, true}) {
    CAPTURE(is_known);
    Peer peer = is_known ? known_peer() : Peer();
    StrangerWire byte_by_byte(peer);
    for (int i = 0; i < 12; ++i) {
      byte_by_byte.send(slow.substr(static_cast<std::size_t>(i), 1));
      byte_by_byte.pass(1s);
    }
    CHECK(byte_by_byte.has_ended == !is_known);
    StrangerWire idle(peer);
    idle.send("GET / HTTP/1.1\r\n\r\n");
    idle.pass(12s);
    CHECK(idle.has_ended == !is_known);
    StrangerWire not_reading(peer);
    not_reading.is_reading = false;
    not_reading.send("GET /big HTTP/1.1\r\n\r\nGET /big HTTP/1.1\r\n\r\n");
    not_reading.pass(12s);
    CHECK(not_reading.has_ended == !is_known);
  }
}

TEST_CASE("all request bodies together have a limit: beyond it, clients get 429 and may try again") {
  SessionLimits limits;
  limits.all_bodies_bytes = 4'000'000;
  StrangerWire wire(known_peer(), limits);
  const std::string post = "POST /pods HTTP/1.1\r\nContent-Length: 2000000\r\n\r\n";
  wire.send(post + std::string(1'000'000, 'x'));
  auto held = wire.host->bodies_bytes;
  CHECK(held >= 1'000'000);
  CHECK(held < 3'000'000);
  wire.host->bodies_bytes += 3'000'000;  // other connections
  wire.send(std::string(500'000, 'x'));
  auto text = wire.take();
  CHECK(text.starts_with("HTTP/1.1 429 Too Many Requests\r\n"));
  CHECK(text.find("\r\nRetry-After: 1\r\n") != std::string::npos);
  CHECK(wire.host->bodies_bytes == 3'000'000);
}

TEST_CASE("a client that sends many requests at once takes turns with the others") {
  StrangerWire wire;
  TaskGroup others(wire.env());
  std::uint64_t longest_wait = 0;
  auto wait_for_turns = [](SessionHost& host, std::uint64_t& longest) -> awaitable<void> {
    for (std::uint64_t before = 0; host.counters.requests < 1000; before = host.counters.requests) {
      co_await asio::post(asio::use_awaitable);
      longest = std::max(longest, host.counters.requests - before);
    }
  };
  others.spawn("turns", wait_for_turns(*wire.host, longest_wait));
  std::string many;
  for (int i = 0; i < 1000; ++i) many += "GET / HTTP/1.1\r\n\r\n";
  wire.send(many);
  CHECK(wire.host->counters.requests == 1000);
  CHECK(longest_wait <= 2);
}

namespace {

// A connection without a session.
struct Guest {
  explicit Guest(OpenConnections& all) : pipe(make_pipe(PipeOptions(), Peer())), slot(all, *pipe.server) {}
  Guest(OpenConnections& all, const std::string& name) : Guest(all) { slot.recognize(name); }
  bool is_open() const { return pipe.client->is_idle(); }

  Pipe pipe;
  OpenConnections::Slot slot;
};

}  // namespace

TEST_CASE("open connections: the oldest stranger makes room for the next one, known clients stay") {
  OpenConnections all(10, 2);
  Guest jane(all, "jane");
  Guest first(all), second(all), third(all);
  CHECK(!first.is_open());
  CHECK(first.slot.is_dropped());
  CHECK(second.is_open());
  CHECK(third.is_open());
  CHECK(jane.is_open());
  CHECK(all.drop_stranger());
  CHECK(all.drop_stranger());
  CHECK(!all.drop_stranger());
  CHECK(jane.is_open());
}

TEST_CASE("open connections: a client that opens thousands loses its own, idle ones first") {
  OpenConnections all(4, 2);
  Guest jane(all, "jane");
  Guest one(all, "greedy"), two(all, "greedy"), three(all, "greedy");
  one.slot.begin_request();
  Guest four(all, "greedy");
  CHECK(one.is_open());
  CHECK(!two.is_open());
  three.slot.begin_request();
  four.slot.begin_request();
  Guest five(all, "greedy");  // all others are in use
  CHECK(!five.is_open());
  Guest carl(all, "carl");
  CHECK(!one.is_open());
  CHECK(jane.is_open());
  CHECK(carl.is_open());
}
