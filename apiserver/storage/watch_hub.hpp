// WatchHub: delivers committed changes to the watches. It keeps a window of the latest changes, and each watch is only
// a position in that window. So a slow reader costs no memory, but gets a 410 when the window has moved past it. Each
// event is encoded once for all watches. Each watch gets every change once, in revision order and without gaps, and can
// resume from any revision in the window. Owned by the hub; single-threaded.
#pragma once
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "apiserver/storage/object_map.hpp"
#include "apiserver/storage/store.hpp"
#include "libs/base/signal.hpp"

namespace kubeloop::apiserver {

// A change and the object it replaced. A watch with selectors needs both to decide which event to send.
struct WatchChange {
  Change change;
  StoredObjectPtr before;  // null: the key was absent

  // The object for a DELETED event: its last state, with the revision of this change. If the object still exists but no
  // longer matches a selector, that is its state before the change.
  api::ObjectPtr last() const;
  // The object's name in the flow log, "pods/default/web"; made at the first call and shared.
  const std::shared_ptr<const std::string>& flow_object() const;

 private:
  mutable std::shared_ptr<const std::string> flow_object_;
  mutable api::ObjectPtr last_;
};
using WatchChangePtr = std::shared_ptr<const WatchChange>;

class WatchHub {
 public:
  struct Limits {
    std::size_t changes = 100'000;   // in the window
    std::size_t bytes = 256u << 20;  // of their objects
  };
  explicit WatchHub(Limits limits);
  ~WatchHub();

  // Call it for every change in revision order, after the object map has it. The changes of one revision must be
  // published in one turn of the event loop.
  void publish(WatchChangePtr change);
  // Moves on to a revision that has changed no object.
  void advance(Revision revision);
  // Call it when changes have been missed: all subscriptions get a 410, and new ones can begin at `revision`. If that
  // is lower than before, so do those that begin at a revision that is lost.
  void restart_at(Revision revision);
  // Ends the subscriptions whose prefix begins with `prefix`: is_closed() is true once they have all changes so far.
  void end(std::string_view prefix);
  // Ends every subscription (shutdown).
  void close();

  class Subscription {
   public:
    ~Subscription();
    // Returns the changes since the last call whose key begins with the prefix, at most `limit`, but never a part of
    // those of one revision. Waits for the first one until `deadline`, then returns none. 410 Expired when the window
    // has moved past this watch. After WatchHub::close() it returns none, and is_closed() is true.
    awaitable<Result<std::vector<WatchChangePtr>>> next(const Env& env, std::size_t limit, Instant deadline);
    // At the deadline, next() asks `is_idle` about that time. While that is true, it waits for another `period`.
    void wait_on_while(std::function<bool(Instant)> is_idle, Duration period);
    // The revision up to which next() has returned all changes of this prefix. A bookmark may contain it.
    Revision progress() const;
    void close();
    bool is_closed() const;
    // True when next() would return a change or an error at once.
    bool is_ready() const;

   private:
    friend class WatchHub;
    struct State;
    std::unique_ptr<State> state_;
    explicit Subscription(std::unique_ptr<State> state);
  };
  // Subscribes to the changes after `revision`. `prefix` must end with a slash. 410 when the window begins later.
  Result<std::unique_ptr<Subscription>> subscribe(std::string prefix, Revision revision);

  Revision oldest() const;             // watches can begin at this revision or later
  void set_oldest(Revision revision);  // call it after a start, when the window has nothing earlier
  std::size_t subscriptions() const;

 private:
  struct State;
  std::shared_ptr<State> state_;
};

}  // namespace kubeloop::apiserver
