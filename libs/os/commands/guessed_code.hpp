// Guesses how long a program runs that is not simulated, and how it ends. A pure function.
#pragma once
#include <string>
#include <string_view>

#include "libs/base/time.hpp"

namespace kubeloop::kubelet_sim {

struct CodeGuess {
  bool serves = false;
  Duration takes{};  // kLongestRun: it never ends
  int exit_code = 0;

  std::string description() const;  // "end with code 3 after 5s"
};

// For Python, JavaScript, Perl, Ruby and PHP. Only an exit or an error that stands outside all conditions, loops and
// functions decides the exit code.
CodeGuess guess_at_code(std::string_view code, bool is_python);

}  // namespace kubeloop::kubelet_sim
