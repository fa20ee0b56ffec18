// Reads a Markdown page of a Killercoda scenario: what a terminal shows of it, what it folds away, and its code. Only
// Killercoda's own marks and the HTML for layout are removed; all other text stays as its author wrote it. Pure.
#pragma once
#include <string>
#include <string_view>
#include <vector>

namespace kubeloop::lab::killercoda {

struct CodeBlock {
  int line = 0;  // of its first line of code
  std::string language, code;
  bool is_clickable = false;  // it has {{exec}}
  bool is_solution = false;   // it is folded away, or below a heading "Solution"
};

struct Page {
  std::string shown;           // with a line in place of each <details>
  std::string tips, solution;  // the contents of those, by their summaries
  std::vector<CodeBlock> blocks;
};

Page read_page(std::string_view markdown);

}  // namespace kubeloop::lab::killercoda
