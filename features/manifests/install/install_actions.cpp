// Carries out the plan of an installation. Declared in installation.hpp.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <utility>

#include "clusters/spec/object_reference.hpp"
#include "features/manifests/install/declared_secrets.hpp"
#include "features/manifests/install/installation.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/schema/schema.hpp"
#include "libs/api/time.hpp"
#include "libs/api/views/apps.hpp"
#include "scenario-runner/diagnosis/evidence.hpp"
#include "scenario-runner/language/served_kinds.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

constexpr Duration kHelmTimeout = 5min, kHelmPoll = 2s;

bool is_about_manifest(const Status& error) {
  // The API server responds with 500 when a server-side apply cannot read the object.
  if (error.code() >= 500) return error.message().contains("webhook") || error.message().starts_with("failed to ");
  if (error.code() == 409) return error.reason() == "AlreadyExists" || !error.causes().empty();
  return error.code() != 429;
}

// Flux and kubectl take every invalid update for a change of an immutable field.
bool is_reason_to_recreate(const Status& error) {
  return error.reason() == "Invalid" || error.message().contains("immutable");
}

// Flux converts an object of a built-in kind to its Go type, which has no place for unknown fields.
Result<api::Decoded> decoded_as_by_flux(const json& object) {
  const auto target = target_of(object);
  if (!target) return failure(target.error());
  const api::Schema& schema = api::Schema::newest();
  const auto* kind = schema.find_kind(target->resource.group, target->resource.version, target->resource.kind);
  if (kind == nullptr || target->resource.kind.ends_with("Role")) return failure(400, "BadRequest", "not converted");
  return api::decode_document(schema, *kind, object);
}

std::string hook_note(const InstallAction& action, bool is_ready) {
  if (is_ready || !to_lower(action.event).starts_with("pre")) return fmt::format(" ({} hook)", action.event);
  const auto tool = action.object.tool();
  const bool is_helm = tool != DeployTool::kArgoCd && tool != DeployTool::kFlux;
  return fmt::format(" ({} hook: {} applies the {} other objects only after it)", action.event,
                     is_helm ? "Helm" : name_of_tool(*tool), tool == DeployTool::kArgoCd ? "application's" : "chart's");
}

}  // namespace

awaitable<Result<void>> Installation::apply(const ApplyStep& step) {
  for (std::size_t i = 0; !step.is_diagnosed && i < step.objects.size(); ++i) {
    const auto applied = co_await applier_.apply(step.objects[i]);
    if (!applied) co_return applied;
    remember(step, i, applied);
  }
  if (!step.is_diagnosed) co_return Result<void>();
  if (std::exchange(awaits_diagnosis_, true)) {
    charts_.clear();
    first_own_patient_ = patients_.size();
  } else {
    seen_by_tool_.clear();
    tool_findings_.clear();
  }
  still_to_apply_ = objects_of(step);
  const auto plan = plan_installation(step, charts_);
  for (const InstallAction& action : plan) {
    const auto done = co_await carry_out(action);
    if (done) continue;
    if (action.object.step == nullptr || !is_about_manifest(done.error())) co_return done;
    remember(*action.object.step, action.object.index, done);
  }
  co_return Result<void>();
}

awaitable<Result<void>> Installation::carry_out(const InstallAction& action) {
  using Kind = InstallAction::Kind;
  if (action.kind == Kind::kAwaitWorkloads) co_return co_await await_workloads(action);
  const json& manifest = action.object.manifest();
  if (action.kind == Kind::kApply || action.kind == Kind::kCreate) co_return co_await install(action);
  if (action.kind == Kind::kTryCronJob) co_return co_await start_trial_job(manifest);
  if (action.kind == Kind::kValidate) co_return co_await validate(action.object);
  if (action.kind == Kind::kLookUpKind || action.kind == Kind::kCheckOwner) co_return co_await check_as_helm(action);
  if (action.kind == Kind::kWarnOfDeletion) {
    tool_findings_.push_back(finding_of_deletion(action.object));
    co_return Result<void>();
  }
  const auto patient = patient_of(manifest);
  if (!patient || (action.kind != Kind::kForget && patients_[*patient].refusal)) co_return Result<void>();
  forgotten_.insert(*patient);
  const bool deletes_hook = action.kind == Kind::kDeleteHook;
  if (action.kind == Kind::kDelete || deletes_hook) co_return co_await remove(manifest, deletes_hook);
  if (action.kind == Kind::kAwaitHook) co_return co_await await_hook(patients_[*patient], action);
  co_return Result<void>();
}

std::optional<std::size_t> Installation::patient_of(const json& manifest) const {
  const diagnosis::Part object(manifest);
  const auto target = target_of(manifest);
  const auto place = places_.find({object.kind(), target ? target->namespace_ : object.space(), object.name()});
  return place == places_.end() ? std::nullopt : std::optional(place->second.patient);
}

json Installation::installed_version(std::optional<StepObject> object) const {
  const auto patient = object ? patient_of(object->manifest()) : std::nullopt;
  return patient && !patients_[*patient].refusal ? patients_[*patient].manifest : json();
}

