// Commands that show files and disks: ls, stat, du, df and mount, in the layouts of busybox and of GNU.
#include <fmt/format.h>
#include <algorithm>
#include <array>
#include <cmath>
#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::size_t kDiskBlockBytes = 4096, kTerminalColumns = 80;

std::size_t size_of(const File& file) {
  return file.is_folder() ? kDiskBlockBytes : file.kind == File::Kind::kDevice ? 0 : file.size();
}

std::size_t bytes_on_disk(const File& file) {
  return file.kind == File::Kind::kLink ? 0 : (size_of(file) + kDiskBlockBytes - 1) / kDiskBlockBytes * kDiskBlockBytes;
}

// "512", "4.0K", "12M".
std::string human_size(const Shell& shell, std::size_t bytes) {
  if (bytes < 1024) return std::to_string(bytes);
  auto size = static_cast<double>(bytes) / 1024;
  const char* unit = "KMGTPE";
  for (; size >= 1024; size /= 1024) ++unit;
  if (shell.has_busybox()) return fmt::format("{:.1f}{}", size, *unit);
  return size < 10 ? fmt::format("{:.1f}{}", std::ceil(size * 10) / 10, *unit)
                   : fmt::format("{:.0f}{}", std::ceil(size), *unit);
}

std::string disk_size(const Shell& shell, const CommandLine& options, std::size_t bytes) {
  const std::size_t unit = options.has('m') ? 1 << 20 : options.has('b') ? 1 : 1024;
  return options.has('h') ? human_size(shell, bytes) : std::to_string((bytes + unit - 1) / unit);
}

// "drwxr-xr-x".
std::string mode_text(std::string_view path, const File& file) {
  std::string text(1, is_socket_file(path, file) ? 's' : "-dlpc-"[static_cast<int>(file.kind)]);
  for (int bit = 0; bit < 9; ++bit) text += file.mode & (0400 >> bit) ? "rwx"[bit % 3] : '-';
  for (std::size_t i = 0; i < 3; ++i) {
    if (file.mode & (04000 >> i)) text[3 * i + 3] = (text[3 * i + 3] == 'x' ? "sst" : "SST")[i];
  }
  return text;
}

// A file that is only assumed looks empty.
FilePointer shown_file(Shell& shell, const std::string& path, bool follows_link) {
  if (auto file = shell.find_file(path, follows_link)) return file;
  return shell.is_assumed(path) ? std::make_shared<File>(File::Kind::kRegular, nullptr, shell.process().wall())
                                : nullptr;
}

struct FileListing {
  struct Item {
    std::string name;
    FilePointer file;
    bool leads_to_folder = false;
  };
  using Items = std::vector<Item>;

  bool is_long() const {
    return std::ranges::any_of(std::array{"l", "n", "g", "o", "full-time"},
                               [&](const char* one) { return options.has(one); });
  }

  void sort(Items& items) const {
    shell.process().work(kCommandCost * std::ssize(items));
    std::ranges::sort(items, {}, &Item::name);
    if (options.has('t') || options.value("sort") == "time")
      std::ranges::stable_sort(items, std::greater(), [](const Item& one) { return one.file->modified; });
    if (options.has('S') || options.value("sort") == "size")
      std::ranges::stable_sort(items, std::greater(), [](const Item& one) { return size_of(*one.file); });
    if (options.has('r')) std::ranges::reverse(items);
    if (options.has("group-directories-first"))
      std::ranges::stable_partition(items, [](const Item& one) { return one.leads_to_folder; });
  }

  std::string label(const Item& item) const {
    if (is_long() && item.file->kind == File::Kind::kLink) return item.name + " -> " + item.file->text();
    if (options.has('F') && item.file->kind == File::Kind::kLink) return item.name + "@";
    if (options.has('F') && !item.file->is_folder() && (item.file->mode & 0111) != 0) return item.name + "*";
    return item.name + (item.file->is_folder() && (options.has('F') || options.has('p')) ? "/" : "");
  }

