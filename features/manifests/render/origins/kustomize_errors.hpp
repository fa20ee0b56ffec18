// Shortens the errors of `kubectl kustomize`.
#pragma once
#include <string>
#include <string_view>

namespace kubeloop::simulator::origins {

// Only the innermost cause, without warnings, and with paths relative to the current directory. A text of an unknown
// form is kept.
std::string cause_of_kustomize_error(std::string_view printed);

}  // namespace kubeloop::simulator::origins
