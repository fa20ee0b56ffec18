// The users and groups of a node, in /etc/passwd and /etc/group: id, useradd, usermod, userdel, groupadd and groupdel.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "features/toolbox/console/tools.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr const char* kUserTable = "/etc/passwd";
constexpr const char* kGroupTable = "/etc/group";
enum AccountColumn : std::size_t { kName = 0, kId = 2, kGroupId = 3, kMembers = 3, kNote = 4, kHome = 5, kLogin = 6 };
constexpr int kBadArgument = 3, kIdInUse = 4, kNoSuchAccount = 6, kIsPrimaryGroup = 8, kNameInUse = 9;  // exit codes

struct AccountTable {
  AccountTable(FileSystem& files, const char* table) : path(table) {
    const std::string text = node_file_text(files, path);
    for (auto line : split(text, '\n')) {
      const auto cells = split(line, ':');
      if (cells.size() <= kId) continue;
      rows.emplace_back(cells.begin(), cells.end()).resize(path == kUserTable ? kLogin + 1 : kMembers + 1);
    }
  }
  Words* find(std::string_view name_or_id) {
    if (name_or_id.starts_with('#')) name_or_id.remove_prefix(1);
    for (const auto column : {kName, kId}) {
      for (Words& row : rows) {
        if (row[column] == name_or_id) return &row;
      }
    }
    return nullptr;
  }
  // The first one after those in use: from 1000 up, or for the system from 999 down.
  std::string free_id(bool is_for_system) const {
    std::set<std::int64_t> used;
    for (const Words& row : rows) used.insert(whole_number(row[kId]));
    std::int64_t id = is_for_system ? 999 : 1000;
    while (used.contains(id)) id += is_for_system ? -1 : 1;
    return std::to_string(id);
  }
  bool save(Shell& shell) const {
    std::string text;
    for (const Words& row : rows) text += fmt::format("{}\n", fmt::join(row, ":"));
    shell.scan(text.size());
    return shell.write_file(path, text);
  }

  std::string path;
  std::vector<Words> rows;
};

bool is_group_member(const Words& group, const std::string& user) {
  return std::ranges::count(split(group[kMembers], ','), user) > 0;
}

void set_group_member(Words& group, const std::string& user, bool is_member) {
  Words members;
  for (auto one : split(group[kMembers], ',')) {
    if (!one.empty() && one != user) members.emplace_back(one);
  }
  if (is_member) members.push_back(user);
  group[kMembers] = fmt::format("{}", fmt::join(members, ","));
}

// One run of a program that changes the tables.
struct AccountChange {
  AccountChange(Shell& own, const Words& line)
      : shell(own),
        program(base_name(line[0])),
        options(shell, line),
        users(*shell.process().files, kUserTable),
        groups(*shell.process().files, kGroupTable) {
    constexpr std::size_t kMaxNameBytes = 32;
    if (options.operands.empty()) give_up("a name is needed", 2);
    if (!is_root(shell)) give_up("Permission denied.", 1);
    name = options.operands[0];
    if (name.empty() || name.size() > kMaxNameBytes || name.find_first_of(":,/ \t\n") != std::string::npos)
      give_up(fmt::format("invalid name '{}'", name), kBadArgument);
    for (const auto& [letter, value] : options.options) {
      const bool is_bad_id = letter == "u" && (value.empty() || !std::ranges::all_of(value, is_digit));
      if (is_bad_id || value.find_first_of(":\n") != std::string::npos)
        give_up(fmt::format("invalid value '{}'", value), kBadArgument);
    }
  }

  [[noreturn]] void give_up(const std::string& text, int code) {
    shell.process().exit(shell.fail(program + ": " + text, code));
  }
  Words& existing(AccountTable& table, const std::string& wanted) {
    Words* row = table.find(wanted);
    if (!row)
      give_up(fmt::format("{} '{}' does not exist", &table == &users ? "user" : "group", wanted), kNoSuchAccount);
    return *row;
  }
  void apply_options(Words& user) {
    if (options.has('u') && !options.has('o') && user[kId] != options.value('u') && users.find(options.value('u')))
      give_up(fmt::format("UID {} is not unique", options.value('u')), kIdInUse);
    for (const auto& [letter, column] : {std::pair('u', kId), {'c', kNote}, {'d', kHome}, {'s', kLogin}})
      user[column] = options.value(letter, user[column]);
    if (options.has('g')) user[kGroupId] = existing(groups, options.value('g'))[kId];
    if (!options.has('G')) return;
    const bool removes = program == "usermod" && options.has('r');
    for (Words& group : groups.rows) {
      if (!options.has('a') && !removes) set_group_member(group, name, false);
    }
    const std::string listed = options.value('G');
    for (auto group : split(listed, ',')) {
      if (!group.empty()) set_group_member(existing(groups, std::string(group)), name, !removes);
    }
  }
  // `adduser USER GROUP` and `deluser USER GROUP`.
  int set_member(bool is_member) {
    existing(users, name);
    set_group_member(existing(groups, options.operands[1]), name, is_member);
    return save();
  }
  int save() { return users.save(shell) && groups.save(shell) ? 0 : 1; }

  Shell& shell;
  std::string program, name;
  CommandLine options;
  AccountTable users, groups;
};

}  // namespace

