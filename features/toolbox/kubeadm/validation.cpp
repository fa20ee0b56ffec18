// The rules for ranges, names, ports, arguments and tokens. Source: kubeadm's apis/kubeadm/validation (v1.35).
#include "features/toolbox/kubeadm/validation.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/api/ip_address.hpp"
#include "libs/api/names.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubeadm {
namespace {

constexpr std::string_view kKubeadmGates =
    " ControlPlaneKubeletLocalMode NodeLocalCRISocket PublicKeysECDSA RootlessControlPlane "
    "WaitForAllControlPlaneComponents ";
constexpr std::string_view kKeyAlgorithms = "ECDSA-P256 ECDSA-P384 RSA-2048 RSA-3072 RSA-4096";
constexpr std::string_view kLowerAlphanumerics = "abcdefghijklmnopqrstuvwxyz0123456789";

[[noreturn]] void refuse_value(std::string_view field, const Json& value, std::string_view why) {
  give_up(
      fmt::format("{}: Invalid value: {}: {}", field, value.dump(-1, ' ', false, Json::error_handler_t::replace), why));
}

// The length of its prefix; nothing if the field is empty.
std::optional<int> checked_mask(const Json& cluster, const char* field) {
  const std::string range = text_at(cluster, field);
  if (range.empty()) return std::nullopt;
  const auto halves = split(range, '/');
  const int mask = halves.size() == 2 ? parse_number<int>(halves[1]).value_or(-1) : -1;
  if (mask < 0 || mask > 32 || range.contains(':') || !api::parse_ip(halves[0]))
    refuse_value(field, range, "couldn't parse subnet, which must be IPv4 here");
  if (mask > 28)
    refuse_value(field, range,
                 fmt::format("subnet with {} address(es) is too small, the minimum is 10", 1 << (32 - mask)));
  return mask;
}

void check_subnets(const Json& cluster) {
  constexpr const char *kServices = "networking.serviceSubnet", *kPods = "networking.podSubnet";
  if (checked_mask(cluster, kServices).value_or(12) < 12) {
    refuse_value(kServices, text_at(cluster, kServices),
                 "specified service subnet is too large; for 32-bit addresses, the mask must be >= 12");
  }
  int node_mask = 24;
  for (const Json& argument : json_at(cluster, "controllerManager.extraArgs")) {
    if (text_at(argument, "name").starts_with("node-cidr-mask-size"))
      node_mask = leading_number<std::uint8_t>(text_at(argument, "value"));
  }
  const int mask = checked_mask(cluster, kPods).value_or(node_mask);
  if (mask > node_mask) {
    refuse_value(kPods, text_at(cluster, kPods),
                 fmt::format("the size of pod subnet with mask {} is smaller than the size of node subnet with mask {}",
                             mask, node_mask));
  }
  if (node_mask - mask > 16) {
    refuse_value(kPods, text_at(cluster, kPods),
                 fmt::format("pod subnet mask ({}) and node-mask ({}) difference is greater than 16", mask, node_mask));
  }
}

void check_shared_endpoint(const std::string& endpoint) {
  if (endpoint.empty()) return;
  const std::string host = endpoint.substr(0, endpoint.find(':'));
  if (endpoint.contains(':')) {
    const std::string port = endpoint.substr(host.size() + 1);
    if (parse_number<std::uint16_t>(port).value_or(0) == 0)
      give_up(
          fmt::format("hostport {}: port {} must be a valid number between 1 and 65535, inclusive", endpoint, port));
  }
  if (!api::check_dns1123_subdomain(host).empty())
    give_up(fmt::format("hostport {}: host '{}' must be a valid IP address or a valid RFC-1123 DNS subdomain", endpoint,
                        host));
}

void check_subdomain_value(const char* field, const std::string& name) {
  if (const auto problems = api::check_dns1123_subdomain(name); !problems.empty() && !name.empty())
    refuse_value(field, name, problems[0]);
}

void check_extra_arguments(const Json& document, const std::string& field) {
  const Json& arguments = json_at(document, field);
  for (std::size_t i = 0; arguments.is_array() && i < arguments.size(); ++i) {
    if (text_at(arguments[i], "name").empty()) refuse_value(field, fmt::format("index {}", i), "argument has no name");
  }
}

bool has_token_form(const std::string& text) {
  const auto parts = split(text, '.');
  return parts.size() == 2 && parts[0].size() == 6 && parts[1].size() == 16 &&
         concatenated({parts[0], parts[1]}).find_first_not_of(kLowerAlphanumerics) == std::string::npos;
}

void check_bootstrap_tokens(const Json& tokens) {
  for (std::size_t i = 0; i < tokens.size(); ++i) {
    const std::string token = text_at(tokens[i], "token");
    if (!token.empty() && !has_token_form(token))
      give_up(fmt::format(R"(the bootstrap token {:?} was not of the form "[a-z0-9]{{6}}.[a-z0-9]{{16}}")", token));
    const Json &usages = json_at(tokens[i], "usages"), &groups = json_at(tokens[i], "groups");
    for (const Json& usage : usages) {
      if (usage != "signing" && usage != "authentication")
        refuse_value(fmt::format("bootstrapTokens.{}.usages", i), usages,
                     "invalid bootstrap token usage string, valid usage options: signing,authentication");
    }
    for (const Json& group : groups) {
      if (!group.is_string() || !group.get<std::string>().starts_with("system:bootstrappers:"))
        refuse_value(fmt::format("bootstrapTokens.{}.groups", i), groups,
                     "a bootstrap group must begin with system:bootstrappers:");
    }
  }
}

void check_join_discovery(const Json& discovery) {
  const Json& by_token = json_at(discovery, "bootstrapToken");
  if (by_token.is_null() == json_at(discovery, "file").is_null())
    refuse_value(
        "discovery", "",
        by_token.is_null() ? "bootstrapToken or file must be set" : "bootstrapToken and file cannot both be set");
  if (by_token.is_null()) return;
  const std::string token = text_at(by_token, "token"), endpoint = text_at(by_token, "apiServerEndpoint");
  if (json_at(by_token, "caCertHashes").empty() && json_at(by_token, "unsafeSkipCAVerification") != true) {
    refuse_value("discovery.bootstrapToken.caCertHashes", "",
                 "using token-based discovery without caCertHashes can be unsafe. Set unsafeSkipCAVerification as true "
                 "in your kubeadm config file");
  }
  if (!has_token_form(token)) refuse_value("discovery.bootstrapToken.token", token, "the bootstrap token is invalid");
  if (!endpoint.contains(':'))
    refuse_value("discovery.bootstrapToken.apiServerEndpoint", endpoint,
                 "address " + endpoint + ": missing port in address");
}

}  // namespace

