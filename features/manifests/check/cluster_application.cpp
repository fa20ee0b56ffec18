// Objects are compared by their names as deployer_name() writes them: "Secret shop/login".
#include "features/manifests/check/cluster_application.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include "clusters/spec/cluster_view.hpp"
#include "clusters/spec/object_reference.hpp"
#include "features/manifests/find/deployer_mistakes.hpp"
#include "features/manifests/provided/needs.hpp"
#include "features/manifests/provided/references.hpp"
#include "scenario-runner/language/assumed_secrets.hpp"

namespace kubeloop::simulator {
namespace {

using api::member_of;
using nlohmann::json;

// For each object of a cluster, the application that provides it.
using Providers = std::map<std::string, std::size_t>;

Providers providers_in(const std::vector<ClusterApplication>& all) {
  Providers providers;
  for (std::size_t i = 0; i < all.size(); ++i) {
    for (const json& object : all[i].objects) {
      providers.emplace(deployer_name(object), i);
      if (const auto secret = declared_secret(object))
        providers.emplace(qualified_name("Secret", secret->namespace_, secret->name), i);
      if (api::text_at(object, "kind") == "CustomResourceDefinition")
        providers.emplace("CRD " + text_at(object, {"spec", "names", "kind"}), i);
    }
  }
  for (std::size_t i = 0; i < all.size(); ++i) {
    for (const std::string& name : all[i].created_namespaces) providers.emplace("Namespace " + name, i);
  }
  return providers;
}

void place_objects(ClusterApplication& one) {
  const std::string& space = one.request.manifests.namespace_;
  for (const auto& manifest : one.rendered.manifests) {
    if (!member_of(manifest->document.value, "metadata").is_object()) continue;
    json& object = one.objects.emplace_back(manifest->document.value);
    const std::string written = text_at(object, {"metadata", "namespace"});
    const auto target = target_of(object);
    // The deployer itself runs there.
    if (written == "flux-system" || written == "argocd" || (is_deployer(object) && object["kind"] == "Application"))
      one.created_namespaces.insert(written);
    if (written.empty() && !space.empty()) object["metadata"]["namespace"] = space;
    if (!written.empty() || !one.application.is_deployed_by("Kustomization") ||
        !(target ? target->resource.is_namespaced : api::text_at(object, "apiVersion").contains(".toolkit.fluxcd.io/")))
      continue;
    const auto [file, line] = origin_of_field(*manifest, "/metadata").written;
    one.findings.push_back({FindingRule::kDeployTool, file, line,
                            fmt::format("Flux refuses the {}: namespace not specified", deployer_name(object)),
                            "give it a namespace, or set targetNamespace of its Kustomization", false});
  }
  one.objects = with_namespaces(std::move(one.objects));
  if (!one.application.deployer) return;
  const json& spec = member_of(one.application.deployer->value, "spec");
  const json& options = member_of(member_of(spec, "syncPolicy"), "syncOptions");
  if (member_of(member_of(spec, "install"), "createNamespace") == true ||
      std::find(options.begin(), options.end(), "CreateNamespace=true") != options.end())
    one.created_namespaces.insert(space);
}

struct DeployerReference {
  std::string pointer, kind, namespace_, name;

