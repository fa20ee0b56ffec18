// Commands that list, make, copy and remove files and folders.
#include <fmt/format.h>

#include <algorithm>
#include <ctime>

#include "kubelet-sim/shell/commands/commands.hpp"
#include "kubelet-sim/shell/commands/text_format.hpp"
#include "kubelet-sim/shell/patterns.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

std::string below(const std::string& folder, const std::string& name) {
  return folder.ends_with('/') ? folder + name : folder + "/" + name;
}

std::size_t size_of(const Shell& shell, const std::string& path) {
  const auto file = shell.find_file(path);
  return !file ? 0 : file->is_folder() ? 4096 : file->text().size();
}

std::string mode_of(const Shell& shell, const std::string& path) {
  if (shell.has_folder(path)) return "drwxr-xr-x";
  return shell.is_executable(path) ? "-rwxr-xr-x" : "-rw-r--r--";
}

// One line of "ls -l". Nobody knows when a file was changed: now.
std::string long_row(const Shell& shell, const std::string& path, const std::string& name) {
  const std::string date = format_date(shell.process().wall(), "%b %e %H:%M");
  return fmt::format("{} {} root root {:>5} {} {}\n", mode_of(shell, path), shell.has_folder(path) ? 2 : 1,
                     size_of(shell, path), date, name);
}

int report_problem(Shell& shell, const Words& line, std::string_view what, const std::string& file,
                   std::string_view problem, int code = 1) {
  std::string_view cannot = shell.has_busybox() ? "can't" : "cannot";
  return shell.fail(fmt::format("{}: {} {} '{}': {}", line[0], cannot, what, file, problem), code);
}

// Copies a file, or a folder with all that it contains.
bool copy_all(Shell& shell, const std::string& from, const std::string& to) {
  if (!shell.has_folder(from)) {
    if (!shell.write_file(to, shell.text_of_file(from))) return false;
    if (auto source = shell.find_file(from), copy = shell.find_file(to); source && copy) {
      copy->mode = source->mode;
      if (source->kind == File::Kind::kProgram && copy->kind == File::Kind::kRegular) copy->kind = source->kind;
      copy->run = source->run;
    }
    return true;
  }
  Words names = shell.names_in(from);
  return shell.make_folders(to) && std::ranges::all_of(names, [&](const auto& name) {
           return copy_all(shell, below(from, name), below(to, name));
         });
}

// The conditions and actions of find.
struct Search {
  std::string name, path, type;
  bool ignores_case = false, is_negated = false, deletes = false, ends_with_zero = false, is_for_all = false;
  std::size_t least_depth = 0, most_depth = 100;
  Words command;
};

void find_below(Shell& shell, const Search& search, const std::string& path, std::size_t depth, Words& found) {
  constexpr std::size_t kMost = 10'000;
  bool is_folder = shell.has_folder(path);
  std::string name(base_name(path));
  bool is_named = search.name.empty() || (search.ignores_case ? matches_pattern(to_lower(search.name), to_lower(name))
                                                              : matches_pattern(search.name, name));
  if (!search.path.empty()) is_named &= matches_pattern(search.path, path);
  bool is_typed = search.type.empty() || (search.type == "d") == is_folder;
  if ((is_named != search.is_negated) && is_typed && depth >= search.least_depth) found.push_back(path);
  if (!is_folder || depth >= search.most_depth) return;
  for (const auto& one : shell.names_in(path)) {
    if (found.size() < kMost) find_below(shell, search, below(path, one), depth + 1, found);
  }
}

}  // namespace

