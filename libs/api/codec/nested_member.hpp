// Reads a value that lies several members deep in a JSON document of any form. The result points into the document.
// Only objects are entered, never lists. json_member.hpp reads a single member. Pure.
#pragma once
#include <initializer_list>
#include <string_view>

#include <nlohmann/json.hpp>

namespace kubeloop::api {

using MemberPath = std::initializer_list<std::string_view>;

// nested(pod, {"status", "phase"}); a null value if any of the members is missing.
const nlohmann::json& nested(const nlohmann::json& object, MemberPath path);
// The same for names without dots: json_at(pod, "status.phase").
const nlohmann::json& json_at(const nlohmann::json& object, std::string_view path);
// Tells a member that is null from a missing one, for which it returns nullptr.
const nlohmann::json* find_nested(const nlohmann::json& object, MemberPath path);

}  // namespace kubeloop::api
