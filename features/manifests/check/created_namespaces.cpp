// Compares the namespaces that an application uses with those of the whole repository.
#include "features/manifests/check/created_namespaces.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "clusters/spec/cluster_view.hpp"
#include "features/manifests/find/deployer_mistakes.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/names.hpp"
#include "libs/base/printable.hpp"

namespace kubeloop::simulator {
namespace {

bool creates_its_namespace(const nlohmann::json& deployer) {
  const auto& spec = api::member_of(deployer, "spec");
  const auto& options = api::member_of(api::member_of(spec, "syncPolicy"), "syncOptions");
  return api::member_of(api::member_of(spec, "install"), "createNamespace") == true ||
         std::find(options.begin(), options.end(), "CreateNamespace=true") != options.end();
}

}  // namespace

std::optional<std::set<std::string>> namespaces_created_by(const std::vector<FoundApplication>& all) {
  std::set<std::string> created;
  for (const FoundApplication& found : all) {
    for (const SharedObject& shared : found.contents.shared) {
      if (shared.kind == "Namespace") created.insert(shared.name);
    }
  }
  if (created.empty()) return std::nullopt;
  created.insert({"default", "kube-system", "kube-public", "kube-node-lease", "flux-system", "argocd"});
  for (const auto& [application, contents] : all) {
    if (application.deployer && creates_its_namespace(application.deployer->value))
      created.insert(application.namespace_);
  }
  return created;
}

UncreatedNamespaces uncreated_namespaces(const Application& application, const std::vector<nlohmann::json>& objects,
                                         std::set<std::string> created, const ProjectFile& project) {
  UncreatedNamespaces found;
  if (!application.deployer) return found;
  for (const Declaration& declared : project.declarations) {
    if (declared.kind == "Namespace") created.insert(declared.name);
  }
  for (const auto& object : project.objects) {
    if (api::text_at(object, "kind") == "Namespace") created.insert(text_at(object, {"metadata", "name"}));
  }
  std::set<std::string> used = {application.namespace_};
  for (const auto& object : objects) used.insert(text_at(object, {"metadata", "namespace"}));
  const WrittenObject& deployer = *application.deployer;
  for (const std::string& name : used) {
    if (created.contains(name) || name.contains(kMadeUpValue) || !api::check_dns1123_label(name).empty()) continue;
    const std::string doubt = typo_doubt(name, {created.begin(), created.end()});
    const int line = std::max({deployer.line, line_of_deployer_field(deployer, "/spec/targetNamespace"),
                               line_of_deployer_field(deployer, "/spec/destination/namespace")});
    found.warnings.push_back(
        {FindingRule::kMissingObject, shown_path(deployer.file), line,
         printable_line(fmt::format("{} deploys into the namespace {}, which nothing in this repository creates",
                                    deployer_name(deployer.value), name)),
         doubt.empty() ? "add that Namespace, or declare it in .kubeloop.yaml" : doubt});
    found.needs.push_back({.kind = "Namespace",
                           .namespace_ = "",
                           .name = name,
                           .users = {deployer_name(deployer.value)},
                           .doubt = doubt});
  }
  return found;
}

}  // namespace kubeloop::simulator
