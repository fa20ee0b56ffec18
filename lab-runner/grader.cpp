// Reads what the checks of a lab need from the learner's cluster and work folder, and lets judge.hpp decide.
#include <fmt/format.h>

#include <boost/asio/this_coro.hpp>

#include "lab-runner/attempt.hpp"
#include "lab-runner/handover.hpp"
#include "lab-runner/judge.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/kubeconfig.hpp"
#include "libs/api/schema/custom_groups.hpp"
#include "libs/base/cancellable.hpp"
#include "simulator/checks/check_runner.hpp"
#include "simulator/checks/track.hpp"
#include "simulator/launcher/cluster_health.hpp"
#include "simulator/launcher/credentials.hpp"
#include "simulator/scenario/input_files.hpp"

namespace kubeloop::lab {
namespace {

using simulator::ClusterView;

constexpr Duration kLongestPause = 500ms;  // between two gradings: files and logs change without a write
constexpr Duration kShortestPause = 100ms;
constexpr Duration kSignInTimeout = 10s;
constexpr Duration kHistoryTimeout = 10s, kHistorySilence = 20ms;

std::uint64_t revision_of_object(const nlohmann::json& object) {
  return std::strtoull(simulator::text_at(object, {"metadata", "resourceVersion"}).c_str(), nullptr, 10);
}

// The learner may have deleted the definition of a custom kind.
bool is_unserved(const api::Resource& kind, const Status& answer) {
  return answer.code == 404 && api::is_custom_group(kind.group);
}

class Grader {
 public:
  Grader(const Env& env, asio::io_context& context, http::Transport& hub, Attempt attempt, ClusterView start)
      : env_(env),
        context_(context),
        hub_(hub),
        client_(hub, client::ClientIdentity{"kubeloop"}),
        attempt_(std::move(attempt)),
        start_(std::move(start)),
        tasks_(env),
        flow_(env),
        runner_(env, hub, client_, flow_, tasks_, true) {}

  awaitable<Result<TaskResult>> run(std::function<bool(const TaskResult&)> goes_on) {
    std::vector<const simulator::Check*> about_past;
    for (const auto& check : attempt_.lab.checks) {
      const auto* usual = std::get_if<simulator::Check>(&check.what);
      if (usual && simulator::needs_history(*usual)) about_past.push_back(usual);
    }
    if (goes_on || !about_past.empty()) tasks_.spawn("flow log", simulator::follow_flow(env_, hub_, flow_));
    const auto followed = co_await runner_.follow_history(about_past);
    if (!followed) co_return failure(followed.error());
    for (;;) {
      auto result = co_await grade_once();
      if (!result || !goes_on || !goes_on(*result)) co_return result;
      const Instant now = env_.clock.now();
      co_await flow_.changed().wait_until(env_, now + kLongestPause);
      co_await sleep_until(env_, now + kShortestPause);
    }
  }
  awaitable<void> stop() { return tasks_.stop_and_join(); }

 private:
  awaitable<Result<TaskResult>> grade_once() {
    const std::string down = co_await simulator::ask_server(env_, hub_);
    if (!down.empty()) {
      co_return failure(503, "ServiceUnavailable",
                        "the cluster of the lab does not answer (" + down + "); `kubeloop lab reset` begins anew");
    }
    if (auto fresh = load_attempt(attempt_.directory.name())) attempt_.progress = fresh->progress;
    std::vector<std::string> problems;
    for (const auto& check : attempt_.lab.checks) {
      auto judging = std::visit([this](const auto& what) { return problem(what); }, check.what);
      auto found = co_await std::move(judging);
      if (!found)
        co_return failure(found.error().code, found.error().reason,
                          fmt::format("{}/checks.yaml:{}: {}", attempt_.lab.folder, check.line, found.error().message));
      problems.push_back(std::move(*found));
    }
    TaskResult result = score(attempt_.lab, problems, attempt_.progress.hints);
    result.saw_solution = attempt_.progress.saw_solution;
    co_return result;
  }

