// Parses and prints durations in Go's notation, such as "1h5m0s".
#include "libs/base/time.hpp"

#include <fmt/format.h>

#include "libs/base/time_text.hpp"

namespace kubeloop {

std::optional<Duration> parse_go_duration(std::string_view text) {
  constexpr std::int64_t kLongest = 9'200'000'000'000'000'000;  // leaves room to add it to an Instant
  const auto nanoseconds = parse_nanoseconds(text);
  if (!nanoseconds || text.starts_with('-') || *nanoseconds > kLongest) return std::nullopt;
  return Duration(*nanoseconds);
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
