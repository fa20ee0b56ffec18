// Test benches (not benchmarks) for the Transport interface. Each connects a client to the same request handler in its
// own way: by direct calls or over a pipe, both in virtual time, or over TLS on the loopback in real time. Each owns
// its event loop, handler and transport, and runs a test's coroutine to its end.
#pragma once
#include <boost/asio/io_context.hpp>

#include <deque>
#include <filesystem>
#include <memory>
#include <string>

#include "clusters/sim_loop.hpp"
#include "libs/base/crypto/certificates.hpp"
#include "libs/base/real_clock.hpp"
#include "libs/base/signal.hpp"
#include "libs/base/task_group.hpp"
#include "libs/http/http_transport.hpp"
#include "libs/http/server.hpp"
#include "libs/http/transport.hpp"
#include "libs/http/wire_transport.hpp"

namespace kubeloop::http {

// Shared by the test and the handler: the test fills the streams, and sees which readers and requests exist.
struct Stage {
  std::deque<std::string> chunks;
  bool is_ended = false;
  bool is_broken = false;
  Signal changed;

  int live_readers = 0;
  Signal reader_gone;

  std::size_t arrived = 0;  // requests in /gate
  std::size_t gate_opens_at = 0;
  Signal gate;
};

class StagedReader final : public BodyReader {
 public:
  explicit StagedReader(std::shared_ptr<Stage> stage) : stage_(std::move(stage)) { ++stage_->live_readers; }
  ~StagedReader() override {
    --stage_->live_readers;
    stage_->reader_gone.notify();
  }
  awaitable<Result<Body>> next() override {
    while (stage_->chunks.empty() && !stage_->is_ended && !stage_->is_broken) co_await stage_->changed.wait();
    if (!stage_->chunks.empty()) {
      std::string chunk = std::move(stage_->chunks.front());
      stage_->chunks.pop_front();
      co_return chunk;
    }
    if (stage_->is_broken) co_return failure(500, "InternalError", "the stream broke");
    co_return std::string();
  }

 private:
  std::shared_ptr<Stage> stage_;
};

// A CA with a server and a client certificate, created once for the whole test program.
struct Certificates {
  crypto::Credential ca, server, client;
  crypto::Credential stranger;  // a client certificate of another CA

  static const Certificates& get(WallTime now) {
    static const Certificates all = make(now);
    return all;
  }
  static Certificates make(WallTime now) {
    crypto::Validity validity(now - std::chrono::hours(1));
    Certificates all;
    all.ca = crypto::make_ca("kubeloop-ca", validity).value();
    std::vector<std::string> names = {"localhost", "kubernetes"};
    all.server = crypto::make_server_certificate(all.ca, "hub", names, {"127.0.0.1"}, validity).value();
    all.client = crypto::make_client_certificate(all.ca, "tester", {"system:masters", "lab"}, validity).value();
    auto other_ca = crypto::make_ca("another-ca", validity).value();
    all.stranger = crypto::make_client_certificate(other_ca, "tester", {"system:masters"}, validity).value();
    return all;
  }
  ServerTls server_tls() const { return ServerTls{server.certificate_pem, server.key_pem, true}; }
  ClientTls client_tls() const { return ClientTls{ca.certificate_pem, client.certificate_pem, client.key_pem, {}}; }
};

// The peer with the names in its certificate, if the CA of Certificates has signed that.
inline Peer verified(Peer peer) {
  if (!peer.certificate) return peer;
  boost::asio::io_context context;
  const auto now = RealClock(context).wall();
  static const auto kTrusted = crypto::Authorities::read(Certificates::get(now).ca.certificate_pem).value();
  const auto client = kTrusted.verify_client(peer.certificate->chain, now).value_or(crypto::CertifiedClient());
  peer.common_name = client.common_name;
  peer.organizations = client.organizations;
  return peer;
}

inline awaitable<Response> echo(std::shared_ptr<Stage> stage, Request request) {
  Response response(200, "text/plain", "");
  if (request.target.starts_with("/echo")) {
    response.headers.add("X-Method", request.method);
    response.headers.add("X-Target", request.target);
    request.peer = verified(request.peer);
    response.headers.add("X-Peer", request.peer.common_name);
    for (const auto& group : request.peer.organizations) response.headers.add("X-Group", group);
    response.headers.add("X-Sent", std::string(request.headers.get("x-test")));
    response.body = std::move(request.body);
  } else if (request.target == "/conflict") {
    response = Response(409, "application/json", R"({"kind":"Status","code":409})");
    response.headers.add("Retry-After", "1");
  } else if (request.target == "/throw") {
    throw std::runtime_error("the handler is broken");
  } else if (request.target == "/gate") {
    if (++stage->arrived >= stage->gate_opens_at) stage->gate.notify();
    while (stage->arrived < stage->gate_opens_at) co_await stage->gate.wait();
    response.body = std::move(request.body);
  } else if (request.target.starts_with("/stream")) {
    response.body = std::make_unique<StagedReader>(stage);
  } else {
    response.code = 404;
  }
  co_return response;
}

inline Handler echo_handler(std::shared_ptr<Stage> stage) {
  return [stage](Request request) { return echo(stage, std::move(request)); };
}

inline Peer tester() {
  Peer peer;
  peer.common_name = "tester";
  peer.organizations = {"system:masters", "lab"};
  return peer;
}

inline std::size_t count_threads() {
  std::size_t n = 0;
  for ([[maybe_unused]] const auto& entry : std::filesystem::directory_iterator("/proc/self/task")) ++n;
  return n;
}

// Runs a test in virtual time.
class SimBench {
 public:
  explicit SimBench(std::optional<std::uint64_t> seed = std::nullopt) : loop(seed), group(env()) {}
  Env env() { return Env(loop.executor(), loop, Rng(seed_), Log(), faults_); }

