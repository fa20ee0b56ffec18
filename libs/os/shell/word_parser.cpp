// Reads the words of a script with their quotes, variables and substitutions, and the signs between the words.
#include <algorithm>
#include <array>

#include "libs/base/text.hpp"
#include "libs/os/shell/parser.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {

void add_text(ShellWord& word, std::string_view text, bool is_quoted) {
  if (word.empty() || word.back().kind != WordPart::Kind::kText || word.back().is_quoted != is_quoted) {
    WordPart part;
    part.is_quoted = is_quoted;
    word.push_back(std::move(part));
  }
  word.back().text += text;
}

std::string literal_text(const ShellWord& word) {
  bool is_literal = word.size() == 1 && word[0].kind == WordPart::Kind::kText && !word[0].is_quoted;
  return is_literal ? word[0].text : "";
}

bool is_name_character(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' || is_digit(c);
}

ShellWord word_of_text(std::string_view text) {
  ShellWord word;
  add_text(word, text, true);
  return word;
}

ShellWord ScriptParser::word(std::string_view ends) {
  ShellWord word;
  if (next() == '~' && (next(1) == '\0' || next(1) == '/' || ends.contains(next(1)))) {
    WordPart home;
    home.kind = WordPart::Kind::kVariable;
    home.is_quoted = true;
    home.text = "HOME";
    word.push_back(std::move(home));
    ++at_;
  }
  take_unquoted(word, ends);
  while (kind_ != ShellKind::kDash && ends == kWordEnds && !is_at_end()) {
    const bool is_after_sign = !word.empty() && word.back().kind == WordPart::Kind::kText && !word.back().is_quoted &&
                               std::string_view("?*+@!").contains(word.back().text.back());
    if (is_at_process()) {
      take_command(word, next() == '<' ? WordPart::Kind::kInput : WordPart::Kind::kOutput, true);
    } else if (next() == '(' && is_after_sign && kind_ == ShellKind::kBash) {
      take_brackets(word);
    } else {
      break;
    }
    take_unquoted(word, ends);
  }
  return word;
}

void ScriptParser::take_unquoted(ShellWord& word, std::string_view ends) {
  while (!is_at_end() && !ends.contains(next())) {
    char c = next();
    if (c == '\\') {
      if (next(1) != '\n') add_text(word, at_ + 1 < text_.size() ? text_.substr(at_ + 1, 1) : "\\", true);
      at_ = std::min(text_.size(), at_ + 2);
    } else if (c == '\'') {
      std::size_t end = text_.find('\'', at_ + 1);
      if (end == std::string_view::npos) {
        fail("Unterminated quoted string");
        break;
      }
      add_text(word, text_.substr(at_ + 1, end - at_ - 1), true);
      at_ = end + 1;
    } else if (c == '"') {
      ++at_;
      take_quoted(word, '"');
    } else if (c == '$') {
      take_dollar(word, false);
    } else if (c == '`') {
      take_backquotes(word, false);
    } else {
      std::size_t end = at_ + 1;
      while (end < text_.size() && !ends.contains(text_[end]) && !std::string_view("\\'\"$`").contains(text_[end]))
        ++end;
      add_text(word, text_.substr(at_, end - at_), false);
      at_ = end;
    }
  }
}

// $(command), <(command) or >(command).
void ScriptParser::take_command(ShellWord& word, WordPart::Kind kind, bool is_quoted) {
  WordPart part;
  part.kind = kind;
  part.is_quoted = is_quoted;
  at_ += 2;
  if (enter()) part.command = list();
  --depth_;
  if (!has_failed() && !take(")")) fail(token_name(), "\")\"");
  word.push_back(std::move(part));
}

// What stands between double quotes, or until `end`; '\0': until the end of the text.
void ScriptParser::take_quoted(ShellWord& word, char end) {
  std::size_t before = word.size();
  while (!is_at_end() && (end == '\0' || next() != end)) {
    char c = next();
    if (c == '\\') {
      bool is_escape = std::string_view("$`\\\n").contains(next(1)) || (next(1) == end && end != '\0');
      if (next(1) != '\n') add_text(word, is_escape ? text_.substr(at_ + 1, 1) : text_.substr(at_, 2), true);
      at_ = std::min(text_.size(), at_ + 2);
    } else if (c == '$') {
      take_dollar(word, true);
    } else if (c == '`') {
      take_backquotes(word, true);
    } else if (c == '"' && end == '}') {
      ++at_;  // "${X:-"text"}"
      take_quoted(word, '"');
    } else {
      std::size_t stop = at_ + 1;
      while (stop < text_.size() && text_[stop] != end && !std::string_view("\\$`\"").contains(text_[stop])) ++stop;
      add_text(word, text_.substr(at_, stop - at_), true);
      at_ = stop;
    }
  }
  if (word.size() == before) add_text(word, "", true);
  if (end != '\0' && !has_failed() && !take(std::string_view(&end, 1))) {
    fail(end == '"' ? "Unterminated quoted string" : "Missing '}'");
  }
}

