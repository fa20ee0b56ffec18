// Checker "within-rights": our components ask only for what their roles allow. They retry refused requests, so a
// missing right would otherwise show only as something that never happens.
#include <fmt/core.h>

#include "apiserver/authorization/policy.hpp"
#include "clusters/observe/checker.hpp"
#include "clusters/observe/interference.hpp"
#include "libs/api/status.hpp"

namespace kubeloop::simulator {
namespace {

class WithinRights final : public Checker {
 public:
  std::string_view name() const override { return "within-rights"; }
  std::string_view rule() const override { return "the default roles allow every request of a component"; }

  void check(const Commit& commit) override {
    const auto& header = commit.header();
    if (!commit.before || !header.resource.ends_with(apiserver::kRolesGroup)) return;
    are_roles_changed_ |= header.name.starts_with("system:") || header.name.starts_with("kubeloop:");
  }

  void answered(const Answered& answer, Instant at) override {
    if (answer.code != 403 || are_roles_changed_) return;
    if (!is_component_actor(answer.actor)) return;
    const auto message = api::parse_status(answer.code, answer.text()).message();
    // Admission refuses with other words. A kubelet may ask for the token of a pod that has just been deleted.
    if (!message.contains("forbidden: User \"") || message.contains("no relationship found")) return;
    report_violation(fmt::format("{} was refused: {}", answer.actor, message), 0, at);
  }

 private:
  bool are_roles_changed_ = false;  // by the scenario, which may take rights away on purpose
};

}  // namespace

std::unique_ptr<Checker> make_within_rights() {
  return std::make_unique<WithinRights>();
}

}  // namespace kubeloop::simulator
