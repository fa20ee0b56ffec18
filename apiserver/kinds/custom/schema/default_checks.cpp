// Implements check_schema_defaults() (structural.hpp). Source: ValidateDefaults of apiextensions-apiserver.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "apiserver/kinds/custom/schema/embedded.hpp"
#include "apiserver/kinds/custom/schema/keywords.hpp"
#include "apiserver/kinds/custom/schema/limits.hpp"
#include "apiserver/kinds/custom/schema/pruning.hpp"
#include "apiserver/kinds/custom/schema/rules.hpp"
#include "apiserver/kinds/custom/schema/structural.hpp"
#include "libs/api/field_error.hpp"

namespace kubeloop::apiserver {
namespace structural {
namespace {

// Where a schema is, seen from the nearest resource: the object itself, or an embedded one.
struct InResource {
  const Node* resource = nullptr;
  const InResource* outer = nullptr;  // null at the resource itself
  const Node* property = nullptr;     // null for the items of a list
  bool is_meta = false;               // in apiVersion, kind or metadata
};

// The least resource that has `value` in this position.
Json resource_around(Json value, const InResource& position) {
  for (const InResource* step = &position; step->outer != nullptr; step = step->outer) {
    Json outer;
    if (step->property == nullptr) {
      outer.push_back(std::move(value));
    } else {
      outer[step->property->name] = std::move(value);
    }
    value = std::move(outer);
  }
  value.emplace("apiVersion", "validation/v1");
  value.emplace("kind", "Validation");
  return value;
}

// Decodes and checks the resources in `value`.
std::vector<StatusCause> resource_errors(const Node& node, Json& value, const Place& place) {
  Notes ignored(nullptr);
  if (auto error = decode_embedded(node, value, place, Malformed::kFails, ignored)) return {std::move(*error)};
  std::vector<StatusCause> errors;
  Findings findings(errors);
  check_embedded(node, value, place, findings);
  return errors;
}

std::string aggregated(const std::vector<StatusCause>& errors) {
  std::vector<std::string> texts;
  for (const StatusCause& error : errors) {
    std::string text = error.field + ": " + error.message;
    if (std::ranges::find(texts, text) == texts.end()) texts.push_back(std::move(text));
  }
  return texts.size() == 1 ? texts.front() : fmt::format("[{}]", fmt::join(texts, ", "));
}

class DefaultChecker {
 public:
  explicit DefaultChecker(std::vector<StatusCause>& errors) : findings_(errors) {}

  // Kubernetes does not check the defaults below additionalProperties. `rules` are those of the node, if a default
  // above it has needed them.
  void visit(Node& node, const Place& place, InResource position, const RuleTree* rules) {
    if (findings_.is_full() || steps_left_ < 0 || budget_.is_spent()) return;
    if (node.is_embedded) position = {.resource = &node};
    std::unique_ptr<RuleTree> compiled;
    if (!node.default_value.is_null()) {
      compile_patterns(node);
      if (rules == nullptr) compiled = compile_rules(node, node.is_embedded);
      if (compiled) rules = compiled.get();
      check(node, place.field("default").text(), position, rules);
    }
    if (!node.has_inner_defaults) return;
    if (node.items) {
      visit(*node.items, place.field("items"), {position.resource, &position, nullptr, position.is_meta},
            rules == nullptr ? nullptr : rules->items.get());
    }
    const Place properties = place.field("properties");
    for (std::size_t i = 0; i < node.properties.size(); ++i) {
      Node& property = node.properties[i];
      const bool is_meta = position.is_meta || (node.is_embedded && is_resource_member(property.name));
      visit(property, properties.key(property.name), {position.resource, &position, &property, is_meta},
            rules == nullptr ? nullptr : rules->properties[i].get());
    }
  }

 private:
  // A default must pass both as the value of an update that changes nothing and as that of a creation.
  void check_rules(const RuleTree& rules, const Json& value, const std::string& path,
                   std::vector<StatusCause>& errors) {
    RuleBudget on_creation = budget_;
    run_rules(rules, value, {.path = path, .old = &value}, budget_, errors);
    if (!errors.empty()) return;
    run_rules(rules, value, {.path = path}, on_creation, errors);
    budget_ = {.cost = std::min(budget_.cost, on_creation.cost), .runs = std::min(budget_.runs, on_creation.runs)};
  }

  void check(const Node& node, const std::string& path, const InResource& position, const RuleTree* rules) {
    Json value = node.default_value;
    std::vector<StatusCause> errors;
    if (position.is_meta) {
      Json resource = resource_around(value, position);
      const std::vector<StatusCause> faults = resource_errors(*position.resource, resource, Place());
      if (!faults.empty()) {
        const std::string detail = "must result in valid metadata: " + aggregated(faults);
        errors.push_back(api::field::invalid_text(path, shown(value), detail));
      }
    } else {
      if (has_unknown_members(node, value)) {
        findings_.add(api::field::invalid_text(path, shown(value), "must not have unknown fields"));
      }
      errors = resource_errors(node, value, Place(path));
    }
    if (errors.empty()) check_keywords(node, value, {.path = path, .is_default = true}, steps_left_, errors);
    if (errors.empty() && rules != nullptr) check_rules(*rules, value, path, errors);
    for (StatusCause& error : errors) findings_.add(std::move(error));
  }

  Findings findings_;
  std::int64_t steps_left_ = kMaxKeywordSteps;
  RuleBudget budget_;
};

}  // namespace
}  // namespace structural

void check_schema_defaults(const nlohmann::json& schema, const std::string& path, std::vector<StatusCause>& errors) {
  structural::Node root = structural::read_schema(schema);
  root.is_embedded = true;
  root.has_embedded = true;
  structural::DefaultChecker(errors).visit(root, structural::Place(path), {}, nullptr);
}

}  // namespace kubeloop::apiserver
