// An http or https URL with a host, as users write it in configuration files and servers in redirects. Pure. Reads what
// Go's net/url reads.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "libs/base/result.hpp"

namespace kubeloop::http {

struct AbsoluteUrl {
  bool is_tls = false;
  std::optional<std::string> user_and_password;  // "USER:PASSWORD", decoded
  std::string host;                              // an IPv6 address is without brackets
  std::uint16_t port = 0;
  std::string target;  // path and query, fit for a request line

  std::string address() const;    // "HOST:PORT"
  std::string authority() const;  // the Host header: without the scheme's usual port
  std::string origin() const;     // "https://" and the authority
};

// 400 for another scheme or a bad port. The host may be empty.
Result<AbsoluteUrl> parse_absolute_url(std::string_view text);
// Where `reference`, the Location of a redirect, leads from `base` (RFC 3986, section 5.2).
Result<AbsoluteUrl> resolve_reference(const AbsoluteUrl& base, std::string_view reference);
// Percent-encodes what a request line cannot carry: spaces, control characters and bytes outside ASCII.
std::string sendable_target(std::string_view target);
// For messages: the URL with *** for its password.
std::string without_password(std::string_view text);

}  // namespace kubeloop::http
