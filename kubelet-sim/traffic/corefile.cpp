// Reads a Corefile in two steps: its lines and braces, then what each plugin means.
#include "kubelet-sim/traffic/corefile.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "kubelet-sim/traffic/dns.hpp"
#include "libs/api/ip_address.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim::traffic {
namespace {

constexpr int kMaxCorefileDepth = 4;
constexpr std::size_t kMaxCorefileWords = 20'000, kMaxRewrites = 200, kMaxCorefileImports = 100;
// These change no answer.
constexpr std::string_view kQuietPlugins =
    "bind bufsize cache cancel chaos debug dnstap errors loadbalance local metadata minimal multisocket nsid pprof "
    "quic root timeouts tls trace tsig";
constexpr std::string_view kIdlePlugins =
    "acl any auto autopath azure clouddns dns64 dnssec erratic etcd file geoip grpc header import k8s_external nomad "
    "on route53 secondary sign template transfer view whoami";

bool is_one_of(std::string_view word, std::string_view list) {
  return std::ranges::count(split(list, ' '), word) > 0;
}

struct CorefileError {
  std::string text;
};

struct CorefileWord {
  std::string text;
  int line = 0;
};

// A line, with the lines between the braces after it.
struct CorefileLine {
  std::vector<std::string> words;  // at least one
  int number = 0;
  std::vector<CorefileLine> inner;

  std::vector<std::string> from(std::size_t first) const {
    return {words.begin() + static_cast<std::ptrdiff_t>(std::min(first, words.size())), words.end()};
  }
};

std::vector<CorefileWord> corefile_words(std::string_view text) {
  std::vector<CorefileWord> words;
  int number = 0;
  for (auto line : split(text, '\n')) {
    ++number;
    for (std::size_t at = 0; at < line.size() && line[at] != '#'; ++at) {
      if (is_space(line[at])) continue;
      const bool is_quoted = line[at] == '"';
      if (is_quoted) ++at;
      const auto end = std::min(line.find_first_of(is_quoted ? "\"" : " \t\r", at), line.size());
      words.push_back({std::string(line.substr(at, end - at)), number});
      at = end;
    }
  }
  return words;
}

// "10.0.0.0/16" stands for its reverse zone.
std::string zone_name(std::string_view text) {
  const auto network = api::parse_network(text);
  if (!network || !network->ip.is_v4) return plain_dns_name(text);
  std::string zone = "in-addr.arpa";
  for (int i = 0; i < network->bits / 8; ++i) zone = fmt::format("{}.{}", int{network->ip.bytes[i]}, zone);
  return zone;
}

Zones zones_or(const std::vector<std::string>& words, const Zones& otherwise) {
  Zones zones;
  for (const auto& word : words) zones.push_back(zone_name(word));
  return zones.empty() ? otherwise : zones;
}

class CorefileParser {
 public:
  CorefileParser(std::string_view text, const std::string& path, const CorefileReader& read)
      : words_(corefile_words(text)), path_(path), read_(read) {}

  Corefile parse() {
    if (words_.size() > kMaxCorefileWords) throw CorefileError{"kubeloop: the Corefile has more than 20,000 words"};
    for (auto& line : read_lines(0)) {
      const auto& first = line.words[0];
      if (first.starts_with('(') && first.ends_with(')')) {
        snippets_[first.substr(1, first.size() - 2)] = std::move(line.inner);
      } else if (first == "import") {
        file_.idle_plugins.push_back(first);
      } else {
        add_server(line);
      }
    }
    return std::move(file_);
  }

 private:
  [[noreturn]] void refuse(int line, const std::string& message) const {
    throw CorefileError{fmt::format("{}{}:{} - Error during parsing: {}",
                                    plugin_.empty() ? "" : "plugin/" + plugin_ + ": ", path_, line, message)};
  }
  [[noreturn]] void refuse_plugin(const std::string& message) const {
    throw CorefileError{fmt::format("plugin/{}: {}", plugin_, message)};
  }
  [[noreturn]] void refuse_property(const CorefileLine& line) const {
    refuse(line.number, fmt::format("unknown property '{}'", line.words[0]));
  }
  void need_words(const CorefileLine& line, std::size_t count) const {
    if (line.words.size() >= count) return;
    refuse(line.number, fmt::format("Wrong argument count or unexpected line ending after '{}'", line.words.back()));
  }

