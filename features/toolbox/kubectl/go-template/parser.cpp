// Parses a template by recursive descent. Mistakes are thrown as a Refusal, which gets its line at the end.
#include <fmt/format.h>

#include <algorithm>
#include <cctype>

#include "features/toolbox/kubectl/go-template/syntax.hpp"
#include "libs/base/text.hpp"
#include "libs/base/utf8.hpp"

namespace kubeloop::kubelet_sim::kubectl::go_template {
namespace {

constexpr int kMaxSyntaxDepth = 50;  // of blocks and parentheses in each other

// `rest` begins after a backslash.
void take_escape(std::string_view& rest, std::string& out) {
  constexpr std::string_view kLetters = "abfnrtv\\\"'", kMeanings = "\a\b\f\n\r\t\v\\\"'";
  static const std::map<char, std::size_t> kHexDigits = {{'x', 2}, {'u', 4}, {'U', 8}};
  const char letter = rest.front();
  if (const auto found = kLetters.find(letter); found != kLetters.npos) {
    out += kMeanings[found];
    return rest.remove_prefix(1);
  }
  const bool is_hex = kHexDigits.contains(letter);
  rest.remove_prefix(is_hex ? 1 : 0);
  const std::size_t count = is_hex ? kHexDigits.at(letter) : 3;
  const char* start = rest.data();
  const char* end = start + std::min(count, rest.size());
  std::uint32_t code = 0;
  if (rest.size() < count || std::from_chars(start, end, code, is_hex ? 16 : 8).ptr != end)
    give_up("invalid syntax");
  rest.remove_prefix(count);
  if (letter == 'u' || letter == 'U') return append_utf8(out, code);
  out += static_cast<char>(code);
}

Json number_literal(std::string_view text) {
  static const std::map<std::string, int> kBases = {{"0x", 16}, {"0o", 8}, {"0b", 2}};
  std::string digits = to_lower(text.substr(text[0] == '-' || text[0] == '+' ? 1 : 0));
  std::erase(digits, '_');
  int base = digits.starts_with('0') ? 8 : 10;
  if (const auto found = kBases.find(digits.substr(0, 2)); found != kBases.end()) {
    base = found->second;
    digits.erase(0, 2);
  }
  const int sign = text[0] == '-' ? -1 : 1;
  const char* end = digits.data() + digits.size();
  std::int64_t whole = 0;
  const auto read = std::from_chars(digits.data(), end, whole, base);
  if (read.ec == std::errc() && read.ptr == end && whole >= 0) return sign * whole;
  const auto number = digits.find_first_of(".e") == digits.npos ? std::nullopt : parse_number<double>(digits);
  if (!number) give_up(fmt::format("bad number syntax: \"{}\"", text));
  return sign * *number;
}

class Parser {
 public:
  Parser(const Engine& engine, Template& result) : engine_(engine), result_(result), rest_(result.source) {}

  void parse_all() {
    std::vector<Node> nodes;
    if (const auto end = take_nodes(nodes); !end.empty()) give_up(fmt::format("unexpected {{{{{}}}}}", end));
    result_.definitions.try_emplace(result_.name, std::move(nodes));
  }
  std::size_t position() const { return result_.source.size() - rest_.size(); }

 private:
  bool take(std::string_view text) {
    if (!rest_.starts_with(text)) return false;
    rest_.remove_prefix(text.size());
    return true;
  }
  bool is_at_trimming_end() const { return !rest_.empty() && is_space(rest_[0]) && rest_.substr(1).starts_with("-}}"); }
  bool is_at_end() const { return rest_.starts_with("}}") || is_at_trimming_end(); }
  void skip_spaces() {
    while (!rest_.empty() && is_space(rest_[0]) && !is_at_trimming_end()) rest_.remove_prefix(1);
  }
  std::string_view next_word() const {
    const auto is_other = [](unsigned char c) { return !std::isalnum(c) && c != '_' && c < 0x80; };
    return {rest_.begin(), std::ranges::find_if(rest_, is_other)};
  }
  std::string take_word() {
    std::string word(next_word());
    rest_.remove_prefix(word.size());
    return word;
  }
  void descend() {
    if (++depth_ > kMaxSyntaxDepth) give_up("max expression depth exceeded");
  }
  [[noreturn]] void refuse_next(std::string_view where) const {
    if (rest_.empty()) give_up("unclosed action");
    give_up(fmt::format("unexpected \"{}\" in {}", rest_[0], where));
  }

  void close_action(std::string_view where) {
    skip_spaces();
    if (take("}}")) return;
    if (!is_at_trimming_end()) refuse_next(where);
    rest_.remove_prefix(std::string_view(" -}}").size());
    while (!rest_.empty() && is_space(rest_[0])) rest_.remove_prefix(1);
  }

