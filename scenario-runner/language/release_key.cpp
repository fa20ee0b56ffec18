// Reads the key, whose value YAML makes a number unless it is quoted.
#include "scenario-runner/language/release_key.hpp"

#include <nlohmann/json.hpp>

namespace kubeloop::simulator {

std::optional<KubernetesRelease> parse_release_key(Source& source, Fields& fields) {
  constexpr const char* kKey = "kubernetesVersion";
  const nlohmann::json* value = fields.get(kKey);
  if (value == nullptr) return std::nullopt;
  const auto release = parse_release(value->is_string() ? value->get<std::string>() : short_json(*value));
  if (release) return *release;
  source.fail("KL103", fields.pointer(kKey), release.error().message());
  return std::nullopt;
}

}  // namespace kubeloop::simulator
