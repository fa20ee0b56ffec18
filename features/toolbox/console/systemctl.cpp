// `systemctl` on a node: shows, starts and stops its services, with the output and exit codes of systemd.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "features/toolbox/console/other_units.hpp"
#include "features/toolbox/console/socket_units.hpp"
#include "features/toolbox/console/tools.hpp"
#include "libs/api/time.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/patterns.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr Duration kSystemdJob = 100ms;  // to start or stop a service
constexpr int kUnitNotActive = 3, kUnitUnknown = 4, kUnitNotInstalled = 5;
constexpr std::size_t kStatusJournalLines = 10;
constexpr std::string_view kOtherUnitVerbs =
    "edit get-default halt is-system-running isolate kill link list-dependencies list-jobs list-sockets list-timers "
    "poweroff preset reboot reset-failed set-default set-environment set-property "
    "show-environment";

// Patterns for the settings that are simulated, or that change nothing here.
constexpr std::string_view kAcceptedUnitSettings =
    "*Accounting After Before Delegate Description Documentation Environment EnvironmentFile ExecReload ExecStart "
    "Group=root KillMode Limit* OOMScoreAdjust RemainAfterExit Restart RestartSec Standard*=journal StartLimit* "
    "TasksMax Timeout* Type User=root WantedBy Wants=*.target";
// The service itself runs the same without them.
constexpr std::string_view kUnitDependencies = "BindsTo PartOf RequiredBy Requires Upholds Wants";

// The names of all others in the text of a unit.
std::set<std::string_view> idle_unit_settings(std::string_view text) {
  std::set<std::string_view> names;
  bool is_continued = false;
  for (const auto line : split(text, '\n')) {
    const auto name = trim(line.substr(0, line.find('=')));
    const bool is_setting = !is_continued && line.contains('=') && name.find_first_of("#;") != 0;
    const auto fits = [&](std::string_view pattern) {
      return matches_pattern(pattern, pattern.contains('=') ? trim(line) : name);
    };
    if (is_setting && std::ranges::none_of(split(kAcceptedUnitSettings, ' '), fits)) names.insert(name);
    is_continued = line.ends_with('\\');
  }
  return names;
}

// Units that only load files into the kernel, with a script that does the same. They can be restarted, but not shown.
const std::map<std::string, std::string> kLoaderUnits = {
    {"apparmor", "find /etc/apparmor.d -maxdepth 1 -type f ! -name '.*' ! -name '*~' | xargs -r apparmor_parser -r"},
    {"systemd-modules-load", "grep -hs '^ *[^#; ]' /etc/modules /etc/modules-load.d/*.conf | xargs -r modprobe -a"},
    {"systemd-sysctl", "sysctl --system > /dev/null"}};

int reload_into_kernel(Shell& shell, const std::string& verb, const std::string& name) {
  if (verb.ends_with("restart") || (verb == "reload" && name == "apparmor"))
    return std::min(shell.run({"sh", "-c", kLoaderUnits.at(name)}), 1);
  return shell.fail(fmt::format("kubeloop: {}.service is not simulated, except for `systemctl restart`", name));
}

// The state, and the detail that systemd shows after it.
std::pair<std::string, std::string> unit_state(const SystemService& service) {
  const bool is_oneshot = unit_setting(service.unit, "Type") == "oneshot", has_failed = !service.exit_status.empty();
  if (service.is_active()) return {"active", is_oneshot ? "exited" : "running"};
  if (service.state == SystemService::State::kStarting)
    return {"activating", is_oneshot && !has_failed ? "start" : "auto-restart"};
  if (has_failed) return {"failed", "failed"};
  return {"inactive", "dead"};
}

std::string unit_file_state(FileSystem& files, const std::string& name) {
  if (is_masked(files, name)) return "masked";
  return files.find(enabling_link(name), false) ? "enabled" : "disabled";
}

// The jobs of one command line. As with systemd, all are queued at once and go on without the caller, which only waits.
struct QueuedJobs {
  Duration longest{};
  std::vector<const SystemService*> starting;

  // As with systemd, a start succeeds even if the program exits at once, unless its type is oneshot or notify.
  int wait(Shell& shell) const {
    if (longest > 0s) shell.process().sleep(longest);
    int code = 0;
    for (const SystemService* service : starting) {
      while (unit_state(*service).second == "start") shell.process().sleep(kSystemdJob);
      const std::string type = unit_setting(service->unit, "Type");
      if ((type != "oneshot" && type != "notify") || service->exit_status.empty()) continue;
      code = shell.fail(
          fmt::format("Job for {}.service failed because the control process exited with error code.", service->name));
    }
    return code;
  }
};

