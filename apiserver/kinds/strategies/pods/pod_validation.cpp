// Validates what applies to pods but not to pod templates: no spaces around image names, no service account tokens
// without a service account, and no ephemeral containers on creation.
#include "apiserver/kinds/strategies/pods/pods.hpp"

#include "apiserver/kinds/strategies/field_checks.hpp"

namespace kubeloop::apiserver {
namespace {

void validate_image_space(const Json& spec, const char* list, FieldErrors& errors) {
  const Json& containers = member(spec, list);
  for (std::size_t i = 0; i < containers.size(); ++i) {
    check_image_space(containers[i], indexed(std::string("spec.") + list, i), errors);
  }
}

// A service account token can be mounted only if the pod has a service account.
void validate_token_volumes(const Json& spec, FieldErrors& errors) {
  if (!text_at(spec, "serviceAccountName").empty()) return;
  const auto& volumes = member(spec, "volumes");
  for (std::size_t i = 0; i < volumes.size(); ++i) {
    const auto& sources = member(member(volumes[i], "projected"), "sources");
    for (std::size_t j = 0; j < sources.size(); ++j) {
      if (member(sources[j], "serviceAccountToken").is_null()) continue;
      errors.push_back(
          api::field::forbidden(indexed(indexed("spec.volumes", i) + ".projected.sources", j) + ".serviceAccountToken",
                                "must not be specified when serviceAccountName is not set"));
    }
  }
}

}  // namespace

bool is_padded(std::string_view text) {
  constexpr std::string_view kSpace = " \t\n\r\v\f";
  return !text.empty() && (kSpace.contains(text.front()) || kSpace.contains(text.back()));
}

void check_image_space(const Json& container, const std::string& path, FieldErrors& errors) {
  const auto& image = text_at(container, "image");
  if (!is_padded(image)) return;
  errors.push_back(api::field::invalid(path + ".image", image, "must not have leading or trailing whitespace"));
}

void validate_pod_spec(const Json& pod, FieldErrors& errors) {
  const auto& spec = member(pod, "spec");
  validate_token_volumes(spec, errors);
  validate_image_space(spec, "containers", errors);
  validate_image_space(spec, "initContainers", errors);
}

void validate_pod(const Json& pod, FieldErrors& errors) {
  validate_pod_spec(pod, errors);
  if (!member(member(pod, "spec"), "ephemeralContainers").empty()) {
    errors.push_back(api::field::forbidden("spec.ephemeralContainers", "cannot be set on create"));
  }
  if (!text_at(member(pod, "spec"), "nodeName").empty() && !member(member(pod, "spec"), "schedulingGates").empty()) {
    errors.push_back(
        api::field::forbidden("spec.nodeName", "cannot be set until all schedulingGates have been cleared"));
  }
  validate_profiles_agree(api::FieldValue(pod), errors);
}

}  // namespace kubeloop::apiserver
