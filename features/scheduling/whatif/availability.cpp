// Keeps the timelines, and sums up their dips.
#include "features/scheduling/whatif/availability.hpp"

#include <algorithm>

#include "scheduler/framework/pod_index.hpp"

namespace kubeloop::simulator {

void extend_timeline(ReadyTimeline& timeline, double second, std::int64_t count) {
  if (timeline.empty() || timeline.back().second != count) timeline.emplace_back(second, count);
}

Shortage time_below(const ReadyTimeline& timeline, std::int64_t floor, double end, double shortest) {
  const auto is_below = [floor](const auto& point) { return point.second < floor; };
  Shortage shortage;
  // What a new workload lacks until its first pods are Ready is no loss.
  for (auto point = std::ranges::find_if_not(timeline, is_below);;) {
    const auto dip = std::find_if(point, timeline.end(), is_below);
    if (dip == timeline.end()) return shortage;
    point = std::find_if_not(dip, timeline.end(), is_below);
    shortage.lasts = point == timeline.end();
    const double until = shortage.lasts ? end : point->first;
    if (shortage.lasts || until - dip->first > shortest) shortage.spans.emplace_back(dip->first, until);
  }
}

Availability availability_of(const ReadyTimeline& timeline, double end) {
  Availability one{.before = timeline.front().second, .after = timeline.back().second};
  one.lowest = std::ranges::min(timeline, {}, &ReadyTimeline::value_type::second).second;
  one.down = time_below(timeline, 1, end);
  one.timeline = timeline;
  return one;
}

void SelectedPods::count(const std::string& namespace_, PeersEntry& peers, int change, double second) {
  peers.second.ready += change;
  if (!has_begun_) return;
  for (Selection* selection : by_namespace_[namespace_]) {
    if (!scheduler::selects(selection->selector, peers.first)) continue;
    selection->ready += change;
    record(*selection, second);
  }
}

void SelectedPods::set(const std::string& name, const Selection& wanted, double second) {
  const auto [entry, is_new] = selections_.try_emplace(name, wanted);
  Selection& selection = entry->second;
  if (is_new) by_namespace_[selection.namespace_].push_back(&selection);
  const bool selects_others = is_new || selection.selector_text != wanted.selector_text;
  selection.selector = wanted.selector;
  selection.selector_text = wanted.selector_text;
  selection.desired = wanted.desired;
  if (!has_begun_) return;
  if (selects_others) recount(selection);
  selection.is_new = selection.is_new || is_new;
  selection.has_new_selector = selection.has_new_selector || (selects_others && !is_new);
  if (is_new) selection.before = selection.ready;
  record(selection, second);
}

void SelectedPods::begin() {
  for (auto& [name, selection] : selections_) {
    if (!has_begun_) recount(selection);
    selection.before = selection.ready;
    selection.is_new = false;
    selection.timeline.clear();
    record(selection, 0);
  }
  has_begun_ = true;
}

std::set<std::string> SelectedPods::workloads_in(const Selection& selection) const {
  std::set<std::string> workloads;
  const auto here = peers_.find(selection.namespace_);
  if (here == peers_.end()) return workloads;
  for (const auto& [labels, peers] : here->second) {
    if (scheduler::selects(selection.selector, labels))
      workloads.insert(peers.workloads.begin(), peers.workloads.end());
  }
  return workloads;
}

void SelectedPods::recount(Selection& selection) {
  selection.ready = 0;
  for (const auto& [labels, peers] : peers_[selection.namespace_]) {
    if (scheduler::selects(selection.selector, labels)) selection.ready += peers.ready;
  }
}

// A PDB is not violated by pods that were missing before, or that a scale-up has yet to start.
void SelectedPods::record(Selection& selection, double second) {
  selection.was_ready = selection.was_ready || selection.ready > 0;
  if (selection.is_budget) selection.before = std::max(selection.before, selection.ready);
  const std::int64_t required = selection.is_budget ? std::min(selection.desired, selection.before) : 0;
  extend_timeline(selection.timeline, second, selection.ready - required);
}

}  // namespace kubeloop::simulator
