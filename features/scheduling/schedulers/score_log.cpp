// Finds scores in the lines that klog writes.
#include "features/scheduling/schedulers/score_log.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <span>

#include "libs/base/printable.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator {
namespace {

constexpr std::string_view kPluginScored = "\"Plugin scored node for pod\"";
constexpr std::string_view kNodeScored = "\"Calculated node's final score for pod\"";

// Of ` name="value"` or ` name=12`.
std::string_view logged_value(std::string_view line, std::string_view name) {
  const std::string begins = concatenated({" ", name, "="});
  const auto at = line.find(begins);
  if (at == std::string_view::npos) return "";
  line.remove_prefix(at + begins.size());
  return line.starts_with('"') ? line.substr(1, line.find('"', 1) - 1) : line.substr(0, line.find(' '));
}

}  // namespace

bool tells_scores(std::string_view log) {
  return log.contains("\"About to try and schedule pod\"") || log.contains(kNodeScored);
}

bool is_score_line(std::string_view line) {
  return line.contains(kPluginScored) || line.contains(kNodeScored);
}

LoggedScores read_logged_scores(std::string_view log, const std::string& pod) {
  LoggedScores scores;
  for (const auto line : split(log, '\n')) {
    if (!is_score_line(line) || logged_value(line, "pod") != pod) continue;
    const auto score = leading_number<std::int64_t>(logged_value(line, "score"));
    LoggedNode& node = scores[std::string(logged_value(line, "node"))];
    (line.contains(kNodeScored) ? node.total : node.points[std::string(logged_value(line, "plugin"))]) = score;
  }
  return scores;
}

std::string end_of_log(std::string_view log) {
  constexpr std::size_t kLines = 3, kLongestLine = 300;
  auto lines = split(log, '\n');
  std::erase(lines, "");
  for (auto& line : lines) line = line.substr(0, kLongestLine);
  auto first = std::ranges::find_if(lines, [](std::string_view line) { return line.starts_with("panic: "); });
  if (first == lines.end()) first -= static_cast<std::ptrdiff_t>(std::min(kLines, lines.size()));
  const std::span<const std::string_view> rest(first, lines.end());
  return printable_line(fmt::to_string(fmt::join(rest.first(std::min(kLines, rest.size())), " | ")));
}

std::vector<std::string> read_tried_pods(std::string_view log) {
  std::vector<std::string> pods;
  for (const auto line : split(log, '\n')) {
    if (line.contains("\"Attempting to schedule pod\"")) pods.emplace_back(logged_value(line, "pod"));
  }
  return pods;
}

}  // namespace kubeloop::simulator
