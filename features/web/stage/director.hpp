// Turns what happens in a cluster into the steps of the stage, one happening at a time, for a recording and for the
// live page alike. The captions are the sentences of its moments (../moments/); the director adds the picture. Pure.
// director.cpp tells writes, director_requests.cpp the gates and refusals, director_pods.cpp scheduler and kubelet.
#pragma once
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "features/web/stage/pod_progress.hpp"
#include "features/web/stage/printed_row.hpp"
#include "features/web/stage/step.hpp"
#include "scenario-runner/views/moments/reader.hpp"

namespace kubeloop::simulator {

inline constexpr std::size_t kMaxStageObjects = 25'000;  // further ones are left out, and a remark says so

class Director {
 public:
  using TakeStep = std::function<void(StageStep)>;

  // What components do before `start_ends` belongs to the start of the cluster, until a client writes or something
  // happens to a pod. `objects` knows the custom kinds, and must outlive the director.
  Director(const ObjectRecord& objects, WallTime start_ends, TakeStep take)
      : objects_(objects), reader_(objects), start_ends_(start_ends), take_(std::move(take)) {}

  // Returns the moments that it has read.
  std::vector<Moment> take(const Happening& happening);
  // Takes a state whose write is not told. It is shown with the next step, or by flush().
  void absorb(std::uint64_t revision, const RecordedChange& change, WallTime now);
  void flush(WallTime now);
  // While it is brief, only the cards of the steps count, and that of a pod has only its uid, its owner and its phase.
  void set_brief(bool is_brief) { is_brief_ = is_brief; }
  // Replaces the cards of pods, which must be their latest, by whole ones.
  void complete(std::map<std::string, nlohmann::json>& cards);
  // Calls `visit` with each pod that exists, in the order of their keys, until it returns false.
  void visit_pods(const std::function<bool(const std::string& key, const nlohmann::json& pod)>& visit) const;

 private:
  struct Known {
    RecordedState state;
    WallTime card_at{};  // when its latest card was made
    std::uint64_t revision = 0;
    // Of a pod:
    std::string last_verdict;  // why the scheduler has found no node
    PodProgress progress;
    std::map<std::string, std::pair<WallTime, WallTime>> back_offs;  // by container: the latest, from and until
    std::uint64_t asked_by = 0;  // the revision that has bound or deleted it; 0 once its kubelet has seen that
    WallTime seen_at{};          // no deed is told as earlier
    WallTime written_at{};
    bool is_accepted = true;  // its kubelet's decision is told, or lies before the record
    std::vector<StageStep> held_events;
  };
  struct PastWrite {
    std::string key, actor;
    const char* outcome;  // "is new"
  };

  // director.cpp
  void take_reading(const Happening& happening, const Reading& reading);
  void emit(StageStep step);
  StageStep step_of(const FlowEvent& event, const char* kind, const std::string& key) const;
  void show_object(StageStep& step);
  Known* keep(std::uint64_t revision, const RecordedChange& change, const nlohmann::json& object, WallTime now);
  nlohmann::json card_for(const std::string& key, const nlohmann::json& object, WallTime now);
  nlohmann::json whole_card(const std::string& key, const nlohmann::json& object);
  const PrintedRow& row_of(const std::string& key, WallTime now, const nlohmann::json* object = nullptr);
  RecordedState latest_state(const std::string& key) const;
  nlohmann::json state_of(const std::string& key) const { return latest_state(key).parsed(); }
  void tell_new_card(const std::string& key, WallTime now);
  void take_commit(const Happening& commit, const Reading& reading);
  void tell_write(const Happening& commit, const Reading& reading, StageStep& step);
  void take_lease(const FlowEvent& commit);
  void take_event(const FlowEvent& commit, const nlohmann::json& event, const Reading& reading);
  void tell_watch(const StageStep& effect);
  // director_requests.cpp
  std::string tell_gates(const Moment& request, const StageStep& outcome);
  void take_refusal(const FlowEvent& event, const Moment& refusal);
  std::string why_forbidden(const ToldRequest& request, const ObjectParts& name) const;
  // director_pods.cpp
  void take_decision(const FlowEvent& event, const Moment& decision);
  void take_deed(const FlowEvent& event, const Moment& deed);
  void tell_that_kubelet_sees(const StageStep& deed, bool accepts);
  void follow_pod(const FlowEvent& event, const ObjectWrite& write, Known& pod);
  void release_events(Known& pod, WallTime until);

  const ObjectRecord& objects_;
  MomentReader reader_;
  WallTime start_ends_;
  TakeStep take_;
  bool is_brief_ = false, is_full_ = false;
  std::map<std::string, Known> known_;
  ParsedStates parsed_;
  // Several steps in a row often show one state at one time.
  std::pair<std::string, WallTime> last_row_of_;
  PrintedRow last_row_;
  std::map<std::string, nlohmann::json> absorbed_;  // cards that no step has yet
  std::map<std::uint64_t, PastWrite> past_writes_;  // the latest ones
  std::map<std::string, std::uint64_t> last_seen_;  // by controller
  std::set<std::string> told_warnings_;
  std::string last_refusal_;
  WallTime last_refusal_at_{}, last_gates_at_{}, last_heartbeat_at_{}, last_leader_at_{};
};

}  // namespace kubeloop::simulator