  // Takes the text before an action, and the action's opening. False at the end of the source.
  bool take_text(std::vector<Node>& nodes) {
    auto text = rest_.substr(0, rest_.find("{{"));
    rest_.remove_prefix(text.size());
    const bool has_action = take("{{");
    if (rest_.size() > 1 && rest_[0] == '-' && is_space(rest_[1])) {
      rest_.remove_prefix(2);
      while (!text.empty() && is_space(text.back())) text.remove_suffix(1);
    }
    if (!text.empty()) nodes.push_back({Node::Kind::kText, std::string(text)});
    return has_action;
  }

  // Parses nodes up to the end of their block. Returns the word that has ended it: "end", "else", or "" at the end of
  // the source.
  std::string take_nodes(std::vector<Node>& nodes) {
    while (take_text(nodes)) {
      if (take("/*")) {
        if (!rest_.contains("*/")) give_up("unclosed comment");
        rest_.remove_prefix(rest_.find("*/") + 2);
        close_action("comment");
        continue;
      }
      skip_spaces();
      const auto word = next_word();
      if (word == "end" || word == "else") return take_word();
      if (word == "if" || word == "with" || word == "range") {
        nodes.push_back(take_control());
      } else if (word == "define" || word == "block" || word == "template") {
        take_named_template(nodes);
      } else if (word == "break" || word == "continue") {
        if (loops_ == 0) give_up(fmt::format("{{{{{}}}}} outside {{{{range}}}}", word));
        nodes.push_back({take_word() == "break" ? Node::Kind::kBreak : Node::Kind::kContinue});
        close_action(word);
      } else {
        nodes.push_back({Node::Kind::kAction, "", take_pipeline("command")});
        close_action("operand");
      }
    }
    return "";
  }

  void expect_end(const std::string& word) {
    if (word.empty()) give_up("unexpected EOF");
    if (word != "end") give_up("expected end; found {{else}}");
    close_action("end");
  }

  // if, with or range, up to its end.
  Node take_control() {
    descend();
    const std::string word = take_word();
    const bool is_range = word == "range";
    const std::size_t outer_variables = variables_.size();
    Node node{word == "if" ? Node::Kind::kIf : Node::Kind::kWith, "", take_pipeline(word)};
    if (is_range) node.kind = Node::Kind::kRange;
    close_action(word);
    loops_ += is_range ? 1 : 0;
    const std::string end = take_nodes(node.body);
    loops_ -= is_range ? 1 : 0;
    skip_spaces();
    if (end != "else") {
      expect_end(end);
    } else if (!is_range && next_word() == word) {
      node.otherwise.push_back(take_control());
    } else {
      close_action("else");
      expect_end(take_nodes(node.otherwise));
    }
    variables_.resize(outer_variables);
    --depth_;
    return node;
  }

  // `template` calls one, `define` defines one, and `block` does both.
  void take_named_template(std::vector<Node>& nodes) {
    const std::string word = take_word();
    skip_spaces();
    if (!rest_.starts_with('"') && !rest_.starts_with('`')) refuse_next(word + " clause");
    const std::string name = take_quoted();
    skip_spaces();
    if (word != "define")
      nodes.push_back({Node::Kind::kTemplate, name, is_at_end() ? Pipeline() : take_pipeline(word)});
    close_action(word + " clause");
    if (word == "template") return;
    descend();
    auto outer_variables = std::exchange(variables_, {"$"});
    const int outer_loops = std::exchange(loops_, 0);
    std::vector<Node> body;
    expect_end(take_nodes(body));
    auto& defined = result_.definitions[name];
    if (!are_blank(defined) && !are_blank(body)) give_up(fmt::format("multiple definition of template \"{}\"", name));
    if (are_blank(defined)) defined = std::move(body);
    variables_ = std::move(outer_variables);
    loops_ = outer_loops;
    --depth_;
  }

  // Takes nothing unless "$a :=", "$a =" or "$a, $b :=" follows.
  void take_declaration(Pipeline& pipeline, std::string_view where) {
    const auto start = rest_;
    Words names;
    do {
      skip_spaces();
      if (!take("$")) break;
      names.push_back("$" + take_word());
      skip_spaces();
    } while (take(","));
    pipeline.is_assignment = !names.empty() && take("=");
    if (names.empty() || (!pipeline.is_assignment && !take(":="))) {
      rest_ = start;
      return;
    }
    if (names.size() > (where == "range" ? 2U : 1U)) give_up(fmt::format("too many declarations in {}", where));
    variables_.insert(variables_.end(), names.begin(), names.end());
    pipeline.variables = std::move(names);
  }

