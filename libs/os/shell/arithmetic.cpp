// Calculates the shell's arithmetic, as in $((...)): applies the operators of C to 64-bit numbers and variables.
#include "libs/os/shell/arithmetic.hpp"

#include <algorithm>
#include <array>
#include <charconv>

#include "libs/base/text.hpp"
#include "libs/os/shell/scanning.hpp"
#include "libs/os/shell/syntax.hpp"

namespace kubeloop::kubelet_sim {
namespace {

struct BinaryOperator {
  std::string_view sign;
  int level;  // a higher one binds closer
};
// A longer sign stands before those with which it begins.
constexpr std::array<BinaryOperator, 18> kOperators = {{{"||", 1},
                                                        {"&&", 2},
                                                        {"==", 6},
                                                        {"!=", 6},
                                                        {"<<", 8},
                                                        {">>", 8},
                                                        {"<=", 7},
                                                        {">=", 7},
                                                        {"<", 7},
                                                        {">", 7},
                                                        {"|", 3},
                                                        {"^", 4},
                                                        {"&", 5},
                                                        {"+", 9},
                                                        {"-", 9},
                                                        {"*", 10},
                                                        {"/", 10},
                                                        {"%", 10}}};
constexpr std::array<std::string_view, 11> kAssignments = {
    "=", "+=", "-=", "*=", "/=", "%=", "&=", "|=", "^=", "<<=", ">>="};

std::int64_t combine(std::int64_t a, std::string_view sign, std::int64_t b) {
  if (sign == "||") return a != 0 || b != 0 ? 1 : 0;
  if (sign == "&&") return a != 0 && b != 0 ? 1 : 0;
  if (sign == "==") return a == b ? 1 : 0;
  if (sign == "!=") return a != b ? 1 : 0;
  if (sign == "<=") return a <= b ? 1 : 0;
  if (sign == ">=") return a >= b ? 1 : 0;
  if (sign == "<") return a < b ? 1 : 0;
  if (sign == ">") return a > b ? 1 : 0;
  if (sign == "|") return a | b;
  if (sign == "^") return a ^ b;
  if (sign == "&") return a & b;
  if (sign == "<<") return static_cast<std::int64_t>(static_cast<std::uint64_t>(a) << (b & 63));
  if (sign == ">>") return a >> (b & 63);
  return calculate(a, sign[0], b);
}

class Expression {
 public:
  Expression(std::string_view text, const ArithmeticVariables& variables) : text_(text), variables_(variables) {}

  ArithmeticResult run() {
    ArithmeticResult result;
    skip_spaces();
    if (at_ == text_.size()) return result;
    result.value = with_comma();
    skip_spaces();
    if (at_ < text_.size()) fail("expecting EOF");
    result.error = error_;
    return result;
  }

 private:
  std::int64_t with_comma() {
    std::int64_t value = assignment();
    while (variables_.has_steps && take(",")) value = assignment();
    return value;
  }

  std::int64_t assignment() {
    if (++depth_ > kMaxNesting) {
      fail("expression too deep");
      return 0;
    }
    std::size_t start = at_;
    std::string name = take_name();
    skip_spaces();
    for (auto sign : kAssignments) {
      if (name.empty() || !text_.substr(at_).starts_with(sign) || text_.substr(at_).starts_with("==")) continue;
      at_ += sign.size();
      name = settled(name);
      std::int64_t value = assignment();
      if (sign != "=") value = divided(number_in(name), sign.substr(0, sign.size() - 1), value);
      set(name, value);
      --depth_;
      return value;
    }
    at_ = start;
    std::int64_t value = choice();
    --depth_;
    return value;
  }

  std::int64_t choice() {
    std::int64_t condition = binary(1);
    if (!take("?")) return condition;
    std::int64_t yes = unless(condition == 0, [&] { return with_comma(); });
    if (!take(":")) fail("expecting ':'");
    std::int64_t no = unless(condition != 0, [&] { return assignment(); });
    return condition != 0 ? yes : no;
  }

  std::int64_t binary(int level) {
    std::int64_t value = power();
    while (error_.empty()) {
      skip_spaces();
      auto rest = text_.substr(at_);
      const auto* found = std::ranges::find_if(kOperators, [&](const auto& one) { return rest.starts_with(one.sign); });
      if (found == kOperators.end() || found->level < level) break;
      bool is_assignment = rest.substr(found->sign.size()).starts_with('=') && found->level != 6 && found->level != 7;
      if (is_assignment) break;
      at_ += found->sign.size();
      bool is_decided = (found->sign == "&&" && value == 0) || (found->sign == "||" && value != 0);
      std::int64_t right = unless(is_decided, [&] { return binary(found->level + 1); });
      value = is_decided ? (value != 0 ? 1 : 0) : divided(value, found->sign, right);
    }
    return value;
  }

  std::int64_t power() {
    std::int64_t base = operand();
    skip_spaces();
    if (!variables_.has_steps || !take("**")) return base;
    ++depth_;
    std::int64_t exponent = error_.empty() ? std::clamp<std::int64_t>(power(), 0, 64) : 0, value = 1;
    --depth_;
    for (; exponent > 0; --exponent) value = calculate(value, '*', base);
    return value;
  }

