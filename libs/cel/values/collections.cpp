// Lists and maps in their three forms: computed, JSON, and lazy.
#include <algorithm>
#include <nlohmann/json.hpp>

#include "libs/cel/values/comparison.hpp"
#include "libs/cel/values/representation.hpp"

namespace kubeloop::cel {
namespace {

constexpr std::size_t kMaxEntriesWithoutIndex = 8;

std::vector<std::pair<Value, Value>> json_entries(const nlohmann::json& json, const Type* type) {
  std::vector<std::pair<Value, Value>> entries;
  entries.reserve(json.size());
  for (const auto& [name, member] : json.get_ref<const nlohmann::json::object_t&>()) {
    if (!type || type->kind != Kind::kObject) {
      entries.emplace_back(Value::borrowed_string(name), json_value(member, type ? type->element.get() : nullptr));
    } else if (const ObjectField* field = type->find_field(name)) {
      entries.emplace_back(Value::string(escape_field_name(name).value_or(name)),
                           json_value(member, field->type.get()));
    }
  }
  return entries;
}

}  // namespace

void ComputedList::append(Value item) {
  depth = std::max(depth, Representation::depth(item) + 1);
  items.push_back(std::move(item));
}

std::size_t ComputedMap::position_of(const Value& key, Meter& meter) const {
  const auto is_at = [&](std::size_t at) { return equal(entries[at].first, key, meter).is_true(); };
  if (index.empty()) {
    std::size_t at = 0;
    while (at < entries.size() && !is_at(at)) ++at;
    return at;
  }
  const std::size_t hash = hash_of(key, meter);
  for (auto found = index.find(hash); found != index.end() && found->first == hash; ++found) {
    if (is_at(found->second)) return found->second;
  }
  return entries.size();
}

void ComputedMap::set(Value key, Value value, Meter& meter) {
  depth = std::max({depth, Representation::depth(key) + 1, Representation::depth(value) + 1});
  if (const std::size_t at = position_of(key, meter); at < entries.size()) {
    entries[at].second = std::move(value);
    return;
  }
  meter.allocate_items(3);
  entries.emplace_back(std::move(key), std::move(value));
  if (entries.size() <= kMaxEntriesWithoutIndex) return;
  while (index.size() < entries.size()) index.emplace(hash_of(entries[index.size()].first, meter), index.size());
}

void ComputedMap::erase(const Value& key, Meter& meter) {
  const std::size_t at = position_of(key, meter);
  if (at == entries.size()) return;
  entries.erase(entries.begin() + static_cast<std::ptrdiff_t>(at));
  meter.step(entries.size());
  index.clear();  // the next set() makes it again
}

const Value& LazyObject::field(std::size_t index) const {
  if (!known[index]) {
    known[index] = Value::error(names[index] + " depends on itself");
    known[index] = compute(index);
  }
  return *known[index];
}

Value unless_too_deep(Value collection) {
  if (Representation::depth(collection) >= kMaxValueDepth) return Value::error("a value is nested too deeply");
  return collection;
}

Value Value::list(std::vector<Value> items) {
  Value out = Representation::empty_list();
  ComputedList& list = Representation::list(out);
  for (const Value& item : items) list.depth = std::max(list.depth, Representation::depth(item) + 1);
  list.items = std::move(items);
  return unless_too_deep(std::move(out));
}

Value Value::map(std::vector<std::pair<Value, Value>> entries) {
  Meter unlimited(UINT64_MAX);
  Value out = Representation::empty_map();
  for (auto& [key, value] : entries) Representation::map(out).set(std::move(key), std::move(value), unlimited);
  return unless_too_deep(std::move(out));
}

std::size_t Value::size() const {
  if (const auto* json = Representation::json(*this)) return json->size();
  if (const auto* lazy = Representation::lazy(*this)) return lazy->names.size();
  return is(Kind::kList) ? Representation::list(*this).items.size() : Representation::map(*this).entries.size();
}

Value Value::at(std::size_t index) const {
  const auto* json = Representation::json(*this);
  if (!json) return Representation::list(*this).items[index];
  return json_value((*json)[index], data_.type ? data_.type->element.get() : nullptr);
}

std::optional<Value> find_entry(const Value& map, const Value& key, Meter& meter) {
  const auto* json = Representation::json(map);
  const auto* lazy = Representation::lazy(map);
  if (!json && !lazy) {
    const ComputedMap& computed = Representation::map(map);
    const std::size_t at = computed.position_of(key, meter);
    if (at == computed.entries.size()) return std::nullopt;
    return computed.entries[at].second;
  }
  const Type* type = Representation::declared_type(map);
  if (!key.is(Kind::kString)) return type || lazy ? std::optional(no_such_overload()) : std::nullopt;
  meter.allocate_bytes(key.as_string().size());
  const bool is_escaped = lazy || (type && type->kind == Kind::kObject);
  const auto name = is_escaped ? unescape_field_name(key.as_string()) : std::string(key.as_string());
  if (!name) return std::nullopt;
  if (json) return json_member(*json, type, *name);
  const auto found = std::ranges::find(lazy->names, *name);
  if (found == lazy->names.end()) return std::nullopt;
  return lazy->field(static_cast<std::size_t>(found - lazy->names.begin()));
}

std::vector<std::pair<Value, Value>> entries_of(const Value& map, Meter& meter) {
  meter.step(map.size());
  return map.entries();
}

std::optional<Value> Value::find(const Value& key) const {
  Meter unlimited(UINT64_MAX);
  return find_entry(*this, key, unlimited);
}

std::vector<std::pair<Value, Value>> Value::entries() const {
  if (const auto* json = Representation::json(*this)) return json_entries(*json, data_.type);
  const auto* lazy = Representation::lazy(*this);
  if (!lazy) return Representation::map(*this).entries;
  std::vector<std::pair<Value, Value>> entries;
  entries.reserve(lazy->names.size());
  for (std::size_t i = 0; i < lazy->names.size(); ++i) entries.emplace_back(string(lazy->names[i]), lazy->field(i));
  return entries;
}

}  // namespace kubeloop::cel
