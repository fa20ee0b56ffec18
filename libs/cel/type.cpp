// Makes, compares and prints types, and escapes the names of fields.
#include "libs/cel/type.hpp"

#include <algorithm>

#include "libs/cel/syntax/lexer.hpp"
#include "libs/cel/text/characters.hpp"

namespace kubeloop::cel {
namespace {

constexpr std::size_t kMaxTypeTextBytes = 1000;

constexpr std::pair<std::string_view, std::string_view> kFieldEscapes[] = {
    {"__", "__underscores__"}, {".", "__dot__"}, {"-", "__dash__"}, {"/", "__slash__"}};

void append_type(std::string& out, const Type& type) {
  // In the order of Kind.
  constexpr std::string_view kNames[] = {"null",  "bool",     "int",       "uint", "double", "string",
                                         "bytes", "duration", "timestamp", "list", "map",    "optional_type",
                                         "",      "type",     "!error!",   "",     "dyn",    ""};
  if (out.size() > kMaxTypeTextBytes) return;
  out += kNames[static_cast<std::size_t>(type.kind)];
  out += type.name;
  if (!type.element) return;
  out += '(';
  if (type.key) {
    append_type(out, *type.key);
    out += ", ";
  }
  append_type(out, *type.element);
  out += ')';
}

template <Kind kKind>
const TypePtr& plain_type() {
  static const TypePtr type = share({.kind = kKind});
  return type;
}

}  // namespace

const ObjectField* Type::find_field(std::string_view json_name) const {
  const auto is_before = [](const ObjectField& field, std::string_view wanted) { return field.name < wanted; };
  const auto found = std::lower_bound(fields.begin(), fields.end(), json_name, is_before);
  return found != fields.end() && found->name == json_name ? &*found : nullptr;
}

std::string Type::text() const {
  std::string out;
  append_type(out, *this);
  return out;
}

TypePtr share(Type type) {
  return std::make_shared<const Type>(std::move(type));
}

const TypePtr& dyn_type() {
  return plain_type<Kind::kDyn>();
}

const TypePtr& null_type() {
  return plain_type<Kind::kNull>();
}

const TypePtr& bool_type() {
  return plain_type<Kind::kBool>();
}

const TypePtr& int_type() {
  return plain_type<Kind::kInt>();
}

const TypePtr& uint_type() {
  return plain_type<Kind::kUint>();
}

const TypePtr& double_type() {
  return plain_type<Kind::kDouble>();
}

TypePtr string_type(std::uint64_t max_size) {
  return max_size == 0 ? plain_type<Kind::kString>() : share({.kind = Kind::kString, .max_size = max_size});
}

TypePtr bytes_type(std::uint64_t max_size) {
  return share({.kind = Kind::kBytes, .max_size = max_size});
}

TypePtr duration_type(std::uint64_t max_size) {
  return share({.kind = Kind::kDuration, .max_size = max_size});
}

TypePtr timestamp_type(std::uint64_t max_size) {
  return share({.kind = Kind::kTimestamp, .max_size = max_size});
}

TypePtr date_type(std::uint64_t max_size) {
  return share({.kind = Kind::kTimestamp, .max_size = max_size, .is_date = true});
}

TypePtr int_or_string_type(std::uint64_t max_size) {
  return share({.kind = Kind::kDyn, .max_size = max_size, .is_int_or_string = true});
}

TypePtr list_type(TypePtr element, std::uint64_t max_size) {
  return share({.kind = Kind::kList, .element = std::move(element), .max_size = max_size});
}

TypePtr map_type(TypePtr key, TypePtr element, std::uint64_t max_size) {
  return share({.kind = Kind::kMap, .key = std::move(key), .element = std::move(element), .max_size = max_size});
}

TypePtr object_type(std::string name, std::vector<ObjectField> fields) {
  std::ranges::sort(fields, {}, &ObjectField::name);
  return share({.kind = Kind::kObject, .name = std::move(name), .fields = std::move(fields)});
}

TypePtr opaque_type(std::string name) {
  return share({.kind = Kind::kOpaque, .name = std::move(name)});
}

TypePtr optional_type(TypePtr element) {
  return share({.kind = Kind::kOptional, .element = std::move(element)});
}

TypePtr type_parameter(std::string name) {
  return share({.kind = Kind::kParameter, .name = std::move(name)});
}

bool is_same_type(const Type& a, const Type& b) {
  if (&a == &b) return true;
  if (a.kind != b.kind || a.name != b.name) return false;
  if (a.key && !is_same_type(*a.key, *b.key)) return false;
  if (!a.element || !b.element) return a.element == b.element;
  return is_same_type(*a.element, *b.element);
}

std::optional<std::string> escape_field_name(std::string_view json_name) {
  if (json_name.empty() || is_digit(json_name[0])) return std::nullopt;
  if (is_reserved_word(json_name)) return concatenated({"__", json_name, "__"});
  std::string out;
  while (!json_name.empty()) {
    const auto* escape = std::ranges::find_if(kFieldEscapes, [&](auto& pair) { return skip(json_name, pair.first); });
    if (escape != std::end(kFieldEscapes)) {
      out += escape->second;
      continue;
    }
    if (!is_name_character(json_name[0])) return std::nullopt;
    out += json_name[0];
    json_name.remove_prefix(1);
  }
  return out;
}

std::optional<std::string> unescape_field_name(std::string_view escaped) {
  std::string out;
  for (std::string_view rest = escaped; !rest.empty();) {
    const std::size_t end = rest.starts_with("__") ? rest.find('_', 2) : std::string_view::npos;
    if (end == std::string_view::npos || end == 2 || !rest.substr(end).starts_with("__")) {
      out += rest[0];
      rest.remove_prefix(1);
      continue;
    }
    const std::string_view word = rest.substr(2, end - 2);
    if (end + 2 == escaped.size() && is_reserved_word(word)) return std::string(word);
    const auto* escape = std::ranges::find_if(kFieldEscapes, [&](auto& pair) { return skip(rest, pair.second); });
    if (escape == std::end(kFieldEscapes)) return std::nullopt;
    out += escape->first;
  }
  return out;
}

}  // namespace kubeloop::cel
