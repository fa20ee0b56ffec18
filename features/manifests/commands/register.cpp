// Defines the options that `kubeloop run` has for manifests, and registers its parts.
#include "features/manifests/commands/register.hpp"

#include "features/manifests/commands/manifest_commands.hpp"
#include "features/manifests/provided/project_file.hpp"

namespace kubeloop::cli {
namespace {

void define_manifest_options(CommandLine& command, ManifestOptions& options) {
  command.add("--then", options.next, "then apply this updated version; may be repeated").named("PATH").repeatable();
  command.add("-f,--values", options.values, "charts: a file of values; may be repeated").named("FILE").repeatable();
  auto nodes = command.add("--nodes", options.nodes, "number of nodes for manifests (default: 3)").in_range(0, 5000);
  command.begin_group("Run manifests and charts");
  command.add("-n,--namespace", options.namespace_, "the namespace for objects that do not specify one").named("NAME");
  command.add("--release-name", options.release_name, "charts: the name of the release").named("NAME");
  command.add("--deployed-by", options.deployed_by, "follow the rules of kubectl, helm3, helm4, flux or argocd")
      .named("TOOL");
  command.add("--stdin-filename", options.stdin_filename, "the file, chart or kustomization that a pipe comes from")
      .named("PATH");
  command.add("--cluster-config", options.cluster_file, "a file that describes the nodes, as for `up`").excludes(nodes);
  command.add("--exclude", options.excluded, "in a repository: leave out this path or pattern; may be repeated")
      .named("PATH")
      .repeatable();
  command.add("--helm-option", options.helm_options, "an option for `helm template`: --helm-option=--set-string=tag=1")
      .named("OPTION")
      .repeatable();
  command.add("--kustomize-option", options.kustomize_options, "likewise for `kubectl kustomize`: --enable-helm")
      .named("OPTION")
      .repeatable();
  command.add("--image", options.images, "assume that this image exists; may be repeated").named("IMAGE").repeatable();
  command.add("--project", options.project_file, "read this file instead of ./.kubeloop.yaml").named("FILE");
  command.add("--declare", options.declares, "add to .kubeloop.yaml what the manifests need, and what is left out");
  command.add("--save", options.save_to, "save the run as a scenario, to edit it").named("FILE");
}

Result<void> check_project_file(const std::string& path) {
  const auto project = simulator::load_project_file(path, false);
  if (!project) return failure(project.error());
  return {};
}

}  // namespace

void register_manifests_commands(CommandFeatures& features) {
  features.manifests = ManifestRuns{.define_options = define_manifest_options,
                                    .run_if_repository = run_if_repository,
                                    .scenario_of = scenario_of_manifests,
                                    .account_for_files = account_for_files,
                                    .declare = declare_what_is_missing,
                                    .point_to_declare = point_to_declare,
                                    .check_project_file = check_project_file};
}

}  // namespace kubeloop::cli
