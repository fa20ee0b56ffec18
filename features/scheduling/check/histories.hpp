// Makes histories for `sched check`: small clusters that are nearly full, whose nodes and pods come, change and go.
// A history is a list of steps, as in a scenario file. Pure.
#pragma once
#include <nlohmann/json.hpp>

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "libs/base/result.hpp"

namespace kubeloop::simulator {

// A group of fields and changes. Each history has a few.
struct HistoryField {
  const char* name;
  int since = 0;  // the first minor version of kube-scheduler that knows it by default
};
std::span<const HistoryField> history_fields();

struct HistoryOptions {
  std::uint64_t seed = 1;
  std::vector<std::string> fields;           // at least one
  std::vector<std::string> scheduler_names;  // at least one
  std::string gang_group;                    // the API group of the PodGroups; needed for the field "gangs"
  nlohmann::json rest;                       // the step that judges
  // For each profile that is limited to some nodes, the labels that such a node has.
  std::vector<std::map<std::string, std::string>> pools{};
};

struct GeneratedHistory {
  nlohmann::json steps;
  std::set<std::string> fields;  // that it really has
};
// generate_history.cpp. The same arguments give the same history.
GeneratedHistory generate_history(const HistoryOptions& options, std::int64_t number);

// shrink_history.cpp. Removes steps and fields for as long as `still_fails`. The last step stays.
Result<nlohmann::json> shrink_history(nlohmann::json steps,
                                      const std::function<Result<bool>(const nlohmann::json&)>& still_fails);

struct HistorySize {
  std::int64_t nodes = 0, pods = 0, changes = 0;
};
HistorySize size_of_history(const nlohmann::json& steps);

}  // namespace kubeloop::simulator
