// Prints JSON values as Go's package fmt prints the maps, slices and scalars that they are decoded to. Pure.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include <nlohmann/json.hpp>

namespace kubeloop::kubelet_sim::kubectl {

// As %v: "map[a:1 b:[x y]]", "<nil>".
std::string go_text(const nlohmann::json& value);
// As %T: "string", "[]interface {}".
std::string go_type_name(const nlohmann::json& value);
// As Sprintf, which reports mistakes in its result: "%!d(string=x)". Gives up (flags.hpp) on what is not simulated.
std::string go_printf(std::string_view format, const std::vector<const nlohmann::json*>& arguments);

}  // namespace kubeloop::kubelet_sim::kubectl
