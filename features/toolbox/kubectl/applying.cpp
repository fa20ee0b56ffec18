// kubectl apply. On the client, it removes what the last manifest had and this one lacks.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "features/toolbox/kubectl/writing.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/api/schema/schema.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

constexpr const char* kClientSideManager = "kubectl-client-side-apply";

// What --prune looks at without --prune-allowlist.
constexpr std::string_view kPrunedKinds =
    "core/v1/ConfigMap core/v1/Endpoints core/v1/PersistentVolumeClaim core/v1/Pod core/v1/ReplicationController "
    "core/v1/Secret core/v1/Service batch/v1/Job batch/v1/CronJob networking.k8s.io/v1/Ingress apps/v1/DaemonSet "
    "apps/v1/Deployment apps/v1/ReplicaSet apps/v1/StatefulSet core/v1/Namespace core/v1/PersistentVolume";

constexpr std::string_view kConflictAdvice =
    "\nOther managers own these fields. Take them over with --force-conflicts, remove them from your manifest, or "
    "give them their present values to share them.";

struct AppliedObject {
  Json object;
  std::string outcome;
};

const api::Type* merge_type_of(const Kind& kind) {
  const auto* known = api::Schema::newest().find_kind(kind.group, kind.version, kind.name);
  return known ? known->type : nullptr;
}

std::string last_applied_text(const Json& object) {
  return api::text_at(json_at(object, "metadata.annotations"), kLastApplied);
}

// Whether kubectl's patch from `live` to `wanted` would set nothing. A default or another spelling of a quantity in
// `live` can make it set something, although the object does not change.
bool is_applied_already(const Json& wanted, const Json& live, const api::Type* type) {
  if (!wanted.is_object() || !live.is_object()) return wanted == live;
  for (const auto& [name, value] : wanted.items()) {
    if (!live.contains(name)) return false;
    const auto* field = type ? type->find(name) : nullptr;
    const auto* below = field && field->shape != api::Shape::kMap ? field->type : nullptr;
    const Json& now = live[name];
    const bool is_merged = field && (!field->merge_key.empty() || field->merge_strategy == api::MergeStrategy::kMerge);
    if (!is_merged || !value.is_array() || !now.is_array()) {
      if (!is_applied_already(value, now, below)) return false;
      continue;
    }
    auto next = value.begin();
    for (const Json& item : now) {
      if (next != value.end() && is_applied_already(*next, item, below)) ++next;
    }
    if (next != value.end()) return false;
  }
  return true;
}

void remove_null_members(Json& value) {
  if (!value.is_structured()) return;
  for (auto member = value.begin(); member != value.end();) {
    remove_null_members(*member);
    member = value.is_object() && member->is_null() ? value.erase(member) : std::next(member);
  }
}

AppliedObject apply_on_client(Invocation& run, Target target) {
  api::note_as_applied(target.manifest);
  const auto create = [&] {
    remove_null_members(target.manifest);
    while_doing(target, "creating", [&] { target.manifest = send_creation(run, target, kClientSideManager); });
    return target.manifest;
  };
  const Json live = run.api.find(target.path());
  if (live.is_null()) return {create(), "created"};
  if (run.is_dry_run("client")) return {live, "configured"};
  if (last_applied_text(live).empty()) {
    run.shell.fail(fmt::format(
        "Warning: resource {}/{} is missing the {} annotation which is required by kubectl apply. kubectl apply should "
        "only be used on resources created declaratively by either kubectl create --save-config or kubectl apply. The "
        "missing annotation will be patched automatically.",
        target.kind.plural, target.name, kLastApplied));
  }
  run.shell.scan(json_text(live).size());
  if (is_applied_already(target.manifest, live, merge_type_of(target.kind))) return {live, "unchanged"};
  Json result;
  const auto refusal = refusal_of([&] {
    while_doing(target, "patching",
                [&] { result = send_client_apply(run, target, live, validated_query(run, kClientSideManager)); });
  });
  if (!refusal) return {result, "configured"};
  if (!run.flags.is_on("force") || (refusal->code != 409 && refusal->code != 422)) throw Refusal(*refusal);
  delete_for_replacement(run, {target}, false);
  return {create(), "configured"};
}

bool owns_last_applied(const Json& entry, std::string_view operation) {
  const Json& annotations = json_at(entry, "fieldsV1.f:metadata.f:annotations");
  return text_at(entry, "operation") == operation && annotations.contains(std::string("f:") + kLastApplied);
}

