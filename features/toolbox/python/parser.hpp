// Makes the syntax tree of a Python program: parser.cpp reads statements, expression_parser.cpp expressions.
#pragma once
#include <utility>

#include "features/toolbox/python/syntax.hpp"
#include "libs/os/shell/scanning.hpp"

namespace kubeloop::kubelet_sim::python {

class Parser {
 public:
  Parser(std::string_view code, int first_line, int depth) : tokens_(tokens_of(code, first_line)), depth_(depth) {}
  Node program();

 private:
  using enum Form;

  const Token& next() const { return tokens_[at_]; }
  bool sees(std::string_view words) const { return next().kind == Token::Kind::kWord && is_among(next().text, words); }
  bool takes(std::string_view word) { return sees(word) && ++at_ > 0; }
  bool takes(Token::Kind kind) { return next().kind == kind && ++at_ > 0; }
  void require(bool is_right) const;
  NestingLevel descend();
  std::string name();
  void add(Node& parent, Node part) const;
  template <class... Parts>
  Node node(Form form, std::string text = "", Parts... parts) const {
    Node made{form, std::move(text), {}, tokens_[at_ == 0 ? 0 : at_ - 1].line};
    (add(made, std::move(parts)), ...);
    return made;
  }
  Node then_block(Node head);
  Node optional_block(std::string_view keyword);

  void add_statement(Node& block);
  void add_simple_statement(Node& block);
  void add_imports(Node& block);
  std::string module_name();
  Node block();
  Node conditional();
  Node loop();
  Node attempt();
  Node with();
  Node definition();
  Node assignment();
  Node target(Node written) const;

  bool sees_expression() const;
  Node expressions(int level = -1);  // with commas, a tuple; `level` is that of binary()
  Node expression();
  Node binary(int level);
  Node comparison();
  Node unary();
  Node postfix();
  Node subscript(Node owner);
  Node call(Node function);
  Node atom();
  Node texts();
  Node template_of(std::string_view text);
  Node sequence(Form form, std::string_view end);
  Node dictionary();
  Node generator(Node item, std::string collected);
  Node parameters(std::string_view end);

  static constexpr int kComparisonLevel = 3, kOperandLevel = 4;
  std::vector<Token> tokens_;
  std::size_t at_ = 0;
  int depth_, loops_ = 0, functions_ = 0;
};

}  // namespace kubeloop::kubelet_sim::python
