// Implements validate_object(): visits the fields of an object by its schema type, and evaluates their rules.
#include "libs/api/rules/validate.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <limits>
#include <map>
#include <set>

#include "libs/api/codec/json_member.hpp"
#include "libs/api/field_error.hpp"
#include "libs/api/rules/internal_form.hpp"
#include "libs/api/schema/rule.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::api {
namespace {

using nlohmann::json;

const json kAbsent;

// Whether the field counts as set in Go: as a pointer that is not nil, or a value that is not the zero value of its
// type.
bool is_set(const Field* field, const json& value) {
  if (value.is_null()) return false;
  if (field != nullptr && field->is_pointer) return true;
  if (value.is_string()) return !value.get_ref<const std::string&>().empty();
  if (value.is_boolean()) return value.get<bool>();
  if (value.is_number()) return value != 0;
  return !value.empty();
}

// A required string or list is missing also when it is empty, even if the field is a pointer.
bool is_missing(const Field* field, const json& value) {
  if (value.is_string()) return value.get_ref<const std::string&>().empty();
  if (value.is_array()) return value.empty();
  return !is_set(field, value);
}

bool has_value(const json& value, const std::vector<std::string>& texts) {
  auto equals = [&](const std::string& text) {
    if (value.is_string()) return value.get_ref<const std::string&>() == text;
    return value.is_null() ? text.empty() : value.dump() == text;
  };
  return std::ranges::any_of(texts, equals);
}

// An absent list, map or struct equals an empty one.
bool is_unchanged(const json& now, const json& before) {
  auto is_empty = [](const json& value) { return value.is_null() || (value.is_structured() && value.empty()); };
  return now == before || (is_empty(now) && is_empty(before));
}

// Most fields of an object are absent, and most rules say nothing about an absent value.
bool can_refuse_absent(const Rule& rule) {
  switch (rule.kind) {
    case Rule::Kind::kCall:
    case Rule::Kind::kGuard:
    case Rule::Kind::kExactlyOne:
    case Rule::Kind::kRequired:
    case Rule::Kind::kRequiredAmongSeveral:
    case Rule::Kind::kAnyOf:
    case Rule::Kind::kImmutable:
    case Rule::Kind::kSetOnce:
      return true;
    default:
      return rule.is_always;
  }
}

class Validator {
 public:
  Validator(std::span<const RuleFunction> functions, bool is_update, Findings& findings)
      : functions_(functions), is_update_(is_update), findings_(findings) {}

  void check_struct(const Type& type, const FieldValue& at) {
    apply_all(type.rules, false, nullptr, at, &type);
    int set = 0;
    for (std::size_t index : type.checked_fields) {
      const Field& field = type.fields[index];
      if (field.is_inline) {
        check_struct(*field.type, at);
        continue;
      }
      FieldValue child(at, field.name);
      if (child.value->is_null() && std::ranges::none_of(field.rules, can_refuse_absent)) continue;
      if (!field.path_name.empty()) child.name = field.path_name;
      child.is_named = child.name != "-";
      if (!type.union_of.empty() && !child.value->is_null() && ++set > 1 && !field.is_beside_others) {
        const auto& shown = field.shown_name.empty() ? field.name : field.shown_name;
        error(field::forbidden(at.path(shown), fmt::format("may not specify more than 1 {}", type.union_of)));
        continue;
      }
      check_field(field, child);
    }
    if (!type.union_of.empty() && set == 0) {
      error(field::required(at.path(), fmt::format("must specify a {}", type.union_of)));
    }
    apply_all(type.rules, true, nullptr, at, &type);
  }

  // Checks one part of the object. The rules of the object as a whole are skipped when only its status is written.
  void check_object(const Type& type, const FieldValue& object, ObjectPart part) {
    const bool is_status = part == ObjectPart::kStatus;
    if (!is_status) apply_all(type.rules, false, nullptr, object, &type);
    for (std::size_t index : type.checked_fields) {
      const Field& field = type.fields[index];
      const bool is_in_part = is_status ? field.name == "status" : field.name != "status" && field.name != "metadata";
      if (is_in_part && !field.is_inline) check_field(field, FieldValue(object, field.name));
    }
    if (!is_status) apply_all(type.rules, true, nullptr, object, &type);
  }

