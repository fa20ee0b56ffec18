// Says what a write means, from the states of its object before and after it. Pure. classify.cpp has the writes of
// whole objects, classify_status.cpp those of a status.
#pragma once
#include <string>
#include <vector>

#include "libs/api/codec/nested_member.hpp"
#include "scenario-runner/views/moments/moment.hpp"

namespace kubeloop::simulator {

struct ObjectWrite {
  ObjectParts name;
  std::string actor;
  std::string verb;
  nlohmann::json before;  // null: it is new
  nlohmann::json after;   // null: it is gone
};

// The facts of its moments: at least one, unless the write only shortens a grace period. The last is the write itself.
std::vector<fact::Any> classify_write(const ObjectWrite& write);
std::vector<fact::Any> classify_status(const ObjectWrite& write);
// `ready` counts only this slice.
fact::Any classify_slice(const ObjectWrite& write);
std::int64_t ready_endpoints_of_slice(const nlohmann::json& slice);

fact::FieldChanges differing_fields(const nlohmann::json& before, const nlohmann::json& after, const std::string& path);

using api::nested;

// Whether it only shows a static pod in the API.
bool is_mirror_pod(const nlohmann::json& pod);

}  // namespace kubeloop::simulator
