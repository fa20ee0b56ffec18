// The rules of the selection that need more than one moment.
#include "scenario-runner/views/story/selection.hpp"

#include <algorithm>
#include <cstdlib>
#include <ranges>
#include <utility>

#include "libs/api/codec/json_member.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/diagnosis/workload_state.hpp"
#include "scenario-runner/views/moments/plain_words.hpp"
#include "scenario-runner/views/moments/sequencer.hpp"

namespace kubeloop::simulator {
namespace {

using api::member_of;

constexpr Duration kPassingState = 1500ms;  // a state that is over sooner is not worth a line
constexpr Duration kPromptBinding = 500ms;  // a later binding has waited for something that the decision has caused
constexpr Duration kShortestSilence = 5s;
constexpr std::size_t kComparedMessageBytes = 30;  // at their end: the beginnings differ in generated names

// The moments of one topic follow each other as states of one thing. "" for a moment that is no state.
std::string topic_of_state(const Moment& moment) {
  if (moment.is<fact::PodState, fact::Endpoints>()) return moment.key;
  if (const auto* condition = moment.as<fact::Condition>()) return moment.key + " " + condition->type;
  return moment.is<fact::Placement, fact::Nominated, fact::Bound>() ? moment.key + " placement" : "";
}

struct MomentOnScale {
  Moment& moment;
  Weight& weight;
};

// `next` is the following moment of the same topic.
void weigh_by_next(MomentOnScale one, MomentOnScale next) {
  using enum fact::Placement::Part;
  const Moment& moment = one.moment;
  const bool is_passing = next.moment.begin < moment.begin + kPassingState;
  const auto demote = [](MomentOnScale state) { state.weight = std::max(state.weight, Weight::kDetail); };
  if (moment.is_placement(kChosen)) {
    if (next.moment.begin >= moment.begin + kPromptBinding) one.weight = Weight::kRoutine;
  } else if (moment.is_placement(kUnschedulable)) {
    if (!is_passing || !next.moment.is_placement(kChosen)) return;
    demote(one);
    std::get<fact::Placement>(next.moment.facts).is_retry = false;
    next.weight = weight_of(next.moment);
  } else if (const auto* endpoints = moment.as<fact::Endpoints>()) {
    // A new Service has no endpoints until its pods are ready.
    if (endpoints->ready == 0 && endpoints->removed.empty() && next.moment.begin < moment.begin + kShortestSilence)
      demote(one);
  } else if (const auto* condition = moment.as<fact::Condition>(); condition && is_passing && condition->is_bad) {
    demote(one);
    demote(next);
  } else if (const auto* pod = moment.as<fact::PodState>(); pod && is_passing && !pod->is_ready) {
    if (pod->phase == "Running") demote(one);
  }
}

bool was_stopped_by_step(const Moment& takeover, const StoryFrame& frame) {
  return std::ranges::any_of(frame.switches, [&takeover](const ToldSwitch& one) {
    return !one.is_on && one.time < takeover.begin && takeover.actor.starts_with(one.name);
  });
}

bool is_node_stopped(const std::string& node, WallTime time, const StoryFrame& frame) {
  bool is_stopped = false;
  for (const ToldSwitch& one : frame.switches) {
    if (one.time <= time && one.name == "nodes/" + node) is_stopped = !one.is_on;
  }
  return is_stopped;
}

bool lacks_room(const fact::Placement& placement) {
  const auto is_full = [](const nlohmann::json& node) { return member_of(node, "plugin") == "NodeResourcesFit"; };
  return placement.part == fact::Placement::Part::kUnschedulable &&
         std::ranges::any_of(member_of(placement.note, "filtered"), is_full);
}

bool is_idle_patch(const Moment& moment) {
  const auto* unchanged = moment.as<fact::Unchanged>();
  return unchanged != nullptr && !unchanged->is_deletion;
}

bool makes_pods(const std::string& key) {
  return is_workload_resource(std::string_view(key).substr(0, key.find('/')));
}

// Null for a moment whose message cannot be left out.
std::string* omissible_message(Moment& moment) {
  if (auto* event = moment.as<fact::Event>()) return &event->message;
  auto* condition = moment.as<fact::Condition>();
  return condition != nullptr ? &condition->message : nullptr;
}

std::string message_of(Moment& moment) {
  if (moment.is<fact::Refused>()) return moment.request->message;
  if (const auto* step = moment.as<fact::KubeletStep>()) return step->detail;
  const std::string* message = omissible_message(moment);
  return message != nullptr ? *message : "";
}

}  // namespace

std::vector<Weight> weights_of(std::span<Moment> moments, const StoryFrame& frame) {
  std::vector<Weight> weights(moments.size());
  std::map<std::string, std::size_t> last_of_topic;
  for (std::size_t i = 0; i < moments.size(); ++i) {
    Moment& moment = moments[i];
    const bool is_usual = moment.is<fact::Takeover>() && !was_stopped_by_step(moment, frame);
    weights[i] = is_usual ? Weight::kNone : weight_of(moment);
    const std::string topic = weights[i] == Weight::kNone ? "" : topic_of_state(moment);
    if (topic.empty()) continue;
    const std::size_t last = std::exchange(last_of_topic.try_emplace(topic, i).first->second, i);
    if (last != i) weigh_by_next({moments[last], weights[last]}, {moment, weights[i]});
  }
  return weights;
}

std::vector<WeighedMoment> with_weights(std::vector<Moment> moments, const std::vector<Weight>& weights) {
  std::vector<WeighedMoment> weighed;
  weighed.reserve(moments.size() - static_cast<std::size_t>(std::ranges::count(weights, Weight::kNone)));
  for (std::size_t i = 0; i < moments.size(); ++i) {
    if (weights[i] != Weight::kNone) weighed.push_back({std::move(moments[i]), weights[i]});
  }
  return weighed;
}

void Selection::begin_act(bool goes_on) {
  followed_.clear();
  messages_.clear();
  created_.clear();
  if (!goes_on) owed_.clear();
  if (!goes_on) rolling_.clear();
  troubles_.clear();
  back_offs_.clear();
  grounds_.clear();
  is_draining_ = false;
}

bool Selection::is_followed(const Moment& moment) const {
  const auto followed = followed_.find(moment.family);
  return followed != followed_.end() && followed->second == moment.key;
}

bool Selection::is_told(const WeighedMoment& one, const StoryFrame& frame, const Subject& subject) {
  const Moment& moment = one.moment;
  if (one.weight == Weight::kNotable || (one.weight == Weight::kRoutine && is_client(moment.actor))) return true;
  const bool is_bystander =
      !subject.is_everything && makes_pods(moment.family) && !subject.families.contains(moment.family);
  const auto* pod = moment.as<fact::PodState>();
  if (is_bystander) return pod != nullptr && pod->is_ready;
  const bool is_close = frame.level != StoryLevel::kShort;
  const bool is_choice = moment.is_placement(fact::Placement::Part::kChosen);
  if ((one.weight == Weight::kStart || is_choice) && (is_close || frame.is_about_start || !frame.only.empty()))
    followed_.try_emplace(moment.family, moment.key);
  if (is_choice && placed_.insert(moment.family).second) return true;
  if (one.weight == Weight::kStart) return is_followed(moment);
  if (one.weight == Weight::kRoutine || is_close) return true;
  // The pods show how a workload is. For any other new object that a step waits for, its changes are all there is to
  // see.
  return moment.is<fact::Changed, fact::Status>() && subject.named.contains(moment.key) &&
         created_.contains(moment.key);
}

// One failure is often reported three times: in a response, an Event and a condition. Returns whether nothing is left.
bool Selection::drop_repeated_message(Moment& moment) {
  const std::string message = message_of(moment);
  if (message.size() < kComparedMessageBytes) return false;
  const auto [told, is_new] = messages_.try_emplace(message.substr(message.size() - kComparedMessageBytes), moment.key);
  std::string* omissible = omissible_message(moment);
  if (is_new || omissible == nullptr) return false;
  const bool is_same_kind = told->second.starts_with(moment.object.resource + "/") && told->second != moment.key;
  if (is_same_kind && moment.is<fact::Event>()) return false;
  omissible->clear();
  return told->second == moment.key && moment.is<fact::Event>();
}

// A stopped node says nothing about the pods that it does not start, so its stop and their bindings do.
void Selection::follow_start(WeighedMoment& one, const StoryFrame& frame) {
  Moment& moment = one.moment;
  if (frame.switches.empty()) return;
  const auto* pod = moment.as<fact::PodState>();
  if (moment.is<fact::Removed>() || (pod != nullptr && pod->phase != "Pending")) starting_.erase(moment.key);
  if (auto* bound = moment.as<fact::Bound>()) {
    starting_[moment.key] = bound->node;
    bound->is_node_down = is_node_stopped(bound->node, moment.begin, frame);
    if (bound->is_node_down) one.weight = Weight::kNotable;
  }
  if (!moment.is_step("node-stops")) return;
  for (const auto& [key, node] : starting_) {
    if (node == moment.object.name)
      std::get<fact::Step>(moment.facts).starting.push_back(short_name(object_parts(key)));
  }
}

// That a ReplicaSet follows the size which its Deployment gives it is told once in each direction. In a rollout, it is
// not told that an old pod is removed if it stops at once and has served no Service.
bool Selection::only_obeys(const Moment& moment) {
  if (is_client(moment.actor)) return false;
  const auto* scaled = moment.as<fact::Scaled>();
  const auto* created = moment.as<fact::Created>();
  if (moment.object.resource == "replicasets") {
    const auto* changed = moment.as<fact::Changed>();
    if ((created != nullptr && created->revision != "1") || (changed != nullptr && !changed->was_revision.empty()))
      rolling_.insert(moment.family);
    const std::int64_t change = scaled != nullptr ? scaled->to - scaled->from : created != nullptr ? created->pods : 0;
    if (change == 0) return false;
    const std::string direction = moment.family + (change > 0 ? "+" : "-");
    const bool is_news = !rolling_.contains(moment.family) || told_directions_.insert(direction).second;
    (is_news ? owed_[direction].told : owed_[direction].untold) += std::abs(change);
  }
  if (const auto* endpoints = moment.as<fact::Endpoints>()) {
    for (const std::string& pod : endpoints->removed)
      leaving_.erase(concatenated({"pods/", moment.object.namespace_, "/", pod}));
  }
  if (moment.object.resource != "pods") return false;
  if (const auto* removed = moment.as<fact::Removed>()) {
    return removed->how == fact::Removed::How::kConfirmed && leaving_.erase(moment.key) > 0 && !moment.names_field() &&
           (obedient_.erase(moment.key) > 0 || !removed->was_running);
  }
  if (created == nullptr && !moment.is<fact::Terminating>()) return false;
  auto& [told, untold] = owed_[moment.family + (created != nullptr ? "+" : "-")];
  if (told + untold == 0 || member_of(moment.reason, "rule") != "set-size") return false;
  if (created == nullptr && rolling_.contains(moment.family)) leaving_.insert(moment.key);
  const bool is_told = told > 0;
  --(is_told ? told : untold);
  return !is_told;
}

// A pod's status repeats the failure that its kubelet has met, and its back-off that of another replica.
bool Selection::repeats_failure(const Moment& moment) {
  if (const auto* step = moment.as<fact::KubeletStep>())
    troubles_.insert(concatenated({moment.family, " ", step->subject, ": ", step->detail}));
  if (const auto* pod = moment.as<fact::PodState>(); pod != nullptr && pod->phase == "Pending")
    return troubles_.contains(moment.family + " " + pod->trouble);
  const auto* wait = moment.as<fact::BackOff>();
  if (wait == nullptr) return false;
  auto& [pod, seconds] = back_offs_[concatenated({moment.family, " ", wait->step, " ", wait->container})];
  if (pod != moment.key && wait->seconds <= seconds) return true;
  pod = moment.key;
  seconds = wait->seconds;
  return false;
}

// The scheduler gives the same fields for each pod of a workload, as a chain of reasons. Returns whether that leaves
// nothing to say.
bool Selection::drop_told_grounds(Moment& moment, const fact::Placement& placement) {
  if (moment.reason.is_null() || placement.part != fact::Placement::Part::kChosen) return false;
  for (nlohmann::json* link = &moment.reason; link->is_object();) {
    const std::string ground = moment.family + " " + api::text_at(*link, "rule");
    nlohmann::json next = member_of(*link, "and");
    if (!grounds_.insert(ground).second) {
      *link = std::move(next);
    } else if (next.is_object()) {
      link = &(*link)["and"];
    } else {
      break;
    }
  }
  return !placement.is_retry && moment.reason.is_null();
}

// Adapts a moment to what has been told before. Returns false if it has nothing more to say.
bool Selection::fit_to_story(Moment& moment) {
  if (auto* silence = moment.as<fact::Silence>()) {
    moment.end = moment.begin;
    silence->quiet = std::min(silence->slept, moment.begin - last_news_);
    silence->expired_events = std::exchange(expired_events_, 0);
    return silence->quiet >= std::max(kShortestSilence, silence->slept / 2);
  }
  // What kubectl prints about a write or a refusal says less than that moment. Its own errors have no moment.
  if (const auto* output = moment.as<fact::Output>()) {
    const WallTime told = output->has_failed ? last_user_refusal_ : last_user_write_;
    return told < moment.begin - output->took || !output->is_of_kubectl;
  }
  if (moment.actor == kScenarioActor && moment.is<fact::Refused>()) last_user_refusal_ = moment.begin;
  if (moment.actor == kScenarioActor && (moment.is_write() || moment.is<fact::Refused>()))
    last_user_write_ = moment.begin;
  if (auto* placement = moment.as<fact::Placement>()) {
    if (lacks_room(*placement)) placement->explains_requests = !std::exchange(has_told_requests_, true);
    if (drop_told_grounds(moment, *placement)) return false;
  }
  const auto* none = moment.as<fact::NoEffect>();
  if (none != nullptr && none->is_bare_pod && std::exchange(has_told_no_owner_, true)) return false;
  if (const auto* step = moment.as<fact::Step>()) is_draining_ |= step->is_drain;
  if (is_draining_ && (member_of(moment.reason, "rule") == "pods-stay" || is_idle_patch(moment))) return false;
  if (moment.is<fact::Created>() && is_client(moment.actor) && !makes_pods(moment.key)) created_.insert(moment.key);
  if (auto* removed = moment.as<fact::Removed>()) {
    if (auto obeyed = obedient_.extract(moment.key)) removed->obeyed = std::move(obeyed.mapped());
  }
  return !drop_repeated_message(moment);
}

std::vector<WeighedMoment> Selection::choose(std::vector<WeighedMoment> moments, const StoryFrame& frame,
                                             Subject& subject) {
  // Of manifests that are applied again, most are usually unchanged.
  const auto is_users_deed = [](const WeighedMoment& one) {
    return (one.moment.is_write() || one.moment.is<fact::Refused>()) && one.moment.actor == kScenarioActor;
  };
  if (std::ranges::any_of(moments, is_users_deed))
    std::erase_if(moments, [](const WeighedMoment& one) { return is_idle_patch(one.moment); });
  std::vector<WeighedMoment> chosen;
  chosen.reserve(moments.size());
  for (WeighedMoment& one : moments) {
    Moment& moment = one.moment;
    if (moment.is<fact::EventExpired>()) {
      ++expired_events_;
      continue;
    }
    // Also what is not told: a silence must be one.
    if (!moment.is<fact::Silence, fact::Output>()) last_news_ = moment.begin;
    follow_start(one, frame);
    if (one.weight == Weight::kNotable) subject.families.insert(moment.family);
    if (!is_told(one, frame, subject) ||
        (frame.level == StoryLevel::kShort && (only_obeys(moment) || repeats_failure(moment)))) {
      const auto* step = moment.as<fact::KubeletStep>();
      if (step != nullptr && !step->exit_code.empty()) obedient_[moment.key] = step->signal;
    } else if (fit_to_story(moment)) {
      chosen.push_back(std::move(one));
    }
  }
  return chosen;
}

}  // namespace kubeloop::simulator
