// Reads a member of a JSON document that may have any form.
#pragma once
#include <cstdint>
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

// The string member `name`, which `object` owns; "" when it is absent or not a string.
inline const std::string& text_at(const nlohmann::json& object, std::string_view name) {
  static const std::string kNoText;
  const auto& value = member_of(object, name);
  return value.is_string() ? value.get_ref<const std::string&>() : kNoText;
}

// The integer member `name`; 0 when it is absent or not an integer.
inline std::int64_t number_at(const nlohmann::json& object, std::string_view name) {
  const auto& value = member_of(object, name);
  return value.is_number_integer() ? value.get<std::int64_t>() : 0;
}

}  // namespace kubeloop::api
