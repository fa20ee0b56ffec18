// `sched check`: plays generated histories until one breaks a rule or the budget is spent, and shrinks that one.
#pragma once
#include <map>

#include "features/scheduling/check/histories.hpp"
#include "features/scheduling/check/history_player.hpp"

namespace kubeloop::simulator {

struct RuleSearch {
  BareSetup setup;
  std::vector<Step> preparation;
  nlohmann::json rest;            // the step that judges
  std::set<std::string> without;  // fields
  std::int64_t first_case = 1;
  std::int64_t cases = 0;
  int workers = 0;  // for the built-in scheduler; 0: one for each core
  std::optional<Duration> time;                            // real; a history that has begun is finished
  std::function<void(const std::string&)> show_progress;  // may be null
};

struct Counterexample {
  std::int64_t number = 0;  // of the case
  RuleViolation violation;
  nlohmann::json steps;
  HistorySize size, first_size;
  // With a new scheduler each time. A program may break ties at random, or depend on timing.
  int replays = 0, failed_replays = 0;
};

struct SearchResult {
  std::int64_t cases = 0;
  std::optional<Counterexample> failure;
  std::vector<Counterexample> unrepeated;  // they broke a rule once, and never again
  RuleReach totals;                        // only its numbers and its account
  std::map<std::string, std::int64_t> plugins, fields, known_bugs;  // in how many cases
  std::map<std::string, std::string> unused_fields;                 // and why
  bool is_interrupted = false;
};

// The result does not depend on the number of workers; of several failures, it has that of the first case.
// Fails if the scheduler does not start, or the API server refuses a generated step.
Result<SearchResult> search_rules(const RuleSearch& search);

}  // namespace kubeloop::simulator
