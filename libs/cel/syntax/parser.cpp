// A recursive descent through CEL's grammar. Like ANTLR it goes on after one token too many or too few; after any other
// syntax error it stops.
#include "libs/cel/syntax/parser.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/cel/syntax/lexer.hpp"
#include "libs/cel/syntax/macros.hpp"
#include "libs/cel/text/number_text.hpp"

namespace kubeloop::cel {
namespace {

using Form = Expression::Form;
using Sort = Token::Sort;

// Unwinds to parse(), after the error has been reported.
struct ParsingStopped {};

// What ANTLR lists as expected: these symbols, and what can begin any expression.
std::string expected_start(std::string_view symbols) {
  return fmt::format("{{{}, 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}}",
                     symbols);
}
constexpr std::string_view kStartOfExpression = "'[', '{', '(', '.', '-', '!'";
constexpr std::string_view kStartOfItem = "'[', '{', '(', '.', '-', '!', '?'";
constexpr std::string_view kStartOfArguments = "'[', '{', '(', ')', '.', '-', '!'";
constexpr std::string_view kStartOfList = "'[', ']', '{', '(', '.', ',', '-', '!', '?'";
constexpr std::string_view kStartOfMap = "'[', '{', '}', '(', '.', ',', '-', '!', '?'";

bool is_among(const Token& token, std::initializer_list<std::string_view> symbols) {
  return token.sort == Sort::kSymbol && std::ranges::find(symbols, token.text) != symbols.end();
}

bool starts_expression(const Token& token) {
  if (token.sort == Sort::kSymbol) return is_among(token, {"[", "{", "(", ".", "-", "!", "true", "false", "null"});
  return token.sort != Sort::kEnd && token.sort != Sort::kQuotedName;
}

bool is_signable(const Token& token) {
  return token.sort == Sort::kInt || token.sort == Sort::kDouble;
}

// 0 for a token that is no relation or arithmetic.
int precedence_of(const Token& token) {
  if (is_among(token, {"<", "<=", ">", ">=", "==", "!=", "in"})) return 1;
  if (is_among(token, {"+", "-"})) return 2;
  return is_among(token, {"*", "/", "%"}) ? 3 : 0;
}

// The terms of a chain of && or || as a balanced tree. There is an operator between each two terms.
Expression balanced(std::string_view function, std::span<Expression> terms, std::span<const Position> operators) {
  if (operators.empty()) return std::move(terms[0]);
  const std::size_t middle = operators.size() / 2;
  return make_call(operators[middle], function, balanced(function, terms.first(middle + 1), operators.first(middle)),
                   balanced(function, terms.subspan(middle + 1), operators.subspan(middle + 1)));
}

class Parser {
 public:
  Parser(std::string_view source, Diagnostics& diagnostics, bool has_bind)
      : source_(source),
        diagnostics_(diagnostics),
        tokens_(tokenize(source, diagnostics)),
        macros_(diagnostics, has_bind) {}

  Expression whole() {
    Expression parsed = expression();
    if (peek().sort == Sort::kEnd) return parsed;
    report(peek(1).sort == Sort::kEnd ? "extraneous" : "mismatched", "<EOF>");
    throw ParsingStopped();
  }

 private:
  const Token& peek(std::size_t ahead = 0) const { return tokens_[std::min(next_ + ahead, tokens_.size() - 1)]; }

  const Token& take() {
    const Token& token = peek();
    ++next_;
    return token;
  }

  bool accept(std::string_view symbol) {
    if (!peek().is(symbol)) return false;
    take();
    return true;
  }

  void report_syntax(std::string_view message) {
    if (last_error_ != next_) diagnostics_.report(peek().position, fmt::format("Syntax error: {}", message));
    last_error_ = next_;
  }

  void report(std::string_view fault, std::string_view expected) {
    report_syntax(fmt::format("{} input '{}' expecting {}", fault, peek().text, expected));
  }

  // What was read since `start` begins no rule of the grammar.
  void report_dead_end(Position start) {
    const std::string_view read = source_.substr(start, peek().position - start + peek().text.size());
    report_syntax(fmt::format("no viable alternative at input '{}'", read));
  }

  [[noreturn]] void stop_at_mismatch(std::string_view expected) {
    report("mismatched", expected);
    throw ParsingStopped();
  }

  // Skips one token if the next is the right one.
  void skip_extraneous(bool is_next_right, std::string_view expected) {
    if (!is_next_right) stop_at_mismatch(expected);
    report("extraneous", expected);
    take();
  }

  void expect(std::string_view symbol) {
    if (accept(symbol)) return;
    const std::string quoted = fmt::format("'{}'", symbol);
    const bool is_at_end = peek().sort == Sort::kEnd && nesting_ == 1;
    const bool could_follow = symbol == ":" ? starts_expression(peek()) : is_at_end;
    if (could_follow && !peek(1).is(symbol))
      return report_syntax(fmt::format("missing {} at '{}'", quoted, peek().text));
    skip_extraneous(peek(1).is(symbol), quoted);
    take();
  }