// One verb applied to one service.
struct UnitCommand {
  Machine& machine;
  Shell& shell;
  const CommandLine& options;
  SystemService& service;
  QueuedJobs& jobs;

  FileSystem& files() const { return *machine.system->files; }
  std::string link() const { return enabling_link(service.name); }
  std::string own_file() const { return "/etc/systemd/system/" + service.name + ".service"; }
  bool has_link() const { return files().find(link(), false) != nullptr; }
  int answer(const std::string& word, int code) {
    if (!options.has('q')) shell.print(word + "\n");
    return code;
  }
  void warn_of_changes() {
    if (is_masked(files(), service.name) || read_unit(files(), service.name) == service.unit) return;
    shell.fail(
        fmt::format("Warning: The unit file, source configuration file or drop-ins of {}.service changed on disk. "
                    "Run 'systemctl daemon-reload' to reload units.",
                    service.name));
  }

  // Only in the administrator's own files: those of packages need no such setting here.
  bool refuses_other_settings() {
    std::set<std::string_view> names;
    for (const auto& [path, text] : service.unit) {
      if (path.starts_with("/etc/")) names.merge(idle_unit_settings(text));
    }
    bool refuses = false;
    for (const auto name : names) {
      const bool is_dependency = std::ranges::count(split(kUnitDependencies, ' '), name) > 0;
      shell.fail(fmt::format("kubeloop: {} is not simulated; {}", name,
                             is_dependency ? "start the other unit yourself" : "remove it from the unit"));
      refuses |= !is_dependency;
    }
    return refuses;
  }

  int refuse_masked(std::string_view verb) {
    return shell.fail(fmt::format("Failed to {0} {1}.service: Unit {1}.service is masked.", verb, service.name));
  }

