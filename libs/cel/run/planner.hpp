// Turns a checked expression into nodes. Like cel-go it computes constant lists, maps and conversions at once, which
// makes them free at run time.
#pragma once
#include <cstddef>
#include <expected>
#include <string>

#include "libs/cel/check/validators.hpp"
#include "libs/cel/run/node.hpp"
#include "libs/cel/syntax/expression.hpp"

namespace kubeloop::cel {

struct Plan {
  NodePtr root;
  std::size_t local_count = 0;
  std::vector<NodePtr> folded;  // nodes that became constants, which may point into them
};

// The error is that of a constant that fails.
std::expected<Plan, std::string> plan_expression(const Expression& expression, PatternCache& patterns);

}  // namespace kubeloop::cel
