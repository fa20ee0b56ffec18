// Values in the text of errors.
#pragma once
#include <string>

#include "libs/cel/value.hpp"

namespace kubeloop::cel {

// As Go's %v prints it: like Value::text(), but strings have no quotes and unsigned numbers no suffix.
std::string plain_text(const Value& value);
// The type that holds the value in Go: "types.Int", "*types.baseList", "cel.Quantity".
std::string go_type_name(const Value& value);

}  // namespace kubeloop::cel
