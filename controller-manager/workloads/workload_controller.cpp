// Turns changes into keys of the work queue, sends the writes of a SyncPlan and records their events.
#include "controller-manager/workloads/workload_controller.hpp"

#include "controller-manager/object_writes.hpp"
#include "controller-manager/references.hpp"
#include "libs/api/codec/json_text.hpp"

namespace kubeloop::controller_manager {
namespace {

// A plan reads all pods of its workload. Larger workloads collect changes for longer, so that the cost of one change
// does not grow with their size.
constexpr Duration kBatchTimePerPod = 100us;
// The event of a write queues the workload again, but an informer that has to list anew may skip that event.
constexpr Duration kWaitForOwnWrites = 1s;

}  // namespace

void WorkloadController::enqueue(const std::string& key, client::Cause cause) {
  auto it = workloads_.find(key);
  if (it == workloads_.end()) return;
  queue_.add_after(key, informers_.owned_pods.counts(it->second->metadata.uid).all * kBatchTimePerPod, cause);
}

void WorkloadController::on_workload_change(const std::string& key, const api::ObjectMeta* workload,
                                            client::Cause cause) {
  if (!workload) {
    workloads_.erase(key);
    return;
  }
  auto& known = workloads_[key];
  if (!known) known = std::make_shared<Workload>();
  known->metadata = *workload;
  enqueue(key, cause);
}

void WorkloadController::on_object_change(const api::ObjectMeta* before, const api::ObjectMeta* after,
                                          client::Cause cause) {
  if (workloads_.empty()) return;
  for (const auto* object : {before, after}) {
    // By name and not by uid: a workload may wait for a name that an object of its predecessor still has.
    const auto* owner = object ? controller_of_kind(*object, kind_) : nullptr;
    if (owner) enqueue(object->namespace_ + "/" + owner->name, cause);
  }
  const auto& object = after ? *after : *before;
  bool was_the_same = before && after && !api::controller_of(*before) && before->labels == after->labels;
  if (api::controller_of(object) || was_the_same) return;
  for (const auto& [key, workload] : in_namespace(workloads_, object.namespace_)) enqueue(key, cause);
}

awaitable<Result<Effects>> WorkloadController::ask_and_plan(std::string key, client::Cause cause) {
  Effects result;
  if (!workloads_.contains(key)) co_return result;
  Sync sync{workloads_[key], cause, std::nullopt};
  for (const auto& [plural, revision] : sync.workload->written) {
    if (seen_revisions_.at(plural)() < revision) result.again_after = kWaitForOwnWrites;
  }
  if (result.again_after) co_return result;

  SyncPlan planned = plan_sync(key);
  if (!planned.writes.empty()) result.again_after = kWaitForOwnWrites;
  if (planned.requeue_after) queue_.add_after(key, *planned.requeue_after, client::Cause());
  if (planned.adopts) {
    auto allowed = co_await check_may_adopt(context_.client, kind_, sync.workload->metadata, cause);
    if (!allowed) co_return failure(std::move(allowed.error()));
  }
  for (const auto& event : planned.events) record(event, sync);
  auto next = planned.writes.begin();
  for (std::int64_t size : slow_start_batches(std::ssize(planned.writes))) {
    std::vector<awaitable<void>> batch;
    while (std::ssize(batch) < size) batch.push_back(send(std::move(*next++), &sync));
    co_await run_all(context_.env, "workload write", std::move(batch));
    if (sync.error) break;
  }
  if (!planned.status.is_null()) {
    WriteSequence status = {WorkloadWrite::patch_status(kind_, sync.workload->metadata, std::move(planned.status))};
    co_await send(std::move(status), &sync);
  }
  if (!sync.error) co_return result;
  // The workload is deleted together with its namespace.
  if (is_namespace_terminating(*sync.error)) co_return Effects();
  co_return failure(std::move(*sync.error));
}

awaitable<void> WorkloadController::send(WriteSequence sequence, Sync* sync) {
  for (auto& write : sequence) {
    auto answer = co_await request(write, *sync);
    if (answer) {
      note_success(write, *answer, *sync);
      continue;
    }
    const Status& error = answer.error();
    if (write.verb != WorkloadWrite::Verb::kCreate && error.code == 404) continue;
    // After a conflict the next sync knows better; that is not worth an event.
    if (error.code != 409 && !is_namespace_terminating(error)) {
      for (const auto& event : write.on_failure) record(event, *sync, error.message);
    }
    sync->error = error;
    break;
  }
}

awaitable<Result<std::string>> WorkloadController::request(WorkloadWrite& write, const Sync& sync) {
  using enum WorkloadWrite::Verb;
  auto& hub = context_.client;
  const std::string& namespace_ = sync.workload->metadata.namespace_;
  if (write.verb == kCreate) return hub.create(write.kind, namespace_, api::json_text(write.body), sync.cause);
  if (write.verb == kDelete) {
    client::DeleteOptions options(write.uid);
    options.propagation_policy = "Background";
    return hub.remove(write.kind, namespace_, write.name, options.json(), sync.cause);
  }
  write.body["metadata"]["uid"] = write.uid;
  return hub.patch(write.kind, namespace_, write.name, client::PatchType::kStrategicMerge, api::json_text(write.body),
                   sync.cause, write.verb == kPatchStatus ? "status" : "");
}

void WorkloadController::note_success(const WorkloadWrite& write, const std::string& answer, const Sync& sync) {
  auto object = api::decode_view<api::AnyObject>(answer).value_or(api::AnyObject()).metadata;
  auto& written = sync.workload->written[write.kind.plural];
  written = std::max(written, object.revision());
  if (!write.on_success) return;
  WorkloadEvent event = *write.on_success;
  if (auto at = event.message.find("{}"); at != std::string::npos) {
    event.message.replace(at, 2, write.name.empty() ? object.name : write.name);
  }
  record(event, sync);
}

void WorkloadController::record(const WorkloadEvent& event, const Sync& sync, const std::string& ending) {
  events_.event(reference_to(kind_, sync.workload->metadata), event.type, event.reason, event.message + ending,
                sync.cause);
}

}  // namespace kubeloop::controller_manager
