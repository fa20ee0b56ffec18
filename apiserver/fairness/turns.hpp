// Keeps busy clients from filling the hub's one event loop. Seats cannot do that: a read that never waits is over
// before the next one begins, so 500 of them hold one seat, one after the other, while everybody else waits.
//
// The work of a busy client is therefore given out in turns: the start of a read, or one slice of a large list. Clients
// with waiting work get one turn each in rotation, and between two turns the loop serves everything else that is ready.
// For real time only. Single-threaded.
#pragma once
#include <array>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <vector>

#include "libs/base/env.hpp"
#include "libs/base/signal.hpp"

namespace kubeloop::apiserver {

// Dropping it withdraws the wish for it.
struct Turn {
  Signal given;
};

class Turns : public std::enable_shared_from_this<Turns> {
 public:
  enum class Work { kRead, kList, kLargeList };
  // How many large lists of one client are in progress at once. This bounds the memory that their texts take.
  static constexpr std::size_t kLargeListsPerClient = 4;

  explicit Turns(const Env& env) : executor_(env.executor), clock_(env.clock) {}

  // Null, without an allocation, if the work may start at once. A large list is in progress until its turn is dropped;
  // call resume() then.
  std::shared_ptr<Turn> ask_to_start(std::uint64_t client, Work work);
  // Returns when a large list may do its next slice.
  awaitable<void> wait_to_continue(std::uint64_t client);
  void resume();

 private:
  using Waiting = std::deque<std::weak_ptr<Turn>>;
  struct Line {
    Waiting slices, starts;
    std::vector<std::weak_ptr<Turn>> in_progress;
  };
  using LineKey = std::pair<std::uint64_t, bool>;  // the client, and whether the line is for large lists

  bool is_crowding(std::uint64_t client, Work work);
  void run_round();
  bool give_turn();
  static bool give_turn_in(Line& line, bool is_for_large_lists);

  asio::any_io_executor executor_;
  const Clock& clock_;
  std::map<LineKey, Line> lines_;
  LineKey last_served_;
  bool is_running_ = false;
  int free_rounds_ = 0;  // until the next turn
  Instant round_began_{};
  std::array<int, 251> started_{};  // the weight of what has lately started, by the remainder of the client's hash
  bool is_reset_due_ = false;
};

}  // namespace kubeloop::apiserver
