// Makes a scenario of plain manifests: each version is applied, and then diagnosed. A kubectl command comes last, and
// is diagnosed too.
#include "features/manifests/check/manifest_scenario.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <utility>

#include "clusters/spec/cluster_view.hpp"
#include "features/manifests/check/left_out.hpp"
#include "features/manifests/find/deployers.hpp"
#include "features/manifests/install/choose_deployer.hpp"
#include "features/manifests/install/step_object.hpp"
#include "features/manifests/provided/project_file.hpp"
#include "features/manifests/render/application_rendering.hpp"
#include "features/manifests/render/helm_release.hpp"
#include "features/manifests/render/rendering.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/names.hpp"
#include "libs/base/printable.hpp"
#include "libs/base/utf8.hpp"
#include "libs/base/whole_files.hpp"
#include "scenario-runner/language/host_access.hpp"
#include "scenario-runner/language/input_files.hpp"
#include "scenario-runner/language/kubectl_step.hpp"
#include "scenario-runner/language/loading.hpp"
#include "scenario-runner/language/manifest_file.hpp"
#include "scenario-runner/language/parse.hpp"
#include "scenario-runner/language/run_size.hpp"
#include "scenario-runner/sweep/shrink.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

// Builds the scenario, and beside it the document that --save writes.
class ManifestRun {
 public:
  ManifestRun(const CheckRequest& request, std::vector<FileFinding>& findings)
      : request_(request), options_(request.manifests), findings_(findings) {}

  // A running cluster has its own objects, which placeholders must not replace.
  Result<void> read_project(bool is_cluster_new) {
    const bool is_new = options_.declares && !options_.project_file.empty() && !path_exists(options_.project_file);
    auto project = is_new ? ProjectFile() : load_project_file(options_.project_file, request_.allows_host_access);
    if (!project) return failure(project.error());
    if (!project->path.empty()) request_.print_line("note: using " + project->path);
    return use_project(std::move(*project), is_cluster_new);
  }

  Result<void> use_project(ProjectFile project, bool is_cluster_new) {
    project_ = std::move(project);
    const auto named = named_deployer(request_, project_.deployer);
    if (!named) return failure(named.error());
    named_deployer_ = *named;
    scenario_.accepted = project_.accepted;
    if (is_cluster_new) note_namespaces(project_.objects);
    if (is_cluster_new) return {};
    project_.declarations.clear();
    project_.objects.clear();
    return {};
  }

  Result<void> set_cluster(std::optional<KubernetesRelease> release) {
    json cluster = {{"nodes", options_.nodes.value_or(scenario_.nodes)}};
    if (!options_.nodes && !project_.cluster.is_null()) cluster = project_.cluster;
    const std::string& written_in = options_.cluster_file.empty() ? project_.path : options_.cluster_file;
    if (const std::string& file = options_.cluster_file; !file.empty()) {
      if (const auto checked = load_cluster_file(InputFile::named(file)); !checked) return failure(checked.error());
      const json written = read_scenario_document(file, read_input_file(file).value()).value().value;
      cluster = written.value("spec", written).value("cluster", written);
      cluster.erase("podPorts");
    }
    if (release) cluster["kubernetesVersion"] = release->text();
    for (const auto& image : options_.images) cluster["behaviours"].push_back({{"image", image}, {"pull", "2s"}});
    for (const auto& image : project_.images) cluster["behaviours"].push_back({{"image", image}, {"pull", "2s"}});
    const api::YamlDocument document{cluster};
    Source source(written_in, document);
    parse_cluster(source, cluster, "", scenario_);
    if (auto error = source.first_error()) return failure(*error);
    for (const char* field : {"/state", "/components/scheduler/config"}) {
      const json::json_pointer name(field);
      if (cluster.contains(name) && cluster[name].is_string())
        cluster[name] = saved_path(path_beside(written_in, cluster[name]));
    }
    // An import has its own.
    if (!cluster.contains("state")) cluster.emplace("kubernetesVersion", KubernetesRelease().text());
    spec_["cluster"] = cluster;
    return {};
  }