  Pipeline take_pipeline(std::string_view where) {
    Pipeline pipeline;
    take_declaration(pipeline, where);
    do {
      skip_spaces();
      Command command{{}, {position(), position(), position()}};
      for (; !is_at_end() && !rest_.starts_with('|') && !rest_.starts_with(')'); skip_spaces()) {
        command.terms.push_back(take_term());
        command.span.end = position();
      }
      if (command.terms.empty() && !pipeline.commands.empty() && !rest_.starts_with('|')) break;  // "a | }}"
      if (command.terms.empty()) give_up(fmt::format("missing value for {}", where));
      pipeline.commands.push_back(std::move(command));
    } while (take("|"));
    return pipeline;
  }

  std::string take_quoted() {
    const char quote = rest_[0];
    rest_.remove_prefix(1);
    std::string text;
    while (!take({&quote, 1})) {
      if (rest_.size() < 2 || (rest_[0] == '\n' && quote != '`'))
        give_up(quote == '`' ? "unterminated raw quoted string" : "unterminated quoted string");
      if (quote != '`' && take("\\")) {
        take_escape(rest_, text);
      } else {
        text += rest_[0];
        rest_.remove_prefix(1);
      }
    }
    return text;
  }

  bool is_at_literal() const {
    const auto word = next_word();
    if (word == "true" || word == "false" || word == "nil") return true;
    return std::string_view("\"`'+-0123456789").contains(rest_[0]) ||
           (rest_[0] == '.' && rest_.size() > 1 && is_digit(rest_[1]));
  }

  Json take_literal() {
    if (rest_[0] == '"' || rest_[0] == '`') return take_quoted();
    if (rest_[0] == '\'') {
      const std::string character = take_quoted();
      if (utf8_length(character) != 1) give_up("malformed character constant");
      return static_cast<std::int64_t>(decode_utf8(character).code);
    }
    if (take("nil")) return nullptr;
    if (take("true")) return true;
    if (take("false")) return false;
    const auto text = rest_.substr(0, rest_.find_first_of(" \t\r\n|)}"));
    rest_.remove_prefix(text.size());
    return number_literal(text);
  }

  void take_operand(Term& term) {
    if (rest_.empty()) refuse_next("command");
    if (is_at_literal()) {
      term.kind = Term::Kind::kLiteral;
      term.literal = Value::from(take_literal());
    } else if (take("$")) {
      term.kind = Term::Kind::kVariable;
      term.name = "$" + take_word();
      if (std::ranges::count(variables_, term.name) == 0) give_up(fmt::format("undefined variable \"{}\"", term.name));
    } else if (take("(")) {
      descend();
      term.kind = Term::Kind::kParentheses;
      term.inner = take_pipeline("parenthesized pipeline");
      if (!take(")")) give_up("unclosed left paren");
      --depth_;
    } else if (take(".")) {
      if (!next_word().empty()) term.fields.push_back(take_word());
    } else {
      if (next_word().empty()) refuse_next("command");
      term.kind = Term::Kind::kFunction;
      term.name = take_word();
      term.function = engine_.find_function(term.name);
      if (!term.function) give_up(fmt::format("function \"{}\" not defined", term.name));
    }
  }

  Term take_term() {
    Term term;
    term.span.begin = position();
    take_operand(term);
    term.span.reported = rest_.starts_with('.') ? position() : term.span.begin;
    while (rest_.starts_with('.')) {
      rest_.remove_prefix(1);
      if (next_word().empty()) give_up("unexpected <.> in operand");
      term.fields.push_back(take_word());
    }
    term.span.end = position();
    if (!rest_.empty() && !is_at_end() && !std::string_view(" \t\r\n|)").contains(rest_[0]))
      give_up(fmt::format("bad character U+{:04X} '{}'", static_cast<unsigned char>(rest_[0]), rest_[0]));
    return term;
  }

  const Engine& engine_;
  Template& result_;
  std::string_view rest_;
  Words variables_ = {"$"};  // those in scope
  int depth_ = 0, loops_ = 0;
};

}  // namespace

bool are_blank(const std::vector<Node>& nodes) {
  return std::ranges::all_of(
      nodes, [](const Node& node) { return node.kind == Node::Kind::kText && trim(node.text).empty(); });
}

std::shared_ptr<const Template> parse_template(const Engine& engine, std::string name, std::string source) {
  if (source.size() > engine.limits.source_bytes) give_up("kubeloop: the template is too long");
  auto result = std::make_shared<Template>(Template{std::move(name), std::move(source)});
  Parser parser(engine, *result);
  try {
    parser.parse_all();
  } catch (const Refusal& refusal) {
    const auto line = std::ranges::count(std::string_view(result->source).substr(0, parser.position()), '\n') + 1;
    give_up(fmt::format("template: {}:{}: {}", result->name, line, refusal.message));
  }
  return result;
}

std::expected<std::shared_ptr<const Template>, std::string> parse(std::string source) {
  try {
    return parse_template(Engine({}, {}), kMainName, std::move(source));
  } catch (const Refusal& refusal) {
    return std::unexpected(refusal.message);
  }
}

}  // namespace kubeloop::kubelet_sim::kubectl::go_template
