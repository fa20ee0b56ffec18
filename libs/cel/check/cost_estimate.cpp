// Source: checker/cost.go of cel-go, and the sizeEstimator of apiextensions-apiserver.
#include "libs/cel/check/cost_estimate.hpp"

#include "libs/cel/check/checker.hpp"
#include "libs/cel/library/costs.hpp"
#include "libs/cel/syntax/lexer.hpp"

namespace kubeloop::cel {
namespace {

using Form = Expression::Form;

constexpr Range kUnknownSize{0, Range::kUnbounded};

// The way from a variable to a value, by fields, items, keys and values.
struct SizePath {
  bool has_begun = false;
  const Type* declared = nullptr;  // null when it has left the declared types
};

// Of a list or a map that an expression builds.
struct EntrySizes {
  bool is_list = false;
  Range key;
  Range value;
};

struct Estimate {
  Range cost;
  std::optional<Range> size;
  std::optional<EntrySizes> entries;
  SizePath path;

  Range size_or_unknown() const { return size.value_or(kUnknownSize); }
};

std::optional<EntrySizes> united_entries(const Estimate& a, const Estimate& b) {
  if (!a.entries || !b.entries) return std::nullopt;
  return EntrySizes{a.entries->is_list, a.entries->key.united(b.entries->key),
                    a.entries->value.united(b.entries->value)};
}

bool has_size_one(const Type& type) {
  if (type.kind == Kind::kOptional) return has_size_one(*type.element);
  return type.kind == Kind::kBool || type.kind == Kind::kInt || type.kind == Kind::kUint ||
         type.kind == Kind::kDouble || type.kind == Kind::kDuration || type.kind == Kind::kTimestamp;
}

// The size that the path or the type gives.
std::optional<Range> declared_size(const SizePath& path, const Type& type) {
  if (path.declared) return Range{0, path.declared->max_size};
  if (has_size_one(type)) return exactly(1);
  return std::nullopt;
}

class Estimator {
 public:
  explicit Estimator(std::span<const Variable> variables) : variables_(variables) {}

  Estimate estimate(const Expression& expression) {
    Estimate out = estimate_form(expression);
    if (!out.size) out.size = declared_size(out.path, *expression.type);
    return out;
  }

 private:
  Estimate estimate_form(const Expression& expression) {
    switch (expression.form) {
      case Form::kLiteral:
        return {.size = exactly(cost_size(expression.value))};
      case Form::kName:
        return estimate_name(expression);
      case Form::kSelect:
        return estimate_selection(expression);
      case Form::kHas:
        return {.cost = estimate(expression.operands[0]).cost};
      case Form::kOptionalSelect:
        return {.cost = estimate(expression.operands[0]).cost + exactly(1)};
      case Form::kCall:
        return estimate_call(expression);
      case Form::kComprehension:
        return estimate_comprehension(expression);
      default:
        return estimate_collection(expression);
    }
  }

  SizePath start_at(std::size_t slot) const {
    if (slot >= variables_.size()) return {.has_begun = true};
    const Type& type = *variables_[slot].type;
    return {true, type.kind == Kind::kOptional ? type.element.get() : &type};
  }

  // Kubernetes takes the first step of any path for `self`. So an item of a computed list has the size of `self`.
  SizePath step(const SizePath& path, TypePtr Type::* part) const {
    if (!path.has_begun) return start_at(0);
    return {true, path.declared ? (path.declared->*part).get() : nullptr};
  }

  Estimate estimate_name(const Expression& name) const {
    if (name.meaning != Expression::Meaning::kLocal) return {.cost = exactly(1), .path = start_at(name.slot)};
    Estimate out = locals_[name.slot];
    out.cost = exactly(1);
    if (const auto size = declared_size(out.path, *name.type)) out.size = size;
    return out;
  }

  Estimate estimate_selection(const Expression& selection) {
    const Estimate operand = estimate(selection.operands[0]);
    const Kind kind = selection.operands[0].type->kind;
    Estimate out{.cost = operand.cost + exactly(kind == Kind::kMap || kind == Kind::kObject ? 1 : 0)};
    out.path = operand.path.has_begun ? SizePath{.has_begun = true} : start_at(0);
    if (operand.path.declared && !is_reserved_word(selection.name)) {
      const ObjectField* field = find_selected_field(*operand.path.declared, selection.name);
      if (field) out.path.declared = field->type.get();
    }
    return out;
  }

