// All applications are rendered before the first runs, because each may need objects of the others.
#include "features/manifests/check/repository_check.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <memory>
#include <set>
#include <utility>

#include "clusters/spec/cluster_view.hpp"
#include "features/manifests/check/created_namespaces.hpp"
#include "features/manifests/check/doubtful_causes.hpp"
#include "features/manifests/check/manifest_scenario.hpp"
#include "features/manifests/check/neighbours.hpp"
#include "features/manifests/find/application_inputs.hpp"
#include "features/manifests/find/deployer_mistakes.hpp"
#include "features/manifests/find/deployers.hpp"
#include "features/manifests/render/helm_release.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/printable.hpp"
#include "scenario-runner/diagnosis/diagnose.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

// What the reports of a repository need of a run.
struct CheckedApplication {
  Verdict verdict = Verdict::kPassed;
  std::string message{};
  std::vector<StepOutcome> steps{};
  WallTime began{};
  std::uint64_t seed = 1;
  KubernetesRelease release{};
  std::string history{};
  bool is_checked = true;
  std::vector<std::string> assumptions{};
  Needs needs{};
};

void judge_last_step(CheckedApplication& checked, Diagnosis diagnosis) {
  StepOutcome& step = checked.steps.back();
  step.verdict = checked.verdict = diagnosis.passes() ? Verdict::kPassed : Verdict::kAssertion;
  step.message = fmt::format("Diagnosis: {}\n{}", diagnosis_summary(diagnosis), diagnosis_text(diagnosis));
  checked.message = diagnosis.passes() ? "" : diagnosis_summary(diagnosis);
  step.diagnosis = std::make_shared<Diagnosis>(std::move(diagnosis));
}

CheckedApplication unrendered_application(const std::string& message, const std::vector<FileFinding>& findings) {
  CheckedApplication checked{
      Verdict::kError, message, {{.text = "render", .verdict = Verdict::kError, .message = message}}};
  if (findings.empty()) return checked;
  const auto diagnosis = std::make_shared<Diagnosis>();
  add_file_findings(*diagnosis, findings);
  checked.steps.back().timeout_diagnosis = diagnosis;
  return checked;
}

CheckedApplication obstructed_application(const Application& application, const Obstacle& obstacle,
                                          const RepositoryRequest& request) {
  ObjectDiagnosis object{"Directory", "", printable_line(application.name)};
  const auto package = package_at(application.place());
  object.place.file = shown_path(package ? package->marker : application.place());
  object.place.line = 1;
  if (const auto& deployer = application.deployer) {
    object = {api::text_at(deployer->value, "kind"), text_at(deployer->value, {"metadata", "namespace"}),
              text_at(deployer->value, {"metadata", "name"})};
    object.place = {object.kind, object.namespace_, object.name, "/spec", shown_path(deployer->file), deployer->line};
    if (const int line = obstacle.field.empty() ? 0 : line_of_deployer_field(*deployer, obstacle.field); line > 0) {
      object.place.pointer = obstacle.field;
      object.place.line = line;
    }
  }
  object.state = obstacle.is_mistake ? "cannot be rendered" : "is not checked";
  object.causes = {{.rule = obstacle.is_mistake ? FindingRule::kMissingObject : FindingRule::kNoWorkload,
                    .text = obstacle.text,
                    .remedy = printable_line(obstacle.remedy),
                    .fields = {object.place},
                    .is_warning = !obstacle.is_mistake}};
  if (obstacle.is_mistake && obstacle.remedy.empty()) object.causes.front().rule = FindingRule::kYamlSyntax;
  if (!obstacle.is_mistake) object.unchecked = {"nothing of it ran"};
  Diagnosis diagnosis{{std::move(object)}};
  add_file_findings(diagnosis, application.mistakes);
  diagnosis.fails_on_warnings = request.fails_on_warnings;
  std::vector<Patient> patients;
  if (application.deployer) patients.push_back({application.deployer->value});
  ignore_findings(diagnosis, patients, request.project.ignored);
  CheckedApplication checked{.steps = {{.text = "follow"}}, .is_checked = obstacle.is_mistake || !diagnosis.is_ready()};
  judge_last_step(checked, std::move(diagnosis));
  return checked;
}

// Answers the first calls with the outputs of the first rendering.
CheckRequest replaying_request(const FoundApplication& found, const CheckRequest& user) {
  CheckRequest request = request_for(found.application, user);
  request.print_line = [](const std::string&) {};
  request.run_program = [&found, &user, next = std::make_shared<std::size_t>()](const ProgramCall& call) {
    if (*next == found.contents.outputs.size()) return user.run_program(call);
    const ProgramOutput& output = found.contents.outputs[(*next)++];
    ProgramEnd end;
    end.out = output.out;
    end.err = output.err;
    return Result<ProgramEnd>(std::move(end));
  };
  return request;
}

bool has_made_up_values(const Application& application) {
  return std::ranges::any_of(application.sources, [](const ApplicationSource& source) {
    const json settings = {source.values, source.helm_options, source.overlay, source.release_name};
    return settings.dump(-1, ' ', false, json::error_handler_t::replace).contains(kMadeUpValue);
  });
}

