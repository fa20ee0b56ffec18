// Makes the objects that take the place of what the real cluster provides (libs/api/stand_ins.hpp). Pure.
#pragma once
#include <nlohmann/json.hpp>

#include <string>
#include <vector>

#include "features/manifests/provided/declarations.hpp"

namespace kubeloop::simulator {

// Further values of the annotation api::kAssumed.
inline constexpr const char* kAssumedPorts = "ports";  // a Service that is declared with its ports
inline constexpr const char* kAssumedToWork = "to work";

bool is_stand_in(const nlohmann::json& object);

// The stand-ins for `declared`, and `objects` marked as stand-ins, each after its namespace. Every namespaced one must
// have a namespace. What the manifests that are `checked` define themselves gets no stand-in.
std::vector<nlohmann::json> stand_ins_for(const std::vector<Declaration>& declared, std::vector<nlohmann::json> objects,
                                          const std::vector<nlohmann::json>& checked, const ClusterSpec& cluster);

// The value of api::kAssumed with which kubeloop's storage driver serves this StorageClass; "" if its provisioner is
// simulated, looks like a misspelling of one that is, or provisions nothing.
std::string assumption_for_class(const nlohmann::json& storage_class);

}  // namespace kubeloop::simulator
