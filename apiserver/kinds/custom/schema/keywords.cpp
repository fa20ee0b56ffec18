// Implements keywords.hpp. A first pass only decides whether the value is valid; a second one, for an invalid value,
// compares it with the old one and makes the messages.
#include "apiserver/kinds/custom/schema/keywords.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "apiserver/kinds/custom/schema/correlation.hpp"
#include "apiserver/kinds/custom/schema/limits.hpp"
#include "apiserver/kinds/custom/schema/number_keywords.hpp"
#include "libs/api/field_error.hpp"
#include "libs/base/utf8.hpp"

namespace kubeloop::apiserver::structural {
namespace {

struct Outcome {
  bool is_valid = true;
  // kube-openapi's MatchCount. Of alternatives that all fail, the errors of the one with the most matches are shown.
  std::int64_t matches = 0;

  void merge(const Outcome& other) {
    is_valid &= other.is_valid;
    matches += other.matches;
  }
};

// A value that is being checked.
struct Visit {
  const Json& value;
  const Place& place;
  Findings* findings;  // null: only the outcome is wanted
  Outcome outcome;
};

ValueType type_of(const Json& value) {
  if (value.is_string()) return ValueType::kString;
  if (value.is_object()) return ValueType::kObject;
  if (value.is_array()) return ValueType::kArray;
  if (value.is_number()) return is_int64(value) ? ValueType::kInteger : ValueType::kNumber;
  return value.is_boolean() ? ValueType::kBoolean : ValueType::kAny;
}

std::vector<std::string> enum_texts(const Node& node) {
  std::vector<std::string> texts;
  texts.reserve(node.enum_values.size());
  for (const Json& value : node.enum_values) {
    texts.push_back(value.is_string() ? value.get<std::string>() : go_json(value));
  }
  return texts;
}

class ValueChecker {
 public:
  ValueChecker(const KeywordCheck& check, std::int64_t& steps_left) : check_(check), steps_left_(steps_left) {}

  Outcome check(const Node& node, const Json& value, const Json* old, const Place& place, Findings* findings) {
    if (--steps_left_ < 0) return {.is_valid = false};
    const std::size_t found_before = findings == nullptr ? 0 : findings->size();
    Visit visit{.value = value, .place = place, .findings = findings};
    if (value.is_null()) {
      check_null(node, visit);
    } else {
      check_present(node, old, visit);
    }
    if (!visit.outcome.is_valid && old != nullptr && is_unchanged(node, value, *old)) {
      findings->keep_first(found_before);
      visit.outcome.is_valid = true;
    }
    return visit.outcome;
  }

  std::string field_of(std::string name) const {
    if (name.starts_with('.')) name.erase(0, 1);
    const Place start(check_.path);
    return name.empty() ? start.text() : start.field(name).text();
  }

 private:
  // Marks the value as invalid. Returns whether the caller should report() why.
  static bool fail(Visit& visit) {
    visit.outcome.is_valid = false;
    return visit.findings != nullptr && !visit.findings->is_full();
  }

  void report(Visit& visit, StatusCause error) {
    spend_on_bytes(error.field.size() + error.message.size());
    visit.findings->add(std::move(error));
  }

  void spend_on_bytes(std::size_t bytes) { steps_left_ -= static_cast<std::int64_t>(bytes / kBytesPerStep); }

  std::string field_of(const Visit& visit) const { return field_of(visit.place.dotted()); }

  StatusCause invalid(const Visit& visit, std::string_view shown_value, std::string_view demand) const {
    return api::field::invalid_text(field_of(visit), shown_value,
                                    fmt::format("{} in body {}", visit.place.dotted(), demand));
  }

  void wrong_type(Visit& visit, std::string_view wanted, std::string_view found) {
    if (!fail(visit)) return;
    const std::string quoted = api::go_quoted(found);
    StatusCause error = invalid(visit, quoted, fmt::format("must be of type {}: {}", wanted, quoted));
    error.reason = "FieldValueTypeInvalid";
    report(visit, std::move(error));
  }

  // An error of allOf, anyOf, oneOf or not, which names its field only in the message.
  void wrong_combination(Visit& visit, std::string_view demand) {
    if (!fail(visit)) return;
    const std::string detail = fmt::format("{} {}", api::go_quoted(visit.place.dotted()), demand);
    report(visit, api::field::invalid_text(field_of(""), "\"\"", detail));
  }

