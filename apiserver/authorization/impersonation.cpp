// Lists the modes of impersonation that fit a request, and the permissions that each of them needs.
#include "apiserver/authorization/impersonation.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "apiserver/authorization/authorizer.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr std::string_view kAuthenticationGroup = "authentication.k8s.io";
constexpr std::string_view kAssociatedNode = "associated-node", kArbitraryNode = "arbitrary-node";
// From this many groups or extra values on, the permission for all of them is asked for first.
constexpr std::size_t kManyImpersonatedParts = 4;

// NAME for the user system:node:NAME; otherwise "".
std::string_view impersonated_node(std::string_view user) {
  constexpr std::string_view kPrefix = "system:node:";
  if (!user.starts_with(kPrefix)) return "";
  user.remove_prefix(kPrefix.size());
  return api::check_dns1123_subdomain(user).empty() ? user : "";
}

// Whether the sender is a service account whose token is bound to this node, or to a pod on it.
bool is_bound_to_node(const User& sender, std::string_view node) {
  const auto names = sender.extra.find("authentication.kubernetes.io/node-name");
  return service_account_of(sender.name) && names != sender.extra.end() && names->second.size() == 1 &&
         names->second.front() == node;
}

std::vector<std::string> constrained_modes(const User& sender, const User& wanted) {
  const std::string_view node = impersonated_node(wanted.name);
  if (node.empty() && !service_account_of(wanted.name)) return {"user-info"};
  if (!wanted.uid.empty() || !wanted.groups.empty() || !wanted.extra.empty()) return {};
  if (node.empty()) return {"serviceaccount"};
  if (!is_bound_to_node(sender, node)) return {std::string(kArbitraryNode)};
  return {std::string(kAssociatedNode), std::string(kArbitraryNode)};
}

// Why no constrained mode allows this extra, or "".
std::string extra_problem(const std::string& key, const std::vector<std::string>& values) {
  if (key.empty()) return "impersonating the empty string key in extra is not allowed";
  const nlohmann::json text = key;
  api::FieldValue at(text);
  at.name = "extra.key";
  api::Findings findings;
  check_domain_path(at, findings);
  if (!findings.errors.empty()) {
    const StatusCause& error = findings.errors.front();
    return fmt::format("impersonating an invalid key in extra is not allowed: {}: {}", error.field, error.message);
  }
  return std::ranges::count(values, "") > 0 ? "impersonating the empty string value in extra is not allowed" : "";
}

}  // namespace

Impersonation::Impersonation(const RequestContext& ctx, User wanted, bool is_constrained)
    : ctx_(ctx),
      wanted_(std::move(wanted)),
      account_(service_account_of(wanted_.name)),
      is_constrained_(is_constrained) {
  if (is_constrained) modes_ = constrained_modes(ctx.user, wanted_);
  modes_.emplace_back();
  begin_mode();
}

const Access* Impersonation::question() const {
  return check_ < checks_.size() ? &checks_[check_].access : nullptr;
}

void Impersonation::answer(Decision decision) {
  const std::size_t covered = checks_[check_].covered;
  if (!decision.is_allowed && covered == 0) return refuse(std::move(decision));
  check_ += 1 + (decision.is_allowed ? covered : 0);
  refuse_problem();
}

const Impersonation::Refusal* Impersonation::refusal() const {
  return mode_ == modes_.size() && first_refusal_ ? &*first_refusal_ : nullptr;
}

User Impersonation::user() const {
  User user = wanted_;
  if (modes_[mode_] == kAssociatedNode || modes_[mode_] == kArbitraryNode) user.groups = {"system:nodes"};
  return user;
}

std::string Impersonation::constraint() const {
  return std::string(modes_[mode_].empty() ? "" : verb_);
}

void Impersonation::begin_mode() {
  checks_.clear();
  check_ = 0;
  if (mode_ == modes_.size()) return;
  const std::string& mode = modes_[mode_];
  verb_ = "impersonate";
  if (!mode.empty()) verb_ = texts_.emplace_back("impersonate:" + mode);
  checks_ = mode.empty() ? legacy_checks() : constrained_checks(mode);
}

void Impersonation::refuse_problem() {
  if (check_ < checks_.size() && !checks_[check_].problem.empty()) refuse({.message = checks_[check_].problem});
}

