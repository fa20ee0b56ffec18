// Keeps the objects and their cards, and tells writes, Events and heartbeats.
#include "features/web/stage/director.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "features/web/stage/cards.hpp"
#include "features/web/stage/request_facts.hpp"
#include "features/web/stage/yaml_diff.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/schema/schema.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/language/object_state.hpp"
#include "scenario-runner/views/moments/moment_words.hpp"
#include "scenario-runner/views/moments/parts.hpp"
#include "scenario-runner/views/moments/plain_words.hpp"
#include "scenario-runner/views/questions/problems.hpp"
#include "scenario-runner/views/story/weight.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

constexpr std::size_t kMaxPastWrites = 10'000;  // an older cause is not told
constexpr std::size_t kMaxTopics = 10'000;      // warnings and controllers; then they may be told again
constexpr std::size_t kMaxHeldEvents = 50;      // of one pod
constexpr std::size_t kFewObjects = 2'000;      // with more, a quiet step has no diff
// Heartbeats would push all other steps out, so only samples are told.
constexpr Duration kBetweenHeartbeats = 500ms, kBetweenLeaderRenewals = 10s;

// Events refer to objects by kind; "" for a custom one.
std::string involved_key(const json& reference) {
  for (const auto& kind : api::Schema::builtin().kinds()) {
    if (!kind->is_served || kind->kind != api::text_at(reference, "kind")) continue;
    const std::string space = kind->is_namespaced ? api::text_at(reference, "namespace") + "/" : "";
    return kind->plural + "/" + space + api::text_at(reference, "name");
  }
  return "";
}

}  // namespace

std::vector<Moment> Director::take(const Happening& happening) {
  Reading reading = reader_.take(happening);
  take_reading(happening, reading);
  return std::move(reading.moments);
}

void Director::take_reading(const Happening& happening, const Reading& reading) {
  const FlowEvent& event = happening.event;
  if (event.kind == FlowKind::kCommit) return take_commit(happening, reading);
  for (const Moment& moment : reading.moments) {
    if (moment.is<fact::Refused>()) take_refusal(event, moment);
    if (moment.is<fact::Placement>()) take_decision(event, moment);
    if (moment.is<fact::KubeletStep, fact::BackOff>()) take_deed(event, moment);
    if (moment.is<fact::Decided>() && !is_brief_ && !moment.is_decided(api::Decision::Outcome::kSettled)) {
      StageStep step{.time = event.time, .kind = "remark", .text = caption_of(moment), .about = moment.key};
      const Duration length = 1s * moment.announced_seconds();
      if (api::text_at(moment.reason, "rule") == "toleration") add_wait(step, "toleration", length, length);
      emit(std::move(step));
    }
    if (moment.is<fact::Proxy>()) emit(remark_step(event.time, caption_of(moment)));
  }
  // A kubelet's Events wait for its note, and this was the note.
  const auto is_deed = [](const Moment& moment) { return moment.is<fact::KubeletStep, fact::BackOff>(); };
  const auto deed = std::ranges::find_if(reading.moments, is_deed);
  if (const auto pod = deed == reading.moments.end() ? known_.end() : known_.find(deed->key); pod != known_.end())
    release_events(pod->second, WallTime::max());
}

void Director::emit(StageStep step) {
  flush(step.time);
  if (!step.is_quiet && step.about.starts_with("pods/")) start_ends_ = std::min(start_ends_, step.time);
  step.is_quiet |= step.time < start_ends_;
  if (!step.text.empty()) show_object(step);
  take_(std::move(step));
}

void Director::flush(WallTime now) {
  if (!absorbed_.empty()) take_({.time = now, .sets = std::exchange(absorbed_, {})});
}

