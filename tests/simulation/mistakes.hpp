// Mistakes that are planted in our own code (libs/base/planted.hpp) to test whether sweeps find them. Each one names
// the scenario, the options and the number of seeds that find it. planted_test.cpp tests all of them.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "scenario-runner/sweep/sweep.hpp"

namespace kubeloop::simulator {

struct Mistake {
  std::string_view name;
  std::string_view what;      // its effect, in one line
  std::string_view scenario;  // its file, from the root of the sources
  // The checker that reports it, or "step": a step fails; "rest": the cluster never comes to rest; "twice": the same
  // seed gives two different histories.
  std::string_view found_by;
  std::uint64_t seeds = 1;  // it is found within seeds 1 to `seeds`
  bool shuffles = false;    // the order of ready tasks is drawn from the seed too
};

// All mistakes, ordered by layer: storage, hub, clients, scheduler, controllers, kubelets.
const std::vector<Mistake>& mistakes();
// Returns null when there is none of that name.
const Mistake* find_mistake(std::string_view name);
// The command that makes the run which finds it, from the root of the sources.
std::string command_for(const Mistake& mistake, std::uint64_t seed);

// The options of the sweep that finds the mistake.
SweepOptions options_of(const Mistake& mistake);

}  // namespace kubeloop::simulator
