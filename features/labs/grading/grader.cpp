// Reads what the checks of a lab need from the learner's cluster and work folder, and lets judge.hpp decide.
#include <fmt/format.h>

#include <boost/asio/this_coro.hpp>
#include <set>
#include <span>

#include "clusters/launcher/cluster_health.hpp"
#include "features/labs/grading/health/health_reader.hpp"
#include "features/labs/grading/judge.hpp"
#include "features/labs/grading/least_privilege.hpp"
#include "features/labs/grading/node_files.hpp"
#include "features/labs/grading/stored_corefile.hpp"
#include "features/labs/lab_cluster.hpp"
#include "features/labs/node_console.hpp"
#include "features/labs/steps.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/schema/custom_groups.hpp"
#include "libs/base/cancellable.hpp"
#include "libs/http/url.hpp"
#include "scenario-runner/checks/check_runner.hpp"
#include "scenario-runner/checks/track.hpp"
#include "scenario-runner/views/moments/plain_words.hpp"

namespace kubeloop::lab {
namespace {

using simulator::ClusterView;

constexpr Duration kSignInTimeout = 10s, kKustomizeTimeout = 30s, kNodeFilesTimeout = 30s;
constexpr Duration kHistoryTimeout = 10s, kHistorySilence = 20ms;

std::uint64_t revision_of_object(const nlohmann::json& object) {
  return std::strtoull(simulator::text_at(object, {"metadata", "resourceVersion"}).c_str(), nullptr, 10);
}

// The learner may have deleted the definition of a custom kind.
bool is_unserved(const api::Resource& kind, const Status& answer) {
  return answer.code() == 404 && api::is_custom_group(kind.group);
}

// Where an object is created, below the root of its version; "" if the APIResourceList lacks its kind.
std::string collection_path(const nlohmann::json& served, const AdmissionCheck& check) {
  for (const auto& resource : api::member_of(served, "resources")) {
    const std::string plural = simulator::text_at(resource, {"name"});
    if (plural.contains('/') || simulator::text_at(resource, {"kind"}) != simulator::text_at(check.manifest, {"kind"}))
      continue;
    if (api::member_of(resource, "namespaced") != true) return "/" + plural;
    const std::string given = simulator::text_at(check.manifest, {"metadata", "namespace"});
    return fmt::format("/namespaces/{}/{}", given.empty() ? "default" : http::url_encode(given), plural);
  }
  return "";
}

bool is_read_from_cluster(const ComparedValue& value) {
  return value.origin == ComparedValue::Origin::kCluster || value.origin == ComparedValue::Origin::kCorefile;
}

bool needs_api_server(const LabCheck& check) {
  if (const auto* comparison = std::get_if<CompareCheck>(&check.what))
    return std::ranges::any_of(comparison->values, is_read_from_cluster);
  return !std::holds_alternative<AnswerCheck>(check.what) && !std::holds_alternative<Question>(check.what) &&
         !std::holds_alternative<NodeCheck>(check.what) && !std::holds_alternative<NodeFilesCheck>(check.what);
}

std::vector<const simulator::Check*> checks_about_past(const std::vector<LabCheck>& checks) {
  std::vector<const simulator::Check*> found;
  for (const auto& check : checks) {
    const auto* usual = std::get_if<simulator::Check>(&check.what);
    if (usual && simulator::needs_history(*usual)) found.push_back(usual);
    std::ranges::copy(checks_about_past(check.also), std::back_inserter(found));
  }
  return found;
}

class Grader {
 public:
  Grader(LabCluster& cluster, http::Transport& hub, const ClusterView& start)
      : cluster_(cluster),
        env_(cluster.env()),
        hub_(hub),
        client_(hub, client::ClientIdentity{"kubeloop"}),
        lab_(cluster.lab()),
        start_(start),
        is_kubeadm_(lab_.is_kubeadm),
        about_past_(checks_about_past(lab_.checks)),
        tasks_(env_),
        flow_(env_, about_past_.empty() ? simulator::FlowInterest::kCommits : simulator::FlowInterest::kEverything),
        runner_(env_, hub, client_, flow_, tasks_, true) {}

