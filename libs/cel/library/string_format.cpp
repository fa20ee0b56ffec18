// format(), as version 2 of cel-go's strings has it: %f and %e write numbers for readers in the United States.
#include <fmt/format.h>

#include <algorithm>
#include <charconv>

#include "libs/api/field_error.hpp"
#include "libs/cel/library/format_clauses.hpp"
#include "libs/cel/library/library.hpp"
#include "libs/cel/text/characters.hpp"
#include "libs/cel/text/number_text.hpp"
#include "libs/cel/values/representation.hpp"

namespace kubeloop::cel {
namespace {

using Formatted = std::expected<std::string, std::string>;

constexpr std::int64_t kMaxFormatPrecision = 255;

std::unexpected<std::string> formatting_error(std::string_view why) {
  return std::unexpected(fmt::format("error during formatting: {}", why));
}

Formatted format_as_string(const Value& value, Meter& meter);

// Within a list or a map, a value is written as an expression would have it.
Formatted format_as_member(const Value& value, Meter& meter) {
  if (!is_formattable(value.kind(), 's')) {
    return formatting_error(fmt::format("no formatting function for {}", value.type_name()));
  }
  if (value.is(Kind::kDouble)) {
    const double number = value.as_double();
    return std::isfinite(number) ? fmt::format("{:.6f}", number) : api::go_quoted(double_text(number));
  }
  Formatted text = format_as_string(value, meter);
  if (!text) return text;
  if (value.is(Kind::kString)) return api::go_quoted(*text);
  if (value.is(Kind::kBytes)) return "b" + api::go_quoted(*text);
  if (value.is(Kind::kDuration) || value.is(Kind::kTimestamp)) return value.text();
  return text;
}

// The length of the whole is counted at each level of nesting, since it is copied there.
void append_counted(std::string& out, std::string_view part, Meter& meter) {
  meter.allocate_bytes(part.size());
  out += part;
}

Formatted format_list(const Value& list, Meter& meter) {
  std::string out = "[";
  for (std::size_t i = 0; i < list.size(); ++i) {
    Formatted item = format_as_member(list.at(i), meter);
    if (!item) return item;
    append_counted(out.append(i > 0 ? ", " : ""), *item, meter);
  }
  return out + "]";
}

Formatted format_map(const Value& map, Meter& meter) {
  std::vector<std::pair<std::string, std::string>> entries;
  for (const auto& [key, value] : entries_of(map, meter)) {
    if (!is_formattable(key.kind(), 'b') && !key.is(Kind::kString)) {
      return formatting_error(fmt::format("no formatting function for map key of type {}", key.type_name()));
    }
    Formatted text = format_as_member(value, meter);
    if (!text) return text;
    entries.emplace_back(format_as_member(key, meter).value(), std::move(*text));
  }
  std::ranges::sort(entries);
  std::string out = "{";
  for (const auto& [key, text] : entries)
    append_counted(out, concatenated({out.size() > 1 ? ", " : "", key, ":", text}), meter);
  return out + "}";
}

Formatted format_as_string(const Value& value, Meter& meter) {
  const Meter::Descent descent(meter);
  if (value.is(Kind::kList)) return format_list(value, meter);
  if (value.is(Kind::kMap)) return format_map(value, meter);
  const Value text = convert_to_string(value);
  if (text.is_error())
    return formatting_error(fmt::format("could not convert argument \"{}\" to string", text.as_string()));
  meter.allocate_bytes(text.as_string().size());
  return std::string(text.as_string());
}

// 1,234.50
std::string grouped_decimal(double number, std::int64_t precision) {
  char buffer[320 + kMaxFormatPrecision];
  const auto digits = static_cast<int>(std::min(precision, kMaxFormatPrecision));
  std::string text(buffer,
                   std::to_chars(buffer, std::end(buffer), std::abs(number), std::chars_format::fixed, digits).ptr);
  for (std::size_t at = std::min(text.find('.'), text.size()); at > 3; at -= 3) text.insert(at - 3, ",");
  return number < 0 ? "-" + text : text;
}

// 1.234500×10⁰³
std::string superscript_scientific(double number) {
  constexpr std::string_view kSuperscripts[] = {"⁰", "¹", "²", "³", "⁴", "⁵", "⁶", "⁷", "⁸", "⁹"};
  const std::string plain = fmt::format("{:.6e}", number == 0 ? 0.0 : number);
  const std::size_t mark = plain.find('e');
  std::string text = plain.substr(0, mark) + (plain[mark + 1] == '-' ? "×10⁻" : "×10");
  for (const char digit : plain.substr(mark + 2)) text += kSuperscripts[digit - '0'];
  return text;
}

Formatted format_double(const Value& value, const FormatClause& clause) {
  std::optional<double> number;
  if (value.is(Kind::kDouble)) {
    number = value.as_double();
  } else if (const auto text = value.as_string(); text == "NaN" || text == "Infinity" || text == "-Infinity") {
    number = parse_double(text);
  }
  if (!number) return std::unexpected(unformattable_error(value.type_name(), clause.verb));
  std::string text = *number < 0 ? "-∞" : "∞";
  if (std::isnan(*number)) text = "NaN";
  if (clause.verb == 'f') return std::isfinite(*number) ? grouped_decimal(*number, clause.precision) : text;
  if (std::isfinite(*number)) text = superscript_scientific(*number);
  // cel-go passes the precision of %e on as the least width.
  const auto width = static_cast<std::size_t>(std::min(clause.precision, kMaxFormatPrecision));
  return std::string(width - std::min(width, count_characters(text)), ' ') + text;
}

Formatted format_clause(const Value& value, const FormatClause& clause, Meter& meter) {
  if (!is_formattable(value.kind(), clause.verb)) {
    return std::unexpected(unformattable_error(value.type_name(), clause.verb));
  }
  if (clause.verb == 's') return format_as_string(value, meter);
  if (clause.verb == 'f' || clause.verb == 'e') return format_double(value, clause);
  if (value.is(Kind::kString) || value.is(Kind::kBytes)) {
    const std::string_view digits = clause.verb == 'x' ? "0123456789abcdef" : "0123456789ABCDEF";
    std::string out;
    for (const unsigned char c : value.as_string()) out.append({digits[c / 16], digits[c % 16]});
    return out;
  }
  const std::string field = fmt::format("{{:{}}}", clause.verb);
  if (value.is(Kind::kUint)) return fmt::format(fmt::runtime(field), value.as_uint());
  return fmt::format(fmt::runtime(field), value.as_int());
}

Value format_string(const Call& call) {
  std::string_view rest = call[0].as_string();
  std::string out;
  for (std::size_t index = 0; take_text_before_clause(rest, out); ++index) {
    if (index == call[1].size()) return Value::error(fmt::format("index {} out of range", index));
    const auto clause = take_clause(rest);
    if (!clause) return Value::error(clause.error());
    const Formatted text = format_clause(call[1].at(index), *clause, call.meter);
    if (!text) return Value::error(text.error());
    append_counted(out, *text, call.meter);
  }
  return Value::string(std::move(out));
}

}  // namespace

void declare_string_format(Library& library) {
  library.member("format", {string_type(), list_type(dyn_type())}, string_type(), format_string, kReadingCosts);
}

}  // namespace kubeloop::cel
