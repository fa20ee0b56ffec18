// The search begins with what nothing else uses: the kustomizations, charts and directories that no kustomization
// lists and no deployer names. It renders them, follows their deployers, and so on. What is left then belongs to a
// deployer that deploys itself, and the search goes on from there.
#include "features/manifests/check/application_search.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <tuple>
#include <utility>

#include "clusters/spec/cluster_view.hpp"
#include "features/manifests/find/application_inputs.hpp"
#include "features/manifests/find/deployers.hpp"
#include "libs/api/codec/json_member.hpp"
#include "scenario-runner/language/assumed_secrets.hpp"
#include "scenario-runner/language/deployer.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

constexpr auto kSharedKinds = std::to_array<std::string_view>(
    {"Namespace", "StorageClass", "PriorityClass", "RuntimeClass", "IngressClass", "Secret", "ConfigMap", "Service",
     "ServiceAccount", "PersistentVolumeClaim", "PersistentVolume", "Role", "ClusterRole"});

std::string compact_text(const json& value) {
  return value.dump(-1, ' ', false, json::error_handler_t::replace);
}

void add_to_contents(json object, const std::string& space, ApplicationContents& contents) {
  if (!api::member_of(object, "metadata").is_object()) return;
  if (text_at(object, {"metadata", "namespace"}).empty() && !space.empty()) object["metadata"]["namespace"] = space;
  const std::string kind = api::text_at(object, "kind");
  SharedObject shared{kind, text_at(object, {"metadata", "namespace"}), text_at(object, {"metadata", "name"})};
  if (const json* labels = at(object, {"spec", "template", "metadata", "labels"})) {
    for (const auto& label : labels->items())
      contents.shared.push_back({"Pod", shared.namespace_, label.key() + "=" + api::text_at(*labels, label.key())});
  }
  if (const auto secret = declared_secret(object))
    contents.shared.push_back({"Secret", secret->namespace_, secret->name});
  if (kind == "CustomResourceDefinition")
    contents.shared.push_back({kind, "",
                               text_at(object, {"spec", "group"}) + "/" + text_at(object, {"spec", "names", "kind"}),
                               compact_text(object)});
  if (kind == "Secret" || kind == "ConfigMap") shared.text = compact_text(object);
  if (std::ranges::count(kSharedKinds, kind) > 0) contents.shared.push_back(std::move(shared));
  if (is_deployer(object)) contents.deployers.push_back(std::move(object));
}

// Errors are left to the check, which renders again.
ApplicationContents contents_of_application(const Application& application, const CheckRequest& user,
                                            const ChartTarget& target) {
  ApplicationContents contents;
  CheckRequest request = request_for(application, user);
  bool is_whole = true;
  request.run_program = [&](const ProgramCall& call) {
    auto end = user.run_program(call);
    // What `helm package` makes is not in its output.
    is_whole = is_whole && call.command[1] != "package" && end && end->exit_code == 0 && !end->is_timed_out &&
               end->bytes_dropped == 0;
    if (is_whole) contents.outputs.push_back(end->out);
    return end;
  };
  const auto rendered = render_application(application, request, target, [](const FileFinding&) {});
  if (!rendered) return {};
  for (const auto& manifest : rendered->manifests)
    add_to_contents(manifest->document.value, request.manifests.namespace_, contents);
  return contents;
}

// Equal for applications that would give the same result.
std::string identity_of(const Application& application) {
  json identity = {application.cluster, application.namespace_,
                   application.variables ? json(*application.variables) : json()};
  for (const auto& source : application.sources)
    identity.push_back({source.path, source.resources, source.overlay, source.values_files, source.values,
                        source.helm_options, source.release_name});
  if (application.deployer) identity.push_back(deployer_name(application.deployer->value));
  if (application.obstacle) identity.push_back({application.obstacle->text, application.obstacle->remedy});
  return compact_text(identity);
}