int play_ls(Shell& shell, const Words& line) {
  CommandLine options(line, "");
  Words files, folders;
  int status = 0;
  for (const auto& path : options.operands) {
    if (!shell.has_file(path)) {
      status = shell.has_busybox() ? shell.fail(fmt::format("ls: {}: No such file or directory", path))
                                   : report_problem(shell, {"ls"}, "access", path, "No such file or directory", 2);
    } else {
      (shell.has_folder(path) && !options.has('d') ? folders : files).push_back(path);
    }
  }
  if (options.operands.empty()) (options.has('d') ? files : folders).emplace_back(".");
  std::ranges::sort(files);
  std::ranges::sort(folders);
  auto show = [&](const std::string& path, const std::string& name) {
    shell.print(options.has('l') ? long_row(shell, path, name) : name + "\n");
  };
  auto arranged = [&](Words& names) {
    if (options.has('r')) std::ranges::reverse(names);
  };
  arranged(files);
  for (const auto& file : files) show(file, file);
  bool has_titles = options.has('R') || options.operands.size() > 1;
  for (std::size_t i = 0; i < folders.size() && shell.is_live(); ++i) {
    const std::string folder = folders[i];
    Words names = shell.names_in(folder);
    if (!options.has('a') && !options.has('A')) std::erase_if(names, [](const auto& name) { return name[0] == '.'; });
    if (options.has('a')) names.insert(names.begin(), {".", ".."});
    arranged(names);
    if (has_titles) shell.print((i > 0 || !files.empty() ? "\n" : "") + folder + ":\n");
    if (options.has('l')) shell.print(fmt::format("total {}\n", names.size() * 4));
    std::size_t next = i + 1;
    for (const auto& name : names) {
      std::string path = below(folder, name);
      show(path, name);
      bool is_deeper = options.has('R') && name[0] != '.' && shell.has_folder(path) && folders.size() < 1000;
      if (is_deeper) folders.insert(folders.begin() + static_cast<std::ptrdiff_t>(next++), path);
    }
  }
  return status;
}

int play_touch(Shell& shell, const Words& line) {
  int status = 0;
  CommandLine options(line, "dtr");
  for (const auto& file : options.operands) {
    if (shell.has_folder(file)) continue;
    if (options.has('c') && !shell.has_file(file)) continue;
    if (auto made = shell.create(file, File::Kind::kRegular)) {
      (*made)->modified = shell.process().wall();
    } else {
      status = shell.has_busybox() ? shell.fail(fmt::format("touch: {}: {}", file, made.error()))
                                   : report_problem(shell, line, "touch", file, made.error());
    }
  }
  return status;
}

int play_rm(Shell& shell, const Words& line) {
  CommandLine options(line, "");
  bool is_deep = options.has('r') || options.has('R');
  int status = 0;
  for (const auto& file : options.operands) {
    if (!shell.has_file(file)) {
      if (!options.has('f')) status = report_problem(shell, line, "remove", file, "No such file or directory");
    } else if (shell.has_folder(file) && !is_deep) {
      status = report_problem(shell, line, "remove", file, "Is a directory");
    } else if (auto removed = shell.remove_file(file); !removed) {
      status = report_problem(shell, line, "remove", file, removed.error());
    }
  }
  return status;
}

int play_rmdir(Shell& shell, const Words& line) {
  int status = 0;
  for (const auto& folder : CommandLine(line, "").operands) {
    std::string problem = !shell.has_file(folder)           ? "No such file or directory"
                          : !shell.has_folder(folder)       ? "Not a directory"
                          : !shell.names_in(folder).empty() ? "Directory not empty"
                                                            : "";
    if (problem.empty()) {
      shell.remove_file(folder);
    } else {
      status = shell.fail(fmt::format("{}: failed to remove '{}': {}", line[0], folder, problem));
    }
  }
  return status;
}

int play_mkdir(Shell& shell, const Words& line) {
  CommandLine options(line, "m");
  int status = 0;
  for (const auto& folder : options.operands) {
    if (options.has('p')) {
      if (auto made = shell.make_folders(folder); !made)
        status = report_problem(shell, line, "create directory", folder, made.error());
    } else if (auto made = shell.create(folder, File::Kind::kFolder); !made) {
      status = report_problem(shell, line, "create directory", folder, made.error());
    }
  }
  return status;
}

