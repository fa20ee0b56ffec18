// Carries out the operations of a scheduler_perf workload, and measures how many pods per second get a node. Declared
// in workload.hpp.
#include <fmt/format.h>

#include <algorithm>

#include "clusters/spec/object_reference.hpp"
#include "libs/api/flags/feature_gates.hpp"
#include "libs/api/views/pod.hpp"
#include "libs/client/informer.hpp"
#include "scenario-runner/language/workload.hpp"
#include "scenario-runner/steps/bulk.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

constexpr Duration kPerfPoll = 50ms;
constexpr Duration kPerfPatience = 1min;  // for one pod; ten times as long while others get nodes

bool is_selected_by(const PerfOperation& op, const api::Pod& pod) {
  return (op.namespaces.empty() || std::ranges::count(op.namespaces, pod.metadata.namespace_) > 0) &&
         std::ranges::includes(pod.metadata.labels, op.selector);
}

}  // namespace

class WorkloadRunner::State {
 public:
  State(const Env& env, client::ApiClient client, bool is_real_time)
      : env_(env),
        client_(client),
        is_real_time_(is_real_time),
        pods_(env, client, api::kPods, client::ListOptions()),
        tasks_(env) {
    pods_.add_handler([this](const auto& before, const auto& after, std::uint64_t) {
      if (!after) return;
      unseen_.erase(client::key_of(*after));
      if (!after->spec.nodeName.empty() && (!before || before->spec.nodeName.empty())) on_bound(*after);
    });
    tasks_.spawn("pods", pods_.run());
  }

  awaitable<Result<std::string>> run(const PerfOperation& op) {
    co_await pods_.wait_until_synced();
    if (op.collects_metrics || op.opcode == "startCollectingMetrics") measurement_ = {&op, env_.clock.now()};
    if (op.opcode == "sleep") {
      co_await sleep_for(env_, op.duration);
    } else if (op.opcode == "barrier") {
      co_await wait_for_pods(op, 0);
    } else if (op.opcode == "churn") {
      tasks_.spawn("churn", churn(op));
    } else if (op.opcode == "deletePods") {
      if (!op.waits) tasks_.spawn("deletions", delete_pods(op));
      if (op.waits) co_await delete_pods(op);
    } else if (op.opcode == "createResourceDriver") {
      succeeds(co_await create_resource_driver(client_, &op));
    } else if (op.opcode == "allocResourceClaims") {
      succeeds(co_await allocate_resource_claims(client_, &op));
    } else if (!op.templates.empty()) {
      co_await write_rounds(op);
    }
    if (error_) co_return failure(*error_);
    if (op.collects_metrics || op.opcode == "stopCollectingMetrics") co_return end_measurement(op.threshold);
    co_return "";
  }

  awaitable<void> stop() { return tasks_.stop_and_join(); }

 private:
  enum class Verb { kCreate, kUpdate, kDelete };
  struct Measurement {
    const PerfOperation* of = nullptr;
    Instant began{}, ended{};
    int pods = 0;
  };

  // Notes the first error, which ends the current operation or the next one.
  template <class T>
  bool succeeds(const Result<T>& result) {
    if (!result && !error_) error_ = result.error();
    return result.has_value();
  }

  void on_bound(const api::Pod& pod) {
    progress_at_ = env_.clock.now();
    if (measurement_.of && is_selected_by(*measurement_.of, pod)) {
      ++measurement_.pods;
      measurement_.ended = progress_at_;
    }
    if (steady_ && is_selected_by(*steady_, pod))
      tasks_.spawn("replacement", replace(*steady_, pod.metadata.namespace_, pod.metadata.name));
  }

  Result<std::string> end_measurement(double threshold) {
    const auto [of, began, ended, pods] = std::exchange(measurement_, {});
    if (!is_real_time_ || pods == 0) return fmt::format("{} pods scheduled", pods);
    const double seconds = (ended - began) / 1.0s;
    std::string text = fmt::format("{} pods scheduled in {:.2f} s: {:.0f} pods/s", pods, seconds, pods / seconds);
    if (threshold > 0) text += fmt::format("; the threshold is {}", threshold);
    if (pods / seconds < threshold) return failure(504, "Timeout", text);
    return text;
  }

  awaitable<void> ensure_namespace(std::string name) {
    if (name.empty()) co_return;
    const std::string body = json{{"metadata", {{"name", name}}}}.dump();
    const auto created = co_await client_.create(api::kNamespaces, "", body, client::Cause());
    if (!created && created.error().code() != 409) succeeds(created);
  }

  awaitable<void> write(const PerfOperation& op, std::string namespace_, std::int64_t index, Verb verb) {
    const auto objects = objects_of_round(op, namespace_, index);
    if (!succeeds(objects)) co_return;
    for (const json& object : *objects) {
      // The benchmark creates these also where its scheduler ignores them.
      if (object.value("kind", "") == "DeviceTaintRule" &&
          !api::FeatureGates(env_.release).is_on("DRADeviceTaintRules"))
        continue;
      const auto target = target_of(object);
      if (!succeeds(target)) co_return;
      const api::Resource& resource = target->resource;
      const std::string& within = target->namespace_;
      const std::string name = object["metadata"]["name"], body = object.dump();
      const client::Cause cause;
      if (op.opcode == "createPods" && &object == &objects->back())
        unseen_.insert(created_.emplace_back(within + "/" + name));
      Result<std::string> answer;
      if (verb == Verb::kCreate) answer = co_await client_.create(resource, within, body, cause);
      if (verb == Verb::kDelete) answer = co_await client_.remove(resource, within, name, "", cause);
      if (verb == Verb::kUpdate) answer = co_await client_.update(resource, within, name, body, cause, op.subresource);
      if (verb == Verb::kUpdate && answer && object.contains("status")) {
        answer = co_await client_.update(resource, within, name, body, cause, "status");
      }
      if (op.opcode != "churn") succeeds(answer);  // the benchmark ignores these errors too
    }
  }