  int start_after(Duration delay) {
    start_service(machine, service);
    if (delay > 0s) {
      service.starts_at = shell.process().now() + delay;
      if (service.process) service.process->run_at(service.starts_at);
    }
    warn_of_changes();
    if (options.has("no-block")) return 0;
    jobs.longest = std::max(jobs.longest, delay + kSystemdJob);
    jobs.starting.push_back(&service);
    return 0;
  }
  int start() {
    if (is_masked(files(), service.name)) return refuse_masked("start");
    return refuses_other_settings() ? 1 : start_after(0s);
  }
  int stop() {
    stop_service(machine, service);
    jobs.longest = std::max(jobs.longest, kSystemdJob);
    return 0;
  }
  int restart() {
    if (is_masked(files(), service.name)) return refuse_masked("restart");
    if (refuses_other_settings()) return 1;
    stop();
    return start_after(kSystemdJob);
  }
  int try_restart() { return service.is_active() ? restart() : 0; }
  int reload() { return not_simulated(shell); }
  // The administrator's own unit file stays, unless a package has one too.
  int revert() {
    Words paths = {own_file() + ".d"};
    if (files().find("/usr/lib/systemd/system/" + service.name + ".service")) paths.push_back(own_file());
    for (const std::string& path : paths) {
      if (files().find(path, false) && shell.run({"rm", "-r", path}) == 0) shell.fail("Removed \"" + path + "\".");
    }
    if (auto unit = read_unit(files(), service.name); !unit.empty()) service.unit = std::move(unit);
    return 0;
  }
  int mask() {
    if (!is_masked(files(), service.name)) {
      if (files().find(own_file(), false))
        return shell.fail(fmt::format("Failed to mask unit: File {} already exists.", own_file()));
      files().find("/")->add(own_file(), File::Kind::kLink, "/dev/null");
      shell.fail(fmt::format("Created symlink {} → /dev/null.", own_file()));
    }
    return options.has("now") ? stop() : 0;
  }
  int unmask() {
    if (!is_masked(files(), service.name) || !files().remove(own_file(), Credentials())) return 0;
    service.unit = read_unit(files(), service.name);
    return shell.fail(fmt::format("Removed \"{}\".", own_file()), 0);
  }
  int show() {
    const auto [state, detail] = unit_state(service);
    const std::pair<std::string_view, std::string> properties[] = {
        {"Id", service.name + ".service"},
        {"Description", unit_setting(service.unit, "Description")},
        {"MainPID", std::to_string(detail == "running" ? service.pid : 0)},
        {"LoadState", is_masked(files(), service.name) ? "masked" : "loaded"},
        {"ActiveState", state},
        {"SubState", detail},
        {"FragmentPath", service.unit[0].first},
        {"UnitFileState", unit_file_state(files(), service.name)}};
    const std::string wanted = fmt::format("{}", fmt::join(options.values('p'), ","));
    for (const auto name : split(wanted, ',')) {
      if (!name.empty() && std::ranges::none_of(properties, [&](const auto& one) { return one.first == name; }))
        refuse_unknown(shell, "systemctl", fmt::format("the property {}", name));
    }
    for (const auto& [name, value] : properties) {
      if (wanted.empty() || std::ranges::count(split(wanted, ','), name) > 0)
        shell.print(options.has("value") ? value + "\n" : fmt::format("{}={}\n", name, value));
    }
    return 0;
  }
  int enable() {
    if (is_masked(files(), service.name)) return refuse_masked("enable");
    if (!has_link()) {
      files().find("/")->add(link(), File::Kind::kLink, service.unit[0].first);
      shell.fail(fmt::format("Created symlink {} → {}.", link(), service.unit[0].first));
    }
    return options.has("now") ? start() : 0;
  }
  int disable() {
    if (files().remove(link(), Credentials())) shell.fail(fmt::format("Removed \"{}\".", link()));
    return options.has("now") ? stop() : 0;
  }
  int reenable() { return disable(), enable(); }
  int is_active() { return answer(unit_state(service).first, service.is_active() ? 0 : kUnitNotActive); }
  int is_failed() { return answer(unit_state(service).first, unit_state(service).first == "failed" ? 0 : 1); }
  int is_enabled() {
    const std::string state = unit_file_state(files(), service.name);
    return answer(state, state == "enabled" ? 0 : 1);
  }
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
                    service.title(), service.unit[0].first, unit_file_state(files(), service.name));
    for (std::size_t i = 1; i < service.unit.size(); ++i) {
      const std::string& path = service.unit[i].first;
      text += fmt::format("    Drop-In: {}\n             └─{}\n", absolute_path(path, ".."), base_name(path));
    }
    text += fmt::format("     Active: {}{}{}", state, state == detail ? "" : " (" + detail + ")",
                        has_failed ? " (Result: exit-code)" : "");
    if (service.since != WallTime()) {
      text += fmt::format(" since {}; {} ago", node_time_text(service.since, "%a %F %T UTC"),
                          api::human_duration(shell.process().wall() - service.since));
    }
    text += "\n";
    if (has_failed) {
      text += fmt::format("    Process: {} ExecStart={} (code=exited, status={})\n", service.pid,
                          unit_setting(service.unit, "ExecStart"), service.exit_status);
    } else if (detail == "running") {
      text += fmt::format("   Main PID: {0} ({1})\n     CGroup: /system.slice/{1}.service\n             └─{0} {2}\n",
                          service.pid, service.name, fmt::join(service.command, " "));
    }
    warn_of_changes();
    shell.print(text + "\n");
    print_journal_of(machine, shell, service.name,
                     options.has('n') ? byte_count(options.value('n')) : kStatusJournalLines);
    return state == "active" ? 0 : kUnitNotActive;
  }
};

const std::map<std::string, int (UnitCommand::*)()> kUnitVerbs = {{"status", &UnitCommand::status},
                                                                  {"start", &UnitCommand::start},
                                                                  {"stop", &UnitCommand::stop},
                                                                  {"restart", &UnitCommand::restart},
                                                                  {"try-restart", &UnitCommand::try_restart},
                                                                  {"reload-or-restart", &UnitCommand::restart},
                                                                  {"reload", &UnitCommand::reload},
                                                                  {"revert", &UnitCommand::revert},
                                                                  {"enable", &UnitCommand::enable},
                                                                  {"disable", &UnitCommand::disable},
                                                                  {"reenable", &UnitCommand::reenable},
                                                                  {"is-active", &UnitCommand::is_active},
                                                                  {"is-enabled", &UnitCommand::is_enabled},
                                                                  {"is-failed", &UnitCommand::is_failed},
                                                                  {"mask", &UnitCommand::mask},
                                                                  {"unmask", &UnitCommand::unmask},
                                                                  {"show", &UnitCommand::show},
                                                                  {"cat", &UnitCommand::cat}};

// `patterns` are those of the command line.
bool is_listed_unit(const Words& patterns, const std::string& name) {
  return patterns.size() < 2 || std::any_of(
                                    patterns.begin() + 1, patterns.end(),
                                    [&](const auto& one) { return matches_pattern(one, name + ".service"); });
}

