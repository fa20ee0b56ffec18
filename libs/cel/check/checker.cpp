// Walks the tree once, from the operands up, and then puts the final types in place of the variables.
#include "libs/cel/check/checker.hpp"

#include <fmt/format.h>

#include "libs/cel/check/substitutions.hpp"
#include "libs/cel/library/messages.hpp"
#include "libs/cel/library/patch_types.hpp"
#include "libs/cel/syntax/lexer.hpp"

namespace kubeloop::cel {
namespace {

using Form = Expression::Form;
using Meaning = Expression::Meaning;

const TypePtr& error_type() {
  static const TypePtr type = share({.kind = Kind::kError});
  return type;
}

// The type that a name such as `int` stands for, or null.
TypePtr type_named(std::string_view name) {
  static const std::map<std::string_view, TypePtr> types = {{"bool", bool_type()},
                                                            {"bytes", bytes_type()},
                                                            {"double", double_type()},
                                                            {"google.protobuf.Duration", duration_type()},
                                                            {"google.protobuf.Timestamp", timestamp_type()},
                                                            {"int", int_type()},
                                                            {"list", list_type(dyn_type())},
                                                            {"map", map_type(dyn_type(), dyn_type())},
                                                            {"net.CIDR", opaque_type("net.CIDR")},
                                                            {"net.IP", opaque_type("net.IP")},
                                                            {"null_type", null_type()},
                                                            {"optional_type", optional_type(dyn_type())},
                                                            {"string", string_type()},
                                                            {"type", share({.kind = Kind::kType})},
                                                            {"uint", uint_type()}};
  const auto found = types.find(name);
  return found == types.end() ? nullptr : found->second;
}

// "a.b.c" for a chain of selections from a name.
std::optional<std::string> dotted_name(const Expression& expression) {
  if (expression.form == Form::kName) return expression.name;
  if (expression.form != Form::kSelect) return std::nullopt;
  auto name = dotted_name(expression.operands[0]);
  if (name) name->append(".").append(expression.name);
  return name;
}

std::string_view without_leading_dot(std::string_view name) {
  skip(name, ".");
  return name;
}

class Checker {
 public:
  Checker(std::span<const Variable> variables, const FunctionTable& functions, CompileOptions options,
          Diagnostics& diagnostics)
      : variables_(variables), functions_(functions), is_checked_(options.is_checked), diagnostics_(diagnostics) {}

  const TypePtr& check(Expression& expression) {
    expression.type = type_of(expression);
    if (!is_checked_) expression.type = dyn_type();
    return expression.type;
  }

  void finish(Expression& expression) {
    expression.type = types_.finished(expression.type);
    for (Expression& operand : expression.operands) finish(operand);
  }

 private:
  TypePtr type_of(Expression& expression) {
    switch (expression.form) {
      case Form::kLiteral:
        return type_named(expression.value.type_name());
      case Form::kName:
        if (TypePtr type = resolve_name(expression, std::string(expression.name))) return type;
        return undeclared(expression);
      case Form::kSelect:
      case Form::kHas:
      case Form::kOptionalSelect:
        return check_selection(expression);
      case Form::kCall:
        return check_call(expression);
      case Form::kList:
      case Form::kMap:
        return check_collection(expression);
      case Form::kMessage:
        return check_message(expression);
      case Form::kComprehension:
        return check_comprehension(expression);
      default:
        return error_type();
    }
  }

  TypePtr refuse(const Expression& expression, std::string message) {
    if (is_checked_) diagnostics_.report(expression.position, std::move(message));
    return error_type();
  }

  TypePtr undeclared(const Expression& expression) {
    return refuse(expression, fmt::format("undeclared reference to '{}' (in container '')", expression.name));
  }

  TypePtr mismatch(const Expression& expression, const Type& expected, const Type& found) {
    return refuse(expression, fmt::format("expected type '{}' but found '{}'", expected.text(), found.text()));
  }

  // If `name` is that of a local, a variable or a type, makes the expression that name. Otherwise returns null.
  TypePtr resolve_name(Expression& expression, std::string_view name) {
    const auto become = [&](Meaning meaning, std::size_t slot) {
      expression.form = Form::kName;
      expression.name = name;
      expression.operands.clear();
      expression.meaning = meaning;
      expression.slot = slot;
    };
    const std::string_view first = name.substr(0, name.find('.'));
    for (std::size_t slot = locals_.size(); slot-- > 0;) {
      if (locals_[slot].name != first) continue;
      if (first != name) return nullptr;
      become(Meaning::kLocal, slot);
      return locals_[slot].type;
    }
    name = without_leading_dot(name);
    for (std::size_t slot = 0; slot < variables_.size(); ++slot) {
      if (variables_[slot].name != name) continue;
      become(Meaning::kVariable, slot);
      return variables_[slot].type;
    }
    TypePtr named = type_named(name);
    if (!named) return nullptr;
    become(Meaning::kType, 0);
    expression.value = Value::type(expression.name);
    return share({.kind = Kind::kType, .element = std::move(named)});
  }

