// Quotes a text for a message as Go's %q does. Pure.
#pragma once
#include <string>
#include <string_view>

namespace kubeloop {

// The text in double quotes. What is not printable, or not UTF-8, is escaped: "a\n\x00\u200b".
std::string go_quoted(std::string_view text);

}  // namespace kubeloop