// The managedFields in which `manager` has the fields of apply on the client. Null if there are none to take over.
Json managers_after_migration(const Json& object, const std::string& manager) {
  Json kept = Json::array(), taken = Json::object();
  for (const Json& entry : json_at(object, "metadata.managedFields")) {
    if (owns_last_applied(entry, "Update")) {
      taken.merge_patch(json_at(entry, "fieldsV1"));
    } else {
      kept.push_back(entry);
    }
  }
  if (taken.empty()) return {};
  for (Json& entry : kept) {
    if (text_at(entry, "manager") == manager && text_at(entry, "operation") == "Apply")
      entry["fieldsV1"].merge_patch(taken);
  }
  return kept;
}

// Without this, fields that were applied on the client would stay when the manifest no longer has them.
void take_over_from_client(Invocation& run, const Target& target, Json& object) {
  const std::string manager = run.flags.value("field-manager", "kubectl");
  if (managers_after_migration(object, manager).is_null()) return;
  if (manager == "kubectl") {
    Json note{{"apiVersion", target.kind.api_version()}, {"kind", target.kind.name}};
    note["metadata"] = {{"name", target.name}, {"annotations", {{kLastApplied, last_applied_text(object)}}}};
    object = run.api.patch(target.path() + "?fieldManager=kubectl-last-applied", "apply", note);
  }
  Json patch;
  patch["metadata"]["managedFields"] = managers_after_migration(object, manager);
  run.api.patch(target.path() + run.write_query(manager), "merge", patch);
  object = run.api.patch(target.path() + run.write_query(manager) + "&force=true", "apply", target.manifest);
}

AppliedObject apply_on_server(Invocation& run, const Target& target) {
  const std::string part = run.flags.has("subresource") ? "/" + run.flags.value("subresource") : "";
  const auto query = validated_query(run, "kubectl") + (run.flags.is_on("force-conflicts") ? "&force=true" : "");
  Json result;
  const auto refusal =
      refusal_of([&] { result = run.api.patch(target.path() + part + query, "apply", target.manifest); });
  if (refusal && refusal->code == 409) give_up(concatenated({refusal->message, kConflictAdvice}));
  if (refusal) throw Refusal(*refusal);
  if (part.empty() && !run.is_dry_run("server")) take_over_from_client(run, target, result);
  return {result, "serverside-applied"};
}

void check_apply_flags(const Invocation& run) {
  const Flags& flags = run.flags;
  const bool is_on_server = flags.is_on("server-side"), prunes = flags.is_on("prune"), is_forced = flags.is_on("force");
  if (flags.is_on("force-conflicts") && !is_on_server) give_up("--force-conflicts only works with --server-side");
  if (flags.has("subresource") && !is_on_server) give_up("--subresource can only be specified for --server-side");
  if (is_on_server && run.is_dry_run("client"))
    give_up("--dry-run=client doesn't work with --server-side (did you mean --dry-run=server instead?)");
  if (is_forced && is_on_server) give_up("--force cannot be used with --server-side");
  if (is_forced && run.is_dry_run("server")) give_up("--dry-run=server cannot be used with --force");
  if (is_forced && prunes) give_up("--force cannot be used with --prune");
  if (prunes && is_on_server)
    give_up("--prune is in alpha and doesn't currently work on objects created by server-side apply");
  if (prunes && !flags.is_on("all") && !flags.has("selector")) {
    give_up(
        "all resources selected for prune without explicitly passing --all. To prune all resources, pass the --all "
        "flag. If you did not mean to prune all resources, specify a label selector");
  }
}

std::vector<Kind> kinds_to_prune(Invocation& run) {
  Words names = run.flags.all("prune-allowlist");
  if (names.empty()) {
    for (auto name : split(kPrunedKinds, ' ')) names.emplace_back(name);
  }
  std::vector<Kind> kinds;
  for (const auto& name : names) {
    const auto parts = split(name, '/');
    if (parts.size() != 3)
      give_up(fmt::format("invalid GroupVersionKind format: {}, please follow <group/version/kind>", name));
    const std::string version = parts[0] == "core" ? std::string(parts[1]) : name.substr(0, name.rfind('/'));
    kinds.push_back(run.kind_of({{"apiVersion", version}, {"kind", parts[2]}}));
  }
  return kinds;
}

