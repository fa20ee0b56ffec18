// Reads the commands of a script: lists, pipes, conditions, loops, functions and redirections.
#include "kubelet-sim/shell/parser.hpp"

#include <algorithm>
#include <array>

#include "kubelet-sim/shell/scanning.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::string_view kWordEnds = " \t\r\n;|&()<>";

std::string literal_text(const ShellWord& word) {
  bool is_literal = word.size() == 1 && word[0].kind == WordPart::Kind::kText && !word[0].is_quoted;
  return is_literal ? word[0].text : "";
}

}  // namespace

ParsedScript parse_script(std::string_view text, ShellKind kind) {
  return ScriptParser(text, kind).run();
}

ParsedScript ScriptParser::run() {
  while (!is_at_end()) {
    Node line = list(true);
    if (!is_at_end() && next() != '\n') fail(token_name());
    if (has_failed()) break;
    if (!line->parts.empty()) result_.lines.push_back(std::move(line));
    if (next() == '\n') end_line();
  }
  if (!pending_.empty() && !has_failed()) take_pending_texts();
  return result_;
}

// `is_line`: it ends with the line; else with a closing word.
ScriptParser::Node ScriptParser::list(bool is_line) {
  Node node = make(ShellNode::Kind::kList);
  while (true) {
    is_line ? skip_blanks() : skip_lines();
    if (is_at_end() || is_at_closing() || next() == '\n') break;
    node->parts.push_back(and_or());
    skip_blanks();
    bool is_background = next() == '&' && next(1) != '&';
    node->joints.emplace_back(is_background ? "&" : ";");
    if (is_background) {
      ++at_;
    } else if (next() == ';' && next(1) != ';') {
      ++at_;
    } else if (next() != '\n') {
      break;
    }
  }
  return node;
}

// The list within a block. Only bash is played with blocks that are empty.
ScriptParser::Node ScriptParser::body() {
  Node node = list();
  if (node->parts.empty() && kind_ != ShellKind::kBash) fail(token_name());
  return node;
}

ScriptParser::Node ScriptParser::and_or() {
  Node first = pipe();
  skip_blanks();
  if (!is_at("&&") && !is_at("||")) return first;
  Node node = make(ShellNode::Kind::kAndOr);
  node->parts.push_back(std::move(first));
  node->joints.emplace_back();
  while (!is_at_end() && (is_at("&&") || is_at("||"))) {
    node->joints.emplace_back(text_.substr(at_, 2));
    at_ += 2;
    skip_lines();
    node->parts.push_back(pipe());
    skip_blanks();
  }
  return node;
}

ScriptParser::Node ScriptParser::pipe() {
  skip_blanks();
  if (take_reserved("!")) {
    Node node = make(ShellNode::Kind::kNot);
    if (enter()) node->parts.push_back(pipe());
    --depth_;
    return node;
  }
  Node first = command();
  skip_blanks();
  if (next() != '|' || next(1) == '|') return first;
  Node node = make(ShellNode::Kind::kPipe);
  node->parts.push_back(std::move(first));
  while (next() == '|' && next(1) != '|' && !has_failed()) {
    ++at_;
    skip_lines();
    node->parts.push_back(command());
    skip_blanks();
  }
  return node;
}

ScriptParser::Node ScriptParser::command() {
  skip_blanks();
  Node node = make(ShellNode::Kind::kSimple);
  if (enter()) {
    node = block(reserved_word());
    if (!node) {
      node = simple();
    } else if (node->kind != ShellNode::Kind::kFunction) {
      skip_blanks();
      while (!has_failed() && take_redirect(*node)) skip_blanks();
    }
  }
  --depth_;
  return node;
}

// Returns null if this is a simple command.
ScriptParser::Node ScriptParser::block(std::string_view word) {
  if (kind_ == ShellKind::kBash && is_at("((")) {
    Node node = make(ShellNode::Kind::kSimple);
    node->words = {word_of_text("let"), ShellWord()};
    if (take_arithmetic(node->words[1], true)) return node;  // else two subshells begin here
  }
  if (take("(")) {
    Node node = make(ShellNode::Kind::kSubshell);
    node->parts.push_back(body());
    if (!take(")")) fail(token_name(), "\")\"");
    return node;
  }
  if (kind_ != ShellKind::kDash && word == "[[") return test();
  if (take_reserved("{")) {
    Node node = make(ShellNode::Kind::kGroup);
    node->parts.push_back(body());
    expect_reserved("}");
    return node;
  }
  if (take_reserved("if")) return conditions();
  if (take_reserved("while")) return loop(false);
  if (take_reserved("until")) return loop(true);
  if (take_reserved("for")) return for_loop();
  if (take_reserved("case")) return cases();
  if (kind_ == ShellKind::kDash || !take_reserved("function")) return nullptr;
  skip_blanks();
  std::string name = literal_text(this->word(kWordEnds));
  skip_blanks();
  if (take("(")) take(")");
  return function(name);
}

