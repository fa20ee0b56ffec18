// Splits the line into its path, position, message and code.
#include "scenario-runner/lint/finding_of_line.hpp"

#include <algorithm>

#include "libs/base/text.hpp"

namespace kubeloop::simulator {
namespace {

// Removes a prefix like "12:".
int take_position(std::string_view& text) {
  const auto number = parse_number<int>(text.substr(0, text.find(':')));
  if (!number || !text.contains(':')) return 0;
  text.remove_prefix(text.find(':') + 1);
  return *number;
}

}  // namespace

LintFinding finding_of_line(const std::string& folder, std::string_view line) {
  LintFinding finding{.code = "KL100", .path = folder};
  if (const auto colon = line.find(':', folder.size()); line.starts_with(folder) && colon != std::string_view::npos) {
    finding.path = line.substr(0, colon);
    line.remove_prefix(colon + 1);
    finding.line = take_position(line);
    finding.column = std::max(take_position(line), finding.line > 0 ? 1 : 0);
  }
  finding.message = trim(line);
  constexpr std::string_view kShape = " (KL100)";
  if (const auto at = finding.message.rfind(" (KL"); at != std::string::npos) {
    finding.code = finding.message.substr(at + 2, finding.code.size());
    finding.message.erase(at, kShape.size());
  }
  return finding;
}

}  // namespace kubeloop::simulator
