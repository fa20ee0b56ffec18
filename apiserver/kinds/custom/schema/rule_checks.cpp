// Implements check_schema_rules() (structural.hpp). Source: ValidateCustomResourceDefinitionOpenAPISchema of
// apiextensions-apiserver.
#include <algorithm>
#include <limits>

#include <fmt/format.h>

#include "apiserver/kinds/custom/schema/rules.hpp"
#include "apiserver/kinds/custom/schema/structural.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/field_error.hpp"

namespace kubeloop::apiserver {
namespace structural {
namespace {

constexpr std::uint64_t kEndlessCost = std::numeric_limits<std::uint64_t>::max();

std::uint64_t capped_product(std::uint64_t left, std::uint64_t right) {
  return left != 0 && kEndlessCost / left < right ? kEndlessCost : left * right;
}

// How often a schema can occur in one object; empty if only the size of a request limits that.
using Cardinality = std::optional<std::uint64_t>;

Cardinality cardinality_below(const Node& node, Cardinality own) {
  const bool is_map = node.type == ValueType::kObject && node.other_members != OtherMembers::kUnspecified;
  if (!own || (!is_map && node.type != ValueType::kArray)) return own;
  const std::optional<std::int64_t> most = is_map ? node.member_count.max : node.item_count.max;
  if (!most) return std::nullopt;
  return capped_product(*own, static_cast<std::uint64_t>(std::max<std::int64_t>(*most, 0)));
}

std::string over_budget(std::string_view what, std::uint64_t cost, std::uint64_t limit) {
  const double factor = static_cast<double>(cost) / static_cast<double>(limit);
  std::string shown_factor = "more than 100";
  if (factor <= 100) shown_factor = fmt::format("{:.{}f}", factor, factor < 1.5 ? 6 : 1);
  return fmt::format(
      "{} exceeds budget by factor of {}x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength "
      "where arrays, maps, and strings are declared)",
      what, shown_factor);
}

// As the JSON of Kubernetes' internal type.
std::string shown_rule(const RuleText& text) {
  return fmt::format(
      R"({{"Rule":{},"Message":{},"MessageExpression":{},"Reason":{},"FieldPath":{},"OptionalOldSelf":{}}})",
      go_json(text.rule), go_json(text.message), go_json(text.message_expression),
      text.reason ? go_json(*text.reason) : "null", go_json(text.field_path),
      text.optional_old_self ? go_json(*text.optional_old_self) : "null");
}

bool is_schema_of_a_version(const Json& schema, const Json& spec) {
  const Json& versions = api::member_of(spec, "versions");
  return versions.is_array() && std::any_of(versions.begin(), versions.end(), [&](const Json& version) {
           return api::member_of(api::member_of(version, "schema"), "openAPIV3Schema") == schema;
         });
}

class RuleChecker {
 public:
  RuleChecker(std::vector<StatusCause>& errors, bool limits_each_cost)
      : findings_(errors), limits_each_cost_(limits_each_cost) {
    for (const StatusCause& error : errors) faulty_fields_.push_back(error.field);
    std::ranges::sort(faulty_fields_);
  }

  // `uncorrelated` is the outermost list above it whose items have no old versions, or null.
  void visit(const RuleTree& tree, const Place& place, Cardinality cardinality, const Place* uncorrelated) {
    const Node& node = *tree.node;
    const Cardinality below = cardinality_below(node, cardinality);
    if (tree.values) visit(*tree.values, place.field("additionalProperties"), below, uncorrelated);
    const Place properties = place.field("properties");
    for (const auto& property : tree.properties) {
      if (property) visit(*property, properties.key(property->node->name), below, uncorrelated);
    }
    if (tree.items) {
      const bool is_outermost = uncorrelated == nullptr && node.list_type != ListType::kMap;
      visit(*tree.items, place.field("items"), below, is_outermost ? &place : uncorrelated);
    }
    if (node.rules.empty() || findings_.is_full() || has_fault_below(place)) return;
    const Place rules = place.field("x-kubernetes-validations");
    if (!tree.self.type) {
      return findings_.add({"InternalError",
                            "Internal error: internal error: failed to construct type information for "
                            "x-kubernetes-validations rules: unable to convert structural schema to CEL declarations",
                            rules.text()});
    }
    const std::uint64_t runs = cardinality.value_or(most_values_in_request(tree.self));
    for (std::size_t i = 0; i < tree.rules.size() && !findings_.is_full(); ++i) {
      check(tree.rules[i], rules.item(i), runs, uncorrelated);
    }
  }

