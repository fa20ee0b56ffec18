// Turns the script of a solution into what a candidate types: `ssh NODE`, the commands on that node one by one, and
// `exit`. Pure.
#pragma once
#include <string>
#include <string_view>
#include <vector>

namespace kubeloop::lab {

struct TypedCommand {
  std::string why;   // the comment lines before it
  std::string node;  // "": the learner's machine
  std::string text;  // may have several lines; without a final line break
  bool is_repeated = false;  // until it succeeds
};

// An ssh that needs something of the learner's shell, such as a variable or a file, stays one command there.
std::vector<TypedCommand> typed_commands(std::string_view script);

// Turns each `kubeloop ssh NODE -- COMMAND` of a text into `ssh NODE COMMAND`. The files of labs keep the first form,
// which reaches no real host in whichever shell a script is run.
std::string with_plain_ssh(std::string_view text);

}  // namespace kubeloop::lab
