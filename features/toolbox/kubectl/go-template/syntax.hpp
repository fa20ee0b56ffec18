// The tree of a parsed template.
#pragma once
#include <map>
#include <vector>

#include "features/toolbox/kubectl/go-template/engine.hpp"

namespace kubeloop::kubelet_sim::kubectl::go_template {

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
  std::string name;  // of a variable
  const Function* function = nullptr;
  Value literal;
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
  std::string name;
  std::string source;
  std::map<std::string, std::vector<Node>> definitions;  // the template itself has its name
};

// parser.cpp. Gives up with Go's message.
std::shared_ptr<const Template> parse_template(const Engine& engine, std::string name, std::string source);
// Whether they are only white space.
bool are_blank(const std::vector<Node>& nodes);

}  // namespace kubeloop::kubelet_sim::kubectl::go_template
