// Checks the API servers, relays connections to them, and cuts those of a server that is frozen or has lost etcd.
#include "clusters/balancer/balancer.hpp"

#include <boost/asio/this_coro.hpp>

#include <array>
#include <set>

#include "clusters/balancer/backends.hpp"
#include "clusters/launcher/cluster_health.hpp"
#include "libs/base/cancellable.hpp"
#include "libs/base/task_group.hpp"
#include "libs/http/absolute_url.hpp"
#include "libs/http/server.hpp"
#include "libs/http/tcp_stream.hpp"

namespace kubeloop::simulator {
namespace {

constexpr std::size_t kRelayBytes = 16 * 1024;  // of one read; the largest record of TLS
constexpr Duration kDialLimit = 1s;

class Upstream;

struct BalancedServer {
  http::AbsoluteUrl url;
  std::unique_ptr<http::Transport> checker;
  std::set<Upstream*> connections;
};

struct BalancerState {
  const Env& env;
  std::vector<BalancedServer> servers;
  Backends backends;
};

// The server's half of a client's connection. The first read() connects it; join_streams() reads at once.
class Upstream final : public http::Duplex {
 public:
  explicit Upstream(BalancerState& state) : state_(state) {}
  Upstream(const Upstream&) = delete;
  ~Upstream() override {
    if (server_) server_->connections.erase(this);
  }

  awaitable<Result<std::string>> read() override {
    if (!server_) co_await connect();
    if (is_closed_) co_return std::string();
    const auto got = co_await stream_->read_some(buffer_.data(), buffer_.size());
    co_return std::string(buffer_.data(), got.error ? 0 : got.size);
  }

  awaitable<Result<void>> write(std::string bytes) override {
    while (!server_ && !is_closed_) co_await settled_.wait();
    if (is_closed_) co_return failure(503, "ServiceUnavailable", "the connection is closed");
    const auto error = co_await stream_->write(bytes, std::string_view());
    if (error) co_return failure(503, "ServiceUnavailable", error.message());
    co_return Result<void>();
  }

  void close() override {
    is_closed_ = true;
    if (stream_) stream_->close();
    settled_.notify();
  }

 private:
  // A dead server refuses at once, so a client never notices that the checks lag behind.
  awaitable<void> connect() {
    const auto order = state_.backends.next_order();
    for (const std::size_t index : order) {
      if (is_closed_) break;
      BalancedServer& server = state_.servers[index];
      stream_ = http::make_tcp_stream(state_.env, server.url.host, server.url.port);
      http::StreamDeadline deadline(state_.env.clock, *stream_);
      deadline.set(kDialLimit);
      const auto error = co_await stream_->open();
      if (error) continue;
      server_ = &server;
      server.connections.insert(this);
      settled_.notify();
      co_return;
    }
    close();
  }

  BalancerState& state_;
  BalancedServer* server_ = nullptr;  // once it is connected
  std::unique_ptr<http::ByteStream> stream_;
  Signal settled_;  // connected or closed
  bool is_closed_ = false;
  std::array<char, kRelayBytes> buffer_;
};

awaitable<void> check_server(BalancerState* state, std::size_t index) {
  const Env& env = state->env;
  BalancedServer& server = state->servers[index];
  for (;;) {
    auto asking = ask_server(env, *server.checker);
    const auto answer = co_await with_deadline(env, kBackendPatience, std::move(asking));
    const std::string problem = answer.value_or("it does not answer");
    if (state->backends.note_check(index, problem.empty(), env.clock.now())) {
      env.log.info("{} is {}{}", server.url.address(), problem.empty() ? "ready" : "not ready: ", problem);
    }
    if (!server.connections.empty() && state->backends.is_given_up(index, env.clock.now())) {
      env.log.info("closing {} connections to {}", server.connections.size(), server.url.address());
      for (Upstream* connection : std::exchange(server.connections, {})) connection->close();
    }
    co_await sleep_for(env, kBackendCheckPeriod);
  }
}

Result<void> add_balanced_servers(BalancerState& state, boost::asio::io_context& context, BalancerOptions options) {
  for (const auto& text : options.servers) {
    const auto url = http::parse_absolute_url(text);
    if (!url) return failure(url.error());
    options.checker.server = text;
    auto checker = api::connect_hub(context, state.env.child("checks"), options.checker);
    if (!checker) return failure(checker.error());
    state.servers.push_back({*url, std::move(*checker), {}});
  }
  return {};
}

}  // namespace

awaitable<Result<void>> run_balancer(const Env& env, boost::asio::io_context& context, BalancerOptions options) {
  BalancerState state{env, {}, Backends(options.servers.size(), env.clock.now())};
  if (auto added = add_balanced_servers(state, context, options); !added) co_return added;
  http::ServerOptions front;
  front.address = options.address;
  front.port = options.port;
  front.limits.strangers = kMaxBalancedConnections;  // a relay knows no client
  front.relay_to = [&state] { return std::make_unique<Upstream>(state); };
  auto server = http::HttpServer::listen(context, env.child("relay"), nullptr, std::move(front));
  if (!server) co_return failure(server.error());
  env.log.info("ready port={}", (*server)->port());
  TaskGroup checks(env, TaskGroup::OnException::kEnd);
  for (std::size_t i = 0; i < state.servers.size(); ++i) checks.spawn("check", check_server(&state, i));
  std::exception_ptr end;
  try {
    co_await checks.until_stopped();
  } catch (...) {
    end = std::current_exception();
  }
  co_await asio::this_coro::reset_cancellation_state(asio::disable_cancellation());
  co_await (*server)->stop();
  co_await checks.stop_and_join();
  if (end) std::rethrow_exception(end);
  co_return Result<void>();
}

}  // namespace kubeloop::simulator
