// Tests the HTTP server and client over real sockets and TLS on the loopback: ports, the checks of certificates, and
// who makes room when all connections are in use.
#include "libs/http/server.hpp"

#include <doctest/doctest.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include "libs/base/task_group.hpp"
#include "tests/contract/transport_bench.hpp"

using namespace kubeloop;
using namespace kubeloop::http;

namespace {

struct ServerWorld {
  boost::asio::io_context context{1};
  RealClock clock{context};
  NoFaults faults;
  Env env{context.get_executor(), clock, Rng(1), Log(), faults};
  TaskGroup group{env};

  Env another() { return Env(context.get_executor(), clock, Rng(2), Log(), faults); }
  const Certificates& certificates() { return Certificates::get(clock.wall()); }

  // Its responses have the caller's name and the target, then the body of the request, as often as X-Copies says.
  std::unique_ptr<HttpServer> listen(ServerOptions options) {
    auto who = [](Request request) -> awaitable<Response> {
      auto text = "[" + verified(request.peer).common_name + "] " + request.target;
      int copies = request.headers.has("X-Copies") ? std::stoi(std::string(request.headers.get("X-Copies"))) : 0;
      for (int i = 0; i < copies; ++i) text += request.body;
      co_return Response(200, "text/plain", text);
    };
    return HttpServer::listen(context, another(), who, std::move(options)).value();
  }
  void run(awaitable<void> task) {
    bool is_done = false;
    group.spawn("test", finish(std::move(task), is_done));
    context.restart();
    while (!is_done && context.run_one() > 0) {
    }
    CHECK(group.failures() == 0);
  }
  static awaitable<void> finish(awaitable<void> task, bool& is_done) {
    co_await std::move(task);
    is_done = true;
  }
  // The text of the response, or the error.
  std::string ask(HttpTransport& transport, std::string target) {
    std::string text;
    auto call = [](HttpTransport& t, std::string path, std::string& out) -> awaitable<void> {
      auto response = co_await t.send(Request("GET", path));
      if (response) {
        out = response->text();
      } else {
        out = "error " + std::to_string(response.error().code()) + " " + response.error().message();
      }
    };
    run(call(transport, std::move(target), text));
    return text;
  }
  std::string ask_once(std::uint16_t port, std::optional<ClientTls> tls) {
    HttpTransportOptions options;
    options.port = port;
    options.tls = std::move(tls);
    auto transport = HttpTransport::make(context, another(), options).value();
    return ask(*transport, "/once");
  }
  void stop(HttpServer& server) { run(server.stop()); }
};

}  // namespace

TEST_CASE("server: it listens on a free port; the error for a port in use names it; stop() frees the port") {
  ServerWorld world;
  auto server = world.listen(ServerOptions());
  REQUIRE(server->port() != 0);
  CHECK(world.ask_once(server->port(), std::nullopt) == "[] /once");
  ServerOptions same;
  same.port = server->port();
  auto second = HttpServer::listen(world.context, world.another(), nullptr, same);
  REQUIRE(!second.has_value());
  CHECK(second.error().reason() == "AddressInUse");
  CHECK(second.error().message().find("127.0.0.1:" + std::to_string(server->port())) != std::string::npos);
  world.stop(*server);
  CHECK(server->connections() == 0);
  auto third = world.listen(same);
  CHECK(third->port() == same.port);
  world.stop(*third);
}

TEST_CASE("server: with TLS, the peer's name comes from its client certificate, and is empty without one") {
  ServerWorld world;
  const auto& certificates = world.certificates();
  ServerOptions options;
  options.tls = certificates.server_tls();
  auto server = world.listen(options);
  auto tls = certificates.client_tls();
  CHECK(world.ask_once(server->port(), tls) == "[tester] /once");
  tls.server_name = "kubernetes";
  CHECK(world.ask_once(server->port(), tls) == "[tester] /once");
  tls.certificate_pem = tls.key_pem = "";
  CHECK(world.ask_once(server->port(), tls) == "[] /once");
  world.stop(*server);
}

