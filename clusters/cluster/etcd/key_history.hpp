// The data of a simulated etcd: every version of every key since the last compaction. Pure.
#pragma once
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "libs/etcd/client.hpp"

namespace kubeloop::simulator {

class KeyHistory {
 public:
  etcd::Revision revision() const { return revision_; }

  etcd::Answer<etcd::RangeResponse> range(const etcd::RangeRequest& request) const;
  etcd::TransactionResponse transact(const etcd::Transaction& transaction);
  // Deletes the keys that were last put with this lease, in one revision.
  void end_lease(etcd::LeaseId lease);
  etcd::Answer<void> compact(etcd::Revision revision);
  // The events of these keys from revision `first` to `last`, both included.
  etcd::Answer<std::vector<etcd::Event>> events(const etcd::KeyRange& keys, etcd::Revision first,
                                                etcd::Revision last) const;

 private:
  // Null if the key did not exist then.
  const etcd::KeyValue* find(const std::string& key, etcd::Revision revision) const;
  bool holds(const etcd::Compare& compare) const;
  // Records it with the revision after the current one.
  void change(const etcd::Operation& operation);

  etcd::Revision revision_ = 1, compacted_ = 0;
  std::map<std::string, std::deque<etcd::Event>> versions_;  // the oldest first
  std::deque<std::pair<etcd::Revision, std::string>> log_;   // which key has changed, since the compaction
};

}  // namespace kubeloop::simulator