void Impersonation::refuse(Decision decision) {
  if (!first_refusal_) first_refusal_ = Refusal{checks_[check_].access, std::move(decision)};
  ++mode_;
  begin_mode();
}

Access Impersonation::right_to(std::string_view group, std::string_view resource, std::string_view name) const {
  const std::string_view version = is_constrained_ ? "v1" : "";
  return {.user = &ctx_.user, .verb = verb_, .group = group, .version = version, .resource = resource, .name = name};
}

std::vector<Impersonation::Check> Impersonation::legacy_checks() const {
  std::vector<Check> checks{{right_to("", "users", wanted_.name)}};
  if (account_) {
    checks.back().access = right_to("", "serviceaccounts", account_->name);
    checks.back().access.namespace_ = account_->namespace_;
  }
  for (const auto& group : wanted_.groups) checks.push_back({right_to("", "groups", group)});
  for (const auto& [key, values] : wanted_.extra) {
    for (const auto& value : values) {
      checks.push_back({right_to(kAuthenticationGroup, "userextras", value)});
      checks.back().access.subresource = key;
    }
  }
  if (wanted_.uid.empty()) return checks;
  const auto place = is_constrained_ ? checks.begin() + 1 : checks.end();
  checks.insert(place, Check{right_to(kAuthenticationGroup, "uids", wanted_.uid)});
  return checks;
}

std::vector<Impersonation::Check> Impersonation::constrained_checks(const std::string& mode) {
  Access action = access_with_selector(ctx_, texts_.emplace_back());
  action.verb = texts_.emplace_back(fmt::format("impersonate-on:{}:{}", mode, action.verb));
  Access identity = right_to(kAuthenticationGroup, "users", wanted_.name);
  if (account_) {
    identity = right_to(kAuthenticationGroup, "serviceaccounts", account_->name);
    identity.namespace_ = account_->namespace_;
  } else if (mode == kArbitraryNode) {
    identity = right_to(kAuthenticationGroup, "nodes", impersonated_node(wanted_.name));
  } else if (mode == kAssociatedNode) {
    // The authorizers learn neither the node nor the token, so their answer holds for all nodes.
    identity = right_to(kAuthenticationGroup, "nodes", "*");
    unbound_sender_ = {ctx_.user.name, ctx_.user.groups, ctx_.user.uid, {}};
    auto& keys = unbound_sender_.extra["authentication.kubernetes.io/associated-node-keys"];
    for (const auto& extra : ctx_.user.extra) keys.push_back(extra.first);
    action.user = identity.user = &unbound_sender_;
  }
  std::vector<Check> checks{{action}, {identity}};
  if (!wanted_.uid.empty()) checks.push_back({right_to(kAuthenticationGroup, "uids", wanted_.uid)});
  add_group_checks(checks);
  add_extra_checks(checks);
  return checks;
}

void Impersonation::add_group_checks(std::vector<Check>& checks) const {
  const auto right = [this](std::string_view name) { return right_to(kAuthenticationGroup, "groups", name); };
  if (wanted_.is_in("")) checks.push_back({right(""), "impersonating the empty string group is not allowed"});
  if (wanted_.is_in("system:masters")) {
    checks.push_back({right("system:masters"), "impersonating the system:masters group is not allowed"});
  }
  const std::size_t count = wanted_.groups.size();
  if (count >= kManyImpersonatedParts) checks.push_back({.access = right("*"), .covered = count});
  for (const auto& group : wanted_.groups) checks.push_back({right(group)});
}

void Impersonation::add_extra_checks(std::vector<Check>& checks) const {
  const auto right = [this](std::string_view key, std::string_view value) {
    Access access = right_to(kAuthenticationGroup, "userextras", value);
    access.subresource = key;
    return access;
  };
  std::size_t count = 0;
  for (const auto& [key, values] : wanted_.extra) {
    if (auto problem = extra_problem(key, values); !problem.empty()) checks.push_back({right("", ""), problem});
    count += values.size();
  }
  if (count >= kManyImpersonatedParts) checks.push_back({.access = right("*", "*"), .covered = count});
  for (const auto& [key, values] : wanted_.extra) {
    for (const auto& value : values) checks.push_back({right(key, value)});
  }
}

}  // namespace kubeloop::apiserver