  awaitable<void> write_rounds(const PerfOperation& op) {
    const std::size_t first = created_.size();
    const Verb verb = op.opcode == "updateAny" ? Verb::kUpdate : Verb::kCreate;
    if (op.is_steady) steady_ = &op;
    BoundedWrites writes(tasks_, kMaxBulkWrites);
    for (const auto& namespace_ : op.namespaces) {
      if (op.opcode != "createNamespaces") co_await ensure_namespace(namespace_);
      for (std::int64_t index = 0; index < op.count && !error_; ++index) {
        if (op.interval > 0s) co_await sleep_for(env_, op.interval);
        co_await writes.start(write(op, namespace_, index, verb));
      }
    }
    co_await writes.wait_for_all();
    if (op.is_steady) co_await sleep_for(env_, op.duration);
    steady_ = nullptr;
    if (op.waits && !op.is_steady) co_await wait_for_pods(op, first);
  }

  awaitable<void> replace(const PerfOperation& op, std::string namespace_, std::string name) {
    std::ignore = co_await client_.remove(api::kPods, namespace_, name, R"({"gracePeriodSeconds":0})", client::Cause());
    co_await write(op, namespace_, op.count + replacements_++, Verb::kCreate);
  }

  // With `recreates`, creates the objects of `count` rounds, deletes them in as many rounds, and begins again.
  awaitable<void> churn(const PerfOperation& op) {
    co_await ensure_namespace(op.namespaces[0]);
    for (std::int64_t round = 0; op.recreates || round < op.count; ++round) {
      co_await sleep_for(env_, op.interval);
      const Verb verb = round / op.count % 2 == 0 ? Verb::kCreate : Verb::kDelete;
      co_await write(op, op.namespaces[0], round % op.count, verb);
    }
  }

  awaitable<void> delete_pods(const PerfOperation& op) {
    const std::size_t known = created_.size();
    for (std::size_t i = 0; i < known; ++i) {
      while (unseen_.contains(created_[i]) && !error_) co_await sleep_for(env_, kPerfPoll);
    }
    std::vector<std::string> names;
    for (const auto& [key, pod] : pods_.objects()) {
      if (is_selected_by(op, *pod)) names.push_back(pod->metadata.name);
    }
    Instant next = env_.clock.now();
    for (const auto& name : names) {
      co_await sleep_until(env_, next += op.interval);
      const auto removed = co_await client_.remove(api::kPods, op.namespaces[0], name, "", client::Cause());
      if (!removed && removed.error().code() != 404) succeeds(removed);
    }
  }

  // Why the operation still waits for this pod; "" = it does not.
  std::string why_awaited(const PerfOperation& op, const std::string& key) const {
    if (unseen_.contains(key)) return "the watch has not delivered it";
    const auto pod = pods_.find(key);
    if (!pod || !pod->spec.nodeName.empty() || !pod->metadata.deletionTimestamp.empty() || !is_selected_by(op, *pod))
      return "";
    const auto* attempt = api::find_condition(pod->status.conditions, "PodScheduled");
    return !attempt                ? "no scheduler has tried it"
           : op.wants_attempt_only ? ""
                                   : attempt->reason + ": " + attempt->message;
  }

  // Waits for the pods in created_, from position `next` on.
  awaitable<void> wait_for_pods(const PerfOperation& op, std::size_t next) {
    for (; next < created_.size(); ++next) {
      const Instant began = progress_at_ = env_.clock.now();
      for (std::string why; !error_ && !(why = why_awaited(op, created_[next])).empty();) {
        if (env_.clock.now() > std::min(progress_at_ + kPerfPatience, began + 10 * kPerfPatience)) {
          error_ = Status(504, "Timeout", "pod " + created_[next] + " has no node: " + why);
        }
        co_await sleep_for(env_, kPerfPoll);
      }
    }
  }

  const Env& env_;
  client::ApiClient client_;
  bool is_real_time_;
  client::Informer<api::Pod> pods_;
  std::vector<std::string> created_;  // the keys of the pods of all createPods
  std::set<std::string> unseen_;      // those of them that the informer has not had yet
  Measurement measurement_;
  const PerfOperation* steady_ = nullptr;  // replaces each of its pods as soon as it has a node
  std::int64_t replacements_ = 0;
  Instant progress_at_{};
  std::optional<Status> error_;
  TaskGroup tasks_;
};

WorkloadRunner::WorkloadRunner(const Env& env, client::ApiClient client, bool is_real_time)
    : state_(std::make_unique<State>(env, std::move(client), is_real_time)) {}
WorkloadRunner::~WorkloadRunner() = default;

awaitable<Result<std::string>> WorkloadRunner::run(const PerfOperation& operation) {
  return state_->run(operation);
}

awaitable<void> WorkloadRunner::stop() {
  return state_->stop();
}

}  // namespace kubeloop::simulator
