// Implements the flow log: its ring buffer, waiting for new events, and the digest over all events.
#include "apiserver/flow_log.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <ranges>

namespace kubeloop::apiserver {

std::size_t FlowLog::weight(const FlowEvent& event) {
  std::size_t bytes = sizeof(FlowEvent) + (event.data ? sizeof(std::string) + event.data->size() : 0);
  // The shared texts of a request are counted with its first event.
  if (event.kind == FlowKind::kRequest && event.request) bytes += sizeof(FlowRequest);
  return bytes;
}

std::uint64_t FlowLog::add(WallTime now, FlowEvent&& event) {
  event.seq = next_++;
  event.time = std::chrono::floor<std::chrono::microseconds>(now);
  std::uint64_t digest = event.digest();
  low_ = (low_ ^ digest) * 0xe7037ed1a0b428db;
  low_ ^= low_ >> 32;
  high_ = ((high_ + digest) * 0x8ebc6af09c88c6e3) ^ low_;
  last_[static_cast<std::size_t>(event.kind)] = event.seq;
  bool is_awaited = followers_of_[static_cast<std::size_t>(event.kind)] > 0;
  events_.push_back(std::move(event));
  bytes_ += weight(events_.back());
  while (bytes_ > max_bytes_ && first_ + 1 < next_) drop_before(first_ + 1);
  if (is_awaited) added_.notify();
  return next_ - 1;
}

void FlowLog::drop_before(std::uint64_t number) {
  for (; first_ < std::min(number, next_); ++first_) {
    bytes_ -= weight(events_.front());
    events_.pop_front();
  }
}

std::uint64_t FlowLog::read(std::uint64_t from, FlowKinds kinds, const Take& take) const {
  from = std::max<std::uint64_t>(from, 1);
  if (from < first_) {
    FlowEvent gap;
    gap.kind = FlowKind::kGap;
    gap.seq = first_ - 1;
    gap.data = std::make_shared<const std::string>(fmt::format(R"({{"from":{},"to":{}}})", from, gap.seq));
    from = first_;
    if (!take(gap)) return from;
  }
  if (from >= next_) return from;
  for (const auto& event : events_ | std::views::drop(from - first_)) {
    ++from;
    if (kinds.has(event.kind) && !take(event)) break;
  }
  return from;
}

bool FlowLog::has_any(std::uint64_t from, FlowKinds kinds) const {
  for (std::size_t i = 0; i < kFlowKinds; ++i) {
    if (kinds.has(static_cast<FlowKind>(i)) && last_[i] >= from) return true;
  }
  return false;
}

awaitable<void> FlowLog::wait(std::uint64_t from, FlowKinds kinds) {
  while (!has_any(from, kinds) && !is_closed_) co_await added_.wait();
}

std::string FlowLog::digest() const {
  return fmt::format("{:016x}{:016x}", high_, low_);
}

void FlowLog::count_follower(FlowKinds kinds, int change) {
  followers_ += change;
  for (std::size_t i = 0; i < kFlowKinds; ++i) followers_of_[i] += kinds.has(static_cast<FlowKind>(i)) ? change : 0;
}

void FlowLog::close() {
  is_closed_ = true;
  added_.notify();
}

}  // namespace kubeloop::apiserver
