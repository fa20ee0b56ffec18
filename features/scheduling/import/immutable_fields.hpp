// Immutable fields that are not imported. An import keeps a short digest of each in an annotation, so that
// `whatif --apply` can tell that the API server would reject a manifest. Pure.
#pragma once
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>
#include <vector>

namespace kubeloop::simulator {

inline constexpr const char* kImmutableAnnotation = "kubeloop.dev/immutable-digests";

bool has_immutable_digests(std::string_view kind);
// Sets kImmutableAnnotation. The object must still have all its fields.
void note_immutable_fields(nlohmann::json& object);

struct ImmutableChanges {
  std::vector<std::string> certain;   // paths such as "spec.clusterIP"
  std::vector<std::string> possible;  // admission may have made the difference, or the Job is suspended
  std::vector<std::string> unknown;   // the import has no digest
};
// The immutable fields that `manifest` sets, and that differ from those of the imported object.
ImmutableChanges immutable_changes(const nlohmann::json& imported, const nlohmann::json& manifest);

// The cluster IP and the node ports that a Service names, which no other Service can have. Each has the word that
// stands for it in kImmutableAnnotation as its key, and is a string or a number.
std::map<std::string, nlohmann::json> exclusive_addresses(const nlohmann::json& service);
inline constexpr std::string_view kNodePortMark = "nodePort=";  // the beginning of such a word

}  // namespace kubeloop::simulator