  awaitable<Result<TaskResult>> run(GoesOn goes_on) {
    if (goes_on || !about_past_.empty()) tasks_.spawn("flow log", simulator::follow_flow(env_, hub_, flow_));
    for (;;) {
      const Instant seen = flow_.last_activity();
      auto result = co_await grade_once();
      if (!result || !goes_on || !goes_on(*result, flow_.last_activity())) co_return result;
      const GradingPauses pauses = cluster_.grading_pauses();
      const Instant graded = env_.clock.now();
      while (flow_.last_activity() == seen && env_.clock.now() < graded + pauses.longest)
        co_await flow_.changed().wait_until(env_, graded + pauses.longest);
      co_await sleep_until(env_, graded + pauses.shortest);
    }
  }
  awaitable<void> stop() { return tasks_.stop_and_join(); }

 private:
  awaitable<Result<TaskResult>> grade_once() {
    const std::string down = co_await simulator::ask_server(env_, hub_);
    if (simulator::is_disk_full(down))
      co_return failure(503, "ServiceUnavailable", "the lab's cluster cannot save its data (" + down + ")");
    if (!down.empty() && !is_kubeadm_) {
      co_return failure(503, "ServiceUnavailable",
                        "the lab's cluster is not responding (" + down + "); `kubeloop lab reset` restarts the lab");
    }
    progress_ = cluster_.progress();
    with_syntax_error_.clear();
    if (down.empty()) {
      const auto followed = co_await runner_.follow_history(about_past_);
      if (!followed) co_return failure(followed.error());
    }
    std::vector<Result<std::string>> found;
    std::vector<const LabCheck*> deciding;  // of each check: its first condition that fails
    for (const auto& check : lab_.checks) {
      const LabCheck*& condition = deciding.emplace_back(&check);
      if (auto settled = settled_problem(check, progress_.steps)) {
        found.emplace_back(std::move(*settled));
        continue;
      }
      auto one = co_await problem_of_condition(check, down.empty());
      for (const LabCheck& further : check.also) {
        if (!one || !one->empty()) break;
        condition = &further;
        one = co_await problem_of_condition(further, down.empty());
      }
      // 400 is a mistake of the lab.
      if (!one && (one.error().code() == 400 || (!is_kubeadm_ && needs_api_server(*condition))))
        co_return failure(one.error().code(), one.error().reason(),
                          fmt::format("{}/checks.yaml:{}: {}", lab_.folder, condition->line, one.error().message()));
      found.push_back(std::move(one));
    }
    TaskResult result = score_found(lab_, found, progress_.hints);
    for (std::size_t i = 0; i < found.size(); ++i) name_cause(*deciding[i], found[i], result.checks[i]);
    if (withholds_answers()) mark_predictions(result);
    mark_other_steps(lab_, progress_.steps, result);
    result.saw_solution = progress_.saw_solution;
    result.is_api_down = !down.empty();
    co_return result;
  }

  awaitable<Result<std::string>> problem_of_condition(const LabCheck& check, bool is_api_up) {
    if (!is_api_up && needs_api_server(check))
      co_return failure(503, "ServiceUnavailable", "the API server does not answer");
    auto judging = std::visit([this](const auto& what) { return problem(what); }, check.what);
    co_return co_await std::move(judging);
  }

  void name_cause(const LabCheck& condition, const Result<std::string>& found, CheckResult& result) const {
    if (result.holds) return;
    // The lab's own sentence would name a mistake that the file may not have.
    const bool has_syntax_error = with_syntax_error_.contains(std::get_if<CompareCheck>(&condition.what));
    result.sentence = has_syntax_error ? "A file has a syntax error." : condition.say;
    if (found) result.detail = has_syntax_error || condition.explains ? *found : "";
  }

  bool withholds_answers() const { return !lab_.play.empty() && !cluster_.is_in_exam() && !progress_.saw_play; }

  // The lab's own sentence would call the answer wrong.
  void mark_predictions(TaskResult& result) const {
    for (std::size_t i = 0; i < result.checks.size(); ++i) {
      const auto* question = std::get_if<Question>(&lab_.checks[i].what);
      if (!question) continue;
      result.checks[i].is_pending = true;
      result.checks[i].sentence = fmt::format("Question {} is not graded yet.", question->number);
    }
  }

  awaitable<Result<std::string>> problem(const simulator::Check& check) {
    const auto result = co_await runner_.check_now(check);
    if (result) co_return result->problem;
    if (!check.is_sampled() || (is_kubeadm_ && result.error().code() != 400)) co_return failure(result.error());
    co_return result.error().message();  // a silent kubelet may be part of the situation
  }

