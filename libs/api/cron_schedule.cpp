// Implements the parser of CronJob schedules.
#include "libs/api/cron_schedule.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <span>
#include <vector>

#include "libs/api/field_error.hpp"
#include "libs/api/time.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::api {
namespace {

template <class Value>
using Parsed = std::expected<Value, std::string>;

constexpr std::array<std::string_view, 12> kMonths{"jan", "feb", "mar", "apr", "may", "jun",
                                                   "jul", "aug", "sep", "oct", "nov", "dec"};
constexpr std::array<std::string_view, 7> kWeekdays{"sun", "mon", "tue", "wed", "thu", "fri", "sat"};

// The numbers that a field can have; its first name means `low`.
struct Bounds {
  std::uint64_t low = 0, high = 0;
  std::span<const std::string_view> names;
};

// The numbers that a field stands for.
struct Numbers {
  std::uint64_t bits = 0;
  bool is_any = false;  // it has a "*" that stands for all numbers
};

Parsed<std::uint64_t> parse_cron_number(std::string_view text) {
  std::int64_t number = 0;
  const auto* begin = text.data() + (text.starts_with('+') && text.size() > 1 && is_digit(text[1]) ? 1 : 0);
  const auto* end = text.data() + text.size();
  auto [stop, failed] = std::from_chars(begin, end, number);
  if (failed != std::errc() || stop != end) {
    const char* why = failed == std::errc::result_out_of_range ? "value out of range" : "invalid syntax";
    return std::unexpected(
        fmt::format("failed to parse int from {}: strconv.Atoi: parsing {}: {}", text, go_quoted(text), why));
  }
  if (number < 0) return std::unexpected(fmt::format("negative number ({}) not allowed: {}", number, text));
  return static_cast<std::uint64_t>(number);
}

Parsed<std::uint64_t> parse_value(std::string_view text, const Bounds& bounds) {
  auto name = std::ranges::find(bounds.names, to_lower(text));
  if (name != bounds.names.end()) return bounds.low + static_cast<std::uint64_t>(name - bounds.names.begin());
  return parse_cron_number(text);
}

// One part of a field: "5", "1-5", "*/15", "10-40/5".
Parsed<Numbers> parse_range(std::string_view text, const Bounds& bounds) {
  const auto parts = split(text, '/');
  const auto ends = split(parts[0], '-');
  const bool is_star = ends[0] == "*" || ends[0] == "?";
  std::uint64_t first = bounds.low, last = bounds.high, step = 1;
  if (!is_star) {
    auto low = parse_value(ends[0], bounds);
    if (!low) return std::unexpected(low.error());
    if (ends.size() > 2) return std::unexpected(fmt::format("too many hyphens: {}", text));
    auto high = ends.size() == 2 ? parse_value(ends[1], bounds) : low;
    if (!high) return std::unexpected(high.error());
    first = *low, last = *high;
  }
  if (parts.size() > 2) return std::unexpected(fmt::format("too many slashes: {}", text));
  if (parts.size() == 2) {
    auto number = parse_cron_number(parts[1]);
    if (!number) return std::unexpected(number.error());
    step = *number;
    if (ends.size() == 1) last = bounds.high;
  }
  auto refuse = [&](const std::string& why) { return std::unexpected(why + ": " + std::string(text)); };
  if (first < bounds.low) return refuse(fmt::format("beginning of range ({}) below minimum ({})", first, bounds.low));
  if (last > bounds.high) return refuse(fmt::format("end of range ({}) above maximum ({})", last, bounds.high));
  if (first > last) return refuse(fmt::format("beginning of range ({}) beyond end of range ({})", first, last));
  if (step == 0) return refuse("step of range should be a positive number");
  Numbers out;
  out.is_any = is_star && step == 1;
  for (auto number = first; number <= last; number += std::min(step, bounds.high + 1)) {
    out.bits |= std::uint64_t{1} << number;
  }
  return out;
}

Parsed<Numbers> parse_field(std::string_view text, const Bounds& bounds) {
  Numbers out;
  for (auto part : split(text, ',')) {
    if (part.empty()) continue;
    auto range = parse_range(part, bounds);
    if (!range) return range;
    out.bits |= range->bits;
    out.is_any |= range->is_any;
  }
  return out;
}

// "@daily" and the like.
Parsed<CronSchedule> parse_word(std::string_view text) {
  constexpr std::string_view kEvery = "@every ";
  static constexpr std::array<std::pair<std::string_view, std::string_view>, 7> kWords{{
      {"@yearly", "0 0 1 1 *"},
      {"@annually", "0 0 1 1 *"},
      {"@monthly", "0 0 1 * *"},
      {"@weekly", "0 0 * * 0"},
      {"@daily", "0 0 * * *"},
      {"@midnight", "0 0 * * *"},
      {"@hourly", "0 * * * *"},
  }};
  for (auto [word, schedule] : kWords) {
    if (text == word) return parse_cron_schedule(schedule);
  }
  if (!text.starts_with(kEvery)) return std::unexpected(fmt::format("unrecognized descriptor: {}", text));
  auto interval = parse_signed_duration(text.substr(kEvery.size()));
  if (!interval) return std::unexpected(fmt::format("failed to parse duration {}: {}", text, interval.error()));
  CronSchedule out;
  // Shorter intervals, and parts of a second, do not exist.
  out.interval = std::max<Duration>(std::chrono::floor<std::chrono::seconds>(*interval), 1s);
  return out;
}

std::vector<std::string_view> words_of(std::string_view text) {
  std::vector<std::string_view> out;
  for (std::size_t at = 0; at < text.size();) {
    auto end = at;
    while (end < text.size() && !is_space(text[end])) ++end;
    if (end > at) out.push_back(text.substr(at, end - at));
    at = end + 1;
  }
  return out;
}

}  // namespace

std::expected<CronSchedule, std::string> parse_cron_schedule(std::string_view text) {
  if (text.starts_with('@')) return parse_word(text);
  const auto words = words_of(text);
  if (words.size() != 5) {
    return std::unexpected(
        fmt::format("expected exactly 5 fields, found {}: [{}]", words.size(), fmt::join(words, " ")));
  }
  const std::array<Bounds, 5> bounds{{{0, 59, {}}, {0, 23, {}}, {1, 31, {}}, {1, 12, kMonths}, {0, 6, kWeekdays}}};
  std::array<Numbers, 5> fields;
  for (std::size_t i = 0; i < fields.size(); ++i) {
    auto field = parse_field(words[i], bounds[i]);
    if (!field) return std::unexpected(field.error());
    fields[i] = *field;
  }
  return CronSchedule{fields[0].bits, fields[1].bits,   fields[2].bits,   fields[3].bits,
                      fields[4].bits, fields[2].is_any, fields[4].is_any, {}};
}

}  // namespace kubeloop::api
