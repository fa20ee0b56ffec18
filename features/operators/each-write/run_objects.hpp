// The objects that have existed during a run, each in its last state, and who has written them. Pure.
#pragma once
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "clusters/flow/flow_record.hpp"
#include "clusters/flow/object_record.hpp"

namespace kubeloop::simulator {

// An object that is deleted and created again under the same name is two of these.
struct RunObject {
  enum class Creator { kControlPlane, kStep, kProgram };

  std::string key;  // "pods/default/web"
  nlohmann::json object;
  Creator creator = Creator::kControlPlane;
  bool is_written = false;  // a step or a program has written an object with this key
  bool is_deleted = false;
};
using RunObjects = std::vector<RunObject>;

// Without Leases and Events. `secrets` is the list of all Secrets, because the record lacks their values.
RunObjects run_objects(const std::vector<FlowEvent>& events, const ObjectRecord& record, std::string_view secrets);

}  // namespace kubeloop::simulator
