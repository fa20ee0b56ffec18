// The functions of strings. Indexes count characters. Source: the standard library and version 2 of ext/strings.go of
// cel-go; most costs are Kubernetes'.
#include <fmt/format.h>

#include <cstring>

#include "libs/cel/library/library.hpp"
#include "libs/cel/text/characters.hpp"
#include "libs/cel/values/printing.hpp"
#include "libs/cel/values/representation.hpp"

namespace kubeloop::cel {
namespace {

constexpr std::size_t kNowhere = std::string_view::npos;

// Unlike string_view::find(), in linear time.
std::size_t find_part(std::string_view text, std::string_view part, std::size_t from = 0) {
  const void* found = memmem(text.data() + from, text.size() - from, part.data(), part.size());
  return found ? static_cast<std::size_t>(static_cast<const char*>(found) - text.data()) : kNowhere;
}

Value out_of_range(const Value& index) {
  return Value::error(fmt::format("index out of range: {}", index.as_int()));
}

// kNowhere for an index that is neither in the text nor at its end.
std::size_t offset_of(std::string_view text, const Value& index) {
  return index.as_int() < 0 ? kNowhere : byte_offset(text, index.as_uint());
}

Value index_at(std::string_view text, std::size_t offset) {
  return offset == kNowhere ? Value::integer(-1) : size_value(count_characters(text.substr(0, offset)));
}

// The optional last argument that limits a number of parts or replacements; a negative one does not.
std::uint64_t limit_argument(const Call& call, std::size_t index) {
  return index < call.arguments.size() && call[index].as_int() >= 0 ? call[index].as_uint() : UINT64_MAX;
}

Value char_at(const Call& call) {
  const std::size_t offset = offset_of(call[0].as_string(), call[1]);
  if (offset == kNowhere) return out_of_range(call[1]);
  const std::string_view rest = call[0].as_string().substr(offset);
  return Representation::part_of(call[0], rest.substr(0, byte_offset(rest, 1)));
}

Value index_of_part(const Call& call) {
  const std::string_view text = call[0].as_string();
  Value start = call.arguments.size() == 3 ? call[2] : Value::integer(0);
  if (call[1].as_string().empty()) return start;
  if (start.as_int() < 0) return out_of_range(start);
  return index_at(text, find_part(text, call[1].as_string(), std::min(offset_of(text, start), text.size())));
}

Value last_index_of_part(const Call& call) {
  const std::string_view text = call[0].as_string();
  const std::string_view part = call[1].as_string();
  const bool has_start = call.arguments.size() == 3;
  if (part.empty()) return has_start ? call[2] : index_at(text, text.size());
  if (has_start && call[2].as_int() < 0) return out_of_range(call[2]);
  const std::size_t start = has_start ? offset_of(text, call[2]) : text.size();
  if (has_start && start >= text.size()) return Value::integer(-1);
  // Searching forwards in the reversed texts takes linear time.
  const std::string_view searched = text.substr(0, start + part.size());
  const std::size_t found =
      find_part(std::string(searched.rbegin(), searched.rend()), std::string(part.rbegin(), part.rend()));
  return index_at(text, found == kNowhere ? kNowhere : searched.size() - found - part.size());
}

Value substring(const Call& call) {
  const std::string_view text = call[0].as_string();
  const bool has_end = call.arguments.size() == 3;
  if (has_end && call[1].as_int() > call[2].as_int()) {
    return Value::error(fmt::format("invalid substring range. start: {}, end: {}", call[1].as_int(), call[2].as_int()));
  }
  const std::size_t begin = offset_of(text, call[1]);
  if (begin == kNowhere) return out_of_range(call[1]);
  const std::size_t end = has_end ? offset_of(text, call[2]) : text.size();
  if (end == kNowhere) return out_of_range(call[2]);
  return Representation::part_of(call[0], text.substr(begin, end - begin));
}

Value upper_ascii(const Call& call) {
  std::string text(call[0].as_string());
  for (char& c : text) c = c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
  return Value::string(std::move(text));
}

// An empty part is found before each character, and at the end.
Value replace_parts(const Call& call) {
  const std::string_view text = call[0].as_string();
  const std::string_view part = call[1].as_string();
  const std::string_view replacement = call[2].as_string();
  const std::uint64_t limit = limit_argument(call, 3);
  std::string out;
  std::size_t done = 0;
  for (std::uint64_t count = 0; count < limit; ++count) {
    std::size_t found = find_part(text, part, done);
    if (part.empty() && count > 0)
      found = done < text.size() ? done + first_character(text.substr(done)).length : kNowhere;
    if (found == kNowhere) break;
    call.meter.step(1 + replacement.size() / 8);
    out.append(text.substr(done, found - done)).append(replacement);
    done = found + part.size();
  }
  return Value::string(std::move(out.append(text.substr(done))));
}

// An empty separator splits into characters.
Value split_string(const Call& call) {
  std::string_view rest = call[0].as_string();
  const std::string_view separator = call[1].as_string();
  const std::uint64_t limit = limit_argument(call, 2);
  std::vector<Value> parts;
  if (limit == 0 || (rest.empty() && separator.empty())) return Value::list({});
  while (parts.size() + 1 < limit) {
    const std::size_t length = separator.empty() ? first_character(rest).length : find_part(rest, separator);
    if (length == kNowhere || (separator.empty() && length == rest.size())) break;
    call.meter.allocate_items(1);
    parts.push_back(Representation::part_of(call[0], rest.substr(0, length)));
    rest.remove_prefix(length + separator.size());
  }
  parts.push_back(Representation::part_of(call[0], rest));
  return Value::list(std::move(parts));
}

Value join_strings(const Call& call) {
  const std::string_view separator = call.arguments.size() == 2 ? call[1].as_string() : "";
  std::string out;
  for (std::size_t i = 0; i < call[0].size(); ++i) {
    const Value item = call[0].at(i);
    if (!item.is(Kind::kString)) return Value::error("join: invalid input: " + plain_text(item));
    call.meter.step(1 + (separator.size() + item.as_string().size()) / 8);
    out.append(i > 0 ? separator : "").append(item.as_string());
  }
  return Value::string(std::move(out));
}

Value quote_string(const Call& call) {
  constexpr std::string_view kEscaped = "\a\b\f\n\r\t\v\\\"";
  constexpr std::string_view kEscapes = "abfnrtv\\\"";
  std::string out = "\"";
  for (const char c : call[0].as_string()) {
    const std::size_t escape = kEscaped.find(c);
    if (escape != kNowhere) out += '\\';
    out += escape == kNowhere ? c : kEscapes[escape];
  }
  return Value::string(out + '"');
}

CallEstimate estimate_replace(Estimates arguments) {
  const Range text = arguments[0].size;
  const Range part = arguments[1].size;
  const Range replacement = arguments[2].size;
  // The size of the result for one end of the ranges. `is_bounded` says that replacing cannot move it that way.
  const auto result_size = [](std::uint64_t size, std::uint64_t part_size, std::uint64_t added, bool is_bounded) {
    if (part_size == 0) return ((exactly(size) + exactly(1)) * exactly(added) + exactly(size)).max;
    if (is_bounded) return size;
    const double count = std::ceil(static_cast<double>(size) / static_cast<double>(part_size));
    return (exactly(count >= 0x1p64 ? Range::kUnbounded : static_cast<std::uint64_t>(count)) * exactly(added)).max;
  };
  return {text.scaled(2 * kCharacterCost),
          Range{result_size(text.min, part.max, replacement.min, part.max <= replacement.min),
                result_size(text.max, part.min, replacement.max, replacement.max <= part.min)}};
}

CallEstimate estimate_split(Estimates arguments) {
  const Value* limit = arguments.size() == 3 ? arguments[2].literal : nullptr;
  return {arguments[0].size.scaled(2 * kCharacterCost), Range{0, limit ? limit->as_uint() : arguments[0].size.max}};
}

CallEstimate estimate_join(Estimates arguments) {
  const Range count = arguments[0].size;
  Range size = arguments[0].type->element ? count * arguments[0].item_size : Range{};
  if (arguments.size() == 2) {
    const Range separators{count.min - (count.min > 0 ? 1 : 0), count.max - (count.max > 0 ? 1 : 0)};
    size = size + arguments[1].size * separators;
  }
  return {size.scaled(kCharacterCost), size};
}

// As in cel-go, the sums may wrap around.
CallEstimate estimate_quote(Estimates arguments) {
  const Range size = arguments[0].size;
  return {size.scaled(kCharacterCost), Range{size.min + 2, size.max * 2 + 2}};
}

// The estimate goes by the affix, the count by the whole text.
constexpr Costs kAffixCosts{[](Estimates arguments) { return estimate_reading(arguments.subspan(1)); }, count_reading};

constexpr Costs kContainsCosts{
    [](Estimates arguments) {
      return CallEstimate{arguments[0].size.scaled(kCharacterCost) * arguments[1].size.scaled(kCharacterCost)};
    },
    [](const Call& call, const Value&) { return reading_cost(cost_size(call[0])) * reading_cost(cost_size(call[1])); }};

constexpr Costs kJoinCosts{estimate_join,
                           [](const Call&, const Value& result) { return reading_cost(2 * cost_size(result)); }};

Value contains_part(const Call& call) {
  return Value::boolean(find_part(call[0].as_string(), call[1].as_string()) != kNowhere);
}

Value starts_with_part(const Call& call) {
  return Value::boolean(call[0].as_string().starts_with(call[1].as_string()));
}

Value ends_with_part(const Call& call) {
  return Value::boolean(call[0].as_string().ends_with(call[1].as_string()));
}

Value lower_ascii(const Call& call) {
  return Value::string(to_lower(call[0].as_string()));
}

Value trim_string(const Call& call) {
  return Representation::part_of(call[0], trimmed(call[0].as_string()));
}

}  // namespace

void declare_strings(Library& library) {
  const TypePtr text = string_type();
  const TypePtr texts = list_type(text);
  const TypePtr& number = int_type();
  library.member("contains", {text, text}, bool_type(), contains_part, kContainsCosts);
  library.member("startsWith", {text, text}, bool_type(), starts_with_part, kAffixCosts);
  library.member("endsWith", {text, text}, bool_type(), ends_with_part, kAffixCosts);
  library.member("charAt", {text, number}, text, char_at);
  library.member("indexOf", {text, text}, number, index_of_part, kTraversalCosts);
  library.member("indexOf", {text, text, number}, number, index_of_part, kTraversalCosts);
  library.member("lastIndexOf", {text, text}, number, last_index_of_part, kTraversalCosts);
  library.member("lastIndexOf", {text, text, number}, number, last_index_of_part, kTraversalCosts);
  library.member("lowerAscii", {text}, text, lower_ascii, kCopyingCosts);
  library.member("upperAscii", {text}, text, upper_ascii, kCopyingCosts);
  library.member("trim", {text}, text, trim_string, kCopyingCosts);
  library.member("substring", {text, number}, text, substring, kCopyingCosts);
  library.member("substring", {text, number, number}, text, substring, kCopyingCosts);
  library.member("replace", {text, text, text}, text, replace_parts, {estimate_replace, count_reading_twice});
  library.member("replace", {text, text, text, number}, text, replace_parts, {estimate_replace, count_reading_twice});
  library.member("split", {text, text}, texts, split_string, {estimate_split, count_reading_twice});
  library.member("split", {text, text, number}, texts, split_string, {estimate_split, count_reading_twice});
  library.member("join", {texts}, text, join_strings, kJoinCosts);
  library.member("join", {texts, text}, text, join_strings, kJoinCosts);
  library.function("strings.quote", {text}, text, quote_string, {estimate_quote, count_reading});
}

}  // namespace kubeloop::cel