  // Up to the brace that closes this depth.
  std::vector<CorefileLine> read_lines(int depth) {
    std::vector<CorefileLine> lines;
    for (int open_line = 0; at_ < words_.size();) {
      const auto& [text, number] = words_[at_++];
      if (text == "}" && depth == 0) refuse(number, "Unexpected '}' because no matching opening brace");
      if (text == "}") return lines;
      if (text == "{") {
        if (lines.empty() || depth == kMaxCorefileDepth) refuse(number, "Unexpected token '{'");
        lines.back().inner = read_lines(depth + 1);
        open_line = 0;
        continue;
      }
      if (std::exchange(open_line, number) != number) lines.emplace_back().number = number;
      lines.back().words.push_back(text);
    }
    if (depth > 0) refuse(words_.back().line, fmt::format("Unexpected token '{}', expecting '}}'", words_.back().text));
    return lines;
  }

  void add_server(const CorefileLine& line) {
    std::map<int, Zones> zones_by_port;
    for (std::string_view key : line.words) {
      if (key.ends_with(',')) key.remove_suffix(1);
      if (key.starts_with("dns://")) key.remove_prefix(6);
      if (key.contains("://")) continue;
      const auto colon = key.rfind(':');
      const auto port = colon == key.npos ? std::optional(53) : parse_port_number(key.substr(colon + 1));
      if (!port) throw CorefileError{fmt::format("error inspecting server blocks: invalid port in \"{}\"", key)};
      const auto zone = zone_name(key.substr(0, colon));
      if (!served_.emplace(zone, *port).second) {
        throw CorefileError{fmt::format("cannot serve dns://{}.:{} - it is already defined", zone, *port)};
      }
      zones_by_port[*port].push_back(zone);
    }
    for (auto& [port, zones] : zones_by_port) {
      ServerBlock block{std::move(zones), port};
      for (const auto& inner : line.inner) {
        const bool is_import = inner.words.size() == 2 && inner.words[0] == "import";
        const auto snippet = is_import ? snippets_.find(inner.words[1]) : snippets_.end();
        if (snippet == snippets_.end()) {
          add_plugin(block, inner);
          continue;
        }
        if (++imports_ > kMaxCorefileImports) refuse(inner.number, "kubeloop: more than 100 imports");
        for (const auto& one : snippet->second) add_plugin(block, one);
      }
      file_.blocks.push_back(std::move(block));
      if (file_.blocks.size() > kMaxServerBlocks) throw CorefileError{"kubeloop: more than 100 server blocks"};
    }
  }

  void add_plugin(ServerBlock& block, const CorefileLine& line) {
    const auto& name = plugin_ = line.words[0];
    block.plugins.push_back(name);
    if ((name == "kubernetes" && block.kubernetes) || (name == "hosts" && block.hosts))
      refuse_plugin("this plugin can only be used once per Server Block");
    if (name == "kubernetes") {
      block.kubernetes = read_kubernetes(block, line);
    } else if (name == "hosts") {
      block.hosts = read_hosts(block, line);
    } else if (name == "forward") {
      block.forwards.push_back(read_forward(line));
    } else if (name == "rewrite") {
      add_rewrite(block, line);
    } else if (name == "log") {
      block.logs_queries = true;
    } else if (name == "loop") {
      block.detects_loops = true;
    } else if (name == "reload") {
      file_.reloads = true;
    } else if (name == "health") {
      add_web_port(line, {8080, "/health"});
    } else if (name == "ready") {
      add_web_port(line, {8181, "/ready"});
    } else if (name == "prometheus") {
      add_web_port(line, {9153, "/metrics"});
    } else if (is_one_of(name, kIdlePlugins)) {
      file_.idle_plugins.push_back(name);
    } else if (!is_one_of(name, kQuietPlugins)) {
      plugin_.clear();
      refuse(line.number, fmt::format("Unknown directive '{}'", line.words[0]));
    }
    plugin_.clear();
  }

  void add_web_port(const CorefileLine& line, Corefile::WebPort port) {
    if (line.words.size() > 1) {
      const auto& address = line.words[1];
      const auto number = parse_port_number(address.substr(address.rfind(':') + 1));
      if (!number || !address.contains(':')) refuse_plugin(fmt::format("address {}: missing port in address", address));
      port.number = *number;
    }
    // A forgotten brace makes the plugins that follow its properties.
    for (const auto& inner : line.inner) {
      if (!is_one_of(inner.words[0], "lameduck monitor")) refuse_property(inner);
    }
    file_.web_ports.push_back(port);
  }

