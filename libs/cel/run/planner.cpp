// Source of what is folded, and of what each step costs: interpreter/planner.go, decorators.go and runtimecost.go of
// cel-go.
#include "libs/cel/run/planner.hpp"

#include <algorithm>

#include "libs/cel/library/costs.hpp"
#include "libs/cel/library/messages.hpp"

namespace kubeloop::cel {
namespace {

using Form = Expression::Form;
using Meaning = Expression::Meaning;

bool is_qualification(const Expression& expression) {
  return expression.form == Form::kSelect || expression.form == Form::kOptionalSelect ||
         expression.is_call_of("_[_]") || expression.is_call_of("_[?_]");
}

bool is_conversion(std::string_view function) {
  constexpr std::string_view kConversions[] = {"bool", "bytes",  "double",    "duration", "dyn",
                                               "int",  "string", "timestamp", "type",     "uint"};
  return std::ranges::binary_search(kConversions, function);
}

bool is_accumulation(const Expression& call) {
  const bool is_step = call.name == "cel.@mapInsert" || (call.name == "_+_" && call.operands[1].form == Form::kList);
  return is_step && call.operands[0].form == Form::kName && call.operands[0].name == kAccumulator;
}

bool has_only_plain_items(const Value& list) {
  for (std::size_t i = 0; i < list.size(); ++i) {
    if (list.at(i).kind() < Kind::kBool || list.at(i).kind() > Kind::kString) return false;
  }
  return true;
}

class Planner {
 public:
  explicit Planner(PatternCache& patterns) : patterns_(patterns) {}

  std::expected<Plan, std::string> plan_whole(const Expression& expression) {
    plan_.root = plan(expression);
    if (error_) return std::unexpected(*error_);
    return std::move(plan_);
  }

 private:
  // As a branch of a conditional or as an index, a variable or a selection lacks the 1 that it otherwise starts with.
  NodePtr plan(const Expression& expression, std::uint64_t access_cost = 1) {
    if (expression.form == Form::kLiteral || expression.meaning == Meaning::kType) {
      return make_constant(expression.value);
    }
    if (expression.form == Form::kHas) return plan_access(expression, 0);
    if (expression.form == Form::kName || is_qualification(expression)) return plan_access(expression, access_cost);
    if (expression.form == Form::kCall) return plan_call(expression);
    if (expression.form == Form::kComprehension) return plan_loop(expression);
    return plan_collection(expression);
  }

  std::vector<NodePtr> plan_all(std::span<const Expression> expressions) {
    std::vector<NodePtr> nodes;
    nodes.reserve(expressions.size());
    for (const Expression& expression : expressions) nodes.push_back(plan(expression));
    return nodes;
  }

  NodePtr plan_access(const Expression& expression, std::uint64_t cost) {
    Access access{.cost = cost};
    add_to_access(expression, access, true);
    return make_access(std::move(access));
  }

  void add_to_access(const Expression& expression, Access& access, bool is_last) {
    if (expression.form == Form::kName && expression.meaning != Meaning::kType) {
      access.source = expression.meaning == Meaning::kLocal ? Access::Source::kLocal : Access::Source::kVariable;
      access.slot = expression.meaning == Meaning::kUnknown ? SIZE_MAX : expression.slot;
      access.name = expression.name;
      return;
    }
    const bool is_test = is_last && expression.form == Form::kHas;
    if (!is_qualification(expression) && !is_test) {
      access.operand = plan(expression);
      if (expression.is_call_of("_?_:_")) access.cost = 0;
      return;
    }
    add_to_access(expression.operands[0], access, false);
    const bool is_index = expression.form == Form::kCall;
    Qualifier qualifier{
        .key = is_index ? plan(expression.operands[1], 0) : make_constant(Value::string(expression.name)),
        .is_optional = expression.form == Form::kOptionalSelect || expression.is_call_of("_[?_]"),
        .is_test = is_test};
    const Value* key = qualifier.key->constant();
    if (const auto error = key ? check_key(*key) : std::nullopt) fail(*error);
    if (key && key->is(Kind::kString)) {
      qualifier.text = key->as_string();
      qualifier.unescaped = unescape_field_name(key->as_string());
    }
    access.qualifiers.push_back(std::move(qualifier));
  }

