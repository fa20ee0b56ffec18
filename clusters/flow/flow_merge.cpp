// Orders the events of several hubs, and keeps one of each commit.
#include "clusters/flow/flow_merge.hpp"

#include <algorithm>

namespace kubeloop::simulator {
namespace {

apiserver::FlowRequestPtr request_at(const std::string& hub, const apiserver::FlowRequestPtr& request) {
  if (!request) return std::make_shared<const apiserver::FlowRequest>(hub + "/", "", "", "", "");
  return std::make_shared<const apiserver::FlowRequest>(hub + "/" + request->id, request->actor, request->verb,
                                                        request->object, request->cause);
}

}  // namespace

FlowMerge::FlowMerge(const std::vector<std::string>& hubs, Instant now) {
  for (const auto& name : hubs) sources_.push_back({.name = name, .heard_at = now + kPatience});
}

void FlowMerge::push(std::size_t hub, FlowEvent event, Instant now) {
  Source& source = sources_[hub];
  source.heard_at = now;
  source.latest = std::max(source.latest, event.time);  // a gap has no time, and a clock may be set back
  Place place(source.latest, ++arrivals_);
  const bool is_commit = event.kind == FlowKind::kCommit;
  Waiting waiting{.event = std::move(event), .arrived = now};
  waiting.lacks_writer = is_commit && waiting.event.verb().empty();
  if (!waiting.lacks_writer) waiting.event.request = request_at(source.name, waiting.event.request);
  if (is_commit) {
    const bool is_same_revision = source.last_commit.first == waiting.event.revision;
    source.last_commit = {waiting.event.revision, is_same_revision ? source.last_commit.second + 1 : 0};
    waiting.commit = source.last_commit;
    if (const auto known = commits_.find(waiting.commit); known != commits_.end()) {
      auto other = waiting_.extract(known->second);
      place = std::min(place, other.key());
      if (waiting.lacks_writer) waiting = std::move(other.mapped());
    } else if (waiting.commit <= popped_commit_) {
      return;
    }
    waiting.event.time = place.first;
    commits_[waiting.commit] = place;
  }
  waiting_.emplace(place, std::move(waiting));
}

bool FlowMerge::is_due(const Waiting& waiting, Instant now) const {
  return std::ranges::all_of(sources_, [&](const Source& source) {
    const bool may_be_writer = waiting.lacks_writer && source.last_commit < waiting.commit;
    if (may_be_writer && now < waiting.arrived + kPatience) return false;
    return source.latest >= waiting.event.time || now >= std::max(source.heard_at, waiting.arrived) + kQuiet;
  });
}

std::optional<FlowEvent> FlowMerge::pop(Instant now) {
  if (waiting_.empty() || !is_due(waiting_.begin()->second, now)) return std::nullopt;
  Waiting first = std::move(waiting_.extract(waiting_.begin()).mapped());
  commits_.erase(first.commit);
  popped_commit_ = std::max(popped_commit_, first.commit);
  first.event.seq = ++popped_;
  return std::move(first.event);
}

std::string hub_of(const FlowEvent& event) {
  const auto slash = event.request ? event.request->id.find('/') : std::string::npos;
  return slash == std::string::npos ? "" : event.request->id.substr(0, slash);
}

}  // namespace kubeloop::simulator