  KubernetesPlugin read_kubernetes(const ServerBlock& block, const CorefileLine& line) {
    KubernetesPlugin plugin{zones_or(line.from(1), block.zones)};
    if (std::ranges::all_of(plugin.zones, [](const auto& zone) { return zone.ends_with(".arpa"); }))
      refuse_plugin("non-reverse zone name must be used");
    for (const auto& inner : line.inner) {
      const auto& property = inner.words[0];
      if (property == "fallthrough") {
        plugin.fallthrough = zones_or(inner.from(1), {""});
      } else if (property == "pods") {
        need_words(inner, 2);
        if (!is_one_of(inner.words[1], "disabled insecure verified")) {
          refuse_plugin("wrong value for pods: " + inner.words[1] + ",  must be one of: disabled, verified, insecure");
        }
        plugin.has_pod_records = inner.words[1] != "disabled";
      } else if (property == "namespaces") {
        plugin.namespaces.insert(plugin.namespaces.end(), inner.words.begin() + 1, inner.words.end());
      } else if (is_one_of(property, "endpoint_pod_names ignore labels multicluster namespace_labels noendpoints")) {
        file_.idle_plugins.push_back("kubernetes " + property);
      } else if (!is_one_of(property, "endpoint kubeconfig startup_timeout tls ttl")) {
        refuse_property(inner);
      }
    }
    return plugin;
  }

  HostsPlugin read_hosts(const ServerBlock& block, const CorefileLine& line) const {
    HostsPlugin plugin{zones_or(line.from(2), block.zones)};
    auto text = read_(line.words.size() > 1 ? line.words[1] : "/etc/hosts").value_or("");
    for (const auto& inner : line.inner) {
      if (inner.words[0] == "fallthrough") {
        plugin.fallthrough = zones_or(inner.from(1), {""});
      } else if (!is_one_of(inner.words[0], "no_reverse reload ttl")) {
        if (inner.words.size() < 2) refuse_property(inner);
        text += fmt::format("\n{}", fmt::join(inner.words, " "));
      }
    }
    plugin.entries = Resolver::parse("", text).hosts;
    for (auto& entry : plugin.entries) {
      for (auto& name : entry.hostnames) name = plain_dns_name(name);
    }
    return plugin;
  }

  ForwardPlugin read_forward(const CorefileLine& line) const {
    constexpr std::size_t kMaxUpstreams = 15;
    need_words(line, 3);
    if (line.words.size() - 2 > kMaxUpstreams) refuse_plugin("more than 15 TOs configured");
    ForwardPlugin plugin{zone_name(line.words[1])};
    for (const auto& word : line.from(2)) {
      const auto server = word.contains("://") ? word.substr(word.find("://") + 3) : word;
      if (api::parse_ip(server)) {
        plugin.servers.push_back(server + ":53");
      } else if (api::parse_ip(server.substr(0, server.rfind(':'))) || server.starts_with('[')) {
        plugin.servers.push_back(server);
      } else if (const auto text = read_(word)) {
        for (const auto& one : Resolver::parse(*text, "").nameservers) plugin.servers.push_back(one + ":53");
      } else {
        refuse_plugin(fmt::format("not an IP address or file: \"{}\"", word));
      }
    }
    for (const auto& inner : line.inner) {
      if (inner.words[0] == "except") {
        need_words(inner, 2);
        plugin.exceptions = zones_or(inner.from(1), {});
      } else if (!is_one_of(inner.words[0],
                            "expire failfast_all_unhealthy_upstreams failover force_tcp health_check max_concurrent "
                            "max_fails next policy prefer_udp tls tls_servername")) {
        refuse_property(inner);
      }
    }
    return plugin;
  }

