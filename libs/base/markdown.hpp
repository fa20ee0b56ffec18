// Parses Markdown: CommonMark, with GitHub's tables. Every text is valid Markdown, so nothing fails. HTML is not
// interpreted: <pod-name> and <script> are text. Pure.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace kubeloop {

struct MarkdownNode {
  enum class Kind : std::uint8_t {
    // Blocks.
    kParagraph,
    kHeading,       // `number` is its level
    kBulletList,    // of kItem
    kNumberedList,  // of kItem; `number` is that of the first
    kItem,          // of blocks
    kQuote,         // of blocks
    kCodeBlock,     // `text` has its lines, each with a line break
    kRule,
    kTable,  // of kRow; the first is the header
    kRow,    // of kCell
    kCell,
    // Within paragraphs, headings and cells.
    kText,
    kCode,
    kSoftBreak,  // the author has begun a new line
    kLineBreak,  // and has marked it to be kept
    kEmphasis,
    kStrong,
    kLink,  // or an image; `text` is its target
  };

  Kind kind = Kind::kText;
  std::string text;
  int number = 0;
  std::string fence;     // of a code block, such as "```"; empty if it is indented
  std::string language;  // what follows that fence
  bool follows_blank_line = false;
  std::vector<MarkdownNode> children;
};

// The blocks of the text. The tree is shallow enough for recursion: what is nested deeper keeps only its text.
std::vector<MarkdownNode> parse_markdown(std::string_view markdown);

}  // namespace kubeloop
