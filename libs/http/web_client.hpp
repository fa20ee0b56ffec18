// Calls a server that users have set up (a webhook, an OpenID provider, an extender) as Go's http.Client does: it looks
// the host up for each connection, sends the user and password of the URL, goes through proxies, and follows redirects.
#pragma once
#include <memory>

#include "libs/http/http_client.hpp"
#include "libs/http/proxy_settings.hpp"
#include "libs/http/tls.hpp"

namespace kubeloop::http {

struct WebClientOptions {
  AbsoluteUrl server;  // its target is not used: each request has its own
  ClientTls tls;
  ProxySettings proxies;
  ClientOptions client;  // `client.host` is not used
};

// 400 when the certificates or the proxy are unusable. Connects with the first request. `env` must run on an
// io_context. The transport returns whole bodies. It follows 301, 302 and 303 with a GET, and 307 and 308 with the same
// request; the tenth redirect is an error (503). Authorization and Impersonate-* go only to the server's own host, and
// never without TLS if that has it.
Result<std::unique_ptr<Transport>> make_web_client(Env env, WebClientOptions options);

}  // namespace kubeloop::http