  // rewrite [continue|stop] name [KIND] FROM TO [answer ...]; the words may also stand between braces.
  void add_rewrite(ServerBlock& block, const CorefileLine& line) {
    auto words = line.from(1);
    for (const auto& inner : line.inner) words.insert(words.end(), inner.words.begin(), inner.words.end());
    NameRewrite rule;
    rule.goes_on = !words.empty() && words[0] == "continue";
    if (!words.empty() && is_one_of(words[0], "continue stop")) words.erase(words.begin());
    if (words.empty()) refuse_plugin("no rule type specified for rewrite");
    if (is_one_of(words[0], "class cname edns0 rcode ttl type"))
      return file_.idle_plugins.push_back("rewrite " + words[0]);
    if (words[0] != "name") refuse_plugin(fmt::format("invalid rule type \"{}\"", words[0]));
    if (words.size() < 3) refuse_plugin("too few arguments for a name rule");
    if (words.size() > 3) {
      const auto kinds = split("exact prefix suffix substring regex", ' ');
      const auto kind = std::ranges::find(kinds, words[1]);
      if (kind == kinds.end()) {
        refuse_plugin("name rule supports only exact, prefix, suffix, substring, and regex name matching, received: " +
                      words[1]);
      }
      rule.kind = static_cast<NameRewrite::Kind>(kind - kinds.begin());
      words.erase(words.begin());
    }
    if (++rewrites_ > kMaxRewrites) refuse_plugin("kubeloop: more than 200 rules");
    rule.from = words[1];
    rule.to = to_lower(words[2]);
    if (rule.kind == NameRewrite::Kind::kRegex) {
      rule.expression = RegularExpression::parse_go(rule.from, true);
      if (!rule.expression) refuse_plugin("invalid regex matching pattern: " + rule.from);
    }
    block.rewrites.push_back(std::move(rule));
  }

  static constexpr std::size_t kMaxServerBlocks = 100;

  std::vector<CorefileWord> words_;
  std::size_t at_ = 0, imports_ = 0, rewrites_ = 0;
  const std::string& path_;
  const CorefileReader& read_;
  std::string plugin_;  // whose line is being read
  std::map<std::string, std::vector<CorefileLine>> snippets_;
  std::set<std::pair<std::string, int>> served_;
  Corefile file_;
};

std::string with_groups(std::string text, const std::string& name,
                        const std::vector<RegularExpression::Range>& groups) {
  for (std::size_t i = 0; i < groups.size(); ++i) {
    const auto& [from, to] = groups[i];
    text =
        replace_all(std::move(text), fmt::format("{{{}}}", i), from == name.npos ? "" : name.substr(from, to - from));
  }
  return text;
}

}  // namespace

const std::string* zone_of(const Zones& zones, std::string_view name) {
  const std::string* best = nullptr;
  for (const auto& zone : zones) {
    const bool fits = zone.empty() || name == zone || name.ends_with("." + zone);
    if (fits && (!best || zone.size() > best->size())) best = &zone;
  }
  return best;
}

// CoreDNS compares with the name and its final dot.
std::optional<std::string> NameRewrite::apply(const std::string& name) const {
  const auto whole = name + ".", wanted = to_lower(from), ending = plain_dns_name(from);
  if (kind == Kind::kExact && name == ending) return plain_dns_name(to);
  if (kind == Kind::kPrefix && whole.starts_with(wanted)) return plain_dns_name(to + whole.substr(wanted.size()));
  if (kind == Kind::kSuffix && name.ends_with(ending))
    return plain_dns_name(name.substr(0, name.size() - ending.size()) + to);
  if (kind == Kind::kSubstring && !wanted.empty() && whole.contains(wanted))
    return plain_dns_name(replace_all(whole, wanted, to));
  if (kind != Kind::kRegex) return std::nullopt;
  const auto groups = expression->find(whole);
  if (groups.empty()) return std::nullopt;
  return plain_dns_name(with_groups(to, whole, groups));
}

const ServerBlock* Corefile::block_for(std::string_view name, int port) const {
  const ServerBlock* best = nullptr;
  std::size_t longest = 0;
  for (const auto& block : blocks) {
    const auto* zone = block.port == port ? zone_of(block.zones, name) : nullptr;
    if (!zone || (best && zone->size() <= longest)) continue;
    best = &block;
    longest = zone->size();
  }
  return best;
}

std::expected<Corefile, std::string> parse_corefile(std::string_view text, const std::string& path,
                                                    const CorefileReader& read) {
  if (text.size() > kMaxCorefileBytes) return std::unexpected("kubeloop: the Corefile is larger than 256 KiB");
  try {
    return CorefileParser(text, path, read).parse();
  } catch (const CorefileError& error) {
    return std::unexpected(error.text);
  }
}

}  // namespace kubeloop::kubelet_sim::traffic