  // The next token must begin an expression, or be one of `others`.
  void expect_start(std::string_view expected, std::initializer_list<std::string_view> others = {}) {
    const auto is_right = [&](const Token& token) { return starts_expression(token) || is_among(token, others); };
    if (!is_right(peek())) skip_extraneous(is_right(peek(1)), expected_start(expected));
  }

  [[noreturn]] void stop_at_limit(std::string message) {
    diagnostics_.report(kNoPosition, std::move(message));
    throw ParsingStopped();
  }

  // `height_` is that of the expression that was parsed last, in links of chains.
  void set_height(std::size_t height) {
    if (height > kMaxExpressionDepth) stop_at_limit("max recursion depth exceeded");
    height_ = height;
  }

  Expression expression() {
    if (++nesting_ > kMaxExpressionDepth) {
      stop_at_limit(fmt::format("expression recursion limit exceeded: {}", kMaxExpressionDepth));
    }
    Expression parsed = logical("||");
    if (peek().is("?")) {
      parsed = make_call(take().position, "_?_:_", std::move(parsed));
      std::size_t height = height_;
      parsed.operands.push_back(logical("||"));
      height = std::max(height, height_);
      expect(":");
      parsed.operands.push_back(expression());
      set_height(std::max(height, height_) + 1);
    }
    --nesting_;
    return parsed;
  }

  Expression logical(std::string_view symbol) {
    std::vector<Expression> terms;
    std::vector<Position> operators;
    std::size_t height = 0;
    while (true) {
      terms.push_back(symbol == "||" ? logical("&&") : binary(1));
      height = std::max(height, height_);
      if (!peek().is(symbol)) break;
      operators.push_back(take().position);
    }
    height_ = height;
    return balanced(symbol == "||" ? "_||_" : "_&&_", terms, operators);
  }

  Expression binary(int least_precedence) {
    Expression left = unary();
    while (precedence_of(peek()) >= least_precedence) {
      const Token& token = take();
      const std::size_t height = height_;
      left = make_call(token.position, token.is("in") ? "@in" : concatenated({"_", token.text, "_"}), std::move(left));
      left.operands.push_back(binary(precedence_of(token) + 1));
      set_height(std::max(height, height_) + 1);
    }
    return left;
  }

  Expression unary() {
    expect_start(kStartOfExpression);
    const Token& first = peek();
    const bool is_negation = first.is("-") && !is_signable(peek(1));
    if (!first.is("!") && !is_negation) return member();
    std::size_t count = 0;
    while (accept(first.text)) ++count;
    const bool has_wrong_sign = peek().is("!") || (peek().is("-") && !is_signable(peek(1)));
    if (!starts_expression(peek()) || has_wrong_sign) {
      report_dead_end(first.position);
      throw ParsingStopped();
    }
    if (count % 2 == 0) return member();
    return make_call(first.position, is_negation ? "-_" : "!_", member());
  }

  Expression member() {
    height_ = 0;
    Expression parsed = primary();
    while (peek().is(".") || peek().is("[")) {
      const std::size_t height = height_;
      const Token& token = take();
      if (token.is(".")) {
        parsed = selection(std::move(parsed), token.position);
      } else {
        expect_start(kStartOfItem, {"?"});
        parsed = make_call(token.position, accept("?") ? "_[?_]" : "_[_]", std::move(parsed));
        parsed.operands.push_back(expression());
        expect("]");
      }
      set_height(std::max(height, height_) + 1);
    }
    return parsed;
  }

  // What follows a dot: a field or a call.
  Expression selection(Expression receiver, Position dot) {
    const bool is_optional = accept("?");
    if (peek().sort == Sort::kQuotedName) {
      diagnostics_.report(peek().position, "unsupported syntax: '`'");
    } else if (peek().sort != Sort::kName) {
      if (is_optional) stop_at_mismatch("{IDENTIFIER, ESC_IDENTIFIER}");
      if (is_among(peek(), {"true", "false", "null"})) stop_at_mismatch("IDENTIFIER");
      report_dead_end(dot);
      if (precedence_of(peek()) == 0) throw ParsingStopped();
      return {.position = dot};
    }
    Expression selected = make_call(dot, take().text, std::move(receiver));
    if (peek().is("(") && !is_optional) {
      selected.is_member_call = true;
      return with_arguments(std::move(selected));
    }
    selected.form = is_optional ? Form::kOptionalSelect : Form::kSelect;
    return selected;
  }

  void add_operand(Expression& parent, bool is_optional = false) {
    const std::size_t height = height_;
    parent.operands.push_back(expression());
    parent.operands.back().is_optional = is_optional;
    height_ = std::max(height, height_);
  }