ScriptParser::Node ScriptParser::conditions() {
  Node node = make(ShellNode::Kind::kIf);
  do {
    node->parts.push_back(body());
    expect_reserved("then");
    node->parts.push_back(body());
  } while (!has_failed() && take_reserved("elif"));
  if (take_reserved("else")) node->parts.push_back(body());
  expect_reserved("fi");
  return node;
}

ScriptParser::Node ScriptParser::loop(bool is_until) {
  Node node = make(ShellNode::Kind::kLoop);
  node->is_until = is_until;
  node->parts.push_back(body());
  expect_reserved("do");
  node->parts.push_back(body());
  expect_reserved("done");
  return node;
}

ScriptParser::Node ScriptParser::for_loop() {
  skip_blanks();
  if (kind_ == ShellKind::kBash && is_at("((")) return counting_loop();
  Node node = make(ShellNode::Kind::kFor);
  node->name = literal_text(word(kWordEnds));
  if (!is_variable_name(node->name)) fail(node->name.empty() ? token_name() : "Bad for loop variable");
  skip_lines();
  node->is_over_words = take_reserved("in");
  while (node->is_over_words && !has_failed()) {
    skip_blanks();
    if (is_at_end() || next() == '\n' || next() == ';') break;
    if (kWordEnds.contains(next())) {
      fail(token_name());
    } else {
      node->words.push_back(word(kWordEnds));
    }
  }
  take(";");
  skip_lines();
  expect_reserved("do");
  node->parts.push_back(body());
  expect_reserved("done");
  return node;
}

// for ((i = 0; i < 5; i++)); do ...; done, as bash has it.
ScriptParser::Node ScriptParser::counting_loop() {
  std::size_t end = std::min(text_.find("))", at_), text_.size());
  auto parts = split(text_.substr(at_ + 2, end - std::min(end, at_ + 2)), ';');
  parts.resize(3);
  at_ = std::min(text_.size(), end + 2);
  auto calculation = [&](std::string_view text) {
    Node node = make(ShellNode::Kind::kSimple);
    node->words = {word_of_text("let"), expression(text.empty() ? "1" : text)};
    return node;
  };
  skip_blanks();
  take(";");
  skip_lines();
  expect_reserved("do");
  Node node = make(ShellNode::Kind::kLoop);
  node->parts = {calculation(parts[1]), body(), calculation(parts[2])};
  expect_reserved("done");
  Node both = make(ShellNode::Kind::kList);
  both->parts = {calculation(parts[0]), std::move(node)};
  both->joints = {";", ";"};
  return both;
}

ScriptParser::Node ScriptParser::cases() {
  Node node = make(ShellNode::Kind::kCase);
  skip_blanks();
  node->words.push_back(word(kWordEnds));
  skip_lines();
  expect_reserved("in");
  while (true) {
    skip_lines();
    if (take_reserved("esac")) return node;
    if (is_at_end()) {
      fail(token_name(), "\"esac\"");
      return node;
    }
    take("(");
    std::vector<ShellWord> patterns;
    do {
      skip_blanks();
      patterns.push_back(word(kWordEnds));
      skip_blanks();
    } while (!has_failed() && take("|"));
    if (patterns.back().empty() || !take(")")) fail(token_name(), "\")\"");
    node->patterns.push_back(std::move(patterns));
    node->parts.push_back(list());
    if (take(";;")) continue;
    expect_reserved("esac");
    return node;
  }
}

// [[ ... ]]: the signs between the brackets have another meaning.
ScriptParser::Node ScriptParser::test() {
  Node node = make(ShellNode::Kind::kSimple);
  while (true) {
    skip_lines();
    if (is_at_end()) {
      fail("end of file", "\"]]\"");
      break;
    }
    bool is_last = take("]]");
    node->words.push_back(is_last ? word_of_text("]]") : word(" \t\r\n"));
    if (is_last) break;
  }
  return node;
}

