// Asks the story teller for news several times a second.
#include "scenario-runner/run/live_story.hpp"

#include <algorithm>

#include "scenario-runner/views/story/story_frame.hpp"

namespace kubeloop::simulator {

awaitable<void> LiveStory::follow() {
  // The flow log and the objects come over different connections, so the story stays a little behind.
  constexpr Duration kLag = 500ms, kPeriod = 250ms, kLongStep = 8s;
  bool has_warned = !options.on_long_step;
  while (!has_ended) {
    const WallTime now = env.clock.wall();
    tell(now - kLag);
    const bool is_long = !report.steps.empty() && report.steps.back().started + kLongStep < now;
    if (is_long && !std::exchange(has_warned, true)) options.on_long_step();
    co_await sleep_for(env, kPeriod);
  }
}

void LiveStory::tell(WallTime until) {
  constexpr std::size_t kClockWidth = 5;
  has_ended = until == WallTime::max();
  const auto first = std::ranges::find_if(flow.events(), [this](const FlowEvent& one) { return one.time >= since; });
  if (!options.print_story || first == flow.events().end()) return;
  const StoryFrame frame = frame_of(report.steps, scenario, store, objects);
  const PlainStory news = teller.tell({first, flow.events().end()}, frame, until);
  std::vector<Paragraph> paragraphs = paragraphs_of(news, options.story_width, kClockWidth);
  if (paragraphs.empty() && !has_ended) return;
  if (!std::exchange(report.is_told, true))
    paragraphs.insert(paragraphs.begin(),
                      {title_text(report, options.story_width) + (news.given.empty() ? "\n" : ""), Tone::kUser});
  options.print_story(paragraphs);
}

}  // namespace kubeloop::simulator
