// Finds a program by its name, and lets a process become it: a script, a usual command, or any other program.
#include <fmt/format.h>

#include <algorithm>

#include "libs/base/text.hpp"
#include "libs/os/kernel/confinement.hpp"
#include "libs/os/kernel/traced_calls.hpp"
#include "libs/os/shell/alternatives.hpp"
#include "libs/os/shell/commands.hpp"
#include "libs/os/shell/confined_programs.hpp"
#include "libs/os/shell/counted_bytes.hpp"
#include "libs/os/shell/prompt_refusals.hpp"

namespace kubeloop::kubelet_sim {
namespace {

bool is_too_long_for_linux(const Words& line) {
  constexpr std::size_t kMaxArgumentBytes = 128 << 10, kMaxLineBytes = 2 << 20;
  std::size_t bytes = 0;
  return std::ranges::any_of(line, [&](const auto& word) {
    return word.size() > kMaxArgumentBytes || (bytes += word.size() + 1 + sizeof(char*)) > kMaxLineBytes;
  });
}

// Each child gets a copy of it, which no limit counts.
Words shortened_for_ps(const Words& line) {
  constexpr std::size_t kMaxShownBytes = 8192;  // enough for a hardened API server
  Words shown;
  for (std::size_t bytes = 0; shown.size() < line.size() && bytes < kMaxShownBytes; bytes += kBytesOfWord) {
    bytes += shown.emplace_back(line[shown.size()].substr(0, kMaxShownBytes - bytes)).size();
  }
  return shown;
}

// Whether a command has removed that program of the image, or moved it away.
bool is_program_removed(const Container& container, FileSystem& files, std::string_view name) {
  const auto& changed = container.known_paths;
  if (changed.empty()) return false;
  const auto is_gone = [&](const std::string& path) { return changed.contains(path) && !files.find(path); };
  const std::string in_bin = "/bin/" + std::string(name);
  if (is_gone(in_bin) || is_gone("/usr" + in_bin)) return true;
  for (auto path = changed.lower_bound("/opt/"); path != changed.end() && path->starts_with("/opt/"); ++path) {
    if (path->ends_with(in_bin) && !files.is_in_volume(*path) && is_gone(*path)) return true;
  }
  return false;
}

// /bin and /usr/bin each have a file for every program of the image. Both stand for the one that was removed.
std::string locate_replacement(FileSystem& files, std::string_view name, std::string_view folder,
                               std::string_view search) {
  for (auto one : split(name.contains('/') ? "." : search.substr(0, kMaxPathBytes), ':')) {
    std::string path = absolute_path(absolute_path(folder, one), name);
    const auto file = files.find(path);
    if (!file || file->is_folder()) continue;
    const bool is_in_bin = path.starts_with("/bin/") || path.starts_with("/usr/bin/");
    if (!is_in_bin || file->kind != File::Kind::kProgram || !file->text().empty()) return path;
  }
  return "";
}

// A node has its own programs only in /usr/bin. Real ones are also found in /bin, /sbin or /usr/sbin.
std::string path_of_node_program(FileSystem& files, const std::string& path) {
  const std::string folder = absolute_path(path, ".."), usual = absolute_path("/usr/bin", base_name(path));
  if (folder != "/bin" && folder != "/sbin" && folder != "/usr/sbin") return path;
  const auto file = files.find(path);
  const bool is_users = file && (file->kind != File::Kind::kProgram || file->run || !file->text().empty());
  return !is_users && files.find(usual) ? usual : path;
}

// Where a program is: one of the image, or a file. `search` is $PATH. Empty if there is none.
std::string locate_program(const Container& container, FileSystem& files, std::string_view name,
                           std::string_view folder, std::string_view search) {
  const KnownImage* image = container.image;
  const bool is_listed = image && !image->has_every_program && image->has_program(name);
  if (is_listed && is_program_removed(container, files, base_name(name)))
    return locate_replacement(files, name, folder, search);
  if (name.contains('/')) {
    std::string path = absolute_path(folder, name);
    if (container.is_machine) path = path_of_node_program(files, path);
    const bool is_possible = container.has_every_program || (image && image->may_have_program(path));
    if (is_listed || (is_possible && !files.is_in_volume(path)) || files.find(path)) return path;
    const FilePointer& volume = files.mount_of(path).root;
    return volume && volume->guess ? path : "";  // a program that is not simulated may have put it there
  }
  std::string usual = (image && image->programs.contains("busybox") ? "/bin/" : "/usr/bin/") + std::string(name);
  if (is_listed) return usual;
  for (auto one : split(search.substr(0, kMaxPathBytes), ':')) {
    const std::string path = absolute_path(absolute_path(folder, one), name);
    if (const auto file = files.find(path); file && !file->is_folder()) return path;
  }
  return !name.empty() && (container.has_every_program || (image && image->may_have_program(name))) ? usual : "";
}

// The file, unless it is a binary of the image. Most containers never need their files, so it does not look at them if
// it knows the answer.
FilePointer find_script(FileSystem& files, const std::string& path) {
  const auto file = files.is_used() || files.is_in_volume(path) ? files.find(path) : nullptr;
  return file && file->kind != File::Kind::kProgram ? file : nullptr;
}

// After a script has read a file that nobody knows, a name that is no known program may come from there.
bool may_be_function(Shell& shell, const std::string& name, const std::string& path) {
  const Container& container = shell.container();
  if (name.contains('/') || is_usual_program(name) || container.kernel.programs.find_command(name)) return false;
  if (path.empty()) return true;
  const bool is_listed = container.image && container.image->programs.contains(name);
  const bool is_server = &shell.process() == container.main().get() && !container.is_meant_to_end;
  return !is_listed && !is_server && !shell.find_file(path);
}

// The table lists only some programs of most images. One that is run without being listed cannot be checked.
void note_unlisted_program(Shell& shell, const std::string& name, const std::string& path) {
  Container& container = shell.container();
  const KnownImage* image = container.image;
  if (!image || container.has_every_program || container.is_machine || shell.process().files->is_in_volume(path))
    return;
  if (image->has_program(name) || image->programs.contains(base_name(name))) return;
  if (name == "/server" || name.starts_with('-')) return;  // the image's entrypoint is not known
  if (!image->may_have_program(path)) return;  // then a program that is not simulated may have written it
  const std::string text = fmt::format("the image {} is assumed to contain {}", container.image_name, name);
  container.guess(text);
  if (shell.is_in_main_session())
    container.unchecked.try_emplace("command", std::make_shared<const std::string>(text.substr(0, kMaxGuessBytes)));
}

}  // namespace

Process::Body command_body(Words line) {
  return [line = std::move(line)](Process& self) { return line.empty() ? 0 : Shell(self, "sh").exec(line); };
}

std::string exec_error(Container& container, const std::string& program) {
  const auto search = container.variables.find("PATH").value_or("");
  const auto path = locate_program(container, *container.files, program, container.folder, search);
  if (path.empty() && !program.contains('/'))
    return fmt::format("exec: \"{}\": executable file not found in $PATH", program);
  if (path.empty()) return fmt::format("exec: \"{0}\": stat {0}: no such file or directory", program);
  const auto script = find_script(*container.files, path);
  const bool is_denied = script && (script->is_folder() || !script->allows(container.credentials, File::kExecute));
  return is_denied ? fmt::format("exec: \"{}\": permission denied", program) : "";
}

std::string Shell::program_path(std::string_view name) const {
  scan(100 + name.size());
  return locate_program(container(), *process_->files, name, scope_.folder, variable("PATH"));
}

int Shell::exec(const Words& line) {
  descend();
  const std::string& name = line.at(0);
  const std::string path = program_path(name);
  if (container().has_unknown_functions && may_be_function(*this, name, path)) {
    assume_program(*process_, name + " is assumed to be a function that succeeds");
    return 0;
  }
  if (path.empty()) {
    if (name.contains('/')) doubt_absence(*process_, absolute(name));
    const bool is_prose = name[0] >= 'A' && name[0] <= 'Z';  // a real machine has no such program either
    if (container().is_machine && !name.contains('/') && !is_prose)
      process_->session->note_gap(name + ": command not found");
    const char* problem = kind_ != ShellKind::kBash ? "not found"
                          : name.contains('/')      ? kNoSuchFile.data()
                                                    : "command not found";
    fail(fmt::format("{}{}: {}", error_prefix(), name, problem));
    const StreamPointer errors = process_->streams[2];
    if (container().is_machine && !name.contains('/') && errors && errors->is_terminal)
      fail("kubeloop: " + alternative_to(line, container().kernel.network() != nullptr));
    return 127;
  }
  const auto script = find_script(*process_->files, path);
  const bool is_confined = !process_->line.empty();  // the runtime starts the first program before the profile applies
  const bool is_closed = name.contains('/') && process_->files->is_used() && why_missing(path) == kDenied;
  if (is_closed || (script && (script->is_folder() || !is_executable(path))) ||
      (is_confined && !check_file_access(*process_, path, 'x'))) {
    return fail(fmt::format("{}{}: {}", error_prefix(), name, kDenied), 126);
  }
  if (is_too_long_for_linux(line)) return fail(fmt::format("{}{}: Argument list too long", error_prefix(), name), 126);
  process_->line = shortened_for_ps(line);
  if (container().is_machine && !process_->started_as) {
    process_->started_as = std::make_unique<Words>(line);
    process_->started_as->insert(process_->started_as->begin(), scope_.folder);
  }
  process_->handled.reset();
  process_->pending.reset();
  scope_.traps.clear();
  scope_.variables.erase_copied_if([](const auto& one) { return !one.second.is_exported && one.first != "PATH"; });
  is_program_ = true;
  is_interactive_ = false;
  if (script) return exec_script(path, line);
  trace_call(*process_, {TracedCall::Kind::kStart, path});
  name_ = base_name(name);
  if (const std::string refusal = refusal_by_profiles(*this, line); !refusal.empty()) return fail(refusal);
  if (const std::string refusal = refusal_of_unread_setting(*this, line); !refusal.empty())
    return fail(refusal, kRefusalExitCode);
  const auto binary = process_->files->is_used() ? process_->files->find(path) : nullptr;
  if (binary && binary->run) return binary->run(*this, line);
  if (!binary) note_unlisted_program(*this, name, path);
  // A copy does what its original does. That of busybox, like busybox itself, goes by its name.
  const bool is_copy = binary && !binary->text().empty() && binary->text() != name_;
  const Programs& programs = container().kernel.programs;
  const auto find_command = programs.find_command;
  Words renamed;
  if (is_copy && (binary->text() != "busybox" || !find_command(name_)) && find_command(binary->text())) {
    renamed = line;
    renamed[0] = name_ = binary->text();
  }
  const auto* image = container().image;
  const bool is_server = image && (image->servers.contains(name) || image->servers.contains(name_));
  const auto command = is_server ? nullptr : find_command(name_);
  return command ? command(*this, renamed.empty() ? line : renamed) : programs.play_other(*this, line);
}

// Runs a file with the program that its first line names, or else with a shell.
int Shell::exec_script(const std::string& path, Words line) {
  std::string text = text_of_file(path);
  if (!text.starts_with("#!")) return exec_shell("sh", std::move(text), std::move(line));
  Words interpreter = split_command(text.substr(2, std::min(text.find('\n') - 2, kMaxPathBytes)));
  if (interpreter.empty() || !has_program(interpreter[0])) {
    if (shell_id_ == 0) return fail(fmt::format("exec {}: no such file or directory", line[0]), 255);
    return fail(fmt::format("{}{}: not found", error_prefix(), line[0]), 127);
  }
  if (!line[0].contains('/')) line[0] = path;
  interpreter.insert(interpreter.end(), line.begin(), line.end());
  return exec(interpreter);
}

}  // namespace kubeloop::kubelet_sim
