// Watches the kinds that checks need, and passes every change of their objects to its listeners in order of revisions,
// also across kinds (revision_merge.hpp says what is guaranteed). It lists, watches from there, and resumes after a
// broken stream; after 410 Gone it lists again, and missed_changes() reports the gap. Its requests do not appear in the
// story.
#pragma once
#include <map>
#include <set>
#include <string>
#include <vector>

#include "clusters/flow/flow_record.hpp"
#include "clusters/spec/cluster_view.hpp"
#include "libs/api/resource.hpp"
#include "libs/base/env.hpp"
#include "libs/base/signal.hpp"
#include "libs/base/task_group.hpp"
#include "libs/client/api_client.hpp"
#include "libs/http/transport.hpp"
#include "scenario-runner/checks/read_view.hpp"
#include "scenario-runner/checks/revision_merge.hpp"

namespace kubeloop::simulator {

// Receives all changes in order. Called from the watch's own coroutine.
class ViewListener {
 public:
  virtual ~ViewListener() = default;
  virtual void on_change(const ClusterView& view, const ViewChange& change) = 0;
  // Called after a change, or after all changes from one list. Only then is the view a state that the cluster has had.
  virtual void on_settled(const ClusterView& view) = 0;
  virtual void on_commit(const FlowEvent& event) {}
};

class ClusterWatch {
 public:
  // `transport` and `flow` must outlive the watch. With `replays_history` it begins with the changes that the hub still
  // has, instead of with the current objects.
  ClusterWatch(const Env& env, http::Transport& transport, FlowRecord& flow, bool replays_history = false);
  // Follows only the objects that `check` reads, and only their latest states: changes are held back until
  // apply_latest(). `check` must outlive the watch.
  ClusterWatch(const Env& env, http::Transport& transport, const Check& check);
  ~ClusterWatch();
  ClusterWatch(const ClusterWatch&) = delete;

  // Call once. `tasks` must end before this is destroyed.
  void start(TaskGroup& tasks);
  // Starts to follow these kinds and returns when the view has them. 504 after kTimeout.
  awaitable<Result<void>> follow(std::vector<api::Resource> kinds);
  // Waits until the view has everything that has been written by now, for at most kTimeout.
  awaitable<void> catch_up();

  // For the watch of one check. False if the view may be incomplete, because a stream is not open.
  bool apply_latest();

  const ClusterView& view() const { return view_; }
  // `listener` receives the changes from now on. Remove it before it is destroyed.
  void add(ViewListener& listener) { listeners_.insert({next_listener_++, &listener}); }
  void remove(ViewListener& listener);
  // Describes the changes that were not seen; "" = none.
  std::string missed_changes() const;

  static constexpr Duration kTimeout = std::chrono::seconds(30);

 private:
  struct Stream {
    std::string name;  // in the view
    std::string group, version, plural, kind;
    bool is_namespaced = false;
    std::string namespace_;    // "" = all
    std::string selectors;     // as parameters of a query
    bool is_open = false;
    bool is_unserved = false;  // a custom kind whose last request got a 404
    bool is_listed = false;
    bool is_in_view = false;
    std::uint64_t revision = 0;    // last one received
    std::uint64_t in_view_at = 0;  // the view is complete from this revision on
    std::map<std::string, client::WatchEvent> latest;  // by key: held back until apply_latest()

    explicit Stream(const Read& read);
    api::Resource resource() const { return {group, version, plural, kind, is_namespaced}; }
  };

  awaitable<void> apply_in_order();
  awaitable<void> follow_stream(Stream* stream);
  awaitable<bool> list(Stream* stream);
  awaitable<void> watch(Stream* stream);
  awaitable<bool> list_unserved(Stream* stream);
  // Waits a while for the definition of a kind, and lets the stream take a version that is served.
  awaitable<void> await_definition(Stream* stream);
  awaitable<Result<std::string>> get(std::string target);
  // False when the event cannot be read; the stream is then restarted.
  bool accept_event(Stream& stream, const client::WatchEvent& event);
  [[nodiscard]] nlohmann::json as_in_view(const Stream& stream, nlohmann::json object) const;
  void deliver(MergedEvent event);
  void apply(MergedEvent event);
  void apply_snapshot(const MergedEvent& event, Stream& stream);
  void apply_object(const std::string& plural, nlohmann::json object, bool is_deletion, std::uint64_t revision);
  void note_flow_event(const FlowEvent& event);

  const Env& env_;
  http::Transport& transport_;
  FlowRecord* flow_ = nullptr;         // exactly one of these two is set
  const Check* only_check_ = nullptr;
  bool replays_history_ = false;
  TaskGroup* tasks_ = nullptr;
  ClusterView view_;
  RevisionMerge merge_;
  std::map<std::string, Stream> streams_;    // by plural; entries are never erased
  std::map<std::uint64_t, WallTime> times_;  // of commits that are not yet applied
  std::map<std::uint64_t, ViewListener*> listeners_;
  std::uint64_t next_listener_ = 0;
  std::uint64_t last_seq_ = 0;
  std::string gaps_;
  Signal arrived_, applied_, definition_changed_;
};

}  // namespace kubeloop::simulator
