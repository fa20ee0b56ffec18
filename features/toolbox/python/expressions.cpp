// Evaluates the expressions of a Python program, and calls its functions.
#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/python/library.hpp"

namespace kubeloop::kubelet_sim::python {

Value Machine::evaluate(const Node& node, const Value& scope) {
  using enum Form;
  const NestingLevel level = descend();
  switch (node.form) {
    case kName:
      return variable(node.text, scope);
    case kCall:
      return evaluate_call(node, scope);
    case kComparison:
      return evaluate_comparison(node, scope);
    case kAttribute:
    case kIndex:
    case kSlice:
      return evaluate_access(node, scope);
    case kUnary:
    case kBinary:
    case kLogic:
    case kChoice:
      return evaluate_operator(node, scope);
    case kList:
    case kTuple:
    case kDict:
    case kGenerator:
    case kFunction:
      return evaluate_collection(node, scope);
    default:
      return evaluate_literal(node, scope);
  }
}

Value Machine::variable(const std::string& name, const Value& scope) {
  shell.scan(name.size());
  for (const Value* one = &home_of(name, scope); one->object; one = (*one)->items.data()) {
    if (const auto found = (*one)->index.find(name); found != (*one)->index.end()) return (*one)->items[found->second];
  }
  if (auto value = library_value(*this, name)) return *value;
  raise("NameError", fmt::format("name '{}' is not defined", name));
}

Value Machine::evaluate_literal(const Node& node, const Value& scope) {
  using enum Form;
  if (node.form == kNumber) return shell.scan(node.text.size()), *parse_literal(node.text);
  if (node.form == kText || node.form == kBytes) return make(node.form == kText ? Type::kStr : Type::kBytes, node.text);
  if (node.form == kField) {
    const Value value = evaluate(node.parts[0], scope);
    return str(formatted(value, evaluate(node.parts[1], scope)->text, node.text));
  }
  if (node.form != kTemplate)
    return node.form == kNothing || node.text == "None" ? Value() : boolean(node.text == "True");
  Value all = str("");
  for (const Node& part : node.parts) append_text(all, evaluate(part, scope)->text);
  return all;
}

Value Machine::evaluate_operator(const Node& node, const Value& scope) {
  Value first = evaluate(node.parts[0], scope);
  const std::string& sign = node.text;
  if (node.form == Form::kBinary) return calculate(sign, first, evaluate(node.parts[1], scope));
  if (node.form == Form::kChoice) return evaluate(node.parts[is_true(first) ? 1 : 2], scope);
  if (node.form == Form::kLogic) return is_true(first) == (sign == "or") ? first : evaluate(node.parts[1], scope);
  if (sign == "not") return boolean(!is_true(first));
  if (sign == "~" ? !first.is_whole() : !first.is_number())
    raise("TypeError", fmt::format("bad operand type for unary {}: '{}'", sign, type_name(first)));
  return calculate(sign == "~" ? "-" : "*", integer(sign == "+" ? 1 : -1), first);
}

Value Machine::evaluate_comparison(const Node& node, const Value& scope) {
  Value left = evaluate(node.parts[0], scope);
  for (const Node& link : std::span(node.parts).subspan(1)) {
    Value right = evaluate(link.parts[0], scope);
    if (!compare(link.text, left, right)) return boolean(false);
    left = std::move(right);
  }
  return boolean(true);
}

Value Machine::evaluate_access(const Node& node, const Value& scope) {
  const Value owner = evaluate(node.parts[0], scope);
  if (node.form == Form::kAttribute) return attribute_of(*this, owner, node.text);
  const Value first = evaluate(node.parts[1], scope);
  if (node.form == Form::kIndex) return item(owner, first);
  const Value end = evaluate(node.parts[2], scope);
  return slice(owner, first, end, evaluate(node.parts[3], scope));
}

Value Machine::evaluate_collection(const Node& node, const Value& scope) {
  using enum Form;
  Value all = make(node.form == kDict ? Type::kDict : node.form == kTuple ? Type::kTuple : Type::kList);
  if (node.form == kDict) {
    for (std::size_t i = 0; i < node.parts.size(); i += 2) {
      const Value key = evaluate(node.parts[i], scope);
      set_item(all, key, evaluate(node.parts[i + 1], scope));
    }
    return all;
  }
  if (node.form == kList || node.form == kTuple) {
    for (const Node& part : node.parts) append(all, evaluate(part, scope));
    return all;
  }
  append(all, scope);
  if (node.form == kGenerator) append(all, evaluate(node.parts[1].parts[1], scope));
  for (std::size_t i = 1; node.form == kFunction && i < node.parts.size(); ++i)
    append(all, evaluate(node.parts[i].parts[0], scope));
  all.type = node.form == kFunction ? Type::kFunction : Type::kGenerator;
  all->code = &node;
  if (node.form == kFunction || node.text.empty()) return all;
  return call(make(Type::kNative, node.text), make(Type::kTuple, "", {all}));
}

bool Machine::generate(const Value& generator, const Visit& visit) {
  const auto start = std::exchange(generator->items, {});
  if (!generator->text.empty()) throw Obstacle{"it goes on with a generator that it has left"};
  if (start.empty() || generate_from(*generator->code, 1, make(Type::kScope, "", {start[0]}), start[1], visit))
    return true;
  generator->text = "left";
  return false;
}

bool Machine::generate_from(const Node& node, std::size_t clause, const Value& scope, const Value& first,
                            const Visit& visit) {
  const NestingLevel level = descend();
  if (clause == node.parts.size()) return visit(evaluate(node.parts[0], scope));
  const Node& own = node.parts[clause];
  if (own.form != Form::kFor)
    return !is_true(evaluate(own, scope)) || generate_from(node, clause + 1, scope, first, visit);
  return for_each(clause == 1 ? first : evaluate(own.parts[1], scope), [&](const Value& one) {
    assign(own.parts[0], one, scope);
    return generate_from(node, clause + 1, scope, first, visit);
  });
}

Value Machine::evaluate_call(const Node& node, const Value& scope) {
  const Value function = evaluate(node.parts[0], scope), arguments = make(Type::kTuple);
  Keywords keywords;
  for (const Node& part : std::span(node.parts).subspan(1)) {
    const Value value = evaluate(part.form == Form::kNamed || part.form == Form::kSpread ? part.parts[0] : part, scope);
    if (part.form == Form::kNamed) {
      keywords.emplace_back(part.text, value);
      arguments->index_bytes += std::ssize(part.text) + Whole{sizeof(keywords[0])};
      count(arguments);
    } else if (part.form == Form::kSpread) {
      for_each(value, [&](const Value& one) { return append(arguments, one), true; });
    } else {
      append(arguments, value);
    }
  }
  return call(function, arguments, keywords);
}

Value Machine::scope_of_call(const Value& function, const std::vector<Value>& arguments, const Keywords& keywords) {
  const auto parameters = std::span(function->code->parts).subspan(1);
  auto refuse = [&](const std::string& problem) { raise("TypeError", function->code->text + "() " + problem); };
  if (arguments.size() > parameters.size()) {
    refuse(fmt::format("takes {} positional argument{} but {} {} given", parameters.size(),
                       parameters.size() == 1 ? "" : "s", arguments.size(), arguments.size() == 1 ? "was" : "were"));
  }
  Value scope = make(Type::kScope, "", {function->items[0]});
  for (std::size_t i = 0; i < arguments.size(); ++i) bind(parameters[i].text, arguments[i], scope);
  for (const auto& [name, value] : keywords) {
    shell.scan(parameters.size());
    if (std::ranges::count(parameters, name, &Node::text) == 0)
      refuse("got an unexpected keyword argument '" + name + "'");
    if (scope->index.contains(name)) refuse("got multiple values for argument '" + name + "'");
    bind(name, value, scope);
  }
  for (std::size_t i = arguments.size(); i < parameters.size(); ++i) {
    const std::string& name = parameters[i].text;
    if (scope->index.contains(name)) continue;
    if (!parameters[i].parts[0].is_given()) refuse("missing 1 required positional argument: '" + name + "'");
    bind(name, function->items[i + 1], scope);
  }
  return scope;
}

Value Machine::call(const Value& function, const Value& arguments, const Keywords& keywords) {
  if (function.type == Type::kNative) return call_native(*this, function, arguments->items, keywords);
  if (function.type != Type::kFunction)
    raise("TypeError", fmt::format("'{}' object is not callable", type_name(function)));
  const int line = line_;
  const Flow flow = execute(function->code->parts[0], scope_of_call(function, arguments->items, keywords));
  line_ = line;
  return flow == Flow::kReturn ? std::exchange(returned_, Value()) : Value();
}

}  // namespace kubeloop::kubelet_sim::python
