// NodeDeclaredFeatureValidator: refuses a change of a bound pod that needs a feature which its node does not list in
// status.declaredFeatures.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "apiserver/admission/plugins.hpp"
#include "apiserver/kinds/strategies/strategy.hpp"

namespace kubeloop::apiserver {
namespace {

// Sorted. The update is valid, so both specs have the same init containers.
std::vector<std::string> features_for_update(const Json& spec, const Json& before) {
  std::vector<std::string> features;
  if (member(spec, "resources") != member(before, "resources")) {
    features.emplace_back("InPlacePodLevelResourcesVerticalScaling");
  }
  const auto needs_nothing = [](const Json& now, const Json& earlier) {
    return text_at(earlier, "restartPolicy") == "Always" || member(now, "resources") == member(earlier, "resources");
  };
  if (!std::ranges::equal(member(spec, "initContainers"), member(before, "initContainers"), needs_nothing)) {
    features.emplace_back("InPlacePodVerticalScalingInitContainers");
  }
  return features;
}

class NodeDeclaredFeatureValidator final : public AdmissionPlugin {
 public:
  std::string_view name() const override { return "NodeDeclaredFeatureValidator"; }
  bool may_mutate() const override { return false; }

  // Validation lets only `resize` change resources.
  Result<void> validate(const AdmissionAttributes& a, const AdmissionContext& context) const override {
    if (a.operation != Operation::kUpdate || !a.is_for("pods", "resize")) return {};
    const Json& spec = member(*a.object, "spec");
    const auto& node_name = text_at(spec, "nodeName");
    if (node_name.empty() || !a.kind->gates.is_on("NodeDeclaredFeatures")) return {};
    auto missing = features_for_update(spec, member(*a.old_object, "spec"));
    if (missing.empty()) return {};
    const auto node = context.objects.get("/registry/minions/" + node_name);
    if (!node) return failure(a.forbidden(fmt::format("node {} not found", api::go_quoted(node_name))));
    for (const Json& declared : member(member(node->object->document(), "status"), "declaredFeatures")) {
      std::erase(missing, declared.get_ref<const std::string&>());
    }
    if (missing.empty()) return {};
    return failure(a.forbidden(fmt::format("pod update requires features {} which are not available on node {}",
                                           fmt::join(missing, ", "), api::go_quoted(node_name))));
  }
};

}  // namespace

std::unique_ptr<AdmissionPlugin> make_node_declared_feature_validator() {
  return std::make_unique<NodeDeclaredFeatureValidator>();
}

}  // namespace kubeloop::apiserver