  void check_total_cost(const std::string& path) {
    if (total_cost_ <= kMaxEstimatedSchemaCost) return;
    for (const auto& [cost, field] : most_expensive_) {
      findings_.add(api::field::forbidden(
          field, "contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"));
    }
    const char* what = "x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema";
    findings_.add(api::field::forbidden(path, over_budget(what, total_cost_, kMaxEstimatedSchemaCost)));
  }

 private:
  // Kubernetes looks at the rules of a schema only if there is no other error in it.
  bool has_fault_below(const Place& place) const {
    if (faulty_fields_.empty()) return false;
    const std::string prefix = place.text() + ".";
    const auto next = std::ranges::lower_bound(faulty_fields_, prefix);
    return next != faulty_fields_.end() && next->starts_with(prefix);
  }

  void check(const CompiledRule& rule, const Place& place, std::uint64_t runs, const Place* uncorrelated) {
    const RuleText& text = *rule.text;
    const Place rule_place = place.field("rule");
    const Place message_place = place.field("messageExpression");
    if (rule.program)
      count(rule_place, "estimated rule cost", capped_product(rule.program->estimated_cost().max, runs));
    if (!rule.error.empty()) findings_.add(api::field::invalid_text(rule_place.text(), shown_rule(text), rule.error));
    if (!rule.message_error.empty()) {
      findings_.add(api::field::invalid_text(message_place.text(), shown_rule(text), rule.message_error));
    }
    if (rule.message_program) {
      count(message_place, "estimated messageExpression cost", rule.message_program->estimated_cost().max);
    }
    if (rule.uses_old_self && uncorrelated != nullptr) {
      findings_.add(api::field::invalid(
          rule_place.text(), text.rule,
          "oldSelf cannot be used on the uncorrelatable portion of the schema within " + uncorrelated->text()));
    }
    if (!rule.uses_old_self && text.optional_old_self) {
      findings_.add(api::field::invalid(place.field("optionalOldSelf").text(), *text.optional_old_self,
                                        "may not be set if oldSelf is not used in rule"));
    }
  }

  void count(const Place& place, std::string_view what, std::uint64_t cost) {
    constexpr std::size_t kNamedExpressions = 4;
    constexpr std::uint64_t kLeastNamedCost = kMaxEstimatedSchemaCost / 100;
    if (limits_each_cost_ && cost > kMaxEstimatedRuleCost) {
      findings_.add(api::field::forbidden(place.text(), over_budget(what, cost, kMaxEstimatedRuleCost)));
    }
    total_cost_ += std::min(cost, kEndlessCost - total_cost_);
    const auto cheaper = std::ranges::find_if(most_expensive_, [&](const auto& named) { return named.first < cost; });
    if (cost < kLeastNamedCost || cheaper - most_expensive_.begin() == kNamedExpressions) return;
    most_expensive_.emplace(cheaper, cost, place.text());
    if (most_expensive_.size() > kNamedExpressions) most_expensive_.pop_back();
  }

  Findings findings_;
  bool limits_each_cost_;
  std::vector<std::string> faulty_fields_;  // sorted
  std::uint64_t total_cost_ = 0;
  std::vector<std::pair<std::uint64_t, std::string>> most_expensive_;  // cost and field, the dearest first
};

}  // namespace
}  // namespace structural

void check_schema_rules(const nlohmann::json& schema, const nlohmann::json* old_spec, const std::string& path,
                        std::vector<StatusCause>& errors) {
  const structural::Node root = structural::read_schema(schema);
  const auto tree = structural::compile_rules(root, true);
  if (!tree) return;
  const bool is_stored = old_spec != nullptr && structural::is_schema_of_a_version(schema, *old_spec);
  structural::RuleChecker checker(errors, !is_stored);
  checker.visit(*tree, structural::Place(path), 1, nullptr);
  checker.check_total_cost(path);
}

}  // namespace kubeloop::apiserver
