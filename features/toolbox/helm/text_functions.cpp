// Sprig's functions for strings, regular expressions, paths and encodings.
#include <algorithm>
#include <cctype>

#include "features/toolbox/helm/functions.hpp"
#include "libs/api/codec/go_texts.hpp"
#include "libs/api/field_error.hpp"
#include "libs/base/crypto/checksum.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/utf8.hpp"
#include "libs/cel/pattern.hpp"
#include "libs/os/shell/patterns.hpp"
#include "libs/os/shell/quoting.hpp"

namespace kubeloop::kubelet_sim::helm {
namespace {

void append_within_limit(std::string& out, std::string_view text) {
  if (out.size() + text.size() > kubectl::go_template::kMaxValueBytes) give_up("kubeloop: the text is too large");
  out += text;
}

std::string repeated(std::string_view text, std::int64_t count) {
  if (count < 0) give_up("strings: negative Repeat count");
  std::string out;
  for (; count > 0 && !text.empty(); --count) append_within_limit(out, text);
  return out;
}

std::string indented(const Call& call) {
  const std::string padding = repeated(" ", call.integer(0));
  return padding + replaced(call.text(1), "\n", "\n" + padding);
}

// Leaves out nulls.
std::string joined_values(const List& values, std::string_view separator,
                          std::string (*change)(std::string_view) = nullptr) {
  std::string out;
  bool is_first = true;
  for (const Value& value : values) {
    if (value.is_null()) continue;
    if (!std::exchange(is_first, false)) out += separator;
    append_within_limit(out, change ? change(value.printed()) : value.printed());
  }
  return out;
}

List as_strings(const Value& value) {
  List strings;
  for (const Value& item : value.is_list() ? value.items() : List{value}) {
    if (!item.is_null()) strings.push_back(item.is_string() ? item : Value(item.printed()));
  }
  return strings;
}

Value sorted_strings(const Call& call) {
  List strings = call[0].is_list() ? as_strings(call[0]) : List(1, call[0].printed());
  std::ranges::sort(strings, {}, &Value::text);
  return strings;
}

// At most `count` parts, unless that is negative.
List separated_parts(const Call& call, std::int64_t count = -1) {
  const std::string& separator = call.text(0);
  std::string_view rest = call.values.back().text();
  List parts;
  while (count != 0 && !(separator.empty() && rest.empty())) {
    call.engine.count();
    std::size_t end = separator.empty() ? std::max<std::size_t>(decode_utf8(rest).length, 1) : rest.find(separator);
    if (--count == 0) end = rest.npos;
    parts.emplace_back(std::string(rest.substr(0, end)));
    if (end == rest.npos) break;
    rest.remove_prefix(end + separator.size());
  }
  return parts;
}

Value numbered(const List& parts) {
  Map map;
  for (const Value& part : parts) map.emplace(fmt::format("_{}", map.size()), part);
  return Value(std::move(map)).as_type(kubectl::go_template::kStringMap);
}

Value substring(const std::string& text, std::int64_t begin, std::int64_t end) {
  if (end < 0 || end > std::ssize(text)) end = std::ssize(text);
  begin = std::max<std::int64_t>(begin, 0);
  if (begin > end) give_up("slice bounds out of range");
  return text.substr(static_cast<std::size_t>(begin), static_cast<std::size_t>(end - begin));
}

Value truncated(const Call& call) {
  const std::int64_t length = call.integer(0);
  return substring(call.text(1), length < 0 ? std::ssize(call.text(1)) + length : 0, length);
}

bool is_upper_letter(char c) {
  return c >= 'A' && c <= 'Z';
}

// Changes the case of the first letter of each word.
std::string with_initials(std::string text, bool is_upper) {
  bool is_in_word = false;
  for (char& c : text) {
    if (!is_in_word) c = with_case({c}, is_upper)[0];
    is_in_word = is_upper ? c == '_' || (c & 0x80) != 0 || std::isalnum(static_cast<unsigned char>(c)) : !is_space(c);
  }
  return text;
}

// "HTTPServer name" -> "http_server_name"
std::string in_separated_words(const std::string& text, char separator) {
  if (std::ranges::any_of(text, is_digit)) give_up("kubeloop: this is not simulated for a text with digits");
  const auto is_lower = [](char c) { return c >= 'a' && c <= 'z'; };
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (i > 0 && is_upper_letter(text[i]) &&
        (is_lower(text[i - 1]) || (is_upper_letter(text[i - 1]) && is_lower(text[i + 1]))))
      out += separator;
    out += std::string_view(" -_").contains(text[i]) ? separator : text[i];
  }
  return to_lower(out);
}

Value in_camel_case(const Call& call) {
  const std::string words = in_separated_words(call.text(0), ' ');
  const auto is_word = [](std::string_view word) {
    return !word.empty() && std::ranges::all_of(word, [](char c) { return c >= 'a' && c <= 'z'; });
  };
  if (!words.empty() && !std::ranges::all_of(split(words, ' '), is_word))
    give_up("kubeloop: this is only simulated for words of letters with one separator between them");
  return replaced(with_initials(words, true), " ", "");
}

// The matches of argument 0 in argument 1, at most `count` unless that is negative.
std::vector<std::string_view> matches_in(const Call& call, std::int64_t count) {
  const auto pattern = cel::Pattern::compile(call.text(0));
  if (!pattern) give_up(pattern.error());
  const std::string& text = call.text(1);
  std::vector<std::string_view> matches;
  for (std::size_t from = 0; from <= text.size() && std::ssize(matches) != count;) {
    call.engine.count(pattern->program_size());
    const auto match = pattern->find(text, from);
    if (!match) break;
    if (!match->empty() || matches.empty() || matches.back().end() != match->begin()) matches.push_back(*match);
    from = static_cast<std::size_t>(match->data() - text.data()) + std::max<std::size_t>(match->size(), 1);
    while (match->empty() && from < text.size() && is_utf8_continuation(text[from])) ++from;
  }
  return matches;
}

// Argument 2, with the groups of the match at that position in the place of $1 and ${1}.
std::string expanded_replacement(const Call& call, std::size_t position) {
  std::string_view rest = call.text(2);
  const auto expression = RegularExpression::parse_go(call.text(0), false);
  const auto groups = expression ? expression->find(call.text(1), position) : std::vector<RegularExpression::Range>();
  if (groups.empty() || groups[0].from != position || call.text(0).contains("(?P<"))
    give_up("kubeloop: the groups of this regular expression are not simulated");
  std::string out;
  for (std::size_t dollar = 0; (dollar = rest.find('$')) != rest.npos;) {
    out += rest.substr(0, dollar);
    rest.remove_prefix(dollar + 1);
    const std::size_t brace = rest.starts_with('{') && rest.contains('}') ? 1 : 0;
    const auto is_other = [](unsigned char c) { return !std::isalnum(c) && c != '_'; };
    const std::string_view name(rest.begin() + brace, std::find_if(rest.begin() + brace, rest.end(), is_other));
    if (name.empty()) out += '$';
    rest.remove_prefix(name.empty() ? std::size_t{rest.starts_with('$')} : name.size() + 2 * brace);
    const std::size_t group = parse_number<std::size_t>(name).value_or(groups.size());
    if (group < groups.size() && groups[group].from != rest.npos)
      append_within_limit(out, call.text(1).substr(groups[group].from, groups[group].to - groups[group].from));
  }
  return out.append(rest);
}

template <bool kExpands>
Value with_matches_replaced(const Call& call) {
  const std::string_view text = call.text(1);
  std::string out;
  std::size_t done = 0;
  for (const auto match : matches_in(call, -1)) {
    const auto position = static_cast<std::size_t>(match.data() - text.data());
    out += text.substr(done, position - done);
    append_within_limit(out,
                        kExpands && call.text(2).contains('$') ? expanded_replacement(call, position) : call.text(2));
    done = position + match.size();
  }
  return out.append(text.substr(done));
}

Value all_matches(const Call& call) {
  List list;
  for (const auto match : matches_in(call, call.integer(2))) list.emplace_back(std::string(match));
  return list;
}

Value first_match(const Call& call) {
  const auto matches = matches_in(call, 1);
  return std::string(matches.empty() ? "" : matches[0]);
}

Value split_at_matches(const Call& call) {
  if (call.integer(2) == 0) return List();
  const std::string_view text = call.text(1);
  List parts;
  auto begin = text.begin();
  for (const auto match : matches_in(call, std::max<std::int64_t>(call.integer(2), 0) - 1)) {
    if (match.empty() && (match.begin() == text.begin() || match.begin() == text.end())) continue;
    parts.emplace_back(std::string(begin, match.begin()));
    begin = match.end();
  }
  parts.emplace_back(std::string(begin, text.end()));
  return parts;
}

Value without_prefix(const Call& call) {
  return call.text(1).substr(call.text(1).starts_with(call.text(0)) ? call.text(0).size() : 0);
}

Value without_suffix(const Call& call) {
  return call.text(1).substr(0, call.text(1).size() - (call.text(1).ends_with(call.text(0)) ? call.text(0).size() : 0));
}

Value without_outer_characters(const Call& call) {
  if (std::ranges::any_of(call.text(0), is_utf8_continuation)) give_up("kubeloop: this is only simulated for ASCII");
  return std::string(trim(call.text(1), call.text(0)));
}

Value without_spaces(const Call& call) {
  std::string text = call.text(0);
  std::erase_if(text, is_space);
  return text;
}

std::string clean_path(std::string_view path) {
  std::vector<std::string_view> names;
  for (const auto name : split(path, '/')) {
    if (name == ".." && !names.empty() && names.back() != "..") {
      names.pop_back();
    } else if (!name.empty() && name != "." && (name != ".." || !path.starts_with('/'))) {
      names.push_back(name);
    }
  }
  if (path.starts_with('/')) return fmt::format("/{}", fmt::join(names, "/"));
  return names.empty() ? "." : fmt::format("{}", fmt::join(names, "/"));
}

Value last_in_path(const Call& call) {
  if (call.text(0).empty()) return ".";
  const std::string path(trim(call.text(0), "/"));
  return path.empty() ? "/" : path.substr(path.rfind('/') + 1);
}

Value extension_of(const Call& call) {
  const std::string& path = call.text(0);
  const auto last = path.find_last_of("./");
  return last != path.npos && path[last] == '.' ? path.substr(last) : "";
}

// Sprig returns the error as the result.
Value decoded_base64(const Call& call) {
  return crypto::base64_decode(call.text(0))
      .value_or(fmt::format("illegal base64 data at input byte {}", api::first_bad_base64(call.text(0))));
}

template <crypto::Checksum kKind>
Value checksum_of(const Call& call) {
  std::string text = call.text(0);
  return crypto::checksum_hex(kKind, [&] { return std::exchange(text, ""); });
}

Value adler_checksum(const Call& call) {
  constexpr std::uint32_t kModulus = 65'521;
  std::uint32_t low = 1;
  std::uint32_t high = 0;
  for (const unsigned char byte : call.text(0)) {
    low = (low + byte) % kModulus;
    high = (high + low) % kModulus;
  }
  return std::to_string(high << 16U | low);
}

std::string in_plain_quotes(std::string_view text) {
  return concatenated({"'", text, "'"});
}

constexpr Function kTextFunctions[] = {
    {"upper", "s", [](const Call& call) { return Value(with_case(call.text(0), true)); }},
    {"lower", "s", [](const Call& call) { return Value(with_case(call.text(0), false)); }},
    {"title", "s", [](const Call& call) { return Value(with_initials(call.text(0), true)); }},
    {"untitle", "s", [](const Call& call) { return Value(with_initials(call.text(0), false)); }},
    {"snakecase", "s", [](const Call& call) { return Value(in_separated_words(call.text(0), '_')); }},
    {"kebabcase", "s", [](const Call& call) { return Value(in_separated_words(call.text(0), '-')); }},
    {"camelcase", "s", in_camel_case},
    {"trim", "s", [](const Call& call) { return Value(std::string(trim(call.text(0), kGoSpaces))); }},
    {"trimAll", "ss", without_outer_characters},
    {"trimPrefix", "ss", without_prefix},
    {"trimSuffix", "ss", without_suffix},
    {"nospace", "s", without_spaces},
    {"trunc", "is", truncated},
    {"substr", "iis", [](const Call& call) { return substring(call.text(2), call.integer(0), call.integer(1)); }},
    {"repeat", "is", [](const Call& call) { return Value(repeated(call.text(1), call.integer(0))); }},
    {"replace", "sss", [](const Call& call) { return Value(replaced(call.text(2), call.text(0), call.text(1))); }},
    {"contains", "ss", [](const Call& call) { return Value(call.text(1).contains(call.text(0))); }},
    {"hasPrefix", "ss", [](const Call& call) { return Value(call.text(1).starts_with(call.text(0))); }},
    {"hasSuffix", "ss", [](const Call& call) { return Value(call.text(1).ends_with(call.text(0))); }},
    {"indent", "is", [](const Call& call) { return Value(indented(call)); }},
    {"nindent", "is", [](const Call& call) { return Value("\n" + indented(call)); }},
    {"quote", "a*", [](const Call& call) { return Value(joined_values(call.values, " ", api::go_quoted)); }},
    {"squote", "a*", [](const Call& call) { return Value(joined_values(call.values, " ", in_plain_quotes)); }},
    {"cat", "a*", [](const Call& call) { return Value(joined_values(call.values, " ")); }},
    {"join", "sa", [](const Call& call) { return Value(joined_values(as_strings(call[1]), call.text(0))); }},
    {"plural", "ssi", [](const Call& call) { return call[call.integer(2) == 1 ? 0 : 1]; }},
    {"toString", "a", [](const Call& call) { return Value(call[0].printed()); }},
    {"toStrings", "a", [](const Call& call) { return Value(as_strings(call[0])); }},
    {"sortAlpha", "a", sorted_strings},
    {"splitList", "ss", [](const Call& call) { return Value(separated_parts(call)); }},
    {"split", "ss", [](const Call& call) { return numbered(separated_parts(call)); }},
    {"splitn", "sis", [](const Call& call) { return numbered(separated_parts(call, call.integer(1))); }},
    {"regexMatch", "ss", [](const Call& call) { return Value(!matches_in(call, 1).empty()); }},
    {"regexFind", "ss", first_match},
    {"regexFindAll", "ssi", all_matches},
    {"regexSplit", "ssi", split_at_matches},
    {"regexReplaceAll", "sss", with_matches_replaced<true>},
    {"regexReplaceAllLiteral", "sss", with_matches_replaced<false>},
    {"regexQuoteMeta", "s",
     [](const Call& call) { return Value(with_escaped_signs(call.text(0), "\\.+*?()|[]{}^$")); }},
    {"base", "s", last_in_path},
    {"dir", "s",
     [](const Call& call) { return Value(clean_path(call.text(0).substr(0, call.text(0).rfind('/') + 1))); }},
    {"clean", "s", [](const Call& call) { return Value(clean_path(call.text(0))); }},
    {"ext", "s", extension_of},
    {"isAbs", "s", [](const Call& call) { return Value(call.text(0).starts_with('/')); }},
    {"b64enc", "s", [](const Call& call) { return Value(crypto::base64_encode(call.text(0))); }},
    {"b64dec", "s", decoded_base64},
    {"sha1sum", "s", checksum_of<crypto::Checksum::kSha1>},
    {"sha256sum", "s", checksum_of<crypto::Checksum::kSha256>},
    {"sha512sum", "s", checksum_of<crypto::Checksum::kSha512>},
    {"adler32sum", "s", adler_checksum}};

}  // namespace

std::string replaced(std::string_view text, std::string_view from, std::string_view to) {
  if (from.empty() && !to.empty()) give_up("kubeloop: replacing the empty string is not simulated");
  std::string out;
  for (std::size_t at = 0; !from.empty() && (at = text.find(from)) != text.npos; text.remove_prefix(at + from.size())) {
    out += text.substr(0, at);
    append_within_limit(out, to);
  }
  return out.append(text);
}

std::span<const Function> text_functions() {
  return kTextFunctions;
}

}  // namespace kubeloop::kubelet_sim::helm