  [[nodiscard]] KubernetesRelease release() const { return scenario_.release.value_or(KubernetesRelease()); }

  void add_applications(std::vector<ClusterApplication>& all) {
    brings_namespaces_ = std::ranges::any_of(all, [](const auto& one) { return has_namespace(one.objects); });
    SeenWorkloads seen;
    for (ClusterApplication& one : all) {
      for (const std::string& name : one.created_namespaces) {
        if (api::check_dns1123_label(name).empty()) create_namespace(name);
      }
      if (!one.is_installed()) continue;
      const api::YamlDocument nothing;
      Source errors("", nothing);
      ApplyStep apply{.is_diagnosed = true};
      for (const auto& manifest : one.rendered.manifests) add_manifest(errors, with_name(manifest), apply);
      if (const auto read = take_errors(errors, one.findings); !read) {
        one.error = read.error().message();
        continue;
      }
      const std::string& space = one.request.manifests.namespace_;
      std::ranges::move(objects_left_out(apply.origins, space, seen), std::back_inserter(one.left_out));
      const bool has_chart = std::ranges::any_of(apply.origins, [](const auto& from) { return !from->chart.empty(); });
      apply.deployer = named_deployer(one.request, project_.deployer).value_or(std::nullopt);
      if (!apply.deployer) apply.deployer = likely_deployer(apply, one.request, has_chart);
      std::ranges::move(hooks_left_out(apply), std::back_inserter(one.left_out));
      std::ranges::move(warnings_of_kubectl(apply), std::back_inserter(one.findings));
      add_apply(std::move(apply), space, json::object());
    }
    add({.text = "diagnose", .action = DiagnoseStep()}, {{"diagnose", json::object()}});
  }

  Result<void> add_version(const std::vector<std::string>& paths, bool is_last) {
    const api::YamlDocument nothing;
    Source errors("", nothing);
    ApplyStep apply{.is_diagnosed = true};
    json written;
    bool is_inline = false;  // a scenario could not read these paths
    for (const auto& path : paths) {
      const auto package = package_at(path);
      if (paths.size() > 1 && package && package->marker == path) {
        request_.print_line("note: " + path + " is left out; name its directory to render it");
        continue;
      }
      auto manifests = read(path, package);
      if (!manifests) return failure(manifests.error());
      is_inline = replace_encrypted_objects(*manifests) || is_inline;
      is_inline = substitute_as_flux(path, *manifests) || is_inline;
      for (const auto& manifest : *manifests) add_manifest(errors, with_name(manifest), apply);
      if (options_.save_to.empty() || manifests->empty()) continue;
      is_inline = is_inline || path.starts_with("/dev/") || package || !applies_the_same(path, *manifests);
      written["file"].push_back(saved_path(path));
    }
    if (auto read = take_errors(errors, findings_); !read) return read;
    const bool has_chart = std::ranges::any_of(paths, is_chart);
    if (apply.objects.empty() && !has_chart) return failure(400, "BadRequest", paths.front() + ": contains no objects");
    if (auto idle = no_workload_finding(apply.origins); idle && is_last) findings_.push_back(std::move(*idle));
    SeenWorkloads seen;
    scenario_.left_out = objects_left_out(apply.origins, options_.namespace_, seen);
    if (apply.objects.empty()) {
      is_inline = true;
      scenario_.left_out.push_back(empty_chart_left_out(*std::ranges::find_if(paths, is_chart)));
    }
    installed_revision_ += has_chart ? 1 : 0;
    apply.deployer = named_deployer_ ? *named_deployer_ : likely_deployer(apply, request_, has_chart);
    std::ranges::move(hooks_left_out(apply), std::back_inserter(scenario_.left_out));
    if (is_inline || generated_names_ > 0) written = {{"inline", objects_to_save(apply)}};
    written["deployedBy"] = apply.deployer->text();
    if (!options_.namespace_.empty()) written["namespace"] = options_.namespace_;
    add_apply_and_diagnose(std::move(apply), written, is_last);
    return {};
  }

