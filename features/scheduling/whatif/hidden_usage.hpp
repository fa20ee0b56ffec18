// A ResourceQuota also counts objects that an import lacks, such as old ReplicaSets and finished pods. A play lowers
// the quota's limits by that much. Pure.
#pragma once
#include <algorithm>
#include <nlohmann/json.hpp>

#include "libs/api/quota/amounts.hpp"
#include "scenario-runner/diagnosis/evidence.hpp"

namespace kubeloop::simulator {

inline api::Amounts amounts_in(const diagnosis::Part& list) {
  api::StringMap texts;
  for (const auto& amount : list.items()) texts[amount.key()] = amount.shown();
  return api::read_amounts(texts);
}

// What a quota has counted in the dump, beyond what it counts among the imported objects.
inline api::Amounts hidden_usage(const nlohmann::json& in_dump, const nlohmann::json& recounted) {
  api::Amounts hidden = amounts_in(diagnosis::Part(in_dump)["status"]["used"]);
  for (const auto& [name, used] : amounts_in(diagnosis::Part(recounted)["status"]["used"])) hidden[name] -= used;
  std::erase_if(hidden, [](const auto& one) { return one.second <= api::Quantity(); });
  return hidden;
}

inline api::StringMap lowered_limits(const nlohmann::json& quota, const api::Amounts& hidden) {
  api::Amounts limits = amounts_in(diagnosis::Part(quota)["spec"]["hard"]);
  for (auto& [name, limit] : limits) {
    if (hidden.contains(name)) limit = std::max(limit - hidden.at(name), api::Quantity());
  }
  return api::write_amounts(limits);
}

}  // namespace kubeloop::simulator
