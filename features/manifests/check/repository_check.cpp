// All applications are rendered before the first runs, because only that shows all that go to one cluster.
#include "features/manifests/check/repository_check.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <utility>

#include "clusters/spec/cluster_view.hpp"
#include "features/manifests/check/left_out.hpp"
#include "features/manifests/check/manifest_scenario.hpp"
#include "features/manifests/find/application_inputs.hpp"
#include "features/manifests/find/deployer_mistakes.hpp"
#include "features/manifests/find/deployers.hpp"
#include "features/manifests/provided/references.hpp"
#include "features/manifests/render/helm_release.hpp"
#include "features/manifests/render/origins/written.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/schema/custom_groups.hpp"
#include "libs/base/printable.hpp"
#include "scenario-runner/diagnosis/diagnose.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

// What the reports of a repository need of a run.
struct CheckedApplication {
  std::size_t index = 0;
  Verdict verdict = Verdict::kPassed;
  std::string message{};
  std::vector<StepOutcome> steps{};
  bool is_checked = true;
  std::vector<std::string> assumptions{};
  std::vector<LeftOut> left_out{};
};

struct CheckedCluster {
  std::vector<CheckedApplication> applications{};
  Needs needs{};
  std::uint64_t seed = 1;
  std::string history{};
};

// A mistake becomes a finding, and a limit of kubeloop an entry.
void report_obstacle(const Obstacle& obstacle, ClusterApplication& one) {
  const auto& deployer = one.application.deployer;
  const auto package = package_at(one.application.place());
  const std::string file = shown_path(deployer ? deployer->file : package ? package->marker : one.application.place());
  const std::string subject = deployer ? deployer_name(deployer->value) : shown_path(one.application.place());
  const int line = deployer ? std::max(deployer->line, line_of_deployer_field(*deployer, obstacle.field)) : 1;
  if (obstacle.is_mistake) {
    one.findings.push_back({obstacle.remedy.empty() ? FindingRule::kYamlSyntax : FindingRule::kMissingObject, file,
                            line, subject + " cannot be rendered: " + obstacle.text, obstacle.remedy, false});
  } else {
    one.left_out.push_back(
        {LeftOut::Stage::kNotRun, subject, "not-rendered", "", obstacle.text, obstacle.remedy, file, line});
  }
}

