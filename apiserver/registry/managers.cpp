// Names the field manager of a request, and records in metadata.managedFields which fields the request has changed.
#include "apiserver/registry/managers.hpp"

#include "libs/api/time.hpp"

namespace kubeloop::apiserver {

api::FieldManager manager_of(const RequestContext& ctx, WallTime now) {
  constexpr std::size_t kMaxBytes = 128;
  api::FieldManager manager;
  manager.name = ctx.url.get("fieldManager");
  auto agent = ctx.request.headers.get("User-Agent");
  if (manager.name.empty()) manager.name = agent.substr(0, std::min(agent.find('/'), kMaxBytes));
  if (manager.name.empty()) manager.name = ctx.id.empty() ? "kube-apiserver" : "unknown";
  manager.subresource = ctx.info.subresource;
  if (manager.subresource != "scale") manager.now = api::format_time(now);  // as in Kubernetes, it then has no time
  return manager;
}

void record_managers(const RequestContext& ctx, const Endpoint& endpoint, WallTime now, bool tracks_all, Json& object,
                     const Json* old) {
  const bool has_managers = endpoint.strategy->has_managers;
  if (old) {
    const bool is_tracked = has_managers && !member(member(*old, "metadata"), "managedFields").is_null();
    if (is_tracked) return api::record_update(*endpoint.stored, *old, manager_of(ctx, now), object);
  } else if (has_managers && tracks_all) {
    return api::record_creation(*endpoint.stored, manager_of(ctx, now), object);
  }
  object["metadata"].erase("managedFields");
}

}  // namespace kubeloop::apiserver
