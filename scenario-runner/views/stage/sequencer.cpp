// Holds commits back until what explains them has arrived.
#include "scenario-runner/views/stage/sequencer.hpp"

#include "libs/api/codec/json_member.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/views/story/plain_words.hpp"

namespace kubeloop::simulator {
namespace {

// Requests without a response and decisions without a write are forgotten when there are so many.
constexpr std::size_t kMaxUnfinished = 10'000;
constexpr std::size_t kMaxNotesOfRequest = 20;
constexpr int kRemarkableDenials = 3;  // a single one has its own step

}  // namespace

void Sequencer::push(FlowEvent event, WallTime now) {
  const bool is_exchange = event.kind == FlowKind::kRequest || event.kind == FlowKind::kDelivery || event.code != 0;
  if (is_exchange && is_external(event))
    queue_.push_back({.happening = {event}, .arrived = now, .is_only_for_loops = true});
  // Only the hub's own writes have no id. This client has sent no User-Agent.
  if (event.actor().empty() && !event.id().empty()) {
    event.request =
        std::make_shared<const apiserver::FlowRequest>(event.id(), "unnamed", event.verb(), event.request->object, "");
  }
  if (event.kind == FlowKind::kRequest && !event.object_name().starts_with("leases/")) {
    if (open_.size() >= kMaxUnfinished) open_.clear();
    open_[event.id()] = std::make_shared<ToldRequest>(
        ToldRequest{.verb = event.verb(), .resource = object_parts(event.object_name()).resource});
  }
  if (event.kind == FlowKind::kStage) push_stage(event, now);
  if (event.kind == FlowKind::kCommit) push_commit(event, now);
  if (event.kind == FlowKind::kNote) push_note(event, now);
  if (event.kind == FlowKind::kGap) queue_.push_back({{event}, now});
}

void Sequencer::push_stage(const FlowEvent& event, WallTime now) {
  const auto open = open_.find(event.id());
  if (open == open_.end()) return;
  ToldRequest& request = *open->second;
  request.was_admitted |= std::string_view(event.stage).contains("admission");
  if (is_admission_note(event) && request.notes.size() < kMaxNotesOfRequest)
    request.notes.push_back(read_admission_note(event));
  if (event.code == 0) return;
  request.code = event.code;
  const nlohmann::json data = data_of(event);
  request.user = api::text_at(data, "user");
  request.message = api::text_at(data, "message");
  request.rule = api::text_at(data, "rule");
  for (const auto& group : api::member_of(data, "groups")) {
    if (group.is_string()) request.groups.push_back(group.get<std::string>());
  }
  if (event.code >= 400) queue_.push_back({{event, open->second}, now});
  open_.erase(open);
}

void Sequencer::push_commit(const FlowEvent& event, WallTime now) {
  const auto open = open_.find(event.id());
  queue_.push_back({{event, open == open_.end() ? nullptr : open->second}, now});
  const std::string& object = event.object_name();
  const bool is_binding = object.ends_with("/binding");
  if (event.actor() != "scheduler" || !object.starts_with("pods/") || !(is_binding || object.ends_with("/status")))
    return;
  const std::string pod = object_key(object);
  const auto early = early_decisions_.extract(pod);
  if (!early.empty() && early.mapped() == is_binding) return;
  if (undecided_.try_emplace(pod, std::prev(queue_.end())).second) queue_.back().undecided = pod;
}

void Sequencer::push_note(const FlowEvent& event, WallTime now) {
  const nlohmann::json note = event.actor() == "scheduler" ? data_of(event) : nlohmann::json();
  const std::string pod = "pods/" + api::text_at(note, "pod");
  const auto waiting = undecided_.extract(pod);
  if (waiting.empty()) {
    if (early_decisions_.size() >= kMaxUnfinished) early_decisions_.clear();
    if (note.is_object()) early_decisions_[pod] = note.contains("selected");
    queue_.push_back({{event}, now});
    return;
  }
  const auto write = waiting.mapped();
  write->undecided.clear();
  queue_.insert(write, {{event}, now})->happening.event.time = write->happening.event.time;
}

std::optional<Happening> Sequencer::pop(WallTime now) {
  for (; !queue_.empty() && queue_.front().is_only_for_loops; queue_.pop_front())
    loops_.take(queue_.front().happening.event, objects_);
  if (queue_.empty()) return std::nullopt;
  Queued& first = queue_.front();
  Happening& happening = first.happening;
  const FlowEvent& event = happening.event;
  if (event.kind == FlowKind::kCommit && !event.object_name().starts_with("leases/")) {
    happening.change = objects_.find(event.revision, event.object_name());
    const bool lacks_state = !happening.change && event.revision >= kFirstWatchedRevision;
    const bool lacks_reason = !first.undecided.empty() || (happening.request && happening.request->code == 0);
    if (lacks_state && now < first.arrived + kLongPatience) return std::nullopt;
    if (lacks_reason && now < first.arrived + kShortPatience) return std::nullopt;
    loops_.take(event, objects_);
  }
  undecided_.erase(first.undecided);
  Happening out = std::move(happening);
  queue_.pop_front();
  return out;
}

std::vector<StageStep> Sequencer::loop_remarks(WallTime now) {
  std::vector<StageStep> remarks;
  if (remarked_.size() >= kMaxUnfinished) remarked_.clear();
  if (!queue_.empty()) now = std::min(now, queue_.front().happening.event.time);
  for (const LoopFinding& finding : loops_.findings(now, kNotableLoopWait)) {
    if (finding.problem == LoopProblem::kDenied && finding.count < kRemarkableDenials) continue;
    const std::string subject = loop_subject(finding);
    if (!remarked_.insert(concatenated({loop_problem_name(finding.problem), subject, finding.object})).second) continue;
    remarks.push_back(remark_step(now, full_sentence(subject, loop_predicate(finding))));
  }
  return remarks;
}

}  // namespace kubeloop::simulator
