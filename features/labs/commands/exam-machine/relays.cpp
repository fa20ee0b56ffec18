// Passes messages between a process, which may wait only as a fiber, and a coroutine.
#include "features/labs/commands/exam-machine/relays.hpp"

#include <fmt/format.h>

#include <deque>

#include "libs/base/cancellable.hpp"
#include "libs/http/websocket.hpp"
#include "libs/os/shell/text_format.hpp"
#include "libs/os/terminal/user_terminal.hpp"
#include "scenario-runner/checks/exec_client.hpp"

namespace kubeloop::cli {
namespace {

using kubelet_sim::Shell;
using kubelet_sim::UserTerminal;

// Each message begins with the number of its channel.
constexpr char kRelayInput = 0, kRelayOutput = 1, kRelayErrors = 2, kRelaySize = 4;
constexpr std::size_t kMaxUnsentMessages = 64, kMaxUnreadBytes = 64 << 20;

// Shared by the processes and the coroutine, any of which may end first.
struct Relay {
  void send(char channel, std::string_view bytes) {
    do {
      unsent.push_back(channel + std::string(bytes.substr(0, simulator::kStdinMessageBytes)));
      bytes.remove_prefix(unsent.back().size() - 1);
    } while (!bytes.empty());
    has_unsent.notify();
  }
  void receive(char channel, std::string_view bytes) {
    unread.push_back(channel + std::string(bytes));
    unread_bytes += unread.back().size();
    changed.notify();
  }

  std::deque<std::string> unsent, unread;
  std::size_t unread_bytes = 0;
  Signal has_unsent;
  kubelet_sim::WaitList changed;
  std::optional<Result<int>> end;
  std::shared_ptr<CancelGate> gate = std::make_shared<CancelGate>();
};

// Ends the helpers of a process that returns or is killed.
struct RelayHelpers {
  const Env& env;
  std::shared_ptr<CancelGate> gate;
  kubelet_sim::ProcessPointer reader;

