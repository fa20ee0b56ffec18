// Follows a path of members, one at a time.
#include "libs/api/codec/nested_member.hpp"

namespace kubeloop::api {

const nlohmann::json* find_nested(const nlohmann::json& object, MemberPath path) {
  const nlohmann::json* value = &object;
  for (const std::string_view name : path) {
    const auto found = value->find(name);
    if (found == value->end()) return nullptr;
    value = &*found;
  }
  return value;
}

const nlohmann::json& nested(const nlohmann::json& object, MemberPath path) {
  static const nlohmann::json kAbsent;
  const nlohmann::json* value = find_nested(object, path);
  return value != nullptr ? *value : kAbsent;
}

const nlohmann::json& json_at(const nlohmann::json& object, std::string_view path) {
  const auto dot = path.find('.');
  const nlohmann::json& first = nested(object, {path.substr(0, dot)});
  return dot == std::string_view::npos ? first : json_at(first, path.substr(dot + 1));
}

}  // namespace kubeloop::api
