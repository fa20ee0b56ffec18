// Chooses which moments of an act are told: by their weight, by what the story is about, and by what comes before and
// after them. Pure.
#pragma once
#include <map>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "scenario-runner/views/story/story_frame.hpp"
#include "scenario-runner/views/story/weight.hpp"

namespace kubeloop::simulator {

struct WeighedMoment {
  Moment moment;
  Weight weight = Weight::kNone;
};

// The weights of moments that are in order of time. A state that is over at once becomes a detail; a decision that
// ends such a state is then no retry.
std::vector<Weight> weights_of(std::span<Moment> moments, const StoryFrame& frame);
// The moments that have a weight.
std::vector<WeighedMoment> with_weights(std::vector<Moment> moments, const std::vector<Weight>& weights);

struct Subject {
  std::set<std::string> named;     // keys
  std::set<std::string> families;  // of those, and of all that something notable has happened to
  bool is_everything = false;
};

class Selection {
 public:
  // `goes_on`: the components are still at work on the last one.
  void begin_act(bool goes_on);
  // The moments that are told at this level, if they repeat no other (folding.hpp).
  std::vector<WeighedMoment> choose(std::vector<WeighedMoment> moments, const StoryFrame& frame, Subject& subject);
  // Whether each step of this pod's start is told.
  [[nodiscard]] bool is_followed(const Moment& moment) const;

 private:
  // The pods that a ReplicaSet has yet to create or delete, after its Deployment has scaled it.
  struct OwedPods {
    std::int64_t told = 0, untold = 0;
  };

  bool is_told(const WeighedMoment& one, const StoryFrame& frame, const Subject& subject);
  bool drop_repeated_message(Moment& moment);
  void follow_start(WeighedMoment& one, const StoryFrame& frame);
  bool only_obeys(const Moment& moment);
  bool repeats_failure(const Moment& moment);
  bool drop_told_grounds(Moment& moment, const fact::Placement& placement);
  bool fit_to_story(Moment& moment);

  std::map<std::string, std::string> followed_;  // by family: its first pod of this act
  std::map<std::string, std::string> messages_;  // the end of each message that is told, and its object
  std::map<std::string, std::string> obedient_;  // pods, and the signal on which they have exited, which was not told
  std::map<std::string, std::string> starting_;  // pods that do not run yet, and their nodes
  std::set<std::string> placed_;                 // the families for which a choice of the scheduler has been told
  std::set<std::string> grounds_;                // the rules behind its choices that were told, with their families
  std::map<std::string, OwedPods> owed_;         // by family and direction
  std::set<std::string> told_directions_;        // of the scalings in rollouts, with their families
  std::set<std::string> rolling_;                // the families with a rollout in this act
  std::set<std::string> leaving_;                // the pods that a rollout has deleted
  std::set<std::string> troubles_;               // the failures of kubelets that were told, with their families
  std::map<std::string, std::pair<std::string, std::int64_t>> back_offs_;  // the pod and the seconds of the last one
  std::set<std::string> created_;                // by a client in this act, other than workloads
  bool is_draining_ = false;
  bool has_told_no_owner_ = false;
  bool has_told_requests_ = false;
  std::size_t expired_events_ = 0;  // since the last sleep
  WallTime last_news_{};
  WallTime last_user_write_{};
  WallTime last_user_refusal_{};
};

}  // namespace kubeloop::simulator