  bool is_int_or_string(const Node& node) const { return node.is_int_or_string && !check_.is_default; }
  std::string_view types_of(const Node& node) const {
    return is_int_or_string(node) ? "integer,string" : type_name_of(node.type);
  }
  bool allows(const Node& node, ValueType type) const {
    return is_int_or_string(node) ? type == ValueType::kInteger || type == ValueType::kString : type == node.type;
  }

  void check_null(const Node& node, Visit& visit) {
    if (node.is_nullable || types_of(node).empty()) {
      ++visit.outcome.matches;
    } else {
      wrong_type(visit, types_of(node), "null");
    }
    check_enum(node, visit);
  }

  void check_present(const Node& node, const Json* old, Visit& visit) {
    constexpr int kMatchesOfAnyValue = 4;
    visit.outcome.matches += kMatchesOfAnyValue;
    const ValueType type = type_of(visit.value);
    check_type(node, type, visit);
    if (!node.any_of.empty()) check_any_of(node, visit);
    if (!node.one_of.empty()) check_one_of(node, visit);
    if (!node.all_of.empty()) check_all_of(node, visit);
    if (node.negated && trial(*node.negated, visit).is_valid) {
      wrong_combination(visit, "must not validate the schema (not)");
    }
    if (type == ValueType::kString) check_string(node, visit);
    if (type == ValueType::kInteger || type == ValueType::kNumber) check_number(node, visit);
    if (type == ValueType::kArray) check_list(node, old, visit);
    check_enum(node, visit);
    if (type == ValueType::kObject) check_object(node, old, visit);
  }

  // Whether the format has a part in comparing types.
  bool counts_format(const Node& node) const {
    if (check_.is_default) return !node.format.empty();
    const bool may_be_string = node.type == ValueType::kAny || node.type == ValueType::kString;
    if (check_.has_number_formats && !may_be_string) return !number_format(node).empty();
    return node.format_check != nullptr;
  }

  void check_type(const Node& node, ValueType type, Visit& visit) {
    const bool has_format = counts_format(node);
    if (!has_format && node.type == ValueType::kAny && !is_int_or_string(node)) return;
    ++visit.outcome.matches;
    bool fits = allows(node, type);
    if (type == ValueType::kInteger) fits |= allows(node, ValueType::kNumber);
    if (type == ValueType::kNumber && !fits) {
      fits = allows(node, ValueType::kInteger) && is_json_integer(visit.value.get<double>());
    }
    if (!fits && has_format) {
      const std::string_view go_type = type == ValueType::kInteger  ? "int64"
                                       : type == ValueType::kNumber ? "float64"
                                                                    : "";
      if (type == ValueType::kString || type == ValueType::kArray) {
        fits = !allows(node, ValueType::kInteger) && !allows(node, ValueType::kNumber);
      } else if (go_type != node.format) {
        return wrong_type(visit, node.format, go_type);
      }
    }
    if (!fits) return wrong_type(visit, types_of(node), type_name_of(type));
    ++visit.outcome.matches;
  }

  // Nothing inside an alternative is ratcheted.
  Outcome trial(const Node& alternative, const Visit& visit) {
    return check(alternative, visit.value, nullptr, visit.place, nullptr);
  }

  struct Trials {
    std::size_t valid = 0;
    const Node* best = nullptr;  // the first valid one, or else the closest one
    Outcome outcome;             // of that one
  };

  Trials try_until(const std::vector<Node>& alternatives, std::size_t enough_valid, const Visit& visit) {
    Trials trials;
    for (const Node& alternative : alternatives) {
      const Outcome outcome = trial(alternative, visit);
      const bool is_better = trials.best == nullptr || outcome.is_valid || outcome.matches > trials.outcome.matches;
      if (trials.valid == 0 && is_better) {
        trials.best = &alternative;
        trials.outcome = outcome;
      }
      if (outcome.is_valid) ++trials.valid;
      if (trials.valid == enough_valid || steps_left_ < 0) break;
    }
    return trials;
  }

  void none_is_valid(const Trials& trials, std::string_view demand, Visit& visit) {
    wrong_combination(visit, demand);
    if (visit.findings != nullptr) check(*trials.best, visit.value, nullptr, visit.place, visit.findings);
  }

  void check_any_of(const Node& node, Visit& visit) {
    const Trials trials = try_until(node.any_of, 1, visit);
    visit.outcome.merge(trials.outcome);
    if (trials.valid == 0) none_is_valid(trials, "must validate at least one schema (anyOf)", visit);
  }

