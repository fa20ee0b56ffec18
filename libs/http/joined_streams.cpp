// Relays bytes in both directions between a client's connection and a Duplex. One task passes on what the client sends;
// the caller passes on the answers.
#include "libs/http/joined_streams.hpp"

#include <boost/asio/this_coro.hpp>

#include "libs/base/task_group.hpp"

namespace kubeloop::http {
namespace {

// Closing a socket while its client still sends resets the connection, and the client may lose the last output. So the
// client has this long to close first.
constexpr Duration kTimeToClose = std::chrono::seconds(10);

// Reads until the client closes. Input that `duplex` no longer takes is discarded; its output may still be on its way.
awaitable<void> pass_input(ConnectionInput& input, Duplex& duplex, bool& takes_input) {
  for (;;) {
    if (input.bytes().empty()) {
      if (!co_await input.fill()) break;
    }
    std::string bytes(input.bytes());
    input.consume(bytes.size());
    if (!takes_input) continue;
    auto written = co_await duplex.write(std::move(bytes));
    if (!written) takes_input = false;
  }
  duplex.close();
}

awaitable<void> pass_output(Duplex& duplex, ByteStream& client) {
  for (;;) {
    auto bytes = co_await duplex.read();
    if (!bytes || bytes->empty()) co_return;
    if (co_await client.write(*bytes, std::string_view())) co_return;
  }
}

}  // namespace

awaitable<void> join_streams(const Env& env, ByteStream& client, ConnectionInput& input, Duplex& duplex) {
  bool takes_input = true;
  StreamDeadline deadline(env.clock, client);
  TaskGroup passing(env);
  passing.spawn("input of an upgraded connection", pass_input(input, duplex, takes_input));
  std::exception_ptr error;
  try {
    co_await pass_output(duplex, client);
    takes_input = false;
    duplex.close();
    client.end_writing();
    deadline.set(kTimeToClose);
    co_await passing.join();
  } catch (...) {
    error = std::current_exception();
  }
  duplex.close();
  co_await asio::this_coro::throw_if_cancelled(false);
  co_await passing.stop_and_join();
  co_await asio::this_coro::throw_if_cancelled(true);
  if (error) std::rethrow_exception(error);
}

}  // namespace kubeloop::http
