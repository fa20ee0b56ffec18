// The rule on legal bindings: what speaks against a pod on a node, by the meaning of the API's fields alone. Where that
// meaning leaves room, or the answer needs what is not modelled here, the objection is only a doubt. A binding is
// illegal if an objection is certain, and a pod surely fits if there is none at all. Pure.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "features/scheduling/rules/held_objects.hpp"

namespace kubeloop::simulator {

inline constexpr std::string_view kOwnAffinity = "affinity", kOwnAntiAffinity = "anti-affinity";
inline constexpr std::string_view kOthersAntiAffinity = "anti-affinity of another pod";

struct Objection {
  std::string plugin;  // the one of kube-scheduler that guards this: "TaintToleration"
  std::string text;    // "node-1 has the taint dedicated=db:NoSchedule, which web does not tolerate"
  bool is_certain = true;
  std::string_view detail{};  // for InterPodAffinity, one of the three above
};

// A pod counts for such a rule from the moment of its decision, and bindings need not arrive in that order.
inline bool depends_on_order(const Objection& objection) {
  return objection.plugin == "PodTopologySpread" || objection.detail == kOwnAffinity;
}

enum class BindingStage : std::uint8_t {
  kDecided,  // the scheduler has chosen the node; claims may still get their volumes and devices
  kWritten,  // the binding has reached the API server
};

// `held` may have the pod, but not on a node. Nominated pods hold no room.
std::vector<Objection> objections_to(const HeldObjects& held, const HeldPod& pod, const std::string& node,
                                     BindingStage stage);
// Only the certain ones: empty if the binding is legal.
std::vector<Objection> breaches_of(const HeldObjects& held, const HeldPod& pod, const std::string& node,
                                   BindingStage stage);

// The parts of objections_to().
struct Placement {
  const HeldObjects& held;
  const HeldPod& pod;
  const api::Node& node;
  BindingStage stage;
  std::vector<Objection> objections;

  const std::string& node_name() const { return node.metadata.name; }
  void object(const char* plugin, std::string text) { objections.push_back({plugin, std::move(text), true}); }
  void doubt(const char* plugin, std::string text) { objections.push_back({plugin, std::move(text), false}); }
};
void check_neighbours(Placement& placement);  // affinity, anti-affinity and spread
void check_claims(Placement& placement);      // volumes and devices

}  // namespace kubeloop::simulator