void validate_cluster_values(const Json& cluster) {
  check_subnets(cluster);
  check_subdomain_value("networking.dnsDomain", text_at(cluster, "networking.dnsDomain"));
  check_shared_endpoint(text_at(cluster, "controlPlaneEndpoint"));
  for (const char* field : {"apiServer.certSANs", "etcd.local.serverCertSANs", "etcd.local.peerCertSANs"}) {
    for (const Json& entry : json_at(cluster, field)) {
      const std::string name = entry.is_string() ? entry.get<std::string>() : "";
      if (!api::parse_ip(name) && !api::check_host_pattern(name).empty())
        refuse_value(field, name,
                     "altname is not a valid IP address, DNS label or a DNS label with subdomain wildcards");
    }
  }
  for (const std::string part : {"apiServer", "controllerManager", "scheduler", "etcd.local"})
    check_extra_arguments(cluster, part + ".extraArgs");
  for (const char* field : {"certificatesDir", "etcd.local.dataDir"}) {
    if (!text_at(cluster, field).starts_with('/')) refuse_value(field, text_at(cluster, field), "path is not absolute");
  }
  const std::string algorithm = text_at(cluster, "encryptionAlgorithm"),
                    repository = text_at(cluster, "imageRepository");
  if (!algorithm.empty() && std::ranges::count(split(kKeyAlgorithms, ' '), algorithm) == 0) {
    refuse_value("encryptionAlgorithm", algorithm,
                 fmt::format("Invalid encryption algorithm {:?}. Must be one of [{}]", algorithm, kKeyAlgorithms));
  }
  if (repository.contains(' ') || repository.contains("//"))
    refuse_value("imageRepository", repository, "invalid image repository format");
  const Json& gates = json_at(cluster, "featureGates");
  for (const auto& gate : gates.items()) {
    if (!kKubeadmGates.contains(" " + gate.key() + " "))
      refuse_value("featureGates", gates, gate.key() + " is not a valid feature name.");
  }
}

void validate_node_values(const std::string& kind, const Json& document) {
  check_subdomain_value("nodeRegistration.name", to_lower(text_at(document, "nodeRegistration.name")));
  check_extra_arguments(document, "nodeRegistration.kubeletExtraArgs");
  const std::string policy = text_at(document, "nodeRegistration.imagePullPolicy");
  if (!policy.empty() && policy != "Always" && policy != "IfNotPresent" && policy != "Never")
    refuse_value("nodeRegistration.imagePullPolicy", policy, "invalid pull policy");
  const std::string prefix = kind == "JoinConfiguration" ? "controlPlane." : "";
  const std::string address = text_at(document, prefix + "localAPIEndpoint.advertiseAddress");
  if (!address.empty() && !api::parse_ip(address))
    give_up(
        fmt::format(R"(couldn't use {:?} as "apiserver-advertise-address", must be ipv4 or ipv6 address)", address));
  const Json& port = json_at(document, prefix + "localAPIEndpoint.bindPort");
  if (port.is_number() && (port < 0 || port > 65535))
    refuse_value(prefix + "localAPIEndpoint.bindPort", port, "port number is not valid");
  const std::string key = text_at(document, prefix + "certificateKey");
  if (key.find_first_not_of("0123456789abcdefABCDEF") != std::string::npos)
    refuse_value(prefix + "certificateKey", key, "certificate key decoding error: encoding/hex: invalid byte");
  if (!key.empty() && key.size() != 64) {
    refuse_value(prefix + "certificateKey", key,
                 fmt::format("invalid certificate key size {}, the key must be an AES key of size 32", key.size() / 2));
  }
  if (kind == "JoinConfiguration") return check_join_discovery(json_at(document, "discovery"));
  check_bootstrap_tokens(json_at(document, "bootstrapTokens"));
}

}  // namespace kubeloop::kubelet_sim::kubeadm
