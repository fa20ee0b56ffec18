// Parses the text of an awk program into the tree that awk.cpp runs. bc.cpp uses this parser too.
#include <algorithm>
#include <array>
#include <cstdlib>

#include "libs/base/text.hpp"
#include "libs/os/commands/awk_syntax.hpp"
#include "libs/os/shell/scanning.hpp"
#include "libs/os/shell/syntax.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {
namespace {

class AwkParser {
 public:
  AwkParser(std::string_view text, Process& process) : process_(process), text_(text) {}

  AwkProgram run() {
    AwkProgram program;
    skip_lines();
    while (at_ < text_.size() && error_.empty()) {
      program.rules.push_back(rule());
      skip_lines();
    }
    program.error = error_;
    return program;
  }

 private:
  using Kind = AwkNode::Kind;
  using Node = std::shared_ptr<AwkNode>;

  Node make(Kind kind, std::string_view text = "", std::vector<AwkTree> parts = {}) {
    auto node = std::make_shared<AwkNode>();
    node->kind = kind;
    node->text = text;
    for (const auto& part : parts) node->height = std::max(node->height, part->height + 1);
    if (node->height > kMaxNesting) fail("too deep");
    if (error_.empty()) node->parts = std::move(parts);
    return node;
  }

  AwkRule rule() {
    AwkRule rule;
    if (take_word("BEGIN")) {
      rule.when = AwkRule::When::kBegin;
    } else if (take_word("END")) {
      rule.when = AwkRule::When::kEnd;
    } else if (!is_at("{")) {
      rule.when = AwkRule::When::kCondition;
      rule.from = expression();
      if (take(",")) {
        rule.when = AwkRule::When::kRange;
        rule.to = expression();
      }
    }
    if (is_at("{")) rule.action = statement();
    return rule;
  }

  Node statement() {
    const NestingLevel level(depth_);
    skip_lines();
    if (depth_ > kMaxNesting) fail("too deep");
    if (!error_.empty() || at_ >= text_.size()) return fail("unexpected end"), make(Kind::kBlock);
    if (take("{")) {
      Node block = make(Kind::kBlock);
      skip_lines();
      while (error_.empty() && !take("}")) {
        block->parts.push_back(statement());
        skip_lines();
      }
      return block;
    }
    if (take_word("if")) return condition();
    if (take_word("while")) {
      AwkTree test = in_brackets();
      return make(Kind::kWhile, "", {test, statement()});
    }
    if (take_word("do")) {
      AwkTree body = statement();
      skip_lines();
      if (!take_word("while")) fail("expected while");
      return make(Kind::kDo, "", {in_brackets(), body});
    }
    if (take_word("for")) return loop();
    if (take_word("delete")) {
      Node target = primary();
      return make(Kind::kDelete, target->text, {target});
    }
    for (std::string_view word : {"printf", "print"}) {
      if (take_word(word)) return print(word);
    }
    for (std::string_view word : {"next", "exit", "break", "continue"}) {
      if (!take_word(word)) continue;
      Node jump = make(Kind::kJump, word);
      if (word == "exit" && !is_at_end()) jump->parts.push_back(expression());
      return jump;
    }
    return expression();
  }

  Node condition() {
    AwkTree test = in_brackets();
    Node node = make(Kind::kIf, "", {test, statement()});
    std::size_t before = at_;
    skip_lines();
    if (take_word("else")) {
      node->parts.push_back(statement());
    } else {
      at_ = before;
    }
    return node;
  }

  Node loop() {
    if (!take("(")) fail("expected (");
    std::size_t before = at_;
    std::string name = take_name();
    if (!name.empty() && take_word("in")) {
      AwkTree array = make(Kind::kVariable, take_name());
      if (take(")")) return make(Kind::kForIn, name, {array, statement()});
    }
    at_ = before;
    AwkTree first = is_at(";") ? make(Kind::kBlock) : expression();
    take(";");
    Node one = make(Kind::kNumber);
    one->number = 1;
    AwkTree test = is_at(";") ? one : expression();
    take(";");
    AwkTree step = is_at(")") ? make(Kind::kBlock) : expression();
    if (!take(")")) fail("expected )");
    return make(Kind::kBlock, "", {first, make(Kind::kWhile, "", {test, statement(), step})});
  }

  AwkTree in_brackets() {
    if (!take("(")) fail("expected (");
    AwkTree inner = expression();
    if (!take(")")) fail("expected )");
    return inner;
  }

