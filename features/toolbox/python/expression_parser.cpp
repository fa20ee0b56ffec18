// Reads the expressions of a Python program.
#include <array>
#include <cctype>

#include "features/toolbox/python/parser.hpp"

namespace kubeloop::kubelet_sim::python {
namespace {

constexpr std::string_view kReservedWords =
    "and as assert async await break class continue def del elif else except finally for from global if import in is "
    "lambda nonlocal not or pass raise return try while with yield None True False";

bool is_free_name(const Token& token) {
  return token.kind == Token::Kind::kWord && !is_among(token.text, kReservedWords) &&
         (token.text[0] == '_' || std::isalpha(static_cast<unsigned char>(token.text[0])) != 0);
}

bool is_quoted(const Token& token) {
  return token.kind == Token::Kind::kText || token.kind == Token::Kind::kBytes || token.kind == Token::Kind::kTemplate;
}

}  // namespace

std::string Parser::name() {
  require(is_free_name(next()));
  return tokens_[at_++].text;
}

bool Parser::sees_expression() const {
  return is_free_name(next()) || is_quoted(next()) || next().kind == Token::Kind::kNumber ||
         sees("( [ { - + ~ not lambda None True False");
}

Node Parser::expressions(int level) {
  auto one = [&] { return level < 0 ? expression() : binary(level); };
  Node first = one();
  if (!sees(",")) return first;
  Node all = node(kTuple, "", std::move(first));
  while (takes(",") && sees_expression()) add(all, one());
  return all;
}

Node Parser::expression() {
  const NestingLevel level = descend();
  if (takes("lambda")) {
    Node function = parameters(":");
    require(takes(":"));
    function.parts[0] = node(kReturn, "", expression());
    function.height = std::max(function.height, function.parts[0].height + 1);
    return function;
  }
  Node value = binary(0);
  if (!takes("if")) return value;
  Node condition = binary(0);
  require(takes("else"));
  return node(kChoice, "", std::move(condition), std::move(value), expression());
}

// A function whose body is still missing.
Node Parser::parameters(std::string_view end) {
  Node function = node(kFunction, "<lambda>", Node());
  while (!sees(end)) {
    std::string parameter = name();
    if (end == ")" && takes(":")) expression();
    add(function, node(kNamed, std::move(parameter), takes("=") ? expression() : Node()));
    if (!takes(",")) break;
  }
  return function;
}

Node Parser::binary(int level) {
  static constexpr std::array<std::string_view, 10> kSigns = {"or", "and", "not",   "",    "|",
                                                              "^",  "&",   "<< >>", "+ -", "* / // %"};
  if (level == std::ssize(kSigns)) return unary();
  if (level == kComparisonLevel) return comparison();
  const auto signs = kSigns[static_cast<std::size_t>(level)];
  if (signs == "not") {
    if (!takes("not")) return comparison();
    const NestingLevel deeper = descend();
    return node(kUnary, "not", binary(level));
  }
  Node left = binary(level + 1);
  while (sees(signs)) {
    const std::string& sign = tokens_[at_++].text;
    left = node(level < kComparisonLevel ? kLogic : kBinary, sign, std::move(left), binary(level + 1));
  }
  return left;
}

Node Parser::comparison() {
  constexpr std::string_view kSigns = "< > <= >= == != in not is";
  Node first = binary(kOperandLevel);
  if (!sees(kSigns)) return first;
  Node all = node(kComparison, "", std::move(first));
  while (sees(kSigns)) {
    std::string sign = tokens_[at_++].text;
    if (sign == "not") require(takes("in"));
    if (sign == "is" && takes("not")) sign = "is not";
    add(all, node(kNamed, sign == "not" ? "not in" : sign, binary(kOperandLevel)));
  }
  return all;
}

Node Parser::unary() {
  if (sees("- + ~")) {
    const NestingLevel level = descend();
    const std::string& sign = tokens_[at_++].text;
    return node(kUnary, sign, unary());
  }
  Node base = postfix();
  if (!takes("**")) return base;
  const NestingLevel level = descend();
  return node(kBinary, "**", std::move(base), unary());
}

Node Parser::postfix() {
  Node value = atom();
  while (sees(". [ (")) {
    const std::string& sign = tokens_[at_++].text;
    if (sign == ".") {
      value = node(kAttribute, name(), std::move(value));
    } else {
      value = sign == "[" ? subscript(std::move(value)) : call(std::move(value));
    }
  }
  return value;
}

Node Parser::subscript(Node owner) {
  Node all = node(kIndex, "", std::move(owner), sees(":") ? Node() : expressions());
  if (sees(":")) {
    all.form = kSlice;
    for (int i = 0; i < 2; ++i) add(all, takes(":") && sees_expression() ? expression() : Node());
  }
  require(takes("]"));
  return all;
}

Node Parser::call(Node function) {
  Node all = node(kCall, "", std::move(function));
  while (!sees(")")) {
    Node argument = takes("*") ? node(kSpread, "", expression()) : expression();
    if (argument.form == kName && takes("=")) argument = node(kNamed, argument.text, expression());
    add(all, sees("for") ? generator(std::move(argument), "") : std::move(argument));
    if (!takes(",")) break;
  }
  require(takes(")"));
  return all;
}

Node Parser::atom() {
  if (is_quoted(next())) return texts();
  if (next().kind == Token::Kind::kNumber) return node(kNumber, tokens_[at_++].text);
  if (sees("None True False")) return node(kConstant, tokens_[at_++].text);
  if (takes("(")) return sequence(kTuple, ")");
  if (takes("[")) return sequence(kList, "]");
  if (takes("{")) return dictionary();
  return node(kName, name());
}

// Texts that stand side by side are one.
Node Parser::texts() {
  Node all = node(next().kind == Token::Kind::kBytes ? kBytes : kTemplate);
  for (; is_quoted(next()); ++at_) {
    require((all.form == kBytes) == (next().kind == Token::Kind::kBytes));
    if (all.form == kBytes) {
      all.text += next().text;
    } else {
      add(all, next().kind == Token::Kind::kText ? node(kText, next().text) : template_of(next().text));
    }
  }
  return all.parts.size() == 1 ? std::move(all.parts[0]) : std::move(all);
}

Node Parser::template_of(std::string_view text) {
  const NestingLevel level = descend();
  Node all = node(kTemplate);
  for (Field& field : fields_of(text)) {
    if (field.source.ends_with('=')) {
      field.before += field.source;
      field.source.pop_back();
      if (field.conversion.empty() && field.layout.empty()) field.conversion = "r";
    }
    add(all, node(kText, field.before));
    if (!field.is_present) continue;
    Parser inner("(" + field.source + ")", next().line, depth_);
    Node value = inner.atom();
    require(!field.source.empty() && inner.takes(Token::Kind::kLineEnd));
    add(all, node(kField, field.conversion, std::move(value), template_of(field.layout)));
  }
  return all;
}

Node Parser::sequence(Form form, std::string_view end) {
  Node all = node(form);
  while (!sees(end)) {
    Node item = expression();
    if (all.parts.empty() && (sees("for") || (form == kTuple && sees(end)))) {
      all = sees("for") ? generator(std::move(item), form == kList ? "list" : "") : std::move(item);
      break;
    }
    add(all, std::move(item));
    if (!takes(",")) break;
  }
  require(takes(end));
  return all;
}

Node Parser::dictionary() {
  Node all = node(kDict);
  while (!sees("}")) {
    add(all, expression());
    if (!takes(":")) throw Obstacle{"it uses a set"};
    add(all, expression());
    if (all.parts.size() == 2 && sees("for")) {
      all.form = kTuple;
      all = generator(std::move(all), "dict");
      break;
    }
    if (!takes(",")) break;
  }
  require(takes("}"));
  return all;
}

Node Parser::generator(Node item, std::string collected) {
  const NestingLevel level = descend();
  Node all = node(kGenerator, std::move(collected), std::move(item));
  while (sees("for if")) {
    if (tokens_[at_++].text == "if") {
      add(all, binary(0));
      continue;
    }
    Node variable = target(expressions(kOperandLevel));
    require(takes("in"));
    add(all, node(kFor, "", std::move(variable), binary(0)));
  }
  return all;
}

}  // namespace kubeloop::kubelet_sim::python
