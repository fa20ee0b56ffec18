// Field specs say where in which kinds Kustomize sets labels, follows references and so on. There are built-in ones,
// and the files in `configurations` add more.
#pragma once
#include "features/toolbox/kubectl/kustomize/resource.hpp"

namespace kubeloop::kubelet_sim::kubectl::kustomize {

struct FieldSpec {
  ResourceId type;  // a pattern
  Words path;       // it passes through lists
  bool creates = false;
  ResourceId referenced_type{};  // only in nameReference
};
using FieldSpecs = std::vector<FieldSpec>;
// By the keys of a configuration file: commonLabels, images, nameReference and others.
using Configuration = std::map<std::string, FieldSpecs>;

const Configuration& built_in_configuration();
// From a list of {group, version, kind, path, create}.
FieldSpecs parse_field_specs(const Json& list, const ResourceId& referenced_type = {});
// Appends those for which `specs` has no entry with that path and a matching type.
void add_field_specs(Build& build, FieldSpecs& specs, const FieldSpecs& more);
// Splits at each separator that does not follow a backslash.
Words split_path(std::string_view path, char separator);

using FieldVisitor = std::function<void(const FieldSpec& spec, Json& field)>;
// Visits the fields that are not null. With `may_create`, a spec that creates its field also visits it as null.
void visit_fields(Build& build, Resource& resource, const FieldSpecs& specs, bool may_create,
                  const FieldVisitor& visit);

}  // namespace kubeloop::kubelet_sim::kubectl::kustomize