 private:
  void error(StatusCause cause) { findings_.errors.push_back(std::move(cause)); }
  bool is_full() const { return findings_.errors.size() >= field::kEnoughErrors; }

  void check_field(const Field& field, const FieldValue& at) {
    if (!apply_all(field.rules, false, &field, at, field.type)) return;
    if (!at.value->is_null()) check_inside(field, at);
    apply_all(field.rules, true, &field, at, field.type);
  }

  void check_inside(const Field& field, const FieldValue& at) {
    if (field.type == nullptr || !field.type->has_checks) return;
    if (field.shape == Shape::kOne) return check_struct(*field.type, at);
    if (field.shape == Shape::kList) {
      for (std::size_t i = 0; i < at.value->size() && !is_full(); ++i) check_struct(*field.type, FieldValue(at, i));
      return;
    }
    for (const auto& [key, value] : at.value->items()) {
      if (is_full()) return;
      FieldValue entry(at, key);
      entry.index = FieldValue::kMapKey;
      check_struct(*field.type, entry);
    }
  }

  bool is_in_force(const Rule& rule, const Field* field, const FieldValue& at) const {
    if (rule.when != Rule::When::kAlways && (rule.when == Rule::When::kUpdate) != is_update_) return false;
    const FieldValue& owner = field != nullptr ? *at.up : at;
    const bool is_in_list = owner.name == rule.list || (owner.up != nullptr && owner.up->name == rule.list);
    if (!rule.list.empty() && !is_in_list) return false;
    if (rule.other == nullptr) return true;
    if (rule.is_about_old && owner.old == nullptr) return false;
    const json& other = member_of(rule.is_about_old ? *owner.old : *owner.value, rule.other_name);
    bool holds = rule.other_values.empty() ? is_set(rule.other, other) : has_value(other, rule.other_values);
    return holds != rule.is_unless;
  }

  // Applies the rules that are evaluated before those for the content of the value or, with `is_last`, after them.
  // Returns false when the value must not be checked further. For the rules of a whole struct `field` is null.
  bool apply_all(const std::vector<Rule>& rules, bool is_last, const Field* field, const FieldValue& at,
                 const Type* type) {
    return std::ranges::all_of(rules, [&](const Rule& rule) {
      return rule.is_last != is_last || apply(rule, field, at, type) || field == nullptr;
    });
  }

  bool apply(const Rule& rule, const Field* field, const FieldValue& at, const Type* type) {
    if (at.value->is_null() && (!rule.member.empty() || !can_refuse_absent(rule))) return true;
    if (!is_in_force(rule, field, at)) return true;
    if (rule.member.empty()) return evaluate(rule, field, at);
    return evaluate(rule, type == nullptr ? nullptr : type->find(rule.member), FieldValue(at, rule.member));
  }

  bool evaluate(const Rule& rule, const Field* field, const FieldValue& at) {
    switch (rule.kind) {
      case Rule::Kind::kCall:
      case Rule::Kind::kGuard: {
        // `unchecked` is a guard without a function, which lets nothing pass.
        if (rule.function == std::numeric_limits<std::size_t>::max()) return false;
        const auto before = findings_.errors.size();
        if (rule.function < functions_.size()) functions_[rule.function](at, findings_);
        return rule.kind == Rule::Kind::kCall || findings_.errors.size() == before;
      }
      case Rule::Kind::kExactlyOne:
        if (at.value->size() != 1) error(field::required(at.path(), rule.text));
        return true;
      case Rule::Kind::kRequired:
        if (!is_missing(field, *at.value)) return true;
        error(field::required(at.path(), rule.text));
        return false;
      case Rule::Kind::kRequiredAmongSeveral:
        if (!is_missing(field, *at.value) || at.up->up == nullptr || at.up->up->value->size() < 2) return true;
        error(field::required(at.path(), rule.text));
        return false;
      case Rule::Kind::kAnyOf:
        for (const std::string& name : rule.values) {
          if (!member_of(*at.value, name).empty()) return true;
        }
        error(field::required(at.path(), rule.text));
        return true;
      case Rule::Kind::kSingle:
        if (at.value->size() > 1) error(field::forbidden(at.path(), rule.text));
        return true;
      case Rule::Kind::kForbidden:
        if (!is_set(field, *at.value)) return true;
        error(field::forbidden(at.path(), rule.text));
        return false;
      case Rule::Kind::kInvalid:
        if (at.value->is_null()) return true;
        error(field::invalid_text(at.path(), shown_value(field, *at.value), rule.text));
        return false;
      case Rule::Kind::kWarn:
        if (is_set(field, *at.value)) findings_.warnings.push_back(fmt::format("{}: {}", at.path(), rule.text));
        return true;
      case Rule::Kind::kImmutable:
      case Rule::Kind::kSetOnce:
        check_change(rule, field, at);
        return true;
      default:
        if (at.value->is_null() && rule.is_always) return check_always(rule, at);
        return at.value->is_null() || check_value(rule, field, at);
    }
  }

