// Commands that make, copy, move, link and remove files and folders.
#include <fmt/format.h>
#include <algorithm>
#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// Gives a file that is no folder another name on the same disk.
FileResult<void> add_name(Shell& shell, const FilePointer& file, const std::string& path) {
  const auto entry = shell.process().files->look_up_as(shell.container().credentials, shell.absolute(path), false);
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
  if (const auto old = shell.find_file(path, false); old && !old->is_folder()) std::ignore = shell.remove_file(path);
}

struct FileCopy {
  // Copies or moves a file, or a folder with all that it contains. Returns the exit code.
  int copy(const std::string& from, const std::string& to, bool is_operand = false) const {
    const auto source = shell.find_file(from, follows_links || from.ends_with('.') || (is_operand && options.has('H')));
    const bool is_link = source && source->kind == File::Kind::kLink, is_folder = source && source->is_folder();
    if (std::max(from.size(), to.size()) > kMaxPathBytes)
      return report_problem(shell, line, "create", to, "File name too long");
    if (source && source == shell.find_file(to, !is_link))
      return shell.fail(fmt::format("{}: '{}' and '{}' are the same file", line[0], from, to));
    const auto old = options.has('f') ? shell.find_file(to) : nullptr;
    const bool is_in_way =
        options.has("remove-destination") || (old && !old->allows(shell.container().credentials, File::kWrite));
    if (!is_folder && (moves || is_link || is_in_way)) remove_unless_folder(shell, to);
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
    if (options.has('v') && !moves && (is_new || !is_folder)) shell.print(fmt::format("'{}' -> '{}'\n", from, to));
    int status = 0;
    for (const auto& name : names) {
      if (!keeps(path_below(from, name), path_below(to, name)))
        status |= copy(path_below(from, name), path_below(to, name));
    }
    if (const auto file = shell.find_file(to, false); source && file && !is_link) inherit(*file, *source, is_new);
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

  bool preserves(std::string_view what) const {
    const auto lists = [&](const std::string& list) { return list.empty() || list == "all" || list.contains(what); };
    if (std::ranges::any_of(options.values("no-preserve"), lists)) return false;
    return moves || options.has('a') || options.has('p') || std::ranges::any_of(options.values("preserve"), lists);
  }

  void inherit(File& file, const File& source, bool is_new) const {
    const auto user = shell.container().credentials.user;
    if (is_new) {
      if (source.kind == File::Kind::kProgram && file.kind == File::Kind::kRegular) file.kind = source.kind;
      file.run = source.run;
      if (!options.value("no-preserve").contains("mode") && options.value("no-preserve") != "all")
        file.mode = source.mode & ~shell.scope().umask;
    } else if (file.kind != File::Kind::kRegular || (user != 0 && user != file.user)) {
      return;
    }
    if (preserves("mode")) file.mode = source.mode;
    if (preserves("timestamps")) file.modified = source.modified;
    if (user != 0 || !preserves("ownership")) return;
    file.user = source.user;
    file.group = source.group;
  }

  Shell& shell;
  const Words& line;
  const CommandLine& options;
  bool moves, follows_links;
};

// Calls `use` for "FROM TO", or for each file of "FROM... FOLDER".
int for_each_destination(Shell& shell, const Words& line, const CommandLine& options,
                         const std::function<int(const std::string&, const std::string&)>& use) {
  Words files = options.operands;
  if (options.has('t')) files.push_back(path_below(options.value('t'), ""));
  if (files.size() < 2) return shell.fail(line[0] + ": missing file operand");
  const std::string target = files.back();
  files.pop_back();
  const auto entry = base_name(line[0]) == "ln" && options.has('n') ? shell.find_file(target, false) : nullptr;
  const bool may_be_folder = !options.has('T') && (!entry || entry->is_folder());
  const bool is_into =
      may_be_folder && (shell.has_folder(target) || (target.ends_with('/') && shell.is_assumed(target)));
  if (const auto file = is_into || !target.ends_with('/') ? nullptr : shell.find_file(target))
    shell.process().rest_on(file->guess);  // the copy of an assumed path may really be a directory
  if (!is_into &&
      (files.size() > 1 || options.has("parents") || (target.ends_with('/') && !shell.has_folder(files[0]))))
    return shell.fail(fmt::format("{}: target '{}' is not a directory", line[0], target));
  int status = 0;
  for (auto& from : files) {
    while (from.size() > 1 && from.ends_with('/')) from.pop_back();
    status |= use(from, is_into ? path_below(target, options.has("parents") ? from : base_name(from)) : target);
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
      if (options.has('m') || !options.has('a')) (*made)->modified = *time;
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
  // An empty directory is removed even if it may not be read.
  const auto has_entries = [](const std::string& /*path*/, File& file, int /*depth*/) {
    return !file.entries().empty();
  };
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
      if ((path.empty() || !shell.remove_file(path)) && (!options.has('f') || shell.why_missing(path) == kDenied))
        status = report_problem(shell, line, "remove", path, kNoSuchFile);
    } else if (file->is_folder() && !options.has('r') && !(options.has('d') && file->entries().empty())) {
      status = report_problem(shell, line, "remove", path, kIsFolder);
    } else if (!walk_files(shell, line[0], path, has_entries, remove)) {
      status = 1;
    }
  }
  return status;
}

