// Steps that write many objects: create, and delete by selector. They send a limited number of requests at a time, and
// the first request that the hub refuses ends the step. Called by BackgroundTasks.
#pragma once
#include <cstddef>
#include <functional>
#include <memory>
#include <string>

#include "libs/base/signal.hpp"
#include "libs/base/task_group.hpp"
#include "libs/client/api_client.hpp"
#include "scenario-runner/language/scenario.hpp"

namespace kubeloop::simulator {

// Runs at most `max` writes at the same time, as tasks of a TaskGroup that the caller owns. Single-threaded.
class BoundedWrites {
 public:
  // `tasks` must outlive the writes.
  BoundedWrites(TaskGroup& tasks, std::size_t max);

  // Waits until fewer than `max` writes are running, then starts this one.
  awaitable<void> start(awaitable<void> write);
  awaitable<void> wait_for_all();

 private:
  struct State {
    std::size_t running = 0;
    Signal ended;
  };
  static awaitable<void> run(std::shared_ptr<State> state, awaitable<void> write);

  TaskGroup& tasks_;
  std::size_t max_;
  std::shared_ptr<State> state_;
};

inline constexpr std::size_t kMaxBulkWrites = 16;  // concurrent requests

// Called after every thousand objects: "3000 of 10000".
using BulkProgress = std::function<void(std::int64_t done, std::int64_t all)>;

// Creates the objects of the step. Returns the hub's error for the first object that it refused. `is_repeat`: the step
// may have been tried before, so objects that already exist are not an error. `tasks` and `client` must outlive the
// requests.
awaitable<Result<void>> create_many(const Env& env, TaskGroup& tasks, client::ApiClient& client, const CreateStep& step,
                                    bool is_repeat, BulkProgress progress);

// Deletes all objects that the step selects. Objects that no longer exist are not an error.
awaitable<Result<void>> delete_many(const Env& env, TaskGroup& tasks, client::ApiClient& client, const DeleteStep& step,
                                    BulkProgress progress);

}  // namespace kubeloop::simulator
