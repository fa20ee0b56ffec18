// Matches actors and objects by the parts of their names, and pairs each response with its request.
#include "clusters/flow/flow_filter.hpp"

#include <fmt/format.h>

#include "clusters/flow/admission_words.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/printable.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator {
namespace {

bool is_named_actor(const std::string& actor, std::string name) {
  // The log has only the name of a ServiceAccount, and its namespace if that name is a component's.
  constexpr std::string_view kAccountPrefix = "system:serviceaccount:";
  if (actor != name && name.starts_with(kAccountPrefix)) {
    const std::string account = name.substr(name.rfind(':') + 1);
    name = apiserver::is_own_actor(account) ? name.substr(kAccountPrefix.size()) : account;
  }
  return actor == name || actor.starts_with(name + "/") || actor.starts_with(name + " (as ");
}

}  // namespace

bool FlowFilter::matches(const FlowEvent& event) const {
  if (event.kind == FlowKind::kGap) return true;
  if (!actor.empty() && !is_named_actor(event.actor(), actor)) return false;
  auto parts = split(event.object_name(), '/');
  parts.resize(3);
  if (!resource.empty() && parts[0] != resource) return false;
  if (name.empty() || (parts[1] == namespace_ && parts[2] == name)) return true;
  // The log does not say whether a custom kind has namespaces.
  const bool is_custom_root = parts[0].contains('.') && (parts[2].empty() || parts[2] == "status");
  return parts[1] == name && (is_custom_root || object_parts(event.object_name()).namespace_.empty());
}

std::string BriefFlow::line(const FlowEvent& event) {
  constexpr std::size_t kMaxOpenRequests = 10'000;
  if (event.kind == FlowKind::kCommit || event.kind == FlowKind::kGap || is_admission_note(event)) {
    return flow_line(event);
  }
  if (event.kind == FlowKind::kRequest) {
    if (verbs_.size() >= kMaxOpenRequests) verbs_.clear();
    verbs_[event.id()] = event.verb();
  }
  if (event.code == 0) return "";
  const auto request = verbs_.extract(event.id());
  const std::string verb = request.empty() ? "access" : request.mapped();
  if (event.code < 400) {
    if (verb != "watch" || !is_external(event)) return "";
    return printable_line(fmt::format("{:<34} watches {}", event.actor(), event.object_name()));
  }
  const bool is_read = verb == "get" || verb == "list" || verb == "watch";
  if (is_read && event.code != 401 && event.code != 403) return "";
  return printable_line(fmt::format("{:<34} failed to {} {} ({})  {}", event.actor(), verb, event.object_name(),
                                    event.code, api::text_at(data_of(event), "message")));
}

}  // namespace kubeloop::simulator