  void check_change(const Rule& rule, const Field* field, const FieldValue& at) {
    if (at.old == nullptr || is_unchanged(*at.value, *at.old)) return;
    if (rule.kind == Rule::Kind::kSetOnce && !is_set(field, *at.old)) return;
    if (rule.text.empty()) {
      return error(field::invalid_text(at.path(), shown_value(field, *at.value), "field is immutable"));
    }
    error(field::forbidden(at.path(), rule.text));
  }

  // Checks an absent value like an empty string, or like 0.
  bool check_always(const Rule& rule, const FieldValue& at) {
    if (rule.kind == Rule::Kind::kOneOf) error(field::not_supported(at.path(), "", rule.values));
    if (rule.kind == Rule::Kind::kRange) {
      if (rule.low > 0) error(field::invalid(at.path(), 0, rule.text));
      return true;
    }
    if (rule.format == nullptr) return true;
    for (const auto& message : rule.format("")) error(field::invalid(at.path(), "", message));
    return true;
  }

  bool check_value(const Rule& rule, const Field* field, const FieldValue& at) {
    const bool is_one = field == nullptr || field->shape == Shape::kOne;
    const json& value = *at.value;
    switch (rule.kind) {
      case Rule::Kind::kNotAbove: {
        const json& other = member_of(*at.up->value, rule.values[0]);
        const auto limit = other.is_number_integer() ? other.get<std::int64_t>() : 0;
        if (value.get<std::int64_t>() > limit) error(field::invalid(at.path(), value, rule.text));
        return true;
      }
      case Rule::Kind::kLabels:
        check_labels(at);
        return true;
      case Rule::Kind::kKeys:
        for (const auto& [key, item] : value.items()) {
          for (const auto& message : rule.format(key)) error(field::invalid(at.path() + "[" + key + "]", key, message));
        }
        return true;
      case Rule::Kind::kMaxItems:
        if (value.size() <= static_cast<std::size_t>(rule.high)) return true;
        error(rule.text.empty() ? field::too_many(at.path(), static_cast<std::int64_t>(value.size()), rule.high)
                                : field::invalid(at.path(), value, rule.text));
        return !rule.text.empty();
      case Rule::Kind::kMaxBytes:
        if (bytes_of(value) > rule.high) error(field::too_long(at.path(), rule.high));
        return true;
      case Rule::Kind::kAlone:
        if (value.size() < 2 || std::ranges::find(value, json(rule.values[0])) == value.end()) return true;
        error(field::invalid(at.path(), value, rule.text));
        return false;
      case Rule::Kind::kUnique:
        if (is_one) {
          if (is_repeated(at.name, at)) error(field::duplicate(at.path(), value));
          return true;
        }
        break;
      default:
        if (is_one) {
          check_one(rule, at);
          return true;
        }
    }
    for (std::size_t i = 0; value.is_array() && i < value.size() && !is_full(); ++i) {
      FieldValue item(at, i);
      item.is_named = !rule.is_unnumbered;
      if (rule.kind != Rule::Kind::kUnique) {
        check_one(rule, item);
      } else if (is_repeated("", item)) {
        error(field::duplicate(item.path(), value[i]));
      }
    }
    return true;
  }

