// Reads --config and --config-dir, lays the flags over them, and notes the settings that have no effect.
#include "features/toolbox/console/kubelet_configuration.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <nlohmann/json.hpp>

#include "features/toolbox/console/config_check.hpp"
#include "features/toolbox/console/config_schemas.hpp"
#include "libs/api/flags/feature_gates.hpp"
#include "libs/api/flags/given_flags.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {
namespace {

using nlohmann::json;

constexpr const char* kKubeletKind = "KubeletConfiguration";
constexpr const char* kKubeletApiVersion = "kubelet.config.k8s.io/v1beta1";
// The flags that have an effect here, each with its field in the configuration file.
constexpr std::pair<const char*, const char*> kKubeletSettings[] = {
    {"address", "/address"},
    {"allowed-unsafe-sysctls", "/allowedUnsafeSysctls"},
    {"anonymous-auth", "/authentication/anonymous/enabled"},
    {"authentication-token-webhook", "/authentication/webhook/enabled"},
    {"authorization-mode", "/authorization/mode"},
    {"client-ca-file", "/authentication/x509/clientCAFile"},
    {"cluster-dns", "/clusterDNS"},
    {"cluster-domain", "/clusterDomain"},
    {"container-runtime-endpoint", "/containerRuntimeEndpoint"},
    {"cpu-manager-policy", "/cpuManagerPolicy"},
    {"enable-debugging-handlers", "/enableDebuggingHandlers"},
    {"eviction-hard", "/evictionHard"},
    {"fail-swap-on", "/failSwapOn"},
    {"feature-gates", "/featureGates"},
    {"healthz-bind-address", "/healthzBindAddress"},
    {"healthz-port", "/healthzPort"},
    {"kube-reserved", "/kubeReserved"},
    {"manifest-url", "/staticPodURL"},
    {"max-pods", "/maxPods"},
    {"merge-default-eviction-settings", "/mergeDefaultEvictionSettings"},  // only in the file
    {"pod-manifest-path", "/staticPodPath"},
    {"port", "/port"},
    {"read-only-port", "/readOnlyPort"},
    {"reserved-cpus", "/reservedSystemCPUs"},
    {"rotate-certificates", "/rotateCertificates"},
    {"rotate-server-certificates", "/serverTLSBootstrap"},
    {"seccomp-default", "/seccompDefault"},
    {"system-reserved", "/systemReserved"},
    {"tls-cert-file", "/tlsCertFile"},
    {"tls-cipher-suites", "/tlsCipherSuites"},
    {"tls-min-version", "/tlsMinVersion"},
    {"tls-private-key-file", "/tlsPrivateKeyFile"}};
// These have one too, or say what a node does anyway.
constexpr std::string_view kUsualKubeletFlags =
    " bootstrap-kubeconfig config config-dir kubeconfig node-ip node-labels ";
// Flags without effect whose field is not their name in camel case.
constexpr std::pair<const char*, const char*> kOtherKubeletFields[] = {
    {"cgroups-per-qos", "/cgroupsPerQOS"},
    {"cpu-cfs-quota", "/cpuCFSQuota"},
    {"cpu-cfs-quota-period", "/cpuCFSQuotaPeriod"},
    {"event-qps", "/eventRecordQPS"},
    {"fail-cgroupv1", "/failCgroupV1"},
    {"image-gc-high-threshold", "/imageGCHighThresholdPercent"},
    {"image-gc-low-threshold", "/imageGCLowThresholdPercent"},
    {"kube-api-burst", "/kubeAPIBurst"},
    {"kube-api-content-type", "/contentType"},
    {"kube-api-qps", "/kubeAPIQPS"},
    {"make-iptables-util-chains", "/makeIPTablesUtilChains"},
    {"minimum-image-ttl-duration", "/imageMinimumGCAge"},
    {"pod-cidr", "/podCIDR"},
    {"pod-max-pids", "/podPidsLimit"},
    {"provider-id", "/providerID"},
    {"registry-qps", "/registryPullQPS"}};
// In the file of --config, these are relative to its directory.
constexpr const char* kKubeletPathFields[] = {"/staticPodPath", "/authentication/x509/clientCAFile", "/tlsCertFile",
                                              "/tlsPrivateKeyFile"};

// Without the fields at its top that the kubelet does not know.
std::expected<json, std::string> read_kubelet_file(FileSystem& files, const std::string& path,
                                                   KubernetesRelease release, Words& notes) {
  auto config = read_yaml_config(files, path);
  if (!config) return config;
  const auto text_of = [&](const char* field) {
    return config->contains(field) && (*config)[field].is_string() ? (*config)[field].get<std::string>() : "";
  };
  const std::string kind = text_of("kind"), version = text_of("apiVersion");
  if (kind != kKubeletKind || version != kKubeletApiVersion) {
    return std::unexpected(
        fmt::format(R"(failed to decode: no kind "{}" is registered for version "{}")", kind, version));
  }
  json checked = *config;
  if (api::FeatureGates(release).is_on("KubeletConfigurationFields")) {
    for (const char* field : {"memoryReservationPolicy", "tlsCurvePreferences"}) checked.erase(field);
  }
  const auto found = check_config_fields(kind, checked);
  if (!found.error.empty()) return std::unexpected("failed to decode: " + found.error);
  if (found.unknown.empty()) return config;
  notes.push_back(fmt::format("\"Using lenient decoding as strict decoding failed\" err={:?}", found.unknown));
  std::erase_if(config->get_ref<json::object_t&>(),
                [&](const auto& field) { return found.unknown.contains(fmt::format("field {:?}", field.first)); });
  return config;
}

// The .conf files in the directory and below it, in the order of their names.
void list_kubelet_drop_ins(FileSystem& files, const std::string& path, Words& found, std::size_t& visited) {
  const auto file = ++visited <= kMaxNodeConfigFiles ? files.find(absolute_path("/", path)) : nullptr;
  if (!file) return;
  if (!file->is_folder() && path.ends_with(".conf")) found.push_back(path);
  for (const auto& [name, entry] : File::Entries(file->entries()))
    list_kubelet_drop_ins(files, absolute_path(path, name), found, visited);
}

std::expected<json, std::string> merged_kubelet_files(FileSystem& files, const KubeletFlags& flags,
                                                      KubernetesRelease release, Words& notes) {
  json config = json::object();
  if (const auto path = flags.find("config"); path != flags.end()) {
    const auto read = read_kubelet_file(files, path->second, release, notes);
    if (!read) {
      return std::unexpected(
          fmt::format("failed to load kubelet config file, path: {}, error: {}", path->second, read.error()));
    }
    config.merge_patch(*read);
    for (const char* field : kKubeletPathFields) {
      const json::json_pointer pointer(field);
      const std::string named = config.value(pointer, "");
      if (!named.empty()) config[pointer] = absolute_path(absolute_path(path->second, ".."), named);
    }
  }
  const std::string folder = flags.contains("config-dir") ? flags.at("config-dir") : "";
  if (folder.empty()) return config;
  const auto failed =
      fmt::format("failed to merge kubelet configs: failed to walk through kubelet dropin directory {:?}: ", folder);
  if (!files.find(absolute_path("/", folder)))
    return std::unexpected(fmt::format("{}lstat {}: no such file or directory", failed, folder));
  Words paths;
  std::size_t visited = 0;
  list_kubelet_drop_ins(files, absolute_path("/", folder), paths, visited);
  if (visited > kMaxNodeConfigFiles)
    return std::unexpected(fmt::format("{}kubeloop reads at most {} files", failed, kMaxNodeConfigFiles));
  for (const auto& path : paths) {
    const auto read = read_kubelet_file(files, path, release, notes);
    if (!read) {
      return std::unexpected(
          fmt::format("{}failed to load kubelet dropin file, path: {}, error: {}", failed, path, read.error()));
    }
    config.merge_patch(*read);
  }
  return config;
}

json::json_pointer field_of_kubelet_flag(const std::string& name) {
  for (const auto& [flag, field] : kKubeletSettings) {
    if (flag == name) return json::json_pointer(field);
  }
  for (const auto& [flag, field] : kOtherKubeletFields) {
    if (flag == name) return json::json_pointer(field);
  }
  std::string field = "/";
  for (std::size_t i = 0; i < name.size(); ++i)
    field += name[i] == '-' ? static_cast<char>(std::toupper(name[++i])) : name[i];
  return json::json_pointer(field);
}

// What the value of a flag can mean: a string, a Boolean, a number, a list, and maps of strings and Booleans.
json readings_of_flag(const std::string& text) {
  json readings = json::array({text});
  if (const auto is_on = api::parse_go_bool(text)) readings.push_back(*is_on);
  if (const auto number = parse_go_integer(text)) readings.push_back(*number);
  json list = json::array(), texts = json::object(), switches = json::object();
  for (const auto entry : split(text, ',')) {
    if (entry.empty()) continue;
    const std::string key(entry.substr(0, entry.find_first_of("<=")));
    const std::string value(entry.substr(std::min(key.size() + 1, entry.size())));
    const auto is_on = api::parse_go_bool(value);
    list.push_back(std::string(entry));
    texts[key] = value;
    switches[key] = is_on ? json(*is_on) : json();
  }
  readings.insert(readings.end(), {list, texts, switches});
  return readings;
}

// A flag replaces its field, but feature gates are merged. Flags without a field are left out.
json overridden_by_flags(json config, const KubeletFlags& flags) {
  for (const auto& [name, text] : flags) {
    const auto field = field_of_kubelet_flag(name);
    for (const json& reading : readings_of_flag(text)) {
      json alone;
      alone[field] = reading;
      const auto found = check_config_fields(kKubeletKind, alone);
      if (!found.error.empty() || !found.unknown.empty()) continue;
      if (name == "feature-gates") {
        config[field].update(reading);
      } else {
        config[field] = reading;
      }
      break;
    }
  }
  return config;
}

std::string kubelet_gates_error(const json& config, KubernetesRelease release, Words& notes) {
  const json gates = config.value("featureGates", json::object());
  for (const auto& gate : gates.items()) {
    const auto parsed = api::FeatureGates::parse(gate.key() + "=" + gate.value().dump(), release);
    if (parsed) continue;
    const std::string& problem = parsed.error().message();
    if (!problem.ends_with("not simulated"))
      return "failed to set feature gates from initial flags-based config: " + problem;
    notes.push_back("kubeloop: the feature gate " + problem);
  }
  return "";
}

// Adds the settings of the file in the form of their flags, and notes the others that differ from a new node's.
void add_file_settings(const json& config, KubeletFlags& flags, Words& notes) {
  for (const auto& [flag, field] : kKubeletSettings) {
    const json::json_pointer path(field);
    if (!config.contains(path)) continue;
    std::string text;
    for (const auto& [key, one] : config[path].items()) {
      text += (text.empty() ? "" : ",") + (config[path].is_object() ? key + "=" : "");
      text += one.is_string() ? one.get<std::string>() : one.dump();
    }
    flags.emplace(flag, text);
  }
  Words idle;
  for (const auto& change : json::diff(default_kubelet_configuration(), config)) {
    const std::string path = change["path"];
    if (std::ranges::none_of(kKubeletSettings, [&](const auto& one) { return is_within(path, one.second); }))
      idle.push_back(replace_all(path.substr(1), "/", "."));
  }
  if (!idle.empty()) notes.push_back(fmt::format("kubeloop: the effect of {} is not simulated", fmt::join(idle, ", ")));
}

}  // namespace