// cp, mv and ln: a link is a copy here.
int play_copy(Shell& shell, const Words& line) {
  CommandLine options(line, "t");
  std::string_view name = base_name(line[0]);
  Words files = options.operands;
  if (options.has('t')) files.push_back(options.value('t'));
  if (files.size() < 2) return shell.fail(fmt::format("{}: missing file operand", line[0]));
  std::string target = files.back();
  files.pop_back();
  bool is_into = shell.has_folder(target) && !options.has('T');
  if (files.size() > 1 && !is_into)
    return shell.fail(fmt::format("{}: target '{}' is not a directory", line[0], target));
  int status = 0;
  for (const auto& file : files) {
    std::string from = file;
    while (from.size() > 1 && from.ends_with('/')) from.pop_back();
    bool is_folder = shell.has_folder(from);
    std::string to = is_into ? below(target, std::string(base_name(from))) : target;
    if (!shell.has_file(from)) {
      if (name != "ln") status = report_problem(shell, line, "stat", file, "No such file or directory");
    } else if (is_folder && name == "cp" && !options.has('r') && !options.has('R') && !options.has('a')) {
      status = shell.fail(fmt::format("{}: -r not specified; omitting directory '{}'", line[0], file));
    } else if (shell.absolute(from) == shell.absolute(to) ||
               (is_folder && shell.absolute(to).starts_with(shell.absolute(from) + "/"))) {
      status = shell.fail(fmt::format("{}: '{}' and '{}' are the same file", line[0], from, to));
    } else if (!options.has('n') || !shell.has_file(to)) {
      if (from.ends_with("/.")) to = target;
      if (!copy_all(shell, from, to)) return 1;
      if (name == "mv") shell.remove_file(from);
      if (options.has('v')) shell.print(fmt::format("'{}' -> '{}'\n", from, to));
    }
  }
  return status;
}

// chmod; chown and chgrp change nothing that is known here.
int play_chmod(Shell& shell, const Words& line) {
  int status = 0;
  if (line.size() < 3) return shell.fail(line[0] + ": missing operand");
  const std::string& mode = line[1] == "-R" ? line[2] : line[1];
  bool is_number = !mode.empty() && is_digit(mode[0]), is_mode = base_name(line[0]) == "chmod";
  bool is_executable = is_number ? (mode.back() - '0') % 2 == 1 : mode.contains('+') || mode.contains('=');
  for (std::size_t i = line[1] == "-R" ? 3 : 2; i < line.size(); ++i) {
    if (!shell.has_file(line[i])) {
      status = report_problem(shell, line, "access", line[i], "No such file or directory");
    } else if (is_mode && (is_number || mode.contains('x'))) {
      if (auto file = shell.find_file(line[i])) file->mode = is_executable ? 0755 : 0644;
    }
  }
  return status;
}

int play_mktemp(Shell& shell, const Words& line) {
  CommandLine options(line, "p");
  std::string path = options.operands.empty() ? "tmp.XXXXXXXXXX" : options.operands[0];
  if (options.operands.empty() || options.has('t')) path = below(options.value('p', "/tmp"), path);
  auto from = path.find("XXX");
  for (int number = 1; from != std::string::npos && number < 1000; ++number) {
    std::string end = fmt::format("{:0{}}", number, path.size() - from);
    std::string one = path.substr(0, from) + end;
    if (shell.is_text_known(one)) continue;
    path = std::move(one);
    break;
  }
  if (!shell.create(path, options.has('d') ? File::Kind::kFolder : File::Kind::kRegular)) return 1;
  shell.print(path + "\n");
  return 0;
}

// dd and truncate: files of a certain size.
int play_dd(Shell& shell, const Words& line) {
  constexpr std::int64_t kMostKept = 1 << 20;  // of the text; nobody reads more
  auto size_in = [](std::string_view text) {
    constexpr std::string_view kUnits = "kMG";
    std::int64_t size = std::clamp<std::int64_t>(whole_number(text), 0, 1 << 30);
    auto end = text.find_first_not_of("0123456789");
    auto unit = end == std::string_view::npos ? end : kUnits.find(text[end] == 'K' ? 'k' : text[end]);
    return unit == std::string_view::npos ? size : size << (10 * (unit + 1));
  };
  if (base_name(line[0]) == "truncate") {
    CommandLine options(line, "s");
    auto size = static_cast<std::size_t>(std::min(size_in(options.value('s')), kMostKept));
    for (const auto& file : options.operands) {
      std::string text = shell.text_of_file(file);
      text.resize(size);
      shell.write_file(file, std::move(text));
    }
    return 0;
  }
  std::map<std::string, std::string> options = {{"bs", "512"}};
  for (const auto& word : line) options[word.substr(0, word.find('='))] = word.substr(word.find('=') + 1);
  std::int64_t size = size_in(options["bs"]) * (options.contains("count") ? size_in(options["count"]) : 1 << 30);
  auto kept = static_cast<std::size_t>(std::clamp<std::int64_t>(size, 0, kMostKept));
  std::string text;
  for_each_input(shell, line, {options.contains("if") ? options["if"] : "-"}, [&](Stream& stream) {
    while (text.size() < kept) {
      const auto piece = shell.process().read(stream, kept - text.size());
      if (!piece || piece->empty()) break;
      text += *piece;
    }
  });
  std::size_t copied = text.size();
  options.contains("of") ? void(shell.write_file(options["of"], text)) : shell.print(text);
  shell.write(2, fmt::format("{0}+0 records in\n{0}+0 records out\n{1} bytes copied\n", options["count"], copied));
  return 0;
}

