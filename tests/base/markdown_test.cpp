// Tests the tree that Markdown is parsed into.
#include "libs/base/markdown.hpp"

#include <doctest/doctest.h>

#include <algorithm>

namespace kubeloop {
namespace {

std::string all_markdown_text(const std::vector<MarkdownNode>& nodes) {
  std::string text;
  for (const auto& node : nodes) text += node.text + all_markdown_text(node.children);
  return text;
}

int markdown_depth(const std::vector<MarkdownNode>& nodes) {
  int depth = 0;
  for (const auto& node : nodes) depth = std::max(depth, 1 + markdown_depth(node.children));
  return depth;
}

TEST_CASE("Markdown has blocks within blocks") {
  using enum MarkdownNode::Kind;
  const auto blocks = parse_markdown("## Task\n3. Run:\n   ~~~sh\n   ls *a*\n   ~~~\n\n| a |\n|---|\n| b |\n");
  REQUIRE(blocks.size() == 3);
  CHECK(blocks[0].kind == kHeading);
  CHECK(blocks[0].number == 2);
  CHECK(blocks[1].kind == kNumberedList);
  CHECK(blocks[1].number == 3);
  CHECK_FALSE(blocks[1].follows_blank_line);
  const MarkdownNode& code = blocks[1].children.at(0).children.at(1);
  CHECK(code.fence + code.language + " " + code.text == "~~~sh ls *a*\n");
  CHECK(blocks[2].kind == kTable);
  CHECK(blocks[2].follows_blank_line);
  CHECK(blocks[2].children.size() == 2);
}

TEST_CASE("HTML in Markdown is text") {
  CHECK(all_markdown_text(parse_markdown("Delete <pod-name> & wait")) == "Delete <pod-name> & wait");
  CHECK(all_markdown_text(parse_markdown("<script>a()</script>")) == "<script>a()</script>");
}

TEST_CASE("a table whose short rows would be filled up to very many cells is text") {
  const auto table_of = [](int size) {
    std::string head;
    std::string rule;
    std::string rows;
    for (int i = 0; i < size; ++i) {
      head += "|a";
      rule += "|-";
      rows += "b\n";
    }
    return parse_markdown(head + "|\n" + rule + "|\n" + rows).at(0).kind;
  };
  CHECK(table_of(20) == MarkdownNode::Kind::kTable);
  CHECK(table_of(1000) == MarkdownNode::Kind::kParagraph);
}

TEST_CASE("Markdown that is nested very deeply keeps its text") {
  const auto blocks = parse_markdown(std::string(20'000, '>') + " deep\n");
  CHECK(markdown_depth(blocks) < 40);
  CHECK(all_markdown_text(blocks) == "deep");
}

}  // namespace
}  // namespace kubeloop
