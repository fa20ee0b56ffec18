// Aligns text whose cells end with tabs, as Go's text/tabwriter does: a column consists of the adjacent lines that have
// a cell there, and the text after a line's last tab belongs to no column.
#pragma once
#include <string>
#include <string_view>
#include <vector>

namespace kubeloop::kubelet_sim::kubectl {

class TabWriter {
 public:
  // For `kubectl get`. Its columns never shrink from one call to the next, which keeps the rows of a watch aligned.
  static TabWriter for_tables() { return {6, 3, true}; }
  static TabWriter for_descriptions() { return {0, 2, false}; }

  // Gives up (flags.hpp) if the padding would be huge.
  std::string aligned(std::string_view text);

 private:
  TabWriter(std::size_t least_width, std::size_t gap, bool keeps_widths)
      : least_width_(least_width), gap_(gap), keeps_widths_(keeps_widths) {}

  std::size_t least_width_, gap_;
  bool keeps_widths_;
  std::vector<std::size_t> widths_;
};

// With "^[" and "\r" in the place of the characters by which an object's text could control a terminal.
std::string without_terminal_controls(std::string_view text);

}  // namespace kubeloop::kubelet_sim::kubectl
