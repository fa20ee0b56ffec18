// Turns the measurements of a play into weaknesses, and gives each its standing.
#include "features/scheduling/whatif/judge.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <utility>

namespace kubeloop::simulator {
namespace {

bool has_sign(const WhatIfLimit& limit) {
  return limit.bound.is_change;
}

// The question without its change, and with the same limits and options.
WhatIfQuestion without_any_change(WhatIfQuestion question) {
  question.manifests.clear();
  question.additions.clear();
  question.removed_nodes.clear();
  question.removed_zones.clear();
  question.upgraded_nodes.clear();
  question.surge.reset();
  return question;
}

bool changes_nodes(const WhatIfQuestion& question) {
  return !question.removed_nodes.empty() || !question.removed_zones.empty() || !question.upgraded_nodes.empty();
}

// By how many seconds two simulations of the same loss can differ. Kubernetes notices a failed node 40 to 55 seconds
// after it has stopped, and then taints one node every 10 seconds, or a large number within 100 seconds.
double timing_margin(const WhatIfAnswer& part, const std::string& metric) {
  constexpr double kToNotice = 20;
  constexpr double kForEachNode = 10;
  constexpr double kForAllNodes = 100;
  if (!is_time_metric(metric)) return 0;
  return kToNotice + std::min(kForEachNode * static_cast<double>(part.removed.size()), kForAllNodes);
}

bool is_worse_value(const std::string& metric, double value, double other) {
  return metric == "ready" ? value < other : value > other;
}

std::int64_t pods_left_in(const Measurement& measured) {
  const Availability* one = measured.availability;
  return one == nullptr ? 0 : one->wanted - std::max(one->missing, one->pending);
}

std::string downtime_phases(const Availability& one) {
  const LossStory& story = one.story;
  if (!one.down || one.down.lasts || story.evicted < 0 || one.down.spans.back().second < story.evicted) return "";
  return fmt::format("{} until the node is marked unreachable, {} that the pod tolerates this before it is evicted "
                     "(tolerationSeconds), {} until a new pod is Ready",
                     seconds_text(story.noticed), seconds_text(story.evicted - story.noticed),
                     seconds_text(one.down.spans.back().second - story.evicted));
}

// Adds the cause for which `one` has a weakness in this metric; "" stands for the pods that are missing at the end.
void add_cause(Weakness& weakness, const Availability& one) {
  const LossStory& story = one.story;
  const bool is_dip = weakness.metric == "downtime" || weakness.metric == "ready";
  const bool is_held_back = one.down.lasts && story.of_rest != LossCause::kUnknown;
  // A StatefulSet with one replica needs a second one more than it needs its node deleted.
  const bool is_about_dip = is_dip && (!is_held_back || story.of_rest == LossCause::kStaysTerminating);
  LossCause cause = is_about_dip ? story.of_dip : story.of_rest;
  if (weakness.metric == "ready" && !one.down) cause = LossCause::kUnknown;
  if (weakness.metric == "below-pdb") cause = LossCause::kBelowBudget;
  if (weakness.object.starts_with("Service ") && cause == LossCause::kUnknown && one.down)
    cause = LossCause::kNoSelectedPod;
  weakness.cause = cause_in_words(cause);
  weakness.changes = story.changes;
  if (!is_about_dip) weakness.detail = story.detail;
  if (is_about_dip) weakness.time = is_held_back ? cause_in_words(story.of_rest).text : downtime_phases(one);
}

// The workload behind a Service that loses the most; null for another object, and if there is none.
const std::pair<const std::string, Availability>* workload_behind(const WhatIfAnswer& part, const Availability& one) {
  const std::pair<const std::string, Availability>* worst = nullptr;
  const auto loss = [](const Availability& its) { return std::pair(its.down.weight(), its.below_budget.weight()); };
  for (const auto& name : one.story.workloads) {
    const auto& workload = *part.workloads.find(name);
    if (worst == nullptr || loss(workload.second) > loss(worst->second)) worst = &workload;
  }
  return worst;
}

Weakness weakness_from(const WhatIfAnswer& part, const Measurement& measured, std::string_view metric) {
  Weakness weakness{
      .object = measured.object, .metric = std::string(metric), .value = measured.value, .text = measured.text};
  if (measured.availability == nullptr) return weakness;
  const auto* workload = workload_behind(part, *measured.availability);
  add_cause(weakness, workload == nullptr ? *measured.availability : workload->second);
  const bool is_scaled_to_zero = workload != nullptr && workload->second.wanted == 0 && !workload->second.down;
  if (is_scaled_to_zero) {
    weakness.cause = {"scaled to zero", workload->first + " wants no pods", "spec.replicas", "run at least 1 replica"};
  }
  return weakness;
}

// The PDBs that the release adds or changes, and whose selector matches no pod.
std::vector<Weakness> emptied_budgets(const WhatIfAnswer& part) {
  std::vector<Weakness> found;
  for (const auto& [sentence, subject] : part.problem_subjects) {
    if (!subject.starts_with("PDB ")) continue;
    Weakness& weakness = found.emplace_back(Weakness{.object = subject, .metric = kReferenceMetric, .value = 1});
    weakness.text = weakness.problem = sentence;
    weakness.cause = {"a PDB without pods", "a drain may now evict all replicas at once", "spec.selector of the PDB",
                      "make the selector match the labels of the pods, or delete the PDB"};
    weakness.changes = sentence.contains("no longer") ? "the release changes its selector" : "the release adds it";
  }
  return found;
}

// A problem or an accepted loss of the play, in its words.
Weakness weakness_in_sentence(const WhatIfAnswer& part, const std::string& sentence) {
  Weakness weakness{.text = sentence, .problem = sentence};
  if (const auto subject = part.problem_subjects.find(sentence); subject != part.problem_subjects.end())
    weakness.object = subject->second;
  if (const auto workload = part.workloads.find(weakness.object); workload != part.workloads.end()) {
    add_cause(weakness, workload->second);
    weakness.value = static_cast<double>(workload->second.missing);
  }
  if (const auto service = part.services.find(weakness.object); service != part.services.end()) {
    add_cause(weakness, service->second);
    const auto* workload = workload_behind(part, service->second);
    weakness.is_repetition = workload != nullptr && workload->second.missing > 0;
  }
  return weakness;
}

// The weakness of its workload that a Service only repeats, or null.
const Weakness* repeated_weakness(const Measurement& service, const Weakness& own, const std::vector<Weakness>& found) {
  if (service.availability == nullptr) return nullptr;
  const Weakness* repeated = nullptr;
  for (const auto& name : service.availability->story.workloads) {
    for (const Weakness& other : found) {
      const bool is_same = other.object == name && other.metric == own.metric && other.limit == own.limit &&
                           !is_worse_value(own.metric, own.value, other.value);
      if (is_same && (repeated == nullptr || other.standing < repeated->standing)) repeated = &other;
    }
  }
  return repeated;
}

// What went down or is missing although no limit forbids it.
void add_tolerated(const WhatIfAnswer& part, std::vector<Weakness>& found) {
  const auto is_told = [&found](const std::string& object, std::string_view metric) {
    const auto is_it = [&](const Weakness& one) { return one.object == object && one.metric == metric; };
    return std::ranges::any_of(found, is_it);
  };
  for (const char* metric : {"downtime", "below-pdb"}) {
    for (const Measurement& measured : measure(part, metric)) {
      if (is_told(measured.object, metric)) continue;
      Weakness weakness = weakness_from(part, measured, metric);
      weakness.standing = Standing::kTolerated;
      weakness.is_repetition = workload_behind(part, *measured.availability) != nullptr;
      found.push_back(std::move(weakness));
    }
  }
  for (const auto& loss : part.accepted) {
    Weakness weakness = weakness_in_sentence(part, loss);
    weakness.standing = Standing::kTolerated;
    if (!is_told(weakness.object, "missing") && !is_told(weakness.object, "pending"))
      found.push_back(std::move(weakness));
  }
}

}  // namespace

std::optional<WhatIfQuestion> question_before_change(const WhatIfQuestion& question) {
  if (std::ranges::none_of(question.limits, has_sign)) return std::nullopt;
  const bool tries_each = question.tries_each_node || question.tries_each_zone;
  if (!tries_each && (question.manifests.empty() || !changes_nodes(question))) return std::nullopt;
  WhatIfQuestion before = tries_each ? without_any_change(question) : question;
  before.manifests.clear();
  before.wants_fewest_nodes = false;
  before.wants_page = false;
  for (auto& limit : before.limits) limit.patterns.clear();  // they may name a workload of the release
  return before;
}

Judge::Judge(const WhatIfQuestion& question, NextBaselinePlay next_baseline_play)
    : question_(question),
      next_baseline_play_(std::move(next_baseline_play)),
      compares_(std::ranges::any_of(question.limits, has_sign)),
      references_(wrong_references(question)) {
  for (const auto& entry : question.accepted) entries_[{entry.when, entry.metric, entry.object}] = entry;
}

std::string Judge::when_of(const WhatIfAnswer& part) const {
  if (part.failed_kind.empty()) return "change";
  return part.failed_kind + " " + kRemovalNames.at(std::to_underlying(question_.removal.value_or(Removal::kOutage)));
}

Result<void> Judge::judge(WhatIfAnswer& play) {
  const auto is_open = [this](const WhatIfAnswer& part) { return needs_more_baseline(part); };
  const bool tries_each = question_.tries_each_node || question_.tries_each_zone;
  // With single failures, the baseline has no change that could be compared with this one.
  const auto looks_worse = [&] { return tries_each ? std::ranges::any_of(play.failures, is_open) : is_open(play); };
  while (compares_ && next_baseline_play_ && looks_worse()) {
    const auto before = next_baseline_play_();
    if (!before) return failure(before.error());
    if (!*before) {
      next_baseline_play_ = nullptr;
      break;
    }
    add_to_baseline(**before);
    for (const auto& part : (*before)->failures) add_to_baseline(part);
  }
  judge_part(play);
  if (!play.is_fine()) play.failures.clear();
  for (auto& part : play.failures) judge_part(part);
  return {};
}

// For an accepted weakness, the baseline only tells whether its entry is still needed, which a shard does not report.
bool Judge::needs_more_baseline(const WhatIfAnswer& part) const {
  const auto is_new = [this](const std::string& unknown) { return !unknowns_before_.contains(unknown); };
  if (!part.failed_kind.empty() && std::ranges::any_of(part.unknowns, is_new)) return true;
  return std::ranges::any_of(weaknesses_of(part), [this](const Weakness& one) {
    const bool is_open = one.standing == Standing::kAccepted && question_.shard.count == 1;
    return one.is_compared && (one.standing == Standing::kFails || is_open);
  });
}

void Judge::add_to_baseline(const WhatIfAnswer& part) {
  const std::string when = when_of(part);
  for (const auto& limit : question_.limits) {
    const std::string metric(limit.metric());
    for (const Measurement& measured : measure(part, metric)) {
      const Worst now{measured.value, pods_left_in(measured)};
      Worst& worst = baseline_.try_emplace({when, metric, measured.object}, now).first->second;
      if (is_worse_value(metric, now.value, worst.value)) worst.value = now.value;
      worst.pods_left = std::min(worst.pods_left, now.pods_left);
    }
  }
  if (part.failed_kind.empty()) return;
  unknowns_before_.insert(part.unknowns.begin(), part.unknowns.end());
  for (const auto& budget : part.budgets) {
    if (budget.blocks) baseline_[{when, kDrainMetric, "PDB " + budget.budget}] = {1};
  }
}

void Judge::judge_part(WhatIfAnswer& part) {
  const std::string when = when_of(part);
  played_.insert(when);
  part.weaknesses = weaknesses_of(part);
  part.problems.clear();
  for (const Weakness& one : part.weaknesses) {
    if (one.standing == Standing::kFails && std::ranges::count(part.problems, one.problem) == 0)
      part.problems.push_back(one.problem);
    if (one.standing != Standing::kAccepted || one.is_repetition) continue;
    const AcceptedWeakness* listed = entry_for(part, one);
    const AcceptedWeakness wanted =
        listed != nullptr ? *listed : AcceptedWeakness{one.object, when, one.metric, one.value, one.cause.title};
    AcceptedWeakness& needed = needed_.try_emplace({when, one.metric, one.object}, wanted).first->second;
    if (is_worse_value(one.metric, wanted.worst, needed.worst)) needed.worst = wanted.worst;
  }
  if (part.failed_kind.empty()) return;
  for (auto& unknown : std::exchange(part.unknowns, {})) {
    if (unknowns_before_.contains(unknown)) {
      part.notes.push_back("as before the change, " + unknown);
    } else {
      part.unknowns.push_back(std::move(unknown));
    }
  }
}

std::vector<Weakness> Judge::weaknesses_of(const WhatIfAnswer& part) const {
  std::vector<Weakness> found;
  add_problems(part, found);
  for (const auto& limit : question_.limits) {
    limit.is_sum() ? add_breach_of_sum(part, limit, found) : add_breaches(part, limit, found);
    if (has_sign(limit) && limit.metric() == "downtime") add_lost_spread(part, limit, found);
  }
  if (part.failed_kind.empty()) {
    for (const Weakness& reference : references_) accept_if_listed(part, found.emplace_back(reference));
    for (const Weakness& budget : emptied_budgets(part)) accept_if_listed(part, found.emplace_back(budget));
  }
  add_tolerated(part, found);
  return found;
}

// These fail whatever the limits. A blocked drain can be known only in a single failure: elsewhere it has kept the rest
// of the change from being simulated.
void Judge::add_problems(const WhatIfAnswer& part, std::vector<Weakness>& found) const {
  for (const auto& problem : part.problems) {
    if (problem != part.blocked_drain || std::ranges::none_of(part.budgets, &BudgetObjection::blocks)) {
      found.push_back(weakness_in_sentence(part, problem));
      continue;
    }
    for (const auto& budget : part.budgets) {
      if (!budget.blocks) continue;
      Weakness& weakness = found.emplace_back(Weakness{.object = "PDB " + budget.budget, .value = 1});
      weakness.text = weakness.object + " blocks the drain";
      weakness.problem = weakness.detail = problem;
      weakness.cause = cause_in_words(budget.allowed == 0 ? LossCause::kBudgetAllowsNothing : LossCause::kBudgetWaits);
      if (part.failed_kind.empty()) continue;
      weakness.metric = kDrainMetric;
      weakness.is_compared = compares_;
      if (worst_before(part, weakness) != nullptr) weakness.standing = Standing::kAsBefore;
      accept_if_listed(part, weakness);
    }
  }
}

void Judge::add_breaches(const WhatIfAnswer& part, const WhatIfLimit& limit, std::vector<Weakness>& found) const {
  for (const Measurement& measured : measure(part, limit.metric())) {
    const double unharmed = limit.metric() == "ready" ? static_cast<double>(measured.availability->before) : 0;
    if (!is_under_limit(limit, measured.object) || !limit.bound.is_broken(unharmed, measured.value)) continue;
    Weakness weakness = weakness_from(part, measured, limit.metric());
    weakness.limit = limit.text;
    weakness.problem = fmt::format("{} ({})", weakness.text, limit.text);
    if (const Weakness* repeated = repeated_weakness(measured, weakness, found)) {
      weakness.standing = repeated->standing;
      weakness.is_repetition = true;
      found.push_back(std::move(weakness));
      continue;
    }
    if (has_sign(limit)) {
      weakness.is_compared = true;
      const Worst* worst = worst_before(part, weakness);
      const bool had_loss = worst != nullptr && (worst->value > 0 || limit.metric() == "ready");
      if (had_loss) weakness.before = worst->value;
      const bool is_worse =
          had_loss ? !std::isinf(worst->value) &&
                         limit.bound.is_broken(worst->value + timing_margin(part, weakness.metric), measured.value)
                   : limit.metric() != "downtime" || !is_old_risk(part, measured);
      if (!is_worse) weakness.standing = Standing::kAsBefore;
    }
    accept_if_listed(part, weakness);
    found.push_back(std::move(weakness));
  }
}

void Judge::add_breach_of_sum(const WhatIfAnswer& part, const WhatIfLimit& limit, std::vector<Weakness>& found) const {
  constexpr std::size_t kMaxNamed = 5;
  auto all = measure(part, limit.metric());
  std::erase_if(all, [&limit](const Measurement& one) { return !is_under_limit(limit, one.object); });
  double total = 0;
  double unaccepted = 0;
  std::vector<Weakness> shares;
  for (const Measurement& measured : all) {
    Weakness& weakness = shares.emplace_back(weakness_from(part, measured, limit.metric()));
    weakness.limit = limit.text;
    weakness.is_compared = has_sign(limit);
    const Worst* worst = has_sign(limit) ? worst_before(part, weakness) : nullptr;
    if (worst != nullptr) weakness.before = worst->value;
    // With more replicas, a failed zone takes more of them. That is no worse if as many are left.
    const bool is_no_worse =
        worst != nullptr && (measured.value <= worst->value || pods_left_in(measured) >= worst->pods_left);
    if (has_sign(limit) && (is_no_worse || is_old_risk(part, measured))) {
      weakness.standing = Standing::kAsBefore;
      continue;
    }
    total += measured.value - weakness.before.value_or(0);
    if (entry_for(part, weakness) == nullptr) unaccepted += measured.value - weakness.before.value_or(0);
  }
  std::vector<std::string> owners;
  for (Weakness& weakness : shares) {
    const bool is_listed = entry_for(part, weakness) != nullptr;
    if (weakness.standing == Standing::kFails && !limit.bound.is_broken(0, is_listed ? total : unaccepted))
      weakness.standing = Standing::kTolerated;
    accept_if_listed(part, weakness);
    if (weakness.standing == Standing::kFails && owners.size() <= kMaxNamed)
      owners.push_back(owners.size() < kMaxNamed ? weakness.object : "others");
  }
  for (Weakness& weakness : shares) {
    weakness.problem =
        fmt::format("{} {} {}, of {} ({})", unaccepted, unaccepted == 1 ? "pod is" : "pods are",
                    limit.metric() == "pending" ? "Pending" : "missing", fmt::join(owners, ", "), limit.text);
    found.push_back(std::move(weakness));
  }
}

// The scheduler spreads pods by default, so a simulation seldom shows this loss. But it no longer has to.
void Judge::add_lost_spread(const WhatIfAnswer& part, const WhatIfLimit& limit, std::vector<Weakness>& found) const {
  for (const auto& [name, one] : part.workloads) {
    if (!one.story.lost_spread.contains(part.failed_kind) || !is_under_limit(limit, name)) continue;
    Weakness& weakness = found.emplace_back(Weakness{.object = name, .metric = kSpreadMetric, .value = 1});
    weakness.text = fmt::format("{} is no longer spread over {}s", name, part.failed_kind);
    weakness.limit = limit.text;
    weakness.problem = fmt::format("{} ({})", weakness.text, limit.text);
    weakness.cause = cause_in_words(LossCause::kLostSpread);
    weakness.changes = one.story.changes;
    accept_if_listed(part, weakness);
  }
}

const Judge::Worst* Judge::worst_before(const WhatIfAnswer& part, const Weakness& weakness) const {
  const auto found = baseline_.find({when_of(part), weakness.metric, weakness.object});
  return found == baseline_.end() ? nullptr : &found->second;
}

// If the change also takes nodes away before the single failures, that may be why the pods have landed together.
bool Judge::is_old_risk(const WhatIfAnswer& part, const Measurement& measured) const {
  const bool tries_each = question_.tries_each_node || question_.tries_each_zone;
  if (question_.wants_fewest_nodes || (tries_each && changes_nodes(question_))) return false;
  const auto* workload = workload_behind(part, *measured.availability);
  return (workload == nullptr ? *measured.availability : workload->second).story.is_old_risk;
}

const AcceptedWeakness* Judge::entry_for(const WhatIfAnswer& part, const Weakness& weakness) const {
  const auto found = entries_.find({when_of(part), weakness.metric, weakness.object});
  if (found == entries_.end()) return nullptr;
  const double allowed = found->second.worst + timing_margin(part, weakness.metric);
  return is_worse_value(weakness.metric, weakness.value, allowed) ? nullptr : &found->second;
}

void Judge::accept_if_listed(const WhatIfAnswer& part, Weakness& weakness) const {
  if (weakness.standing != Standing::kFails) return;
  if (question_.accepts_all || entry_for(part, weakness) != nullptr) {
    weakness.standing = Standing::kAccepted;
    return;
  }
  const auto outgrown = entries_.find({when_of(part), weakness.metric, weakness.object});
  if (outgrown == entries_.end()) return;
  weakness.detail = fmt::format("its entry in --accepted has worst: {}.{}{}",
                                metric_value_text(weakness.metric, outgrown->second.worst),
                                weakness.detail.empty() ? "" : " ", weakness.detail);
}

// Another command may use the same file for other failures, or with other limits.
bool Judge::was_asked(const AcceptedWeakness& entry) const {
  if (!played_.contains(entry.when) || question_.shard.count > 1) return false;
  if (entry.metric == kDrainMetric) return true;
  if (entry.metric == kReferenceMetric) return !question_.manifests.empty();
  return std::ranges::any_of(question_.limits, [&entry](const WhatIfLimit& limit) {
    const bool measures_it = entry.metric == kSpreadMetric ? has_sign(limit) && limit.metric() == "downtime"
                                                           : limit.metric() == entry.metric;
    return measures_it && is_under_limit(limit, entry.object);
  });
}

void Judge::conclude(WhatIfAnswer& answer) const {
  for (const auto& [key, entry] : needed_) answer.needed_entries.push_back(entry);
  // An entry whose weakness has outgrown it must be raised, not removed.
  std::set<Key> outgrown;
  const auto add_failed = [&](const WhatIfAnswer& part) {
    for (const Weakness& one : part.weaknesses) {
      if (one.standing == Standing::kFails) outgrown.emplace(when_of(part), one.metric, one.object);
    }
  };
  add_failed(answer);
  std::ranges::for_each(answer.failures, add_failed);
  for (const auto& [key, entry] : entries_) {
    if (was_asked(entry) && !needed_.contains(key) && !outgrown.contains(key)) answer.obsolete_entries.push_back(entry);
  }
  if (compares_ && answer.played.size() == 1 && answer.added.empty() && !answer.failures.empty())
    answer.notes.emplace_back("a change: there is none, and a limit with a sign compares with the cluster as it is");
}

}  // namespace kubeloop::simulator
