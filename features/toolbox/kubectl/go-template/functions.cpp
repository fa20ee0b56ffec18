// The functions that a template can call.
#include <fmt/format.h>

#include <algorithm>
#include <cctype>

#include "features/toolbox/kubectl/go-template/engine.hpp"
#include "features/toolbox/kubectl/go_format.hpp"
#include "libs/api/codec/go_texts.hpp"
#include "libs/base/crypto/encoding.hpp"

namespace kubeloop::kubelet_sim::kubectl::go_template {
namespace {

void check_same_type(const Value& one, const Value& other) {
  const bool are_integers = one.scalar().is_number_integer() && other.scalar().is_number_integer();
  if (!are_integers && (one.scalar().type() != other.scalar().type() || one.is_map() != other.is_map()))
    give_up(fmt::format("incompatible types for comparison: {} and {}", one.type_name(), other.type_name()));
}

bool is_equal(const Value& one, const Value& other) {
  if (one.is_null() || other.is_null()) return one.is_null() && other.is_null();
  check_same_type(one, other);
  if (one.scalar().is_null()) give_up(fmt::format("non-comparable type {}: {}", one.printed(), other.type_name()));
  return one.scalar() == other.scalar();
}

// Negative if the first argument is less than the second, and positive if it is greater.
int order_of(const Call& given) {
  const Json& one = given[0].scalar();
  const Json& other = given[1].scalar();
  if (one.is_null() || other.is_null()) give_up("invalid type for comparison");
  check_same_type(given[0], given[1]);
  if (one.is_boolean()) give_up("invalid type for comparison");
  if (one < other) return -1;
  return other < one ? 1 : 0;
}

Value equals_any(const Call& given) {
  if (given.values.size() < 2) give_up("missing argument for comparison");
  return std::any_of(given.values.begin() + 1, given.values.end(),
                     [&](const Value& other) { return is_equal(given[0], other); });
}

std::int64_t length_of(const Value& value) {
  if (value.is_null()) give_up("len of nil pointer");
  if (!value.is_string() && !value.scalar().is_null()) give_up("len of type " + value.type_name());
  return static_cast<std::int64_t>(value.text().size() + value.items().size() + value.members().size());
}

std::int64_t position_up_to(const Value& index, std::int64_t last) {
  if (!index.scalar().is_number_integer()) give_up("cannot index slice/array with type " + index.type_name());
  const auto position = index.scalar().get<std::int64_t>();
  if (position < 0 || position > last) give_up(fmt::format("index out of range: {}", position));
  return position;
}

// A missing key gives null.
Value element_at(const Value& item, const Value& index) {
  if (item.is_null()) give_up("index of nil pointer");
  if (item.is_map()) {
    if (!index.is_string()) give_up(fmt::format("value has type {}; should be string", index.type_name()));
    return item.member(index.text());
  }
  if (!item.is_list() && !item.is_string()) give_up("can't index item of type " + item.type_name());
  const auto position = static_cast<std::size_t>(position_up_to(index, length_of(item) - 1));
  return item.is_list() ? item.items()[position] : Value(static_cast<unsigned char>(item.text()[position]));
}

Value indexed(const Call& given) {
  Value item = given[0];
  if (item.is_null()) give_up("index of untyped nil");
  for (std::size_t i = 1; i < given.values.size(); ++i) item = element_at(item, given[i]);
  return item;
}

Value sliced(const Call& given) {
  const Value& item = given[0];
  const std::size_t indexes = given.values.size() - 1;
  if (!item.is_string() && !item.is_list()) give_up("can't slice item of type " + item.type_name());
  if (indexes > (item.is_string() ? 2U : 3U)) give_up(fmt::format("too many slice indexes: {}", indexes));
  const auto size = length_of(item);
  const auto begin = indexes > 0 ? position_up_to(given[1], size) : 0;
  const auto end = indexes > 1 ? position_up_to(given[2], size) : size;
  if (begin > end) give_up(fmt::format("invalid slice index: {} > {}", begin, end));
  if (item.is_list()) return List(item.items().begin() + begin, item.items().begin() + end);
  return item.text().substr(static_cast<std::size_t>(begin), static_cast<std::size_t>(end - begin));
}

Value has_element(const Call& given) {
  Value item = given[0];
  for (std::size_t i = 1; i < given.values.size(); ++i) {
    const Json& index = given[i].scalar();
    const bool is_in_list = index.is_number_integer() && index.get<std::size_t>() < item.items().size();
    if (!is_in_list && !(item.is_map() && index.is_string())) return false;
    item = element_at(item, given[i]);
  }
  return !item.is_null();
}

// Println puts a space between all operands, Print only between two that are not strings.
std::string printed(const Call& given, bool is_line) {
  std::string out;
  for (std::size_t i = 0; i < given.values.size(); ++i) {
    if (i > 0 && (is_line || (!given[i - 1].is_string() && !given[i].is_string()))) out += ' ';
    out += given[i].printed();
    if (out.size() > kMaxValueBytes) give_up("kubeloop: the text is too large");
  }
  return is_line ? out + "\n" : out;
}

Value formatted(const Call& given) {
  std::size_t bytes = 0;
  const Json all = Value(List(given.values.begin() + 1, given.values.end())).to_json(bytes);
  std::vector<const Json*> arguments;
  for (const Json& argument : all) arguments.push_back(&argument);
  return go_printf(given.text(0), arguments);
}

std::string escaped_for_html(char c) {
  static const std::map<char, std::string> kEntities = {
      {'"', "&#34;"}, {'\'', "&#39;"}, {'&', "&amp;"}, {'<', "&lt;"}, {'>', "&gt;"}};
  return kEntities.contains(c) ? kEntities.at(c) : std::string(1, c);
}

std::string escaped_for_script(char c) {
  if (c == '\\' || c == '\'' || c == '"') return {'\\', c};
  const auto byte = static_cast<unsigned char>(c);
  return byte < ' ' || std::string_view("<>&=").contains(c) ? fmt::format("\\u{:04X}", byte) : std::string(1, c);
}

std::string escaped_for_query(char c) {
  const auto byte = static_cast<unsigned char>(c);
  if (std::isalnum(byte) || std::string_view("-_.~").contains(c)) return {c};
  return c == ' ' ? "+" : fmt::format("%{:02X}", byte);
}

template <std::string (*Escape)(char)>
Value escaped(const Call& given) {
  const bool is_missing = given.values.size() == 1 && given[0].is_null();
  std::string out;
  for (const char c : is_missing ? "<no value>" : printed(given, false)) out += Escape(c);
  return out;
}

Value base64_decoded(const Call& given) {
  const std::string& text = given.text(0);
  auto bytes = crypto::base64_decode(text);
  if (!bytes)
    give_up(fmt::format("base64 decode failed: illegal base64 data at input byte {}", api::first_bad_base64(text)));
  return std::move(*bytes);
}

constexpr Function kFunctions[] = {
    {"and", "aa*", nullptr},
    {"or", "aa*", nullptr},
    {"index", "aa*", indexed},
    {"not", "a", [](const Call& given) { return Value(!given[0].is_true()); }},
    {"eq", "aa*", equals_any},
    {"ne", "aa", [](const Call& given) { return Value(!is_equal(given[0], given[1])); }},
    {"lt", "aa", [](const Call& given) { return Value(order_of(given) < 0); }},
    {"le", "aa", [](const Call& given) { return Value(order_of(given) <= 0); }},
    {"gt", "aa", [](const Call& given) { return Value(order_of(given) > 0); }},
    {"ge", "aa", [](const Call& given) { return Value(order_of(given) >= 0); }},
    {"len", "a", [](const Call& given) { return Value(length_of(given[0])); }},
    {"slice", "aa*", sliced},
    {"print", "a*", [](const Call& given) { return Value(printed(given, false)); }},
    {"println", "a*", [](const Call& given) { return Value(printed(given, true)); }},
    {"printf", "sa*", formatted},
    {"html", "a*", escaped<escaped_for_html>},
    {"js", "a*", escaped<escaped_for_script>},
    {"urlquery", "a*", escaped<escaped_for_query>},
    {"call", "aa*", [](const Call& given) -> Value { give_up("non-function of type " + given[0].type_name()); }},
    {"exists", "aa*", has_element},
    {"base64decode", "s", base64_decoded}};

}  // namespace

const Function* Engine::find_function(std::string_view name) const {
  const auto* found = std::ranges::find(kFunctions, name, &Function::name);
  return found == std::end(kFunctions) ? nullptr : found;
}

}  // namespace kubeloop::kubelet_sim::kubectl::go_template
