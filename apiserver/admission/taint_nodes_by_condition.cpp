// TaintNodesByCondition: taints a new node as not ready, so that no pod is scheduled there before the node controller
// removes the taint.
#include "apiserver/admission/plugins.hpp"
#include "apiserver/kinds/strategies/strategy.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr const char* kNotReadyTaint = "node.kubernetes.io/not-ready";

class TaintNodesByCondition final : public AdmissionPlugin {
 public:
  std::string_view name() const override { return "TaintNodesByCondition"; }

  Result<void> mutate(AdmissionAttributes& a, AdmissionContext&) const override {
    if (a.operation != Operation::kCreate || !a.is_for("nodes")) return {};
    auto& spec = (*a.object)["spec"];
    if (!spec.is_object()) spec = Json::object();
    auto& taints = spec["taints"];
    if (!taints.is_array()) taints = Json::array();
    for (const auto& taint : taints) {
      if (text_at(taint, "key") == kNotReadyTaint && text_at(taint, "effect") == "NoSchedule") return {};
    }
    Json taint = Json::object();
    taint["key"] = kNotReadyTaint;
    taint["effect"] = "NoSchedule";
    taints.push_back(std::move(taint));
    return {};
  }
};

}  // namespace

std::unique_ptr<AdmissionPlugin> make_taint_nodes_by_condition() {
  return std::make_unique<TaintNodesByCondition>();
}

}  // namespace kubeloop::apiserver