// Flux requires a source. Taken for a whole Kustomization, a patch would deploy the root of the repository.
bool is_patch_of_deployer(const WrittenObject& deployer) {
  const json& spec = api::member_of(deployer.value, "spec");
  return deployer.value["kind"] == "Kustomization" && !spec.contains("sourceRef") && !spec.contains("path");
}

// A cluster is named after the path from which it is deployed. Flux's convention is clusters/NAME.
std::string cluster_deployed_from(const std::string& place) {
  for (std::string path = shown_path(place); path.size() > 1; path = directory_above(path)) {
    if (("/" + directory_above(path)).ends_with("/clusters")) return path;
  }
  return shown_path(place);
}

class ApplicationSearch {
 public:
  ApplicationSearch(const Repository& repository, const CheckRequest& request, const ChartTarget& target,
                    const std::vector<DirectoryGroup>& groups, const WorkerSettings& workers)
      : repository_(repository), request_(request), target_(target), groups_(groups), workers_(workers) {
    permissions_.allows_host_access = request.allows_host_access;
    permissions_.follows_outward_links = request.allows_host_access;
    permissions_.enables_helm = std::ranges::count(request.manifests.kustomize_options, "--enable-helm") > 0;
    permissions_.lifts_load_restrictions =
        compact_text(request.manifests.kustomize_options).contains("RestrictionsNone");
  }

  Result<FoundApplications> run() {
    std::vector<Application> written;  // by the deployers as they stand in their files
    for (const WrittenObject& deployer : repository_.deployers) {
      if (!is_patch_of_deployer(deployer)) std::ranges::move(follow(deployer, ""), std::back_inserter(written));
    }
    add_unused(written);
    do {
      if (auto done = render_and_follow(); !done) return failure(done.error());
    } while (add_topmost(written));
    return finish();
  }

 private:
  // What an application of the same cluster has rendered so far, or else the likeliest written one.
  json find_setting(const json& reference, const WrittenObject& deployer, const std::string& cluster) const {
    const std::string space = namespace_of_reference(reference, deployer);
    for (const FoundApplication& other : found_) {
      if (cluster.empty() || other.application.cluster != cluster) continue;
      for (const SharedObject& shared : other.contents.shared) {
        if (!shared.text.empty() && shared.name == api::text_at(reference, "name") &&
            shared.kind == api::text_at(reference, "kind") && (shared.namespace_.empty() || shared.namespace_ == space))
          return json::parse(shared.text);
      }
    }
    return written_setting(repository_, reference, deployer, cluster);
  }

  std::vector<Application> follow(const WrittenObject& deployer, const std::string& cluster) const {
    auto applications = follow_deployer(
        {repository_, [&](const json& reference) { return find_setting(reference, deployer, cluster); }}, deployer);
    for (Application& application : applications) {
      if (application.cluster.empty()) application.cluster = cluster;
      inspect_inputs(repository_, permissions_, application);
    }
    return applications;
  }

  // Where the user has written an object that `parent` renders.
  WrittenObject place_deployer(json object, const Application& parent) const {
    WrittenObject placed{std::move(object), parent.place()};
    if (const auto package = package_at(placed.file)) placed.file = package->marker;
    std::size_t best = 0;
    for (const WrittenObject& written : repository_.deployers) {
      const auto has_same = [&](const char* key) {
        return text_at(written.value, {"metadata", key}) == text_at(placed.value, {"metadata", key});
      };
      if (written.value["kind"] != placed.value["kind"] || !parent.inputs.contains(written.file)) continue;
      // A base says more than its patches.
      const std::size_t rank = 1 + (has_same("name") ? 1000 : 0) + (has_same("namespace") ? 100 : 0) +
                               api::member_of(written.value, "spec").size();
      if (rank > best) std::tie(best, placed.file, placed.line) = std::tuple(rank, written.file, written.line);
    }
    return placed;
  }

  void add(Application application, bool is_owned = false) {
    if (repository_.is_excluded(application.place()) || !identities_.insert(identity_of(application)).second) return;
    if (application.deployer) deployed_.insert(application.inputs.begin(), application.inputs.end());
    const auto is_named = [this](const std::string& path) { return repository_.is_named_or_below(path); };
    is_owned =
        is_owned || is_named(application.place()) || (application.deployer && is_named(application.deployer->file));
    const bool is_wanted = is_owned || std::ranges::any_of(application.inputs, is_named);
    found_.push_back({std::move(application), is_owned, is_wanted});
  }

