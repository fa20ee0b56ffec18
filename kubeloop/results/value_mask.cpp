// Searches output for all spellings of all values at once: an index of their first bytes finds the places at which one
// may begin, and their sorted list the longest that does.
#include "kubeloop/results/value_mask.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <nlohmann/json.hpp>
#include <set>
#include <utility>

#include "libs/base/crypto/encoding.hpp"
#include "libs/base/noted_texts.hpp"
#include "libs/base/printable.hpp"
#include "libs/base/text.hpp"
#include "libs/http/url.hpp"
#include "scenario-runner/views/report/formats.hpp"

namespace kubeloop::cli {
namespace {

constexpr std::size_t kNotFound = std::string_view::npos;
// A longer spelling is searched in pieces, which bounds the work at each place of the output. They overlap, so that
// they are hidden as one, and so that no rest is too short to be found.
constexpr std::size_t kLongestPiece = 256;
constexpr std::size_t kPieceOverlap = 16;

bool is_long_enough(std::string_view text) {
  return text.size() - static_cast<std::size_t>(std::ranges::count(text, ' ')) >= kShortestMaskedValue;
}

std::uint64_t leading_bytes(std::string_view text) {
  std::uint64_t key = 0;
  for (const char c : text.substr(0, kShortestMaskedValue)) key = key << 8U | static_cast<unsigned char>(c);
  return key;
}

// The text with one space for all white space in a row, and for the sign with which a diff begins its next line.
// `origins`, unless it is null, gets the place in `text` of each byte.
std::string unwrapped(std::string_view text, std::vector<std::size_t>* origins = nullptr) {
  std::string plain;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const bool is_sign = at > 0 && text[at - 1] == '\n' && (text.substr(at, 2) == "+ " || text.substr(at, 2) == "- ");
    const char c = is_sign || is_space(text[at]) ? ' ' : text[at];
    if (c == ' ' && plain.ends_with(' ')) continue;
    plain += c;
    if (origins != nullptr) origins->push_back(at);
  }
  return plain;
}

std::string json_literal(std::string_view text, bool is_ascii) {
  return nlohmann::json(text).dump(-1, ' ', is_ascii, nlohmann::json::error_handler_t::replace);
}

std::string json_escaped(std::string_view text, bool is_ascii = false) {
  const auto is_plain = [](char c) { return c >= ' ' && c <= '~' && c != '"' && c != '\\'; };
  if (std::ranges::all_of(text, is_plain)) return std::string(text);
  const std::string literal = json_literal(text, is_ascii);
  return literal.substr(1, literal.size() - 2);
}

std::string with_escaped_character(std::string_view text, char special, std::string_view escape) {
  std::string escaped;
  for (const char& c : text) escaped += c == special ? escape : std::string_view(&c, 1);
  return escaped;
}

// As JSON has them for the script element of a page, and as Go always writes them.
std::string with_json_escapes_for_markup(std::string_view text) {
  std::string escaped;
  for (const char c : text) {
    const bool is_markup = c == '<' || c == '>' || c == '&';
    escaped += is_markup ? fmt::format("\\u{:04x}", static_cast<unsigned>(c)) : std::string(1, c);
  }
  return escaped;
}

std::string with_replaced(std::string_view text, std::string_view part, std::string_view replacement) {
  std::string replaced;
  for (auto at = text.find(part); at != kNotFound; at = text.find(part)) {
    replaced.append(text.substr(0, at)).append(replacement);
    text.remove_prefix(at + part.size());
  }
  return replaced.append(text);
}

// Alone, and at each of the three places that a value can have in a longer text. There, its neighbours change the ends.
void add_base64_spellings(std::string_view value, std::set<std::string>& all) {
  all.emplace(trim(crypto::base64_encode(value), "="));
  for (std::size_t shift = 0; shift < 3; ++shift) {
    const std::string encoded = crypto::base64_encode(std::string(shift, ' ').append(value));
    const std::size_t start = (shift * 4 + 2) / 3;
    all.insert(encoded.substr(start, (shift + value.size()) * 4 / 3 - start));
  }
}

// A template or a message quotes the value in one way, and the format of the report escapes the message in another.
std::set<std::string> spellings_of_value(std::string_view value) {
  std::set<std::string> all = {std::string(value)};
  if (!std::ranges::all_of(value, [](unsigned char c) { return std::isalnum(c) != 0; })) {
    const std::string in_url = http::url_encode(value);
    const std::string in_markup = simulator::escape_markup(value);
    const std::set<std::string> quoted = {std::string(value),
                                          json_escaped(value),
                                          json_escaped(value, true),
                                          with_json_escapes_for_markup(json_escaped(value)),
                                          printable_line(value),
                                          with_escaped_character(value, '\'', "''"),
                                          with_escaped_character(value, '\'', "'\\''"),
                                          in_url,
                                          with_replaced(in_url, "%20", "+"),
                                          in_markup,
                                          with_replaced(in_markup, "&quot;", "&#34;")};
    for (const std::string& text : quoted) {
      all.insert({text, json_escaped(text), json_escaped(json_escaped(text))});
      all.insert(simulator::mermaid_label(text, text.size()));
      all.insert(with_escaped_character(text, '%', "%25"));  // in an annotation of GitHub
    }
  }
  add_base64_spellings(value, all);
  // Helm reads a number as a float, and prints 12345678 as 1.2345678e+07.
  if (value.size() > kShortestMaskedValue && std::ranges::all_of(value, is_digit)) {
    const std::string_view rest = value.substr(1, value.find_last_not_of('0'));
    all.insert(fmt::format("{}.{}e+{:02}", value.front(), rest, value.size() - 1));
  }
  return all;
}

std::size_t common_length(std::string_view a, std::string_view b) {
  return static_cast<std::size_t>(std::ranges::mismatch(a, b).in1 - a.begin());
}

struct FoundSpelling {
  std::size_t length = 0;
  const std::string* value = nullptr;
};
using Spellings = std::map<std::string, const std::string*, std::less<>>;

// The longest spelling with which `text` begins.
FoundSpelling whole_spelling_at(std::string_view text, const Spellings& spellings) {
  while (text.size() >= kShortestMaskedValue) {
    auto before = spellings.upper_bound(text);
    if (before == spellings.begin()) break;
    --before;
    if (text.starts_with(before->first)) return {before->first.size(), before->second};
    text = text.substr(0, common_length(text, before->first));
  }
  return {};
}

// The longest beginning of a spelling with which `text` begins, and which "..." follows.
FoundSpelling cut_spelling_at(std::string_view text, const Spellings& spellings) {
  for (auto cut = text.rfind("..."); cut != kNotFound && cut > 0; cut = text.rfind("...", cut - 1)) {
    const std::string_view start = trim(text.substr(0, cut));
    const auto next = spellings.lower_bound(start);
    if (next != spellings.end() && next->first.starts_with(start) && is_long_enough(start))
      return {start.size(), next->second};
  }
  return {};
}

bool is_word_byte(char c) {
  const auto byte = static_cast<unsigned char>(c);
  return byte >= 0x80 || std::isalnum(byte) != 0;
}

// Calls `visit` with the hash of each word and each other character, and of each two and three of them in a row, until
// it returns false. Returns whether it never has.
template <class Visit>
bool all_phrases(std::string_view text, const Visit& visit) {
  std::uint64_t last_one = kFnvStart;
  std::uint64_t last_two = kFnvStart;
  while (!text.empty()) {
    const auto length = static_cast<std::size_t>(std::ranges::find_if_not(text, is_word_byte) - text.begin());
    const std::string_view token = text.substr(0, std::max<std::size_t>(length, 1));
    text.remove_prefix(token.size());
    const std::uint64_t three = fnv1a(token, last_two);
    last_two = fnv1a(token, last_one);
    last_one = fnv1a(token);
    if (!visit(last_one) || !visit(last_two) || !visit(three)) return false;
  }
  return true;
}

// The part of `text`, with the rest of the words in which it begins and ends.
std::string_view with_whole_words(std::string_view text, std::size_t start, std::size_t length) {
  const auto is_within_word = [text](std::size_t at) {
    const bool follows_escape = at >= 3 && text[at - 3] == '%';  // in a URL: "my%20file"
    return at > 0 && at < text.size() && is_word_byte(text[at - 1]) && is_word_byte(text[at]) && !follows_escape;
  };
  std::size_t end = start + length;
  while (is_within_word(start) && end - start < 2 * kLongestPiece) --start;
  while (is_within_word(end) && end - start < 2 * kLongestPiece) ++end;
  return text.substr(start, end - start);
}

// A PIN must not be found within a timestamp or a hash.
bool is_within_longer_number(std::string_view text, std::size_t start, std::size_t length) {
  if (!std::ranges::all_of(text.substr(start, length), is_digit)) return false;
  const auto is_part = [text](std::size_t at) {
    return at < text.size() && (std::isxdigit(static_cast<unsigned char>(text[at])) != 0 || text[at] == 'Z');
  };
  return is_part(start - 1) || is_part(start + length);
}

// The position after the JSON string that begins at `start`.
std::size_t end_of_json_literal(std::string_view text, std::size_t start) {
  std::size_t at = start + 1;
  while (at < text.size() && text[at] != '"') at += text[at] == '\\' ? 2 : 1;
  return std::min(at + 1, text.size());
}

// The reverse of escape_markup().
std::string unescaped_markup(std::string_view text) {
  constexpr std::pair<std::string_view, char> kReferences[] = {{"&amp;", '&'},  {"&lt;", '<'},   {"&gt;", '>'},
                                                               {"&quot;", '"'}, {"&#39;", '\''}, {"&#10;", '\n'},
                                                               {"&#13;", '\r'}, {"&#9;", '\t'}};
  std::string plain;
  for (std::size_t at = text.find('&'); at != kNotFound; at = text.find('&')) {
    plain += text.substr(0, at);
    text.remove_prefix(at);
    const auto* known =
        std::ranges::find_if(kReferences, [text](const auto& row) { return text.starts_with(row.first); });
    const bool is_known = known != std::end(kReferences);
    plain += is_known ? known->second : '&';
    text.remove_prefix(is_known ? known->first.size() : 1);
  }
  return plain.append(text);
}

}  // namespace

