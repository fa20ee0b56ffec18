// Reads a script from left to right and builds its tree: commands in parser.cpp, words in word_parser.cpp, and what
// only bash has in bash_parser.cpp.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "libs/os/shell/syntax.hpp"

namespace kubeloop::kubelet_sim {

class ScriptParser {
 public:
  ScriptParser(std::string_view text, ShellKind kind, int line = 1, int depth = 0)
      : text_(text), kind_(kind), depth_(depth), line_(line) {}

  ParsedScript run();
  ShellWord whole_word() { return word(""); }

 private:
  using Node = std::shared_ptr<ShellNode>;
  struct PendingText {  // of "<<END"; it stands on the following lines
    std::shared_ptr<ShellWord> target;
    std::string end;
    bool is_literal = false, has_tabs = false;
  };

  // Commands.
  Node list(bool is_line = false);
  Node body();
  Node and_or();
  Node pipe();
  Node command();
  Node block(std::string_view word);
  Node loop(bool is_until);
  Node for_loop();
  Node body_of_for();
  Node conditions();
  Node cases();
  Node simple();
  Node function(const std::string& name);
  Node test();
  bool take_redirect(ShellNode& node);
  std::optional<Assignment> assignment();
  void take_pending_texts();

  // What only bash has.
  Node counting_loop();
  Node timed();
  void keep_source(ShellNode& node, std::size_t from, std::size_t to) const;
  Node whole_test();
  Node joined_tests(std::string_view joint);
  Node single_test();
  Node comparison();
  ShellWord test_operand();
  ShellWord regular_expression();
  bool is_at_assigned_subscript(std::size_t at) const;
  ShellWord subscript();
  void take_elements(Assignment& list);
  void take_brackets(ShellWord& word);
  void take_descriptor(Redirect& redirect);

  // Words.
  ShellWord word(std::string_view ends);
  void take_unquoted(ShellWord& word, std::string_view ends);
  void take_command(ShellWord& word, WordPart::Kind kind, bool is_quoted);
  std::string take_change();
  void take_quoted(ShellWord& word, char end);
  void take_dollar(ShellWord& word, bool is_quoted);
  void take_variable(ShellWord& word, bool is_quoted);
  bool take_arithmetic(ShellWord& word, bool is_quoted);
  void take_backquotes(ShellWord& word, bool is_quoted);
  ShellWord expression(std::string_view text);

  // Tokens.
  bool is_at_end() const { return at_ >= text_.size() || has_failed(); }
  char next(std::size_t distance = 0) const { return at_ + distance < text_.size() ? text_[at_ + distance] : '\0'; }
  bool is_at(std::string_view token) const { return text_.substr(std::min(at_, text_.size())).starts_with(token); }
  bool take(std::string_view token);
  std::string_view reserved_word() const;
  bool take_reserved(std::string_view word);
  void expect_reserved(std::string_view word);
  bool is_at_closing() const;
  bool is_at_process() const { return kind_ != ShellKind::kDash && (is_at("<(") || is_at(">(")); }
  void skip_blanks();
  void skip_lines();
  void end_line();
  bool enter();

  bool has_failed() const { return !result_.unexpected.empty() || result_.is_too_deep; }
  void fail(std::string unexpected, std::string_view expected = "");
  std::string token_name() const;
  void take_errors(const ScriptParser& inner);
  int line();
  Node make(ShellNode::Kind kind);

  std::string_view text_;
  ShellKind kind_;
  std::size_t at_ = 0;
  int depth_ = 0;
  int line_;
  std::size_t counted_ = 0;  // until there, line_ is right
  std::vector<PendingText> pending_;
  ParsedScript result_;
};

inline constexpr std::string_view kWordEnds = " \t\r\n;|&()<>";

// A word with exactly this text.
ShellWord word_of_text(std::string_view text);
void add_text(ShellWord& word, std::string_view text, bool is_quoted);
// Empty if the word has quotes or variables.
std::string literal_text(const ShellWord& word);

}  // namespace kubeloop::kubelet_sim
