// Chooses from the flow log what the plain story tells, and puts it in order. plain_words.cpp has the wording.
#include "scenario-runner/views/story/plain_story.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <optional>
#include <ranges>
#include <set>
#include <utility>

#include "clusters/flow/admission_words.hpp"
#include "clusters/flow/reason_words.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/time.hpp"
#include "scenario-runner/checks/loop_finder.hpp"
#include "scenario-runner/views/story/field_changes.hpp"
#include "scenario-runner/views/story/final_state.hpp"
#include "scenario-runner/views/story/folding.hpp"
#include "scenario-runner/views/story/plain_words.hpp"

namespace kubeloop::simulator {
namespace {

using api::member_of;
using nlohmann::json;

constexpr Duration kShortWait = std::chrono::seconds(5);  // a controller that goes on sooner has not stalled
constexpr const char* kHubInWords = "the API server";

bool is_being_deleted(const json& object) {
  return member_of(member_of(object, "metadata"), "deletionTimestamp").is_string();
}

// What the components keep in order by themselves, whatever the scenario does.
bool is_housekeeping(std::string_view actor, const ObjectParts& object) {
  if (actor == "apiserver/definitions") return object.resource == "apiservices";
  if (!actor.starts_with("controller-manager") && !actor.starts_with("kubelet-sim") && actor != "apiserver")
    return false;
  const std::string& kind = object.resource;
  if (actor == "apiserver" || kind == "endpoints" || kind == "controllerrevisions") return true;
  if (kind == "configmaps" && object.name == "kube-root-ca.crt") return true;
  if (kind == "serviceaccounts" && object.name == "default") return true;
  return kind != "pods" && object.namespace_.starts_with("kube-");
}

// What the stages of one request show.
struct RequestPath {
  std::vector<std::string_view> stages;
  int code = 0;
  std::string user;
  std::vector<std::string> additions;  // of admission

  bool has_passed(std::string_view stage) const {
    return std::ranges::any_of(stages, [&](std::string_view one) { return one.contains(stage); });
  }
};

class Narrator {
 public:
  explicit Narrator(const ObjectRecord& objects) : objects_(objects) {}

  std::vector<Sentence> tell(std::span<const FlowEvent> events, const StoryFrame& frame, WallTime until) {
    events_ = events;
    frame_ = frame;
    if (!std::exchange(has_begun_, true)) {
      while (next_ < events.size() && events[next_].time < frame.first_step) ++next_;
      tell_start(events.first(next_));
    }
    for (; next_ < events.size() && events[next_].time <= until; ++next_) take(events[next_]);
    for (auto& [key, wait] : waits_) tell_if_long(wait, until);
    // At the same time: a write ends a step's wait, the next step begins, and a kubelet reacts to either.
    std::vector<Sentence> told = std::exchange(sentences_, {});
    while (next_outside_ < frame.outside.size() && frame.outside[next_outside_].time <= until)
      told.push_back(frame.outside[next_outside_++]);
    std::ranges::move(std::exchange(kubelet_steps_, {}), std::back_inserter(told));
    std::ranges::stable_sort(told, {}, &Sentence::time);
    if (until == WallTime::max() && !events.empty()) tell_loops(told);
    return told;
  }

 private:
  // The pod that is followed through every step.
  struct LeadPod {
    std::string key, name, node;
    bool is_seen_by_scheduler = false;
    std::optional<WallTime> delivered_to_kubelet;
    bool is_seen_by_kubelet = false;
  };

  struct Wait {
    Sentence sentence;
    bool is_told = false;
  };

  Sentence sentence_of(WallTime time, std::string subject, std::string predicate, const json& reason) const {
    Sentence sentence{time, std::move(subject), std::move(predicate)};
    sentence.because = reason_in_words(reason);
    classify_sentence(sentence, about_, api::text_at(reason, "rule") + member_of(reason, "code").dump());
    sentence.about = about_.name;
    return sentence;
  }
  void say(WallTime time, std::string subject, std::string predicate, const json& reason = nullptr) {
    if (!predicate.empty()) sentences_.push_back(sentence_of(time, std::move(subject), std::move(predicate), reason));
  }
  // The first sentence about a write has its reason.
  void say(const FlowEvent& event, std::string predicate) {
    say(event.time, actor_in_words(event.actor()), std::move(predicate), std::exchange(reason_, nullptr));
  }
  // Says it unless it is what was last said about `topic`.
  void say_if_new(const FlowEvent& event, const std::string& topic, const std::string& predicate) {
    if (std::exchange(last_said_[topic], predicate) != predicate) say(event, predicate);
  }

