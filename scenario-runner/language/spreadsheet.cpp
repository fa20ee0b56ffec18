// Splits CSV into cells, and reads the numbers and times in them.
#include "scenario-runner/language/spreadsheet.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <cmath>
#include <cstdlib>
#include <set>
#include <utility>

#include "libs/api/time.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator {
namespace {

constexpr double kMaxSheetSeconds = 1e9;  // 31 years; nanoseconds must not overflow
constexpr std::size_t kThousandsDigits = 3;
constexpr const char* kAmbiguousNumber = "Ambiguous";

// Spreadsheets write no-break spaces around values, and between thousands.
std::string with_plain_blanks(std::string_view cell) {
  static constexpr std::array<std::string_view, 3> kBlanks = {"\u00a0", "\u202f", "\u2009"};
  std::string plain;
  while (!cell.empty()) {
    std::size_t length = 0;
    for (const std::string_view blank : kBlanks) length = cell.starts_with(blank) ? blank.size() : length;
    plain += length == 0 ? cell.front() : ' ';
    cell.remove_prefix(std::max<std::size_t>(length, 1));
  }
  return std::string(trim(plain));
}

bool is_all_digits(std::string_view text) {
  return !text.empty() && std::ranges::all_of(text, is_digit);
}

// "1200000" for "1,200,000"; nothing unless `mark` separates groups of three digits.
std::optional<std::string> without_thousands(std::string_view text, char mark) {
  std::string digits;
  for (const auto group : split(text, mark)) {
    const bool fits = digits.empty() ? group.size() <= kThousandsDigits : group.size() == kThousandsDigits;
    if (!fits || !is_all_digits(group) || (digits.empty() && group.starts_with('0'))) return std::nullopt;
    digits += group;
  }
  return digits;
}

std::optional<std::string> whole_digits(std::string_view text) {
  if (is_all_digits(text)) return std::string(text);
  for (const char mark : {',', '.', ' ', '\''}) {
    if (auto digits = without_thousands(text, mark)) return digits;
  }
  return std::nullopt;
}

// "1:30:00", "1:30" or "1:30 pm", in seconds.
std::optional<double> read_clock(std::string text) {
  constexpr int kSixty = 60;
  constexpr int kNoon = 12;
  const bool is_afternoon = text.ends_with("pm");
  const bool has_half = is_afternoon || text.ends_with("am");
  std::ranges::replace(text, ',', '.');
  const auto parts = split(trim(std::string_view(text).substr(0, text.size() - (has_half ? 2 : 0))), ':');
  if (parts.size() < 2 || parts.size() > 3 || !is_all_digits(parts[0]) || !is_all_digits(parts[1])) return std::nullopt;
  const int hours = parse_number<int>(parts[0]).value_or(-1);
  const int minutes = parse_number<int>(parts[1]).value_or(kSixty);
  const auto seconds = parts.size() == 2 ? Duration::zero() : parse_go_duration(std::string(parts[2]) + "s");
  if (hours < 0 || minutes >= kSixty || !seconds || *seconds >= 1min || (has_half && hours > kNoon))
    return std::nullopt;
  const double hour = has_half ? (hours % kNoon) + (is_afternoon ? kNoon : 0) : hours;
  return (((hour * kSixty) + minutes) * kSixty) + std::chrono::duration<double>(*seconds).count();
}

// Slurm's "1-02:03:04" and "1-02:03", and pandas' "0 days 01:30:00", in seconds.
std::optional<double> read_days_and_clock(std::string_view text) {
  constexpr double kDay = std::chrono::seconds(24h).count();
  const std::string_view digits = text.substr(0, text.find_first_not_of("0123456789"));
  const auto days = parse_number<int>(digits);
  text.remove_prefix(digits.size());
  for (const std::string_view word : {"-", " days, ", " day, ", " days ", " day "}) {
    if (!days || !text.starts_with(word)) continue;
    const auto clock = read_clock(std::string(text.substr(word.size())));
    return clock && *clock < kDay ? std::optional((*days * kDay) + *clock) : std::nullopt;
  }
  return std::nullopt;
}

Duration in_milliseconds(double seconds) {
  return std::chrono::round<std::chrono::milliseconds>(std::chrono::duration<double>(seconds));
}

}  // namespace

std::vector<SheetRow> split_sheet(std::string_view text, char separator, std::size_t max_rows) {
  std::vector<SheetRow> rows;
  int line = 1;
  SheetRow row{line};
  std::string cell;
  bool has_text = false;  // in `cell`, other than blanks
  const auto add = [&](char c) {
    cell += c;
    has_text = has_text || !trim({&c, 1}).empty();
  };
  const auto end_cell = [&] {
    row.cells.push_back(cell.empty() ? "" : with_plain_blanks(std::exchange(cell, {})));
    has_text = false;
  };
  const auto end_row = [&] {
    end_cell();
    if (row.has_open_quote || !std::ranges::all_of(row.cells, &std::string::empty)) rows.push_back(row);
    row = {line};
  };
  for (std::size_t i = 0; i < text.size() && rows.size() < max_rows; ++i) {
    const char c = text[i];
    if (c == '\n') ++line;
    if (row.has_open_quote && text.substr(i).starts_with("\"\"")) {
      add(text[i++]);
    } else if (c == '"' && (row.has_open_quote || !has_text)) {
      row.has_open_quote = !row.has_open_quote;
    } else if (row.has_open_quote || (c != separator && c != '\n')) {
      add(c);
    } else if (c == separator) {
      end_cell();
    } else {
      end_row();
    }
  }
  end_row();
  return rows;
}