  awaitable<Result<std::string>> problem(const simulator::Check& check) {
    const auto result = co_await runner_.check_now(check);
    if (!result && !check.is_sampled()) co_return failure(result.error());
    co_return result ? result->problem : result.error().message;  // a silent kubelet may be part of the situation
  }

  awaitable<Result<std::string>> problem(const AnswerCheck& check) {
    const auto text = simulator::read_referenced_file(attempt_.work_folder() + "/" + check.file);
    if (text) co_return answer_problem(check, *text, start_);
    if (text.error().code != 404) co_return text.error().message;
    co_return fmt::format("there is no {} in {}", check.file, attempt_.work_folder());
  }

  // The file may have come with the lab, so its server and the keys that it names are a stranger's choice.
  bool is_own_server(std::string server) const {
    const auto record = attempt_.directory.read();
    if (server.ends_with('/')) server.pop_back();
    return record &&
           (server == simulator::server_url(*record) || server == fmt::format("https://localhost:{}", record->port));
  }

  // Does what `kubectl --kubeconfig FILE auth whoami` does.
  awaitable<Result<std::string>> problem(const SignInCheck& check) {
    const auto config = api::load_kubeconfig(attempt_.work_folder() + "/" + check.kubeconfig);
    if (!config) co_return config.error().message;
    if (!is_own_server(config->server)) co_return "its server " + config->server + " is not the cluster of this lab";
    const auto hub = api::connect_hub(context_, env_.child("sign-in"), *config);
    if (!hub) co_return hub.error().message;
    http::Request request("POST", "/apis/authentication.k8s.io/v1/selfsubjectreviews");
    request.body = "{}";
    const auto answer = co_await with_deadline(env_, kSignInTimeout, (*hub)->send(std::move(request)));
    if (!answer) co_return config->server + " does not answer";
    if (!*answer) co_return answer->error().message;
    const auto review = nlohmann::json::parse((*answer)->text(), nullptr, false);
    const auto* user = simulator::at(review, {"status", "userInfo"});
    if (!user) co_return "the API server says: " + simulator::text_at(review, {"message"});
    if (auto name = simulator::text_at(*user, {"username"}); name != check.user) co_return "it signs in as " + name;
    const auto& groups = api::member_of(*user, "groups");
    for (const auto& group : check.groups) {
      if (std::count(groups.begin(), groups.end(), group) == 0) co_return "the user is not in the group " + group;
    }
    co_return std::string();
  }

  awaitable<Result<std::string>> problem(const Question& question) {
    const std::string& given = attempt_.progress.answers[std::to_string(question.number)];
    if (given.empty()) co_return fmt::format("no answer yet: kubeloop lab answer {} LETTER", question.number);
    const bool is_prediction = !attempt_.lab.play.empty() && !attempt_.is_in_exam();
    if (is_prediction && !attempt_.progress.saw_play) co_return "answered; it is graded after `kubeloop lab play`";
    co_return given == question.right ? "" : "your answer is wrong: " + given;
  }

  awaitable<Result<std::string>> problem(const UntouchedCheck& check) {
    const auto now = co_await read_kind(*simulator::find_resource(check.objects.path));
    if (!now) co_return failure(now.error());
    co_return untouched_problem(check, start_, *now);
  }

  awaitable<Result<std::string>> problem(const KeptCheck& check) {
    const auto now = co_await read_kind(*simulator::find_resource(check.object.path));
    if (!now) co_return failure(now.error());
    co_return kept_problem(check, start_, *now);
  }

  awaitable<Result<std::string>> problem(const HistoryCheck& check) {
    std::vector<PastChange> changes;
    for (const auto& kind : simulator::kinds_of(check.check)) {
      const auto read = co_await read_changes(kind, changes);
      if (!read && read.error().code == 410)
        co_return failure(410, "Expired",
                          "the lab has run so long that its history is gone; `kubeloop lab reset` begins anew");
      if (!read) co_return failure(read.error());
    }
    co_return history_problem(check, start_, std::move(changes));
  }

