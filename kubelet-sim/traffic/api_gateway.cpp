// Wraps the request of a container, lets a coroutine send it, and waits for the answer in the simulated process.
#include "kubelet-sim/traffic/api_gateway.hpp"

#include "libs/api/container_requests.hpp"
#include "libs/base/cancellable.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::traffic {
namespace {

// The kubelets need the other half of the transport's connections. A stream has a connection of its own.
constexpr int kMaxApiCallsAtHub = 8;
constexpr int kMaxOpenApiCalls = 100;  // also those that wait for their turn, and streams
constexpr std::size_t kMaxApiAnswerBytes = 16 << 20, kMaxApiStreamBytes = 1 << 20;
constexpr Duration kApiAnswerTime = 65s, kApiStreamTime = 30s;

struct ApiGateway {
  const Env& env;
  http::Transport& hub;
  TaskGroup& tasks;
  int open = 0, at_hub = 0;
  WaitList has_room;
};

// Shared by the process that waits and the coroutine, either of which may end first.
struct ApiCall {
  explicit ApiCall(std::shared_ptr<ApiGateway> g) : gateway(std::move(g)) { ++gateway->open; }
  ApiCall(const ApiCall&) = delete;
  ~ApiCall() { --gateway->open; }

  std::shared_ptr<ApiGateway> gateway;
  http::Request request;
  std::string streamed;
  std::optional<http::Response> answer;
  WaitList answered;
};

http::Request wrapped_for_hub(const WebRequest& web) {
  http::Request request(web.request.method, concatenated({api::kContainerPrefix, web.request.target}));
  for (const auto& [name, value] : web.request.headers.fields()) {
    const auto lower = to_lower(name);
    const bool is_dropped = lower.starts_with("kubeloop-") || lower.starts_with("x-remote-") ||
                            lower == "accept-encoding" || lower == "expect";
    if (!is_dropped) request.headers.add(lower == "authorization" ? api::kContainerAuthorization : name, value);
  }
  for (auto proof : web.request.headers.all(api::kContainerCertificate))
    request.headers.add(api::kContainerCertificate, std::string(proof));
  request.headers.set("X-Forwarded-For", web.connection.peer);
  request.body = web.request.body;
  return request;
}

// Returns whether the stream has ended.
awaitable<bool> collect_api_stream(http::BodyReader* stream, ApiCall* call) {
  while (call->streamed.size() < kMaxApiStreamBytes) {
    auto piece = co_await stream->next();
    if (!piece || piece->empty()) co_return true;
    call->streamed += std::move(*piece).text();
  }
  co_return false;
}

awaitable<void> send_api_call(std::shared_ptr<ApiCall> call) {
  ApiGateway& gateway = *call->gateway;
  auto sent = co_await with_deadline(gateway.env, kApiAnswerTime, gateway.hub.send(std::move(call->request)));
  --gateway.at_hub;
  gateway.has_room.notify();
  http::Response answer = http::status_response(503, "ServiceUnavailable", "the API server does not answer");
  if (sent && *sent) answer = std::move(**sent);
  if (answer.is_stream()) {
    auto* stream = std::get<std::unique_ptr<http::BodyReader>>(answer.body).get();
    co_await with_deadline(gateway.env, kApiStreamTime, collect_api_stream(stream, call.get()));
    answer.body = http::Body(std::move(call->streamed));
  }
  call->answer = std::move(answer);
  call->answered.notify();
}

http::Response gateway_is_busy() {
  auto refusal = http::status_response(429, "TooManyRequests", "kubeloop: containers send too many requests at once");
  refusal.headers.add("Retry-After", "1");
  return refusal;
}

// The built-in servers share their memory, so an answer that does not fit must not end them all.
http::Response kept_for_sending(Process& process, http::Response answer) {
  std::string text = answer.text();
  if (text.size() > kMaxApiAnswerBytes) {
    return http::status_response(413, "RequestEntityTooLarge",
                                 "kubeloop: a container gets no answer above 16 MiB; ask for less with ?limit=");
  }
  for (const Space* space = process.container().memory().get(); space; space = space->parent.get()) {
    if (text.size() > (space->limit - space->used) / 2) return gateway_is_busy();
  }
  process.hold(text.size());
  answer.body = http::Body(std::move(text));
  answer.headers.erase("Date");
  return answer;
}

http::Response pass_to_hub(const std::shared_ptr<ApiGateway>& gateway, const WebRequest& web) {
  if (web.request.headers.has("Upgrade") || web.request.method == "CONNECT") {
    return http::status_response(501, "",
                                 "kubeloop: exec, attach, port-forward and WebSockets from a container are "
                                 "not simulated");
  }
  if (!web.request.target.starts_with('/')) return http::status_response(400, "BadRequest", "the target is no path");
  if (gateway->open >= kMaxOpenApiCalls) return gateway_is_busy();
  const auto call = std::make_shared<ApiCall>(gateway);
  const Instant last_turn = web.process.now() + kApiAnswerTime;
  while (gateway->at_hub >= kMaxApiCallsAtHub) {
    if (!web.process.wait(gateway->has_room, last_turn)) return gateway_is_busy();
  }
  ++gateway->at_hub;
  call->request = wrapped_for_hub(web);
  gateway->tasks.spawn("request of a container", send_api_call(call));
  const Instant deadline = web.process.now() + 2 * (kApiAnswerTime + kApiStreamTime);
  while (!call->answer) {
    if (!web.process.wait(call->answered, deadline)) return error_page(504);
  }
  return kept_for_sending(web.process, std::move(*call->answer));
}

}  // namespace

WebHandler api_gateway(const Env& env, http::Transport& hub, TaskGroup& tasks) {
  const auto gateway = std::make_shared<ApiGateway>(ApiGateway{env, hub, tasks});
  return [gateway](const WebRequest& web) { return pass_to_hub(gateway, web); };
}

}  // namespace kubeloop::kubelet_sim::traffic
