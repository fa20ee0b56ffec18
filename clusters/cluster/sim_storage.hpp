// The hub's disk in virtual time. Its durable contents survive every death of the hub; each new hub opens a new store
// on it. The medium is an in-memory log, or SQLite on an in-memory file system that loses unsynced writes. The disk can
// be full, slow, or lose power at a chosen call. Owned by the virtual cluster.
#pragma once
#include <functional>
#include <memory>
#include <string>

#include "apiserver/storage/disk_runners.hpp"
#include "apiserver/storage/log_store.hpp"
#include "apiserver/storage/memory_store.hpp"
#include "clusters/cluster/virtual_options.hpp"
#include "clusters/observe/observer.hpp"
#include "libs/base/env.hpp"

namespace kubeloop::simulator {

class PowerLossVfs;

class SimStorage {
 public:
  // `observer` may be null. `on_power_cut` is called when the power fails; it must prevent the dying hub from answering
  // any more requests.
  SimStorage(const Env& env, Medium medium, Observer* observer, std::function<void()> on_power_cut);
  ~SimStorage();

  // Writes the first objects, before any store is open.
  Result<void> fill(std::vector<apiserver::Change> objects);
  // Opens a store on the durable contents. The previous store must be destroyed. Fails when the disk cannot be read.
  Result<std::unique_ptr<apiserver::LogStore>> open();
  // Simulates the sudden death of the process: from now on nothing is written. Call it before the store is destroyed.
  void crash();

  void set_full(bool is_full);
  // How long a group commit takes; zero: the default.
  void set_slow(Duration append);
  // The power fails at the `calls`-th modifying call from now: after it was carried out, or before. With SQLite these
  // are calls to the file system, and unsynced writes survive at random, also in part.
  void cut_power(std::uint64_t calls, bool is_carried_out);
  void cancel_power_cut();

  // Reads all objects that are stored now. Works while the hub runs and while it is dead.
  Result<StoredObjects> read_all();

 private:
  class OpenDisk;
  apiserver::DiskTimes times() const;
  Result<std::unique_ptr<apiserver::Disk>> open_medium(apiserver::DiskContents& contents);
  // Counts a modifying call. True when the power fails with it.
  bool count_call();
  void lose_power();
  void notify_observer(const apiserver::Change& change);

  const Env& env_;
  Medium medium_;
  Observer* observer_;
  std::function<void()> on_power_cut_;
  Rng rng_;
  apiserver::MemoryDisk durable_;      // for Medium::kMemory
  std::unique_ptr<PowerLossVfs> vfs_;  // for Medium::kSqlite
  apiserver::Disk* open_disk_ = nullptr;
  apiserver::TimedRunner* runner_ = nullptr;  // of the open store
  apiserver::Revision last_reported_ = 0;
  Duration slow_append_{};
  bool is_full_ = false;
  bool is_off_ = false;  // until the store is opened again
  bool is_power_lost_ = false;
  bool is_cut_carried_out_ = false;
  std::uint64_t calls_to_cut_ = 0;
};

}  // namespace kubeloop::simulator
