// Creates the ConfigMap kube-root-ca.crt in each namespace, or corrects its content.
#include "controller-manager/controllers/root-ca-publisher/reconciler.hpp"

#include "controller-manager/controllers/factories.hpp"
#include "controller-manager/framework/object_writes.hpp"
#include "controller-manager/framework/plan_controller.hpp"

namespace kubeloop::controller_manager {
namespace {

constexpr const char* kRootCaMap = "kube-root-ca.crt";
constexpr const char* kDescriptionKey = "kubernetes.io/description";
constexpr const char* kDescription =
    "Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the "
    "internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes "
    "clusters.";

class RootCaPublisher final : public PlanController {
 public:
  explicit RootCaPublisher(const ControllerContext& context) : PlanController(context, {"root_ca_cert_publisher"}) {
    control(informers_.namespaces);
    updates(follow(informers_.root_ca_maps,
                   [this](const auto& map, auto cause) { queue_.add(map.metadata.namespace_, cause); }));
  }

 private:
  Effects plan(const std::string& name) override {
    if (!is_active(informers_.namespaces.find(name).get())) return {};
    return plan_root_ca(name, informers_.root_ca_maps.find(name + "/" + kRootCaMap).get(),
                        context_.options.root_ca_pem);
  }
};

}  // namespace

Effects plan_root_ca(const std::string& namespace_, const api::ConfigMap* current, const std::string& ca_pem) {
  const api::StringMap data{{"ca.crt", ca_pem}}, described{{kDescriptionKey, kDescription}};
  if (!current)
    return Effects()
        .create(api::kConfigMaps, namespace_, kRootCaMap, {{"data", data}, {"metadata.annotations", described}})
        .because(Reason("every-namespace"));
  const bool is_described = !entry_of(current->metadata.annotations, kDescriptionKey).empty();
  if (is_described && current->data == data) return {};
  Fields fields{{"data", map_patch(current->data, data)}};
  if (!is_described) fields.push_back({"metadata.annotations", described});
  return Effects().update(api::kConfigMaps, current->metadata, fields);
}

std::unique_ptr<Controller> make_root_ca_publisher(const ControllerContext& context) {
  return std::make_unique<RootCaPublisher>(context);
}

}  // namespace kubeloop::controller_manager