  // Returns the command line as reports show it.
  Result<std::string> add_kubectl() {
    std::vector<std::string> words = options_.kubectl;
    if (const std::string& space = options_.namespace_; !space.empty()) {
      add_namespaces({json{{"kind", ""}, {"metadata", {{"namespace", space}}}}});
      words.insert(words.begin() + 1, "--namespace=" + space);
    }
    json written;
    auto step = kubectl_step_of(words, written);
    if (!step) return failure(step.error());
    std::string shown = step->text;
    add(std::move(*step), {{"kubectl", written}});
    add({.text = "diagnose", .action = DiagnoseStep()}, {{"diagnose", json::object()}});
    return shown;
  }

  Result<Scenario> finish(const std::string& name) {
    add_project_steps(project_, options_.namespace_, scenario_, spec_["steps"]);
    if (!options_.kubectl.empty()) end_setup_before_kubectl();
    scenario_.name = name;
    scenario_.comes_to_rest = false;
    if (const auto oversize = find_oversize(scenario_))
      return failure(400, "BadRequest", name + ": " + oversize->message);
    if (options_.save_to.empty()) return std::move(scenario_);
    spec_.update({{"times", json::array({"virtual"})}, {"applyMode", "kubectl"}, {"restless", true}});
    const json document = {{"apiVersion", "kubeloop.dev/v1"},
                           {"kind", "Scenario"},
                           {"metadata", {{"name", std::filesystem::path(options_.save_to).stem().string()}}},
                           {"spec", spec_}};
    const auto saved = request_.save_scenario(scenario_text(
        document, "Add your own steps, such as `- node: {stop: node-1}`, and run it with `kubeloop run`."));
    if (!saved) return failure(saved.error());
    return std::move(scenario_);
  }

 private:
  static bool has_namespace(const std::vector<json>& objects) {
    return std::ranges::any_of(objects, [](const json& one) { return api::text_at(one, "kind") == "Namespace"; });
  }

  static Result<void> take_errors(const Source& errors, std::vector<FileFinding>& findings) {
    for (const auto& one : errors.findings())
      findings.push_back({FindingRule::kYamlSyntax, one.path, one.line, one.message, "", one.is_warning});
    if (auto error = errors.first_error()) return failure(*error);
    return {};
  }

  void add_apply(ApplyStep apply, const std::string& space, const json& written) {
    Step step = apply_step_of(std::move(apply), space);
    if (step.text.empty()) step.text = "apply nothing";
    add_namespaces(std::get<ApplyStep>(step.action).objects);
    add(std::move(step), {{"apply", written}});
  }

  void add_apply_and_diagnose(ApplyStep apply, const json& written, bool is_last) {
    if (!keeps_revisions(named_deployer_))  // nor does it store a release, which could be too large
      std::erase_if(findings_, [](const FileFinding& found) { return found.rule == FindingRule::kDeployTool; });
    std::ranges::move(warnings_of_kubectl(apply), std::back_inserter(findings_));
    add_apply(std::move(apply), options_.namespace_, written);
    std::ranges::copy(std::get<ApplyStep>(scenario_.steps.back().action).objects, std::back_inserter(installed_));
    add({.text = "diagnose", .action = DiagnoseStep{.may_fail = !is_last, .of_files = std::exchange(findings_, {})}},
        {{"diagnose", is_last ? json::object() : json{{"mayFail", true}}}});
  }

  void end_setup_before_kubectl() {
    json& steps = spec_["steps"];
    const auto kubectl =
        std::find_if(steps.begin(), steps.end(), [](const json& step) { return step.contains("kubectl"); });
    scenario_.setup_steps = static_cast<std::size_t>(kubectl - steps.begin());
    if (scenario_.setup_steps == 0) return;
    spec_["setup"] = std::vector<json>(steps.begin(), kubectl);
    steps.erase(steps.begin(), kubectl);
  }

