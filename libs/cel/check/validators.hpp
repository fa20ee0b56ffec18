// The checks of literals that Kubernetes switches on: lists and maps of one type, and the constant arguments of
// matches(), duration(), timestamp() and format().
#pragma once
#include <functional>
#include <map>
#include <string>

#include "libs/cel/pattern.hpp"
#include "libs/cel/syntax/expression.hpp"

namespace kubeloop::cel {

// The constant patterns of one expression. Each is compiled once.
class PatternCache {
 public:
  // Instructions of all patterns together. A few characters can stand for many thousands of them.
  static constexpr std::size_t kMaxProgramSize = 2'000'000;

  const std::expected<Pattern, std::string>& compile(std::string_view expression);

 private:
  std::map<std::string, std::expected<Pattern, std::string>, std::less<>> patterns_;
  std::size_t program_size_ = 0;
};

// Expects an expression that the checker has passed.
void validate_literals(const Expression& expression, PatternCache& patterns, Diagnostics& diagnostics);

}  // namespace kubeloop::cel
