// Decides which writes are accepted (compare-and-set on each key), gives them revisions, and puts them into groups that
// are committed together. A pure state machine: the LogStore calls submit() for each write, start_group() when the disk
// is free, finish_group() when the group is durable, and take_answers() after each of these calls. Guarantees that no
// write is answered before it is durable, and that no revision is used twice.
#pragma once
#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <vector>

#include "apiserver/storage/disk.hpp"
#include "apiserver/storage/store.hpp"

namespace kubeloop::apiserver {

class Committer {
 public:
  struct Limits {
    std::size_t group_rows = 500;
    std::size_t group_bytes = 16u << 20;
    std::size_t waiting_rows = 20'000;  // further writes are answered 429
    std::size_t waiting_bytes = 128u << 20;
  };
  using WriteId = std::uint64_t;
  struct Answer {
    WriteId id = 0;
    Result<Revision> result;
  };

  Committer(Limits limits, const DiskContents& contents);

  // take_answers() returns the write's answer: at once for an error (409, 429, 500), else when its group is durable.
  WriteId submit(Write write);

  // Returns the next group, with revisions, in the order of submission. Empty when no write waits or a group is being
  // written.
  std::vector<Change> start_group();
  // Call it when the group is durable. Answers its writes, then accepts or refuses the writes that waited for the same
  // keys.
  void finish_group();
  // Call it when the disk has failed. Answers all waiting and later writes with 500.
  void abort(const Status& reason);
  // Call it when the disk can be written again: accepts writes from now on.
  void resume();

  std::vector<Answer> take_answers();

  Revision current() const { return current_; }        // the last durable revision
  const std::string& error() const { return error_; }  // "" while writing is possible
  bool has_work() const { return group_.empty() && !queue_.empty(); }
  bool has_only_heartbeats() const;  // among the writes that wait for a group

 private:
  struct Waiting {
    WriteId id = 0;
    Write write;
  };
  struct KeyRevisions {
    Revision revision = 0;
    Revision create_revision = 0;
  };

  void decide(Waiting waiting);
  void answer(WriteId id, Result<Revision> result);
  Change make_change(Write& write);  // takes its content

  Limits limits_;
  std::unordered_map<std::string, KeyRevisions> key_revisions_;  // the durable state; never iterated
  std::deque<Waiting> queue_;                                    // accepted, for the next groups
  std::vector<WriteId> group_ids_;
  std::vector<Change> group_;                                     // being written
  std::unordered_set<std::string> in_flight_;                     // the keys in queue_ and group_
  std::unordered_map<std::string, std::deque<Waiting>> blocked_;  // writes that wait for a key in flight
  std::vector<Answer> answers_;
  std::size_t waiting_rows_ = 0;
  std::size_t waiting_bytes_ = 0;
  WriteId last_id_ = 0;
  Revision current_ = 0;
  Revision last_assigned_ = 0;
  std::string error_;
};

}  // namespace kubeloop::apiserver
