// NamespaceLifecycle: refuses to create objects in a namespace that does not exist or is being deleted, and to delete
// the system namespaces.
#include <algorithm>
#include <array>

#include "apiserver/admission/plugins.hpp"
#include "libs/api/status.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr std::array<std::string_view, 3> kImmortal{"default", "kube-system", "kube-public"};

bool is_terminating(const StoredObject& object) {
  return object.header->fields.find("status.phase") == "Terminating";
}

class NamespaceLifecycle final : public AdmissionPlugin {
 public:
  std::string_view name() const override { return "NamespaceLifecycle"; }

  Result<void> mutate(AdmissionAttributes& a, AdmissionContext& context) const override {
    if (a.operation == Operation::kDelete || !a.kind->is_namespaced || a.namespace_.empty()) return {};
    auto stored = context.objects.get("/registry/namespaces/" + a.namespace_);
    if (!stored) return failure(api::not_found("namespaces", a.namespace_));
    if (a.operation != Operation::kCreate || !a.subresource.empty() || !is_terminating(*stored)) return {};
    auto status =
        a.forbidden("unable to create new content in namespace " + a.namespace_ + " because it is being terminated");
    StatusCause cause;
    cause.reason = "NamespaceTerminating";
    cause.message = "namespace " + a.namespace_ + " is being terminated";
    cause.field = "metadata.namespace";
    status.causes().push_back(std::move(cause));
    return failure(std::move(status));
  }

  Result<void> validate(const AdmissionAttributes& a, const AdmissionContext&) const override {
    if (a.operation != Operation::kDelete || !a.is_for("namespaces")) return {};
    if (std::ranges::find(kImmortal, a.name) == kImmortal.end()) return {};
    return failure(a.forbidden("this namespace may not be deleted"));
  }
};

}  // namespace

std::unique_ptr<AdmissionPlugin> make_namespace_lifecycle() {
  return std::make_unique<NamespaceLifecycle>();
}

}  // namespace kubeloop::apiserver
