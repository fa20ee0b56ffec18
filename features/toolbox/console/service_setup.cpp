// Reads systemd units, and checks the kubelet's flags, its config.yaml and its kubeconfig in the order in which a
// kubelet does at its start.
#include "features/toolbox/console/service_setup.hpp"

#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "features/toolbox/console/cpu_manager.hpp"
#include "features/toolbox/console/kubelet_configuration.hpp"
#include "features/toolbox/console/kubelet_settings.hpp"
#include "features/toolbox/console/node_files.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/api/ip_address.hpp"
#include "libs/api/quantity.hpp"
#include "libs/base/crypto/certificate_facts.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {
namespace {

using Settings = std::map<std::string, std::string>;

constexpr std::size_t kMaxUnitWords = 64;  // in a command line, and values of one setting

// Splits at blanks outside of quotes, and removes the quotes.
Words unit_words(std::string_view text) {
  Words words(1);
  bool is_quoted = false;
  for (char c : text) {
    if (c == '"' || c == '\'') {
      is_quoted = !is_quoted;
    } else if (is_quoted || !(is_space(c) || c == '\\')) {
      words.back() += c;
    } else if (!words.back().empty()) {
      words.emplace_back();
    }
  }
  std::erase(words, "");
  return words;
}

// All values of a setting. An empty value removes the earlier ones, and a backslash continues a line.
Words unit_values(const UnitFiles& unit, std::string_view name) {
  const std::string prefix = std::string(name) + "=";
  Words values;
  for (const auto& [path, text] : unit) {
    for (auto line : split(text, '\n')) {
      if (!values.empty() && values.back().ends_with('\\')) {
        values.back().append(" ").append(line);
      } else if (line == prefix) {
        values.clear();
      } else if (line.starts_with(prefix) && values.size() < kMaxUnitWords) {
        values.emplace_back(line.substr(prefix.size()));
      }
    }
  }
  return values;
}

void add_assignment(Settings& settings, std::string_view text) {
  const auto equals = text.find('=');
  if (equals != std::string_view::npos) settings[std::string(text.substr(0, equals))] = text.substr(equals + 1);
}

// The lines of an EnvironmentFile, without quotes. A backslash or an open quote continues a line.
Words environment_lines(std::string_view text) {
  Words lines(1);
  char quote = 0;
  for (std::string_view line : split(text, '\n')) {
    if (lines.back().empty() && trim(line).starts_with('#')) continue;
    const bool is_continued = line.ends_with('\\');
    for (const char c : line.substr(0, line.size() - (is_continued ? 1 : 0))) {
      if (c != '"' && c != '\'') {
        lines.back() += c;
      } else if (quote == 0 || quote == c) {
        quote = quote == 0 ? c : '\0';
      }
    }
    if (is_continued) continue;
    if (quote == 0) lines.emplace_back();
    if (quote != 0) lines.back() += ' ';
  }
  return lines;
}

// The text at a JSON pointer; "" if there is none.
std::string config_text_at(const nlohmann::json& config, const char* pointer) {
  const nlohmann::json::json_pointer path(pointer);
  return config.contains(path) && config[path].is_string() ? config[path].get<std::string>() : "";
}

// Sets `cut_off_by` and `identity`. The error says why the kubeconfig cannot be used at all.
std::expected<void, std::string> read_node_kubeconfig(FileSystem& files, Settings& flags,
                                                      const KubeletSurroundings& around, KubeletSetup& setup) {
  const std::string path = flags["kubeconfig"];
  if (path.empty()) {
    setup.cut_off_by = "no --kubeconfig is given: the kubelet runs in standalone mode";
    return {};
  }
  if (!files.find(absolute_path("/", path)) && read_node_config(files, flags["bootstrap-kubeconfig"]))
    return std::unexpected(
        "kubeloop: TLS bootstrapping with --bootstrap-kubeconfig is not simulated; use kubeadm join");
  const auto config = read_yaml_config(files, path);
  if (!config) return std::unexpected(config.error());
  Words texts;
  for (const std::string field :
       {"/clusters/0/cluster/certificate-authority", "/users/0/user/client-certificate", "/users/0/user/client-key"}) {
    const std::string embedded = config_text_at(*config, (field + "-data").c_str());
    const auto read = embedded.empty() ? read_node_config(files, config_text_at(*config, field.c_str()))
                                       : crypto::base64_decode(embedded).value_or("");
    if (!read) return std::unexpected(fmt::format("unable to read {}: {}", base_name(field), read.error()));
    texts.push_back(*read);
  }
  const auto server = config_text_at(*config, "/clusters/0/cluster/server");
  if (std::ranges::count(around.servers, server) == 0) {
    setup.cut_off_by =
        fmt::format("Post \"{}/api/v1/nodes\": dial tcp {}: connect: connection refused", server, base_name(server));
    return {};
  }
  if (!around.trust) return {};
  if (!crypto::is_key_of(texts[1], texts[2])) return std::unexpected("tls: private key does not match public key");
  // With rotation, the certificate in the kubeconfig only serves to get the first one of its own.
  const std::string rotated = read_node_config(files, kRotatedClientFile).value_or("");
  if (setup.rotates_certificate && crypto::is_key_of(rotated, rotated)) texts[1] = rotated;
  setup.identity = {server, texts[0], texts[1]};
  setup.cut_off_by = kubelet_tls_error(setup.identity, *around.trust, around.now);
  return {};
}

// Takes the settings that change the node. Returns an error, or "".
std::string read_node_settings(FileSystem& files, Settings& flags, KubeletSetup& setup) {
  if (auto error = read_server_settings(flags, setup); !error.empty()) return error;
  if (auto error = read_eviction_settings(flags, setup); !error.empty()) return error;
  for (const std::string& path : {setup.ports.certificate_file, setup.ports.key_file}) {
    if (const auto text = read_node_config(files, path); !text && !path.empty()) return text.error();
  }
  setup.has_seccomp_default = is_kubelet_switch_on(flags, "seccomp-default", false);
  const std::string swaps = read_node_config(files, "/proc/swaps").value_or("");
  if (flags["fail-swap-on"] != "false" && std::ranges::count(swaps, '\n') > 1)
    return "running with swap on is not supported, please disable swap or set --fail-swap-on flag to false";
  setup.max_pods = std::min<std::int64_t>(parse_go_integer(flags["max-pods"]).value_or(0), INT32_MAX);
  setup.unsafe_sysctls = flags["allowed-unsafe-sysctls"];
  setup.domain = flags["cluster-domain"];
  for (const auto server : split(flags["cluster-dns"], ',')) {
    if (api::parse_ip(server)) setup.name_servers.emplace_back(server);
  }
  for (const auto label : split(flags["node-labels"], ',')) add_assignment(setup.labels, label);
  for (const char* flag : {"kube-reserved", "system-reserved"}) {
    Settings amounts;
    for (const auto amount : split(flags[flag], ',')) add_assignment(amounts, amount);
    for (const auto& [resource, amount] : amounts) {
      constexpr std::int64_t kMostReserved = std::int64_t{1} << 60;
      if (!api::parse_quantity(amount) || amount.starts_with('-'))
        return fmt::format("failed to parse quantity {:?} for {:?} resource", amount, resource);
      setup.reserved[resource] += std::min(api::quantity_milli(amount), kMostReserved);
    }
  }
  return "";
}

}  // namespace

