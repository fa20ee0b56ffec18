// Runs a command in a container as `kubectl exec` does: over a WebSocket with the protocol v5.channel.k8s.io, in which
// each message begins with the number of its channel. Declared in ask_containers.hpp.
#include <fmt/format.h>

#include <charconv>

#include "libs/base/cancellable.hpp"
#include "libs/base/task_group.hpp"
#include "libs/http/url.hpp"
#include "libs/http/websocket.hpp"
#include "simulator/checks/ask_containers.hpp"
#include "simulator/checks/cluster_view.hpp"
#include "simulator/scenario/scenario.hpp"

namespace kubeloop::simulator {
namespace {

constexpr char kStdinChannel = 0, kStdoutChannel = 1, kStderrChannel = 2, kStatusChannel = 3, kEndOfChannel = '\xff';
constexpr std::size_t kStdinMessageBytes = 32 * 1024;

http::Request exec_request(const std::string& pod_path, const std::string& container, const CommandCheck& command) {
  http::Request request("GET", pod_path + "/exec?stdout=true&stderr=true&container=" + http::url_encode(container));
  if (!command.stdin_text.empty()) request.target += "&stdin=true";
  for (const auto& word : command.command) request.target += "&command=" + http::url_encode(word);
  request.headers.add("Connection", "Upgrade");
  request.headers.add("Upgrade", "websocket");
  request.headers.add("Sec-WebSocket-Version", "13");
  request.headers.add("Sec-WebSocket-Key", "a3ViZWxvb3AgZXhlYy1pbg==");  // any 16 bytes
  request.headers.add("Sec-WebSocket-Protocol", "v5.channel.k8s.io");
  return request;
}

awaitable<void> send_stdin(http::Duplex& connection, std::string text) {
  std::string frames;
  for (std::size_t from = 0; from < text.size(); from += kStdinMessageBytes) {
    append_client_frame(frames, http::FrameKind::kBinary, kStdinChannel + text.substr(from, kStdinMessageBytes));
  }
  append_client_frame(frames, http::FrameKind::kBinary, std::string{kEndOfChannel, kStdinChannel});
  std::ignore = co_await connection.write(std::move(frames));  // the command may end without reading it
}

// The last message is a Status. It has no exit code if the command could not be started.
Result<CommandEnd> with_exit_code(CommandEnd end, std::string_view message) {
  auto status = nlohmann::json::parse(message, nullptr, false);
  if (text_at(status, {"status"}) == "Success") return end;
  if (const auto* causes = at(status, {"details", "causes"})) {
    for (const auto& cause : *causes) {
      if (text_at(cause, {"reason"}) != "ExitCode") continue;
      std::string code = text_at(cause, {"message"});
      std::from_chars(code.data(), code.data() + code.size(), end.exit_code);
      return end;
    }
  }
  return failure(api::bad_request(text_at(status, {"message"})));
}

awaitable<Result<CommandEnd>> read_until_exit(http::Duplex& connection) {
  CommandEnd end;
  std::string unread;
  while (end.out.size() + end.err.size() <= kMaxContainerOutput) {
    auto bytes = co_await connection.read();
    if (!bytes || bytes->empty()) co_return failure(api::service_unavailable("the connection to the kubelet broke"));
    unread += *bytes;
    while (auto frame = http::read_server_frame(unread)) {
      unread.erase(0, frame->size);
      if (frame->kind != http::FrameKind::kBinary || frame->payload.size() < 2) continue;
      char channel = frame->payload[0];
      auto message = std::string_view(frame->payload).substr(1);
      if (channel == kStdoutChannel) end.out += message;
      if (channel == kStderrChannel) end.err += message;
      if (channel == kStatusChannel) co_return with_exit_code(std::move(end), message);
    }
  }
  co_return failure(api::bad_request(fmt::format("it prints more than {} MiB", kMaxContainerOutput >> 20)));
}

}  // namespace

awaitable<Result<CommandEnd>> run_remote_command(const HubAccess& hub, std::string pod_path, std::string container,
                                                 const CommandCheck& command) {
  auto request = exec_request(pod_path, container, command);
  request.headers.add("Kubeloop-Actor", hub.client.identity().actor);
  auto response = co_await hub.transport.send(std::move(request));
  if (!response) co_return failure(response.error());
  auto* upgraded = std::get_if<std::unique_ptr<http::Duplex>>(&response->body);
  if (!upgraded) co_return failure(api::parse_status(response->code, response->text()));
  // Input and output flow at the same time: `cat` reads no more while nobody takes what it prints.
  TaskGroup sending(hub.env);
  if (!command.stdin_text.empty()) sending.spawn("stdin", send_stdin(**upgraded, command.stdin_text));
  std::optional<Result<CommandEnd>> end;
  std::exception_ptr error;
  try {
    end = co_await with_deadline(hub.env, command.within, read_until_exit(**upgraded));
  } catch (...) {
    error = std::current_exception();
  }
  (*upgraded)->close();
  co_await asio::this_coro::throw_if_cancelled(false);
  co_await sending.stop_and_join();
  co_await asio::this_coro::throw_if_cancelled(true);
  if (error) std::rethrow_exception(error);
  if (!end) co_return failure(api::bad_request("it did not end within " + format_duration(command.within)));
  co_return std::move(*end);
}

}  // namespace kubeloop::simulator
