// The ranges and words that the kubelet's settings may have, and the defaults of its server.
#include "features/toolbox/console/kubelet_settings.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <nlohmann/json.hpp>

#include "libs/api/quantity.hpp"
#include "libs/base/text.hpp"
#include "libs/os/kernel/tls.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::int64_t kNoMaximum = INT64_MAX, kLastPort = 65535;
constexpr std::string_view kNotNegative = "must not be a negative number";

struct KubeletRange {
  std::string_view field, flag;
  std::int64_t least = 0, most = kNoMaximum;
  std::string_view complaint = kNotNegative;
};
constexpr KubeletRange kKubeletRanges[] = {
    {"eventBurst", "event-burst"},
    {"eventRecordQPS", "event-qps"},
    {"healthzPort", "healthz-port", 0, kLastPort, "must be between 1 and 65535, inclusive"},
    {"imageGCHighThresholdPercent", "image-gc-high-threshold", 0, 100, "must be between 0 and 100, inclusive"},
    {"imageGCLowThresholdPercent", "image-gc-low-threshold", 0, 100, "must be between 0 and 100, inclusive"},
    {"iptablesDropBit", "iptables-drop-bit", 0, 31, "must be between 0 and 31, inclusive"},
    {"iptablesMasqueradeBit", "iptables-masquerade-bit", 0, 31, "must be between 0 and 31, inclusive"},
    {"kubeAPIBurst", "kube-api-burst"},
    {"kubeAPIQPS", "kube-api-qps"},
    {"nodeStatusMaxImages", "node-status-max-images", -1, kNoMaximum, "must be -1 or greater"},
    {"maxOpenFiles", "max-open-files"},
    {"maxPods", "max-pods"},
    {"oomScoreAdj", "oom-score-adj", -1000, 1000, "must be between -1000 and 1000, inclusive"},
    {"podsPerCore", "pods-per-core"},
    {"port", "port", 0, kLastPort, "must be between 1 and 65535, inclusive"},
    {"readOnlyPort", "read-only-port", 0, kLastPort, "must be between 0 and 65535, inclusive"},
    {"registryBurst", "registry-burst"},
    {"registryPullQPS", "registry-qps"}};

struct KubeletChoice {
  const char* field;  // a JSON pointer
  std::string_view flag, words, complaint;
};
constexpr KubeletChoice kKubeletChoices[] = {
    {"/topologyManagerPolicy", "topology-manager-policy", "none best-effort restricted single-numa-node",
     R"(topologyManagerPolicy (--topology-manager-policy) {:?} must be one of: ["none" "best-effort" "restricted" )"
     R"("single-numa-node"])"},
    {"/topologyManagerScope", "topology-manager-scope", "container pod",
     R"(topologyManagerScope (--topology-manager-scope) {:?} must be one of: "container", or "pod")"},
    {"/memorySwap/swapBehavior", "", "NoSwap LimitedSwap",
     R"(memorySwap.swapBehavior {:?} must be one of: "", "LimitedSwap" or "NoSwap")"},
    {"/hairpinMode", "hairpin-mode", "none hairpin-veth promiscuous-bridge",
     R"(option {:?} specified for hairpinMode (--hairpin-mode). Valid options are "none", "hairpin-veth" or )"
     R"("promiscuous-bridge")"}};

constexpr std::string_view kSimulatedSignals = " memory.available nodefs.available imagefs.available ";
constexpr std::string_view kOtherSignals =
    " nodefs.inodesFree imagefs.inodesFree containerfs.available containerfs.inodesFree pid.available "
    "allocatableMemory.available ";

std::string kubelet_flag(const KubeletFlags& flags, std::string_view name, const std::string& otherwise = "") {
  const auto found = flags.find(std::string(name));
  return found == flags.end() || found->second.empty() ? otherwise : found->second;
}

