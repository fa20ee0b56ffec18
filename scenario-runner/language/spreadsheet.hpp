// Reads CSV, numbers and times in the forms in which spreadsheets save them. What could mean two things is rejected,
// not guessed. Pure.
#pragma once
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "libs/base/result.hpp"
#include "libs/base/time.hpp"

namespace kubeloop::simulator {

struct SheetRow {
  int line = 0;                    // on which it begins
  std::vector<std::string> cells;  // without quotes and the blanks around them
  bool has_open_quote = false;     // its last cell takes the rest of the file
};

// Rows without any text are left out. Stops after `max_rows` of the others.
std::vector<SheetRow> split_sheet(std::string_view text, char separator, std::size_t max_rows);

// Rewrites cells like "312.125" so that they have one meaning, if other cells of their column show the decimal mark.
void settle_decimal_marks(std::span<SheetRow> rows, std::size_t column);

// The errors of these two say what is wrong with the cell, as the end of a sentence that begins with its text.

// "8", "8.0", "2,5", "1 200", "1,200,000", "1.2E+03"; but not "1,200" or "1.200".
Result<double> read_sheet_number(std::string_view cell);
// A number of seconds, "1h30m", "1:30:00", "1:30" (hours and minutes), "1:30:00 PM", "1-02:03:04" or
// "0 days 01:30:00".
Result<Duration> read_sheet_duration(std::string_view cell);
// "2026-03-01 9:30:00", also as in RFC 3339, or a Unix time after 2001 in seconds or milliseconds. Else nothing.
std::optional<WallTime> read_sheet_date(std::string_view cell);

}  // namespace kubeloop::simulator