Result<double> read_sheet_number(std::string_view cell) {
  std::string number;
  for (const std::string_view sign : {"-", "\u2212", "+"}) {
    if (!cell.starts_with(sign)) continue;
    number = sign == "+" ? "" : "-";
    cell.remove_prefix(sign.size());
    break;
  }
  const std::string_view digits = cell.substr(0, cell.find_first_of("eE"));
  const std::string_view exponent = cell.substr(digits.size());
  const auto mark = digits.find_last_of(".,");
  const bool has_fraction = mark != std::string_view::npos && std::ranges::count(digits, digits[mark]) == 1;
  if (has_fraction && exponent.empty() && without_thousands(digits, digits[mark])) {
    return failure(400, kAmbiguousNumber,
                   "may have a decimal mark or a thousands separator; write it without a separator, or with another "
                   "number of decimals");
  }
  const auto whole = whole_digits(has_fraction ? digits.substr(0, mark) : digits);
  const std::string_view fraction = has_fraction ? digits.substr(mark + 1) : "0";
  number += concatenated({whole.value_or(""), ".", fraction, exponent});
  char* end = nullptr;
  const double value = std::strtod(number.c_str(), &end);
  if (!whole || !is_all_digits(fraction) || end != number.c_str() + number.size() || !std::isfinite(value))
    return failure(400, "BadRequest", "is not a number");
  return value;
}

void settle_decimal_marks(std::span<SheetRow> rows, std::size_t column) {
  std::set<char> decimal_marks;
  std::vector<std::string*> ambiguous;
  for (SheetRow& row : rows) {
    if (column >= row.cells.size()) continue;
    std::string& cell = row.cells[column];
    const auto number = read_sheet_number(cell);
    const auto mark = cell.find_last_of(".,");
    if (!number && number.error().reason() == kAmbiguousNumber) ambiguous.push_back(&cell);
    if (number && mark != std::string::npos && std::ranges::count(cell, cell[mark]) == 1)
      decimal_marks.insert(cell[mark]);
  }
  if (decimal_marks.size() != 1) return;
  for (std::string* cell : ambiguous) {
    const auto mark = cell->find_last_of(".,");
    if (decimal_marks.contains(cell->at(mark))) {
      *cell += '0';
    } else {
      cell->erase(mark, 1);
    }
  }
}

Result<Duration> read_sheet_duration(std::string_view cell) {
  const auto number = read_sheet_number(cell);
  if (!number && number.error().reason() == kAmbiguousNumber) return failure(number.error());
  std::string text = to_lower(cell);
  auto seconds = number ? std::optional(*number) : read_clock(text);
  if (!seconds) seconds = read_days_and_clock(text);
  std::erase(text, ' ');
  if (const auto with_units = parse_go_duration(text); with_units && !seconds)
    seconds = std::chrono::duration<double>(*with_units).count();
  if (!seconds) return failure(400, "BadRequest", "is not a time; write 5400 (seconds), 1h30m or 1:30:00");
  if (*seconds < 0) return failure(400, "BadRequest", "is negative");
  if (*seconds > kMaxSheetSeconds) return failure(400, "BadRequest", "is more than 1,000,000,000 seconds");
  return in_milliseconds(*seconds);
}

std::optional<WallTime> read_sheet_date(std::string_view cell) {
  constexpr std::size_t kDateLength = 10;
  if (cell.size() < kDateLength) return std::nullopt;
  constexpr double kMilliseconds = 1000;
  double unix_time = read_sheet_number(cell).value_or(0);
  if (unix_time > kMilliseconds * kMaxSheetSeconds) unix_time /= kMilliseconds;
  if (unix_time > kMaxSheetSeconds && unix_time < 4 * kMaxSheetSeconds) return WallTime(in_milliseconds(unix_time));
  std::string text(cell);
  std::replace(text.begin(), text.begin() + kDateLength, '/', '-');
  const std::string clock = to_lower(trim(std::string_view(text).substr(kDateLength), " T"));
  if (text.size() > kDateLength) text[kDateLength] = 'T';
  if (const auto exact = api::parse_time(text)) return exact;
  const auto day = api::parse_time(text.substr(0, kDateLength) + "T00:00:00Z");
  const auto seconds = clock.empty() ? std::optional(0.0) : read_clock(clock);
  if (!day || !seconds || *seconds > std::chrono::seconds(24h).count()) return std::nullopt;
  return *day + in_milliseconds(*seconds);
}

}  // namespace kubeloop::simulator
