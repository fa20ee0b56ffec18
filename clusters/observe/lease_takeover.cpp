// Checker "lease-takeover": no process becomes leader while another one may still believe that it is the leader. Node
// leases are not checked: each has only one possible holder.
#include <fmt/core.h>

#include <map>

#include "clusters/observe/checker.hpp"
#include "libs/api/codec/view.hpp"
#include "libs/api/views/node.hpp"

namespace kubeloop::simulator {
namespace {

// Uses only the times of the commits, so a wrong clock in a component does not matter. Does not check whether an old
// leader still writes: a commit does not say which instance of a component made it.
class LeaseTakeover final : public Checker {
 public:
  std::string_view name() const override { return "lease-takeover"; }
  std::string_view rule() const override {
    return "a leader's lease passes to another holder only when it was released or has not been renewed for its "
           "duration; its leaseTransitions never decrease";
  }
  void check(const Commit& commit) override;

 private:
  struct Held {
    std::string holder;
    Duration duration{};
    std::int64_t transitions = 0;
    Instant renewed{};
  };
  std::map<std::string, Held> held_;  // by key
};

void LeaseTakeover::check(const Commit& commit) {
  if (!commit.is_of("leases.coordination.k8s.io") || commit.header().namespace_ == "kube-node-lease") return;
  const auto& key = commit.change.key;
  if (commit.is_delete()) {
    held_.erase(key);
    return;
  }
  auto text = commit.part("spec");
  auto spec = api::decode_view<api::LeaseSpec>(text.empty() ? "{}" : text);
  if (!spec) return;
  Held& held = held_[key];
  Held now;
  now.holder = spec->holderIdentity;
  now.duration = std::chrono::seconds(spec->leaseDurationSeconds.value_or(0));
  now.transitions = spec->leaseTransitions.value_or(0);
  now.renewed = commit.at;
  auto revision = commit.change.revision;
  bool is_taken = !held.holder.empty() && !now.holder.empty() && held.holder != now.holder;
  auto age = commit.at - held.renewed;
  if (is_taken && age < held.duration) {
    auto ms = [](Duration d) { return std::chrono::duration_cast<std::chrono::milliseconds>(d).count(); };
    report_violation(fmt::format("{} took {} from {} at revision {}, {} ms after it was renewed for {} ms", now.holder,
                                 commit.name(), held.holder, revision, ms(age), ms(held.duration)),
                     revision, commit.at);
  }
  if (commit.before && now.transitions < held.transitions) {
    report_violation(fmt::format("the transitions of {} fell from {} to {} at revision {}", commit.name(),
                                 held.transitions, now.transitions, revision),
                     revision, commit.at);
  }
  held = std::move(now);
}

}  // namespace

std::unique_ptr<Checker> make_lease_takeover() {
  return std::make_unique<LeaseTakeover>();
}

}  // namespace kubeloop::simulator
