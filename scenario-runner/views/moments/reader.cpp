// Keeps the objects, and makes the moments of writes, Events and refusals.
#include "scenario-runner/views/moments/reader.hpp"

#include <algorithm>

#include "clusters/flow/flow_merge.hpp"
#include "clusters/spec/object_reference.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/schema/schema.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/diagnosis/workload_state.hpp"
#include "scenario-runner/language/object_state.hpp"
#include "scenario-runner/views/moments/plain_words.hpp"

namespace kubeloop::simulator {
namespace {

using api::member_of;
using nlohmann::json;

constexpr std::size_t kMaxReadObjects = 200'000;  // further ones are read without their earlier states
constexpr std::size_t kMaxGoneObjects = 1'000;
constexpr std::size_t kMaxWrittenRevisions = 100'000;  // an older cause is not known
constexpr Duration kKubeletTurn = 20ms;
constexpr Duration kMissedRenewals = 10s;  // a leader renews its Lease every 2 s

}  // namespace

Reading MomentReader::take(const Happening& happening) {
  Reading reading;
  const FlowEvent& event = happening.event;
  if (event.kind == FlowKind::kCommit) take_commit(happening, reading);
  if (event.kind == FlowKind::kStage && event.actor() != kGraderActor) take_refusal(happening);
  if (event.kind == FlowKind::kNote) take_note(event);
  if (event.kind == FlowKind::kGap) add(event, fact::Gap(), "");
  reading.moments = std::exchange(moments_, {});
  return reading;
}

Moment& MomentReader::add(const FlowEvent& event, fact::Any facts, const std::string& key) {
  Moment& moment = moments_.emplace_back();
  moment.facts = std::move(facts);
  moment.id = ++last_id_;
  moment.actor = event.actor().empty() ? "apiserver" : event.actor();
  moment.object = object_parts(key, &objects_);
  moment.key = key;
  moment.family = family_of(key);
  moment.begin = event.time;
  moment.end = event.time;
  moment.rank = 2 * event.seq;
  moment.server = hub_of(event);
  const auto stated = is_client(moment.actor) ? 0 : leading_number<std::uint64_t>(event.cause());
  const auto cause = written_.find(event.inferred_cause != 0 ? event.inferred_cause : stated);
  if (cause != written_.end()) moment.cause = cause->second;
  return moment;
}

void MomentReader::end_wait(const FlowEvent& event, std::size_t wait, WallTime time) {
  if (wait == 0) return;
  Moment& over = add(event, fact::Over(), "");
  over.cause = wait;
  over.begin = time;
  over.end = time;
}

std::string MomentReader::family_of(const std::string& key) const {
  constexpr int kDeepestOwner = 8;  // owners may form a circle
  const std::string* family = &key;
  for (int depth = 0; depth < kDeepestOwner; ++depth) {
    const auto known = known_.find(*family);
    if (known == known_.end() || known->second.family.empty()) break;
    family = &known->second.family;
  }
  return *family;
}

RecordedState MomentReader::latest_state(const std::string& key) const {
  const auto known = known_.find(key);
  return known == known_.end() || known->second.is_gone ? RecordedState() : known->second.state;
}

// Events and owners refer to objects by kind, the flow log by resource. "" if the kind is not known.
std::string MomentReader::key_of_reference(const json& reference, const std::string& namespace_) const {
  const std::string& kind = api::text_at(reference, "kind");
  const std::string& name = api::text_at(reference, "name");
  for (const auto& [resource, custom] : objects_.custom_kinds()) {
    if (custom.kind == kind && custom.group == api::group_of(api::text_at(reference, "apiVersion")))
      return concatenated({resource, "/", custom.is_namespaced ? namespace_ + "/" : "", name});
  }
  const api::KindInfo* known = find_served_kind(kind);
  return known ? concatenated({known->plural, "/", known->is_namespaced ? namespace_ + "/" : "", name}) : "";
}

// Null if there are too many objects.
MomentReader::Known* MomentReader::keep(std::uint64_t revision, const RecordedChange& change, const json& object) {
  if (known_.size() >= kMaxReadObjects && !known_.contains(change.key)) return nullptr;
  Known& known = known_[change.key];
  if (known.is_gone) known = Known();
  known.revision = revision;
  if (change.type == "DELETED") {
    known.is_gone = true;
    unreported_.erase(change.key);
    slices_.erase({known.family, change.key});
    gone_.push_back(change.key);
    if (gone_.size() <= kMaxGoneObjects) return &known;
    const auto oldest = known_.find(gone_.front());
    if (oldest != known_.end() && oldest->second.is_gone && oldest->first != change.key) known_.erase(oldest);
    gone_.pop_front();
    return &known;
  }
  known.state = change.object;
  known.ready_endpoints.reset();
  // An object stays in the family of its first owner. A node owns only the mirrors of its static pods.
  const json& owners = nested(object, {"metadata", "ownerReferences"});
  if (known.family.empty() && !owners.empty() && member_of(owners[0], "kind") != "Node")
    known.family = family_of(key_of_reference(owners[0], namespace_of(object)));
  if (!known.family.empty() && change.key.starts_with("endpointslices")) slices_.emplace(known.family, change.key);
  return &known;
}

void MomentReader::absorb(std::uint64_t revision, const RecordedChange& change) {
  const auto known = known_.find(change.key);
  if (change.key.starts_with("events/") || (known != known_.end() && known->second.revision >= revision)) return;
  keep(revision, change, change.object.parsed({{"metadata", {{"namespace"}, {"ownerReferences"}}}}));
}

WallTime MomentReader::oldest_unreported(WallTime since) const {
  WallTime oldest = WallTime::max();
  for (const auto& [pod, time] : unreported_) {
    if (time >= since) oldest = std::min(oldest, time);
  }
  return oldest;
}

void MomentReader::take_commit(const Happening& commit, Reading& reading) {
  const FlowEvent& event = commit.event;
  if (event.object_name().starts_with("leases/")) return take_lease(event);
  if (event.object_name().starts_with("events/")) return commit.change ? take_event(event, *commit.change) : void();
  if (!commit.change) return take_unrecorded(commit);
  const RecordedChange& change = *commit.change;
  parsed_.keep(written_state_, std::move(write_.after));
  written_state_ = change.type == "DELETED" ? RecordedState() : change.object;
  ObjectWrite& write = write_;
  write = {object_parts(event.object_name(), &objects_), event.actor(), event.verb(),
           event.previous == 0 ? json() : parsed_.take(latest_state(change.key)), written_state_.parsed()};
  Known* known = keep(event.revision, change, write.after);
  // Such as the use of a quota, or the address of a Service.
  if (commit.request && commit.request->resource != write.name.resource) {
    if (write.name.resource == "poddisruptionbudgets") add(event, fact::BudgetUsed(), change.key).actor = "apiserver";
    return;
  }
  if (event.previous != 0 && write.before.is_null()) {
    if (write.name.subresource != "status" || write.after.is_null()) return take_unrecorded(commit);
    write.before = json::object();
  }
  add_write(commit, change.key, classify_write(write));
  if (known) follow_decisions(event, write, *known);
  if (known) follow_rollout(event, write, change.key);
  reading.write = &write;
}

// A cluster keeps old states for a few minutes only. The flow log still says what kind of write it was.
void MomentReader::take_unrecorded(const Happening& commit) {
  const FlowEvent& event = commit.event;
  const ObjectParts name = object_parts(event.object_name(), &objects_);
  if (commit.request && commit.request->resource != name.resource) return;
  using enum fact::Removed::How;
  fact::Any facts = fact::Changed();
  if (name.subresource == "status") facts = fact::Status();
  if (event.previous == 0) facts = fact::Created();
  if (name.subresource == "binding") facts = fact::Bound();
  if (event.verb().starts_with("delete") || name.subresource == "eviction")
    facts = fact::Removed{event.actor().starts_with("kubelet-sim") ? kConfirmed : kAtOnce};
  add_write(commit, object_key(event.object_name(), &objects_), {std::move(facts)});
}

void MomentReader::add_admission(const Happening& happening, const std::string& key) {
  if (!happening.request) return;
  std::vector<std::string> told;  // an update may take several attempts
  const auto& notes = happening.request->notes;
  for (std::size_t i = 0; i < notes.size(); ++i) {
    const std::string words = notes[i].who + admission_in_words(notes[i], "");
    if (notes[i].kind == AdmissionNote::Kind::kRefused || std::ranges::count(told, words) > 0) continue;
    told.push_back(words);
    const std::size_t write = last_id_;
    Moment& moment = add(happening.event, fact::Admission{i}, key);
    moment.actor = "apiserver";
    moment.cause = write;
    moment.request = happening.request;
  }
}

// A Service has more slices beyond 100 endpoints, and for other ports. Those of another address type repeat its pods.
std::int64_t MomentReader::ready_in_other_slices(const Moment& moment) {
  const std::string& address_type = api::text_at(write_.after.is_null() ? write_.before : write_.after, "addressType");
  std::int64_t ready = 0;
  for (auto other = slices_.lower_bound({moment.family, ""}); other != slices_.end() && other->first == moment.family;
       ++other) {
    if (other->second == moment.key) continue;
    Known& known = known_.at(other->second);
    if (!known.ready_endpoints) {
      const json slice = known.state.parsed();
      known.ready_endpoints.emplace(api::text_at(slice, "addressType"), ready_endpoints_of_slice(slice));
    }
    if (known.ready_endpoints->first == address_type) ready += known.ready_endpoints->second;
  }
  return ready;
}

void MomentReader::add_write(const Happening& commit, const std::string& key, std::vector<fact::Any> drafts) {
  const FlowEvent& event = commit.event;
  const auto found = known_.find(key);
  Known* known = found == known_.end() ? nullptr : &found->second;
  json reason = data_of(event);
  if (reason.is_object()) reason.erase("seen");
  const bool is_eviction = commit.request && commit.request->arrival.object_name().ends_with("/eviction");
  for (fact::Any& draft : drafts) {
    Moment& moment = add(event, std::move(draft), key);
    if (auto* step = moment.as<fact::KubeletStep>()) {
      // The kubelet has seen it before it did what follows from it, and writes the status last.
      if (known && step->name == "exited")
        moment.end = moment.begin = std::max(event.time - kKubeletTurn, std::min(known->last_step.time, event.time));
      step->role = role_of_container(write_.after, step->subject);
      continue;
    }
    moment.revision = event.revision;
    moment.request = commit.request;
    moment.reason = reason;
    written_[event.revision] = moment.id;
    if (auto* terminating = moment.as<fact::Terminating>()) terminating->is_eviction = is_eviction;
    if (auto* removed = moment.as<fact::Removed>()) removed->is_eviction = is_eviction;
    if (auto* endpoints = moment.as<fact::Endpoints>()) {
      endpoints->ready += ready_in_other_slices(moment);
      const json service = state_of(moment.family);
      endpoints->selector = nested(service, {"spec", "selector"});
      endpoints->cluster_ip = text_at(service, {"spec", "clusterIP"});
      if (!moment.names_field()) moment.reason = nullptr;  // it only says why there is a further slice
    }
    if (!known || moment.object.resource != "pods") continue;
    if (moment.is<fact::Bound>() && known->decision != 0) moment.cause = known->decision;
    const auto* created = moment.as<fact::Created>();
    if (!(created && !created->node.empty()) && !moment.is<fact::Bound, fact::Terminating>()) continue;
    known->last_step = {moment.id, moment.begin};
    unreported_.try_emplace(key, moment.begin);
  }
  if (written_.size() > kMaxWrittenRevisions) written_.erase(written_.begin());
  if (!drafts.empty()) add_admission(commit, key);
}

// A rollout lasts until the workload is complete.
void MomentReader::follow_rollout(const FlowEvent& event, const ObjectWrite& write, const std::string& key) {
  Known& known = known_.at(key);
  const bool is_status = write.name.subresource == "status";
  const std::string& resource = write.name.resource;
  const bool rolls_out = resource == "deployments" || resource == "statefulsets" || resource == "daemonsets";
  if (!rolls_out || write.after.is_null() || !write.before.contains("spec")) return;
  const json& status = member_of(write.after, "status");
  const bool is_daemon = resource == "daemonsets";
  const std::int64_t available = api::number_at(status, is_daemon ? "numberAvailable" : "availableReplicas");
  const std::int64_t pods = api::number_at(status, is_daemon ? "currentNumberScheduled" : "replicas");
  const std::int64_t old = pods - api::number_at(status, is_daemon ? "updatedNumberScheduled" : "updatedReplicas");
  const bool begins =
      nested(write.before, {"spec", "template"}) != nested(write.after, {"spec", "template"}) ||
      (old > 0 && nested(write.before, {"spec", "updateStrategy"}) != nested(write.after, {"spec", "updateStrategy"}));
  if (begins && !known.rollout) known.rollout = {available, pods};
  if (!known.rollout || !is_status) return;
  known.rollout->least_available = std::min(known.rollout->least_available, available);
  known.rollout->most_pods = std::max(known.rollout->most_pods, pods);
  if (!workload_state(resource, write.after).is_complete || (old > 0 && old == pods)) return;
  const std::string revision = text_at(write.after, {"metadata", "annotations", "deployment.kubernetes.io/revision"});
  add(event, fact::RolledOut{revision, known.rollout->least_available, known.rollout->most_pods, old}, key);
  known.rollout.reset();
}

void MomentReader::take_lease(const FlowEvent& commit) {
  if (!commit.object_name().starts_with("leases/kube-system/kube-")) return;
  if (renewed_.size() >= kMaxGoneObjects) renewed_.clear();
  const WallTime last = std::exchange(renewed_[commit.object_name()], commit.time);
  // A run may skip renewals, so a gap before one means nothing, and the length of a gap is not for the story.
  if (!commit.is_heartbeat && last != WallTime{} && commit.time >= last + kMissedRenewals)
    add(commit, fact::Takeover(), commit.object_name());
}

// An Event that repeats is only counted, so each is read once.
void MomentReader::take_event(const FlowEvent& commit, const RecordedChange& change) {
  if (change.type == "DELETED" && (commit.actor().empty() || commit.actor().starts_with("apiserver")))
    add(commit, fact::EventExpired(), "");
  if (change.type != "ADDED") return;
  static const std::vector<api::SelectedMember> kOfEvent{
      {"involvedObject", {{"apiVersion"}, {"kind"}, {"name"}, {"namespace"}}}, {"message"}, {"reason"}, {"type"}};
  const json event = change.object.parsed(kOfEvent);
  const json& about = member_of(event, "involvedObject");
  std::string key = key_of_reference(about, api::text_at(about, "namespace"));
  if (key.empty()) key = "objects/default/" + api::text_at(about, "name");
  fact::Event facts{
      .why = api::text_at(event, "reason"),
      .message = api::text_at(event, "message"),
      .is_warning = api::text_at(event, "type") == "Warning",
      .is_terminating = is_terminating(latest_state(key).parsed({{"metadata", {{"deletionTimestamp"}}}}))};
  add(commit, std::move(facts), key);
}

// Components meet conflicts and missing objects all the time, and try again.
void MomentReader::take_refusal(const Happening& refusal) {
  const FlowEvent& event = refusal.event;
  const ToldRequest& request = *refusal.request;
  if (request.code < 400) {
    add(event, fact::Unchanged{request.verb == "delete"}, object_key(event.object_name(), &objects_));
    return;
  }
  const bool is_read = request.verb == "get" || request.verb == "list" || request.verb == "watch";
  const bool is_by_client = is_client(event.actor());
  const bool is_expected =
      is_read || is_background(event) || (!is_by_client && request.code != 422 && request.code != 403);
  if (request.refusing_gate == Gate::kNone ? is_expected : is_background(event) && !is_by_client) return;
  const std::string key = object_key(event.object_name(), &objects_);
  Moment& moment = add(request.arrival.request ? request.arrival : event, fact::Refused(), key);
  moment.object = object_parts(event.object_name(), &objects_);
  moment.begin = event.time;
  moment.end = event.time;
  moment.rank = 2 * event.seq;
  moment.request = refusal.request;
  moment.reason = request.reason;
  add_admission(refusal, key);
}

}  // namespace kubeloop::simulator
