// Tells the scheduler's decisions and a kubelet's deeds, from their notes in the flow log. Declared in director.hpp.
#include <fmt/format.h>

#include <algorithm>

#include "clusters/flow/reason_words.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/time.hpp"
#include "scenario-runner/language/object_state.hpp"
#include "scenario-runner/views/stage/cards.hpp"
#include "scenario-runner/views/stage/director.hpp"
#include "scenario-runner/views/story/plain_words.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

constexpr std::size_t kMaxDecisionBytes = 64'000;  // anybody who may post notes can send more
constexpr std::size_t kMaxBackOffs = 50;           // of one pod
constexpr Duration kOneTurn = 100ms;

Duration span_at(const json& object, std::string_view name) {
  const json& value = api::member_of(object, name);
  return value.is_number_unsigned() ? 1us * value.get<std::uint32_t>() : Duration(0);
}

const json& container_status(const json& pod, const std::string& name) {
  return element_with(api::member_of(api::member_of(pod, "status"), "containerStatuses"), "name", name);
}

// The page relies on this shape, and another scheduler may post notes too.
bool is_drawable_decision(const json& note) {
  auto all_have = [&note](const char* list, const char* member, json::value_t type) {
    const json& entries = api::member_of(note, list);
    auto has_it = [&](const json& one) { return api::member_of(one, member).type() == type; };
    return entries.is_null() || (entries.is_array() && std::ranges::all_of(entries, has_it));
  };
  return api::member_of(note, "nodes").is_number() && all_have("filtered", "reason", json::value_t::string) &&
         all_have("scores", "plugins", json::value_t::object);
}

}  // namespace

void Director::take_decision(const FlowEvent& event, const json& note) {
  const std::string key = "pods/" + api::text_at(note, "pod");
  const auto known = known_.find(key);
  if (known == known_.end() || event.data->size() > kMaxDecisionBytes || !is_drawable_decision(note)) return;
  const std::string pod = short_name(object_parts(key)), verdict = api::text_at(note, "verdict");
  const std::string who = actor_in_words(event.actor());
  StageStep step = step_of(event, "watch", key);
  if (const json& revision = api::member_of(note, "revision"); revision.is_number_unsigned()) step.cause = revision;
  const std::string earlier = std::exchange(known->second.last_verdict, verdict);
  step.is_quiet = !verdict.empty() && verdict == earlier;
  if (earlier.empty()) {
    StageStep sees = step;
    sees.text = full_sentence(who, fmt::format("watches the API server, sees that {} has no node, and queues it", pod));
    sees.details["label"] = "watch: pod";
    emit(std::move(sees));
  }
  step.kind = "filter";
  step.text =
      full_sentence(earlier.empty() ? who : fmt::format("{} tries {} again. It", who, pod),
                    verdict.empty() ? filtering_in_words(note) : fmt::format("finds no node for {}: {}", pod, verdict));
  StageStep filter = step;
  filter.details["decision"] = note;
  emit(std::move(filter));
  const std::string scores = scoring_in_words(note);
  if (!verdict.empty() || scores.empty()) return;
  step.kind = "score";
  step.text = full_sentence(who, "scores the nodes that are left: " + scores);
  emit(std::move(step));
}

void Director::follow_pod(const Write& write, Known& pod) {
  auto has_gained = [&write](std::initializer_list<std::string_view> path) {
    return text_at(write.before, path).empty() && !text_at(write.after, path).empty();
  };
  pod.written_at = write.event.time;
  const bool is_bound = has_gained({"spec", "nodeName"});
  if (!is_bound && !has_gained({"metadata", "deletionTimestamp"})) return;
  pod.seen_at = write.event.time;
  pod.asked_by = write.event.revision;
  if (is_bound) pod.is_accepted = false;
}