// Deletes the selected objects that were applied earlier, and are not among the `manifests`.
void prune_others(Invocation& run, const std::vector<Target>& manifests) {
  std::set<std::string> kept, namespaces;
  if (run.flags.has("namespace")) namespaces.insert(run.namespace_());
  for (const auto& target : manifests) {
    kept.insert(target.namespace_ + "/" + target.label());
    if (target.kind.is_namespaced) namespaces.insert(target.namespace_);
  }
  std::vector<Target> collections;
  const auto kinds = kinds_to_prune(run);
  for (const auto& where : namespaces) {
    for (const auto& kind : kinds) {
      if (kind.is_namespaced) collections.push_back({kind, where});
    }
  }
  for (const auto& kind : kinds) {
    if (!kind.is_namespaced) collections.push_back({kind});
  }
  for (const auto& collection : collections) {
    for (const auto& one : run.fetch(collection)) {
      if (last_applied_text(one.manifest).empty() || kept.contains(one.namespace_ + "/" + one.label())) continue;
      if (!run.is_dry_run("client")) run.api.write("DELETE", one.path(), delete_options_of(run, false));
      report_object(run, one, one.manifest, "pruned");
    }
  }
}

}  // namespace

Json send_client_apply(Invocation& run, const Target& target, const Json& live, const std::string& query) {
  const auto last = read_yaml(run.shell, last_applied_text(live), kLastApplied);
  const auto* type = merge_type_of(target.kind);
  const Json patch = api::client_apply_patch(last.empty() ? Json() : last[0], target.manifest, live, type);
  return run.api.patch(target.path() + query, type ? "strategic-merge" : "merge", patch);
}

void apply_files(Invocation& run, const Words& words) {
  check_apply_flags(run);
  const bool prints_objects = run.flags.value("output", "name") != "name" || run.flags.has("template");
  auto manifests = required_manifests(run, words, "apply");
  Json items = Json::array();
  for (auto& target : manifests) {
    run.attempt([&] {
      if (const auto prefix = text_at(target.manifest, "metadata.generateName"); target.name.empty() && !prefix.empty())
        give_up(fmt::format("from {}: cannot use generate name with apply", prefix));
      record_command(run, target.manifest);
      auto applied = run.flags.is_on("server-side") ? apply_on_server(run, target) : apply_on_client(run, target);
      if (json_at(applied.object, "metadata").contains("deletionTimestamp")) {
        run.shell.fail(
            fmt::format("Warning: Detected changes to resource {} which is currently being deleted.", target.name));
      }
      if (!prints_objects) return run.report(target, applied.object, applied.outcome);
      items.push_back(std::move(applied.object));
    });
  }
  if (run.exit_code != 0) return;
  if (items.size() == 1) run.print_object(items[0]);
  if (items.size() > 1)
    run.print_object({{"apiVersion", "v1"}, {"kind", "List"}, {"metadata", Json::object()}, {"items", items}});
  if (run.flags.is_on("prune")) prune_others(run, manifests);
}

void view_last_applied(Invocation& run, const Words& words) {
  const std::string output = to_lower(run.flags.value("output", "yaml"));
  if (output != "yaml" && output != "json")
    give_up(fmt::format("Unexpected -o output mode: {}, the flag 'output' must be one of yaml|json", output));
  run.for_each_object(words, [&](const Target& target) {
    const auto last = read_yaml(run.shell, last_applied_text(target.manifest), kLastApplied);
    if (json_at(target.manifest, "metadata.annotations").empty())
      give_up("no last-applied-configuration annotation found on resource: " + target.name);
    if (last.empty()) return;
    run.shell.print(output == "json" ? json_text(last[0], 2) + "\n" : api::to_yaml(last[0]));
  });
}

void set_last_applied(Invocation& run, const Words& words) {
  for (const auto& target : required_manifests(run, words, "apply set-last-applied")) {
    Target live = target;
    live.manifest = run.api.get(target.path());
    if (last_applied_text(live.manifest).empty() && !run.flags.is_on("create-annotation")) {
      give_up(
          fmt::format("no last-applied-configuration annotation found on resource: {}, to create the annotation, "
                      "run the command with --create-annotation",
                      target.name));
    }
    Json changed = live.manifest;
    changed["metadata"]["annotations"][kLastApplied] = json_text(target.manifest) + "\n";
    report_object(run, target, send_change(run, live, changed, "kubectl"), "configured");
  }
}

}  // namespace kubeloop::kubelet_sim::kubectl