std::expected<KubeletFlags, std::string> given_kubelet_flags(const Words& command, Words& notes) {
  KubeletFlags flags;
  for (std::size_t i = 1; i < command.size(); ++i) {
    if (!command[i].starts_with("--")) continue;
    const std::string flag = command[i].substr(2), name = flag.substr(0, flag.find('='));
    const bool is_switch = kKubeletFlags.contains(" " + name + "! ");
    if (!is_switch && !kKubeletFlags.contains(" " + name + " "))
      return std::unexpected("failed to parse kubelet flag: unknown flag: --" + name);
    std::string& value = flags[name];
    if (flag != name) {
      value = flag.substr(name.size() + 1);
    } else if (is_switch) {
      value = "true";
    } else {
      value = i + 1 < command.size() ? command[i + 1] : "";
    }
    if (is_switch && std::ranges::count(split("true false t f 1 0", ' '), to_lower(value)) == 0) {
      return std::unexpected(
          fmt::format("failed to parse kubelet flag: invalid argument {:?} for \"--{}\" flag", value, name));
    }
    if (!kUsualKubeletFlags.contains(" " + name + " ") &&
        std::ranges::none_of(kKubeletSettings, [&](const auto& one) { return one.first == name; }))
      notes.push_back(fmt::format("kubeloop: the effect of --{} is not simulated", name));
  }
  return flags;
}

