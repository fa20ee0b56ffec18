// `iptables-save`, `iptables -S` and `iptables -L` on a node. They show kube-proxy's rules, and change nothing.
#include <fmt/format.h>

#include "features/toolbox/console/tools.hpp"
#include "kubelet-sim/programs/clients/clients.hpp"
#include "kubelet-sim/traffic/proxy_rules.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

using traffic::ProxyChains;
using traffic::ProxyRule;

bool is_built_in_chain(const std::string& chain) {
  return !chain.starts_with("KUBE-");
}

// By the first line in the log of the node's kube-proxy.
bool has_other_proxy_mode(const Machine& machine) {
  return std::ranges::any_of(containers_on(machine.runtime, machine.node.name), [](const NodeContainer& one) {
    std::size_t position = 0;
    if (one.name != "kube-proxy" || one.record.inside->has_ended()) return false;
    const auto first = one.record.inside->log.next(position);
    return first && (first->text.contains("Using ipvs") || first->text.contains("Using nftables"));
  });
}

// Ends the process if it cannot show them.
traffic::ProxyTables node_proxy_tables(Machine& machine, Shell& shell, const Words& line) {
  const auto give_up = [&](std::string_view text, int code) { shell.process().exit(shell.fail(text, code)); };
  if (!is_root(shell) || !shell.container().credentials.can(Capability::kNetAdmin))
    give_up(line[0] + ": Could not fetch rule set generation id: Permission denied (you must be root)", 4);
  if (has_other_proxy_mode(machine)) give_up("kubeloop: the rules of kube-proxy's other modes are not simulated", 1);
  const auto* network = cluster_network(shell);
  auto tables = network ? traffic::proxy_rules(network->cluster(), machine.node.name) : traffic::ProxyTables();
  if (!tables) give_up(fmt::format("kubeloop: more than {} rules are not simulated", traffic::kMaxProxyRules), 1);
  constexpr Duration kChainCost = 100us;
  shell.process().work(kChainCost * std::ssize(tables.value().nat));
  return std::move(tables.value());
}

std::string saved_rule(const std::string& chain, const ProxyRule& rule) {
  std::string text = "-A " + chain;
  if (!rule.source.empty()) text += " -s " + rule.source + "/32";
  if (!rule.destination.empty()) text += " -d " + rule.destination + "/32";
  if (!rule.protocol.empty()) text += " -p " + rule.protocol;
  if (!rule.comment.empty()) text += " -m comment --comment \"" + rule.comment + "\"";
  if (!rule.match.empty()) text += " " + rule.match;
  if (!rule.protocol.empty()) text += " -m " + rule.protocol;
  if (rule.port != 0) text += fmt::format(" --dport {}", rule.port);
  return text + " -j " + rule.target + "\n";
}

// `built_in` and `own` are the formats in which the chains are declared.
std::string saved_chains(const ProxyChains& chains, std::string_view built_in, std::string_view own) {
  std::string declared, declared_own, rules;
  for (const auto& [chain, its_rules] : chains) {
    if (is_built_in_chain(chain)) declared += fmt::format(fmt::runtime(built_in), chain);
    if (!is_built_in_chain(chain)) declared_own += fmt::format(fmt::runtime(own), chain);
    for (const auto& rule : its_rules) rules += saved_rule(chain, rule);
  }
  return declared + declared_own + rules;
}

std::string listed_rule(const ProxyRule& rule) {
  const auto or_any = [](const std::string& ip) { return ip.empty() ? "0.0.0.0/0" : ip; };
  const std::string target = rule.target.substr(0, rule.target.find(' '));
  std::string text = fmt::format("{:10} {:4} --  {:20} {:20}", target, rule.protocol.empty() ? "all" : rule.protocol,
                                 or_any(rule.source), or_any(rule.destination));
  if (!rule.comment.empty()) text += " /* " + rule.comment + " */";
  if (!rule.match.empty()) text += " " + rule.match.substr(3);
  if (!rule.protocol.empty()) text += " " + rule.protocol;
  if (rule.port != 0) text += fmt::format(" dpt:{}", rule.port);
  const bool has_address = target == "DNAT";
  return text +
         (has_address ? " to:" + rule.target.substr(rule.target.rfind(' ') + 1) : rule.target.substr(target.size())) +
         "\n";
}

// With each chain's number of references from `all`.
std::string listed_chains(const ProxyChains& chains, const ProxyChains& all) {
  std::map<std::string_view, int> references;
  for (const auto& [chain, rules] : all) {
    for (const auto& rule : rules) ++references[rule.target];
  }
  std::string text;
  for (const auto& [chain, rules] : chains) {
    const std::string about =
        is_built_in_chain(chain) ? "policy ACCEPT" : fmt::format("{} references", references[chain]);
    text += fmt::format("{}Chain {} ({})\ntarget     prot opt source               destination\n",
                        text.empty() ? "" : "\n", chain, about);
    for (const auto& rule : rules) text += listed_rule(rule);
  }
  return text;
}

}  // namespace

int run_iptables_save(Machine& machine, Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  if (!options.operands.empty()) return shell.fail("Unknown arguments found on commandline");
  const auto tables = node_proxy_tables(machine, shell, line);
  for (const auto& [name, chains] : {std::pair("filter", &tables.filter), {"nat", &tables.nat}}) {
    if (options.value('t', name) != name) continue;
    shell.print(fmt::format("*{}\n{}COMMIT\n", name, saved_chains(*chains, ":{} ACCEPT [0:0]\n", ":{} - [0:0]\n")));
  }
  return 0;
}

int run_iptables(Machine& machine, Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  if (!options.has('S') && !options.has('L')) return shell.fail("iptables: no command specified", 2);
  if (options.operands.size() > 1) refuse_unknown(shell, "iptables", "the argument " + options.operands[1]);
  const auto tables = node_proxy_tables(machine, shell, line);
  const ProxyChains& all = options.value('t') == "nat" ? tables.nat : tables.filter;
  ProxyChains shown = all;
  if (!options.operands.empty())
    std::erase_if(shown, [&](const auto& one) { return one.first != options.operands[0]; });
  if (shown.empty()) return shell.fail("iptables: No chain/target/match by that name.");
  shell.print(options.has('S') ? saved_chains(shown, "-P {} ACCEPT\n", "-N {}\n") : listed_chains(shown, all));
  return 0;
}

}  // namespace kubeloop::kubelet_sim
