// Sets the namespace, name prefix and suffix, labels, annotations, replicas and images, and runs all transformers of a
// kustomization in their order.
#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/kubectl/kustomize/steps.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubectl::kustomize {
namespace {

void set_namespace(Build& build, const std::string& name, FieldSpecs specs, Resources& resources) {
  if (name.empty()) return;
  std::erase_if(specs, [](const FieldSpec& spec) {
    return spec.path == Words{"metadata", "namespace"} ||
           (spec.type.kind.ends_with("RoleBinding") && spec.path == Words{"subjects", "namespace"});
  });
  for (Resource& resource : resources) {
    const ResourceId id = resource.id();
    build.remember_id(resource);
    if (!id.is_cluster_scoped()) build.set_text(resource.object["metadata"]["namespace"], name);
    if (is_in_list(id.kind, "RoleBinding ClusterRoleBinding") && json_at(resource.object, "subjects").is_array()) {
      for (Json& subject : resource.object["subjects"]) {
        if (text_at(subject, "name") == "default") build.set_text(subject["namespace"], name);
      }
    }
    visit_fields(build, resource, specs, true, [&](const FieldSpec&, Json& field) { build.set_text(field, name); });
  }
}

void extend_names(Build& build, const std::string& text, bool is_prefix, const FieldSpecs& specs,
                  Resources& resources) {
  if (text.empty()) return;
  for (Resource& resource : resources) {
    const ResourceId id = resource.original_id();
    const bool is_api_service = id.kind == "APIService" && id.group == "apiregistration.k8s.io";
    if (is_api_service || is_in_list(id.kind, "CustomResourceDefinition Namespace")) continue;
    build.remember_id(resource);
    (is_prefix ? resource.prefixes : resource.suffixes).push_back(text);
    visit_fields(build, resource, specs, true, [&](const FieldSpec&, Json& field) {
      const std::string old = field.is_null() ? "" : scalar_text(field);
      build.set_text(field, is_prefix ? text + old : old + text);
    });
  }
}

void add_pairs(Build& build, const Json& pairs, const FieldSpecs& specs, Resources& resources) {
  if (pairs.empty()) return;
  for (Resource& resource : resources) {
    visit_fields(build, resource, specs, true, [&](const FieldSpec&, Json& map) {
      build.count_value(pairs);
      map.update(pairs);
    });
  }
}

FieldSpecs label_specs(Build& build, const Json& entry, Configuration& configuration) {
  FieldSpecs specs = parse_field_specs(json_at(entry, "fields"));
  add_field_specs(build, specs, configuration["labels"]);
  if (entry.value("includeSelectors", false)) {
    add_field_specs(build, specs, configuration["commonLabels"]);
    return specs;
  }
  if (entry.value("includeTemplates", false)) add_field_specs(build, specs, configuration["templateLabels"]);
  add_field_specs(build, specs, {{{}, {"metadata", "labels"}, true}});
  return specs;
}

void set_replicas(Build& build, const Json& entry, const FieldSpecs& specs, Resources& resources) {
  const std::string name = text_at(entry, "name");
  const auto found = build.find(resources, [&](const ResourceId& id) {
    return id.name == name && std::ranges::any_of(specs, [&](const FieldSpec& spec) { return id.has_type(spec.type); });
  });
  if (found.empty()) give_up(fmt::format("resource with name {} does not match a kind that has replicas", name));
  for (Resource* resource : found)
    visit_fields(build, *resource, specs, true,
                 [&](const FieldSpec&, Json& field) { field = integer_at(entry, "count"); });
}

std::string changed_image(const std::string& image, const Json& entry) {
  const std::string before_digest = image.substr(0, image.find('@'));
  const auto colon = before_digest.find(':', before_digest.contains('/') ? before_digest.find('/') : 0);
  std::string name = text_at(entry, "newName");
  std::string tag = text_at(entry, "newTag");
  std::string digest = text_at(entry, "digest");
  if (name.empty()) name = before_digest.substr(0, colon);
  if (tag.empty() && digest.empty()) {
    const std::string suffix = text_at(entry, "tagSuffix");
    tag = (colon == image.npos ? "" : before_digest.substr(colon + 1)) + suffix;
    if (suffix.empty() && image.contains('@')) digest = image.substr(before_digest.size() + 1);
  }
  return concatenated({name, before_any(":", tag), tag, before_any("@", digest), digest});
}

// Finds lists of containers at any depth, so that custom kinds need no field spec.
void visit_images(Build& build, Json& node, const std::function<void(Json&)>& visit) {
  if (!node.is_structured()) return;
  build.count_comparisons(1);
  for (Json& member : node) visit_images(build, member, visit);
  for (const char* list : {"containers", "initContainers"}) {
    if (!json_at(node, list).is_array()) continue;
    for (Json& container : node[list]) {
      if (container.contains("image")) visit(container["image"]);
    }
  }
}

void set_images(Build& build, const Json& entry, const FieldSpecs& specs, Resources& resources) {
  const auto is_wanted = build.compile("^" + text_at(entry, "name") + R"((:[\w.{}-]*)?(@sha256:[\w.{}-]*)?$)");
  const auto change = [&](Json& image) {
    if (is_wanted(scalar_text(image))) build.set_text(image, changed_image(scalar_text(image), entry));
  };
  for (Resource& resource : resources) {
    if (resource.id().kind == "CustomResourceDefinition") continue;
    // Most images are found in both ways. As in Kustomize, they then get a tagSuffix twice.
    visit_images(build, resource.object, change);
    visit_fields(build, resource, specs, false, [&](const FieldSpec&, Json& image) { change(image); });
  }
}

}  // namespace

void run_transformers(Build& build, const Json& kustomization, Configuration& configuration, Resources& resources) {
  const auto field = [&](const char* name) -> const Json& { return json_at(kustomization, name); };
  apply_legacy_merge_patches(build, field("patchesStrategicMerge"), resources);
  for (const Json& entry : field("patches")) apply_patch(build, entry, false, resources);
  set_namespace(build, text_at(kustomization, "namespace"), configuration["namespace"], resources);
  extend_names(build, text_at(kustomization, "namePrefix"), true, configuration["namePrefix"], resources);
  extend_names(build, text_at(kustomization, "nameSuffix"), false, configuration["nameSuffix"], resources);
  for (const Json& entry : field("labels"))
    add_pairs(build, json_at(entry, "pairs"), label_specs(build, entry, configuration), resources);
  for (const char* key : {"commonLabels", "commonAnnotations"})
    add_pairs(build, field(key), configuration[key], resources);
  for (const Json& entry : field("patchesJson6902")) apply_patch(build, entry, true, resources);
  for (const Json& entry : field("replicas")) set_replicas(build, entry, configuration["replicas"], resources);
  for (const Json& entry : field("images")) set_images(build, entry, configuration["images"], resources);
  apply_replacements(build, field("replacements"), resources);
}

}  // namespace kubeloop::kubelet_sim::kubectl::kustomize
