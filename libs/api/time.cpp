// Formats and parses timestamps, and prints ages as kubectl does ("5m", "3d2h").
#include "libs/api/time.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/base/time_text.hpp"

namespace kubeloop::api {

std::string format_time(WallTime t) {
  return timestamp_text({.seconds = std::chrono::floor<std::chrono::seconds>(t).time_since_epoch().count()});
}

std::string format_micro_time(WallTime t) {
  std::string text = format_time(t);
  text.pop_back();
  return fmt::format("{}.{:06}Z", text, (t - std::chrono::floor<std::chrono::seconds>(t)) / 1us);
}

std::optional<WallTime> parse_time(std::string_view text) {
  if (text.empty()) return std::nullopt;  // most fields are unset, and need no error message
  const auto time = parse_timestamp(text, kRfc3339Layout);
  if (!time) return std::nullopt;
  // An earlier or later time becomes the first or last second that WallTime holds, so that comparisons stay right.
  constexpr std::int64_t kFurthest = INT64_MAX / kNanosPerSecond - 1;
  return WallTime(std::chrono::seconds(std::clamp(time->seconds, -kFurthest, kFurthest)) + Duration(time->nanos));
}

std::string human_duration(Duration d) {
  auto s = std::chrono::duration_cast<std::chrono::seconds>(d).count();
  if (s < -1) return "<invalid>";
  if (s < 0) return "0s";
  auto with_rest = [](long big, const char* unit, long small, const char* small_unit) {
    return small == 0 ? fmt::format("{}{}", big, unit) : fmt::format("{}{}{}{}", big, unit, small, small_unit);
  };
  if (s < 120) return fmt::format("{}s", s);
  auto m = s / 60;
  if (m < 10) return with_rest(m, "m", s % 60, "s");
  if (m < 180) return fmt::format("{}m", m);
  auto h = m / 60;
  if (h < 8) return with_rest(h, "h", m % 60, "m");
  if (h < 48) return fmt::format("{}h", h);
  auto days = h / 24;
  if (days < 8) return with_rest(days, "d", h % 24, "h");
  if (days < 365 * 2) return fmt::format("{}d", days);
  if (days < 365 * 8) return with_rest(days / 365, "y", days % 365, "d");
  return fmt::format("{}y", days / 365);
}

std::expected<Duration, std::string> parse_signed_duration(std::string_view text) {
  const bool is_negative = text.starts_with('-') && !text.starts_with("-+");
  const auto duration = parse_go_duration(text.substr(is_negative ? 1 : 0));
  if (!duration) return std::unexpected("time: invalid duration \"" + std::string(text) + "\"");
  return is_negative ? -*duration : *duration;
}

}  // namespace kubeloop::api
