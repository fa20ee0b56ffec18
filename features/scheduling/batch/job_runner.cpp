// Creates, starts and removes the pods of jobs, and writes the status of their Jobs.
#include "features/scheduling/batch/job_runner.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <ranges>
#include <vector>

#include "apiserver/storage/object_header.hpp"
#include "features/scheduling/batch/built_in_placer.hpp"
#include "features/scheduling/schedulers/mirror.hpp"
#include "libs/api/codec/json_member.hpp"

namespace kubeloop::simulator {
namespace {

using apiserver::Change;
using nlohmann::json;

std::string job_store_key(const std::string& name) {
  return fmt::format("/registry/jobs/{}/{}", kJobsNamespace, name);
}

json true_condition(const char* type, const std::string& time) {
  return {{"type", type}, {"status", "True"}, {"lastTransitionTime", time}};
}

}  // namespace

double JobRunner::second() const {
  return std::chrono::duration<double>(cluster_.now()).count();
}

Result<void> JobRunner::submit(const BatchJob& job) {
  log_.submit({job.name, job.queue, job.priority, job.size, job.gpus, second()});
  jobs_[job.name] = {.spec = &job, .is_suspended = objects_.is_for_kueue};
  if (!objects_.is_for_kueue) changed_.insert(job.name);
  return cluster_.apply(objects_.job(job));
}

std::optional<Duration> JobRunner::next_end() const {
  return ends_.empty() ? std::nullopt : std::optional(ends_.begin()->first);
}

Result<void> JobRunner::finish_next() {
  const std::string name = ends_.extract(ends_.begin()).value().second;
  OpenJob job = std::move(jobs_.extract(name).mapped());
  changed_.erase(name);
  log_.finish(name, second());
  const auto removed = remove_all_pods(job);
  return removed ? write_status(job, true) : removed;
}

bool JobRunner::is_waiting() const {
  // Beside the built-in scheduler, a queueing controller has nothing to decide about the jobs that it has admitted.
  if (objects_.is_for_kueue && placer_ != nullptr)
    return std::ranges::any_of(jobs_ | std::views::values, &OpenJob::is_suspended);
  return !changed_.empty() || jobs_.size() > ends_.size();
}

Result<void> JobRunner::take(const Change& written) {
  const apiserver::Header& header = *written.header;
  const bool is_gone = written.kind == Change::Kind::kDelete;
  const json object = written.object->copy_document();
  const json& metadata = api::member_of(object, "metadata");
  if (header.resource == "pods") {
    note_pod(written.key, apiserver::header_field(header, "spec.nodeName"),
             is_gone || metadata.contains("deletionTimestamp"));
  } else if (written.key == job_store_key(header.name) && jobs_.contains(header.name)) {
    // A deleted Job never runs again.
    const bool is_suspended = is_gone || api::member_of(api::member_of(object, "spec"), "suspend") == true;
    if (std::exchange(jobs_.at(header.name).is_suspended, is_suspended) != is_suspended) {
      changed_.insert(header.name);
      has_freed_room_ = has_freed_room_ || is_suspended;
      was_noticed_ = true;
    }
  } else {
    for (const json& owner : api::member_of(metadata, "ownerReferences"))
      was_noticed_ = was_noticed_ || jobs_.contains(api::text_at(owner, "name"));
  }
  return cluster_.note(written);
}

void JobRunner::note_pod(const std::string& key, const std::string& node, bool is_evicted) {
  const auto owner = job_of_pod_.find(key);
  if (owner == job_of_pod_.end()) {
    if (is_evicted) other_victims_.insert(key);
    return;
  }
  JobPod& pod = jobs_.at(owner->second).pods.at(key);
  if ((node.empty() || pod.node == node) && !is_evicted) return;
  if (!node.empty()) pod.node = node;
  pod.is_evicted = pod.is_evicted || is_evicted;
  changed_.insert(owner->second);
}

Result<bool> JobRunner::act() {
  // Suspended Jobs stop one at a time, and before others start: a queueing controller reacts to each at once.
  const auto stopping = std::ranges::find_if(changed_, [this](const std::string& name) {
    return jobs_.at(name).is_suspended && !jobs_.at(name).pods.empty();
  });
  if (stopping != changed_.end()) {
    const auto stopped = update(jobs_.at(changed_.extract(stopping).value()));
    return stopped ? Result<bool>(true) : failure(stopped.error());
  }
  bool has_acted = false;
  for (place_pods(); !changed_.empty() || !other_victims_.empty(); place_pods()) {
    has_acted = true;
    Result<void> done;
    for (const auto& key : std::exchange(other_victims_, {})) {
      if (done) done = cluster_.erase(key);
    }
    for (const auto& name : std::exchange(changed_, {})) {
      if (done) done = update(jobs_.at(name));
    }
    if (done) done = take_writes();
    if (!done) return failure(done.error());
    // A program may have suspended a Job meanwhile, so the next round must begin with that check.
    if (!changed_.empty()) break;
  }
  return has_acted;
}

Result<void> JobRunner::take_writes() {
  for (const Change& written : cluster_.take_writes()) {
    if (auto taken = written.header ? take(written) : Result<void>(); !taken) return taken;
  }
  return {};
}

void JobRunner::place_pods() {
  if (placer_ == nullptr) return;
  const auto decisions = placer_->decide();
  for (const auto& [pod, node] : decisions.bindings) note_pod(pod_store_key(pod), node, false);
  for (const auto& pod : decisions.victims) note_pod(pod_store_key(pod), "", true);
}

Result<void> JobRunner::update(OpenJob& job) {
  Result<void> done = job.is_suspended ? remove_all_pods(job) : Result<void>();
  bool has_lost_pod = job.is_suspended;
  for (const auto& [key, pod] : std::map(job.pods)) {
    has_lost_pod = has_lost_pod || pod.is_evicted;
    if (done && pod.is_evicted) {
      done = remove_pod(job, key);
    } else if (done && !pod.node.empty() && !pod.is_started) {
      done = start_pod(job, key, job.pods.at(key));
    }
  }
  if (has_lost_pod && job.end) ends_.erase({*std::exchange(job.end, std::nullopt), job.spec->name});
  if (done && !job.is_suspended) done = create_pods(job);
  if (!job.end && std::ranges::count(job.pods | std::views::values, true, &JobPod::is_started) == job.spec->size) {
    job.end = cluster_.now() + job.spec->duration;
    ends_.emplace(*job.end, job.spec->name);
  }
  return done ? write_status(job, false) : done;
}

Result<void> JobRunner::create_pods(OpenJob& job) {
  const BatchJob& spec = *job.spec;
  if (std::ssize(job.pods) == spec.size) return {};
  const bool needs_group = job.pods.empty() && objects_.groups != GroupKind::kNone;
  Result<void> done = needs_group ? cluster_.apply(objects_.group(spec)) : Result<void>();
  const json stored = cluster_.read(job_store_key(spec.name));
  while (done && !stored.is_null() && std::ssize(job.pods) < spec.size) {
    const std::string name = fmt::format("{}-pod-{}", spec.name, job.created_pods++);
    const std::string key = pod_store_key(fmt::format("{}/{}", kJobsNamespace, name));
    job.pods[key] = {};
    job_of_pod_[key] = spec.name;
    done = cluster_.apply(pod_of_job(stored, name));
  }
  return done;
}

Result<void> JobRunner::start_pod(const OpenJob& job, const std::string& key, JobPod& pod) {
  pod.is_started = true;
  log_.place(job.spec->name, pod.node, second());
  const std::string now = cluster_.timestamp();
  return cluster_.edit(key, [&](json& object) {
    object["spec"]["nodeName"] = pod.node;
    object["status"] = {{"phase", "Running"}, {"startTime", now}};
    object["status"]["conditions"] = json::array({true_condition("PodScheduled", now), true_condition("Ready", now)});
  });
}

Result<void> JobRunner::remove_pod(OpenJob& job, const std::string& key) {
  const JobPod pod = job.pods.extract(key).mapped();
  job_of_pod_.erase(key);
  if (pod.is_started) log_.remove(job.spec->name, pod.node, second());
  has_freed_room_ = true;
  return cluster_.erase(key);
}

Result<void> JobRunner::remove_all_pods(OpenJob& job) {
  Result<void> done;
  while (done && !job.pods.empty()) done = remove_pod(job, std::string(job.pods.begin()->first));
  if (!done || objects_.groups == GroupKind::kNone) return done;
  return cluster_.erase(cluster_.custom_change(objects_.group(*job.spec)).key);
}

Result<void> JobRunner::write_status(const OpenJob& job, bool is_complete) {
  const std::string now = cluster_.timestamp();
  return cluster_.edit(job_store_key(job.spec->name), [&](json& object) {
    const std::string started = api::text_at(api::member_of(object, "status"), "startTime");
    json status = {{"ready", std::ranges::count(job.pods | std::views::values, true, &JobPod::is_started)}};
    if (!job.pods.empty()) status["active"] = job.pods.size();
    if (job.is_suspended) {
      status["conditions"] = json::array({true_condition("Suspended", now)});
    } else {
      status["startTime"] = started.empty() ? now : started;
    }
    if (is_complete) {
      status.update({{"succeeded", job.spec->size}, {"completionTime", now}});
      status["conditions"] = json::array({true_condition("SuccessCriteriaMet", now), true_condition("Complete", now)});
    }
    object["status"] = std::move(status);
  });
}

}  // namespace kubeloop::simulator
