// Does for a node what systemd does: starts and stops its services, tries again when one fails, and keeps the journal.
// Also watches the folder of static pods.
#include "features/toolbox/console/machine.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "features/toolbox/console/config_containerd.hpp"
#include "features/toolbox/console/cpu_manager.hpp"
#include "features/toolbox/console/installed_packages.hpp"
#include "features/toolbox/console/kubelet_configuration.hpp"
#include "features/toolbox/console/kubelet_process.hpp"
#include "features/toolbox/console/node_proc.hpp"
#include "features/toolbox/console/other_units.hpp"
#include "features/toolbox/console/programs.hpp"
#include "features/toolbox/console/system_logs.hpp"
#include "kubelet-sim/runtime/control_plane.hpp"
#include "kubelet-sim/traffic/dns.hpp"
#include "libs/api/quantity.hpp"
#include "libs/base/crypto/certificate_facts.hpp"
#include "libs/os/kernel/saved_files.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr Duration kServiceRestartDelay = 10s;
constexpr Duration kManifestDelay = 500ms;      // so that the kubelet seldom reads a half-written file
constexpr Duration kControlPlaneDelay = 100ms;  // in a kubeadm cluster, where a lab waits for it at its start
constexpr std::size_t kMaxJournalEntries = 1000, kMaxJournalEntryBytes = 1024;
constexpr int kFirstServicePid = 412;
constexpr const char* kSystemd = "systemd[1]";

Process::Body idle_daemon(Words line) {
  return [line = std::move(line)](Process& self) {
    self.line = line;
    self.linger();
    return 0;
  };
}

}  // namespace

Machine::Machine(const NodeProfile& profile, Runtime& shared, std::function<void()> on_change)
    : NodeMachine(profile, std::make_shared<Container>(shared.kernel(), Rng(1).fork(profile.name))),
      runtime(shared),
      clock_(shared.kernel().clock),
      on_change_(std::move(on_change)) {
  containerd().name = "containerd";
  kubelet().name = "kubelet";
  system->image_name = "debian";
  system->image = find_known_image(system->image_name);
  system->folder = "/root";
  system->credentials.capabilities = kAllCapabilities;
  system->is_privileged = system->is_machine = true;
  system->variables = PackedVariables({{"PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"},
                                       {"HOME", "/root"},
                                       {"HOSTNAME", node.name},
                                       {"USER", "root"}});
  system->network = std::make_shared<NetworkNamespace>(NetworkNamespace{node.address, node.name, "", "", node.name});
  system->files = std::make_shared<FileSystem>(runtime.machine(node.name));
  system->start(idle_daemon({"/sbin/init"}));
  system->processes->next_id = kFirstServicePid;
}

Machine::~Machine() {
  power_off();
}

void Machine::power_off() {
  for (auto& service : services) set_state(service, SystemService::State::kInactive);
  system->kill();
  for (const auto& container : local_containers_) container->inside->kill();
  if (timer_) clock_.disarm(*std::exchange(timer_, std::nullopt));
}

void Machine::boot(WallTime at, std::optional<WallTime> kubelet_stopped_at, void (*add_programs)(File&, Machine&),
                   const std::function<void()>& install, const nlohmann::json& saved) {
  File& root = *runtime.machine(node.name);
  add_node_files(root, node, runtime);
  has_security_files_ = saved.is_null() || saved.value("hasSecurityFiles", false);
  if (has_security_files_) add_security_files(root);
  has_first_rule_matching_ = saved.is_null() || saved.value("hasFirstRuleMatching", false);
  if (const auto file = system->files->find("/etc/falco/falco.yaml"); file && !has_first_rule_matching_)
    file->restore_text(replace_all(file->text(), "rule_matching: first", "rule_matching: all"), file->modified);
  add_programs(root, *this);
  root.add(KubeletSetup().static_pod_path, File::Kind::kFolder);
  add_system_log(root, *this, at);
  show_processes_in_proc(root, *this);
  {
    const ProcWithoutProcesses lasting(root);
    mark_original(root);
  }
  if (!saved.is_null()) {
    restore(saved);
    if (saved.contains("services")) return resume_services(saved);
  } else if (install) {
    install();
  }
  for (auto& service : services) {
    service.unit = read_unit(*system->files, service.name);
    if (install || !saved.is_null()) {
      const std::string wish = "/etc/systemd/system/multi-user.target.wants/" + service.name + ".service";
      set_state(service, SystemService::State::kInactive);
      if (system->files->find(wish)) try_start(service);
      continue;
    }
    service.command = unit_command(*system->files, service.unit);
    log(service, kSystemd, "Started " + service.title() + ".");
    activate(service);
    service.since = journal.back().at = at;
  }
  start_enabled_units(*this);
  if (!kubelet_stopped_at) return;
  stop(kubelet());
  kubelet().since = *kubelet_stopped_at;
  if (!journal.empty()) journal.back().at = *kubelet_stopped_at;
}