  awaitable<Result<std::string>> problem(const NodeCheck& check) {
    const auto end = co_await run_in_console(cluster_, check.node, check.command, check.within);
    if (end) co_return node_problem(check, end->exit_code, end->out, end->err);
    if (end.error().code() == 503) co_return failure(end.error());
    co_return end.error().message();
  }

  // Does what `kubectl create --dry-run=server` does.
  awaitable<Result<std::string>> problem(const AdmissionCheck& check) {
    const std::string version = simulator::text_at(check.manifest, {"apiVersion"});
    const std::string kind = simulator::text_at(check.manifest, {"kind"});
    const std::string root = (version.contains('/') ? "/apis/" : "/api/") + version;
    const auto served = co_await client_.raw("GET", root, "", "", client::Cause());
    if (!served && served.error().code() != 404) co_return failure(served.error());
    const std::string path = collection_path(nlohmann::json::parse(served.value_or("{}"), nullptr, false), check);
    if (path.empty()) co_return fmt::format("the cluster has no kind {} in {}", kind, version);
    client::ApiClient grader = client_.as({std::string(simulator::kGraderActor)});
    const auto answer = co_await grader.raw("POST", root + path + "?dryRun=All&fieldValidation=Strict",
                                            "application/json", check.manifest.dump(), client::Cause());
    if (!answer && !is_about_object(answer.error())) co_return failure(answer.error());
    co_return admission_problem(check, answer);
  }

  awaitable<Result<std::string>> problem(const AnswerCheck& check) {
    const auto text = read_work_file(check.file);
    co_return text ? answer_problem(check, *text, start_) : text.error().message();
  }

  awaitable<Result<std::string>> problem(const CompareCheck& check) {
    using enum ComparedValue::Origin;
    std::vector<nlohmann::json> values;
    for (const ComparedValue& one : check.values) {
      Result<nlohmann::json> value;
      if (is_read_from_cluster(one)) {
        const auto now = co_await read_kind(*simulator::find_resource(one.objects.path));
        if (!now) co_return failure(now.error());
        value = compared_objects(one.objects, *now);
        if (value && one.origin == kCorefile) {
          const auto view = co_await read_kinds(kCorefileKinds);
          if (!view) co_return failure(view.error());
          value = read_stored_corefile(*value, *view);
        }
      } else if (one.origin == kStart) {
        value = compared_objects(one.objects, start_);
      } else {
        const auto text = co_await read_documents(one);
        if (!text) co_return text.error().message();
        value = compared_documents(one, *text);
        if (!value) with_syntax_error_.insert(&check);
      }
      if (!value) co_return value.error().message();
      values.push_back(std::move(*value));
    }
    co_return comparison_problem(check, values);
  }

  // confinement.cpp has limited the characters of a path for Kustomize.
  awaitable<Result<std::string>> read_documents(const ComparedValue& value) {
    if (value.origin != ComparedValue::Origin::kKustomize) co_return read_work_file(value.path);
    const auto built = co_await cluster_.run_as_learner("kubectl kustomize ./" + value.path, kKustomizeTimeout);
    if (!built) co_return failure(built.error());
    if (built->exit_code != 0) co_return failure(422, "Invalid", "Kustomize says " + simulator::quoted_end(built->err));
    co_return built->out;
  }

  Result<std::string> read_work_file(const std::string& name) {
    auto text = cluster_.read_work_file(name);
    if (text || text.error().code() != 404) return text;
    return failure(404, "NotFound", fmt::format("there is no {} in {}", name, cluster_.work_folder()));
  }

  // Does what `kubectl --kubeconfig FILE auth whoami` does.
  awaitable<Result<std::string>> problem(const SignInCheck& check) {
    const auto hub = cluster_.sign_in(check.kubeconfig);
    if (!hub) co_return hub.error().message();
    http::Request request("POST", "/apis/authentication.k8s.io/v1/selfsubjectreviews");
    request.body = "{}";
    const auto answer = co_await with_deadline(env_, kSignInTimeout, (*hub)->send(std::move(request)));
    if (!answer) co_return "the API server does not answer";
    if (!*answer) co_return answer->error().message();
    const auto review = nlohmann::json::parse((*answer)->text(), nullptr, false);
    const auto* user = simulator::at(review, {"status", "userInfo"});
    if (!user) co_return "the API server says: " + simulator::text_at(review, {"message"});
    if (check.request.empty()) co_return sign_in_problem(check, *user);
    const api::Resource kind = *simulator::find_resource(simulator::ObjectPath{.kind = "certificatesigningrequests"});
    const auto requests = co_await read_kind(kind);
    if (!requests) co_return failure(requests.error());
    co_return sign_in_problem(check, *user, requests->find(simulator::view_name_of(kind), check.request));
  }

