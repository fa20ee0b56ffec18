// Measures the columns of a table, and pads its cells.
#include "libs/base/text_table.hpp"

#include <algorithm>
#include <map>

#include "libs/base/printable.hpp"
#include "libs/base/text_width.hpp"

namespace kubeloop {

std::string table_text(const TextTable& table) {
  TextTable shown = table;
  std::map<std::size_t, std::size_t> widths;
  for (auto& row : shown) {
    std::ranges::transform(row, row.begin(), printable_line);
    for (std::size_t i = 0; i < row.size(); ++i) widths[i] = std::max(widths[i], text_width(row[i]));
  }
  std::string text;
  for (const auto& row : shown) {
    for (std::size_t i = 0; i < row.size(); ++i) {
      text += row[i];
      text += i + 1 < row.size() ? std::string(widths[i] - text_width(row[i]) + 2, ' ') : "\n";
    }
  }
  return text;
}

}  // namespace kubeloop