  NodePtr plan_collection(const Expression& collection) {
    std::vector<Item> items;
    items.reserve(collection.operands.size());
    for (const Expression& operand : collection.operands) items.push_back({plan(operand), operand.is_optional});
    if (collection.form == Form::kMessage) {
      const bool is_known = find_message_type(collection.name) || collection.type->kind == Kind::kObject;
      if (!is_known) return fail("unknown type: " + collection.name);
      return make_message(collection.name, collection.fields, std::move(items));
    }
    const bool is_constant = std::ranges::all_of(items, [](const Item& item) { return item.node->constant(); });
    NodePtr node =
        collection.form == Form::kList ? make_list(std::move(items), kListCost) : make_map(std::move(items), kMapCost);
    return is_constant ? folded(std::move(node)) : std::move(node);
  }

  NodePtr plan_loop(const Expression& loop) {
    const auto& parts = loop.operands;
    plan_.local_count = std::max(plan_.local_count, loop.slot + 1 + loop.fields.size());
    Loop planned{.slot = loop.slot, .has_two_variables = loop.fields.size() == 2};
    planned.range = plan(parts[Expression::kRange]);
    // The steps change this list or map in place, so each run needs its own.
    const Form start = parts[Expression::kStart].form;
    if (loop.name == kAccumulator && start != Form::kLiteral) {
      planned.start = start == Form::kList ? make_list({}, 0) : make_map({}, 0);
    } else {
      planned.start = plan(parts[Expression::kStart]);
    }
    planned.condition = plan(parts[Expression::kCondition]);
    planned.step = plan(parts[Expression::kStep]);
    planned.result = plan(parts[Expression::kResult]);
    return make_loop(std::move(planned));
  }

  void add_terms(const Expression& expression, std::string_view function, std::vector<NodePtr>& terms) {
    if (!expression.is_call_of(function)) return terms.push_back(plan(expression));
    for (const Expression& operand : expression.operands) add_terms(operand, function, terms);
  }

  NodePtr plan_call(const Expression& call) {
    const auto& operands = call.operands;
    if (call.name == "_&&_" || call.name == "_||_") {
      std::vector<NodePtr> terms;
      add_terms(call, call.name, terms);
      return make_logical(call.name == "_||_", std::move(terms));
    }
    if (call.overloads.empty()) return make_constant(Value::error("no such overload: " + call.name));
    if (call.name == "_?_:_") {
      NodePtr condition = plan(operands[0]);
      NodePtr if_true = plan(operands[1], 0);
      return make_conditional(std::move(condition), std::move(if_true), plan(operands[2], 0));
    }
    if (is_accumulation(call)) {
      if (call.name == "_+_") return make_append(operands[0].slot, plan(operands[1].operands[0]));
      return make_insert(operands[0].slot, plan_all(std::span(operands).subspan(1)));
    }
    return plan_function({call.name, call.overloads, plan_all(operands)});
  }

  NodePtr plan_function(FunctionCall call) {
    auto& arguments = call.arguments;
    if (call.function == "or" || call.function == "orValue") {
      return make_optional_or(call.function == "orValue", std::move(arguments[0]), std::move(arguments[1]));
    }
    const Value* second = arguments.size() > 1 ? arguments[1]->constant() : nullptr;
    if (call.function == "@in" && call.overloads.size() == 1 && second && second->is(Kind::kList) &&
        has_only_plain_items(*second)) {
      if (second->size() == 0) return make_constant(Value::boolean(false));
      plan_.folded.push_back(std::move(arguments[1]));
      return make_membership(std::move(arguments[0]), *second);
    }
    if (call.overloads[0]->takes_pattern && second && second->is(Kind::kString)) {
      const auto& pattern = patterns_.compile(second->as_string());
      if (!pattern) return fail(pattern.error());
      call.pattern = *pattern;
    }
    const bool is_constant = is_conversion(call.function) && arguments[0]->constant();
    NodePtr node = make_function_call(std::move(call));
    if (!is_constant) return node;
    node = folded(std::move(node));
    return node->constant()->is_error() ? fail(std::string(node->constant()->as_string())) : std::move(node);
  }

  NodePtr folded(NodePtr node) {
    NodePtr constant;
    try {
      constant = make_constant(node->evaluate(folding_));
    } catch (const CostLimitExceeded&) {
      return fail("the constants of the expression are too large");
    }
    plan_.folded.push_back(std::move(node));
    return constant;
  }

  NodePtr fail(const std::string& message) {
    if (!error_) error_ = message;
    return make_constant(Value::error(message));
  }

  PatternCache& patterns_;
  Plan plan_;
  std::optional<std::string> error_;
  // Enough for the longest expression that consists of nothing but maps.
  Frame folding_{.meter = Meter(2 * kPerCallCostLimit)};
};

}  // namespace

std::expected<Plan, std::string> plan_expression(const Expression& expression, PatternCache& patterns) {
  return Planner(patterns).plan_whole(expression);
}

}  // namespace kubeloop::cel
