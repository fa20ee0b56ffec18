// Implements run_rules() (rules.hpp).
#include <array>

#include <fmt/format.h>

#include "apiserver/kinds/custom/schema/checks.hpp"
#include "apiserver/kinds/custom/schema/correlation.hpp"
#include "apiserver/kinds/custom/schema/rules.hpp"
#include "libs/api/field_error.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver::structural {
namespace {

// The nearest value, at or above a rule's own, that has an old version. It decides whether a failure is ratcheted.
struct Correlated {
  const Node& node;
  const Json& value;
  const Json* old;
  std::optional<bool> is_same;

  bool is_ratcheted() {
    if (!is_same) is_same = is_unchanged(node, value, *old);
    return *is_same;
  }
};

// A value with rules.
struct RuleSubject {
  const RuleTree& tree;
  const Json& value;
  const Place& place;
  Correlated* correlated;  // null: nothing is ratcheted
};

std::string_view rule_label(const RuleText& text) {
  return trim(text.message.empty() ? text.rule : text.message, kGoSpaces);
}

std::string rule_field(const RuleSubject& subject, const RuleText& text) {
  return text.resolved_path.empty() ? subject.place.text() : subject.place.field(text.resolved_path).text();
}

// An error that is not the rule's verdict shows the schema's type as its value.
StatusCause rule_trouble(const RuleSubject& subject, std::string field, std::string_view detail) {
  return api::field::invalid_text(std::move(field), api::go_quoted(type_name_of(subject.tree.node->type)), detail);
}

StatusCause rule_failure(const RuleSubject& subject, const RuleText& text, const std::string& detail) {
  std::string field = rule_field(subject, text);
  if (text.reason == "FieldValueForbidden") return api::field::forbidden(std::move(field), detail);
  if (text.reason == "FieldValueRequired") return api::field::required(std::move(field), detail);
  const ValueType type = subject.tree.node->type;
  const std::string value = type == ValueType::kObject || type == ValueType::kArray ? "" : ": " + shown(subject.value);
  if (text.reason == "FieldValueDuplicate") return {"FieldValueDuplicate", "Duplicate value" + value, std::move(field)};
  return {"FieldValueInvalid", "Invalid value" + value + (detail.empty() ? "" : ": ") + detail, std::move(field)};
}

std::string evaluation_error(const cel::Outcome& outcome, const RuleText& text) {
  const std::string_view error = outcome.value.as_string();
  if (outcome.is_over_limit) {
    return fmt::format("'{}': no further validation rules will be run due to call cost exceeds limit for rule: {}",
                       error, rule_label(text));
  }
  if (error.starts_with("no such overload")) {
    return fmt::format(
        "'{}': call arguments did not match a supported operator, function or macro signature for rule: {}", error,
        rule_label(text));
  }
  return fmt::format("{} evaluating rule: {}", error, rule_label(text));
}

// The result of a messageExpression if it can be the message, otherwise "".
std::string_view usable_message(const cel::Value& result) {
  if (!result.is(cel::Kind::kString)) return "";
  const std::string_view message = trim(result.as_string(), kGoSpaces);
  return message.size() > kMaxRuleMessageBytes || message.find('\n') != std::string_view::npos ? "" : message;
}

class RuleRunner {
 public:
  RuleRunner(const RuleCheck& check, RuleBudget& budget, std::vector<StatusCause>& errors)
      : budget_(budget), findings_(errors), warnings_(check.warnings), ratchets_(check.warnings != nullptr) {}

  // `old` is null where the value has no old version. `above` is the nearest value above it that has one.
  void visit(const RuleTree& tree, const Json& value, const Json* old, const Place& place, Correlated* above) {
    if (value.is_null() || is_done()) return;
    Correlated here{.node = *tree.node, .value = value, .old = old};
    const bool is_correlated = old != nullptr && (place.is_root() ? ratchets_ : above != nullptr);
    Correlated* correlated = is_correlated ? &here : above;
    if (!tree.node->rules.empty()) {
      run_own_rules({tree, value, place, correlated}, old != nullptr && !old->is_null() ? old : nullptr);
    }
    if (value.is_object()) {
      visit_members(tree, value, old, place, correlated);
    } else if (value.is_array() && tree.items) {
      const OldItems old_items(*tree.node, old);
      const auto& items = value.get_ref<const Json::array_t&>();
      for (std::size_t i = 0; i < items.size() && !is_done(); ++i) {
        visit(*tree.items, items[i], old_items.find(items[i]), place.item(i), correlated);
      }
    }
  }

 private:
  bool is_done() const { return budget_.is_spent() || findings_.is_full(); }

