// Splits an absolute URL into its parts, and resolves references against one.
#include "libs/http/absolute_url.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "libs/base/text.hpp"
#include "libs/base/url_text.hpp"

namespace kubeloop::http {
namespace {

std::uint16_t usual_port(bool is_tls) {
  return is_tls ? 443 : 80;
}

// What stands between "//" and the path; empty if there is no "//".
std::string_view authority_in(std::string_view url) {
  const auto slashes = url.find("//");
  if (slashes == std::string_view::npos) return url.substr(url.size());
  url.remove_prefix(slashes + 2);
  return url.substr(0, url.find_first_of("/?#"));
}

// `target` begins with a slash.
std::string without_dot_segments(std::string_view target) {
  const auto path = target.substr(0, target.find('?'));
  const auto segments = split(path.substr(1), '/');
  std::vector<std::string_view> kept;
  for (const auto segment : segments) {
    if (segment == ".." && !kept.empty()) kept.pop_back();
    if (segment != "." && segment != "..") kept.push_back(segment);
  }
  if (segments.back() == "." || segments.back() == "..") kept.emplace_back();
  return fmt::format("/{}{}", fmt::join(kept, "/"), target.substr(path.size()));
}

}  // namespace

std::string AbsoluteUrl::address() const {
  return host.contains(':') ? fmt::format("[{}]:{}", host, port) : fmt::format("{}:{}", host, port);
}

std::string AbsoluteUrl::authority() const {
  const auto with_port = address();
  return port == usual_port(is_tls) ? with_port.substr(0, with_port.rfind(':')) : with_port;
}

std::string AbsoluteUrl::origin() const {
  return (is_tls ? "https://" : "http://") + authority();
}

Result<AbsoluteUrl> parse_absolute_url(std::string_view text) {
  const auto refuse = [text](std::string_view why) {
    return failure(400, "BadRequest", fmt::format("server {} {}", without_password(text), why));
  };
  const auto lower = to_lower(text);
  const bool is_tls = lower.starts_with("https://");
  if (!is_tls && !lower.starts_with("http://")) return refuse("is not an http or https address");
  const auto parsed = parse_url_reference(text);
  if (!parsed) {
    // Go's error quotes the text, so it is taken from the URL without its password.
    const auto masked = parse_url_reference(without_password(text));
    return refuse(masked ? "has a password that is not percent-encoded" : "is not a URL: " + masked.error());
  }
  const auto port = parsed->port().empty() ? usual_port(is_tls) : parse_number<std::uint16_t>(parsed->port());
  if (!port || *port == 0) return refuse("has a bad port");
  AbsoluteUrl url{is_tls, parsed->user, std::string(parsed->hostname()), *port, parsed->path};
  if (url.user_and_password && !url.user_and_password->contains(':')) *url.user_and_password += ':';
  if (url.target.empty()) url.target = "/";
  if (parsed->query) url.target += "?" + sendable_target(*parsed->query);
  return url;
}

Result<AbsoluteUrl> resolve_reference(const AbsoluteUrl& base, std::string_view reference) {
  reference = reference.substr(0, reference.find('#'));
  const bool has_scheme = reference.substr(0, reference.find_first_of("/?")).contains(':');
  const auto path = base.target.substr(0, base.target.find('?'));
  Result<AbsoluteUrl> url = base;
  if (has_scheme) {
    url = parse_absolute_url(reference);
  } else if (reference.starts_with("//")) {
    url = parse_absolute_url(concatenated({base.is_tls ? "https:" : "http:", reference}));
  } else if (reference.starts_with('/')) {
    url->target = sendable_target(reference);
  } else if (reference.starts_with('?')) {
    url->target = path + sendable_target(reference);
  } else if (!reference.empty()) {
    url->target = path.substr(0, path.rfind('/') + 1) + sendable_target(reference);
  }
  if (url) url->target = without_dot_segments(url->target);
  return url;
}

std::string sendable_target(std::string_view target) {
  std::string out;
  for (const char c : target) {
    const auto byte = static_cast<unsigned char>(c);
    if (byte > ' ' && byte < 0x7f) {
      out += c;
    } else {
      out += fmt::format("%{:02X}", byte);
    }
  }
  return out;
}

std::string without_password(std::string_view text) {
  const auto authority = authority_in(text);
  const auto colon = authority.find(':');
  const auto at = authority.rfind('@');
  if (at == std::string_view::npos || colon > at) return std::string(text);
  const auto begin = static_cast<std::size_t>(authority.data() - text.data());
  return concatenated({text.substr(0, begin + colon + 1), "***", text.substr(begin + at)});
}

}  // namespace kubeloop::http
