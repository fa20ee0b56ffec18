// Searches the schemas of all releases.
#include "clusters/spec/later_releases.hpp"

#include "libs/api/schema/schema.hpp"

namespace kubeloop::simulator {

std::optional<KubernetesRelease> first_release_with_kind(std::string_view api_version, std::string_view kind) {
  for (const KubernetesRelease release : kReleases) {
    for (const auto& known : api::Schema::of(release)->kinds()) {
      if (known->is_served && known->kind == kind && known->api_version() == api_version) return release;
    }
  }
  return std::nullopt;
}

std::optional<KubernetesRelease> first_release_with_field(std::string_view type, std::string_view field) {
  for (const KubernetesRelease release : kReleases) {
    const api::Type* owner = api::Schema::of(release)->find_type(type);
    const api::Field* known = owner ? owner->find(field) : nullptr;
    if (known && !known->is_disabled) return release;
  }
  return std::nullopt;
}

std::string how_to_choose(KubernetesRelease release) {
  return "set kubernetesVersion: \"" + release.text() + "\" in spec.cluster";
}

}  // namespace kubeloop::simulator