std::optional<Account> find_account(FileSystem& files, std::string_view name_or_id) {
  AccountTable users(files, kUserTable);
  const Words* user = users.find(name_or_id);
  if (!user) return std::nullopt;
  Account account{(*user)[kName], (*user)[kHome], (*user)[kLogin],
                  Credentials{whole_number((*user)[kId]), whole_number((*user)[kGroupId])}};
  const AccountTable groups(files, kGroupTable);
  for (const Words& group : groups.rows) {
    if (is_group_member(group, account.name)) account.credentials.other_groups.push_back(whole_number(group[kId]));
  }
  return account;
}

int run_id(Machine&, Shell& shell, const Words& line) {
  const std::string program(base_name(line[0]));
  const Words names = CommandLine(shell, line).operands;
  const auto account = names.empty() ? std::nullopt : find_account(*shell.process().files, names[0]);
  if (!names.empty() && !account) return shell.fail(fmt::format("{}: '{}': no such user", program, names[0]));
  if (account && program == "groups") shell.print(account->name + " : ");
  return print_ids(shell, program == "groups" ? Words{"id", "-Gn"} : line,
                   account ? account->credentials : shell.container().credentials);
}

int run_useradd(Machine&, Shell& shell, const Words& line) {
  AccountChange change(shell, line);
  const auto& options = change.options;
  const std::string& name = change.name;
  if (change.program == "adduser" && options.operands.size() > 1) return change.set_member(true);
  if (change.users.find(name)) change.give_up(fmt::format("user '{}' already exists", name), kNameInUse);
  Words user{name, "x", change.users.free_id(options.has('r')), "100", "", "/home/" + name, "/bin/sh"};
  change.apply_options(user);
  if (!options.has('g') && !options.has('N')) {
    if (change.groups.find(name)) {
      change.give_up(fmt::format("group {} exists - if you want to add this user to that group, use -g.", name),
                     kNameInUse);
    }
    user[kGroupId] = change.groups.find(user[kId]) ? change.groups.free_id(options.has('r')) : user[kId];
    change.groups.rows.push_back({name, "x", user[kGroupId], ""});
  }
  change.users.rows.push_back(user);
  const bool has_home = options.has('m') || (change.program == "adduser" && !options.has('M'));
  if (has_home && !shell.find_file(user[kHome]) && shell.make_folders(user[kHome])) {
    if (const auto home = shell.find_file(user[kHome])) {
      home->user = whole_number(user[kId]);
      home->group = whole_number(user[kGroupId]);
    }
  }
  return change.save();
}

int run_usermod(Machine&, Shell& shell, const Words& line) {
  AccountChange change(shell, line);
  change.apply_options(change.existing(change.users, change.name));
  return change.save();
}

int run_userdel(Machine&, Shell& shell, const Words& line) {
  AccountChange change(shell, line);
  if (change.program == "deluser" && change.options.operands.size() > 1) return change.set_member(false);
  const Words user = change.existing(change.users, change.name);
  if (user[kId] == "0") {
    const std::string in_use = fmt::format("user {} is currently used by process 1", user[kName]);
    if (!change.options.has('f')) change.give_up(in_use, 8);
    shell.fail(fmt::format("{}: {}", change.program, in_use));
  }
  std::erase(change.users.rows, user);
  for (Words& group : change.groups.rows) set_group_member(group, user[kName], false);
  std::erase(change.groups.rows, Words{user[kName], "x", user[kGroupId], ""});
  const auto home = shell.find_file(user[kHome]);
  if (change.options.has('r') && home && home->user == whole_number(user[kId]) && !shell.remove_file(user[kHome]))
    shell.fail(fmt::format("{}: error removing directory {}", change.program, user[kHome]));
  return change.save();
}

int run_groupadd(Machine&, Shell& shell, const Words& line) {
  AccountChange change(shell, line);
  if (change.groups.find(change.name) && change.options.has('f')) return 0;
  if (change.groups.find(change.name))
    change.give_up(fmt::format("group '{}' already exists", change.name), kNameInUse);
  const std::string id = change.options.value('g', change.groups.free_id(change.options.has('r')));
  if (id.empty() || !std::ranges::all_of(id, is_digit))
    change.give_up(fmt::format("invalid group ID '{}'", id), kBadArgument);
  if (change.groups.find(id)) change.give_up(fmt::format("GID '{}' already exists", id), kIdInUse);
  change.groups.rows.push_back({change.name, "x", id, ""});
  return change.save();
}

int run_gpasswd(Machine&, Shell& shell, const Words& line) {
  AccountChange change(shell, line);
  const bool adds = change.options.has('a');
  if (!adds && !change.options.has('d')) change.give_up("passwords are not simulated; su and sudo need none", 2);
  const std::string user = change.options.value(adds ? 'a' : 'd');
  Words& group = change.existing(change.groups, change.name);
  change.existing(change.users, user);
  shell.print(
      fmt::format("{} user {} {} group {}\n", adds ? "Adding" : "Removing", user, adds ? "to" : "from", change.name));
  if (!adds && !is_group_member(group, user))
    change.give_up(fmt::format("user '{}' is not a member of '{}'", user, change.name), kBadArgument);
  set_group_member(group, user, adds);
  return change.save();
}

int run_groupdel(Machine&, Shell& shell, const Words& line) {
  AccountChange change(shell, line);
  const Words group = change.existing(change.groups, change.name);
  for (const Words& user : change.users.rows) {
    if (user[kGroupId] == group[kId])
      change.give_up(fmt::format("cannot remove the primary group of user '{}'", user[kName]), kIsPrimaryGroup);
  }
  std::erase(change.groups.rows, group);
  return change.save();
}

}  // namespace kubeloop::kubelet_sim
