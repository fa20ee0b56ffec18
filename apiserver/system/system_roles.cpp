// Writes the default roles and bindings to the store, and restores what somebody has taken from them. The program does
// so at every start. A hub in a simulation waits until a client could notice that they are missing.
#include "apiserver/authorization/authorizer.hpp"
#include "apiserver/authorization/default_policy.hpp"
#include "apiserver/system/background.hpp"

namespace kubeloop::apiserver {
namespace {

SystemObject system_role(const DefaultRole& role) {
  return {kRolesGroup, role.namespace_.empty() ? "clusterroles" : "roles", role.role_document(), reconciled};
}

}  // namespace

void add_aggregated_roles(std::vector<SystemObject>& all) {
  for (const auto& role : default_roles()) {
    if (role.is_aggregate || !role.part_of.empty()) all.push_back(system_role(role));
  }
}

awaitable<Result<void>> store_default_roles(HubPtr hub) {
  std::vector<SystemObject> all;
  for (const auto& role : default_roles(hub->env.release)) {
    all.push_back(system_role(role));
    const char* bindings = role.namespace_.empty() ? "clusterrolebindings" : "rolebindings";
    if (role.binding) all.push_back({kRolesGroup, bindings, role.binding_document(), reconciled});
  }
  auto written = co_await write_system_objects(hub, std::move(all));
  if (written) hub->serving.authorizer->has_stored_default_roles = true;
  co_return written;
}

awaitable<Result<void>> ensure_default_roles(HubPtr hub) {
  const bool were_stored = hub->objects.count("/registry/clusterrolebindings/") > 0;
  if (hub->serving.authorizer->options().defers_default_roles && !were_stored) co_return Result<void>();
  co_return co_await store_default_roles(hub);
}

bool needs_default_roles(const HubState& hub, const RequestContext& ctx) {
  if (ctx.info.group != kRolesGroup || hub.serving.authorizer->has_stored_default_roles) return false;
  // The controllers watch all kinds, but need only the aggregated roles.
  if (ctx.actor.starts_with("controller-manager") && !ctx.info.is_write()) return false;
  return std::ranges::count(default_roles(hub.env.release), ctx.info.namespace_, &DefaultRole::namespace_) > 0;
}

}  // namespace kubeloop::apiserver
