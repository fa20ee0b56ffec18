// Decides the next step of a DaemonSet. First every node gets the one pod that it should have, or loses the pods that
// it must not have. When that is settled, a rolling update replaces outdated pods within maxUnavailable or maxSurge.
// Pure. Source: Kubernetes' daemon_controller and its update.go.
#pragma once
#include "controller-manager/controllers/daemonset/tally.hpp"
#include "controller-manager/framework/revisions.hpp"

namespace kubeloop::controller_manager {

inline constexpr const char* kTemplateGenerationAnnotation = "deprecated.daemonset.template.generation";

// Updates `tally`. The caller keeps it for the next plan of this generation of the set, and opens in it each node that
// changes.
Effects plan_daemon_set(const api::DaemonSet& set, const PodsAndRevisions& cluster, const NodesByName& nodes,
                        DaemonTally& tally, WallTime now);

// The pod that a DaemonSet wants on its nodes (daemon_pod.cpp).
class DaemonPod {
 public:
  DaemonPod(const api::DaemonSet& set, std::string_view hash);

  // A NoSchedule taint keeps new pods away, but does not remove the one that is there.
  bool should_start_on(const api::Node& node) const;
  bool may_stay_on(const api::Node& node) const;
  // The pod names its node by affinity, and the scheduler binds it.
  Write create_on(const std::string& node) const;
  bool is_same_version(const api::Pod& pod) const;
  // The node to which the pod is bound or will be; "" if it names none.
  static std::string node_of(const api::Pod& pod);

 private:
  std::string namespace_;
  nlohmann::json document_;
  api::Pod view_;
};

}  // namespace kubeloop::controller_manager
