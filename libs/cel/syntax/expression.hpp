// The tree of an expression. The parser builds it, with macros expanded as cel-go expands them, because types and costs
// follow from that form. The checker adds the types, and says what each name stands for.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "libs/cel/overload.hpp"
#include "libs/cel/syntax/diagnostics.hpp"

namespace kubeloop::cel {

// The variable in which a macro collects its result. No expression can write this name.
inline constexpr std::string_view kAccumulator = "@result";

struct Expression {
  enum class Form : std::uint8_t {
    kInvalid,         // has been reported
    kLiteral,         // `value`
    kName,            // `name`
    kSelect,          // operands[0].name
    kHas,             // has(operands[0].name)
    kOptionalSelect,  // operands[0].?name
    kCall,            // name(operands), or operands[0].name(the others). Operators have names such as "_+_"
    kList,            // [operands]
    kMap,             // {operands[0]: operands[1], ...}
    kMessage,         // name{fields[0]: operands[0], ...}
    kComprehension,   // operands as in Part; `name` is the accumulator, `fields` are the one or two variables
  };
  enum Part : std::uint8_t { kRange, kStart, kCondition, kStep, kResult };
  // What a kName stands for. A local or a variable has a `slot`, a type a `value`.
  enum class Meaning : std::uint8_t { kUnknown, kLocal, kVariable, kType };

  Form form = Form::kInvalid;
  Position position = kNoPosition;
  std::string name;
  std::vector<Expression> operands;
  std::vector<std::string> fields;
  Value value;
  bool is_member_call = false;
  bool is_optional = false;  // an item of a list, or a value of a map or message, that has a '?'

  // From the checker.
  TypePtr type;
  Meaning meaning = Meaning::kUnknown;
  std::size_t slot = 0;                    // of a comprehension: of its accumulator; the variables follow
  std::vector<const Overload*> overloads;  // those that may apply

  bool is_call_of(std::string_view function) const { return form == Form::kCall && name == function; }
};

template <class... Operands>
Expression make_call(Position position, std::string_view function, Operands&&... operands) {
  Expression call{.form = Expression::Form::kCall, .position = position, .name = std::string(function)};
  call.operands.reserve(sizeof...(operands));
  (call.operands.push_back(std::forward<Operands>(operands)), ...);
  return call;
}

}  // namespace kubeloop::cel
