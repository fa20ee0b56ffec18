// Commands that make, copy, move, link and remove files and folders.
#include <fmt/format.h>
#include <algorithm>
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// Gives a file that is no folder another name on the same disk.
FileResult<void> add_name(Shell& shell, const FilePointer& file, const std::string& path) {
  const auto entry = shell.process().files->look_up(shell.absolute(path), false);
  if (!entry || entry->file) return std::unexpected(entry ? kFileExists : entry.error());
  if (entry->folder->disk() != file->disk()) return std::unexpected("Invalid cross-device link");
  if (entry->is_read_only) return std::unexpected(kReadOnly);
  if (!entry->folder->allows(shell.container().credentials, File::kWrite)) return std::unexpected(kDenied);
  constexpr long kMaxNames = 32;  // they take no room of the disk
  if (file.use_count() > kMaxNames) return std::unexpected("Too many links");
  shell.process().files->note_change(*entry);
  entry->folder->entries()[std::string(base_name(entry->path))] = file;
  entry->folder->changed.notify();
  return {};
}

FileResult<void> add_link(Shell& shell, const std::string& target, const std::string& path) {
  if (target.size() > kMaxPathBytes) return std::unexpected("File name too long");
  const auto link = shell.create(path, File::Kind::kLink);
  if (!link) return std::unexpected(link.error());
  if (!(*link)->set_text(target, shell.process().wall())) return std::unexpected(kNoSpace);
  return {};
}

// Makes room for a file or link.
void remove_unless_folder(Shell& shell, const std::string& path) {
  if (const auto old = shell.find_file(path, false); old && !old->is_folder()) shell.remove_file(path);
}

struct FileCopy {
  // Copies or moves a file, or a folder with all that it contains. Returns the exit code.
  int copy(const std::string& from, const std::string& to) const {
    const auto source = shell.find_file(from, follows_links || from.ends_with('.'));
    const bool is_link = source && source->kind == File::Kind::kLink, is_folder = source && source->is_folder();
    if (std::max(from.size(), to.size()) > kMaxPathBytes)
      return report_problem(shell, line, "create", to, "File name too long");
    if (source && source == shell.find_file(to, !is_link))
      return shell.fail(fmt::format("{}: '{}' and '{}' are the same file", line[0], from, to));
    if (!is_folder && (moves || is_link)) remove_unless_folder(shell, to);
    if (moves && source && !is_folder && add_name(shell, source, to)) {
      if (source->run) keep_program(from, source.get(), to);  // a saved program is known by its first name
      return 0;
    }
    const bool is_new = !shell.find_file(to);
    const Words names = is_folder ? shell.names_in(from) : Words();
    const bool is_unseen = !source && is_image_program(from);
    const auto input = is_folder || is_link ? nullptr : is_unseen ? std::make_shared<Stream>() : shell.open(from);
    if (!input) return report_problem(shell, line, "open", from, input.error());
    const auto made = is_folder ? shell.make_folders(to)
                      : is_link ? add_link(shell, std::string(source->text()), to)
                                : fill(to, **input);
    if (!made) return report_problem(shell, line, "create", to, made.error());
    int status = 0;
    for (const auto& name : names) {
      if (!keeps(path_below(from, name), path_below(to, name)))
        status |= copy(path_below(from, name), path_below(to, name));
    }
    if (const auto file = shell.find_file(to, false); source && file && !is_link && is_new) inherit(*file, *source);
    if (source ? source->kind == File::Kind::kProgram : is_image_program(from)) keep_program(from, source.get(), to);
    return status;
  }

  // Whether an option says that the file `to` stays as it is.
  bool keeps(const std::string& from, const std::string& to) const {
    const auto source = shell.find_file(from), old = shell.find_file(to);
    if (!old || (old->is_folder() && !moves)) return false;
    if (options.has('n') || (options.has('u') && source && source->modified <= old->modified)) return true;
    if (!options.has('i') || options.has('f')) return false;
    shell.fail(fmt::format("{}: overwrite '{}'?", line[0], to));
    return !to_lower(shell.read_line().value_or("")).starts_with('y');
  }
  // One that no file stands for.
  bool is_image_program(const std::string& path) const {
    const auto* image = shell.container().image;
    if (image && !image->has_every_program && path.starts_with('/') && image->has_program(path)) return true;
    return shell.is_assumed(path) && (!base_name(path).contains('.') || path.contains("bin/"));
  }

  void keep_program(const std::string& from, const File* source, const std::string& to) const {
    const auto file = shell.find_file(to);
    if (!file || file->kind == File::Kind::kDevice || file->kind == File::Kind::kFifo) return;
    file->kind = File::Kind::kProgram;
    if (!source) file->mode = 0755 & ~shell.scope().umask;
    if (file->text().empty()) file->set_text(std::string(base_name(from)), shell.process().wall());
  }

