// Implements OutsideServer. Source of the time limit and the retries: k8s.io/apiserver/pkg/util/webhook.
#include "apiserver/outside_server.hpp"

#include <nlohmann/json.hpp>

#include "libs/api/codec/json_tree.hpp"
#include "libs/base/cancellable.hpp"
#include "libs/http/name_lookup.hpp"

namespace kubeloop::apiserver {
namespace {

// Looks up the server's name with the first call, on a thread of Asio's. HttpTransport::make() would hold the event
// loop for as long as the name server takes.
class LateTransport final : public http::Transport {
 public:
  LateTransport(asio::io_context& context, Env env, http::HttpTransportOptions options)
      : context_(context), env_(std::move(env)), options_(std::move(options)) {
    if (options_.tls && options_.tls->server_name.empty()) options_.tls->server_name = options_.host;
  }

  awaitable<Result<http::Response>> send(http::Request request) override {
    if (!transport_) {
      const auto made = co_await make_transport();
      if (!made) co_return failure(made.error());
    }
    request.headers.set("Host", fmt::format("{}:{}", options_.host, options_.port));
    co_return co_await transport_->send(std::move(request));
  }

 private:
  awaitable<Result<void>> make_transport() {
    const auto address = co_await http::look_up_host(context_, options_.host);
    if (!address) co_return failure(address.error());
    auto options = options_;
    options.host = *address;
    auto made = http::HttpTransport::make(context_, env_.child("http"), std::move(options));
    if (!made) co_return failure(made.error());
    if (!transport_) transport_ = std::move(*made);  // another call may have been faster
    co_return Result<void>();
  }

  asio::io_context& context_;
  Env env_;
  http::HttpTransportOptions options_;
  std::unique_ptr<http::Transport> transport_;
};

Result<std::shared_ptr<OutsideServer>> open_outside_server(asio::io_context& context, Env env,
                                                           const api::KubeConfig& config, bool may_block) {
  constexpr std::size_t kMaxAnswerBytes = 1024 * 1024, kMaxWaitingCalls = 1000;
  auto options = api::transport_options(config);
  if (!options) return failure(options.error());
  options->client.body_bytes = kMaxAnswerBytes;
  options->client.max_waiting = kMaxWaitingCalls;
  std::unique_ptr<http::Transport> transport;
  if (!may_block) {
    transport = std::make_unique<LateTransport>(context, env.child("late"), std::move(*options));
  } else {
    auto made = http::HttpTransport::make(context, env.child("http"), std::move(*options));
    if (!made) return failure(made.error());
    transport = std::move(*made);
  }
  const auto path = config.server.find('/', config.server.find("//") + 2);
  return std::make_shared<OutsideServer>(std::move(env), std::move(transport),
                                         path == std::string::npos ? "/" : config.server.substr(path), config.token);
}

}  // namespace

// Files are opened at the start of the program, which shall fail for a wrong name or certificate.
Result<std::shared_ptr<OutsideServer>> OutsideServer::open(asio::io_context& context, Env env,
                                                           const std::string& kubeconfig_path) {
  auto config = api::load_kubeconfig(kubeconfig_path);
  if (!config) return failure(config.error());
  auto server = open_outside_server(context, std::move(env), *config, /*may_block=*/true);
  if (!server) return failure(400, "BadRequest", kubeconfig_path + ": " + server.error().message);
  return server;
}

Result<std::shared_ptr<OutsideServer>> OutsideServer::open(asio::io_context& context, Env env,
                                                           const api::KubeConfig& config) {
  return open_outside_server(context, std::move(env), config, /*may_block=*/false);
}

OutsideServer::OutsideServer(Env env, std::unique_ptr<http::Transport> transport, std::string target, std::string token)
    : env_(std::move(env)), transport_(std::move(transport)), target_(std::move(target)), token_(std::move(token)) {}

OutsideServer::OutsideServer(Env env, http::Handler handler) : env_(std::move(env)), target_("/") {
  transport_ = std::make_unique<http::DirectTransport>(env_.child("http"), std::move(handler), http::Peer(), 0s);
}

awaitable<Result<std::string>> OutsideServer::send(http::Request request) {
  constexpr Duration kCallLimit = 30s;
  request.headers.add("Accept", "application/json, */*");
  if (!token_.empty()) request.headers.add("Authorization", "Bearer " + token_);
  auto sending = transport_->send(std::move(request));
  auto answer = co_await with_deadline(env_, kCallLimit, std::move(sending));
  if (!answer) co_return failure(504, "Timeout", "the server did not answer in time");
  if (!*answer) co_return failure(answer->error());
  const int code = (*answer)->code;
  if (code / 100 != 2) co_return failure(code, "", fmt::format("the server answered with status {}", code));
  co_return (*answer)->text();
}

awaitable<Result<std::string>> OutsideServer::get() {
  return send(http::Request("GET", target_));
}

awaitable<Result<std::string>> OutsideServer::post(std::string json) {
  http::Request request("POST", target_);
  request.headers.add("Content-Type", "application/json");
  request.body = std::move(json);
  return send(std::move(request));
}

awaitable<Result<nlohmann::json>> OutsideServer::review(nlohmann::json question) {
  constexpr int kTries = 5;
  // Names and tokens come from headers, which need not be UTF-8.
  const auto text = question.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  auto answer = co_await post(text);
  Duration pause = 500ms;
  for (int tries = 1; tries < kTries && !answer && (answer.error().code >= 500 || answer.error().code == 429);
       ++tries) {
    co_await sleep_for(env_, pause);
    pause += pause / 2;
    answer = co_await post(text);
  }
  if (!answer) co_return failure(answer.error());
  auto tree = api::parse_json_tree(*answer);
  if (!tree || tree->kind != api::JsonNode::Kind::kObject) {
    co_return failure(500, "InternalError", "the server's answer is not a JSON object");
  }
  co_return api::from_tree(std::move(*tree));
}

}  // namespace kubeloop::apiserver
