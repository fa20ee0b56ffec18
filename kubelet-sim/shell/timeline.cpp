// Chooses the command line of a container and plays it.
#include "kubelet-sim/shell/timeline.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "kubelet-sim/shell/shell.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// Replaces "$(NAME)" where the name is known.
std::string with_variables(std::string_view text, const std::map<std::string, std::string, std::less<>>& variables) {
  constexpr std::size_t kMost = 1 << 16;  // variables that contain each other twice grow fast
  std::string result;
  while (result.size() < kMost) {
    auto from = std::min(text.find("$("), text.size()), to = text.find(')', from);
    if (to == std::string_view::npos) break;
    auto known = variables.find(text.substr(from + 2, to - from - 2));
    result += text.substr(0, from);
    result += known == variables.end() ? text.substr(from, to + 1 - from) : std::string_view(known->second);
    text.remove_prefix(to + 1);
  }
  result += text;
  return result;
}

// The kubelet does so in commands and arguments.
std::string with_variables(const std::string& word, const api::Container& container) {
  return word.contains("$(") ? with_variables(word, variables_of(container)) : word;
}

void append(Words& line, const Words& words, const api::Container& container) {
  for (const auto& word : words) line.push_back(with_variables(word, container));
}

std::string start_error_of(const std::string& program) {
  return fmt::format(
      "failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: "
      "unable to start container process: error during container init: exec: \"{}\": {}",
      program,
      program.find('/') == std::string::npos ? "executable file not found in $PATH"
                                             : "stat " + program + ": no such file or directory");
}

}  // namespace

// A variable's value may contain those that stand before it.
std::map<std::string, std::string, std::less<>> variables_of(const api::Container& container) {
  std::map<std::string, std::string, std::less<>> variables;
  for (const auto& one : container.env) variables[one.name] = with_variables(one.value, variables);
  return variables;
}

Duration Timeline::in_first_round(Duration at) const {
  if (cycle <= Duration(0) || at < cycle_from + cycle) return at;
  return cycle_from + (at - cycle_from) % cycle;
}

const FileChange* Timeline::file_at(std::string_view path, Duration at) const {
  const FileChange* last = nullptr;
  Duration last_at{};
  auto take = [&](const FileChange& change, Duration time) {
    if (change.path != path || time > at || (last && time < last_at)) return;
    last = &change;
    last_at = time;
  };
  // What happens in the last round that is listed comes again in each later one.
  Duration repeated_from = Duration::max();
  if (cycle > Duration(0)) {
    auto rounds = files.empty() ? 0 : std::max<std::int64_t>((files.back().at - cycle_from) / cycle, 0);
    repeated_from = cycle_from + rounds * cycle;
  }
  for (const auto& change : files) {
    bool is_repeated = change.at >= repeated_from && change.at <= at;
    take(change, is_repeated ? at - (at - change.at) % cycle : change.at);
  }
  for (const auto& change : files_by_others) take(change, change.at);
  return last;
}

int http_status(const std::vector<Listener>& listeners, std::int64_t port, std::string_view path, Duration at) {
  int status = 0;
  path = path.substr(0, path.find('?'));
  if (path.empty()) path = "/";
  for (const auto& listener : listeners) {
    if (listener.from > at || (listener.served.port != 0 && listener.served.port != port)) continue;
    if (listener.sick_from <= at) return 500;
    const auto& paths = listener.served.paths;
    auto answers = [&](std::string_view one) { return one == "*" || one == path; };
    if (std::ranges::any_of(paths, answers)) return 200;
    status = std::max(status, paths.empty() ? 1 : 404);
  }
  return status;
}

ContainerCommand command_of(const api::Container& container, const KnownImage* image) {
  ContainerCommand result;
  if (!container.command.empty()) {
    append(result.line, container.command, container);
    append(result.line, container.args, container);
    return result;
  }
  if (!image || (image->entrypoint.empty() && image->command.empty())) {
    // Nobody knows what it runs. Arguments that are a usual command are probably run as such.
    bool is_command = !container.args.empty() && is_usual_program(base_name(container.args[0]));
    if (!is_command) result.line.push_back("/app");
    append(result.line, container.args, container);
    return result;
  }
  result.line = image->entrypoint;
  result.is_by_script = image->runs_arguments;
  if (container.args.empty()) {
    result.line.insert(result.line.end(), image->command.begin(), image->command.end());
    return result;
  }
  const std::string& first = container.args[0];
  bool is_for_server =
      first.starts_with('-') || first.ends_with(".conf") || (image->adds_program && !image->has_program(first));
  if (image->runs_arguments && is_for_server && !image->command.empty()) result.line.push_back(image->command[0]);
  append(result.line, container.args, container);
  return result;
}

Timeline play_command(const std::vector<std::string>& line, const Surroundings& around) {
  Timeline timeline;
  if (line.empty()) return timeline;
  bool has_installed = around.main && around.main->has_installed;
  if (around.image && !has_installed && !around.image->has_program(line[0])) {
    // It may be a file of a volume, or one that the container has written.
    Shell files(around, "");
    if (line[0].find('/') == std::string::npos || !files.has_added_file(line[0])) {
      timeline.start_error = start_error_of(line[0]);
      timeline.exit_code = 128;
      return timeline;
    }
  }
  return Shell(around, std::string(base_name(line[0]))).play_line(line);
}

Timeline play_typed(std::string_view line, const std::string& shell, const Surroundings& around, ShellState& state) {
  return Shell(around, shell).play_typed(line, state);
}

Timeline play_container(const Surroundings& around) {
  auto command = command_of(*around.container, around.image);
  if (!command.is_by_script) return play_command(command.line, around);
  return Shell(around, "/docker-entrypoint.sh: exec").play_line(command.line);
}

std::vector<Listener> listeners_beside(const api::Pod& pod, const api::Container& container, bool only_earlier) {
  std::vector<Listener> found;
  for (const auto& other : pod.spec.containers) {
    if (&other == &container || other.name == container.name) {
      if (only_earlier) break;
      continue;
    }
    Surroundings around;
    around.pod = &pod;
    around.is_alone = true;
    around.container = &other;
    around.image = find_known_image(other.image);
    if (only_earlier && !around.image) continue;
    for (auto& listener : play_container(around).listeners) {
      if (listener.served.port > 0) found.push_back(std::move(listener));
    }
  }
  return found;
}

}  // namespace kubeloop::kubelet_sim
