// Compares what an import keeps with the schemas of the releases. Each kind and field that a release adds to the oldest
// one fails here until it is in kept_fields.cpp, or in the list below of what scheduling does not read.
#include <doctest/doctest.h>

#include <set>
#include <string>
#include <string_view>

#include "features/scheduling/import/kept_fields.hpp"
#include "libs/api/schema/schema.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator {
namespace {

// Kinds, and fields as TYPE.FIELD, that have no effect on where a pod goes.
constexpr std::string_view kUnreadByScheduling =
    "ClusterTrustBundle PodCertificateRequest StorageVersionMigration "
    "ContainerStatus.allocatedResourcesStatus DeviceTaintRule.status "
    // A dump shows the pods after admission.
    "MutatingAdmissionPolicy MutatingAdmissionPolicyBinding "
    // They only delay the binding of a pod whose devices are allocated, until a driver reports on them.
    "AllocationResult.allocationTimestamp DeviceRequestAllocationResult.bindingConditions "
    "DeviceRequestAllocationResult.bindingFailureConditions";

class DroppedAdditions {
 public:
  explicit DroppedAdditions(const KeptFields& kept) {
    for (const auto release : kReleases) {
      for (const auto& kind : api::Schema::of(release)->kinds()) {
        if (!kind->is_served) continue;
        if (const KeptFields* fields = kept.find(kind->kind)) {
          visit(*kind->type, *fields);
        } else if (oldest_.find_kind(kind->group, kind->version, kind->kind) == nullptr) {
          names.insert(kind->kind);
        }
      }
    }
  }

  std::set<std::string> names;

 private:
  void visit(const api::Type& type, const KeptFields& kept) {
    if (kept.members.empty()) return;  // the whole value is kept
    const api::Type* old_type = oldest_.find_type(type.name);
    for (const auto& [fingerprint, field] : type.by_name) {
      if (field->is_disabled) continue;
      const api::Field* old_field = old_type == nullptr ? nullptr : old_type->find(field->name);
      if (const KeptFields* inner = kept.find(field->name)) {
        if (field->type != nullptr) visit(*field->type, *inner);
      } else if (old_field == nullptr || old_field->is_disabled) {
        names.insert(type.name.substr(type.name.rfind('.') + 1) + "." + field->name);
      }
    }
  }

  const api::Schema& oldest_ = *api::Schema::of(kReleases[0]);
};

TEST_CASE("an import keeps each kind and field of a newer release, unless scheduling does not read it") {
  std::set<std::string> dropped = DroppedAdditions(kept_fields_with({})).names;
  for (const auto name : split(kUnreadByScheduling, ' '))
    CHECK_MESSAGE(dropped.erase(std::string(name)) == 1, std::string(name), " is kept or not new: remove it here");
  for (const auto& name : dropped) FAIL_CHECK(name, " is not imported: add it to kept_fields.cpp, or list it here");
}

TEST_CASE("a scheduling field or kind of a newer release is noticed if the import drops it") {
  KeptFields kept = kept_fields_with({});
  kept.members.at("CSIDriver").members.at("spec").members.erase("preventPodSchedulingIfMissing");
  kept.members.erase("DeviceTaintRule");
  const auto dropped = DroppedAdditions(kept).names;
  CHECK(dropped.contains("CSIDriverSpec.preventPodSchedulingIfMissing"));
  CHECK(dropped.contains("DeviceTaintRule"));
}

}  // namespace
}  // namespace kubeloop::simulator