  void visit_members(const RuleTree& tree, const Json& object, const Json* old, const Place& place,
                     Correlated* correlated) {
    for (const auto& [name, value] : object.get_ref<const Json::object_t&>()) {
      const Node* property = tree.node->property(name);
      const RuleTree* child =
          property == nullptr ? tree.values.get() : tree.properties[property - tree.node->properties.data()].get();
      if (child == nullptr || (property != nullptr && !has_cel_type(*property))) continue;
      const bool is_type_meta = place.is_root() && (name == "apiVersion" || name == "kind");
      visit(*child, value, old == nullptr ? nullptr : find_member(*old, name),
            property == nullptr ? place.key(name) : place.field(name), is_type_meta ? nullptr : correlated);
    }
  }

  void run_own_rules(const RuleSubject& subject, const Json* old) {
    const RuleTree& tree = subject.tree;
    if (!tree.self.type) {
      return add_trouble(subject,
                         "rule compiler initialization error: failed to convert to declType for CEL validation rules");
    }
    budget_.runs -= static_cast<std::int64_t>(tree.rules.size());
    if (budget_.cost == 0 || budget_.runs < 0) return run_out_of_budget(subject);
    const bool has_old = old != nullptr && tree.uses_old_self;
    const std::array<cel::Value, 2> values = {cel::Value::from_json(subject.value, *tree.self.type),
                                              has_old ? cel::Value::from_json(*old, *tree.self.type) : cel::Value()};
    const std::span<const cel::Value> variables(values.data(), has_old ? 2 : 1);
    for (const CompiledRule& rule : tree.rules) {
      if (is_done()) return;
      if (!rule.error.empty()) add_trouble(subject, "rule compile error: " + rule.error);
      if (!rule.program) continue;
      if (rule.uses_old_self && rule.text->optional_old_self.value_or(false)) {
        const std::array<cel::Value, 2> optional = {values[0],
                                                    has_old ? cel::Value::optional(values[1]) : cel::Value::none()};
        judge(subject, rule, rule.program->run(optional), variables);
      } else if (has_old || !rule.uses_old_self) {
        judge(subject, rule, rule.program->run(variables), variables);
      }
    }
  }

  // `variables` are for the messageExpression, whose oldSelf is never an optional.
  void judge(const RuleSubject& subject, const CompiledRule& rule, const cel::Outcome& outcome,
             std::span<const cel::Value> variables) {
    if (!pay(outcome.cost)) return run_out_of_budget(subject);
    if (outcome.value.is_true()) return;
    const RuleText& text = *rule.text;
    if (outcome.value.is_error()) {
      add_trouble(subject, evaluation_error(outcome, text));
      if (outcome.is_over_limit) budget_.cost = -1;
      return;
    }
    std::string detail;
    if (rule.message_program) {
      const cel::Outcome message = rule.message_program->run(variables);
      if (!pay(message.cost) || message.is_over_limit) return stop_in_message(subject, rule);
      detail = usable_message(message.value);
    }
    if (is_ratcheted(subject, rule) && warnings_.is_full()) return;
    if (detail.empty()) detail = fmt::format("{}{}", text.message.empty() ? "failed rule: " : "", rule_label(text));
    add_verdict(subject, rule, rule_failure(subject, text, detail));
  }

  void stop_in_message(const RuleSubject& subject, const CompiledRule& rule) {
    const std::string detail =
        budget_.cost < 0 ? "messageExpression evaluation failed due to running out of cost budget, no further "
                           "validation rules will be run"
                         : "no further validation rules will be run due to call cost exceeds limit for "
                           "messageExpression: " +
                               api::go_quoted(rule.text->message_expression);
    add_verdict(subject, rule, rule_trouble(subject, rule_field(subject, *rule.text), detail));
    budget_.cost = -1;
  }

  bool pay(std::uint64_t cost) {
    const bool is_covered = cost <= static_cast<std::uint64_t>(budget_.cost);
    budget_.cost = is_covered ? budget_.cost - static_cast<std::int64_t>(cost) : -1;
    return is_covered;
  }

  void run_out_of_budget(const RuleSubject& subject) {
    add_trouble(subject,
                "validation failed due to running out of cost budget, no further validation rules will be run");
    budget_.cost = -1;
  }

  void add_trouble(const RuleSubject& subject, std::string_view detail) {
    findings_.add(rule_trouble(subject, subject.place.text(), detail));
  }

  static bool is_ratcheted(const RuleSubject& subject, const CompiledRule& rule) {
    return !rule.uses_old_self && subject.correlated != nullptr && subject.correlated->is_ratcheted();
  }

  void add_verdict(const RuleSubject& subject, const CompiledRule& rule, StatusCause error) {
    if (is_ratcheted(subject, rule)) {
      warnings_.add(error.field + ": " + error.message);
    } else {
      findings_.add(std::move(error));
    }
  }

  RuleBudget& budget_;
  Findings findings_;
  Notes warnings_;
  bool ratchets_;
};

}  // namespace

void run_rules(const RuleTree& tree, const Json& value, const RuleCheck& check, RuleBudget& budget,
               std::vector<StatusCause>& errors) {
  RuleRunner(check, budget, errors).visit(tree, value, check.old, Place(check.path), nullptr);
}

}  // namespace kubeloop::apiserver::structural
