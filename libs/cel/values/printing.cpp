// Values as text and as JSON.
#include "libs/cel/values/printing.hpp"

#include <fmt/format.h>

#include <cmath>
#include <nlohmann/json.hpp>

#include "libs/api/field_error.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/time_text.hpp"
#include "libs/cel/program.hpp"
#include "libs/cel/text/number_text.hpp"
#include "libs/cel/values/representation.hpp"

namespace kubeloop::cel {
namespace {

constexpr std::size_t kMaxValueTextBytes = 2000;

std::string scalar_text(const Value& value, bool is_plain) {
  const auto content = [&] { return value.as_string().substr(0, kMaxValueTextBytes); };
  switch (value.kind()) {
    case Kind::kNull:
      return "null";
    case Kind::kBool:
      return value.as_bool() ? "true" : "false";
    case Kind::kInt:
      return std::to_string(value.as_int());
    case Kind::kUint:
      return std::to_string(value.as_uint()) + (is_plain ? "" : "u");
    case Kind::kDouble: {
      const std::string text = double_text(value.as_double());
      return is_plain || text.find_first_of(".eIN") != std::string::npos ? text : text + ".0";
    }
    case Kind::kString:
      return is_plain ? std::string(content()) : api::go_quoted(content());
    case Kind::kBytes:
      return "b" + api::go_quoted(content());
    case Kind::kDuration:
      return fmt::format("duration(\"{}\")", duration_text(value.as_int()));
    case Kind::kTimestamp:
      return fmt::format("timestamp(\"{}\")", timestamp_text(value.as_timestamp()));
    case Kind::kOptional:
      return "optional.none()";
    case Kind::kOpaque:
      return std::string(value.type_name());
    default:
      return std::string(content());
  }
}

// Each level writes a character, so the limit of the text also bounds the recursion.
void append_value(std::string& out, const Value& value, bool is_plain) {
  const auto has_room = [&] { return out.size() < kMaxValueTextBytes; };
  if (!has_room()) return;
  if (value.has_value()) {
    out += is_plain ? "optional(" : "optional.of(";
    append_value(out, value.value(), is_plain);
    out += ')';
  } else if (value.is(Kind::kList)) {
    out += '[';
    for (std::size_t i = 0; i < value.size() && has_room(); ++i) {
      if (i > 0) out += ", ";
      append_value(out, value.at(i), is_plain);
    }
    out += has_room() ? "]" : "...]";
  } else if (value.is(Kind::kMap)) {
    out += '{';
    const auto entries = value.entries();
    for (std::size_t i = 0; i < entries.size() && has_room(); ++i) {
      if (i > 0) out += ", ";
      append_value(out, entries[i].first, is_plain);
      out += ": ";
      append_value(out, entries[i].second, is_plain);
    }
    out += has_room() ? "}" : "...}";
  } else {
    out += scalar_text(value, is_plain);
  }
}

using JsonOrError = std::expected<nlohmann::json, std::string>;

JsonOrError scalar_json(const Value& value, Meter& meter) {
  switch (value.kind()) {
    case Kind::kNull:
    case Kind::kOptional:
      return nlohmann::json();
    case Kind::kBool:
      return nlohmann::json(value.as_bool());
    case Kind::kInt:
      return nlohmann::json(value.as_int());
    case Kind::kUint:
      return nlohmann::json(value.as_uint());
    case Kind::kDouble:
      if (std::isfinite(value.as_double())) return nlohmann::json(value.as_double());
      return std::unexpected(value.text() + " has no JSON");
    case Kind::kString:
      meter.allocate_bytes(value.as_string().size());
      return nlohmann::json(std::string(value.as_string()));
    case Kind::kBytes:
      meter.allocate_bytes(value.as_string().size());
      return nlohmann::json(crypto::base64_encode(value.as_string()));
    case Kind::kDuration:
      return nlohmann::json(duration_text(value.as_int()));
    case Kind::kTimestamp:
      return nlohmann::json(timestamp_text(value.as_timestamp()));
    case Kind::kError:
      return std::unexpected(std::string(value.as_string()));
    default:
      return std::unexpected(fmt::format("a value of type {} has no JSON", value.type_name()));
  }
}

JsonOrError any_json(const Value& value, Meter& meter) {
  const Meter::Descent descent(meter);
  meter.allocate_items(2);
  if (value.has_value()) return any_json(value.value(), meter);
  if (value.is(Kind::kList)) {
    nlohmann::json list = nlohmann::json::array();
    for (std::size_t i = 0; i < value.size(); ++i) {
      JsonOrError item = any_json(value.at(i), meter);
      if (!item) return item;
      list.push_back(std::move(*item));
    }
    return list;
  }
  if (!value.is(Kind::kMap)) return scalar_json(value, meter);
  // An object keeps the names that it has in JSON, and its undeclared members.
  const auto* source = Representation::json(value);
  nlohmann::json object = nlohmann::json::object();
  for (const auto& [key, member] : entries_of(source ? Value::from_json(*source) : value, meter)) {
    if (!key.is(Kind::kString)) return std::unexpected(fmt::format("the key {} is not a string", key.text()));
    meter.allocate_bytes(key.as_string().size());
    JsonOrError converted = any_json(member, meter);
    if (!converted) return converted;
    object[std::string(key.as_string())] = std::move(*converted);
  }
  return object;
}

}  // namespace

std::string plain_text(const Value& value) {
  std::string out;
  append_value(out, value, true);
  return out;
}

std::string go_type_name(const Value& value) {
  // In the order of Kind.
  constexpr std::string_view kNames[] = {"types.Null",
                                         "types.Bool",
                                         "types.Int",
                                         "types.Uint",
                                         "types.Double",
                                         "types.String",
                                         "types.Bytes",
                                         "types.Duration",
                                         "types.Timestamp",
                                         "*types.baseList",
                                         "*types.baseMap",
                                         "*types.Optional",
                                         "",
                                         "*types.Type",
                                         "*types.Err"};
  if (!value.is(Kind::kOpaque)) return std::string(kNames[static_cast<std::size_t>(value.kind())]);
  return fmt::format("cel.{}", value.type_name().substr(value.type_name().rfind('.') + 1));
}

std::string Value::text() const {
  std::string out;
  append_value(out, *this, false);
  return out;
}

std::expected<nlohmann::json, std::string> Value::to_json() const {
  Meter meter(kPerCallCostLimit);
  try {
    return any_json(*this, meter);
  } catch (const CostLimitExceeded&) {
    return std::unexpected("the value is too large");
  }
}

}  // namespace kubeloop::cel