  bool is_lead(const std::string& key) const { return key == lead_.key; }

  // The events from this one on, and those before it.
  std::span<const FlowEvent> from(const FlowEvent& event) const { return {&event, events_.data() + events_.size()}; }
  std::span<const FlowEvent> before(const FlowEvent& event) const { return {events_.data(), &event}; }

  void tell_start(std::span<const FlowEvent> start) {
    const auto nodes = std::ranges::count_if(start, [](const FlowEvent& event) {
      return event.kind == FlowKind::kCommit && event.verb() == "create" && event.object_name().starts_with("nodes/");
    });
    if (nodes == 0) return;
    const char* join = nodes == 1 ? "node registers" : "nodes register";
    say(start.front().time, "the cluster", fmt::format("starts, and {} {} with the API server", nodes, join));
  }

  // At the end, when the counts are complete and all states have arrived.
  void tell_loops(std::vector<Sentence>& told) const {
    LoopFinder finder;
    for (const FlowEvent& event : events_) finder.take(event, objects_);
    const WallTime end = std::max(events_.back().time, frame_.last_step);
    for (const LoopFinding& finding : finder.findings(end, kNotableLoopWait))
      told.push_back({end, loop_subject(finding), loop_predicate(finding)});
  }

  void take(const FlowEvent& event) {
    if (event.kind == FlowKind::kCommit) {
      const std::size_t told = sentences_.size();
      take_commit(event);
      reason_ = nullptr;
      if (sentences_.size() > told) tell_admission(event);
    }
    if (event.kind == FlowKind::kNote) take_note(event);
    if (event.kind == FlowKind::kDelivery && is_lead(event.object_name())) take_delivery(event);
    if (event.kind == FlowKind::kStage && event.code >= 400) take_refusal(event);
    if (event.kind == FlowKind::kStage && event.code != 0) admission_notes_.erase(event.id());
    if (is_admission_note(event)) admission_notes_[event.id()].push_back(read_admission_note(event));
    if (event.kind == FlowKind::kGap)
      say(next_ == 0 ? frame_.first_step : events_[next_ - 1].time, "the record",
          "has a gap here: more events occurred than the API server could keep");
  }

  // --- Requests.

  // The arrival of the request to which the event belongs; null if it is not recorded.
  const FlowEvent* arrival_of(const FlowEvent& event) const {
    const auto earlier = before(event);
    const auto found = std::find_if(earlier.rbegin(), earlier.rend(), [&](const FlowEvent& one) {
      return one.kind == FlowKind::kRequest && one.id() == event.id();
    });
    return found == earlier.rend() ? nullptr : &*found;
  }

  bool is_part_of_eviction(const FlowEvent& commit) const {
    const FlowEvent* arrival = arrival_of(commit);
    return arrival && object_parts(arrival->object_name(), &objects_).subresource == "eviction";
  }

  RequestPath path_of(const FlowEvent& arrival) const {
    RequestPath path;
    for (const auto& event : from(arrival)) {
      if (event.kind != FlowKind::kStage || event.id() != arrival.id()) continue;
      if (event.code == 0) {
        path.stages.emplace_back(event.stage);
        if (event.data && !is_admission_note(event)) path.additions.push_back(reason_in_words(data_of(event)));
        continue;
      }
      path.code = event.code;
      path.user = api::text_at(data_of(event), "user");
      break;
    }
    return path;
  }

  // Components meet conflicts and missing objects all the time, and try again.
  void take_refusal(const FlowEvent& response) {
    const bool is_users = response.actor() == kScenarioActor;
    const bool has_notes = admission_notes_.contains(response.id());
    if (response.code != 403 && response.code != 422 && !is_users && !has_notes) return;
    const FlowEvent* arrival = arrival_of(response);
    if (!arrival || is_background(*arrival)) return;
    const std::string& verb = arrival->verb();
    if (response.code != 403 && (verb == "get" || verb == "list" || verb == "watch")) return;
    const ObjectParts object = object_parts(response.object_name(), &objects_);
    about_ = object;
    const RequestPath path = path_of(*arrival);
    const bool is_admission = has_notes && admission_notes_[response.id()].back().kind == AdmissionNote::Kind::kRefused;
    const std::string who = is_users && !path.user.empty() ? path.user : actor_in_words(response.actor());
    const std::string predicate =
        fmt::format("does not let {} {} {}: {} (code {})", who, object.subresource == "eviction" ? "evict" : verb,
                    object_in_words(object), refusal_in_words(path.code, is_admission), path.code);
    const std::string why = is_admission ? "" : api::text_at(data_of(response), "message");
    // The messages for a controller differ only in the generated names.
    const std::string told = predicate + (is_users ? api::text_at(data_of(response), "message") : "");
    if (std::exchange(last_said_["refusal " + response.object_name()], told) != told) {
      say(response.time, kHubInWords, predicate);
      tell_admission(response);
      if (!why.empty()) say(response.time, kHubInWords, "says why: " + why);
    }
  }

