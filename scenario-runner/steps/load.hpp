// Runs the step `load`: creates objects at random or regular intervals and deletes each after its lifetime. Owned by
// BackgroundTasks, since a load may continue while later steps run.
#pragma once
#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "libs/base/env.hpp"
#include "libs/base/rng.hpp"
#include "libs/base/task_group.hpp"
#include "libs/base/time.hpp"
#include "libs/client/api_client.hpp"
#include "scenario-runner/language/scenario.hpp"

namespace kubeloop::simulator {

inline constexpr std::int64_t kMaxArrivals = 1'000'000;  // of one load

// -ln(u / 2^64) in units of 2^-32, for u > 0; the error is less than 2^-26.
std::uint64_t minus_log(std::uint64_t u);

// Draws when objects arrive and how long they live. Uses integers only, so that a seed gives the same times with every
// compiler and C library.
class Arrivals {
 public:
  Arrivals(const LoadStep& load, Rng rng);

  // When the next object arrives, counted from the start of the load; nullopt when the load is over.
  std::optional<Duration> next();
  // The lifetime of the object that has just arrived.
  Duration draw_lifetime();

 private:
  Duration draw_gap();

  LoadStep::Distribution distribution_;
  std::int64_t arrivals_;
  Duration per_, length_, lifetime_, spread_;
  Rng gaps_, lifetimes_;
  Duration at_{};
  std::int64_t count_ = 0;
};

inline constexpr std::size_t kMaxLoadWrites = 64;  // concurrent requests; further arrivals wait

// A running load. A request that fails temporarily (hub down or busy, answer lost) is not repeated; one that the
// hub rejects as invalid ends the load.
class Load {
 public:
  // `env`, `tasks` and `client` must outlive the tasks.
  Load(const Env& env, TaskGroup& tasks, client::ApiClient& client, LoadStep step, Rng random);

  // Starts the load. It runs until the last object has been deleted, or until `tasks` is stopped.
  void start();
  // Waits until no more objects arrive and all create requests are answered. The error is that of error().
  awaitable<Result<void>> wait_for_end();
  // Why the load ended early; nullopt = it did not.
  std::optional<Status> error() const;

 private:
  struct State;
  static awaitable<void> create_arrivals(std::shared_ptr<State> state);
  static awaitable<void> create(std::shared_ptr<State> state, std::int64_t number, Duration lifetime);
  static awaitable<void> remove_expired(std::shared_ptr<State> state);
  static awaitable<void> remove(std::shared_ptr<State> state, std::string namespace_, std::string name);

  std::shared_ptr<State> state_;
};

}  // namespace kubeloop::simulator