  void check_one_of(const Node& node, Visit& visit) {
    const Trials trials = try_until(node.one_of, node.one_of.size(), visit);
    if (trials.valid > 1) {
      if (!fail(visit)) return;
      return wrong_combination(
          visit,
          fmt::format("must validate one and only one schema (oneOf). Found {} valid alternatives", trials.valid));
    }
    visit.outcome.merge(trials.outcome);
    if (trials.valid == 0) {
      none_is_valid(trials, "must validate one and only one schema (oneOf). Found none valid", visit);
    }
  }

  void check_all_of(const Node& node, Visit& visit) {
    std::size_t valid = 0;
    for (const Node& part : node.all_of) {
      if (steps_left_ < 0) return;
      const Outcome outcome = check(part, visit.value, nullptr, visit.place, visit.findings);
      visit.outcome.merge(outcome);
      if (outcome.is_valid) ++valid;
    }
    if (valid == 0) {
      wrong_combination(visit, "must validate all the schemas (allOf). None validated");
    } else if (valid < node.all_of.size()) {
      wrong_combination(visit, "must validate all the schemas (allOf)");
    }
  }

  bool matches_pattern(const Node& node, const std::string& text) {
    if (!node.pattern) return false;
    spend_on_bytes(text.size() * (node.pattern->program_size() / kInstructionsPerByte));
    return steps_left_ >= 0 && node.pattern->is_found_in(text);
  }

  void check_string(const Node& node, Visit& visit) {
    const auto& text = visit.value.get_ref<const std::string&>();
    ++visit.outcome.matches;
    spend_on_bytes(text.size());
    const std::int64_t length = node.length.min || node.length.max ? static_cast<std::int64_t>(utf8_length(text)) : 0;
    if (node.length.max && length > *node.length.max) {
      if (fail(visit)) report(visit, api::field::too_long(field_of(visit), *node.length.max));
    } else if (node.length.min && length < *node.length.min) {
      if (fail(visit)) {
        report(visit,
               invalid(visit, shown(visit.value), fmt::format("should be at least {} chars long", *node.length.min)));
      }
    } else if (!node.pattern_text.empty() && !matches_pattern(node, text)) {
      if (fail(visit)) {
        report(visit, invalid(visit, shown(visit.value), fmt::format("should match '{}'", node.pattern_text)));
      }
    }
    if (node.format_check == nullptr) return;
    ++visit.outcome.matches;
    if (!node.format_check(text)) wrong_type(visit, node.format, text);
  }

  // Returns whether it is in range. `role` says what the number is to the schema.
  bool check_range(const Node& node, const Json& number, std::string_view role, Visit& visit) {
    if (!check_.has_number_formats || is_in_range(node, number)) return true;
    if (!fail(visit)) return false;
    const std::string_view format = number_format(node);
    const auto which = format.empty() ? std::string("(default format)") : fmt::format("with format {}", format);
    const auto detail =
        fmt::format("{} value must be of type {} {} in {}", role, type_name_of(node.type), which, visit.place.dotted());
    report(visit, api::field::invalid_text(field_of(""), "\"\"", detail));
    return false;
  }

  // The visited number as it is compared with a limit: as a float, if the limit is out of range.
  Json number_for_limit(const Node& node, double limit, std::string_view role, Visit& visit) {
    return check_range(node, limit, role, visit) ? visit.value : Json(visit.value.get<double>());
  }

  void should_be(const Json& number, std::string_view relation, double limit, Visit& visit) {
    report(visit, invalid(visit, shown(number), fmt::format("should be {} {}", relation, limit_text(number, limit))));
  }

  void check_factor(const Json& number, double factor, Visit& visit) {
    if (is_multiple(number, factor) || !fail(visit)) return;
    if (is_usable_factor(number, factor)) return should_be(number, "a multiple of", factor, visit);
    const std::string text = limit_text(number, factor);
    const auto detail =
        fmt::format("factor MultipleOf declared for {} must be positive: {}", visit.place.dotted(), text);
    report(visit, api::field::invalid_text(field_of(visit), text, detail));
  }