  Node print(std::string_view word) {
    Node node = make(Kind::kPrint, word);
    is_printing_ = true;  // ">" names a file
    if (!is_at_end() && !is_at(">")) {
      std::size_t before = at_;
      if (take("(")) {  // "print (a, b)", but also "print (a) b"
        is_printing_ = false;
        do {
          node->parts.push_back(expression());
        } while (take(","));
        is_printing_ = true;
        if (!take(")") || (!is_at_end() && !is_at(">"))) {
          at_ = before;
          node->parts.clear();
        }
      }
      if (node->parts.empty()) {
        do {
          node->parts.push_back(expression());
        } while (take(","));
      }
    }
    node->appends = take(">>");
    if (node->appends || take(">")) node->target = expression();
    is_printing_ = false;
    return node;
  }

  Node expression() {
    const NestingLevel level(depth_);
    if (depth_ > kMaxNesting) fail("too deep");
    if (!error_.empty()) return make(Kind::kNumber);
    Node left = binary(0);
    if (take("?")) {
      AwkTree yes = expression();
      if (!take(":")) fail("expected :");
      return make(Kind::kChoice, "", {left, yes, expression()});
    }
    bool is_target = left->kind == Kind::kVariable || left->kind == Kind::kElement || left->kind == Kind::kField;
    for (std::string_view sign : {"+=", "-=", "*=", "/=", "%=", "^=", "="}) {
      if (is_target && !is_at("==") && take(sign)) return make(Kind::kAssign, sign, {left, expression()});
    }
    return left;
  }

  // From the loosest operator to the closest; the texts between spaces are joined above + and -.
  Node binary(std::size_t level) {
    static constexpr std::array<std::array<std::string_view, 6>, 4> kSigns = {
        {{"||"}, {"&&"}, {"!~", "~"}, {"<=", "==", "!=", ">=", "<", ">"}}};
    if (level == kSigns.size()) return joined();
    Node left = binary(level + 1);
    while (error_.empty()) {
      if (level == 2 && take_word("in")) {
        left = make(Kind::kIn, take_name(), {left});
        continue;
      }
      skip_spaces();
      const auto* sign = std::ranges::find_if(kSigns[level], [&](auto one) { return !one.empty() && is_at(one); });
      if (sign == kSigns[level].end() || (is_printing_ && *sign == ">")) break;
      take(*sign);
      if (level < 2) skip_lines();
      left = make(Kind::kBinary, *sign, {left, binary(level + 1)});
    }
    return left;
  }

  Node joined() {
    Node left = sum();
    while (error_.empty() && is_at_operand()) left = make(Kind::kBinary, " ", {left, sum()});
    return left;
  }

  bool is_at_operand() {
    skip_spaces();
    if (at_ >= text_.size()) return false;
    char c = text_[at_];
    std::size_t before = at_;
    bool is_in = take_word("in");
    at_ = before;
    return !is_in && (is_name_character(c) || std::string_view("\"$(.").contains(c));
  }

  Node sum() {
    Node left = product();
    while (true) {
      std::string_view sign = is_at("+=") || is_at("-=") ? "" : take("+") ? "+" : take("-") ? "-" : "";
      if (sign.empty()) return left;
      left = make(Kind::kBinary, sign, {left, product()});
    }
  }

  Node product() {
    Node left = unary();
    while (true) {
      bool is_assignment = is_at("*=") || is_at("/=") || is_at("%=");
      std::string_view sign = is_assignment ? "" : take("*") ? "*" : take("/") ? "/" : take("%") ? "%" : "";
      if (sign.empty()) return left;
      left = make(Kind::kBinary, sign, {left, unary()});
    }
  }

  Node unary() {
    const NestingLevel level(depth_);
    if (depth_ > kMaxNesting) fail("too deep");
    if (!error_.empty()) return make(Kind::kNumber);
    if (is_at("++") || is_at("--")) {
      std::string sign(text_.substr(at_, 2));
      at_ += 2;
      return make(Kind::kStep, sign + "x", {primary()});
    }
    for (std::string_view sign : {"!", "-", "+"}) {
      if (take(sign)) return make(Kind::kUnary, sign, {unary()});
    }
    Node left = primary();
    for (std::string_view sign : {"++", "--"}) {
      if (take(sign)) return make(Kind::kStep, "x" + std::string(sign), {left});
    }
    if (!is_at("^=") && (take("^") || take("**"))) return make(Kind::kBinary, "^", {left, unary()});
    return left;
  }