  // For what no other application has led to. Outside the named paths, it matters only if it is part of a cluster.
  void add_root(Application application) {
    const std::string place = application.sources.empty() ? directory_above(application.place()) : application.place();
    bool is_grouped = false;
    for (const auto& [name, paths] : groups_) {
      if (std::ranges::none_of(paths, [&](const auto& path) { return is_at_or_below(place, normal_path(path)); }))
        continue;
      application.cluster = name;
      add(application);
      is_grouped = true;
    }
    const auto is_in_it = [&](const WrittenObject& deployer) { return application.inputs.contains(deployer.file); };
    const bool has_deployer = application.deployer || std::ranges::any_of(repository_.deployers, is_in_it);
    if (has_deployer && application.cluster.empty()) application.cluster = cluster_deployed_from(place);
    if (!is_grouped && (has_deployer || repository_.is_named_or_below(application.place())))
      add(std::move(application));
  }

  // In a repository of Flux, it is Flux that would deploy what no deployer names yet.
  void assume_flux(Application& application) const {
    const auto is_inside = [this](const std::string& path) { return repository_.contains(path); };
    const auto is_flux = [](const WrittenObject& deployer) { return deployer.value["kind"] == "Kustomization"; };
    const auto substitutes = [](const WrittenObject& deployer) {
      return compact_text(deployer.value).contains("postBuild");  // a patch may give it to others
    };
    if (application.sources.front().kind == PathKind::kChart || std::ranges::none_of(repository_.deployers, is_flux))
      return;
    application.lifts_load_restrictions = std::ranges::all_of(application.inputs, is_inside);
    if (std::ranges::any_of(repository_.deployers, substitutes)) application.variables.emplace();
  }

  void add_unused(const std::vector<Application>& written) {
    std::vector<Application> packages;
    for (const Package& package : repository_.packages) {
      Application& application = packages.emplace_back(Application{.sources = {{package.kind, package.path}}});
      const bool is_named = std::ranges::count(repository_.named, package.path) > 0;
      inspect_inputs(repository_, is_named ? permissions_.of_named_package() : permissions_, application);
      for (const auto& input : application.inputs) {
        if (input != package.path) used_.insert(input);
      }
    }
    std::vector<Application> outermost;
    for (std::size_t i = 0; i < packages.size(); ++i) {
      const bool is_named = std::ranges::count(repository_.named, packages[i].place()) > 0;
      assume_flux(packages[i]);
      if (is_named || (!used_.contains(packages[i].place()) && is_installable(repository_.packages[i])))
        outermost.push_back(std::move(packages[i]));
    }
    for (const Application& application : written) used_.insert(application.inputs.begin(), application.inputs.end());
    for (const Application& application : outermost) {
      if (!used_.contains(application.place())) add_root(application);
    }
    for (Application& application : plain_directories()) add_root(std::move(application));
  }

