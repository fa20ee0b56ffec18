// Checker "identity-kept": the uid, name and creationTimestamp of an object never change, a deletion is never cancelled
// or postponed, and the generation never decreases.
#include <fmt/core.h>

#include "clusters/observe/checker.hpp"
#include "libs/api/codec/view.hpp"
#include "libs/api/views/meta.hpp"

namespace kubeloop::simulator {
namespace {

// Kinds whose generation follows the spec. Pods have a generation too, but binding a pod does not raise it.
bool has_spec_generation(const Commit& commit) {
  std::string_view resource = commit.header().resource;
  return resource.ends_with(".apps") || resource == "jobs.batch" || resource == "poddisruptionbudgets.policy";
}

class IdentityKept final : public Checker {
 public:
  std::string_view name() const override { return "identity-kept"; }
  std::string_view rule() const override {
    return "uid, name and creationTimestamp never change; a deletionTimestamp is never removed, and becomes later only "
           "with a shorter grace period, which never grows; the generation never decreases, and increases with each "
           "change of the spec of workloads and disruption budgets";
  }
  void check(const Commit& commit) override;

 private:
  void check_generation(const Commit& commit, std::int64_t before, std::int64_t now);
  void check_metadata(const Commit& commit);
  void check_deletion(const Commit& commit, const api::ObjectMeta& before, const api::ObjectMeta& now);
};

void IdentityKept::check(const Commit& commit) {
  if (commit.is_delete() || !commit.before) return;
  if (commit.is_of("leases.coordination.k8s.io") || commit.is_of("events")) return;
  const auto& before = *commit.before->header;
  const auto& now = commit.header();
  if (before.uid != now.uid || before.name != now.name || before.namespace_ != now.namespace_) {
    report_violation(fmt::format("{} with uid {} became {} with uid {} at revision {} without having been deleted",
                                 object_name(before), before.uid, object_name(now), now.uid, commit.change.revision),
                     commit.change.revision, commit.at);
    return;
  }
  bool is_same = commit.part("metadata") == commit.part_before("metadata");
  if (is_same && (!has_spec_generation(commit) || commit.part("spec") == commit.part_before("spec"))) return;
  check_metadata(commit);
}

void IdentityKept::check_metadata(const Commit& commit) {
  auto before = api::decode_view<api::ObjectMeta>(commit.part_before("metadata"));
  auto now = api::decode_view<api::ObjectMeta>(commit.part("metadata"));
  if (!before || !now) return;
  auto revision = commit.change.revision;
  if (before->creationTimestamp != now->creationTimestamp) {
    report_violation(fmt::format("the creationTimestamp of {} changed from {} to {} at revision {}", commit.name(),
                                 before->creationTimestamp, now->creationTimestamp, revision),
                     revision, commit.at);
  }
  if (!before->deletionTimestamp.empty() && now->deletionTimestamp.empty()) {
    report_violation(fmt::format("the deletionTimestamp of {} was removed at revision {}", commit.name(), revision),
                     revision, commit.at);
  } else if (!before->deletionTimestamp.empty()) {
    check_deletion(commit, *before, *now);
  }
  check_generation(commit, before->generation, now->generation);
}

// A grace period can only be shortened. Shortening one that has already run out makes the deletionTimestamp a little
// later.
void IdentityKept::check_deletion(const Commit& commit, const api::ObjectMeta& before, const api::ObjectMeta& now) {
  auto revision = commit.change.revision;
  auto grace_before = before.deletionGracePeriodSeconds.value_or(0);
  auto grace = now.deletionGracePeriodSeconds.value_or(0);
  if (grace > grace_before) {
    report_violation(fmt::format("the grace period of {} grew from {} s to {} s at revision {}", commit.name(),
                                 grace_before, grace, revision),
                     revision, commit.at);
  } else if (grace == grace_before && now.deletionTimestamp > before.deletionTimestamp) {
    report_violation(fmt::format("the deletionTimestamp of {} was postponed from {} to {} at revision {}",
                                 commit.name(), before.deletionTimestamp, now.deletionTimestamp, revision),
                     revision, commit.at);
  }
}

void IdentityKept::check_generation(const Commit& commit, std::int64_t before, std::int64_t now) {
  auto revision = commit.change.revision;
  if (now < before) {
    report_violation(
        fmt::format("the generation of {} fell from {} to {} at revision {}", commit.name(), before, now, revision),
        revision, commit.at);
  } else if (now == before && has_spec_generation(commit) && commit.part("spec") != commit.part_before("spec")) {
    report_violation(
        fmt::format("the spec of {} changed at revision {}, its generation stayed {}", commit.name(), revision, now),
        revision, commit.at);
  }
}

}  // namespace

std::unique_ptr<Checker> make_identity_kept() {
  return std::make_unique<IdentityKept>();
}

}  // namespace kubeloop::simulator
