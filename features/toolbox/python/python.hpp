// Runs the small Python programs that stand in manifests. tokens.cpp and parser.cpp read a program, subset.cpp decides
// whether all that it uses is simulated, and a Machine (machine.hpp) runs it.
#pragma once
#include <string>
#include <string_view>

#include "libs/os/shell/shell.hpp"

namespace kubeloop::kubelet_sim {

struct PythonOutcome {
  int exit_code = 0;
  std::string obstacle;    // why the program is not simulated: "it imports flask". Empty: it has run to its end.
  bool has_begun = false;  // the obstacle has shown only while it ran
};

// `arguments` is sys.argv.
PythonOutcome run_python(Shell& shell, std::string_view code, const Words& arguments);

}  // namespace kubeloop::kubelet_sim
