// Decides who owns what after a write. The fields of an entry are those of its own version, so objects are compared and
// pruned in the version of each manager.
#include "libs/api/apply/managed_fields.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "libs/api/apply/manager_entries.hpp"
#include "libs/api/apply/reset_fields.hpp"
#include "libs/api/apply/typed_fields.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/codec/zero_values.hpp"
#include "libs/api/patch/client_apply.hpp"
#include "libs/api/status.hpp"

namespace kubeloop::api {
namespace {

using nlohmann::json;

// What nobody owns: what names the object, and what the server sets.
const FieldSet& unowned_fields() {
  static const FieldSet kUnowned = [] {
    FieldSet all;
    for (const char* step : {"f:apiVersion", "f:kind"}) all.inside[step].has_itself = true;
    for (const char* step : {"f:name", "f:namespace", "f:creationTimestamp", "f:selfLink", "f:uid", "f:generation",
                             "f:managedFields", "f:resourceVersion"}) {
      all.inside["f:metadata"].inside[step].has_itself = true;
    }
    return all;
  }();
  return kUnowned;
}

void drop_unowned(FieldSet& fields) {
  if (auto metadata = fields.inside.find("f:metadata"); metadata != fields.inside.end()) {
    metadata->second.has_itself = false;
  }
  fields.remove(unowned_fields());
}

// What a creation is compared with.
json empty_object(const KindInfo& kind) {
  json object = json::object();
  add_zero_values(*kind.type, object);
  return object;
}

ManagerEntry entry_of(const KindInfo& kind, const FieldManager& manager, const char* operation) {
  ManagerEntry entry;
  entry.manager = manager.name;
  entry.operation = operation;
  entry.api_version = kind.api_version();
  entry.subresource = manager.subresource;
  return entry;
}

ManagerEntry& find_or_add(ManagerEntries& entries, ManagerEntry wanted) {
  for (ManagerEntry& one : entries) {
    if (one.is_same_manager(wanted)) return one;
  }
  return entries.emplace_back(std::move(wanted));
}

Result<VersionedObject> in_version(const FieldManager& manager, VersionedObject from, const std::string& version) {
  if (from.kind->api_version() == version) return from;
  if (!manager.convert) return VersionedObject();
  auto converted = manager.convert(std::move(from.object), version);
  if (!converted || !converted->kind) return converted;
  const std::string problem = check_types(*converted->kind->type, converted->object, RepeatedItems::kRefused);
  if (!problem.empty()) return failure(plain_error(problem));
  return converted;
}

Status failed_to(std::string_view step, const Status& why) {
  return plain_error(fmt::format("failed to {}: {}", step, why.message()));
}

// The object before a write, in the other versions that its managers have used.
using OtherVersions = std::map<std::string, VersionedObject>;

// Also drops the entries of versions that do not exist, and adapts the others to the schema of today.
Result<OtherVersions> convert_for_managers(const KindInfo& kind, const json& live, const FieldManager& manager,
                                           ManagerEntries& entries) {
  OtherVersions others;
  const std::string own_version = kind.api_version();
  for (ManagerEntry& entry : entries) {
    const KindInfo* its_kind = &kind;
    if (entry.api_version != own_version) {
      if (!others.contains(entry.api_version)) {
        auto converted = in_version(manager, {&kind, live}, entry.api_version);
        if (!converted) return failure(converted.error());
        others[entry.api_version] = std::move(*converted);
      }
      its_kind = others[entry.api_version].kind;
    }
    if (!its_kind) {
      entry.fields = EntryFields();
    } else if (kind.custom) {
      adapt_to_schema(*its_kind->type, entry.fields.set());
    }
  }
  std::erase_if(entries, [](const ManagerEntry& one) { return one.fields.is_empty(); });
  std::erase_if(others, [](const auto& other) { return other.second.kind == nullptr; });
  return others;
}

using ChangesByVersion = std::map<std::string, FieldChanges>;

Result<ChangesByVersion> changes_by_version(const KindInfo& kind, const json& before, const OtherVersions& others,
                                            const json& after, const FieldManager& manager) {
  ChangesByVersion out;
  auto add = [&](const KindInfo& its_kind, const json& old, const json& now) {
    FieldChanges& changes = out[its_kind.api_version()] = compare_fields(*its_kind.type, old, now);
    // A write to a custom object itself knows the reset fields of its own version only.
    if (kind.custom && &its_kind != &kind && manager.subresource.empty()) return;
    drop_reset_fields(its_kind, manager.subresource, changes.set);
    drop_reset_fields(its_kind, manager.subresource, changes.removed);
  };
  add(kind, before, after);
  for (const auto& [version, old] : others) {
    auto now = in_version(manager, {&kind, after}, version);
    if (!now) return failure(failed_to("convert new object", now.error()));
    add(*old.kind, old.object, now->object);
  }
  return out;
}

void take_changed_fields(ChangesByVersion& changes, ManagerEntries& entries) {
  for (ManagerEntry& entry : entries) {
    entry.fields.remove(changes[entry.api_version].set);
    entry.fields.remove(changes[entry.api_version].removed);
  }
}

// A custom object can be older than its schema, or not yet validated.
std::string custom_type_problem(const KindInfo& kind, const json& object) {
  return kind.custom ? check_types(*kind.type, object, RepeatedItems::kAllowed) : "";
}

// The entries after an update; none if an object does not fit one of the versions.
ManagerEntries updated_entries(const KindInfo& kind, const json& before, const json& after, const FieldManager& manager,
                               ManagerEntries entries) {
  if (!custom_type_problem(kind, before).empty() || !custom_type_problem(kind, after).empty()) return {};
  const auto others = convert_for_managers(kind, before, manager, entries);
  if (!others) return {};
  auto changes = changes_by_version(kind, before, *others, after, manager);
  if (!changes) return {};
  take_changed_fields(*changes, entries);
  FieldSet& gained = (*changes)[kind.api_version()].set;
  drop_unowned(gained);
  if (!gained.is_empty()) {
    ManagerEntry& own = find_or_add(entries, entry_of(kind, manager, ManagerEntry::kUpdate));
    own.fields.set().add(gained);
    own.time = manager.now;
  }
  combine_old_updaters(entries);
  return entries;
}

// The fields of `whole` that `rest` lacks.
FieldSet missing_fields(const VersionedObject& whole, const VersionedObject& rest) {
  const Type& type = *whole.kind->type;
  FieldSet missing = with_enclosing_fields(type, fields_of(type, whole.object));
  missing.remove(with_enclosing_fields(type, fields_of(type, rest.object)));
  return missing;
}

// Restores in `pruned` what `merged` has of `owned`, which are fields of `version`. Both are then in that version.
Result<void> restore_owned(const FieldManager& manager, const std::string& version, FieldSet owned,
                           VersionedObject& merged, VersionedObject& pruned) {
  for (auto [name, object] : {std::pair("merged", &merged), {"pruned", &pruned}}) {
    auto converted = in_version(manager, std::move(*object), version);
    if (!converted) {
      return failure(failed_to(fmt::format("convert {} object at version {}", name, version), converted.error()));
    }
    *object = std::move(*converted);
  }
  const Type& type = *merged.kind->type;
  FieldSet missing = missing_fields(merged, pruned);
  missing.remove(with_enclosing_fields(type, std::move(owned)));
  pruned.object = without_fields(type, merged.object, missing);
  return {};
}

// `object` without what the manager has applied the last time, and what now nobody owns. `owned` has the fields of all
// managers by version, with the new ones of this one.
Result<json> prune_applied(const KindInfo& kind, json object, const FieldManager& manager, ManagerEntry last,
                           std::map<std::string, FieldSet> owned) {
  const auto merged = in_version(manager, {&kind, std::move(object)}, last.api_version);
  if (!merged) return failure(failed_to("convert merged object to last applied version", merged.error()));
  const Type& type = *merged->kind->type;
  const FieldSet last_fields = with_enclosing_fields(type, std::move(last.fields.set()));
  VersionedObject whole = *merged;
  VersionedObject pruned{merged->kind, without_fields(type, merged->object, last_fields)};
  Result<void> restored;
  // This version comes first, because a conversion may need its fields.
  if (auto same = owned.extract(last.api_version)) {
    restored = restore_owned(manager, same.key(), std::move(same.mapped()), whole, pruned);
  }
  for (auto& [version, fields] : owned) {
    if (restored) restored = restore_owned(manager, version, std::move(fields), whole, pruned);
  }
  if (!restored) return failure(plain_error("failed add back owned items: " + restored.error().message()));
  const auto rest = in_version(manager, std::move(pruned), last.api_version);
  if (!rest) {
    const Status why = failed_to("convert pruned object to last applied version", rest.error());
    return failure(plain_error("failed add back dangling items: " + why.message()));
  }
  const FieldSet dropped = missing_fields(*merged, *rest).common_with(last_fields);
  auto result = in_version(manager, {merged->kind, without_fields(type, merged->object, dropped)}, kind.api_version());
  if (!result) return failure(result.error());
  return std::move(result->object);
}

struct Conflict {
  std::string manager;  // as messages name it
  std::vector<std::string> fields;
};

std::string shown_manager(const ManagerEntry& entry) {
  std::string text = go_quoted(entry.manager);
  if (!entry.subresource.empty()) text += fmt::format(" with subresource \"{}\"", entry.subresource);
  if (entry.operation == ManagerEntry::kUpdate) text += " using " + entry.api_version;
  return text;
}

Status conflict_status(const std::vector<Conflict>& conflicts) {
  std::size_t count = 0;
  for (const auto& one : conflicts) count += one.fields.size();
  std::string message = fmt::format("Apply failed with {} conflict{}: ", count, count == 1 ? "" : "s");
  std::vector<StatusCause> causes;
  for (std::size_t i = 0; i < conflicts.size(); ++i) {
    const Conflict& one = conflicts[i];
    for (const auto& field : one.fields) {
      causes.push_back({"FieldManagerConflict", "conflict with " + one.manager, field});
    }
    if (count == 1) {
      message += fmt::format("conflict with {}: {}", one.manager, one.fields.front());
      continue;
    }
    message += fmt::format("{}conflicts with {}:", i == 0 ? "" : "\n", one.manager);
    for (const auto& field : one.fields) message += "\n- " + field;
  }
  Status status(409, "Conflict", std::move(message));
  status.causes() = std::move(causes);
  return status;
}

constexpr const char* kKubectl = "kubectl";

const std::string& last_applied_text(const json& object) {
  return text_at(member_of(member_of(object, "metadata"), "annotations"), kLastApplied);
}

// What client-side apply has set, and nobody has changed since: kubectl may take it over.
FieldSet fields_of_last_apply(const KindInfo& kind, const json& live) {
  const Type& type = *kind.type;
  const json last = json::parse(last_applied_text(live), nullptr, false);
  if (text_at(last, "apiVersion") != kind.api_version() || text_at(last, "kind") != kind.kind) return FieldSet();
  for (const json* object : {&last, &live}) {
    if (!check_types(type, *object, RepeatedItems::kRefused).empty()) return FieldSet();
  }
  FieldSet fields = fields_of(type, last);
  const FieldChanges changes = compare_fields(type, last, live);
  fields.remove(changes.set);
  fields.remove(changes.removed);
  return fields;
}

// Keeps the annotation right for a later client-side apply, if there is one.
void update_last_apply(json configuration, json& object) {
  constexpr std::size_t kMaxBytes = 256 * 1024;  // of all annotations
  if (last_applied_text(object).empty()) return;
  if (member_of(member_of(configuration, "metadata"), "annotations").is_object()) {
    json& given = configuration["metadata"]["annotations"];
    given.erase(kLastApplied);
    std::replace(given.begin(), given.end(), json(), json(""));
  } else if (member_of(configuration, "metadata").is_object()) {
    configuration["metadata"].erase("annotations");
  }
  json& annotations = object["metadata"]["annotations"];
  annotations[kLastApplied] = json_text(configuration) + "\n";
  std::size_t bytes = 0;
  for (const auto& [key, value] : annotations.items()) bytes += key.size() + text_at(annotations, key).size();
  if (bytes > kMaxBytes) annotations.erase(kLastApplied);
}

Result<void> check_conflicts(const KindInfo& kind, const json& live, const FieldManager& manager,
                             ChangesByVersion& changes, ManagerEntries& entries) {
  const FieldSet allowed = manager.name == kKubectl ? fields_of_last_apply(kind, live) : FieldSet();
  std::vector<Conflict> conflicts;
  for (ManagerEntry& entry : entries) {
    FieldSet disputed = entry.fields.set().common_with(changes[entry.api_version].set);
    disputed.remove(allowed);
    if (!disputed.is_empty()) conflicts.push_back(Conflict{shown_manager(entry), disputed.paths()});
  }
  if (conflicts.empty()) return {};
  return failure(conflict_status(conflicts));
}

Status untyped_object(std::string_view what, const json& object, std::string_view after, const std::string& problem) {
  return plain_error(fmt::format("failed to {} ({}){}: {}", what, shown_identity(object), after, problem));
}

// The entries of the live object. If it has none, one manager gets all its fields.
Result<ManagerEntries> entries_before_apply(const KindInfo& kind, const json& live, const FieldManager& manager) {
  ManagerEntries entries = read_managers(live);
  if (const std::string problem = custom_type_problem(kind, live); !problem.empty()) {
    if (!entries.empty()) return failure(untyped_object("create typed live object", live, "", problem));
    return failure(untyped_object("create manager for existing fields: failed to convert new object", live,
                                  " to smd typed", problem));
  }
  if (!entries.empty() || live.empty()) return entries;
  FieldManager first = manager;
  first.name = "before-first-apply";
  return updated_entries(kind, empty_object(kind), live, first, {});
}

std::string shown_kind(const json& object) {
  const std::string& version = text_at(object, "apiVersion");
  return fmt::format("{}{}, Kind={}", version.contains('/') ? "" : "/", version, text_at(object, "kind"));
}

Result<void> check_configuration(const KindInfo& kind, const json& configuration) {
  if (text_at(configuration, "apiVersion") != kind.api_version() || text_at(configuration, "kind") != kind.kind) {
    return failure(bad_request("invalid object type: " + shown_kind(configuration)));
  }
  if (member_of(member_of(configuration, "metadata"), "managedFields").is_array()) {
    return failure(bad_request("metadata.managedFields must be nil"));
  }
  const std::string problem = check_types(*kind.type, configuration, RepeatedItems::kRefused);
  if (problem.empty()) return {};
  return failure(untyped_object("create typed patch object", configuration, "", problem));
}

}  // namespace

std::string shown_identity(const json& object) {
  const json& metadata = member_of(object, "metadata");
  return fmt::format("{}/{}; {}", text_at(metadata, "namespace"), text_at(metadata, "name"), shown_kind(object));
}

void record_creation(const KindInfo& kind, const FieldManager& manager, json& object) {
  json empty = empty_object(kind);
  ManagerEntries entries = read_managers(object);
  if (!entries.empty() || kind.custom) {
    empty["apiVersion"] = kind.api_version();
    empty["kind"] = kind.kind;
    if (kind.custom) empty.erase("metadata");
    return write_managers(kind, updated_entries(kind, empty, object, manager, std::move(entries)), object);
  }
  // The same for the usual case, without making a set.
  FieldSet left_out = unowned_fields();
  left_out.add(reset_fields(kind, ""));
  std::string fields;
  append_fields_of_new(*kind.type, empty, object, left_out, fields);
  ManagerEntry& own = entries.emplace_back(entry_of(kind, manager, ManagerEntry::kUpdate));
  own.time = manager.now;
  own.fields.keep(std::move(fields));
  write_managers(kind, std::move(entries), object);
}

void record_update(const KindInfo& kind, const json& before, const FieldManager& manager, json& after) {
  // Clients that know nothing of managedFields leave them out. A list with one empty entry removes all.
  const json& given = member_of(member_of(after, "metadata"), "managedFields");
  const bool may_give = manager.subresource.empty();
  const bool is_reset = may_give && given.is_array() && given.size() == 1 && given[0] == json::object();
  ManagerEntries entries = may_give ? read_managers(after) : ManagerEntries();
  if (entries.empty() && !is_reset) entries = read_managers(before);
  if (!entries.empty()) entries = updated_entries(kind, before, after, manager, std::move(entries));
  write_managers(kind, std::move(entries), after);
}

bool is_same_but_times(const json& before, const json& after) {
  auto is_same_but = [](const json& a, const json& b, std::string_view left_out) {
    return a.size() == b.size() && std::ranges::all_of(a.items(), [&](const auto& one) {
             return one.key() == left_out || (b.contains(one.key()) && one.value() == b[one.key()]);
           });
  };
  const json& old = member_of(before, "metadata");
  const json& now = member_of(after, "metadata");
  if (!is_same_but(before, after, "metadata") || !is_same_but(old, now, "managedFields")) return false;
  auto without_times = [](const json& metadata) {
    json list = json::parse(json_text(member_of(metadata, "managedFields")), nullptr, false);
    for (json& one : list) {
      if (one.is_object()) one.erase("time");
    }
    return list;
  };
  return without_times(old) == without_times(now);
}

Result<json> apply_configuration(const KindInfo& kind, const json& live, const json& configuration,
                                 const FieldManager& manager, bool is_forced) {
  if (auto ok = check_configuration(kind, configuration); !ok) return failure(ok.error());
  auto entries = entries_before_apply(kind, live, manager);
  if (!entries) return failure(entries.error());
  auto others = convert_for_managers(kind, live, manager, *entries);
  if (!others) return failure(others.error());

  ManagerEntry own = entry_of(kind, manager, ManagerEntry::kApply);
  ManagerEntry last = find_or_add(*entries, own);
  std::erase_if(*entries, [&](const ManagerEntry& one) { return one.is_same_manager(own); });
  if (std::ranges::count(*entries, last.api_version, &ManagerEntry::api_version) == 0) others->erase(last.api_version);
  own.fields.set() = fields_of(*kind.type, configuration);
  drop_reset_fields(kind, manager.subresource, own.fields.set());

  Result<json> merged = merge_fields(*kind.type, live, configuration);
  own.time = last.time;
  if (!last.fields.is_empty()) {
    std::map<std::string, FieldSet> owned{{own.api_version, own.fields.set()}};
    for (ManagerEntry& one : *entries) owned[one.api_version].add(one.fields.set());
    merged = prune_applied(kind, std::move(*merged), manager, std::move(last), std::move(owned));
    if (!merged) return failure(failed_to("prune fields", merged.error()));
  }

  auto changes = changes_by_version(kind, live, *others, *merged, manager);
  if (!changes) return failure(changes.error());
  if (!is_forced) {
    if (auto ok = check_conflicts(kind, live, manager, *changes, *entries); !ok) return failure(ok.error());
  }
  take_changed_fields(*changes, *entries);
  if (*merged != live) own.time = manager.now;
  if (manager.name == kKubectl) update_last_apply(configuration, *merged);
  drop_unowned(own.fields.set());
  entries->push_back(std::move(own));
  write_managers(kind, std::move(*entries), *merged);
  return merged;
}

}  // namespace kubeloop::api
