// The functions that a template can call.
#include <fmt/format.h>

#include <algorithm>
#include <cctype>

#include "kubelet-sim/programs/kubectl/go-template/syntax.hpp"
#include "kubelet-sim/programs/kubectl/go_format.hpp"
#include "libs/api/codec/go_texts.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/crypto/encoding.hpp"

namespace kubeloop::kubelet_sim::kubectl::go_template {
namespace {

constexpr std::size_t kMaxPrintedBytes = 16 << 20;

void check_same_type(const Json& one, const Json& other) {
  if (one.type() != other.type() && !(one.is_number_integer() && other.is_number_integer()))
    give_up(fmt::format("incompatible types for comparison: {} and {}", go_type_name(one), go_type_name(other)));
}

bool is_equal(const Json& one, const Json& other) {
  if (one.is_null() || other.is_null()) return one.is_null() && other.is_null();
  check_same_type(one, other);
  if (one.is_structured()) give_up(fmt::format("non-comparable type {}: {}", go_text(one), go_type_name(other)));
  return one == other;
}

// Negative if the first argument is less than the second, and positive if it is greater.
int order_of(const Arguments& given) {
  const Json &one = *given[0], &other = *given[1];
  if (one.is_null() || one.is_structured() || other.is_null() || other.is_structured())
    give_up("invalid type for comparison");
  check_same_type(one, other);
  if (one.is_boolean()) give_up("invalid type for comparison");
  if (one < other) return -1;
  return other < one ? 1 : 0;
}

Json equals_any(const Arguments& given) {
  if (given.size() < 2) give_up("missing argument for comparison");
  return std::any_of(given.begin() + 1, given.end(), [&](const Json* other) { return is_equal(*given[0], *other); });
}

const std::string& string_argument(const Json& value) {
  if (!value.is_string()) give_up("wrong type for value; expected string; got " + go_type_name(value));
  return value.get_ref<const std::string&>();
}

std::int64_t length_of(const Json& value) {
  if (value.is_string()) return static_cast<std::int64_t>(string_argument(value).size());
  if (value.is_null()) give_up("len of nil pointer");
  if (!value.is_structured()) give_up("len of type " + go_type_name(value));
  return static_cast<std::int64_t>(value.size());
}

std::int64_t position_up_to(const Json& index, std::int64_t last) {
  if (!index.is_number_integer()) give_up("cannot index slice/array with type " + go_type_name(index));
  const auto position = index.get<std::int64_t>();
  if (position < 0 || position > last) give_up(fmt::format("index out of range: {}", position));
  return position;
}

Json sliced(const Arguments& given) {
  const Json& item = *given[0];
  if (!item.is_string() && !item.is_array()) give_up("can't slice item of type " + go_type_name(item));
  if (given.size() > (item.is_string() ? 3U : 4U)) give_up(fmt::format("too many slice indexes: {}", given.size() - 1));
  const auto size = length_of(item);
  const auto begin = given.size() > 1 ? position_up_to(*given[1], size) : 0;
  const auto end = given.size() > 2 ? position_up_to(*given[2], size) : size;
  if (begin > end) give_up(fmt::format("invalid slice index: {} > {}", begin, end));
  if (item.is_array()) return Json::array_t(item.begin() + begin, item.begin() + end);
  return string_argument(item).substr(static_cast<std::size_t>(begin), static_cast<std::size_t>(end - begin));
}

Json has_element(const Arguments& given) {
  const Json* item = given[0];
  for (std::size_t i = 1; i < given.size(); ++i) {
    const Json& index = *given[i];
    const bool is_in_array = item->is_array() && index.is_number_integer() && index.get<std::size_t>() < item->size();
    if (!is_in_array && !(item->is_object() && index.is_string())) return false;
    item = &element_at(*item, index);
  }
  return !item->is_null();
}

// Println puts a space between all operands, Print only between two that are not strings.
std::string printed(const Arguments& given, bool is_line) {
  std::string out;
  for (std::size_t i = 0; i < given.size(); ++i) {
    if (i > 0 && (is_line || (!given[i - 1]->is_string() && !given[i]->is_string()))) out += ' ';
    out += go_text(*given[i]);
    if (out.size() > kMaxPrintedBytes) give_up("kubeloop: the text is too large");
  }
  return is_line ? out + "\n" : out;
}

Json formatted(const Arguments& given) {
  return go_printf(string_argument(*given[0]), Arguments(given.begin() + 1, given.end()));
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
Json escaped(const Arguments& given) {
  const bool is_missing = given.size() == 1 && given[0]->is_null();
  std::string out;
  for (const char c : is_missing ? "<no value>" : printed(given, false)) out += Escape(c);
  return out;
}

Json base64_decoded(const Arguments& given) {
  const std::string& text = string_argument(*given[0]);
  auto bytes = crypto::base64_decode(text);
  if (!bytes)
    give_up(fmt::format("base64 decode failed: illegal base64 data at input byte {}", api::first_bad_base64(text)));
  return std::move(*bytes);
}

constexpr Function kFunctions[] = {
    {"and", 1, true, nullptr},
    {"or", 1, true, nullptr},
    {"index", 1, true, nullptr},
    {"not", 1, false, [](const Arguments& given) { return Json(!is_true(*given[0])); }},
    {"eq", 1, true, equals_any},
    {"ne", 2, false, [](const Arguments& given) { return Json(!is_equal(*given[0], *given[1])); }},
    {"lt", 2, false, [](const Arguments& given) { return Json(order_of(given) < 0); }},
    {"le", 2, false, [](const Arguments& given) { return Json(order_of(given) <= 0); }},
    {"gt", 2, false, [](const Arguments& given) { return Json(order_of(given) > 0); }},
    {"ge", 2, false, [](const Arguments& given) { return Json(order_of(given) >= 0); }},
    {"len", 1, false, [](const Arguments& given) { return Json(length_of(*given[0])); }},
    {"slice", 1, true, sliced},
    {"print", 0, true, [](const Arguments& given) { return Json(printed(given, false)); }},
    {"println", 0, true, [](const Arguments& given) { return Json(printed(given, true)); }},
    {"printf", 1, true, formatted},
    {"html", 0, true, escaped<escaped_for_html>},
    {"js", 0, true, escaped<escaped_for_script>},
    {"urlquery", 0, true, escaped<escaped_for_query>},
    {"call", 1, true,
     [](const Arguments& given) -> Json { give_up("non-function of type " + go_type_name(*given[0])); }},
    {"exists", 1, true, has_element},
    {"base64decode", 1, false, base64_decoded}};

}  // namespace

const Function* find_function(std::string_view name) {
  const auto* found = std::ranges::find(kFunctions, name, &Function::name);
  return found == std::end(kFunctions) ? nullptr : found;
}

bool is_true(const Json& value) {
  if (value.is_string()) return length_of(value) > 0;
  if (value.is_number()) return value != 0;
  return value.is_boolean() ? value.get<bool>() : !value.empty();
}

const Json& element_at(const Json& item, const Json& index) {
  if (item.is_null()) give_up("index of nil pointer");
  if (item.is_object()) {
    if (!index.is_string()) give_up(fmt::format("value has type {}; should be string", go_type_name(index)));
    return api::member_of(item, string_argument(index));
  }
  if (!item.is_array()) give_up("can't index item of type " + go_type_name(item));
  return item[static_cast<std::size_t>(position_up_to(index, length_of(item) - 1))];
}

}  // namespace kubeloop::kubelet_sim::kubectl::go_template
