// Asks the hub for a pod's reach and its log.
#include "scenario-runner/views/questions/answers.hpp"

#include <fmt/format.h>

#include "clusters/flow/object_record.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/resource.hpp"
#include "libs/base/text.hpp"
#include "libs/http/url.hpp"
#include "scenario-runner/views/moments/plain_words.hpp"
#include "scheduler/explain/question.hpp"

#include <algorithm>

#include "scenario-runner/views/report/stage_recording.hpp"
#include "scenario-runner/views/story/ascii_json.hpp"

namespace kubeloop::simulator {
namespace {

awaitable<Result<nlohmann::json>> fetch_document(http::Transport& hub, std::string target) {
  http::Request request("GET", std::move(target));
  const auto text = co_await fetch_text(hub, std::move(request));
  if (!text) co_return failure(text.error());
  auto document = nlohmann::json::parse(*text, nullptr, false);
  if (!document.is_object()) co_return failure(500, "InternalError", *text);
  co_return Result<nlohmann::json>(std::in_place, std::move(document));
}

}  // namespace

awaitable<Result<std::string>> fetch_text(http::Transport& hub, http::Request request) {
  auto response = co_await hub.send(std::move(request));
  if (!response) co_return failure(response.error());
  std::string text = response->text();
  while (response->is_stream()) {
    auto chunk = co_await std::get<std::unique_ptr<http::BodyReader>>(response->body)->next();
    if (!chunk) co_return failure(chunk.error());
    if (chunk->empty()) break;
    text += std::move(*chunk).text();
  }
  if (response->code < 300) co_return text;
  const auto status = nlohmann::json::parse(text, nullptr, false);
  const std::string& message = api::text_at(status, "message");
  co_return failure(response->code, "", message.empty() ? text : message);
}

awaitable<Result<nlohmann::json>> ask_kubelet_for_reach(http::Transport& hub, std::string namespace_, std::string pod,
                                                        std::string target) {
  // As a URL, "shop/web:80" would mean the host "shop".
  const auto sides = split(target, ':');
  const bool has_port = sides.size() == 2 && parse_number<int>(sides[1].substr(0, sides[1].find('/'))).has_value();
  if (has_port && std::ranges::count(sides[0], '/') == 1 && !target.contains('?')) {
    const auto text = fmt::format("write \"{}\" as SERVICE.NAMESPACE:PORT, or as a URL with http://", target);
    co_return failure(400, "BadRequest", text);
  }
  const auto space = http::url_encode(namespace_), name = http::url_encode(pod);
  if (name == "-") {
    // A misspelled namespace has no NetworkPolicy, so its pod would reach too much.
    auto known = co_await fetch_document(hub, api::kNamespaces.path("", space));
    if (!known) co_return known;
  }
  // Any node can answer for the imaginary pod.
  const auto path = name == "-" ? "/api/v1/nodes?limit=1" : api::kPods.path(space, name);
  const nlohmann::json::json_pointer field(name == "-" ? "/items/0/metadata/name" : "/spec/nodeName");
  auto found = co_await fetch_document(hub, path);
  if (!found) co_return found;
  const auto node = found->value(field, "");
  if (node.empty()) co_return failure(400, "BadRequest", "pod " + pod + " has no node yet");
  const auto question =
      fmt::format("/api/v1/nodes/{}/proxy/reach/{}/{}?to={}", node, space, name, http::url_encode(target));
  co_return co_await fetch_document(hub, question);
}

std::string reach_text(const nlohmann::json& answer) {
  std::string text = answer.value("reason", "") + "\n";
  for (const auto& step : answer.value("steps", std::vector<std::string>())) text += "  " + step + "\n";
  return text;
}

awaitable<nlohmann::json> ask_kubelet_for_guesses(http::Transport& hub, std::string namespace_, std::string pod) {
  const auto space = http::url_encode(namespace_), name = http::url_encode(pod);
  const auto found = co_await fetch_document(hub, api::kPods.path(space, name));
  const auto node = found ? found->value(nlohmann::json::json_pointer("/spec/nodeName"), "") : "";
  if (node.empty()) co_return nlohmann::json::array();
  const auto answer =
      co_await fetch_document(hub, fmt::format("/api/v1/nodes/{}/proxy/guesses/{}/{}", node, space, name));
  co_return answer ? answer->value("guesses", nlohmann::json::array()) : nlohmann::json::array();
}

std::string guesses_text(const nlohmann::json& guesses) {
  std::string text = guesses.empty() ? "" : "\nGuessed, not simulated:\n";
  for (const auto& one : guesses) {
    const std::string container = one.value("container", "");
    std::string guess = one.value("text", "");
    std::ranges::replace(guess, '\n', ' ');
    text += fmt::format("  {}{}{}\n", container, container.empty() ? "" : ": ", guess);
  }
  return text;
}

awaitable<Result<std::string>> fetch_shown_log(http::Transport& hub, std::string namespace_, std::string pod,
                                               std::string container) {
  const std::string path = api::kPods.path(http::url_encode(namespace_), http::url_encode(pod));
  const auto found = co_await fetch_document(hub, path);
  if (!found) co_return failure(found.error());
  if (reads_secret(*found))
    co_return failure(403, "Forbidden", "this pod reads a Secret, so only `kubectl logs` has its log");
  http::Request request("GET",
                        fmt::format("{}/log?container={}&{}", path, http::url_encode(container), kShownLogLines));
  co_return co_await fetch_text(hub, std::move(request));
}

awaitable<Result<std::string>> serve_pod_route(http::Transport& hub, const AskScheduler& ask, http::Url url) {
  const std::string space(url.get("namespace")), pod(url.get("pod"));
  // Without a name, /delete would delete all pods.
  if (space.empty() || pod.empty()) co_return failure(400, "BadRequest", "namespace and pod are needed");
  if (url.path == "/explain") {
    const scheduler::Question question{.namespace_ = space, .pod = pod};
    co_return co_await ask(question.target(scheduler::kExplainPath));
  }
  const std::string container(url.get("container")), target(url.get("target"));
  if (url.path == "/log") co_return co_await fetch_shown_log(hub, space, pod, container);
  if (url.path == "/reach") {
    const auto answer = co_await ask_kubelet_for_reach(hub, space, pod, target);
    if (!answer) co_return failure(answer.error());
    co_return reach_text(*answer);
  }
  http::Request request("DELETE", api::kPods.path(http::url_encode(space), http::url_encode(pod)));
  const std::string uid(url.get("uid"));
  if (!uid.empty()) {
    request.headers.add("Content-Type", "application/json");
    request.body = ascii_json(nlohmann::json{{"preconditions", {{"uid", uid}}}});
  }
  request.headers.add("Kubeloop-Actor", std::string(kScenarioActor));
  const auto deleted = co_await fetch_text(hub, std::move(request));
  if (!deleted && deleted.error().code() == 409)
    co_return failure(409, "Conflict", "Nothing was deleted: this pod is gone, and another one has its name now.");
  if (!deleted) co_return deleted;
  co_return std::string();
}

}  // namespace kubeloop::simulator