  void check_number(const Node& node, Visit& visit) {
    visit.outcome.matches += 2;
    check_range(node, visit.value, "Checked", visit);
    if (const auto& factor = node.multiple_of) {
      check_factor(number_for_limit(node, *factor, "MultipleOf", visit), *factor, visit);
    }
    if (const auto& least = node.minimum) {
      const Json number = number_for_limit(node, least->value, "Minimum boundary", visit);
      const char* relation = least->is_exclusive ? "greater than" : "greater than or equal to";
      if (is_below(number, *least) && fail(visit)) should_be(number, relation, least->value, visit);
    }
    if (const auto& most = node.maximum) {
      const Json number = number_for_limit(node, most->value, "Maximum boundary", visit);
      const char* relation = most->is_exclusive ? "less than" : "less than or equal to";
      if (is_above(number, *most) && fail(visit)) should_be(number, relation, most->value, visit);
    }
  }

  void check_count(const SizeRange& range, std::string_view things, Visit& visit) {
    const auto count = static_cast<std::int64_t>(visit.value.size());
    if (range.min && count < *range.min && fail(visit)) {
      report(visit,
             invalid(visit, std::to_string(count), fmt::format("should have at least {} {}", *range.min, things)));
    }
    if (range.max && count > *range.max && fail(visit)) {
      report(visit, api::field::too_many(field_of(visit), count, *range.max));
    }
  }

  void check_list(const Node& node, const Json* old, Visit& visit) {
    visit.outcome.matches += 2;
    if (node.items) {
      const auto& items = visit.value.get_ref<const Json::array_t&>();
      const OldItems old_items(node, old);
      for (std::size_t i = 0; i < items.size() && steps_left_ >= 0; ++i) {
        visit.outcome.merge(
            check(*node.items, items[i], old_items.find(items[i]), visit.place.item(i), visit.findings));
      }
    }
    check_count(node.item_count, "items", visit);
  }

  void check_enum(const Node& node, Visit& visit) {
    if (node.enum_values.empty()) return;
    // Comparing a list or an object ends, at the latest, with the enum's values.
    if (visit.value.is_structured()) spend_on_bytes(node.enum_bytes);
    if (is_in_enum(node, visit.value) || !fail(visit)) return;
    StatusCause error = api::field::not_supported(field_of(visit), nullptr, enum_texts(node));
    error.message.replace(error.message.find("null"), 4, shown(visit.value));
    report(visit, std::move(error));
  }

  void check_object(const Node& node, const Json* old, Visit& visit) {
    const auto& members = visit.value.get_ref<const Json::object_t&>();
    ++visit.outcome.matches;
    check_count(node.member_count, "properties", visit);
    steps_left_ -= static_cast<std::int64_t>(members.size() + node.required.size());
    if (steps_left_ < 0) return;
    for (const auto& [name, value] : members) check_member(node, name, value, old, visit);
    for (const std::string& name : node.required) {
      if (members.contains(name) || !fail(visit)) continue;
      report(visit, api::field::required(field_of(visit.place.key(name).dotted())));
    }
  }

  void check_member(const Node& node, const std::string& name, const Json& value, const Json* old, Visit& visit) {
    const Node* child = node.schema_of(name);
    if (child == nullptr) {
      if (node.other_members != OtherMembers::kForbidden || !fail(visit)) return;
      const std::string detail = fmt::format("{}.{} in body is a forbidden property", visit.place.dotted(), name);
      return report(visit, api::field::invalid_text(field_of(visit), api::go_quoted(name), detail));
    }
    const bool has_old = old != nullptr && !(visit.place.is_root() && (name == "apiVersion" || name == "kind"));
    const Place place = child == node.values.get() ? visit.place.key(name) : visit.place.field(name);
    visit.outcome.merge(check(*child, value, has_old ? find_member(*old, name) : nullptr, place, visit.findings));
  }

  const KeywordCheck& check_;
  std::int64_t& steps_left_;
};

}  // namespace

void check_keywords(const Node& node, const Json& value, const KeywordCheck& check, std::int64_t& steps_left,
                    std::vector<StatusCause>& errors) {
  ValueChecker checker(check, steps_left);
  Findings findings(errors);
  if (!checker.check(node, value, nullptr, Place(), nullptr).is_valid) {
    checker.check(node, value, check.old, Place(), &findings);
    findings.drop_repeated();
  }
  if (steps_left >= 0) return;
  findings.keep_first(0);
  const std::string detail = fmt::format("checking it against its schema takes more than {} steps", kMaxKeywordSteps);
  findings.add({.reason = "FieldValueTooMany", .message = "Too many: " + detail, .field = checker.field_of("")});
}

}  // namespace kubeloop::apiserver::structural
