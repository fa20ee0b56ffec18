// Creates or deletes many objects with a limited number of requests at a time.
#include "scenario-runner/steps/bulk.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "libs/client/api_client.hpp"
#include "scenario-runner/language/served_kinds.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

constexpr std::int64_t kProgressEvery = 1000;

// The first refused request, shared by all running requests of a step.
struct FirstRefusal {
  std::optional<Status> first;

  void note(const Status& status, const std::string& name) {
    if (!first) first = Status(status.code(), status.reason(), name + ": " + status.message());
  }
};

awaitable<void> create(client::ApiClient& client, ObjectTarget target, std::string name, std::string body,
                       bool is_repeat, std::shared_ptr<FirstRefusal> refusal) {
  client::Cause cause;
  auto created = co_await client.create(target.resource, target.namespace_, std::move(body), cause);
  bool is_there = is_repeat && !created && created.error().code() == 409;
  if (!created && !is_there) refusal->note(created.error(), name);
}

awaitable<void> remove(client::ApiClient& client, ObjectTarget target, std::string name, std::string options,
                       std::shared_ptr<FirstRefusal> refusal) {
  client::Cause cause;
  auto removed = co_await client.remove(target.resource, target.namespace_, name, std::move(options), cause);
  if (!removed && removed.error().code() != 404) refusal->note(removed.error(), name);
}

void report_progress(const BulkProgress& progress, std::int64_t done, std::int64_t all) {
  if (progress && done % kProgressEvery == 0) progress(done, all);
}

Result<void> failure_of(const FirstRefusal& refusal) {
  if (refusal.first) return failure(*refusal.first);
  return {};
}

}  // namespace

BoundedWrites::BoundedWrites(TaskGroup& tasks, std::size_t max)
    : tasks_(tasks), max_(max), state_(std::make_shared<State>()) {}

awaitable<void> BoundedWrites::run(std::shared_ptr<State> state, awaitable<void> write) {
  struct RunningWrite {
    explicit RunningWrite(std::shared_ptr<State> s) : state(std::move(s)) {}
    ~RunningWrite() {
      --state->running;
      state->ended.notify();
    }
    std::shared_ptr<State> state;
  };
  RunningWrite running(state);
  co_await std::move(write);
}

awaitable<void> BoundedWrites::start(awaitable<void> write) {
  while (state_->running >= max_) co_await state_->ended.wait();
  ++state_->running;
  tasks_.spawn("write", run(state_, std::move(write)));
}

awaitable<void> BoundedWrites::wait_for_all() {
  while (state_->running > 0) co_await state_->ended.wait();
}

awaitable<Result<void>> create_many(const Env& env, TaskGroup& tasks, client::ApiClient& client, const CreateStep& step,
                                    bool is_repeat, BulkProgress progress) {
  auto refusal = std::make_shared<FirstRefusal>();
  BoundedWrites writes(tasks, kMaxBulkWrites);
  CustomKindPtr custom;
  for (std::int64_t number = 1; number <= step.count && !refusal->first; ++number) {
    auto object = make_object(step.what, number);
    if (!object) co_return failure(object.error());
    if (!target_of(*object, custom)) {
      auto served = co_await await_kind_of(env, client, *object);
      if (!served) co_return failure(served.error());
      custom = std::move(*served);
    }
    auto target = target_of(*object, custom);
    if (!target) co_return failure(target.error());
    std::string name = (*object)["metadata"]["name"].get<std::string>();
    auto write = create(client, *target, name, object->dump(), is_repeat, refusal);
    co_await writes.start(std::move(write));
    report_progress(progress, number, step.count);
  }
  co_await writes.wait_for_all();
  co_return failure_of(*refusal);
}

awaitable<Result<void>> delete_many(const Env& env, TaskGroup& tasks, client::ApiClient& client, const DeleteStep& step,
                                    BulkProgress progress) {
  const auto objects = co_await await_served_kind(env, client, step.object);
  if (!objects) co_return failure(objects.error());
  const auto resource = find_resource(*objects);
  client::ListOptions options;
  options.namespace_ = resource->is_namespaced && step.object.namespace_ != "*" ? step.object.namespace_ : "";
  options.label_selector = step.selector;
  options.metadata_only = true;
  auto text = co_await client.list(*resource, options);
  if (!text) co_return failure(text.error());
  json list = json::parse(*text, nullptr, false);
  if (!list.is_object()) co_return failure(500, "InternalError", "the server's list cannot be read");
  client::DeleteOptions how;
  how.propagation_policy = step.propagation_policy;
  how.grace_seconds = step.grace_period_seconds;
  auto refusal = std::make_shared<FirstRefusal>();
  BoundedWrites writes(tasks, kMaxBulkWrites);
  const json items = list.value("items", json::array());
  std::int64_t done = 0;
  for (const auto& item : items) {
    if (refusal->first) break;
    const json& metadata = item["metadata"];
    ObjectTarget target{*resource, metadata.value("namespace", ""), objects->custom};
    auto write = remove(client, std::move(target), metadata.value("name", ""), how.json(), refusal);
    co_await writes.start(std::move(write));
    report_progress(progress, ++done, static_cast<std::int64_t>(items.size()));
  }
  co_await writes.wait_for_all();
  co_return failure_of(*refusal);
}

}  // namespace kubeloop::simulator
