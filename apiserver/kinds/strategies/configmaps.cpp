// The strategy of ConfigMaps, with the rules that the schema cannot express: no key may be in both data and binaryData,
// and both together may have at most 1 MiB.
#include "apiserver/kinds/strategies/kinds.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr std::size_t kMaxConfigMapBytes = 1024 * 1024;

void validate_config_map(const Json& object, FieldErrors& errors) {
  std::size_t bytes = 0;
  const auto& binary = member(object, "binaryData");
  for (const auto& [key, value] : member(object, "data").items()) {
    if (!member(binary, key).is_null()) {
      errors.push_back(api::field::invalid("data[" + key + "]", key, "duplicate of key present in binaryData"));
    }
    if (value.is_string()) bytes += value.get_ref<const std::string&>().size();
  }
  for (const auto& value : binary) bytes += value.get_ref<const std::string&>().size() / 4 * 3;
  // Kubernetes uses a field path without a name here, and prints it as "[]".
  if (bytes > kMaxConfigMapBytes) errors.push_back(api::field::too_long("[]", kMaxConfigMapBytes));
}

}  // namespace

const Strategy& config_map_strategy() {
  static const Strategy kStrategy{
      .resource = "configmaps",
      .rechecks_metadata = true,
      .validate = validate_config_map,
  };
  return kStrategy;
}

}  // namespace kubeloop::apiserver
