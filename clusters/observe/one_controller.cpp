// Checker "one-controller": an object never has two controlling owners.
#include <fmt/core.h>

#include "clusters/observe/checker.hpp"
#include "libs/api/codec/view.hpp"
#include "libs/api/views/meta.hpp"

namespace kubeloop::simulator {
namespace {

std::vector<api::OwnerReference> read_owners(std::string_view text) {
  if (text.empty()) return {};
  return api::decode_view<std::vector<api::OwnerReference>>(text).value_or(std::vector<api::OwnerReference>());
}

const api::OwnerReference* find_controller(const std::vector<api::OwnerReference>& owners) {
  for (const auto& owner : owners) {
    if (owner.controller) return &owner;
  }
  return nullptr;
}

class OneController final : public Checker {
 public:
  std::string_view name() const override { return "one-controller"; }
  std::string_view rule() const override {
    return "an object has at most one controlling owner, and another one adopts it only after the first has released "
           "it or was deleted";
  }
  void check(const Commit& commit) override;
};

void OneController::check(const Commit& commit) {
  if (commit.is_delete() || commit.is_of("leases.coordination.k8s.io") || commit.is_of("events")) return;
  auto text = client::find_member(commit.part("metadata"), "ownerReferences");
  auto text_before = client::find_member(commit.part_before("metadata"), "ownerReferences");
  if (text.empty() || text == text_before) return;
  auto owners = read_owners(text);
  auto* now = find_controller(owners);
  if (!now) return;
  auto revision = commit.change.revision;
  for (const auto& owner : owners) {
    if (!owner.controller || &owner == now) continue;
    report_violation(fmt::format("{} has two controllers at revision {}: {} {} and {} {}", commit.name(), revision,
                                 now->kind, now->name, owner.kind, owner.name),
                     revision, commit.at);
    return;
  }
  auto owners_before = read_owners(text_before);
  auto* before = find_controller(owners_before);
  if (!before || before->uid == now->uid || !ledger().is_alive(before->uid)) return;
  // A StatefulSet itself hands a claim to a pod that it scales away, and takes it back if it grows again.
  if (commit.is_of("persistentvolumeclaims") && (before->kind == "StatefulSet" || now->kind == "StatefulSet")) return;
  report_violation(
      fmt::format("{} {} took {} over at revision {} from {} {}, which still exists and has not released it", now->kind,
                  now->name, commit.name(), revision, before->kind, before->name),
      revision, commit.at);
}

}  // namespace

std::unique_ptr<Checker> make_one_controller() {
  return std::make_unique<OneController>();
}

}  // namespace kubeloop::simulator
