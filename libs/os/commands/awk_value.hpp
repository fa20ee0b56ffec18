// The values of awk, and how printf converts them.
#pragma once
#include <fmt/format.h>

#include <cmath>
#include <cstdlib>

#include "libs/base/text.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {

// A text, a number, or a text from the input that looks like a number and is compared as one.
struct AwkValue {
  std::string text;
  double number = 0;
  bool is_number = false, is_input = false;

  AwkValue() = default;
  AwkValue(double value) : number(value), is_number(true) {}
  AwkValue(std::string value) : text(std::move(value)) {}

  static AwkValue from_input(std::string value) {
    AwkValue result(std::move(value));
    result.is_input = true;
    return result;
  }
  double as_number() const { return is_number ? number : std::strtod(text.c_str(), nullptr); }
  std::string as_text() const {
    if (!is_number) return text;
    bool is_whole = std::abs(number) < 1e16 && number == std::floor(number);
    return is_whole ? std::to_string(static_cast<std::int64_t>(number)) : fmt::format("{:.6g}", number);
  }
  bool looks_like_number() const {
    if (is_number) return true;
    if (!is_input) return false;
    char* end = nullptr;
    std::strtod(text.c_str(), &end);
    if (end == text.c_str()) return false;
    while (is_space(*end)) ++end;
    return *end == '\0';
  }
  bool is_true() const { return looks_like_number() ? as_number() != 0 : !text.empty(); }
};

// The first value is the format. A number keeps all its digits, unless it is printed with %s or %c.
inline std::string format_awk_values(const std::vector<AwkValue>& values) {
  const std::string format = values.empty() ? "" : values[0].as_text();
  std::vector<std::string> arguments;
  bool is_in_conversion = false;
  for (char c : format) {
    if (c == '%') is_in_conversion = !is_in_conversion;
    if (!is_in_conversion || std::string_view("%-+ #.0123456789").contains(c) || arguments.size() + 1 == values.size())
      continue;
    is_in_conversion = c == '*';
    const AwkValue& value = values[arguments.size() + 1];
    const std::string number = fmt::format(
        "{:.17g}", std::string_view("eEfFgG").contains(c) ? value.as_number() : std::trunc(value.as_number()));
    arguments.push_back(c == 'c' && value.is_number ? std::string(1, static_cast<char>(std::atoi(number.c_str())))
                        : c == 's' || c == 'c'      ? value.as_text()
                                                    : number);
  }
  return format_text(format, arguments, true).text;
}

}  // namespace kubeloop::kubelet_sim
