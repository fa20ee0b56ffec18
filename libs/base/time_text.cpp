// Parses times element by element of a layout, and durations unit by unit.
#include "libs/base/time_text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <chrono>

#include "libs/base/ascii.hpp"
#include "libs/base/go_quoted.hpp"

namespace kubeloop {
namespace {

struct LayoutElement {
  std::string_view prefix;
  std::string_view layout;
  std::string_view name;
  int least = 0;
  int most = 0;
};

// The day is checked at the end, together with month and year.
constexpr LayoutElement kLayoutElements[] = {{"", "2006", "year", 0, 9999}, {"-", "01", "month", 1, 12},
                                             {"-", "02", "day", 0, 99},     {"T", "15", "hour", 0, 23},
                                             {":", "04", "minute", 0, 59},  {":", "05", "second", 0, 59}};

std::optional<int> take_digits(std::string_view& text, std::size_t least, std::size_t most) {
  const std::size_t count = leading(text.substr(0, most), is_digit);
  if (count < least) return std::nullopt;
  const auto value = parse_number<int>(text.substr(0, count));
  text.remove_prefix(count);
  return value;
}

std::int32_t take_nanoseconds(std::string_view& text) {
  if (text.size() < 2 || (text[0] != '.' && text[0] != ',') || !is_digit(text[1])) return 0;
  text.remove_prefix(1);
  const std::size_t count = leading(text, is_digit);
  std::int32_t nanos = 0;
  for (std::size_t i = 0; i < 9; ++i) nanos = nanos * 10 + (i < count ? text[i] - '0' : 0);
  text.remove_prefix(count);
  return nanos;
}

std::optional<int> take_offset_minutes(std::string_view& text) {
  if (skip(text, "Z")) return 0;
  std::string_view rest = text;
  const bool is_negative = skip(rest, "-");
  if (!is_negative && !skip(rest, "+")) return std::nullopt;
  const auto hours = take_digits(rest, 2, 2);
  if (!hours || *hours > 24 || !skip(rest, ":")) return std::nullopt;
  const auto minutes = take_digits(rest, 2, 2);
  if (!minutes || *minutes > 60) return std::nullopt;
  text = rest;
  return (*hours * 60 + *minutes) * (is_negative ? -1 : 1);
}

std::optional<std::uint64_t> nanoseconds_of_unit(std::string_view unit) {
  constexpr std::pair<std::string_view, std::uint64_t> kUnits[] = {
      {"ns", 1},         {"us", 1000},         {"\u00b5s", 1000},     {"\u03bcs", 1000},
      {"ms", 1'000'000}, {"s", 1'000'000'000}, {"m", 60'000'000'000}, {"h", 3'600'000'000'000}};
  for (const auto& [name, nanoseconds] : kUnits) {
    if (name == unit) return nanoseconds;
  }
  return std::nullopt;
}

// Takes one number with its unit from the front.
std::optional<unsigned __int128> take_duration_part(std::string_view& text) {
  const std::string_view whole = text.substr(0, leading(text, is_digit));
  text.remove_prefix(whole.size());
  std::string_view fraction;
  if (skip(text, ".")) fraction = text.substr(0, leading(text, is_digit));
  text.remove_prefix(fraction.size());
  if (whole.empty() && fraction.empty()) return std::nullopt;
  const std::string_view unit_name = text.substr(0, text.find_first_of(".0123456789"));
  text.remove_prefix(unit_name.size());
  const auto unit = nanoseconds_of_unit(unit_name);
  const auto count = whole.empty() ? 0 : parse_number<std::uint64_t>(whole);
  if (!unit || !count) return std::nullopt;
  fraction = fraction.substr(0, 18);
  double scale = 1;
  for (std::size_t i = 0; i < fraction.size(); ++i) scale *= 10;
  const auto digits = leading_number<std::uint64_t>(fraction);
  const double rest = static_cast<double>(digits) * (static_cast<double>(*unit) / scale);
  return static_cast<unsigned __int128>(*count) * *unit + static_cast<std::uint64_t>(rest);
}

}  // namespace

std::expected<Timestamp, std::string> parse_timestamp(std::string_view text, std::string_view layout) {
  std::string_view rest = text;
  const auto refuse = [&](std::string_view why) {
    return std::unexpected(fmt::format("parsing time {}: {}", go_quoted(text), why));
  };
  const auto mismatch = [&](std::string_view element) {
    return std::unexpected(fmt::format(R"(parsing time {} as "{}": cannot parse {} as "{}")", go_quoted(text),
                                       layout, go_quoted(rest), element));
  };
  int values[std::size(kLayoutElements)] = {};
  const std::size_t count = layout == kDateLayout ? 3 : std::size(values);
  for (std::size_t i = 0; i < count; ++i) {
    const LayoutElement& element = kLayoutElements[i];
    if (!skip(rest, element.prefix)) return mismatch(element.prefix);
    const std::size_t width = element.layout.size();
    const auto value = take_digits(rest, element.name == "hour" ? 1 : width, width);
    if (!value) return mismatch(element.layout);
    if (*value < element.least || *value > element.most) return refuse(fmt::format("{} out of range", element.name));
    values[i] = *value;
  }
  Timestamp time;
  if (layout != kDateLayout) time.nanos = take_nanoseconds(rest);
  if (layout == kRfc3339Layout) {
    const auto offset = take_offset_minutes(rest);
    if (!offset) return mismatch("Z07:00");
    time.offset_minutes = static_cast<std::int16_t>(*offset);
  }
  if (!rest.empty()) return refuse("extra text: " + go_quoted(rest));
  const auto date = std::chrono::year(values[0]) / values[1] / values[2];
  if (!date.ok()) return refuse("day out of range");
  const std::int64_t hours = std::int64_t{std::chrono::sys_days(date).time_since_epoch().count()} * 24 + values[3];
  time.seconds = (hours * 60 + values[4] - time.offset_minutes) * 60 + values[5];
  return time;
}

CivilTime civil_time(std::int64_t seconds) {
  namespace chrono = std::chrono;
  const chrono::sys_seconds time{chrono::seconds(seconds)};
  const auto day = chrono::floor<chrono::days>(time);
  const chrono::year_month_day date(day);
  const auto of_day = static_cast<int>((time - day).count());
  return {.year = static_cast<int>(date.year()),
          .month = static_cast<int>(static_cast<unsigned>(date.month())),
          .day = static_cast<int>(static_cast<unsigned>(date.day())),
          .day_of_year = static_cast<int>((day - chrono::sys_days(date.year() / 1 / 1)).count()),
          .weekday = static_cast<int>(chrono::weekday(day).c_encoding()),
          .hour = of_day / 3600,
          .minute = of_day / 60 % 60,
          .second = of_day % 60};
}

std::string timestamp_text(Timestamp time) {
  const CivilTime civil = civil_time(time.seconds + std::int64_t{time.offset_minutes} * 60);
  std::string text = fmt::format("{:04}-{:02}-{:02}T{:02}:{:02}:{:02}", civil.year, civil.month, civil.day, civil.hour,
                                 civil.minute, civil.second);
  if (time.nanos != 0) {
    text += fmt::format(".{:09}", time.nanos);
    text.erase(text.find_last_not_of('0') + 1);
  }
  if (time.offset_minutes == 0) return text + "Z";
  const int offset = std::abs(time.offset_minutes);
  return fmt::format("{}{}{:02}:{:02}", text, time.offset_minutes < 0 ? '-' : '+', offset / 60, offset % 60);
}

std::optional<std::int64_t> parse_nanoseconds(std::string_view text) {
  const bool is_negative = skip(text, "-");
  if (!is_negative) skip(text, "+");
  if (text == "0") return 0;
  if (text.empty()) return std::nullopt;
  const std::uint64_t most = std::uint64_t{INT64_MAX} + (is_negative ? 1 : 0);
  std::uint64_t total = 0;
  while (!text.empty()) {
    const auto part = take_duration_part(text);
    if (!part || *part > most - total) return std::nullopt;
    total += static_cast<std::uint64_t>(*part);
  }
  return static_cast<std::int64_t>(is_negative ? 0 - total : total);
}

std::string duration_text(std::int64_t nanoseconds) {
  const std::int64_t whole = nanoseconds / kNanosPerSecond;
  const double seconds = static_cast<double>(whole) + static_cast<double>(nanoseconds % kNanosPerSecond) / 1e9;
  char buffer[48];
  return std::string(buffer, std::to_chars(buffer, std::end(buffer), seconds, std::chars_format::fixed).ptr) + "s";
}

}  // namespace kubeloop
