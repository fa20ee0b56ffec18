// Tells the resources of CustomResourceDefinitions from the built-in ones by their group alone, without a hub's schema.
// A custom kind may have the plural of a built-in one, so wherever resources have short names, theirs include the
// group.
#pragma once
#include <string>
#include <string_view>

namespace kubeloop::api {

// Whether only a CustomResourceDefinition can provide this group.
bool is_custom_group(std::string_view group);
// The same for "plural.group".
bool is_custom_resource(std::string_view group_resource);

// The name of a resource in the flow log: "deployments", but "widgets.example.com".
std::string flow_resource(std::string_view plural, std::string_view group);
// The same for "plural.group". The result is a part of the argument.
std::string_view flow_resource(std::string_view group_resource);

}  // namespace kubeloop::api
