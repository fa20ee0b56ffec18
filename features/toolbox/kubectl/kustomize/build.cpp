// Builds a kustomization from its files, bases and components, puts the objects in order, and prints them.
#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/kubectl/kustomize/kustomize.hpp"
#include "features/toolbox/kubectl/kustomize/steps.hpp"
#include "features/toolbox/stand_in_downloads.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim::kubectl::kustomize {
namespace {

constexpr std::string_view kFirstKinds =
    "Namespace ResourceQuota StorageClass CustomResourceDefinition ServiceAccount PodSecurityPolicy Role ClusterRole "
    "RoleBinding ClusterRoleBinding ConfigMap Secret Endpoints Service LimitRange PriorityClass PersistentVolume "
    "PersistentVolumeClaim Deployment StatefulSet CronJob PodDisruptionBudget";
constexpr std::string_view kLastKinds = "MutatingWebhookConfiguration ValidatingWebhookConfiguration";

// What a kustomization hands to the one that includes it.
struct Accumulation {
  Resources resources;
  Configuration configuration;
  Json variables = Json::object();

  void add_variable(const Json& variable) {
    if (!variables.emplace(text_at(variable, "name"), variable).second)
      give_up(fmt::format("var '{}' already encountered", text_at(variable, "name")));
  }
};

// Specs for a type come first, so that in the next merge they hide those with the same path for all types.
void add_configuration(Build& build, Configuration& configuration, const Configuration& more) {
  for (const auto& [key, specs] : more) {
    add_field_specs(build, configuration[key], specs);
    std::ranges::stable_partition(configuration[key], [](const FieldSpec& spec) { return !spec.type.kind.empty(); });
  }
}

// Without the many built-in references, which only the end of the build needs.
Configuration read_configuration(Build& build, const Json& paths) {
  Configuration configuration;
  for (const auto& [key, specs] : built_in_configuration()) {
    if (!key.ends_with("Reference")) configuration[key] = specs;
  }
  for (const Json& path : paths) {
    const Json file = read_typed_file(build, path, "Configuration");
    for (const auto& member : file.items()) {
      if (member.key() != "nameReference")
        add_configuration(build, configuration, {{member.key(), parse_field_specs(member.value())}});
    }
    for (const Json& entry : json_at(file, "nameReference"))
      add_field_specs(build, configuration["nameReference"],
                      parse_field_specs(json_at(entry, "fieldSpecs"), pattern_of(entry)));
  }
  return configuration;
}

void check_unique(Build& build, const Resources& resources) {
  build.count_comparisons(resources.size());
  std::set<std::string> keys;
  for (const Resource& resource : resources) {
    if (!keys.insert(resource.id().key()).second)
      give_up("may not add resource with an already registered id: " + resource.id().text());
  }
}

void enter_directory(Build& build, const std::string& path) {
  const std::string directory = build.resolve(path);
  if (!build.shell.has_folder(directory)) give_up(fmt::format("'{}' must be a directory, not a file", path));
  if (!build.directories.empty() && path.starts_with('/'))
    give_up(fmt::format("new root '{}' cannot be absolute", path));
  for (const std::string& visited : build.directories) {
    if (is_within(visited, directory))
      give_up(fmt::format("cycle detected: candidate root '{}' contains visited root '{}'", directory, visited));
  }
  if (build.directories.size() == kMaxNesting)
    give_up(fmt::format("kubeloop: kustomizations are nested more than {} levels deep", kMaxNesting));
  build.directories.push_back(directory);
}

void accumulate(Build& build, const Json& kustomization, Accumulation& result);

// A base begins with nothing, whereas a component works on what `result` already has.
void accumulate_directory(Build& build, const std::string& path, bool is_component, Accumulation& result) {
  enter_directory(build, path);
  const auto refusal = refusal_of([&] {
    const Json kustomization = read_kustomization(build);
    if ((text_at(kustomization, "kind") == "Component") != is_component)
      give_up(is_component ? "expected kind 'Component'" : "expected kind != 'Component'");
    accumulate(build, kustomization, result);
  });
  if (refusal) give_up(fmt::format("accumulating resources from '{}': {}", path, refusal->message));
  build.directories.pop_back();
}

void accumulate(Build& build, const Json& kustomization, Accumulation& result) {
  for (const std::string& path : kustomization.value("resources", Words())) {
    Accumulation base;
    if (build.shell.has_folder(build.resolve(path))) {
      accumulate_directory(build, path, false, base);
    } else {
      base.resources = build.parse_resources(build.read(path), path);
    }
    std::ranges::move(base.resources, std::back_inserter(result.resources));
    add_configuration(build, result.configuration, base.configuration);
    for (const Json& variable : base.variables) result.add_variable(variable);
  }
  check_unique(build, result.resources);
  add_configuration(build, result.configuration, read_configuration(build, json_at(kustomization, "configurations")));
  run_generators(build, kustomization, result.resources);
  for (const Json& path : json_at(kustomization, "components")) accumulate_directory(build, path, true, result);
  run_transformers(build, kustomization, result.configuration, result.resources);
  for (const Json& variable : json_at(kustomization, "vars")) {
    bind_variable(build, variable, result.resources);
    result.add_variable(variable);
  }
}

// By the rank of the kind, then by group, version, kind, namespace and name.
void sort_resources(const Json& options, Resources& resources) {
  if (!options.is_null() && !is_in_list(text_at(options, "order"), "fifo legacy"))
    give_up("the field 'sortOptions.order' must be one of [fifo, legacy]");
  if (text_at(options, "order") == "fifo") return;
  const Json defaults{{"orderFirst", split(kFirstKinds, ' ')}, {"orderLast", split(kLastKinds, ' ')}};
  const Json& lists = options.contains("legacySortOptions") ? options["legacySortOptions"] : defaults;
  std::map<std::string, std::ptrdiff_t> ranks;
  std::ptrdiff_t rank = -std::ssize(json_at(lists, "orderFirst"));
  for (const Json& kind : json_at(lists, "orderFirst")) ranks[kind] = rank++;
  for (const Json& kind : json_at(lists, "orderLast")) ranks[kind] = ++rank;
  std::multimap<std::tuple<std::ptrdiff_t, std::string, std::string>, Resource> sorted;
  for (Resource& resource : resources) {
    const ResourceId id = resource.id();
    sorted.emplace(
        std::tuple(ranks[id.kind], fmt::format("{}_{}_{}", id.group.empty() ? "~G" : id.group, id.version, id.kind),
                   fmt::format("{}|{}", id.namespace_.empty() ? "~X" : id.namespace_, id.name)),
        std::move(resource));
  }
  resources.clear();
  for (auto& entry : sorted) resources.push_back(std::move(entry.second));
}

}  // namespace

