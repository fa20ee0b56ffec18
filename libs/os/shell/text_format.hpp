// Escapes such as "\n" and the formats of printf, as echo, printf, awk and quotes of bash need them. Pure functions.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "libs/base/time.hpp"

namespace kubeloop::kubelet_sim {

struct UnescapedText {
  std::string text;
  bool has_stop = false;  // "\c": nothing is printed after it
};
// Replaces "\n", "\t", "\101" and so on. `is_format`: a leading 0 counts as one of the three digits, unlike for echo.
UnescapedText with_escapes(std::string_view text, bool is_format, bool knows_hex = true);

struct FormattedText {
  std::string text, error;  // "abc: expected numeric value"
};
// Repeats the format as long as there are arguments, unless `is_once`.
FormattedText format_text(std::string_view format, const std::vector<std::string>& arguments, bool is_once = false,
                          bool knows_hex = true);

// Formats a time in UTC, as `date` does.
std::string format_date(WallTime time, const std::string& format);

// A line in the format of klog, without its line break. `level` is 'I', 'W', 'E' or 'F'.
std::string klog_line(char level, WallTime time, int pid, std::string_view text);

// Stops replacing when the text has grown beyond a megabyte.
std::string replace_all(std::string text, std::string_view from, std::string_view to);

}  // namespace kubeloop::kubelet_sim