  // Tells, once, what admission has noted about the event's request.
  void tell_admission(const FlowEvent& event) {
    const auto notes = admission_notes_.extract(event.id());
    if (notes.empty()) return;
    const std::string object = object_in_words(object_parts(event.object_name(), &objects_));
    std::set<std::string> told;  // an update may take several attempts
    for (const AdmissionNote& note : notes.mapped()) {
      std::string predicate = admission_in_words(note, object);
      if (told.insert(note.who + predicate).second) say(event.time, note.who, std::move(predicate));
    }
  }

  void tell_gates(const FlowEvent& commit, const ObjectParts& pod) {
    const FlowEvent* arrival = arrival_of(commit);
    const RequestPath path = arrival ? path_of(*arrival) : RequestPath();
    say(commit, "asks the API server to create " + object_in_words(pod));
    if (path.has_passed("authentication") && !path.user.empty()) {
      say(commit.time, kHubInWords, "authenticates the request: it comes from " + path.user);
    }
    if (path.has_passed("authorization"))
      say(commit.time, kHubInWords, "authorizes the request: that user may create pods");
    tell_admission(commit);
    if (path.has_passed("admission")) {
      const std::string work =
          path.additions.empty() ? "check it" : fmt::format("add {}", fmt::join(path.additions, " and "));
      say(commit.time, kHubInWords, "admits the pod: the admission plugins " + work + ", and no plugin rejects it");
    }
    say(commit.time, kHubInWords,
        fmt::format("stores the pod, {} (in {}{})",
                    lead_.node.empty() ? "Pending and without a node" : "with its node " + lead_.node, frame_.store,
                    frame_.store.contains("etcd") ? "" : ", where Kubernetes uses etcd"));
  }

  // --- Writes.

  void tell_if_long(Wait& wait, WallTime now) {
    if (wait.sentence.time + kShortWait <= now && !std::exchange(wait.is_told, true))
      sentences_.push_back(wait.sentence);
  }

  // A wait lasts until its controller writes a status without it.
  void take_reason(const FlowEvent& commit, const RecordedChange& change) {
    const json reason = data_of(commit);
    if (!is_wait_reason(reason) && about_.resource != "endpointslices") reason_ = reason;
    if (about_.subresource != "status" && change.type != "DELETED") return;
    if (const auto last = waits_.find(change.key); last != waits_.end()) {
      if (last->second.sentence.because == reason_in_words(reason)) return;
      tell_if_long(last->second, commit.time);
      waits_.erase(last);
    }
    if (!is_wait_reason(reason)) return;
    waits_[change.key] = {
        sentence_of(commit.time, actor_in_words(commit.actor()), "waits on " + object_in_words(about_), reason)};
    // Only the user can end this wait, so it is worth telling however soon that happens.
    if (api::text_at(reason, "rule") == "waits-partition") tell_if_long(waits_[change.key], WallTime::max());
  }

