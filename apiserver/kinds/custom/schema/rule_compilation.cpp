// Implements compile_rules() (rules.hpp).
#include "apiserver/kinds/custom/schema/checks.hpp"
#include "apiserver/kinds/custom/schema/rules.hpp"
#include "libs/admission/authorizer.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver::structural {
namespace {

// Kubernetes appends a random number.
constexpr const char* kSelfTypeName = "selfType1";

// Errors name types from the rule's own node on, while ours are shared with the rules above it.
std::string with_names_from_self(const std::string& text, const DeclaredType& self) {
  std::string out;
  std::size_t from = 0;
  for (std::size_t at = text.find(self.name); at != std::string::npos; at = text.find(self.name, from)) {
    out.append(text, from, at - from).append(kSelfTypeName);
    from = at + self.name.size();
  }
  return out.append(text, from);
}

struct ExpressionRole {
  cel::Kind result;
  const char* not_compiled;
  const char* not_instantiated;
  const char* wrong_result;
};

constexpr ExpressionRole kRuleRole{cel::Kind::kBool, "compilation failed: ", "program instantiation failed: ",
                                   "cel expression must evaluate to a bool"};
constexpr ExpressionRole kMessageRole{
    cel::Kind::kString, "messageExpression compilation failed: ", "messageExpression instantiation failed: ",
    "messageExpression must evaluate to a string"};

std::optional<cel::Program> compile_in_role(const cel::Environment& environment, const std::string& expression,
                                            const ExpressionRole& role, const DeclaredType& self, std::string& error) {
  auto program = environment.compile(expression);
  if (!program) {
    const bool is_checked = program.error().stage == cel::CompileError::Stage::kInstantiation;
    error = (is_checked ? role.not_instantiated : role.not_compiled) + with_names_from_self(program.error().text, self);
    return std::nullopt;
  }
  if (program->result_type()->kind != role.result) {
    error = role.wrong_result;
    return std::nullopt;
  }
  return std::move(*program);
}

void compile_own_rules(RuleTree& tree) {
  // Rules have the functions of the authorizer, but no variable on which to call them.
  static const auto kFunctions = cel::Environment::standard().with_overloads(admission::authorizer_overloads());
  const cel::TypePtr& type = tree.self.type;
  const cel::Environment with_self = kFunctions.with_variable("self", type);
  const cel::Environment plain = with_self.with_variable("oldSelf", type);
  const cel::Environment optional = with_self.with_variable("oldSelf", cel::optional_type(type));
  for (const RuleText& text : tree.node->rules) {
    CompiledRule& rule = tree.rules.emplace_back();
    rule.text = &text;
    if (trim(text.rule, kGoSpaces).empty()) continue;
    const cel::Environment& environment = text.optional_old_self.value_or(false) ? optional : plain;
    rule.program = compile_in_role(environment, text.rule, kRuleRole, tree.self, rule.error);
    if (!rule.program) continue;
    rule.uses_old_self = rule.program->uses("oldSelf");
    tree.uses_old_self |= rule.uses_old_self;
    if (text.message_expression.empty()) continue;
    rule.message_program =
        compile_in_role(environment, text.message_expression, kMessageRole, tree.self, rule.message_error);
  }
}

std::unique_ptr<RuleTree> compile_rule_tree(const Node& node, bool is_resource, TypeDeclarations& types) {
  if (!node.has_rules) return nullptr;
  auto tree = std::make_unique<RuleTree>();
  tree->node = &node;
  if (!node.rules.empty()) {
    const DeclaredType* known = types.find(node);
    tree->self = known != nullptr ? *known : types.declare(node, is_resource, kSelfTypeName);
    if (tree->self.type) compile_own_rules(*tree);
  }
  for (const Node& property : node.properties) {
    tree->properties.push_back(compile_rule_tree(property, property.is_embedded, types));
  }
  if (node.values) tree->values = compile_rule_tree(*node.values, node.values->is_embedded, types);
  if (node.items) tree->items = compile_rule_tree(*node.items, node.items->is_embedded, types);
  return tree;
}

}  // namespace

std::unique_ptr<RuleTree> compile_rules(const Node& node, bool is_resource) {
  TypeDeclarations types;
  return compile_rule_tree(node, is_resource, types);
}

}  // namespace kubeloop::apiserver::structural
