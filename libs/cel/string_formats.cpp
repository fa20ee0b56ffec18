// The table of formats. Those that are a regular language are patterns, compiled when they are first needed.
#include "libs/cel/string_formats.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/api/names.hpp"
#include "libs/base/address_text.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/time_text.hpp"
#include "libs/base/url_text.hpp"
#include "libs/cel/pattern.hpp"
#include "libs/cel/text/characters.hpp"
#include "libs/cel/text/number_text.hpp"

namespace kubeloop::cel {
namespace {

Pattern whole_text_pattern(std::string_view expression) {
  return Pattern::compile(fmt::format("^(?:{})$", expression)).value();
}

std::string only_characters(std::string_view text, bool (*is_kept)(char)) {
  std::string kept(text);
  std::erase_if(kept, [&](char c) { return !is_kept(c); });
  return kept;
}

// Each dash may be left out. `version` is the first digit of the third group, or 0 for any.
bool is_uuid_of_version(std::string_view text, char version) {
  constexpr std::size_t kGroups[] = {8, 4, 4, 4, 12};
  for (std::size_t group = 0; group < std::size(kGroups); ++group) {
    if (group > 0) skip(text, "-");
    if (leading(text.substr(0, kGroups[group]), is_hex_digit) != kGroups[group]) return false;
    if (group == 2 && version != 0 && text[0] != version) return false;
    if (group == 3 && version >= '4' && !std::string_view("89abAB").contains(text[0])) return false;
    text.remove_prefix(kGroups[group]);
  }
  return text.empty();
}

// One label with at most a dash after its first character, or several of which the last has only letters.
bool is_hostname_format(std::string_view text) {
  static const Pattern single = whole_text_pattern(R"([0-9\pS\pL]-?[0-9\pS\pL]*)");
  static const Pattern dotted = whole_text_pattern(R"((?:[0-9\pS\pL](?:[-0-9\pS\pL]*[0-9\pS\pL])?\.)+\pL{2,})");
  if (text.size() > 255) return false;
  if (std::ranges::any_of(split(text, '.'), [](std::string_view label) { return label.size() > 63; })) return false;
  return (text.contains('.') ? dotted : single).is_found_in(text);
}

// RFC 5322 as Go's net/mail reads it: an address, one in angle brackets after a name, or a group of one.
bool is_email_format(std::string_view text) {
  static const Pattern pattern = [] {
    const std::string atom = R"([^\x00-\x20\x7f()<>\[\]:;@\\,".]+)";
    const std::string quoted = R"("(?:[^\x00-\x08\x0a-\x1f\x7f"\\]|\\[^\x00-\x08\x0a-\x1f\x7f])+")";
    const std::string literal = R"(\[[0-9a-fA-F:.]+\])";
    const std::string comments = R"((?:[ \t]|\((?:[^()\\]|\\.|\([^()]*\))*\))*)";
    const std::string dotted = fmt::format(R"({0}(?:\.{0})*)", atom);
    const std::string address = fmt::format(R"([ \t]*(?:{0}|{1})@[ \t]*(?:{0}|{2}))", dotted, quoted, literal);
    const std::string name = fmt::format(R"([ \t]*(?:(?:{}|\.|""|{}){})+)", atom, quoted, comments);
    const std::string mailbox = fmt::format(R"((?:{0}|(?:{1}|[ \t]*)<{0}>){2})", address, name, comments);
    return whole_text_pattern(fmt::format("{0}|{1}:{0};{2}", mailbox, name, comments));
  }();
  return pattern.is_found_in(text);
}

// Kubernetes still takes numbers with leading zeros in these formats.
std::string without_leading_zeros(std::string_view text) {
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const bool begins_number = out.empty() || !is_hex_digit(out.back());
    if (text[i] == '0' && begins_number && i + 1 < text.size() && is_hex_digit(text[i + 1])) continue;
    out += text[i];
  }
  return out;
}

bool is_ipv4_format(std::string_view text) {
  return text.contains('.') && !text.contains('%') && parse_address(without_leading_zeros(text)).has_value();
}

bool is_ipv6_format(std::string_view text) {
  return text.contains(':') && !text.contains('%') && parse_address(text).has_value();
}

// 6, 8 or 20 bytes, in pairs of digits with ':' or '-' between them, or in fours with '.'.
bool is_mac_format(std::string_view text) {
  if (text.size() < 14) return false;
  const bool is_in_pairs = text[2] == ':' || text[2] == '-';
  const std::size_t width = is_in_pairs ? 2 : 4;
  const auto groups = split(text, is_in_pairs ? text[2] : '.');
  const std::size_t bytes = groups.size() * width / 2;
  const auto is_group = [&](std::string_view group) { return group.size() == width && has_only(group, is_hex_digit); };
  return (bytes == 6 || bytes == 8 || bytes == 20) && std::ranges::all_of(groups, is_group);
}

