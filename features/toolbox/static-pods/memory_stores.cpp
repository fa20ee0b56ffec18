// Opens the logs of MemoryStores for an API server, and reads and fills them for the store tool.
#include "features/toolbox/static-pods/memory_stores.hpp"

#include <algorithm>

#include "apiserver/storage/disk_runners.hpp"
#include "apiserver/system/store_tool.hpp"
#include "features/toolbox/control-plane/daemon_rules.hpp"
#include "features/toolbox/control-plane/local_daemons.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator {
namespace {

std::unique_ptr<apiserver::DiskRunner> memory_store_runner(Clock& clock) {
  const apiserver::MemoryStoreOptions usual;
  const apiserver::DiskTimes times{usual.commit_latency, usual.read_latency, usual.compaction_latency};
  return std::make_unique<apiserver::TimedRunner>(clock, times);
}

void erase_memory_history(apiserver::MemoryDisk& disk, apiserver::Revision revision) {
  std::ignore = disk.compact_step(revision, SIZE_MAX);  // in memory it cannot fail
}

apiserver::SqliteState state_of_memory_disk(apiserver::MemoryDisk& disk) {
  const apiserver::DiskContents contents = disk.contents();
  apiserver::SqliteState state;
  state.revision = contents.current;
  for (const auto& key : contents.keys) state.rows.emplace(key.key, disk.read(key.revision).value());
  return state;
}

Result<void> fill_memory_disk(apiserver::MemoryDisk& disk, const apiserver::ToolStore::Rows& rows,
                              apiserver::Revision revision) {
  if (disk.contents().current != 0) return failure(409, "Conflict", "the store is not empty");
  for (const auto& [key, given] : rows) {
    apiserver::Change row = *given;
    row.object = std::make_shared<const api::Object>(row.object->stored(), row.revision);
    if (auto written = disk.append(std::span(&row, 1)); !written) return failure(written.error());
  }
  erase_memory_history(disk, revision);
  return {};
}

}  // namespace

OpenedMemoryStore::OpenedMemoryStore(const Env& env, std::unique_ptr<apiserver::Disk> disk, SharedMemoryDisk& medium,
                                     const apiserver::DiskContents& contents, std::set<apiserver::Revision> stale)
    : LogStore(env.executor, std::move(disk), memory_store_runner(env.clock), contents, apiserver::LogStoreLimits()),
      medium_(medium),
      stale_(std::move(stale)) {}

MemoryStores::MemoryStores(const std::vector<apiserver::Change>& objects) {
  std::ignore = logs_.emplace_back().disk.append(objects);  // in memory it cannot fail
}

Result<std::string> MemoryStores::add() {
  if (std::ssize(logs_) == kubelet_sim::kMaxStores) return kubelet_sim::too_many_stores();
  logs_.emplace_back();
  return newest();
}

std::optional<std::size_t> MemoryStores::index_of(const std::string& name) const {
  const auto number = parse_number<std::size_t>(name).value_or(0);
  if (number == 0 || number > logs_.size()) return std::nullopt;
  return number - 1;
}

Result<std::unique_ptr<OpenedMemoryStore>> MemoryStores::open(const std::string& name, const Env& env,
                                                              apiserver::EncryptionConfiguration keys) {
  const auto index = index_of(name);
  if (!index) return kubelet_sim::missing_store(name);
  StoreLog& log = logs_[*index];
  auto shared = std::make_unique<SharedMemoryDisk>(log.disk);
  SharedMemoryDisk& medium = *shared;
  std::unique_ptr<apiserver::Disk> disk = std::move(shared);
  apiserver::StaleRows stale;
  log.may_have_encrypted_rows |= !keys.entries.empty();
  if (log.may_have_encrypted_rows) {
    const apiserver::DiskContents before = log.disk.contents();
    auto found = apiserver::find_stale_rows(log.disk, before, keys);
    if (!found) return failure(found.error());
    stale = std::move(*found);
    if (stale.has_superseded) erase_memory_history(log.disk, before.current);
    disk = apiserver::make_encrypted_disk(std::move(disk), std::move(keys));
  }
  return std::make_unique<OpenedMemoryStore>(env, std::move(disk), medium, log.disk.contents(),
                                             std::move(stale.current));
}

Result<std::string> MemoryStores::use_tool(const std::string& name, const std::vector<std::string>& arguments,
                                           std::string_view input) {
  const auto index = index_of(name);
  apiserver::ToolStore store;
  store.read = [&]() -> Result<apiserver::SqliteState> {
    if (!index) return kubelet_sim::missing_store(name);
    return state_of_memory_disk(logs_[*index].disk);
  };
  store.fill = [&](const apiserver::ToolStore::Rows& rows, apiserver::Revision revision) -> Result<void> {
    if (!index) return kubelet_sim::missing_store(name);
    logs_[*index].may_have_encrypted_rows = true;
    return fill_memory_disk(logs_[*index].disk, rows, revision);
  };
  return apiserver::use_store_tool_on(store, arguments, input);
}

}  // namespace kubeloop::simulator
