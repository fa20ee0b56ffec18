// Implements OutsideServer. Source of the time limit and the retries: k8s.io/apiserver/pkg/util/webhook.
#include "apiserver/request/outside_server.hpp"

#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "apiserver/request/webhook_kubeconfig.hpp"
#include "apiserver/request/webhook_target.hpp"
#include "libs/api/codec/json_tree.hpp"
#include "libs/base/cancellable.hpp"
#include "libs/http/http_transport.hpp"
#include "libs/http/web_client.hpp"

namespace kubeloop::apiserver {
namespace {

// Adds what the kubeconfig's user sends with each call. As in Go, the error of a call names its URL.
class IdentifiedTransport final : public http::Transport {
 public:
  IdentifiedTransport(const Clock& clock, std::unique_ptr<http::Transport> inner, WebhookKubeconfig file,
                      std::string origin)
      : clock_(clock), inner_(std::move(inner)), file_(std::move(file)), origin_(std::move(origin)) {}

  awaitable<Result<http::Response>> send(http::Request request) override {
    constexpr Duration kTokenLifetime = 1min;  // as in client-go
    auto& token = file_.config.token;
    if (!file_.token_file.empty() && clock_.now() >= token_read_at_ + kTokenLifetime) {
      token_read_at_ = clock_.now();
      token = read_bearer_token(file_.token_file).value_or(token);
    }
    for (const auto& [name, value] : file_.headers.fields()) request.headers.add(name, value);
    if (!token.empty()) request.headers.set("Authorization", "Bearer " + token);
    const auto call = fmt::format("{} \"{}{}\": ", request.method == "GET" ? "Get" : "Post", origin_, request.target);
    auto answer = co_await inner_->send(std::move(request));
    if (!answer) answer.error().message().insert(0, call);
    co_return answer;
  }

 private:
  const Clock& clock_;
  std::unique_ptr<http::Transport> inner_;
  WebhookKubeconfig file_;
  std::string origin_;
  Instant token_read_at_ = clock_.now();
};

Result<std::shared_ptr<OutsideServer>> open_outside_server(Env env, WebhookKubeconfig file) {
  constexpr std::size_t kMaxAnswerBytes = 1024 * 1024, kMaxWaitingCalls = 1000;
  const auto url = http::parse_absolute_url(file.config.server);
  if (!url) return failure(url.error());
  http::WebClientOptions options;
  options.server = *url;
  options.tls = api::transport_options(file.config).value().tls.value_or(http::ClientTls());
  options.proxies = http::ProxySettings::of_environment();
  options.proxies.for_all = file.proxy_url;
  options.client.body_bytes = kMaxAnswerBytes;
  options.client.max_waiting = kMaxWaitingCalls;
  auto client = http::make_web_client(env.child("http"), std::move(options));
  if (!client) return failure(client.error());
  auto transport = std::make_unique<IdentifiedTransport>(env.clock, std::move(*client), std::move(file), url->origin());
  return std::make_shared<OutsideServer>(std::move(env), std::move(transport), url->target);
}

}  // namespace

Result<std::shared_ptr<OutsideServer>> OutsideServer::open(Env env, const std::string& kubeconfig_path) {
  auto file = load_webhook_kubeconfig(kubeconfig_path);
  if (!file) return failure(file.error());
  if (!file->ignored_key.empty()) {
    env.log.warning("{}: {} is ignored, so the webhook gets no credentials from it", kubeconfig_path,
                    file->ignored_key);
  }
  auto server = open_outside_server(std::move(env), std::move(*file));
  if (!server) return failure(400, "BadRequest", kubeconfig_path + ": " + server.error().message());
  (*server)->target_ = cleaned_webhook_target((*server)->target_);
  return server;
}

Result<std::shared_ptr<OutsideServer>> OutsideServer::open(Env env, const api::KubeConfig& config) {
  WebhookKubeconfig file;
  file.config = config;
  return open_outside_server(std::move(env), std::move(file));
}

OutsideServer::OutsideServer(Env env, std::unique_ptr<http::Transport> transport, std::string target)
    : env_(std::move(env)), transport_(std::move(transport)), target_(std::move(target)) {}

OutsideServer::OutsideServer(Env env, http::Handler handler) : env_(std::move(env)), target_("/") {
  transport_ = std::make_unique<http::DirectTransport>(env_.child("http"), std::move(handler), http::Peer(), 0s);
}

awaitable<Result<std::string>> OutsideServer::send(http::Request request) {
  constexpr Duration kCallLimit = 30s;
  request.headers.add("Accept", "application/json, */*");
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

awaitable<Result<nlohmann::json>> OutsideServer::review(nlohmann::json question, Duration pause) {
  constexpr int kTries = 5;
  // Names and tokens come from headers, which need not be UTF-8.
  const auto text = question.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  auto answer = co_await post(text);
  for (int tries = 1; tries < kTries && !answer && (answer.error().code() >= 500 || answer.error().code() == 429);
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
