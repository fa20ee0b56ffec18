// Parses an expression. A syntax error has the position that cel-go gives it, and for the usual mistakes its words.
#pragma once
#include <cstddef>
#include <string_view>

#include "libs/cel/syntax/expression.hpp"

namespace kubeloop::cel {

// Both are cel-go's. The depth counts brackets in each other, and also the links of a chain such as a.b.c or 1+2+3.
inline constexpr std::size_t kMaxExpressionCharacters = 100'000;
inline constexpr std::size_t kMaxExpressionDepth = 250;

// The result means nothing when errors were reported.
Expression parse(std::string_view source, Diagnostics& diagnostics, bool has_bind = false);

}  // namespace kubeloop::cel