std::expected<std::string, std::string> read_node_config(FileSystem& files, std::string_view path) {
  const auto file = files.find(absolute_path("/", path));
  if (!file) return std::unexpected(fmt::format("open {}: no such file or directory", path));
  if (file->kind != File::Kind::kRegular) return std::unexpected(fmt::format("read {}: not a regular file", path));
  if (file->text().size() > kMaxNodeConfigBytes) return std::unexpected(fmt::format("read {}: file too large", path));
  return file->text();
}

std::expected<nlohmann::json, std::string> read_yaml_config(FileSystem& files, const std::string& path) {
  const auto text = read_node_config(files, path);
  if (!text) return std::unexpected(text.error());
  auto documents = api::parse_yaml(*text, path);
  if (!documents) return std::unexpected("failed to decode: yaml: " + documents.error().message());
  if (documents->empty()) return std::unexpected(fmt::format("file \"{}\" was empty", path));
  return std::move(documents->front().value);
}

UnitFiles read_unit(FileSystem& files, const std::string& service, const std::string& type) {
  Settings paths;  // by the name of the drop-in; "" is the unit's own file. /etc takes precedence.
  for (const char* folder : {"/usr/lib/systemd/system/", "/run/systemd/system/", "/etc/systemd/system/"}) {
    const std::string path = folder + service + type;
    if (files.find(path)) paths[""] = path;
    const auto drop_ins = files.find(path + ".d");
    if (!drop_ins) continue;
    for (const auto& [name, file] : drop_ins->entries()) {
      if (name.ends_with(".conf") && paths.size() < kMaxNodeConfigFiles) paths[name] = path + ".d/" + name;
    }
  }
  UnitFiles unit;
  if (!paths.contains("")) return unit;
  for (const auto& [name, path] : paths) unit.emplace_back(path, read_node_config(files, path).value_or(""));
  return unit;
}

