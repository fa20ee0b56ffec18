// Reads, changes and writes the list of managers of an object.
#include "libs/api/apply/managed_fields.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <tuple>
#include <utility>

#include "libs/api/apply/typed_fields.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/patch/client_apply.hpp"

namespace kubeloop::api {
namespace {

using nlohmann::json;

constexpr const char* kApply = "Apply";
constexpr const char* kUpdate = "Update";
// More managers that update are combined into one.
constexpr std::size_t kMaxUpdaters = 10;

// The fields of an entry, as text until somebody needs the set: most writes concern few managers.
class EntryFields {
 public:
  void keep(std::string_view text) { text_ = text; }
  FieldSet& set() {
    if (text_.empty()) return set_;
    PlainJson text(std::exchange(text_, std::string_view()));
    set_.read_plain(text);
    return set_;
  }
  // False when no field can be in both, as far as the first steps show.
  bool may_share(const FieldSet& other) const {
    return text_.empty() || std::ranges::any_of(other.inside, [&](const auto& part) {
             return text_.find('"' + part.first + '"') != std::string_view::npos;
           });
  }
  void remove(const FieldSet& other) {
    if (may_share(other)) set().remove(other);
  }
  bool is_empty() const { return text_.empty() ? set_.is_empty() : text_ == "{}"; }
  void append_to(std::string& out) const { text_.empty() ? set_.append_to(out) : void(out += text_); }

 private:
  std::string_view text_;
  FieldSet set_;
};

struct Entry {
  std::string manager, operation, api_version, subresource, time;
  EntryFields fields;

