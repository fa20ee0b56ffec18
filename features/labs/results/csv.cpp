// Quotes the cells of a table, and recognises text that a spreadsheet would not leave as it is.
#include "features/labs/results/csv.hpp"

#include <algorithm>
#include <array>
#include <iomanip>
#include <sstream>

#include "libs/base/invisible_characters.hpp"
#include "libs/base/printable.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::lab {
namespace {

constexpr std::size_t kMaxPlainDigits = 11;  // Excel shows longer numbers with an exponent
// In dates, times and exponents. Excel accepts any beginning of a month that has at least three letters.
constexpr std::array<std::string_view, 18> kWordsOfValues = {
    "january", "february", "march",    "april", "may", "june", "july", "august", "september",
    "october", "november", "december", "am",    "pm",  "a",    "p",    "e",      "t"};

// Spreadsheets skip what is blank at the beginning of a cell, and some take the full-width signs for the plain ones.
bool may_be_formula(std::string_view cell) {
  if (cell.empty() || cell == "-") return false;
  if (static_cast<unsigned char>(cell[0]) <= ' ') return true;
  const auto begins_with = [cell](std::string_view sign) { return cell.starts_with(sign); };
  return std::ranges::any_of(kInvisibleCharacters, begins_with, &InvisibleCharacter::bytes) ||
         std::ranges::any_of(std::array{"=", "+", "-", "@", "＝", "＋", "－", "＠"}, begins_with);
}

bool is_plain_number(std::string_view cell) {
  if (cell.ends_with('%')) cell.remove_suffix(1);
  const bool has_leading_zero = cell.size() > 1 && cell.starts_with('0');
  return cell.size() <= kMaxPlainDigits && !has_leading_zero && std::ranges::all_of(cell, is_digit);
}

bool is_word_of_value(std::string_view word) {
  return word.empty() || std::ranges::any_of(kWordsOfValues, [word](std::string_view known) {
           return word == known || (word.size() >= 3 && known.starts_with(word));
         });
}

bool would_be_converted(std::string_view cell) {
  std::string letters = to_lower(cell);
  if (letters == "true" || letters == "false") return true;
  if (is_plain_number(cell) || std::ranges::none_of(cell, is_digit)) return false;
  std::ranges::replace_if(letters, [](char c) { return c < 'a' || c > 'z'; }, ' ');
  return std::ranges::all_of(split(letters, ' '), is_word_of_value);
}

std::string quoted_cell(std::string_view cell, bool needs_apostrophe) {
  std::ostringstream text;
  text << std::quoted((needs_apostrophe ? "'" : "") + printable_line(cell), '"', '"');
  return text.str();
}

}  // namespace

std::string to_csv(const Table& table) {
  std::string text;
  for (const auto& row : table) {
    for (const auto& cell : row) text.append(quoted_cell(cell, may_be_formula(cell))).append(",");
    text.back() = '\n';
  }
  return text;
}

std::string to_excel_csv(const Table& table, char separator) {
  std::string text = "\xef\xbb\xbf";
  for (const auto& row : table) {
    for (const auto& cell : row) {
      if (&cell != &row.front()) text += separator;
      text += is_plain_number(cell) ? cell : quoted_cell(cell, may_be_formula(cell) || would_be_converted(cell));
    }
    text += "\r\n";
  }
  return text;
}

}  // namespace kubeloop::lab
