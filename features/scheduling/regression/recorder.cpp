// Notes the decisions of a run, and where a second scheduler would have decided otherwise.
#include "features/scheduling/regression/recorder.hpp"

#include <algorithm>
#include <utility>

#include "features/scheduling/import/import.hpp"

namespace kubeloop::simulator {
namespace {

const PodDecision* find_decision(const auto& decisions, const std::string& pod) {
  const auto found = decisions.find(pod);
  return found == decisions.end() ? nullptr : found->second;
}

}  // namespace

Recorder::Recorder(RecordedRun run, const RecordOptions& options, Decider* program, Decider* follower)
    : run_(std::move(run)), options_(options), program_(program), follower_(follower) {
  for (const auto& [from, to] : {std::pair(options.other, &rivals_), std::pair(options.leader, &leading_)}) {
    if (from == nullptr) continue;
    for (const auto& decision : from->pods) (*to)[decision.pod] = &decision;
  }
}

void Recorder::review(const scheduler::Attempt& attempt, scheduler::Verdict& verdict) {
  const std::size_t number = names_.number(attempt.pod);
  const bool follows = options_.leader != nullptr;
  Choice choice = program_ != nullptr ? program_->choose(attempt, true) : choice_of(verdict);
  coverage_.note_filters(attempt, verdict);
  coverage_.note_attempt(attempt.pod, *choice.verdict, number == run_.pods.size());
  check_binding(attempt, choice, program_, !follows);
  choice = follows ? follow_recording(attempt, verdict, choice) : take(verdict, std::move(choice));
  if (follower_ != nullptr) {
    const Choice second = follower_->choose(attempt, program_ != nullptr);
    coverage_.note_attempt(attempt.pod, *second.verdict, false);
    check_binding(attempt, second, follower_, false);
    compare(attempt, choice, second, follower_, nullptr);
  }
  note(attempt, choice, number);
  for (const Decider* decider : {program_, follower_}) {
    if (decider != nullptr && decider->program() != nullptr) decider->program()->note_outcome(attempt.pod, verdict);
  }
}

void Recorder::check_binding(const scheduler::Attempt& attempt, const Choice& choice, const Decider* decider,
                             bool leads) {
  const std::string& node = choice.verdict->node;
  // A program answers for a gang at once, so it counts on its own nodes for the other members, not on A's.
  const bool is_by_program = decider != nullptr && decider->program() != nullptr;
  if (node.empty() || (!leads && is_by_program && !peers_of(attempt.pod).empty())) return;
  IllegalBindings& illegal = leads ? run_.illegal : run_.illegal_in_lockstep;
  illegal.add(names_.name(attempt.pod), node, guard_.breach_of(attempt, node));
}

// Makes the choice that of the run.
Choice Recorder::take(scheduler::Verdict& verdict, Choice choice) {
  if (choice.verdict != &verdict) adopt_verdict(verdict, std::move(*choice.verdict));
  choice.verdict = &verdict;
  return choice;
}

Choice Recorder::follow_recording(const scheduler::Attempt& attempt, scheduler::Verdict& verdict, const Choice& b) {
  const PodDecision* recorded = find_decision(leading_, names_.name(attempt.pod));
  if (recorded == nullptr) {
    // A's state has no such pod. The scenario may wait for it, so it gets B's node, but takes no room there.
    divergences_[names_.number(attempt.pod)] = {std::nullopt, describe_choice(b, attempt.pod, names_, "")};
    attempt.cache.overlook(attempt.pod.uid());
    if (program_ != nullptr) program_->program()->overlook(attempt.pod);
    b.verdict->preemption = {};
    return take(verdict, b);
  }
  if (evicts_as_recorded(attempt, *recorded, b)) return take(verdict, b);
  const auto answer = recorded_answer(*recorded, is_early(attempt, *recorded, b), attempt, names_);
  scheduler::Verdict first = verdict_of_answer(answer, attempt, plugin_names_);
  const DecidedBy by = options_.leader->decided_by;
  const bool tells_scores = by != DecidedBy::kSilentProgram;
  Choice a{&first, first.node.empty() ? std::vector<std::string>() : recorded->devices, true, tells_scores};
  a.is_by_program = by != DecidedBy::kKubeloop;
  if (recorded->ties != 0) a.unrated_ties = recorded->ties;
  if (compare(attempt, a, b, program_, recorded)) return take(verdict, b);
  verdict.state.erase<scheduler::DevicePlan>();  // it is for B's node
  return take(verdict, a);
}

// Whether A had not placed the pod yet at this attempt. If B never does, add_missed_pods() notices.
bool Recorder::is_early(const scheduler::Attempt& attempt, const PodDecision& recorded, const Choice& b) {
  const std::size_t number = names_.number(attempt.pod);
  const int earlier = number < run_.pods.size() ? run_.pods[number].attempts : 0;
  const Duration waited = earlier > 0 ? attempt.now - first_attempts_[number] : Duration::zero();
  const bool is_too_soon = waited + 1s <= recorded.waited;
  if (b.verdict->node.empty()) return earlier + 1 < recorded.attempts || is_too_soon;
  // Our own retries in a scenario depend on its timing, which may change between releases.
  const bool is_by_program = options_.leader->decided_by > DecidedBy::kKubeloop;
  return (is_by_program && earlier == 0 && recorded.attempts > 1) || (is_too_soon && options_.leader->is_direct);
}

// A recording does not say at which attempt each victim went. So B may evict some of them, or none yet.
bool Recorder::evicts_as_recorded(const scheduler::Attempt& attempt, const PodDecision& recorded, const Choice& b) {
  if (recorded.victims.empty() || !b.verdict->node.empty()) return false;
  if (const auto* chosen = b.verdict->preemption.chosen())
    return std::ranges::all_of(chosen->victims,
                               [&](const auto& one) { return recorded.victims.contains(names_.name(*one)); });
  return recorded.attempts > 2 && is_early(attempt, recorded, b);
}

bool Recorder::compare(const scheduler::Attempt& attempt, const Choice& a, const Choice& b, Decider* b_decider,
                       const PodDecision* recorded) {
  Agreement agreement = judge_agreement(a, b, attempt.snapshot);
  if (agreement == Agreement::kSame) return true;
  const auto earlier = divergences_.find(names_.number(attempt.pod));
  if (earlier != divergences_.end() && !earlier->second.is_tie) return false;
  if (agreement == Agreement::kUnknown && b_decider->takes_by_chance(attempt, *a.verdict)) {
    agreement = Agreement::kTie;
  }
  Divergence& divergence = divergences_[names_.number(attempt.pod)] = {.is_tie = agreement == Agreement::kTie};
  if (divergence.is_tie) return false;
  const bool is_final = recorded != nullptr && recorded->node == a.verdict->node && !recorded->node.empty();
  divergence.a = is_final ? *recorded : describe_choice(a, attempt.pod, names_, b.verdict->node);
  if (is_final) divergence.a->victims.clear();  // of earlier attempts
  divergence.b = describe_choice(b, attempt.pod, names_, a.verdict->node);
  divergence.b->peers = peers_of(attempt.pod);
  const auto* node_of_a = attempt.snapshot.find(a.verdict->node);
  const auto* node_of_b = attempt.snapshot.find(b.verdict->node);
  if (node_of_a != nullptr && node_of_b != nullptr)
    divergence.fullness = std::array{fullness_for(attempt.pod, *node_of_a), fullness_for(attempt.pod, *node_of_b)};
  return false;
}

void Recorder::note(const scheduler::Attempt& attempt, const Choice& choice, std::size_t number) {
  const scheduler::PodInfo& pod = attempt.pod;
  const std::string& name = names_.name(pod);
  const PodDecision* rival = find_decision(rivals_, name);
  // In lockstep, only the divergences are explained.
  const bool is_brief = follower_ != nullptr || options_.leader != nullptr || options_.is_further_run;
  PodDecision decision = is_brief && choice.verdict->preemption.chosen() == nullptr
                             ? PodDecision{name, choice.verdict->node, choice.verdict->message}
                             : describe_choice(choice, pod, names_, rival != nullptr ? rival->node : "");
  decision.peers = peers_of(pod);
  if (number == run_.pods.size()) {
    run_.pods.push_back(std::move(decision));
    first_attempts_.push_back(attempt.now);
  } else {
    PodDecision& earlier = run_.pods[number];
    decision.victims.merge(earlier.victims);
    decision.attempts = earlier.attempts + 1;
    decision.waited = attempt.now - first_attempts_[number];
    earlier = std::move(decision);
  }
  homeless_.erase(number);
  if (choice.verdict->node.empty() && pod.pod->metadata.annotations.contains(kWasOnAnnotation))
    homeless_.insert(number);
  meter_.note_attempt(pod, !choice.verdict->node.empty(), attempt.now);
}

void Recorder::measure(const scheduler::Cache& cache, Instant now, const std::vector<nlohmann::json>& configurations) {
  run_.outcome = meter_.finish(cache, now, run_.pods);
  for (const auto& configuration : configurations) coverage_.note_configuration(configuration, cache);
}

// Those of the leading recording that have never come, or never got their node.
void Recorder::add_missed_pods() {
  for (std::size_t number = 0; number < run_.pods.size(); ++number) {
    const PodDecision& own = run_.pods[number];
    const auto recorded = leading_.extract(own.pod);
    const auto known = divergences_.find(number);
    const bool is_same = recorded && recorded.mapped()->node == own.node && recorded.mapped()->victims == own.victims;
    if (!recorded || is_same || (known != divergences_.end() && !known->second.is_tie)) continue;
    divergences_[number] = {*recorded.mapped(), own};
  }
  std::size_t number = run_.pods.size();
  for (const auto& recorded : options_.leader->pods) {
    if (leading_.contains(recorded.pod)) divergences_[number++] = {recorded, std::nullopt};
  }
}

RecordedRun Recorder::finish(const std::set<std::string>& served) {
  if (options_.leader != nullptr) add_missed_pods();
  for (auto& [number, divergence] : divergences_) run_.divergences.push_back(std::move(divergence));
  for (const std::size_t number : homeless_) run_.homeless.push_back(run_.pods[number].pod);
  const auto lines = coverage_.untested(served);
  run_.untested.insert(run_.untested.begin(), lines.begin(), lines.end());
  return std::move(run_);
}

}  // namespace kubeloop::simulator