  // A directory that is named by itself would otherwise be rejected for its ${VARIABLES}. Returns whether Flux has any.
  bool substitute_as_flux(const std::string& path, Manifests& manifests) const {
    const auto has_variable = [](const auto& manifest) {
      return manifest->document.value.dump(-1, ' ', false, json::error_handler_t::replace).contains("${");
    };
    if (is_piped(path) || std::ranges::none_of(manifests, has_variable)) return false;
    const auto application = flux_application_at(path);
    if (!application) return false;
    RenderedApplication rendered{std::move(manifests), {}, {}};
    fill_in_values(application->variables, rendered);
    manifests = std::move(rendered.manifests);
    const auto& unknown = rendered.unknown_variables;
    request_.print_line(printable_line(
        fmt::format("note: {} gets the variables of {}{}{}", path, deployer_name(application->deployer->value),
                    unknown.empty() ? "" : ", and made-up values for ", fmt::join(unknown, ", "))));
    return true;
  }

  // A scenario reads by stricter rules, and leaves out no file of a directory.
  static bool applies_the_same(const std::string& path, const Manifests& manifests) {
    const auto applied = read_applied_manifests(path);
    return applied && applied->size() == manifests.size();
  }

  // The user has named the directory, but not what its links lead to. Kustomize rejects such links itself.
  [[nodiscard]] std::optional<std::string> forbidden_link(const std::string& path,
                                                          const std::optional<Package>& package) const {
    if (request_.allows_host_access) return std::nullopt;
    if (!package) return outward_manifest_link(path);
    return package->kind == PathKind::kChart ? outward_chart_link(package->path) : std::nullopt;
  }

  Result<Manifests> read(const std::string& path, const std::optional<Package>& package) {
    const auto warn = [this](FileFinding found) { findings_.push_back(std::move(found)); };
    const auto note = [this](const std::string& line) { request_.print_line("note: " + line); };
    if (is_piped(path)) return read_piped_manifests(path, options_.stdin_filename, warn);
    if (const auto link = forbidden_link(path, package))
      return failure(host_access_refusal(*link + ": a link leads out of the repository"));
    if (package && package->kind == PathKind::kChart) {
      const bool is_helm = keeps_revisions(named_deployer_);
      ChartTarget target{release(), project_.objects, is_helm ? installed_revision_ + 1 : 1, is_helm};
      std::ranges::copy(installed_, std::back_inserter(target.objects));
      auto manifests = render_manifests(*package, request_, target, warn);
      if (auto oversize = manifests ? oversized_release(package->path, *manifests, request_) : std::nullopt)
        warn(std::move(*oversize));
      return manifests;
    }
    return package ? render_manifests(*package, request_, {}, warn) : read_manifests(path, warn, note);
  }

  // The diagnosis finds objects by their names, so it cannot leave generateName to the API server.
  std::shared_ptr<const Manifest> with_name(const std::shared_ptr<const Manifest>& manifest) {
    constexpr std::size_t kMaxPrefixBytes = 58;
    const std::string prefix = text_at(manifest->document.value, {"metadata", "generateName"});
    if (prefix.empty() || at(manifest->document.value, {"metadata", "name"}) != nullptr) return manifest;
    auto named = std::make_shared<Manifest>(*manifest);
    named->document.value["metadata"]["name"] =
        fmt::format("{}{:05}", utf8_prefix(prefix, kMaxPrefixBytes), ++generated_names_);
    return named;
  }

  void add(Step step, json written) {
    scenario_.steps.push_back(std::move(step));
    spec_["steps"].push_back(std::move(written));
  }

  [[nodiscard]] std::string saved_path(const std::string& path) const {
    if (options_.save_to.empty()) return path;
    std::error_code ignored;
    return std::filesystem::proximate(path, std::filesystem::absolute(options_.save_to).parent_path(), ignored)
        .string();
  }