  // A directory with manifests takes those of its subdirectories too, unless it has other applications or variants
  // below it.
  std::vector<Application> plain_directories() const {
    std::set<std::string> directories;
    for (const auto& file : repository_.manifest_files) directories.insert(directory_above(file));
    const auto has_used_below = [this](const std::string& directory) {
      const auto next = used_.lower_bound(directory + "/");
      return (next != used_.end() && is_at_or_below(*next, directory)) ||
             std::ranges::any_of(repository_.packages,
                                 [&](const Package& package) { return is_at_or_below(package.path, directory); });
    };
    std::map<std::string, std::vector<std::string>> groups;
    for (const auto& file : repository_.manifest_files) {
      const auto has_it = [&file](const Package& package) { return is_at_or_below(file, package.path); };
      if (used_.contains(file) || std::ranges::any_of(repository_.packages, has_it)) continue;
      const bool is_inside = repository_.is_named_or_below(file);
      std::string top =
          is_inside && !repository_.is_named_or_below(directory_above(file)) ? file : directory_above(file);
      for (std::string above = top; above != "/" && !has_used_below(above); above = directory_above(above)) {
        if (is_inside ? !repository_.is_named_or_below(above) : !is_at_or_below(above, repository_.root)) break;
        if (repository_.with_variants.contains(above)) break;
        if (directories.contains(above) || std::ranges::count(repository_.named, above) > 0 ||
            (repository_.with_variants.contains(directory_above(above)) && !has_used_below(directory_above(above))))
          top = above;
      }
      groups[top].push_back(file);
    }
    std::vector<Application> applications;
    for (auto& [directory, files] : groups) {
      applications.push_back({.sources = {{PathKind::kManifests, directory, std::move(files)}}});
      inspect_inputs(repository_, permissions_, applications.back());
      assume_flux(applications.back());
    }
    return applications;
  }

  // Adds the written applications that nothing has reached, and whose deployer is in no other such application.
  bool add_topmost(std::vector<Application>& written) {
    std::erase_if(written, [this](const Application& application) {
      return std::ranges::all_of(application.sources, [this](const auto& source) {
        const auto is_deployed = [this](const std::string& path) { return deployed_.contains(path); };
        return source.resources.empty() ? is_deployed(source.path) : std::ranges::all_of(source.resources, is_deployed);
      });
    });
    if (written.empty()) return false;
    std::vector<Application> topmost;
    std::vector<Application> rest;
    for (const Application& application : written) {
      const bool is_below = std::ranges::any_of(written, [&](const Application& other) {
        return other.place() != application.place() && other.inputs.contains(application.deployer->file);
      });
      (is_below ? rest : topmost).push_back(application);
    }
    if (topmost.empty()) topmost.swap(rest);
    for (Application& application : topmost) {
      // If it is in an application, that one could not be rendered.
      const auto parent = std::ranges::find_if(found_, [&](const FoundApplication& other) {
        return other.application.inputs.contains(application.deployer->file);
      });
      if (parent != found_.end() && application.cluster.empty()) application.cluster = parent->application.cluster;
      if (parent != found_.end()) application.all_variables.reset();  // it may have patched them
      add_root(std::move(application));
    }
    written = std::move(rest);
    return true;
  }

  void follow_deployers_of(std::size_t index) {
    for (json& object : std::exchange(found_[index].contents.deployers, {})) {
      Application& parent = found_[index].application;  // valid until the next add()
      const std::string name = text_at(object, {"metadata", "name"});
      if (parent.cluster.empty()) parent.cluster = cluster_deployed_from(parent.place());
      auto children = follow(place_deployer(std::move(object), parent), parent.cluster);
      // One that deploys itself would be checked again, with its own patches.
      std::erase_if(children, [&](const Application& child) {
        return !child.sources.empty() && parent.deployer && child.place() == parent.place() &&
               name == text_at(parent.deployer->value, {"metadata", "name"});
      });
      for (Application& child : children) add(std::move(child), found_[index].is_owned);
    }
  }

  Result<void> render_and_follow() {
    while (rendered_ < found_.size()) {
      if (found_.size() > kMaxApplications)
        return failure(413, "", fmt::format("more than {} applications; use --exclude", kMaxApplications));
      const std::size_t first = std::exchange(rendered_, found_.size());
      std::vector<std::size_t> jobs;
      for (std::size_t i = first; i < rendered_; ++i) {
        if (!found_[i].application.obstacle) jobs.push_back(i);
      }
      auto results = results_of_workers<ApplicationContents>(workers_, "rendered", jobs.size(), [&](std::size_t job) {
        return contents_of_application(found_[jobs[job]].application, request_, target_);
      });
      if (!results) return failure(results.error());
      for (std::size_t job = 0; job < jobs.size(); ++job) {
        if ((*results)[job]) found_[jobs[job]].contents = std::move(*(*results)[job]);
      }
      for (const std::size_t index : jobs) follow_deployers_of(index);
    }
    return {};
  }