bool Machine::does_kubelet_run() const {
  return std::ranges::all_of(services, &SystemService::is_active);
}

bool Machine::does_kubelet_work() const {
  return does_kubelet_run() && setup_.cut_off_by.empty();
}

NodeProfile Machine::as_set_up(NodeProfile machine) const {
  if (!kubelet_package_.empty()) machine.kubelet_version = "v" + kubelet_package_.substr(0, kubelet_package_.find('-'));
  if (setup_.max_pods > 0) machine.capacity["pods"] = std::to_string(setup_.max_pods);
  machine.unsafe_sysctls = setup_.unsafe_sysctls;
  machine.labels.insert(setup_.labels.begin(), setup_.labels.end());
  machine.server_configuration = server_configuration(setup_);
  machine.eviction_hard.insert(setup_.eviction_hard.begin(), setup_.eviction_hard.end());
  // What must stay free is not allocatable either.
  auto reserved = setup_.reserved;
  for (const auto& [signal, resource] :
       {std::pair("memory.available", "memory"), {"nodefs.available", "ephemeral-storage"}}) {
    const std::int64_t bytes = eviction_threshold(machine.eviction_hard, signal, machine.capacity);
    if (bytes > 0) reserved[resource] += bytes * 1000;
  }
  if (!reserved.empty()) machine.whole_capacity = machine.capacity;
  for (const auto& [resource, amount] : reserved) {
    const auto whole = machine.capacity.find(resource);
    if (whole == machine.capacity.end()) continue;
    const auto left = std::max<std::int64_t>(api::quantity_milli(whole->second) - amount, 0);
    whole->second = resource == "cpu" ? fmt::format("{}m", left) : fmt::format("{}Ki", left / 1000 / 1024);
  }
  return machine;
}

KubeletSurroundings Machine::surroundings() const {
  KubeletSurroundings around{.does_containerd_run = services[0].is_active(),
                             .now = clock_.wall(),
                             .does_containerd_serve_cri = does_containerd_serve_cri_,
                             .cpus = cpu_count(node)};
  const ControlPlane* plane = system->kernel.control_plane;
  if (!plane || node.role == NodeProfile::Role::kPlain) return around;
  Words hosts = {plane->plan.address, kubeadm::kControlPlaneName};
  if (system->files->find("/etc/kubernetes/manifests/kube-apiserver.yaml")) hosts.push_back(node.address);
  around.servers.clear();
  for (const auto& host : hosts) around.servers.push_back(fmt::format("https://{}:{}", host, kApiServerPort));
  const std::string& first_ca = plane->plan.ca.certificate_pem;
  if (!first_ca.empty()) around.trust = plane->trust.value_or(ApiServerTrust{first_ca, first_ca});
  return around;
}

std::expected<KubeletSetup, std::string> Machine::next_kubelet_setup(const Words& command) const {
  const std::string package = kubeadm::installed_version(*system->files, "kubelet");
  KubeletSurroundings around = surroundings();
  around.release = package.empty() ? node.release() : nearest_release("v" + package);
  return read_kubelet_setup(*system->files, command, around);
}

FilePointer Machine::watch(const std::string& path) {
  for (std::string above = path; above != "/";) {  // the folder may come and go
    if (const auto folder = system->files->find(above = absolute_path(above, "..")))
      folder->changed.add(shared_from_this());
  }
  auto file = system->files->find(path);
  if (file) file->changed.add(shared_from_this());
  return file;
}

bool Machine::has_network_plugin() {
  const auto folder = watch("/etc/cni/net.d");
  return folder && std::ranges::any_of(folder->entries(), [](const auto& entry) {
           return entry.first.ends_with(".conf") || entry.first.ends_with(".conflist");
         });
}

