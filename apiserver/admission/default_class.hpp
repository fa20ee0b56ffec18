// Finds the default StorageClass or IngressClass.
#pragma once
#include <algorithm>
#include <initializer_list>

#include "apiserver/kinds/strategies/strategy.hpp"
#include "apiserver/storage/object_map.hpp"

namespace kubeloop::apiserver {

// The name of the object below `prefix` that has the annotation DOMAIN/is-default-class with one of `domains`; if there
// are several, that of the newest one. "" if there is none.
inline std::string default_class(const ObjectMap& objects, std::string_view prefix,
                                 std::initializer_list<std::string> domains) {
  std::string found, created;
  for (const auto& stored : objects.list(prefix, prefix)) {
    const Json& metadata = member(stored->object->document(), "metadata");
    const bool is_default = std::ranges::any_of(domains, [&](const std::string& domain) {
      return text_at(member(metadata, "annotations"), domain + "/is-default-class") == "true";
    });
    if (!is_default) continue;
    const auto& time = text_at(metadata, "creationTimestamp");
    if (!found.empty() && time <= created) continue;  // the list is sorted by name
    found = text_at(metadata, "name");
    created = time;
  }
  return found;
}

}  // namespace kubeloop::apiserver
