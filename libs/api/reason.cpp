// Writes a reason as JSON.
#include "libs/api/reason.hpp"

#include <nlohmann/json.hpp>

#include "libs/base/utf8.hpp"

namespace kubeloop::api {

Reason& Reason::with(std::string_view name, std::string_view value) {
  constexpr std::size_t kMaxValueBytes = 320;  // a namespace and a name fit
  if (value.empty()) return *this;
  const nlohmann::json cut =
      std::string(utf8_prefix(value, kMaxValueBytes)) + (value.size() > kMaxValueBytes ? "..." : "");
  return add(name, cut.dump(-1, ' ', true, nlohmann::json::error_handler_t::replace));
}

Reason& Reason::with(std::string_view name, std::int64_t value) {
  return add(name, std::to_string(value));
}

Reason& Reason::with(std::string_view name, const Reason& value) {
  return value ? add(name, value.text_) : *this;
}

Reason& Reason::add(std::string_view name, std::string_view json) {
  if (text_.empty()) {
    text_ = "{";
  } else {
    text_.back() = ',';
  }
  text_.append("\"").append(name).append("\":").append(json).append("}");
  return *this;
}

}  // namespace kubeloop::api
