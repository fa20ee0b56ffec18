// Decides from each stored definition whether and how it is served.
#include "apiserver/hub/definitions.hpp"

#include <algorithm>

#include "libs/api/status.hpp"

namespace kubeloop::apiserver {
namespace {

// Objects with the resource name of a built-in kind would be taken for such, by the authorizer for example.
bool can_be_served(const Outline& outline, const api::Schema& schema) {
  const auto is_same_resource = [&](const auto& kind) { return kind->full_name == outline.metadata.name; };
  const DefinedNames& names = outline.status.acceptedNames;
  return (outline.status.is_true("NamesAccepted") || outline.status.is_true("Established")) &&
         names.plural == outline.spec.names.plural && !names.kind.empty() &&
         std::ranges::any_of(outline.spec.versions, &DefinedVersion::storage) &&
         std::ranges::none_of(schema.kinds(), is_same_resource);
}

bool has_same_spec(const Outline& a, const Outline& b) {
  return a.metadata.uid == b.metadata.uid && a.metadata.generation == b.metadata.generation &&
         a.status.acceptedNames == b.status.acceptedNames;
}

}  // namespace

void Definitions::apply(HubState& hub, const Change& change) {
  if (!change.header) return;
  const std::string& name = change.header->name;
  if (change.header->resource == "apiservices.apiregistration.k8s.io") {
    if (change.header->labels.find(kAutomanagedLabel) != "true") return;
    due_api_services.insert(name);
    return due.notify();
  }
  if (change.header->resource != kDefinitionResource) return;
  Entry& entry = entries_[name];
  const bool is_gone = change.kind == Change::Kind::kDelete;
  const auto before = entry.outline;
  serve(hub, name, entry, is_gone ? nullptr : std::make_shared<const Outline>(read_outline(change.object->stored())));
  // It may have given up a name that another one waits for.
  if (before && (is_gone || !before->status.acceptedNames.plural.empty())) {
    for (const auto& [other_name, other] : entries_) {
      const bool is_waiting = other.outline && other.outline->spec.names != other.outline->status.acceptedNames;
      if (is_waiting && other.outline->spec.group == before->spec.group) due_definitions.insert(other_name);
    }
  }
  if (is_gone) entries_.erase(name);
  due_definitions.insert(name);
  due.notify();
}

void Definitions::serve(HubState& hub, const std::string& name, Entry& entry, std::shared_ptr<const Outline> outline) {
  entry.outline = std::move(outline);
  const api::SchemaPtr schema = hub.serving.schema;
  const bool is_served = entry.outline && can_be_served(*entry.outline, *schema);
  const auto before = entry.served;
  if (!before && !is_served) return;
  const bool is_same = before && is_served && has_same_spec(before->outline(), *entry.outline);
  if (is_same && before->outline().is_terminating() == entry.outline->is_terminating()) return;
  entry.served = is_served ? std::make_shared<const ServedDefinition>(entry.outline, schema->gates()) : nullptr;
  const auto kinds = is_served ? served_kinds(entry.served) : std::vector<api::KindPtr>();
  hub.serving.schema = schema->with_custom_kinds(name, kinds);
  if (is_same) return;
  // Clients watch again, and then get the objects as the new schema has them.
  if (before) hub.watches.end("/registry/" + before->storage().info().storage_prefix + "/");
  for (const auto& definition : {before, entry.served}) {
    if (!definition) continue;
    for (const auto& kind : definition->versions()) {
      due_api_services.insert(kind->info().version + "." + kind->info().group);
    }
  }
}

std::shared_ptr<const Outline> Definitions::find(std::string_view name) const {
  const auto found = entries_.find(name);
  return found == entries_.end() ? nullptr : found->second.outline;
}

bool Definitions::is_current(const CustomKind& kind) const {
  const auto outline = find(kind.info().full_name);
  return outline && has_same_spec(*outline, kind.definition().outline());
}

Result<void> Definitions::check_open(const CustomKind& kind, const std::string& object_name) const {
  const auto outline = find(kind.info().full_name);
  if (!outline || outline->metadata.uid != kind.definition().outline().metadata.uid) {
    return failure(api::unknown_path());
  }
  if (!outline->is_terminating()) return {};
  return failure(api::forbidden(kind.info().full_name, object_name,
                                "create not allowed while custom resource definition is terminating"));
}

}  // namespace kubeloop::apiserver
