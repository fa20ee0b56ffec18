// Tests that power cuts lose no acknowledged write. The power fails at any call to a simulated file system, also during
// compaction or opening, and data that was not synced is lost or damaged.
#include <doctest/doctest.h>
#include <fmt/ranges.h>

#include "apiserver/storage/disk_runners.hpp"
#include "apiserver/storage/log_store.hpp"
#include "apiserver/storage/sqlite_disk.hpp"
#include "clusters/faults/sqlite_power_loss_vfs.hpp"
#include "tests/storage/sim_world.hpp"
#include "tests/storage/store_ledger.hpp"
#include "tests/support/effort.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr std::size_t kKeys = 24;
const int kDatabases = effort(3, 100);
constexpr int kCuts = 10;  // power cuts per database

std::unique_ptr<LogStore> open_store(SimWorld& world, const simulator::PowerLossVfs& vfs, Rng& rng,
                                     const std::string& synchronous, std::string* error) {
  SqliteDiskOptions options;
  options.vfs = vfs.name();
  options.synchronous = synchronous;
  options.checkpoint_pages = rng.below(2) == 0 ? 20 : 150;
  DiskContents contents;
  auto disk = SqliteDisk::open("/data", options, contents);
  if (!disk) {
    *error = disk.error().message();
    return nullptr;
  }
  DiskTimes times;
  times.append = 300us;
  times.read = 20us;
  times.compact = 200us;
  times.checkpoint = 500us;
  LogStoreLimits limits;
  limits.commit.group_rows = 12;
  limits.recent_changes = 10;
  limits.compaction_rows = 16;
  auto runner = std::make_unique<TimedRunner>(world.loop, times);
  return std::make_unique<LogStore>(world.env.executor, std::move(*disk), std::move(runner), contents, limits);
}

// The latest revision of each key, as the writers know it. They share it, so it is sometimes outdated, which leads to
// conflicts.
struct KnownKeys {
  std::map<std::string, Revision> latest;
};

std::string random_text(Rng& rng) {
  std::size_t size = rng.below(8) == 0 ? 3000 + rng.below(9000) : rng.below(400);
  return rng.word(size, "abcdefghij");
}

awaitable<void> write_load(const Env* env, Store* store, StoreLedger* ledger, KnownKeys* known_keys, Rng rng) {
  for (;;) {
    std::string name = fmt::format("pod-{}", rng.below(kKeys));
    Revision expected = known_keys->latest[name];
    bool is_delete = expected != 0 && rng.below(4) == 0;
    std::string text = random_text(rng);
    Write write = is_delete ? delete_pod(name, expected, text) : put_pod(name, expected, text);
    auto kind = write.kind;
    std::string value = text_of(*write.object);
    auto result = co_await store->commit(std::move(write));
    if (result) {
      ledger->know(*result, StoreLedger::Entry{pod_key(name), kind, value});
      known_keys->latest[name] = is_delete ? 0 : *result;
    } else if (result.error().code() != 409) {
      co_return;
    }
    if (rng.below(3) == 0) {
      Duration pause = std::chrono::microseconds(rng.below(700));
      co_await sleep_for(*env, pause);
    }
  }
}

awaitable<void> follow_load(Store* store, StoreLedger* ledger, Revision from) {
  for (;;) {
    auto changes = co_await store->changes_after(from, 5);
    if (!changes && changes.error().code() == 410) {
      from = store->compacted();
      continue;
    }
    if (!changes) co_return;
    for (const Change& change : *changes) ledger->know(change);
    from = changes->back().revision;
  }
}

awaitable<void> read_load(const Env* env, Store* store, StoreLedger* ledger, Rng rng) {
  for (;;) {
    Duration pause = std::chrono::microseconds(200 + rng.below(500));
    co_await sleep_for(*env, pause);
    if (store->current() == 0) continue;
    auto change = co_await store->change_at(1 + rng.below(store->current()), "");
    if (change) ledger->know(*change);
    if (!change && change.error().code() != 410) co_return;
  }
}

awaitable<void> compact_load(const Env* env, Store* store, StoreLedger* ledger, Rng rng) {
  for (;;) {
    Duration pause = std::chrono::microseconds(rng.below(3000));
    co_await sleep_for(*env, pause);
    Revision target = ledger->complete() - rng.below(std::min<Revision>(ledger->complete(), 8) + 1);
    ledger->asked_compaction(target);
    auto done = co_await store->compact(target);
    if (!done) co_return;
    ledger->got_compaction(target);
  }
}

