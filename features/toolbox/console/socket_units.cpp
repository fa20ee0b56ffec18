// A socket unit is read from its files at each use, so it needs no daemon-reload.
#include "features/toolbox/console/socket_units.hpp"

#include <fmt/format.h>

#include <charconv>
#include <tuple>

#include "features/toolbox/console/other_units.hpp"
#include "features/toolbox/console/tools.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

Words paths_of_socket(const std::string& path) {
  if (path.starts_with("/run/")) return {path, "/var" + path};
  if (path.starts_with("/var/run/")) return {path, path.substr(path.find("/run/"))};
  return {path};
}

}  // namespace

void make_socket_file(FileSystem& files, const std::string& path, std::int64_t user, std::int64_t group, int mode) {
  remove_socket_file(files, path);
  File& root = *files.find("/");
  const auto socket = root.add(path, File::Kind::kRegular);
  socket->user = user;
  socket->group = group;
  socket->mode = mode;
  for (const auto& other : paths_of_socket(path))
    root.add(absolute_path(other, ".."), File::Kind::kFolder)->entries()[std::string(base_name(other))] = socket;
}

void remove_socket_file(FileSystem& files, const std::string& path) {
  for (const auto& one : paths_of_socket(path)) {
    const auto file = files.find(one, false);
    if (file && !file->is_folder()) std::ignore = files.remove(one, Credentials());
  }
}

std::optional<std::int64_t> find_group_id(FileSystem& files, std::string_view name) {
  const std::string table = node_file_text(files, "/etc/group");
  for (const auto line : split(table, '\n')) {
    const auto cells = split(line, ':');
    if (cells.size() > 2 && cells[0] == name) return whole_number(cells[2]);
  }
  return parse_number<std::int64_t>(name);
}

std::string open_socket_unit(FileSystem& files, const std::string& name) {
  constexpr int kOctal = 8;
  const UnitFiles unit = read_unit(files, name, ".socket");
  std::string path = unit_setting(unit, "ListenStream");
  if (!path.starts_with('/')) return "";
  if (files.find(path)) return path;
  const std::string mode_text = unit_setting(unit, "SocketMode");
  int mode = 0666;
  std::from_chars(mode_text.data(), mode_text.data() + mode_text.size(), mode, kOctal);
  const auto user = find_account(files, unit_setting(unit, "SocketUser"));
  make_socket_file(files, path, user ? user->credentials.user : 0,
                   find_group_id(files, unit_setting(unit, "SocketGroup")).value_or(0), mode & 0777);
  return path;
}

std::optional<int> run_socket_command(Machine& machine, Shell& shell, const CommandLine& options,
                                      const std::string& unit) {
  constexpr int kNotActive = 3;
  FileSystem& files = *machine.system->files;
  const std::string& verb = options.operands[0];
  const std::string name = unit.substr(0, unit.rfind('.'));
  const UnitFiles texts = unit.ends_with(".socket") ? read_unit(files, name, ".socket") : UnitFiles();
  const std::string path = unit_setting(texts, "ListenStream");
  if (!path.starts_with('/')) return std::nullopt;
  if (verb == "cat") {
    for (const auto& [file, text] : texts) shell.print(fmt::format("# {}\n{}", file, text));
    return 0;
  }
  if (verb == "status" || verb == "is-active") {
    const std::string state = files.find(path) ? "active" : "inactive";
    if (verb == "status") {
      shell.print(fmt::format("● {} - {}\n     Loaded: loaded ({})\n     Active: {}\n     Listen: {} (Stream)\n", unit,
                              unit_setting(texts, "Description"), texts[0].first, state, path));
    } else if (!options.has('q')) {
      shell.print(state + "\n");
    }
    return files.find(path) ? 0 : kNotActive;
  }
  if (verb != "start" && verb != "stop" && verb != "restart") refuse_unknown(shell, "systemctl", verb + " for " + unit);
  const SystemService* service = find_service(machine, name);
  const bool is_running = service != nullptr && service->is_active();
  if (verb != "start") remove_socket_file(files, path);
  if (verb != "stop") open_socket_unit(files, name);
  return is_running && verb != "start" ? run_systemctl(machine, shell, {"systemctl", verb, name}) : 0;
}

}  // namespace kubeloop::kubelet_sim
