// The extenders' part in one attempt to schedule a pod. A decision is pure and never waits. So when it needs an answer
// that is not here yet, it ends with an error and leaves an open call; the scheduler sends that call, hands in the
// answer, and decides again. Each extender is asked each question once. Source: kube-scheduler's schedule_one.go.
#pragma once
#include <span>

#include "scheduler/extenders/extender_client.hpp"
#include "scheduler/schedule_pod.hpp"

namespace kubeloop::scheduler {

class ExtenderRound {
 public:
  // Leaves out the extenders that have no interest in the pod. `extenders` must outlive the round and its verdicts.
  ExtenderRound(std::span<const ExtenderSpec> extenders, const PodInfo& pod);

  // Whether the search must go on after the first feasible node, even without score plugins.
  bool wants_choice() const;
  // The extender that binds the pod, or null.
  const ExtenderSpec* binder() const;

  // The steps of a decision. They return an error if an answer is missing, or if a necessary extender has failed.
  // Moves the nodes that an extender does not pass from `feasible` to `refused`.
  PluginStatus filter(std::vector<const NodeInfo*>& feasible, bool is_nominated, std::vector<NodeVerdict>& refused);
  // Adds a column for each extender. One that has failed gives no points.
  PluginStatus score(ScoreTable& table);
  // Keeps the candidates that all extenders accept, with the victims that they name.
  PluginStatus review(std::vector<PreemptionCandidate>& candidates);

  const std::optional<ExtenderCall>& open_call() const { return open_call_; }
  void answer(Result<ExtenderAnswer> answer);
  // The errors of the calls that the decision can do without.
  std::vector<std::string> ignored_errors() const;

 private:
  using Key = std::tuple<const ExtenderSpec*, ExtenderCall::Verb, bool>;  // true: about the nominated node alone

  // Null if the answer is missing; a call about `nodes` is then open.
  const Result<ExtenderAnswer>* ask(const Key& key, std::span<const NodeInfo* const> nodes);

  std::shared_ptr<const api::Pod> pod_;
  std::vector<const ExtenderSpec*> extenders_;
  std::map<Key, Result<ExtenderAnswer>> answers_;
  std::optional<ExtenderCall> open_call_;
  Key open_key_;
};

}  // namespace kubeloop::scheduler
