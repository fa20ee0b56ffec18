// Cuts a URL into scheme, authority, path, query and fragment, and checks the characters of each.
#include "libs/base/url_text.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/base/address_text.hpp"
#include "libs/base/ascii.hpp"
#include "libs/base/go_quoted.hpp"

namespace kubeloop {
namespace {

using UrlPart = std::expected<std::string, std::string>;

// What each part may contain besides letters, digits and "-_.~".
constexpr std::string_view kHostSigns = "!$&'()*+,;=:[]<>\"";
constexpr std::string_view kUserSigns = "!$&'()*+,;=:%@";
constexpr std::string_view kPathSigns = "$&+,/:;=@";
constexpr std::string_view kFragmentSigns = "$&+,/:;=@?!()*";
constexpr std::string_view kSignsKeptAsWritten = "!'()*[]%";

bool is_url_character(char c, std::string_view signs) {
  return is_letter(c) || is_digit(c) || std::string_view("-_.~").contains(c) || signs.contains(c);
}

bool begins_with_escape(std::string_view text) {
  return text.size() >= 3 && text[0] == '%' && is_hex_digit(text[1]) && is_hex_digit(text[2]);
}

UrlPart strictly_decoded(std::string_view text, bool is_host = false) {
  for (std::size_t at = 0; at < text.size(); ++at) {
    const std::string_view escape = text.substr(at, 3);
    if (text[at] == '%') {
      if (!begins_with_escape(escape) || (is_host && hex_value(escape[1]) < 8 && escape != "%25"))
        return std::unexpected("invalid URL escape " + go_quoted(escape));
    } else if (is_host && static_cast<unsigned char>(text[at]) < 0x80 && !is_url_character(text[at], kHostSigns)) {
      return std::unexpected("invalid character " + go_quoted(text.substr(at, 1)) + " in host name");
    }
  }
  return percent_decoded(text);
}

// The text itself if it is a valid encoding, otherwise the usual encoding of what it stands for.
UrlPart validly_encoded(std::string_view text, std::string_view signs) {
  const UrlPart decoded = strictly_decoded(text);
  if (!decoded) return decoded;
  const auto is_kept = [&](char c) { return is_url_character(c, signs) || kSignsKeptAsWritten.contains(c); };
  if (std::ranges::all_of(text, is_kept)) return std::string(text);
  std::string out;
  for (const char c : *decoded) {
    out += is_url_character(c, signs) ? std::string(1, c) : fmt::format("%{:02X}", static_cast<unsigned char>(c));
  }
  return out;
}

bool is_port_or_empty(std::string_view text) {
  return text.empty() || (text[0] == ':' && has_only(text.substr(1), is_digit));
}

UrlPart parse_url_host(std::string_view text) {
  if (text.find('[', 1) != std::string_view::npos) return std::unexpected("invalid IP-literal");
  const bool is_literal = text.starts_with('[');
  std::size_t port = std::min(text.rfind(':'), text.size());
  if (is_literal) {
    if (!text.contains(']')) return std::unexpected("missing ']' in host");
    port = text.rfind(']') + 1;
  }
  if (!is_port_or_empty(text.substr(port))) {
    return std::unexpected("invalid port " + go_quoted(text.substr(port)) + " after host");
  }
  UrlPart host = strictly_decoded(text, true);
  if (!host || !is_literal) return host;
  const auto address = parse_address(std::string_view(*host).substr(1, host->rfind(']') - 1));
  if (!address) return std::unexpected("invalid host: " + address.error());
  if (address->is_v4) return std::unexpected("invalid IP-literal");
  return host;
}

// Returns the error, if there is one.
std::optional<std::string> read_url_authority(std::string_view text, ParsedUrl& url) {
  const std::size_t at = text.rfind('@');
  const bool has_user = at != std::string_view::npos;
  const UrlPart host = parse_url_host(has_user ? text.substr(at + 1) : text);
  if (!host) return host.error();
  url.host = *host;
  if (!has_user) return std::nullopt;
  const std::string_view written = text.substr(0, at);
  if (!std::ranges::all_of(written, [](char c) { return is_url_character(c, kUserSigns); })) {
    return "net/url: invalid userinfo";
  }
  const UrlPart user = strictly_decoded(written);
  if (!user) return user.error();
  url.user = *user;
  return std::nullopt;
}

std::string take_scheme(std::string_view& text) {
  const auto is_scheme_character = [](char c) {
    return is_letter(c) || is_digit(c) || c == '+' || c == '-' || c == '.';
  };
  const std::size_t length = leading(text, is_scheme_character);
  if (length == 0 || !is_letter(text[0]) || !text.substr(length).starts_with(':')) return "";
  std::string scheme = to_lower(text.substr(0, length));
  text.remove_prefix(length + 1);
  return scheme;
}

std::optional<std::string> read_url(std::string_view text, bool is_request, ParsedUrl& url) {
  if (std::ranges::any_of(text, [](unsigned char c) { return c < ' ' || c == 0x7f; })) {
    return "net/url: invalid control character in URL";
  }
  if (text.empty() && is_request) return "empty url";
  if (text.starts_with(':')) return "missing protocol scheme";
  if (text == "*") {
    url.path = text;
    return std::nullopt;
  }
  url.scheme = take_scheme(text);
  const bool has_scheme = !url.scheme.empty();
  if (const std::size_t mark = text.find('?'); mark != std::string_view::npos) {
    url.query = text.substr(mark + 1);
    text = text.substr(0, mark);
  }
  if (!text.starts_with('/')) {
    if (has_scheme) {
      url.opaque = text;
      return std::nullopt;
    }
    if (is_request) return "invalid URI for request";
    if (text.substr(0, text.find('/')).contains(':')) return "first path segment in URL cannot contain colon";
  }
  const bool may_have_host = has_scheme || (!is_request && !text.starts_with("///"));
  if (may_have_host && skip(text, "//")) {
    const std::string_view authority = text.substr(0, text.find('/'));
    if (auto error = read_url_authority(authority, url)) return error;
    text.remove_prefix(authority.size());
  } else {
    url.omits_host = has_scheme;
  }
  const UrlPart path = validly_encoded(text, kPathSigns);
  if (!path) return path.error();
  url.path = *path;
  return std::nullopt;
}

std::unexpected<std::string> url_error(std::string_view text, std::string_view why) {
  return std::unexpected(fmt::format("parse {}: {}", go_quoted(text), why));
}

UrlPart query_decoded(std::string_view text) {
  std::string spaced(text);
  std::ranges::replace(spaced, '+', ' ');
  return strictly_decoded(spaced);
}

}  // namespace

std::string percent_decoded(std::string_view text) {
  std::string out;
  for (std::size_t at = text.find('%'); at != std::string_view::npos; at = text.find('%')) {
    out += text.substr(0, at);
    const bool is_escape = begins_with_escape(text.substr(at));
    out += is_escape ? static_cast<char>(hex_value(text[at + 1]) * 16 + hex_value(text[at + 2])) : '%';
    text.remove_prefix(at + (is_escape ? 3 : 1));
  }
  out += text;
  return out;
}

std::string_view ParsedUrl::port() const {
  const std::string_view last = std::string_view(host).substr(std::min(host.rfind(':'), host.size()));
  return !last.empty() && is_port_or_empty(last) ? last.substr(1) : "";
}

std::string_view ParsedUrl::hostname() const {
  std::string_view name = host;
  const std::size_t colon = std::min(name.rfind(':'), name.size());
  if (is_port_or_empty(name.substr(colon))) name = name.substr(0, colon);
  if (name.starts_with('[') && name.ends_with(']')) name = name.substr(1, name.size() - 2);
  return name;
}

std::map<std::string, std::vector<std::string>> ParsedUrl::query_values() const {
  std::map<std::string, std::vector<std::string>> values;
  if (!query) return values;
  for (const std::string_view pair : split(*query, '&')) {
    if (pair.empty() || pair.contains(';')) continue;
    const std::size_t equals = pair.find('=');
    const UrlPart key = query_decoded(pair.substr(0, equals));
    const UrlPart value = query_decoded(equals == std::string_view::npos ? "" : pair.substr(equals + 1));
    if (key && value) values[*key].push_back(*value);
  }
  return values;
}

std::expected<ParsedUrl, std::string> parse_request_uri(std::string_view text) {
  ParsedUrl url;
  if (const auto error = read_url(text, true, url)) return url_error(text, *error);
  return url;
}

std::expected<ParsedUrl, std::string> parse_url_reference(std::string_view text) {
  ParsedUrl url;
  const std::size_t mark = text.find('#');
  if (const auto error = read_url(text.substr(0, mark), false, url)) return url_error(text.substr(0, mark), *error);
  if (mark == std::string_view::npos) return url;
  const UrlPart fragment = validly_encoded(text.substr(mark + 1), kFragmentSigns);
  if (!fragment) return url_error(text, fragment.error());
  url.fragment = *fragment;
  return url;
}

}  // namespace kubeloop
