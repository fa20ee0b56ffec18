// What the driver changes in etcd: transactions that compare revisions, the leases of keys that expire, and compaction.
#include <fmt/format.h>

#include <algorithm>

#include "apiserver/storage/etcd/driver_state.hpp"
#include "libs/api/status.hpp"
#include "libs/base/worker_thread.hpp"

namespace kubeloop::apiserver::etcd_driver {
namespace {

bool is_etcd_full(const etcd::Error& error) {
  return error.kind == etcd::Error::Kind::kNoSpace || error.kind == etcd::Error::Kind::kFilledUp;
}

using Compare = etcd::Compare;

// As in Kubernetes, a lease serves the writes of a twentieth of its time, at most of a minute, and is that much longer.
constexpr std::int64_t kLeaseShare = 20;
constexpr std::int64_t kLongestLeaseReuseSeconds = 60;
constexpr std::size_t kMostKeptLeases = 8;
// So that the end of a lease is not one huge revision.
constexpr std::size_t kMostKeysOfLease = 1000;

// The Status of a write that has failed. Also notes that etcd is full.
Status failed_write(DriverState& driver, const etcd::Error& error) {
  using enum etcd::Error::Kind;
  if (error.kind == kOutcomeUnknown) {
    return api::timeout("etcd has not confirmed the write, so it may or may not be applied: " + error.message);
  }
  if (error.kind == kTooLarge) return api::too_large(error.message);
  if (!is_etcd_full(error)) return etcd_unavailable(error.message);
  driver.full = error.message;
  const char* doubt = error.kind == kFilledUp ? ", and the write may or may not be applied" : "";
  return Status(500, "InternalError", fmt::format("etcd is full{}: {}", doubt, error.message));
}

awaitable<Result<etcd::LeaseId>> lease_until(DriverPtr driver, std::int64_t expires_at_ms, Instant deadline) {
  const Instant now = driver->env.clock.now();
  std::erase_if(driver->leases,
                [&](const auto& lease) { return lease.used_until < now || lease.keys >= kMostKeysOfLease; });
  const std::int64_t now_ms = driver->env.clock.wall().time_since_epoch() / 1ms;
  const std::int64_t seconds = std::max<std::int64_t>(1, (expires_at_ms - now_ms + 999) / 1000);
  const std::int64_t reuse = std::min(seconds / kLeaseShare, kLongestLeaseReuseSeconds);
  for (auto& lease : driver->leases) {
    const std::int64_t excess_ms = lease.ends_at_ms - expires_at_ms;
    if (excess_ms < 0 || excess_ms > (reuse + 1) * 1000) continue;
    ++lease.keys;
    co_return lease.id;
  }
  const auto granted = co_await driver->client->grant_lease(seconds + reuse, deadline);
  if (!granted) {
    etcd::Error error = granted.error();
    if (error.kind == etcd::Error::Kind::kOutcomeUnknown) error.kind = etcd::Error::Kind::kNotApplied;  // the write
    co_return failure(failed_write(*driver, error));
  }
  if (driver->leases.size() >= kMostKeptLeases) driver->leases.erase(driver->leases.begin());
  driver->leases.push_back({*granted, now_ms + (seconds + reuse) * 1000, now + std::chrono::seconds(reuse)});
  co_return *granted;
}

// Announces the puts of one transaction to the follower. Withdraws those whose events it cannot expect any more.
class AnnouncedPuts {
 public:
  explicit AnnouncedPuts(DriverState& driver) : driver_(driver) {}
  AnnouncedPuts(const AnnouncedPuts&) = delete;
  ~AnnouncedPuts() {
    for (const auto& [key, put] : puts_) {
      if (put->revision > driver_.mirror.position()) continue;
      const auto [begin, end] = driver_.own_puts.equal_range(key);
      const auto found = std::find_if(begin, end, [&own = put](const auto& entry) { return entry.second == own; });
      if (found != end) driver_.own_puts.erase(found);
    }
  }

  void add(const etcd::Operation& operation, const Write& write) {
    auto put =
        std::make_shared<OwnPut>(OwnPut{std::hash<std::string>()(operation.value), 0, write.header, write.object});
    driver_.own_puts.emplace(operation.key, put);
    puts_.emplace_back(operation.key, std::move(put));
  }
  void confirm(Revision revision) {
    for (const auto& [key, put] : puts_) put->revision = revision;
  }

