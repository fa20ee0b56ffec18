// Breaks lines, tables and Markdown for the terminal.
#include "kubeloop/results/fitted_text.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

#include "libs/base/markdown.hpp"
#include "libs/base/text.hpp"
#include "libs/base/text_width.hpp"

namespace kubeloop::cli {
namespace {

using TextRows = std::vector<std::vector<std::string>>;

constexpr std::size_t kNarrowestLastColumn = 30;
constexpr std::size_t kNarrowestCell = 12;
constexpr std::size_t kColumnGap = 2;
constexpr std::string_view kCopiedCommands[] = {"kubeloop ", "kubectl ", "helm ", "export ", "k "};

std::vector<std::string> broken_line(std::string_view text, std::size_t indent, std::size_t width) {
  return break_into_lines("", text, {.width = width, .indent = indent, .keeps_code_spans = true});
}

std::string joined_lines(const std::vector<std::string>& lines) {
  std::string text;
  for (const auto& line : lines) text.append(line).append("\n");
  return text;
}

// Such a command stands at the start of its line, or after a label: "Next: kubeloop lab start ...".
bool has_command_to_copy(std::string_view line) {
  line = trim(line, " $");
  const std::size_t label_end = line.find(": ");
  const std::string_view after_label = label_end == std::string_view::npos ? "" : trim(line.substr(label_end + 1));
  return std::ranges::any_of(kCopiedCommands, [&](std::string_view command) {
    return line.starts_with(command) || after_label.starts_with(command);
  });
}

bool moves_cursor(std::string_view line) {
  return line.contains('\r') || line.contains("\033[K") || line.contains("\033[H");
}

std::size_t continuation_indent(std::string_view line, std::size_t width) {
  const std::size_t margin = std::min(line.find_first_not_of(' '), line.size());
  const std::size_t last_gap = trim(line, " ").rfind("  ");
  if (last_gap != std::string_view::npos) {
    const std::size_t last_column = text_width(line.substr(0, margin + last_gap + 2));
    if (last_column + kNarrowestLastColumn <= width) return last_column;
  }
  return std::min(margin + 2, width / 2);
}

// Whether `next` is the rest of the last column of a row, which its author has broken for a wider screen.
bool continues_last_column(std::string_view previous, std::string_view next, std::size_t column) {
  constexpr std::size_t kUsualWidth = 100;
  if (next.find_first_not_of(' ') != column || next.substr(column).contains("  ")) return false;
  return text_width(previous) + 1 + text_width(split(next.substr(column), ' ')[0]) > kUsualWidth;
}

// Narrows the widest column by one at a time, but none below its longest word.
std::vector<std::size_t> column_widths(const TextRows& rows, std::size_t width) {
  std::vector<std::size_t> widths;
  std::vector<std::size_t> least;
  for (const auto& row : rows) {
    widths.resize(std::max(widths.size(), row.size()));
    least.resize(widths.size(), kNarrowestCell);
    for (std::size_t i = 0; i < row.size(); ++i) {
      widths[i] = std::max(widths[i], text_width(row[i]));
      for (const auto word : split(row[i], ' ')) least[i] = std::max(least[i], text_width(word));
    }
  }
  while (std::reduce(widths.begin(), widths.end()) + kColumnGap * widths.size() > width + kColumnGap) {
    std::size_t* widest = nullptr;
    for (std::size_t i = 0; i < widths.size(); ++i) {
      if (widths[i] > least[i] && (widest == nullptr || widths[i] > *widest)) widest = &widths[i];
    }
    if (widest == nullptr) break;
    --*widest;
  }
  return widths;
}

std::string table_row_text(const std::vector<std::string>& row, const std::vector<std::size_t>& widths) {
  std::vector<std::string> lines;
  std::size_t column = 0;
  for (std::size_t i = 0; i < row.size(); ++i) {
    const auto parts = broken_line(row[i], 0, widths[i]);
    lines.resize(std::max(lines.size(), parts.size()));
    for (std::size_t k = 0; k < parts.size(); ++k) {
      const std::size_t used = text_width(lines[k]);
      const std::size_t start = used == 0 ? column : std::max(column, used + 1);
      if (!parts[k].empty()) lines[k].append(start - used, ' ').append(parts[k]);
    }
    column += widths[i] + kColumnGap;
  }
  return joined_lines(lines);
}

// "[the guide](../guides/labs.md#mutants)" becomes "the guide [labs]", and a link to a URL "text (URL)".
std::string plain_link(const std::string& text, std::string_view target) {
  if (target == text || target.starts_with('#')) return text;
  if (target.contains("://")) return concatenated({text, " (", target, ")"});
  target = target.substr(0, std::min(target.find('#'), target.find(".md")));
  return concatenated({text, " [", target.substr(target.rfind('/') + 1), "]"});
}

// The choices of a question, such as "a) yes", are no list in Markdown, but each begins a line.
bool begins_with_choice(std::string_view text) {
  return text.size() > 2 && text[0] >= 'a' && text[0] <= 'z' && text.substr(1, 2) == ") ";
}

// The content of a paragraph, a heading or a cell, with line breaks only where they must stay.
std::string inline_text(const MarkdownNode& parent) {
  using enum MarkdownNode::Kind;
  std::string text = parent.text;
  if (parent.kind == kLink) text.clear();
  for (auto node = parent.children.begin(); node != parent.children.end(); ++node) {
    if (node->kind == kSoftBreak) {
      const bool ends_line = node + 1 != parent.children.end() && begins_with_choice(node[1].text);
      text += ends_line ? "\n  " : " ";
    } else {
      text += inline_text(*node);
    }
  }
  if (parent.kind == kLineBreak) return "\n";
  if (parent.kind == kCode) return text.contains('`') ? "`` " + text + " ``" : "`" + text + "`";
  if (parent.kind == kEmphasis) return "*" + text + "*";
  if (parent.kind == kStrong) return "**" + text + "**";
  return parent.kind == kLink ? plain_link(text, parent.text) : text;
}

// Puts `first` before the first line, and `further` before the others that are not empty.
std::string with_margin(std::string_view text, std::string_view first, std::string_view further) {
  if (text.ends_with('\n')) text.remove_suffix(1);
  std::string out;
  for (const auto line : split(text, '\n')) {
    if (out.empty() || !line.empty()) out += out.empty() ? first : further;
    out.append(line).append("\n");
  }
  return out;
}

std::string fitted_paragraph(const MarkdownNode& paragraph, std::size_t width) {
  constexpr std::size_t kChoiceIndent = 5;
  const std::string text = inline_text(paragraph);
  std::string out;
  for (const auto line : split(text, '\n'))
    out += joined_lines(broken_line(line, begins_with_choice(trim(line)) ? kChoiceIndent : 0, width));
  return out;
}

std::string fitted_markdown_table(const MarkdownNode& table, std::size_t width) {
  TextRows rows;
  for (const MarkdownNode& row : table.children) {
    rows.emplace_back();
    for (const MarkdownNode& cell : row.children) rows.back().push_back(inline_text(cell));
  }
  return fitted_table(rows, width);
}

std::string fitted_blocks(const std::vector<MarkdownNode>& blocks, std::size_t width);

std::string fitted_behind(const std::string& first, const std::string& further, const MarkdownNode& block,
                          std::size_t width) {
  const std::size_t rest = std::max(width, first.size() + kNarrowestCell) - first.size();
  return with_margin(fitted_blocks(block.children, rest), first, further);
}

std::string fitted_list(const MarkdownNode& list, std::size_t width) {
  std::string text;
  for (int number = list.number; const MarkdownNode& item : list.children) {
    if (!text.empty() && item.follows_blank_line) text += '\n';
    const std::string marker = list.kind == MarkdownNode::Kind::kBulletList ? "- " : std::to_string(number++) + ". ";
    text += fitted_behind(marker, std::string(marker.size(), ' '), item, width);
  }
  return text;
}

std::string fitted_block(const MarkdownNode& block, std::size_t width) {
  using enum MarkdownNode::Kind;
  switch (block.kind) {
    case kHeading: return std::string(static_cast<std::size_t>(block.number), '#') + " " + inline_text(block) + "\n";
    case kBulletList:
    case kNumberedList: return fitted_list(block, width);
    case kQuote: return fitted_behind("> ", "> ", block, width);
    case kRule: return "---\n";
    case kTable: return fitted_markdown_table(block, width);
    case kCodeBlock:
      if (block.fence.empty()) return with_margin(block.text, "    ", "    ");
      return concatenated({block.fence, block.language, "\n", block.text, block.fence, "\n"});
    default: return fitted_paragraph(block, width);
  }
}

std::string fitted_blocks(const std::vector<MarkdownNode>& blocks, std::size_t width) {
  std::string text;
  for (const MarkdownNode& block : blocks) {
    if (!text.empty() && block.follows_blank_line) text += '\n';
    text += fitted_block(block, width);
  }
  return text;
}

}  // namespace

std::string fitted_lines(std::string_view text, std::size_t width) {
  std::string fitted;
  const auto lines = split(text, '\n');
  for (std::size_t i = 0; i < lines.size(); ++i) {
    std::string line(lines[i]);
    if (text_width(line) <= width || moves_cursor(line) || has_command_to_copy(line)) {
      fitted.append(line).append("\n");
      continue;
    }
    const std::size_t indent = continuation_indent(line, width);
    const bool has_columns = trim(line).contains("  ");
    while (has_columns && i + 1 < lines.size() && continues_last_column(lines[i], lines[i + 1], indent))
      line.append(" ").append(trim(lines[++i]));
    fitted += joined_lines(broken_line(line, indent, width));
  }
  if (!fitted.empty()) fitted.pop_back();  // no line break follows the last part of the text
  return fitted;
}

std::string fitted_table(const TextRows& rows, std::size_t width) {
  const auto widths = column_widths(rows, width);
  std::string text;
  for (const auto& row : rows) text += table_row_text(row, widths);
  return text;
}

std::string fitted_markdown(std::string_view page, std::size_t width) {
  // The empty lines with which a text begins set it off from what was printed before it.
  return std::string(page.substr(0, page.find_first_not_of('\n'))) + fitted_blocks(parse_markdown(page), width);
}

std::string fitted_prose(std::string_view markdown, std::size_t width) {
  const auto is_too_wide = [width](std::string_view line) { return text_width(line) > width; };
  return std::ranges::any_of(split(markdown, '\n'), is_too_wide) ? fitted_markdown(markdown, width)
                                                                 : std::string(markdown);
}

std::size_t screen_rows(std::string_view text, std::size_t width) {
  if (text.ends_with('\n')) text.remove_suffix(1);
  std::size_t rows = 0;
  for (const auto line : split(text, '\n')) rows += std::max<std::size_t>(1, (text_width(line) + width - 1) / width);
  return rows;
}

}  // namespace kubeloop::cli
