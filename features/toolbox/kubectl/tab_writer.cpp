// Measures a column when its first line is reached, and pads the cells.
#include "features/toolbox/kubectl/tab_writer.hpp"

#include "features/toolbox/kubectl/flags.hpp"
#include "libs/base/text.hpp"
#include "libs/base/utf8.hpp"

namespace kubeloop::kubelet_sim::kubectl {

std::string TabWriter::aligned(std::string_view text) {
  constexpr std::size_t kMaxAlignedBytes = 32 << 20;  // one wide cell pads all lines of its column
  std::vector<std::vector<std::string_view>> lines;
  for (const auto line : split(text, '\n')) lines.push_back(split(line, '\t'));
  std::string out;
  std::size_t open_columns = 0;  // those that the previous line has
  for (std::size_t row = 0; row < lines.size(); ++row) {
    const auto& cells = lines[row];
    const std::size_t columns = cells.size() - 1;
    widths_.resize(std::max(widths_.size(), columns));
    for (std::size_t column = open_columns; column < columns; ++column) {
      std::size_t& width = widths_[column];
      width = std::max(keeps_widths_ ? width : 0, least_width_);
      for (std::size_t below = row; below < lines.size() && column + 1 < lines[below].size(); ++below)
        width = std::max(width, utf8_length(lines[below][column]) + gap_);
    }
    open_columns = columns;
    for (std::size_t column = 0; column < columns; ++column) {
      out.append(cells[column]).append(widths_[column] - utf8_length(cells[column]), ' ');
      if (out.size() > kMaxAlignedBytes) give_up("kubeloop: the output is too large to be aligned in columns");
    }
    out += cells.back();
    if (row + 1 < lines.size()) out += '\n';
  }
  return out;
}

std::string without_terminal_controls(std::string_view text) {
  std::string out;
  for (const char c : text) {
    if (c == '\x1b') {
      out += "^[";
    } else if (c == '\r') {
      out += "\\r";
    } else {
      out += c;
    }
  }
  return out;
}

}  // namespace kubeloop::kubelet_sim::kubectl
