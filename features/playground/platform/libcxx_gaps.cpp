// Implements from_chars for double with strtod, which accepts more: so it only gets the characters that may count.
#include "features/playground/platform/libcxx_gaps.hpp"

#include <cerrno>
#include <cmath>
#include <cstdlib>
#include <string>
#include <string_view>

#ifndef __cpp_lib_to_chars
// NOLINTNEXTLINE(bugprone-std-namespace-modification): the name must be that of the standard
std::from_chars_result std::from_chars(const char* first, const char* last, double& value, chars_format format) {
  const std::string_view text(first, static_cast<std::size_t>(last - first));
  const char* allowed = format == chars_format::fixed ? "-.0123456789" : "-.0123456789eE+";
  const bool is_word = text.find_first_of("iInN") == (text.starts_with('-') ? 1U : 0U);
  const std::string number(text.substr(0, is_word ? sizeof("-infinity") : text.find_first_not_of(allowed)));
  char* end = nullptr;
  errno = 0;
  const double read = std::strtod(number.c_str(), &end);
  if (end == number.c_str() || text.starts_with('+')) return {first, errc::invalid_argument};
  const char* rest = first + (end - number.c_str());
  if (errno == ERANGE && (read == 0 || std::isinf(read))) return {rest, errc::result_out_of_range};
  value = read;
  return {rest, errc()};
}
#endif
