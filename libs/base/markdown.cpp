// Copies the tree of cmark-gfm.
#include "libs/base/markdown.hpp"

#include <cmark-gfm-extension_api.h>
#include <cmark-gfm.h>

#include <algorithm>
#include <array>
#include <memory>
#include <span>
#include <utility>

#include "libs/base/text.hpp"

// From cmark-gfm-core-extensions.h, which includes a config.h that conda-forge's package lacks.
extern "C" void cmark_gfm_core_extensions_ensure_registered();

namespace kubeloop {
namespace {

using MarkdownKind = MarkdownNode::Kind;

constexpr int kMaxMarkdownDepth = 32;

// By the library's names, because the types of an extension have no constants. All others are text.
constexpr std::array<std::pair<std::string_view, MarkdownKind>, 19> kMarkdownKinds = {{
    {"paragraph", MarkdownKind::kParagraph},  {"html_block", MarkdownKind::kParagraph},
    {"heading", MarkdownKind::kHeading},      {"list", MarkdownKind::kBulletList},
    {"item", MarkdownKind::kItem},            {"block_quote", MarkdownKind::kQuote},
    {"code_block", MarkdownKind::kCodeBlock}, {"thematic_break", MarkdownKind::kRule},
    {"table", MarkdownKind::kTable},          {"table_header", MarkdownKind::kRow},
    {"table_row", MarkdownKind::kRow},        {"table_cell", MarkdownKind::kCell},
    {"code", MarkdownKind::kCode},            {"softbreak", MarkdownKind::kSoftBreak},
    {"linebreak", MarkdownKind::kLineBreak},  {"emph", MarkdownKind::kEmphasis},
    {"strong", MarkdownKind::kStrong},        {"link", MarkdownKind::kLink},
    {"image", MarkdownKind::kLink},
}};

MarkdownKind markdown_kind_of(cmark_node* node) {
  if (cmark_node_get_list_type(node) == CMARK_ORDERED_LIST) return MarkdownKind::kNumberedList;
  for (const auto& [name, kind] : kMarkdownKinds) {
    if (name == cmark_node_get_type_string(node)) return kind;
  }
  return MarkdownKind::kText;
}

std::string text_or_empty(const char* text) {
  return text == nullptr ? "" : text;
}

std::string all_text_below(cmark_node* root) {
  const std::unique_ptr<cmark_iter, decltype(&cmark_iter_free)> walk(cmark_iter_new(root), cmark_iter_free);
  std::string text;
  while (cmark_iter_next(walk.get()) != CMARK_EVENT_DONE) {
    cmark_node* node = cmark_iter_get_node(walk.get());
    const bool is_space = cmark_node_get_type(node) == CMARK_NODE_SOFTBREAK;
    text += is_space ? " " : text_or_empty(cmark_node_get_literal(node));
  }
  return text;
}

std::vector<MarkdownNode> lines_as_markdown_text(std::string_view text) {
  std::vector<MarkdownNode> nodes;
  for (const auto line : split(trim(text), '\n')) {
    if (!nodes.empty()) nodes.push_back({.kind = MarkdownKind::kLineBreak});
    nodes.push_back({.text = std::string(line)});
  }
  return nodes;
}

std::string fence_of_code_block(cmark_node* node) {
  int length = 0;
  int indent = 0;
  char mark = '`';
  std::string fence;
  if (cmark_node_get_fenced(node, &length, &indent, &mark) != 0) fence.assign(static_cast<std::size_t>(length), mark);
  return fence;
}

MarkdownNode copy_markdown_node(cmark_node* from, std::span<const std::string_view> lines, int depth) {
  if (depth == kMaxMarkdownDepth) return {.text = all_text_below(from)};
  const MarkdownKind kind = markdown_kind_of(from);
  const auto line = static_cast<std::size_t>(cmark_node_get_start_line(from));  // from 1
  MarkdownNode node{
      .kind = kind,
      .text = text_or_empty(kind == MarkdownKind::kLink ? cmark_node_get_url(from) : cmark_node_get_literal(from)),
      .number = kind == MarkdownKind::kHeading ? cmark_node_get_heading_level(from) : cmark_node_get_list_start(from),
      .fence = fence_of_code_block(from),
      .language = text_or_empty(cmark_node_get_fence_info(from)),
      .follows_blank_line = line >= 2 && line <= lines.size() && trim(lines[line - 2], " \t\r>").empty()};
  if (cmark_node_get_type(from) == CMARK_NODE_HTML_BLOCK)
    node.children = lines_as_markdown_text(std::exchange(node.text, ""));
  for (cmark_node* child = cmark_node_first_child(from); child != nullptr; child = cmark_node_next(child))
    node.children.push_back(copy_markdown_node(child, lines, depth + 1));
  return node;
}

// cmark-gfm fills up the short rows of a table, so a small text can have columns times rows cells.
bool may_have_too_many_cells(std::span<const std::string_view> lines) {
  constexpr std::size_t kMostCells = 50'000;
  std::size_t cells = 0;
  std::size_t columns = 0;  // the most since the last blank line
  for (const std::string_view line : lines) {
    const auto bars = static_cast<std::size_t>(std::ranges::count(line, '|'));
    columns = trim(line).empty() ? 0 : std::max(columns, bars);
    cells += columns * (1 + static_cast<std::size_t>(std::ranges::count(trim(line), '\r')));
  }
  return cells > kMostCells;
}

}  // namespace

std::vector<MarkdownNode> parse_markdown(std::string_view markdown) {
  static cmark_syntax_extension* const kTables = [] {
    cmark_gfm_core_extensions_ensure_registered();
    return cmark_find_syntax_extension("table");
  }();
  const std::unique_ptr<cmark_parser, decltype(&cmark_parser_free)> parser(cmark_parser_new(CMARK_OPT_DEFAULT),
                                                                           cmark_parser_free);
  const auto lines = split(markdown, '\n');
  if (!may_have_too_many_cells(lines)) cmark_parser_attach_syntax_extension(parser.get(), kTables);
  cmark_parser_feed(parser.get(), markdown.data(), markdown.size());
  const std::unique_ptr<cmark_node, decltype(&cmark_node_free)> root(cmark_parser_finish(parser.get()),
                                                                     cmark_node_free);
  return copy_markdown_node(root.get(), lines, 0).children;
}

}  // namespace kubeloop
