// Turns the scheduler's verdicts into the decisions of a recording, under names that are the same in every run.
#pragma once
#include <string>
#include <unordered_map>
#include <vector>

#include "features/scheduling/regression/recording.hpp"
#include "scheduler/review.hpp"

namespace kubeloop::simulator {

// Names the pods in the order of their first attempts; see PodDecision::pod.
class PodNames {
 public:
  // Its position in that order. Names it if it is new.
  std::size_t number(const scheduler::PodInfo& pod);
  // For a pod that was never tried, its key.
  const std::string& name(const scheduler::PodInfo& pod) const;

 private:
  std::unordered_map<std::string, std::size_t> numbers_;  // by uid
  std::vector<std::string> names_;
  std::unordered_map<std::string, int> uses_;  // of each name
};

// What a scheduler has answered at one attempt.
struct Choice {
  scheduler::Verdict* verdict = nullptr;
  std::vector<std::string> devices;  // as in PodDecision
  bool is_foreign = false;           // it has no diagnosis
  bool tells_scores = true;          // if several nodes fit, they are all in its table
  bool is_by_program = false;
  // Of a recording that has only the best two nodes: PodDecision::ties.
  std::optional<std::uint32_t> unrated_ties{};
};

inline constexpr std::size_t kMaxFullyRated = 20;  // nodes; in a larger cluster only the best two are rated
// For the set of nodes with the best total; 0 for fewer than three.
std::uint32_t digest_of_ties(const scheduler::Verdict& verdict);
// Plans the devices if the verdict has no plan yet, and leaves that plan in it.
Choice choice_of(scheduler::Verdict& verdict);

// It also rates the node `rival`, if that is not empty. The victims are those of this attempt.
PodDecision describe_choice(const Choice& choice, const scheduler::PodInfo& pod, const PodNames& names,
                            const std::string& rival);

}  // namespace kubeloop::simulator
