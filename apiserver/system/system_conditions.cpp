// Maintains the conditions that the API server itself sets: whether the priority level of a FlowSchema exists, and
// that a local APIService is available. Source: the controllers of k8s.io/apiserver/pkg/util/flowcontrol
// and k8s.io/kube-aggregator.
#include <fmt/format.h>

#include "apiserver/kinds/strategies/conditions.hpp"
#include "apiserver/kinds/strategies/kinds.hpp"
#include "apiserver/registry/update.hpp"
#include "apiserver/system/background.hpp"
#include "libs/api/field_error.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::apiserver {
namespace {

struct Kept {
  const char *group, *plural, *type;
  // The condition that the object should have now; null: any.
  Json (*make)(const HubState& hub, const Json& object);
};

Json dangling_now(const HubState& hub, const Json& object) {
  auto levels =
      find_endpoint(api::Schema::builtin(), "flowcontrol.apiserver.k8s.io", "v1", "prioritylevelconfigurations");
  const auto& level = text_at(member(member(object, "spec"), "priorityLevelConfiguration"), "name");
  const bool exists = levels && hub.objects.get(levels->key("", level));
  return dangling_condition(level, exists, hub.env.clock.wall());
}

// That of another server is left to aggregation/availability.hpp.
Json available_now(const HubState& hub, const Json& object) {
  if (member(object, "spec").contains("service")) return nullptr;
  return available_condition("", "", hub.env.clock.wall());
}

constexpr Kept kKept[] = {
    {"flowcontrol.apiserver.k8s.io", "flowschemas", "Dangling", dangling_now},
    {"apiregistration.k8s.io", "apiservices", "Available", available_now},
};

bool is_right(const Json& object, const Json& wanted) {
  const Json& found = find_condition(member(object, "status"), text_at(wanted, "type"));
  return text_at(found, "status") == text_at(wanted, "status") && text_at(found, "reason") == text_at(wanted, "reason");
}

}  // namespace

awaitable<void> write_condition(HubPtr hub, const char* group, const char* plural, std::string name, Json wanted) {
  const auto endpoint = *find_endpoint(api::Schema::builtin(), group, "v1", plural);
  auto ctx = make_internal_request("update", endpoint.kind->plural, "", "apiserver/conditions");
  ctx->info.group = endpoint.kind->group;
  ctx->info.name = name;
  ctx->info.subresource = "status";
  auto call = std::make_shared<UpdateCall>();
  call->endpoint = endpoint;
  call->name = name;
  call->subresource = "status";
  call->make_wanted = [wanted = std::move(wanted)](const Json* current) -> Result<Json> {
    Json changed = *current;
    set_condition(changed["status"], wanted);
    return changed;
  };
  // If it fails, the next change of the object repeats it.
  auto updated = co_await run_update(hub, ctx, call);
  if (!updated) hub->env.log.debug("the condition of {} cannot be set: {}", name, updated.error().message());
}

Json dangling_condition(const std::string& priority_level, bool exists, WallTime now) {
  Json condition{
      {"type", "Dangling"}, {"status", exists ? "False" : "True"}, {"reason", exists ? "Found" : "NotFound"}};
  condition["lastTransitionTime"] = api::format_time(now);
  condition["message"] =
      fmt::format("This FlowSchema references the PriorityLevelConfiguration object named {} {}",
                  api::go_quoted(priority_level), exists ? "and it exists" : "but there is no such object");
  return condition;
}

bool affects_conditions(std::string_view key) {
  constexpr std::string_view kRoot = "/registry/";
  key.remove_prefix(std::min(kRoot.size(), key.size()));
  return key.starts_with("flowschemas/") || key.starts_with("prioritylevelconfigurations/") ||
         key.starts_with("apiservices/");
}

awaitable<void> maintain_conditions(HubPtr hub) {
  for (;;) {
    co_await hub->conditions_due.wait();
    for (const Kept& kept : kKept) {
      auto endpoint = find_endpoint(api::Schema::builtin(), kept.group, "v1", kept.plural);
      if (!endpoint) continue;
      for (const auto& object : hub->objects.list(endpoint->prefix(""), "")) {
        const Json& document = object->object->document();
        Json wanted = kept.make(*hub, document);
        if (wanted.is_null() || is_right(document, wanted)) continue;
        co_await write_condition(hub, kept.group, kept.plural, object->header->name, std::move(wanted));
      }
    }
  }
}

}  // namespace kubeloop::apiserver
