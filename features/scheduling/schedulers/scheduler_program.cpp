// Starts the program, brings its API server up to date, offers it pods and waits for its answers.
#include "features/scheduling/schedulers/scheduler_program.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "apiserver/storage/object_header.hpp"
#include "libs/base/printable.hpp"
#include "libs/base/real_clock.hpp"

namespace kubeloop::simulator {
namespace {

using apiserver::Change;

// A scheduler may keep silent about a gang that is not complete.
constexpr Duration kGangSilence = std::chrono::seconds(5);
constexpr int kWritesBetweenPauses = 200;  // so that the program's watches do not fall too far behind

std::string node_in(const Change& pod) {
  return apiserver::header_field(*pod.header, "spec.nodeName");
}

}  // namespace

scheduler::Verdict SchedulerProgram::decide(const scheduler::Attempt& attempt, bool leads) {
  const std::string& name = attempt.pod.pod->spec.schedulerName;
  if (!launch_.names.contains(name)) return refusing_verdict("the scheduler has no profile \"" + name + "\"");
  if (error_) return refusing_verdict(error_->message());
  const auto answer = ask(attempt, leads);
  if (answer) return verdict_of_answer(*answer, attempt, plugin_names_);
  error_ = answer.error();
  return refusing_verdict(answer.error().message());
}

void SchedulerProgram::note_outcome(const scheduler::PodInfo& pod, const scheduler::Verdict& verdict) {
  mirror_.assume(pod_store_key(pod.key), pod.uid(), verdict.node);
}

Result<SchedulerAnswer> SchedulerProgram::ask(const scheduler::Attempt& attempt, bool leads) {
  if (auto early = early_answers_.extract(attempt.pod.uid())) return std::move(early.mapped());
  const std::string own = pod_store_key(attempt.pod.key);
  mirror_.assume(own, attempt.pod.uid(), "");  // an earlier binding may have failed
  mirror_.advance_to(attempt);
  auto done = process_ ? Result<void>() : start();
  if (done) done = show_stale_objects(true);
  std::vector<Change> pods;
  for (const auto& key : mirror_.gang_of(own)) {
    if (auto pod = mirror_.offered(key)) pods.push_back(std::move(*pod));
  }
  if (!done) return failure(done.error());
  if (pods.empty() || pods.front().key != own) return SchedulerAnswer{.message = "the pod is gone"};
  process_->take_log();
  done = put_offered(pods);
  Offer offer(pods, [this](const std::string& key) { return server_->find(key); });
  if (done) done = wait_for_answers(offer, attempt.pod);
  if (!done) return failure(done.error());
  const std::string log = process_->take_log();
  tells_scores_ = tells_scores_ || simulator::tells_scores(log);
  auto answers = offer.answers();
  for (const auto& pod : pods) {
    SchedulerAnswer& answer = answers[pod.key];
    answer.scores = read_logged_scores(log, pod.header->namespace_ + "/" + pod.header->name);
    // Or it would take the room that the next changes free.
    if (done && answer.node.empty()) done = server_->erase(pod.key);
    if (pod.key == own) continue;
    if (leads && answer.victims.empty()) mirror_.assume(pod.key, pod.header->uid, answer.node);
    // A refusal of the others holds only while this pod has no node either.
    if (!answer.node.empty() || answers[own].node.empty()) early_answers_[pod.header->uid] = answer;
  }
  return done ? Result<SchedulerAnswer>(std::move(answers[own])) : failure(done.error());
}

// A gang plugin counts the siblings that it has heard of, so it must hear of all before it tries the first.
Result<void> SchedulerProgram::put_offered(const std::vector<Change>& pods) {
  if (pods.size() > 1 && launch_.takes_flags && can_be_plugged_) {
    const auto is_held = plug_queue(kGangSilence);
    if (!is_held) return failure(is_held.error());
    can_be_plugged_ = *is_held;
  }
  Result<void> done;
  for (const auto& pod : pods) {
    if (done) done = server_->erase(pod.key);
    if (done) done = server_->put(pod);
    mirror_.mark_stale(pod.key);
  }
  if (!server_->held_writes().empty()) wait_until_calm();
  for (const auto& held : std::exchange(server_->held_writes(), {})) held.release->notify();
  return done;
}

// The nodes come later, one by one: from a list, kube-scheduler takes them in any order.
Result<void> SchedulerProgram::start() {
  auto opened = MirrorServer::open(launch_.release);
  if (!opened) return failure(opened.error());
  server_ = std::move(*opened);
  if (auto shown = show_stale_objects(false); !shown) return shown;
  return start_process();
}

// Returns whether anything was written.
Result<bool> SchedulerProgram::show(const std::string& key) {
  const auto wanted = mirror_.shown(key);
  const Change* present = server_->find(key);
  if (!wanted && present == nullptr) return false;
  const bool is_pod = key.starts_with(pod_store_key(""));
  const bool is_nominee = wanted && is_pod && node_in(*wanted).empty();
  // A pod never changes its node.
  const bool stays =
      wanted && present != nullptr && !is_nominee &&
      (!is_pod || (present->header->uid == wanted->header->uid && node_in(*present) == node_in(*wanted)));
  if (stays && present->object->stored()->json == wanted->object->stored()->json) return false;
  auto done = stays ? Result<void>() : server_->erase(key);
  // kube-scheduler notes the nomination of a gated pod only when that pod changes.
  if (done && is_nominee) done = server_->put(*wanted);
  if (done && wanted) done = server_->put(*wanted);
  return done ? Result<bool>(true) : failure(done.error());
}

Result<void> SchedulerProgram::show_stale_objects(bool with_nodes_and_pods) {
  for (const auto& change : server_->take_foreign_changes()) {
    if (change.header->resource == "pods") mirror_.mark_stale(change.key);
  }
  bool must_wait = false;
  int writes = 0;
  for (const auto& key : mirror_.take_stale_keys()) {
    if (!with_nodes_and_pods && mirror_.is_node_or_pod(key)) {
      mirror_.mark_stale(key);
      continue;
    }
    const auto has_written = show(key);
    if (!has_written) return failure(has_written.error());
    must_wait = must_wait || *has_written;
    if (process_ && ++writes % kWritesBetweenPauses == 0) wait_until_calm();
  }
  if (process_ && must_wait) wait_until_calm();
  return {};
}

Result<void> SchedulerProgram::react(Offer& offer) {
  for (const auto& written : server_->take_foreign_changes()) {
    const std::string& resource = written.header->resource;
    // What else it writes, such as the status of its own kinds, is its own business.
    if (resource != "pods" && !resource.starts_with("persistentvolume") && !resource.starts_with("resourceclaims."))
      continue;
    mirror_.mark_stale(written.key);
    for (const auto& change : offer.react_to(written)) {
      mirror_.mark_stale(change.key);
      if (auto done = server_->put(change); !done) return done;
    }
  }
  return {};
}

Result<void> SchedulerProgram::end_victims(Offer& offer) {
  const auto next = offer.end_victims();
  for (const auto& key : next.taken_away) {
    if (auto done = server_->erase(key); !done) return done;
  }
  wait_until_calm();
  for (const auto& pod : next.put_back) {
    if (auto done = server_->put(pod); !done) return done;
  }
  return {};
}

Result<void> SchedulerProgram::wait_for_answers(Offer& offer, const scheduler::PodInfo& pod) {
  const auto is_answered = [&]() -> Result<bool> {
    auto done = react(offer);
    if (done && (offer.has_leaving_victims() || offer.may_still_evict())) {
      wait_until_calm();
      done = react(offer);
    }
    if (done && offer.has_leaving_victims()) done = end_victims(offer);
    return done ? Result<bool>(offer.is_answered()) : failure(done.error());
  };
  const bool is_gang = holds_pods_ || mirror_.is_in_gang(pod_store_key(pod.key));
  const Duration longest = is_gang ? std::min(kGangSilence, launch_.command.patience) : launch_.command.patience;
  const auto has_answered = wait_until(is_answered, longest);
  if (!has_answered) return failure(has_answered.error());
  if (*has_answered) return {};
  if (!is_gang) holds_pods_ = simulator::tells_scores(process_->take_log());
  if ((is_gang || holds_pods_) && wait_until_calm()) return react(offer);
  return failed(fmt::format("has neither bound nor rejected the pod {} (schedulerName {}) within {}", pod.key,
                            pod.pod->spec.schedulerName, format_go_duration(longest)));
}

}  // namespace kubeloop::simulator
