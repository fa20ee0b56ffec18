// Follows the open writes of users, and the requests of components that are rejected again and again.
#include "clusters/observe/interference.hpp"

#include <algorithm>
#include <ranges>

#include "libs/base/text.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::simulator {
namespace {

// No injected fault lasts this long.
constexpr Duration kLastingRejection = 5min;
// A work queue waits at most 1000 s before it tries again.
constexpr Duration kLongestRetry = 17min;

bool may_write_object(const apiserver::RequestInfo& request, const Commit& commit) {
  const apiserver::Header& object = commit.header();
  if (!object.namespace_.empty() && object.namespace_ != request.namespace_) return false;
  if (request.resource == "bindings") return commit.is_of("pods");
  const bool is_same_resource = object.resource.substr(0, object.resource.find('.')) == request.resource;
  return is_same_resource && (request.verb == "create" && request.name.empty() ? commit.before == nullptr
                                                                                : object.name == request.name);
}

}  // namespace

bool is_component_actor(std::string_view actor) {
  const auto program = actor.substr(0, actor.find('/'));
  return program == "scheduler" || program == "controller-manager" || program == "kubelet-sim";
}

void Interference::asked(std::string_view actor, const http::Request& request) {
  if (is_component_actor(actor)) return;
  open_user_writes_.emplace(request.target, apiserver::read_request_info(request, http::parse_url(request.target)));
}

void Interference::answered(const Answered& answer, Instant at) {
  if (!is_component_actor(answer.actor)) {
    const auto open = open_user_writes_.find(answer.target);
    if (answer.method != "GET" && open != open_user_writes_.end()) open_user_writes_.erase(open);
    return;
  }
  // Without webhooks and policies, a request that is invalid or makes the API server fail is our own mistake.
  const bool may_be_admission = answer.code == 400 || answer.code == 422 || answer.code == 500;
  const bool is_rejected = answer.code == 403 || (has_admission_rules_ && may_be_admission);
  if (!is_rejected && rejections_.empty()) return;
  const auto path = answer.target.substr(0, answer.target.find('?'));
  const std::string key = concatenated({answer.actor, " ", answer.method, " ", path});
  if (is_rejected) {
    rejections_.try_emplace(key, Rejections{at, at}).first->second.last = at;
  } else {
    rejections_.erase(key);
  }
}

void Interference::committed(const Commit& commit) {
  if (commit.header().resource.ends_with(".admissionregistration.k8s.io")) has_admission_rules_ = true;
}

bool Interference::is_users_write(const Commit& commit) const {
  return std::ranges::any_of(std::views::values(open_user_writes_),
                             [&commit](const auto& request) { return may_write_object(request, commit); });
}

bool Interference::is_component_blocked(Instant now) const {
  return std::ranges::any_of(std::views::values(rejections_), [now](const Rejections& series) {
    return series.last - series.first >= kLastingRejection && now - series.last < kLongestRetry;
  });
}

}  // namespace kubeloop::simulator
