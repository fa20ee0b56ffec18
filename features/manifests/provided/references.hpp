// Lists what manifests name: objects, their keys and ports, and what their pods expect of a node. Whether it exists is
// not asked here. Pure.
#pragma once
#include <nlohmann/json.hpp>

#include <string>
#include <vector>

#include "features/manifests/provided/declarations.hpp"
#include "scenario-runner/diagnosis/evidence.hpp"

namespace kubeloop::simulator {

struct NamedByManifest : Declaration {
  std::string user{};  // "Deployment shop/web"
};

// A copy in which every object of a built-in kind has the namespace in which it is stored.
std::vector<nlohmann::json> with_namespaces(std::vector<nlohmann::json> manifests);

// "Deployment shop/web"
std::string manifest_user_name(const diagnosis::Part& manifest);

// Leaves out optional references. `manifests` come from with_namespaces().
std::vector<NamedByManifest> references_of(const std::vector<nlohmann::json>& manifests);

struct WrittenClaim {
  std::string name;  // for a template of a StatefulSet, that of one replica's PVC; "" for an ephemeral volume
  diagnosis::Part spec;
};
// The PVCs that the manifest is or creates. They point into it.
std::vector<WrittenClaim> claims_of_manifest(const diagnosis::Part& manifest);

}  // namespace kubeloop::simulator
