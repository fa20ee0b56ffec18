// Applies --feature-gates, --runtime-config and --allow-privileged to the built-in schema. Source of the second:
// k8s.io/apiserver/pkg/server/resourceconfig.
#include "apiserver/hub/feature_gates.hpp"

#include <algorithm>
#include <map>
#include <string>

#include "libs/api/flags/feature_gates.hpp"
#include "libs/api/flags/given_flags.hpp"
#include "libs/api/schema/table_parser.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

void forbid_privileged(std::vector<api::EmbeddedTable>& tables) {
  constexpr std::string_view kNextField = "  seLinuxOptions SELinuxOptions 3 ";
  for (auto& [name, text] : tables) {
    if (name != "core_container.schema") continue;
    text.insert(text.find(kNextField), "    ! forbidden when privileged=true: disallowed by cluster policy\n");
  }
}

// By "api/all", "/v1", "apps/v1" or "apps/v1/deployments".
using ApiSwitches = std::map<std::string, bool, std::less<>>;

Result<ApiSwitches> parse_runtime_config(std::string_view settings) {
  std::string text(settings);
  std::erase_if(text, is_space);
  ApiSwitches switches;
  for (const auto setting : split(text, ',')) {
    if (setting.empty()) continue;
    const auto equals = std::min(setting.find('='), setting.size());
    std::string key(setting.substr(0, equals));
    const auto value = equals + 1 >= setting.size() ? true : api::parse_go_bool(setting.substr(equals + 1));
    if (!value) return failure(400, "BadRequest", "invalid value " + std::string(setting));
    if (key == "v1" || key.starts_with("v1/")) key.insert(0, "/");
    if (key == "api/v1" || key.starts_with("api/v1/")) key.erase(0, std::string_view("api").size());
    switches[key] = *value;
  }
  return switches;
}

// The last of `keys` that is set decides.
bool is_switched_on(const ApiSwitches& switches, const std::vector<std::string>& keys, bool otherwise) {
  for (const auto& key : keys) {
    if (const auto found = switches.find(key); found != switches.end()) otherwise = found->second;
  }
  return otherwise;
}

// Fails if an API of Kubernetes is turned on that the schema lacks. Like Kubernetes, ignores the groups of others.
Result<void> check_switched_apis(const api::Schema& schema, const ApiSwitches& switches) {
  if (is_switched_on(switches, {"api/all", "api/alpha"}, false) ||
      is_switched_on(switches, {"api/all", "api/beta"}, false)) {
    return failure(400, "BadRequest", "alpha and beta APIs are not simulated");
  }
  for (const auto& [key, is_on] : switches) {
    const auto parts = split(key, '/');
    if (!is_on || parts.size() < 2 || parts[0] == "api") continue;
    const auto is_of_group = [&parts](const auto& kind) { return kind->group == parts[0]; };
    const auto is_meant = [&](const auto& kind) {
      const bool has_resource = parts.size() == 2 || kind->plural == parts[2];
      return kind->is_served && is_of_group(kind) && kind->version == parts[1] && has_resource;
    };
    const bool is_built_in = std::ranges::any_of(schema.kinds(), is_of_group) ||
                             parts[0] == "internal.apiserver.k8s.io" || parts[0] == "storagemigration.k8s.io";
    if (is_built_in && std::ranges::none_of(schema.kinds(), is_meant)) {
      return failure(400, "BadRequest", key + " is not simulated");
    }
  }
  return {};
}

Result<void> switch_apis(api::Schema& schema, std::string_view settings) {
  const auto switches = parse_runtime_config(settings);
  if (!switches) return failure(switches.error());
  if (auto known = check_switched_apis(schema, *switches); !known) return known;
  for (const auto& kind : schema.kinds()) {
    if (kind->group == "metrics.k8s.io") continue;  // in Kubernetes, another server has it
    const std::string version = kind->group + "/" + kind->version;
    const bool is_on = is_switched_on(*switches, {"api/all", "api/ga", version, version + "/" + kind->plural}, true);
    kind->is_served = kind->is_served && is_on;
  }
  return {};
}

}  // namespace

Result<api::SchemaPtr> schema_with_flags(const SchemaFlags& flags) {
  auto tables = api::embedded_tables();
  if (!flags.has_metrics) std::erase_if(tables, [](const auto& table) { return table.first == "metrics.schema"; });
  if (!flags.allows_privileged) forbid_privileged(tables);
  const auto gates = api::FeatureGates::parse(flags.feature_gates, flags.release);
  if (!gates) return failure(gates.error());
  auto schema = api::Schema::parse(tables, *gates).value();
  if (auto changed = switch_apis(*schema, flags.runtime_config); !changed) return failure(changed.error());
  return api::SchemaPtr(std::move(schema));
}

}  // namespace kubeloop::apiserver