  std::int64_t operand() {
    const NestingLevel level(depth_);
    if (depth_ > kMaxNesting) fail("expression too deep");
    if (!error_.empty()) return 0;
    for (std::string_view step : {"++", "--"}) {
      const std::size_t start = at_;
      if (!variables_.has_steps || !take(step)) continue;
      if (const std::string name = take_name(); !name.empty()) return stepped(name, step[0], true);
      at_ = start;  // two signs of a number
    }
    if (take("-")) return calculate(0, '-', operand());
    if (take("+")) return operand();
    if (take("~")) return ~operand();
    if (!text_.substr(at_).starts_with("!=") && take("!")) return operand() == 0 ? 1 : 0;
    if (take("(")) {
      std::int64_t value = with_comma();
      if (!take(")")) fail("expecting ')'");
      return value;
    }
    if (std::string name = take_name(); !name.empty()) {
      for (std::string_view step : {"++", "--"}) {
        if (variables_.has_steps && take(step)) return stepped(name, step[0], false);
      }
      return number_in(name);
    }
    std::size_t end = at_;
    while (end < text_.size() && (is_name_character(text_[end]) || (variables_.has_steps && text_[end] == '#'))) ++end;
    if (end == at_) fail("expecting primary");
    auto word = text_.substr(at_, end - at_);
    at_ = end;
    return number(word);
  }

  std::string settled(const std::string& name) const {
    return skips_ == 0 && name.ends_with(']') ? variables_.element(name) : name;
  }

  std::int64_t stepped(const std::string& given, char sign, bool is_before) {
    const std::string name = settled(given);
    std::int64_t old = number_in(name), value = calculate(old, sign, 1);
    set(name, value);
    return is_before ? value : old;
  }

  std::int64_t divided(std::int64_t a, std::string_view sign, std::int64_t b) {
    if (b == 0 && (sign == "/" || sign == "%") && skips_ == 0) fail("division by zero");
    return combine(a, sign, b);
  }

  // Reads something that is not calculated if `is_skipped`.
  std::int64_t unless(bool is_skipped, const std::function<std::int64_t()>& read) {
    skips_ += is_skipped ? 1 : 0;
    std::int64_t value = read();
    skips_ -= is_skipped ? 1 : 0;
    return value;
  }

  void set(const std::string& name, std::int64_t value) {
    if (skips_ == 0 && error_.empty()) variables_.set(name, value);
  }

  std::int64_t number_in(const std::string& name) {
    if (skips_ > 0) return 0;
    std::string value = variables_.get(name);
    // Except in dash, a variable may hold the name of another one.
    for (int i = 0; variables_.has_steps && i < kMaxNesting && is_variable_name(value); ++i)
      value = variables_.get(value);
    return value.empty() ? 0 : number(value);
  }

  // "12", "0x1f", "017" or "2#101".
  std::int64_t number(std::string_view word) {
    if (const auto sign = word.find('#'); sign != word.npos) {
      const auto base = number(word.substr(0, sign));
      if (base >= 2 && base <= 36)
        return std::strtoll(std::string(word.substr(sign + 1)).c_str(), nullptr, static_cast<int>(base));
    }
    word = trim(word);
    auto digits = word;
    bool is_negative = digits.starts_with('-');
    if (is_negative || digits.starts_with('+')) digits.remove_prefix(1);
    int base = digits.starts_with("0x") || digits.starts_with("0X") ? 16 : digits.starts_with('0') ? 8 : 10;
    if (base == 16) digits.remove_prefix(2);
    std::int64_t value = 0;
    auto read = std::from_chars(digits.data(), digits.data() + digits.size(), value, base);
    if (read.ec == std::errc::result_out_of_range) return is_negative ? INT64_MIN : INT64_MAX;
    if (read.ptr != digits.data() + digits.size() || digits.empty()) {
      fail("Illegal number: " + std::string(word));
    }
    return is_negative ? -value : value;
  }

  std::string take_name() {
    skip_spaces();
    std::string name(leading_name(text_.substr(at_)));
    at_ += name.size();
    if (name.empty() || !variables_.element || !text_.substr(at_).starts_with('[')) return name;
    for (int depth = 0; at_ < text_.size() && (depth > 0 || !name.ends_with(']')); name += text_[at_++])
      depth += static_cast<int>(text_[at_] == '[') - static_cast<int>(text_[at_] == ']');
    if (!name.ends_with(']')) fail("expecting ']'");
    return name;
  }

  void skip_spaces() {
    while (at_ < text_.size() && (is_space(text_[at_]) || text_[at_] == '"')) ++at_;
  }

  bool take(std::string_view sign) {
    skip_spaces();
    if (!text_.substr(at_).starts_with(sign)) return false;
    at_ += sign.size();
    return true;
  }

  void fail(const std::string& text) {
    if (!error_.empty()) return;
    bool is_number = text.starts_with("Illegal");
    error_ = is_number ? text : "arithmetic expression: " + text + ": \"" + std::string(text_) + "\"";
  }

  std::string_view text_;
  const ArithmeticVariables& variables_;
  std::size_t at_ = 0;
  int depth_ = 0, skips_ = 0;
  std::string error_;
};

}  // namespace

ArithmeticResult calculate(std::string_view expression, const ArithmeticVariables& variables) {
  return Expression(expression, variables).run();
}

std::int64_t calculate(std::int64_t a, char sign, std::int64_t b) {
  auto x = static_cast<std::uint64_t>(a), y = static_cast<std::uint64_t>(b);
  if (sign == '+') return static_cast<std::int64_t>(x + y);
  if (sign == '-') return static_cast<std::int64_t>(x - y);
  if (sign == '*') return static_cast<std::int64_t>(x * y);
  if (b == 0 || (b == -1 && sign == '%')) return 0;
  if (b == -1) return static_cast<std::int64_t>(0 - x);  // the processor traps if the smallest number is divided by -1
  return sign == '%' ? a % b : a / b;
}

}  // namespace kubeloop::kubelet_sim
