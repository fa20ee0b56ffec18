// Small functions for text: character classes and lower case (ASCII only), joining, splitting, and reading a file.
// Nothing depends on the locale.
#pragma once
#include <cstdint>
#include <initializer_list>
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

// Reads a whole file. 400 BadRequest "PATH: cannot be read" on failure. Blocking: call it only at start-up, for keys,
// certificates and configuration.
Result<std::string> read_text_file(const std::string& path);

}  // namespace kubeloop