  // An applier has one entry, whatever version it applies.
  bool is_same_manager(const Entry& other) const {
    return std::tie(manager, operation, subresource) == std::tie(other.manager, other.operation, other.subresource) &&
           (operation == kApply || api_version == other.api_version);
  }
};
using Entries = std::vector<Entry>;

// Reads one entry: each member is a text, but for the fields. False as PlainJson::skip().
bool read_plain_entry(PlainJson& text, Entry& out, std::string& fields_type) {
  if (!text.take('{')) return false;
  do {
    std::string_view name, value;
    if (text.peek() != '"' || !text.string(name)) return false;
    std::string* member = name == "manager"       ? &out.manager
                          : name == "operation"   ? &out.operation
                          : name == "apiVersion"  ? &out.api_version
                          : name == "subresource" ? &out.subresource
                          : name == "time"        ? &out.time
                          : name == "fieldsType"  ? &fields_type
                                                  : nullptr;
    const bool is_fields = name == "fieldsV1";
    if (!text.take(':') || (!is_fields && !member)) return false;
    if (is_fields) {
      text.peek();
      const char* from = text.at();
      if (!text.skip(0)) return false;
      out.fields.keep({from, text.at()});
      continue;
    }
    if (text.peek() != '"' || !text.string(value)) return false;
    *member = value;
  } while (text.take(','));
  return text.take('}');
}

bool read_plain_entries(std::string_view list, Entries& out) {
  PlainJson text(list);
  if (!text.take('[')) return false;
  do {
    std::string fields_type;
    if (!read_plain_entry(text, out.emplace_back(), fields_type) || fields_type != "FieldsV1") return false;
  } while (text.take(','));
  return text.take(']');
}

// `text` is the JSON of managedFields, which must outlive the entries. Nothing when it is not a list that this server
// could have written.
std::optional<Entries> read_entries(std::string_view text) {
  Entries out;
  if (!read_plain_entries(text, out)) {
    out.clear();
    const json list = json::parse(text, nullptr, false);
    if (!list.is_array()) return std::nullopt;
    for (const json& one : list) {
      if (text_at(one, "fieldsType") != "FieldsV1") return std::nullopt;
      Entry& entry = out.emplace_back();
      entry.manager = text_at(one, "manager");
      entry.operation = text_at(one, "operation");
      entry.api_version = text_at(one, "apiVersion");
      entry.subresource = text_at(one, "subresource");
      entry.time = text_at(one, "time");
      entry.fields.set() = FieldSet::read(member_of(one, "fieldsV1"));
    }
  }
  auto is_known = [](const Entry& one) { return one.operation == kApply || one.operation == kUpdate; };
  if (!std::ranges::all_of(out, is_known)) return std::nullopt;
  return out;
}

// Combines the oldest updaters when there are too many.
void combine_old_updaters(Entries& entries) {
  constexpr const char* kCombined = "ancient-changes";
  auto is_updater = [](const Entry& one) { return one.operation == kUpdate && one.manager != kCombined; };
  auto count = static_cast<std::size_t>(std::ranges::count_if(entries, is_updater));
  for (; count > kMaxUpdaters; --count) {
    auto oldest = entries.end();
    for (auto it = entries.begin(); it != entries.end(); ++it) {
      if (is_updater(*it) && (oldest == entries.end() || it->time < oldest->time)) oldest = it;
    }
    Entry moved = std::move(*oldest);
    entries.erase(oldest);
    moved.manager = kCombined;
    moved.subresource.clear();
    auto same = std::ranges::find_if(entries, [&](const Entry& one) { return one.is_same_manager(moved); });
    if (same == entries.end()) {
      entries.push_back(std::move(moved));
    } else {
      same->fields.set().add(moved.fields.set());
      same->time = std::max(same->time, moved.time);
    }
  }
}

// Appends an entry with the members in Kubernetes' order, because people read them: in a custom object, from a to z.
// `append_fields` appends the value of fieldsV1.
template <class AppendFields>
void append_entry(std::string& out, const KindInfo& kind, const Entry& entry, AppendFields append_fields) {
  auto append = [&out](std::string_view name, const std::string& value) {
    if (out.back() != '{') out += ',';
    append_name(out, name);
    append_document(out, json(value));
  };
  auto append_manager = [&] {
    append("manager", entry.manager);
    append("operation", entry.operation);
  };
  out += '{';
  if (!kind.custom) append_manager();
  append("apiVersion", entry.api_version);
  if (!kind.custom && !entry.time.empty()) append("time", entry.time);
  out += R"(,"fieldsType":"FieldsV1","fieldsV1":)";
  append_fields();
  if (kind.custom) append_manager();
  if (!entry.subresource.empty()) append("subresource", entry.subresource);
  if (kind.custom && !entry.time.empty()) append("time", entry.time);
  out += '}';
}

void write_entries(const KindInfo& kind, Entries entries, json& object) {
  std::erase_if(entries, [](const Entry& one) { return one.fields.is_empty(); });
  combine_old_updaters(entries);
  auto order = [](const Entry& one) {
    return std::tie(one.operation, one.time, one.manager, one.api_version, one.subresource);
  };
  std::ranges::stable_sort(entries, [&](const Entry& a, const Entry& b) { return order(a) < order(b); });
  json& metadata = object["metadata"];
  if (entries.empty()) {
    metadata.erase("managedFields");
    return;
  }
  std::string text = "[";
  for (const Entry& entry : entries) {
    if (text.size() > 1) text += ',';
    append_entry(text, kind, entry, [&] { entry.fields.append_to(text); });
  }
  text += ']';
  metadata["managedFields"] = kept_text(text);
}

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

bool has_status_path(const KindInfo& kind) {
  return std::ranges::find(kind.subresources, "status", &SubresourceInfo::name) != kind.subresources.end();
}

// Takes out what nobody owns, and what this path does not write.
void drop_unowned(FieldSet& fields, const KindInfo& kind, const std::string& subresource) {
  if (has_status_path(kind)) fields.inside.erase(subresource == "status" ? "f:spec" : "f:status");
  fields.has_itself = false;
  for (const auto& [step, part] : unowned_fields().inside) {
    auto it = fields.inside.find(step);
    if (it == fields.inside.end()) continue;
    it->second.has_itself = false;
    for (const auto& [name, unused] : part.inside) it->second.inside.erase(name);
    if (part.has_itself || it->second.is_empty()) fields.inside.erase(it);
  }
}

Entry& find_entry(Entries& entries, const FieldManager& manager, const char* operation, const std::string& version) {
  Entry wanted;
  wanted.manager = manager.name;
  wanted.operation = operation;
  wanted.api_version = version;
  wanted.subresource = manager.subresource;
  for (Entry& one : entries) {
    if (one.is_same_manager(wanted)) return one;
  }
  return entries.emplace_back(std::move(wanted));
}

// What a write by `manager` changes of what can be owned.
FieldChanges owned_changes(const KindInfo& kind, const json& before, const json& after, const FieldManager& manager) {
  FieldChanges changes = compare_fields(*kind.type, before, after);
  drop_unowned(changes.set, kind, manager.subresource);
  drop_unowned(changes.removed, kind, manager.subresource);
  return changes;
}

void record_changes(const KindInfo& kind, const FieldChanges& changes, const FieldManager& manager, Entries& entries) {
  for (Entry& entry : entries) {
    entry.fields.remove(changes.set);
    entry.fields.remove(changes.removed);
  }
  if (changes.set.is_empty() || manager.owns_nothing) return;
  Entry& own = find_entry(entries, manager, kUpdate, kind.api_version());
  own.fields.set().add(changes.set);
  own.time = manager.now;
}

struct Conflict {
  std::string manager;  // as messages name it
  std::vector<std::string> fields;
};

std::string shown_manager(const Entry& entry, const std::string& version) {
  std::string text = fmt::format("\"{}\"", entry.manager);
  if (!entry.subresource.empty()) text += fmt::format(" with subresource \"{}\"", entry.subresource);
  if (entry.operation == kUpdate) text += " using " + (version.empty() ? entry.api_version : version);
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
  status.causes = std::move(causes);
  return status;
}

constexpr const char* kKubectl = "kubectl";

// What client-side apply has set, and nobody has changed since: kubectl may take it over.
FieldSet fields_of_last_apply(const Type& type, const json& live) {
  const json& text = member_of(member_of(member_of(live, "metadata"), "annotations"), kLastApplied);
  if (!text.is_string()) return FieldSet();
  const json last = json::parse(text.get_ref<const std::string&>(), nullptr, false);
  if (!last.is_object()) return FieldSet();
  FieldSet fields = fields_of(type, last);
  FieldChanges changes = compare_fields(type, last, live);
  fields.remove(changes.set);
  fields.remove(changes.removed);
  return fields;
}

// Keeps the annotation right for a later client-side apply, if there is one.
void update_last_apply(json configuration, json& object) {
  constexpr std::size_t kMaxBytes = 256 * 1024;  // of all annotations
  json& metadata = object["metadata"];
  if (!member_of(member_of(metadata, "annotations"), kLastApplied).is_string()) return;
  auto annotations = configuration["metadata"].find("annotations");
  if (annotations != configuration["metadata"].end() && annotations->is_object()) annotations->erase(kLastApplied);
  std::string text = json_text(configuration) + "\n";
  if (text.size() < kMaxBytes) metadata["annotations"][kLastApplied] = std::move(text);
}

}  // namespace

void record_creation(const KindInfo& kind, const FieldManager& manager, json& object) {
  static const FieldSet kLeftOut = [] {
    FieldSet all = unowned_fields();
    all.inside["f:status"].has_itself = true;
    return all;
  }();
  json& metadata = object["metadata"];
  metadata.erase("managedFields");
  Entry entry;
  entry.manager = manager.name;
  entry.operation = kUpdate;
  entry.api_version = kind.api_version();
  entry.time = manager.now;
  std::string text = "[";
  bool has_fields = false;
  append_entry(text, kind, entry, [&] {
    const std::size_t length = text.size();
    append_fields_of_new(*kind.type, object, kind.custom && !has_status_path(kind) ? unowned_fields() : kLeftOut, text);
    has_fields = std::string_view(text).substr(length) != "{}";
  });
  if (!has_fields) return;
  text += ']';
  metadata["managedFields"] = kept_text(text);
}

void record_update(const KindInfo& kind, const json& before, const FieldManager& manager, json& after) {
  const json& known = member_of(member_of(before, "metadata"), "managedFields");
  json& metadata = after["metadata"];
  json given = member_of(metadata, "managedFields");
  metadata.erase("managedFields");
  // A list with one empty entry removes all. Clients that know nothing of managedFields leave them out.
  const bool is_reset = given.is_array() && given.size() == 1 && given[0].is_object() && given[0].empty();
  if (is_reset || known.is_null()) return;
  FieldChanges changes = owned_changes(kind, before, after, manager);
  const std::string known_text = json_text(known);
  const std::string text = given.empty() ? known_text : json_text(given);
  if (text == known_text && changes.set.is_empty() && changes.removed.is_empty()) {
    metadata["managedFields"] = known;
    return;
  }
  auto entries = read_entries(text);
  if (!entries || entries->empty()) entries = read_entries(known_text);
  if (!entries) entries.emplace();
  record_changes(kind, changes, manager, *entries);
  write_entries(kind, std::move(*entries), after);
}

bool is_same_but_times(const json& before, const json& after) {
  if (before.size() != after.size()) return false;
  for (const auto& [name, value] : after.items()) {
    if (name != "metadata" && value != member_of(before, name)) return false;
  }
  auto without_times = [](const json& object) {
    json metadata = member_of(object, "metadata");
    json& list = metadata["managedFields"];
    list = json::parse(json_text(list), nullptr, false);
    for (json& one : list) {
      if (one.is_object()) one.erase("time");
    }
    return metadata;
  };
  return without_times(before) == without_times(after);
}

Result<json> apply_configuration(const KindInfo& kind, const json& live, const json& configuration,
                                 const FieldManager& manager, bool is_forced) {
  const Type& type = *kind.type;
  const json& known = member_of(member_of(live, "metadata"), "managedFields");
  const std::string known_text = json_text(known);
  auto read = known.is_null() ? std::nullopt : read_entries(known_text);
  Entries entries = read ? std::move(*read) : Entries();
  if (entries.empty() && !live.empty()) {
    FieldManager first;
    first.name = "before-first-apply";
    first.now = manager.now;
    record_changes(kind, owned_changes(kind, json::object(), live, first), first, entries);
  }
  Entry own = find_entry(entries, manager, kApply, kind.api_version());
  std::erase_if(entries, [&](const Entry& one) { return one.is_same_manager(own); });
  own.api_version = kind.api_version();
  FieldSet applied = fields_of(type, configuration);
  drop_unowned(applied, kind, manager.subresource);

  json merged = merge_fields(type, live.empty() ? configuration : live, configuration);
  FieldSet owned = applied;
  for (Entry& one : entries) owned.add(one.fields.set());
  owned.inside["f:metadata"].has_itself = true;  // its name is nobody's, but must stay
  remove_fields(type, merged, own.fields.set(), owned);

  FieldChanges changes = owned_changes(kind, live, merged, manager);
  std::vector<Conflict> conflicts;
  FieldSet disputed;
  for (Entry& entry : entries) {
    FieldSet common = entry.fields.set().common_with(changes.set);
    if (!common.is_empty()) conflicts.push_back(Conflict{shown_manager(entry, manager.shown_version), common.paths()});
    disputed.add(common);
    entry.fields.remove(changes.set);
    entry.fields.remove(changes.removed);
  }
  if (manager.name == kKubectl) disputed.remove(fields_of_last_apply(type, live));
  if (!disputed.is_empty() && !is_forced && !live.empty()) return failure(conflict_status(conflicts));
  if (manager.name == kKubectl) update_last_apply(configuration, merged);
  own.fields.set() = std::move(applied);
  const bool is_changed = live.empty() || !changes.set.is_empty() || !changes.removed.is_empty();
  if (is_changed) own.time = manager.now;
  entries.push_back(std::move(own));
  write_entries(kind, std::move(entries), merged);
  return merged;
}

}  // namespace kubeloop::api
