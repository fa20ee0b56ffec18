// The precompiled header of everything that knows a whole cluster. No file may rely on it: each file includes what it
// uses.
#pragma once
#include "apiserver/hub/hub.hpp"
#include "clusters/cluster/cluster.hpp"
#include "clusters/cluster/fault_driver.hpp"
#include "clusters/cluster/virtual_options.hpp"
#include "clusters/flow/flow_record.hpp"
#include "clusters/flow/object_record.hpp"
#include "clusters/launcher/cluster_up.hpp"
#include "clusters/spec/cluster_spec.hpp"
#include "clusters/spec/cluster_view.hpp"
#include "kubelet-sim/precompiled.hpp"
#include "libs/cel/program.hpp"
#include "scheduler/review.hpp"
#include "scheduler/schedule_pod.hpp"

#ifdef __clang__  // g++ would instantiate these templates again in every unit
namespace kubeloop::precompiled {

// Never called. The templates that it uses are instantiated once, here, instead of in every unit.
inline void use_clusters() {
  use_copies<simulator::ClusterSpec, simulator::NodePool, apiserver::FlowEvent>();
}

}  // namespace kubeloop::precompiled
#endif
