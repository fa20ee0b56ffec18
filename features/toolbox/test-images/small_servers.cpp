// The small servers among the sub-commands of agnhost.
#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "features/toolbox/test-images/programs.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::size_t kMaxKeptEntries = 1000, kMaxKeptEntryBytes = 4096;  // of nettest and guestbook

Site host_name_site() {
  Site site;
  site.texts = server_texts("agnhost", "");
  return site;
}

http::Response pair_page(std::string_view name, std::string_view value) {
  return {200, "application/json", fmt::format("{{\"{}\":{}}}", name, http::json_string(value))};
}

// Each of its three roles answers every path; the Services decide which requests it gets.
struct Guestbook {
  http::Response operator()(const WebRequest& web) const {
    const auto url = http::parse_url(web.request.target);
    const std::string key(url.get("key")), value(url.get("value"));
    if (web.path == "/guestbook") {
      const bool sets = url.get("cmd") == "set";
      return pass_on(web, sets ? "agnhost-primary" : "agnhost-replica", sets ? "/set" : "/get");
    }
    // A replica reads through to its primary, which shows the same as getting each write from it.
    if (!primary.empty()) return pass_on(web, primary, web.path);
    if (web.path == "/get") return pair_page("data", values->contains(key) ? values->at(key) : "");
    if (web.path != "/set") return error_page(404);
    if (values->size() >= kMaxKeptEntries || key.size() + value.size() > kMaxKeptEntryBytes) return error_page(507);
    (*values)[key] = value;
    return pair_page("message", "Updated");
  }

  http::Response pass_on(const WebRequest& web, const std::string& host, const std::string& path) const {
    const std::string& target = web.request.target;
    const std::string query = target.substr(std::min(target.find('?'), target.size()));
    const auto answer = ask_server(web.process, host, backend_port, http::Request("GET", path + query));
    return answer ? http::Response(answer->code, "application/json", answer->text())
                  : http::Response(500, "text/plain", answer.error());
  }

  std::string primary;
  std::int64_t backend_port = 0;
  std::shared_ptr<Variables> values = std::make_shared<Variables>();
};

}  // namespace

int play_test_webserver(Shell& shell, const Words& line) {
  auto serve_file = [](const WebRequest& web) { return file_response(web.process, web.path, {"index.html"}, true); };
  return run_test_server(shell, {{flag_number(line, "--port", 80), serve_file}});
}

int play_serve_hostname(Shell& shell, const Words& line) {
  const std::int64_t number = flag_number(line, "--port", 9376);
  auto is_on = [&](const std::string& flag) { return has_word(line, flag) && !has_word(line, flag + "=false"); };
  std::vector<ServerPlan::Port> ports;
  for (const bool is_udp : {false, true}) {
    auto tell = [is_udp](Process& self, Connection& connection) {
      if (is_udp) self.read(*connection.in, kPipeBytes, self.now() + 1min);
      self.write(*connection.out, self.container().network->hostname);
    };
    if (is_on(is_udp ? "--udp" : "--tcp")) ports.push_back({number, nullptr, false, false, is_udp, tell});
  }
  if (ports.empty()) ports.push_back({number, host_name_site()});
  return run_test_server(shell, std::move(ports));
}

int play_liveness(Shell& shell, const Words& line) {
  Site site = host_name_site();
  site.sick_from = shell.process().now() + 10s;
  auto answer = [site](const WebRequest& web) {
    if (web.path != "/redirect") return site(web);
    const std::string location(http::parse_url(web.request.target).get("loc"));
    http::Response moved(302, "text/html; charset=utf-8", fmt::format("<a href=\"{}\">Found</a>.\n\n", location));
    moved.headers.add("Location", location);
    return moved;
  };
  return run_test_server(shell, {{port_in(line, 8080), answer}});
}

