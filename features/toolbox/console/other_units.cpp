// Each running unit has a hidden process that starts its command, waits for it, and starts it again if the unit says
// so.
#include "features/toolbox/console/other_units.hpp"

#include <fmt/format.h>

#include "features/toolbox/console/programs.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

using ServiceState = SystemService::State;

constexpr const char* kUnitManager = "systemd[1]";
constexpr Duration kLeastRestartDelay = 1s;  // systemd has 100 ms, but gives up after five attempts

class JournalStream final : public Stream {
 public:
  JournalStream(Machine& machine, const SystemService& service) : machine_(machine), service_(service) {}
  Written put(std::string_view bytes, WallTime /*now*/) override {
    for (char c : bytes) {
      if (c != '\n' && line_.size() < kMaxPathBytes) line_ += c;
      if (c == '\n')
        machine_.log(service_, fmt::format("{}[{}]", service_.name, service_.pid), std::exchange(line_, ""));
    }
    return Written::kOk;
  }

 private:
  Machine& machine_;
  const SystemService& service_;
  std::string line_;
};

bool is_built_in(Machine& machine, const SystemService& service) {
  return &service == &machine.kubelet() || &service == &machine.containerd();
}

// A masked unit must be found, so that it can be unmasked.
UnitFiles loaded_unit(FileSystem& files, const std::string& name) {
  if (!is_masked(files, name)) return read_unit(files, name);
  return {{"/etc/systemd/system/" + name + ".service", ""}};
}

void enter_state(SystemService& service, ServiceState state, WallTime now) {
  service.state = state;
  service.since = now;
}

// Returns how it has failed; "" if it has not.
std::string run_unit_once(Machine& machine, SystemService& service, Process& self) {
  service.command = unit_command(*machine.system->files, service.unit);
  const std::string error = service.command.empty() ? "no ExecStart" : exec_error(*machine.system, service.command[0]);
  const auto child = error.empty() ? self.fork(command_body(service.command)) : nullptr;
  if (!child) {
    machine.log(service, kUnitManager, fmt::format("{}.service: Failed at step EXEC: {}", service.name, error), true);
    return "203/EXEC";
  }
  child->parent = 1;
  service.pid = child->id();
  service.exit_status.clear();
  const bool is_oneshot = unit_setting(service.unit, "Type") == "oneshot";
  enter_state(service, is_oneshot ? ServiceState::kStarting : ServiceState::kActive, self.wall());
  machine.log(service, kUnitManager, "Started " + service.title() + ".");
  const int code = self.join(*child).value_or(1);
  return code == 0 || code == 128 + SIGTERM ? "" : fmt::format("{}/FAILURE", code);
}

int supervise_unit(Machine& machine, SystemService& service, Process& self) {
  const auto journal = std::make_shared<JournalStream>(machine, service);
  self.streams = {std::make_shared<Stream>(), journal, journal};
  for (;;) {
    service.exit_status = run_unit_once(machine, service, self);
    const bool has_failed = !service.exit_status.empty();
    const std::string text =
        has_failed ? "Main process exited, code=exited, status=" + service.exit_status : "Deactivated successfully.";
    const std::string remains = unit_setting(service.unit, "RemainAfterExit");
    if (!has_failed && (remains == "yes" || remains == "true")) {
      enter_state(service, ServiceState::kActive, self.wall());
      return 0;
    }
    machine.log(service, kUnitManager, service.name + ".service: " + text, has_failed);
    const std::string restart = unit_setting(service.unit, "Restart");
    const bool restarts = restart == "always" || (restart == "on-failure" && has_failed);
    enter_state(service, restarts ? ServiceState::kStarting : ServiceState::kInactive, self.wall());
    if (!restarts) return 0;
    self.sleep(std::max(sleep_length(unit_setting(service.unit, "RestartSec")).value_or(0s), kLeastRestartDelay));
  }
}

}  // namespace

Words service_names(Machine& machine) {
  std::set<std::string> names = {machine.kubelet().name, machine.containerd().name};
  for (const auto& [name, service] : machine.other_services) {
    if (service.state != ServiceState::kInactive) names.insert(name);
  }
  for (const char* path : {"/etc/systemd/system", "/usr/lib/systemd/system"}) {
    const auto folder = machine.system->files->find(path);
    for (const auto& [name, file] : folder ? folder->entries() : File::Entries()) {
      if (name.ends_with(".service") && names.size() < kMaxNodeConfigFiles) names.insert(service_name(name));
    }
  }
  return {names.begin(), names.end()};
}

SystemService* find_service(Machine& machine, const std::string& name) {
  const auto own = std::ranges::find(machine.services, name, &SystemService::name);
  if (own != machine.services.end() && own->unit.empty()) own->unit = loaded_unit(*machine.system->files, name);
  if (own != machine.services.end()) return own->unit.empty() ? nullptr : &*own;
  if (name.contains('/')) return nullptr;
  auto& others = machine.other_services;
  const auto known = others.find(name);
  if (known != others.end() && !known->second.unit.empty()) return &known->second;
  UnitFiles unit = loaded_unit(*machine.system->files, name);
  if (unit.empty() || (known == others.end() && others.size() >= kMaxNodeConfigFiles)) return nullptr;
  if (known == others.end()) others[name].state = ServiceState::kInactive;
  others[name].name = name;
  others[name].unit = std::move(unit);
  return &others[name];
}

bool is_masked(FileSystem& files, const std::string& name) {
  const auto link = files.find("/etc/systemd/system/" + name + ".service", false);
  return link && link->kind == File::Kind::kLink && link->text() == "/dev/null";
}

std::string enabling_link(const std::string& name) {
  return "/etc/systemd/system/multi-user.target.wants/" + name + ".service";
}

void start_service(Machine& machine, SystemService& service) {
  if (is_built_in(machine, service)) return machine.start(service);
  if (service.state != ServiceState::kInactive) return;
  service.process =
      machine.system->spawn([&machine, &service](Process& self) { return supervise_unit(machine, service, self); });
  service.exit_status = service.process ? "" : "1/FAILURE";
  if (service.process) enter_state(service, ServiceState::kStarting, service.process->wall());
}

void stop_service(Machine& machine, SystemService& service) {
  if (is_built_in(machine, service)) return machine.stop(service);
  if (const auto process = std::exchange(service.process, nullptr)) machine.system->signal(*process->session, SIGKILL);
  if (service.state == ServiceState::kInactive) return;
  machine.log(service, kUnitManager, "Stopped " + service.title() + ".");
  enter_state(service, ServiceState::kInactive, machine.system->kernel.clock.wall());
  service.exit_status.clear();
}

void start_enabled_units(Machine& machine) {
  FileSystem& files = *machine.system->files;
  for (const auto& name : service_names(machine)) {
    if (!files.find(enabling_link(name)) || is_masked(files, name)) continue;
    SystemService* service = find_service(machine, name);
    if (service && !is_built_in(machine, *service)) start_service(machine, *service);
  }
}

}  // namespace kubeloop::kubelet_sim