// 2 MB there and 40 MB back are more than the socket's buffers take, so both sides have to wait for each other.
TEST_CASE("server: with TLS, large bodies arrive unchanged in both directions") {
  ServerWorld world;
  ServerOptions options;
  options.tls = world.certificates().server_tls();
  auto server = world.listen(options);
  HttpTransportOptions client;
  client.port = server->port();
  client.tls = world.certificates().client_tls();
  auto transport = HttpTransport::make(world.context, world.another(), client).value();
  std::string sent, received;
  Rng random(7);
  while (sent.size() < 2'000'000) sent += std::to_string(random.next());
  auto call = [](HttpTransport& to, std::string body, std::string& out) -> awaitable<void> {
    Request request("POST", "/big");
    request.headers.add("X-Copies", "20");
    request.body = std::move(body);
    auto response = co_await to.send(std::move(request));
    if (response) out = response->text();
  };
  for (int i = 0; i < 2; ++i) {
    world.run(call(*transport, sent, received));
    std::string expected = "[tester] /big";
    for (int copy = 0; copy < 20; ++copy) expected += sent;
    CHECK(received.size() == expected.size());
    CHECK((received == expected));
  }
  CHECK(transport->connections_opened() == 1);
  transport.reset();
  world.stop(*server);
}

TEST_CASE("server: a client certificate of another CA names nobody; plain HTTP fails") {
  ServerWorld world;
  const auto& certificates = world.certificates();
  ServerOptions options;
  options.tls = certificates.server_tls();
  auto server = world.listen(options);
  auto tls = certificates.client_tls();
  tls.certificate_pem = certificates.stranger.certificate_pem;
  tls.key_pem = certificates.stranger.key_pem;
  CHECK(world.ask_once(server->port(), tls) == "[] /once");
  // A server certificate is not valid for a client.
  tls.certificate_pem = certificates.server.certificate_pem;
  tls.key_pem = certificates.server.key_pem;
  CHECK(world.ask_once(server->port(), tls) == "[] /once");
  CHECK(world.ask_once(server->port(), std::nullopt).starts_with("error 503 "));
  CHECK(server->counters().requests == 2);
  CHECK(world.ask_once(server->port(), certificates.client_tls()) == "[tester] /once");
  world.stop(*server);
}

TEST_CASE("client: it verifies the name, address, CA and expiry of the server's certificate") {
  ServerWorld world;
  const auto& certificates = world.certificates();
  ServerOptions options;
  options.tls = certificates.server_tls();
  auto server = world.listen(options);
  auto other_name = certificates.client_tls();
  other_name.server_name = "elsewhere";
  CHECK(world.ask_once(server->port(), other_name).find("certificate verify failed") != std::string::npos);
  auto other_address = certificates.client_tls();
  other_address.server_name = "127.0.0.2";
  CHECK(world.ask_once(server->port(), other_address).find("certificate verify failed") != std::string::npos);
  auto other_ca = certificates.client_tls();
  other_ca.ca_pem = crypto::make_ca("another", crypto::Validity(world.clock.wall() - 1h)).value().certificate_pem;
  CHECK(world.ask_once(server->port(), other_ca).find("certificate verify failed") != std::string::npos);
  world.stop(*server);

  crypto::Validity past(world.clock.wall() - 48h, 24h);
  auto expired = crypto::make_server_certificate(certificates.ca, "hub", {}, {"127.0.0.1"}, past).value();
  options.tls = ServerTls{expired.certificate_pem, expired.key_pem, {}};
  auto old = world.listen(options);
  CHECK(world.ask_once(old->port(), certificates.client_tls()).find("certificate verify failed") != std::string::npos);
  world.stop(*old);
}

TEST_CASE("server and client: invalid certificates, keys and addresses give an error at once") {
  ServerWorld world;
  const auto& certificates = world.certificates();
  ServerOptions options;
  options.tls = ServerTls{certificates.server.certificate_pem, certificates.client.key_pem, {}};
  auto mismatch = HttpServer::listen(world.context, world.another(), nullptr, options);
  REQUIRE(!mismatch.has_value());
  CHECK(mismatch.error().message().starts_with("TLS: the key is not usable"));
  options.tls = ServerTls{"rubbish", "rubbish", {}};
  CHECK(!HttpServer::listen(world.context, world.another(), nullptr, options).has_value());
  HttpTransportOptions client;
  client.tls = ClientTls{"rubbish", {}, {}, {}};
  CHECK(!HttpTransport::make(world.context, world.another(), client).has_value());
  options.tls.reset();
  options.address = "not an address";
  CHECK(!HttpServer::listen(world.context, world.another(), nullptr, options).has_value());
}