int play_porter(Shell& shell, const Words& line) {
  std::vector<ServerPlan::Port> ports;
  for (const auto& [name, variable] : shell.scope().variables) {
    const bool is_plain = name.starts_with("SERVE_PORT_") || name.starts_with("SERVE_TCP_PORT_");
    if (!is_plain && !name.starts_with("SERVE_TLS_PORT_")) continue;
    auto answer = [text = variable.value, is_json = has_word(line, "--json-response")](const WebRequest& web) {
      if (!is_json) return http::Response(200, text.starts_with('<') ? "text/html" : "text/plain", text);
      return http::Response(200, "application/json",
                            fmt::format(R"({{"Method":"{}","Body":{}}})", web.request.method, http::json_string(text)));
    };
    ports.push_back({first_number(name), answer});
  }
  return run_test_server(shell, std::move(ports));
}

// A probe by gRPC arrives as a request over HTTP.
int play_grpc_health(Shell& shell, const Words& line) {
  Site site = host_name_site();
  if (const auto delay = flag_number(line, "--delay-unhealthy-sec", -1); delay >= 0)
    site.sick_from = shell.process().now() + std::chrono::seconds(std::min(delay, kLongestRun / 1s));
  return run_test_server(shell, {{flag_number(line, "--port", 5000), site, false, true}});
}

int play_nettest(Shell& shell, const Words& line) {
  auto answer = [received = std::make_shared<std::map<std::string, int>>()](const WebRequest& web) {
    if (web.path == "/write") {
      const auto sent = nlohmann::json::parse(web.request.body.substr(0, kMaxKeptEntryBytes), nullptr, false);
      const auto& source = api::member_of(sent, "Source");
      if (!source.is_string() || received->size() >= kMaxKeptEntries) return error_page(400);
      ++(*received)[source.get<std::string>()];
    }
    const nlohmann::json state{{"Hostname", web.process.container().network->hostname}, {"Received", *received}};
    return http::Response(200, "application/json", state.dump());
  };
  return run_test_server(shell, {{flag_number(line, "--port", 8080), answer}});
}

// It serves one connection, as its variables say, and ends.
int play_port_forward_tester(Shell& shell, const Words& /*line*/) {
  Process& self = shell.process();
  const auto client = std::make_shared<std::optional<Connection>>();
  auto accept = [client, &self](Connection connection) {
    if (!*client) *client = std::move(connection);
    self.wake();
  };
  const bool is_local = shell.variable("BIND_ADDRESS") != "0.0.0.0";
  const std::int64_t port = whole_number(shell.variable("BIND_PORT"));
  if (!shell.container().network->listen({port, is_local, self.now(), &self, accept}))
    return shell.fail("Error listening: address already in use");
  while (!*client) self.wait();
  shell.print("Accepted client connection\n");
  if (const std::string expected = shell.variable("EXPECTED_CLIENT_DATA"); !expected.empty()) {
    const std::string got = shell.read(*(*client)->in, expected.size());
    if (got.size() != expected.size())
      return shell.fail(
          fmt::format("Expected to read {} bytes from client, but got {} instead.", expected.size(), got.size()), 2);
    if (got != expected) return shell.fail("The client has sent other data", 3);
    shell.print("Received expected client data\n");
  }
  const std::string chunk(std::min(byte_count(shell.variable("CHUNK_SIZE")), kPipeBytes), 'x');
  for (auto left = whole_number(shell.variable("CHUNKS")); left > 0 && shell.take_step(); --left) {
    self.write(*(*client)->out, chunk);
    if (left > 1) self.sleep(sleep_length(shell.variable("CHUNK_INTERVAL") + "ms").value_or(0s));
  }
  shell.print("Shutting down connection\nDone\n");
  return 0;
}

int play_guestbook(Shell& shell, const Words& line) {
  const Guestbook book{std::string(option_value(line, {"--replicaof", "--slaveof"})),
                       flag_number(line, "--backend-port", 6379)};
  return run_test_server(shell, {{flag_number(line, "--http-port", 80), book}});
}

}  // namespace kubeloop::kubelet_sim