std::string build_directory(Shell& shell, const std::string& directory, bool may_read_outside) {
  if (const auto* entry = stand_ins::find_address(&stand_ins::Entry::kustomizations, directory))
    return stand_ins::manifest_of(shell, *entry, directory);
  Build build(shell, may_read_outside);
  enter_directory(build, directory);
  const Json kustomization = read_kustomization(build);
  Accumulation result;
  accumulate(build, kustomization, result);
  Configuration configuration = built_in_configuration();
  for (const char* key : {"nameReference", "varReference"})
    add_field_specs(build, configuration[key], result.configuration[key]);
  append_hashes(build, result.resources);
  update_references(build, configuration["nameReference"], result.resources);
  expand_variables(build, result.variables, configuration["varReference"], result.resources);
  check_unique(build, result.resources);
  sort_resources(json_at(kustomization, "sortOptions"), result.resources);
  std::string text;
  for (Resource& resource : result.resources) {
    normalize_metadata(resource.object, "annotations");
    const Json annotations = resource.object["metadata"].value("annotations", Json::object());
    if (annotations.value("config.kubernetes.io/local-config", "false") != "false") continue;
    resolve_spellings(resource.object);
    text += concatenated({before_any("---\n", text), api::to_yaml(resource.object)});
  }
  return text;
}

}  // namespace kubeloop::kubelet_sim::kubectl::kustomize
