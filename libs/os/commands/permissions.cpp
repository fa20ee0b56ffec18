// The modes and owners of files: chmod, chown, chgrp and umask, and the names of users and groups.
#include <fmt/format.h>
#include <algorithm>
#include <array>
#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::size_t kNameColumn = 0, kIdColumn = 2;  // of /etc/passwd and /etc/group

// Finds the row with `key` in one column, and returns another column of it; `key` if there is no such row.
std::string look_up_account(Shell& shell, std::string_view table, const std::string& key, std::size_t from,
                            std::size_t to) {
  const auto file = shell.find_file(table);
  const std::string text = file ? file->text().substr(0, kPipeBytes) : "";
  shell.scan(text.size());
  for (auto row : split(text, '\n')) {
    const auto columns = split(row, ':');
    if (columns.size() > kIdColumn && columns[from] == key) return std::string(columns[to]);
  }
  return key;
}

std::optional<std::int64_t> account_id(Shell& shell, std::string_view table, const std::string& name) {
  constexpr std::int64_t kUsualId = 999;  // of an account that an image may have although we do not list it
  if (name.empty()) return std::nullopt;
  const std::string id = look_up_account(shell, table, name, kNameColumn, kIdColumn);
  if (std::ranges::all_of(id, is_digit)) return whole_number(id);
  const Container& container = shell.container();
  if (container.has_every_program || !container.image->ports.empty()) return kUsualId;
  shell.process().exit(shell.fail(fmt::format("chown: unknown user/group {}", name)));
}

// `change` returns false if the user may not do it.
int change_files(Shell& shell, const Words& line, const Words& paths, bool is_deep,
                 const std::function<bool(File&)>& change) {
  const Credentials& who = shell.container().credentials;
  const bool is_mode = base_name(line[0]) == "chmod";
  const auto what = is_mode ? "permissions" : "ownership";
  const bool may_change_all = who.can(is_mode ? Capability::kFowner : Capability::kChown);
  int status = 0;
  auto visit = [&](const std::string& path, File& found, int depth) {
    const auto entry = shell.process().files->look_up(shell.absolute(path));
    if (!entry || !entry->file || (depth > 0 && found.kind == File::Kind::kLink)) return false;
    if (!entry->is_read_only && (may_change_all || who.user == entry->file->user) && change(*entry->file))
      return is_deep;
    status = shell.fail(fmt::format("{}: {}: {}", line[0],
                                    shell.has_busybox() ? path : fmt::format("changing {} of '{}'", what, path),
                                    entry->is_read_only ? kReadOnly : "Operation not permitted"));
    return is_deep;
  };
  for (const auto& path : paths) {
    if (!shell.has_file(path)) status = report_missing(shell, line, path);
    walk_files(shell, path, visit);
  }
  return status;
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
  words = options.operands;
  if (words.size() < 2) return shell.fail(line[0] + ": missing operand");
  if (!changed_mode(0, words[0], false)) return shell.fail(fmt::format("{}: invalid mode '{}'", line[0], words[0]));
  return change_files(shell, line, Words(words.begin() + 1, words.end()), options.has('R'), [&](File& file) {
    file.mode = *changed_mode(file.mode, words[0], file.is_folder(), shell.scope().umask);
    return true;
  });
}

// chown and chgrp.
int play_chown(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  const Words& words = options.operands;
  if (words.size() < 2) return shell.fail(line[0] + ": missing operand");
  const std::string owner = (base_name(line[0]) == "chgrp" ? ":" : "") + words[0];
  const auto colon = owner.find_first_of(":.");
  const auto user = account_id(shell, "/etc/passwd", owner.substr(0, colon));
  const auto group = account_id(shell, "/etc/group", colon == owner.npos ? "" : owner.substr(colon + 1));
  const Credentials& who = shell.container().credentials;
  const bool is_member = !group || group == who.group || std::ranges::count(who.other_groups, *group) > 0;
  return change_files(shell, line, Words(words.begin() + 1, words.end()), options.has('R'), [&](File& file) {
    if (!who.can(Capability::kChown) && (user.value_or(who.user) != who.user || !is_member)) return false;
    file.user = user.value_or(file.user);
    file.group = group.value_or(file.group);
    return true;
  });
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
