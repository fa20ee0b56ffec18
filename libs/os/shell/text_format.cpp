// Formats text for commands such as echo, printf and date: replaces escapes like "\n", fills in the formats of printf,
// and formats times.
#include "libs/os/shell/text_format.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <cstdio>
#include <cstdlib>
#include <utility>

#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::size_t kMostFormatted = 16 << 20;

bool is_octal(char c) {
  return c >= '0' && c <= '7';
}

// A number as a shell reads it: "12", "0x1f", "'a". `error` tells what follows the number.
template <class Number, class Read>
Number number_of_argument(const std::string& text, std::string& error, Read read) {
  if (text.size() > 1 && (text[0] == '\'' || text[0] == '"')) return static_cast<unsigned char>(text[1]);
  char* end = nullptr;
  Number value = read(text.c_str(), &end);
  if (*end != '\0') error = text + (end == text.c_str() ? ": expected numeric value" : ": not completely converted");
  return value;
}

// One argument with "%5d" or the like; `format` ends with its letter.
std::string formatted(std::string format, const std::string& argument, std::string& error) {
  constexpr std::size_t kMostWidth = 4 << 20, kMostFormatBytes = 20, kMostDigits = 400;
  const char letter = format.back();
  std::size_t width = 0, number = 0;
  for (char c : format) {
    number = is_digit(c) ? number * 10 + static_cast<std::size_t>(c - '0') : 0;
    width = std::max(width, number);
  }
  if (width > kMostWidth || format.size() > kMostFormatBytes) return error = format + ": invalid field width", "";
  std::string text(width + kMostDigits, '\0');
  if (letter == 's' || letter == 'c') {
    // The width counts for texts of any length.
    std::string value = letter == 's' ? argument : argument.empty() ? std::string(1, '\0') : argument.substr(0, 1);
    auto dot = format.find('.');
    if (dot != std::string::npos)
      value.resize(std::min<std::size_t>(value.size(), std::strtoul(&format[dot + 1], nullptr, 10)));
    std::size_t wanted = std::strtoul(format.c_str() + format.find_first_not_of("%-+ #0"), nullptr, 10);
    std::string space(wanted > value.size() ? wanted - value.size() : 0, ' ');
    return format.contains('-') ? value + space : space + value;
  }
  if (std::string_view("eEfFgG").contains(letter)) {
    double value = number_of_argument<double>(argument, error, std::strtod);
    std::snprintf(text.data(), text.size(), format.c_str(), value);
  } else {
    auto read = [](const char* from, char** end) { return std::strtoll(from, end, 0); };
    format.insert(format.size() - 1, "ll");
    std::snprintf(text.data(), text.size(), format.c_str(), number_of_argument<long long>(argument, error, read));
  }
  return text.data();
}

// Reads the flags, the width and the precision after the '%' at `at`, and leaves `at` at the letter. The result is safe
// for snprintf: a '*' has become the number that `take_argument` gives.
std::string read_directive(std::string_view format, std::size_t& at, const auto& take_argument) {
  auto read_all_of = [&](std::string_view characters) {
    const std::size_t begin = std::exchange(at, std::min(format.find_first_not_of(characters, at), format.size()));
    return std::string(format.substr(begin, at - begin));
  };
  auto skip = [&](char c) { return at < format.size() && format[at] == c && ++at; };
  auto read_number = [&] {
    return skip('*') ? std::to_string(std::atoi(take_argument().c_str())) : read_all_of("0123456789");
  };
  skip('%');
  std::string directive = "%" + read_all_of("-+ #0");
  directive += read_number();
  if (!skip('.')) return directive;
  const std::string precision = read_number();
  return precision.starts_with('-') ? directive : directive + '.' + precision;
}

}  // namespace

