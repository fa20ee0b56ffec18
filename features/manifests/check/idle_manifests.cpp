// Looks at the kinds, and at the field names of custom resources.
#include "features/manifests/check/idle_manifests.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string>

#include "clusters/spec/cluster_view.hpp"
#include "features/manifests/find/repository.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/resource.hpp"
#include "libs/api/schema/custom_groups.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/diagnosis/workload_state.hpp"

namespace kubeloop::simulator {
namespace {

bool speaks_of_pods(const nlohmann::json& value) {
  for (const char* key : {"containers", "image", "imageName", "replicas", "instances", "chart"}) {
    if (value.contains(key)) return true;
  }
  return value.is_structured() && std::any_of(value.begin(), value.end(), speaks_of_pods);
}

bool may_make_pods(const nlohmann::json& object) {
  const std::string& version = api::text_at(object, "apiVersion");
  // These only describe pods, or lead to applications that are listed by themselves.
  return !is_deployer(object) && !version.contains(".fluxcd.io/") && !version.contains("kyverno.io/") &&
         speaks_of_pods(api::member_of(object, "spec"));
}

}  // namespace

std::optional<FileFinding> no_workload_finding(const Manifests& manifests, bool is_in_repository) {
  const Manifest* custom = nullptr;
  for (const auto& manifest : manifests) {
    const nlohmann::json& object = manifest->document.value;
    if (!api::is_custom_group(api::group_of(api::text_at(object, "apiVersion")))) {
      if (is_workload_resource(to_lower(api::text_at(object, "kind")) + "s")) return std::nullopt;
    } else if (!is_in_repository || may_make_pods(object)) {
      custom = custom == nullptr ? manifest.get() : custom;
    }
  }
  if (custom == nullptr) return std::nullopt;
  const nlohmann::json& object = custom->document.value;
  const SourceLine place = origin_of_field(*custom, "/kind").written;
  return FileFinding{FindingRule::kNoWorkload,
                     place.file,
                     place.line,
                     fmt::format("no workload ran, and no controller for the {} {} is simulated",
                                 api::text_at(object, "kind"), text_at(object, {"metadata", "name"})),
                     "check the manifests that it stands for, or ignore this rule",
                     true,
                     custom->helm_template};
}

}  // namespace kubeloop::simulator