  ~RelayHelpers() {  // NOLINT(bugprone-exception-escape): only an empty executor throws
    if (reader) reader->signal(SIGKILL);
    asio::post(env.executor, [later = gate] { later->cancel(); });  // a coroutine must not unwind on a fiber's stack
  }
};

awaitable<std::string> next_unsent(Relay& relay) {
  while (relay.unsent.empty()) co_await relay.has_unsent.wait();
  std::string message = std::move(relay.unsent.front());
  relay.unsent.pop_front();
  relay.changed.notify();
  co_return message;
}

awaitable<void> carry_session(const Env& env, RelayedSession session, std::shared_ptr<Relay> relay) {
  simulator::ExecStreams streams;
  if (session.has_input) streams.read_message = [&relay] { return next_unsent(*relay); };
  streams.take_message = [&relay](char channel, std::string_view bytes) { relay->receive(channel, bytes); };
  streams.take_output = [&relay](std::string_view bytes, bool is_error) -> Result<void> {
    if (relay->unread_bytes > kMaxUnreadBytes) return failure(413, "", "64 MiB of its output have not been read");
    relay->receive(is_error ? kRelayErrors : kRelayOutput, bytes);
    return {};
  };
  auto run = simulator::run_exec(env, *session.server, std::move(session.request), streams);
  relay->end = co_await run_cancellable(env.executor, std::move(run), relay->gate);
  relay->changed.notify();
}

int pass_input_to_relay(Shell& shell, Relay& relay, const std::shared_ptr<UserTerminal>& terminal) {
  kubelet_sim::Process& self = shell.process();
  self.ignored[SIGINT] = terminal != nullptr;
  for (std::string piece = "first", known_size; !piece.empty();) {
    const std::string size =
        terminal ? fmt::format(R"({{"Width":{},"Height":{}}})", terminal->columns, terminal->rows) : "";
    if (size != std::exchange(known_size, size)) relay.send(kRelaySize, size);
    while (relay.unsent.size() > kMaxUnsentMessages) self.wait(relay.changed);
    piece = (terminal ? terminal->read_key(self) : self.read(*shell.input())).value_or("");
    relay.send(kRelayInput, piece);
  }
  return 0;
}

// The node asks for the user's editor, as a program of this machine would.
void pass_edit_request(Shell& shell, Relay& relay, UserTerminal& terminal, std::string& received) {
  const auto request = kubelet_sim::take_edit_message(received);
  if (!request) return;
  const auto answer = [&relay](const kubelet_sim::EditMessage& message) {
    relay.send(kubelet_sim::kEditChannel, kubelet_sim::encode_edit_message(message));
  };
  const auto text = terminal.edit(shell.process(), *request, [&answer](const std::string& saved) {
    answer({"", std::string(kubelet_sim::kEditGoesOn), saved});
  });
  answer({text ? "" : text.error(), "", text.value_or("")});
}

awaitable<void> send_to_port(http::Duplex& socket, kubelet_sim::StreamPointer from) {
  const auto waiter = std::make_shared<kubelet_sim::SignalWaiter>();
  for (;;) {
    const auto piece = from->take();
    if (!piece) {
      from->watch(waiter);
      co_await waiter->signal.wait();
      continue;
    }
    if (piece->empty()) co_return;
    std::string frame;
    http::append_client_frame(frame, http::FrameKind::kBinary, kRelayInput + *piece);
    const auto written = co_await socket.write(std::move(frame));
    if (!written) co_return;
  }
}

// The data is on channel 0, after a message with the number of the port.
awaitable<void> receive_from_port(http::Duplex& socket, kubelet_sim::StreamPointer to) {
  std::string unread;
  for (bool is_first = true;;) {
    const auto bytes = co_await socket.read();
    if (!bytes || bytes->empty()) co_return;
    unread += *bytes;
    while (const auto frame = http::read_server_frame(unread)) {
      unread.erase(0, frame->size);
      if (frame->kind == http::FrameKind::kClose) co_return;
      const bool is_data = frame->kind == http::FrameKind::kBinary && frame->payload.size() > 1;
      if (!is_data || frame->payload[0] != kRelayInput || std::exchange(is_first, false)) continue;
      if (to->put(frame->payload.substr(1), WallTime()) != kubelet_sim::Stream::Written::kOk) co_return;
    }
  }
}

awaitable<void> carry_port(const Env& env, std::shared_ptr<http::Transport> hub, http::Request request,
                           kubelet_sim::Connection own) {
  auto response = co_await hub->send(std::move(request));
  auto* socket = response ? std::get_if<std::unique_ptr<http::Duplex>>(&response->body) : nullptr;
  if (!socket) co_return;
  TaskGroup directions(env);
  directions.spawn("to the pod", send_to_port(**socket, own.in));
  std::exception_ptr error;
  try {
    co_await receive_from_port(**socket, own.out);
  } catch (...) {
    error = std::current_exception();
  }
  (*socket)->close();
  co_await asio::this_coro::throw_if_cancelled(false);
  co_await directions.stop_and_join();
  if (error) std::rethrow_exception(error);
}

}  // namespace

Result<int> relay_session(const Env& env, TaskGroup& tasks, Shell& shell, RelayedSession session) {
  kubelet_sim::Process& self = shell.process();
  const auto relay = std::make_shared<Relay>();
  const auto terminal = session.has_terminal ? UserTerminal::of(shell.input()) : nullptr;
  RelayHelpers helpers{env, relay->gate, nullptr};
  if (session.has_input)
    helpers.reader = shell.fork([relay, terminal](Shell& own) { return pass_input_to_relay(own, *relay, terminal); });
  if (terminal) {
    self.handled.set(SIGINT);
    self.on_signal = [relay](int /*number*/) { relay->send(kRelayInput, "\x03"); };
  }
  tasks.spawn("session", carry_session(env, std::move(session), relay));
  for (std::string edit_request;;) {
    while (relay->unread.empty() && !relay->end) self.wait(relay->changed);
    if (relay->unread.empty()) return *relay->end;
    const std::string message = std::move(relay->unread.front());
    relay->unread.pop_front();
    relay->unread_bytes -= message.size();
    const std::string bytes = message.substr(1);
    if (message[0] == kRelayOutput || message[0] == kRelayErrors) {
      shell.write(message[0], terminal ? kubelet_sim::replace_all(bytes, "\r\n", "\n") : bytes);
    } else if (message[0] == kubelet_sim::kEditChannel && terminal) {
      pass_edit_request(shell, *relay, *terminal, edit_request += bytes);
    }
  }
}

kubelet_sim::Connection relay_port(const Env& env, TaskGroup& tasks, std::shared_ptr<http::Transport> hub,
                                   const std::string& pod_path, std::int64_t port) {
  http::Request request = simulator::exec_request(fmt::format("{}/portforward?ports={}", pod_path, port), {});
  request.headers.set("Sec-WebSocket-Protocol", "v4.channel.k8s.io");
  const kubelet_sim::Pipe to_pod, from_pod;
  tasks.spawn("port", carry_port(env, std::move(hub), std::move(request), {to_pod.reader, from_pod.writer, "", port}));
  return {from_pod.reader, to_pod.writer, "127.0.0.1", port};
}

}  // namespace kubeloop::cli
