// Makes the template of a new node from an existing one, for the autoscaler, for repairs and for upgrades. It copies as
// --add-nodes does (copy_node), and then removes what a new machine of a pool would lack. Pure.
#pragma once
#include <nlohmann/json.hpp>

#include <map>
#include <span>
#include <string>

#include "features/scheduling/whatif/whatif.hpp"
#include "libs/api/quota/amounts.hpp"

namespace kubeloop::simulator {

// The instance type and the CPUs.
nlohmann::json machine_type_of(const nlohmann::json& node);

class NodeTemplates {
 public:
  using Objects = std::span<const nlohmann::json* const>;

  NodeTemplates() = default;
  // `dump` must be settled.
  explicit NodeTemplates(const Dump& dump);

  // See scheduler/autoscaling/node_registration.hpp. `pool` has the other nodes of the model's pool. Of `registered`,
  // which may be any objects, the CSINode and the ResourceSlices of the model become the companions.
  [[nodiscard]] nlohmann::json like(const nlohmann::json& model, Objects pool, Objects registered,
                                    const NodeAddition& changes) const;

 private:
  OwnLabels own_labels_;
  // By node: the requests of its pods that no controller would start on a new node, although they would be there.
  // These are static pods, and those of DaemonSets that the dump lacks.
  std::map<std::string, api::Amounts> reserved_;
};

}  // namespace kubeloop::simulator
