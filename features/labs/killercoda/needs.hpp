// Finds what a script or a page needs and the simulation lacks, without running it. Pure. It misses what a script
// computes; kubeloop-strict notices that when the script runs.
#pragma once
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "features/labs/killercoda/page.hpp"

namespace kubeloop::lab::killercoda {

struct Need {
  enum class Kind { kDownload, kProgram, kImage, kStandIn, kMistake };
  Kind kind = Kind::kProgram;
  std::string what;  // "https://example.org/x.yaml", "kubectl port-forward"
  int line = 0;
  bool is_ignored = false;      // the command is followed by `|| true`
  bool is_conditional = false;  // it is in a branch of `if`

  // The other kinds only deserve a warning.
  bool is_obstacle() const { return kind == Kind::kDownload || kind == Kind::kProgram; }
  // "needs a download: URL"
  std::string sentence() const;
};

// Whether the scenario brings a program, a function or an Ingress host of that name.
using IsProvided = std::function<bool(const std::string& name)>;

std::vector<Need> needs_of_script(std::string_view script, const IsProvided& is_provided, int first_line = 1);
// Blocks that no click runs may be output, so there only the names of well-known programs count.
std::vector<Need> needs_of_page(const Page& page, const IsProvided& is_provided);

// Whether the block has commands, rather than a manifest or output.
bool has_commands(const CodeBlock& block);

}  // namespace kubeloop::lab::killercoda