UnescapedText with_escapes(std::string_view text, bool is_format, bool knows_hex) {
  static constexpr std::string_view kLetters = "abfnrtv\\e", kValues = "\a\b\f\n\r\t\v\\\x1b";
  UnescapedText result;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] != '\\' || i + 1 == text.size()) {
      result.text += text[i];
      continue;
    }
    char next = text[++i];
    if (next == 'c') {
      result.has_stop = true;
      break;
    }
    if (auto known = kLetters.find(next); known != std::string_view::npos) {
      result.text += kValues[known];
    } else if (is_octal(next)) {
      int value = 0;
      std::size_t end = std::min(text.size(), i + (is_format || next != '0' ? 3 : 4));
      for (; i < end && is_octal(text[i]); ++i) value = value * 8 + (text[i] - '0');
      --i;
      result.text += static_cast<char>(value);
    } else if (unsigned char value = 0; knows_hex && next == 'x' && i + 1 < text.size() &&
                                        std::isxdigit(static_cast<unsigned char>(text[i + 1]))) {
      i = static_cast<std::size_t>(
              std::from_chars(&text[i + 1], text.data() + std::min(i + 3, text.size()), value, 16).ptr - text.data()) -
          1;
      result.text += static_cast<char>(value);
    } else if (is_format && (next == '"' || next == '\'')) {
      result.text += next;
    } else {
      result.text += '\\';
      result.text += next;
    }
  }
  return result;
}

FormattedText format_text(std::string_view format, const std::vector<std::string>& arguments, bool is_once,
                          bool knows_hex) {
  FormattedText result;
  std::size_t argument = 0;
  bool has_stop = false;
  auto take = [&] { return argument < arguments.size() ? arguments[argument++] : (++argument, std::string()); };
  do {
    std::size_t before = argument;
    for (std::size_t i = 0; i < format.size() && !has_stop; ++i) {
      if (result.text.size() > kMostFormatted) return {"", "the output is too long"};
      if (format[i] != '%') {
        std::size_t end = std::min(format.find('%', i), format.size());
        auto plain = is_once ? UnescapedText{std::string(format.substr(i, end - i)), false}
                             : with_escapes(format.substr(i, end - i), true, knows_hex);
        result.text += plain.text;
        has_stop = plain.has_stop;
        i = end - 1;
        continue;
      }
      const std::string one = read_directive(format, i, take);
      char letter = i < format.size() ? format[i] : '%';
      if (letter == '%') {
        result.text += '%';
      } else if (letter == 'b') {
        auto text = with_escapes(take(), false);
        result.text += text.text;
        has_stop = text.has_stop;
      } else if (std::string_view("sdiouxXceEfFgG").contains(letter)) {
        bool is_missing = argument >= arguments.size();
        std::string value = take();
        if (is_missing && letter != 's' && letter != 'c') value = "0";
        result.text += formatted(one + letter, value, result.error);
      } else {
        result.error = one + letter + ": invalid directive";
        return result;
      }
    }
    if (argument == before || is_once) break;
  } while (argument < arguments.size() && !has_stop);
  return result;
}

std::string format_date(WallTime time, const std::string& format) {
  const std::time_t seconds = std::chrono::floor<std::chrono::seconds>(time).time_since_epoch().count();
  std::tm parts{};
  gmtime_r(&seconds, &parts);
  const std::string fraction = std::to_string((time.time_since_epoch() % 1s + 1s).count()).substr(1);
  // strftime does not know these, or would use the time zone of the host.
  const std::pair<std::string_view, std::string> own[] = {
      {"%s", std::to_string(seconds)}, {"%N", fraction}, {"%3N", fraction.substr(0, 3)},
      {"%6N", fraction.substr(0, 6)},  {"%Z", "UTC"},    {"%:z", "+00:00"}};
  std::string text;
  for (std::size_t at = 0; at < format.size();) {
    const auto end =
        format[at] == '%' ? std::min(format.find_first_not_of("-_^:0123456789", at + 1), format.size()) : at;
    const std::string part = format.substr(at, end + 1 - at);
    at = end + 1;
    char value[64];
    const std::string_view name = part.ends_with('s') && part[0] == '%' ? std::string_view("%s") : part;
    const auto* found = std::ranges::find_if(own, [&](const auto& one) { return one.first == name; });
    text += found != std::end(own) ? found->second
                                   : std::string(value, std::strftime(value, sizeof value, part.c_str(), &parts));
  }
  return text;
}

std::string klog_line(char level, WallTime time, int pid, std::string_view text) {
  return fmt::format("{}{} {:7} {}", level, format_date(time, "%m%d %T.%6N"), pid, text);
}

std::string replace_all(std::string text, std::string_view from, std::string_view to) {
  constexpr std::size_t kMaxBytes = 1 << 20;
  for (auto at = text.find(from); at != std::string::npos && text.size() < kMaxBytes && !from.empty();
       at = text.find(from, at + to.size())) {
    text.replace(at, from.size(), to);
  }
  return text;
}

}  // namespace kubeloop::kubelet_sim
