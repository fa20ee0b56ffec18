// Random expressions that pass the type checker, over a variable `self` with fields of each kind.
#pragma once
#include <nlohmann/json.hpp>
#include <string>

#include "libs/base/rng.hpp"
#include "libs/cel/program.hpp"

namespace kubeloop::cel {

// The standard environment with `self`.
const Environment& sample_environment();
// A value of `self` within the sizes of its type.
const Value& sample_self();

// `sort` is B, I, S or L: a bool, an int, a string, or a list of ints.
std::string random_expression(Rng& rng, char sort, int depth);

}  // namespace kubeloop::cel