  FileResult<void> fill(const std::string& path, Stream& input) const {
    const auto output = shell.open(path, Process::Open::kTruncate);
    if (!output) return std::unexpected(output.error());
    for (std::string piece; !(piece = shell.read(input)).empty();) shell.write(**output, piece);
    return {};
  }

  void inherit(File& file, const File& source) const {
    if (source.kind == File::Kind::kProgram && file.kind == File::Kind::kRegular) file.kind = source.kind;
    file.run = source.run;
    file.mode = source.mode & ~(preserves ? 0 : shell.scope().umask);
    if (!preserves) return;
    file.modified = source.modified;
    if (shell.container().credentials.user != 0) return;
    file.user = source.user;
    file.group = source.group;
  }

  Shell& shell;
  const Words& line;
  const CommandLine& options;
  bool moves, preserves, follows_links;
};

// Calls `use` for "FROM TO", or for each file of "FROM... FOLDER".
int for_each_destination(Shell& shell, const Words& line, Words files, bool may_be_folder,
                         const std::function<int(const std::string&, const std::string&)>& use) {
  if (files.size() < 2) return shell.fail(line[0] + ": missing file operand");
  const std::string target = files.back();
  files.pop_back();
  const bool is_into =
      may_be_folder && (shell.has_folder(target) || (target.ends_with('/') && shell.is_assumed(target)));
  if (!is_into && (files.size() > 1 || (target.ends_with('/') && !shell.has_folder(files[0]))))
    return shell.fail(fmt::format("{}: target '{}' is not a directory", line[0], target));
  int status = 0;
  for (auto& from : files) {
    while (from.size() > 1 && from.ends_with('/')) from.pop_back();
    status |= use(from, is_into ? path_below(target, base_name(from)) : target);
  }
  return status;
}

}  // namespace

int play_touch(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  auto time = parse_date(options.value('d', options.value('t', "now")), shell.process().wall());
  if (const auto model = shell.find_file(options.value('r'))) time = model->modified;
  if (!time) return shell.fail(line[0] + ": invalid date");
  int status = 0;
  for (const auto& file : options.operands) {
    const auto old = shell.find_file(file);
    if (!old && options.has('c')) continue;
    if (auto made = old && old->is_folder() ? old : shell.create(file, File::Kind::kRegular)) {
      (*made)->modified = *time;
    } else {
      status = shell.has_busybox() ? shell.fail(fmt::format("touch: {}: {}", file, made.error()))
                                   : report_problem(shell, line, "touch", file, made.error());
    }
  }
  return status;
}

int play_rm(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  int status = 0;
  auto remove = [&](const std::string& path, File& file, int /*depth*/) {
    if (status != 0 && !file.entries().empty()) return false;
    if (auto removed = shell.remove_file(path); !removed)
      status = report_problem(shell, line, "remove", path, removed.error());
    else if (options.has('v'))
      shell.print(fmt::format("removed {}'{}'\n", file.is_folder() ? "directory " : "", path));
    return true;
  };
  for (const auto& path : options.operands) {
    const auto file = shell.find_file(path, false);
    if (!file) {
      if ((path.empty() || !shell.remove_file(path)) && !options.has('f'))
        status = report_problem(shell, line, "remove", path, kNoSuchFile);
    } else if (file->is_folder() && !options.has('r') && !(options.has('d') && file->entries().empty())) {
      status = report_problem(shell, line, "remove", path, kIsFolder);
    } else {
      walk_files(shell, path, nullptr, remove);
    }
  }
  return status;
}

int play_rmdir(Shell& shell, const Words& line) {
  int status = 0;
  const CommandLine options(shell, line);
  for (const auto& folder : options.operands) {
    const auto file = shell.find_file(folder, false);
    const std::string_view problem = !file                      ? kNoSuchFile
                                     : !file->is_folder()       ? kNotFolder
                                     : !file->entries().empty() ? "Directory not empty"
                                                                : "";
    if (options.has('i') && file && !file->entries().empty()) continue;
    const auto removed = problem.empty() ? shell.remove_file(folder) : std::unexpected(problem);
    if (!removed) status = shell.fail(fmt::format("{}: failed to remove '{}': {}", line[0], folder, removed.error()));
  }
  return status;
}

