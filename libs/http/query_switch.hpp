// Reads a boolean in the query of a request. Source: Convert_Slice_string_To_bool in k8s.io/apimachinery/pkg/runtime.
#pragma once
#include <string_view>

#include "libs/base/text.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::http {

// A switch is off only if it is absent, "0", or "false" in any case of letters. Even an empty value is on.
inline bool is_switched_on(const Url& url, std::string_view name) {
  if (!url.has(name)) return false;
  const auto value = url.get(name);
  return value != "0" && to_lower(value) != "false";
}

}  // namespace kubeloop::http
