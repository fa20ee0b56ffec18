// Estimates what an expression can cost, from the sizes that the types of its variables declare. The figures are those
// of cel-go with Kubernetes' estimator for the rules of schemas, with their oddities: users' definitions are accepted
// or refused by them.
#pragma once
#include <span>

#include "libs/cel/program.hpp"
#include "libs/cel/syntax/expression.hpp"

namespace kubeloop::cel {

// Expects an expression that the checker has passed.
Range estimate_cost(const Expression& expression, std::span<const Variable> variables);

}  // namespace kubeloop::cel
