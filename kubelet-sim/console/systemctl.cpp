// `systemctl` on a node: shows, starts and stops its services, with the output and exit codes of systemd.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "kubelet-sim/console/programs.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr Duration kSystemdJob = 100ms;  // to start or stop a service
constexpr int kUnitNotActive = 3, kUnitUnknown = 4, kUnitNotInstalled = 5;
constexpr std::size_t kStatusJournalLines = 10;

// The state, and the detail that systemd shows after it.
std::pair<std::string, std::string> unit_state(const SystemService& service) {
  if (service.is_active()) return {"active", "running"};
  if (service.state == SystemService::State::kInactive) return {"inactive", "dead"};
  return {"activating", "auto-restart"};
}

// One verb applied to one service.
struct UnitCommand {
  Machine& machine;
  Shell& shell;
  const CommandLine& options;
  SystemService& service;

  FileSystem& files() const { return *machine.system->files; }
  std::string link() const { return "/etc/systemd/system/multi-user.target.wants/" + service.name + ".service"; }
  bool has_link() const { return files().find(link(), false) != nullptr; }
  int answer(const std::string& word, int code) {
    if (!options.has('q')) shell.print(word + "\n");
    return code;
  }
  void warn_of_changes() {
    if (read_unit(files(), service.name) == service.unit) return;
    shell.fail(
        fmt::format("Warning: The unit file, source configuration file or drop-ins of {}.service changed on disk. "
                    "Run 'systemctl daemon-reload' to reload units.",
                    service.name));
  }

  // As with systemd, it succeeds even if the program exits at once.
  int start() {
    machine.start(service);
    warn_of_changes();
    shell.process().sleep(kSystemdJob);
    return 0;
  }
  int stop() {
    machine.stop(service);
    shell.process().sleep(kSystemdJob);
    return 0;
  }
  int restart() {
    stop();
    return start();
  }
  int enable() {
    if (!has_link()) {
      files().find("/")->add(link(), File::Kind::kLink, service.unit[0].first);
      shell.fail(fmt::format("Created symlink {} → {}.", link(), service.unit[0].first));
    }
    return options.has('N') ? start() : 0;
  }
  int disable() {
    if (files().remove(link(), Credentials())) shell.fail(fmt::format("Removed \"{}\".", link()));
    return options.has('N') ? stop() : 0;
  }
  int is_active() { return answer(unit_state(service).first, service.is_active() ? 0 : kUnitNotActive); }
  int is_enabled() { return has_link() ? answer("enabled", 0) : answer("disabled", 1); }
  int cat() {
    Words parts;
    for (const auto& [path, text] : read_unit(files(), service.name)) parts.push_back("# " + path + "\n" + text);
    shell.print(fmt::format("{}", fmt::join(parts, "\n")));
    return 0;
  }
  int status() {
    const auto [state, detail] = unit_state(service);
    const bool has_failed = !service.exit_status.empty();
    std::string text =
        fmt::format("{} {}\n     Loaded: loaded ({}; {}; preset: enabled)\n", state == "inactive" ? "○" : "●",
                    service.title(), service.unit[0].first, has_link() ? "enabled" : "disabled");
    for (std::size_t i = 1; i < service.unit.size(); ++i) {
      const std::string& path = service.unit[i].first;
      text += fmt::format("    Drop-In: {}\n             └─{}\n", absolute_path(path, ".."), base_name(path));
    }
    text += fmt::format("     Active: {} ({}){} since {}; {} ago\n", state, detail,
                        has_failed ? " (Result: exit-code)" : "", node_time_text(service.since, "%a %F %T UTC"),
                        api::human_duration(shell.process().wall() - service.since));
    if (has_failed) {
      text += fmt::format("    Process: {} ExecStart={} (code=exited, status={})\n", service.pid,
                          unit_setting(service.unit, "ExecStart"), service.exit_status);
    } else if (service.is_active()) {
      text += fmt::format("   Main PID: {0} ({1})\n     CGroup: /system.slice/{1}.service\n             └─{0} {2}\n",
                          service.pid, service.name, fmt::join(service.command, " "));
    }
    warn_of_changes();
    shell.print(text + "\n");
    print_journal_of(machine, shell, service.name, kStatusJournalLines);
    return state == "active" ? 0 : kUnitNotActive;
  }
};

const std::map<std::string, int (UnitCommand::*)()> kUnitVerbs = {{"status", &UnitCommand::status},
                                                                  {"start", &UnitCommand::start},
                                                                  {"stop", &UnitCommand::stop},
                                                                  {"restart", &UnitCommand::restart},
                                                                  {"enable", &UnitCommand::enable},
                                                                  {"disable", &UnitCommand::disable},
                                                                  {"is-active", &UnitCommand::is_active},
                                                                  {"is-enabled", &UnitCommand::is_enabled},
                                                                  {"cat", &UnitCommand::cat}};

int list_units(const Machine& machine, Shell& shell) {
  std::vector<Words> rows = {{"UNIT", "LOAD", "ACTIVE", "SUB", "DESCRIPTION"}};
  for (const auto& service : machine.services) {
    const auto [state, detail] = unit_state(service);
    rows.push_back({service.name + ".service", service.unit.empty() ? "not-found" : "loaded", state, detail,
                    unit_setting(service.unit, "Description")});
  }
  shell.print(aligned_rows(rows));
  return 0;
}

int refuse_unit(Shell& shell, const std::string& verb, const std::string& name) {
  if (verb == "status") return shell.fail(fmt::format("Unit {}.service could not be found.", name), kUnitUnknown);
  if (verb != "is-active") {
    return shell.fail(fmt::format("Failed to {0} {1}.service: Unit {1}.service not found.", verb, name),
                      kUnitNotInstalled);
  }
  shell.print("inactive\n");
  return kUnitNotActive;
}

}  // namespace

int run_systemctl(Machine& machine, Shell& shell, const Words& line) {
  const auto options = read_node_options(line, "nt", {{"--now", 'N'}, {"--quiet", 'q'}, {"--type", 't'}});
  const Words& words = options.operands;
  if (words.empty() || words[0] == "list-units" || words == Words{"status"}) return list_units(machine, shell);
  if (words[0] == "daemon-reload" || words[0] == "daemon-reexec") {
    for (auto& service : machine.services) service.unit = read_unit(*machine.system->files, service.name);
    return 0;
  }
  const auto verb = kUnitVerbs.find(words[0]);
  if (verb == kUnitVerbs.end()) return shell.fail(fmt::format("Unknown command verb {}.", words[0]));
  if (words.size() == 1) return shell.fail("Too few arguments.");
  int code = 0;
  for (std::size_t i = 1; i < words.size() && shell.take_step(); ++i) {
    const std::string name = service_name(words[i]);
    const auto service = std::ranges::find(machine.services, name, &SystemService::name);
    const bool is_known = service != machine.services.end() && !service->unit.empty();
    code = std::max(code, is_known ? std::invoke(verb->second, UnitCommand{machine, shell, options, *service})
                                   : refuse_unit(shell, words[0], name));
  }
  return code;
}

}  // namespace kubeloop::kubelet_sim