  Expression with_arguments(Expression call) {
    call.position = take().position;
    expect_start(kStartOfArguments, {")"});
    for (bool has_more = !peek().is(")"); has_more; has_more = accept(",")) add_operand(call);
    expect(")");
    return macros_.expanded(std::move(call));
  }

  Expression primary() {
    if (peek().sort == Sort::kName || peek().is(".")) return named();
    if (peek().is("[")) return collection({.form = Form::kList});
    if (peek().is("{")) return collection({.form = Form::kMap});
    if (!accept("(")) return literal();
    Expression nested = expression();
    expect(")");
    return nested;
  }

  // A variable, a call of a function, or a message.
  Expression named() {
    const Position start = peek().position;
    std::string name = accept(".") ? "." : "";
    if (peek().sort != Sort::kName) {
      report_dead_end(start);
      throw ParsingStopped();
    }
    std::size_t length = 1;
    while (peek(length).is(".") && peek(length + 1).sort == Sort::kName) length += 2;
    if (peek(length).is("{")) {
      while (length-- > 0) name += take().text;
      return collection({.form = Form::kMessage, .name = std::move(name)});
    }
    const Token& word = take();
    Expression parsed{.form = Form::kName, .position = word.position, .name = name.append(word.text)};
    if (peek().is("(")) {
      parsed.form = Form::kCall;
      parsed = with_arguments(std::move(parsed));
    }
    if (!is_reserved_word(word.text)) return parsed;
    diagnostics_.report(start, fmt::format("reserved identifier: {}", word.text));
    return {.position = start};
  }

  // The brackets of a list, a map or a message, and what is in them.
  Expression collection(Expression parsed) {
    const bool is_list = parsed.form == Form::kList;
    const std::string_view close = is_list ? "]" : "}";
    parsed.position = take().position;
    expect_start(is_list ? kStartOfList : kStartOfMap, {close, ",", "?"});
    while (starts_expression(peek()) || peek().is("?")) {
      const bool is_optional = accept("?");
      if (parsed.form == Form::kMap) add_operand(parsed);
      if (parsed.form == Form::kMessage) {
        if (peek().sort != Sort::kName) stop_at_mismatch("{'}', ',', '?', IDENTIFIER, ESC_IDENTIFIER}");
        parsed.fields.emplace_back(take().text);
      }
      if (!is_list) expect(":");
      add_operand(parsed, is_optional);
      if (!peek().is(",") && !peek().is(close)) {
        skip_extraneous(is_among(peek(1), {",", close}), fmt::format("{{'{}', ','}}", close));
      }
      if (!accept(",")) break;
    }
    if (parsed.operands.empty()) accept(",");
    expect(close);
    return parsed;
  }

  Expression literal() {
    const Position position = peek().position;
    const bool is_negative = accept("-");
    Value value = literal_value(take(), is_negative);
    if (!value.is_error()) return {.form = Form::kLiteral, .position = position, .value = std::move(value)};
    diagnostics_.report(position, std::string(value.as_string()));
    return {.position = position};
  }

  static Value literal_value(const Token& token, bool is_negative) {
    if (token.sort == Sort::kSymbol) return token.is("null") ? Value() : Value::boolean(token.is("true"));
    if (token.sort == Sort::kString || token.sort == Sort::kBytes) {
      auto content = unquote(token);
      if (!content) return Value::error(content.error());
      return token.sort == Sort::kString ? Value::string(std::move(*content)) : Value::bytes(std::move(*content));
    }
    std::string_view digits = token.text;
    const int base = skip(digits, "0x") ? 16 : 10;
    if (token.sort == Sort::kUint) {
      const auto number = parse_uint(digits.substr(0, digits.size() - 1), base);
      return number ? Value::unsigned_integer(*number) : Value::error("invalid uint literal");
    }
    const std::string text = concatenated({is_negative ? "-" : "", digits});
    if (token.sort == Sort::kInt) {
      const auto number = parse_int(text, base);
      return number ? Value::integer(*number) : Value::error("invalid int literal");
    }
    const auto number = parse_double(text);
    return number ? Value::real(*number) : Value::error("invalid double literal");
  }

  std::string_view source_;
  Diagnostics& diagnostics_;
  std::vector<Token> tokens_;
  MacroExpander macros_;
  std::size_t next_ = 0;
  std::size_t last_error_ = SIZE_MAX;  // the token at which it was; each gets one at most
  std::size_t nesting_ = 0;
  std::size_t height_ = 0;
};

}  // namespace

Expression parse(std::string_view source, Diagnostics& diagnostics, bool has_bind) {
  if (const std::size_t size = count_characters(source); size > kMaxExpressionCharacters) {
    diagnostics.report(kNoPosition, fmt::format("expression code point size exceeds limit: size: {}, limit {}", size,
                                                kMaxExpressionCharacters));
    return {};
  }
  try {
    return Parser(source, diagnostics, has_bind).whole();
  } catch (const ParsingStopped&) {
    return {};
  }
}

}  // namespace kubeloop::cel