void Installation::add_findings(ToolFindings findings) {
  std::ranges::move(findings, std::back_inserter(tool_findings_));
}

awaitable<Result<void>> Installation::install(const InstallAction& action) {
  const StepObject source = action.object;
  std::erase_if(still_to_apply_, [&](StepObject other) { return other.index == source.index; });
  json object = source.manifest();
  const auto target = target_of(object);
  const std::string_view kind = target ? target->resource.kind : "";
  // A Job that is gone cannot be judged.
  if (kind == "Job" && at(object, {"spec", "ttlSecondsAfterFinished"}) != nullptr)
    object["spec"].erase("ttlSecondsAfterFinished");
  ApplyMethod method = apply_method_of(source, installed_version(source));
  if (action.kind == InstallAction::Kind::kCreate) method.options.request = ApplyRequest::kCreate;
  bool exists = false;
  if (method.skips_existing || method.recreation != ApplyMethod::Recreation::kNever) {
    const auto stored = co_await read_stored(object);
    exists = stored.has_value();
  }
  if (exists && method.skips_existing) co_return Result<void>();
  Result<void> applied;
  bool recreates = exists && method.recreation == ApplyMethod::Recreation::kAlways;
  if (!recreates) applied = co_await send(source, object, method);
  if (exists && !applied && is_reason_to_recreate(applied.error())) recreates = true;
  if (recreates) {
    if (kind == "PersistentVolumeClaim") tool_findings_.push_back(finding_of_deletion(source));
    applied = co_await remove(object, true);
    if (applied) applied = co_await send(source, object, method);
  }
  if (!applied) add_findings(findings_of_rejected(source, method, applied.error(), installed_version(crd_of(source))));
  if (applied) add_findings(findings_of_applied(source, method));
  if (applied && kind == "ResourceQuota") co_await sleep_for(context_.env, 1s);  // until it has a status
  if (applied) remember(*source.step, source.index, applied);
  co_await provide_declared_secret(client_, source.manifest(), source.step->objects);
  co_return applied;
}

// The first request is always strict, because only its response names the unknown fields.
awaitable<Result<void>> Installation::send(StepObject source, json object, const ApplyMethod& method) {
  auto applied = co_await applier_.deploy(object, method.options);
  if (applied || !method.drops_unknown_fields) co_return applied;
  std::string message = applied.error().message();
  if (method.options.request == ApplyRequest::kServerSide) {
    auto decoded = decoded_as_by_flux(object);
    if (!decoded) co_return applied;
    message = fmt::format("{}", fmt::join(decoded->warnings, ", "));
    object = std::move(decoded->object);
  }
  auto dropped = findings_of_dropped_fields(source, message, installed_version(crd_of(source)));
  if (dropped.empty()) co_return applied;
  ApplyOptions lenient = method.options;
  lenient.is_strict = false;
  applied = co_await applier_.deploy(object, lenient);
  add_findings(std::move(dropped));
  co_return applied;
}

// What the hook needs of the cluster may come with other hooks, so only an error in the object itself counts.
awaitable<Result<void>> Installation::validate(StepObject hook) {
  const auto target = target_of(hook.manifest());
  if (!target) co_return Result<void>();
  const bool is_strict = !apply_method_of(hook, json()).drops_unknown_fields;
  const std::string path = target->resource.path(target->namespace_, "") + "?dryRun=All&fieldValidation=" +
                           (is_strict ? "Strict" : "Ignore");
  const auto tried = co_await client_.raw("POST", path, "application/json", hook.manifest().dump(), client::Cause());
  if (!tried && (tried.error().code() == 400 || tried.error().code() == 422)) co_return failure(tried.error());
  co_return Result<void>();
}

// Helm would stop here. We go on, so that one run finds the other mistakes too.
awaitable<Result<void>> Installation::check_as_helm(const InstallAction& action) {
  if (action.kind == InstallAction::Kind::kCheckOwner) {
    const auto stored = co_await read_stored(action.object.manifest());
    if (stored && at(*stored, {"metadata", "annotations", "meta.helm.sh/release-name"}) == nullptr)
      tool_findings_.push_back(finding_of_foreign_object(action.object));
    co_return Result<void>();
  }
  const auto kind = co_await await_kind_of(context_.env, client_, action.object.manifest());
  if (!kind) co_return failure(kind.error());
  if (auto finding = *kind ? std::nullopt : finding_of_unknown_kind(action.object))
    tool_findings_.push_back(std::move(*finding));
  co_return Result<void>();
}

awaitable<Result<json>> Installation::read_stored(const json& manifest) {
  const auto custom = co_await await_kind_of(context_.env, client_, manifest);
  const auto target = custom ? target_of(manifest, *custom) : failure(custom.error());
  if (!target) co_return failure(target.error());
  const std::string name = text_at(manifest, {"metadata", "name"});
  const auto stored = co_await client_.get(target->resource, target->namespace_, name, client::Cause());
  if (!stored) co_return failure(stored.error());
  co_return json::parse(*stored);
}

