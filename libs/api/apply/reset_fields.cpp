// The table of the resources whose writes leave alone other fields than `status` or `spec`.
#include "libs/api/apply/reset_fields.hpp"

#include <algorithm>
#include <vector>

#include "libs/base/text.hpp"

namespace kubeloop::api {
namespace {

// From paths such as "spec metadata.labels". "*" stands for any item of a list.
FieldSet fields_at_paths(std::string_view paths) {
  FieldSet out;
  if (paths.empty()) return out;
  for (const auto path : split(paths, ' ')) {
    FieldSet* at = &out;
    for (const auto name : split(path, '.')) at = &at->inside[name == "*" ? "*" : "f:" + std::string(name)];
    at->has_itself = true;
  }
  return out;
}

struct ResetRule {
  std::string_view resource, subresource;
  FieldSet reset;
  FieldSet only;  // if not empty, the write changes nothing else

  ResetRule(std::string_view its_resource, std::string_view its_subresource, std::string_view reset_paths,
            std::string_view only_paths = "")
      : resource(its_resource),
        subresource(its_subresource),
        reset(fields_at_paths(reset_paths)),
        only(fields_at_paths(only_paths)) {}
};

// The rule that a feature gate puts in place of the usual one; null if there is none.
const ResetRule* find_gated_reset_rule(const KindInfo& kind, std::string_view subresource) {
  static const std::vector<std::pair<std::string_view, ResetRule>> kRules{
      {"CRDStatusResetFields", {"", "status", "spec metadata"}},  // all custom kinds
      {"CRDStatusResetFields", {"customresourcedefinitions.apiextensions.k8s.io", "status", "spec"}},
      {"ServiceCIDRStatusFieldWiping", {"servicecidrs.networking.k8s.io", "", "status"}},
      {"ServiceCIDRStatusFieldWiping", {"servicecidrs.networking.k8s.io", "status", "spec metadata"}},
  };
  const std::string_view resource = kind.custom != nullptr ? std::string_view() : kind.group_resource();
  for (const auto& [gate, rule] : kRules) {
    if (rule.resource == resource && rule.subresource == subresource && kind.gates.is_on(gate)) return &rule;
  }
  return nullptr;
}

const ResetRule& find_reset_rule(const KindInfo& kind, std::string_view subresource) {
  if (const ResetRule* gated = find_gated_reset_rule(kind, subresource)) return *gated;
  static const std::vector<ResetRule> kRules{
      {"apiservices.apiregistration.k8s.io", "status", "spec metadata"},
      {"certificatesigningrequests.certificates.k8s.io", "", "spec status"},
      {"certificatesigningrequests.certificates.k8s.io", "approval", "spec status.certificate"},
      {"certificatesigningrequests.certificates.k8s.io", "status", "spec status.conditions"},
      {"customresourcedefinitions.apiextensions.k8s.io", "status", "spec metadata"},
      {"deployments.apps", "status", "spec metadata.labels"},
      {"flowschemas.flowcontrol.apiserver.k8s.io", "status", "spec metadata"},
      {"pods", "ephemeralcontainers", "", "spec.ephemeralContainers"},
      {"pods", "resize", "",
       "spec.containers.*.resources spec.containers.*.resizePolicy spec.initContainers.*.resources "
       "spec.initContainers.*.resizePolicy"},
      {"pods", "status", "spec metadata.deletionTimestamp metadata.ownerReferences"},
      {"prioritylevelconfigurations.flowcontrol.apiserver.k8s.io", "status", "spec metadata"},
      {"resourceclaims.resource.k8s.io", "status", "spec metadata"},
      {"servicecidrs.networking.k8s.io", "", ""},
      {"servicecidrs.networking.k8s.io", "status", ""},
      {"validatingadmissionpolicies.admissionregistration.k8s.io", "status", "spec metadata"},
      {"volumeattachments.storage.k8s.io", "status", "spec metadata"},
  };
  static const ResetRule kNothing("", "", ""), kStatus("", "", "status"), kSpec("", "", "spec");
  for (const ResetRule& rule : kRules) {
    if (rule.resource == kind.group_resource() && rule.subresource == subresource) return rule;
  }
  if (std::ranges::find(kind.subresources, "status", &SubresourceInfo::name) == kind.subresources.end()) {
    return kNothing;
  }
  return subresource == "status" ? kSpec : kStatus;
}

void remove_with_parts(FieldSet& fields, const FieldSet& removed) {
  for (const auto& [step, part] : removed.inside) {
    const auto found = fields.inside.find(step);
    if (found == fields.inside.end()) continue;
    remove_with_parts(found->second, part);
    if (part.has_itself || found->second.is_empty()) fields.inside.erase(found);
  }
}

// The fields on the way to those of `pattern`, and all inside of these.
FieldSet fields_matching(const FieldSet& fields, const FieldSet& pattern) {
  if (pattern.has_itself) return fields;
  FieldSet out;
  out.has_itself = fields.has_itself;
  for (const auto& [step, part] : fields.inside) {
    const FieldSet& inside = pattern.at(pattern.inside.contains("*") ? "*" : step);
    if (!inside.is_empty()) out.put(step, fields_matching(part, inside));
  }
  return out;
}

}  // namespace

const FieldSet& reset_fields(const KindInfo& kind, std::string_view subresource) {
  return find_reset_rule(kind, subresource).reset;
}

void drop_reset_fields(const KindInfo& kind, std::string_view subresource, FieldSet& fields) {
  if (fields.is_empty()) return;
  const ResetRule& rule = find_reset_rule(kind, subresource);
  remove_with_parts(fields, rule.reset);
  if (!rule.only.is_empty()) fields = fields_matching(fields, rule.only);
}

}  // namespace kubeloop::api