void ValueMask::hide(std::string_view value) {
  value = trim(value);
  if (value.starts_with("- ") || value.starts_with("+ ")) value = trim(value.substr(1));  // as unwrapped() drops it
  std::string plain = unwrapped(value);
  if (!is_long_enough(plain)) return;
  const std::string* stored = &values_.emplace_back(std::move(plain));
  for (const std::string& spelling : spellings_of_value(value)) {
    const std::string whole = unwrapped(spelling);
    for (std::size_t at = 0; at == 0 || at + kPieceOverlap < whole.size(); at += kLongestPiece - kPieceOverlap) {
      const std::string_view piece = trim(std::string_view(whole).substr(at, kLongestPiece));
      if (!is_long_enough(piece)) continue;
      beginnings_.insert(leading_bytes(piece));
      const std::string*& owner = spellings_[std::string(piece)];
      if (owner == nullptr || spelling == value) owner = stored;
    }
  }
}

void ValueMask::declare_public(std::string_view text) {
  unindexed_texts_.emplace_back(text);
}

bool ValueMask::is_public(std::string_view text) {
  for (const std::string& added : std::exchange(unindexed_texts_, {})) {
    all_phrases(unwrapped(added), [this](std::uint64_t hash) {
      public_phrases_.insert(hash);
      return true;
    });
  }
  return all_phrases(text, [this](std::uint64_t hash) { return public_phrases_.contains(hash); });
}

