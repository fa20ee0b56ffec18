// Finds the heartbeats that a request or a change is about, and writes their timestamps past admission, which has let
// the last one that was sent pass.
#include "apiserver/registry/owed_heartbeats.hpp"

#include <nlohmann/json.hpp>

#include "apiserver/authorization/authorizer.hpp"
#include "apiserver/registry/commit.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::apiserver {
namespace {

using api::HeartbeatKind;
using api::Heartbeats;

constexpr std::string_view kLeaseGroup = "coordination.k8s.io";
constexpr std::string_view kKubeletSim = "system:kubeloop:kubelet-sim";
// If a request takes this long, heartbeats may have to wait too.
constexpr Duration kCrowdedRequest = std::chrono::seconds(1);

Heartbeats* followed_heartbeats(const HubState& hub) {
  Heartbeats* heartbeats = hub.options.heartbeats.get();
  return heartbeats != nullptr && !heartbeats->are_ignored ? heartbeats : nullptr;
}

std::optional<Heartbeats::Name> requested_heartbeats(const RequestInfo& info) {
  if (info.resource == "nodes" && info.group.empty()) return Heartbeats::Name{HeartbeatKind::kNode, "", info.name};
  if (info.resource != "leases" || info.group != kLeaseGroup) return std::nullopt;
  // A field selector may give a name without a namespace.
  return Heartbeats::Name{HeartbeatKind::kLease, info.namespace_, info.namespace_.empty() ? "" : info.name};
}

// Returns false if the object has that time already, or a later one. Times of one format sort as their texts do.
bool set_heartbeat_time(nlohmann::json& object, HeartbeatKind kind, const std::string& time) {
  bool has_changed = false;
  const auto advance = [&](nlohmann::json& holder, const char* field) {
    if (text_at(holder, field) >= time) return;
    holder[field] = time;
    has_changed = true;
  };
  if (kind == HeartbeatKind::kLease) {
    advance(object["spec"], "renewTime");
    return has_changed;
  }
  for (nlohmann::json& condition : object["status"]["conditions"]) {
    const std::string type = text_at(condition, "type");
    if (type == "Ready" || type == "MemoryPressure" || type == "DiskPressure" || type == "PIDPressure")
      advance(condition, "lastHeartbeatTime");
  }
  return has_changed;
}

awaitable<void> settle_heartbeat(HubPtr hub, Heartbeats::Entry* entry) {
  const Heartbeats::Name& name = entry->first;
  api::Heartbeat& heartbeat = entry->second;
  const bool is_lease = name.kind == HeartbeatKind::kLease;
  const char* plural = is_lease ? "leases" : "nodes";
  const Endpoint endpoint = find_endpoint(api::Schema::builtin(), is_lease ? kLeaseGroup : "", "v1", plural).value();
  for (int attempt = 0; attempt < kMaxUpdateAttempts && heartbeat.owed(); ++attempt) {
    const WallTime owed = heartbeat.owed().value_or(WallTime());
    const StoredObjectPtr current = hub->objects.get(endpoint.key(name.namespace_, name.name));
    if (!current) co_return heartbeat.note_deletion();
    nlohmann::json object = current->object->copy_document();
    const std::string time = is_lease ? api::format_micro_time(owed) : api::format_time(owed);
    if (!set_heartbeat_time(object, name.kind, time)) co_return heartbeat.note_settled(owed, "");
    heartbeat.note_settling(time);
    Write write = make_put(*hub, endpoint, current->key, current, std::move(object));
    write.is_heartbeat = true;
    auto ctx = make_internal_request("update", plural, name.namespace_, "apiserver/heartbeats");
    if (!is_lease) ctx->info.subresource = "status";
    const auto written = co_await commit_write(hub, std::move(ctx), std::move(write));
    if (written) co_return heartbeat.note_settled(owed, is_lease ? api::json_text((*written)->object->document()) : "");
    if (!is_conflict(written.error())) co_return;
    co_await wait_for_competing_write(hub);
  }
}

}  // namespace

