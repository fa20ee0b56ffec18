// What a play needs to know of a cluster beyond its objects: its admission, its machines, and what scales them.
#pragma once
#include <span>
#include <string>
#include <vector>

#include "features/scheduling/whatif/census.hpp"
#include "features/scheduling/whatif/node_templates.hpp"
#include "features/scheduling/whatif/pod_admission.hpp"
#include "features/scheduling/whatif/upgrade_rules.hpp"

namespace kubeloop::simulator {

struct ManagedCluster {
  PodAdmission admission;
  NodeTemplates templates;
  std::vector<std::string> upgraded;  // the nodes of --upgrade-nodes, in order
  GracePeriods grace_periods;
};

// `dump` must be settled, and its webhooks prepared. Adds its notes to `answer`, which has the added and the removed
// nodes. 400 if --upgrade-nodes selects no node.
Result<ManagedCluster> prepare_managed_cluster(Dump& dump, std::vector<Release>& releases,
                                               const WhatIfQuestion& question, WhatIfAnswer& answer);

// Whether a pod that has been given a node is still within the time that it takes to become Ready.
bool has_starting_pods(const Census& census);

// A play assumes the best case of what is not simulated. This adds to `answer`, which the census has described, what
// its outcome therefore rests on. `guesses` are those of the autoscaler, by the uid of a pod or the name of an errand.
void add_doubts_of_play(const Census& census, const ManagedCluster& cluster, const api::StringMap& guesses,
                        std::span<const WhatIfLimit> limits, WhatIfAnswer& answer);

}  // namespace kubeloop::simulator
