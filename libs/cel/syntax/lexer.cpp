// Takes the longest token at each place, as ANTLR does, and skips as much after a fault as it would.
#include "libs/cel/syntax/lexer.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/base/utf8.hpp"
#include "libs/cel/text/number_text.hpp"

namespace kubeloop::cel {
namespace {

// The token at the start of a text, or how many bytes were right before it went wrong.
struct Scanned {
  Token::Sort sort = Token::Sort::kSymbol;
  std::size_t length = 0;
  bool is_token = true;
};

constexpr std::string_view kSimpleEscapes = "abfnrtv\"'\\?`";
constexpr std::string_view kSimplyEscaped = "\a\b\f\n\r\t\v\"'\\?`";

// `text` begins with a backslash.
Scanned scan_escape(std::string_view text) {
  const char kind = text.size() > 1 ? text[1] : '\0';
  if (kSimpleEscapes.contains(kind)) return {.length = 2};
  const bool is_octal = kind >= '0' && kind <= '3';
  std::size_t wanted = 2;
  if (kind == 'u' || kind == 'U') {
    wanted = kind == 'u' ? 4 : 8;
  } else if (!is_octal && kind != 'x' && kind != 'X') {
    return {.length = 1, .is_token = false};
  }
  const auto is_octal_digit = [](char c) { return c >= '0' && c <= '7'; };
  const std::size_t found = leading(text.substr(2, wanted), is_octal ? +is_octal_digit : is_hex_digit);
  return {.length = 2 + found, .is_token = found == wanted};
}

Scanned scan_quoted(std::string_view text, std::size_t quote_length, bool is_raw) {
  const std::string_view quote = text.substr(0, quote_length);
  std::size_t at = quote_length;
  while (at < text.size() && !text.substr(at).starts_with(quote)) {
    if (quote_length == 1 && (text[at] == '\n' || text[at] == '\r')) return {.length = at, .is_token = false};
    const Scanned part = text[at] == '\\' && !is_raw ? scan_escape(text.substr(at)) : Scanned{.length = 1};
    at += part.length;
    if (!part.is_token) return {.length = at, .is_token = false};
  }
  if (at == text.size()) return {.length = at, .is_token = false};
  return {Token::Sort::kString, at + quote_length};
}

bool has_triple_quote(std::string_view text) {
  return text.starts_with("'''") || text.starts_with(R"(""")");
}

Scanned scan_string(std::string_view text, bool is_raw) {
  if (has_triple_quote(text)) {
    if (const Scanned triple = scan_quoted(text, 3, is_raw); triple.is_token) return triple;
  }
  return scan_quoted(text, 1, is_raw);
}

// A name, or a literal with the prefix b, r or br.
Scanned scan_word(std::string_view text) {
  const std::string_view word = text.substr(0, leading(text, is_name_character));
  const std::string_view rest = text.substr(word.size());
  if (rest.starts_with('\'') || rest.starts_with('"')) {
    const std::string prefix = to_lower(word);
    if (prefix == "b" || prefix == "r" || prefix == "br") {
      const Scanned quoted = scan_string(rest, prefix != "b");
      const auto sort = prefix == "r" ? Token::Sort::kString : Token::Sort::kBytes;
      if (quoted.is_token) return {sort, word.size() + quoted.length};
    }
  }
  const bool is_keyword = word == "in" || word == "true" || word == "false" || word == "null";
  return {is_keyword ? Token::Sort::kSymbol : Token::Sort::kName, word.size()};
}

Scanned scan_number(std::string_view text) {
  const auto is_one_of = [&](std::size_t at, std::string_view signs) {
    return at < text.size() && signs.contains(text[at]);
  };
  const auto digits_at = [&](std::size_t at) { return leading(text.substr(at), is_digit); };
  const std::size_t hex_digits = text.starts_with("0x") ? leading(text.substr(2), is_hex_digit) : 0;
  const std::size_t whole = hex_digits > 0 ? 2 + hex_digits : digits_at(0);
  if (is_one_of(whole, "uU")) return {Token::Sort::kUint, whole + 1};
  if (hex_digits > 0) return {Token::Sort::kInt, whole};
  std::size_t end = whole;
  if (is_one_of(end, ".") && digits_at(end + 1) > 0) end += 1 + digits_at(end + 1);
  if (is_one_of(end, "eE")) {
    const std::size_t exponent = end + (is_one_of(end + 1, "+-") ? 2 : 1);
    if (digits_at(exponent) > 0) end = exponent + digits_at(exponent);
  }
  return {end == whole ? Token::Sort::kInt : Token::Sort::kDouble, end};
}

Scanned scan_token(std::string_view text) {
  const char first = text[0];
  if (is_digit(first) || (first == '.' && text.size() > 1 && is_digit(text[1]))) return scan_number(text);
  if (is_name_character(first)) return scan_word(text);
  if (first == '\'' || first == '"') return scan_string(text, false);
  if (first == '`') {
    const auto is_allowed = [](char c) { return is_name_character(c) || std::string_view(".-/ ").contains(c); };
    const std::size_t end = 1 + leading(text.substr(1), is_allowed);
    if (end > 1 && text.substr(end).starts_with('`')) return {Token::Sort::kQuotedName, end + 1};
    return {.length = end, .is_token = false};
  }
  for (const std::string_view symbol : {"==", "!=", "<=", ">=", "&&", "||"}) {
    if (text.starts_with(symbol)) return {.length = 2};
  }
  if (std::string_view("<>[]{}().,-!?:+*/%").contains(first)) return {.length = 1};
  return {.length = std::string_view("=&|").contains(first) ? 1u : 0u, .is_token = false};
}

// Takes the escape that scan_escape() has accepted. Returns the error, if there is one.
std::optional<std::string> take_escape(std::string_view& text, bool is_bytes, std::string& out) {
  const std::string_view escape = text.substr(0, scan_escape(text).length);
  text.remove_prefix(escape.size());
  if (escape.size() == 2) {
    out += kSimplyEscaped[kSimpleEscapes.find(escape[1])];
    return std::nullopt;
  }
  if (is_bytes && escape.size() > 4) return "unable to unescape string";
  const auto number = is_digit(escape[1]) ? parse_uint(escape.substr(1), 8) : parse_uint(escape.substr(2), 16);
  const auto code = static_cast<char32_t>(number.value_or(0));
  if (code > 0x10ffff || (code >= 0xd800 && code <= 0xdfff)) return "invalid unicode code point";
  if (is_bytes) {
    out += static_cast<char>(code);
  } else {
    append_utf8(out, code);
  }
  return std::nullopt;
}

}  // namespace

std::vector<Token> tokenize(std::string_view source, Diagnostics& diagnostics) {
  std::vector<Token> tokens;
  for (std::size_t at = 0; at < source.size();) {
    const std::string_view rest = source.substr(at);
    if (is_space(rest[0]) || rest[0] == '\f') {
      ++at;
      continue;
    }
    if (rest.starts_with("//")) {
      at += std::min(rest.find('\n'), rest.size());
      continue;
    }
    Scanned scanned = scan_token(rest);
    if (scanned.is_token) {
      tokens.push_back({scanned.sort, rest.substr(0, scanned.length), at});
    } else {
      if (scanned.length < rest.size()) scanned.length += first_character(rest.substr(scanned.length)).length;
      const std::string_view skipped = rest.substr(0, scanned.length);
      diagnostics.report(at, fmt::format("Syntax error: token recognition error at: '{}'", skipped));
    }
    at += scanned.length;
  }
  tokens.push_back({Token::Sort::kEnd, "<EOF>", source.size()});
  return tokens;
}

std::expected<std::string, std::string> unquote(const Token& token) {
  const bool is_bytes = token.sort == Token::Sort::kBytes;
  std::string_view text = token.text.substr(is_bytes ? 1 : 0);
  const bool is_raw = skip(text, "r") || skip(text, "R");
  const std::size_t quote_length = has_triple_quote(text) ? 3 : 1;
  text = text.substr(quote_length, text.size() - 2 * quote_length);
  std::string out;
  while (!text.empty()) {
    if (skip(text, "\r\n") || skip(text, "\r")) {
      out += '\n';
    } else if (text[0] == '\\' && !is_raw) {
      if (auto error = take_escape(text, is_bytes, out)) return std::unexpected(std::move(*error));
    } else {
      out += text[0];
      text.remove_prefix(1);
    }
  }
  return out;
}

bool is_reserved_word(std::string_view word) {
  constexpr std::string_view kWords[] = {"as",       "break",   "const",  "continue", "else", "false", "for",
                                         "function", "if",      "import", "in",       "let",  "loop",  "namespace",
                                         "null",     "package", "return", "true",     "var",  "void",  "while"};
  return std::ranges::binary_search(kWords, word);
}

}  // namespace kubeloop::cel
