// The rules of lockstep: whether B, asked about a pod on A's state, agrees with A, and what a recording says at an
// attempt when it is A. Pure.
#pragma once
#include "features/scheduling/regression/decisions.hpp"
#include "features/scheduling/schedulers/verdicts.hpp"

namespace kubeloop::simulator {

enum class Agreement : std::uint8_t {
  kSame,
  kTie,  // each side could as well have chosen what the other has
  kChanged,
  kUnknown,  // they differ, and only asking B again can show a tie
};

Agreement judge_agreement(const Choice& a, const Choice& b, const scheduler::Snapshot& snapshot);

// A recording has only the last attempt about a pod, and the victims of all. So the pod evicts those that are still
// there. If it was tried several times, it then waits until our filters let it onto its node, and while `is_early`.
SchedulerAnswer recorded_answer(const PodDecision& recorded, bool is_early, const scheduler::Attempt& attempt,
                                const PodNames& names);

}  // namespace kubeloop::simulator