int list_units(Machine& machine, Shell& shell, const CommandLine& options) {
  const bool lists_files = !options.operands.empty() && options.operands[0] == "list-unit-files";
  const std::string states = options.has("failed") ? "failed" : options.value("state");
  std::vector<Words> rows = {lists_files ? Words{"UNIT FILE", "STATE", "PRESET"}
                                         : Words{"UNIT", "LOAD", "ACTIVE", "SUB", "DESCRIPTION"}};
  if (options.has("no-legend")) rows.clear();
  for (const auto& name : service_names(machine)) {
    shell.take_step();
    const SystemService* service = find_service(machine, name);
    if (!is_listed_unit(options.operands, name) || (!service && !lists_files)) continue;
    Words row{name + ".service", unit_file_state(*machine.system->files, name), "enabled"};
    if (!lists_files) {
      const auto [state, detail] = unit_state(*service);
      if (state == "inactive" && machine.other_services.contains(name) && !options.has('a') && states.empty()) continue;
      row = {name + ".service", "loaded", state, detail, unit_setting(service->unit, "Description")};
    }
    const auto is_state = [&](std::string_view state) {
      return std::find(row.begin(), row.end() - 1, state) != row.end() - 1;
    };
    if (states.empty() || std::ranges::any_of(split(states, ','), is_state)) rows.push_back(std::move(row));
  }
  shell.print(aligned_rows(rows));
  return 0;
}

// A masked unit keeps what was loaded, so that it can still be stopped and unmasked.
void reload_units(Machine& machine) {
  const auto reload = [&](SystemService& service) {
    if (!is_masked(*machine.system->files, service.name))
      service.unit = read_unit(*machine.system->files, service.name);
  };
  std::ranges::for_each(machine.services, reload);
  for (auto& [name, service] : machine.other_services) {
    const UnitFiles before = service.unit;
    reload(service);
    if (service.unit.empty() && service.state != SystemService::State::kInactive) service.unit = before;
  }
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
  const CommandLine options(shell, line);
  const Words& words = options.operands;
  if (words.empty() || words[0] == "list-units" || words[0] == "list-unit-files" || words == Words{"status"})
    return list_units(machine, shell, options);
  const bool only_reads =
      words[0] == "status" || words[0] == "cat" || words[0] == "show" || words[0].starts_with("is-");
  if (!only_reads && !is_root(shell))
    return shell.fail("Failed to " + words[0] + ": Interactive authentication required.");
  if (words[0] == "daemon-reload" || words[0] == "daemon-reexec") return reload_units(machine), 0;
  const auto verb = kUnitVerbs.find(words[0]);
  if (std::ranges::count(split(kOtherUnitVerbs, ' '), words[0]) > 0) return not_simulated(shell);
  if (verb == kUnitVerbs.end()) return shell.fail(fmt::format("Unknown command verb {}.", words[0]));
  if (words.size() == 1) return shell.fail("Too few arguments.");
  int code = 0;
  QueuedJobs jobs;
  for (std::size_t i = 1; i < words.size() && shell.take_step(); ++i) {
    if (const auto result = run_socket_command(machine, shell, options, words[i])) {
      code = std::max(code, *result);
      continue;
    }
    const auto is_its_type = [&unit = words[i]](std::string_view type) { return unit.ends_with(type); };
    if (std::ranges::any_of(split(".mount .path .slice .socket .swap .target .timer", ' '), is_its_type))
      refuse_unknown(shell, "systemctl", "the unit " + words[i]);
    const std::string name = service_name(words[i]);
    SystemService* service = find_service(machine, name);
    if (!service && kLoaderUnits.contains(name)) {
      code = std::max(code, reload_into_kernel(shell, words[0], name));
      continue;
    }
    if (!service && name == "ssh") refuse_unknown(shell, "systemctl", "the unit " + words[i]);
    SystemService absent{.name = name, .state = SystemService::State::kInactive};
    if (!service && words[0].ends_with("mask") && !name.contains('/')) {
      shell.fail(fmt::format("Unit {}.service does not exist, proceeding anyway.", name));
      service = &absent;
    }
    code = std::max(code, service ? std::invoke(verb->second, UnitCommand{machine, shell, options, *service, jobs})
                                  : refuse_unit(shell, words[0], name));
  }
  return std::max(code, jobs.wait(shell));
}

}  // namespace kubeloop::kubelet_sim
