// Connects to an extender, builds the body of a call, and posts it within the time limit.
#include "scheduler/extenders/extender_client.hpp"

#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "libs/api/codec/json_text.hpp"
#include "libs/base/cancellable.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/user_file.hpp"
#include "libs/http/web_client.hpp"

namespace kubeloop::scheduler {
namespace {

using nlohmann::json;

// Builds the arguments of one call, for which it may read objects from the hub.
class CallBody {
 public:
  CallBody(client::ApiClient& hub, const ExtenderCall& call) : hub_(hub), call_(call) {}

  awaitable<Result<std::string>> build() {
    const auto& meta = call_.pod->metadata;
    if (call_.verb == ExtenderCall::Verb::kBind) {
      body_ = {
          {"PodName", meta.name}, {"PodNamespace", meta.namespace_}, {"PodUID", meta.uid}, {"Node", call_.nodes[0]}};
      co_return api::json_text(body_);
    }
    co_await read(api::kPods, meta.namespace_, meta.name, body_["Pod"]);
    if (call_.verb == ExtenderCall::Verb::kPreempt) {
      co_await add_victims();
    } else {
      co_await add_nodes();
    }
    if (error_) co_return failure(*error_);
    co_return api::json_text(body_);
  }

 private:
  awaitable<void> read(api::Resource resource, std::string namespace_, std::string name, json& target) {
    if (error_) co_return;
    auto text = co_await hub_.get(resource, std::move(namespace_), std::move(name), client::Cause());
    if (text) target = api::kept_text(*text);
    if (!text) error_ = text.error();
  }

  awaitable<void> add_nodes() {
    json &names = body_["NodeNames"], &nodes = body_["Nodes"];
    if (call_.extender->nodeCacheCapable) {
      names = call_.nodes;
      co_return;
    }
    nodes["metadata"] = json::object();
    for (const auto& name : call_.nodes) co_await read(api::kNodes, "", name, nodes["items"].emplace_back());
  }

  awaitable<void> add_victims() {
    const bool is_brief = call_.extender->nodeCacheCapable;
    json &brief = body_["NodeNameToMetaVictims"], &whole = body_["NodeNameToVictims"];
    for (const auto& [node, victims] : call_.victims) {
      json& entry = (is_brief ? brief : whole)[node];
      entry["NumPDBViolations"] = victims.budget_violations;
      for (const auto& pod : victims.pods) {
        json& item = entry["Pods"].emplace_back();
        if (is_brief) item["UID"] = pod->metadata.uid;
        if (!is_brief) co_await read(api::kPods, pod->metadata.namespace_, pod->metadata.name, item);
      }
    }
  }

  client::ApiClient& hub_;
  const ExtenderCall& call_;
  json body_;
  std::optional<Status> error_;
};

Result<http::ClientTls> tls_of(const ExtenderSpec& extender) {
  const ExtenderTls& given = extender.tlsConfig;
  http::ClientTls tls;
  for (auto [data, file, pem] : {std::tuple(given.caData, given.caFile, &tls.ca_pem),
                                 std::tuple(given.certData, given.certFile, &tls.certificate_pem),
                                 std::tuple(given.keyData, given.keyFile, &tls.key_pem)}) {
    auto text = data.empty() && !file.empty() ? read_user_file(file) : crypto::base64_decode(data);
    if (!text) return failure(text.error());
    *pem = std::move(*text);
  }
  tls.server_name = given.serverName;
  tls.trusts_any_server = given.insecure || (extender.enableHTTPS && tls.ca_pem.empty());  // as in kube-scheduler
  return tls;
}

}  // namespace

Result<std::unique_ptr<http::Transport>> connect_extender(const Env& env, const ExtenderSpec& extender) {
  auto server = http::parse_absolute_url(extender.urlPrefix);
  if (!server) return failure(server.error());
  auto tls = tls_of(extender);
  if (!tls && server->is_tls) return failure(tls.error());
  http::WebClientOptions options;
  options.server = std::move(*server);
  options.tls = tls.value_or(http::ClientTls());
  options.proxies = http::ProxySettings::of_environment();
  options.client.body_bytes = kMaxExtenderAnswerBytes;
  options.client.response_timeout = Duration::zero();  // post() limits the whole call
  return http::make_web_client(env.child("extender"), std::move(options));
}

awaitable<Result<std::string>> ExtenderClient::post(const ExtenderSpec& extender, std::string verb, std::string body) {
  // Errors end up in the status of pods.
  const std::string prefix = http::without_password(extender.urlPrefix);
  const std::string url = prefix.substr(0, prefix.find_last_not_of('/') + 1) + "/" + verb;
  auto unanswered = [&](std::string_view why) { return failure(503, "", fmt::format("Post \"{}\": {}", url, why)); };
  auto& transport = transports_[&extender];
  if (!transport) {
    auto connected = connect_(env_, extender);
    if (!connected) co_return unanswered(connected.error().message());
    transport = std::move(*connected);
  }
  http::Request request("POST", url.substr(url.find('/', url.find("//") + 2)));
  request.headers.add("Content-Type", "application/json");
  request.body = std::move(body);
  auto ended = co_await with_deadline(env_, extender.timeout(), transport->send(std::move(request)));
  if (!ended) co_return unanswered("context deadline exceeded (Client.Timeout exceeded while awaiting headers)");
  const auto& response = *ended;
  if (!response) co_return unanswered(response.error().message());
  if (response->code == 200) co_return response->text();
  co_return failure(502, "", fmt::format("failed {} with extender at URL {}, code {}", verb, url, response->code));
}

awaitable<Result<ExtenderAnswer>> ExtenderClient::send(ExtenderCall call) {
  const ExtenderSpec& extender = *call.extender;
  const std::array verbs = {extender.filterVerb, extender.prioritizeVerb, extender.preemptVerb, extender.bindVerb};
  CallBody body(hub_, call);
  auto text = co_await body.build();
  if (text) text = co_await post(extender, verbs[std::to_underlying(call.verb)], std::move(*text));
  auto answer = text ? parse_extender_answer(call, *text) : failure(text.error());
  if (!answer) {
    const auto& meta = call.pod->metadata;
    env_.log.warning("an extender failed for {}/{}: {}", meta.namespace_, meta.name, answer.error().message());
  }
  co_return answer;
}

}  // namespace kubeloop::scheduler
