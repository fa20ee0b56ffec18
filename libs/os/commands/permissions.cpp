// The modes and owners of files: chmod, chown, chgrp and umask, and the names of users and groups.
#include <fmt/format.h>
#include <algorithm>
#include <array>
#include "libs/base/text.hpp"
#include "libs/os/kernel/repeatable_run.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::size_t kNameColumn = 0, kIdColumn = 2;  // of /etc/passwd and /etc/group
constexpr std::size_t kOwnGroupColumn = 3;             // of /etc/passwd

// Finds the row with `key` in one column, and returns another column of it; `key` if there is no such row.
std::string look_up_account(Shell& shell, std::string_view table, const std::string& key, std::size_t from,
                            std::size_t to) {
  const auto file = shell.find_file(table);
  const std::string text = file ? file->text().substr(0, kPipeBytes) : "";
  shell.scan(text.size());
  for (auto row : split(text, '\n')) {
    const auto columns = split(row, ':');
    if (columns.size() > std::max(to, kIdColumn) && columns[from] == key) return std::string(columns[to]);
  }
  return key;
}

constexpr std::int64_t kUsualId = 999;  // of an account that an image may have although we do not list it

std::optional<std::int64_t> account_id(Shell& shell, std::string_view table, const std::string& name) {
  if (name.empty()) return std::nullopt;
  const std::string id = look_up_account(shell, table, name, kNameColumn, kIdColumn);
  if (std::ranges::all_of(id, is_digit)) return whole_number(id);
  const Container& container = shell.container();
  if (container.has_every_program || !container.image->ports.empty()) return kUsualId;
  shell.process().exit(shell.fail(fmt::format("chown: unknown user/group {}", name)));
}

struct FileChange {
  std::string_view what;                       // "mode", "ownership" or "group"
  std::function<std::string(File&)> describe;  // for -v
  std::function<bool(File&)> apply;            // false: the user may not do it
};

void report_change(Shell& shell, std::string_view what, const std::string& path, const std::string& before,
                   const std::string& after) {
  if (before == after) return shell.print(fmt::format("{} of '{}' retained as {}\n", what, path, after));
  shell.print(fmt::format(
      fmt::runtime(what == "mode" ? "{} of '{}' changed from {} to {}\n" : "changed {} of '{}' from {} to {}\n"), what,
      path, before, after));
}

int change_files(Shell& shell, const Words& line, const CommandLine& options, const FileChange& change) {
  const Credentials& who = shell.container().credentials;
  const bool is_mode = change.what == "mode", is_deep = options.has('R');
  const bool is_reported = options.has('v') || options.has('c');
  const bool may_change_all = who.can(is_mode ? Capability::kFowner : Capability::kChown);
  const bool follows_links = is_mode || options.has('H') || options.has('L') || !(is_deep || options.has('h'));
  if (options.has('f')) shell.process().streams[2] = nullptr;
  int status = 0;
  auto visit = [&](const std::string& path, File& found, int depth) {
    if (is_mode && depth > 0 && found.kind == File::Kind::kLink) return false;
    const auto entry = shell.process().files->look_up(shell.absolute(path), follows_links || found.is_folder());
    if (!entry || !entry->file) return false;
    const std::string before = is_reported ? change.describe(*entry->file) : "";
    if (entry->is_read_only || !(may_change_all || who.user == entry->file->user) || !change.apply(*entry->file)) {
      const auto action = fmt::format("changing {} of '{}'", is_mode ? "permissions" : "ownership", path);
      status = shell.fail(fmt::format("{}: {}: {}", line[0], shell.has_busybox() ? path : action,
                                      entry->is_read_only ? kReadOnly : "Operation not permitted"));
    } else if (is_reported) {
      const std::string after = change.describe(*entry->file);
      if (options.has('v') || before != after) report_change(shell, change.what, path, before, after);
    }
    return is_deep;
  };
  for (auto path = options.operands.begin() + (options.has("reference") ? 0 : 1); path != options.operands.end();
       ++path) {
    if (!shell.has_file(*path) && (follows_links || !shell.find_file(*path, false)))
      status = report_missing(shell, line, *path);
    const auto top = shell.find_file(*path, false);
    const bool is_entered = is_deep && follows_links && top && !top->is_folder() && shell.has_folder(*path);
    const std::string start = is_entered ? path_below(*path, "") : *path;
    if (!walk_files(shell, line[0], start, visit, nullptr, options.has('L'))) status = 1;
  }
  return status;
}

// The file of --reference; null without that option. Ends the process if it or an operand is missing.
FilePointer reference_file(Shell& shell, const Words& line, const CommandLine& options) {
  if (options.operands.size() < (options.has("reference") ? 1 : 2))
    shell.process().exit(shell.fail(line[0] + ": missing operand"));
  if (!options.has("reference")) return nullptr;
  auto file = shell.find_file(options.value("reference"));
  if (!file) shell.process().exit(report_missing(shell, line, options.value("reference")));
  return file;
}

}  // namespace

