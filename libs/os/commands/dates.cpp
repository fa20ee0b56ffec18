// date, and the notations in which people give it a time. All times are in UTC.
#include <fmt/format.h>
#include <algorithm>
#include <array>
#include <cstring>
#include <ctime>
#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::int64_t kLastSecond = std::int64_t{1} << 33;  // in the year 2242; a WallTime holds little more

// Reads a date or a time of day at the beginning of `text`, if there is one. Returns the rest.
const char* read_calendar_date(const char* text, std::tm& parts) {
  for (const char* format :
       {"%Y-%m-%dT%T", "%Y-%m-%d %T", "%Y-%m-%d %R", "%Y-%m-%d", "%a %b %d %T UTC %Y", "%T", "%R", "%Y%m%d%H%M"}) {
    std::tm read = parts;
    read.tm_hour = read.tm_min = read.tm_sec = 0;
    const char* rest = strptime(text, format, &read);
    if (!rest) continue;
    parts = read;
    const bool has_fraction = std::string_view(format).ends_with("%T") && *rest == '.';  // which is dropped
    return has_fraction ? rest + 1 + std::strspn(rest + 1, "0123456789") : rest;
  }
  return text;
}

// Adds "+1 hour", "2 days ago" or "yesterday". Returns false for other words.
bool add_relative_date(const std::string& text, std::tm& parts) {
  constexpr std::int64_t kMaxCount = 10'000'000;
  constexpr std::size_t kMaxWords = 20;
  const std::pair<std::string_view, int*> units[] = {
      {"sec", &parts.tm_sec},   {"min", &parts.tm_min},   {"hour", &parts.tm_hour}, {"day", &parts.tm_mday},
      {"week", &parts.tm_mday}, {"month", &parts.tm_mon}, {"year", &parts.tm_year}};
  const auto words = split(text, ' ');
  if (words.size() > kMaxWords) return false;
  std::int64_t count = 1;
  for (std::size_t i = 0; i < words.size(); ++i) {
    const auto name = words[i].substr(std::min(words[i].find_first_not_of("+-:0123456789"), words[i].size()));
    if (name != words[i]) count = whole_number(words[i]);
    if (count > kMaxCount || count < -kMaxCount) return false;
    const auto* unit = std::ranges::find_if(units, [&](const auto& one) { return name.starts_with(one.first); });
    if (unit != std::end(units)) {
      const bool is_past = (i + 1 < words.size() && words[i + 1] == "ago") || (i > 0 && words[i - 1] == "last") ||
                           (i > 1 && words[i - 2] == "-");
      *unit->second += static_cast<int>(std::exchange(count, 1)) * (is_past ? -1 : 1) * (unit->first == "week" ? 7 : 1);
    } else if (name == "yesterday" || name == "tomorrow") {
      parts.tm_mday += name == "tomorrow" ? 1 : -1;
    } else if (std::ranges::count(split(" now today ago next last z utc", ' '), name) == 0) {
      return false;
    }
  }
  return true;
}

}  // namespace

std::optional<WallTime> parse_date(const std::string& text, WallTime now) {
  if (text == "now") return now;
  std::time_t seconds = now.time_since_epoch() / 1s;
  std::tm parts{};
  gmtime_r(&seconds, &parts);
  if (!text.starts_with('@') && !add_relative_date(to_lower(read_calendar_date(text.c_str(), parts)), parts))
    return std::nullopt;
  seconds = text.starts_with('@') ? whole_number(text.substr(1)) : timegm(&parts);
  if (seconds < 0 || seconds > kLastSecond) return std::nullopt;
  return WallTime(std::chrono::seconds(seconds));
}

int play_date(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  if (options.has('s') && !shell.container().credentials.can(Capability::kSysTime))
    return shell.fail(
        fmt::format("date: {} set date: Operation not permitted", shell.has_busybox() ? "can't" : "cannot"));
  if (options.has('s')) shell.container().guess("date is assumed to set the clock, but the cluster's clock goes on");
  auto time = parse_date(options.value('s', options.value('d', "now")), shell.process().wall());
  if (!time) return shell.fail(fmt::format("date: invalid date '{}'", options.value('d')));
  if (options.has('r')) {
    const auto file = shell.find_file(options.value('r'));
    if (!file) return report_missing(shell, line, options.value('r'));
    time = file->modified;
  }
  std::string format = options.has('R') ? "%a, %d %b %Y %T %z" : "%a %b %e %T %Z %Y";
  if (options.has('I') || options.has('3')) {
    const auto precision = std::string_view("hmsn").find(options.value('I', options.value('3'))[0]);
    format = precision == format.npos ? "%F"
                                      : fmt::format("%F{}{}%:z", options.has('I') ? 'T' : ' ',
                                                    std::array{"%H", "%R", "%T", "%T,%N"}[precision]);
  }
  for (const auto& word : options.operands) {
    if (word.starts_with('+')) format = word.substr(1);
  }
  shell.print(format_date(*time, format) + "\n");
  return 0;
}

}  // namespace kubeloop::kubelet_sim
