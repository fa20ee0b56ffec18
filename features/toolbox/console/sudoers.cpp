// Reads the lines "USERS HOSTS = (TARGETS) TAG: COMMAND, ..." and aliases. Defaults are only listed.
#include "features/toolbox/console/sudoers.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "features/toolbox/console/service_setup.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/patterns.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::size_t kMaxSudoEntries = 200;  // of a list with its aliases, and of a user's commands

std::string sudoers_text(FileSystem& files) {
  std::string text = files.find("/etc/sudoers") ? node_file_text(files, "/etc/sudoers") : std::string(kDefaultSudoers);
  const auto folder = files.find("/etc/sudoers.d");
  if (!folder || !text.contains("includedir /etc/sudoers.d")) return text;
  std::string included = "\n";
  for (const auto& [name, file] : folder->entries()) {
    if (!name.contains('.') && !name.ends_with('~') && included.size() < kMaxNodeConfigBytes)
      included += node_file_text(files, "/etc/sudoers.d/" + name) + "\n";
  }
  return text.insert(std::min(text.find('\n', text.find("includedir /etc/sudoers.d")), text.size()), included);
}

// "#0" is a user ID and not a comment. It is read with this character in place of its "#".
constexpr char kSudoIdMark = '\1';

std::vector<Words> sudoers_rows(FileSystem& files) {
  std::string text = replace_all(sudoers_text(files), "\\\n", " ");
  for (std::size_t i = 1; i < text.size(); ++i) {
    if (text[i - 1] == '#' && is_digit(text[i])) text[i - 1] = kSudoIdMark;
  }
  auto rows = rows_of_words(text);
  for (Words& row : rows) {
    for (std::string& word : row) std::ranges::replace(word, kSudoIdMark, '#');
  }
  return rows;
}

// /bin and /sbin are links into /usr, and most programs are only in /usr/bin here.
std::string merged_program_path(const std::string& path) {
  for (const std::string_view folder : {"/bin/", "/sbin/", "/usr/sbin/"}) {
    if (path.starts_with(folder)) return "/usr/bin/" + path.substr(folder.size());
  }
  return path;
}

// Since sudo 1.9.10, a path or the arguments between ^ and $ are a regular expression.
bool matches_sudo_rule(const std::string& rule, const std::string& text, Process& payer) {
  if (!rule.starts_with('^') || !rule.ends_with('$')) return matches_pattern(rule, text, &payer);
  const bool ignores_case = rule.starts_with("^(?i)");
  const auto expression =
      RegularExpression::parse(ignores_case ? "^" + rule.substr(5) : rule, true, ignores_case, &payer);
  return expression && expression->matches(text);
}

// An entry of a list ends at a comma, unless that is inside a regular expression.
std::size_t sudo_entry_length(std::string_view list) {
  std::size_t at = 0;
  for (; at < list.size() && list[at] != ','; ++at) {
    const bool begins_expression = list[at] == '^' && (at == 0 || list[at - 1] == ' ' || list[at - 1] == '!');
    if (begins_expression) at = std::min(list.find('$', at), list.size() - 1);
  }
  return at;
}

}  // namespace

Sudoers::Sudoers(Shell& shell, const Account& user) : shell_(shell) {
  const Account host{shell.container().network->hostname};
  for (const Words& row : sudoers_rows(*shell.process().files)) {
    const std::string line = replace_all(fmt::format("{}", fmt::join(row, " ")), ", ", ",");
    const auto equals = line.find('=');
    const auto head = split(trim(std::string_view(line).substr(0, equals)), ' ');
    shell.scan(line.size());
    if (line.starts_with("Defaults")) read_defaults(line, user, host);
    if (equals == std::string::npos || head.size() != 2 || line.starts_with("Defaults")) continue;
    const std::string_view rest = std::string_view(line).substr(equals + 1);
    if (head[0].ends_with("_Alias")) {
      aliases_[std::string(head[1])] = expanded(rest);
    } else if (includes(head[0], user) && includes(head[1], host)) {
      read_grants(rest);
    }
  }
}

Words Sudoers::expanded(std::string_view list) const {
  Words all;
  while (!list.empty()) {
    const std::string_view entry = list.substr(0, sudo_entry_length(list));
    list.remove_prefix(std::min(entry.size() + 1, list.size()));
    const std::string name(trim(entry, " !")), sign = trim(entry).starts_with('!') ? "!" : "";
    for (const auto& one : aliases_.contains(name) ? aliases_.at(name) : Words{name}) {
      if (all.size() == kMaxSudoEntries) return all;
      shell_.use_memory(all.emplace_back(sign + one).size());
    }
  }
  return all;
}

bool Sudoers::includes(std::string_view list, const Account& account) const {
  Words names = {"ALL", account.name, fmt::format("#{}", account.credentials.user)};
  auto groups = account.credentials.other_groups;
  groups.push_back(account.credentials.group);
  for (const auto group : groups)
    names.insert(names.end(), {"%" + account_name(shell_, "/etc/group", group), fmt::format("%#{}", group)});
  bool is_included = false;
  for (const auto& entry : expanded(list)) {
    if (std::ranges::count(names, trim(entry, "!")) > 0) is_included = !entry.starts_with('!');
  }
  return is_included;
}

