// Walks through objects by their types. A Slot is a place in an object: a field, a key of a map, or an item of a list.
#include "libs/api/apply/typed_fields.hpp"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/patch/merge_list.hpp"

namespace kubeloop::api {
namespace {

using nlohmann::json;

const json kNothing;

bool is_blank(const json& value) {
  return value.is_null() || (value.is_structured() && value.empty());
}

enum class Form : std::uint8_t { kLeaf, kStruct, kMap, kKeyedList, kSet };

struct Slot {
  Form form = Form::kLeaf;
  const Field* field = nullptr;  // what `form` says about lists and maps is in here
  const Type* type = nullptr;    // of a struct
  // Go writes the field even if it is empty, so nobody adds or removes it.
  bool is_always_there = false;
  bool is_named = false;  // a field of a struct, not a key or an item
  bool is_open = false;   // any value of a custom object: only an object has parts

  bool is_leaf(const json& value) const { return form == Form::kLeaf || (is_open && !value.is_object()); }
  // Only in a custom object is a null not the same as nothing. Its types have no name.
  bool holds(const json& part) const { return type && type->name.empty() ? &part != &kNothing : !part.is_null(); }
};

Slot slot_of_struct(const Type* type, bool is_atomic) {
  Slot slot;
  slot.type = type;
  slot.form = type == nullptr || type->is_atomic || is_atomic ? Form::kLeaf : Form::kStruct;
  return slot;
}

Slot slot_of(const Field& field) {
  const bool is_atomic = field.list_type == "atomic";
  Slot slot;
  if (field.shape == Shape::kOne) {
    slot = slot_of_struct(field.type, is_atomic);
    slot.is_always_there = field.type != nullptr && !field.is_pointer && !field.is_omitted_when_zero;
    slot.is_open = field.type != nullptr && field.scalar == Scalar::kRaw;
  } else if (field.shape == Shape::kMap) {
    slot.form = is_atomic ? Form::kLeaf : Form::kMap;
    slot.is_always_there = !field.is_omitted_when_empty;
  } else {
    slot.form = field.list_type == "map" ? Form::kKeyedList : field.list_type == "set" ? Form::kSet : Form::kLeaf;
    slot.is_always_there = !field.is_omitted_when_empty;
  }
  slot.field = &field;
  return slot;
}

// The slot of one item or of one value inside of `parent`.
Slot slot_inside(const Slot& parent, std::string_view name) {
  if (parent.form == Form::kSet || parent.form == Form::kLeaf) return Slot();
  if (parent.form != Form::kStruct) {
    return parent.field->inner ? slot_of(*parent.field->inner) : slot_of_struct(parent.field->type, false);
  }
  const Field* field = parent.type->find(name);
  if (!field && parent.type->other_fields) return slot_of(*parent.type->other_fields);
  Slot slot = field ? slot_of(*field) : Slot();
  slot.is_named = true;
  return slot;
}

// `k:{"containerPort":80,"protocol":"TCP"}`; absent keys have their default.
std::string keys_of(const Field& list, const json& item) {
  std::string out = "k:{";
  for (const auto& key : list.list_map_keys) {
    const json* value = &member_of(item, key);
    const Field* field = list.type && value->is_null() ? list.type->find(key) : nullptr;
    if (field && !field->default_value.is_discarded()) value = &field->default_value;
    if (value->is_null()) continue;
    if (out.back() != '{') out += ',';
    append_name(out, key);
    append_document(out, *value);
  }
  return out + "}";
}

// Calls `visit(step, name, part)` for everything directly inside of `value`.
template <class Visit>
void for_each_part(const Slot& slot, const json& value, Visit visit) {
  if (slot.form == Form::kStruct || slot.form == Form::kMap) {
    if (!value.is_object()) return;
    for (const auto& [name, part] : value.get_ref<const json::object_t&>()) visit("f:" + name, name, part);
  } else if (value.is_array()) {
    for (const auto& item : value) {
      visit(slot.form == Form::kSet ? "v:" + json_text(item) : keys_of(*slot.field, item), std::string(), item);
    }
  }
}

FieldSet set_fields(const Slot& slot, const json& value) {
  FieldSet out;
  if (slot.is_leaf(value) || is_blank(value)) {
    out.has_itself = true;
    return out;
  }
  for_each_part(slot, value, [&](std::string step, const std::string& name, const json& part) {
    const Slot place = slot_inside(slot, name);
    FieldSet inside = set_fields(place, part);
    if (!place.is_named) inside.has_itself = true;
    out.put(std::move(step), std::move(inside));
  });
  return out;
}

// Calls `visit(step, name, before, after)` for everything that is directly inside of one of them; a missing value is
// null. `step` is a function, because most callers need it only for what has changed.
template <class Visit>
void for_each_pair(const Slot& slot, const json& before, const json& after, Visit visit) {
  if (slot.form == Form::kStruct || slot.form == Form::kMap) {
    static const json kEmpty = json::object();
    const auto& old = (before.is_object() ? before : kEmpty).get_ref<const json::object_t&>();
    const auto& now = (after.is_object() ? after : kEmpty).get_ref<const json::object_t&>();
    auto a = old.begin();
    auto b = now.begin();
    while (a != old.end() || b != now.end()) {
      const int order = a == old.end() ? 1 : b == now.end() ? -1 : a->first.compare(b->first);
      const std::string& name = order <= 0 ? a->first : b->first;
      visit([&] { return "f:" + name; }, name, order <= 0 ? a->second : kNothing, order >= 0 ? b->second : kNothing);
      if (order <= 0) ++a;
      if (order >= 0) ++b;
    }
    return;
  }
  std::map<std::string, std::pair<const json*, const json*>> items;
  auto add_old = [&](std::string step, const std::string&, const json& item) {
    items.try_emplace(std::move(step), &item, &kNothing);
  };
  auto add_new = [&](std::string step, const std::string&, const json& item) {
    items.try_emplace(std::move(step), &kNothing, &kNothing).first->second.second = &item;
  };
  for_each_part(slot, before, add_old);
  for_each_part(slot, after, add_new);
  for (const auto& [step, pair] : items) visit([&] { return step; }, std::string(), *pair.first, *pair.second);
}

// `had` and `has` say whether the value exists; Go's structs exist even if the JSON has nothing.
FieldChanges compare(const Slot& slot, const json& before, bool had, const json& after, bool has) {
  FieldChanges out;
  if (!had && !has) return out;
  const bool is_same_size = is_blank(before) && is_blank(after);
  if (slot.form != Form::kLeaf && !is_same_size) {
    for_each_pair(slot, before, after, [&](auto step, const std::string& name, const json& old, const json& now) {
      if (old == now && slot.holds(old) == slot.holds(now)) return;
      const Slot inside = slot_inside(slot, name);
      FieldChanges changes = compare(inside, old, slot.holds(old) || (had && inside.is_always_there), now,
                                     slot.holds(now) || (has && inside.is_always_there));
      if (!changes.set.is_empty()) out.set.put(step(), std::move(changes.set));
      if (!changes.removed.is_empty()) out.removed.put(step(), std::move(changes.removed));
    });
  }
  if (!had) out.set.has_itself = true;
  if (!has) out.removed.has_itself = true;
  const bool is_leaf = slot.is_leaf(before) || slot.is_leaf(after);
  if (had && has && is_leaf && !is_same_size && before != after) out.set.has_itself = true;
  return out;
}

// compare() for a value that is new, straight to text. False, and nothing appended, when nothing is set.
bool append_new(const Slot& slot, const json& value, bool had, const FieldSet& left_out, std::string& out) {
  if (had && is_blank(value)) return false;
  out += '{';
  if (!slot.is_leaf(value) && !is_blank(value)) {
    if (!had) out += R"(".":{})";
    auto append = [&](std::string_view step, std::string_view name, const json& part) {
      const FieldSet& left_out_inside = left_out.inside.empty() ? left_out : left_out.at(step);
      if (!slot.holds(part) || left_out_inside.has_itself) return;
      const Slot inside = slot_inside(slot, name);
      const std::size_t length = out.size();
      if (out.back() != '{') out += ',';
      append_name(out, step);
      if (!append_new(inside, part, had && inside.is_always_there, left_out_inside, out)) out.resize(length);
    };
    if (value.is_object()) {
      std::string step = "f:";
      for (const auto& [name, part] : value.get_ref<const json::object_t&>()) {
        step.erase(2).append(name);
        append(step, name, part);
      }
    } else {
      std::map<std::string, const json*> items;
      for_each_part(slot, value, [&](std::string step, const std::string&, const json& item) {
        items.try_emplace(std::move(step), &item);
      });
      for (const auto& [step, item] : items) append(step, std::string(), *item);
    }
    if (out.back() == '{') {
      out.pop_back();
      return false;
    }
  }
  out += '}';
  return true;
}

json merge(const Slot& slot, json live, const json& applied);

// Shared items are in the order in which they were applied; the others of `live` stay where they are between them.
json merge_items(const Slot& slot, json live, const json& applied) {
  std::map<std::string, json*> current;
  std::vector<std::string> live_steps;
  std::size_t at = 0;
  for_each_part(slot, live, [&](std::string step, const std::string&, const json&) {
    current.emplace(step, &live[at++]);
    live_steps.push_back(std::move(step));
  });
  struct Item {
    std::string step;
    const json* value;
  };
  std::vector<Item> wanted;
  std::map<std::string, bool> is_done;
  for_each_part(slot, applied, [&](std::string step, const std::string&, const json& item) {
    is_done.emplace(step, false);
    wanted.push_back(Item{std::move(step), &item});
  });
  json out = json::array();
  std::size_t next = 0;
  auto take_next = [&] {
    const Item& item = wanted[next++];
    is_done[item.step] = true;
    auto known = current.find(item.step);
    const bool is_new = known == current.end();
    out.push_back(is_new ? *item.value : merge(slot_inside(slot, ""), std::move(*known->second), *item.value));
  };
  for (const auto& step : live_steps) {
    auto shared = is_done.find(step);
    if (shared == is_done.end()) out.push_back(std::move(*current.at(step)));
    while (shared != is_done.end() && !shared->second) take_next();
  }
  while (next < wanted.size()) take_next();
  return out;
}

json merge(const Slot& slot, json live, const json& applied) {
  const bool has_parts = applied.is_structured() && live.type() == applied.type();
  if (slot.is_leaf(applied) || !has_parts) return applied;
  if (slot.form == Form::kStruct || slot.form == Form::kMap) {
    for (const auto& [name, part] : applied.get_ref<const json::object_t&>()) {
      json& target = live[name];
      target = merge(slot_inside(slot, name), std::move(target), part);
    }
    return live;
  }
  return merge_items(slot, std::move(live), applied);
}

void drop(const Slot& slot, json& value, const FieldSet& dropped, const FieldSet& owned) {
  if (slot.is_leaf(value) || dropped.inside.empty()) return;
  std::vector<std::string> steps;
  for_each_part(slot, value,
                [&](std::string step, const std::string&, const json&) { steps.push_back(std::move(step)); });
  auto it = value.begin();
  for (std::size_t at = 0; at < steps.size(); ++at) {
    const Slot inside = slot_inside(slot, value.is_object() ? it.key() : std::string());
    // A field of a struct is in a set as soon as something inside of it is.
    auto has = [&](const FieldSet& set) { return set.has_itself || (inside.is_named && !set.inside.empty()); };
    const FieldSet& lost = dropped.at(steps[at]);
    const FieldSet& kept = owned.at(steps[at]);
    if (has(lost) && !has(kept) && kept.inside.empty()) {
      it = value.erase(it);
      continue;
    }
    drop(inside, *it, lost, kept);
    ++it;
  }
}

using Errors = std::vector<std::string>;

void find_struct_errors(const Type& type, const json& value, const std::string& path, Errors& errors);
void find_field_errors(const Field& field, const json& value, const std::string& path, Errors& errors);

// What Go calls the type of a value in JSON.
const char* go_type_of(const json& value) {
  if (value.is_string()) return "string";
  if (value.is_boolean()) return "bool";
  if (value.is_object()) return "map[string]interface {}";
  return value.is_array() ? "[]interface {}" : "int64";
}

void find_value_errors(const Field& field, const json& value, const std::string& path, Errors& errors) {
  if (field.inner) return find_field_errors(*field.inner, value, path, errors);
  if (value.is_null() || field.scalar == Scalar::kRaw || (field.type && field.type->is_either)) return;
  if (field.type) return find_struct_errors(*field.type, value, path, errors);
  const Scalar scalar = field.scalar;
  const bool is_number = scalar == Scalar::kInt32 || scalar == Scalar::kInt64 || scalar == Scalar::kDouble;
  if (is_number && !value.is_number()) {
    errors.push_back(fmt::format("{}: expected numeric (int or float), got {}", path, go_type_of(value)));
  } else if (scalar == Scalar::kString && !value.is_string()) {
    errors.push_back(fmt::format("{}: expected string, got &value.valueUnstructured{{Value:{}}}", path, value.dump()));
  } else if (scalar == Scalar::kBool && !value.is_boolean()) {
    errors.push_back(fmt::format("{}: expected boolean, got &{{{}}}", path, merge_list::go_printed(value)));
  }
}

void find_field_errors(const Field& field, const json& value, const std::string& path, Errors& errors) {
  if (value.is_null()) return;
  if (field.shape == Shape::kOne) return find_value_errors(field, value, path, errors);
  const bool is_list = field.shape == Shape::kList;
  if (is_list ? !value.is_array() : !value.is_object()) {
    errors.push_back(
        fmt::format("{}: expected {}, got &{{{}}}", path, is_list ? "list" : "map", merge_list::go_printed(value)));
    return;
  }
  const Slot slot = slot_of(field);
  if (is_list && slot.form == Form::kLeaf) {
    for (std::size_t i = 0; i < value.size(); ++i) {
      find_value_errors(field, value[i], fmt::format("{}[{}]", path, i), errors);
    }
    return;
  }
  if (!is_list) {
    for (const auto& [key, part] : value.items()) find_value_errors(field, part, path + "." + key, errors);
    return;
  }
  std::set<std::string> seen;
  for_each_part(slot, value, [&](const std::string& step, const std::string&, const json& part) {
    if (seen.insert(step).second) return find_value_errors(field, part, path + shown_step(step), errors);
    errors.push_back(fmt::format("{}: duplicate entries for key {}", path, shown_step(step)));
  });
}

void find_struct_errors(const Type& type, const json& value, const std::string& path, Errors& errors) {
  if (!value.is_object()) {
    errors.push_back(fmt::format("{}: expected map, got &{{{}}}", path, merge_list::go_printed(value)));
    return;
  }
  for (const auto& [name, part] : value.items()) {
    const std::string inside = path + "." + name;
    if (const Field* field = type.find(name)) {
      find_field_errors(*field, part, inside, errors);
    } else if (type.other_fields) {
      find_field_errors(*type.other_fields, part, inside, errors);
    } else {
      errors.push_back(inside + ": field not declared in schema");
    }
  }
}

}  // namespace

FieldSet fields_of(const Type& type, const json& object) {
  return set_fields(slot_of_struct(&type, false), object);
}

FieldChanges compare_fields(const Type& type, const json& before, const json& after) {
  return compare(slot_of_struct(&type, false), before, true, after, true);
}

void append_fields_of_new(const Type& type, const json& object, const FieldSet& left_out, std::string& out) {
  if (!append_new(slot_of_struct(&type, false), object, true, left_out, out)) out += "{}";
}

json merge_fields(const Type& type, json live, const json& applied) {
  return merge(slot_of_struct(&type, false), std::move(live), applied);
}

std::string check_applied(const Type& type, const json& object) {
  Errors errors;
  find_struct_errors(type, object, "", errors);
  if (errors.size() <= 1) return errors.empty() ? "" : errors.front();
  std::string all = "errors:";
  for (const auto& error : errors) all += "\n  " + error;
  return all;
}

void remove_fields(const Type& type, json& object, const FieldSet& dropped, const FieldSet& owned) {
  drop(slot_of_struct(&type, false), object, dropped, owned);
}

}  // namespace kubeloop::api
