// The configuration of CoreDNS, as far as it decides what a name leads to, and its parser. Pure. All names are in lower
// case and lack the final dot, so the root zone is "".
#pragma once
#include <expected>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "libs/api/views/pod.hpp"
#include "libs/os/shell/patterns.hpp"

namespace kubeloop::kubelet_sim::traffic {

inline constexpr std::size_t kMaxCorefileBytes = 256 << 10;

using Zones = std::vector<std::string>;
// The longest of the zones that contains the name, or null.
const std::string* zone_of(const Zones& zones, std::string_view name);

struct NameRewrite {
  enum class Kind { kExact, kPrefix, kSuffix, kSubstring, kRegex };
  Kind kind = Kind::kExact;
  std::string from, to;  // as they are written
  std::optional<RegularExpression> expression;
  bool goes_on = false;  // the rules after it apply too

  // Nothing if the rule does not fit.
  std::optional<std::string> apply(const std::string& name) const;
};

struct HostsPlugin {
  Zones zones, fallthrough;
  std::vector<api::HostAlias> entries;
};

struct KubernetesPlugin {
  Zones zones, fallthrough;
  bool has_pod_records = false;
  std::vector<std::string> namespaces;  // empty: all
};

struct ForwardPlugin {
  std::string zone;
  Zones exceptions;
  std::vector<std::string> servers;  // "8.8.8.8:53"
};

// The plugins are asked in the order of these members, whatever their order in the file.
struct ServerBlock {
  Zones zones;
  int port = 53;
  bool logs_queries = false, detects_loops = false;
  std::vector<NameRewrite> rewrites;
  std::optional<HostsPlugin> hosts;
  std::optional<KubernetesPlugin> kubernetes;
  std::vector<ForwardPlugin> forwards;
  std::vector<std::string> plugins;  // the names of all, as they are listed
};

struct Corefile {
  struct WebPort {
    int number = 0;
    std::string_view path;
  };
  std::vector<ServerBlock> blocks;
  std::vector<WebPort> web_ports;         // of health, ready and prometheus
  std::vector<std::string> idle_plugins;  // they would change answers, but are not simulated
  bool reloads = false;

  // The block with the longest zone for the name, or null.
  const ServerBlock* block_for(std::string_view name, int port) const;
};

// Returns the text of a file that the Corefile names; nothing if there is none.
using CorefileReader = std::function<std::optional<std::string>(const std::string& path)>;
// The error is the line with which CoreDNS ends.
std::expected<Corefile, std::string> parse_corefile(std::string_view text, const std::string& path,
                                                    const CorefileReader& read);

}  // namespace kubeloop::kubelet_sim::traffic
