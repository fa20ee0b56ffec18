// Reads manifests as `kubectl apply -f` does: YAML documents, or JSON objects one after the other. A List stands for
// its items.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "libs/api/codec/yaml.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::simulator {

// One document for each object, with its positions in the text. Errors: those of parse_yaml. Pure.
Result<std::vector<api::YamlDocument>> parse_manifests(std::string_view text, const std::string& path);

// Whether the object is a List, a PodList or the like, with items.
bool is_manifest_list(const nlohmann::json& object);

}  // namespace kubeloop::simulator
