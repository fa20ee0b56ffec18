// How commands read their files.
#include "libs/os/shell/commands.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "libs/base/text.hpp"
#include "libs/os/images/contents.hpp"
#include "libs/os/shell/alternatives.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// A user who misses a file in the data volume of a server has made no mistake.
void note_unwritten_file(Shell& shell, const std::string& file) {
  const Container& container = shell.container();
  if (!shell.process().session->is_attended || container.is_machine || container.network->listeners.empty()) return;
  const std::string path = shell.absolute(file);
  const FileSystem& files = *shell.process().files;
  if (!files.is_in_volume(path) || files.mount_of(path).is_read_only) return;
  const bool is_data = path.starts_with("/var/lib/") || path.starts_with("/data/db/");
  if (is_data && may_contain(container.image, "/var/lib/"))
    shell.fail("kubeloop: the application in this container is not simulated, and writes no data files");
}

}  // namespace

int report_missing(Shell& shell, const Words& line, const std::string& file) {
  const std::string_view problem =
      shell.has_folder(file) ? kIsFolder : shell.find_file(file) ? kDenied : shell.why_missing(file);
  if (problem == kNoSuchFile) note_unwritten_file(shell, file);
  bool is_cat = base_name(line[0]) == "cat" || base_name(line[0]) == "head" || base_name(line[0]) == "tail";
  if (shell.has_busybox())
    return shell.fail(
        fmt::format("{}: {}{}", line[0], is_cat ? "can't open '" + file + "'" : file, fmt::format(": {}", problem)));
  return shell.fail(fmt::format("{}: {}: {}", line[0], file, problem));
}

int report_problem(Shell& shell, const Words& line, std::string_view what, const std::string& file,
                   std::string_view problem, int code) {
  if (problem == kNoSuchFile) problem = shell.why_missing(file);
  if (problem == kNoSuchFile && (what == "access" || what == "stat")) note_unwritten_file(shell, file);
  return shell.fail(
      fmt::format("{}: {} {} '{}': {}", line[0], shell.has_busybox() ? "can't" : "cannot", what, file, problem), code);
}

std::string path_below(const std::string& folder, std::string_view name) {
  return folder + (folder.ends_with('/') ? "" : "/") + std::string(name);
}

bool may_list(const Shell& shell, const File& folder) {
  const Credentials& who = shell.container().credentials;
  return folder.allows(who, File::kRead) && folder.allows(who, File::kExecute);
}

bool walk_files(Shell& shell, std::string_view program, const std::string& path, const FileVisit& before,
                const FileVisit& after, bool follows_links, int depth) {
  auto file =
      path.size() > kMaxPathBytes ? nullptr : shell.find_file(path, path.ends_with('/') || path.ends_with("/."));
  if (!file) return true;
  if (follows_links && file->kind == File::Kind::kLink) {
    const auto link = shell.process().files->look_up(shell.absolute(path), false);
    const auto target = shell.process().files->look_up(shell.absolute(path));
    if (link && target && is_within(link->path, target->path)) return true;  // a loop
    if (target && target->file) file = target->file;
  }
  shell.take_step();
  bool is_whole = true;
  if ((!before || before(path, *file, depth)) && file->is_folder()) {
    is_whole = may_list(shell, *file);
    if (!is_whole) shell.fail(fmt::format("{}: {}: {}", program, path, kDenied));
    for (const auto& name : shell.names_in(path))
      is_whole &= walk_files(shell, program, path_below(path, name), before, after, follows_links, depth + 1);
  }
  if (after) after(path, *file, depth);
  return is_whole;
}

std::size_t byte_count(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of("+-"), text.size()));
  auto count = std::min(static_cast<std::size_t>(whole_number(text)), kMaxByteCount);
  const auto unit = to_lower(text.substr(std::min(text.find_first_not_of("0123456789"), text.size())));
  const std::size_t power = unit.empty() ? 0 : std::string_view("kmgt").find(unit[0]) + 1;
  for (std::size_t i = 0; i < power; ++i) count = std::min(count * (unit[1] == 'b' ? 1000 : 1024), kMaxByteCount);
  return count;
}

int for_each_input(Shell& shell, const Words& line, const Words& files, const std::function<void(Stream&)>& use) {
  int status = 0;
  for (const auto& file : files.empty() ? Words{"-"} : files) {
    if (const auto stream = file == "-" ? shell.input() : shell.open(file).value_or(nullptr)) {
      if (shell.process().session->is_attended && file != "-" && !shell.find_file(file))
        shell.fail(fmt::format("kubeloop: the content of {} is not simulated", file));
      use(*stream);
    } else {
      status = report_missing(shell, line, file);
    }
  }
  return status;
}

int for_each_line(Shell& shell, const Words& line, const Words& files,
                  const std::function<void(std::string&& text, bool has_end)>& use) {
  return for_each_input(shell, line, files, [&](Stream& stream) {
    for (auto text = shell.process().read_line(stream); text && !text->empty();
         text = shell.process().read_line(stream)) {
      const bool has_end = text->ends_with('\n');
      if (has_end) text->pop_back();
      use(std::move(*text), has_end);
    }
  });
}

std::size_t print_stream(Shell& shell, Stream& stream, std::size_t limit) {
  std::size_t copied = 0;
  while (copied < limit) {
    const auto piece = shell.process().read(stream, std::min(limit - copied, kPipeBytes));
    if (!piece || piece->empty()) break;
    shell.print(*piece);
    copied += piece->size();
  }
  if (const auto& output = shell.process().streams[1]; output && stream.is_unknown()) output->mark_unknown();
  return copied;
}

int not_simulated(Shell& shell) {
  if (const Words& line = shell.process().line; shell.container().is_machine) {
    return shell.fail(fmt::format("kubeloop: `{}` is not simulated\n{}", fmt::join(line, " "),
                                  alternative_to(line, shell.container().kernel.network() != nullptr)));
  }
  assume_program(shell.process(),
                 fmt::format("{} is not simulated; it is assumed to succeed", shell.process().line.at(0)));
  return shell.fail(fmt::format("kubeloop: {} is not simulated; it is assumed to succeed", shell.process().line.at(0)),
                    0);
}

bool has_word(const Words& line, std::string_view part) {
  return std::any_of(line.begin() + 1, line.end(), [&](const std::string& word) { return word.contains(part); });
}

std::string_view option_value(const Words& line, std::initializer_list<std::string_view> options,
                              std::string_view otherwise) {
  for (std::size_t i = 1; i < line.size(); ++i) {
    for (auto option : options) {
      if (!line[i].starts_with(option)) continue;
      const auto rest = std::string_view(line[i]).substr(option.size());
      if (rest.empty()) return i + 1 < line.size() ? std::string_view(line[i + 1]) : otherwise;
      if (rest[0] == '=') return rest.substr(1);
      if (option.size() == 2 && is_digit(rest[0])) return rest;
    }
  }
  return otherwise;
}

std::int64_t whole_number(std::string_view text) {
  return leading_number<std::int64_t>(text.starts_with('+') ? text.substr(1) : text);
}

std::int64_t first_number(std::string_view text) {
  auto at = text.find_first_of("0123456789");
  return at == std::string_view::npos ? 0 : leading_number<std::int64_t>(text.substr(at));
}

}  // namespace kubeloop::kubelet_sim
