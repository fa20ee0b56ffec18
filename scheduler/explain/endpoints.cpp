// The HTTP side of the Explainer: checks the caller, finds the pod that a request is about, and returns the answer.
#include <nlohmann/json.hpp>

#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/codec/view.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "scheduler/explain/explainer.hpp"

namespace kubeloop::scheduler {

awaitable<Result<api::Pod>> fetch_pod(client::ApiClient& hub, Question question) {
  client::ListOptions options;
  options.namespace_ = http::url_encode(question.namespace_);
  if (question.selector.empty()) {
    if (question.pod.empty()) co_return failure(400, "BadRequest", "the name of the pod is missing");
    auto text = co_await hub.get(api::kPods, options.namespace_, http::url_encode(question.pod), client::Cause());
    if (!text && text.error().code() == 404) text.error().message() += " in the namespace " + question.namespace_;
    co_return text ? api::decode_view<api::Pod>(*text) : failure(text.error());
  }
  options.label_selector = question.selector;
  for (const char* fields : {"spec.nodeName=", ""}) {
    options.field_selector = fields;
    auto text = co_await hub.list(api::kPods, options);
    if (!text) co_return failure(text.error());
    const auto list = api::parse_document(*text);
    if (const auto& pods = api::member_of(list, "items"); !pods.empty()) co_return api::view_of<api::Pod>(pods[0]);
  }
  co_return failure(404, "NotFound", "no pod in the namespace " + question.namespace_ + " has " + question.selector);
}

awaitable<http::Response> serve_question(Explainer explainer, client::ApiClient hub, std::string key,
                                         http::Request request) {
  const auto url = http::parse_url(request.target);
  if (url.path != kExplainPath && url.path != kCapacityPath) {
    co_return http::status_response(404, "NotFound", "there is nothing at this path");
  }
  // Compares hashes, so that the time of the answer says nothing about the key.
  if (crypto::sha256(request.headers.get("Authorization")) != crypto::sha256("Bearer " + key)) {
    co_return http::Response(401, "text/plain", "Unauthorized");
  }
  const auto question = Question::in(url);
  Result<std::string> answer;
  if (url.path == kExplainPath) {
    auto pod = co_await fetch_pod(hub, question);
    answer = pod ? explainer.explain(*pod, question) : failure(pod.error());
  } else if (auto pod = api::decode_view<api::Pod>(request.body)) {
    answer = co_await explainer.capacity(*pod, question);
  } else {
    answer = failure(pod.error());
  }
  if (!answer) co_return http::Response(answer.error().code(), "text/plain", answer.error().message());
  co_return http::Response(200, "text/plain; charset=utf-8", std::move(*answer));
}

}  // namespace kubeloop::scheduler
