// Renders an application of a repository, as its deployer would.
#pragma once
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "features/manifests/find/application.hpp"
#include "features/manifests/render/rendering.hpp"

namespace kubeloop::simulator {

struct RenderedApplication {
  Manifests manifests;
  std::set<std::string> unknown_variables;
  std::map<std::string, std::vector<std::string>> made_up;  // JSON pointers, by "KIND NAME"
  bool has_encrypted_secrets = false;
};

// `request` has the user's options. The application has no obstacle.
Result<RenderedApplication> render_application(const Application& application, const CheckRequest& request,
                                               const ChartTarget& target, const ManifestWarning& warn);

// Replaces Flux's variables in `rendered.manifests`, if there are `variables`, and records and fits all made-up values.
void fill_in_values(const std::optional<std::map<std::string, std::string>>& variables, RenderedApplication& rendered);

// Replaces each object that SOPS has encrypted; see replace_encrypted_values(). Returns whether there was one.
bool replace_encrypted_objects(Manifests& manifests);

}  // namespace kubeloop::simulator
