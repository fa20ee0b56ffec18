// Counts the nodes and writes their annotation node.alpha.kubernetes.io/ttl.
#include "controller-manager/controllers/ttl/reconciler.hpp"

#include <limits>

#include "controller-manager/controllers/factories.hpp"
#include "controller-manager/framework/plan_controller.hpp"

namespace kubeloop::controller_manager {
namespace {

constexpr const char* kTtlAnnotation = "node.alpha.kubernetes.io/ttl";

struct TtlStep {
  int fewest_nodes, most_nodes;
  const char* seconds;
};
constexpr TtlStep kTtlSteps[] = {
    {0, 100, "0"},
    {90, 500, "15"},
    {450, 1000, "30"},
    {900, 2000, "60"},
    {1800, std::numeric_limits<int>::max(), "300"},
};

class NodeTtls final : public PlanController {
 public:
  explicit NodeTtls(const ControllerContext& context) : PlanController(context, {"ttlcontroller"}) {
    read(informers_.nodes).add_handler([this](const auto&, const auto& after, std::uint64_t revision) {
      step_ = next_ttl_step(step_, static_cast<int>(informers_.nodes.objects().size()));
      // When the TTL changes, the other nodes are updated at their next status update.
      if (after && !is_annotated(*after)) queue_.add(after->metadata.name, revision);
    });
  }

 private:
  bool is_annotated(const api::Node& node) const {
    return entry_of(node.metadata.annotations, kTtlAnnotation) == ttl_seconds(step_);
  }

  Effects plan(const std::string& name) override {
    const auto node = informers_.nodes.find(name);
    if (!node || is_annotated(*node)) return {};
    const api::StringMap annotations{{kTtlAnnotation, ttl_seconds(step_)}};
    return Effects().patch(api::kNodes, any_revision(node->metadata), {{"metadata.annotations", annotations}});
  }

  std::size_t step_ = 0;
};

}  // namespace

std::size_t next_ttl_step(std::size_t step, int nodes) {
  while (nodes > kTtlSteps[step].most_nodes) ++step;
  while (nodes < kTtlSteps[step].fewest_nodes) --step;
  return step;
}

std::string ttl_seconds(std::size_t step) {
  return kTtlSteps[step].seconds;
}

std::unique_ptr<Controller> make_node_ttls(const ControllerContext& context) {
  return std::make_unique<NodeTtls>(context);
}

}  // namespace kubeloop::controller_manager