  Node primary() {
    skip_spaces();
    if (at_ >= text_.size()) return fail("unexpected end"), make(Kind::kNumber);
    char c = text_[at_];
    if (c == '(') {
      AwkTree inner = in_group();
      return std::const_pointer_cast<AwkNode>(inner);
    }
    if (take("$")) {
      bool is_step = is_at("++") || is_at("--");
      return make(Kind::kField, "", {is_step || is_at("-") || is_at("$") ? unary() : primary()});
    }
    if (c == '"' || c == '/') return quoted(c);
    if (is_digit(c) || c == '.') {
      std::string rest(text_.substr(at_, text_.find_first_not_of("0123456789.", at_) - at_));
      rest += text_.substr(at_ + rest.size(), sizeof "e+308");
      char* end = nullptr;
      Node number = make(Kind::kNumber);
      number->number = std::strtod(rest.c_str(), &end);
      if (end == rest.c_str()) fail("syntax error");
      number->text.assign(rest.data(), end);
      at_ += number->text.size();
      return number;
    }
    std::string name = take_name();
    if (name.empty()) {
      fail("syntax error at or near " + std::string(1, c));
      return make(Kind::kNumber);
    }
    if (at_ < text_.size() && text_[at_] == '(') {
      ++at_;
      Node call = make(Kind::kCall, name);
      while (error_.empty() && !take(")")) {
        call->height = std::max(call->height, call->parts.emplace_back(expression())->height + 1);
        if (!is_at(")") && !take(",")) fail("expected )");
      }
      return call;
    }
    if (name == "length") return make(Kind::kCall, name);
    if (at_ < text_.size() && text_[at_] == '[') {
      ++at_;
      AwkTree key = expression();
      while (take(","))
        key = make(Kind::kBinary, " ", {make(Kind::kBinary, " ", {key, make(Kind::kText, "\x1c")}), expression()});
      if (!take("]")) fail("expected ]");
      return make(Kind::kElement, name, {key});
    }
    return make(Kind::kVariable, name);
  }

  AwkTree in_group() {
    bool was_printing = std::exchange(is_printing_, false);
    AwkTree inner = in_brackets();
    is_printing_ = was_printing;
    // So that "(a) = 1" is no assignment.
    return make(Kind::kBlock, "(", {inner});
  }

  Node quoted(char end) {
    std::string text;
    for (++at_; at_ < text_.size() && text_[at_] != end; ++at_) {
      if (text_[at_] == '\\' && at_ + 1 < text_.size()) {
        if (end != '/' || text_[at_ + 1] != '/') text += '\\';
        ++at_;
      }
      text += text_[at_];
    }
    if (at_ >= text_.size()) fail("unterminated text");
    ++at_;
    if (end == '"') return make(Kind::kText, with_escapes(text, true).text);
    Node node = make(Kind::kExpression, text);
    node->expression = RegularExpression::parse(text, true, false, &process_);
    if (!node->expression) fail("invalid regular expression");
    return node;
  }

  std::string take_name() {
    skip_spaces();
    std::string name(leading_name(text_.substr(at_)));
    at_ += name.size();
    return name;
  }

  void skip_spaces() {
    while (at_ < text_.size()) {
      if (text_.substr(at_).starts_with("\\\n")) {
        at_ += 2;
      } else if (text_[at_] == '#') {
        at_ = std::min(text_.find('\n', at_), text_.size());
      } else if (is_space(text_[at_]) && text_[at_] != '\n') {
        ++at_;
      } else {
        break;
      }
    }
  }

  void skip_lines() {
    skip_spaces();
    while (at_ < text_.size() && (text_[at_] == '\n' || text_[at_] == ';')) {
      ++at_;
      skip_spaces();
    }
  }

  bool is_at(std::string_view sign) {
    skip_spaces();
    return text_.substr(std::min(at_, text_.size())).starts_with(sign);
  }

  // The end of a statement.
  bool is_at_end() { return is_at(";") || is_at("\n") || is_at("}") || at_ >= text_.size(); }

  bool take(std::string_view sign) {
    if (!is_at(sign)) return false;
    at_ += sign.size();
    return true;
  }

  bool take_word(std::string_view word) {
    bool is_word = is_at(word) && (at_ + word.size() >= text_.size() || !is_name_character(text_[at_ + word.size()]));
    if (is_word) at_ += word.size();
    return is_word;
  }

  void fail(std::string text) {
    if (error_.empty()) error_ = std::move(text);
  }

  Process& process_;
  std::string_view text_;
  std::size_t at_ = 0;
  int depth_ = 0;
  bool is_printing_ = false;
  std::string error_;
};

}  // namespace

AwkProgram parse_awk(std::string_view text, Process& process) {
  return AwkParser(text, process).run();
}

}  // namespace kubeloop::kubelet_sim