void lend_to_project(json object, bool lends_only_names, ProjectFile& project) {
  const std::string kind = api::text_at(object, "kind");
  // These would not work without the rest of their application.
  if (lends_only_names || kind == "PersistentVolumeClaim" || kind == "ServiceAccount" || kind == "RuntimeClass") {
    Declaration name{kind, text_at(object, {"metadata", "namespace"}), text_at(object, {"metadata", "name"})};
    const DeclarableKind* declarable = find_declarable_kind(kind);
    name.is_open = declarable != nullptr && declarable->details != nullptr;
    if (declarable != nullptr && declaration_error(name).empty()) project.declarations.push_back(std::move(name));
    return;
  }
  if (kind == "Service" && object["spec"].is_object()) {  // its addresses may be taken, or out of the simulated range
    json& spec = object["spec"];
    if (spec["clusterIP"] != "None") spec.erase("clusterIP");
    for (const char* key : {"clusterIPs", "ipFamilies", "ipFamilyPolicy"}) spec.erase(key);
  }
  project.objects.push_back(std::move(object));
}

// `flux bootstrap` binds its roles also to the ServiceAccounts of controllers that it does not install.
void declare_optional_flux_accounts(const std::vector<json>& own, ProjectFile& project) {
  for (const json& binding : own) {
    if (api::text_at(binding, "kind") != "ClusterRoleBinding" ||
        text_at(binding, {"metadata", "labels", "app.kubernetes.io/part-of"}) != "flux")
      continue;
    for (const json& subject : api::member_of(binding, "subjects")) {
      const Declaration account{"ServiceAccount", api::text_at(subject, "namespace"), api::text_at(subject, "name")};
      if (declaration_error(account).empty()) project.declarations.push_back(account);
    }
  }
}

class RepositoryCheck {
 public:
  RepositoryCheck(const Repository& repository, const RepositoryRequest& request, const ChartTarget& target,
                  const FoundApplications& found)
      : repository_(repository), request_(request), target_(target), found_(found), neighbours_(found.all) {
    for (const auto& [application, contents] : found.all) {
      if (application.obstacle && application.deployer)
        unseen_namespaces_.insert(application.namespace_.empty() ? "default" : application.namespace_);
    }
  }

  [[nodiscard]] CheckedApplication check(std::size_t index, bool borrows_only_names = false) const {
    const Application& application = found_.all[index].application;
    const CheckRequest request = replaying_request(found_.all[index], request_.check);
    std::vector<FileFinding> findings = application.mistakes;
    const auto warn = [&findings](FileFinding found) { findings.push_back(std::move(found)); };
    const auto rendered = render_application(application, request, target_, warn);
    if (!rendered && has_made_up_values(application))
      return obstructed_application(application, {"it cannot be rendered with made-up values"}, request_);
    if (!rendered) return unrendered_application(rendered.error().message(), findings);
    for (const ApplicationSource& source : application.sources) {
      if (source.kind != PathKind::kChart) continue;
      if (auto oversize = oversized_release(shown_path(source.path), rendered->manifests, request_.check))
        warn(std::move(*oversize));
    }
    if (rendered->has_encrypted_secrets) std::ranges::for_each(missing_decryption(repository_, application), warn);
    std::ranges::for_each(undefined_flux_variables(application, rendered->unknown_variables), warn);

    std::vector<std::string> assumptions;
    if (!rendered->unknown_variables.empty())
      assumptions.push_back(fmt::format("made-up values for {}", fmt::join(rendered->unknown_variables, ", ")));
    ProjectFile project = request_.project;
    std::vector<json> own;
    for (const auto& manifest : rendered->manifests) own.push_back(manifest->document.value);
    declare_optional_flux_accounts(own, project);
    const auto uncreated = found_.namespaces ? uncreated_namespaces(application, own, *found_.namespaces, project)
                                             : UncreatedNamespaces();
    std::ranges::for_each(uncreated.warnings, warn);
    std::set<std::pair<std::string, std::string>> borrowed_secrets;  // namespaces and names
    for (auto& borrowed : neighbours_.objects_for(index, own, project.objects, request.manifests.namespace_)) {
      if (borrowed.object["kind"] != "Namespace") assumptions.push_back(printable_line(borrowed.description));
      if (borrowed.object["kind"] == "Secret")
        borrowed_secrets.emplace(text_at(borrowed.object, {"metadata", "namespace"}),
                                 text_at(borrowed.object, {"metadata", "name"}));
      lend_to_project(std::move(borrowed.object), borrows_only_names, project);
    }
    const bool has_borrowed = project.objects.size() > request_.project.objects.size();
    auto scenario = scenario_of_application(request, std::move(project), rendered->manifests, findings);
    if (!scenario && has_borrowed) return check(index, true);
    if (!scenario) return unrendered_application(scenario.error().message(), findings);

    const auto unmet_needs = [&] {
      Needs needs = needs_of(*scenario);
      // A key that another application's Secret lacks is a mistake, and nothing that the cluster could provide.
      std::erase_if(needs, [&borrowed_secrets](const Need& need) {
        return need.kind == "Secret" && borrowed_secrets.contains({need.namespace_, need.name});
      });
      merge_needs(needs, uncreated.needs);
      return needs;
    };
    if (request.manifests.declares) return {.needs = unmet_needs()};

    RunReport run = request_.run(*scenario);
    // The API server may have rejected a borrowed object, which is a finding of its owner alone.
    if (run.verdict != Verdict::kPassed && run.last_diagnosed_step() == nullptr && has_borrowed)
      return check(index, true);
    CheckedApplication checked{run.verdict, run.message, std::move(run.steps), run.began,
                               run.seed,    run.release, run.history};
    checked.assumptions = std::move(assumptions);
    if (checked.steps.empty() || !checked.steps.back().diagnosis) return checked;
    Diagnosis diagnosis = *checked.steps.back().diagnosis;
    if (excuse_doubtful_causes(application, *rendered, unseen_namespaces_, diagnosis))
      judge_last_step(checked, std::move(diagnosis));
    if (checked.verdict != Verdict::kPassed) checked.needs = unmet_needs();
    return checked;
  }