std::string isbn_digits(std::string_view text) {
  return only_characters(text, [](char c) { return !is_space(c) && c != '\f' && c != '-'; });
}

bool is_isbn10_format(std::string_view text) {
  const std::string digits = isbn_digits(text);
  if (digits.size() != 10 || !has_only(digits.substr(0, digits[9] == 'X' ? 9 : 10), is_digit)) return false;
  int sum = 0;
  int weight = 0;
  for (const char digit : digits) sum += ++weight * (digit == 'X' ? 10 : digit - '0');
  return sum % 11 == 0;
}

bool is_isbn13_format(std::string_view text) {
  const std::string digits = isbn_digits(text);
  if (digits.size() != 13 || !has_only(digits, is_digit)) return false;
  int sum = 0;
  for (std::size_t i = 0; i < digits.size(); ++i) sum += (i % 2 == 0 ? 1 : 3) * (digits[i] - '0');
  return sum % 10 == 0;
}

// The digits of a known issuer, with Luhn's checksum.
bool is_credit_card_format(std::string_view text) {
  static const Pattern issuers = whole_text_pattern(
      R"(4\d{12}|4\d{15}|5[1-5]\d{14}|6011\d{12}|65\d{14}|3[47]\d{13}|30[0-5]\d{11}|3[68]\d{12}|2131\d{11}|1800\d{11}|)"
      R"(35\d{14})");
  const std::string digits = only_characters(text, is_digit);
  if (!issuers.is_found_in(digits)) return false;
  int sum = 0;
  for (std::size_t i = 0; i < digits.size(); ++i) {
    const int weighted = (digits[digits.size() - 1 - i] - '0') * (i % 2 == 0 ? 1 : 2);
    sum += weighted / 10 + weighted % 10;
  }
  return sum % 10 == 0;
}

bool is_ssn_format(std::string_view text) {
  static const Pattern pattern = whole_text_pattern(R"(\d{3}[- ]\d{2}[- ]\d{4})");
  return pattern.is_found_in(text);
}

bool is_hex_color_format(std::string_view text) {
  skip(text, "#");
  return (text.size() == 3 || text.size() == 6) && has_only(text, is_hex_digit);
}

bool is_rgb_color_format(std::string_view text) {
  static const Pattern pattern =
      whole_text_pattern(fmt::format(R"(rgb\({0},{0},{0}\))", R"(\s*(?:[1-9]?\d|1\d\d|2[0-4]\d|25[0-5])\s*)"));
  return pattern.is_found_in(text);
}

bool is_base64_format(std::string_view text) {
  const std::size_t digits = leading(text, [](char c) { return is_letter(c) || is_digit(c) || c == '+' || c == '/'; });
  const std::string_view padding = text.substr(digits);
  return !text.empty() && text.size() % 4 == 0 && (padding.empty() || padding == "=" || padding == "==");
}

// Wider than what parse_date_time() takes: any letter case, any sign before the fraction, anything after a second 't'.
bool is_date_time_format(std::string_view text) {
  static const Pattern time = whole_text_pattern(R"((?:[01]\d|2[0-3])(?::[0-5]\d){2}(?:.\d+)?(?:z|[-+]\d\d:\d\d))");
  const std::string lower = to_lower(text);
  const auto parts = split(lower, 't');
  return parts.size() >= 2 && parse_date(parts[0]).has_value() && time.is_found_in(parts[1]);
}