StageStep Director::step_of(const FlowEvent& event, const char* kind, const std::string& key) const {
  StageStep step{.time = event.time, .kind = kind, .actor = event.actor(), .about = key};
  if (step.actor.empty()) step.actor = "apiserver";
  if (event.kind == FlowKind::kCommit) step.revision = event.revision;
  const std::string& cause = event.cause();
  if (!is_client(step.actor)) step.cause = leading_number(cause, step.cause);
  if (!is_client(step.actor) && cause == "timer") step.details["timer"] = true;
  if (event.inferred_cause != 0) {
    step.cause = event.inferred_cause;
    step.details["inferred"] = true;
  }
  return step;
}

RecordedState Director::latest_state(const std::string& key) const {
  const auto known = known_.find(key);
  return known == known_.end() ? RecordedState() : known->second.state;
}

void Director::visit_pods(const std::function<bool(const std::string&, const json&)>& visit) const {
  for (auto at = known_.lower_bound("pods/"); at != known_.end() && at->first.starts_with("pods/"); ++at) {
    if (!visit(at->first, state_of(at->first))) return;
  }
}

// Adds what kubectl would print for the step's object at this moment.
void Director::show_object(StageStep& step) {
  if (is_brief_ || (step.is_quiet && step.kind != "write")) return;
  const ObjectParts name = object_parts(step.about, &objects_);
  if (name.name.empty()) return;
  if (!known_.contains(step.about)) {
    if (step.kind == "write" && step.sets.contains(step.about)) step.details["get"] = kubectl_miss_text(name);
    return;
  }
  step.details["get"] = kubectl_get_text(name, row_of(step.about, step.time));
}

// `object` is the latest state, if the caller has parsed it.
const PrintedRow& Director::row_of(const std::string& key, WallTime now, const json* object) {
  if (last_row_of_.first == key && last_row_of_.second == now) return last_row_;
  const ObjectParts name = object_parts(key, &objects_);
  const json definition = state_of("customresourcedefinitions/" + name.resource);
  last_row_of_ = {key, now};
  return last_row_ = printed_row(name, object ? *object : parsed_.of(latest_state(key)), definition, now);
}

json Director::card_for(const std::string& key, const json& object, WallTime now) {
  const auto known = known_.find(key);
  if (known == known_.end()) return nullptr;
  known->second.card_at = now;
  if (!is_brief_ || !key.starts_with("pods/")) return whole_card(key, object);
  json card;
  card["uid"] = text_at(object, {"metadata", "uid"});
  if (const std::string owner = owner_on_card(object); !owner.empty()) card["owner"] = owner;
  card["phase"] = known->second.progress.phase();
  return card;
}

void Director::complete(std::map<std::string, json>& cards) {
  for (auto& [key, card] : cards) {
    if (key.starts_with("pods/") && known_.contains(key)) card = whole_card(key, state_of(key));
  }
}

json Director::whole_card(const std::string& key, const json& object) {
  const Known& known = known_.at(key);
  const WallTime now = known.card_at;
  json card = card_of(object_parts(key, &objects_), object, row_of(key, now, &object), known.progress.phase());
  // The status tells of a back-off late, or never.
  for (const auto& [container, span] : known.back_offs) {
    for (json& one : card["containers"]) {
      if (one["name"] == container && one["state"] != "running" && now < span.second)
        one["backOff"] = {stage_time(span.first), stage_time(span.second)};
    }
  }
  return card;
}

void Director::tell_new_card(const std::string& key, WallTime now) {
  emit({.time = now, .about = key, .sets = {{key, card_for(key, parsed_.of(latest_state(key)), now)}}});
}

// Null if the object is gone, or one too many.
Director::Known* Director::keep(std::uint64_t revision, const RecordedChange& change, const json& object,
                                WallTime now) {
  last_row_of_.first.clear();
  if (change.type == "DELETED") {
    known_.erase(change.key);
    return nullptr;
  }
  if (known_.size() >= kMaxStageObjects && !known_.contains(change.key)) {
    const auto text = fmt::format("The web UI shows at most {} objects, and omits the rest.", kMaxStageObjects);
    if (!std::exchange(is_full_, true)) take_(remark_step(now, text));
    return nullptr;
  }
  Known& known = known_[change.key];
  known.state = change.object;
  known.revision = revision;
  if (change.key.starts_with("pods/")) known.progress.take_pod(object);
  return &known;
}

