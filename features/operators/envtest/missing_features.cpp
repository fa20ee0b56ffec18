// Tries each setting of the two flags on the parsers of the API server.
#include "features/operators/envtest/missing_features.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "apiserver/hub/feature_gates.hpp"
#include "libs/api/flags/feature_gates.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator {
namespace {

// What api/alpha and api/beta turn on in Kubernetes. Source: pkg/controlplane/instance.go, without the versions whose
// kinds are all removed.
std::string alpha_apis(KubernetesRelease release) {
  return fmt::format(
      "admissionregistration.k8s.io/v1alpha1, certificates.k8s.io/v1alpha1, coordination.k8s.io/v1alpha2, "
      "internal.apiserver.k8s.io/v1alpha1, resource.k8s.io/v1alpha3, scheduling.k8s.io/{}",
      api::FeatureGates(release).is_on("SchedulingV1alpha2") ? "v1alpha2" : "v1alpha1");
}
constexpr std::string_view kBetaApis =
    "admissionregistration.k8s.io/v1beta1, certificates.k8s.io/v1beta1, coordination.k8s.io/v1beta1, "
    "networking.k8s.io/v1beta1, resource.k8s.io/v1beta1, resource.k8s.io/v1beta2, storage.k8s.io/v1beta1, "
    "storagemigration.k8s.io/v1beta1";

struct FeatureSetting {
  std::string_view name, value;
};

FeatureSetting split_feature_setting(std::string_view text) {
  const auto equals = text.find('=');
  if (equals == std::string_view::npos) return {trim(text), ""};
  return {trim(text.substr(0, equals)), trim(text.substr(equals + 1))};
}

// This and the next return what is missing for a well-formed setting, or "".
std::string missing_gate(std::string_view text, KubernetesRelease release) {
  if (!api::parse_go_bool(split_feature_setting(text).value)) return "";
  const auto gates = api::FeatureGates::parse(text, release);
  return gates ? "" : gates.error().message() + "; the setting is ignored";
}

std::string missing_apis(std::string_view text, KubernetesRelease release) {
  const auto [name, value] = split_feature_setting(text);
  if (!value.empty() && api::parse_go_bool(value) != true) return "";
  if (name == "api/all") return fmt::format("these APIs are not served: {}, {}", alpha_apis(release), kBetaApis);
  if (name == "api/alpha") return fmt::format("these APIs are not served: {}", alpha_apis(release));
  if (name == "api/beta") return fmt::format("these APIs are not served: {}", kBetaApis);
  const auto schema = apiserver::schema_with_flags({.runtime_config = text, .release = release});
  return schema ? "" : fmt::format("{} is not served", name);
}

}  // namespace

std::vector<std::string> drop_missing_features(api::GivenFlags& flags) {
  std::vector<std::string> warnings;
  bool wants_all = false;
  const auto release = parse_release(api::last_value(flags, "kubernetes-version")).value_or(KubernetesRelease());
  for (auto& [name, value] : flags) {
    const bool has_gates = name == "feature-gates";
    if (!value || (!has_gates && name != "runtime-config")) continue;
    std::vector<std::string_view> kept;
    for (const auto setting : split(*value, ',')) {
      const std::string missing = has_gates ? missing_gate(setting, release) : missing_apis(setting, release);
      if (!missing.empty()) warnings.push_back(fmt::format("--{}={}: {}", name, trim(setting), missing));
      // It also turns on stable APIs that an earlier setting has turned off.
      const bool is_all = !missing.empty() && !has_gates && split_feature_setting(setting).name == "api/all";
      if (missing.empty() || is_all) kept.push_back(setting);
      wants_all = wants_all || is_all;
    }
    value = fmt::format("{}", fmt::join(kept, ","));
  }
  if (wants_all) flags.push_back({"runtime-config", "api/alpha=false,api/beta=false"});
  return warnings;
}

}  // namespace kubeloop::simulator
