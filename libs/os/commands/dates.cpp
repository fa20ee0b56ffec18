// date, and the notations in which people give it a time. All times are in UTC.
#include <fmt/format.h>
#include <algorithm>
#include <array>
#include <cstring>
#include <ctime>
#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"
#include "libs/os/shell/prompt_refusals.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::int64_t kLastSecond = std::int64_t{1} << 33;  // in the year 2242; a WallTime holds little more

// Subtracts "+02:00" or "-0500", if that is all of `text`. Returns the rest.
const char* read_zone_offset(const char* text, std::tm& parts) {
  std::string offset(trim(text));
  std::erase(offset, ':');
  if (offset.size() != 5 || offset.find_first_of("+-") != 0 || !parse_number<int>(offset.substr(1))) return text;
  const auto number = static_cast<int>(whole_number(offset));
  parts.tm_min -= number / 100 * 60 + number % 100;
  return "";
}

// Reads a date or a time of day at the beginning of `text`, if there is one. Returns the rest.
const char* read_calendar_date(const char* text, std::tm& parts) {
  for (const char* format : {"%Y-%m-%dT%T", "%Y-%m-%d %T", "%Y-%m-%d %R", "%Y-%m-%d", "%a %b %d %T UTC %Y",
                             "%b %d %T %Y", "%b %d, %Y %R", "%b %d, %Y", "%b %d %Y %T", "%b %d %Y",
                             "%a, %d %b %Y %T", "%d %b %Y %T", "%d %b %Y", "%T", "%R", "%Y%m%d%H%M"}) {
    std::tm read = parts;
    read.tm_hour = read.tm_min = read.tm_sec = 0;
    const char* rest = strptime(text, format, &read);
    if (!rest) continue;
    parts = read;
    const bool has_fraction = std::string_view(format).ends_with("%T") && *rest == '.';  // which is dropped
    return read_zone_offset(has_fraction ? rest + 1 + std::strspn(rest + 1, "0123456789") : rest, parts);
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
    } else if (std::ranges::count(split(" now today ago next last z utc gmt", ' '), name) == 0) {
      return false;
    }
  }
  return true;
}

// MMDDhhmm[[CC]YY][.ss], the form of an operand that sets the clock.
std::optional<WallTime> parse_clock_operand(const std::string& text, WallTime now) {
  const std::size_t digits = std::min(text.find('.'), text.size());
  const bool has_seconds = digits + 3 == text.size();
  if ((digits != 8 && digits != 10 && digits != 12) || (digits != text.size() && !has_seconds)) return std::nullopt;
  const std::string year = format_date(now, "%Y").substr(0, 12 - digits) + text.substr(8, digits - 8);
  const std::string written =
      fmt::format("{}-{}-{} {}:{}:{}", year, text.substr(0, 2), text.substr(2, 2), text.substr(4, 2), text.substr(6, 2),
                  has_seconds ? text.substr(digits + 1) : "00");
  const auto time = parse_date(written, now);
  return time && format_date(*time, "%F %T") == written ? time : std::nullopt;
}

}  // namespace

std::optional<WallTime> parse_date(const std::string& text, WallTime now) {
  if (text == "now") return now;
  if (text.starts_with('@') && (text.size() == 1 || text.find_first_not_of(" +-.,0123456789", 1) != text.npos))
    return std::nullopt;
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
  const Words& operands = options.operands;
  if (operands.size() > 1 && !shell.has_busybox())
    return shell.fail(fmt::format("date: extra operand '{}'\nTry 'date --help' for more information.", operands[1]));
  const auto operand = std::ranges::find_if(operands, [](const auto& word) { return !word.starts_with('+'); });
  const bool has_time_operand = operand != operands.end();
  if (has_time_operand && (options.has('d') || options.has('s') || options.has('r')))
    return shell.fail(fmt::format("date: the argument '{}' lacks a leading '+'", *operand));
  const WallTime now = shell.process().wall();
  const std::string text = has_time_operand ? *operand : options.value('s', options.value('d', "now"));
  auto time = has_time_operand ? parse_clock_operand(text, now) : parse_date(text, now);
  if (!time && shell.has_busybox() && text.find_first_of("@-:") != text.npos) time = parse_date(text, now);
  if (!time) {
    shell.fail(fmt::format("date: invalid date '{}'", text));
    const bool is_free_text = !has_time_operand && !text.starts_with('@');
    if (is_free_text && is_at_prompt(shell))
      shell.fail("kubeloop: or its notation is not simulated; '2030-01-31 12:00' always works");
    return 1;
  }
  if (has_time_operand || options.has('s')) {
    if (!shell.container().credentials.can(Capability::kSysTime))
      return shell.fail(
          fmt::format("date: {} set date: Operation not permitted", shell.has_busybox() ? "can't" : "cannot"));
    if (shell.container().is_machine && refuses_at_prompt(shell, "setting the clock")) return kRefusalExitCode;
    // In a container, people type it to try out a capability.
    if (is_at_prompt(shell)) shell.fail("kubeloop: that is permitted, but the clock does not change");
    shell.container().guess("date is assumed to set the clock, but the cluster's clock goes on");
  }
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