  awaitable<Result<std::string>> problem(const Question& question) {
    const std::string& given = progress_.answers[std::to_string(question.number)];
    if (given.empty()) co_return fmt::format("no answer yet: kubeloop lab answer {} LETTER", question.number);
    if (withholds_answers()) co_return "answered; it is graded after `kubeloop lab play`";
    co_return given == question.right ? "" : "your answer is wrong: " + given;
  }

  awaitable<Result<std::string>> problem(const UntouchedCheck& check) {
    const api::Resource kind = *simulator::find_resource(check.objects.path);
    const auto now = co_await read_kind(kind);
    if (!now) co_return failure(now.error());
    const std::string present = untouched_problem(check, start_, *now);
    if (!present.empty() || !check.is_about_history) co_return present;
    std::vector<PastChange> changes;
    const auto read = co_await read_history(kind, changes);
    if (!read) co_return failure(read.error());
    co_return history_problem(check, start_, changes);
  }

  awaitable<Result<std::string>> problem(const NodeFilesCheck& check) {
    for (const std::string& node : check.nodes) {
      const auto end = co_await run_in_console(cluster_, node, script_to_compare_files(), kNodeFilesTimeout);
      if (!end && end.error().code() == 503) co_return failure(end.error());
      const std::string found = end ? node_files_problem(check, node, end->out) : end.error().message();
      if (!found.empty()) co_return found;
    }
    co_return std::string();
  }

  awaitable<Result<std::string>> problem(const KeptCheck& check) {
    const auto now = co_await read_kind(*simulator::find_resource(check.object.path));
    if (!now) co_return failure(now.error());
    co_return kept_problem(check, start_, *now);
  }

  awaitable<Result<std::string>> problem(const HealthCheck& check) {
    return read_health_problem(cluster_, client_, check, start_);
  }

  awaitable<Result<std::string>> problem(const PrivilegeCheck& check) {
    const auto& kinds = rbac_kinds();
    const auto now = co_await read_kinds(kinds);
    if (!now) co_return failure(now.error());
    co_return privilege_problem(check, start_, *now);
  }

  awaitable<Result<std::string>> problem(const HistoryCheck& check) {
    std::vector<PastChange> changes;
    for (const auto& kind : simulator::kinds_of(check.check)) {
      const auto read = co_await read_history(kind, changes);
      if (!read) co_return failure(read.error());
    }
    co_return history_problem(check, start_, std::move(changes));
  }

  awaitable<Result<void>> read_history(api::Resource kind, std::vector<PastChange>& changes) {
    const auto read = co_await read_changes(kind, changes);
    if (read || read.error().code() != 410) co_return read;
    co_return failure(410, "Expired",
                      is_kubeadm_ ? "the store no longer has the history since the start"
                                  : "the lab's history is gone, after a very long run or a `snapshot restore`; "
                                    "`kubeloop lab reset` restarts the lab");
  }

  awaitable<Result<ClusterView>> read_kinds(std::span<const api::Resource> kinds) {
    ClusterView view;
    for (const api::Resource& kind : kinds) {
      const auto read = co_await read_kind(kind);
      if (!read) co_return failure(read.error());
      for (const auto& [key, object] : read->objects(kind.plural)) view.put(kind.plural, object);
    }
    co_return view;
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

  LabCluster& cluster_;
  const Env& env_;
  http::Transport& hub_;
  client::ApiClient client_;
  const Lab& lab_;
  Progress progress_;
  const ClusterView& start_;
  bool is_kubeadm_;
  std::vector<const simulator::Check*> about_past_;
  std::set<const CompareCheck*> with_syntax_error_;
  TaskGroup tasks_;
  simulator::FlowRecord flow_;
  simulator::CheckRunner runner_;
};

}  // namespace

awaitable<Result<TaskResult>> grade(LabCluster& cluster, GoesOn goes_on) {
  const auto start = cluster.start_objects();
  if (!start) co_return failure(start.error());
  const auto hub = cluster.connect_as_admin();
  if (!hub) co_return failure(hub.error());
  Grader grader(cluster, **hub, **start);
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