constexpr std::pair<std::string_view, FormatCheck> kStringFormats[] = {
    {"bsonobjectid", [](std::string_view text) { return text.size() == 24 && has_only(text, is_hex_digit); }},
    {"uri", [](std::string_view text) { return parse_request_uri(text).has_value(); }},
    {"email", is_email_format},
    {"hostname", is_hostname_format},
    {"ipv4", is_ipv4_format},
    {"ipv6", is_ipv6_format},
    {"cidr", [](std::string_view text) { return parse_prefix(without_leading_zeros(text)).has_value(); }},
    {"mac", is_mac_format},
    {"uuid", [](std::string_view text) { return is_uuid_of_version(text, 0); }},
    {"uuid3", [](std::string_view text) { return is_uuid_of_version(text, '3'); }},
    {"uuid4", [](std::string_view text) { return is_uuid_of_version(text, '4'); }},
    {"uuid5", [](std::string_view text) { return is_uuid_of_version(text, '5'); }},
    {"isbn", [](std::string_view text) { return is_isbn10_format(text) || is_isbn13_format(text); }},
    {"isbn10", is_isbn10_format},
    {"isbn13", is_isbn13_format},
    {"creditcard", is_credit_card_format},
    {"ssn", is_ssn_format},
    {"hexcolor", is_hex_color_format},
    {"rgbcolor", is_rgb_color_format},
    {"byte", is_base64_format},
    {"password", [](std::string_view) { return true; }},
    {"date", [](std::string_view text) { return parse_date(text).has_value(); }},
    {"duration", [](std::string_view text) { return parse_format_duration(text).has_value(); }},
    {"datetime", is_date_time_format},
    {"k8sshortname", [](std::string_view text) { return api::check_dns1123_label(text).empty(); }},
    {"k8slongname", [](std::string_view text) { return api::check_dns1123_subdomain(text).empty(); }},
};

// The nanoseconds of a unit in words, or 0. Its long name may go on: "days", "seconds".
std::uint64_t nanoseconds_of_word(std::string_view word) {
  struct Unit {
    std::string_view abbreviations;
    std::string_view name;
    std::uint64_t nanoseconds;
  };
  constexpr std::uint64_t kHour = 3600 * kNanosPerSecond;
  constexpr Unit kUnits[] = {{" ns ", "nano", 1},          {" us \u00b5s ", "micro", 1000},
                             {" ms ", "milli", 1'000'000}, {" s ", "sec", kNanosPerSecond},
                             {" m ", "min", kHour / 60},   {" h hr ", "hour", kHour},
                             {" d ", "day", 24 * kHour},   {" w wk ", "week", 168 * kHour}};
  const std::string spaced = concatenated({" ", word, " "});
  for (const Unit& unit : kUnits) {
    if (word.starts_with(unit.name) || unit.abbreviations.contains(spaced)) return unit.nanoseconds;
  }
  return 0;
}

}  // namespace

FormatCheck find_string_format(std::string_view name) {
  const std::string wanted = only_characters(name, [](char c) { return c != '-'; });
  for (const auto& [known, check] : kStringFormats) {
    if (known == wanted) return check;
  }
  return nullptr;
}

std::expected<Timestamp, std::string> parse_date(std::string_view text) {
  return parse_timestamp(text, kDateLayout);
}

std::expected<Timestamp, std::string> parse_date_time(std::string_view text) {
  if (text.empty()) return Timestamp{};
  if (auto time = parse_timestamp(text, kRfc3339Layout)) return time;
  return parse_timestamp(text, kLocalTimeLayout);
}

std::expected<std::int64_t, std::string> parse_format_duration(std::string_view text) {
  if (const auto duration = parse_nanoseconds(text)) return *duration;
  // Sums every number that is followed by a known word, and ignores all else. As in Go, the sum may wrap around.
  static const Pattern part = Pattern::compile("\\d+\\s*[A-Za-z\u00b5]+").value();
  std::optional<std::uint64_t> total;
  std::string_view rest = text;
  while (const auto found = part.find(rest)) {
    rest.remove_prefix(static_cast<std::size_t>(found->data() - rest.data()) + found->size());
    const std::size_t digits = leading(*found, is_digit);
    const auto count = parse_int_or_explain(found->substr(0, digits));
    if (!count) return count;
    const std::uint64_t unit = nanoseconds_of_word(to_lower(trimmed(found->substr(digits))));
    if (unit != 0) total = total.value_or(0) + static_cast<std::uint64_t>(*count) * unit;
  }
  if (!total) return std::unexpected(fmt::format("unable to parse {} as duration", text));
  return static_cast<std::int64_t>(*total);
}

// Kubernetes checks the format with the standard alphabet, but decodes it with the one for URLs.
std::expected<std::string, std::string> parse_format_bytes(std::string_view text) {
  const auto is_allowed = [](char c) { return is_letter(c) || is_digit(c) || std::string_view("-_=\r\n").contains(c); };
  std::size_t fault = leading(text, is_allowed);
  if (fault == text.size()) {
    std::string standard(text);
    std::ranges::replace(standard, '-', '+');
    std::ranges::replace(standard, '_', '/');
    if (auto bytes = crypto::base64_decode(standard)) return std::move(*bytes);
    fault = std::min(text.find('='), text.size() / 4 * 4);
  }
  return std::unexpected(fmt::format("illegal base64 data at input byte {}", fault));
}

}  // namespace kubeloop::cel
