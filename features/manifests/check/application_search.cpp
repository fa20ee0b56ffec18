// The search begins with what nothing else uses: the kustomizations, charts and directories that no kustomization
// lists and no deployer names. It renders them, follows their deployers, and so on. What is left then belongs to a
// deployer that deploys itself, or that lies outside the named paths, and the search goes on from there.
#include "features/manifests/check/application_search.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <tuple>
#include <utility>

#include "clusters/spec/cluster_view.hpp"
#include "features/manifests/check/created_namespaces.hpp"
#include "features/manifests/find/application_inputs.hpp"
#include "features/manifests/find/deployer_mistakes.hpp"
#include "features/manifests/find/deployers.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/language/assumed_secrets.hpp"
#include "scenario-runner/language/deployer.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

constexpr auto kSharedKinds = std::to_array<std::string_view>(
    {"Namespace", "CustomResourceDefinition", "StorageClass", "PriorityClass", "RuntimeClass", "IngressClass", "Secret",
     "ConfigMap", "Service", "ServiceAccount", "PersistentVolumeClaim", "PersistentVolume", "Role", "ClusterRole"});

std::string compact_text(const json& value) {
  return value.dump(-1, ' ', false, json::error_handler_t::replace);
}

void add_to_contents(json object, const std::string& space, ApplicationContents& contents) {
  if (!api::member_of(object, "metadata").is_object()) return;
  if (text_at(object, {"metadata", "namespace"}).empty() && !space.empty()) object["metadata"]["namespace"] = space;
  const std::string kind = api::text_at(object, "kind");
  SharedObject shared{kind, text_at(object, {"metadata", "namespace"}), text_at(object, {"metadata", "name"})};
  if (at(object, {"spec", "template", "spec", "containers"}) || kind == "Pod" || kind == "CronJob")
    contents.workloads.push_back(kind + " " + shared.name);
  if (is_deployer(object)) return contents.deployers.push_back(std::move(object));
  if (const auto secret = declared_secret(object)) {
    shared = {"Secret", secret->namespace_, secret->name};
  } else if (std::ranges::count(kSharedKinds, kind) == 0) {
    return;
  }
  if (kind == "CustomResourceDefinition")
    shared.name = text_at(object, {"spec", "names", "kind"}) + "." + text_at(object, {"spec", "group"});
  shared.text = compact_text(object);
  contents.shared.push_back(std::move(shared));
}