  // True when the coroutine came to its end within an hour of virtual time, in one thread.
  bool run(awaitable<void> task) {
    bool is_done = false;
    group.spawn("test", finish(std::move(task), is_done));
    loop.run_until(loop.now() + std::chrono::hours(1), [&] { return is_done; });
    return is_done && group.failures() == 0 && count_threads() == 1;
  }

  simulator::SimLoop loop;

 private:
  static awaitable<void> finish(awaitable<void> task, bool& is_done) {
    co_await std::move(task);
    is_done = true;
  }
  std::uint64_t seed_ = 1;
  NoFaults faults_;

 protected:
  TaskGroup group;
};

struct DirectBench : SimBench {
  static constexpr bool has_wire = false;
  std::shared_ptr<Stage> stage = std::make_shared<Stage>();
  DirectTransport direct{env(), echo_handler(stage), tester(), std::chrono::milliseconds(1)};

  Transport& transport() { return direct; }
  awaitable<void> unplug() {
    direct.cut();
    co_return;
  }
};

struct WireBench : SimBench {
  static constexpr bool has_wire = true;
  explicit WireBench(std::optional<std::uint64_t> shuffle = std::nullopt, PipeOptions pipe = {})
      : SimBench(shuffle), wire(env(), echo_handler(stage), tester(), options(std::move(pipe))) {}
  ~WireBench() { run(wire.stop()); }

  static WireOptions options(PipeOptions pipe) {
    WireOptions options;
    options.pipe = std::move(pipe);
    return options;
  }

  std::shared_ptr<Stage> stage = std::make_shared<Stage>();
  WireTransport wire;

  Transport& transport() { return wire; }
  awaitable<void> unplug() {
    wire.cut();
    co_return;
  }
};

// Runs a test with TLS over the loopback, in real time.
class TlsBench {
 public:
  static constexpr bool has_wire = true;
  TlsBench() : clock_(context), group_(env()) {
    const auto& certificates = Certificates::get(clock_.wall());
    ServerOptions server_options;
    server_options.tls = certificates.server_tls();
    server = HttpServer::listen(context, env(), echo_handler(stage), server_options).value();
    HttpTransportOptions options;
    options.port = server->port();
    options.tls = certificates.client_tls();
    http = HttpTransport::make(context, env(), options).value();
  }
  ~TlsBench() {
    http.reset();
    run(server->stop());
  }

  Env env() { return Env(context.get_executor(), clock_, Rng(1), Log(), faults_); }
  Clock& clock() { return clock_; }

  // Returns false if the coroutine takes longer than a minute, which happens only if the test hangs.
  bool run(awaitable<void> task) {
    bool is_done = false;
    group_.spawn("test", finish(std::move(task), is_done));
    bool is_late = false;
    TimerId guard = clock_.arm(clock_.now() + std::chrono::minutes(1), [&] { is_late = true; });
    context.restart();
    while (!is_done && !is_late && context.run_one() > 0) {
    }
    clock_.disarm(guard);
    return is_done && group_.failures() == 0;
  }

  Transport& transport() { return *http; }
  awaitable<void> unplug() { co_await server->stop(); }

  boost::asio::io_context context{1};
  std::shared_ptr<Stage> stage = std::make_shared<Stage>();

 private:
  static awaitable<void> finish(awaitable<void> task, bool& is_done) {
    co_await std::move(task);
    is_done = true;
  }
  RealClock clock_;
  NoFaults faults_;
  TaskGroup group_;

 public:
  std::unique_ptr<HttpServer> server;
  std::unique_ptr<HttpTransport> http;
};

}  // namespace kubeloop::http
