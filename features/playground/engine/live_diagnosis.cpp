// Looks at the cluster soon after each command, and then less and less often.
#include "features/playground/engine/live_diagnosis.hpp"

#include <algorithm>
#include <memory>
#include <utility>

#include "clusters/spec/object_reference.hpp"
#include "features/manifests/install/installation.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/patch/client_apply.hpp"
#include "libs/api/resource.hpp"
#include "libs/api/schema/custom_groups.hpp"
#include "scenario-runner/language/manifest_file.hpp"
#include "scenario-runner/language/parse.hpp"
#include "scenario-runner/steps/apply.hpp"

namespace kubeloop::playground {
namespace {

using nlohmann::json;

constexpr Duration kDiagnosisPoll = 1s;
constexpr Duration kLongestDiagnosisPause = 1min;
constexpr Duration kTimeForKubectl = 5s;  // the first look waits so long if the command does not end earlier
constexpr const char* kDryRunActor = "kubeloop/dry-run";  // features/playground/page/picture.js leaves its requests out

// Turns each write into a dry run, and notes what it would have done.
class DryRunTransport final : public http::Transport {
 public:
  explicit DryRunTransport(http::Transport& server) : server_(server) {}

  awaitable<Result<http::Response>> send(http::Request request) override {
    const bool is_creation = request.method == "POST";
    if (request.method == "PATCH") {
      patched_path = request.target.substr(0, request.target.find('?'));
      patch = request.body;
    }
    if (request.method != "GET") request.target += request.target.contains('?') ? "&dryRun=All" : "?dryRun=All";
    auto response = co_await server_.send(std::move(request));
    if (is_creation && response) is_name_taken = response->code == 409;
    co_return response;
  }

  std::string patched_path;  // "" if nothing was patched
  std::string patch;
  bool is_name_taken = false;  // and nothing else is wrong with the creation

