// Speaks the protocol of `kubectl exec` as a client, for the checks of scenarios and for `kubeloop ssh`.
#include "scenario-runner/checks/exec_client.hpp"

#include <fmt/format.h>

#include "clusters/spec/cluster_view.hpp"
#include "libs/base/cancellable.hpp"
#include "libs/base/task_group.hpp"
#include "libs/base/text.hpp"
#include "libs/http/url.hpp"
#include "libs/http/websocket.hpp"
#include "scenario-runner/checks/ask_containers.hpp"
#include "scenario-runner/language/scenario.hpp"

namespace kubeloop::simulator {
namespace {

constexpr char kStdinChannel = 0, kStderrChannel = 2, kStatusChannel = 3, kEndOfChannel = '\xff';

awaitable<void> send_stdin(http::Duplex& connection, const ExecStreams& streams) {
  for (;;) {
    std::string message(1, kStdinChannel);
    if (streams.read_message) {
      message = co_await streams.read_message();
    } else {
      message += co_await streams.read_input();
    }
    const bool is_end = message.size() == 1;
    std::string frame;
    append_client_frame(frame, http::FrameKind::kBinary, is_end ? kEndOfChannel + message : message);
    const auto written = co_await connection.write(std::move(frame));
    if (!written || is_end) co_return;  // the command may end without reading all
  }
}

awaitable<std::string> take_message(std::string_view& unsent) {
  std::string message(unsent.substr(0, kStdinMessageBytes));
  unsent.remove_prefix(message.size());
  co_return message;
}

// The last message is a Status. It has no exit code if the command could not be started.
Result<int> exit_code_in(std::string_view message) {
  auto status = nlohmann::json::parse(message, nullptr, false);
  if (text_at(status, {"status"}) == "Success") return 0;
  if (const auto* causes = at(status, {"details", "causes"})) {
    for (const auto& cause : *causes) {
      if (text_at(cause, {"reason"}) != "ExitCode") continue;
      std::string code = text_at(cause, {"message"});
      return leading_number<int>(code, 1);
    }
  }
  return failure(api::bad_request(text_at(status, {"message"})));
}

awaitable<Result<int>> read_until_exit(http::Duplex& connection, const ExecStreams& streams) {
  std::string unread;
  for (;;) {
    auto bytes = co_await connection.read();
    if (!bytes || bytes->empty()) co_return failure(api::service_unavailable("the connection to the kubelet broke"));
    unread += *bytes;
    while (auto frame = http::read_server_frame(unread)) {
      unread.erase(0, frame->size);
      if (frame->kind != http::FrameKind::kBinary || frame->payload.size() < 2) continue;
      char channel = frame->payload[0];
      auto message = std::string_view(frame->payload).substr(1);
      if (channel == kStatusChannel) co_return exit_code_in(message);
      if (channel > kStatusChannel) {
        if (streams.take_message) streams.take_message(channel, message);
        continue;
      }
      if (auto taken = streams.take_output(message, channel == kStderrChannel); !taken)
        co_return failure(taken.error());
    }
  }
}

}  // namespace

http::Request exec_request(std::string target, const std::vector<std::string>& command) {
  http::Request request("GET", std::move(target));
  for (const auto& word : command) request.target += "&command=" + http::url_encode(word);
  request.headers.add("Connection", "Upgrade");
  request.headers.add("Upgrade", "websocket");
  request.headers.add("Sec-WebSocket-Version", "13");
  request.headers.add("Sec-WebSocket-Key", "a3ViZWxvb3AgZXhlYy1pbg==");  // any 16 bytes
  request.headers.add("Sec-WebSocket-Protocol", "v5.channel.k8s.io");
  return request;
}

awaitable<Result<int>> run_exec(const Env& env, http::Transport& server, http::Request request,
                                const ExecStreams& streams) {
  auto response = co_await server.send(std::move(request));
  if (!response) co_return failure(response.error());
  auto* upgraded = std::get_if<std::unique_ptr<http::Duplex>>(&response->body);
  if (!upgraded) co_return failure(api::parse_status(response->code, response->text()));
  // Input and output flow at the same time: `cat` reads no more while nobody takes what it prints.
  TaskGroup sending(env);
  if (streams.read_input || streams.read_message) sending.spawn("stdin", send_stdin(**upgraded, streams));
  Result<int> code;
  std::exception_ptr error;
  try {
    code = co_await read_until_exit(**upgraded, streams);
  } catch (...) {
    error = std::current_exception();
  }
  (*upgraded)->close();
  co_await asio::this_coro::throw_if_cancelled(false);
  co_await sending.stop_and_join();
  co_await asio::this_coro::throw_if_cancelled(true);
  if (error) std::rethrow_exception(error);
  co_return code;
}

awaitable<Result<CommandEnd>> run_remote_command(const HubAccess& hub, std::string pod_path, std::string container,
                                                 const CommandCheck& command) {
  CommandEnd end;
  ExecStreams streams;
  streams.take_output = [&end](std::string_view bytes, bool is_error) -> Result<void> {
    (is_error ? end.err : end.out) += bytes;
    if (end.out.size() + end.err.size() <= kMaxContainerOutput) return {};
    return failure(api::bad_request(fmt::format("it prints more than {} MiB", kMaxContainerOutput >> 20)));
  };
  auto target = pod_path + "/exec?stdout=true&stderr=true&container=" + http::url_encode(container);
  std::string_view unsent = command.stdin_text;
  if (!unsent.empty()) {
    target += "&stdin=true";
    streams.read_input = [&unsent] { return take_message(unsent); };
  }
  auto request = exec_request(target, command.command);
  request.headers.add("Kubeloop-Actor", hub.client.identity().actor);
  auto code = co_await with_deadline(hub.env, command.within, run_exec(hub.env, hub.transport, request, streams));
  if (!code) co_return failure(api::bad_request("it did not finish within " + format_duration(command.within)));
  if (!*code) co_return failure(code->error());
  end.exit_code = **code;
  co_return end;
}

}  // namespace kubeloop::simulator
