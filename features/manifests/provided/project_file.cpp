// Parses .kubeloop.yaml, and turns it into ordinary steps, so that a saved scenario does not need the file.
#include "features/manifests/provided/project_file.hpp"

#include <algorithm>
#include <filesystem>
#include <set>
#include <utility>

#include "clusters/flow/confidential_inputs.hpp"
#include "clusters/spec/cluster_view.hpp"
#include "features/manifests/provided/stand_ins.hpp"
#include "libs/api/codec/json_member.hpp"
#include "scenario-runner/language/accepted_entries.hpp"
#include "scenario-runner/language/host_access.hpp"
#include "scenario-runner/language/input_files.hpp"
#include "scenario-runner/language/manifest_file.hpp"
#include "scenario-runner/language/parse.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

void read_provided_manifests(Source& source, Fields& fields, ProjectFile& project) {
  ApplyStep provided;
  for (const auto& name : parse_project_names(source, fields, "manifests")) {
    const auto manifests = read_applied_manifests(path_beside(source.path, name));
    if (!manifests) return source.fail("KL401", fields.pointer("manifests"), manifests.error().message());
    for (const auto& manifest : *manifests) add_manifest(source, manifest, provided);
  }
  project.objects = std::move(provided.objects);
}

// Gives the declarations their default namespace. The file of a large repository declares much that one application
// cannot use, so those of other namespaces are left out, except Services, which any pod may call.
std::vector<Declaration> usable_declarations(const ProjectFile& project, const std::string& space,
                                             const std::vector<json>& checked, bool keeps_all) {
  const std::string usual = space.empty() ? "default" : space;
  std::set<std::string> used = {"", usual};
  for (const json& manifest : checked) {
    used.insert(text_at(manifest, {"metadata", "namespace"}));
    for (const json& subject : api::member_of(manifest, "subjects")) used.insert(api::text_at(subject, "namespace"));
  }
  std::vector<Declaration> usable;
  for (Declaration declared : project.declarations) {
    if (declared.namespace_.empty() && find_declarable_kind(declared.kind)->is_namespaced) declared.namespace_ = usual;
    if (keeps_all || declared.kind == "Service" || used.contains(declared.namespace_))
      usable.push_back(std::move(declared));
  }
  return usable;
}

}  // namespace

Result<ProjectFile> load_project_file(const std::string& path, bool allows_host_access) {
  ProjectFile project;
  if (std::error_code ignored; path.empty() && !std::filesystem::exists(kProjectFileName, ignored)) return project;
  project.path = path.empty() ? kProjectFileName : path;
  const InputFile file =
      path.empty() ? InputFile::found(project.path, ".").with_host_access(allows_host_access) : InputFile::named(path);
  const auto text = read_input(file);
  if (!text) return failure(text.error());
  const auto documents = api::parse_yaml(*text, project.path);
  if (!documents) return failure(documents.error());
  if (documents->empty()) return project;
  if (documents->size() > 1) return failure(400, "BadRequest", project.path + ": must be a single YAML document");
  const json& value = documents->front().value;
  note_document(value);
  Source source(project.path, documents->front());
  Fields fields(source, value, "", "a project file");
  if (const auto format = fields.integer("format").value_or(2); format != 1 && format != 2)
    return failure(400, "BadRequest", project.path + ": this version of kubeloop reads only format 1 and 2");
  if (!admit_document(file, source)) return failure(source.first_error().value());
  if (const json* cluster = fields.get("cluster")) {
    Scenario checked;
    parse_cluster(source, *cluster, "/cluster", checked);
    project.cluster = *cluster;
  }
  project.images = parse_project_names(source, fields, "images", kMaxBehaviours);
  project.declarations = parse_declarations(source, fields);
  read_provided_manifests(source, fields, project);
  project.deployer = parse_deployed_by(source, fields);
  for (const auto& name : parse_project_names(source, fields, "exclude"))
    project.excluded.push_back(path_beside(project.path, name));
  for (const auto& [written, pointer] : fields.list("groups", kMaxProjectEntries)) {
    Fields entry(source, *written, pointer, "a group of directories");
    DirectoryGroup& group = project.groups.emplace_back(DirectoryGroup{entry.required_text("name"), {}});
    entry.require("paths");
    for (const auto& name : parse_project_names(source, entry, "paths"))
      group.paths.push_back(path_beside(project.path, name));
    entry.finish();
  }
  project.accepted = parse_accepted_entries(source, fields);
  project.ignored = parse_ignored_findings(source, fields);
  project.written_ignored = api::member_of(value, "ignore");
  fields.finish();
  if (auto error = source.first_error()) return failure(*error);
  return project;
}

void add_project_steps(const ProjectFile& project, const std::string& space, Scenario& scenario, json& written_steps) {
  std::vector<json> checked;
  for (Step& step : scenario.steps) {
    if (auto* diagnose = std::get_if<DiagnoseStep>(&step.action)) diagnose->ignored = project.ignored;
    if (const auto* apply = std::get_if<ApplyStep>(&step.action); apply != nullptr)
      checked.insert(checked.end(), apply->objects.begin(), apply->objects.end());
  }
  for (json& step : written_steps) {
    if (step.contains("diagnose") && !project.ignored.empty()) step["diagnose"]["ignore"] = project.written_ignored;
  }
  const bool runs_kubectl =
      std::ranges::any_of(written_steps, [](const json& step) { return step.contains("kubectl"); });
  auto objects =
      stand_ins_for(usable_declarations(project, space, checked, runs_kubectl),
                    std::get<ApplyStep>(apply_step_of({project.objects}, space).action).objects, checked, scenario);
  if (objects.empty()) return;
  written_steps.insert(written_steps.begin(), json{{"apply", {{"inline", objects}}}});
  scenario.steps.insert(scenario.steps.begin(), apply_step_of({std::move(objects)}, ""));
}

}  // namespace kubeloop::simulator
