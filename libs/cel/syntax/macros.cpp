// Rewrites the calls of macros as comprehensions. Source: parser/macro.go, cel/library.go and ext/ of cel-go.
#include "libs/cel/syntax/macros.hpp"

namespace kubeloop::cel {
namespace {

using Form = Expression::Form;

struct LoopMacro {
  std::string_view name;
  std::size_t arguments = 0;
  std::size_t variables = 0;
};

constexpr LoopMacro kLoopMacros[] = {
    {"all", 2, 1},          {"exists", 2, 1},       {"exists_one", 2, 1},        {"all", 3, 2},
    {"exists", 3, 2},       {"exists_one", 3, 2},   {"existsOne", 3, 2},         {"map", 2, 1},
    {"map", 3, 1},          {"filter", 2, 1},       {"transformList", 3, 2},     {"transformList", 4, 2},
    {"transformMap", 3, 2}, {"transformMap", 4, 2}, {"transformMapEntry", 3, 2}, {"transformMapEntry", 4, 2}};

Expression name_at(Position position, std::string_view name) {
  return {.form = Form::kName, .position = position, .name = std::string(name)};
}

Expression literal_at(Position position, Value value) {
  return {.form = Form::kLiteral, .position = position, .value = std::move(value)};
}

Expression as_member_call(Expression call) {
  call.is_member_call = true;
  return call;
}

// Evaluates `body` with `name` bound to `value`: a comprehension over nothing.
Expression binding(Position at, const std::string& name, Expression value, Expression body) {
  Expression bound = make_call(at, name, Expression{.form = Form::kList, .position = at}, std::move(value),
                               literal_at(at, Value::boolean(false)), name_at(at, name), std::move(body));
  bound.form = Form::kComprehension;
  bound.fields = {"#unused"};
  return bound;
}

// Fills in start, condition, step and result of all, exists and exists_one.
void fill_quantifier(Expression& loop, std::string_view macro, Expression predicate) {
  const Position at = loop.position;
  const Expression result = name_at(at, kAccumulator);
  auto& parts = loop.operands;
  if (macro == "all" || macro == "exists") {
    const bool is_all = macro == "all";
    parts[Expression::kStart] = literal_at(at, Value::boolean(is_all));
    parts[Expression::kCondition] = make_call(at, "@not_strictly_false", is_all ? result : make_call(at, "!_", result));
    parts[Expression::kStep] = make_call(at, is_all ? "_&&_" : "_||_", result, std::move(predicate));
    return;
  }
  const Expression one = literal_at(at, Value::integer(1));
  parts[Expression::kStart] = literal_at(at, Value::integer(0));
  parts[Expression::kStep] = make_call(at, "_?_:_", std::move(predicate), make_call(at, "_+_", result, one), result);
  parts[Expression::kResult] = make_call(at, "_==_", result, one);
}

// The same for the macros that build a list or a map. `arguments` are an optional filter and the new item.
void fill_transformation(Expression& loop, std::string_view macro, std::span<Expression> arguments) {
  const Position at = loop.position;
  const Expression result = name_at(at, kAccumulator);
  Expression& step = loop.operands[Expression::kStep];
  const bool is_map = macro.starts_with("transformMap");
  loop.operands[Expression::kStart] = {.form = is_map ? Form::kMap : Form::kList, .position = at};
  if (macro == "transformMap") {
    step = make_call(at, "cel.@mapInsert", result, name_at(at, loop.fields[0]), std::move(arguments.back()));
  } else if (is_map) {
    step = make_call(at, "cel.@mapInsert", result, std::move(arguments.back()));
  } else {
    Expression item = make_call(at, "", std::move(arguments.back()));
    item.form = Form::kList;
    step = make_call(at, "_+_", result, std::move(item));
  }
  if (arguments.size() == 2) step = make_call(at, "_?_:_", std::move(arguments[0]), std::move(step), result);
}

std::size_t count_nodes(const Expression& expression) {
  std::size_t count = 1;
  for (const Expression& operand : expression.operands) count += count_nodes(operand);
  return count;
}

}  // namespace

Expression MacroExpander::refuse(const Expression& part, std::string message) {
  diagnostics_.report(part.position, std::move(message));
  return {.position = part.position};
}

Expression MacroExpander::expanded(Expression call) {
  if (!call.is_member_call) {
    if (call.name != "has" || call.operands.size() != 1) return call;
    Expression test = std::move(call.operands[0]);
    if (test.form != Form::kSelect) return refuse(test, "invalid argument to has() macro");
    test.form = Form::kHas;
    test.position = call.position;
    return test;
  }
  const std::size_t arguments = call.operands.size() - 1;
  for (const LoopMacro& macro : kLoopMacros) {
    if (macro.arguments == arguments && macro.name == call.name) return expand_loop(std::move(call), macro.variables);
  }
  auto& parts = call.operands;
  if (has_bind_ && arguments == 3 && call.name == "bind" && parts[0].form == Form::kName && parts[0].name == "cel") {
    if (parts[1].form != Form::kName) return refuse(parts[1], "cel.bind() variable names must be simple identifiers");
    return binding(call.position, parts[1].name, std::move(parts[2]), std::move(parts[3]));
  }
  if (arguments != 2) return call;
  if (call.name == "optMap" || call.name == "optFlatMap") return expand_optional_map(std::move(call));
  if (call.name == "sortBy") return expand_sort_by(std::move(call));
  return call;
}

Expression MacroExpander::expand_loop(Expression call, std::size_t variable_count) {
  const Position at = call.position;
  Expression loop{.form = Form::kComprehension, .position = at, .name = std::string(kAccumulator)};
  for (const Expression& variable : std::span(call.operands).subspan(1, variable_count)) {
    if (variable.form != Form::kName) {
      const bool is_map = call.name == "map" || call.name == "filter";
      return refuse(variable, is_map ? "argument is not an identifier" : "argument must be a simple name");
    }
    if (!loop.fields.empty() && loop.fields[0] == variable.name) {
      return refuse(variable, "duplicate variable name: " + variable.name);
    }
    if (variable.name == "__result__") return refuse(variable, "iteration variable overwrites accumulator variable");
    loop.fields.push_back(variable.name);
  }
  loop.operands.resize(Expression::kResult + 1);
  loop.operands[Expression::kRange] = std::move(call.operands[0]);
  loop.operands[Expression::kCondition] = literal_at(at, Value::boolean(true));
  loop.operands[Expression::kResult] = name_at(at, kAccumulator);
  if (call.name == "filter") call.operands.push_back(Expression(call.operands[1]));
  if (call.name == "all" || call.name.starts_with("exists")) {
    fill_quantifier(loop, call.name, std::move(call.operands.back()));
  } else {
    fill_transformation(loop, call.name, std::span(call.operands).subspan(1 + variable_count));
  }
  return loop;
}

Expression MacroExpander::expand_optional_map(Expression call) {
  const Position at = call.position;
  Expression& receiver = call.operands[0];
  const Expression& variable = call.operands[1];
  if (variable.form != Form::kName) return refuse(variable, call.name + "() variable name must be a simple identifier");
  copied_nodes_ += count_nodes(receiver);
  if (copied_nodes_ > kMaxCopiedNodes)
    return refuse(call, "expression is too complex: too many nested optional macros");
  Expression mapped =
      binding(at, variable.name, as_member_call(make_call(at, "value", receiver)), std::move(call.operands[2]));
  if (call.name == "optMap") mapped = make_call(at, "optional.of", std::move(mapped));
  return make_call(at, "_?_:_", as_member_call(make_call(at, "hasValue", std::move(receiver))), std::move(mapped),
                   make_call(at, "optional.none"));
}

Expression MacroExpander::expand_sort_by(Expression call) {
  const Position at = call.position;
  const Form form = call.operands[0].form;
  if (form == Form::kLiteral || form == Form::kMap || form == Form::kMessage || form == Form::kInvalid) {
    return refuse(call.operands[0],
                  "sortBy can only be applied to a list, identifier, comprehension, call or select expression");
  }
  const Expression input = name_at(at, "@__sortBy_input__");
  Expression receiver = std::exchange(call.operands[0], input);
  call.name = "map";
  Expression sorted = as_member_call(make_call(at, "@sortByAssociatedKeys", input, expand_loop(std::move(call), 1)));
  return binding(at, input.name, std::move(receiver), std::move(sorted));
}

}  // namespace kubeloop::cel