awaitable<Result<void>> Installation::remove(const json& manifest, bool waits) {
  const auto custom = co_await await_kind_of(context_.env, client_, manifest);
  const auto target = custom ? target_of(manifest, *custom) : failure(custom.error());
  if (!target) co_return failure(target.error());
  const std::string name = text_at(manifest, {"metadata", "name"}), options = R"({"propagationPolicy":"Background"})";
  const auto removed = co_await client_.remove(target->resource, target->namespace_, name, options, client::Cause());
  if (!removed && removed.error().code() != 404) co_return failure(removed.error());
  if (removed && has_diagnosed_ && install_phase(manifest) <= 1)
    changed_settings_[target->namespace_] = api::format_time(context_.env.clock.wall());
  for (Duration waited{}; waits && waited < kHelmTimeout; waited += kHelmPoll) {
    const auto left = co_await client_.get(target->resource, target->namespace_, name, client::Cause());
    if (!left) break;
    co_await sleep_for(context_.env, kHelmPoll);
  }
  co_return Result<void>();
}

// The tool would stop after a failed hook. We go on, so that one run finds the other mistakes too.
awaitable<Result<void>> Installation::await_hook(const Patient& hook, const InstallAction& action) {
  const diagnosis::Part object(hook.manifest);
  for (Duration waited{}; object.kind() == "Pod" && waited < kHelmTimeout; waited += kHelmPoll) {
    const auto pod = co_await client_.get(api::kPods, object.space(), object.name(), client::Cause());
    const std::string phase = pod ? text_at(json::parse(*pod), {"status", "phase"}) : "Failed";
    if (phase == "Succeeded" || phase == "Failed") break;
    co_await sleep_for(context_.env, kHelmPoll);
  }
  const DiagnoseStep step{.quiet = kHelmPoll, .within = kHelmTimeout};
  const std::vector<Patient> patients(1, hook);
  auto found = co_await settle(step, patients);
  if (!found) co_return failure(found.error());
  for (ObjectDiagnosis& one : found->objects) {
    one.state += hook_note(action, one.is_ready());
    blame_order(one, action.object, still_to_apply_);
    seen_by_tool_.push_back(std::move(one));
  }
  co_return Result<void>();
}

awaitable<Result<void>> Installation::await_workloads(const InstallAction& action) {
  static const auto kAwaited = split("Deployment StatefulSet DaemonSet ReplicaSet ReplicationController Pod", ' ');
  const bool is_argo = !action.awaited.empty();
  auto patients = is_argo ? std::vector<Patient>() : current_patients(first_own_patient_);
  for (const StepObject object : action.awaited) patients.push_back(patients_[patient_of(object.manifest()).value()]);
  std::erase_if(patients, [&](const Patient& one) {
    const std::string kind = text_at(one.manifest, {"kind"});
    return one.refusal || (std::ranges::count(kAwaited, kind) == 0 && !(is_argo && kind == "Job"));
  });
  if (patients.empty()) co_return Result<void>();
  const DiagnoseStep step{.quiet = kHelmPoll, .within = kHelmTimeout};
  auto found = co_await settle(step, patients);
  if (!found) co_return failure(found.error());
  for (ObjectDiagnosis& one : found->objects) {
    if (one.is_ready() || action.event.empty()) continue;
    one.state += fmt::format(" before {}, so {}", action.event,
                             is_argo ? "Argo CD never gets there" : "`helm --wait` never runs them");
    for (const StepObject object : action.awaited) {
      if (object.kind() == one.kind && object.name() == one.name) blame_order(one, object, still_to_apply_);
    }
    seen_by_tool_.push_back(std::move(one));
  }
  co_return Result<void>();
}

// As `kubectl create job --from=cronjob/NAME` does: its schedule may be days away.
awaitable<Result<void>> Installation::start_trial_job(const json& manifest) {
  const auto target = target_of(manifest);
  const auto patient = patient_of(manifest);
  if (!target || !patient || patients_[*patient].refusal) co_return Result<void>();
  const std::string name = text_at(manifest, {"metadata", "name"});
  const auto stored = co_await client_.get(api::kCronJobs, target->namespace_, name, client::Cause());
  if (!stored) co_return failure(stored.error());
  const json cron_job = json::parse(*stored);
  const diagnosis::Part owner(cron_job);
  if (*owner["spec"]["suspend"] == true) co_return Result<void>();
  json job = *owner["spec"]["jobTemplate"];
  job["spec"].erase("ttlSecondsAfterFinished");
  job["metadata"].erase("name");
  job["metadata"]["generateName"] = owner.name() + "-trial-";
  job["metadata"]["ownerReferences"].push_back(
      {{"apiVersion", "batch/v1"}, {"kind", "CronJob"}, {"name", owner.name()}, {"uid", owner.uid()}});
  auto tester = client_.as({.actor = "kubeloop/trial"}).because(api::Reason("cron-trial").with("name", owner.name()));
  const auto created = co_await tester.create(api::kJobs, owner.space(), job.dump(), client::Cause());
  if (!created) co_return failure(created.error());
  co_return Result<void>();
}

}  // namespace kubeloop::simulator
