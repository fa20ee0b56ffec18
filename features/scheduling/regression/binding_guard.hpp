// Applies the rule on legal bindings to the decisions of a recorded run. A decision is judged on the objects that it
// was made from, so a change that its scheduler could not know yet never makes it illegal. Pure.
#pragma once
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "features/scheduling/rules/held_objects.hpp"
#include "scheduler/review.hpp"

namespace kubeloop::simulator {

class BindingGuard {
 public:
  // Takes from a KubeSchedulerConfiguration the extended resources that it leaves to somebody else.
  void note_configuration(const nlohmann::json& configuration);
  // What certainly forbids the attempt's pod on that node; "" if nothing does. Call it for every binding.
  std::string breach_of(const scheduler::Attempt& attempt, const std::string& node);

 private:
  struct CopiedNode {
    std::shared_ptr<const api::Node> node;
    std::vector<scheduler::PodInfoPtr> pods;
  };

  void copy_node(const std::string& name, const scheduler::NodeInfo* node);
  void copy_all(const scheduler::Attempt& attempt);

  HeldObjects held_;
  std::map<std::string, CopiedNode> copied_;
  std::size_t copied_pods_ = 0;
  std::optional<Instant> copied_at_;
  std::set<std::string> chosen_;  // the nodes that may have got a pod since they were copied
  std::string chosen_for_;        // the uid of that pod
  std::shared_ptr<HeldPod> checked_;
};

}  // namespace kubeloop::simulator
