// Names each kind of moment for the page, and gives it the facts that the page draws.
#include "features/web/stage/drawn_facts.hpp"

#include <utility>

#include "features/web/stage/request_facts.hpp"
#include "scenario-runner/views/moments/decision_notes.hpp"
#include "scenario-runner/views/moments/sequencer.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

// Leaves out the facts that are null or an empty text.
DrawnFacts drawn_as(const char* kind, std::initializer_list<std::pair<const char*, json>> facts = {}) {
  DrawnFacts drawn{kind};
  for (const auto& [name, value] : facts) {
    if (!value.is_null() && value != "") drawn.facts[name] = value;
  }
  return drawn;
}

json drawn_changes(const Moment& moment) {
  json changes = json::array();
  for (const auto& [path, from, to, how] : moment.changes()) {
    json& change = changes.emplace_back();
    change["path"] = path;
    if (how == fact::FieldChange::How::kSet) change["from"] = from;
    change[how == fact::FieldChange::How::kSet ? "to" : how == fact::FieldChange::How::kGains ? "gains" : "loses"] = to;
  }
  return changes;
}

DrawnFacts drawn_write(const Moment& moment) {
  if (const auto* f = moment.as<fact::Created>())
    return drawn_as("created", {{"is_mirror", f->is_mirror}, {"node", f->node}});
  if (const auto* f = moment.as<fact::Changed>()) {
    return drawn_as("changed", {{"changes", drawn_changes(moment)},
                                {"cordoned", f->cordoned ? json(*f->cordoned) : json()},
                                {"taints_added", f->taints_added},
                                {"taints_removed", f->taints_removed},
                                {"claim", f->claim},
                                {"revision", f->revision},
                                {"was_revision", f->was_revision}});
  }
  if (moment.is<fact::Status>()) return drawn_as("changed", {{"changes", drawn_changes(moment)}});
  if (const auto* f = moment.as<fact::Scaled>()) return drawn_as("scaled", {{"from", f->from}, {"to", f->to}});
  if (const auto* f = moment.as<fact::Terminating>())
    return drawn_as("terminating", {{"grace", f->grace}, {"is_eviction", f->is_eviction}});
  if (const auto* f = moment.as<fact::Removed>()) {
    using enum fact::Removed::How;
    const char* how = f->how == kAtOnce ? "at-once" : f->how == kConfirmed ? "confirmed" : "finalizer";
    return drawn_as("removed", {{"how", how}, {"is_eviction", f->is_eviction}});
  }
  if (const auto* f = moment.as<fact::NewOwner>()) return drawn_as(f->is_released ? "released" : "adopted");
  if (const auto* f = moment.as<fact::Bound>()) return drawn_as("bound", {{"node", f->node}});
  if (const auto* f = moment.as<fact::Nominated>()) return drawn_as("nominated", {{"node", f->node}});
  if (const auto* f = moment.as<fact::PodState>())
    return drawn_as("pod-state", {{"phase", f->phase}, {"is_ready", f->is_ready}, {"trouble", f->trouble}});
  if (const auto* f = moment.as<fact::Condition>())
    return drawn_as("condition", {{"type", f->type}, {"status", f->status}, {"why", f->why}, {"is_bad", f->is_bad}});
  if (const auto* f = moment.as<fact::Endpoints>())
    return drawn_as("endpoints", {{"added", f->added}, {"removed", f->removed}, {"unready", f->unready}});
  return drawn_as(moment.is<fact::RolledOut>() ? "rolled-out" : "other");
}

// The picture has only the totals, and the points of each plugin on 50 nodes would take all room.
json drawn_decision(const fact::Placement& placement) {
  json note = note_with_all_scores(placement);
  if (!note.contains("scores")) return note;
  for (json& score : note["scores"]) {
    if (score.is_object()) score.erase("plugins");
  }
  return note;
}

DrawnFacts drawn_work(const Moment& moment) {
  if (const auto* f = moment.as<fact::Placement>())
    return {f->part == fact::Placement::Part::kUnschedulable ? "unschedulable" : "decision", drawn_decision(*f)};
  if (const auto* f = moment.as<fact::KubeletStep>()) {
    return drawn_as("kubelet", {{"name", f->name},
                                {"subject", f->subject},
                                {"detail", f->detail},
                                {"signal", f->signal},
                                {"exit_code", f->exit_code}});
  }
  if (const auto* f = moment.as<fact::BackOff>()) {
    const char* rule = f->step == "no-image" ? "pull-back-off" : "crash-back-off";
    return drawn_as("wait", {{"rule", rule}, {"seconds", f->seconds}, {"subject", f->container}});
  }
  if (moment.is<fact::Decided>())
    return {moment.is_decided(api::Decision::Outcome::kWaits) ? "wait" : "no-action", moment.reason};
  if (const auto* f = moment.as<fact::Unchanged>())
    return drawn_as("no-action", {{"rule", f->is_deletion ? "deleted-again" : "changes-nothing"}});
  if (const auto* f = moment.as<fact::NoEffect>())
    return f->is_bare_pod ? drawn_as("no-action", {{"rule", "no-owner"}}) : drawn_as("silence");
  if (const auto* f = moment.as<fact::Proxy>()) return {"proxy", f->note};
  if (const auto* f = moment.as<fact::Event>()) return drawn_as("event", {{"why", f->why}, {"message", f->message}});
  if (moment.is<fact::Refused>()) {
    const ToldRequest& request = *moment.request;
    const std::string label = request_label(request.verb, moment.object);
    return drawn_as("refused", {{"code", request.code}, {"message", request.message}, {"label", label}});
  }
  if (moment.is<fact::BudgetUsed>()) return drawn_as("budget-used");
  if (moment.is<fact::Takeover>()) return drawn_as("takeover");
  return drawn_as(moment.is<fact::Admission>() ? "admission" : "other");
}

}  // namespace

DrawnFacts drawn_facts_of(const Moment& moment) {
  if (moment.is_write()) return drawn_write(moment);
  if (const auto* step = moment.as<fact::Step>()) return drawn_as("step", {{"rule", step->rule}, {"text", step->text}});
  if (const auto* check = moment.as<fact::Check>()) return {"check", check->drawn};
  if (moment.is<fact::Output>()) return drawn_as("output");
  return moment.is<fact::Silence>() ? drawn_as("silence") : drawn_work(moment);
}

}  // namespace kubeloop::simulator