  void take_commit(const FlowEvent& event) {
    const ObjectParts object = object_parts(event.object_name(), &objects_);
    const RecordedChange* change = objects_.find(event.revision, event.object_name());
    if (!change || is_housekeeping(event.actor(), object)) return;
    if (object.resource == "events") {
      if (change->type != "DELETED" && change->object.contains("Warning")) tell_warning(event, change->parsed());
      if (change->type == "ADDED" && change->object.contains(R"("JobAlreadyActive")")) {
        const json skipped = change->parsed();
        say(event, fmt::format("skips a run of {}: {}", api::text_at(member_of(skipped, "involvedObject"), "name"),
                               api::text_at(skipped, "message")));
      }
      if (change->type == "ADDED" && change->object.contains(R"("NotTriggerScaleUp")"))
        tell_no_scale_up(event, *change);
      return;
    }
    about_ = object;
    take_reason(event, *change);
    const json after = change->parsed();
    const RecordedChange* previous = event.previous == 0 ? nullptr : objects_.find(change->previous);
    const json earlier = previous ? previous->parsed() : json();
    if (change->type == "DELETED") {
      tell_removal(event, object, earlier);
    } else if (is_being_deleted(after) && (!is_being_deleted(earlier) || event.verb().starts_with("delete"))) {
      // A further deletion only shortens the grace period.
      if (!is_being_deleted(earlier)) say(event, deletion_in_words(object, after) + ", which is now Terminating");
    } else if (object.resource == "endpointslices" && event.actor() != kScenarioActor) {
      say_if_new(event, change->key, slice_in_words(after));
    } else if (event.previous == 0) {
      tell_creation(event, object, after);
    } else if (object.subresource == "binding") {
      tell_binding(event, object, after);
    } else if (object.resource == "pods" && object.subresource == "status") {
      tell_pod_status(event, object, earlier, after);
    } else if (object.resource == "poddisruptionbudgets" && is_part_of_eviction(event)) {
      say(event.time, kHubInWords, "counts an eviction against " + object_in_words(object));
    } else {
      std::string predicate = previous ? update_in_words(object, earlier, after) : "";
      if (predicate.empty() && event.actor() == kScenarioActor) predicate = "changes " + object_in_words(object);
      if (predicate.empty() && previous && is_external(event)) {
        const auto changes = field_changes(earlier, after);
        const auto paths = changes | std::views::take(3) | std::views::transform(&FieldChange::path);
        if (changes.empty()) return;
        return say_if_new(event, "update " + change->key,
                          fmt::format("changes {}: {}", object_in_words(object), fmt::join(paths, ", ")));
      }
      say(event, std::move(predicate));
    }
  }

  void tell_creation(const FlowEvent& event, const ObjectParts& object, const json& created) {
    if (object.resource != "pods" || has_had_lead_) {
      say(event, "creates " + object_in_words(object));
      return;
    }
    has_had_lead_ = true;
    lead_.key = object_key(event.object_name(), &objects_);
    lead_.name = short_name(object);
    lead_.node = api::text_at(member_of(created, "spec"), "nodeName");
    tell_gates(event, object);
  }

  void tell_removal(const FlowEvent& event, const ObjectParts& object, const json& earlier) {
    if (!is_being_deleted(earlier)) {
      say(event, deletion_in_words(object, earlier));
    } else if (event.verb().starts_with("delete")) {
      say(event, "removes " + object_in_words(object) + " for good");
    } else {
      say(event, "removes the last finalizer from " + object_in_words(object) + ", which is now gone");
    }
    // Another pod may take its name.
    if (is_lead(object_key(event.object_name(), &objects_))) lead_ = LeadPod();
  }

  // Once for each object and reason. The scheduler's decisions are told from its notes.
  void tell_warning(const FlowEvent& event, const json& warning) {
    if (member_of(warning, "type") != "Warning" || event.actor().starts_with("scheduler")) return;
    const json& about = member_of(warning, "involvedObject");
    if (!warned_.emplace(api::text_at(about, "uid"), api::text_at(warning, "reason")).second) return;
    about_ = {.resource = api::text_at(about, "kind") == "Pod" ? "pods" : "", .name = api::text_at(about, "name")};
    say(event, fmt::format("warns about {}: {}", api::text_at(about, "name"), api::text_at(warning, "message")));
  }

  void tell_no_scale_up(const FlowEvent& event, const RecordedChange& change) {
    const json note = change.parsed();
    const std::string& message = api::text_at(note, "message");
    about_ = {.resource = "pods", .name = api::text_at(member_of(note, "involvedObject"), "name")};
    say(event,
        fmt::format("adds no node for {}{}", about_.name, message.substr(std::min(message.find(':'), message.size()))));
  }

  // --- The scheduler.

  void take_delivery(const FlowEvent& event) {
    if (event.actor().starts_with("kubelet-sim") && !lead_.node.empty() && !lead_.delivered_to_kubelet) {
      lead_.delivered_to_kubelet = event.time;
    }
    if (!event.actor().starts_with("scheduler") || !lead_.node.empty()) return;
    if (std::exchange(lead_.is_seen_by_scheduler, true)) return;
    say(event, fmt::format("watches the API server, and sees that {} has no node", lead_.name));
  }

  // The note about a decision is sent beside the binding, so it may be recorded before or after it.
  json decision_for(const FlowEvent& binding, const json& pod) const {
    auto is_its_note = [&](const FlowEvent& event) {
      if (event.kind != FlowKind::kNote || event.actor() != binding.actor()) return false;
      const json note = data_of(event);
      return member_of(note, "uid") == member_of(member_of(pod, "metadata"), "uid") &&
             member_of(note, "selected") == member_of(member_of(pod, "spec"), "nodeName");
    };
    const auto found = std::ranges::find_if(events_, is_its_note);
    return found == events_.end() ? json() : data_of(*found);
  }

