// Reads the syntax that only bash has: [[ ]], for ((;;)), subscripts, lists of elements and extended patterns.
#include <algorithm>
#include <array>

#include "libs/base/text.hpp"
#include "libs/os/shell/parser.hpp"
#include "libs/os/shell/scanning.hpp"

namespace kubeloop::kubelet_sim {
namespace {

bool is_unary_test(std::string_view word) {
  return word.size() == 2 && word[0] == '-' && std::string_view("abcdefghknoprstuvwxzGLORS").contains(word[1]);
}

bool is_binary_test(std::string_view word) {
  static constexpr std::array<std::string_view, 13> kSigns = {"=",   "==",  "!=",  "=~",  "-eq", "-ne", "-lt",
                                                              "-le", "-gt", "-ge", "-nt", "-ot", "-ef"};
  return std::ranges::find(kSigns, word) != kSigns.end();
}

}  // namespace

// for ((i = 0; i < 5; i++)); do ...; done
ScriptParser::Node ScriptParser::counting_loop() {
  Node node = make(ShellNode::Kind::kCounting);
  at_ += 2;
  std::size_t from = at_;
  for (int depth = 0; depth >= 0 && !is_at_end(); ++at_) {
    depth += static_cast<int>(next() == '(') - static_cast<int>(next() == ')');
    if (depth > 0 || (depth == 0 && next() != ';')) continue;
    const auto text = text_.substr(from, at_ - from);
    node->words.push_back(expression(std::ranges::all_of(text, is_space) ? "1" : text));
    from = at_ + 1;
  }
  if (node->words.size() != 3 || !take(")")) fail(token_name());
  node->parts.push_back(body_of_for());
  return node;
}

ScriptParser::Node ScriptParser::timed() {
  Node node = make(ShellNode::Kind::kTimed);
  skip_blanks();
  take_reserved("-p");
  if (enter()) node->parts.push_back(pipe());
  --depth_;
  return node;
}

// For $BASH_COMMAND.
void ScriptParser::keep_source(ShellNode& node, std::size_t from, std::size_t to) const {
  constexpr std::size_t kMaxSourceBytes = 200;
  if (kind_ == ShellKind::kBash) node.source = text_.substr(from, std::min(to - from, kMaxSourceBytes));
}

// What follows "[[".
ScriptParser::Node ScriptParser::whole_test() {
  const std::size_t from = at_ - 2;
  Node node = joined_tests("||");
  expect_reserved("]]");
  keep_source(*node, from, at_);
  return node;
}

// `joint` is "||" or "&&", which binds closer.
ScriptParser::Node ScriptParser::joined_tests(std::string_view joint) {
  Node node = make(ShellNode::Kind::kTest);
  node->name = joint;
  do {
    node->parts.push_back(joint == "||" ? joined_tests("&&") : single_test());
    skip_lines();
  } while (!has_failed() && take(joint));
  return node;
}

ScriptParser::Node ScriptParser::single_test() {
  skip_lines();
  Node node = make(ShellNode::Kind::kTest);
  if (enter()) {
    if (take_reserved("!")) {
      node->name = "!";
      node->parts.push_back(single_test());
    } else if (take("(")) {
      node = joined_tests("||");
      if (!take(")")) fail(token_name(), "\")\"");
    } else {
      node = comparison();
    }
  }
  --depth_;
  return node;
}

// "-f file", "a == b", or a word alone.
ScriptParser::Node ScriptParser::comparison() {
  Node node = make(ShellNode::Kind::kTest);
  if (is_unary_test(reserved_word())) {
    node->name = reserved_word();
    at_ += 2;
    node->words.push_back(test_operand());
    return node;
  }
  node->words.push_back(test_operand());
  skip_blanks();
  const std::string_view sign = next() == '<' ? "<" : next() == '>' ? ">" : reserved_word();
  if (sign != "<" && sign != ">" && !is_binary_test(sign)) {
    node->name = "-n";
    return node;
  }
  node->name = sign;
  at_ += sign.size();
  node->words.push_back(sign == "=~" ? regular_expression() : test_operand());
  return node;
}

ShellWord ScriptParser::test_operand() {
  skip_blanks();
  const std::size_t from = at_;
  ShellWord operand = reserved_word() == "]]" ? ShellWord() : word(kWordEnds);
  if (at_ == from) fail(reserved_word() == "]]" ? "\"]]\"" : token_name());
  return operand;
}

// After "=~", bars and brackets are parts of the word.
ShellWord ScriptParser::regular_expression() {
  skip_blanks();
  ShellWord word;
  if (reserved_word() == "]]") fail("\"]]\"");
  for (take_unquoted(word, kWordEnds); !is_at_end(); take_unquoted(word, kWordEnds)) {
    if (next() == '(') {
      take_brackets(word);
    } else if (take("|")) {
      add_text(word, "|", false);
    } else {
      break;
    }
  }
  return word;
}

// From "(" to its ")", with all spaces and operators between them.
void ScriptParser::take_brackets(ShellWord& word) {
  for (int depth = 0; !is_at_end(); take_unquoted(word, "()")) {
    depth += next() == '(' ? 1 : -1;
    add_text(word, text_.substr(at_++, 1), false);
    if (depth == 0) return;
  }
  fail("end of file", "\")\"");
}

// Whether "[...]=" or "[...]+=" stands there.
bool ScriptParser::is_at_assigned_subscript(std::size_t at) const {
  constexpr std::size_t kMaxSubscriptBytes = 500;
  const auto rest = text_.substr(at, kMaxSubscriptBytes);
  if (!rest.starts_with('[')) return false;
  int depth = 0;
  for (std::size_t i = 0; i < rest.size() && rest[i] != '\n'; ++i) {
    depth += static_cast<int>(rest[i] == '[') - static_cast<int>(rest[i] == ']');
    if (depth == 0) return rest.substr(i + 1).starts_with('=') || rest.substr(i + 1).starts_with("+=");
  }
  return false;
}

// What stands between "[" and its "]". The word has at least one part.
ShellWord ScriptParser::subscript() {
  ShellWord word;
  ++at_;
  for (int depth = 1;;) {
    take_unquoted(word, "[]");
    if (is_at_end()) {
      fail("end of file", "\"]\"");
      break;
    }
    depth += text_[at_++] == '[' ? 1 : -1;
    if (depth == 0) break;
    add_text(word, text_.substr(at_ - 1, 1), false);
  }
  return word.empty() ? word_of_text("") : word;
}

// What follows "name=(".
void ScriptParser::take_elements(Assignment& list) {
  list.is_list = true;
  for (skip_lines(); !has_failed() && !take(")"); skip_lines()) {
    if (is_at_end() || (kWordEnds.contains(next()) && !is_at_process())) return fail(token_name(), "\")\"");
    Assignment element;
    if (is_at_assigned_subscript(at_)) {
      element.subscript = subscript();
      element.is_added = take("+");
      take("=");
    }
    element.value = word(kWordEnds);
    list.elements.push_back(std::move(element));
  }
}

// The "200" of "200>file", or the name in "{name}>file".
void ScriptParser::take_descriptor(Redirect& redirect) {
  constexpr std::size_t kMaxDigits = 3;
  if (!is_digit(next()) && next() != '{') return;
  const auto text = reserved_word();
  if (next(text.size()) != '<' && next(text.size()) != '>') return;
  if (text.size() <= kMaxDigits && std::ranges::all_of(text, is_digit)) {
    redirect.from = leading_number(text, redirect.from);
  } else if (text.starts_with('{') && text.ends_with('}') && is_variable_name(text.substr(1, text.size() - 2))) {
    redirect.variable = text.substr(1, text.size() - 2);
  } else {
    return;
  }
  at_ += text.size();
}

}  // namespace kubeloop::kubelet_sim
