// Tests the URLs of servers outside, where redirects lead, and which calls go through a proxy. Sources: Go's net/url,
// RFC 3986 (section 5.4), golang.org/x/net/http/httpproxy.
#include "libs/http/absolute_url.hpp"

#include <doctest/doctest.h>

#include "libs/http/proxy_settings.hpp"
#include "libs/http/query_switch.hpp"

namespace kubeloop::http {

TEST_CASE("an absolute URL has a scheme in any case, a user, a host of any kind, and a target") {
  const auto url = parse_absolute_url("HTTPS://ada:p%40s+s@[::1]:8443/a b?c=d#e").value();
  CHECK(url.user_and_password == "ada:p@s+s");
  CHECK(url.host == "::1");
  CHECK(url.origin() == "https://[::1]:8443");
  CHECK(url.target == "/a%20b?c=d");
  CHECK(parse_absolute_url("http://ada@hook:80")->user_and_password == "ada:");
  CHECK(parse_absolute_url("http://hook:80")->authority() == "hook");
  CHECK(parse_absolute_url("http://hook?a=b@c")->host == "hook");
  CHECK(parse_absolute_url("http://hook?a=b")->target == "/?a=b");
  CHECK(parse_absolute_url("http://127.0.0.1:1@hook")->address() == "hook:80");
  CHECK(parse_absolute_url("http://a:b@hook:65536").error().message() ==
        "server http://a:***@hook:65536 has a bad port");
  CHECK_FALSE(parse_absolute_url("ftp://hook").has_value());
  CHECK(without_password("http://hook:80/a:b@c") == "http://hook:80/a:b@c");
}

TEST_CASE("an absolute URL that Go's url.Parse refuses is refused, and the error does not show its password") {
  for (const char* text : {"http://a b/", "http://hook/%zz", "http://hook/a\nb", "http://[::1", "http://[hook]:80"})
    CHECK_MESSAGE(!parse_absolute_url(text), text);
  CHECK(parse_absolute_url("http://a:secret@hook:x").error().message() ==
        R"(server http://a:***@hook:x is not a URL: parse "http://a:***@hook:x": invalid port ":x" after host)");
  CHECK(parse_absolute_url("http://a:50%off@hook").error().message() ==
        "server http://a:***@hook has a password that is not percent-encoded");
}

TEST_CASE("a reference is resolved against the URL that was asked") {
  const auto base = parse_absolute_url("https://u:p@a/b/c/d?q").value();
  const auto resolved = [&](const char* reference) {
    const auto url = resolve_reference(base, reference).value();
    return url.origin() + url.target;
  };
  CHECK(resolved("g") == "https://a/b/c/g");
  CHECK(resolved("/g?x=../y") == "https://a/g?x=../y");
  CHECK(resolved("?y") == "https://a/b/c/d?y");
  CHECK(resolved("#s") == "https://a/b/c/d?q");
  CHECK(resolved("..") == "https://a/b/");
  CHECK(resolved("../../../g") == "https://a/g");
  CHECK(resolved("//g:1") == "https://g:1/");
  CHECK(resolved("http://g/./h/") == "http://g/h/");
  CHECK(resolve_reference(base, "/g")->user_and_password == "u:p");
  CHECK_FALSE(resolve_reference(base, "//g")->user_and_password);
  CHECK_FALSE(resolve_reference(base, "file:///g").has_value());
}

TEST_CASE("a proxy is chosen by the scheme, except for loopback and the names in NO_PROXY") {
  ProxySettings settings;
  settings.for_http = "plain:1";
  settings.for_https = "http://safe:2";
  settings.exceptions = "Corp.example, .below.example,port.example:8443,10.0.0.0/8,192.0.2.1";
  const auto chosen = [&](const char* url) {
    const auto proxy = choose_proxy(settings, parse_absolute_url(url).value());
    if (!proxy) return proxy.error().message();
    return *proxy ? (*proxy)->address() : std::string();
  };
  CHECK(chosen("http://hook.example") == "plain:1");
  for (const char* url :
       {"https://megacorp.example", "https://below.example", "https://port.example", "https://192.0.2.2"}) {
    CHECK_MESSAGE(chosen(url) == "safe:2", url);
  }
  for (const char* url :
       {"https://localhost", "https://127.0.0.2", "https://[::1]", "https://corp.example", "https://a.corp.example",
        "https://a.below.example", "https://port.example:8443", "https://10.1.2.3", "https://192.0.2.1"}) {
    CHECK_MESSAGE(chosen(url).empty(), url);
  }
  settings.for_all = "http://own:3";
  CHECK(chosen("https://localhost") == "own:3");
  settings.for_all = "socks5://a:b@own:3";
  CHECK(chosen("https://localhost") == "the proxy socks5://a:***@own:3 is not of the form http://HOST:PORT");
}

TEST_CASE("a switch in a query is off only if it is absent, 0 or false") {
  for (const char* target : {"/?a", "/?a=", "/?a=1", "/?a=True", "/?a=no", "/?a=f", "/?a=true&a=false"}) {
    CHECK_MESSAGE(is_switched_on(parse_url(target), "a"), target);
  }
  for (const char* target : {"/", "/?b=1", "/?a=0", "/?a=false", "/?a=False", "/?a=fALSE"}) {
    CHECK_MESSAGE(!is_switched_on(parse_url(target), "a"), target);
  }
}

}  // namespace kubeloop::http
