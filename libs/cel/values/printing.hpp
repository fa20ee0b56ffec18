// Values in the text of errors.
#pragma once
#include <string>

#include "libs/cel/value.hpp"

namespace kubeloop::cel {

// As Go's %v prints it: like Value::text(), but strings have no quotes and unsigned numbers no suffix.
std::string plain_text(const Value& value);

}  // namespace kubeloop::cel