 private:
  const Repository& repository_;
  const RepositoryRequest& request_;
  const ChartTarget& target_;
  const FoundApplications& found_;
  Neighbours neighbours_;
  std::set<std::string> unseen_namespaces_;
};

ApplicationReport report_of_application(const Application& application, CheckedApplication checked) {
  ApplicationReport report{{.scenario = printable_line(application.name), .is_virtual = true}, checked.is_checked};
  report.run.verdict = checked.verdict;
  report.run.message = std::move(checked.message);
  report.run.steps = std::move(checked.steps);
  report.run.began = checked.began;
  report.run.seed = checked.seed;
  report.run.release = checked.release;
  report.run.history = std::move(checked.history);
  report.assumptions = std::move(checked.assumptions);
  if (application.deployer) report.deployed_by = printable_line(deployer_name(application.deployer->value));
  return report;
}

}  // namespace

bool needs_repository_check(const Repository& repository) {
  if (repository.named.size() == 1 && package_at(repository.named.front())) {
    const Package package = *package_at(repository.named.front());
    Application application{.sources = {{package.kind, package.path}}};
    inspect_inputs(repository, {true, true}, application);
    return std::ranges::any_of(repository.deployers, [&application](const WrittenObject& deployer) {
      return application.inputs.contains(deployer.file);
    });
  }
  const auto is_in_named_package = [&repository](const std::string& path) {
    return std::ranges::any_of(repository.named, [&path](const std::string& named) {
      return is_at_or_below(path, named) && package_at(named).has_value();
    });
  };
  if (!std::ranges::all_of(repository.packages, is_in_named_package, &Package::path)) return true;
  // Several paths are the parts of one application.
  if (repository.named.size() > 1) return false;
  const auto is_excluded = [&repository](const SkippedFile& file) { return repository.is_excluded(file.path); };
  const bool is_directory = repository.manifest_files != repository.named && !repository.manifest_files.empty();
  return !repository.deployers.empty() ||
         (is_directory && (repository.has_foreign_files || std::ranges::any_of(repository.skipped, is_excluded)));
}

Result<RepositoryReport> check_repository(Repository repository, const RepositoryRequest& request) {
  const auto release = release_of_check(request.check, request.project);
  if (!release) return failure(release.error());
  if (const auto piped = read_piped_values(request.check); !piped) return failure(piped.error());
  const ChartTarget target{*release, request.project.objects};
  survey_surroundings(repository);
  const auto found = find_applications(repository, request.check, target, request.workers);
  if (!found) return failure(found.error());
  RepositoryReport report{printable_line(fmt::format("{}", fmt::join(request.check.files, " ")))};
  report.fails_on_warnings = request.fails_on_warnings;
  if (found->all.empty()) return failure(400, "BadRequest", report.name + ": contains no application");
  for (const SkippedFile& file : found->skipped) report.skipped.push_back({shown_path(file.path), file.reason});

  const RepositoryCheck check(repository, request, target, *found);
  std::vector<std::size_t> jobs;
  for (std::size_t i = 0; i < found->all.size(); ++i) {
    if (!found->all[i].application.obstacle) jobs.push_back(i);
  }
  auto results = results_of_workers<CheckedApplication>(request.workers, "checked", jobs.size(),
                                                        [&](std::size_t job) { return check.check(jobs[job]); });
  if (!results) return failure(results.error());
  auto result = results->begin();
  for (const auto& [application, contents] : found->all) {
    Result<CheckedApplication> checked = application.obstacle
                                             ? obstructed_application(application, *application.obstacle, request)
                                             : std::move(*result++);
    if (!checked) checked = CheckedApplication{Verdict::kError, checked.error().message()};
    std::erase_if(checked->needs, [](const Need& need) { return need.name.contains(kMadeUpValue); });
    merge_needs(report.needs, checked->needs, printable_line(application.name));
    report.applications.push_back(report_of_application(application, std::move(*checked)));
  }
  return report;
}

}  // namespace kubeloop::simulator