// All kubelets share one watch, so only a deed of this kubelet shows that it has seen the pod.
void Director::tell_that_kubelet_sees(const StageStep& deed, bool accepts) {
  Known& pod = known_.at(deed.about);
  const std::string name = short_name(object_parts(deed.about)), who = actor_in_words(deed.actor);
  const bool is_leaving = pod.progress.phase() == "terminating";
  StageStep step{.time = deed.time, .kind = "watch", .actor = deed.actor, .about = deed.about};
  step.cause = std::exchange(pod.asked_by, 0);
  if (step.cause != 0) {
    pod.seen_at = deed.time;
    StageStep sees = step;
    sees.text = full_sentence(who, fmt::format("watches the API server, and sees that {} {}", name,
                                               is_leaving ? "is to be deleted" : "is bound to its node"));
    sees.details["label"] = "watch: pod";
    emit(std::move(sees));
  }
  // Its first status shows that it has accepted the pod, long before its note says so.
  if (!accepts || is_leaving || std::exchange(pod.is_accepted, true)) return;
  step.kind = "deed";
  step.text = full_sentence(who, kubelet_step_in_words({{"name", "admitted"}}, name).predicate);
  step.details["part"] = "admit";
  emit(std::move(step));
}

// Only its probe changes the readiness of a running container. The kubelet's note of that follows the status.
void Director::tell_probes(const StageStep& report, const Write& write) {
  if (is_terminating(write.after)) return;
  const std::string pod = short_name(write.name);
  for (const auto& container : api::member_of(api::member_of(write.after, "spec"), "containers")) {
    const std::string& name = api::text_at(container, "name");
    const json &was = container_status(write.before, name), &is = container_status(write.after, name);
    const bool is_ready = api::member_of(is, "ready") == true;
    const bool has_turned = is_ready != (api::member_of(was, "ready") == true) && at(is, {"state", "running"});
    if (!has_turned || !container.contains("readinessProbe")) continue;
    if (!is_ready && api::member_of(was, "restartCount") != api::member_of(is, "restartCount")) continue;
    StageStep step{.time = report.time, .kind = "deed", .actor = report.actor, .about = report.about};
    step.text =
        full_sentence(fmt::format("For {}, {}", pod, actor_in_words(report.actor)),
                      fmt::format("runs the readiness probe of {}, which {}", name, is_ready ? "succeeds" : "fails"));
    step.details["part"] = "probe";
    if (!is_ready) step.details["failed"] = true;
    emit(std::move(step));
  }
}

void Director::take_deeds(const FlowEvent& event, const json& note) {
  const std::string key = "pods/" + api::text_at(note, "pod");
  const auto known = known_.find(key);
  if (known == known_.end()) return;
  Known& pod = known->second;
  const std::string name = short_name(object_parts(key)), who = actor_in_words(event.actor());
  for (const auto& entry : note["steps"]) {
    const KubeletDeed deed = kubelet_step_in_words(entry, name);
    const std::string_view part = deed.part;
    if (part == "admit" && std::exchange(pod.is_accepted, true)) continue;
    if (part == "probe" && api::text_at(entry, "detail") == "readiness") continue;  // see tell_probes()
    StageStep step = step_of(event, "deed", key);
    // The kubelet's clock may be wrong.
    step.time =
        std::min(std::max(api::parse_time(api::text_at(entry, "at")).value_or(event.time), pod.seen_at), event.time);
    // A status that was written in the same turn is in the picture already.
    if (step.time + kOneTurn > pod.written_at) step.time = std::max(step.time, pod.written_at);
    const std::string predicate = with_reason(deed.predicate, api::member_of(entry, "reason"));
    step.text = full_sentence(deed.names_pod ? who : fmt::format("For {}, {}", name, who), predicate);
    step.details["part"] = part;
    if (deed.has_failed) step.details["failed"] = true;
    if (const json& wait = api::member_of(entry, "back_off"); wait.is_object() && pod.back_offs.size() < kMaxBackOffs) {
      const WallTime until = step.time + span_at(wait, "left_us");
      pod.back_offs[api::text_at(wait, "container")] = {until - span_at(wait, "delay_us"), until};
      step.time = event.time;  // so that it follows the card
      tell_new_card(key, event.time);
    }
    tell_that_kubelet_sees(step, false);
    release_events(pod, step.time);
    emit(std::move(step));
  }
  release_events(pod, WallTime::max());
}

void Director::release_events(Known& pod, WallTime until) {
  auto& held = pod.held_events;
  const auto later = std::ranges::find_if(held, [until](const StageStep& step) { return step.time >= until; });
  for (auto& step : std::ranges::subrange(held.begin(), later)) emit(std::move(step));
  held.erase(held.begin(), later);
}

}  // namespace kubeloop::simulator
