// The rules of x-kubernetes-validations: compiled once for a schema, and run on its values. Pure. Source:
// apiextensions-apiserver's package schema/cel.
#pragma once
#include "apiserver/kinds/custom/schema/cel_types.hpp"
#include "apiserver/kinds/custom/schema/findings.hpp"
#include "apiserver/kinds/custom/schema/limits.hpp"
#include "libs/cel/program.hpp"

namespace kubeloop::apiserver::structural {

struct CompiledRule {
  const RuleText* text = nullptr;
  std::optional<cel::Program> program;  // empty also for a blank rule
  std::string error;                    // why there is none
  bool uses_old_self = false;
  std::optional<cel::Program> message_program;
  std::string message_error;
};

// The compiled rules of a node and of the nodes below it. It refers to those nodes.
struct RuleTree {
  const Node* node = nullptr;
  DeclaredType self;  // only if the node itself has rules
  std::vector<CompiledRule> rules;
  bool uses_old_self = false;
  // Each is null where no rule is below. `properties` has the order of the node's.
  std::vector<std::unique_ptr<RuleTree>> properties;
  std::unique_ptr<RuleTree> values;
  std::unique_ptr<RuleTree> items;
};

// Null for a node without rules in or below it. For `is_resource` see TypeDeclarations.
std::unique_ptr<RuleTree> compile_rules(const Node& node, bool is_resource);

// What is left for the rules of one object. Once either is negative no further rule runs.
struct RuleBudget {
  std::int64_t cost = kRuleCostPerObject;
  std::int64_t runs = kMaxRuleRuns;

  bool is_spent() const { return cost < 0 || runs < 0; }
};

struct RuleCheck {
  std::string_view path;      // of the value
  const Json* old = nullptr;  // for transition rules
  // If not null, a rule that fails for a value that is unchanged from `old` gives only a warning.
  std::vector<std::string>* warnings = nullptr;
};

void run_rules(const RuleTree& tree, const Json& value, const RuleCheck& check, RuleBudget& budget,
               std::vector<StatusCause>& errors);

}  // namespace kubeloop::apiserver::structural