void Director::absorb(std::uint64_t revision, const RecordedChange& change, WallTime now) {
  reader_.absorb(revision, change);
  const auto known = known_.find(change.key);
  const bool was_known = known != known_.end();
  if (change.key.starts_with("events/") || (was_known && known->second.revision >= revision)) return;
  const json object = change.parsed();
  if (keep(revision, change, object, now) || was_known) absorbed_[change.key] = card_for(change.key, object, now);
}

// Gives the step its caption, and tells what leads up to it.
void Director::tell_write(const Happening& commit, const Reading& reading, StageStep& step) {
  const FlowEvent& event = commit.event;
  const ObjectWrite& write = *reading.write;
  const Moment* itself = nullptr;
  std::string own, further;
  for (const Moment& moment : reading.moments) {
    if (moment.revision != 0) itself = &moment;
    const bool is_shown = !moment.is<fact::Status, fact::Admission, fact::KubeletStep>() && moment.key == step.about;
    if (const std::string text = is_shown ? caption_of(moment) : ""; !text.empty())
      (moment.revision != 0 ? own : further) += " " + text;
  }
  const bool is_system = is_system_object(write.name, write.after.is_null() ? write.before : write.after);
  step.is_quiet = !is_client(event.actor()) && ((own.empty() && further.empty()) || is_system);
  step.details["label"] = request_label(event.verb(), write.name);
  if (event.inferred_cause != 0) tell_watch(step);
  if (const std::string stored = itself ? tell_gates(*itself, step) : ""; !stored.empty()) own = " " + stored;
  const char* verb = write.name.subresource == "status" ? "updates the status of " : "changes ";
  step.text = own.empty() && further.empty()
                  ? full_sentence(actor_in_words(step.actor), verb + object_in_words(write.name))
                  : (own + further).substr(1);
  // That a component may do its own work is no news.
  if (commit.request)
    step.details["facts"] = is_client(step.actor) ? request_facts(*commit.request) : admission_facts(*commit.request);
  if (!step.is_quiet && event.actor().starts_with("controller-manager")) tell_watch(step);
}

void Director::take_commit(const Happening& commit, const Reading& reading) {
  const FlowEvent& event = commit.event;
  if (event.object_name().starts_with("leases/")) return take_lease(event);
  if (!commit.change) return;
  const RecordedChange& change = *commit.change;
  const bool is_gone = change.type == "DELETED";
  static const std::vector<api::SelectedMember> kOfEvent{{"involvedObject"}, {"message"}, {"reason"}, {"type"}};
  if (change.key.starts_with("events/"))
    return is_gone ? void() : take_event(event, change.object.parsed(kOfEvent), reading);
  const bool lacks_past = event.previous != 0 && !known_.contains(change.key);
  if (!reading.write || lacks_past || event.actor() == "apiserver") return absorb(event.revision, change, event.time);
  const ObjectWrite& write = *reading.write;
  if (is_client(event.actor())) start_ends_ = std::min(start_ends_, event.time);

  StageStep step = step_of(event, "write", change.key);
  if (!is_brief_) tell_write(commit, reading, step);
  if (const auto pod = known_.find(change.key); pod != known_.end() && write.name.resource == "pods") {
    if (event.actor().starts_with("kubelet-sim/"))
      tell_that_kubelet_sees(step, text_at(write.after, {"status", "phase"}) != "Failed");
    for (const Moment& moment : reading.moments) {
      if (moment.is<fact::KubeletStep>()) take_deed(event, moment);
    }
    if (is_gone || !step.is_quiet) release_events(pod->second, WallTime::max());
  }

  flush(event.time);
  Known* known = keep(event.revision, change, write.after, event.time);
  if (!known && !is_gone) return;
  if (known && write.name.resource == "pods") follow_pod(event, write, *known);
  step.sets[change.key] = card_for(change.key, write.after, event.time);
  const bool is_minor = (step.is_quiet || event.time < start_ends_) && known_.size() > kFewObjects;
  if (!is_brief_ && !is_minor && !is_gone) step.details["diff"] = yaml_diff(write.before, write.after);
  past_writes_[event.revision] = {change.key, step.actor,
                                  is_gone               ? "is gone"
                                  : event.previous == 0 ? "is new"
                                                        : "has changed"};
  if (past_writes_.size() > kMaxPastWrites) past_writes_.erase(past_writes_.begin());
  emit(std::move(step));
}