api::StringMap Machine::manifests() {
  api::StringMap texts;
  if (!downloaded_manifest_.empty()) texts[setup_.manifest_url] = downloaded_manifest_;
  if (setup_.static_pod_path.empty()) return texts;
  const std::string path = absolute_path("/", setup_.static_pod_path);
  const auto folder = watch(path);
  if (!folder) return texts;
  for (const auto& [name, entry] : File::Entries(folder->entries())) {
    if (name.starts_with('.') || entry->is_folder() || texts.size() == kMaxNodeConfigFiles) continue;
    const std::string file = absolute_path(path, name);
    watch(file);
    auto text = read_node_config(*system->files, file);
    if (text) texts[file] = std::move(*text);
    if (!text) log_kubelet_error("Could not process manifest file", text.error());
  }
  return texts;
}

void Machine::copy_manifests(const api::StringMap& files) {
  if (files == copied_manifests_) return wake();
  const auto folder = runtime.machine(node.name)->add(KubeletSetup().static_pod_path, File::Kind::kFolder);
  for (const auto& [name, text] : copied_manifests_) {
    if (!files.contains(name)) folder->entries().erase(name);
  }
  for (const auto& [name, text] : files) {
    if (copied_manifests_[name] != text) folder->add(name, File::Kind::kRegular, text);
  }
  copied_manifests_ = files;
  wake();
}

void Machine::set_downloaded_manifest(std::string text) {
  if (text == downloaded_manifest_) return;
  downloaded_manifest_ = std::move(text);
  wake();
}

void Machine::use_client_certificate(std::string pem) {
  setup_.identity.certificate = std::move(pem);
  log(kubelet(), fmt::format("kubelet[{}]", kubelet().pid),
      klog_line('I', clock_.wall(), kubelet().pid,
                "transport.go:147] \"Certificate rotation detected, shutting down client connections to start using "
                "new credentials\""));
  wake();
}

void Machine::start(SystemService& service) {
  if (service.is_active()) return;
  set_state(service, SystemService::State::kStarting);
  service.starts_at = clock_.now();
}

void Machine::stop(SystemService& service) {
  if (service.state == SystemService::State::kInactive) return;
  log(service, kSystemd, "Stopped " + service.title() + ".");
  set_state(service, SystemService::State::kInactive);
  if (kubelet().is_active()) log_kubelet_error("Skipping pod synchronization", "container runtime is down");
}

void Machine::wake() {
  settle_at(clock_.now() + (node.role == NodeProfile::Role::kPlain ? kManifestDelay : kControlPlaneDelay));
}

void Machine::settle_at(Instant at) {
  if (system->has_ended()) return;
  if (timer_ && timer_at_ <= at) return;
  if (timer_) clock_.disarm(*timer_);
  timer_at_ = at;
  timer_ = clock_.arm(at, [weak = weak_from_this()] {
    if (const auto self = weak.lock()) self->settle();
  });
}

void Machine::settle() {
  timer_.reset();
  for (auto& service : services) {
    if (service.state != SystemService::State::kStarting) continue;
    if (service.starts_at <= clock_.now()) try_start(service);
    if (!service.is_active()) settle_at(service.starts_at);
  }
  check_certificates();
  on_change_();
}

// The API server may have started with other certificates than before, and certificates expire.
void Machine::check_certificates() {
  ControlPlane* plane = system->kernel.control_plane;
  if (!plane || !kubelet().is_active() || setup_.identity.certificate.empty()) return;
  plane->trust_changed.add(shared_from_this());
  if (!plane->trust) return;
  const std::string error = kubelet_tls_error(setup_.identity, *plane->trust, clock_.wall());
  if (!error.empty() && setup_.cut_off_by.empty()) log_kubelet_error("Error updating node status, will retry", error);
  setup_.cut_off_by = error;
  for (const std::string& pem : {setup_.identity.certificate, plane->trust->serving_certificate}) {
    const auto facts = crypto::read_certificate(pem);
    const Duration left = facts ? facts->not_after + 1s - clock_.wall() : Duration(0);
    if (left > 0s) settle_at(clock_.now() + std::min(left, kLongestRun));
  }
}

