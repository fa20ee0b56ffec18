// Cuts an expression into tokens, and reads the content of string literals. Source: CEL.g4 of cel-go.
#pragma once
#include <cstdint>
#include <expected>
#include <string>
#include <string_view>
#include <vector>

#include "libs/cel/syntax/diagnostics.hpp"
#include "libs/cel/text/characters.hpp"

namespace kubeloop::cel {

struct Token {
  // kSymbol is an operator, a bracket, or one of in, true, false and null. kQuotedName stands in backticks.
  enum class Sort : std::uint8_t { kSymbol, kName, kQuotedName, kInt, kUint, kDouble, kString, kBytes, kEnd };

  Sort sort = Sort::kEnd;
  std::string_view text;  // as written
  Position position = 0;

  bool is(std::string_view symbol) const { return sort == Sort::kSymbol && text == symbol; }
};

// The last token is kEnd. What is no token is reported and skipped.
std::vector<Token> tokenize(std::string_view source, Diagnostics& diagnostics);

// The content of a kString or kBytes token.
std::expected<std::string, std::string> unquote(const Token& token);

// A word that cannot name a variable.
bool is_reserved_word(std::string_view word);

constexpr bool is_name_character(char c) {
  return is_letter(c) || is_digit(c) || c == '_';
}

}  // namespace kubeloop::cel