int play_rmdir(Shell& shell, const Words& line) {
  int status = 0;
  const CommandLine options(shell, line);
  const auto remove = [&](const std::string& folder) {
    const auto file = shell.find_file(folder, false);
    if (options.has('v')) shell.print(fmt::format("rmdir: removing directory, '{}'\n", folder));
    std::string_view problem = file ? "" : kNoSuchFile;
    if (file && !file->is_folder()) problem = kNotFolder;
    if (file && !file->entries().empty()) {
      if (options.has("ignore-fail-on-non-empty")) return false;
      problem = "Directory not empty";
    }
    const auto removed = problem.empty() ? shell.remove_file(folder) : std::unexpected(problem);
    if (!removed) status = shell.fail(fmt::format("{}: failed to remove '{}': {}", line[0], folder, removed.error()));
    return removed.has_value();
  };
  for (std::string folder : options.operands) {
    while (remove(folder) && options.has('p') && trim(folder, "/").contains('/'))
      folder.resize(folder.rfind('/', folder.find_last_not_of('/')));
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
  const FileCopy copy{shell, line, options, moves,
                      options.has('L') || !(is_deep || options.has('P') || options.has('d'))};
  return for_each_destination(shell, line, options, [&](const auto& from, const auto& to) {
    if (!shell.find_file(from, false) && !shell.is_assumed(from) && !copy.is_image_program(from))
      return report_problem(shell, line, "stat", from, kNoSuchFile);
    if (const Guess guess = shell.process().guess; guess && is_deep) assume_volume_writes(shell.process(), guess);
    if (shell.has_folder(from) && !is_deep)
      return shell.fail(fmt::format("{}: -r not specified; omitting directory '{}'", line[0], from));
    if (is_within(shell.absolute(to), shell.absolute(from)))
      return report_problem(shell, line, "copy", from, "the target is the same file, or lies below it");
    if (copy.keeps(from, to)) return 0;
    if (options.has("parents")) std::ignore = shell.make_folders(to + "/..");
    if (copy.copy(from, to, true) != 0) return 1;
    if (options.has('v') && moves)
      shell.print(fmt::format("{}'{}' -> '{}'\n", shell.has_busybox() ? "" : "renamed ", from, to));
    const auto removed = moves ? shell.remove_file(from) : FileResult<void>();
    return removed ? 0 : report_problem(shell, line, "remove", from, removed.error());
  });
}

int play_install_files(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  const auto finish = [&](const std::string& path) {
    const std::string owner = options.value('o') + ":" + options.value('g');
    const int code = play_chmod(shell, {"chmod", "--", options.value('m', "755"), path});
    return owner == ":" ? code : code | play_chown(shell, {"chown", "--", owner, path});
  };
  if (options.has('d')) {
    int status = 0;
    for (const auto& path : options.operands) {
      const auto made = shell.make_folders(path);
      status |= made ? finish(path) : report_problem(shell, line, "create directory", path, made.error());
    }
    return status;
  }
  if (options.has('D') && options.has('t')) std::ignore = shell.make_folders(options.value('t'));
  return for_each_destination(shell, line, options, [&](const std::string& from, const std::string& to) {
    if (options.has('D')) std::ignore = shell.make_folders(to + "/..");
    return play_copy(shell, {"cp", "--remove-destination", "--", from, to}) != 0 ? 1 : finish(to);
  });
}

int play_ln(Shell& shell, const Words& line) {
  CommandLine options(shell, line);
  if (options.operands.size() == 1 && !options.has('t')) options.operands.emplace_back(".");
  return for_each_destination(shell, line, options, [&](const auto& from, const auto& to) {
    const auto source = shell.find_file(from, false);
    if (!options.has('s') && (!source || source->is_folder())) return report_missing(shell, line, from);
    if (options.has('f')) remove_unless_folder(shell, to);
    const auto made = options.has('s') ? add_link(shell, from, to) : add_name(shell, source, to);
    if (made && options.has('v')) shell.print(fmt::format("'{}' {}> '{}'\n", to, options.has('s') ? '-' : '=', from));
    return made ? 0 : shell.fail(fmt::format("{}: {}: {}", line[0], to, made.error()));
  });
}

int play_mktemp(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  std::string path = options.operands.empty() ? "tmp.XXXXXX" : options.operands[0];
  std::string folder = options.value('p', options.value("tmpdir"));
  if (folder.empty()) folder = shell.has_variable("TMPDIR") ? shell.variable("TMPDIR") : "/tmp";
  if (options.operands.empty() || options.has('t') || options.has('p') || options.has("tmpdir"))
    path = path_below(folder, path);
  if (options.has('q')) shell.process().streams[2] = nullptr;
  for (auto at = path.find("XXX"); at < path.size() && path[at] == 'X'; ++at)
    path[at] = static_cast<char>('a' + shell.container().rng.below(26));
  path += options.value("suffix");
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
    if ((!entry && !options.has('m') && !options.has('s')) || (options.has('e') && !shell.has_file(path)))
      return base_name(line[0]) == "realpath" && !options.has('q') ? report_missing(shell, line, path) : 1;
    if (!resolves && (!entry->file || entry->file->kind != File::Kind::kLink)) return 1;
    shell.print((!entry || options.has('s') ? shell.absolute(path)
                 : resolves                 ? entry->path
                                            : entry->file->text()) +
                (options.has('n') ? "" : "\n"));
  }
  return 0;
}

}  // namespace kubeloop::kubelet_sim