std::size_t ValueMask::hidden_length(std::string_view text, std::size_t at) {
  const std::string_view ahead = text.substr(at, kLongestPiece + std::string_view(" ...").size());
  if (!beginnings_.contains(leading_bytes(ahead))) return 0;
  std::size_t longest = 0;
  for (const auto [length, value] : {whole_spelling_at(ahead, spellings_), cut_spelling_at(ahead, spellings_)}) {
    if (length <= longest || is_within_longer_number(text, at, length)) continue;
    const bool is_name = value->size() <= kLongestPiece && is_public(*value);
    if (!is_name && !is_public(with_whole_words(text, at, length))) longest = length;
  }
  return longest;
}

std::string ValueMask::in_text(std::string_view text) {
  if (text.size() < kShortestMaskedValue) return std::string(text);
  std::vector<std::size_t> origins;
  const std::string plain = unwrapped(text, &origins);
  std::string shown;
  std::size_t done = 0;  // in `text`; values may overlap
  for (std::size_t at = 0; at < plain.size(); ++at) {
    const std::size_t length = hidden_length(plain, at);
    if (length == 0) continue;
    if (origins[at] >= done) shown.append(text.substr(done, origins[at] - done)).append(kHiddenValue);
    done = std::max(done, origins[at + length - 1] + 1);
  }
  return shown.append(text.substr(done));
}

