// Implements Turns. A round is one pass of the event loop: what is posted now runs after the sockets have been polled.
#include "apiserver/fairness/turns.hpp"

#include <algorithm>

namespace kubeloop::apiserver {
namespace {

// A client is busy once it starts some 64 to 96 gets, or 4 to 6 lists, in one round.
constexpr int kListWeight = 16;
constexpr int kResetWeight = 32;
constexpr int kBusyWeight = 96;

// Enough for a request to be read, answered and written.
constexpr int kFreeRounds = 2;
// When others keep the loop busy, a round gives more turns: one for each of these that the last round took.
constexpr Duration kTimePerTurn = 250us;
constexpr std::int64_t kMostTurnsPerRound = 16;

std::shared_ptr<Turn> take_first_turn(std::deque<std::weak_ptr<Turn>>& waiting) {
  std::shared_ptr<Turn> turn;
  for (; !turn && !waiting.empty(); waiting.pop_front()) turn = waiting.front().lock();
  return turn;
}

}  // namespace

bool Turns::is_crowding(std::uint64_t client, Work work) {
  int& weight = started_[client % started_.size()];
  weight += work == Work::kRead ? 1 : kListWeight;
  if (weight >= kResetWeight && !std::exchange(is_reset_due_, true)) {
    asio::post(executor_, [self = shared_from_this()] {
      self->started_.fill(0);
      self->is_reset_due_ = false;
    });
  }
  return weight > kBusyWeight;
}

std::shared_ptr<Turn> Turns::ask_to_start(std::uint64_t client, Work work) {
  const LineKey key(client, work == Work::kLargeList);
  if (work != Work::kLargeList && !lines_.contains(key) && !is_crowding(client, work)) return nullptr;
  auto turn = std::make_shared<Turn>();
  Waiting& starts = lines_[key].starts;
  while (!starts.empty() && starts.front().expired()) starts.pop_front();
  starts.push_back(turn);
  resume();
  return turn;
}

awaitable<void> Turns::wait_to_continue(std::uint64_t client) {
  const auto turn = std::make_shared<Turn>();
  lines_[LineKey(client, true)].slices.push_back(turn);
  resume();
  co_await turn->given.wait();
}

void Turns::resume() {
  if (std::exchange(is_running_, true)) return;
  round_began_ = clock_.now();
  asio::post(executor_, [self = shared_from_this()] { self->run_round(); });
}

void Turns::run_round() {
  is_running_ = false;
  if (free_rounds_ > 0) {
    --free_rounds_;
    return resume();
  }
  const auto turns = std::clamp<std::int64_t>((clock_.now() - round_began_) / kTimePerTurn, 1, kMostTurnsPerRound);
  for (std::int64_t given = 0; given < turns && give_turn(); ++given) free_rounds_ = kFreeRounds;
  if (free_rounds_ > 0) resume();
}

bool Turns::give_turn() {
  auto line = lines_.upper_bound(last_served_);
  for (std::size_t left = lines_.size(); left > 0; --left) {
    if (line == lines_.end()) line = lines_.begin();
    if (give_turn_in(line->second, line->first.second)) {
      last_served_ = line->first;
      return true;
    }
    line = line->second.in_progress.empty() ? lines_.erase(line) : std::next(line);
  }
  return false;
}

bool Turns::give_turn_in(Line& line, bool is_for_large_lists) {
  std::erase_if(line.in_progress, [](const auto& turn) { return turn.expired(); });
  auto turn = line.in_progress.size() < kLargeListsPerClient ? take_first_turn(line.starts) : nullptr;
  if (turn && is_for_large_lists) line.in_progress.push_back(turn);
  if (!turn) turn = take_first_turn(line.slices);
  if (turn) turn->given.notify();
  return turn != nullptr;
}

}  // namespace kubeloop::apiserver
