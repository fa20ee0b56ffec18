// Splits an absolute URL into its parts, and resolves references against one.
#include "libs/http/absolute_url.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <charconv>

#include "libs/base/text.hpp"
#include "libs/http/url.hpp"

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
  const auto refuse = [text](const char* why) {
    return failure(400, "BadRequest", fmt::format("server {} {}", without_password(text), why));
  };
  AbsoluteUrl url;
  const auto lower = to_lower(text);
  url.is_tls = lower.starts_with("https://");
  if (!url.is_tls && !lower.starts_with("http://")) return refuse("is not an http or https address");
  auto host = authority_in(text);
  auto target = text.substr(text.find("//") + 2 + host.size());
  target = target.substr(0, target.find('#'));
  url.target = (target.starts_with('/') ? "" : "/") + sendable_target(target);
  if (const auto at = host.rfind('@'); at != std::string_view::npos) {
    const auto user = host.substr(0, at);
    url.user_and_password = parse_url(user).path + (user.contains(':') ? "" : ":");
    host.remove_prefix(at + 1);
  }
  url.port = usual_port(url.is_tls);
  if (const auto colon = host.rfind(':'); colon != std::string_view::npos && !host.ends_with(']')) {
    const auto digits = host.substr(colon + 1);
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), url.port);
    const bool is_port = error == std::errc() && end == digits.data() + digits.size() && url.port > 0;
    if (!digits.empty() && !is_port) return refuse("has a bad port");
    host = host.substr(0, colon);
  }
  if (host.starts_with('[') && host.ends_with(']')) host = host.substr(1, host.size() - 2);
  url.host = host;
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