  std::string time_text(WallTime time) const {
    if (options.has("full-time") || options.value("time-style") == "full-iso")
      return format_date(time, "%F %T.%N +0000");
    if (options.has("time-style")) return format_date(time, "%F %H:%M");
    return format_date(time, time > shell.process().wall() - 24h * 182 ? "%b %e %H:%M" : "%b %e  %Y");
  }

  void print_long(const Items& items) const {
    auto cells = [&](File& file) {
      Words row;
      for (char letter : std::string_view(options.has('n') ? "hugs" : "hUGs"))
        row.push_back(file_property(shell, "", file, letter));
      if (options.has('h')) row[3] = human_size(shell, size_of(file));
      return row;
    };
    using Widths = std::array<std::size_t, 4>;
    Widths widths = shell.has_busybox() ? Widths{4, 8, 8, options.has('h') ? 7u : 9u} : Widths{};
    for (const auto& item : items) {
      const Words row = cells(*item.file);
      for (std::size_t i = 0; i < row.size(); ++i) widths[i] = std::max(widths[i], row[i].size());
    }
    for (const auto& item : items) {
      const Words row = cells(*item.file);
      std::string text = fmt::format("{} {:>{}} ", mode_text(item.name, *item.file), row[0], widths[0]);
      if (!options.has('g')) text += fmt::format("{:{}} ", row[1], widths[1]);
      if (!options.has('o')) text += fmt::format("{:{}} ", row[2], widths[2]);
      shell.print(
          fmt::format("{}{:>{}} {} {}\n", text, row[3], widths[3], time_text(item.file->modified), label(item)));
    }
  }

  void print(const Items& items) {
    has_printed |= !items.empty();
    if (is_long()) return print_long(items);
    const auto& output = shell.process().streams[1];
    const bool has_columns = options.has('C') || (output && output->is_terminal && !options.has('1'));
    std::size_t width = 1;
    for (const auto& item : items) width = std::max(width, label(item).size() + 2);
    const std::size_t columns = has_columns ? std::max<std::size_t>(kTerminalColumns / width, 1) : 1;
    const std::size_t rows = (items.size() + columns - 1) / columns;
    for (std::size_t row = 0; row < rows; ++row) {
      for (std::size_t i = row; i < items.size(); i += rows) {
        shell.print(i + rows < items.size() ? fmt::format("{:{}}", label(items[i]), width) : label(items[i]) + "\n");
      }
    }
  }

  void print_folder(const Item& folder) {
    if (!may_list(shell, *folder.file)) return report(folder.name, kDenied);
    Words names = shell.names_in(folder.name);
    if (options.has('a')) names.insert(names.begin(), {".", ".."});
    Items items;
    std::size_t bytes = 0;
    for (const auto& name : names) {
      const auto file = name == "." ? folder.file : shell.find_file(path_below(folder.name, name), options.has('L'));
      if (!file || (name[0] == '.' && !options.has('a') && !options.has('A'))) continue;
      items.push_back(
          {name, file, options.has("group-directories-first") && shell.has_folder(path_below(folder.name, name))});
      bytes += bytes_on_disk(*file);
    }
    sort(items);
    if (options.has('R') || options.operands.size() > 1)
      shell.print((std::exchange(has_printed, true) ? "\n" : "") + folder.name + ":\n");
    if (is_long()) shell.print("total " + disk_size(shell, options, bytes) + "\n");
    print(items);
    if (!options.has('R') || folder.name.size() > kMaxPathBytes) return;
    for (const auto& [name, file, leads_to_folder] : items) {
      if (file->is_folder() && name != "." && name != "..") print_folder({path_below(folder.name, name), file});
    }
  }

  void report(const std::string& path, std::string_view problem) {
    status = shell.has_busybox() ? shell.fail(fmt::format("ls: {}: {}", path, problem))
                                 : report_problem(shell, {"ls"}, "access", path, problem, 2);
  }

  Shell& shell;
  const CommandLine& options;
  bool has_printed = false;
  int status = 0;
};