  TypePtr check_selection(Expression& selection) {
    if (const auto name = dotted_name(selection)) {
      if (TypePtr type = resolve_name(selection, *name)) return type;
    }
    const TypePtr operand = types_.resolved(check(selection.operands[0]));
    const bool is_optional = operand->kind == Kind::kOptional;
    TypePtr field = field_type(selection, is_optional ? operand->element : operand);
    if (selection.form == Form::kHas) return bool_type();
    return is_optional || selection.form == Form::kOptionalSelect ? optional_type(std::move(field)) : field;
  }

  TypePtr field_type(const Expression& selection, const TypePtr& owner) {
    if (owner->kind == Kind::kMap) return owner->element;
    if (owner->kind == Kind::kObject) {
      if (const ObjectField* field = find_selected_field(*owner, selection.name)) return field->type;
      if (TypePtr type = has_patch_type(owner->name) ? patch_field_type(owner->name, selection.name) : nullptr) {
        return type;
      }
      return refuse(selection, fmt::format("undefined field '{}'", selection.name));
    }
    // Kubernetes declares its own opaque types as messages that nobody knows.
    if (owner->kind == Kind::kOpaque && owner->name.starts_with("kubernetes.")) {
      return refuse(selection, fmt::format("unexpected failed resolution of '{}'", owner->name));
    }
    if (!make_dynamic(owner)) {
      refuse(selection, fmt::format("type '{}' does not support field selection", owner->text()));
    }
    return dyn_type();
  }

  // Whether nothing is known of the type. A variable is dyn from now on.
  bool make_dynamic(const TypePtr& type) {
    if (type->kind == Kind::kParameter) return types_.unify(dyn_type(), type);
    return type->kind == Kind::kDyn || type->kind == Kind::kError;
  }

  TypePtr check_call(Expression& call) {
    for (Expression& argument : std::span(call.operands).subspan(call.is_member_call ? 1 : 0)) check(argument);
    if (call.is_member_call) check_receiver(call);
    const auto overloads = functions_.find(without_leading_dot(call.name));
    if (overloads.empty()) return undeclared(call);
    call.name = overloads[0].function;
    if (call.name != "_&&_" && call.name != "_||_") return choose_overloads(call, overloads);
    TypePtr result = bool_type();
    for (const Expression& term : call.operands) {
      if (!types_.unify(term.type, bool_type())) result = mismatch(term, *bool_type(), *term.type);
    }
    return result;
  }

  // What looks like a receiver may be the first part of a function's name, as in sets.contains().
  void check_receiver(Expression& call) {
    auto name = dotted_name(call.operands[0]);
    if (name) name->append(".").append(call.name);
    if (!name || functions_.find(without_leading_dot(*name)).empty()) {
      check(call.operands[0]);
      return;
    }
    call.name = std::move(*name);
    call.is_member_call = false;
    call.operands.erase(call.operands.begin());
  }

  TypePtr choose_overloads(Expression& call, std::span<const Overload> overloads) {
    std::vector<TypePtr> arguments;
    arguments.reserve(call.operands.size());
    for (const Expression& operand : call.operands) arguments.push_back(operand.type);
    std::vector<TypePtr> parameters;
    Substitutions::Renaming renaming;
    TypePtr result;
    for (const Overload& overload : overloads) {
      if (overload.is_member != call.is_member_call || overload.parameters.size() != arguments.size()) continue;
      parameters.clear();
      renaming.clear();
      for (const TypePtr& parameter : overload.parameters)
        parameters.push_back(types_.instantiated(parameter, renaming));
      if (!types_.unify_all(arguments, parameters)) continue;
      call.overloads.push_back(&overload);
      const TypePtr returned = types_.resolved(types_.instantiated(overload.result, renaming));
      result = !result || is_same_type(*result, *returned) ? returned : dyn_type();
    }
    if (result) return result;
    std::string signature = call.is_member_call ? types_.finished(arguments[0])->text() + ".(" : "(";
    for (const TypePtr& argument : std::span(arguments).subspan(call.is_member_call ? 1 : 0)) {
      signature += (signature.ends_with('(') ? "" : ", ") + types_.finished(argument)->text();
    }
    return refuse(call, fmt::format("found no matching overload for '{}' applied to '{})'", call.name, signature));
  }