  Estimate estimate_collection(const Expression& collection) {
    const bool is_map = collection.form == Form::kMap;
    const Range nothing{collection.operands.empty() ? 0 : Range::kUnbounded, 0};
    EntrySizes entries{!is_map, is_map ? nothing : exactly(1), nothing};
    Range cost;
    for (std::size_t i = 0; i < collection.operands.size(); ++i) {
      const Estimate item = estimate(collection.operands[i]);
      cost = cost + item.cost;
      Range& sizes = is_map && i % 2 == 0 ? entries.key : entries.value;
      sizes = sizes.united(item.size_or_unknown());
    }
    if (collection.form == Form::kMessage) return {.cost = cost + exactly(kMessageCost)};
    return {cost + exactly(is_map ? kMapCost : kListCost), exactly(collection.operands.size() / (is_map ? 2 : 1)),
            entries};
  }

  Estimate estimate_call(const Expression& call) {
    std::vector<Estimate> operands;
    operands.reserve(call.operands.size());
    Range sum;
    for (const Expression& operand : call.operands) sum = sum + operands.emplace_back(estimate(operand)).cost;
    if (call.name == "dyn") return {sum + exactly(1), operands[0].size, operands[0].entries};
    if (call.name == "_&&_" || call.name == "_||_") return {.cost = {operands[0].cost.min, sum.max}};
    if (call.name == "_?_:_") {
      return {operands[0].cost + operands[1].cost.united(operands[2].cost),
              operands[1].size_or_unknown().united(operands[2].size_or_unknown()),
              united_entries(operands[1], operands[2])};
    }
    Estimate out = estimate_overloads(call, operands);
    out.cost = out.cost + sum;
    if (call.name == "_+_") out.entries = united_entries(operands[0], operands[1]);
    return out;
  }

  // Without the cost of the operands.
  Estimate estimate_overloads(const Expression& call, std::span<const Estimate> operands) const {
    std::vector<ArgumentEstimate> arguments;
    arguments.reserve(operands.size());
    for (std::size_t i = 0; i < operands.size(); ++i) {
      const Expression& operand = call.operands[i];
      const Type* declared = operands[i].path.declared;
      arguments.push_back({operand.type.get(), operands[i].size_or_unknown(), operands[i].size.has_value(),
                           declared && declared->element ? Range{0, declared->element->max_size} : kUnknownSize,
                           operand.form == Form::kLiteral ? &operand.value : nullptr});
    }
    Estimate out{.cost = {Range::kUnbounded, 0}};
    for (const Overload* overload : call.overloads) {
      const CallEstimate own =
          overload->estimate ? overload->estimate(arguments) : CallEstimate{exactly(overload->cost)};
      out.cost = out.cost.united(own.cost);
      if (own.result_size) out.size = own.result_size->united(out.size.value_or(*own.result_size));
      if (call.name != "_[_]" || overload->parameters[0]->kind == Kind::kOptional) continue;
      if (operands[0].entries) out.size = operands[0].entries->value;
      out.path = step(operands[0].path, &Type::element);
    }
    return out;
  }

  Estimate estimate_comprehension(const Expression& loop) {
    const auto& parts = loop.operands;
    const Estimate range = estimate(parts[Expression::kRange]);
    const Estimate start = estimate(parts[Expression::kStart]);
    locals_.push_back(start);
    if (loop.name != kAccumulator) {  // a binding
      const Estimate body = estimate(parts[Expression::kResult]);
      locals_.pop_back();
      return {range.cost + start.cost + body.cost, body.size, body.entries};
    }
    const bool is_list = range.entries ? range.entries->is_list : parts[Expression::kRange].type->kind == Kind::kList;
    Estimate key{.path = step(range.path, &Type::key)};
    Estimate value{.path = step(range.path, &Type::element)};
    if (range.entries) {
      key.size = range.entries->key;
      value.size = range.entries->value;
    }
    if (loop.fields.size() == 2 || !is_list) locals_.push_back(key);
    if (loop.fields.size() == 2 || is_list) locals_.push_back(value);
    const Estimate condition = estimate(parts[Expression::kCondition]);
    const Estimate body = estimate(parts[Expression::kStep]);
    locals_.resize(loop.slot + 1);
    const Estimate result = estimate(parts[Expression::kResult]);
    locals_.pop_back();
    const Range cost = range.cost + start.cost + result.cost + range.size_or_unknown() * (condition.cost + body.cost);
    if (parts[Expression::kStart].form == Form::kLiteral) return {cost, start.size};
    return {cost, range.size_or_unknown(), body.entries};
  }

  std::span<const Variable> variables_;
  std::vector<Estimate> locals_;  // by slot
};

}  // namespace

Range estimate_cost(const Expression& expression, std::span<const Variable> variables) {
  return Estimator(variables).estimate(expression).cost;
}

}  // namespace kubeloop::cel
