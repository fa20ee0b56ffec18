// Evaluates the arguments of a call, chooses the overload by their kinds, runs it and charges its cost.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "libs/cel/run/node.hpp"
#include "libs/cel/values/comparison.hpp"
#include "libs/cel/values/representation.hpp"

namespace kubeloop::cel {
namespace {

// As in cel-go, the first item speaks for a whole list.
bool fits_parameter(const Type& parameter, const Value& argument) {
  if (parameter.kind == Kind::kDyn || parameter.kind == Kind::kParameter) return true;
  if (parameter.kind == Kind::kObject) return argument.is(Kind::kMap);
  if (parameter.kind != argument.kind()) return false;
  if (parameter.kind == Kind::kOpaque) return parameter.name == argument.type_name();
  if (parameter.kind != Kind::kList || parameter.element->kind == Kind::kParameter) return true;
  return argument.size() == 0 || fits_parameter(*parameter.element, argument.at(0));
}

bool fits_overload(const Overload& overload, std::span<const Value> arguments) {
  for (std::size_t i = 0; i < arguments.size(); ++i) {
    if (!fits_parameter(*overload.parameters[i], arguments[i])) return false;
  }
  return true;
}

// Whether cel-go leaves it to the first operand to refuse the call, which then names no types.
bool is_method_of_operand(std::string_view function) {
  return function.contains('_') || function == "size" || function == "matches" || function == "sort" ||
         function.starts_with('@');
}

// Whether values of that kind have the operator at all, whatever the other operand is.
bool has_operator(std::string_view function, Kind kind) {
  const bool is_number = kind == Kind::kInt || kind == Kind::kUint || kind == Kind::kDouble;
  if (function == "!_" || function == "@in") return true;
  if (kind == Kind::kString || kind == Kind::kDuration || kind == Kind::kTimestamp) return true;
  if (function == "-_") return kind == Kind::kBool;
  if (function == "_+_") return is_number || kind == Kind::kBytes || kind == Kind::kList;
  if (function == "_%_") return kind == Kind::kInt || kind == Kind::kUint;
  if (function == "_-_" || function == "_*_" || function == "_/_") return is_number;
  const bool is_relation = function.contains('<') || function.contains('>');
  return is_relation && (is_number || kind == Kind::kBool || kind == Kind::kBytes);
}

class CallNode final : public Node {
 public:
  explicit CallNode(FunctionCall call) : call_(std::move(call)) {}

  Value evaluate(Frame& frame) const override {
    const std::size_t count = call_.arguments.size();
    if (count == 1) {
      const Value argument = call_.arguments[0]->evaluate(frame);
      return invoke({&argument, 1}, frame.meter);
    }
    if (count == 2) {
      const Value arguments[] = {call_.arguments[0]->evaluate(frame), call_.arguments[1]->evaluate(frame)};
      return invoke(arguments, frame.meter);
    }
    std::vector<Value> arguments;
    arguments.reserve(count);
    for (const NodePtr& argument : call_.arguments) {
      if (arguments.emplace_back(argument->evaluate(frame)).is_error()) return arguments.back();
    }
    return invoke(arguments, frame.meter);
  }

 private:
  Value invoke(std::span<const Value> arguments, Meter& meter) const {
    const Value* error = nullptr;
    std::uint64_t bytes = 0;
    for (const Value& argument : arguments) {
      if (argument.is(Kind::kString)) bytes += argument.as_string().size();
      if (argument.is_error() && !error) error = &argument;
    }
    meter.step(1 + bytes / 64);
    const Overload* chosen = error ? nullptr : choose(arguments);
    const Call call{arguments, meter, call_.pattern ? &*call_.pattern : nullptr};
    Value result = chosen ? chosen->run(call) : failure(arguments, error);
    meter.charge(cost_of(chosen ? *chosen : *call_.overloads[0], call, result));
    return result;
  }

  const Overload* choose(std::span<const Value> arguments) const {
    for (const Overload* overload : call_.overloads) {
      if (fits_overload(*overload, arguments)) return overload;
    }
    // These look at the items themselves.
    const bool takes_any_list =
        call_.function == "flatten" || call_.function == "sort" || call_.function == "@sortByAssociatedKeys";
    const auto is_list = [](const Value& argument) { return argument.is(Kind::kList); };
    const bool is_as_declared = call_.overloads[0]->parameters.back()->kind == Kind::kList;
    return takes_any_list && is_as_declared && std::ranges::all_of(arguments, is_list) ? call_.overloads[0] : nullptr;
  }

  Value failure(std::span<const Value> arguments, const Value* error) const {
    if (error) return *error;
    const std::string& function = call_.function;
    if (call_.pattern || function == "contains" || function == "startsWith" || function == "endsWith") {
      return no_such_overload();
    }
    if (is_method_of_operand(function)) {
      return has_operator(function, arguments[0].kind()) ? no_such_overload()
                                                         : Value::error("no such overload: " + function);
    }
    std::string types;
    for (const Value& argument : arguments) types.append(types.empty() ? "" : ", ").append(argument.type_name());
    if (function == "flatten" && !arguments[0].is(Kind::kList)) {
      return Value::error(fmt::format("no such overload: {}.flatten({})", arguments[0].type_name(),
                                      arguments.size() > 1 ? arguments[1].type_name() : ""));
    }
    return Value::error(fmt::format("no such overload: {}({})", function, types));
  }

  std::uint64_t cost_of(const Overload& overload, const Call& call, const Value& result) const {
    if (overload.is_counted_only_if_resolved && call_.overloads.size() > 1) return 1;
    return overload.count ? overload.count(call, result) : overload.cost;
  }

  FunctionCall call_;
};

class MembershipNode final : public Node {
 public:
  MembershipNode(NodePtr item, const Value& list) : item_(std::move(item)) {
    Meter unlimited(UINT64_MAX);
    for (std::size_t i = 0; i < list.size(); ++i) members_.set(list.at(i), Value(), unlimited);
  }

  Value evaluate(Frame& frame) const override {
    Value item = item_->evaluate(frame);
    if (item.is_error()) return item;
    return Value::boolean(members_.contains(item, frame.meter));
  }

 private:
  NodePtr item_;
  ComputedMap members_;
};

}  // namespace

NodePtr make_function_call(FunctionCall call) {
  return std::make_unique<CallNode>(std::move(call));
}

NodePtr make_membership(NodePtr item, const Value& list) {
  return std::make_unique<MembershipNode>(std::move(item), list);
}

}  // namespace kubeloop::cel