  void tell_binding(const FlowEvent& event, const ObjectParts& object, const json& pod) {
    const std::string& node = api::text_at(member_of(pod, "spec"), "nodeName");
    if (!is_lead(object_key(event.object_name(), &objects_))) {
      say(event, fmt::format("binds {} to {}", short_name(object), node));
      return;
    }
    lead_.node = node;
    if (const json note = decision_for(event, pod); note.is_object()) {
      say(event, filtering_in_words(note));
      if (const auto scores = scoring_in_words(note); !scores.empty()) say(event, "scores them: " + scores);
    }
    say(event, fmt::format("binds {} to {}, and the API server stores that", lead_.name, node));
  }

  void take_note(const FlowEvent& event) {
    const json note = data_of(event);
    const std::string key = "pods/" + api::text_at(note, "pod");
    about_ = object_parts(key);
    const std::string pod = short_name(about_);
    if (const auto& verdict = api::text_at(note, "verdict"); !verdict.empty()) {
      say_if_new(event, "verdict " + key, fmt::format("finds no node for {}: {}", pod, verdict));
    }
    for (const auto& step : member_of(note, "steps")) {
      auto deed = kubelet_step_in_words(step, pod);
      if (deed.is_routine && !is_lead(key)) continue;
      // The note follows the steps, and the kubelet's clock may be wrong.
      WallTime time = std::min(api::parse_time(api::text_at(step, "at")).value_or(event.time), event.time);
      if (is_lead(key)) {
        tell_that_kubelet_sees(event);
        time = std::max(time, lead_.delivered_to_kubelet.value_or(time));
      }
      kubelet_steps_.push_back(
          sentence_of(time, actor_in_words(event.actor()), std::move(deed.predicate), member_of(step, "reason")));
      kubelet_steps_.back().names_it = deed.names_pod;
    }
  }

  // --- The kubelet.

  // All kubelets share one watch, so only a deed of this kubelet shows that it has seen the pod.
  void tell_that_kubelet_sees(const FlowEvent& deed) {
    if (!lead_.delivered_to_kubelet || std::exchange(lead_.is_seen_by_kubelet, true)) return;
    say(*lead_.delivered_to_kubelet, actor_in_words(deed.actor()),
        fmt::format("also watches the API server, and sees that {} is bound to its node", lead_.name));
  }

  void tell_pod_status(const FlowEvent& event, const ObjectParts& object, const json& earlier, const json& pod) {
    const std::string state = pod_state_in_words(pod);
    if (is_just_starting(pod) || state == pod_state_in_words(earlier)) return;
    const bool is_lead_pod = is_lead(object_key(event.object_name(), &objects_));
    if (is_lead_pod && event.actor().starts_with("kubelet-sim")) tell_that_kubelet_sees(event);
    say(event, fmt::format("reports {} as {}{}", short_name(object), state,
                           is_lead_pod && reason_.is_null() ? "; the API server stores that" : ""));
  }

  std::span<const FlowEvent> events_;
  const ObjectRecord& objects_;
  StoryFrame frame_;
  bool has_begun_ = false;
  std::size_t next_ = 0, next_outside_ = 0;  // in events_ and in frame_.outside
  ObjectParts about_;                        // the object of the event at hand
  json reason_;                              // of the write at hand
  std::map<std::string, Wait> waits_;        // by object
  std::vector<Sentence> sentences_, kubelet_steps_;
  LeadPod lead_;
  bool has_had_lead_ = false;
  std::map<std::string, std::string> last_said_;          // by topic
  std::map<std::string, std::vector<AdmissionNote>> admission_notes_;  // by request, until they are told
  std::set<std::pair<std::string, std::string>> warned_;  // uid and reason
};

}  // namespace

struct StoryTeller::State {
  const ObjectRecord& objects;
  Narrator narrator{objects};
  Folding folding{};
};

StoryTeller::StoryTeller(const ObjectRecord& objects) : state_(new State{objects}) {}
StoryTeller::~StoryTeller() = default;

PlainStory StoryTeller::tell(std::span<const FlowEvent> events, const StoryFrame& frame, WallTime until) {
  if (until < frame.first_step) return {};
  PlainStory story{state_->folding.fold(state_->narrator.tell(events, frame, until), frame.acts, until)};
  if (until == WallTime::max()) story.ending = final_state_in_words(state_->objects);
  return story;
}

PlainStory tell_story(std::span<const FlowEvent> events, const ObjectRecord& objects, const StoryFrame& frame) {
  return StoryTeller(objects).tell(events, frame, WallTime::max());
}

}  // namespace kubeloop::simulator