// A member that is null counts as missing.
template <typename Value>
Value kubelet_field(const nlohmann::json& config, const std::string& pointer, const Value& otherwise) {
  const nlohmann::json::json_pointer path(pointer);
  return config.contains(path) && !config[path].is_null() ? config[path].get<Value>() : otherwise;
}

// The rules that concern several fields, or that have words of their own.
std::string kubelet_relation_error(const nlohmann::json& config) {
  const auto number = [&](const char* field, std::int64_t otherwise) {
    return kubelet_field(config, field, otherwise);
  };
  const auto text = [&](const char* field) { return kubelet_field(config, field, std::string()); };
  const auto time = [&](const char* field) { return parse_go_duration(text(field)).value_or(Duration(0)); };
  const auto low = number("/imageGCLowThresholdPercent", 80), high = number("/imageGCHighThresholdPercent", 85);
  if (number("/nodeLeaseDurationSeconds", 0) < 0) return "nodeLeaseDurationSeconds must be greater than 0";
  if (!text("/systemCgroups").empty() && text("/cgroupRoot").empty())
    return "systemCgroups (--system-cgroups) was specified and cgroupRoot (--cgroup-root) was not specified";
  if (low >= high) {
    return fmt::format(
        "imageGCLowThresholdPercent (--image-gc-low-threshold) {} must be less than imageGCHighThresholdPercent "
        "(--image-gc-high-threshold) {}",
        low, high);
  }
  const auto pulls = number("/maxParallelImagePulls", 1);
  if (pulls < 1) return fmt::format("maxParallelImagePulls {} must be a positive number", pulls);
  if (pulls > 1 && kubelet_field(config, "/serializeImagePulls", false))
    return "maxParallelImagePulls cannot be larger than 1 unless SerializeImagePulls (--serialize-image-pulls) is set "
           "to false";
  if (const auto critical = time("/shutdownGracePeriodCriticalPods"); critical > time("/shutdownGracePeriod")) {
    return fmt::format("shutdownGracePeriodCriticalPods {{{}}} must be <= shutdownGracePeriod {{{}}}",
                       format_go_duration(critical), format_go_duration(time("/shutdownGracePeriod")));
  }
  if (number("/containerLogMaxWorkers", 1) < 1) return "containerLogMaxWorkers must be greater than or equal to 1";
  if (number("/containerLogMaxFiles", 5) <= 1) return "containerLogMaxFiles must be greater than 1";
  return "";
}

}  // namespace

bool is_kubelet_switch_on(const KubeletFlags& flags, const std::string& name, bool otherwise) {
  const std::string value = to_lower(kubelet_flag(flags, name));
  return value.empty() ? otherwise : value == "true" || value == "t" || value == "1";
}

std::string kubelet_value_error(const nlohmann::json& config, const KubeletFlags& flags) {
  constexpr std::string_view kInvalid = "failed to validate kubelet configuration, error: invalid configuration: ";
  for (const auto& [field, flag, least, most, complaint] : kKubeletRanges) {
    const auto in_file = kubelet_field(config, concatenated({"/", field}), std::int64_t{0});
    const std::string text = kubelet_flag(flags, flag, std::to_string(in_file));
    const auto number = parse_go_integer(text);
    if (!number)
      return fmt::format("failed to parse kubelet flag: invalid argument {:?} for \"--{}\" flag", text, flag);
    if (*number < least || *number > most)
      return fmt::format("{}{} (--{}) {} {}", kInvalid, field, flag, text, complaint);
  }
  for (const auto& [field, flag, words, complaint] : kKubeletChoices) {
    const std::string word = kubelet_flag(flags, flag, kubelet_field(config, field, std::string()));
    if (!word.empty() && std::ranges::count(split(words, ' '), word) == 0)
      return std::string(kInvalid) + fmt::format(fmt::runtime(complaint), word);
  }
  const std::string error = kubelet_relation_error(config);
  return error.empty() ? "" : std::string(kInvalid) + error;
}