  // The revision of the result is that of its newest object.
  awaitable<Result<ClusterView>> read_kind(api::Resource kind) {
    const auto text = co_await client_.list(kind, client::ListOptions());
    if (!text && is_unserved(kind, text.error())) co_return ClusterView();
    if (!text) co_return failure(text.error());
    auto list = nlohmann::json::parse(*text);
    ClusterView view;
    for (auto& object : list["items"]) {
      view.revision = std::max(view.revision, revision_of_object(object));
      view.put(simulator::view_name_of(kind), std::move(object));
    }
    co_return view;
  }

  // Watches from the start of the lab. A watch has no end, so it reads until it has seen what a list shows, and then
  // whatever follows at once.
  awaitable<Result<void>> read_changes(api::Resource kind, std::vector<PastChange>& changes) {
    using Type = api::WatchEvent::Type;
    const auto now = co_await read_kind(kind);
    if (!now) co_return failure(now.error());
    client::ListOptions options;
    options.resource_version = std::to_string(start_.revision);
    auto watch = co_await client_.watch(kind, options);
    const std::string plural = simulator::view_name_of(kind);
    if (!watch && is_unserved(kind, watch.error())) {
      // All that is known is that its objects are gone.
      for (const auto& [key, object] : start_.objects(plural)) changes.push_back({UINT64_MAX, plural, object, true});
      co_return Result<void>();
    }
    if (!watch) co_return failure(watch.error());
    std::uint64_t revision = start_.revision;
    auto surplus = std::ssize(start_.objects(plural)) - std::ssize(now->objects(plural));
    for (bool is_complete = false;;) {
      is_complete |= revision >= now->revision && surplus <= 0;
      const Duration patience = is_complete ? kHistorySilence : kHistoryTimeout;
      const auto event = co_await with_deadline(env_, patience, watch->next());
      const bool has_event = event && *event && **event;
      if (!has_event && is_complete) co_return Result<void>();
      if (event && !*event) co_return failure(event->error());
      if (!has_event) co_return failure(504, "Timeout", "the API server does not deliver the history");
      const auto& [type, object] = ***event;
      if (type == Type::kBookmark) continue;
      surplus += (type == Type::kAdded) - (type == Type::kDeleted);
      revision = revision_of_object(object->document());
      changes.push_back({revision, plural, object->copy_document(), type == Type::kDeleted});
    }
  }

  const Env& env_;
  asio::io_context& context_;
  http::Transport& hub_;
  client::ApiClient client_;
  Attempt attempt_;
  ClusterView start_;
  TaskGroup tasks_;
  simulator::FlowRecord flow_;
  simulator::CheckRunner runner_;
};

}  // namespace

awaitable<Result<TaskResult>> grade(Host host, Attempt attempt, std::function<bool(const TaskResult&)> goes_on) {
  auto start = parse_start(simulator::read_file(attempt.directory.file("start.json")).value_or(""));
  if (!start) co_return failure(start.error());
  auto hub = simulator::connect_to_cluster(host.env, host.context, attempt.directory.name());
  if (!hub) co_return failure(hub.error());
  Grader grader(host.env, host.context, **hub, std::move(attempt), std::move(*start));
  Result<TaskResult> result;
  std::exception_ptr error;
  try {
    result = co_await grader.run(std::move(goes_on));
  } catch (...) {
    error = std::current_exception();
  }
  co_await asio::this_coro::throw_if_cancelled(false);
  co_await grader.stop();
  co_await asio::this_coro::throw_if_cancelled(true);
  if (error) std::rethrow_exception(error);
  co_return result;
}

}  // namespace kubeloop::lab