std::string unit_setting(const UnitFiles& unit, std::string_view name) {
  const Words values = unit_values(unit, name);
  return values.empty() ? "" : values.back();
}

Words unit_command(FileSystem& files, const UnitFiles& unit) {
  Settings variables;
  for (const auto& value : unit_values(unit, "Environment")) {
    for (const auto& word : unit_words(value)) add_assignment(variables, word);
  }
  for (const auto& path : unit_values(unit, "EnvironmentFile")) {
    const auto text = read_node_config(files, path.substr(path.starts_with('-') ? 1 : 0)).value_or("");
    for (const auto& line : environment_lines(text)) add_assignment(variables, line);
  }
  Words command;
  for (const auto& word : unit_words(unit_setting(unit, "ExecStart"))) {
    for (auto& part : word.starts_with('$') ? unit_words(variables[word.substr(1)]) : Words{word}) {
      if (command.size() == kMaxUnitWords) return command;
      command.push_back(std::move(part));
    }
  }
  return command;
}

std::string runtime_dial_error(std::string_view socket) {
  return fmt::format(
      "validate service connection: validate CRI v1 runtime API for endpoint \"unix://{0}\": rpc error: "
      "code = Unavailable desc = connection error: dial unix {0}: connect: no such file or directory",
      socket);
}

std::expected<KubeletSetup, std::string> read_kubelet_setup(FileSystem& files, const Words& command,
                                                            const KubeletSurroundings& around) {
  KubeletSetup setup;
  auto read = read_kubelet_flags(files, command, around.release, setup);
  if (!read) return std::unexpected(read.error());
  Settings& flags = *read;
  if (const auto ca = read_node_config(files, flags["client-ca-file"]); !ca && !flags["client-ca-file"].empty()) {
    return std::unexpected("failed to construct kubelet dependencies: unable to load client CA file: " + ca.error());
  }
  setup.rotates_certificate = is_kubelet_switch_on(flags, "rotate-certificates", false);
  if (!around.trust && std::ranges::any_of(command, [](auto& word) { return word.starts_with("--rotate-cert"); }))
    setup.notes.emplace_back("kubeloop: the rotation of certificates is not simulated where they are placeholders");
  if (const auto usable = read_node_kubeconfig(files, flags, around, setup); !usable)
    return std::unexpected("failed to run Kubelet: invalid kubeconfig: " + usable.error());
  std::string socket = flags["container-runtime-endpoint"];
  if (socket.starts_with("unix://")) socket.erase(0, std::string_view("unix://").size());
  if (socket.empty() || socket == "/var" + std::string(kContainerdSocket)) socket = kContainerdSocket;
  if (!around.does_containerd_run || socket != kContainerdSocket) {
    return std::unexpected("failed to run Kubelet: " + runtime_dial_error(socket));
  }
  if (!around.does_containerd_serve_cri) {
    return std::unexpected(fmt::format(
        "failed to run Kubelet: validate service connection: validate CRI v1 runtime API for endpoint \"unix://{}\": "
        "rpc error: code = Unimplemented desc = unknown service runtime.v1.RuntimeService",
        socket));
  }
  setup.static_pod_path = flags["pod-manifest-path"];
  setup.manifest_url = flags["manifest-url"];
  std::string error = read_node_settings(files, flags, setup);
  if (error.empty()) error = read_cpu_settings(flags, around.cpus, setup);
  if (!error.empty()) return std::unexpected("failed to run Kubelet: " + error);
  return setup;
}

std::string kubelet_tls_error(const KubeletIdentity& identity, const ApiServerTrust& trust, WallTime now) {
  if (const auto error = crypto::verification_error(trust.serving_certificate, identity.cas, now); !error.empty())
    return fmt::format("Post \"{}/api/v1/nodes\": tls: failed to verify certificate: {}", identity.server, error);
  const auto error = crypto::verification_error(identity.certificate, trust.client_cas, now);
  return error.empty() ? "" : "Unauthorized: its client certificate: " + error;
}

const nlohmann::json& default_kubelet_configuration() {
  static const nlohmann::json kDefault = [] {
    std::string_view text = embedded_node_files()[0].text;
    text.remove_prefix(text.find('\n', text.find("==> /var/lib/kubelet/config.yaml")));
    return api::parse_yaml(text.substr(0, text.find("==> ")), "node.files").value().at(0).value;
  }();
  return kDefault;
}

}  // namespace kubeloop::kubelet_sim
