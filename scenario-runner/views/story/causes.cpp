// Finds the commits in the flow log that caused another commit, and the last commit before a time. Declared in
// story.hpp.
#include "libs/base/text.hpp"
#include "scenario-runner/views/story/story.hpp"

#include <fmt/format.h>

#include <ranges>

namespace kubeloop::simulator {
namespace {

const FlowEvent* find_commit(std::span<const FlowEvent> events, std::uint64_t revision) {
  for (const auto& event : std::views::reverse(events)) {
    if (event.kind == FlowKind::kCommit && event.revision == revision) return &event;
  }
  return nullptr;
}

}  // namespace

std::vector<std::string> causes_of(std::span<const FlowEvent> events, std::uint64_t revision, WallTime began,
                                   std::size_t most) {
  std::vector<std::string> lines;
  while (revision != 0 && lines.size() < most) {
    const FlowEvent* commit = find_commit(events, revision);
    if (!commit) break;
    double at = static_cast<double>((commit->time - began).count()) / 1e9;
    lines.push_back(fmt::format("{:.3f}s {} {} {} -> rev {}{}", at, commit->actor(), commit->verb(),
                                commit->object_name(), commit->revision,
                                commit->cause() == "timer" ? " (because of a timer)" : ""));
    std::uint64_t cause = leading_number<std::uint64_t>(commit->cause());
    revision = cause < revision ? cause : 0;
  }
  return lines;
}

std::uint64_t last_revision(std::span<const FlowEvent> events, WallTime time) {
  for (const auto& event : std::views::reverse(events)) {
    if (event.kind == FlowKind::kCommit && event.time <= time && !is_background(event)) return event.revision;
  }
  return 0;
}

}  // namespace kubeloop::simulator