  [[nodiscard]] std::string key() const { return qualified_name(kind, namespace_, name); }
  [[nodiscard]] bool is_dependency() const { return pointer.starts_with("/spec/dependsOn"); }
};

std::vector<DeployerReference> references_of_deployer(const Application& application) {
  std::vector<DeployerReference> all;
  if (!application.deployer) return all;
  const WrittenObject& deployer = *application.deployer;
  const auto add = [&](const json& named, const std::string& pointer) {
    const std::string& name = api::text_at(named, "name");
    if (name.empty() || name.contains("${") || name.contains(kMadeUpValue) || member_of(named, "optional") == true)
      return;
    all.push_back({pointer + "/name", api::text_at(named.contains("kind") ? named : deployer.value, "kind"),
                   namespace_of_reference(named, deployer), name});
  };
  for (const auto field : split("sourceRef chartRef chart/spec/sourceRef dependsOn healthChecks valuesFrom "
                                "postBuild/substituteFrom",
                                ' ')) {
    const std::string pointer = concatenated({"/spec/", field});
    const json& value = field_of_deployer(deployer, pointer);
    if (value.is_object()) add(value, pointer);
    for (std::size_t i = 0; value.is_array() && i < value.size(); ++i) add(value[i], fmt::format("{}/{}", pointer, i));
  }
  return all;
}

// "" if nothing in the cluster suggests that the reference is a mistake.
std::string doubt_about(const DeployerReference& named, const Providers& providers) {
  std::vector<std::string> names;
  for (auto entry = providers.lower_bound(named.kind + " ");
       entry != providers.end() && entry->first.starts_with(named.kind + " "); ++entry) {
    names.push_back(entry->first.substr(entry->first.find_last_of(" /") + 1));
    if (names.back() == named.name) return "did you mean the " + entry->first + "? Flux looks in one namespace only";
  }
  return typo_doubt(named.name, names);
}

struct InstallationNeeds {
  std::set<std::size_t> hard{};                      // the applications that must come before
  std::set<std::size_t> dependencies{};              // those of them that must be ready
  std::set<std::size_t> kinds{};                     // those with its namespaces and CRDs
  std::map<std::size_t, NamedByManifest> objects{};  // those with other objects that it uses
};

InstallationNeeds needs_among(std::size_t index, const std::vector<ClusterApplication>& all, const Providers& providers,
                              const std::multimap<std::string, std::size_t>& deployers) {
  InstallationNeeds needs;
  const auto provider_of = [&](const std::string& key) { return providers.contains(key) ? providers.at(key) : index; };
  const Application& application = all[index].application;
  if (application.deployer) needs.hard.insert(provider_of(deployer_name(application.deployer->value)));
  needs.hard.erase(index);
  for (const DeployerReference& named : references_of_deployer(application)) {
    for (auto [entry, end] = deployers.equal_range(named.key()); entry != end && named.is_dependency(); ++entry)
      needs.hard.insert(*needs.dependencies.insert(entry->second).first);
  }
  for (const json& object : all[index].objects)
    needs.kinds.insert({provider_of("CRD " + api::text_at(object, "kind")),
                        provider_of("Namespace " + text_at(object, {"metadata", "namespace"}))});
  for (NamedByManifest& named : references_of(all[index].objects)) {
    NamedByManifest& kept = needs.objects[provider_of(qualified_name(named.kind, named.namespace_, named.name))];
    if (kept.kind != "Secret" && kept.kind != "ConfigMap") kept = std::move(named);
  }
  needs.kinds.erase(index);
  needs.objects.erase(index);
  return needs;
}

// Whether `later` is installed only when `first` is ready.
bool is_held_back_by(std::size_t later, std::size_t first, const std::vector<InstallationNeeds>& needs,
                     std::set<std::size_t>& seen) {
  return needs[later].dependencies.contains(first) || std::ranges::any_of(needs[later].hard, [&](std::size_t earlier) {
           return seen.insert(earlier).second && is_held_back_by(earlier, first, needs, seen);
         });
}

void report_endless_waits(std::size_t index, const std::vector<InstallationNeeds>& needs,
                          std::vector<ClusterApplication>& all) {
  const auto& deployer = all[index].application.deployer;
  if (!deployer) return;
  if (std::set<std::size_t> seen; is_held_back_by(index, index, needs, seen))
    all[index].findings.push_back(deployer_finding(*deployer, "/spec/dependsOn", FindingRule::kDeployTool,
                                                   "waits forever: dependsOn has a cycle",
                                                   "remove one of its entries"));
  const bool waits = deployer->value["kind"] == "HelmRelease"
                         ? field_of_deployer(*deployer, "/spec/install/disableWait") != true
                         : field_of_deployer(*deployer, "/spec/wait") == true;
  for (const auto& [provider, named] : needs[index].objects) {
    std::set<std::size_t> seen;
    if (!waits || (named.kind != "Secret" && named.kind != "ConfigMap") || named.user.starts_with("Ingress") ||
        named.user.starts_with("CronJob") || !is_held_back_by(provider, index, needs, seen))
      continue;
    all[index].findings.push_back(
        deployer_finding(*deployer, "/spec/wait", FindingRule::kDeployTool,
                         fmt::format("waits forever: the {} needs the {} {} of {}, which depends on it", named.user,
                                     named.kind, named.name, all[provider].application.name),
                         "move that object, or turn dependsOn around"));
  }
}

}  // namespace

void follow_references_of_deployers(const Repository& repository, const ProjectFile& project,
                                    std::vector<ClusterApplication>& all) {
  std::ranges::for_each(all, place_objects);
  Providers providers = providers_in(all);
  for (const json& object : with_namespaces(project.objects)) providers.emplace(deployer_name(object), 0);
  for (const Declaration& one : project.declarations)
    providers.emplace(qualified_name(one.kind, one.namespace_, one.name), 0);
  for (const ClusterApplication& one : all) {
    if (one.application.deployer) providers.emplace(deployer_name(one.application.deployer->value), 0);
  }
  const bool is_whole = std::ranges::all_of(all, &ClusterApplication::is_installed);
  for (ClusterApplication& one : all) {
    for (const DeployerReference& named : references_of_deployer(one.application)) {
      if (providers.contains(named.key()) || providers.contains(qualified_name(named.kind, "", named.name)) ||
          (named.namespace_.empty() && providers.contains(qualified_name(named.kind, "default", named.name))))
        continue;
      const std::string doubt = doubt_about(named, providers);
      const FileFinding found =
          deployer_finding(one.application.deployer.value(), named.pointer, FindingRule::kMissingObject,
                           "names the " + named.key() + ", which nothing deploys to its cluster", doubt);
      // All sources, or one, may come from `flux bootstrap`, and a setting that is written nowhere gets made-up values.
      const auto alike = providers.lower_bound(named.kind + " ");
      const bool is_missed = named.pointer.ends_with("Ref/name")
                                 ? alike != providers.end() && alike->first.starts_with(named.kind + " ") &&
                                       named.name != "flux-system" && !one.application.obstacle
                                 : repository.settings.contains(named.kind + "/" + named.name);
      if (!doubt.empty()) {
        one.findings.push_back(found);
      } else if (named.is_dependency() || (named.pointer.contains("healthChecks") ? is_whole : is_missed)) {
        one.left_out.push_back({LeftOut::Stage::kNotJudged, named.key(), "not-deployed", "", found.text,
                                "correct the name, or join the directories with `groups` in .kubeloop.yaml", found.path,
                                found.line});
      }
    }
  }
}

void sort_for_installation(std::vector<ClusterApplication>& all) {
  const Providers providers = providers_in(all);
  std::multimap<std::string, std::size_t> deployers;
  std::set<std::size_t> left;
  for (std::size_t i = 0; i < all.size(); left.insert(i++)) {
    if (const auto& deployer = all[i].application.deployer) deployers.emplace(deployer_name(deployer->value), i);
  }
  std::vector<InstallationNeeds> needs;
  needs.reserve(all.size());
  for (const std::size_t index : left) needs.push_back(needs_among(index, all, providers, deployers));
  for (const std::size_t index : left) report_endless_waits(index, needs, all);
  const auto is_left = [&left](std::size_t index) { return left.contains(index); };
  // Quotas and policies, which nothing names, are usually in applications without pods.
  const auto hindrance = [&](std::size_t index) {
    return std::tuple(
        std::ranges::any_of(needs[index].hard, is_left), std::ranges::any_of(needs[index].kinds, is_left),
        std::ranges::any_of(needs[index].objects, is_left, [](const auto& one) { return one.first; }),
        std::ranges::any_of(all[index].objects, [](const json& one) { return at(one, {"spec", "template"}); }));
  };
  std::vector<std::size_t> order;
  while (!left.empty()) left.erase(order.emplace_back(std::ranges::min(left, {}, hindrance)));
  std::vector<ClusterApplication> unsorted = std::exchange(all, {});
  for (const std::size_t index : order) all.push_back(std::move(unsorted[index]));
}

}  // namespace kubeloop::simulator
