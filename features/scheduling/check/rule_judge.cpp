// Sorts the changes, judges each binding as it arrives, and everything else at rest.
#include "features/scheduling/check/rule_judge.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>
#include <utility>

#include "libs/api/codec/json_member.hpp"
#include "libs/api/volume_rules.hpp"

namespace kubeloop::simulator {
namespace {

RuleViolation illegal_binding(const HeldPod& pod, const std::string& node, const Objection& breach) {
  return {kLegalBinding,
          "a pod was bound illegally",
          breach.plugin,
          {fmt::format("The scheduler binds {} to {}", pod.name(), node),
           fmt::format("But {} ({})", breach.text, breach.plugin)}};
}

bool is_marked_as_preempted(const api::Pod& pod) {
  const auto* target = api::find_condition(pod.status.conditions, "DisruptionTarget");
  return target != nullptr && target->status == "True" && target->reason == "PreemptionByScheduler";
}

bool has_any_claim(const api::Pod& pod) {
  return !pod.spec.resourceClaims.empty() || !api::claim_keys_of(pod).empty();
}

void add_plugin_traits(const std::string& profile, const nlohmann::json& arguments, SchedulerTraits& traits) {
  using api::member_of;
  const auto& affinity = member_of(arguments, "addedAffinity");
  const auto& added = member_of(affinity, "requiredDuringSchedulingIgnoredDuringExecution");
  if (added.is_object()) traits.added_affinity[profile] = api::view_of<api::NodeSelector>(added);
  for (const auto& constraint : member_of(arguments, "defaultConstraints")) {
    if (api::text_at(constraint, "whenUnsatisfiable") == "DoNotSchedule") traits.with_default_spread.insert(profile);
  }
}

}  // namespace

SchedulerTraits traits_of(const nlohmann::json& configuration, std::set<std::string> names) {
  SchedulerTraits traits;
  traits.names = std::move(names);
  for (const auto& profile : api::member_of(configuration, "profiles")) {
    const std::string& name = api::text_at(profile, "schedulerName");
    for (const auto& plugin : api::member_of(profile, "pluginConfig")) {
      add_plugin_traits(name.empty() ? "default-scheduler" : name, api::member_of(plugin, "args"), traits);
    }
  }
  traits.ignored_resources = ignored_resources_of(configuration);
  return traits;
}

RuleJudge::RuleJudge(SchedulerTraits traits) : traits_(std::move(traits)) {
  held_.ignored_resources = base_.ignored_resources = traits_.ignored_resources;
}

bool RuleJudge::is_own(const HeldPod& pod) const {
  return traits_.names.contains(pod.pod->spec.schedulerName.str());
}

std::vector<const HeldPod*> RuleJudge::waiting_pods() const {
  std::vector<const HeldPod*> pods;
  for (const auto& [key, pod] : held_.pods()) {
    if (pod->node.empty() && !pod->is_terminating() && is_own(*pod)) pods.push_back(pod.get());
  }
  return pods;
}

// Where a binding may be on its way, for longer than a window lasts.
std::set<RuleJudge::PodOnNode> RuleJudge::open_places() const {
  std::set<PodOnNode> places;
  if (traits_.lag == Duration::zero() && touched_claims_.empty()) return places;
  for (const HeldPod* pod : waiting_pods()) {
    if (traits_.lag == Duration::zero() && !has_any_claim(*pod->pod)) continue;
    for (const auto& [name, node] : held_.nodes) {
      if (breaches_of(held_, *pod, name, BindingStage::kDecided).empty()) places.emplace(pod->pod->metadata.uid, name);
    }
  }
  return places;
}

bool RuleJudge::is_binding_volumes() const {
  const auto is_touched = [this](const std::string& key) { return touched_claims_.contains(key); };
  return !touched_claims_.empty() && std::ranges::any_of(waiting_pods(), [&](const HeldPod* pod) {
    return std::ranges::any_of(api::claim_keys_of(*pod->pod), is_touched);
  });
}

SeenChange::Kind RuleJudge::kind_of_pod_change(const SeenChange& seen) const {
  using enum SeenChange::Kind;
  if (!seen.before) return seen.after->node.empty() ? kArrival : kPodPlaced;
  const HeldPod& before = *seen.before;
  const bool is_deleted = seen.change.kind == apiserver::Change::Kind::kDelete;
  const bool is_sent_away = !before.is_terminating() && (is_deleted || (seen.after && seen.after->is_terminating()));
  if (is_sent_away && !before.node.empty() && (evicted_.contains(before.key) || is_marked_as_preempted(*before.pod))) {
    return kEviction;
  }
  if (!seen.after) return kPodGone;
  const HeldPod& after = *seen.after;
  if (before.node.empty() && !after.node.empty()) return is_own(after) ? kBinding : kPodPlaced;
  if (is_sent_away) return kPodTerminating;
  const api::ObjectMeta &was = before.pod->metadata, &is = after.pod->metadata;
  const auto claims_made = [](const HeldPod& one) { return one.pod->status.resourceClaimStatuses.size(); };
  const bool is_same = was.labels == is.labels && was.generation == is.generation && before.most == after.most &&
                       before.least == after.least && before.node == after.node &&
                       claims_made(before) == claims_made(after);
  return is_same ? kMinor : kPodChanged;
}

SeenChange::Kind RuleJudge::kind_of_other_change(const apiserver::Change& change) const {
  using enum SeenChange::Kind;
  if (change.header->resource != "nodes") return kOther;
  if (change.kind == apiserver::Change::Kind::kDelete) return kNodeGone;
  const api::Node* before = find_held(held_.nodes, change.header->name);
  const auto view = change.object->view<api::Node>();
  if (before == nullptr || !view) return kNodeAdded;
  const api::Node& after = **view;
  const bool is_same = before->metadata.labels == after.metadata.labels && before->spec.taints == after.spec.taints &&
                       before->spec.unschedulable == after.spec.unschedulable &&
                       before->status.allocatable == after.status.allocatable;
  return is_same ? kMinor : kNodeChanged;
}

void RuleJudge::committed(const apiserver::Change& change, Instant at) {
  using enum SeenChange::Kind;
  if (!change.header) return;
  const apiserver::Header& header = *change.header;
  const bool is_put = change.kind == apiserver::Change::Kind::kPut;
  if (is_put && header.resource.starts_with("podgroups.")) gangs_.note_object(change.object->copy_document());
  if (!HeldObjects::holds(header.resource)) return;
  const std::string key = header.namespace_ + "/" + header.name;
  SeenChange seen{.change = change};
  if (header.resource == "pods") {
    seen.before = held_.find_pod(key);
    const auto view = is_put ? change.object->view<api::Pod>().value_or(nullptr) : nullptr;
    if (view && !view->is_terminal()) seen.after = std::make_shared<const HeldPod>(view, view->spec.nodeName);
    if (!seen.is_of_pod()) return;
  }
  const SeenChange::Kind kind = seen.kind = seen.is_of_pod() ? kind_of_pod_change(seen) : kind_of_other_change(change);
  if (kind != kMinor) {
    const bool has_caught_up = traits_.catch_up > Duration::zero() && at - changed_at_ > traits_.catch_up;
    if (has_caught_up && !is_binding_volumes()) close_window();
    changed_at_ = at;
    ++progress_;
  }
  const bool may_overtake = kind != kMinor && kind != kArrival && kind != kBinding;
  const std::set<PodOnNode> open = may_overtake ? open_places() : std::set<PodOnNode>();
  changes_.push_back(std::move(seen));
  if (kind == kBinding) judge_binding(at);
  changes_.back().apply_to(held_);
  if (changes_.back().is_of_pod()) note_pod(changes_.back());
  const std::set<PodOnNode> still_open = open.empty() ? open : open_places();
  for (const PodOnNode& place : open) {
    if (!still_open.contains(place)) overtaken_[place] = at;
  }
  const auto* claim = header.resource == "persistentvolumeclaims" ? find_held(held_.claims, key) : nullptr;
  const auto* its_class = claim == nullptr ? nullptr : find_held(held_.storage_classes, api::class_of(*claim));
  if (its_class != nullptr && its_class->volumeBindingMode == "WaitForFirstConsumer" &&
      (!claim->spec.volumeName.empty() || claim->metadata.annotations.contains(api::kSelectedNode))) {
    touched_claims_.insert(key);
  }
}

void RuleJudge::note_pod(const SeenChange& seen) {
  using enum SeenChange::Kind;
  const HeldPod& pod = seen.pod();
  const std::string& uid = pod.pod->metadata.uid;
  if (seen.kind == kMinor && has_scheduler_answer(pod) != has_scheduler_answer(*seen.before)) ++progress_;
  first_windows_.emplace(uid, window_begin_);
  if (seen.kind == kArrival && is_own(pod)) ++reach_.arrivals;
  if (seen.kind == kEviction) ++reach_.evictions;
  if (seen.kind == kBinding) ++reach_.bindings;
  if (seen.kind == kBinding) reach_.account.note_binding(*pod.pod);
  if (seen.kind == kBinding && waited_.contains(uid)) ++reach_.late_bindings;
  const bool is_lost = !seen.after && pod.node.empty();
  may_have_lost_decision_ = may_have_lost_decision_ || is_lost;
  if (!seen.after) evicted_.erase(pod.key);
  if ((seen.kind == kArrival || seen.kind == kPodPlaced) && is_own(pod)) {
    const scheduler::PodInfo info(pod.pod);
    const std::string peers = peers_of(info);
    if (peers.empty()) return;
    gang_of_[pod.key] = peers.substr(0, peers.rfind(':'));
    ++reach_.gang_pods;
    seen.kind == kArrival ? gangs_.note_waiting(info) : gangs_.count_placed(info, 1);
  }
  const auto gang = gang_of_.find(pod.key);
  if (gang == gang_of_.end() || (seen.kind != kBinding && !is_lost)) return;
  gangs_.end_wait(uid);
  if (is_lost) disturbed_gangs_.insert(gang->second);
  // It counts for good: that a member ends later is not the scheduler's fault.
  if (!is_lost) gangs_.count_placed(scheduler::PodInfo(pod.pod), 1);
  if (!is_lost) ++reach_.gang_bindings;
}

void RuleJudge::note_request(std::string_view method, std::string_view path) {
  constexpr std::size_t kNamespace = 4, kName = 6;  // /api/v1/namespaces/NAMESPACE/pods/NAME
  const auto parts = split(path, '/');
  if (parts.size() <= kName || parts[kName - 1] != "pods") return;
  const std::string key = concatenated({parts[kNamespace], "/", parts[kName]});
  if (method == "DELETE" || (method == "POST" && parts.back() == "eviction")) evicted_.insert(key);
  if (method == "POST" && parts.back() == "binding") sent_bindings_.insert(key);
}

// Before the binding is applied.
void RuleJudge::judge_binding(Instant at) {
  const SeenChange& binding = changes_.back();
  const HeldPod& pod = *binding.before;
  const std::string& node = binding.after->node;
  const auto breaches = breaches_of(held_, pod, node, BindingStage::kWritten);
  if (breaches.empty()) return;
  const auto overtaken = overtaken_.find({pod.pod->metadata.uid, node});
  if (overtaken != overtaken_.end() && (at - overtaken->second <= traits_.lag || has_any_claim(*pod.pod))) {
    may_have_lost_decision_ = true;
    return;
  }
  const Legality legality = legality_in(window(), window().changes.size() - 1);
  if (legality == Legality::kIllegal) found_.push_back(illegal_binding(pod, node, breaches.front()));
  if (legality == Legality::kDependsOnOrder && !unless_reordered_) {
    unless_reordered_ = illegal_binding(pod, node, breaches.front());
  }
}

void RuleJudge::close_window() {
  const ChangeWindow last = window();
  if (unless_reordered_ && !may_have_lost_decision_ && !has_legal_order(last)) found_.push_back(*unless_reordered_);
  for (std::size_t i = 0; i < last.changes.size(); ++i) {
    const SeenChange& change = last.changes[i];
    if (change.kind != SeenChange::Kind::kEviction) continue;
    if (auto problem = check_eviction(last, i, traits_)) found_.push_back(std::move(*problem));
  }
  // The API server refuses such a binding. Gates are never added, so the pod had them then.
  for (const std::string& key : std::exchange(sent_bindings_, {})) {
    const HeldPodPtr pod = held_.find_pod(key);
    if (!pod || pod->pod->spec.schedulingGates.empty()) continue;
    const std::string text = pod->name() + " has the scheduling gate " + pod->pod->spec.schedulingGates.front().name;
    found_.push_back(illegal_binding(*pod, "a node", {"SchedulingGates", text}));
  }
  for (const SeenChange& change : last.changes) change.apply_to(base_);
  window_begin_ = changes_.size();
  unless_reordered_.reset();
  may_have_lost_decision_ = false;
  touched_claims_.clear();
}

RuleJudge::Waiting RuleJudge::judge_waiting(const RuleChoice& choice) const {
  Waiting found;
  if (!choice.has(kNothingWaits)) return found;
  const auto pods = waiting_pods();
  // While it waits for the rest of its gang, such a pod may hold room.
  const auto may_be_held = [this](const HeldPod* pod) {
    return gang_of_.contains(pod->key) && may_fit_somewhere(held_, *pod);
  };
  if (std::ranges::any_of(pods, may_be_held)) return found;
  const bool excuses = traits_.is_kube_scheduler && !choice.fails_on_known_bugs;
  for (const HeldPod* pod : pods) {
    for (const auto& node : std::views::keys(held_.nodes)) {
      if (!surely_fits(held_, *pod, node, traits_)) continue;
      auto lifted = lifted_objections(changes_, first_windows_.at(pod->pod->metadata.uid), *pod, node);
      std::string bug;
      for (const auto& one : lifted) {
        if (bug.empty() && traits_.is_kube_scheduler) bug = known_missed_retry(one, *pod);
      }
      if (excuses && !bug.empty()) {
        found.known_bugs.insert(std::move(bug));
        continue;
      }
      // What was gone before the pod came explains nothing to a reader.
      const auto arrival = std::ranges::find_if(changes_, [&](const SeenChange& one) { return one.is_of(*pod); });
      std::erase_if(lifted, [&](const LiftedObjection& one) { return one.change <= &*arrival; });
      found.violation = left_waiting(*pod, node, lifted);
      if (!bug.empty()) found.violation->lines.push_back("This is a known bug of kube-scheduler: " + bug);
      return found;
    }
  }
  return found;
}

std::optional<RuleViolation> RuleJudge::judge_gangs() const {
  for (const std::string& gang : gangs_.partial().groups) {
    if (disturbed_gangs_.contains(gang)) continue;
    RuleViolation found{kWholeGangs, "a gang was placed in part", "", {}};
    std::string placed, waiting;
    for (const auto& [key, its_gang] : gang_of_) {
      const HeldPodPtr pod = its_gang == gang ? held_.find_pod(key) : nullptr;
      if (!pod) continue;
      std::string& names = pod->node.empty() ? waiting : placed;
      names += (names.empty() ? "" : ", ") + pod->name();
    }
    if (placed.empty()) continue;
    found.lines = {fmt::format("At rest, the gang {} has fewer pods on nodes than its minimum", gang),
                   fmt::format("On nodes: {}. Pending: {}", placed, waiting)};
    return found;
  }
  return std::nullopt;
}

RuleJudge::Outlook RuleJudge::outlook(const RuleChoice& choice) const {
  const Waiting waiting = judge_waiting(choice);
  const auto is_new = [this](const HeldPod* pod) {
    return !waited_.contains(pod->pod->metadata.uid) && !has_scheduler_answer(*pod) &&
           pod->pod->spec.schedulingGates.empty();
  };
  return {.is_owed = waiting.violation || is_binding_volumes() || (choice.has(kWholeGangs) && judge_gangs()),
          .is_unanswered = std::ranges::any_of(waiting_pods(), is_new),
          .is_excused = !waiting.known_bugs.empty()};
}

std::optional<RuleViolation> RuleJudge::violation(const RuleChoice& choice) const {
  const auto first = std::ranges::find_if(found_, [&](const auto& one) { return choice.has(one.rule.c_str()); });
  return first == found_.end() ? std::nullopt : std::optional(*first);
}

std::optional<RuleViolation> RuleJudge::judge_rest(const RuleChoice& choice) {
  close_window();
  for (const HeldPod* pod : waiting_pods()) {
    if (pod->pod->spec.schedulingGates.empty()) waited_.insert(pod->pod->metadata.uid);
    for (const auto& node : std::views::keys(held_.nodes)) {
      for (auto& objection : objections_to(held_, *pod, node, BindingStage::kDecided))
        reach_.plugins.insert(std::move(objection.plugin));
    }
  }
  if (reach_.evictions > 0) reach_.plugins.insert("DefaultPreemption");
  auto found = violation(choice);
  found_.clear();
  if (!found && choice.has(kWholeGangs)) found = judge_gangs();
  if (found) return found;
  Waiting waiting = judge_waiting(choice);
  reach_.known_bugs.merge(waiting.known_bugs);
  return std::move(waiting.violation);
}

}  // namespace kubeloop::simulator