std::expected<KubeletFlags, std::string> read_kubelet_flags(FileSystem& files, const Words& command,
                                                            KubernetesRelease release, KubeletSetup& setup) {
  auto flags = given_kubelet_flags(command, setup.notes);
  if (!flags) return flags;
  const auto config = merged_kubelet_files(files, *flags, release, setup.notes);
  if (!config) return std::unexpected(config.error());
  if (const std::string error = kubelet_value_error(*config, *flags); !error.empty()) return std::unexpected(error);
  const json whole = overridden_by_flags(*config, *flags);
  if (const std::string error = kubelet_gates_error(whole, release, setup.notes); !error.empty())
    return std::unexpected(error);
  setup.configuration = whole.dump(-1, ' ', false, json::error_handler_t::replace);
  if (!config->empty()) add_file_settings(*config, *flags, setup.notes);
  return flags;
}

std::string server_configuration(const KubeletSetup& setup) {
  const KubeletPorts& ports = setup.ports;
  const KubeletAccess& access = setup.access;
  json config = setup.configuration.empty() ? default_kubelet_configuration() : json::parse(setup.configuration);
  config.erase("apiVersion");
  config.erase("kind");
  config.update({{"address", ports.address},
                 {"port", ports.secure},
                 {"healthzBindAddress", ports.health_address},
                 {"healthzPort", ports.health},
                 {"enableDebuggingHandlers", access.has_debugging_handlers},
                 {"seccompDefault", setup.has_seccomp_default}});
  config["authentication"]["anonymous"]["enabled"] = access.allows_anonymous;
  config["authentication"]["webhook"]["enabled"] = access.reviews_tokens;
  config["authentication"]["x509"]["clientCAFile"] = access.client_ca_file;
  config["authorization"]["mode"] = access.reviews_access ? "Webhook" : "AlwaysAllow";
  if (ports.read_only != 0) config["readOnlyPort"] = ports.read_only;
  if (ports.requests_certificate) config["serverTLSBootstrap"] = true;
  if (!ports.tls_min_version.empty()) config["tlsMinVersion"] = ports.tls_min_version;
  if (!ports.tls_cipher_suites.empty()) config["tlsCipherSuites"] = split(ports.tls_cipher_suites, ',');
  if (!setup.eviction_hard.empty()) config["evictionHard"] = setup.eviction_hard;
  return config.dump(-1, ' ', false, json::error_handler_t::replace);
}

}  // namespace kubeloop::kubelet_sim