int play_readlink(Shell& shell, const Words& line) {
  for (const auto& path : CommandLine(line, "").operands) shell.print(shell.absolute(path) + "\n");
  return 0;
}

int play_stat(Shell& shell, const Words& line) {
  CommandLine options(line, "c");
  int status = 0;
  for (const auto& path : options.operands) {
    if (!shell.has_file(path)) {
      status = report_problem(shell, line, "stat", path, "No such file or directory");
      continue;
    }
    std::string format = options.value('c', "  File: %n\n  Size: %s\n"), text;
    for (std::size_t i = 0; i < format.size(); ++i) {
      char letter = format[i] == '%' && i + 1 < format.size() ? format[++i] : '\0';
      if (letter == 's') {
        text += std::to_string(size_of(shell, path));
      } else if (letter == 'n') {
        text += path;
      } else if (letter == 'a') {
        text += mode_of(shell, path).contains("rwx") ? "755" : "644";
      } else if (letter == 'A') {
        text += mode_of(shell, path);
      } else if (letter == 'U' || letter == 'G') {
        text += "root";
      } else if (letter == 'F') {
        text += shell.has_folder(path) ? "directory" : "regular file";
      } else if (letter == '\0') {
        text += format[i];
      }
    }
    shell.print(text + "\n");
  }
  return status;
}

int play_find(Shell& shell, const Words& line) {
  Search search;
  Words starts, found;
  std::size_t i = 1;
  for (; i < line.size() && !line[i].starts_with('-') && line[i] != "!"; ++i) starts.push_back(line[i]);
  auto value = [&] { return i + 1 < line.size() ? line[++i] : std::string(); };
  for (; i < line.size(); ++i) {
    const std::string option = line[i];
    if (option == "-name" || option == "-iname") {
      search.ignores_case = option == "-iname";
      search.name = value();
    } else if (option == "-path") {
      search.path = value();
    } else if (option == "-type") {
      search.type = value();
    } else if (option == "-maxdepth") {
      search.most_depth = static_cast<std::size_t>(std::clamp<std::int64_t>(whole_number(value()), 0, 100));
    } else if (option == "-mindepth") {
      search.least_depth = static_cast<std::size_t>(std::clamp<std::int64_t>(whole_number(value()), 0, 100));
    } else if (option == "!" || option == "-not") {
      search.is_negated = true;
    } else if (option == "-delete") {
      search.deletes = true;
    } else if (option == "-print0") {
      search.ends_with_zero = true;
    } else if (option == "-exec") {
      for (++i; i < line.size() && line[i] != ";" && line[i] != "+"; ++i) search.command.push_back(line[i]);
      search.is_for_all = i < line.size() && line[i] == "+";
    }
  }
  if (starts.empty()) starts.emplace_back(".");
  int status = 0;
  for (const auto& start : starts) {
    if (shell.has_file(start)) {
      find_below(shell, search, start, 0, found);
    } else {
      status = shell.fail(fmt::format("{}: '{}': No such file or directory", line[0], start));
    }
  }
  auto run = [&](const Words& paths) {
    Words command;
    for (const auto& word : search.command) {
      if (word == "{}") {
        command.insert(command.end(), paths.begin(), paths.end());
      } else {
        auto at = word.find("{}");
        command.push_back(at == std::string::npos ? word : word.substr(0, at) + paths[0] + word.substr(at + 2));
      }
    }
    shell.run(command);
  };
  if (search.is_for_all && !found.empty()) run(found);
  for (auto path = found.begin(); path != found.end() && !search.is_for_all && shell.take_step(); ++path) {
    if (!search.command.empty()) {
      run({*path});
    } else if (search.deletes) {
      shell.remove_file(*path);
    } else {
      shell.print(*path + (search.ends_with_zero ? std::string(1, '\0') : "\n"));
    }
  }
  return status;
}

}  // namespace kubeloop::kubelet_sim
