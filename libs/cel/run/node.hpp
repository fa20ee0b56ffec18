// A compiled expression is a tree of nodes, in which variables are slots and functions are pointers. Nodes are
// immutable; all that changes during a run is in its Frame. Each node charges what cel-go counts for its step.
#pragma once
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "libs/cel/meter.hpp"
#include "libs/cel/overload.hpp"
#include "libs/cel/pattern.hpp"

namespace kubeloop::cel {

struct Frame {
  std::span<const Value> variables;
  std::span<Value> locals;
  Meter meter;
};

class Node {
 public:
  virtual ~Node() = default;
  // Throws CostLimitExceeded.
  virtual Value evaluate(Frame& frame) const = 0;
  // Null unless the node is a constant.
  virtual const Value* constant() const { return nullptr; }
};

using NodePtr = std::unique_ptr<const Node>;

// run/access.cpp: variables, and selections from them.

// A field or an index.
struct Qualifier {
  NodePtr key;
  bool is_optional = false;  // .?name or [?key]
  bool is_test = false;      // has()
  // For a constant string, to look it up in JSON without a copy: the key itself, and the name in an object.
  std::optional<std::string> text;
  std::optional<std::string> unescaped;
};

struct Access {
  enum class Source : std::uint8_t { kVariable, kLocal, kOperand };
  Source source = Source::kOperand;
  std::size_t slot = 0;
  std::string name;  // of a variable, for the error when it is missing
  NodePtr operand;
  std::uint64_t cost = 0;  // besides 1 for each qualifier
  std::vector<Qualifier> qualifiers;
};

NodePtr make_access(Access access);
// The error for a key that is no bool, number or string.
std::optional<std::string> check_key(const Value& key);

// run/control.cpp: what does not evaluate all of its operands, or some of them many times.

NodePtr make_constant(Value value);
// `decisive` is true for ||, and false for &&. An error counts only when no term is decisive.
NodePtr make_logical(bool decisive, std::vector<NodePtr> terms);
NodePtr make_conditional(NodePtr condition, NodePtr if_true, NodePtr if_false);
// or() and, with `unwraps`, orValue().
NodePtr make_optional_or(bool unwraps, NodePtr optional, NodePtr otherwise);

struct Loop {
  std::size_t slot = 0;  // of the accumulator; the variables follow
  bool has_two_variables = false;
  NodePtr range;
  NodePtr start;
  NodePtr condition;
  NodePtr step;
  NodePtr result;
};

NodePtr make_loop(Loop loop);

// run/construction.cpp: lists, maps and messages.

struct Item {
  NodePtr node;
  bool is_optional = false;
};

NodePtr make_list(std::vector<Item> items, std::uint64_t cost);
// Keys and values take turns.
NodePtr make_map(std::vector<Item> items, std::uint64_t cost);
// Expects a name that find_message_type() or is_patch_type() knows.
NodePtr make_message(std::string_view name, std::vector<std::string> fields, std::vector<Item> items);
// The steps of the macros that build a list or a map. They change the accumulator in place. `operands` are a key and a
// value, or one map with the entries.
NodePtr make_append(std::size_t slot, NodePtr item);
NodePtr make_insert(std::size_t slot, std::vector<NodePtr> operands);

// run/calls.cpp: functions and operators.

struct FunctionCall {
  std::string function;
  std::vector<const Overload*> overloads;  // the first that fits the arguments is run
  std::vector<NodePtr> arguments;
  std::optional<Pattern> pattern;
};

NodePtr make_function_call(FunctionCall call);
// `item in list` for a constant list of bools, numbers or strings, which is free in cel-go.
NodePtr make_membership(NodePtr item, const Value& list);

}  // namespace kubeloop::cel
