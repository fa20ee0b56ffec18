// The tree of an awk program. awk_parser.cpp makes it from the text, awk.cpp runs it.
#pragma once
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "libs/os/shell/patterns.hpp"

namespace kubeloop::kubelet_sim {

struct AwkNode;
using AwkTree = std::shared_ptr<const AwkNode>;

struct AwkNode {
  enum class Kind {
    // Expressions.
    kNumber,
    kText,
    kExpression,  // /text/
    kVariable,
    kElement,  // text[parts[0]]
    kField,    // $parts[0]
    kUnary,    // text is ! - +
    kBinary,   // text is + - * / % ^ < <= == != > >= ~ !~ && || " " (joins texts)
    kChoice,   // parts[0] ? parts[1] : parts[2]
    kAssign,   // parts[0] text parts[1]: = += -= *= /= %= ^=
    kStep,     // text is ++x --x x++ x--
    kIn,       // (parts[0]) in text
    kCall,     // text(parts...)
    // Statements.
    kBlock,
    kPrint,   // text is print or printf; `target` the file
    kIf,      // parts[0] parts[1] else parts[2]
    kWhile,   // while parts[0] parts[1]; after each round parts[2]
    kDo,      // do parts[1] while parts[0]
    kForIn,   // for (text in parts[0]) parts[1]
    kDelete,  // parts[0], or the whole array `text`
    kJump     // text is next, exit, break or continue; parts[0] the exit code
  };
  Kind kind = Kind::kNumber;
  std::string text;
  double number = 0;
  std::vector<AwkTree> parts;
  std::optional<RegularExpression> expression;
  AwkTree target;
  bool appends = false;  // to `target`
  int height = 0;        // of the tree below it
};

struct AwkRule {
  enum class When { kAlways, kBegin, kEnd, kCondition, kRange } when = When::kAlways;
  AwkTree from, to;  // a condition, or both ends of a range
  AwkTree action;    // null: print the line
};

struct AwkProgram {
  std::vector<AwkRule> rules;
  std::string error;
};

// `process` pays for the regular expressions.
AwkProgram parse_awk(std::string_view text, Process& process);

}  // namespace kubeloop::kubelet_sim