// A controller's write names the revision that has woken it. One that it has written itself is no news.
void Director::tell_watch(const StageStep& effect) {
  const auto cause = past_writes_.find(effect.cause);
  if (last_seen_.size() >= kMaxTopics) last_seen_.clear();
  if (cause == past_writes_.end() || std::exchange(last_seen_[effect.actor], effect.cause) == effect.cause) return;
  const PastWrite& past = cause->second;
  if (past.actor == effect.actor) return;
  const ObjectParts name = object_parts(past.key, &objects_);
  StageStep step{.time = effect.time, .kind = "watch", .actor = effect.actor, .about = past.key};
  step.revision = effect.revision;
  step.cause = effect.cause;
  step.text = caption_of(noticed_before({.actor = effect.actor}, name, past.outcome));
  step.details["label"] = "watch: " + short_kind(name);
  emit(std::move(step));
}

void Director::take_lease(const FlowEvent& commit) {
  const bool is_node = commit.actor().starts_with("kubelet-sim/");
  WallTime& last = is_node ? last_heartbeat_at_ : last_leader_at_;
  if (commit.time < last + (is_node ? kBetweenHeartbeats : kBetweenLeaderRenewals) || commit.previous == 0) return;
  last = commit.time;
  StageStep step = step_of(commit, "write", "");
  step.is_quiet = true;
  step.text = full_sentence(actor_in_words(step.actor), is_node ? "sends a heartbeat: it renews the Lease of its node"
                                                                : "renews its Lease, to show that it is alive");
  step.details["label"] = "renew lease";
  emit(std::move(step));
}

void Director::take_event(const FlowEvent& commit, const json& event, const Reading& reading) {
  const json& involved = api::member_of(event, "involvedObject");
  StageStep step = step_of(commit, "write", involved_key(involved));
  const std::string& reason = api::text_at(event, "reason");
  const std::string& message = api::text_at(event, "message");
  if (told_warnings_.size() >= kMaxTopics) told_warnings_.clear();
  // The scheduler's notes say more than its Events.
  const auto* told = reading.moments.empty() || step.actor == "scheduler" ? nullptr : reading.moments.data();
  const bool is_told =
      told != nullptr && (api::text_at(event, "type") == "Warning" || weight_of(*told) != Weight::kNone);
  const std::string news = is_told ? caption_of(*told) : "";
  const bool is_news = !news.empty() && told_warnings_.insert(api::text_at(involved, "uid") + reason).second;
  step.is_quiet = !is_news;
  const auto recording =
      fmt::format("records the Event {} about {}: {}", reason, api::text_at(involved, "name"), message);
  step.text = is_news ? news : full_sentence(actor_in_words(step.actor), recording);
  step.details["label"] = "create event";
  step.details["event"] = reason;
  const auto pod = known_.find(step.about);
  if (!step.about.starts_with("pods/") || pod == known_.end() || !step.actor.starts_with("kubelet-sim/"))
    return emit(std::move(step));
  Known& known = pod->second;
  tell_that_kubelet_sees(step, false);
  const std::string_view phase = known.progress.phase();
  known.progress.take_event(event);
  if (known.progress.phase() != phase) tell_new_card(step.about, step.time);
  // A kubelet notes its deeds when it has finished them all, so the Events that they cause wait for that note.
  if (is_news || known.held_events.size() >= kMaxHeldEvents) return emit(std::move(step));
  known.held_events.push_back(std::move(step));
}

}  // namespace kubeloop::simulator
