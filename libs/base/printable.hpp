// Makes text from outside safe for a terminal or a log: control characters, the marks that reverse the direction of
// text, and bytes that are not UTF-8 become visible escapes such as \x1b and \u202e. All other text stays as it is, so
// applying a function twice changes nothing more. Pure.
#pragma once
#include <string>
#include <string_view>

namespace kubeloop {

// For text of several lines: keeps line breaks and tabs. A Windows line break becomes a plain one.
std::string printable(std::string_view text);
// For a value within a line, which must not be able to begin another one: also escapes line breaks and tabs.
std::string printable_line(std::string_view text);

}  // namespace kubeloop
