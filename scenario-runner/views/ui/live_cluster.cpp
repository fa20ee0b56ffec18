// Serves the steps, passes the page's questions on to the cluster, and does what its buttons ask.
#include "scenario-runner/views/ui/live_cluster.hpp"

#include <charconv>

#include "clusters/launcher/credentials.hpp"
#include "libs/api/resource.hpp"
#include "libs/base/cancellable.hpp"
#include "scenario-runner/views/story/plain_words.hpp"
#include "scenario-runner/views/ui/answers.hpp"
#include "scenario-runner/views/ui/follower.hpp"
#include "scenario-runner/views/ui/page_server.hpp"
#include "scheduler/explain/question.hpp"

namespace kubeloop::simulator {
namespace {

constexpr Duration kLongestPoll = 20s;
constexpr Duration kGatherSteps = 10ms;  // those of one cause then come in one answer
constexpr Duration kAnswerWithin = 15s;

}  // namespace

void LiveCluster::start(TaskGroup& tasks) {
  tasks.spawn("follow the cluster", follow_cluster(env_, context_, directory_, feed_));
  tasks.spawn("watch the daemons", switches_.watch(may_break_));
}

awaitable<http::Response> LiveCluster::serve(http::Request request) {
  const http::Url url = http::parse_url(request.target);
  const std::string route = request.method + " " + url.path;
  if (route == "GET /steps") co_return co_await serve_steps(url);
  const bool is_question = route == "GET /explain" || route == "GET /reach" || route == "GET /log";
  const bool is_action = route == "POST /stop" || route == "POST /start" || route == "POST /delete";
  if (!is_question && !(is_action && may_break_)) co_return no_such_page();
  auto task = is_question ? ask(url) : act(url);
  const auto answer = co_await with_deadline(env_, kAnswerWithin, std::move(task));
  co_return text_answer(answer.value_or(failure(504, "Timeout", "the cluster does not answer")));
}

awaitable<http::Response> LiveCluster::serve_steps(http::Url url) {
  const std::string_view text = url.get("after");
  std::uint64_t number = 0;
  const bool is_number = std::from_chars(text.data(), text.data() + text.size(), number).ec == std::errc();
  const auto after = is_number ? std::optional(number) : std::nullopt;
  if (after == feed_.last()) {
    for (const Instant end = env_.clock.now() + kLongestPoll; after == feed_.last() && env_.clock.now() < end;)
      co_await feed_.grown().wait_until(env_, end);
    co_await sleep_for(env_, kGatherSteps);
  }
  co_return json_answer(feed_.answer(after));
}

awaitable<Result<std::string>> LiveCluster::ask(http::Url url) {
  const std::string space(url.get("namespace")), pod(url.get("pod"));
  if (space.empty() || pod.empty()) co_return failure(400, "BadRequest", "namespace and pod are needed");
  if (url.path == "/explain") {
    const scheduler::Question question{.namespace_ = space, .pod = pod};
    http::Request request("GET", question.target(scheduler::kExplainPath));
    co_return co_await ask_scheduler_of(env_, context_, directory_, std::move(request));
  }
  auto hub = connect_to_cluster(env_, context_, directory_.name());
  if (!hub) co_return failure(hub.error());
  const std::string container(url.get("container")), target(url.get("target"));
  if (url.path == "/log") co_return co_await fetch_shown_log(**hub, space, pod, container);
  const auto answer = co_await ask_kubelet_for_reach(**hub, space, pod, target);
  if (!answer) co_return failure(answer.error());
  co_return reach_text(*answer);
}

awaitable<Result<std::string>> LiveCluster::act(http::Url url) {
  if (url.path != "/delete") {
    const auto turned = co_await switches_.turn(std::string(url.get("name")), url.path == "/start");
    if (!turned) co_return failure(turned.error());
    co_return std::string();
  }
  const std::string space = http::url_encode(url.get("namespace")), pod = http::url_encode(url.get("pod"));
  // Without a name, the request would delete all pods.
  if (space.empty() || pod.empty()) co_return failure(400, "BadRequest", "namespace and pod are needed");
  auto hub = connect_to_cluster(env_, context_, directory_.name());
  if (!hub) co_return failure(hub.error());
  http::Request request("DELETE", api::kPods.path(space, pod));
  request.headers.add("Kubeloop-Actor", std::string(kScenarioActor));
  const auto deleted = co_await fetch_text(**hub, std::move(request));
  if (!deleted) co_return deleted;
  co_return std::string();
}

}  // namespace kubeloop::simulator
