// Names the field manager of a request, and records in metadata.managedFields which fields the request has changed.
#include "apiserver/registry/managers.hpp"

#include "apiserver/kinds/custom/objects.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::apiserver {
namespace {

// Whether a manager has written a version of a custom kind that is not served any more. Kubernetes then drops all.
bool has_unserved_manager(const api::KindInfo& kind, const Json& object) {
  if (!kind.custom) return false;
  constexpr std::string_view kKey = R"("apiVersion":")";
  const std::string text = api::json_text(member(member(object, "metadata"), "managedFields"));
  for (auto at = text.find(kKey); at != text.npos; at = text.find(kKey, at)) {
    at += kKey.size();
    const auto* version = custom_kind(kind).definition().find(text.substr(at, text.find('"', at) - at));
    if (!version || !version->info().is_served) return true;
  }
  return false;
}

// A Scale leaves out 0 replicas, and with them their owner. Kubernetes then no longer tracks that of a custom object.
bool scales_custom_at_zero(const api::KindInfo& kind, const Json& object, const Json& old) {
  if (!kind.custom) return false;
  const std::string& path = custom_kind(kind).version().subresources.scale->specReplicasPath;
  return value_at_path(object, path) == 0 || value_at_path(old, path) == 0;
}

}  // namespace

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
    if (is_tracked && !has_unserved_manager(*endpoint.kind, *old)) {
      auto manager = manager_of(ctx, now);
      manager.owns_nothing = manager.subresource == "scale" && scales_custom_at_zero(*endpoint.kind, object, *old);
      return api::record_update(*endpoint.stored, *old, manager, object);
    }
  } else if (has_managers && tracks_all) {
    return api::record_creation(*endpoint.stored, manager_of(ctx, now), object);
  }
  object["metadata"].erase("managedFields");
}

}  // namespace kubeloop::apiserver