// Errors are left to the check, which renders again.
ApplicationContents contents_of_application(const Application& application, const CheckRequest& user,
                                            const ChartTarget& target) {
  ApplicationContents contents;
  CheckRequest request = request_for(application, user);
  bool is_whole = true;
  request.run_program = [&](const ProgramCall& call) {
    auto end = user.run_program(call);
    is_whole = is_whole && end && end->exit_code == 0 && !end->is_timed_out && end->bytes_dropped == 0;
    if (is_whole) contents.outputs.push_back({end->exit_code, end->out, end->err});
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
  if (application.obstacle && application.deployer)
    identity.push_back({application.deployer->file, deployer_name(application.deployer->value),
                        application.obstacle->text, application.obstacle->remedy});
  return compact_text(identity);
}

std::string directory_above(const std::string& path) {
  return std::filesystem::path(path).parent_path();
}

bool patches_post_build(const WrittenObject& deployer) {
  return compact_text(api::member_of(api::member_of(deployer.value, "spec"), "patches")).contains("postBuild");
}

// Flux requires a source. Taken for a whole Kustomization, a patch would deploy the root of the repository.
bool is_patch_of_deployer(const WrittenObject& deployer) {
  const json& spec = api::member_of(deployer.value, "spec");
  return deployer.value["kind"] == "Kustomization" && !spec.contains("sourceRef") && !spec.contains("path");
}

// The namespace of a deployer exists, and so does the one that it installs into, even if no manifest creates them.
void share_implied_namespaces(std::vector<FoundApplication>& all) {
  std::set<std::string> known = {"", "default", "kube-system"};
  for (const FoundApplication& found : all) {
    for (const SharedObject& shared : found.contents.shared) {
      if (shared.kind == "Namespace") known.insert(shared.name);
    }
  }
  for (auto& [application, contents] : all) {
    if (!application.deployer) continue;
    for (const auto& name : {application.namespace_, text_at(application.deployer->value, {"metadata", "namespace"})}) {
      const json object = {{"apiVersion", "v1"}, {"kind", "Namespace"}, {"metadata", {{"name", name}}}};
      if (known.insert(name).second) contents.shared.push_back({"Namespace", "", name, compact_text(object)});
    }
  }
}

class ApplicationSearch {
 public:
  ApplicationSearch(const Repository& repository, const CheckRequest& request, const ChartTarget& target,
                    const WorkerSettings& workers)
      : repository_(repository), request_(request), target_(target), workers_(workers) {
    permissions_.allows_host_access = request.allows_host_access;
    permissions_.follows_outward_links = request.allows_host_access;
    permissions_.enables_helm = std::ranges::count(request.manifests.kustomize_options, "--enable-helm") > 0;
  }

  Result<FoundApplications> run() {
    std::vector<Application> written;  // by the deployers as they stand in their files
    for (const WrittenObject& deployer : repository_.deployers) {
      if (!is_patch_of_deployer(deployer)) std::ranges::move(follow(deployer, nullptr), std::back_inserter(written));
    }
    add_unused(written);
    do {
      if (auto done = render_and_follow(); !done) return failure(done.error());
    } while (add_topmost(written));
    keep_to_named_paths();
    if (auto done = render_and_follow(); !done) return failure(done.error());
    return finish();
  }

 private:
  // The setting that the parent has rendered, or else the written one whose path is most like the deployer's.
  json find_setting(const std::string& kind, const std::string& name, const WrittenObject& deployer,
                    const FoundApplication* parent) const {
    for (std::size_t i = 0; parent != nullptr && i < parent->contents.shared.size(); ++i) {
      const SharedObject& shared = parent->contents.shared[i];
      if (shared.kind == kind && shared.name == name) return json::parse(shared.text);
    }
    const std::string cluster = parent == nullptr ? "" : parent->application.cluster;
    const auto [first, last] = repository_.settings.equal_range(kind + "/" + name);
    const auto nearest = std::ranges::max_element(first, last, {}, [&](const auto& entry) {
      const std::string directory = directory_above(entry.second.file);
      return std::tuple(shared_segments(directory, cluster), shared_segments(directory, deployer.file));
    });
    if (nearest != last) return nearest->second.value;
    for (const FoundApplication& other : found_) {  // a generator may have made it
      for (const SharedObject& shared : other.contents.shared) {
        if (shared.kind == kind && shared.name == name && other.application.cluster == cluster)
          return json::parse(shared.text);
      }
    }
    return nullptr;
  }

  std::vector<Application> follow(const WrittenObject& deployer, const FoundApplication* parent) const {
    const DeployerContext context{repository_, [&](const std::string& kind, const std::string& name) {
                                    return find_setting(kind, name, deployer, parent);
                                  }};
    auto applications = follow_deployer(context, deployer);
    if (!applications.empty()) applications.front().mistakes = mistakes_in_deployer(context, deployer);
    for (Application& application : applications) {
      const bool is_flux = api::text_at(deployer.value, "apiVersion").contains("fluxcd");
      if (application.cluster.empty() && parent != nullptr && is_flux)
        application.cluster = parent->application.cluster;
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

  bool reads_named_path(const Application& application) const {
    return std::ranges::any_of(application.inputs,
                               [this](const auto& path) { return repository_.is_named_or_below(path); });
  }

  bool is_wanted(const Application& application) const {
    return repository_.is_named_or_below(application.place()) ||
           (application.deployer && (repository_.is_named_or_below(application.deployer->file) ||
                                     wanted_files_.contains(application.deployer->file)));
  }

  void add(Application application) {
    if (repository_.is_excluded(application.place()) || !identities_.insert(identity_of(application)).second) return;
    if (application.deployer) deployed_.insert(application.inputs.begin(), application.inputs.end());
    found_.push_back({std::move(application)});
  }

  // In a repository of Flux, it is Flux that would deploy what no deployer names yet.
  void assume_flux(Application& application) const {
    const auto is_inside = [this](const std::string& path) { return repository_.contains(path); };
    const auto is_flux = [](const WrittenObject& deployer) { return deployer.value["kind"] == "Kustomization"; };
    const auto substitutes = [](const WrittenObject& deployer) {
      return api::member_of(deployer.value, "spec").contains("postBuild") || patches_post_build(deployer);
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
    for (std::size_t i = 0; i < packages.size(); ++i) {
      const bool is_named = std::ranges::count(repository_.named, packages[i].place()) > 0;
      assume_flux(packages[i]);
      if (is_named || (!used_.contains(packages[i].place()) && is_installable(repository_.packages[i])))
        outermost_.push_back(std::move(packages[i]));
    }
    for (const Application& application : written) used_.insert(application.inputs.begin(), application.inputs.end());
    for (const Application& application : outermost_) {
      if (!used_.contains(application.place())) add(application);
    }
    for (Application& application : plain_directories()) add(std::move(application));
  }

  // A directory with manifests takes those of its subdirectories too, unless it has other applications below it.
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
      std::string top = repository_.is_named_or_below(directory_above(file)) ? directory_above(file) : file;
      for (std::string above = top; repository_.is_named_or_below(above) && above != "/";
           above = directory_above(above)) {
        if (has_used_below(above)) break;
        if (directories.contains(above) || std::ranges::count(repository_.named, above) > 0) top = above;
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
      return !reads_named_path(application) || std::ranges::all_of(application.sources, [this](const auto& source) {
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
    // Many repositories give all their Kustomizations a postBuild by a patch, which these have missed.
    const bool may_lack_variables = std::ranges::any_of(repository_.deployers, patches_post_build);
    for (Application& application : topmost) {
      if (may_lack_variables) application.all_variables.reset();
      if (may_lack_variables && !application.variables && application.deployer->value["kind"] == "Kustomization" &&
          !patches_post_build(*application.deployer))
        application.variables.emplace();
      add(std::move(application));
    }
    written = std::move(rest);
    return true;
  }

  void follow_deployers_of(std::size_t index) {
    for (json& object : std::exchange(found_[index].contents.deployers, {})) {
      Application& parent = found_[index].application;  // valid until the next add()
      const std::string name = text_at(object, {"metadata", "name"});
      auto children = follow(place_deployer(std::move(object), parent), &found_[index]);
      // One that deploys itself would be checked again, with its own patches.
      std::erase_if(children, [&](const Application& child) {
        return !child.sources.empty() && parent.deployer && child.place() == parent.place() &&
               name == text_at(parent.deployer->value, {"metadata", "name"});
      });
      if (!children.empty() && children.front().deployer->value["kind"] == "HelmRelease")
        parent.unseen_releases.push_back(name);
      if (!children.empty() && is_wanted(parent)) wanted_files_.insert(children.front().deployer->file);
      for (Application& child : children) {
        if (followed_files_.contains(child.deployer->file)) continue;
        if (is_wanted(child) || reads_named_path(child)) add(std::move(child));
      }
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
      for (const auto& found : all) ++counts[found.application.name];
      std::map<std::string, int> numbers;
      for (auto& [application, contents] : all) {
        std::string& name = application.name;
        const bool is_local = !application.sources.empty();
        if (detail == 0) {
          name = is_local ? shown_path(application.place()) : deployer_name(application.deployer->value);
        } else if (counts[name] < 2) {
          continue;
        } else if (detail == 1 && !application.cluster.empty()) {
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

  // Drops what a deployer has reached too, and what lies outside the named paths. If such an application has a part
  // inside them, that part is checked by itself, with the settings of the whole.
  void keep_to_named_paths() {
    // A chart may have made a deployer for something that the search began with.
    std::erase_if(found_, [this](FoundApplication& found) {
      if (found.application.deployer) return false;
      ApplicationSource& source = found.application.sources.front();
      std::erase_if(source.resources, [this](const std::string& file) { return deployed_.contains(file); });
      return source.kind == PathKind::kManifests ? source.resources.empty() : deployed_.contains(source.path);
    });
    std::vector<Application> outside;
    used_.clear();
    for (FoundApplication& found : std::exchange(found_, {})) {
      if (is_wanted(found.application)) {
        used_.insert(found.application.inputs.begin(), found.application.inputs.end());
        if (found.application.deployer) followed_files_.insert(found.application.deployer->file);
        found_.push_back(std::move(found));
      } else if (!found.application.obstacle) {
        outside.push_back(std::move(found.application));
      }
    }
    rendered_ = found_.size();
    const auto add_part = [&](Application part) {
      const ApplicationSource& source = part.sources.front();
      const std::string& first = source.resources.empty() ? source.path : source.resources.front();
      if (used_.contains(first)) return;
      const auto whole = std::ranges::find_if(outside, [&](const auto& one) { return one.inputs.contains(first); });
      if (whole != outside.end())
        std::tie(part.deployer, part.variables, part.namespace_) =
            std::tie(whole->deployer, whole->variables, whole->namespace_);
      used_.insert(part.inputs.begin(), part.inputs.end());
      found_.push_back({std::move(part)});
    };
    std::ranges::for_each(outermost_, add_part);
    std::ranges::for_each(plain_directories(), add_part);
  }

  FoundApplications finish() {
    FoundApplications result{std::move(found_), repository_.skipped};
    std::erase_if(result.skipped, [this](const SkippedFile& file) { return used_.contains(file.path); });
    for (const auto& file : repository_.manifest_files) {
      if (!used_.contains(file)) result.skipped.push_back({file, "no application uses it"});
    }
    std::ranges::sort(result.skipped, {}, &SkippedFile::path);
    give_names(result.all);
    if (repository_.is_named_or_below(repository_.root)) result.namespaces = namespaces_created_by(result.all);
    share_implied_namespaces(result.all);
    return result;
  }

  const Repository& repository_;
  const CheckRequest& request_;
  const ChartTarget& target_;
  const WorkerSettings& workers_;
  RenderingPermissions permissions_;
  std::vector<FoundApplication> found_;
  std::size_t rendered_ = 0;              // so many of `found_`
  std::vector<Application> outermost_;    // the packages that no other package uses
  std::set<std::string> followed_files_;  // with deployers that were followed before keep_to_named_paths()
  std::set<std::string> wanted_files_;    // with deployers that a wanted application renders
  std::set<std::string> identities_;
  std::set<std::string> used_;      // the paths that a package or a written deployer reads
  std::set<std::string> deployed_;  // those that a followed deployer reads
};

}  // namespace

CheckRequest request_for(const Application& application, CheckRequest request) {
  request.files = {application.name};
  if (auto& options = request.manifests.kustomize_options; application.lifts_load_restrictions)
    options.insert(options.begin(), "--load-restrictor=LoadRestrictionsNone");
  if (!application.namespace_.empty()) request.manifests.namespace_ = application.namespace_;
  if (application.deployer && request.manifests.deployed_by.empty())
    request.manifests.deployed_by = deployer_of(application.deployer->value).text();
  return request;
}

Result<FoundApplications> find_applications(const Repository& repository, const CheckRequest& request,
                                            const ChartTarget& target, const WorkerSettings& workers) {
  return ApplicationSearch(repository, request, target, workers).run();
}

}  // namespace kubeloop::simulator
