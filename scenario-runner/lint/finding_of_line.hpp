// Makes a finding of the linter of a parser's error. Pure.
#pragma once
#include <string>
#include <string_view>

#include "scenario-runner/language/lint.hpp"

namespace kubeloop::simulator {

// For a line of a parser's error, "PATH:LINE:COLUMN: MESSAGE (CODE)", in which the position and the code may lack. PATH
// begins with `folder`.
LintFinding finding_of_line(const std::string& folder, std::string_view line);

}  // namespace kubeloop::simulator
