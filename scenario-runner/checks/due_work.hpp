// What the cluster itself is still going to do about the objects of some clients: finish a rollout, take an
// autoscaler's turn, end a time to live. Any of that may wake a client, so `controlLoops` waits for it. It also counts
// how often a client answers the end of such work by beginning it again. It reads the flow log in order. Pure.
#pragma once
#include <nlohmann/json.hpp>

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "clusters/flow/flow_text.hpp"
#include "clusters/flow/object_record.hpp"
#include "scenario-runner/checks/write_series.hpp"

namespace kubeloop::simulator {

class DueWork {
 public:
  struct Item {
    std::string what;  // "the rollout of statefulsets/default/books"
    WallTime since{};
    std::optional<WallTime> until{};
  };
  // A loop whose turns are too long for a trial. `key.target` is an object, or the beginning of generated names.
  struct SlowLoop {
    SeriesKey key;
    std::int64_t turns = 0;
  };

  // Only turns after `asked` count: before, the steps of a scenario may have caused them.
  explicit DueWork(WallTime asked) : asked_(asked) {}

  // `is_checked`: the event is of one of the clients. `objects` should have the state that a commit has written.
  void take(const FlowEvent& event, bool is_checked, const ObjectRecord& objects);
  [[nodiscard]] std::vector<Item> due(WallTime now) const;
  [[nodiscard]] std::vector<SlowLoop> slow_loops() const;

 private:
  struct Workload {
    nlohmann::json replicas, pod_template;
    WallTime scaled_at{};  // by a client
  };
  struct Turns {
    WallTime last{};
    std::int64_t count = 0;
  };

  void take_decision(const FlowEvent& note, const nlohmann::json& decision);
  void take_commit(const FlowEvent& commit, bool is_checked, const RecordedChange& change);
  void count_turn(const FlowEvent& commit, const std::string& verb, const std::string& target);
  [[nodiscard]] bool is_of_clients(const std::string& object) const;

  WallTime asked_;
  WallTime last_end_{};  // of a wait
  std::set<std::string> written_;                                            // by a client, beyond their status
  std::map<std::tuple<std::string, std::string, std::string>, Item> waits_;  // by object, rule and part
  std::map<std::string, Workload> workloads_;
  std::map<std::string, std::pair<std::string, WallTime>> autoscalers_;  // the target, and when it was first seen
  std::map<SeriesKey, Turns> turns_;
};

}  // namespace kubeloop::simulator