  // The type of what an operand adds to a list, a map or a message.
  TypePtr check_item(Expression& item) {
    const TypePtr& type = check(item);
    if (!item.is_optional || type->kind == Kind::kDyn) return type;
    if (type->kind == Kind::kOptional) return type->element;
    mismatch(item, *optional_type(type), *type);
    return type;
  }

  TypePtr check_collection(Expression& collection) {
    const bool is_map = collection.form == Form::kMap;
    TypePtr key;
    TypePtr element;
    for (std::size_t i = 0; i < collection.operands.size(); ++i) {
      TypePtr& joined = is_map && i % 2 == 0 ? key : element;
      const TypePtr type = check_item(collection.operands[i]);
      if (!joined) joined = type;
      joined = types_.unify(joined, type) ? types_.more_general(joined, type) : dyn_type();
    }
    if (is_map && !key) key = types_.fresh_variable();
    if (!element) element = types_.fresh_variable();
    return is_map ? map_type(key, element) : list_type(element);
  }

  bool has_patch_type(std::string_view name) const {
    return is_patch_type(name) && !functions_.find(kEscapeKeyFunction).empty();
  }

  // Null if there is no such field. `known` is null for a type of mutations.
  static TypePtr message_field_type(const MessageType* known, std::string_view type, std::string_view field) {
    if (!known) return patch_field_type(type, field);
    return known->has_field(field) ? known->field_type : nullptr;
  }

  TypePtr check_message(Expression& message) {
    const std::string name(without_leading_dot(message.name));
    const MessageType* known = find_message_type(name);
    if (!known && !has_patch_type(name)) return undeclared(message);
    message.name = name;
    for (std::size_t i = 0; i < message.operands.size(); ++i) {
      Expression& operand = message.operands[i];
      const TypePtr type = check_item(operand);
      const TypePtr expected = message_field_type(known, name, message.fields[i]);
      if (!expected) {
        refuse(operand, fmt::format("undefined field '{}'", message.fields[i]));
      } else if (!types_.unify(expected, type)) {
        refuse(operand, fmt::format("expected type of field '{}' is '{}' but provided type is '{}'", message.fields[i],
                                    expected->text(), type->text()));
      }
    }
    return known ? known->type : object_type(name, {});
  }

  TypePtr check_comprehension(Expression& loop) {
    auto& parts = loop.operands;
    check(parts[Expression::kRange]);
    const TypePtr accumulator = check(parts[Expression::kStart]);
    const TypePtr range = types_.resolved(parts[Expression::kRange].type);
    TypePtr first = dyn_type();
    TypePtr second = dyn_type();
    if (range->kind == Kind::kList || range->kind == Kind::kMap) {
      second = range->element;
      first = range->key;
      if (!first) first = loop.fields.size() == 2 ? int_type() : second;
    } else if (!make_dynamic(range)) {
      first = refuse(parts[Expression::kRange],
                     fmt::format("expression of type '{}' cannot be range of a comprehension (must be list, map, or "
                                 "dynamic)",
                                 range->text()));
      second = first;
    }
    loop.slot = locals_.size();
    locals_.push_back({loop.name, accumulator});
    locals_.push_back({loop.fields[0], first});
    if (loop.fields.size() == 2) locals_.push_back({loop.fields[1], second});
    check(parts[Expression::kCondition]);
    const TypePtr& step = check(parts[Expression::kStep]);
    if (!types_.unify(accumulator, step)) mismatch(parts[Expression::kStep], *accumulator, *step);
    locals_.resize(loop.slot + 1);
    TypePtr result = types_.resolved(check(parts[Expression::kResult]));
    locals_.pop_back();
    return result;
  }

  std::span<const Variable> variables_;
  const FunctionTable& functions_;
  bool is_checked_;
  Diagnostics& diagnostics_;
  Substitutions types_;
  std::vector<Variable> locals_;  // by slot
};

}  // namespace

const ObjectField* find_selected_field(const Type& object, std::string_view name) {
  if (!name.contains("__")) return object.find_field(name);
  const auto json_name = unescape_field_name(name);
  return json_name && escape_field_name(*json_name) == name ? object.find_field(*json_name) : nullptr;
}

void check_types(Expression& expression, std::span<const Variable> variables, const FunctionTable& functions,
                 CompileOptions options, Diagnostics& diagnostics) {
  Checker checker(variables, functions, options, diagnostics);
  try {
    checker.check(expression);
    checker.finish(expression);
  } catch (const TypesTooComplex&) {
    diagnostics.report(kNoPosition, "expression is too complex: its types are too large");
  }
}

}  // namespace kubeloop::cel
