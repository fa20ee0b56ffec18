// Whether the sender of a request may act as another user. The verb `impersonate` on each part of that identity (name,
// groups, uid and extras) allows any request. With ConstrainedImpersonation, `impersonate:MODE` on the parts allows the
// requests for which the sender has `impersonate-on:MODE:VERB`. It asks no authorizer itself, because some of them make
// their caller wait. Source: k8s.io/apiserver, endpoints/filters/impersonation.
#pragma once
#include <list>
#include <optional>
#include <string>
#include <vector>

#include "apiserver/authorization/decision.hpp"
#include "apiserver/request/request_context.hpp"

namespace kubeloop::apiserver {

class Impersonation {
 public:
  // `ctx` must outlive it. `wanted` has a name.
  Impersonation(const RequestContext& ctx, User wanted, bool is_constrained);
  Impersonation(const Impersonation&) = delete;
  Impersonation& operator=(const Impersonation&) = delete;

  // What answer() waits for; null once the outcome is known.
  const Access* question() const;
  void answer(Decision decision);

  struct Refusal {
    Access access;
    Decision decision;
  };
  // The outcome: null if a mode allows it, else why the first mode does not.
  const Refusal* refusal() const;
  // If it is allowed: who the sender becomes, without implied groups, and the verb of a constrained mode, or "".
  User user() const;
  std::string constraint() const;

 private:
  struct Check {
    Access access;
    std::string problem{};    // if there is one, it is refused without a question
    std::size_t covered = 0;  // above 0: it need not be allowed, but if it is, so are this many checks after it
  };

  std::vector<Check> legacy_checks() const;
  std::vector<Check> constrained_checks(const std::string& mode);
  void add_group_checks(std::vector<Check>& checks) const;
  void add_extra_checks(std::vector<Check>& checks) const;
  Access right_to(std::string_view group, std::string_view resource, std::string_view name) const;
  void begin_mode();
  void refuse_problem();
  void refuse(Decision decision);

  const RequestContext& ctx_;
  const User wanted_;
  const std::optional<Subject> account_;
  const bool is_constrained_;
  std::vector<std::string> modes_;  // in the order in which they are tried; "" is that of the verb `impersonate`
  std::size_t mode_ = 0;
  std::vector<Check> checks_;  // of the present mode
  std::size_t check_ = 0;
  std::optional<Refusal> first_refusal_;

  // What the checks of all modes point into.
  std::list<std::string> texts_;
  std::string_view verb_;  // for the parts of the identity in the present mode
  User unbound_sender_;    // without the values of its extras
};

}  // namespace kubeloop::apiserver
