// The limits on the size of a run. A run holds all objects in memory, so a mistyped number must be refused before it
// takes the machine down.
#pragma once
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "scenario-runner/language/scenario.hpp"

namespace kubeloop::simulator {

// At one time. Kubernetes supports 150,000 pods, and a rollout of all of them adds a quarter.
inline constexpr std::int64_t kMaxRunPods = 200'000;
inline constexpr Duration kDefaultHorizon = std::chrono::hours(24);
inline constexpr std::int64_t kMaxRunObjects = 2'000'000;  // of all kinds, events too

struct Oversize {
  std::size_t step = 0;  // index in Scenario::steps
  std::string message;
  std::int64_t pods = 0;
};

// The first step after which the scenario asks for more than kMaxRunPods. Counts only pods that will certainly be
// created: none of workloads without a controller manager, and none once there is a quota. Pure.
std::optional<Oversize> find_oversize(const Scenario& scenario);

// The least virtual time that the steps take, by their sleeps and start times.
Duration least_duration(const Scenario& scenario);

}  // namespace kubeloop::simulator