std::string ValueMask::in_json_string(std::string_view literal) {
  if (!literal.contains('\\')) return '"' + in_text(trim(literal, "\"")) + '"';
  const auto parsed = nlohmann::json::parse(literal, nullptr, false);
  if (!parsed.is_string()) return in_text(literal);
  const std::string shown = in_text(parsed.get_ref<const std::string&>());
  if (parsed == shown) return std::string(literal);
  return with_json_escapes_for_markup(json_literal(shown, true));
}

std::string ValueMask::in_json(std::string_view text) {
  std::string shown;
  for (std::size_t start = text.find('"'); start != kNotFound; start = text.find('"')) {
    const std::size_t end = end_of_json_literal(text, start);
    const std::string_view literal = text.substr(start, end - start);
    shown += text.substr(0, start);
    text.remove_prefix(end);
    shown += text.starts_with(':') ? std::string(literal) : in_json_string(literal);
  }
  return shown.append(text);
}

std::string ValueMask::in_escaped_text(std::string_view text) {
  if (!text.contains('&')) return in_text(text);
  const std::string plain = unescaped_markup(text);
  const std::string shown = in_text(plain);
  return shown == plain ? std::string(text) : simulator::escape_markup(shown);
}

std::string ValueMask::in_tag(std::string_view tag) {
  constexpr std::string_view kTextAttributes[] = {" name=", " classname=", " message=", " value=", " title="};
  if (tag.starts_with("<meta")) return std::string(tag);
  std::string shown;
  bool is_text = false;
  for (const auto part : split(tag, '"')) {
    if (!shown.empty()) shown += '"';
    shown += is_text ? in_escaped_text(part) : std::string(part);
    is_text = !is_text && std::ranges::any_of(kTextAttributes, [part](auto name) { return part.ends_with(name); });
  }
  return shown;
}

// Our own markup only: its text has no "<", and its attributes have no ">".
std::string ValueMask::in_markup(std::string_view text) {
  std::string shown;
  for (std::size_t start = text.find('<'); start != kNotFound; start = text.find('<')) {
    const std::size_t end = std::min(text.find('>', start), text.size() - 1) + 1;
    const std::string_view tag = text.substr(start, end - start);
    shown += in_escaped_text(text.substr(0, start)) + in_tag(tag);
    text.remove_prefix(end);
    const bool is_script = tag.starts_with("<script");
    if (!is_script && !tag.starts_with("<style")) continue;
    const std::string_view code = text.substr(0, text.find(is_script ? "</script>" : "</style>"));
    shown += tag.contains("application/json") ? in_json(code) : std::string(code);
    text.remove_prefix(code.size());
  }
  return shown + in_escaped_text(text);
}

std::string ValueMask::apply(std::string_view output, Syntax syntax) {
  if (is_empty()) return std::string(output);
  if (syntax == Syntax::kJson) return in_json(output);
  return syntax == Syntax::kMarkup ? in_markup(output) : in_text(output);
}

}  // namespace kubeloop::cli
