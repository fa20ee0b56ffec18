// agnhost: chooses the sub-command, and has those that only print something. Also what the others share.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "features/toolbox/test-images/programs.hpp"
#include "kubelet-sim/traffic/dns.hpp"
#include "libs/base/crypto/certificate_facts.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {
namespace {

int play_pause(Shell& shell, const Words& /*line*/) {
  ServerPlan plan;
  plan.texts = {.greeting = "Paused\n", .farewell = "Terminated\n"};
  plan.sigterm_code = 2;
  return run_server(shell, plan);
}

int play_entrypoint_tester(Shell& shell, const Words& line) {
  shell.print(fmt::format("[{}]\n", fmt::join(line, " ")));
  return 0;
}

int play_etc_hosts(Shell& shell, const Words& /*line*/) {
  shell.print(shell.text_of_file("/etc/hosts") + "\n");
  return 0;
}

int play_resolver_list(Shell& shell, const Words& line) {
  const auto resolver = traffic::Resolver::parse(shell.text_of_file("/etc/resolv.conf"), "");
  shell.print(fmt::format("{}\n", fmt::join(line[1] == "dns-suffix" ? resolver.searches : resolver.nameservers, ",")));
  return 0;
}

int play_logs_generator(Shell& shell, const Words& line) {
  static constexpr std::array kVerbs{"GET", "POST", "PUT"}, kSpaces{"kube-system", "default", "ns"};
  const std::int64_t total = whole_number(option_value(line, {"--log-lines-total", "-t"}));
  const auto time = parse_go_duration(option_value(line, {"--run-duration", "-d"}));
  if (total <= 0) return shell.fail(fmt::format("Invalid total number of lines: {}", total), 255);
  if (!time || *time <= Duration(0)) return shell.fail("Invalid duration", 255);
  Rng& rng = shell.container().rng;
  for (std::int64_t i = 0; i < total && shell.take_step(); ++i) {
    const char* verb = kVerbs.at(rng.below(kVerbs.size()));
    const char* space = kSpaces.at(rng.below(kSpaces.size()));
    const std::string pod = rng.word(4, "bcdfghjklmnpqrstvwxz");
    shell.write(2,
                fmt::format("I{}.000000       1 logs_generator.go:76] {} {} /api/v1/namespaces/{}/pods/{} {}\n",
                            format_date(shell.process().wall(), "%m%d %T"), i, verb, space, pod, 200 + rng.below(400)));
    shell.process().sleep(*time / total);
  }
  return 0;
}

int play_other_subcommand(Shell& shell, const Words& /*line*/) {
  return run_unknown_server(shell);
}

constexpr std::pair<std::string_view, CommandFunction> kAgnhostCommands[] = {
    {"audit-proxy", play_other_subcommand},
    {"connect", play_connect},
    {"crd-conversion-webhook", play_test_webhook},
    {"dns-server-list", play_resolver_list},
    {"dns-suffix", play_resolver_list},
    {"entrypoint-tester", play_entrypoint_tester},
    {"etc-hosts", play_etc_hosts},
    {"fake-gitserver", play_other_subcommand},
    {"grpc-health-checking", play_grpc_health},
    {"guestbook", play_guestbook},
    {"inclusterclient", play_other_subcommand},
    {"liveness", play_liveness},
    {"logs-generator", play_logs_generator},
    {"mounttest", play_mounttest},
    {"net", play_other_subcommand},
    {"netexec", play_netexec},
    {"nettest", play_nettest},
    {"no-snat-test", play_other_subcommand},
    {"pause", play_pause},
    {"port-forward-tester", play_port_forward_tester},
    {"porter", play_porter},
    {"serve-hostname", play_serve_hostname},
    {"tcp-reset", play_other_subcommand},
    {"test-service-account-issuer-discovery", play_issuer_discovery},
    {"test-webserver", play_test_webserver},
    {"webhook", play_test_webhook}};

}  // namespace

int play_agnhost(Shell& shell, const Words& line) {
  if (line.size() == 1 || line[1] == "help" || line[1].starts_with('-')) {
    shell.print("Usage:\n  app [command]\n\nAvailable Commands:\n");
    for (const auto& one : kAgnhostCommands) shell.print(fmt::format("  {}\n", one.first));
    return 0;
  }
  for (const auto& [name, command] : kAgnhostCommands) {
    if (name == line[1]) return command(shell, line);
  }
  return shell.fail(fmt::format("Error: unknown command \"{}\" for \"app\"", line[1]));
}

// It is setuid root.
int play_no_new_privileges(Shell& shell, const Words& /*line*/) {
  const Credentials& who = shell.container().credentials;
  shell.print(fmt::format("Effective uid: {}\n", who.gains_privileges ? 0 : who.user));
  return 0;
}

std::int64_t flag_number(const Words& line, std::string_view flag, std::int64_t otherwise) {
  const auto text = option_value(line, {flag});
  return text.empty() ? otherwise : whole_number(text);
}

int run_test_server(Shell& shell, std::vector<ServerPlan::Port> ports) {
  ServerPlan plan;
  plan.texts = server_texts("agnhost", "");
  plan.ports = std::move(ports);
  return run_server(shell, plan);
}

int run_tls_server(Shell& shell, const Words& line, std::int64_t port, WebHandler handler) {
  Words texts;
  for (const std::string_view flag : {"--tls-cert-file", "--tls-private-key-file"}) {
    const std::string path(option_value(line, {flag}));
    if (!path.empty() && !shell.has_file(path)) return shell.fail("open " + path + ": no such file or directory", 255);
    texts.push_back(shell.text_of_file(path).substr(0, kPipeBytes));
  }
  auto checked = [chain = crypto::is_key_of(texts[0], texts[1]) ? texts[0] : "",
                  inner = std::move(handler)](const WebRequest& web) {
    const auto trust = web.request.headers.get("Kubeloop-Trusts");  // "NAME AUTHORITIES"
    if (chain.empty() || trust.empty()) return inner(web);
    const auto name = trust.substr(0, trust.find(' '));
    const auto authorities = crypto::base64_decode(trust.substr(std::min(name.size() + 1, trust.size())));
    const std::string why = crypto::verification_error(chain, authorities.value_or(""), web.process.wall(), name);
    if (why.empty()) return inner(web);
    http::Response refusal(502, "text/plain", "certificate verify failed: " + why);
    refusal.headers.add("Kubeloop-Untrusted", "true");
    return refusal;
  };
  return run_test_server(shell, {{port, checked, false, true}});
}

std::expected<http::Response, std::string> ask_server(Process& process, const std::string& host, std::int64_t port,
                                                      http::Request request) {
  constexpr Duration kTimeout = 5s;
  auto connection = connect_to(process, host, port, kTimeout);
  if (connection) return exchange_http(process, *connection, std::move(request), host, process.now() + kTimeout);
  const auto kind = connection.error().kind;
  return std::unexpected(fmt::format("dial tcp {}:{}: {}", host, port,
                                     kind == NetworkError::Kind::kTimeout       ? "i/o timeout"
                                     : kind == NetworkError::Kind::kUnknownHost ? "no such host"
                                                                                : "connect: connection refused"));
}

}  // namespace kubeloop::kubelet_sim
