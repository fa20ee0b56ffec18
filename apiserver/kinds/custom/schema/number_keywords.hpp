// The keywords for numbers, and `enum`, with the arithmetic of Kubernetes: a bound or factor is truncated before an
// integer is compared with it. Pure. Source: kube-openapi's package validate.
#pragma once
#include "apiserver/kinds/custom/schema/node.hpp"

namespace kubeloop::apiserver::structural {

// Whether a float counts as an integer: it is one, within a relative error of 1e-9, and not beyond 2^53.
bool is_json_integer(double number);

// The format of a number if it goes with its type, such as int32 with integer; otherwise "".
std::string_view number_format(const Node& node);
// Whether the node's type and format can hold the number.
bool is_in_range(const Node& node, const Json& number);

// Each takes a number.
bool is_above(const Json& number, const Bound& maximum);
bool is_below(const Json& number, const Bound& minimum);
bool is_usable_factor(const Json& number, double factor);
bool is_multiple(const Json& number, double factor);
// A bound or a factor as the error about `number` prints it.
std::string limit_text(const Json& number, double limit);

// Each value of the enum is compared with `value` after Go's conversion to its type: 2.5 is among 1 and 2.
bool is_in_enum(const Node& node, const Json& value);

}  // namespace kubeloop::apiserver::structural
