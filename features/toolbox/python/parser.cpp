// Reads the statements of a Python program.
#include "features/toolbox/python/parser.hpp"

#include <algorithm>

namespace kubeloop::kubelet_sim::python {

Node parse_program(std::string_view code) {
  return Parser(code, 1, 0).program();
}

void Parser::require(bool is_right) const {
  if (is_right) return;
  if (sees("class yield async await nonlocal @")) throw Obstacle{"it uses " + next().text};
  refuse_syntax(next().line);
}

NestingLevel Parser::descend() {
  if (depth_ >= kMaxNesting) throw Obstacle{"it is nested too deeply"};
  return NestingLevel(depth_);
}

void Parser::add(Node& parent, Node part) const {
  if (part.height >= kMaxNesting) throw Obstacle{"it is nested too deeply"};
  parent.height = std::max(parent.height, part.height + 1);
  parent.parts.push_back(std::move(part));
}

Node Parser::program() {
  Node all = node(kBlock);
  while (next().kind != Token::Kind::kEnd) add_statement(all);
  return all;
}

Node Parser::block() {
  const NestingLevel level = descend();
  require(takes(":"));
  Node all = node(kBlock);
  if (!takes(Token::Kind::kLineEnd)) {
    require(!sees("if while for try with def"));
    add_statement(all);
    return all;
  }
  require(takes(Token::Kind::kIndent));
  while (!takes(Token::Kind::kDedent)) add_statement(all);
  return all;
}

Node Parser::then_block(Node head) {
  add(head, block());
  return head;
}

Node Parser::optional_block(std::string_view keyword) {
  return takes(keyword) ? block() : Node();
}

void Parser::add_statement(Node& block) {
  if (takes("if")) return add(block, conditional());
  if (sees("while for")) return add(block, loop());
  if (takes("try")) return add(block, attempt());
  if (takes("with")) return add(block, with());
  if (takes("def")) return add(block, definition());
  do {
    add_simple_statement(block);
  } while (takes(";") && next().kind != Token::Kind::kLineEnd);
  require(takes(Token::Kind::kLineEnd));
}

Node Parser::conditional() {
  Node all = node(kIf);
  do {
    add(all, expression());
    add(all, block());
  } while (takes("elif"));
  if (takes("else")) {
    add(all, node(kConstant, "True"));
    add(all, block());
  }
  return all;
}

Node Parser::loop() {
  Node all = node(tokens_[at_++].text == "for" ? kFor : kWhile);
  if (all.form == kFor) {
    add(all, target(expressions(kOperandLevel)));
    require(takes("in"));
  }
  add(all, expressions());
  ++loops_;
  add(all, block());
  --loops_;
  add(all, optional_block("else"));
  return all;
}

Node Parser::attempt() {
  Node all = then_block(node(kTry));
  std::vector<Node> handlers;
  while (takes("except")) {
    Node type = sees(":") ? Node() : expression();
    Node variable = takes("as") ? node(kName, name()) : Node();
    handlers.push_back(then_block(node(kHandler, "", std::move(variable), std::move(type))));
  }
  require(!handlers.empty() || sees("finally"));
  add(all, optional_block("else"));
  add(all, optional_block("finally"));
  for (Node& handler : handlers) add(all, std::move(handler));
  return all;
}

Node Parser::with() {
  const NestingLevel level = descend();
  Node value = expression();
  Node variable = takes("as") ? node(kName, name()) : Node();
  Node all = node(kWith, "", std::move(variable), std::move(value));
  add(all, takes(",") ? with() : block());
  return all;
}

Node Parser::definition() {
  Node variable = node(kName, name());
  require(takes("("));
  Node function = parameters(")");
  require(takes(")"));
  if (takes("->")) expression();
  const int outer_loops = std::exchange(loops_, 0);
  const NestingLevel level(functions_);
  function.text = variable.text;
  function.parts[0] = block();
  function.height = std::max(function.height, function.parts[0].height + 1);
  loops_ = outer_loops;
  return node(kAssign, "", std::move(variable), std::move(function));
}

void Parser::add_simple_statement(Node& block) {
  auto optional_value = [&] { return sees_expression() ? expressions() : Node(); };
  if (takes("pass")) return;
  if (sees("import from")) return add_imports(block);
  if (loops_ > 0 && takes("break")) return add(block, node(kBreak));
  if (loops_ > 0 && takes("continue")) return add(block, node(kContinue));
  if (functions_ > 0 && takes("return")) return add(block, node(kReturn, "", optional_value()));
  if (takes("del")) return add(block, node(kDelete, "", target(expression())));
  if (takes("raise")) {
    add(block, node(kRaise, "", optional_value()));
    if (takes("from")) expression();
  } else if (takes("assert")) {
    Node check = node(kAssert, "", expression());
    add(check, takes(",") ? expression() : Node());
    add(block, std::move(check));
  } else if (takes("global")) {
    do {
      add(block, node(kGlobal, name()));
    } while (takes(","));
  } else {
    add(block, assignment());
  }
}

std::string Parser::module_name() {
  std::string all = name();
  while (takes(".")) all += "." + name();
  if (!is_module(all)) throw Obstacle{"it imports " + all};
  return all;
}

void Parser::add_imports(Node& block) {
  const std::string from = takes("from") ? module_name() : "";
  require(takes("import"));
  const bool has_brackets = takes("(");
  do {
    if (has_brackets && sees(")")) break;
    const std::string written = from.empty() ? module_name() : name();
    std::string variable = written.substr(0, written.find('.')), meaning = variable;
    if (takes("as")) {
      variable = name();
      meaning = written;
    }
    add(block, node(kImport, from.empty() ? meaning : from + "." + written, node(kName, variable)));
  } while (takes(","));
  require(!has_brackets || takes(")"));
}

Node Parser::target(Node written) const {
  const bool is_several = written.form == kTuple || written.form == kList;
  require(is_several || written.form == kName || written.form == kIndex);
  if (is_several) {
    for (Node& part : written.parts) part = target(std::move(part));
  }
  return written;
}

Node Parser::assignment() {
  Node value = expressions();
  if (value.form == kName && takes(":")) {
    expression();
    require(sees("="));
  }
  if (sees("+= -= *= /= //= %= **= &= |= ^= <<= >>=")) {
    require(value.form == kName || value.form == kIndex);
    const std::string& sign = tokens_[at_++].text;
    return node(kUpdate, sign.substr(0, sign.size() - 1), std::move(value), expressions());
  }
  if (!sees("=")) return value;
  Node all = node(kAssign);
  while (takes("=")) add(all, target(std::exchange(value, expressions())));
  add(all, std::move(value));
  return all;
}

}  // namespace kubeloop::kubelet_sim::python