void ScriptParser::take_dollar(ShellWord& word, bool is_quoted) {
  char c = next(1);
  if (c == '{') return take_variable(word, is_quoted);
  if (c == '(') {
    if (next(2) == '(' && take_arithmetic(word, is_quoted)) return;
    return take_command(word, WordPart::Kind::kCommand, is_quoted);
  }
  if (c == '[' && kind_ == ShellKind::kBash) {  // the old form of $((1 + 2))
    WordPart part{.kind = WordPart::Kind::kArithmetic, .is_quoted = is_quoted};
    ++at_;
    if (enter()) part.argument = subscript();
    --depth_;
    return word.push_back(std::move(part));
  }
  if (c == '"' && !is_quoted && kind_ == ShellKind::kBash) return void(++at_);  // $"text" is not translated
  if (c == '\'' && !is_quoted && kind_ != ShellKind::kDash) {
    std::size_t end = at_ + 2;
    while (end < text_.size() && text_[end] != '\'') end += text_[end] == '\\' ? 2 : 1;
    end = std::min(end, text_.size());
    add_text(word, with_escapes(text_.substr(at_ + 2, end - at_ - 2), true).text, true);
    at_ = std::min(text_.size(), end + 1);
    return;
  }
  std::size_t end = at_ + 1;
  if (is_digit(c) || std::string_view("?#@*$!-").contains(c)) {
    if (c != '\0') ++end;
  } else {
    while (end < text_.size() && is_name_character(text_[end])) ++end;
  }
  if (end == at_ + 1) {
    add_text(word, "$", is_quoted);
  } else {
    WordPart part;
    part.kind = WordPart::Kind::kVariable;
    part.is_quoted = is_quoted;
    part.text = text_.substr(at_ + 1, end - at_ - 1);
    word.push_back(std::move(part));
  }
  at_ = end;
}

// The ":-" in ${X:-word}; "bad" if this shell does not know it.
std::string ScriptParser::take_change() {
  // dash knows the first 12, busybox 3 more.
  static constexpr std::array<std::string_view, 20> kChanges = {
      ":-", ":=", ":?", ":+", "-", "=", "?", "+", "%%", "%", "##", "#", ":", "//", "/", "^^", "^", ",,", ",", "@"};
  if (kind_ == ShellKind::kBash && (take("/#") || take("/%"))) return std::string(text_.substr(at_ - 2, 2));
  const std::size_t known = kind_ == ShellKind::kDash ? 12 : kind_ == ShellKind::kBusybox ? 15 : kChanges.size();
  for (std::size_t i = 0; i < known; ++i) {
    if (take(kChanges[i])) return std::string(kChanges[i]);
  }
  return "bad";
}

// ${X}, ${#X}, ${X:-word} and the like.
void ScriptParser::take_variable(ShellWord& word, bool is_quoted) {
  const bool is_bash = kind_ == ShellKind::kBash;
  WordPart part;
  part.kind = WordPart::Kind::kVariable;
  part.is_quoted = is_quoted;
  at_ += 2;
  bool is_length = next() == '#' && next(1) != '}' && (is_name_character(next(1)) || next(2) == '}');
  part.is_indirect = is_bash && next() == '!' && (is_name_character(next(1)) || next(1) == '#');
  if (is_length || part.is_indirect) ++at_;
  std::size_t end = at_;
  while (end < text_.size() && is_name_character(text_[end])) ++end;
  if (end == at_ && std::string_view("?#@*$!-").contains(next())) ++end;
  end = std::min(end, text_.size());
  part.text = text_.substr(at_, end - at_);
  at_ = end;
  if (enter() && is_bash && next() == '[') part.subscript = subscript();
  if (is_length) part.change = "length";
  if (part.is_indirect && (is_at("@}") || is_at("*}"))) {
    part.change = "names";
    add_text(part.subscript, text_.substr(at_++, 1), false);
  }
  if (next() != '}') part.change = is_length || part.text.empty() ? "bad" : take_change();
  if (has_failed()) {
    part.change = "bad";
  } else if (is_quoted && part.change.find_first_of("%#/^,") == std::string::npos) {
    take_quoted(part.argument, '}');
  } else {
    if (part.change == "//" && take("/")) add_text(part.argument, "/", true);
    const bool is_replacing = part.change.starts_with('/');
    std::ranges::move(this->word(is_replacing ? "/}" : "}"), std::back_inserter(part.argument));
    if (is_replacing && take("/")) part.replacement = this->word("}");
    if (!has_failed() && !take("}")) fail("Missing '}'");
  }
  --depth_;
  word.push_back(std::move(part));
}

// $((1 + 2)). Returns false if this is a command in brackets within $(...).
bool ScriptParser::take_arithmetic(ShellWord& word, bool is_quoted) {
  std::size_t from = at_ + (next() == '$' ? 3 : 2), end = from;
  for (int depth = 0; end < text_.size(); ++end) {
    if (text_[end] == '(') ++depth;
    if (text_[end] == ')' && depth-- == 0) break;
  }
  if (!text_.substr(std::min(end, text_.size())).starts_with("))")) {
    if (kind_ == ShellKind::kDash) fail("Missing '))'");
    return false;
  }
  WordPart part;
  part.kind = WordPart::Kind::kArithmetic;
  part.is_quoted = is_quoted;
  part.argument = expression(text_.substr(from, end - from));
  word.push_back(std::move(part));
  at_ = end + 2;
  return true;
}

