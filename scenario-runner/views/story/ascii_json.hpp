// JSON for pages and their feeds.
#pragma once
#include <nlohmann/json.hpp>

#include <string>

namespace kubeloop::simulator {

// Compact, and in ASCII only, so that no character of it ends a line. Bytes that are not UTF-8 are replaced.
template <class Json>
std::string ascii_json(const Json& value) {
  return value.dump(-1, ' ', true, Json::error_handler_t::replace);
}

}  // namespace kubeloop::simulator
