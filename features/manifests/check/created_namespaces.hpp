// Flux and Argo CD create no namespace unless they are told to. kubeloop does, so that it can check the rest, and
// warns.
#pragma once
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "features/manifests/check/application_search.hpp"
#include "features/manifests/provided/needs.hpp"
#include "features/manifests/provided/project_file.hpp"

namespace kubeloop::simulator {

// The namespaces that the applications or their deployers create. Nothing if no application has a Namespace, since
// they are then managed elsewhere.
std::optional<std::set<std::string>> namespaces_created_by(const std::vector<FoundApplication>& all);

struct UncreatedNamespaces {
  std::vector<FileFinding> warnings;
  Needs needs;
};

// The namespaces of the `objects` of a deployed application that are neither `created` nor declared.
UncreatedNamespaces uncreated_namespaces(const Application& application, const std::vector<nlohmann::json>& objects,
                                         std::set<std::string> created, const ProjectFile& project);

}  // namespace kubeloop::simulator
