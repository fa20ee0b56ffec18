// bc: expressions, variables, conditions and loops, with sqrt() and a(). Its syntax is so close to awk's that it uses
// that parser.
#include <fmt/format.h>
#include <algorithm>
#include "libs/os/commands/awk_syntax.hpp"
#include "libs/os/commands/decimal.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim {
namespace {

class Calculator {
 public:
  Calculator(Shell& shell, bool has_library) : shell_(shell), math_{shell.process()} {
    if (has_library) variables_["scale"] = Decimal{{20}};
  }

  void run(const AwkNode& node) {
    shell_.take_step();
    const auto& parts = node.parts;
    if (node.kind == Kind::kBlock && node.text.empty()) {
      for (const auto& part : parts) run(*part);
    } else if (node.kind == Kind::kIf) {
      if (const std::size_t chosen = value(*parts[0]).is_zero() ? 2 : 1; chosen < parts.size()) run(*parts[chosen]);
    } else if (node.kind == Kind::kWhile) {
      while (!value(*parts[0]).is_zero()) {
        run(*parts[1]);
        if (parts.size() > 2) value(*parts[2]);
      }
    } else if (node.text == "quit") {
      shell_.process().exit(0);
    } else if (const Decimal result = value(node); node.kind != Kind::kAssign) {
      print(result.text());
    }
  }

  [[noreturn]] void fail(const std::string& text) { shell_.process().exit(shell_.fail("bc: " + text)); }

 private:
  using Kind = AwkNode::Kind;

  void print(std::string_view text) {
    const std::size_t width = shell_.variable("BC_LINE_LENGTH") == "0" ? SIZE_MAX : 68;
    for (; text.size() > width; text.remove_prefix(width)) shell_.print(fmt::format("{}\\\n", text.substr(0, width)));
    shell_.print(fmt::format("{}\n", text));
  }

  std::size_t scale() { return byte_count(variables_["scale"].text()); }

  Decimal assign(const AwkNode& target, const Decimal& number) {
    if (target.kind != Kind::kVariable || target.text.ends_with("base")) fail(target.text + " is not simulated");
    variables_[target.text] = number;
    std::size_t bytes = 0;
    for (const auto& [name, one] : variables_)
      bytes += sizeof one + name.size() + one.limbs.capacity() * sizeof one.limbs[0];
    shell_.scan(variables_.size());
    shell_.set_memory(bytes);
    return number;
  }

  Decimal value(const AwkNode& node) {
    shell_.take_step();
    const std::string& name = node.text;
    if (node.kind == Kind::kNumber) return Decimal::parse(name);
    if (node.kind == Kind::kVariable)
      return math_.sum(variables_.contains(name) ? variables_[name] : Decimal(), Decimal());
    if (node.parts.empty()) fail(name + " is not simulated");
    const Decimal a = value(*node.parts[0]);
    if (node.kind == Kind::kBinary) return combined(a, name, value(*node.parts[1]));
    if (node.kind == Kind::kAssign)
      return assign(*node.parts[0],
                    name == "=" ? value(*node.parts[1]) : combined(a, name.substr(0, 1), value(*node.parts[1])));
    if (node.kind == Kind::kStep) {
      const Decimal changed = assign(*node.parts[0], combined(a, name.substr(1, 1), Decimal{{1}}));
      return name[0] == 'x' ? a : changed;
    }
    if (name == "(" || name == "-") return name == "-" ? -a : a;
    if (name == "sqrt" && a.is_negative) fail("negative number");
    if (name == "sqrt") return math_.root(a, scale());
    if (name == "a" && node.kind == Kind::kCall) return math_.arc_tangent(a, scale());
    fail(name + " is not simulated");
  }

  Decimal combined(const Decimal& a, const std::string& sign, const Decimal& b) {
    if (sign == "+" || sign == "-") return math_.sum(a, sign == "+" ? b : -b);
    if (sign == "*")
      return math_.scaled(math_.product(a, b), std::min(a.scale + b.scale, std::max({scale(), a.scale, b.scale})));
    if (sign == "/" && b.is_zero()) fail("divide by zero");
    if (sign == "/") return math_.quotient(a, b, scale());
    if (sign == "%") return math_.sum(a, -math_.product(combined(a, "/", b), b));
    if (sign == "^") return power(a, b);
    if (sign == " " || sign.contains('~')) fail("syntax error");
    const Decimal difference = math_.sum(a, -b);
    const bool is_true = sign == "&&"   ? !a.is_zero() && !b.is_zero()
                         : sign == "||" ? !a.is_zero() || !b.is_zero()
                         : sign == "!=" ? !difference.is_zero()
                                        : sign.contains(difference.is_zero()     ? '='
                                                        : difference.is_negative ? '<'
                                                                                 : '>');
    return is_true ? Decimal{{1}} : Decimal();
  }

  Decimal power(const Decimal& a, const Decimal& exponent) {
    Decimal result{{1}}, square = a;
    for (std::size_t left = byte_count(exponent.text()); left > 0; left /= 2) {
      if (left % 2 == 1) result = math_.product(result, square);
      if (left > 1) square = math_.product(square, square);
    }
    return exponent.is_negative ? combined(Decimal{{1}}, "/", result)
                                : math_.scaled(result, std::min(result.scale, std::max(scale(), a.scale)));
  }

  Shell& shell_;
  DecimalMath math_;
  std::map<std::string, Decimal> variables_;
};

}  // namespace

int play_bc(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  Calculator calculator(shell, options.has('l'));
  std::string text;
  return for_each_line(shell, line, options.operands, [&](std::string&& row, bool /*has_end*/) {
    text += row + "\n";
    if (text.size() > kPipeBytes) calculator.fail("the statement is too long");
    shell.scan(text.size() * kTreeBytes);
    if (std::ranges::count(text, '{') > std::ranges::count(text, '}')) return;
    const AwkProgram program = parse_awk("{" + std::exchange(text, "") + "}", shell.process());
    if (!program.error.empty() || program.rules.size() != 1) calculator.fail("syntax error");
    calculator.run(*program.rules[0].action);
  });
}

std::string digits_of_pi(Shell& shell, std::size_t digits) {
  const DecimalMath math{shell.process()};
  const Decimal pi = math.product(math.arc_tangent(Decimal{{1}}, digits + 10), Decimal{{4}});
  return math.scaled(math.sum(pi, Decimal{{5}, digits}), std::max<std::size_t>(digits, 1) - 1).text();
}

}  // namespace kubeloop::kubelet_sim