  // Manifests that bring no Namespace, as those of a Helm chart, expect theirs to exist.
  void add_namespaces(const std::vector<json>& objects) {
    brings_namespaces_ = brings_namespaces_ || has_namespace(objects);
    for (const json& object : objects) {
      const std::string name = text_at(object, {"metadata", "namespace"});
      // The object's own finding has the line of an invalid name.
      if (name == options_.namespace_ || (!brings_namespaces_ && api::check_dns1123_label(name).empty()))
        create_namespace(name);
    }
    note_namespaces(objects);
  }

  // A bare one would take their labels away.
  void note_namespaces(const std::vector<json>& objects) {
    for (const json& object : objects) {
      if (api::text_at(object, "kind") == "Namespace") namespaces_.insert(text_at(object, {"metadata", "name"}));
    }
  }

  void create_namespace(const std::string& name) {
    if (!namespaces_.insert(name).second) return;
    request_.print_line("note: the namespace " + name + " is created first");
    const json space = {{"apiVersion", "v1"}, {"kind", "Namespace"}, {"metadata", {{"name", name}}}};
    add(apply_step_of({std::vector<json>(1, space)}, ""), {{"apply", space}});
  }

  const CheckRequest& request_;
  const ManifestOptions& options_;
  std::vector<FileFinding>& findings_;  // of the version that is being read
  ProjectFile project_;
  Scenario scenario_;
  json spec_;
  int generated_names_ = 0;
  std::optional<Deployer> named_deployer_;
  int installed_revision_ = 0;  // of the charts
  std::vector<json> installed_;  // by the earlier versions
  bool brings_namespaces_ = false;
  std::set<std::string> namespaces_ = {"", "default", "kube-system", "kube-public", "kube-node-lease"};
};

}  // namespace

Result<Scenario> scenario_of_manifests(const CheckRequest& request,
                                       std::vector<FileFinding>& findings) {
  const auto& next = request.manifests.next;
  const auto empty_pipes = read_piped_values(request);
  if (!empty_pipes) return failure(empty_pipes.error());
  for (const auto& name : *empty_pipes)
    request.print_line("warning: -f " + name + ": no values came through this pipe");
  ManifestRun run(request, findings);
  auto done = run.read_project(request.is_cluster_new);
  if (done) done = run.set_cluster(request.release);
  const bool has_kubectl = !request.manifests.kubectl.empty();  // it may repair what the manifests get wrong
  if (done && !request.files.empty()) done = run.add_version(request.files, next.empty() && !has_kubectl);
  for (std::size_t i = 0; done && i < next.size(); ++i)
    done = run.add_version({next[i]}, i + 1 == next.size() && !has_kubectl);
  if (!done) return failure(done.error());
  if (has_kubectl) {
    const auto shown = run.add_kubectl();
    if (!shown) return failure(shown.error());
    return run.finish(printable_line(*shown));
  }
  return run.finish(request.files.front() == "-" ? "stdin"
                                                 : printable_line(fmt::format("{}", fmt::join(request.files, " "))));
}

Result<KubernetesRelease> release_of_check(const CheckRequest& request, const ProjectFile& project) {
  std::vector<FileFinding> none;
  ManifestRun run(request, none);
  auto done = run.use_project(project, true);
  if (done) done = run.set_cluster(request.release);
  if (!done) return failure(done.error());
  return run.release();
}

Result<Scenario> scenario_of_cluster(const CheckRequest& request, ProjectFile project,
                                     std::vector<ClusterApplication>& applications) {
  std::vector<FileFinding> none;
  ManifestRun run(request, none);
  auto done = run.use_project(std::move(project), true);
  if (done) done = run.set_cluster(request.release);
  if (!done) return failure(done.error());
  run.add_applications(applications);
  return run.finish(printable_line(applications.front().application.name));
}

}  // namespace kubeloop::simulator