// Answers the first calls with the outputs of the first rendering.
CheckRequest replaying_request(const FoundApplication& found, const CheckRequest& user) {
  CheckRequest request = request_for(found.application, user);
  request.print_line = [](const std::string&) {};
  request.run_program = [&found, &user, next = std::make_shared<std::size_t>()](const ProgramCall& call) {
    if (*next == found.contents.outputs.size()) return user.run_program(call);
    ProgramEnd end;
    end.out = found.contents.outputs[(*next)++];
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

struct Neighbour {
  const Application* application = nullptr;  // null: there is none
  const SharedObject* object = nullptr;
};

// The nearest application of another cluster that has such an object.
Neighbour nearest_with(const FoundApplications& found, const Application& own,
                       const std::function<bool(const SharedObject&)>& is_it) {
  Neighbour nearest;
  for (const FoundApplication& other : found.all) {
    const Application& next = other.application;
    if (next.name == own.name || (!own.cluster.empty() && next.cluster == own.cluster)) continue;
    const auto object = std::ranges::find_if(other.contents.shared, is_it);
    if (object != other.contents.shared.end() &&
        (nearest.application == nullptr ||
         shared_segments(next.place(), own.place()) > shared_segments(nearest.application->place(), own.place())))
      nearest = {&next, &*object};
  }
  return nearest;
}

// Says how to join them, if an application of another cluster has such an object; else "".
std::string advice_to_join(const FoundApplications& found, const Application& own,
                           const std::function<bool(const SharedObject&)>& is_it) {
  const Application* nearest = nearest_with(found, own, is_it).application;
  // What lies nearer to a namesake belongs to that environment.
  const auto is_nearer_variant = [&](const FoundApplication& other) {
    const std::string& place = other.application.place();
    return place.ends_with(own.place().substr(own.place().rfind('/'))) &&
           shared_segments(place, nearest->place()) > shared_segments(own.place(), nearest->place());
  };
  if (nearest == nullptr || std::ranges::any_of(found.all, is_nearer_variant)) return "";
  const auto root_of = [](const Application& one) { return one.deployer ? one.cluster : shown_path(one.place()); };
  return printable_line(
      fmt::format("{} has it, but nothing deploys them together. If both go to one cluster, add to {}: groups: "
                  "[{{name: main, paths: [{}, {}]}}]",
                  nearest->name, kProjectFileName, root_of(own), root_of(*nearest)));
}

void point_next_door(const FoundApplications& found, const Application& own, const std::string& space,
                     RootCause& cause) {
  const bool misses_pods = cause.rule == FindingRule::kEmptySelector;
  if (!misses_pods && cause.missing_name.empty() && cause.rule != FindingRule::kMissingObject) return;
  const std::string advice = advice_to_join(found, own, [&](const SharedObject& object) {
    return (misses_pods ? object.kind == "Pod" : cause.text.contains(object.kind + " ")) &&
           (object.namespace_.empty() || object.namespace_ == space) && origins::contains_word(cause.text, object.name);
  });
  if (!advice.empty()) cause.remedy += "; " + advice;
}

// A declaration would take the place of what the repository itself defines, and hide its mistakes.
void doubt_what_is_next_door(const FoundApplications& found, const Application& own, Need& need) {
  if (!need.doubt.empty() || (need.kind != "Service" && need.kind != "ServiceAccount")) return;
  need.doubt = advice_to_join(found, own, [&need](const SharedObject& object) {
    return object.kind == need.kind && object.name == need.name &&
           (object.namespace_.empty() || object.namespace_ == need.namespace_);
  });
}

// Gives the cluster the CRDs that its custom resources need and that only other applications have.
void borrow_definitions(const FoundApplications& found, const std::vector<ClusterApplication>& all,
                        ProjectFile& project) {
  std::set<std::string> known;
  const auto note = [&known](const json& crd) {
    known.insert(text_at(crd, {"spec", "group"}) + "/" + text_at(crd, {"spec", "names", "kind"}));
  };
  std::ranges::for_each(project.objects, note);
  for (const ClusterApplication& one : all) std::ranges::for_each(one.objects, note);
  for (const ClusterApplication& one : all) {
    for (const json& object : one.objects) {
      const std::string group(api::group_of(api::text_at(object, "apiVersion")));
      const std::string name = group + "/" + api::text_at(object, "kind");
      if (!api::is_custom_group(group) || is_deployer(object) || !known.insert(name).second) continue;
      const Neighbour nearest = nearest_with(found, one.application, [&name](const SharedObject& shared) {
        return shared.kind == "CustomResourceDefinition" && shared.name == name;
      });
      if (nearest.object != nullptr) project.objects.push_back(json::parse(nearest.object->text));
    }
  }
}

// A pod that gets no node never pulls its image, but the name alone can be wrong.
void add_unpullable_images(const Needs& needs, ObjectDiagnosis& object) {
  for (const Need& need : needs) {
    if (need.kind != kDeclaredImage || !need.users.contains(diagnosed_object_name(object))) continue;
    object.causes.push_back({FindingRule::kImagePull,
                             fmt::format("its image {} cannot be pulled", need.name),
                             need.doubt.empty() ? "if it is your own, add --image " + need.name : need.doubt,
                             {object.place}});
  }
}

// The parts of a cluster's diagnosis, by the application that has applied each object last.
std::map<std::size_t, Diagnosis> diagnoses_of_applications(const Scenario& scenario, const Diagnosis& whole,
                                                           const std::vector<ClusterApplication>& all) {
  std::map<std::string, std::size_t> owners;
  auto owner = all.begin();
  for (const Step& step : scenario.steps) {
    const auto* apply = std::get_if<ApplyStep>(&step.action);
    if (apply == nullptr || !apply->is_diagnosed) continue;
    owner = std::find_if(owner, all.end(), [](const ClusterApplication& one) { return one.is_installed(); });
    for (const json& object : with_namespaces(apply->objects)) owners[deployer_name(object)] = owner->index;
    ++owner;
  }
  std::map<std::size_t, Diagnosis> parts;
  for (const ObjectDiagnosis& object : whole.objects) {
    const auto known = owners.find(qualified_name(object.kind, object.namespace_, object.name));
    if (known != owners.end()) parts[known->second].objects.push_back(object);
    if (known == owners.end() && !object.is_ready()) parts[all.front().index].objects.push_back(object);
  }
  return parts;
}

bool lacks_room(const RunReport& run) {
  const StepOutcome* step = run.last_diagnosed_step();
  return step != nullptr && std::ranges::any_of(step->findings()->objects, [](const ObjectDiagnosis& object) {
           return std::ranges::count(object.causes, FindingRule::kInsufficientResources, &RootCause::rule) > 0;
         });
}

struct ClusterCheck {
  const Repository& repository;
  const RepositoryRequest& request;
  const ChartTarget& target;
  const FoundApplications& found;

  [[nodiscard]] ClusterApplication render(std::size_t index) const {
    ClusterApplication one{found.all[index].application, replaying_request(found.all[index], request.check), index};
    Application& application = one.application;
    one.findings = application.mistakes;
    const auto warn = [&one](FileFinding finding) { one.findings.push_back(std::move(finding)); };
    auto rendered =
        application.obstacle ? RenderedApplication() : render_application(application, one.request, target, warn);
    if (!rendered && has_made_up_values(application)) {
      application.obstacle = Obstacle{"it cannot be rendered with made-up values"};
      one.findings = application.mistakes;
    }
    if (application.obstacle) report_obstacle(*application.obstacle, one);
    if (!rendered && !application.obstacle) one.error = rendered.error().message();
    if (!rendered || application.obstacle) return one;
    one.rendered = std::move(*rendered);
    for (const ApplicationSource& source : application.sources) {
      if (source.skips_schema) one.left_out.push_back(schema_left_out(shown_path(source.path)));
      if (source.kind == PathKind::kChart && one.rendered.manifests.empty())
        one.left_out.push_back(empty_chart_left_out(shown_path(source.path)));
      if (source.kind != PathKind::kChart || application.is_deployed_by("Application")) continue;
      if (auto oversize = oversized_release(shown_path(source.path), one.rendered.manifests, request.check))
        warn(std::move(*oversize));
    }
    if (one.rendered.has_encrypted_secrets) std::ranges::for_each(missing_decryption(repository, application), warn);
    std::ranges::for_each(undefined_flux_variables(repository, application, one.rendered.unknown_variables), warn);
    return one;
  }

  [[nodiscard]] CheckedApplication judge(ClusterApplication& one, Diagnosis diagnosis, const UnseenParts& unseen,
                                         const Needs& needs) const {
    CheckedApplication checked{.index = one.index, .is_checked = !one.application.obstacle};
    checked.left_out = excuse_doubtful_causes(one.rendered, unseen, diagnosis);
    checked.left_out.insert(checked.left_out.begin(), one.left_out.begin(), one.left_out.end());
    const bool is_alone = one.application.cluster.empty() && !one.application.obstacle;
    for (LeftOut& entry : checked.left_out) entry.scope = is_alone ? one.application.name : one.application.cluster;
    if (!one.rendered.unknown_variables.empty())
      checked.assumptions.push_back(
          fmt::format("made-up values for {}", fmt::join(one.rendered.unknown_variables, ", ")));
    for (ObjectDiagnosis& object : diagnosis.objects) {
      const auto lacks_nodes = [&object](const LeftOut& entry) {
        return entry.cause == "needs-nodes" && entry.subject == diagnosed_object_name(object);
      };
      if (std::ranges::any_of(checked.left_out, lacks_nodes)) add_unpullable_images(needs, object);
      if (!object.unchecked.empty() && checked.left_out.empty())
        checked.assumptions.push_back(
            fmt::format("cannot tell of {}: {}", diagnosed_object_name(object), object.unchecked[0]));
      for (RootCause& cause : object.causes) point_next_door(found, one.application, object.namespace_, cause);
    }
    Diagnosis of_files;
    add_file_findings(of_files, one.findings);
    if (one.error.empty()) ignore_findings(of_files, {}, request.project.ignored);
    std::ranges::move(of_files.objects, std::back_inserter(diagnosis.objects));
    diagnosis.fails_on_warnings = request.fails_on_warnings;
    if (!diagnosis.passes()) checked.verdict = Verdict::kAssertion;
    if (!one.error.empty()) checked.verdict = Verdict::kError;
    checked.message = !one.error.empty() || diagnosis.passes() ? one.error : diagnosis_summary(diagnosis);
    StepOutcome& step = checked.steps.emplace_back(StepOutcome{.text = "diagnose", .verdict = checked.verdict});
    step.message = one.error.empty()
                       ? fmt::format("Diagnosis: {}\n{}", diagnosis_summary(diagnosis), diagnosis_text(diagnosis))
                       : one.error;
    (one.error.empty() ? step.diagnosis : step.timeout_diagnosis) = std::make_shared<Diagnosis>(std::move(diagnosis));
    return checked;
  }

  // Without a description of the nodes, their number is made up. So it must not be why several applications fail.
  [[nodiscard]] CheckedCluster check(const std::vector<std::size_t>& indexes, bool has_more_nodes = false) const {
    constexpr std::size_t kMostNodes = 60;
    std::vector<ClusterApplication> all;
    all.reserve(indexes.size());
    for (const std::size_t index : indexes) all.push_back(render(index));
    follow_references_of_deployers(repository, request.project, all);
    sort_for_installation(all);
    ProjectFile project = request.project;
    borrow_definitions(found, all, project);
    UnseenParts unseen;
    for (const ClusterApplication& one : all) {
      declare_optional_flux_accounts(one.objects, project);
      if (!one.application.obstacle || !one.application.deployer) continue;
      unseen.names.push_back(text_at(one.application.deployer->value, {"metadata", "name"}));
      unseen.namespaces.insert(one.application.namespace_.empty() ? "default" : one.application.namespace_);
    }
    std::erase(unseen.names, "");
    CheckRequest options = request.check;
    options.print_line = [](const std::string&) {};
    unseen.has_unknown_nodes =
        !options.manifests.nodes && options.manifests.cluster_file.empty() && project.cluster.is_null();
    if (has_more_nodes) options.manifests.nodes = static_cast<int>(std::min(3 * all.size(), kMostNodes));
    auto scenario = scenario_of_cluster(options, std::move(project), all);
    RunReport run{.verdict = Verdict::kError, .message = scenario ? "" : scenario.error().message()};
    const bool runs = scenario && std::ranges::any_of(all, &ClusterApplication::is_installed);
    if (runs) run = request.run(*scenario);
    if (unseen.has_unknown_nodes && all.size() > 1 && !has_more_nodes && lacks_room(run)) return check(indexes, true);
    const bool is_diagnosed = runs && !run.steps.empty() && run.steps.back().diagnosis &&
                              (run.verdict == Verdict::kPassed || run.verdict == Verdict::kAssertion);
    auto parts = is_diagnosed ? diagnoses_of_applications(*scenario, *run.steps.back().diagnosis, all)
                              : std::map<std::size_t, Diagnosis>();
    CheckedCluster checked{.seed = run.seed, .history = run.history};
    if (runs && (options.manifests.declares || run.verdict != Verdict::kPassed)) checked.needs = needs_of(*scenario);
    std::erase_if(checked.needs, [](const Need& need) { return need.name.contains(kMadeUpValue); });
    for (Need& need : checked.needs) doubt_what_is_next_door(found, all.front().application, need);
    for (ClusterApplication& one : all) {
      if (!is_diagnosed && one.is_installed())
        one.error = run.message.empty() ? verdict_name(run.verdict) : run.message;
      checked.applications.push_back(judge(one, std::move(parts[one.index]), unseen, checked.needs));
      if (has_more_nodes) checked.applications.back().assumptions.emplace_back("its cluster has more than three nodes");
    }
    return checked;
  }
};

// The indexes of their applications, for the clusters that have one in the named paths.
std::vector<std::vector<std::size_t>> wanted_clusters(const FoundApplications& found) {
  std::map<std::pair<std::string, std::size_t>, std::vector<std::size_t>> by_name;
  for (std::size_t i = 0; i < found.all.size(); ++i) {
    const std::string& name = found.all[i].application.cluster;
    by_name[{name, name.empty() ? i : 0}].push_back(i);
  }
  std::vector<std::vector<std::size_t>> clusters;
  for (auto& [name, indexes] : by_name) {
    if (std::ranges::any_of(indexes, [&found](std::size_t index) { return found.all[index].is_wanted; }))
      clusters.push_back(std::move(indexes));
  }
  return clusters;
}

ApplicationReport report_of_application(const Application& application, const CheckedCluster& cluster,
                                        CheckedApplication checked) {
  ApplicationReport report{{.scenario = printable_line(application.name), .is_virtual = true}, checked.is_checked};
  report.run.verdict = checked.verdict;
  report.run.message = std::move(checked.message);
  report.run.steps = std::move(checked.steps);
  report.run.left_out = std::move(checked.left_out);
  report.run.seed = cluster.seed;
  report.run.history = cluster.history;
  report.assumptions = std::move(checked.assumptions);
  report.cluster = printable_line(application.cluster);
  if (application.deployer) report.deployed_by = printable_line(deployer_name(application.deployer->value));
  return report;
}

}  // namespace

bool needs_repository_check(const Repository& repository) {
  if (repository.named.size() == 1 && package_at(repository.named.front())) {
    const Package package = *package_at(repository.named.front());
    Application application{.sources = {{package.kind, package.path}}};
    inspect_inputs(repository, {true, true}, application);
    const auto is_input = [&application](const std::string& path) { return application.inputs.contains(path); };
    const auto is_another = [&](const Package& other) { return !is_input(other.path) && is_installable(other); };
    return std::ranges::any_of(repository.deployers, is_input, &WrittenObject::file) ||
           std::ranges::any_of(repository.packages, is_another);
  }
  const auto is_in_named_package = [&repository](const std::string& path) {
    return std::ranges::any_of(repository.named, [&path](const std::string& named) {
      return is_at_or_below(path, named) && package_at(named).has_value();
    });
  };
  if (!std::ranges::all_of(repository.packages, is_in_named_package, &Package::path)) return true;
  // Several paths are the parts of one application.
  if (repository.named.size() > 1) return false;
  const bool is_directory = repository.manifest_files != repository.named && !repository.manifest_files.empty();
  return !repository.deployers.empty() ||
         (is_directory && (repository.has_foreign_files || !repository.with_variants.empty() ||
                           std::ranges::contains(repository.entries, std::string_view(kExcluded),
                                                 &RepositoryEntry::reason)));
}

Result<RepositoryReport> check_repository(Repository repository, const RepositoryRequest& request) {
  const auto release = release_of_check(request.check, request.project);
  if (!release) return failure(release.error());
  if (const auto piped = read_piped_values(request.check); !piped) return failure(piped.error());
  const ChartTarget target{*release, request.project.objects};
  survey_surroundings(repository, !request.project.groups.empty());
  const auto found = find_applications(repository, request.check, target, request.project.groups, request.workers);
  if (!found) return failure(found.error());
  RepositoryReport report{printable_line(fmt::format("{}", fmt::join(request.check.files, " ")))};
  const auto clusters = wanted_clusters(*found);
  if (clusters.empty()) return failure(400, "BadRequest", report.name + ": contains no application");
  report.files = found->files;
  report.unread = files_left_out(report.files);
  accept_left_out(report.unread, request.project.accepted);

  const ClusterCheck check{repository, request, target, *found};
  auto results = results_of_workers<CheckedCluster>(request.workers, "checked", clusters.size(),
                                                    [&](std::size_t job) { return check.check(clusters[job]); });
  if (!results) return failure(results.error());
  for (std::size_t i = 0; i < clusters.size(); ++i) {
    CheckedCluster cluster = (*results)[i].value_or(CheckedCluster());
    for (const std::size_t index : (*results)[i] ? std::vector<std::size_t>() : clusters[i])
      cluster.applications.push_back({index, Verdict::kError, (*results)[i].error().message()});
    const Application& first = found->all[clusters[i].front()].application;
    merge_needs(report.needs, cluster.needs, printable_line(first.cluster.empty() ? first.name : first.cluster));
    for (CheckedApplication& checked : cluster.applications) {
      const FoundApplication& one = found->all[checked.index];
      if (!one.is_wanted) continue;
      RunReport& run =
          report.applications.emplace_back(report_of_application(one.application, cluster, std::move(checked))).run;
      run.release = *release;
      settle_verdict(run, request.project.accepted);
    }
  }
  std::ranges::sort(report.applications, {}, [](const ApplicationReport& one) { return one.run.scenario; });
  return report;
}

}  // namespace kubeloop::simulator