std::string account_name(Shell& shell, std::string_view table, std::int64_t id) {
  return look_up_account(shell, table, std::to_string(id), kIdColumn, kNameColumn);
}

std::optional<int> changed_mode(int mode, std::string_view change, bool is_folder, int umask) {
  constexpr std::size_t kMaxChangeBytes = 100;
  if (change.empty() || change.size() > kMaxChangeBytes) return std::nullopt;
  if (change.size() <= 5 && change.find_first_not_of("01234567") == change.npos)
    return std::stoi(std::string(change), nullptr, 8) & 07777;
  for (auto clause : split(change, ',')) {
    int who = 0;
    char sign = 0;
    for (char c : clause) {
      const int mask = who != 0 ? who : 07777 & ~umask, before = mode;
      if (c == '+' || c == '-' || c == '=') {
        sign = c;
        if (c == '=') mode &= ~mask;
      } else if (auto at = std::string_view("ugoa").find(c); at != change.npos && sign == 0) {
        who |= std::array{04700, 02070, 01007, 07777}[at];
      } else if (at = std::string_view("rwxstXu").find(c); at != change.npos && sign != 0) {
        const int bits =
            mask &
            std::array{
                0444, 0222, 0111, 06000, 01000, is_folder || before & 0111 ? 0111 : 0, (before >> 6 & 7) * 0111}[at];
        mode = sign == '-' ? mode & ~bits : mode | bits;
      } else {
        return std::nullopt;
      }
    }
    if (sign == 0) return std::nullopt;
  }
  return mode;
}

int play_chmod(Shell& shell, const Words& line) {
  Words words = line;  // "-x" is a mode, not an option
  for (auto& word : words) {
    if (word.starts_with('-') && std::string_view("rwxXst").contains(word[1])) word.insert(0, "+");
  }
  const CommandLine options(shell, words);
  const auto model = reference_file(shell, line, options);
  const std::string mode = model ? fmt::format("{:o}", model->mode) : options.operands[0];
  if (!changed_mode(0, mode, false)) return shell.fail(fmt::format("{}: invalid mode '{}'", line[0], mode));
  const auto describe = [&](File& file) {
    return fmt::format("{:04o} ({})", file.mode, file_property(shell, "", file, 'A').substr(1));
  };
  const auto apply = [&](File& file) {
    note_unrepeatable();
    file.mode = *changed_mode(file.mode, mode, file.is_folder(), shell.scope().umask);
    return true;
  };
  return change_files(shell, line, options, {"mode", describe, apply});
}

// chown and chgrp.
int play_chown(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  const auto model = reference_file(shell, line, options);
  const bool is_chgrp = base_name(line[0]) == "chgrp";
  std::string owner = (is_chgrp ? ":" : "") + options.operands[0];
  if (model) owner = fmt::format("{}:{}", is_chgrp ? "" : std::to_string(model->user), model->group);
  const auto colon = owner.find_first_of(":.");
  const auto user = account_id(shell, "/etc/passwd", owner.substr(0, colon));
  std::string group_text = colon == owner.npos ? "" : owner.substr(colon + 1);
  if (user && colon + 1 == owner.size())  // "etcd:" stands for the user's own group
    group_text = look_up_account(shell, "/etc/passwd", std::to_string(*user), kIdColumn, kOwnGroupColumn);
  const auto group = account_id(shell, "/etc/group", group_text);
  const Credentials& who = shell.container().credentials;
  const bool is_member = !group || group == who.group || std::ranges::count(who.other_groups, *group) > 0;
  const auto describe = [&](File& file) {
    const std::string group_name = group ? file_property(shell, "", file, 'G') : "";
    return user ? concatenated({file_property(shell, "", file, 'U'), before_any(":", group_name), group_name})
                : group_name;
  };
  const auto apply = [&](File& file) {
    if (!who.can(Capability::kChown) && (user.value_or(who.user) != who.user || !is_member)) {
      if ((user == kUsualId || group == kUsualId) && !owner.contains(std::to_string(kUsualId)))
        assume(shell.process(), fmt::format("{} is assumed to have the ID {}", owner, kUsualId));
      return false;
    }
    note_unrepeatable();
    file.user = user.value_or(file.user);
    file.group = group.value_or(file.group);
    return true;
  };
  return change_files(shell, line, options, {user ? "ownership" : "group", describe, apply});
}

int play_umask(Shell& shell, const Words& line) {
  int& umask = shell.scope().umask;
  if (line.size() == 1) return shell.print(fmt::format("{:04o}\n", umask)), 0;
  const auto mode = changed_mode(0777 & ~umask, line[1], true);
  if (!mode) return shell.fail(shell.error_prefix() + "umask: Illegal mode: " + line[1], 2);
  umask = 0777 & (is_digit(line[1][0]) ? *mode : ~*mode);
  return 0;
}

}  // namespace kubeloop::kubelet_sim
