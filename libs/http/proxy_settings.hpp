// Which proxy a call to the outside goes through. Source: golang.org/x/net/http/httpproxy, which Go's client uses.
#pragma once
#include <optional>
#include <string>

#include "libs/http/absolute_url.hpp"

namespace kubeloop::http {

struct ProxySettings {
  std::string for_all;  // the proxy-url of a kubeconfig; it goes before the others, and has no exceptions
  std::string for_http, for_https;
  std::string exceptions;  // separated by commas: names with their subdomains, addresses, networks, or *

  // From HTTP_PROXY, HTTPS_PROXY and NO_PROXY, or the same in small letters.
  static ProxySettings of_environment();
};

// Nothing: connect directly, as always to loopback unless `for_all` is set. 400 for a proxy that does not speak plain
// HTTP. Pure.
Result<std::optional<AbsoluteUrl>> choose_proxy(const ProxySettings& settings, const AbsoluteUrl& url);

}  // namespace kubeloop::http