// "Defaults", then nothing, ":USERS", "@HOSTS", "!COMMANDS" or ">TARGETS", then the settings.
void Sudoers::read_defaults(const std::string& line, const Account& user, const Account& host) {
  constexpr std::size_t kScopeAt = std::string_view("Defaults").size();
  const char scope = line[kScopeAt];
  const auto settings_at = line.find(' ', scope == ' ' ? kScopeAt : kScopeAt + 2);
  if (settings_at == std::string::npos || defaults_.size() + bound_defaults_.size() == kMaxSudoEntries) return;
  const std::string names = line.substr(kScopeAt + 1, settings_at - kScopeAt);
  if (scope == '!' || scope == '>')
    bound_defaults_.push_back(replace_all(line, ",", ", "));
  else if (scope == ' ' || includes(names, scope == ':' ? user : host))
    defaults_.push_back(replace_all(line.substr(settings_at + 1), ",", ", "));
}

void Sudoers::read_grants(std::string_view text) {
  const auto take_until = [&text](char end) {
    const std::string part(text.substr(0, text.find(end)));
    text = trim(text.substr(std::min(part.size() + 1, text.size())));
    return part;
  };
  Grant grant{"root"};
  std::map<std::size_t, std::string> tags;  // by their place in kSudoTags
  const std::size_t before = grants_.size();
  for (text = trim(text); !text.empty() && grants_.size() < kMaxSudoEntries;) {
    if (text.starts_with('(')) grant.targets = take_until(')').substr(1);
    while (text.contains(':') && text.find(':') < text.find_first_of("/,")) {
      const std::string tag(trim(take_until(':')));
      const auto place = kSudoTags.find(" " + tag.substr(tag.starts_with("NO") ? 2 : 0) + " ");
      if (place == std::string_view::npos) {
        shell_.fail(tag.starts_with("sha") ? "kubeloop: digests in sudoers are not simulated; name only the path"
                                           : "sudoers: syntax error at " + tag);
        grants_.resize(before);  // sudo goes on without that line
        return;
      }
      tags[place] = tag + ": ";
    }
    grant.tags.clear();
    for (const auto& [place, tag] : tags) grant.tags += tag;
    const std::string_view entry = text.substr(0, sudo_entry_length(text));
    for (const auto& command : expanded(entry)) grants_.push_back({grant.targets, grant.tags, command});
    text = trim(text.substr(std::min(entry.size() + 1, text.size())));
  }
}

bool Sudoers::allows(const Account& target, const Words& command, bool needs_nopasswd) const {
  const std::string path = merged_program_path(command[0]),
                    arguments = fmt::format("{}", fmt::join(command.begin() + 1, command.end(), " "));
  bool is_allowed = false;
  for (const Grant& grant : grants_) {
    const std::string rule = merged_program_path(std::string(trim(grant.command, "!"))),
                      program = rule.substr(0, rule.find(' '));
    const std::string wanted = rule == program ? "*" : rule.substr(program.size() + 1);
    const bool fits = matches_sudo_rule(program.ends_with('/') ? program + "*" : program, path, shell_.process()) &&
                      matches_sudo_rule(wanted == "\"\"" ? "" : wanted, arguments, shell_.process());
    if ((rule == "ALL" || fits) && includes(grant.targets.substr(0, grant.targets.find(':')), target))
      is_allowed = !grant.command.starts_with('!') && (!needs_nopasswd || grant.tags.contains("NOPASSWD"));
  }
  return is_allowed;
}

Words Sudoers::idle_defaults() const {
  constexpr std::string_view kUsual =
      "env_reset insults lecture mail_badpass passwd_timeout passwd_tries secure_path timestamp_timeout use_pty";
  Words idle = bound_defaults_;
  for (const std::string& line : defaults_) {
    for (const auto setting : split(line, ',')) {
      const auto name = trim(setting.substr(0, setting.find('=')), " +-");
      if (std::ranges::count(split(kUsual, ' '), name) == 0) idle.emplace_back(name);
    }
  }
  return idle;
}

std::string Sudoers::text(const std::string& user, const std::string& host) const {
  if (is_empty()) return fmt::format("User {} is not allowed to run sudo on {}.\n", user, host);
  std::string text;
  if (!defaults_.empty())
    text += fmt::format("Matching Defaults entries for {} on {}:\n    {}\n\n", user, host, fmt::join(defaults_, ", "));
  if (!bound_defaults_.empty()) {
    text += fmt::format("Runas and Command-specific defaults for {}:\n    {}\n\n", user,
                        fmt::join(bound_defaults_, "\n    "));
  }
  text += fmt::format("User {} may run the following commands on {}:\n", user, host);
  for (const Grant& one : grants_) {
    Words targets;
    for (const auto list : split(one.targets, ':')) targets.push_back(fmt::to_string(fmt::join(expanded(list), ", ")));
    text += fmt::format("    ({}) {}{}\n", fmt::join(targets, " : "), one.tags, one.command);
  }
  return text;
}

}  // namespace kubeloop::kubelet_sim
