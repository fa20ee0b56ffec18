// Reads the commands of a script: lists, pipes, conditions, loops, functions and redirections.
#include "libs/os/shell/parser.hpp"

#include <algorithm>
#include <array>

#include "libs/base/text.hpp"
#include "libs/os/shell/scanning.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// The arguments of these commands may be assignments, whose values are not split.
bool is_declaring(const ShellWord& command) {
  const std::string name = literal_text(command);
  return name == "local" || name == "export" || name == "readonly" || name == "declare" || name == "typeset";
}

ShellWord word_of_assignment(Assignment assignment) {
  ShellWord word(1);
  word[0].kind = WordPart::Kind::kAssignment;
  word[0].assignment = std::make_shared<Assignment>(std::move(assignment));
  return word;
}

}  // namespace

ParsedScript parse_script(std::string_view text, ShellKind kind, int first_line) {
  return ScriptParser(text, kind, first_line).run();
}

ShellWord parse_word(std::string_view text) {
  return ScriptParser(text, ShellKind::kBash).whole_word();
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
    } else if (next() == ';' && !is_at_closing()) {
      ++at_;
    } else if (next() != '\n') {
      break;
    }
  }
  return node;
}

// The list within a block, which must not be empty.
ScriptParser::Node ScriptParser::body() {
  Node node = list();
  if (node->parts.empty()) fail(token_name());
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
  if (kind_ == ShellKind::kBash && take_reserved("time")) return timed();
  Node first = command();
  skip_blanks();
  if (next() != '|' || next(1) == '|') return first;
  Node node = make(ShellNode::Kind::kPipe);
  node->parts.push_back(std::move(first));
  while (next() == '|' && next(1) != '|' && !has_failed()) {
    ++at_;
    if (kind_ == ShellKind::kBash && take("&")) {
      auto both = std::make_shared<ShellNode>(*node->parts.back());
      both->redirects.push_back({2, "", ">&", std::make_shared<ShellWord>(word_of_text("1"))});
      node->parts.back() = std::move(both);
    }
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
    Node node = make(ShellNode::Kind::kArithmetic);
    if (ShellWord whole; take_arithmetic(whole, true)) {  // else two subshells begin here
      node->words.push_back(std::move(whole[0].argument));
      return node;
    }
  }
  if (take("(")) {
    const std::size_t from = at_ - 1;
    Node node = make(ShellNode::Kind::kSubshell);
    node->parts.push_back(body());
    if (!take(")")) fail(token_name(), "\")\"");
    keep_source(*node, from, at_);
    return node;
  }
  if (kind_ == ShellKind::kBash && take_reserved("[[")) return whole_test();
  if (kind_ == ShellKind::kBusybox && word == "[[") return test();
  if (take_reserved("{")) {
    Node node = make(ShellNode::Kind::kGroup);
    node->parts.push_back(body());
    expect_reserved("}");
    return node;
  }
  if (take_reserved("if")) return conditions();
  const auto placed = [this, from = at_](Node node) {
    constexpr std::size_t kPlaceBytes = 60;
    node->source = std::to_string(from).append(" ").append(text_.substr(from, kPlaceBytes));
    return node;
  };
  if (take_reserved("while")) return placed(loop(false));
  if (take_reserved("until")) return placed(loop(true));
  if (take_reserved("for")) return placed(for_loop());
  if (take_reserved("case")) return cases();
  if (kind_ == ShellKind::kDash || !take_reserved("function")) return nullptr;
  skip_blanks();
  std::string name = literal_text(this->word(kWordEnds));
  skip_blanks();
  if (const std::size_t start = at_; take("(")) {
    skip_blanks();
    if (!take(")")) at_ = start;  // the body is a subshell
  }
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
  node->parts.push_back(body_of_for());
  return node;
}

ScriptParser::Node ScriptParser::body_of_for() {
  skip_blanks();
  take(";");
  skip_lines();
  const bool has_braces = kind_ == ShellKind::kBash && take_reserved("{");
  if (!has_braces) expect_reserved("do");
  Node node = body();
  expect_reserved(has_braces ? "}" : "done");
  return node;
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
    const bool is_bash = kind_ == ShellKind::kBash;
    node->joints.emplace_back(is_bash && is_at(";;&") ? ";;&" : is_bash && is_at(";&") ? ";&" : ";;");
    if (take(node->joints.back())) continue;
    expect_reserved("esac");
    return node;
  }
}

// [[ ... ]] of busybox, which is a command: the signs between the brackets have another meaning.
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
  const std::size_t from = std::min(at_, text_.size());
  Node body = command();
  if (kind_ == ShellKind::kBash) body->source = text_.substr(from, at_ - from);
  node->parts.push_back(std::move(body));
  return node;
}

ScriptParser::Node ScriptParser::simple() {
  Node node = make(ShellNode::Kind::kSimple);
  const std::size_t from = std::min(at_, text_.size());
  std::size_t to = from;
  while (true) {
    to = at_;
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
    if (kWordEnds.contains(next()) && !is_at_process()) break;
    auto assigned = node->words.empty() || is_declaring(node->words[0]) ? assignment() : std::nullopt;
    if (assigned && node->words.empty()) {
      node->assignments.push_back(std::move(*assigned));
    } else {
      node->words.push_back(assigned ? word_of_assignment(std::move(*assigned)) : word(kWordEnds));
    }
  }
  keep_source(*node, from, to);
  bool is_empty = node->words.empty() && node->assignments.empty() && node->redirects.empty();
  if (is_empty) fail(token_name());
  return node;
}

// Nothing if none stands here.
std::optional<Assignment> ScriptParser::assignment() {
  const bool is_bash = kind_ == ShellKind::kBash;
  const auto name = leading_name(text_.substr(at_));
  const auto rest = text_.substr(at_ + name.size());
  const bool has_subscript = is_bash && !name.empty() && is_at_assigned_subscript(at_ + name.size());
  if (name.empty() || !(has_subscript || rest.starts_with('=') || (is_bash && rest.starts_with("+="))))
    return std::nullopt;
  Assignment one;
  one.name = name;
  at_ += name.size();
  if (has_subscript) one.subscript = subscript();
  one.is_added = take("+");
  if (!take("=")) fail(token_name());
  if (is_bash && !has_subscript && take("(")) {
    take_elements(one);
  } else {
    one.value = word(kWordEnds);
  }
  return one;
}

bool ScriptParser::take_redirect(ShellNode& node) {
  static constexpr std::array<std::string_view, 12> kArrows = {"<<<", "<<-", "<<", "<&", "<>",  "<",
                                                               ">>",  ">&",  ">|", ">",  "&>>", "&>"};
  Redirect redirect;
  std::size_t start = at_;
  if (is_digit(next()) && (next(1) == '<' || next(1) == '>')) {
    redirect.from = text_[at_++] - '0';
  } else if (kind_ == ShellKind::kBash) {
    take_descriptor(redirect);
  }
  const auto* arrow = std::ranges::find_if(kArrows, [&](auto one) { return is_at(one); });
  bool is_known = arrow != kArrows.end() && (*arrow != "<<<" || kind_ != ShellKind::kDash) &&
                  ((*arrow)[0] != '&' || kind_ != ShellKind::kDash);
  if (!is_known || is_at_process()) {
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
