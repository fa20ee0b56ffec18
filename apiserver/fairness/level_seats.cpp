// Implements the seats and queues of a priority level. Source of the figures: k8s.io/apiserver/pkg/util/flowcontrol.
#include "apiserver/fairness/level_seats.hpp"

#include <algorithm>
#include <cmath>
#include <set>

#include "apiserver/kinds/strategies/strategy.hpp"
#include "libs/base/rng.hpp"

namespace kubeloop::apiserver {
namespace {

int percent_of_seats(int seats, double percent) {
  constexpr double kMostSeats = 1e9;
  return static_cast<int>(std::lround(std::min(seats * percent / 100, kMostSeats)));
}

}  // namespace

LevelSpec::LevelSpec(const Json& spec) : is_exempt(text_at(spec, "type") == "Exempt") {
  const Json& limits = member(spec, is_exempt ? "exempt" : "limited");
  shares = static_cast<double>(number_at(limits, "nominalConcurrencyShares"));
  lendable_percent = static_cast<double>(number_at(limits, "lendablePercent"));
  if (const Json& percent = member(limits, "borrowingLimitPercent"); percent.is_number()) {
    borrowing_percent = percent.get<double>();
  }
  const Json& queuing = member(member(limits, "limitResponse"), "queuing");
  queues = static_cast<int>(number_at(queuing, "queues"));
  hand_size = std::max(1, std::min(static_cast<int>(number_at(queuing, "handSize")), queues));
  queue_length = static_cast<std::size_t>(number_at(queuing, "queueLengthLimit"));
}

int RetryAfter::note_rejection(Instant now) {
  constexpr int kLongestSeconds = 32;
  const std::int64_t second = now.time_since_epoch() / 1s;
  if (++rejections_[second] > 1) return seconds_;
  rejections_.erase(rejections_.begin(), rejections_.lower_bound(second - kLongestSeconds));
  std::int64_t recent = 0;
  for (const auto& [at, count] : rejections_) recent += at < second && second - at <= seconds_ ? count : 0;
  if (second >= may_double_at_ && recent >= std::int64_t{3} * seconds_) {
    seconds_ = std::min(2 * seconds_, kLongestSeconds);
    may_double_at_ = second + seconds_;
  } else if (recent < seconds_ && seconds_ > 1) {
    --seconds_;
  }
  return seconds_;
}

void LevelSeats::configure(const LevelSpec& spec, int server_seats, double all_shares) {
  spec_ = spec;
  claim_.is_exempt = spec.is_exempt;
  claim_.nominal = static_cast<int>(std::ceil(server_seats * spec.shares / std::max(all_shares, 1.0)));
  claim_.lower = claim_.nominal - percent_of_seats(claim_.nominal, spec.lendable_percent);
  const bool is_unlimited = spec.borrowing_percent < 0;
  claim_.upper =
      claim_.nominal + (is_unlimited ? server_seats : percent_of_seats(claim_.nominal, spec.borrowing_percent));
}

int LevelSeats::widest_request() const {
  constexpr int kWidest = 100;
  constexpr double kPartOfLevel = 0.15;
  if (spec_.queues == 0) return kWidest;
  const auto part = static_cast<int>(std::ceil(claim_.nominal * kPartOfLevel));
  return std::clamp(std::min(part, claim_.nominal / spec_.hand_size), 1, kWidest);
}

// A request that is wider than its level runs alone. But a level with queues and no seats lets everything wait.
bool LevelSeats::has_room(const Seated& request) const {
  if (spec_.is_exempt || seats_in_use_ + request.seats <= limit_) return true;
  return executing_.empty() && (limit_ > 0 || spec_.queues == 0);
}

bool LevelSeats::would_take_reserve(const Seated& request) {
  constexpr int kReservedPart = 8;
  if (spec_.queues < 2 || limit_ < kReservedPart || seats_of_flow(request) == 0) return false;
  return seats_in_use_ + request.seats > limit_ - limit_ / kReservedPart;
}

int LevelSeats::shortest_queue(std::uint64_t flow) const {
  Rng dealer(flow);
  std::set<int> hand;
  int shortest = -1;
  int fewest_seats = 0;
  while (std::ssize(hand) < spec_.hand_size) {
    const auto index = static_cast<int>(dealer.below(static_cast<std::uint64_t>(spec_.queues)));
    if (!hand.insert(index).second) continue;
    const auto queue = queues_.find(index);
    if (queue == queues_.end()) return index;
    if (shortest >= 0 && queue->second.waiting_seats >= fewest_seats) continue;
    shortest = index;
    fewest_seats = queue->second.waiting_seats;
  }
  return shortest;
}

void LevelSeats::enter(Seated& request, Instant now) {
  const bool is_anybody_waiting = demand_ > seats_in_use_ && spec_.queues > 0;
  if (!is_anybody_waiting && has_room(request) && !would_take_reserve(request)) {
    change_demand(request.seats, now);
    return start(request, now);
  }
  if (spec_.queues == 0) return;
  const int index = shortest_queue(request.flow);
  const auto [place, was_idle] = queues_.try_emplace(index);
  Queue& queue = place->second;
  if (was_idle) queue.next_start = latest_start_;
  if (!was_idle && queue.waiting.size() >= spec_.queue_length) return;
  request.phase = Seated::Phase::kWaiting;
  request.queue = index;
  queue.waiting.push_back(&request);
  queue.waiting_seats += request.seats;
  change_demand(request.seats, now);
  dispatch(now);
}

void LevelSeats::start(Seated& request, Instant now) {
  request.phase = Seated::Phase::kExecuting;
  request.started = now;
  request.position = executing_.size();
  executing_.push_back(&request);
  seats_in_use_ += request.seats;
  seats_of_flow(request) += request.seats;
  ++counts.dispatched;
  request.on_dispatch();
}

void LevelSeats::dispatch(Instant now) {
  while (demand_ > seats_in_use_) {
    Queue* next = nullptr;
    for (auto& [index, queue] : queues_) {
      if (queue.waiting.empty() || would_take_reserve(*queue.waiting.front())) continue;
      if (!next || queue.next_start < next->next_start) next = &queue;
    }
    if (!next || !has_room(*next->waiting.front())) return;
    Seated& request = *next->waiting.front();
    next->waiting.pop_front();
    next->waiting_seats -= request.seats;
    ++next->executing;
    next->executing_seats += request.seats;
    latest_start_ = std::max(latest_start_, next->next_start);
    next->next_start += request.seats * kGuessedSeconds;
    start(request, now);
  }
}

void LevelSeats::leave(Seated& request, Instant now) {
  if (request.phase == Seated::Phase::kOutside) return;
  const bool has_executed = std::exchange(request.phase, Seated::Phase::kOutside) == Seated::Phase::kExecuting;
  change_demand(-request.seats, now);
  if (has_executed) {
    executing_.back()->position = request.position;
    executing_[request.position] = executing_.back();
    executing_.pop_back();
    seats_in_use_ -= request.seats;
    seats_of_flow(request) -= request.seats;
  }
  if (request.queue >= 0) {
    Queue& queue = queues_.at(request.queue);
    if (has_executed) {
      --queue.executing;
      queue.executing_seats -= request.seats;
      const double seconds = std::chrono::duration<double>(now - request.started).count();
      // Never less than the guess: in virtual time a read takes no time, and its queue would always go first.
      queue.next_start += request.seats * std::max(seconds - kGuessedSeconds, 0.0);
    } else {
      std::erase(queue.waiting, &request);
      queue.waiting_seats -= request.seats;
    }
    if (queue.waiting.empty() && queue.executing == 0) queues_.erase(request.queue);
  }
  dispatch(now);
}

void LevelSeats::change_demand(int seats, Instant now) {
  const double seconds = std::chrono::duration<double>(now - demand_since_).count();
  demand_since_ = now;
  demand_sum_ += seconds * demand_;
  demand_square_sum_ += seconds * demand_ * demand_;
  demand_ += seats;
  peak_demand_ = std::max(peak_demand_, demand_);
}

void LevelSeats::end_period(Instant now) {
  constexpr double kMemorySeconds = 425;
  change_demand(0, now);
  claim_.peak_demand = peak_demand_;
  const double seconds = std::chrono::duration<double>(now - period_began_).count();
  if (seconds <= 0) return;
  const double mean = demand_sum_ / seconds;
  const double envelope = mean + std::sqrt(std::max(demand_square_sum_ / seconds - mean * mean, 0.0));
  const double kept = kMemorySeconds / (kMemorySeconds + seconds);  // 0.977 after ten seconds
  claim_.smoothed_demand = std::max(envelope, kept * claim_.smoothed_demand + (1 - kept) * envelope);
}

void LevelSeats::begin_period(int limit, Instant now) {
  limit_ = limit;
  period_began_ = now;
  peak_demand_ = demand_;
  demand_sum_ = 0;
  demand_square_sum_ = 0;
  dispatch(now);
}

}  // namespace kubeloop::apiserver
