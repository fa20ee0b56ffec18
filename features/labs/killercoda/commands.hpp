// Turns the code blocks of a step into the commands that a learner would type, for `lab lint`. Pure.
#pragma once
#include <string>
#include <vector>

#include "features/labs/killercoda/page.hpp"
#include "features/labs/lab.hpp"

namespace kubeloop::lab::killercoda {

inline constexpr const char* kFirstNode = "controlplane";
inline constexpr const char* kSecondNode = "node01";

struct TypedSolution {
  std::vector<NodeScript> commands;
  bool needs_editor = false;  // an editor is opened, and no whole manifest follows
};

// A step in which no block is clickable or part of a solution is a walkthrough: its commands become its solution.
std::vector<CodeBlock> with_walkthrough(std::vector<CodeBlock> blocks);

// Takes the blocks that a click runs and those of the solution. A whole manifest is written into the file that an
// editor has opened or that the next command applies; otherwise it is applied. `ssh NODE` and `exit` change the node.
// Commands that watch until Ctrl-C are left out. `path` is that of the page.
TypedSolution commands_of_blocks(const std::vector<CodeBlock>& blocks, const std::string& path);

}  // namespace kubeloop::lab::killercoda
