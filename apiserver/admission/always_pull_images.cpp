// AlwaysPullImages: every image of a pod is pulled each time, so that only who may pull it can run it. Source:
// plugin/pkg/admission/alwayspullimages.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "apiserver/admission/optional_plugin.hpp"
#include "libs/api/status.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr std::array<const char*, 3> kListsWithImages{"initContainers", "containers", "ephemeralContainers"};

NameSet images_to_pull(const Json& pod) {
  NameSet images;
  for (const char* list : kListsWithImages) {
    for (const auto& container : member(member(pod, "spec"), list)) images.insert(text_at(container, "image"));
  }
  return images;
}

class AlwaysPullImages final : public OptionalPlugin {
 public:
  std::string_view name() const override { return "AlwaysPullImages"; }

  Result<void> mutate(AdmissionAttributes& a, AdmissionContext& context) const override {
    if (!has_new_images(a)) return {};
    context.will_change(a, "");
    Json& spec = (*a.object)["spec"];
    for (const char* list : kListsWithImages) {
      if (!spec.contains(list)) continue;
      for (auto& container : spec[list]) container["imagePullPolicy"] = "Always";
    }
    if (!spec.contains("volumes")) return {};
    for (auto& volume : spec["volumes"]) {
      if (volume.contains("image")) volume["image"]["pullPolicy"] = "Always";
    }
    return {};
  }

  // A webhook may have changed the policies since.
  Result<void> validate(const AdmissionAttributes& a, const AdmissionContext&) const override {
    if (!has_new_images(a)) return {};
    std::vector<std::string> refusals;
    auto demand_always = [&](const Json& policy, const std::string& path) {
      if (policy == "Always") return;
      refusals.push_back(
          a.forbidden(path + ": " + api::field::not_supported(path, policy, {"Always"}).message).message());
    };
    const Json& spec = member(*a.object, "spec");
    for (const char* list : kListsWithImages) {
      const Json& containers = member(spec, list);
      for (std::size_t i = 0; i < containers.size(); ++i) {
        demand_always(member(containers[i], "imagePullPolicy"), fmt::format("spec.{}[{}].imagePullPolicy", list, i));
      }
    }
    const Json& volumes = member(spec, "volumes");
    for (std::size_t i = 0; i < volumes.size(); ++i) {
      const Json& image = member(volumes[i], "image");
      if (image.is_null()) continue;
      demand_always(member(image, "pullPolicy"), fmt::format("spec.volumes[{}].image.pullPolicy", i));
    }
    if (refusals.empty()) return {};
    // Kubernetes returns a list of errors here, which has no code of its own.
    return failure(
        api::plain_error(refusals.size() == 1 ? refusals[0] : fmt::format("[{}]", fmt::join(refusals, ", "))));
  }

 private:
  static bool has_new_images(const AdmissionAttributes& a) {
    if (!creates_or_updates(a) || !a.is_for("pods")) return false;
    return a.old_object == nullptr || !std::ranges::includes(images_to_pull(*a.old_object), images_to_pull(*a.object));
  }
};

}  // namespace

std::unique_ptr<AdmissionPlugin> make_always_pull_images() {
  return std::make_unique<AlwaysPullImages>();
}

}  // namespace kubeloop::apiserver