  // A name is the path, followed by as much as it takes to tell the applications apart.
  static void give_names(std::vector<FoundApplication>& all) {
    for (int detail = 0; detail < 4; ++detail) {
      std::map<std::string, int> counts;
      std::map<std::string, std::set<std::string>> clusters;
      for (const auto& found : all) ++counts[found.application.name];
      for (const auto& found : all) clusters[found.application.name].insert(found.application.cluster);
      std::map<std::string, int> numbers;
      for (FoundApplication& found : all) {
        Application& application = found.application;
        std::string& name = application.name;
        const bool is_local = !application.sources.empty();
        if (detail == 0) {
          name = is_local ? shown_path(application.place()) : deployer_name(application.deployer->value);
        } else if (counts[name] < 2) {
          continue;
        } else if (detail == 1 && clusters[name].size() > 1 && !application.cluster.empty()) {
          name += " in " + application.cluster;
        } else if (detail == 2 && application.deployer) {
          name +=
              " (" + (is_local ? deployer_name(application.deployer->value) : shown_path(application.place())) + ")";
        } else if (detail == 3) {
          name += fmt::format(" #{}", ++numbers[std::string(name)]);
        }
      }
    }
    std::ranges::sort(all, {}, [](const FoundApplication& found) { return found.application.name; });
  }

  // A chart may have made a deployer for something that the search began with. That goes, with the cluster that it had.
  void drop_deployed_roots() {
    std::set<std::string> gone;
    std::erase_if(found_, [&](FoundApplication& found) {
      if (found.application.deployer) return false;
      ApplicationSource& source = found.application.sources.front();
      std::erase_if(source.resources, [this](const std::string& file) { return deployed_.contains(file); });
      if (source.kind == PathKind::kManifests ? !source.resources.empty() : !deployed_.contains(source.path))
        return false;
      if (found.application.cluster == shown_path(source.path)) gone.insert(found.application.cluster);
      return true;
    });
    for (const FoundApplication& found : found_) {
      if (found.application.cluster == shown_path(found.application.place())) gone.erase(found.application.cluster);
    }
    std::erase_if(found_, [&gone](const FoundApplication& found) { return gone.contains(found.application.cluster); });
  }

  FoundApplications finish() {
    drop_deployed_roots();
    FileUse use = use_of_values(repository_, request_.manifests.values);
    for (const FoundApplication& found : found_) {
      const std::set<std::string>& inputs = found.application.inputs;
      (found.application.obstacle ? use.unrendered : use.read).insert(inputs.begin(), inputs.end());
    }
    FoundApplications result{std::move(found_), classify_files(repository_, use)};
    give_names(result.all);
    return result;
  }

  const Repository& repository_;
  const CheckRequest& request_;
  const ChartTarget& target_;
  const std::vector<DirectoryGroup>& groups_;
  const WorkerSettings& workers_;
  RenderingPermissions permissions_;
  std::vector<FoundApplication> found_;
  std::size_t rendered_ = 0;  // so many of `found_`
  std::set<std::string> identities_;
  std::set<std::string> used_;      // the paths that a package or a written deployer reads
  std::set<std::string> deployed_;  // those that a followed deployer reads
};

}  // namespace

CheckRequest request_for(const Application& application, CheckRequest request) {
  if (auto& options = request.manifests.kustomize_options; application.lifts_load_restrictions)
    options.insert(options.begin(), "--load-restrictor=LoadRestrictionsNone");
  if (!application.namespace_.empty()) request.manifests.namespace_ = application.namespace_;
  if (application.deployer && request.manifests.deployed_by.empty())
    request.manifests.deployed_by = deployer_of(application.deployer->value).text();
  return request;
}

Result<FoundApplications> find_applications(const Repository& repository, const CheckRequest& request,
                                            const ChartTarget& target, const std::vector<DirectoryGroup>& groups,
                                            const WorkerSettings& workers) {
  return ApplicationSearch(repository, request, target, groups, workers).run();
}

}  // namespace kubeloop::simulator