void Machine::try_start(SystemService& service) {
  log(service, kSystemd, "Started " + service.title() + ".");
  service.pid = system->processes->next_id++;
  service.command = unit_command(*system->files, service.unit);
  const std::string path = service.command.empty() ? "" : service.command[0];
  const auto program = system->files->find(absolute_path("/usr/bin", path));
  if (!program || program->is_folder() || !program->allows(Credentials(), File::kExecute)) {
    const auto why = program ? kDenied : kNoSuchFile;
    log(service, kSystemd, fmt::format("{}.service: Failed at step EXEC spawning {}: {}", service.name, path, why),
        true);
    return fail(service, "203/EXEC");
  }
  if (&service != &kubelet()) return start_containerd();
  const auto setup = next_kubelet_setup(service.command);
  if (!setup) {
    log_kubelet_error("command failed", setup.error());
    return fail(service, "1/FAILURE");
  }
  use_setup(*setup);
  kubelet_package_ = kubeadm::installed_version(*system->files, "kubelet");
  activate(service);
  for (const auto& note : setup_.notes) log(service, fmt::format("kubelet[{}]", service.pid), note, false);
  if (!setup_.cut_off_by.empty()) log_kubelet_error("Unable to register node with API server", setup_.cut_off_by);
}

void Machine::start_containerd() {
  SystemService& service = containerd();
  const auto setup = read_containerd_setup(read_node_config(*system->files, kContainerdConfig).value_or(""));
  if (!setup) {
    log(service, fmt::format("containerd[{}]", service.pid), "containerd: " + setup.error(), true);
    return fail(service, "1/FAILURE");
  }
  does_containerd_serve_cri_ = setup->serves_cri;
  const auto socket = system->files->find("/")->add(kContainerdSocket, File::Kind::kRegular);
  socket->mode = 0660;
  socket->user = setup->socket_user;
  socket->group = setup->socket_group;
  activate(service);
  for (const auto& note : setup->notes) log(service, fmt::format("containerd[{}]", service.pid), note);
  if (!setup->serves_cri && kubelet().is_active()) fail(kubelet(), "1/FAILURE");
}

void Machine::use_setup(KubeletSetup setup) {
  if (setup.manifest_url.empty()) downloaded_manifest_.clear();
  setup_ = std::move(setup);
  runtime.set_seccomp_default(node.name, setup_.has_seccomp_default);
  if (ControlPlane* plane = system->kernel.control_plane) {
    plane->own_dns.erase(node.name);
    if (setup_.name_servers != Words{traffic::kDnsAddress} || setup_.domain != "cluster.local")
      plane->own_dns[node.name] = {setup_.name_servers, setup_.domain};
  }
}

void Machine::activate(SystemService& service) {
  auto process = system->spawn(&service == &kubelet() ? std::bind_front(run_kubelet_process, std::ref(*this))
                                                      : idle_daemon(service.command));
  if (!process) return fail(service, "1/FAILURE");
  set_state(service, SystemService::State::kActive);
  process->on_exit = [this, &service](int code) { fail(service, std::to_string(code)); };  // somebody has killed it
  service.pid = process->id();
  service.process = process;
  if (&service == &kubelet()) process->run_now();  // its ports are open for the caller who has made the node boot
}

void Machine::fail(SystemService& service, const std::string& exit_status) {
  log(service, kSystemd, service.name + ".service: Main process exited, code=exited, status=" + exit_status, true);
  set_state(service, SystemService::State::kStarting);
  service.exit_status = exit_status;
  service.starts_at = clock_.now() + kServiceRestartDelay;
}

void Machine::set_state(SystemService& service, SystemService::State state) {
  if (const auto process = std::exchange(service.process, nullptr)) {
    process->on_exit = nullptr;
    process->signal(SIGKILL);
    system->network->close_listeners(*process);
  }
  service.state = state;
  service.since = clock_.wall();
  service.exit_status.clear();
  settle_at(clock_.now());
}

// In the format of klog: E0101 00:00:00.000000     412 kubelet.go:1] ...
void Machine::log_kubelet_error(std::string_view what, std::string_view error) {
  const auto text =
      klog_line('E', clock_.wall(), kubelet().pid, fmt::format("kubelet.go:1] {:?} err={:?}", what, error));
  log(kubelet(), fmt::format("kubelet[{}]", kubelet().pid), text, true);
}

void Machine::log(const SystemService& service, std::string writer, std::string_view text, bool is_error) {
  journal.push_back({journal.empty() ? 1 : journal.back().number + 1, clock_.wall(), service.name, std::move(writer),
                     std::string(text.substr(0, kMaxJournalEntryBytes)), is_error});
  if (journal.size() > kMaxJournalEntries) journal.pop_front();
  journal_changed.notify();
}

}  // namespace kubeloop::kubelet_sim
