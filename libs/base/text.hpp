// Small functions for text: character classes and lower case (ASCII only), joining, splitting, trimming, parsing
// numbers, and reading a file. Nothing depends on the locale.
#pragma once
#include <charconv>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "libs/base/result.hpp"

namespace kubeloop {

constexpr bool is_digit(char c) {
  return c >= '0' && c <= '9';
}

constexpr bool is_space(char c) {
  return c == ' ' || c == '\t' || c == '\r' || c == '\n';
}

std::string to_lower(std::string_view text);

// `text` without leading and trailing `characters`, by default those of is_space(). Points into `text`.
constexpr std::string_view trim(std::string_view text, std::string_view characters = " \t\r\n") {
  while (!text.empty() && characters.contains(text.front())) text.remove_prefix(1);
  while (!text.empty() && characters.contains(text.back())) text.remove_suffix(1);
  return text;
}
// The ASCII characters that Go's strings.TrimSpace removes.
constexpr std::string_view kGoSpaces = " \t\n\v\f\r";

// The parts one after the other, several times faster than with + or fmt::format.
std::string concatenated(std::initializer_list<std::string_view> parts);
// The separator that belongs before `part`, unless that is empty.
constexpr std::string_view before_any(std::string_view separator, std::string_view part) {
  return part.empty() ? "" : separator;
}

// FNV-1a of `text`, continued from `hash`. Unlike std::hash, it is the same in every build.
constexpr std::uint64_t kFnvStart = 0xcbf29ce484222325;
constexpr std::uint64_t fnv1a(std::string_view text, std::uint64_t hash = kFnvStart) {
  for (const char c : text) hash = (hash ^ static_cast<unsigned char>(c)) * 0x100000001b3;
  return hash;
}

// The parts between separators, including empty ones; they point into `text`.
std::vector<std::string_view> split(std::string_view text, char separator);

// One line for each row, with left-aligned columns that are three spaces apart.
std::string aligned_rows(const std::vector<std::vector<std::string>>& rows);

// The decimal number that is all of `text`; nothing if it is none or does not fit. A "+" or a space is not accepted.
template <typename Number>
std::optional<Number> parse_number(std::string_view text) {
  Number number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc() || end != text.data() + text.size()) return std::nullopt;
  return number;
}

// Like parse_number(), but accepts a "+", as Go's strconv.ParseInt does.
inline std::optional<std::int64_t> parse_go_integer(std::string_view text) {
  if (text.starts_with('+') && !text.starts_with("+-")) text.remove_prefix(1);
  return parse_number<std::int64_t>(text);
}

// The decimal number at the start of `text`, whatever follows it; `otherwise` if there is none or it does not fit.
template <typename Number>
Number leading_number(std::string_view text, Number otherwise = 0) {
  std::from_chars(text.data(), text.data() + text.size(), otherwise);
  return otherwise;
}

// Reads a whole file. 400 BadRequest "PATH: cannot be read" on failure. Blocking: call it only at start-up, for keys,
// certificates and configuration.
Result<std::string> read_text_file(const std::string& path);

}  // namespace kubeloop
