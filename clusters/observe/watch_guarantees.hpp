// Checker "watch-guarantees": checks every watch of the hub, line by line, for what etcd guarantees (bookmarkable,
// ordered, unique, atomic, reliable, resumable). After its first violation a stream is not checked any more.
#pragma once
#include <map>

#include "clusters/observe/checker.hpp"
#include "clusters/observe/watch_log.hpp"

namespace kubeloop::simulator {

class WatchGuarantees final : public Checker {
 public:
  std::string_view name() const override { return "watch-guarantees"; }
  std::string_view rule() const override {
    return "each event of a watch is the next commit that its resource, namespace and selectors select, with the right "
           "type and bytes; none is left out, sent twice, or sent after a bookmark with its revision; a watch without "
           "a resourceVersion begins with all objects as of the revision in its first bookmark";
  }
  void check(const Commit& commit) override;
  void skipped(apiserver::Revision revision) override { head_ = revision; }
  void watch_opened(const WatchOpened& watch, Instant at) override;
  void watch_line(const WatchLine& line, Instant at) override;
  void watch_ended(std::uint64_t stream, Instant at) override;
  void came_to_rest(const StoredObjects& objects, Instant at) override;

 private:
  enum class Phase { kInitial, kFollowing, kUnchecked };
  struct Stream {
    std::string title;  // "the watch of pods by scheduler (from 12)"
    std::string resource;
    WatchSelection selection;
    WatchLog* log = nullptr;
    Phase phase = Phase::kUnchecked;
    apiserver::Revision start = 0;
    apiserver::Revision position = 0;                    // the last revision that was delivered or named by a bookmark
    std::uint64_t index = 0;                             // in the log; all entries before it have been dealt with
    std::map<std::string, apiserver::Revision> initial;  // by object name
  };
  void fail(Stream& stream, std::string text, apiserver::Revision revision, Instant at);
  const LoggedCommit* find_next(Stream& stream) const;
  void begin_following(Stream& stream, apiserver::Revision revision);
  void take_initial(Stream& stream, const WatchLine& line, Instant at);
  void check_initial(Stream& stream, apiserver::Revision revision, Instant at);
  std::map<std::string, apiserver::Revision> state_at(const Stream& stream, apiserver::Revision revision) const;
  void take_bookmark(Stream& stream, const WatchLine& line, Instant at);
  void take_change(Stream& stream, const WatchLine& line, Instant at);

  std::map<std::string, WatchLog, std::less<>> logs_;  // by resource
  std::map<std::uint64_t, Stream> streams_;            // open streams by number
  apiserver::Revision head_ = 0;
};

}  // namespace kubeloop::simulator
