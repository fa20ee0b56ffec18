// What the network commands of containers share: how they connect, fetch a URL and report a refusal.
// A client that prints its usual error adds one line with the rule that decided.
#pragma once
#include "kubelet-sim/traffic/cluster_network.hpp"
#include "kubelet-sim/traffic/reach.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim {

// How long Linux tries to connect.
inline constexpr Duration kTcpConnectTimeout = 130s;

// Of the filters of ss and lsof only the port is simulated: "sport = :6443", "TCP:6443". 0: there is none.
// Ends the process for any other filter.
std::int64_t port_in_filter(Shell& shell, std::string_view program, const Words& filter);

// Null for a container outside of any cluster.
traffic::ClusterNetwork* cluster_network(const Shell& shell);

// Prints `error` and the rule, those that are not empty, on stderr. Returns `code`.
int fail_by_rule(Shell& shell, const std::string& error, const std::string& rule, int code = 1);

// An attempt to connect.
struct Dialed {
  std::string ip;  // "" if the name is unknown
  std::optional<Connection> connection;
  NetworkError error;

  bool is_timed_out() const { return error.kind == NetworkError::Kind::kTimeout; }
  std::string_view error_text() const;  // in the words of the C library
};
// `on_address` is called between the lookup and the connection.
Dialed dial(Shell& shell, const std::string& host, int port, Duration timeout,
            const std::function<void(const std::string& ip)>& on_address = nullptr);

struct WebPage {
  int code = 0;
  std::string head;  // as the server sent it
  http::Headers headers;
  std::string body;

  std::string status_line() const { return head.substr(0, head.find_first_of("\r\n")); }
  std::string rule() const { return std::string(headers.get(traffic::kRuleHeader)); }
  // Where it sends a client that asked for `from`; nothing if it is no redirect.
  std::optional<traffic::WebAddress> redirect(traffic::WebAddress from) const;
};
// Of the `headers` ("Name: value"), a later one replaces an earlier one, and one without a value removes it.
http::Request client_request(std::string method, const traffic::WebAddress& url, const Words& headers,
                             std::string body);
// Errors: those of exchange_http(). Nothing is encrypted (certificate_check.hpp).
std::expected<WebPage, std::string> fetch_page(Shell& shell, Connection& connection, const http::Request& request,
                                               Instant deadline);
// Call it before the response to a GET is written to `output`, which is "-" for stdout. If that is the placeholder page
// of the internet and may be taken for a download, it says so. True: the command must fail, as on a node when it asks
// for a file. In a container it goes on, so that manifests with downloads can be checked. On a node, `body` becomes
// the toolbox's stand-in for the file, if there is one.
bool refuses_download(Shell& shell, const traffic::WebAddress& url, const std::string& ip, const std::string& output,
                      std::string& body);
std::string url_text(const traffic::WebAddress& url);
// The last part of its path; "" for a folder.
std::string url_file_name(const traffic::WebAddress& url);
// Puts `prefix` before each line that is not empty.
std::string prefixed_lines(std::string_view text, std::string_view prefix);

}  // namespace kubeloop::kubelet_sim