  void check_one(const Rule& rule, const FieldValue& at) {
    const json& value = *at.value;
    if (rule.kind == Rule::Kind::kOneOf) {
      if (!has_value(value, rule.values)) error(field::not_supported(at.path(), value, rule.values));
    } else if (value.is_number_integer()) {
      auto number = value.get<std::int64_t>();
      bool is_within = number >= rule.low && number <= rule.high;
      if (rule.kind == Rule::Kind::kRange && !is_within) error(field::invalid(at.path(), value, rule.text));
    } else if (value.is_string() && rule.format != nullptr) {
      auto messages = rule.format(value.get_ref<const std::string&>());
      for (const auto& message : messages) error(field::invalid(at.path(), value, message));
    }
  }

  void check_labels(const FieldValue& at) {
    for (const auto& [key, value] : at.value->items()) {
      for (const auto& message : check_qualified_name(key)) error(field::invalid(at.path(), key, message));
      if (!value.is_string()) continue;
      for (const auto& message : check_label_value(value.get_ref<const std::string&>())) {
        error(field::invalid(at.path(), value, message));
      }
    }
  }

  static std::int64_t bytes_of(const json& value) {
    if (value.is_string()) return static_cast<std::int64_t>(value.get_ref<const std::string&>().size());
    std::int64_t bytes = 0;
    if (value.is_structured()) {
      for (const auto& item : value) bytes += bytes_of(item);
    }
    return bytes;
  }

  // Whether an earlier item of the list has the same value: the item itself, or its member `name`.
  bool is_repeated(std::string_view name, const FieldValue& at) {
    constexpr std::size_t kFewItems = 32;
    const FieldValue* item = name.empty() ? &at : at.up;
    if (item == nullptr || item->index < 0) return false;
    const json& list = *item->up->value;
    if (list.size() > kFewItems) return !seen_[{&list, name}].insert(at.value->dump()).second;
    for (std::int64_t i = 0; i < item->index; ++i) {
      const json& earlier = list[static_cast<std::size_t>(i)];
      if ((name.empty() ? earlier : member_of(earlier, name)) == *at.value) return true;
    }
    return false;
  }

  std::span<const RuleFunction> functions_;
  bool is_update_;
  Findings& findings_;
  std::map<std::pair<const json*, std::string_view>, std::set<std::string>> seen_;  // in long lists
};

}  // namespace

FieldValue::FieldValue(const FieldValue& parent, std::string_view field)
    : up(&parent),
      name(field),
      value(&member_of(*parent.value, field)),
      old(parent.old == nullptr ? nullptr : &member_of(*parent.old, field)) {}

FieldValue::FieldValue(const FieldValue& list, std::size_t item)
    : up(&list), index(static_cast<std::int64_t>(item)), value(&(*list.value)[item]) {}

std::string FieldValue::path(std::string_view child) const {
  std::string out = up == nullptr ? "" : up->path();
  const bool is_hidden = !is_named || (index >= 0 && !up->is_named);
  if (is_hidden) {
    // The field and its items are left out of the path.
  } else if (index >= 0) {
    out += concatenated({"[", std::to_string(index), "]"});
  } else if (index == kMapKey) {
    out += fmt::format("[{}]", name);
  } else {
    if (!out.empty() && !name.empty()) out += '.';
    out += name;
  }
  if (!child.empty()) {
    if (!out.empty()) out += '.';
    out += child;
  }
  return out;
}

const json& FieldValue::find_in_parents(std::string_view member) const {
  for (const FieldValue* at = up; at != nullptr; at = at->up) {
    if (const json& found = member_of(*at->value, member); !found.is_null()) return found;
  }
  return kAbsent;
}

const json& FieldValue::object() const {
  return up == nullptr ? *value : up->object();
}

void validate_object(const Type& type, const json& object, const json* old, ObjectPart part,
                     std::span<const RuleFunction> functions, Findings& findings) {
  Validator(functions, old != nullptr, findings).check_object(type, FieldValue(object, old), part);
}

}  // namespace kubeloop::api
