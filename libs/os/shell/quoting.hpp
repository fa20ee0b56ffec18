// The ways in which bash writes a text so that it can read it again, and the change of its case. Pure functions.
#pragma once
#include <string>
#include <string_view>

namespace kubeloop::kubelet_sim {

// All three write $'a\nb' if the text has control characters.
std::string in_single_quotes(std::string_view text);  // ${X@Q}
std::string in_double_quotes(std::string_view text);  // declare -p
std::string with_backslashes(std::string_view text);  // printf %q

std::string with_case(std::string text, bool is_upper);

}  // namespace kubeloop::kubelet_sim
