// The stores that etcd stands for in a kubeadm cluster in virtual time: logs in memory, numbered from 1, which outlive
// the API servers that open them. Their rows are as on a disk, so what is encrypted stays so.
#pragma once
#include <deque>
#include <set>

#include "apiserver/storage/encryption.hpp"
#include "clusters/cluster/shared_memory_disk.hpp"

namespace kubeloop::simulator {

// A store as one API server has opened it.
class OpenedMemoryStore final : public apiserver::LogStore {
 public:
  // `medium` is a part of `disk`.
  OpenedMemoryStore(const Env& env, std::unique_ptr<apiserver::Disk> disk, SharedMemoryDisk& medium,
                    const apiserver::DiskContents& contents, std::set<apiserver::Revision> stale);

  bool is_stale(apiserver::Revision revision) const override { return stale_.contains(revision); }
  // From now on it writes nothing, as after the death of its process.
  void close() { medium_.close(); }

 private:
  SharedMemoryDisk& medium_;
  std::set<apiserver::Revision> stale_;
};

class MemoryStores {
 public:
  // Store 1 begins with `objects`.
  explicit MemoryStores(const std::vector<apiserver::Change>& objects);

  // These three are as in DaemonHost.
  Result<std::string> add();
  std::string newest() const { return std::to_string(logs_.size()); }
  bool has(const std::string& name) const { return index_of(name).has_value(); }

  // Fails if an object needs a key that `keys` lacks. The result must not outlive this object.
  Result<std::unique_ptr<OpenedMemoryStore>> open(const std::string& name, const Env& env,
                                                  apiserver::EncryptionConfiguration keys);
  // See apiserver/system/store_tool.hpp.
  Result<std::string> use_tool(const std::string& name, const std::vector<std::string>& arguments,
                               std::string_view input);

 private:
  struct StoreLog {
    apiserver::MemoryDisk disk;
    bool may_have_encrypted_rows = false;
  };
  std::optional<std::size_t> index_of(const std::string& name) const;

  std::deque<StoreLog> logs_;
};

}  // namespace kubeloop::simulator
