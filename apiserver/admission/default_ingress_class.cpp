// DefaultIngressClass: a new Ingress that names no class, in its spec or in the older annotation, gets the default one.
#include "apiserver/admission/default_class.hpp"
#include "apiserver/admission/plugins.hpp"

namespace kubeloop::apiserver {
namespace {

class DefaultIngressClass final : public AdmissionPlugin {
 public:
  std::string_view name() const override { return "DefaultIngressClass"; }

  Result<void> mutate(AdmissionAttributes& a, AdmissionContext& context) const override {
    if (a.operation != Operation::kCreate || a.kind->group != "networking.k8s.io" || a.kind->plural != "ingresses") {
      return {};
    }
    const Json& annotations = member(member(*a.object, "metadata"), "annotations");
    if (member(*a.object, "spec").contains("ingressClassName") || annotations.contains("kubernetes.io/ingress.class")) {
      return {};
    }
    auto name = default_class(context.objects, "/registry/ingressclasses/", {"ingressclass.kubernetes.io"});
    if (name.empty()) return {};
    context.will_change(a, "the default IngressClass");
    (*a.object)["spec"]["ingressClassName"] = std::move(name);
    return {};
  }
};

}  // namespace

std::unique_ptr<AdmissionPlugin> make_default_ingress_class() {
  return std::make_unique<DefaultIngressClass>();
}

}  // namespace kubeloop::apiserver
