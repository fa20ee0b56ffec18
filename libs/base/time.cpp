// Parses and prints durations in Go's notation, such as "1h5m0s".
#include "libs/base/time.hpp"

#include <fmt/format.h>

#include "libs/base/text.hpp"

namespace kubeloop {
namespace {

struct Unit {
  std::string_view name;
  double nanoseconds;
};
// "ms" must come before "m", its prefix.
constexpr Unit kUnits[] = {{"ns", 1}, {"us", 1e3}, {"ms", 1e6}, {"s", 1e9}, {"m", 60e9}, {"h", 3600e9}};

constexpr double kLongest = 9.2e18;

// Parses a number with an optional fraction and removes it from the front of `text`.
std::optional<double> take_number(std::string_view& text) {
  double value = 0;
  double scale = 1;
  bool has_digits = false;
  bool is_fraction = false;
  while (!text.empty() && (is_digit(text.front()) || (text.front() == '.' && !is_fraction))) {
    if (text.front() == '.') {
      is_fraction = true;
    } else {
      has_digits = true;
      value = value * 10 + (text.front() - '0');
      if (is_fraction) scale *= 10;
    }
    text.remove_prefix(1);
  }
  if (!has_digits) return std::nullopt;
  return value / scale;
}

}  // namespace

std::optional<Duration> parse_go_duration(std::string_view text) {
  if (text == "0") return Duration::zero();
  if (text.empty()) return std::nullopt;
  double total = 0;
  while (!text.empty()) {
    auto value = take_number(text);
    if (!value) return std::nullopt;
    const Unit* found = nullptr;
    for (const auto& unit : kUnits) {
      if (!found && text.starts_with(unit.name)) found = &unit;
    }
    if (!found) return std::nullopt;
    text.remove_prefix(found->name.size());
    total += *value * found->nanoseconds;
  }
  if (total > kLongest) return std::nullopt;
  return Duration(static_cast<Duration::rep>(total));
}

std::string format_go_duration(Duration d) {
  auto ms = std::chrono::duration_cast<std::chrono::milliseconds>(d).count();
  if (ms == 0) return "0s";
  if (ms < 1000) return fmt::format("{}ms", ms);
  auto seconds = ms / 1000;
  std::string fraction;
  if (ms % 1000 != 0) {
    fraction = fmt::format(".{:03}", ms % 1000);
    while (fraction.back() == '0') fraction.pop_back();
  }
  if (seconds < 60) return fmt::format("{}{}s", seconds, fraction);
  if (seconds < 3600) return fmt::format("{}m{}{}s", seconds / 60, seconds % 60, fraction);
  return fmt::format("{}h{}m{}{}s", seconds / 3600, seconds / 60 % 60, seconds % 60, fraction);
}

std::string format_duration(Duration duration) {
  auto ns = duration.count();
  if (ns % 1'000'000'000 != 0) {
    if (ns % 1'000'000 == 0) return fmt::format("{}ms", ns / 1'000'000);
    return fmt::format("{}us", ns / 1'000);
  }
  auto s = ns / 1'000'000'000;
  if (s < 60) return fmt::format("{}s", s);
  std::string out;
  if (s >= 3600) out += fmt::format("{}h", s / 3600);
  if (s % 3600 >= 60) out += fmt::format("{}m", s % 3600 / 60);
  if (s % 60 != 0) out += fmt::format("{}s", s % 60);
  return out;
}

}  // namespace kubeloop
