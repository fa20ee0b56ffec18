// Reads kubeadm's configuration from a file or from the cluster, runs phases, and writes objects.
#include "features/toolbox/kubeadm/kubeadm_run.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "features/toolbox/console/config_check.hpp"
#include "features/toolbox/kubeadm/validation.hpp"
#include "kubelet-sim/runtime/control_plane.hpp"
#include "libs/base/crypto/issuing.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubeadm {
namespace {

constexpr Duration kRetryPause = 300ms;

// The kinds of a configuration file, and their simulated fields. "": the file of a component.
const std::map<std::string, std::string_view> kConfigurationKinds = {
    {"ClusterConfiguration",
     "apiServer caCertificateValidityPeriod certificateValidityPeriod certificatesDir clusterName controlPlaneEndpoint "
     "controllerManager dns encryptionAlgorithm etcd featureGates imageRepository kubernetesVersion networking proxy "
     "scheduler"},
    {"InitConfiguration", "bootstrapTokens certificateKey localAPIEndpoint nodeRegistration skipPhases timeouts"},
    {"JoinConfiguration", "caCertPath controlPlane discovery nodeRegistration skipPhases timeouts"},
    {"ResetConfiguration", "certificatesDir criSocket force ignorePreflightErrors skipPhases"},
    {"KubeletConfiguration", ""},
    {"KubeProxyConfiguration", ""}};

// v1beta3 has maps of arguments, where v1beta4 has lists.
void turn_arguments_into_lists(Json& value) {
  if (!value.is_object()) return;
  for (const auto& member : value.items()) {
    Json& inner = member.value();
    if (!inner.is_object() || (member.key() != "extraArgs" && member.key() != "kubeletExtraArgs")) {
      turn_arguments_into_lists(inner);
      continue;
    }
    Json list = Json::array();
    for (const auto& argument : inner.items())
      list.push_back(Json{{"name", argument.key()}, {"value", argument.value()}});
    inner = list;
  }
}

std::string collection_of(const Json& object) {
  const std::string version = text_at(object, "apiVersion"), namespace_ = text_at(object, "metadata.namespace");
  return fmt::format("/{}/{}{}{}/{}s", version == "v1" ? "api" : "apis", version,
                     before_any("/namespaces/", namespace_), namespace_, to_lower(text_at(object, "kind")));
}

bool is_part_of(const std::string& phase, std::string_view group) {
  return phase == group || phase.starts_with(std::string(group) + "/");
}

}  // namespace

KubeadmRun::KubeadmRun(Machine& on, Shell& in, kubectl::Flags given)
    : machine(on),
      shell(in),
      flags(std::move(given)),
      plan(on.system->kernel.control_plane->plan),
      own_release(
          Release::parse(installed_version(*on.system->files, "kubeadm")).value_or(Release{1, plan.release.minor, 0})),
      disk(*on.system->files, in.process().wall()),
      configuration(on.node.name, on.node.address),
      pki(disk, configuration, plan) {
  configuration.cluster["kubernetesVersion"] = own_release.text();
  if (flags.has("config")) read_config_file(flags.value("config"));
  if (flags.has("cert-dir")) configuration.cluster["certificatesDir"] = shell.absolute(flags.value("cert-dir"));
}

void KubeadmRun::check_fields(const std::string& kind, const Json& document, bool knows_all_fields) {
  const auto found = check_config_fields(kind, document);
  if (!found.error.empty()) give_up(found.error);
  if (!knows_all_fields || found.unknown.empty()) return;
  strict_error = fmt::format("error unmarshaling configuration {}: {}", kind, found.unknown);
  shell.fail("Warning: " + strict_error);
}

