// The rules of lockstep: whether B, asked about a pod on A's state, agrees with A, and what a recording says at an
// attempt when it is A. Pure.
#pragma once
#include "clusters/schedulers/verdicts.hpp"
#include "scenario-runner/scheduling/regression/decisions.hpp"

namespace kubeloop::simulator {

enum class Agreement : std::uint8_t {
  kSame,
  kTie,  // B could as well have chosen what A has
  kChanged,
  kUnknown,  // they differ, and B does not tell how it has rated A's node
};

Agreement judge_agreement(const Choice& a, const Choice& b, const scheduler::Snapshot& snapshot);

// A recording has only the last attempt about a pod, and the victims of all. So the pod evicts those that are still
// there. If it was tried several times, it then waits until our filters let it onto its node. `counts_attempts`: the
// recording is new enough to say how often.
SchedulerAnswer recorded_answer(const PodDecision& recorded, bool counts_attempts, const scheduler::Attempt& attempt,
                                const scheduler::Verdict& own, const PodNames& names);

}  // namespace kubeloop::simulator