ScriptParser::Node ScriptParser::function(const std::string& name) {
  Node node = make(ShellNode::Kind::kFunction);
  node->name = name;
  skip_lines();
  node->parts.push_back(command());
  return node;
}

ScriptParser::Node ScriptParser::simple() {
  Node node = make(ShellNode::Kind::kSimple);
  while (true) {
    skip_blanks();
    if (is_at_end()) break;
    if (take_redirect(*node)) continue;
    if (next() == '(' && node->words.size() == 1 && node->assignments.empty()) {
      std::string name = literal_text(node->words[0]);
      std::size_t at = text_.find_first_not_of(" \t", at_ + 1);
      if (!name.empty() && at != std::string_view::npos && text_[at] == ')') {
        at_ = at + 1;
        return function(name);
      }
    }
    if (next() == '(') fail(token_name());
    if (kWordEnds.contains(next())) break;
    if (node->words.empty() && take_assignment(*node)) continue;
    node->words.push_back(word(kWordEnds));
  }
  bool is_empty = node->words.empty() && node->assignments.empty() && node->redirects.empty();
  if (is_empty) fail(token_name());
  return node;
}

bool ScriptParser::take_assignment(ShellNode& node) {
  std::size_t end = at_;
  while (end < text_.size() && is_name_character(text_[end])) ++end;
  auto name = text_.substr(at_, end - at_);
  bool is_added = kind_ == ShellKind::kBash && text_.substr(end).starts_with("+=");
  if (!is_variable_name(name) || (!is_added && !text_.substr(end).starts_with('='))) return false;
  at_ = end + (is_added ? 2 : 1);
  ShellWord value = word(kWordEnds);
  if (is_added) {
    WordPart before;
    before.kind = WordPart::Kind::kVariable;
    before.is_quoted = true;
    before.text = name;
    value.insert(value.begin(), std::move(before));
  }
  node.assignments.emplace_back(name, std::move(value));
  return true;
}

bool ScriptParser::take_redirect(ShellNode& node) {
  static constexpr std::array<std::string_view, 12> kArrows = {"<<<", "<<-", "<<", "<&", "<>",  "<",
                                                               ">>",  ">&",  ">|", ">",  "&>>", "&>"};
  Redirect redirect;
  std::size_t start = at_;
  if (is_digit(next()) && (next(1) == '<' || next(1) == '>')) redirect.from = text_[at_++] - '0';
  const auto* arrow = std::ranges::find_if(kArrows, [&](auto one) { return is_at(one); });
  bool is_known = arrow != kArrows.end() && (*arrow != "<<<" || kind_ != ShellKind::kDash) &&
                  ((*arrow)[0] != '&' || kind_ != ShellKind::kDash);
  if (!is_known) {
    at_ = start;
    return false;
  }
  redirect.arrow = *arrow;
  at_ += arrow->size();
  skip_blanks();
  std::size_t from = at_;
  redirect.target = std::make_shared<ShellWord>(word(kWordEnds));
  if (redirect.target->empty()) fail(token_name());
  if (redirect.arrow == "<<" || redirect.arrow == "<<-") {
    PendingText pending;
    pending.has_tabs = redirect.arrow == "<<-";
    for (char c : text_.substr(from, at_ - from)) {
      bool is_quote = c == '\'' || c == '"' || c == '\\';
      pending.is_literal |= is_quote;
      if (!is_quote) pending.end += c;
    }
    redirect.arrow = "<<";
    pending.target = redirect.target;
    pending_.push_back(std::move(pending));
  }
  node.redirects.push_back(std::move(redirect));
  return true;
}

void ScriptParser::take_pending_texts() {
  for (const auto& one : std::exchange(pending_, {})) {
    std::string text;
    bool has_end = false;
    while (!has_end && at_ < text_.size()) {
      auto row = text_.substr(at_, text_.find('\n', at_) - at_);
      at_ = std::min(text_.size(), at_ + row.size() + 1);
      if (one.has_tabs) row.remove_prefix(std::min(row.find_first_not_of('\t'), row.size()));
      has_end = row == one.end;
      if (!has_end) text.append(row).append("\n");
    }
    result_.is_unfinished |= !has_end;
    if (one.is_literal) {
      *one.target = word_of_text(text);
    } else {
      ScriptParser inner(text, kind_, line(), depth_);
      one.target->clear();
      inner.take_quoted(*one.target, '\0');
      take_errors(inner);
    }
  }
}

}  // namespace kubeloop::kubelet_sim