ShellWord ScriptParser::expression(std::string_view text) {
  ShellWord word;
  if (enter()) {
    ScriptParser inner(text, kind_, line(), depth_);
    inner.take_quoted(word, '\0');
    take_errors(inner);
  }
  --depth_;
  return word;
}

void ScriptParser::take_backquotes(ShellWord& word, bool is_quoted) {
  std::string script;
  std::size_t end = at_ + 1;
  for (; end < text_.size() && text_[end] != '`'; ++end) {
    bool is_escape = text_[end] == '\\' && end + 1 < text_.size() &&
                     (std::string_view("`\\$").contains(text_[end + 1]) || (is_quoted && text_[end + 1] == '"'));
    if (is_escape) ++end;
    script += text_[end];
  }
  if (end >= text_.size()) return fail("EOF in backquote substitution");
  WordPart part;
  part.kind = WordPart::Kind::kCommand;
  part.is_quoted = is_quoted;
  if (enter()) {
    ScriptParser inner(script, kind_, line(), depth_);
    Node all = make(ShellNode::Kind::kList);
    all->parts = inner.run().lines;
    all->joints.resize(all->parts.size(), ";");
    part.command = std::move(all);
    take_errors(inner);
  }
  --depth_;
  at_ = end + 1;
  word.push_back(std::move(part));
}

bool ScriptParser::take(std::string_view token) {
  if (!is_at(token)) return false;
  at_ += token.size();
  return true;
}

// The text until the next space or operator; a reserved word only if it stands where a command may begin.
std::string_view ScriptParser::reserved_word() const {
  auto rest = text_.substr(std::min(at_, text_.size()));
  return rest.substr(0, rest.find_first_of(" \t\r\n;|&()<>"));
}

bool ScriptParser::take_reserved(std::string_view word) {
  if (has_failed() || reserved_word() != word) return false;
  at_ += word.size();
  return true;
}

void ScriptParser::expect_reserved(std::string_view word) {
  if (!has_failed() && !take_reserved(word)) fail(token_name(), "\"" + std::string(word) + "\"");
}

bool ScriptParser::is_at_closing() const {
  static constexpr std::array<std::string_view, 8> kWords = {"then", "do", "done", "fi", "else", "elif", "}", "esac"};
  return next() == ')' || is_at(";;") || (kind_ == ShellKind::kBash && is_at(";&")) ||
         std::ranges::find(kWords, reserved_word()) != kWords.end();
}

void ScriptParser::skip_blanks() {
  while (at_ < text_.size()) {
    if (is_at("\\\n")) {
      at_ += 2;
    } else if (text_[at_] == '#') {
      at_ = std::min(text_.find('\n', at_), text_.size());
    } else if (text_[at_] != '\n' && is_space(text_[at_])) {
      ++at_;
    } else {
      break;
    }
  }
}

void ScriptParser::skip_lines() {
  skip_blanks();
  while (next() == '\n') {
    end_line();
    skip_blanks();
  }
}

void ScriptParser::end_line() {
  ++at_;
  if (!pending_.empty()) take_pending_texts();
}

// Counts how deep blocks and substitutions stand in each other. Returns false if the parser must stop.
bool ScriptParser::enter() {
  if (++depth_ > kMaxNesting) result_.is_too_deep = true;
  return !has_failed();
}

void ScriptParser::fail(std::string unexpected, std::string_view expected) {
  if (has_failed()) return;
  result_.is_unfinished = at_ >= text_.size() || unexpected.starts_with("Unterminated");
  result_.unexpected = std::move(unexpected);
  result_.expected = expected;
  result_.error_line = line();
}

std::string ScriptParser::token_name() const {
  static constexpr std::array<std::string_view, 7> kOperators = {"&&", "||", ";;", ";", "|", "&", "("};
  if (at_ >= text_.size()) return "end of file";
  if (next() == '\n') return "newline";
  for (auto one : kOperators) {
    if (is_at(one)) return "\"" + std::string(one) + "\"";
  }
  if (next() == ')') return "\")\"";
  return is_at_closing() ? "\"" + std::string(reserved_word()) + "\"" : "word";
}

void ScriptParser::take_errors(const ScriptParser& inner) {
  if (has_failed() || !inner.has_failed()) return;
  result_.unexpected = inner.result_.unexpected;
  result_.expected = inner.result_.expected;
  result_.error_line = line();
  result_.is_too_deep = inner.result_.is_too_deep;
}

int ScriptParser::line() {
  std::size_t to = std::min(at_, text_.size());
  for (; counted_ < to; ++counted_) line_ += text_[counted_] == '\n' ? 1 : 0;
  return line_;
}

ScriptParser::Node ScriptParser::make(ShellNode::Kind kind) {
  auto node = std::make_shared<ShellNode>();
  node->kind = kind;
  node->line = line();
  return node;
}

}  // namespace kubeloop::kubelet_sim