std::string read_server_settings(const KubeletFlags& flags, KubeletSetup& setup) {
  // Without a configuration file, the kubelet keeps the open defaults of its first releases.
  const bool has_file = flags.contains("config");
  const std::string mode = kubelet_flag(flags, "authorization-mode", has_file ? "Webhook" : "AlwaysAllow");
  if (mode != "Webhook" && mode != "AlwaysAllow") return "unknown authorization mode " + mode;
  setup.access = {.allows_anonymous = is_kubelet_switch_on(flags, "anonymous-auth", !has_file),
                  .reviews_tokens = is_kubelet_switch_on(flags, "authentication-token-webhook", has_file),
                  .reviews_access = mode == "Webhook",
                  .has_debugging_handlers = is_kubelet_switch_on(flags, "enable-debugging-handlers", true),
                  .client_ca_file = kubelet_flag(flags, "client-ca-file")};
  KubeletPorts& ports = setup.ports;
  const auto number = [&](const char* name, std::int64_t otherwise) {
    return parse_go_integer(kubelet_flag(flags, name)).value_or(otherwise);
  };
  if (number("port", 0) != 0) ports.secure = number("port", 0);
  ports.read_only = number("read-only-port", has_file ? 0 : 10255);
  ports.health = number("healthz-port", ports.health);
  ports.address = kubelet_flag(flags, "address", ports.address);
  ports.health_address = kubelet_flag(flags, "healthz-bind-address", ports.health_address);
  ports.tls_min_version = kubelet_flag(flags, "tls-min-version");
  ports.tls_cipher_suites = kubelet_flag(flags, "tls-cipher-suites");
  ports.certificate_file = kubelet_flag(flags, "tls-cert-file");
  ports.key_file = kubelet_flag(flags, "tls-private-key-file");
  ports.requests_certificate =
      is_kubelet_switch_on(flags, "rotate-server-certificates", false) && ports.certificate_file.empty();
  if (const auto ciphers = ciphers_of_iana_list(ports.tls_cipher_suites); !ciphers && !ports.tls_cipher_suites.empty())
    return fmt::format("Cipher suite {} not supported or doesn't exist", ciphers.error());
  if (!ports.tls_min_version.empty() && !tls_version_named(ports.tls_min_version, "VersionTLS"))
    return fmt::format("unknown tls version {:?}", ports.tls_min_version);
  return "";
}

std::string read_eviction_settings(const KubeletFlags& flags, KubeletSetup& setup) {
  const std::string list = kubelet_flag(flags, "eviction-hard");
  if (list.empty()) return "";
  if (is_kubelet_switch_on(flags, "merge-default-eviction-settings", false))
    setup.eviction_hard = {{"memory.available", "100Mi"}, {"nodefs.available", "10%"}, {"imagefs.available", "15%"}};
  for (const auto entry : split(list, ',')) {
    const std::string signal(entry.substr(0, entry.find_first_of("<=")));
    const std::string amount(entry.substr(std::min(signal.size() + 1, entry.size())));
    if (kOtherSignals.contains(" " + signal + " ")) {
      setup.notes.push_back(fmt::format("kubeloop: the effect of the eviction signal {} is not simulated", signal));
    } else if (!kSimulatedSignals.contains(" " + signal + " ")) {
      return "unsupported eviction signal " + signal;
    }
    if (amount.ends_with('%')) {
      const auto percent = parse_number<double>(trim(amount, "%"));
      if (!percent || !(*percent >= 0 && *percent <= 100))
        return fmt::format("eviction percentage threshold {} must be between 0% and 100%: {}", signal, amount);
    } else if (!api::parse_quantity(amount)) {
      return fmt::format("quantities must match the regular expression of a quantity: {:?}", amount);
    } else if (api::quantity_value(amount) <= 0) {
      return fmt::format("eviction threshold {} must be positive: {}", signal, amount);
    }
    setup.eviction_hard[signal] = amount;
  }
  return "";
}

}  // namespace kubeloop::kubelet_sim
