// Sprig's functions for defaults, types, numbers, lists and maps, and Helm's for YAML and JSON.
#include <algorithm>
#include <cmath>

#include "features/toolbox/helm/functions.hpp"
#include "libs/api/codec/go_texts.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/codec/yaml.hpp"

namespace kubeloop::kubelet_sim::helm {
namespace {

Value first_true(const Call& call) {
  const auto found = std::ranges::find_if(call.values, &Value::is_true);
  return found == call.values.end() ? Value() : *found;
}

std::string go_kind_of(const Value& value) {
  if (value.is_null()) return "invalid";
  if (value.is_list()) return "slice";
  return value.is_map() ? "map" : value.type_name();
}

// What is not a number counts as 0.
double as_float(const Value& value) {
  if (value.is_string())
    return parse_number<double>(value.text().substr(value.text().starts_with('+') ? 1 : 0)).value_or(0);
  return value.scalar().is_number() ? value.scalar().get<double>() : double(value.scalar() == true);
}

std::int64_t as_integer(const Value& value) {
  constexpr double kLargest = 9e18;
  if (value.scalar().is_number_integer()) return value.scalar().get<std::int64_t>();
  if (!value.is_string()) return std::abs(as_float(value)) < kLargest ? static_cast<std::int64_t>(as_float(value)) : 0;
  const std::string& text = value.text();
  const auto point = text.find('.');
  const bool is_whole = point != text.npos && text.ends_with('0') && text.find_last_not_of('0') == point;
  const std::string digits = is_whole ? text.substr(0, point) : text;
  const bool is_hexadecimal = digits.find_first_of("xX") != digits.npos;
  if (!is_hexadecimal && digits.find_first_of(digits.starts_with('0') ? ".eE89" : ".eE") != digits.npos) return 0;
  const Json number = api::resolve_plain_scalar(digits).value_or(0);
  return number.is_number_integer() ? number.get<std::int64_t>() : 0;
}

// An unsigned number has the type int64 (go_format.hpp).
Value as_int64(std::int64_t number) {
  return number < 0 ? Value(number) : Value(static_cast<std::uint64_t>(number));
}

// Overflows wrap around, as in Go.
template <char kSign>
Value integer_result(const Call& call) {
  std::int64_t result = call.values.empty() ? 0 : as_integer(call[0]);
  for (std::size_t i = 1; i < call.values.size(); ++i) {
    const std::int64_t next = as_integer(call[i]);
    if ((kSign == '/' || kSign == '%') && next == 0) give_up("runtime error: integer divide by zero");
    if (kSign == '+') __builtin_add_overflow(result, next, &result);
    if (kSign == '-') __builtin_sub_overflow(result, next, &result);
    if (kSign == '*' || (kSign == '/' && next == -1)) __builtin_mul_overflow(result, next, &result);
    if (kSign == '/' && next != -1) result /= next;
    if (kSign == '%') result = next == -1 ? 0 : result % next;
    if (kSign == '<' || kSign == '>') result = kSign == '<' ? std::min(result, next) : std::max(result, next);
  }
  return as_int64(result);
}

// Sprig calculates in decimal, so 0.1 + 0.2 is 0.3.
template <typename Operation>
Value float_result(const Call& call) {
  double result = as_float(call[0]);
  for (std::size_t i = 1; i < call.values.size(); ++i) result = Operation()(result, as_float(call[i]));
  if (!std::isfinite(result)) give_up("decimal division by 0, or an overflow");
  return parse_number<double>(fmt::format("{:.15g}", result)).value_or(result);
}

Value rounded(const Call& call) {
  const double scale = std::pow(10.0, as_float(call[1]));
  const double scaled = as_float(call[0]) * scale;
  return (scaled < 0 ? std::floor(scaled) : std::round(scaled)) / scale;  // Sprig rounds all negative numbers down
}

Value counted(const Call& call, std::int64_t from, std::int64_t end, std::int64_t step) {
  List list;
  for (bool has_wrapped = step == 0; !has_wrapped && (step > 0 ? from < end : from > end);) {
    call.engine.count(kubectl::go_template::kElementBytes);
    list.emplace_back(from);
    has_wrapped = __builtin_add_overflow(from, step, &from);
  }
  return list;
}

bool is_deeply_equal(const Call& call, const Value& one, const Value& other) {
  std::size_t bytes = 0;
  const bool is_equal = one.scalar().type() == other.scalar().type() && one.to_json(bytes) == other.to_json(bytes);
  call.engine.count(bytes / kubectl::go_template::kElementBytes);
  return is_equal;
}

bool list_has_value(const Call& call, const Value& value, std::span<const Value> list) {
  return std::ranges::any_of(list, [&](const Value& item) { return is_deeply_equal(call, item, value); });
}

Value has_item(const Call& call) {
  if (!call[1].is_list() && !call[1].is_null()) give_up("Cannot find has on type " + go_kind_of(call[1]));
  return list_has_value(call, call[0], call[1].items());
}

// Unlike Go's own `slice`, Sprig's takes only lists, but any kind of number.
Value sliced_list(const Call& call) {
  const List& items = call[0].items();
  if (items.empty()) return {};
  const std::int64_t begin = call.values.size() > 1 ? as_integer(call[1]) : 0;
  const std::int64_t end = call.values.size() > 2 ? as_integer(call[2]) : std::ssize(items);
  if (begin < 0 || begin > end || end > std::ssize(items)) give_up("slice index out of bounds");
  return List(items.begin() + begin, items.begin() + end);
}

// The items of argument 0 for which `keeps(item, those kept so far)` holds.
Value filtered(const Call& call, const std::function<bool(const Value&, const List&)>& keeps) {
  List kept;
  for (const Value& item : call[0].items()) {
    if (keeps(item, kept)) kept.push_back(item);
  }
  return kept;
}

Value without_items(const Call& call) {
  return filtered(call, [&](const Value& item, const List&) {
    return !list_has_value(call, item, std::span(call.values).subspan(1));
  });
}

Value unique_items(const Call& call) {
  return filtered(call, [&](const Value& item, const List& kept) { return !list_has_value(call, item, kept); });
}

Value true_items(const Call& call) {
  return filtered(call, [](const Value& item, const List&) { return item.is_true(); });
}

Value concatenated_lists(const List& lists) {
  List all;
  for (const Value& list : lists) all.insert(all.end(), list.items().begin(), list.items().end());
  return all;
}

// Without so many at its front and back.
Value inner_items(const Call& call, int front, int back) {
  const List& items = call[0].items();
  return items.empty() ? Value() : List(items.begin() + front, items.end() - back);
}

Value new_map(const Call& call) {
  Map map;
  for (std::size_t i = 0; i < call.values.size(); i += 2)
    map[call[i].printed()] = i + 1 < call.values.size() ? call[i + 1] : "";
  return map;
}

Value with_member(const Call& call) {
  call.engine.change(call[0])[call.text(1)] = call[2].is_absent() ? Value::from(nullptr) : call[2];
  return call[0];
}

Value without_member(const Call& call) {
  if (call[0].is_map()) call[0].changeable_members().erase(call.text(1));
  return call[0];
}

template <bool kKeepsNamed>
Value chosen_members(const Call& call) {
  Map map = call[0].members();
  std::erase_if(map, [&](const auto& member) {
    return (std::ranges::count(std::span(call.values).subspan(1), member.first, &Value::text) > 0) != kKeepsNamed;
  });
  return map;
}

template <bool kListsKeys>
Value listed_members(const Call& call) {
  List list;
  for (const Value& map : call.values) {
    for (const auto& [name, member] : map.members()) list.push_back(kListsKeys ? Value(name) : member);
  }
  return list;
}

Value plucked(const Call& call) {
  List list;
  for (const Value& map : call.values) {
    if (map.members().contains(call.text(0))) list.push_back(map.member(call.text(0)));
  }
  return list;
}

// dig "a" "b" DEFAULT MAP
Value dug_out(const Call& call) {
  const std::size_t keys = call.values.size() - 2;
  Value value = call.values.back();
  for (std::size_t i = 0; i < keys; ++i) {
    if (!value.is_map()) give_up(fmt::format("interface conversion: {} is not a map", value.type_name()));
    if (!value.members().contains(call.text(i))) return call[keys];
    value = value.member(call.text(i));
  }
  return value;
}

// Changes `target`. Unless it `overwrites`, only what is missing or empty there is set.
void merge_map_into(const Call& call, const Value& target, const Value& source, bool overwrites, int depth) {
  if (depth > api::kMaxJsonDepth) give_up("kubeloop: the maps are nested too deeply");
  for (const auto& [name, value] : Map(source.members())) {
    const Value present = target.member(name);
    call.engine.count();
    if (present.is_map() && value.is_map() && present.is_true()) {
      merge_map_into(call, present, value, overwrites, depth + 1);
    } else if (overwrites || (!present.is_true() && !value.is_null())) {
      call.engine.change(target)[name] = value;
    }
  }
}

template <bool kOverwrites>
Value merged(const Call& call) {
  const Value target = call[0].is_map() ? call[0] : Map();
  for (const Value& source : std::span(call.values).subspan(1)) merge_map_into(call, target, source, kOverwrites, 0);
  return target;
}

// Values with a named type, such as .Files, never change, and keep their methods.
Value deep_copy(const Call& call, const Value& value, int depth) {
  if (depth > api::kMaxJsonDepth) give_up("kubeloop: the value is nested too deeply");
  if (depth == 0 && value.is_null()) give_up("reflect: call of reflect.Value.Type on zero Value");
  call.engine.count(kubectl::go_template::kElementBytes);
  if (!value.named_type().empty() || (!value.is_map() && !value.is_list())) return value;
  List items;
  Map members;
  for (const Value& item : value.items()) items.push_back(deep_copy(call, item, depth + 1));
  for (const auto& [name, member] : value.members()) members[name] = deep_copy(call, member, depth + 1);
  return value.is_map() ? Value(std::move(members)) : Value(std::move(items));
}

Value as_yaml(const Call& call) {
  std::string text = api::to_yaml(with_whole_numbers(call.json(0)));
  text.pop_back();
  return text;
}

template <int kIndent, bool kEscapesHtml>
Value as_json(const Call& call) {
  const std::string text = json_text(with_whole_numbers(call.json(0)), kIndent);
  return kEscapesHtml ? api::html_escaped_json(text) : text;
}

// Helm returns the error as the result.
template <bool kIsJson, bool kIsList>
Value parsed_data(const Call& call) {
  Json value;
  const auto refusal = refusal_of([&] {
    if (kIsJson && !Json::accept(call.text(0))) give_up("the text is not valid JSON");
    value = kIsJson ? api::parse_json(call.text(0)).value_or(false) : parse_yaml_value(call.text(0), "the text");
    if (!value.is_null() && !(kIsList ? value.is_array() : value.is_object()))
      give_up(fmt::format("cannot unmarshal {} into a {}", value.type_name(), kIsList ? "list" : "map"));
  });
  if (refusal) value = kIsList ? Json::array({refusal->message}) : Json{{"Error", refusal->message}};
  if (value.is_null()) value = kIsList ? Json::array() : Json::object();
  call.engine.count(value.dump(-1, ' ', false, Json::error_handler_t::ignore).size() * 4);
  return Value::from(with_float_numbers(std::move(value)));
}

Value strictly_parsed_json(const Call& call) {
  call.engine.count(call.text(0).size() * 4);
  auto value = api::parse_json(call.text(0));
  if (!value) give_up(value.error().message());
  return Value::from(with_float_numbers(std::move(*value)));
}

constexpr Function kDataFunctions[] = {
    {"default", "aa*", [](const Call& call) { return call[call.values.size() > 1 && call[1].is_true() ? 1 : 0]; }},
    {"empty", "a", [](const Call& call) { return Value(!call[0].is_true()); }},
    {"coalesce", "a*", first_true},
    {"all", "a*", [](const Call& call) { return Value(std::ranges::all_of(call.values, &Value::is_true)); }},
    {"any", "a*", [](const Call& call) { return Value(first_true(call).is_true()); }},
    {"ternary", "aab", [](const Call& call) { return call[call[2].is_true() ? 0 : 1]; }},
    {"kindOf", "a", [](const Call& call) { return Value(go_kind_of(call[0])); }},
    {"kindIs", "sa", [](const Call& call) { return Value(go_kind_of(call[1]) == call.text(0)); }},
    {"typeOf", "a", [](const Call& call) { return Value(call[0].type_name()); }},
    {"typeIs", "sa", [](const Call& call) { return Value(call[1].type_name() == call.text(0)); }},
    {"typeIsLike", "sa", [](const Call& call) { return Value(call[1].type_name() == call.text(0)); }},
    {"deepEqual", "aa", [](const Call& call) { return Value(is_deeply_equal(call, call[0], call[1])); }},
    {"deepCopy", "a", [](const Call& call) { return deep_copy(call, call[0], 0); }},
    {"int", "a", [](const Call& call) { return Value(as_integer(call[0])); }},
    {"int64", "a", [](const Call& call) { return as_int64(as_integer(call[0])); }},
    {"atoi", "s", [](const Call& call) { return Value(parse_go_integer(call.text(0)).value_or(0)); }},
    {"float64", "a", [](const Call& call) { return Value(as_float(call[0])); }},
    {"add", "a*", integer_result<'+'>},
    {"add1", "a", [](const Call& call) { return integer_result<'+'>({call.engine, {call[0], 1}}); }},
    {"sub", "aa", integer_result<'-'>},
    {"mul", "aa*", integer_result<'*'>},
    {"div", "aa", integer_result<'/'>},
    {"mod", "aa", integer_result<'%'>},
    {"min", "aa*", integer_result<'<'>},
    {"max", "aa*", integer_result<'>'>},
    {"addf", "aa*", float_result<std::plus<>>},
    {"subf", "aa*", float_result<std::minus<>>},
    {"mulf", "aa*", float_result<std::multiplies<>>},
    {"divf", "aa*", float_result<std::divides<>>},
    {"floor", "a", [](const Call& call) { return Value(std::floor(as_float(call[0]))); }},
    {"ceil", "a", [](const Call& call) { return Value(std::ceil(as_float(call[0]))); }},
    {"round", "ai", rounded},
    {"until", "i", [](const Call& call) { return counted(call, 0, call.integer(0), call.integer(0) < 0 ? -1 : 1); }},
    {"untilStep", "iii",
     [](const Call& call) { return counted(call, call.integer(0), call.integer(1), call.integer(2)); }},
    {"list", "a*", [](const Call& call) { return Value(call.values); }},
    {"tuple", "a*", [](const Call& call) { return Value(call.values); }},
    {"append", "la", [](const Call& call) { return concatenated_lists({call[0], List(1, call[1])}); }},
    {"push", "la", [](const Call& call) { return concatenated_lists({call[0], List(1, call[1])}); }},
    {"prepend", "la", [](const Call& call) { return concatenated_lists({List(1, call[1]), call[0]}); }},
    {"concat", "l*", [](const Call& call) { return concatenated_lists(call.values); }},
    {"first", "l", [](const Call& call) { return call[0].is_true() ? call[0].items().front() : Value(); }},
    {"last", "l", [](const Call& call) { return call[0].is_true() ? call[0].items().back() : Value(); }},
    {"rest", "l", [](const Call& call) { return inner_items(call, 1, 0); }},
    {"initial", "l", [](const Call& call) { return inner_items(call, 0, 1); }},
    {"reverse", "l", [](const Call& call) { return Value(List(call[0].items().rbegin(), call[0].items().rend())); }},
    {"has", "aa", has_item},
    {"slice", "la*", sliced_list},
    {"without", "la*", without_items},
    {"uniq", "l", unique_items},
    {"compact", "l", true_items},
    {"dict", "a*", new_map},
    {"get", "ms",
     [](const Call& call) { return call[0].members().contains(call.text(1)) ? call[0].member(call.text(1)) : ""; }},
    {"hasKey", "ms", [](const Call& call) { return Value(call[0].members().contains(call.text(1))); }},
    {"set", "msa", with_member},
    {"unset", "ms", without_member},
    {"pick", "ms*", chosen_members<true>},
    {"omit", "ms*", chosen_members<false>},
    {"keys", "m*", listed_members<true>},
    {"values", "m", listed_members<false>},
    {"pluck", "sm*", plucked},
    {"dig", "saaa*", dug_out},
    {"merge", "mm*", merged<false>},
    {"mergeOverwrite", "mm*", merged<true>},
    {"map.AsMap", "a", [](const Call& call) { return call[0]; }},  // these two are methods of .Values
    {"map.YAML", "a", [](const Call& call) { return Value(as_yaml(call).text() + "\n"); }},
    {"toYaml", "a", as_yaml},
    {"toJson", "a", as_json<-1, true>},
    {"toRawJson", "a", as_json<-1, false>},
    {"toPrettyJson", "a", as_json<2, true>},
    {"fromYaml", "s", parsed_data<false, false>},
    {"fromYamlArray", "s", parsed_data<false, true>},
    {"fromJson", "s", parsed_data<true, false>},
    {"mustFromJson", "s", strictly_parsed_json},
    {"fromJsonArray", "s", parsed_data<true, true>}};

}  // namespace

std::span<const Function> data_functions() {
  return kDataFunctions;
}

}  // namespace kubeloop::kubelet_sim::helm
