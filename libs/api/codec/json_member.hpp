// Reads a member of a JSON document that may have any form.
#pragma once
#include <string>
#include <string_view>

#include <nlohmann/json.hpp>

namespace kubeloop::api {

// The name of a member, for lookups. Most comparisons end at the first character, without a call of memcmp.
struct MemberName {
  std::string_view text;

  friend bool operator<(const std::string& key, MemberName name) {
    if (name.text.empty()) return false;
    return key[0] != name.text[0] ? std::char_traits<char>::lt(key[0], name.text[0]) : key < name.text;
  }
};

// The member `name`; a null value when it is absent, or `object` is none.
inline const nlohmann::json& member_of(const nlohmann::json& object, std::string_view name) {
  static const nlohmann::json kAbsent;
  if (!object.is_object()) return kAbsent;
  const auto& members = *object.get_ptr<const nlohmann::json::object_t*>();
  const auto it = members.lower_bound(MemberName(name));
  return it != members.end() && it->first == name ? it->second : kAbsent;
}

}  // namespace kubeloop::api