 private:
  http::Transport& server_;
};

// The manifest that `kubectl apply` has noted in an object or a patch.
std::string last_applied_manifest(const std::string& text) {
  const json object = json::parse(text, nullptr, false);
  return api::text_at(api::member_of(api::member_of(object, "metadata"), "annotations"), api::kLastApplied);
}

// Returns no objects if the text has an error, which is then among the findings.
Result<simulator::ApplyStep> parse_watched_file(const std::string& name, const std::string& text,
                                                std::vector<simulator::FileFinding>& findings) {
  const auto note = [&findings](simulator::FileFinding found) { findings.push_back(std::move(found)); };
  const auto manifests = simulator::parse_manifests(text, name, note);
  if (!manifests && findings.empty()) return failure(manifests.error());
  if (!manifests) return simulator::ApplyStep();
  const api::YamlDocument nothing;
  simulator::Source errors("", nothing);
  simulator::ApplyStep content{.is_diagnosed = true};
  for (const auto& manifest : *manifests) simulator::add_manifest(errors, manifest, content);
  for (const auto& error : errors.findings())
    note({simulator::FindingRule::kYamlSyntax, error.path, error.line, error.message, "", error.is_warning});
  if (errors.has_error()) return simulator::ApplyStep();
  if (content.objects.empty()) return failure(400, "BadRequest", "the text contains no objects");
  return content;
}

// With the namespace that the object gets in the cluster.
simulator::Patient patient_in_namespace(json manifest, const std::string& usual_namespace) {
  json& metadata = manifest["metadata"];
  if (!usual_namespace.empty() && api::text_at(metadata, "namespace").empty()) metadata["namespace"] = usual_namespace;
  if (const auto target = simulator::target_of(manifest)) {
    metadata.erase("namespace");
    if (!target->namespace_.empty()) metadata["namespace"] = target->namespace_;
  }
  // To delete an object in the terminal is no mistake of the file.
  return {.manifest = std::move(manifest), .may_be_gone = true};
}

bool is_field_of(const simulator::FaultyField& field, const json& manifest) {
  const json& metadata = api::member_of(manifest, "metadata");
  return field.kind == api::text_at(manifest, "kind") && field.name == api::text_at(metadata, "name") &&
         field.namespace_ == api::text_at(metadata, "namespace");
}

simulator::ObjectDiagnosis not_applied(const json& manifest, const std::string& file) {
  const json& metadata = api::member_of(manifest, "metadata");
  simulator::ObjectDiagnosis out{api::text_at(manifest, "kind"), api::text_at(metadata, "namespace"),
                                 api::text_at(metadata, "name"), "is not applied"};
  out.causes.push_back({simulator::FindingRule::kMissingObject,
                        "the API server would accept it now, but the cluster does not have this version of it",
                        "`kubectl apply -f " + file + "`"});
  return out;
}

}  // namespace

void LiveDiagnosis::watch(std::string name) {
  watched_ = std::move(name);
  ++watches_;
  active_at_ = lab_.env().clock.now();
  unready_at_ = active_at_;
  due_ = active_at_ + kTimeForKubectl;
  latest_ = nullptr;
  has_news_ = true;
}

void LiveDiagnosis::note_activity() {
  active_at_ = lab_.env().clock.now();
  due_ = active_at_;
}

std::optional<json> LiveDiagnosis::take_news() {
  if (!std::exchange(has_news_, false)) return std::nullopt;
  return std::optional<json>(std::in_place, latest_);
}

awaitable<void> LiveDiagnosis::run() {
  const Env& env = lab_.env();
  for (int seen_watches = 0;;) {
    co_await sleep_for(env, kDiagnosisPoll);
    const Instant now = env.clock.now();
    if (watched_.empty() || now < due_) continue;
    if (std::exchange(seen_watches, watches_) != watches_) file_.reset();
    due_ = now + std::min<Duration>((now - active_at_) / 2, kLongestDiagnosisPause);
    auto found = co_await look(watched_);
    if (seen_watches != watches_) continue;
    const bool is_ready = found && found->at("isReady") == true;
    if (!is_ready) unready_at_ = now;
    if (is_ready && now > unready_at_ + simulator::DiagnoseStep().quiet + file_->reaction) watched_.clear();
    json news = found ? std::move(*found) : json::object({{"problem", found.error().message()}});
    has_news_ |= news != latest_;
    latest_ = std::move(news);
  }
}

// The learner may also correct the file in the terminal.
awaitable<Result<void>> LiveDiagnosis::read_file(std::string name) {
  const auto text = lab_.read_work_file(name);
  if (!text) co_return failure(text.error());
  if (file_ && file_->text == *text) co_return Result<void>();
  ManifestFile file{*text};
  auto content = parse_watched_file(name, file.text, file.findings);
  if (!content) co_return failure(content.error());
  file.content = std::move(*content);
  const std::string ask_namespace = "kubectl config view --minify -o 'jsonpath={.contexts[0].context.namespace}'";
  const auto asked = co_await lab_.run_as_learner(ask_namespace, kTimeForKubectl);
  if (!asked) co_return failure(asked.error());
  for (const json& manifest : file.content.objects) {
    file.patients.push_back(patient_in_namespace(manifest, asked->out));
    file.admissions.push_back(Admission::kNotApplied);
    file.reaction = std::max(file.reaction, simulator::reaction_time(manifest));
  }
  file_ = std::move(file);
  co_return Result<void>();
}

awaitable<LiveDiagnosis::Admission> LiveDiagnosis::try_to_apply(simulator::Patient& patient) {
  patient.refusal.reset();
  DryRunTransport dry_run(lab_.cluster().admin());
  client::ApiClient client(dry_run, {.actor = kDryRunActor});
  const std::string version = api::text_at(patient.manifest, "apiVersion");
  if (api::is_custom_group(api::group_of(version))) {
    // The Applier would wait for the CRD to appear.
    const auto group = co_await client.raw("GET", "/apis/" + version, "", "", client::Cause());
    if (!group) patient.refusal = group.error();
    if (!group) co_return Admission::kRejected;
  }
  simulator::Applier applier(lab_.env(), client);
  const simulator::ApplyOptions strict{.is_strict = true};
  const auto applied = co_await applier.deploy(patient.manifest, strict);
  if (!applied) {
    patient.refusal = applied.error();
    co_return dry_run.is_name_taken && applied.error().code() == 422 ? Admission::kImmutable : Admission::kRejected;
  }
  if (dry_run.patched_path.empty()) co_return Admission::kNotApplied;
  const auto live = co_await client.raw("GET", dry_run.patched_path, "", "", client::Cause());
  const bool is_applied = live && last_applied_manifest(*live) == last_applied_manifest(dry_run.patch);
  co_return is_applied ? Admission::kAccepted : Admission::kNotApplied;
}

awaitable<Result<json>> LiveDiagnosis::look(std::string name) {
  const auto read = co_await read_file(name);
  if (!read) co_return failure(read.error());
  ManifestFile& file = *file_;
  std::vector<simulator::Patient> patients;
  std::vector<simulator::ObjectDiagnosis> waiting;
  for (std::size_t i = 0; i < file.patients.size(); ++i) {
    if (file.admissions[i] != Admission::kAccepted) file.admissions[i] = co_await try_to_apply(file.patients[i]);
    if (file.admissions[i] == Admission::kNotApplied) {
      waiting.push_back(not_applied(file.patients[i].manifest, lab_.work_folder() + "/" + name));
    } else {
      patients.push_back(file.patients[i]);
    }
  }
  client::ApiClient client(lab_.cluster().admin(), {.actor = "kubeloop"});
  auto found = co_await simulator::diagnose(client, patients, lab_.env().clock.wall());
  if (!found) co_return failure(found.error());
  finish(*found);
  found->objects.insert(found->objects.end(), waiting.begin(), waiting.end());
  const auto has = [&file](Admission admission) { return std::ranges::count(file.admissions, admission) > 0; };
  json out = json::object();
  out["text"] = file.text;
  out["objects"] = json::parse(simulator::diagnosis_json(*found).dump());
  out["isReady"] = found->is_ready();
  out["isRejected"] = file.patients.empty() || has(Admission::kRejected);
  out["needsRecreation"] = has(Admission::kImmutable);
  co_return out;
}

// Ignores, shortens and locates the findings, as `kubeloop run FILE` does.
void LiveDiagnosis::finish(simulator::Diagnosis& found) {
  ManifestFile& file = *file_;
  simulator::keep_causes_of_jobs(file.earlier, found);
  file.earlier = found;
  simulator::add_file_findings(found, file.findings);
  simulator::ignore_findings(found, file.patients, {});
  simulator::shorten_repetitions(found);
  const auto locate = [&file](simulator::FaultyField& field) {
    for (std::size_t i = 0; i < file.patients.size(); ++i) {
      if (is_field_of(field, file.patients[i].manifest)) simulator::locate_in_manifest(field, *file.content.origins[i]);
    }
  };
  for (auto& object : found.objects) {
    for (auto& cause : object.causes) std::ranges::for_each(cause.fields, locate);
  }
}

}  // namespace kubeloop::playground
