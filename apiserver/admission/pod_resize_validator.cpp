// PodResizeValidator: refuses a resize that the pod's node can never grant, because the node does not run Linux or has
// less cpu or memory than the pod would request.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "apiserver/admission/plugins.hpp"
#include "apiserver/kinds/strategies/strategy.hpp"
#include "libs/api/codec/view.hpp"
#include "libs/api/quota/amounts.hpp"

namespace kubeloop::apiserver {
namespace {

// "cpu, requested: 5000, allocatable: 4000", for each resource of which the node has too little.
std::vector<std::string> resize_shortages(const Json& pod, const Json& node) {
  auto requests = api::pod_requests(api::view_of<api::Pod>(pod));
  std::vector<std::string> shortages;
  for (const std::string name : {"cpu", "memory"}) {
    const auto& text = text_at(member(member(node, "status"), "allocatable"), name);
    const api::Quantity allocatable = api::parse_quantity(text).value_or(api::Quantity());
    if (requests[name] <= allocatable) continue;
    const auto shown = [&](const api::Quantity& amount) {
      return name == "cpu" ? amount.milli_value() : amount.value();
    };
    shortages.push_back(
        fmt::format("{}, requested: {}, allocatable: {}", name, shown(requests[name]), shown(allocatable)));
  }
  return shortages;
}

// Clients such as the vertical pod autoscaler read the cause.
Status resize_refusal(const AdmissionAttributes& a, const char* cause, const std::string& message) {
  Status status = a.forbidden(message);
  status.causes().push_back({.reason = cause});
  return status;
}

class PodResizeValidator final : public AdmissionPlugin {
 public:
  std::string_view name() const override { return "PodResizeValidator"; }
  bool may_mutate() const override { return false; }

  Result<void> validate(const AdmissionAttributes& a, const AdmissionContext& context) const override {
    if (a.operation != Operation::kUpdate || !a.is_for("pods", "resize")) return {};
    const Json& spec = member(*a.object, "spec");
    const auto& node_name = text_at(spec, "nodeName");
    if (node_name.empty() || spec == member(*a.old_object, "spec")) return {};
    if (!a.kind->gates.is_on("PodResizeAdmission")) return {};
    const auto stored = context.objects.get("/registry/minions/" + node_name);
    if (!stored) return failure(a.forbidden(fmt::format("node {} not found", api::go_quoted(node_name))));
    const Json& node = stored->object->document();
    const Json& os = member(member(member(node, "metadata"), "labels"), "kubernetes.io/os");
    if (os.is_string() && os != "linux") {
      return failure(resize_refusal(a, "UnsupportedPlatform",
                                    fmt::format("pod resize is only supported on linux nodes, node {} is {}",
                                                api::go_quoted(node_name), api::go_quoted(os.get<std::string>()))));
    }
    const auto shortages = resize_shortages(*a.object, node);
    if (shortages.empty()) return {};
    return failure(
        resize_refusal(a, "NodeCapacity",
                       fmt::format("node didn't have enough allocatable resources: {}", fmt::join(shortages, "; "))));
  }
};

}  // namespace

std::unique_ptr<AdmissionPlugin> make_pod_resize_validator() {
  return std::make_unique<PodResizeValidator>();
}

}  // namespace kubeloop::apiserver