bool is_from_own_component(const HubState& hub, const RequestContext& ctx) {
  const std::string& user = ctx.request.peer.common_name;
  return hub.options.heartbeats && ctx.is_actor_named &&
         (user == "system:kube-scheduler" || user == "system:kube-controller-manager" || user == kKubeletSim);
}

bool is_heartbeat(const HubState& hub, const RequestContext& ctx) {
  const auto written = is_from_own_component(hub, ctx) ? requested_heartbeats(ctx.info) : std::nullopt;
  if (!written || written->name.empty() || ctx.info.verb == "delete") return false;
  if (written->kind == HeartbeatKind::kNode && ctx.request.peer.common_name != kKubeletSim) return false;
  const auto entries = hub.options.heartbeats->select(*written);
  return !entries.empty() && entries.front()->second.is_on_its_way();
}

bool may_see_heartbeats(const HubState& hub, const RequestContext& ctx) {
  return followed_heartbeats(hub) != nullptr && requested_heartbeats(ctx.info) && !is_from_own_component(hub, ctx);
}

awaitable<void> settle_heartbeats(HubPtr hub, RequestPtr ctx) {
  Heartbeats* heartbeats = followed_heartbeats(*hub);
  if (heartbeats == nullptr) co_return;
  const auto requested = ctx ? requested_heartbeats(ctx->info) : std::nullopt;
  for (const HeartbeatKind kind : {HeartbeatKind::kLease, HeartbeatKind::kNode}) {
    const Heartbeats::Name wanted = requested.value_or(Heartbeats::Name{kind, "", ""});
    if (wanted.kind != kind) continue;
    const auto entries = heartbeats->select(wanted);
    for (Heartbeats::Entry* entry : entries) {
      if (entry->second.owed()) co_await settle_heartbeat(hub, entry);
    }
  }
}

Heartbeats::Hold hold_watched_heartbeats(const HubState& hub, const RequestContext& ctx) {
  const auto watched = may_see_heartbeats(hub, ctx) ? requested_heartbeats(ctx.info) : std::nullopt;
  return watched ? hub.options.heartbeats->hold(watched->kind) : nullptr;
}

void interrupt_heartbeats_after(const HubState& hub, const RequestContext& ctx, int code) {
  Heartbeats* heartbeats = followed_heartbeats(hub);
  if (heartbeats == nullptr) return;
  if (code == 429 || hub.env.clock.now() - ctx.started > kCrowdedRequest) return heartbeats->interrupt_all();
  const auto written = ctx.info.is_write() ? requested_heartbeats(ctx.info) : std::nullopt;
  if (!written || written->name.empty()) return;
  // An outside party has seen it, or may decide otherwise next time.
  const auto& authorization = hub.options.authorization;
  const bool is_seen = ctx.is_reviewed || ctx.audited || (authorization && authorization->webhook);
  if (is_from_own_component(hub, ctx) && !is_seen) return;
  for (Heartbeats::Entry* entry : heartbeats->select(*written)) entry->second.interrupt();
}

void interrupt_heartbeats_after(const HubState& hub, const Change& change) {
  if (!hub.options.heartbeats) return;
  const Header& header = *change.header;
  const std::string_view resource = header.resource;
  if (resource.ends_with(".rbac.authorization.k8s.io") || resource.ends_with(".admissionregistration.k8s.io") ||
      resource.ends_with(".flowcontrol.apiserver.k8s.io")) {
    return interrupt_all_heartbeats(hub);
  }
  if (change.kind != Change::Kind::kDelete || (resource != "nodes" && resource != "leases.coordination.k8s.io")) return;
  const HeartbeatKind kind = resource == "nodes" ? HeartbeatKind::kNode : HeartbeatKind::kLease;
  for (Heartbeats::Entry* entry : hub.options.heartbeats->select({kind, header.namespace_, header.name}))
    entry->second.note_deletion();
}

void interrupt_all_heartbeats(const HubState& hub) {
  if (Heartbeats* heartbeats = followed_heartbeats(hub)) heartbeats->interrupt_all();
}

}  // namespace kubeloop::apiserver