void KubeadmRun::read_config_file(const std::string& path) {
  for (Json& read : kubectl::read_yaml(shell, kubectl::read_file(shell, path), path)) {
    const std::string kind = text_at(read, "kind"), version = text_at(read, "apiVersion");
    if (kind.empty() || version.empty()) give_up("invalid configuration: kind and apiVersion is mandatory information");
    const auto known = kConfigurationKinds.find(kind);
    if (known == kConfigurationKinds.end())
      give_up(fmt::format("kubeloop: the kind {} is unknown or not simulated", kind));
    if (documents_.contains(kind)) give_up(fmt::format("invalid configuration: kind {:?} is specified twice", kind));
    if (kind == "KubeletConfiguration") check_fields(kind, read, true);
    if (!known->second.empty()) {
      if (version != kConfigApiVersion && version != "kubeadm.k8s.io/v1beta3")
        give_up(fmt::format("no kind {:?} is registered for version {:?}", kind, version));
      if (version != kConfigApiVersion) turn_arguments_into_lists(read);
      check_fields(kind, read, version == kConfigApiVersion);
      if (kind == "InitConfiguration" || kind == "JoinConfiguration") validate_node_values(kind, read);
      read.erase("apiVersion");
      read.erase("kind");
      for (const auto& field : read.items()) {
        if (std::ranges::count(split(known->second, ' '), field.key()) == 0 && !strict_error.contains(field.key()))
          shell.fail(fmt::format("Warning: {}: unknown field {:?}, or one that is not simulated", kind, field.key()));
      }
    }
    documents_[kind] = std::move(read);
  }
  if (documents_.contains("ClusterConfiguration"))
    configuration.cluster.merge_patch(documents_["ClusterConfiguration"]);
  if (documents_.contains("KubeletConfiguration"))
    configuration.kubelet.merge_patch(documents_["KubeletConfiguration"]);
  for (const char* kind : {"InitConfiguration", "JoinConfiguration"}) {
    const Json& registration = json_at(document(kind), "nodeRegistration");
    if (registration.is_object()) configuration.registration = registration;
  }
}

const Json& KubeadmRun::document(const std::string& kind) const {
  static const Json kNone;
  const auto found = documents_.find(kind);
  return found == documents_.end() ? kNone : found->second;
}

std::string KubeadmRun::setting(const std::string& flag, const std::string& kind, std::string_view path) const {
  return flags.value(flag, text_at(document(kind), path));
}

void KubeadmRun::confirm(std::string_view question, const std::string& refusal) const {
  shell.print(fmt::format("{} [y/N]: ", question));
  const std::string answer = to_lower(shell.read_line().value_or(""));
  const std::string word = answer.substr(0, answer.find_first_of("\r\n"));
  if (word != "y" && word != "yes") give_up(refusal);
}

void KubeadmRun::allow_operands(std::size_t most) const {
  if (flags.operands.size() > most) give_up(fmt::format("unknown command {:?}", flags.operands[most]));
}

std::string KubeadmRun::random_word(std::size_t length, std::string_view alphabet) const {
  if (!plan.has_keys()) return shell.container().rng.word(length, alphabet);
  std::string word = crypto::random_bytes(length);
  for (char& letter : word) letter = alphabet[static_cast<unsigned char>(letter) % alphabet.size()];
  return word;
}

void KubeadmRun::run_phases(const std::vector<Phase>& phases) const {
  const auto check_name = [&](const std::string& group) {
    if (std::ranges::any_of(phases, [&](const Phase& phase) { return is_part_of(phase.name, group); })) return;
    std::string names;
    for (const auto& phase : phases) names += "\n  " + phase.name;
    give_up(fmt::format("invalid phase name: {:?}. The phases are:{}", group, names));
  };
  Words skipped;
  for (const auto& list : flags.all("skip-phases")) {
    for (const auto name : split(list, ',')) skipped.emplace_back(name);
  }
  for (const auto& [kind, read] : documents_) {
    for (const Json& name : json_at(read, "skipPhases")) skipped.push_back(name.get<std::string>());
  }
  for (const auto& name : skipped) check_name(name);
  std::string wanted;
  if (runs_one_phase()) {
    wanted = flags.operands.size() > 1 ? flags.operands[1] : "";
    const bool has_parts =
        std::ranges::any_of(phases, [&](auto& phase) { return phase.name.starts_with(wanted + "/"); });
    const std::string part = flags.operands.size() > 2 ? flags.operands[2] : "";
    if (has_parts && part != "all") wanted += "/" + part;
    check_name(wanted);
  }
  for (const auto& phase : phases) {
    const auto is_in = [&](const std::string& group) { return is_part_of(phase.name, group); };
    if (wanted.empty() ? std::ranges::any_of(skipped, is_in) : !is_in(wanted)) continue;
    if (const auto refusal = kubectl::refusal_of(phase.run))
      give_up(fmt::format("error execution phase {}: {}", phase.name, refusal->message));
  }
}

void KubeadmRun::retry(Duration limit, const std::string& context, const std::function<void()>& attempt) const {
  const Instant deadline = shell.process().now() + limit;
  while (const auto refusal = kubectl::refusal_of(attempt)) {
    if (shell.process().now() >= deadline) give_up(context + ": " + refusal->message);
    shell.set_memory(0);  // the answers of that attempt are gone
    shell.process().sleep(kRetryPause);
  }
}