TEST_CASE("server: when all connections are in use, the one that has waited longest for a request makes room") {
  ServerWorld world;
  ServerOptions options;
  options.limits.connections = 2;
  auto server = world.listen(options);
  HttpTransportOptions client;
  client.port = server->port();
  std::unique_ptr<HttpTransport> transports[3];
  for (auto& transport : transports) transport = HttpTransport::make(world.context, world.another(), client).value();
  CHECK(world.ask(*transports[0], "/a") == "[] /a");
  CHECK(world.ask(*transports[1], "/b") == "[] /b");
  CHECK(server->connections() == 2);
  CHECK(world.ask(*transports[2], "/c") == "[] /c");
  while (server->connections() > 2) world.context.run_one();
  CHECK(server->counters().dropped == 1);
  CHECK(world.ask(*transports[1], "/b") == "[] /b");
  CHECK(server->counters().dropped == 1);
  CHECK(world.ask(*transports[0], "/a") == "[] /a");
  CHECK(server->counters().dropped == 2);
  for (auto& transport : transports) transport.reset();
  world.stop(*server);
}

namespace {

// Connections that send `bytes` and then nothing more.
class SilentClients {
 public:
  SilentClients(std::uint16_t port, int count, std::string_view bytes) {
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_port = htons(port);
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    for (int i = 0; i < count; ++i) {
      int fd = ::socket(AF_INET, SOCK_STREAM, 0);
      REQUIRE(::connect(fd, reinterpret_cast<sockaddr*>(&address), sizeof address) == 0);
      REQUIRE(::send(fd, bytes.data(), bytes.size(), MSG_NOSIGNAL) == static_cast<ssize_t>(bytes.size()));
      sockets_.push_back(fd);
    }
  }
  ~SilentClients() {
    for (int fd : sockets_) ::close(fd);
  }
  SilentClients(const SilentClients&) = delete;

 private:
  std::vector<int> sockets_;
};

}  // namespace

TEST_CASE("server: silent clients and unfinished TLS handshakes keep no client with a certificate out") {
  ServerWorld world;
  ServerOptions options;
  options.tls = world.certificates().server_tls();
  options.limits.connections = 10;
  options.limits.strangers = 10;
  options.check_head = [](const Request&) { return std::nullopt; };
  options.look_up_client = [](Request head) -> awaitable<std::string> { co_return verified(head.peer).common_name; };
  auto server = world.listen(options);
  HttpTransportOptions client;
  client.port = server->port();
  client.tls = world.certificates().client_tls();
  auto early = HttpTransport::make(world.context, world.another(), client).value();
  CHECK(world.ask(*early, "/early") == "[tester] /early");
  const std::string begun_handshake("\x16\x03\x01\x00\xf8\x01\x00\x00\xf4\x03\x03", 11);
  {
    SilentClients silent(server->port(), 50, "");
    SilentClients unfinished(server->port(), 50, begun_handshake);
    SilentClients plain(server->port(), 50, "GET / HTTP/1.1\r\n\r\n");
    CHECK(world.ask_once(server->port(), client.tls) == "[tester] /once");
    CHECK(world.ask(*early, "/early") == "[tester] /early");
    CHECK(early->connections_opened() == 1);
    CHECK(server->connections() <= 25);
  }
  early.reset();
  world.stop(*server);
}

TEST_CASE("client: the error for a refused connection names the address") {
  ServerWorld world;
  auto server = world.listen(ServerOptions());
  auto port = server->port();
  world.stop(*server);
  server.reset();
  CHECK(world.ask_once(port, std::nullopt) ==
        "error 503 the server at 127.0.0.1:" + std::to_string(port) + " cannot be reached: Connection refused");
}
