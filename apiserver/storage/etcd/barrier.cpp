// The read barrier. A linearizable read tells etcd's latest revision, and the watch then brings the mirror there. The
// watch covers all keys, so it sees an event for every revision, and needs no progress notifications, which etcd 3.4
// may send before the events that they cover. One read is under way at a time; all who come meanwhile share the next.
#include "apiserver/storage/etcd/driver_state.hpp"

namespace kubeloop::apiserver::etcd_driver {
namespace {

constexpr Duration kCheckInterval = std::chrono::seconds(1);
constexpr Duration kPauseAfterFailedRound = std::chrono::milliseconds(100);

std::shared_ptr<BarrierRound> join_next_round(DriverState& driver) {
  if (!driver.next_round) {
    driver.next_round = std::make_shared<BarrierRound>();
    driver.round_wanted.notify();
  }
  return driver.next_round;
}

Status not_in_time(const DriverState& driver, std::string_view otherwise) {
  if (!driver.unreachable.empty()) return etcd_unavailable(driver.unreachable);
  return etcd_unavailable(driver.unfollowed.empty() ? otherwise : driver.unfollowed);
}

}  // namespace

awaitable<void> answer_barriers(DriverPtr driver) {
  for (;;) {
    while (!driver->next_round) co_await driver->round_wanted.wait();
    const auto round = std::exchange(driver->next_round, nullptr);
    etcd::RangeRequest request;
    request.keys = etcd::KeyRange::only(std::string(kCompactionKey));
    request.is_count_only = true;
    const Revision before = driver->heard;
    const auto answer = co_await driver->client->range(std::move(request), driver->after(kReadLimit));
    driver->last_round = driver->env.clock.now();
    if (answer) {
      driver->unreachable.clear();
      driver->hear(answer->revision, before);
      round->answer = answer->revision;
    } else {
      driver->unreachable = answer.error().message;
      round->answer = failure(etcd_unavailable(driver->unreachable));
    }
    round->answered.notify();
    if (!answer) co_await sleep_for(driver->env, kPauseAfterFailedRound);
  }
}

awaitable<void> check_etcd(DriverPtr driver) {
  for (;;) {
    co_await sleep_for(driver->env, kCheckInterval);
    if (driver->env.clock.now() >= driver->last_round + kCheckInterval / 2) join_next_round(*driver);
  }
}

awaitable<Result<Revision>> pass_barrier(DriverPtr driver, Instant deadline) {
  // An outage that has just begun may be only an election, so that is waited out.
  const bool is_patient = driver->unreachable.empty();
  Revision revision = 0;
  while (revision == 0) {
    const auto round = join_next_round(*driver);
    while (!round->answer) {
      if (driver->is_closed) co_return failure(store_closed());
      if (driver->env.clock.now() >= deadline) co_return failure(not_in_time(*driver, "it has not answered in time"));
      co_await round->answered.wait_until(driver->env, deadline);
    }
    if (!*round->answer && !is_patient) co_return *round->answer;
    revision = round->answer->value_or(0);
  }
  while (!driver->is_following || driver->needs_new_base || driver->mirror.position() < revision) {
    if (driver->is_closed) co_return failure(store_closed());
    if (driver->env.clock.now() >= deadline) co_return failure(not_in_time(*driver, "its watch has fallen behind"));
    co_await driver->changed.wait_until(driver->env, deadline);
  }
  co_return revision;
}

}  // namespace kubeloop::apiserver::etcd_driver
