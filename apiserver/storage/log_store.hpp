// LogStore: the Store that memory_store.hpp and sqlite_store.hpp are based on. It commits writes to a Disk in groups,
// keeps the latest changes in memory, and compacts the log in small steps between the groups. A change is visible and
// answered only once it is durable. It runs on its owner's executor (one thread) and leaves blocking calls to the
// DiskRunner. After a disk error it is read-only until recover() succeeds.
#pragma once
#include <boost/asio/any_io_executor.hpp>

#include <memory>

#include "apiserver/storage/committer.hpp"
#include "apiserver/storage/disk.hpp"
#include "apiserver/storage/store.hpp"

namespace kubeloop::apiserver {

struct LogStoreLimits {
  Committer::Limits commit;
  std::size_t recent_changes = 4096;  // kept in memory; older ones are read from the disk
  std::size_t recent_bytes = 32u << 20;
  std::size_t waiting_reads = 4096;    // further reads are answered 429
  std::size_t compaction_rows = 1000;  // per step
};

class LogStore : public Store {
 public:
  // Counted since the store was opened.
  struct Counts {
    std::uint64_t groups = 0;
    std::uint64_t rows = 0;
    std::uint64_t largest_group = 0;
    std::uint64_t compaction_steps = 0;
  };

  // `contents` is what `disk` contained when it was opened. Continues an interrupted compaction at once.
  LogStore(asio::any_io_executor executor, std::unique_ptr<Disk> disk, std::unique_ptr<DiskRunner> runner,
           const DiskContents& contents, LogStoreLimits limits);
  // Waits for the running disk call. Callers that still wait get a 500.
  ~LogStore() override;

  awaitable<Result<Revision>> commit(Write write) override;
  awaitable<Result<Base>> base() override;
  awaitable<Result<std::vector<Change>>> changes_after(Revision revision, std::size_t limit) override;
  awaitable<Result<Change>> change_at(Revision revision, std::string key) override;
  awaitable<Result<void>> compact(Revision revision) override;
  Revision current() const override;
  Revision compacted() const override;
  std::string write_error() const override;
  awaitable<Result<void>> recover() override;
  Counts counts() const;

 private:
  struct State;
  std::shared_ptr<State> state_;
};

}  // namespace kubeloop::apiserver
