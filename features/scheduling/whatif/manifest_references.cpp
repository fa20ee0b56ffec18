// Checks the references within the manifests of --apply alone. An object that they lack may exist in the
// cluster, so only a reference into an object that they have can be wrong. Declared in whatif.hpp.
#include <fmt/format.h>

#include <utility>

#include "clusters/spec/object_reference.hpp"
#include "features/manifests/references/references.hpp"
#include "features/scheduling/whatif/whatif.hpp"

namespace kubeloop::simulator {
namespace {

using diagnosis::Part;
using nlohmann::json;

// Each with its namespace, as the API server would store it.
std::vector<json> manifests_as_stored(const WhatIfQuestion& question) {
  std::vector<json> stored = question.manifests;
  for (json& manifest : stored) {
    if (Part(manifest).space().empty())
      manifest["metadata"]["namespace"] = question.namespace_.empty() ? "default" : question.namespace_;
  }
  return stored;
}

Weakness weakness_of_reference(const Part& manifest, const RootCause& cause) {
  Weakness weakness{.standing = cause.is_warning ? Standing::kWarning : Standing::kFails,
                    .object = manifest.kind() + " " + names_in_dump(*manifest),
                    .metric = kReferenceMetric,
                    .value = 1};
  weakness.text = weakness.object + (cause.is_warning ? " may have a wrong reference" : " has a wrong reference");
  weakness.problem = weakness.text + ": " + cause.text;
  weakness.cause = {finding_rule_id(cause.rule), cause.text, faulty_field_name(cause.fields.front()), cause.remedy};
  return weakness;
}

}  // namespace

std::vector<Weakness> wrong_references(const WhatIfQuestion& question) {
  const std::vector<json> stored = manifests_as_stored(question);
  const ListStored list_stored = [&stored](const std::string& plural, const std::string& space) {
    json listed = json::array();
    const auto resource = find_resource(plural);
    for (const json& one : stored) {
      if (!resource || is_custom_object(one) || Part(one).kind() != resource->kind) continue;
      if (!resource->is_namespaced || Part(one).space() == space) listed.push_back(one);
    }
    return listed;
  };
  diagnosis::Evidence evidence({}, std::vector<Part>(stored.begin(), stored.end()), {}, false);
  std::vector<Weakness> found;
  for (const json& manifest : stored) {
    if (annotation_of(manifest, "helm.sh/hook").contains("test")) continue;
    auto causes = references::check_references(evidence, Part(manifest), references::Knowledge::kManifestsOnly);
    while (!evidence.is_complete()) {
      evidence.fill(list_stored);
      causes = references::check_references(evidence, Part(manifest), references::Knowledge::kManifestsOnly);
    }
    for (const RootCause& cause : causes) found.push_back(weakness_of_reference(Part(manifest), cause));
  }
  return found;
}

}  // namespace kubeloop::simulator
