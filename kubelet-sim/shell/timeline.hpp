// What happens in a container while a command runs in it, as data: a command line in, a timeline of its effects out.
// Nothing is executed: a small shell (shell.hpp) that knows the usual commands of scripts works out what they would do
// and when. Pure functions.
#pragma once
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kubelet-sim/images/catalogue.hpp"
#include "libs/api/views/pod.hpp"
#include "libs/base/time.hpp"

namespace kubeloop::kubelet_sim {

struct PrintedLines {
  Duration at{};  // since the command began, like all times here
  std::string text;
  bool is_error = false;  // printed to stderr
};

struct FileChange {
  Duration at{};
  std::string path;
  bool exists = true;  // false: it was removed
  std::string text;
  bool is_folder = false;
};

struct Listener {
  Duration from{};
  ServedPort served;
  Duration sick_from = Duration::max();  // from then on, HTTP requests get 500
};

struct Timeline {
  std::vector<PrintedLines> printed;
  std::vector<FileChange> files;
  std::vector<FileChange> files_by_others;  // what `kubectl exec` has changed in the container
  std::vector<Listener> listeners;
  std::optional<Duration> ends_at = Duration(0);  // nothing: it runs until it is stopped
  int exit_code = 0;
  std::string start_error;  // the program cannot be started, in the words of the container runtime
  bool handles_sigterm = true;
  std::int64_t memory = 0;     // the most that it takes, in bytes
  Duration memory_at{};        // when it takes that
  Duration cycle_from{};       // it ends in an endless loop: what happened since then comes again and again,
  Duration cycle{};            // always after this time; 0: it does not
  std::string waits_for;       // it waits until this host answers
  bool has_installed = false;  // it has installed programs, so that it contains any

  // The last change of that file until `at`, or null, whoever made it. Endless loops are taken into account.
  const FileChange* file_at(std::string_view path, Duration at) const;
  // The time within the first round of the endless loop that is like `at`.
  Duration in_first_round(Duration at) const;
};

// Where a command runs.
struct Surroundings {
  const KnownImage* image = nullptr;          // null: contains every program
  const api::Pod* pod = nullptr;              // may be null
  const api::Container* container = nullptr;  // its variables, ports and volumes; never null
  bool is_alone = false;                      // leave out what the pod's other containers do
  const Timeline* main = nullptr;             // what the container's own command does; null: this is that command
  Duration main_time{};                       // how long that has run
  WallTime started{};                         // the date when the command begins
  std::optional<Duration> hosts_answer_from;  // when the hosts for which a loop waits begin to answer; nothing: never
  Duration play_until{};                      // an endless loop is played at least until then; else only as needed
  std::string input;                          // what the command can read from stdin
  std::string folder = "/";                   // where the command begins
  // What `kubectl exec` changes while the container's own command runs, which may wait for it. May be null.
  const std::vector<FileChange>* files_by_others = nullptr;
  // The files of volumes whose text is known, by their paths. May be null.
  const std::map<std::string, std::string>* mounted = nullptr;
};

struct ShellScope;

// What a shell remembers between the lines that somebody types into it.
struct ShellState {
  std::map<std::string, std::string> variables;
  int status = 0;                           // of the last command
  bool has_ended = false;                   // by `exit`
  std::string unfinished;                   // lines that need more to be a command: the shell asks for it with "> "
  std::shared_ptr<const ShellScope> scope;  // functions, the folder, options
};

// The HTTP status of a request to a container with these listeners. 0: nobody listens, 1: it does not speak HTTP.
int http_status(const std::vector<Listener>& listeners, std::int64_t port, std::string_view path, Duration at);

// What running a command line does, given as words.
Timeline play_command(const std::vector<std::string>& line, const Surroundings& around);

// What typing a line into a shell ("sh", "bash") does.
Timeline play_typed(std::string_view line, const std::string& shell, const Surroundings& around, ShellState& state);

// The command line of a container: its own command and arguments, else those of the image. Empty when unknown.
struct ContainerCommand {
  std::vector<std::string> line;
  bool is_by_script = false;  // the image's entrypoint runs it, so that a missing program is no start error
};
ContainerCommand command_of(const api::Container& container, const KnownImage* image);

// The listeners of the pod's other containers, all of which have the same address. Only ports that are known are
// listed. `only_earlier`: of those containers that stand before it in the spec and have a known image.
std::vector<Listener> listeners_beside(const api::Pod& pod, const api::Container& container, bool only_earlier);

// What the container's own command does.
Timeline play_container(const Surroundings& around);

}  // namespace kubeloop::kubelet_sim
