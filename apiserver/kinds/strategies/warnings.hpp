// Warnings that several kinds share: about deprecated node labels and volume types, fractions of a byte, and unusual
// forms of addresses. Each function adds to `out`. Pure. Source: k8s.io/kubernetes/pkg/api.
#pragma once
#include <string>
#include <vector>

#include "apiserver/kinds/strategies/strategy.hpp"

namespace kubeloop::apiserver {

using Warnings = std::vector<std::string>;

// The annotation of volumes and claims that came before the field storageClassName, and the warning about it.
inline constexpr const char* kBetaStorageClass = "volume.beta.kubernetes.io/storage-class";
inline constexpr const char* kUseStorageClassName =
    R"(deprecated since v1.8; use "storageClassName" attribute instead)";

void append(Warnings& out, Warnings more);
// Adds "PATH: MESSAGE" for each message.
void add_field_warnings(const std::string& path, const api::Messages& messages, Warnings& out);

// Why this node label should no longer be used; "" when it is not deprecated.
std::string deprecation_of_label(const std::string& label);
// For the keys in matchExpressions of a NodeSelectorTerm or LabelSelector.
void warn_of_node_term(const Json& term, const std::string& path, Warnings& out);
// For all terms of a NodeSelector.
void warn_of_node_selector(const Json& selector, const std::string& path, Warnings& out);

// For the amount of `resource` in the list at `path`.
void warn_of_fraction(const Json& amounts, const char* resource, const std::string& path, Warnings& out);
// For a PersistentVolumeClaimSpec.
void warn_of_claim_spec(const Json& spec, const std::string& path, Warnings& out);
// If the volume, or the spec of a PersistentVolume, has a source of this type, which is deprecated.
void warn_of_volume_type(const Json& volume, std::string_view type, const std::string& path, Warnings& out);
// If the object at `path` has this annotation.
void warn_of_annotation(const Json& object, const std::string& path, std::string_view key, std::string_view why,
                        Warnings& out);

// For a list of addresses or networks; `warn` is api::warn_of_ip or api::warn_of_cidr.
void warn_of_each(const Json& texts, const std::string& path, api::Messages (*warn)(std::string_view), Warnings& out);

}  // namespace kubeloop::apiserver