// One database that goes through several power cuts.
class PowerLossRun {
 public:
  PowerLossRun(std::uint64_t seed, std::string synchronous)
      : rng_(seed), synchronous_(std::move(synchronous)), vfs_(fmt::format("power-{}-{}", synchronous_, seed)) {}

  // Runs a load until the power fails, reopens the store, and returns the problems found in it.
  std::vector<std::string> cut() {
    ++round_;
    // Some cuts happen while the file is created or opened, most during the load.
    vfs_.cut_after(1 + rng_.below(rng_.below(8) == 0 ? 30 : 900));
    {
      SimWorld world(rng_.next());
      std::string error;
      auto store = open_store(world, vfs_, rng_, synchronous_, &error);
      if (!store && !vfs_.is_off()) return {error};
      if (store) load(world, *store);
    }
    vfs_.restore(rng_);
    SimWorld world;
    std::string error;
    auto store = open_store(world, vfs_, rng_, synchronous_, &error);
    if (!store) return {error};
    acknowledged_ = ledger_.size();
    auto problems = world.run(check_reopened(store.get(), &ledger_));
    known_keys_.latest.clear();
    for (const auto& [revision, entry] : ledger_.known()) {
      known_keys_.latest[entry.key.substr(pod_key("").size())] = entry.kind == Change::Kind::kPut ? revision : 0;
    }
    return problems;
  }

  std::size_t acknowledged() const { return acknowledged_; }
  Revision compacted() const { return ledger_.compacted(); }

 private:
  void load(SimWorld& world, LogStore& store) {
    const Env& env = world.env;
    Rng rng = rng_.fork(std::to_string(round_));
    for (int i = 0; i < 10; ++i) {
      world.spawn(write_load(&env, &store, &ledger_, &known_keys_, rng.fork(fmt::format("writer-{}", i))));
    }
    world.spawn(follow_load(&store, &ledger_, store.compacted()));
    world.spawn(read_load(&env, &store, &ledger_, rng.fork("reader")));
    if (rng.below(3) != 0) world.spawn(compact_load(&env, &store, &ledger_, rng.fork("compaction")));
    world.loop.run_until(world.loop.now() + 1h, [this] { return vfs_.is_off(); });
    CHECK(vfs_.is_off());
    world.stop();
    CHECK(world.group.failures() == 0);
  }

  Rng rng_;
  std::string synchronous_;
  simulator::PowerLossVfs vfs_;
  StoreLedger ledger_;
  KnownKeys known_keys_;
  int round_ = 0;
  std::size_t acknowledged_ = 0;
};

}  // namespace

TEST_CASE("power cuts lose no acknowledged write") {
  std::size_t acknowledged = 0, compacted = 0;
  for (int seed = 1; seed <= kDatabases; ++seed) {
    PowerLossRun run(static_cast<std::uint64_t>(seed), "FULL");
    for (int i = 0; i < kCuts; ++i) {
      auto problems = run.cut();
      INFO("database ", seed, ", cut ", i);
      REQUIRE_MESSAGE(problems.empty(), fmt::format("{}", fmt::join(problems, "\n")));
    }
    acknowledged += run.acknowledged();
    compacted += run.compacted() != 0;
  }
  // Without enough load, the test would prove nothing.
  CHECK(acknowledged > 500 * static_cast<std::size_t>(kDatabases));
  CHECK(compacted > static_cast<std::size_t>(kDatabases) / 2);
  MESSAGE("acknowledged or read: ", acknowledged, ", databases with compactions: ", compacted);
}

TEST_CASE("if not every group is synced, power cuts lose writes, and this test detects it") {
  std::string synchronous;
  SUBCASE("OFF") {
    synchronous = "OFF";
  }
  SUBCASE("NORMAL: only checkpoints are synced") {
    synchronous = "NORMAL";
  }
  const int databases = effort(5, 30);
  int losses = 0;
  std::string example;
  for (int seed = 1; seed <= databases; ++seed) {
    PowerLossRun run(static_cast<std::uint64_t>(seed), synchronous);
    for (int i = 0; i < 3; ++i) {
      auto problems = run.cut();
      if (problems.empty()) continue;
      ++losses;
      example = problems.back();
      break;  // this database is broken now
    }
  }
  CHECK(losses > 0);
  MESSAGE(synchronous, ": ", losses, " of ", databases, " databases lost something, such as: ", example);
}

}  // namespace kubeloop::apiserver
