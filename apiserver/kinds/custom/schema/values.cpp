// Implements values.hpp.
#include "apiserver/kinds/custom/schema/values.hpp"

#include <charconv>
#include <cmath>
#include <limits>

#include <fmt/format.h>

#include "libs/api/codec/json_text.hpp"
#include "libs/api/field_error.hpp"

namespace kubeloop::apiserver::structural {
namespace {

constexpr double kBeyondInt64 = 9223372036854775808.0;

bool is_whole_int64(double number) {
  return number == std::trunc(number) && std::abs(number) < kBeyondInt64;
}

// Values of different ranks are never equal.
Json::value_t rank_of(const Json& value, Numbers numbers) {
  if (!value.is_number()) return value.type();
  const bool is_integer = is_int64(value) || (numbers == Numbers::kByValue && is_whole_int64(value.get<double>()));
  return is_integer ? Json::value_t::number_integer : Json::value_t::number_float;
}

std::weak_ordering compare_lists(const Json::array_t& left, const Json::array_t& right, Numbers numbers) {
  if (left.size() != right.size()) return left.size() <=> right.size();
  for (std::size_t i = 0; i < left.size(); ++i) {
    if (const auto order = compare(left[i], right[i], numbers); std::is_neq(order)) return order;
  }
  return std::weak_ordering::equivalent;
}

std::weak_ordering compare_objects(const Json::object_t& left, const Json::object_t& right, Numbers numbers) {
  if (left.size() != right.size()) return left.size() <=> right.size();
  auto other = right.begin();
  for (const auto& [name, value] : left) {
    if (name != other->first) return name <=> other->first;
    if (const auto order = compare(value, other->second, numbers); std::is_neq(order)) return order;
    ++other;
  }
  return std::weak_ordering::equivalent;
}

// The shortest digits that give `number` back; with an exponent of at least two digits unless that is in [low, high).
std::string shortest_text(double number, int low, int high) {
  char buffer[400];
  const char* end = std::to_chars(buffer, std::end(buffer), number, std::chars_format::scientific).ptr;
  std::string scientific(static_cast<const char*>(buffer), end);
  const auto mark = scientific.find('e');
  if (mark == std::string::npos) return scientific;
  const int exponent = std::stoi(scientific.substr(mark + 1));
  if (exponent < low || exponent >= high) return scientific;
  end = std::to_chars(buffer, std::end(buffer), number, std::chars_format::fixed).ptr;
  return {static_cast<const char*>(buffer), end};
}

void append_go_string(std::string& out, const std::string& text) {
  for (const char c : api::json_text(Json(text))) {
    if (c == '<' || c == '>' || c == '&') {
      out += fmt::format("\\u{:04x}", static_cast<int>(c));
    } else {
      out += c;
    }
  }
}

void append_go_json(std::string& out, const Json& value) {
  if (value.is_string()) {
    append_go_string(out, value.get_ref<const std::string&>());
  } else if (value.is_number() && !is_int64(value)) {
    std::string text = shortest_text(value.get<double>(), -6, 21);
    if (const auto at = text.find("e-0"); at != std::string::npos) text.erase(at + 2, 1);
    out += text;
  } else if (value.is_array()) {
    out += '[';
    for (const Json& item : value) {
      if (&item != &value.front()) out += ',';
      append_go_json(out, item);
    }
    out += ']';
  } else if (value.is_object()) {
    out += '{';
    for (const auto& [name, member] : value.get_ref<const Json::object_t&>()) {
      if (&member != &value.front()) out += ',';
      append_go_string(out, name);
      out += ':';
      append_go_json(out, member);
    }
    out += '}';
  } else {
    api::append_document(out, value);
  }
}

}  // namespace

bool is_int64(const Json& value) {
  if (!value.is_number_unsigned()) return value.is_number_integer();
  return value.get<std::uint64_t>() <= std::uint64_t{std::numeric_limits<std::int64_t>::max()};
}

const Json* find_member(const Json& object, const std::string& name) {
  if (!object.is_object()) return nullptr;
  const auto& members = object.get_ref<const Json::object_t&>();
  const auto found = members.find(name);
  return found == members.end() ? nullptr : &found->second;
}

std::weak_ordering compare(const Json& left, const Json& right, Numbers numbers) {
  const Json::value_t rank = rank_of(left, numbers);
  if (const Json::value_t other = rank_of(right, numbers); rank != other) {
    return static_cast<int>(rank) <=> static_cast<int>(other);
  }
  switch (rank) {
    case Json::value_t::string:
      return left.get_ref<const std::string&>() <=> right.get_ref<const std::string&>();
    case Json::value_t::number_integer:
      return left.get<std::int64_t>() <=> right.get<std::int64_t>();
    case Json::value_t::number_float:
      return std::weak_order(left.get<double>(), right.get<double>());
    case Json::value_t::boolean:
      return left.get<bool>() <=> right.get<bool>();
    case Json::value_t::array:
      return compare_lists(left.get_ref<const Json::array_t&>(), right.get_ref<const Json::array_t&>(), numbers);
    case Json::value_t::object:
      return compare_objects(left.get_ref<const Json::object_t&>(), right.get_ref<const Json::object_t&>(), numbers);
    case Json::value_t::binary:
      return api::json_text(left) <=> api::json_text(right);
    default:
      return std::weak_ordering::equivalent;
  }
}

std::string go_float(double number) {
  return shortest_text(number, -4, 6);
}

std::string go_json(const Json& value) {
  std::string out;
  append_go_json(out, value);
  return out;
}

std::string shown(const Json& value) {
  if (value.is_string()) return api::go_quoted(value.get_ref<const std::string&>());
  if (value.is_number() && !is_int64(value)) return go_float(value.get<double>());
  return go_json(value);
}

}  // namespace kubeloop::apiserver::structural
