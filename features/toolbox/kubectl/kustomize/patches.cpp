// Reads patches of both kinds, finds their targets, and applies them.
#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/kubectl/kustomize/steps.hpp"
#include "libs/api/patch/json_operations.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubectl::kustomize {
namespace {

// The parts of a patch's target are regular expressions. An object's first name and namespace match too.
std::vector<Resource*> select_targets(Build& build, const Json& selector, Resources& resources) {
  const auto test_of = [&](const char* part) {
    const std::string expression = text_at(selector, part);
    return build.compile(expression.empty() ? "" : "^(?:" + expression + ")$");
  };
  const auto is_group = test_of("group");
  const auto is_version = test_of("version");
  const auto is_kind = test_of("kind");
  const auto is_name = test_of("name");
  const auto is_namespace = test_of("namespace");
  build.count_comparisons(resources.size());
  std::vector<Resource*> targets;
  for (Resource& resource : resources) {
    const ResourceId id = resource.id();
    const ResourceId original = resource.original_id();
    if (is_kind(id.kind) && is_group(id.group) && is_version(id.version) &&
        (is_name(id.name) || is_name(original.name)) &&
        (is_namespace(id.effective_namespace()) || is_namespace(original.effective_namespace())) &&
        resource.has_metadata(selector))
      targets.push_back(&resource);
  }
  return targets;
}

Resource* named_target(Build& build, const Resource& patch, Resources& resources) {
  const auto found = build.find(resources, [key = patch.id().key()](const ResourceId& id) { return id.key() == key; });
  if (found.size() == 1) return found[0];
  give_up(fmt::format("{0} matches for Id {1}; failed to find unique target for patch {1}",
                      found.empty() ? "no" : "multiple", patch.id().text()));
}

void apply_merge_patch(Build& build, Json patch, const Json& options, const std::vector<Resource*>& targets,
                       Resources& resources) {
  const bool may_rename = json_at(options, "allowNameChange") == true;
  const bool may_change_kind = json_at(options, "allowKindChange") == true;
  for (Resource* target : targets) {
    const ResourceId id = target->id();
    if (may_rename || may_change_kind) build.remember_id(*target);
    patch["apiVersion"] = json_at(target->object, "apiVersion");
    merge_into(build, *target, patch);
    Json& object = target->object;
    if (object.is_null()) continue;
    if (!may_change_kind) object["kind"] = id.kind;
    if (!may_rename) object["metadata"]["name"] = id.name;
    object["metadata"]["namespace"] = id.namespace_;
    if (id.namespace_.empty()) object["metadata"].erase("namespace");
  }
  std::erase_if(resources, [](const Resource& resource) { return resource.object.is_null(); });
}

// Except in `patches` without a target, the labels and annotations of a patch become strings, even a null.
Json with_normal_metadata(Json patch) {
  for (const char* map : {"labels", "annotations"}) normalize_metadata(patch, map);
  return patch;
}

void apply_json_patch(Build& build, const Json& operations, Resource& target) {
  // Kustomize keeps an object's history in annotations, so a patch can add to them although the file has none.
  const bool has_history = target.is_generated || !target.earlier_ids.empty();
  if (has_history && is_nothing(json_at(target.object, "metadata.annotations")))
    target.object["metadata"]["annotations"] = Json::object();
  resolve_spellings(target.object);
  const std::size_t size_before = json_text(target.object).size();
  build.count_comparisons(operations.size() + size_before / sizeof(Json));
  auto patched = api::apply_json_operations(target.object, operations);
  if (!patched) give_up(patched.error());
  build.count_bytes(std::max(json_text(*patched).size(), size_before) - size_before);
  target.object = std::move(*patched);
  target.quoted.clear();
}

}  // namespace

void apply_patch(Build& build, const Json& entry, bool is_legacy, Resources& resources) {
  const std::string path = text_at(entry, "path");
  const std::string inline_text(trim(text_at(entry, "patch")));
  if (path.empty() == inline_text.empty()) give_up("must specify one of patch and path");
  if (is_legacy && text_at(entry, "target.name").empty()) give_up("must specify the target name");
  const std::string text = path.empty() ? inline_text : build.read(path);
  const std::string name = path.empty() ? "the inline patch" : path;
  const bool has_target = entry.contains("target");
  const auto documents = read_yaml(build.shell, text, name);
  if (!documents.empty() && documents[0].is_array()) {
    if (!has_target) give_up("must specify a target for JSON patch " + name);
    for (Resource* target : select_targets(build, entry["target"], resources)) {
      if (!is_legacy) build.remember_id(*target);
      apply_json_patch(build, documents[0], *target);
    }
    return;
  }
  if (is_legacy) give_up(name + " is not a list of JSON patch operations");
  const Resources patches = build.parse_resources(text, name);
  if (patches.empty()) give_up("patch appears to be empty: " + name);
  if (has_target && patches.size() > 1)
    give_up("Multiple Strategic-Merge Patches in one `patches` entry is not allowed to set `patches.target` field");
  for (const Resource& patch : patches) {
    const auto targets = has_target ? select_targets(build, entry["target"], resources)
                                    : std::vector{named_target(build, patch, resources)};
    apply_merge_patch(build, has_target ? with_normal_metadata(patch.object) : patch.object, json_at(entry, "options"),
                      targets, resources);
  }
}

void apply_legacy_merge_patches(Build& build, const Json& entries, Resources& resources) {
  Resources patches;
  for (const std::string entry : entries) {
    const bool is_inline = entry.contains('\n') || entry.starts_with('{');
    std::ranges::move(
        build.parse_resources(is_inline ? entry : build.read(entry), is_inline ? "the inline patch" : entry),
        std::back_inserter(patches));
  }
  if (patches.empty() && !entries.empty()) give_up("patch appears to be empty: " + json_text(entries));
  for (const Resource& patch : patches)
    apply_merge_patch(build, with_normal_metadata(patch.object), {}, {named_target(build, patch, resources)},
                      resources);
}

}  // namespace kubeloop::kubelet_sim::kubectl::kustomize
