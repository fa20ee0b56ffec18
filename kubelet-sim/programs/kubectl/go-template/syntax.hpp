// The tree of a parsed template, and the functions that it can call.
#pragma once
#include <map>
#include <vector>

#include "kubelet-sim/programs/kubectl/flags.hpp"
#include "kubelet-sim/programs/kubectl/go-template/template.hpp"

namespace kubeloop::kubelet_sim::kubectl::go_template {

using Json = nlohmann::json;

// The name that kubectl gives its template, which errors mention.
inline constexpr const char* kMainName = "output";

// A piece of the source, for errors.
struct Span {
  std::size_t begin = 0, end = 0;
  std::size_t reported = 0;  // the position that Go reports for it
};

struct Command;

// "$key, $value := first | second"
struct Pipeline {
  Words variables;
  bool is_assignment = false;  // "=" instead of ":="
  std::vector<Command> commands;
};

// An operand, and the fields that follow it.
struct Term {
  enum class Kind { kDot, kVariable, kLiteral, kFunction, kParentheses };
  Kind kind = Kind::kDot;
  std::string name;  // of a variable or function
  Json literal;
  Pipeline inner;
  Words fields;
  Span span;
};

struct Command {
  std::vector<Term> terms;
  Span span;
};

struct Node {
  enum class Kind { kText, kAction, kIf, kWith, kRange, kTemplate, kBreak, kContinue };
  Kind kind = Kind::kText;
  std::string text;  // or the name of a template
  Pipeline pipeline;
  std::vector<Node> body, otherwise;
};

struct Template {
  std::string source;
  std::map<std::string, std::vector<Node>> definitions;  // the template itself is kMainName
};

// functions.cpp. Null stands for Go's nil and for a missing value.
using Arguments = std::vector<const Json*>;
struct Function {
  std::string_view name;
  std::size_t least_arguments;
  bool is_variadic;
  // Gives up (flags.hpp) with Go's message. Null for `and`, `or` and `index`, which execution.cpp has.
  Json (*call)(const Arguments& arguments);
};
const Function* find_function(std::string_view name);
bool is_true(const Json& value);
// The element of a map or slice. Gives up if there is no such position; a missing key is null.
const Json& element_at(const Json& item, const Json& index);

}  // namespace kubeloop::kubelet_sim::kubectl::go_template