// mkdir and mkfifo.
int play_mkdir(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  const bool is_fifo = base_name(line[0]) == "mkfifo";
  int status = options.operands.empty() ? shell.fail(line[0] + ": missing operand") : 0;
  for (const auto& path : options.operands) {
    if (options.has('p') && shell.has_folder(path)) continue;
    const auto parents = options.has('p') ? shell.make_folders(path + "/..") : FileResult<void>();
    const auto made = parents ? shell.create(path, is_fifo ? File::Kind::kFifo : File::Kind::kFolder)
                              : std::unexpected(parents.error());
    if (made) (*made)->mode = changed_mode(0777, options.value('m'), true).value_or((*made)->mode);
    if (made && options.has('v')) shell.print(fmt::format("mkdir: created directory '{}'\n", path));
    if (made || (options.has('p') && shell.has_folder(path))) continue;
    status = report_problem(shell, line, is_fifo ? "create fifo" : "create directory", path, made.error());
  }
  return status;
}

// cp and mv.
int play_copy(Shell& shell, const Words& line) {
  CommandLine options(shell, line);
  const bool moves = base_name(line[0]) == "mv", is_whole = moves || options.has('a');
  const bool is_deep = is_whole || options.has('r');
  const FileCopy copy{shell,
                      line,
                      options,
                      moves,
                      is_whole || options.has('p'),
                      options.has('L') || !(is_deep || options.has('P') || options.has('d'))};
  if (options.has('t')) options.operands.push_back(options.value('t'));
  return for_each_destination(shell, line, options.operands, !options.has('T'), [&](const auto& from, const auto& to) {
    if (!shell.find_file(from, false) && !shell.is_assumed(from) && !copy.is_image_program(from))
      return report_problem(shell, line, "stat", from, kNoSuchFile);
    if (shell.has_folder(from) && !is_deep)
      return shell.fail(fmt::format("{}: -r not specified; omitting directory '{}'", line[0], from));
    if (is_within(shell.absolute(to), shell.absolute(from)))
      return report_problem(shell, line, "copy", from, "the target is the same file, or lies below it");
    if (copy.keeps(from, to)) return 0;
    if (copy.copy(from, to) != 0) return 1;
    if (options.has('v'))
      shell.print(fmt::format("{}'{}' -> '{}'\n", moves && !shell.has_busybox() ? "renamed " : "", from, to));
    const auto removed = moves ? shell.remove_file(from) : FileResult<void>();
    return removed ? 0 : report_problem(shell, line, "remove", from, removed.error());
  });
}

int play_ln(Shell& shell, const Words& line) {
  CommandLine options(shell, line);
  if (options.operands.size() == 1) options.operands.emplace_back(".");
  return for_each_destination(
      shell, line, options.operands, !options.has('n') && !options.has('T'), [&](const auto& from, const auto& to) {
        const auto source = shell.find_file(from, false);
        if (!options.has('s') && (!source || source->is_folder())) return report_missing(shell, line, from);
        if (options.has('f')) remove_unless_folder(shell, to);
        const auto made = options.has('s') ? add_link(shell, from, to) : add_name(shell, source, to);
        if (made && options.has('v'))
          shell.print(fmt::format("'{}' {}> '{}'\n", to, options.has('s') ? '-' : '=', from));
        return made ? 0 : shell.fail(fmt::format("{}: {}: {}", line[0], to, made.error()));
      });
}

int play_mktemp(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  std::string path = options.operands.empty() ? "tmp.XXXXXX" : options.operands[0];
  if (options.operands.empty() || options.has('t') || options.has('p'))
    path = path_below(options.value('p', shell.has_variable("TMPDIR") ? shell.variable("TMPDIR") : "/tmp"), path);
  for (auto at = path.find("XXX"); at < path.size() && path[at] == 'X'; ++at)
    path[at] = static_cast<char>('a' + shell.container().rng.below(26));
  if (!options.has('u')) {
    const auto made = shell.create(path, options.has('d') ? File::Kind::kFolder : File::Kind::kRegular);
    if (!made) return report_problem(shell, line, "create", path, made.error());
    (*made)->mode &= 0700;
  }
  shell.print(path + "\n");
  return 0;
}

// readlink and realpath.
int play_readlink(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  const bool resolves = base_name(line[0]) == "realpath" || options.has('f') || options.has('e') || options.has('m');
  for (const auto& path : options.operands) {
    const auto entry = shell.process().files->look_up(shell.absolute(path), resolves);
    if ((!entry && !options.has('m')) || (options.has('e') && !shell.has_file(path))) return 1;
    if (!resolves && (!entry->file || entry->file->kind != File::Kind::kLink)) return 1;
    shell.print((!entry     ? shell.absolute(path)
                 : resolves ? entry->path
                            : entry->file->text()) +
                (options.has('n') ? "" : "\n"));
  }
  return 0;
}

}  // namespace kubeloop::kubelet_sim
