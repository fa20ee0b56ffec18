// Remembers what was applied, and waits until a diagnosis of it is final.
#include "features/manifests/install/installation.hpp"

#include "clusters/spec/object_reference.hpp"
#include "features/manifests/install/late_exits.hpp"
#include "features/manifests/install/pod_storm.hpp"
#include "features/manifests/provided/stand_ins.hpp"
#include "features/manifests/references/references.hpp"
#include "libs/api/time.hpp"
#include "scenario-runner/diagnosis/evidence.hpp"
#include "scenario-runner/language/manifest_file.hpp"
#include "scenario-runner/language/source.hpp"

namespace kubeloop::simulator {

using nlohmann::json;

void keep_causes_of_jobs(const Diagnosis& earlier, Diagnosis& now) {
  for (std::size_t i = 0; i < std::min(earlier.objects.size(), now.objects.size()); ++i) {
    ObjectDiagnosis& job = now.objects[i];
    const ObjectDiagnosis& before = earlier.objects[i];
    if (!job.kind.ends_with("Job") || job.name != before.name || job.is_ready() || before.is_ready()) continue;
    if (job.causes.front().chain.empty() && !before.causes.front().fields.empty()) job.causes = before.causes;
  }
}

void shorten_repetitions(Diagnosis& found) {
  std::map<std::string, std::string> told;
  for (const auto& object : found.objects) {
    if (object.kind != "Service" && !object.causes.empty())
      told.emplace(object.causes.front().text, object.kind + " " + object.name);
  }
  for (auto& object : found.objects) {
    if (object.kind != "Service" || object.causes.empty() || object.causes.front().chain.empty()) continue;
    if (const auto same = told.find(object.causes.front().text); same != told.end())
      object.causes.front() = {.rule = object.causes.front().rule,
                               .text = "the same as for the " + same->second,
                               .is_warning = object.causes.front().is_warning,
                               .is_repetition = true};
  }
}

void locate_in_manifest(FaultyField& field, const Manifest& origin) {
  const json& object = origin.document.value;
  if (field.pointer == "/data" && object.contains("stringData")) field.pointer = "/stringData";
  const auto [written, in_template] = origin_of_field(origin, field.pointer, field.part);
  field.file = written.file;
  field.line = written.line;
  field.helm_template = in_template.file.empty() ? origin.helm_template : in_template.file;
  field.template_line = in_template.file.empty() ? 0 : in_template.line;
  field.named_pointer.clear();
  diagnosis::Part value(object);
  for (const std::string_view key : split(trim(field.pointer, "/"), '/')) {
    const bool is_item = (*value).is_array();
    value = value[std::string(key)];
    field.named_pointer += concatenated({"/", is_item && value["name"] ? value["name"].text() : key});
  }
}

void Installation::remember(const ApplyStep& step, std::size_t index, const Result<void>& outcome) {
  Patient patient{step.objects[index]};
  if (!outcome) patient.refusal = outcome.error();
  if (const auto target = target_of(patient.manifest)) {
    patient.manifest["metadata"].erase("namespace");
    if (!target->namespace_.empty()) patient.manifest["metadata"]["namespace"] = target->namespace_;
  }
  const diagnosis::Part object(patient.manifest);
  Place& place = places_.try_emplace({object.kind(), object.space(), object.name()}, patients_.size()).first->second;
  // A later object of the same name does not mend a rejection, unless it is of a later version.
  if (outcome && step.is_diagnosed && !has_diagnosed_ && place.patient < patients_.size() &&
      patients_[place.patient].refusal)
    return;
  place.origin = step.origins.empty() ? nullptr : step.origins[index].get();
  patients_.resize(places_.size());
  const bool needs_new_pod = install_phase(*object) <= 1 || *object["spec"]["updateStrategy"]["type"] == "OnDelete";
  if (step.is_diagnosed && has_diagnosed_ && needs_new_pod && patients_[place.patient].manifest != *object)
    changed_settings_[object.kind() == "Namespace" ? object.name() : object.space()] =
        api::format_time(context_.env.clock.wall());
  patients_[place.patient] = std::move(patient);
  forgotten_.erase(place.patient);
}

void Installation::note_kubectl(std::vector<json> written) {
  has_run_kubectl_ = true;
  for (json& object : written) note_written(std::move(object));
}

void Installation::note_written(json object) {
  const diagnosis::Part part(object);
  if (part.kind() == "Node") return;  // who labels or cordons a node does not promise that it is ready
  Place& place = places_.try_emplace({part.kind(), part.space(), part.name()}, patients_.size()).first->second;
  place.origin = nullptr;  // the file no longer says what the object has
  patients_.resize(places_.size());
  const bool has_owner = object["metadata"].contains("ownerReferences");  // which may replace it
  const bool is_deleted = object["metadata"].contains("deletionTimestamp");
  patients_[place.patient] = {.manifest = std::move(object), .may_be_gone = has_owner || is_deleted};
}

void Installation::note_deletion() {
  for (auto& patient : patients_) patient.may_be_gone = true;
}

void Installation::locate(FaultyField& field) const {
  const auto place = places_.find({field.kind, field.namespace_, field.name});
  if (place == places_.end() || place->second.origin == nullptr) return;
  locate_in_manifest(field, *place->second.origin);
}

void Installation::finish(Diagnosis& found, const DiagnoseStep& step) const {
  for (const ObjectDiagnosis& earlier : seen_by_tool_) {
    const auto same = std::ranges::find(found.objects, diagnosed_object_name(earlier), diagnosed_object_name);
    if (same == found.objects.end()) {
      found.objects.push_back(earlier);
    } else if (same->is_ready()) {
      *same = earlier;
    }
  }
  add_tool_findings(found, tool_findings_);
  add_file_findings(found, step.of_files);
  found.fails_on_warnings = step.fails_on_warnings;
  ignore_findings(found, patients_, step.ignored);
  shorten_repetitions(found);
  const auto locate_fields = [this](RootCause& cause) {
    for (auto& field : cause.fields) locate(field);
  };
  for (auto& object : found.objects) {
    if (!std::ranges::all_of(object.causes, &RootCause::is_note)) locate(object.place);
    std::ranges::for_each(object.causes, locate_fields);
    std::ranges::for_each(object.ignored, locate_fields, &IgnoredCause::cause);
  }
}

awaitable<Result<Diagnosis>> Installation::diagnose_now() {
  const auto patients = current_patients();
  auto found = co_await diagnose(client_, patients, context_.env.clock.wall(), true, references::add_wrong_references);
  if (!found) co_return found;
  finish(*found, DiagnoseStep());
  std::erase_if(found->objects,
                [](const auto& object) { return std::ranges::all_of(object.causes, &RootCause::is_note); });
  co_return found;
}

// "Deployment web" for a pod of a workload that was applied and keeps its pods running; "" for any other.
std::string Installation::applied_owner(const json& pod) const {
  const auto owner = diagnosis::Part(pod)["metadata"]["ownerReferences"].find("controller", "true");
  std::string kind = owner["kind"].text(), name = owner["name"].text();
  if (kind == "ReplicaSet" && !places_.contains({kind, owner.space(), name})) {
    kind = "Deployment";
    name = name.substr(0, name.rfind('-'));
  }
  return kind != "Job" && places_.contains({kind, owner.space(), name}) ? kind + " " + name : "";
}

// Running pods keep the settings with which they started. Only a new pod shows whether the present ones work.
awaitable<Result<bool>> Installation::replace_outdated_pods() {
  bool has_deleted = false;
  const auto changes = std::exchange(changed_settings_, {});
  for (const auto& [space, time] : changes) {
    if (space.empty()) continue;
    const auto listed = co_await client_.raw("GET", api::kPods.path(space, ""), "", "", client::Cause());
    if (!listed) co_return failure(listed.error());
    const json pods = json::parse(*listed);
    std::map<std::string, std::pair<std::string, std::string>> newest;  // by workload: a pod's creation and name
    for (const json& pod : pods.at("items")) {
      auto& known = newest[applied_owner(pod)];
      known = std::max(known, {text_at(pod, {"metadata", "creationTimestamp"}), text_at(pod, {"metadata", "name"})});
    }
    for (const auto& [workload, pod] : newest) {
      if (workload.empty() || pod.first >= time) continue;
      const auto removed = co_await client_.remove(api::kPods, space, pod.second, "{}", client::Cause());
      if (!removed && removed.error().code() != 404) co_return failure(removed.error());
      has_deleted = true;
    }
  }
  co_return has_deleted;
}

// A pod that takes its time to stop writes nothing meanwhile, so the cluster looks quiet.
awaitable<bool> Installation::await_grace_periods() {
  constexpr Duration kLongestWait = 1h;
  const auto listed = co_await client_.raw("GET", "/api/v1/pods", "", "", client::Cause());
  if (!listed) co_return false;  // the diagnosis stands as it is
  const json pods = json::parse(*listed);
  const WallTime now = context_.env.clock.wall();
  Duration left{};
  for (const json& pod : pods.at("items")) {
    if (const auto end = api::parse_time(text_at(pod, {"metadata", "deletionTimestamp"})))
      left = std::max<Duration>(left, *end - now);
  }
  if (left == Duration::zero()) co_return false;
  co_await sleep_for(context_.env, std::min(left, kLongestWait));
  co_return true;
}

awaitable<Result<Diagnosis>> Installation::diagnose_when_settled(const DiagnoseStep& step) {
  has_diagnosed_ = true;
  awaits_diagnosis_ = false;
  const auto patients = current_patients();
  auto found = co_await settle(step, patients);
  const bool is_cut_short = std::exchange(is_in_storm_, false);  // the next version may mend it
  had_storm_ = had_storm_ || is_cut_short;
  if (found && has_run_kubectl_ && !is_cut_short) {
    const bool has_waited = co_await await_grace_periods();
    if (has_waited) found = co_await settle(step, patients);
  }
  if (found) finish(*found, step);
  if (!found || !found->is_ready()) co_return found;
  const auto replaced = co_await replace_outdated_pods();
  if (!replaced) co_return failure(replaced.error());
  if (*replaced) found = co_await settle(step, patients);
  if (*replaced && found) finish(*found, step);
  co_return found;
}

std::vector<Patient> Installation::current_patients(std::size_t first) const {
  std::vector<Patient> patients;
  for (std::size_t i = first; i < patients_.size(); ++i) {
    if (!forgotten_.contains(i) && !is_stand_in(patients_[i].manifest)) patients.push_back(patients_[i]);
  }
  return patients;
}

awaitable<Result<Diagnosis>> Installation::settle(const DiagnoseStep& step, const std::vector<Patient>& patients) {
  constexpr Duration kPeriod = 1min, kFirstLook = 8s;  // before a Job's first retry
  const Env& env = context_.env;
  Duration reaction{};
  for (const auto& patient : patients) {
    // A tool that waits for readiness goes on at once, and does not see a later exit.
    const bool is_final = has_diagnosed_ && !awaits_diagnosis_;
    const Duration exit = is_final ? latest_exit(patient.manifest, behaviours_) : Duration();
    reaction = std::max({reaction, reaction_time(patient.manifest), exit});
  }
  const Duration quiet = step.quiet + reaction, patience = std::max(step.within, step.quiet) + reaction;
  const Instant began = std::max(env.clock.now(), context_.wait_policy.healed_at);
  Instant deadline = began + patience;
  Instant look = began + std::min(kFirstLook, quiet);
  std::set<std::string> states;  // a new one is progress
  PodCreations creations(context_.flow, patients);
  for (Diagnosis last;; look = std::min(deadline, env.clock.now() + kPeriod)) {
    const Instant since = env.clock.now();
    const auto quiet_at = [&] { return std::max(context_.flow.last_activity(), began) + quiet; };
    const auto next = [&] { return quiet_at() > since ? std::min(quiet_at(), look) : look; };
    bool has_many_pods = is_in_storm_;
    while (!has_many_pods && env.clock.now() < next())
      has_many_pods = co_await creations.sleep_unless_many(env, next());
    const Instant now = env.clock.now();
    const bool is_quiet = now >= quiet_at();
    auto found = co_await diagnose(client_, patients, env.clock.wall(), is_quiet || now >= deadline,
                                   references::add_wrong_references);
    if (!found) co_return found;
    keep_causes_of_jobs(last, *found);
    for (const auto& one : found->objects) {
      const std::string& state = one.progress.empty() ? one.state : one.progress;
      if (!states.insert(one.kind + one.namespace_ + "/" + one.name + state).second) continue;
      deadline = std::max(deadline, now + patience);
    }
    last = std::move(*found);
    const bool has_open_job = std::ranges::any_of(last.objects, [](const auto& one) {
      return one.kind.ends_with("Job") &&
             std::ranges::count(one.causes, FindingRule::kUnfinished, &RootCause::rule) > 0;
    });
    is_in_storm_ = is_in_storm_ || std::ranges::any_of(last.objects, &ObjectDiagnosis::is_runaway);
    if (is_in_storm_) excuse_unsettled(last);
    if (has_many_pods && !is_in_storm_ && had_storm_) co_await stop_outdated_storms(client_);
    if (now < deadline && !is_in_storm_ && !(is_quiet && last.is_ready() && !has_open_job)) continue;
    co_return last;
  }
}

}  // namespace kubeloop::simulator