ApiSession KubeadmRun::session(const std::string& kubeconfig) const {
  const std::string path = flags.value("kubeconfig", kubeconfig);
  if (!shell.find_file(path))
    give_up(fmt::format("failed to load admin kubeconfig: open {}: no such file or directory", path));
  return {shell, kubectl::access_by_kubeconfig(shell, path)};
}

void KubeadmRun::fetch_configuration(ApiSession& api, std::string_view stage) {
  if (!stage.empty()) {
    say(fmt::format(R"([{}] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...)",
                    stage));
  }
  const auto stored = [&](const std::string& name, const std::string& key) {
    std::vector<Json> read;
    const auto refusal = kubectl::refusal_of([&] {
      const Json map = api.get("/api/v1/namespaces/kube-system/configmaps/" + name);
      read = kubectl::read_yaml(shell, text_at(map, "data." + key), name);
      if (read.empty() || !read[0].is_object()) give_up(fmt::format("the key {} is missing", key));
    });
    if (refusal) give_up(fmt::format("unable to fetch the {} ConfigMap: {}", name, refusal->message));
    return read[0];
  };
  Json cluster = stored("kubeadm-config", "ClusterConfiguration");
  turn_arguments_into_lists(cluster);
  configuration.kubelet = stored("kubelet-config", "kubelet");
  configuration.cluster.merge_patch(cluster);
  validate_configuration(configuration);
}

void KubeadmRun::fetch_configuration_if_possible(std::string_view stage) {
  if (flags.has("config")) return;
  const Json defaults = configuration.cluster;
  const auto refusal = kubectl::refusal_of([&] {
    ApiSession api = session();
    fetch_configuration(api, stage);
  });
  if (refusal) {
    configuration.cluster = defaults;
    if (!stage.empty())
      say(fmt::format("[{}] Error reading configuration from the Cluster. Falling back to default configuration",
                      stage));
  }
  if (flags.has("cert-dir")) configuration.cluster["certificatesDir"] = shell.absolute(flags.value("cert-dir"));
  if (!stage.empty()) say("");
}

void create_or_update(ApiSession& api, const std::vector<Json>& objects) {
  for (const Json& object : objects) {
    const std::string path = collection_of(object) + "/" + text_at(object, "metadata.name");
    if (api.find(path).is_null()) {
      api.write("POST", collection_of(object), object);
    } else {
      api.patch(path, "merge", object);
    }
  }
}

Json component_pods(ApiSession& api, const std::string& component) {
  return json_at(api.get("/api/v1/namespaces/kube-system/pods?labelSelector=component%3D" + component), "items");
}

void validate_configuration(const Configuration& configuration) {
  const Json& cluster = configuration.cluster;
  validate_cluster_values(cluster);
  for (const char* field : {"certificateValidityPeriod", "caCertificateValidityPeriod"}) {
    if (!parse_go_duration(text_at(cluster, field))) give_up(fmt::format("{}: invalid duration", field));
  }
  if (!json_at(cluster, "etcd.external").is_null()) give_up("kubeloop: an external etcd is not simulated");
  const auto release = Release::parse(configuration.version());
  if (!release) give_up(fmt::format("couldn't parse Kubernetes version {:?}", configuration.version()));
  const auto newest = newest_release(release->minor_number);
  if (!newest || release->major_number != 1 || *release > *newest)
    give_up(fmt::format("kubeloop: there are no images of Kubernetes {}", configuration.version()));
}

std::string resolved_version(const std::string& text, Release own) {
  auto release = Release::parse(text);
  if (text == "stable" || text == "stable-1" || text == "latest") release = newest_release(own.minor_number);
  if (text.starts_with("stable-1.")) release = newest_release(static_cast<int>(whole_number(text.substr(9, 3))));
  return release ? release->text() : text;
}

std::string short_duration(Duration time) {
  constexpr std::pair<Duration, char> kUnits[] = {{365 * 24h, 'y'}, {24h, 'd'}, {1h, 'h'}, {1min, 'm'}};
  if (time < -1s) return "<invalid>";
  for (const auto& [length, letter] : kUnits) {
    if (time >= length) return fmt::format("{}{}", time / length, letter);
  }
  return fmt::format("{}s", time / 1s);
}

}  // namespace kubeloop::kubelet_sim::kubeadm
