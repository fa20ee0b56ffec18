// The steps of a build, which build.cpp runs in Kustomize's order. A parameter `kustomization` is a result of
// read_kustomization(). All of them give up (flags.hpp) on an error.
#pragma once
#include "features/toolbox/kubectl/kustomize/field_specs.hpp"

namespace kubeloop::kubelet_sim::kubectl::kustomize {

// kustomization.cpp
// That of the present directory: checked, without null members, and with `bases` and `imageTags` under their new keys.
Json read_kustomization(Build& build);
// A file of the type "Configuration" or "Replacement", checked in the same way. The latter may also be a list.
Json read_typed_file(Build& build, const std::string& path, std::string_view type);

// generators.cpp
void run_generators(Build& build, const Json& kustomization, Resources& resources);
void append_hashes(Build& build, Resources& resources);

// patches.cpp
// An entry of `patches`, or of `patchesJson6902` if `is_legacy`.
void apply_patch(Build& build, const Json& entry, bool is_legacy, Resources& resources);
// Each entry of `patchesStrategicMerge` is a path, or the patch itself.
void apply_legacy_merge_patches(Build& build, const Json& entries, Resources& resources);

// strategic_merge.cpp
// The object becomes null if the patch deletes it.
void merge_into(Build& build, Resource& resource, const Json& patch);

// transformers.cpp
// Everything from the patches to the replacements.
void run_transformers(Build& build, const Json& kustomization, Configuration& configuration, Resources& resources);

// references.cpp
// Gives each reference to an earlier name of an object its present name.
void update_references(Build& build, const FieldSpecs& specs, Resources& resources);

// replacements.cpp
void apply_replacements(Build& build, const Json& entries, Resources& resources);
// Marks the object that an entry of `vars` refers to.
void bind_variable(Build& build, const Json& variable, Resources& resources);
// Replaces each $(NAME). `variables` has the entries of `vars` by their names.
void expand_variables(Build& build, const Json& variables, const FieldSpecs& specs, Resources& resources);

}  // namespace kubeloop::kubelet_sim::kubectl::kustomize
