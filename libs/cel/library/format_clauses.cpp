// Source: ext/formatting.go of cel-go.
#include "libs/cel/library/format_clauses.hpp"

#include <fmt/format.h>

#include "libs/base/utf8.hpp"
#include "libs/cel/text/characters.hpp"
#include "libs/cel/text/number_text.hpp"

namespace kubeloop::cel {

bool take_text_before_clause(std::string_view& rest, std::string& out) {
  while (true) {
    const std::string_view text = rest.substr(0, rest.find('%'));
    out += text;
    rest.remove_prefix(text.size());
    if (!skip(rest, "%%")) return !rest.empty();
    out += '%';
  }
}

std::expected<FormatClause, std::string> take_clause(std::string_view& rest) {
  const auto refuse = [](std::string_view why) {
    return std::unexpected(fmt::format("could not parse formatting clause: {}", why));
  };
  rest.remove_prefix(1);
  if (rest.empty()) return std::unexpected("unexpected end of string");
  FormatClause clause;
  if (skip(rest, ".")) {
    const std::size_t digits = leading(rest, is_digit);
    if (digits == rest.size())
      return refuse("error while parsing precision: could not find end of precision specifier");
    const auto precision = parse_int_or_explain(rest.substr(0, digits));
    if (!precision) {
      return refuse("error while parsing precision: error while converting precision to integer: " + precision.error());
    }
    clause.precision = *precision;
    rest.remove_prefix(digits);
  }
  clause.verb = rest[0];
  rest.remove_prefix(1);
  if (std::string_view("sdfebxXo").contains(clause.verb)) return clause;
  std::string shown;
  append_utf8(shown, static_cast<unsigned char>(clause.verb));
  return refuse(fmt::format("unrecognized formatting clause \"{}\"", shown));
}

bool is_formattable(Kind kind, char verb) {
  const bool is_whole = kind == Kind::kInt || kind == Kind::kUint;
  if (verb == 's') return kind <= Kind::kMap || kind == Kind::kType;
  if (verb == 'f' || verb == 'e') return kind == Kind::kDouble || kind == Kind::kString;
  if (verb == 'b') return is_whole || kind == Kind::kBool;
  if (verb == 'x' || verb == 'X') return is_whole || kind == Kind::kString || kind == Kind::kBytes;
  return is_whole;
}

std::string unformattable_error(std::string_view type_name, char verb) {
  std::string_view rule = "only integers, byte buffers, and strings can be formatted as hex";
  if (verb == 'd') rule = "decimal clause can only be used on integers";
  if (verb == 'f') rule = "fixed-point clause can only be used on doubles";
  if (verb == 'e') rule = "scientific clause can only be used on doubles";
  if (verb == 'b') rule = "only integers and bools can be formatted as binary";
  if (verb == 'o') rule = "octal clause can only be used on integers";
  if (verb == 's') {
    rule =
        "string clause can only be used on strings, bools, bytes, ints, doubles, maps, lists, types, durations, and "
        "timestamps";
  }
  return fmt::format("error during formatting: {}, was given {}", rule, type_name);
}

}  // namespace kubeloop::cel