// As `mount` names it, or else as `stat -f` does.
std::string_view file_system_type(Shell& shell, const std::string& path, bool is_for_stat) {
  if (is_within(path, "/sys/fs/cgroup")) return is_for_stat ? "cgroup2fs" : "cgroup2";
  if (is_within(path, "/proc")) return "proc";
  const auto& mounts = shell.process().files->mounts();
  const auto& [top, mount] =
      *std::find_if(mounts.rbegin(), mounts.rend(), [&](const auto& one) { return is_within(path, one.first); });
  if (mount.is_in_memory) return "tmpfs";
  if (top == "/") return is_for_stat ? "overlayfs" : "overlay";
  return is_for_stat ? "ext2/ext3" : "ext4";
}

}  // namespace

bool is_socket_file(std::string_view path, const File& file) {
  return file.kind == File::Kind::kRegular && path.ends_with(".sock") && file.text().empty();
}

std::string file_property(Shell& shell, const std::string& path, File& file, char letter) {
  static constexpr const char* kKinds[] = {"regular file",           "directory",   "symbolic link", "fifo",
                                           "character special file", "regular file"};
  switch (letter) {
    case 'n':
      return path;
    case 's':
      return std::to_string(size_of(file));
    case 'a':
      return fmt::format("{:o}", file.mode);
    case 'A':
      return mode_text(path, file);
    case 'u':
      return std::to_string(file.user);
    case 'g':
      return std::to_string(file.group);
    case 'U':
      return account_name(shell, "/etc/passwd", file.user);
    case 'G':
      return account_name(shell, "/etc/group", file.group);
    case 'h':
      shell.scan(file.entries().size());
      return std::to_string(!file.is_folder() ? 1 : 2 + std::ranges::count_if(file.entries(), [](const auto& one) {
                                                      return one.second->is_folder();
                                                    }));
    case 'F':
      if (is_socket_file(path, file)) return "socket";
      return file.kind == File::Kind::kRegular && file.text().empty() ? "regular empty file"
                                                                      : kKinds[static_cast<int>(file.kind)];
    case 'X':
    case 'Y':
    case 'Z':
      return format_date(file.modified, "%s");
    case 'x':
    case 'y':
    case 'z':
      return format_date(file.modified, "%F %T.%N +0000");
    case 'N':
      return file.kind == File::Kind::kLink ? fmt::format("'{}' -> '{}'", path, file.text()) : "'" + path + "'";
    case '%':
      return "%";
    default:
      refuse_unknown(shell, shell.process().line.at(0), fmt::format("the format %{}", letter));
  }
}

int play_ls(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  FileListing listing{shell, options};
  FileListing::Items files, folders;
  for (const auto& path : options.operands.empty() ? Words{"."} : options.operands) {
    const bool follows = options.has('L') || path.ends_with('/') || path.ends_with('.') ||
                         (!listing.is_long() && shell.has_folder(path));
    if (const auto file = shown_file(shell, path, follows)) {
      (file->is_folder() && !options.has('d') ? folders : files).push_back({path, file});
    } else {
      listing.report(path, shell.why_missing(path));
    }
  }
  listing.sort(files);
  listing.sort(folders);
  listing.print(files);
  for (const auto& folder : folders) listing.print_folder(folder);
  return listing.status;
}

int play_stat(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  const std::string format =
      options.has("printf")
          ? with_escapes(options.value("printf"), true).text
          : options.value('c',
                          "  File: %n\n  Size: %s\t%F\nAccess: (0%a/%A)  Uid: (%u/%U)   Gid: (%g/%G)\nModify: %y") +
                "\n";
  int status = 0;
  for (const auto& path : options.operands) {
    const auto file = shown_file(shell, path, options.has('L'));
    if (!file) status = report_problem(shell, line, "stat", path, kNoSuchFile);
    const auto property = [&](char letter) {
      if (!options.has('f') || letter == 'n') return file_property(shell, path, *file, letter);
      if (letter != 'T') refuse_unknown(shell, "stat", "with -f, a format other than %T and %n");
      return std::string(file_system_type(shell, shell.absolute(path), true));
    };
    std::string text;
    for (std::size_t i = 0; file && i < format.size(); ++i) {
      text += format[i] == '%' ? property(format[++i]) : format.substr(i, 1);
      if (text.size() >= kPipeBytes) shell.print(std::exchange(text, ""));
    }
    shell.print(text);
  }
  return status;
}

