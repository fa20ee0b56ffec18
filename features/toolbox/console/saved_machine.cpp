// Saves and restores a Machine. Its services are saved with the settings that they have read, which may differ from
// their files by now.
#include <nlohmann/json.hpp>

#include "features/toolbox/console/machine.hpp"
#include "features/toolbox/console/node_proc.hpp"
#include "features/toolbox/console/other_units.hpp"
#include "libs/os/kernel/saved_files.hpp"
#include "libs/os/shell/shell.hpp"

namespace kubeloop::kubelet_sim {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(KubeletPorts, secure, read_only, health, address, health_address,
                                                tls_min_version, tls_cipher_suites, certificate_file, key_file,
                                                requests_certificate)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(KubeletAccess, allows_anonymous, reviews_tokens, reviews_access,
                                                has_debugging_handlers, client_ca_file)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(KubeletIdentity, server, cas, certificate)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(KubeletSetup, static_pod_path, cut_off_by, max_pods, reserved, labels,
                                                name_servers, domain, unsafe_sysctls, ports, access,
                                                has_seccomp_default, eviction_hard, identity, rotates_certificate,
                                                manifest_url, cpu_policy, reserved_cpus, configuration)

namespace {

nlohmann::json saved_service(const SystemService& service) {
  return {{"name", service.name},       {"unit", service.unit},
          {"state", service.state},     {"since", service.since.time_since_epoch().count()},
          {"command", service.command}, {"exitStatus", service.exit_status}};
}

std::uint64_t with_service(std::uint64_t sum, const SystemService& service) {
  sum = mixed_hash(sum, static_cast<std::uint64_t>(service.since.time_since_epoch().count()));
  for (const auto& [path, text] : service.unit) sum = mixed_hash(sum, std::hash<std::string>()(text));
  return mixed_hash(sum, static_cast<std::uint64_t>(service.state));
}

// The processes that somebody has started with `&` in a shell that has ended since.
std::vector<const Process*> background_processes(const Machine& machine) {
  std::vector<const Process*> found;
  const auto& all = machine.system->processes->by_id;
  for (const auto& [id, process] : all) {
    const auto is_its_service = [&session = process->session](const auto& one) {
      return one.second.process && one.second.process->session == session;
    };
    const bool is_orphan = process->parent == 1 || (process->parent > 1 && !all.contains(process->parent));
    if (is_orphan && process->started_as && &process->container() == machine.system.get() &&
        std::ranges::none_of(machine.other_services, is_its_service)) {
      found.push_back(process.get());
    }
  }
  return found;
}

void start_in_background(Container& system, const Words& started_as) {
  const auto process = system.spawn([started_as](Process& self) {
    Shell shell(self, "sh");
    shell.scope().folder = started_as.at(0);
    return shell.exec(Words(started_as.begin() + 1, started_as.end()));
  });
  if (!process) return;
  const auto nowhere = std::make_shared<Stream>();
  process->streams = {nowhere, nowhere, nowhere};
  process->parent = 1;
}

WallTime saved_time(const nlohmann::json& nanoseconds) {
  return WallTime(Duration(nanoseconds.get<std::int64_t>()));
}

}  // namespace

std::uint64_t Machine::hash_of_state(bool with_services, std::size_t& visited) const {
  const ProcWithoutProcesses lasting(*runtime.machine(node.name));
  std::uint64_t sum = hash_of_changes(*runtime.machine(node.name), visited);
  for (const auto& [name, value] : system->network->sysctls)
    sum = mixed_hash(sum, std::hash<std::string>()(name + value));
  if (system->has_every_program) sum = mixed_hash(sum, 1);
  if (!copied_manifests_.empty()) sum = mixed_hash(sum, copied_manifests_.size());
  if (sum != 0) sum = mixed_hash(sum, runtime.images(node.name).size());
  if (!with_services) return sum;
  for (const Process* process : background_processes(*this))
    sum = mixed_hash(sum, static_cast<std::uint64_t>(process->id()));
  for (const auto& service : services) sum = with_service(sum, service);
  for (const auto& [name, service] : other_services) sum = with_service(sum, service);
  return sum;
}

nlohmann::json Machine::saved(bool with_services) const {
  nlohmann::json out = {{"sysctls", system->network->sysctls},
                        {"hasEveryProgram", system->has_every_program},
                        {"hasSecurityFiles", has_security_files_},
                        {"hasFirstRuleMatching", has_first_rule_matching_},
                        {"knownPaths", system->known_paths}};
  const ProcWithoutProcesses lasting(*runtime.machine(node.name));
  out["root"] = saved_file(*runtime.machine(node.name));
  for (const auto& [name, text] : copied_manifests_) out["copiedManifests"][name] = text;
  for (const auto& [name, image] : runtime.images(node.name)) out["images"][name] = image.size_bytes;
  if (!with_services) return out;
  for (const auto& service : services) out["services"].push_back(saved_service(service));
  for (const auto& [name, service] : other_services) out["services"].push_back(saved_service(service));
  for (const Process* process : background_processes(*this)) out["background"].push_back(*process->started_as);
  out["kubeletSetup"] = setup_;
  if (!does_containerd_serve_cri_) out["servesCri"] = false;
  if (!downloaded_manifest_.empty()) out["downloadedManifest"] = downloaded_manifest_;
  out["kubeletPackage"] = kubelet_package_;
  for (const auto& [number, at, service, writer, text, is_error] : journal)
    out["journal"].push_back({number, at.time_since_epoch().count(), service, writer, text, is_error});
  return out;
}

void Machine::restore(const nlohmann::json& saved) {
  File& root = *runtime.machine(node.name);
  const ProcWithoutProcesses lasting(root);
  const File::Entries programs = root.add("/usr/bin", File::Kind::kFolder)->entries();
  restore_file(root, saved.at("root"), programs);
  system->network->sysctls = saved.value("sysctls", system->network->sysctls);
  system->has_every_program = saved.value("hasEveryProgram", false);
  system->known_paths = saved.value("knownPaths", system->known_paths);
  for (const auto& [name, text] : saved.value("copiedManifests", std::map<std::string, std::string>()))
    copied_manifests_[name] = text;
  for (const auto& [name, bytes] : saved.value("images", std::map<std::string, std::int64_t>()))
    runtime.add_image(node.name, name, bytes);
}

void Machine::resume_services(const nlohmann::json& saved) {
  using enum SystemService::State;
  setup_ = saved.at("kubeletSetup");
  if (node.role != NodeProfile::Role::kPlain) use_setup(setup_);
  runtime.set_seccomp_default(node.name, setup_.has_seccomp_default);
  does_containerd_serve_cri_ = saved.value("servesCri", true);
  downloaded_manifest_ = saved.value("downloadedManifest", "");
  kubelet_package_ = saved.at("kubeletPackage");
  for (const auto& row : saved.value("journal", nlohmann::json::array()))
    journal.push_back({row.at(0), saved_time(row.at(1)), row.at(2), row.at(3), row.at(4), row.at(5)});
  for (const auto& one : saved.at("services")) {
    const std::string name = one.at("name");
    const auto own = std::ranges::find(services, name, &SystemService::name);
    SystemService& service = own != services.end() ? *own : other_services[name];
    const SystemService::State state = one.at("state");
    service = {.name = name, .unit = one.at("unit"), .state = kInactive, .command = one.at("command")};
    if (state == kActive && own != services.end()) {
      activate(service);
    } else if (state == kActive && unit_setting(service.unit, "Type") == "oneshot") {
      service.state = kActive;  // its command has ended
    } else if (state != kInactive) {
      start_service(*this, service);
    }
    service.since = saved_time(one.at("since"));
    service.exit_status = one.at("exitStatus");
  }
  for (const auto& started_as : saved.value("background", std::vector<Words>()))
    start_in_background(*system, started_as);
}

}  // namespace kubeloop::kubelet_sim
