// Compares groups with those of the built-in tables.
#include "libs/api/schema/custom_groups.hpp"

#include <set>

#include "libs/api/schema/schema.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::api {

bool is_custom_group(std::string_view group) {
  if (!group.contains('.')) return false;  // the group of a definition must be a domain
  static const auto kBuiltInGroups = [] {
    std::set<std::string, std::less<>> groups = {"custom.metrics.k8s.io", "external.metrics.k8s.io"};
    for (const auto& kind : Schema::builtin().kinds()) groups.insert(kind->group);
    return groups;
  }();
  return !kBuiltInGroups.contains(group);
}

bool is_custom_resource(std::string_view group_resource) {
  const auto dot = group_resource.find('.');
  return dot != std::string_view::npos && is_custom_group(group_resource.substr(dot + 1));
}

std::string flow_resource(std::string_view plural, std::string_view group) {
  return is_custom_group(group) ? concatenated({plural, ".", group}) : std::string(plural);
}

std::string_view flow_resource(std::string_view group_resource) {
  return is_custom_resource(group_resource) ? group_resource : group_resource.substr(0, group_resource.find('.'));
}

}  // namespace kubeloop::api
