// Turns what the Sequencer has gathered into moments, one happening at a time, for a finished run and for a running
// cluster alike. It keeps the latest state of each object. Pure. reader.cpp has writes, Events and refusals,
// reader_notes.cpp the notes of the scheduler, the kubelets and kube-proxy, reader_decisions.cpp those of decisions.
#pragma once
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "scenario-runner/views/moments/classify.hpp"
#include "scenario-runner/views/moments/parsed_states.hpp"
#include "scenario-runner/views/moments/sequencer.hpp"

namespace kubeloop::simulator {

struct Reading {
  std::vector<Moment> moments;  // causes first
  // Of a commit whose object is recorded, and is no Event. Valid until the reader takes the next happening.
  const ObjectWrite* write = nullptr;
};

class MomentReader {
 public:
  // `objects` knows the custom kinds, and must outlive the reader.
  explicit MomentReader(const ObjectRecord& objects) : objects_(objects) {}

  // A kubelet notes its steps afterwards, so a moment may begin earlier than those of the call before.
  Reading take(const Happening& happening);
  // Takes a state whose write is not read. Does nothing if a later one is known.
  void absorb(std::uint64_t revision, const RecordedChange& change);

  // The key of the object's topmost owner, or its own.
  [[nodiscard]] std::string family_of(const std::string& key) const;
  // Since when a kubelet owes a note about a pod that was bound or deleted after `since`; WallTime::max() if none does.
  [[nodiscard]] WallTime oldest_unreported(WallTime since) const;

 private:
  struct PastMoment {
    std::size_t id = 0;
    WallTime time{};
  };
  struct Rollout {
    std::int64_t least_available = 0;
    std::int64_t most_pods = 0;
  };
  // A decision that holds.
  struct Holding {
    std::string actor;
    std::string topic;  // its rule and its part
    nlohmann::json reason;
    std::int64_t generation = 0;
    WallTime begin{};
    std::size_t id = 0;  // of its moment
    bool is_wait = false;
    bool is_settled = false;
    bool has_acted = false;  // its author has since written something that the object owns
  };
  struct Known {
    RecordedState state;
    std::string family;
    std::uint64_t revision = 0;
    bool is_gone = false;  // a note about it may still come
    std::optional<Rollout> rollout;
    std::vector<Holding> decisions;
    // Of an EndpointSlice, once it has been asked for: its address type, and its ready endpoints.
    std::optional<std::pair<std::string, std::int64_t>> ready_endpoints;
    // Of a pod:
    PastMoment last_step;  // of its kubelet, or the write that has given it work
    std::size_t decision = 0;
    bool was_unschedulable = false;
    std::map<std::string, std::size_t> stopping;  // by container: the hook or the signal whose end is awaited
    std::map<std::string, WallTime> back_offs;    // by container: when the latest one ends
  };

  // reader.cpp
  Moment& add(const FlowEvent& event, fact::Any facts, const std::string& key);
  void end_wait(const FlowEvent& event, std::size_t wait, WallTime time);
  Known* keep(std::uint64_t revision, const RecordedChange& change, const nlohmann::json& object);
  [[nodiscard]] RecordedState latest_state(const std::string& key) const;  // none if the object is gone
  [[nodiscard]] nlohmann::json state_of(const std::string& key) const { return latest_state(key).parsed(); }
  [[nodiscard]] std::string key_of_reference(const nlohmann::json& reference, const std::string& namespace_) const;
  void take_commit(const Happening& commit, Reading& reading);
  void take_unrecorded(const Happening& commit);
  void add_write(const Happening& commit, const std::string& key, std::vector<fact::Any> drafts);
  std::int64_t ready_in_other_slices(const Moment& moment);
  void add_admission(const Happening& happening, const std::string& key);
  void follow_rollout(const FlowEvent& event, const ObjectWrite& write, const std::string& key);
  void take_lease(const FlowEvent& commit);
  void take_event(const FlowEvent& commit, const RecordedChange& change);
  void take_refusal(const Happening& refusal);
  // reader_notes.cpp
  void take_note(const FlowEvent& event);
  void take_placement(const FlowEvent& event, const std::string& key, nlohmann::json note);
  void take_steps(const FlowEvent& event, const std::string& key, const nlohmann::json& steps);
  bool follow_stop(const FlowEvent& event, Moment& step, Known& pod, std::size_t first_of_note);
  // reader_decisions.cpp
  void take_decided(const FlowEvent& event, const nlohmann::json& entry);
  void follow_decisions(const FlowEvent& event, const ObjectWrite& write, Known& known);

  const ObjectRecord& objects_;
  std::map<std::string, Known> known_;
  // The family and the key of each EndpointSlice that has an owner.
  std::set<std::pair<std::string, std::string>> slices_;
  ObjectWrite write_;            // the latest
  RecordedState written_state_;  // its `after`
  ParsedStates parsed_;
  std::deque<std::string> gone_;                  // the latest keys with Known::is_gone
  std::map<std::uint64_t, std::size_t> written_;  // the moments of the latest revisions
  std::map<std::string, WallTime> unreported_;    // by pod
  std::map<std::string, WallTime> renewed_;       // by the Lease of a leader
  std::size_t last_id_ = 0;
  std::vector<Moment> moments_;  // of the happening at hand
};

// "init container", "sidecar" or "container".
const char* role_of_container(const nlohmann::json& pod, const std::string& name);

}  // namespace kubeloop::simulator
