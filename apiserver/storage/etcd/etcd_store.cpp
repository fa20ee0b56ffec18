// Implements the Store on etcd: starts and stops the tasks of the driver, and answers the hub from the mirror.
#include "apiserver/storage/etcd/etcd_store.hpp"

#include <fmt/format.h>

#include "apiserver/storage/etcd/driver_state.hpp"
#include "libs/api/status.hpp"
#include "libs/base/printable.hpp"
#include "libs/base/worker_thread.hpp"

namespace kubeloop::apiserver::etcd_driver {

void DriverState::hear(Revision revision, Revision before) {
  const bool was_sent_before_restore = before > heard;
  if (revision < before && is_loaded && !was_sent_before_restore) note_restore();
  heard = std::max(heard, revision);
}

void DriverState::note_restore() {
  if (is_restored) return;
  env.log.error(
      "etcd no longer has revision {}, which this server has seen: it was restored from an older backup, or replaced; "
      "all objects are read again, and all watches must begin anew",
      heard);
  is_restored = true;
  is_following = false;
  leases.clear();
}

Status store_closed() {
  return api::service_unavailable("the store was closed");
}

Status etcd_unavailable(std::string_view why) {
  return api::service_unavailable(fmt::format("etcd is not available: {}", why));
}

namespace {

awaitable<Result<Base>> read_base(DriverPtr driver) {
  while (!driver->is_loaded && !driver->is_closed) co_await driver->changed.wait();
  if (driver->is_closed) co_return failure(store_closed());
  driver->has_reader = true;
  if (std::exchange(driver->needs_new_base, false)) driver->changed.notify();
  co_return driver->mirror.base();
}

awaitable<Result<std::vector<Change>>> read_changes(DriverPtr driver, Revision revision, std::size_t limit) {
  for (;;) {
    if (driver->is_closed) co_return failure(store_closed());
    Mirror& mirror = driver->mirror;
    if (driver->needs_new_base || revision < mirror.oldest()) {
      co_return failure(api::watch_expired(revision, mirror.oldest()));
    }
    if (revision < mirror.position()) co_return mirror.changes_after(revision, limit);
    co_await driver->changed.wait();
  }
}

awaitable<Result<Change>> read_put(DriverPtr driver, Revision revision, std::string key) {
  if (driver->is_closed) co_return failure(store_closed());
  if (revision > driver->heard) co_return failure(api::too_large_resource_version(revision, driver->heard));
  etcd::RangeRequest request;
  request.keys = etcd::KeyRange::only(driver->codec.etcd_key(key));
  request.revision = std::max(revision, driver->compacted);
  const auto answer = co_await driver->client->range(std::move(request), driver->after(kReadLimit));
  if (!answer && answer.error().kind != etcd::Error::Kind::kCompacted) {
    co_return failure(etcd_unavailable(answer.error().message));
  }
  const bool is_there = answer && !answer->found.empty() && answer->found.front().mod_revision == revision;
  if (!is_there) co_return failure(api::watch_expired(revision, driver->compacted));
  const etcd::KeyValue& entry = answer->found.front();
  auto decode = [&] { return driver->codec.decode(key, entry.value, revision); };
  auto content = co_await run_aside(driver->worker, entry.value.size(), decode);
  if (!content) co_return failure(std::move(content.error()));
  Change change;
  change.revision = revision;
  change.key = std::move(key);
  change.create_revision = entry.create_revision;
  change.header = std::move(content->header);
  change.object = std::move(content->object);
  co_return change;
}

std::string health_of(const DriverState& driver) {
  if (!driver.unreachable.empty()) return etcd_unavailable(driver.unreachable).message();
  if (!driver.full.empty()) return "etcd is full: " + driver.full;
  return driver.unfollowed.empty() ? "" : "etcd cannot be watched: " + driver.unfollowed;
}

awaitable<Result<void>> try_to_recover(DriverPtr driver) {
  if (!driver->full.empty() && !driver->is_closed) co_await check_for_space(driver);
  if (auto problem = health_of(*driver); !problem.empty()) co_return failure(500, "InternalError", std::move(problem));
  co_return Result<void>();
}

void close_driver(DriverState& driver) {
  driver.is_closed = true;
  driver.tasks.stop();
  driver.changed.notify();
  if (driver.next_round) driver.next_round->answered.notify();
}

awaitable<void> stop_driver(DriverPtr driver) {
  close_driver(*driver);
  co_await driver->tasks.stop_and_join();
}

// Its functions are no coroutines, but return one that owns the driver, so the store may be destroyed while they run.
class EtcdStore final : public SharedStore {
 public:
  explicit EtcdStore(DriverPtr driver) : driver_(std::move(driver)) {}
  ~EtcdStore() override { close_driver(*driver_); }

  awaitable<Result<Revision>> commit(Write write) override {
    std::vector<Write> one;
    one.push_back(std::move(write));
    return write_to_etcd(started(), std::move(one), {});
  }
  awaitable<Result<Revision>> commit_together(std::vector<Write> writes, std::vector<Guard> guards) override {
    return write_to_etcd(started(), std::move(writes), std::move(guards));
  }
  awaitable<Result<Revision>> latest(Instant deadline) override { return pass_barrier(started(), deadline); }
  awaitable<Result<Base>> base() override { return read_base(started()); }
  awaitable<Result<std::vector<Change>>> changes_after(Revision revision, std::size_t limit) override {
    return read_changes(started(), revision, limit);
  }
  awaitable<Result<Change>> change_at(Revision revision, std::string key) override {
    return read_put(started(), revision, std::move(key));
  }
  awaitable<Result<void>> compact(Revision revision) override { return compact_etcd(started(), revision); }
  awaitable<Result<void>> recover() override { return try_to_recover(started()); }
  awaitable<void> stop() override { return stop_driver(driver_); }

  bool is_stale(Revision revision) const override { return driver_->mirror.is_stale(revision); }
  Revision current() const override { return driver_->heard; }
  Revision compacted() const override { return driver_->compacted; }
  std::string write_error() const override { return health_of(*driver_); }
  bool has_damage() const override { return !driver_->mirror.damaged().empty(); }

  std::optional<Status> damage(std::string_view key) const override {
    const auto& damaged = driver_->mirror.damaged();
    const auto found = damaged.lower_bound(key);
    if (found == damaged.end()) return std::nullopt;
    if (key.ends_with('/') ? !found->first.starts_with(key) : found->first != key) return std::nullopt;
    return api::internal_error(fmt::format("the value of {} in etcd cannot be decoded: {}",
                                           printable_line(driver_->codec.etcd_key(found->first)), found->second));
  }

 private:
  const DriverPtr& started() {
    if (std::exchange(driver_->is_started, true)) return driver_;
    driver_->tasks.spawn("follow etcd", follow_etcd(driver_));
    driver_->tasks.spawn("barriers", answer_barriers(driver_));
    driver_->tasks.spawn("check etcd", check_etcd(driver_));
    return driver_;
  }

  DriverPtr driver_;
};

}  // namespace
}  // namespace kubeloop::apiserver::etcd_driver

namespace kubeloop::apiserver {

std::unique_ptr<SharedStore> make_etcd_store(Env env, std::shared_ptr<etcd::Client> client, EtcdStoreOptions options) {
  auto driver = std::make_shared<etcd_driver::DriverState>(std::move(env), std::move(client), std::move(options));
  return std::make_unique<etcd_driver::EtcdStore>(std::move(driver));
}

}  // namespace kubeloop::apiserver
