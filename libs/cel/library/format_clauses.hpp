// Reads the clauses of the text in '%s: %.2f'.format([...]), for the function and for the check of constant calls.
#pragma once
#include <cstdint>
#include <expected>
#include <string>
#include <string_view>

#include "libs/cel/type.hpp"

namespace kubeloop::cel {

struct FormatClause {
  char verb = 's';  // s d f e b x X o
  std::int64_t precision = 6;
};

// Moves what stands before the next clause from `rest` to `out`. Returns whether there is a clause.
bool take_text_before_clause(std::string_view& rest, std::string& out);
// Expects a text that begins with '%'.
std::expected<FormatClause, std::string> take_clause(std::string_view& rest);

bool is_formattable(Kind kind, char verb);
std::string unformattable_error(std::string_view type_name, char verb);

}  // namespace kubeloop::cel
