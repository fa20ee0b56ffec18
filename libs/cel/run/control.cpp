// Constants, the logical operators, the conditional, alternatives of optionals, and comprehensions.
#include <fmt/format.h>

#include "libs/cel/run/node.hpp"
#include "libs/cel/values/comparison.hpp"
#include "libs/cel/values/printing.hpp"
#include "libs/cel/values/representation.hpp"

namespace kubeloop::cel {
namespace {

// For an operand that should have been a bool.
Value as_error(Value operand) {
  return operand.is_error() ? std::move(operand) : no_such_overload();
}

class ConstantNode final : public Node {
 public:
  explicit ConstantNode(Value value) : value_(std::move(value)) {}
  Value evaluate(Frame&) const override { return Representation::borrowed(value_); }
  const Value* constant() const override { return &value_; }

 private:
  Value value_;
};

class LogicalNode final : public Node {
 public:
  LogicalNode(bool decisive, std::vector<NodePtr> terms) : decisive_(decisive), terms_(std::move(terms)) {}

  Value evaluate(Frame& frame) const override {
    Value outcome = Value::boolean(!decisive_);
    for (const NodePtr& term : terms_) {
      frame.meter.step();
      Value value = term->evaluate(frame);
      if (value.is(Kind::kBool)) {
        if (value.as_bool() == decisive_) return value;
      } else if (!outcome.is_error()) {
        outcome = as_error(std::move(value));
      }
    }
    return outcome;
  }

 private:
  bool decisive_;
  std::vector<NodePtr> terms_;
};

class ConditionalNode final : public Node {
 public:
  ConditionalNode(NodePtr condition, NodePtr if_true, NodePtr if_false)
      : condition_(std::move(condition)), if_true_(std::move(if_true)), if_false_(std::move(if_false)) {}

  Value evaluate(Frame& frame) const override {
    frame.meter.step();
    Value condition = condition_->evaluate(frame);
    if (!condition.is(Kind::kBool)) return as_error(std::move(condition));
    return (condition.as_bool() ? if_true_ : if_false_)->evaluate(frame);
  }

 private:
  NodePtr condition_;
  NodePtr if_true_;
  NodePtr if_false_;
};

class OptionalOrNode final : public Node {
 public:
  OptionalOrNode(bool unwraps, NodePtr optional, NodePtr otherwise)
      : unwraps_(unwraps), optional_(std::move(optional)), otherwise_(std::move(otherwise)) {}

  Value evaluate(Frame& frame) const override {
    frame.meter.step();
    Value first = optional_->evaluate(frame);
    if (first.is(Kind::kOptional) && !first.has_value()) return otherwise_->evaluate(frame);
    return unwraps_ && first.has_value() ? first.value() : first;
  }

 private:
  bool unwraps_;
  NodePtr optional_;
  NodePtr otherwise_;
};

class LoopNode final : public Node {
 public:
  explicit LoopNode(Loop loop) : loop_(std::move(loop)) {}

  Value evaluate(Frame& frame) const override {
    Value range = loop_.range->evaluate(frame);
    if (range.is_error()) return range;
    if (!range.is(Kind::kList) && !range.is(Kind::kMap)) return not_iterable(range);
    frame.locals[loop_.slot] = loop_.start->evaluate(frame);
    if (range.is(Kind::kList)) {
      for (std::size_t i = 0, size = range.size(); i < size; ++i) {
        Value first = loop_.has_two_variables ? Value::integer(static_cast<std::int64_t>(i)) : range.at(i);
        if (!iterate(frame, std::move(first), loop_.has_two_variables ? range.at(i) : Value())) break;
      }
    } else {
      for (auto& [key, value] : entries_of(range, frame.meter)) {
        if (!iterate(frame, std::move(key), std::move(value))) break;
      }
    }
    Value result = loop_.result->evaluate(frame);
    frame.locals[loop_.slot] = Value();
    return unless_too_deep(std::move(result));
  }

 private:
  // Returns whether the loop goes on.
  bool iterate(Frame& frame, Value first, Value second) const {
    frame.meter.step();
    frame.locals[loop_.slot + 1] = std::move(first);
    if (loop_.has_two_variables) frame.locals[loop_.slot + 2] = std::move(second);
    if (loop_.condition->evaluate(frame).is_false()) return false;
    frame.locals[loop_.slot] = loop_.step->evaluate(frame);
    return true;
  }

  Value not_iterable(const Value& range) const {
    if (loop_.has_two_variables) return Value::error("unsupported comprehension range type: " + go_type_name(range));
    return Value::error(fmt::format("got '{}', expected iterable type", go_type_name(range)));
  }

  Loop loop_;
};

}  // namespace

NodePtr make_constant(Value value) {
  return std::make_unique<ConstantNode>(std::move(value));
}

NodePtr make_logical(bool decisive, std::vector<NodePtr> terms) {
  return std::make_unique<LogicalNode>(decisive, std::move(terms));
}

NodePtr make_conditional(NodePtr condition, NodePtr if_true, NodePtr if_false) {
  return std::make_unique<ConditionalNode>(std::move(condition), std::move(if_true), std::move(if_false));
}

NodePtr make_optional_or(bool unwraps, NodePtr optional, NodePtr otherwise) {
  return std::make_unique<OptionalOrNode>(unwraps, std::move(optional), std::move(otherwise));
}

NodePtr make_loop(Loop loop) {
  return std::make_unique<LoopNode>(std::move(loop));
}

}  // namespace kubeloop::cel