 private:
  DriverState& driver_;
  std::vector<std::pair<std::string, std::shared_ptr<OwnPut>>> puts_;
};

awaitable<Result<etcd::Operation>> operation_of(DriverPtr driver, const Write* write, Instant deadline) {
  etcd::Operation operation;
  operation.key = driver->codec.etcd_key(write->key);
  operation.kind = write->kind == Change::Kind::kDelete ? etcd::Operation::Kind::kDelete : etcd::Operation::Kind::kPut;
  if (operation.kind == etcd::Operation::Kind::kDelete) co_return operation;
  const api::StoredTextPtr text = write->object->stored();
  auto encode = [&] { return driver->codec.encode(write->key, *text); };
  auto value = co_await run_aside(driver->worker, text->json.size(), encode);
  if (!value) co_return failure(std::move(value.error()));
  operation.value = std::move(*value);
  if (write->expires_at_ms == 0) co_return operation;
  const auto lease = co_await lease_until(driver, write->expires_at_ms, deadline);
  if (!lease) co_return failure(lease.error());
  operation.lease = *lease;
  co_return operation;
}

Status write_conflict(const Write& write) {
  return Status(409, "Conflict", fmt::format("{} is not at revision {}", write.key, write.expected));
}

}  // namespace

awaitable<Result<Revision>> write_to_etcd(DriverPtr driver, std::vector<Write> writes, std::vector<Guard> guards) {
  const Instant deadline = driver->after(kWriteLimit);
  for (bool is_first_attempt = true;; is_first_attempt = false) {
    if (driver->is_closed) co_return failure(store_closed());
    etcd::Transaction transaction;
    AnnouncedPuts announced(*driver);
    for (const Write& write : writes) {
      if (write.kind == Change::Kind::kDelete && write.expected == 0) co_return failure(write_conflict(write));
      auto operation = co_await operation_of(driver, &write, deadline);
      if (!operation) co_return failure(std::move(operation.error()));
      if (operation->kind == etcd::Operation::Kind::kPut) announced.add(*operation, write);
      transaction.compares.push_back({Compare::Target::kModRevision, operation->key, write.expected});
      transaction.on_success.push_back(std::move(*operation));
    }
    for (const Guard& guard : guards) {
      transaction.compares.push_back(
          {Compare::Target::kModRevision, driver->codec.etcd_key(guard.key), guard.revision});
    }
    // The revisions that the writes expect belong to a history that is gone.
    if (driver->is_restored || driver->needs_new_base)
      co_return failure(etcd_unavailable("its objects are being read again"));
    const Revision before = driver->heard;
    const auto answer = co_await driver->client->transact(std::move(transaction), deadline);
    if (!answer && answer.error().kind == etcd::Error::Kind::kLeaseNotFound && is_first_attempt) {
      driver->leases.clear();
      continue;
    }
    if (!answer) co_return failure(failed_write(*driver, answer.error()));
    driver->hear(answer->revision, before);
    if (!answer->has_succeeded) co_return failure(write_conflict(writes.front()));
    announced.confirm(answer->revision);
    for (const Write& write : writes) {
      if (write.object && write.object->revision() == 0) write.object->set_revision(answer->revision);
    }
    co_return answer->revision;
  }
}

// The servers agree as kube-apiserver's do: that one compacts which finds the key as it was when it last looked.
awaitable<Result<void>> compact_etcd(DriverPtr driver, Revision revision) {
  revision = std::min(revision, driver->heard);
  if (revision <= driver->compacted) co_return Result<void>();
  const std::string key(kCompactionKey);
  etcd::Transaction claim;
  claim.compares.push_back({Compare::Target::kVersion, key, driver->compaction_version});
  claim.on_success.push_back({etcd::Operation::Kind::kPut, key, std::to_string(revision)});
  claim.on_failure.push_back({etcd::Operation::Kind::kGet, key});
  const Revision before = driver->heard;
  const auto claimed = co_await driver->client->transact(std::move(claim), driver->after(kWriteLimit));
  // A full etcd takes no claim, and needs the compaction most.
  if (!claimed && !is_etcd_full(claimed.error())) co_return failure(etcd_unavailable(claimed.error().message));
  if (claimed) {
    driver->hear(claimed->revision, before);
    if (!claimed->has_succeeded) {
      driver->compaction_version = claimed->found.empty() ? 0 : claimed->found.front().version;
      co_return Result<void>();
    }
    ++driver->compaction_version;
  }
  driver->compacted = std::max(driver->compacted, revision);
  const auto done = co_await driver->client->compact(revision, driver->after(kWriteLimit));
  if (done || done.error().kind == etcd::Error::Kind::kCompacted) co_return Result<void>();
  co_return failure(etcd_unavailable(done.error().message));
}

// A full etcd refuses every transaction that has a put, even one that would never run.
awaitable<void> check_for_space(DriverPtr driver) {
  const std::string key = driver->codec.root() + "health";
  etcd::Transaction never;
  never.compares.push_back({Compare::Target::kVersion, key, 0});
  never.compares.push_back({Compare::Target::kVersion, key, 1});
  never.on_success.push_back({etcd::Operation::Kind::kPut, key});
  const auto answer = co_await driver->client->transact(std::move(never), driver->after(kReadLimit));
  if (answer) driver->full.clear();
}

}  // namespace kubeloop::apiserver::etcd_driver
