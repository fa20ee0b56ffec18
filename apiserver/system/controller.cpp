// Writes what conditions.hpp decides. These writes bypass admission, so that nothing can keep a definition from being
// established or deleted. A write that fails is tried again after a pause.
#include "apiserver/system/controller.hpp"

#include <algorithm>

#include "apiserver/hub/definitions.hpp"
#include "apiserver/kinds/custom/conditions.hpp"
#include "apiserver/kinds/strategies/kinds.hpp"
#include "apiserver/registry/commit.hpp"
#include "apiserver/registry/managers.hpp"
#include "apiserver/registry/remove.hpp"
#include "apiserver/system/background.hpp"
#include "libs/base/worker_thread.hpp"

namespace kubeloop::apiserver {
namespace {

using OutlinePtr = std::shared_ptr<const Outline>;

constexpr Duration kPauseAfterFailure = std::chrono::seconds(1);
constexpr std::size_t kDeletedPerRound = 500;

RequestPtr request_of_definitions(const char* verb, const Endpoint& endpoint, const Header& header) {
  auto ctx = make_internal_request(verb, endpoint.kind->plural, header.namespace_, "apiserver/definitions");
  ctx->info.group = endpoint.kind->group;
  ctx->info.name = header.name;
  return ctx;
}

// Does nothing if the definition has changed since `outline`: it is due again then. `is_emptied` removes its finalizer.
awaitable<bool> write_definition(HubPtr hub, OutlinePtr outline, std::shared_ptr<const DefinitionStatus> status,
                                 bool is_emptied) {
  const auto endpoint = *find_endpoint(*hub->serving.schema, "apiextensions.k8s.io", "v1", "customresourcedefinitions");
  const auto current = hub->objects.get(endpoint.key("", outline->metadata.name));
  if (!current || hub->definitions->find(outline->metadata.name) != outline) co_return true;
  const bool is_removal = is_emptied && outline->metadata.finalizers.size() == 1;
  auto ctx = request_of_definitions(is_removal ? "delete" : "update", endpoint, *current->header);
  if (!is_removal) ctx->info.subresource = "status";
  const std::size_t size = outline->text->json.size();
  auto make_write = [&, now = hub->env.clock.wall()] {
    if (is_removal) return make_delete(*current);
    Json object = api::Object(outline->text, current->revision).copy_document();
    Json spec = std::exchange(object["spec"], Json());  // most of it, and unchanged
    const Json old = object;
    write_definition_status(*status, now, object);
    if (is_emptied) std::erase(object["metadata"]["finalizers"].get_ref<Json::array_t&>(), Json(kCleanupFinalizer));
    record_managers(*ctx, endpoint, now, true, object, &old);
    object["spec"] = std::move(spec);
    return make_put(*hub, endpoint, current->key, current, std::move(object), size);
  };
  auto write = co_await run_aside(hub->options.worker, size, make_write);
  auto written = co_await commit_write(hub, ctx, std::move(write));
  co_return written || is_conflict(written.error());
}

// Deletes an object as it is stored, whatever its version is.
awaitable<bool> delete_custom_object(HubPtr hub, Endpoint endpoint, StoredObjectPtr object) {
  const auto document = co_await document_of(hub, object);
  auto make_write = [&, now = hub->env.clock.wall()]() -> std::optional<Write> {
    DeletionPlan plan = plan_deletion(*document, *endpoint.strategy, DeleteOptions(), now);
    if (plan.kind == DeletionPlan::Kind::kPending) return std::nullopt;
    Write write = make_delete(*object);
    if (plan.kind != DeletionPlan::Kind::kMark) return write;
    write.kind = Change::Kind::kPut;
    write.object = std::make_shared<api::Object>(std::move(plan.object));
    write.object->forget();
    return write;
  };
  auto write = co_await run_aside(hub->options.worker, object->object->stored()->json.size(), make_write);
  if (!write) co_return true;
  auto ctx = request_of_definitions("delete", endpoint, *object->header);
  auto written = co_await commit_write(hub, ctx, std::move(*write));
  co_return written.has_value();
}

bool is_being_emptied(const HubState& hub, const Outline& definition) {
  const auto now = hub.definitions->find(definition.metadata.name);
  return now && now->metadata.uid == definition.metadata.uid && now->has_cleanup_finalizer();
}

// Deletes all objects of the definition, and waits for those that have finalizers.
awaitable<void> empty_definition(HubPtr hub, std::shared_ptr<const ServedDefinition> definition) {
  const Outline& outline = definition->outline();
  const Endpoint endpoint = endpoint_of_custom(definition->storage().info());
  const std::string prefix = endpoint.prefix("");
  for (bool is_done = false; !is_done && is_being_emptied(*hub, outline);) {
    is_done = true;
    auto round = hub->objects.list(prefix, "", kDeletedPerRound);
    while (!round.empty() && is_being_emptied(*hub, outline)) {
      for (const auto& object : round) is_done &= co_await delete_custom_object(hub, endpoint, object);
      co_await yield(hub->env);
      round = hub->objects.list(prefix, round.back()->key + '\0', kDeletedPerRound);
    }
    if (!is_done) co_await sleep_for(hub->env, kPauseAfterFailure);
  }
  while (is_being_emptied(*hub, outline) && !hub->objects.list(prefix, "", 1).empty()) co_await hub->applied.wait();
  hub->definitions->being_emptied.erase(outline.metadata.uid);
  hub->definitions->due_definitions.insert(outline.metadata.name);
  hub->definitions->due.notify();
}

// The condition Terminating is written first. The store keeps the order of writes, so every creation that began before
// the deletion is in the object map then, and check_open() refuses all later ones. On a shared store, a
// creation is guarded by the revision of its definition.
awaitable<bool> finalize_definition(HubPtr hub, OutlinePtr outline) {
  Definitions& definitions = *hub->definitions;
  if (definitions.being_emptied.contains(outline->metadata.uid)) co_return true;
  auto status = std::make_shared<DefinitionStatus>(outline->status);
  put_condition(*status,
                {"Terminating", "True", "InstanceDeletionInProgress", "CustomResource deletion is in progress"});
  if (*status != outline->status) co_return co_await write_definition(hub, outline, status, false);
  const auto served = definitions.all().at(outline->metadata.name).served;
  if (served && !hub->objects.list(endpoint_of_custom(served->storage().info()).prefix(""), "", 1).empty()) {
    definitions.being_emptied.insert(outline->metadata.uid);
    hub->tasks.spawn("empty definition", empty_definition(hub, served));
    co_return true;
  }
  put_condition(*status, {"Terminating", "False", served ? "InstanceDeletionCompleted" : "NeverEstablished",
                          served ? "removed all instances" : "resource was never established"});
  co_return co_await write_definition(hub, outline, status, true);
}

bool wants_names(const Outline& outline) {
  return outline.spec.names != outline.status.acceptedNames;
}

DefinitionStatus planned_status(const Definitions& definitions, const Outline& outline) {
  std::vector<const DefinedNames*> taken;
  const bool needs_others = wants_names(outline);
  for (const auto& [other_name, other] : definitions.all()) {
    if (!needs_others) break;
    if (other.outline->spec.group == outline.spec.group) taken.push_back(&other.outline->status.acceptedNames);
  }
  return plan_definition_status(outline, taken);
}

// Of the definitions of its group that would now get a name, the one with the lowest revision; else `outline` itself.
// Whichever hub knows a definition knows the earlier ones too. So if all give out names in this order, no two give the
// same one to different definitions.
OutlinePtr first_in_line_for_names(const HubState& hub, const OutlinePtr& outline) {
  const auto revision_of = [&](const Outline& definition) {
    const auto key = "/registry/apiextensions.k8s.io/customresourcedefinitions/" + definition.metadata.name;
    return hub.objects.get(key)->revision;
  };
  OutlinePtr first = outline;
  for (const auto& [name, entry] : hub.definitions->all()) {
    const Outline& other = *entry.outline;
    if (other.spec.group != outline->spec.group || other.is_terminating() || !wants_names(other)) continue;
    if (revision_of(other) >= revision_of(*first)) continue;
    if (planned_status(*hub.definitions, other).acceptedNames != other.status.acceptedNames) first = entry.outline;
  }
  return first;
}

awaitable<bool> reconcile_definition(HubPtr hub, std::string name) {
  auto outline = hub->definitions->find(name);
  if (!outline) co_return true;
  if (outline->is_terminating() && outline->has_cleanup_finalizer()) {
    co_return co_await finalize_definition(hub, outline);
  }
  if (hub->store.shared() && wants_names(*outline)) outline = first_in_line_for_names(*hub, outline);
  if (outline->metadata.name != name) hub->definitions->due_definitions.insert(name);
  auto status = std::make_shared<const DefinitionStatus>(planned_status(*hub->definitions, *outline));
  if (*status == outline->status) co_return true;
  co_return co_await write_definition(hub, outline, status, false);
}

// `name` is "v1.example.com".
awaitable<bool> reconcile_api_service(HubPtr hub, std::string name) {
  constexpr const char* kGroup = "apiregistration.k8s.io";
  const auto endpoint = *find_endpoint(api::Schema::builtin(), kGroup, "v1", "apiservices");
  const auto dot = name.find('.');
  const std::string version = name.substr(0, dot), group = name.substr(dot + 1);
  const bool is_wanted = std::ranges::any_of(hub->serving.schema->custom_kinds(), [&](const auto& kind) {
    return kind->group == group && kind->version == version;
  });
  const auto current = hub->objects.get(endpoint.key("", name));
  if (current && !is_wanted && current->header->labels.find(kAutomanagedLabel) == "true") {
    auto ctx = request_of_definitions("delete", endpoint, *current->header);
    auto removed = co_await commit_write(hub, ctx, make_delete(*current));
    co_return removed.has_value();
  }
  if (current || !is_wanted) co_return true;
  Json object{{"apiVersion", endpoint.kind->api_version()}, {"kind", "APIService"}};
  object["metadata"] = {{"name", name}, {"labels", {{kAutomanagedLabel, "true"}}}};
  object["spec"] = {{"group", group}, {"version", version}, {"groupPriorityMinimum", 1000}, {"versionPriority", 100}};
  object["status"]["conditions"].push_back(available_condition("", "", hub->env.clock.wall()));
  std::vector<SystemObject> one;
  one.push_back({kGroup, "apiservices", std::move(object)});
  auto written = co_await write_system_objects(hub, std::move(one));
  co_return written.has_value();
}

}  // namespace

awaitable<void> maintain_definitions(HubPtr hub) {
  Definitions& definitions = *hub->definitions;
  for (;;) {
    while (definitions.due_definitions.empty() && definitions.due_api_services.empty()) co_await definitions.due.wait();
    const bool is_definition = !definitions.due_definitions.empty();
    auto& due = is_definition ? definitions.due_definitions : definitions.due_api_services;
    const std::string name = std::move(due.extract(due.begin()).value());
    auto reconcile = is_definition ? reconcile_definition(hub, name) : reconcile_api_service(hub, name);
    const bool is_done = co_await std::move(reconcile);
    if (!is_done) {
      co_await sleep_for(hub->env, kPauseAfterFailure);
      due.insert(name);
    }
    co_await yield(hub->env);
  }
}

}  // namespace kubeloop::apiserver