int play_du(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  const auto deepest = options.has('s') ? 0 : whole_number(options.value('d', "1000"));
  std::vector<std::size_t> sums = {0};  // of all, and of each folder above the present file
  auto enter = [&](const std::string&, File& file, int) {
    sums.push_back(options.has('b') ? size_of(file) : bytes_on_disk(file));
    return true;
  };
  auto leave = [&](const std::string& path, File& file, int depth) {
    const std::size_t sum = sums.back();
    sums.pop_back();
    sums.back() += sum;
    if (depth <= deepest && (depth == 0 || file.is_folder() || options.has('a')))
      shell.print(disk_size(shell, options, sum) + "\t" + path + "\n");
    return true;
  };
  int status = 0;
  for (const auto& path : options.operands.empty() ? Words{"."} : options.operands) {
    if (!shell.has_file(path)) status = report_missing(shell, line, path);
    if (!walk_files(shell, line[0], path, enter, leave)) status = 1;
  }
  if (options.has('c')) shell.print(disk_size(shell, options, sums[0]) + "\ttotal\n");
  return status;
}

int play_df(Shell& shell, const Words& line) {
  static constexpr std::string_view kRow = "{:20} {:>9} {:>9} {:>9} {:>4} {}\n";
  const CommandLine options(shell, line);
  shell.process().files->make_roots();
  const auto mounts = shell.process().files->mounts();
  Words paths = options.operands;
  for (const auto& mount : mounts) {
    if (options.operands.empty()) paths.push_back(mount.first);
  }
  const auto with_type = [&](std::string_view name, std::string_view type) {
    return options.has('T') ? fmt::format("{:11} {}", name, type) : std::string(name);
  };
  const char* unit = options.has('P') ? "1024-blocks" : "1K-blocks";
  if (options.has('m')) unit = "1M-blocks";
  if (options.has('h')) unit = "Size";
  shell.print(fmt::format(kRow, with_type("Filesystem", "Type"), unit, "Used", "Available",
                          options.has('P') && !options.has('h') ? "Capacity" : "Use%", "Mounted on"));
  for (const auto& path : paths) {
    if (!shell.has_file(path)) return report_missing(shell, line, path);
    const auto& [top, mount] = *std::find_if(
        mounts.rbegin(), mounts.rend(), [&](const auto& one) { return is_within(shell.absolute(path), one.first); });
    const Space disk = mount.root->disk() ? *mount.root->disk() : Space(kMaxDiskBytes);
    const auto type = file_system_type(shell, top, false);
    shell.print(fmt::format(kRow, with_type(type == "ext4" ? "/dev/vda1" : type, type),
                            disk_size(shell, options, disk.limit), disk_size(shell, options, disk.used),
                            disk_size(shell, options, disk.limit - disk.used),
                            fmt::format("{}%", disk.used * 100 / std::max<std::size_t>(disk.limit, 1)), top));
  }
  return 0;
}

int play_mount(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  if (!options.operands.empty() || options.has('a')) {
    if (shell.container().credentials.can(Capability::kSysAdmin)) return not_simulated(shell);
    return shell.fail("mount: permission denied (are you root?)");
  }
  return for_each_line(shell, line, {"/proc/mounts"}, [&](std::string&& row, bool /*has_end*/) {
    if (const auto cells = split(row, ' '); cells.size() > 3 && options.value('t', std::string(cells[2])) == cells[2])
      shell.print(fmt::format("{} on {} type {} ({})\n", cells[0], cells[1], cells[2], cells[3]));
  });
}

}  // namespace kubeloop::kubelet_sim
