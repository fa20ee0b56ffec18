// Validates the owner references of an object. Source: ValidateOwnerReferences of Kubernetes.
#include <fmt/format.h>

#include <algorithm>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "libs/base/planted.hpp"

namespace kubeloop::apiserver {

namespace field = api::field;

void check_owners(const Json& owners, FieldErrors& errors) {
  const std::string path = "metadata.ownerReferences";
  std::string controller;
  for (const auto& owner : owners) {
    const auto& api_version = text_at(owner, "apiVersion");
    if (api_version.empty() || api_version.ends_with('/') || std::ranges::count(api_version, '/') > 1) {
      errors.push_back(field::invalid(path + ".apiVersion", api_version, "version must not be empty"));
    }
    for (const char* name : {"kind", "name", "uid"}) {
      if (text_at(owner, name).empty()) errors.push_back(field::invalid(path + "." + name, "", "must not be empty"));
    }
    if (api_version == "v1" && text_at(owner, "kind") == "Event") {
      errors.push_back(
          invalid_struct(path, "meta/v1.OwnerReference", owner, "/v1, Kind=Event is disallowed from being an owner"));
    }
    if (member(owner, "controller") != true) continue;
    const auto name = text_at(owner, "kind") + "/" + text_at(owner, "name");
    if (controller.empty()) {
      controller = name;
    } else if (!is_planted("hub-allows-two-controllers")) {
      errors.push_back(field::invalid_text(
          path, shown_field("meta/v1.ObjectMeta", "ownerReferences", owners),
          fmt::format("Only one reference can have Controller set to true. Found \"true\" in references for {} and {}",
                      controller, name)));
    }
  }
}

}  // namespace kubeloop::apiserver
