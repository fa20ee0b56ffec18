// Keeps steps as text, and folds the oldest ones into the picture.
#include "features/web/ui/feed.hpp"

#include <fmt/format.h>

#include "controller-manager/framework/options.hpp"
#include "libs/base/component_flag.hpp"
#include "scenario-runner/views/story/ascii_json.hpp"

namespace kubeloop::simulator {

void Feed::note_switch(WallTime time, const std::string& name, bool is_on,
                       const std::vector<std::string>& controller_argv) {
  const bool is_news = is_on ? off_.erase(name) > 0 : off_.insert(name).second;
  if (!is_news) return;
  StageStep step = switch_step(time, name, is_on);
  // No component knows that a node has stopped, so none records this wait. It ends with a check of all nodes, and
  // for a new node it also begins with one.
  if (!is_on && step.about.starts_with("nodes/")) {
    const controller_manager::Options defaults;
    const auto flag = [&](std::string_view flag_name, Duration otherwise) {
      return parse_go_duration(component_flag(controller_argv, flag_name)).value_or(otherwise);
    };
    const auto grace = flag("node-monitor-grace-period", defaults.node_monitor_grace_period);
    const auto period = flag("node-monitor-period", defaults.node_monitor_period);
    add_wait(step, "no-heartbeat", grace, grace + 2 * period);
  }
  add(step);
}

void Feed::add(const StageStep& step) {
  Kept& kept = steps_.emplace_back(step_text(step), step.clears);
  for (const auto& [key, card] : step.sets) kept.sets.emplace_back(key, card.is_null() ? "" : ascii_json(card));
  bytes_ += kept.text.size();
  while (steps_.size() > limits_.steps || (bytes_ > limits_.bytes && steps_.size() > 1)) drop_oldest();
  grown_.notify();
}

void Feed::drop_oldest() {
  Kept& oldest = steps_.front();
  if (oldest.clears) std::erase_if(picture_, [](const auto& entry) { return !entry.first.starts_with(kOffKey); });
  for (auto& [key, card] : oldest.sets)
    card.empty() ? void(picture_.erase(key)) : void(picture_[key] = std::move(card));
  bytes_ -= oldest.text.size();
  steps_.pop_front();
  ++dropped_;
}

std::string Feed::answer(std::optional<std::uint64_t> after) const {
  std::string out = "{";
  if (!after || *after < dropped_ || *after > last()) {
    after = dropped_;
    out += R"("picture":{)";
    for (const auto& [key, card] : picture_)
      out += (out.ends_with('{') ? "" : ",") + ascii_json(nlohmann::json(key)) + ":" + card;
    out += "},";
  }
  out += R"("steps":[)";
  const std::size_t enough = out.size() + limits_.answer_bytes;
  std::uint64_t number = *after;
  for (; number < last() && out.size() < enough; ++number) {
    if (number > *after) out += ',';
    out += steps_[number - dropped_].text;
  }
  return out + fmt::format(R"(],"last":{},"more":{}}})", number, number < last());
}

}  // namespace kubeloop::simulator
