// The programs that run a command as another user or on another node: sudo, su, ssh and scp. Nobody has a password;
// root has a key for all nodes.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "features/toolbox/console/sudoers.hpp"
#include "features/toolbox/console/tools.hpp"
#include "libs/os/shell/patterns.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr int kSshError = 255;

struct Login {
  Words command;
  Variables variables;
  std::string folder;
};

// Ends the command when the program that waits for it is killed.
struct LoggedIn {
  std::shared_ptr<Container> container;
  ProcessPointer process;
  ~LoggedIn() {
    if (process && !process->exit_code()) container->signal(*process->session, SIGKILL);
  }
};

int run_logged_in(Shell& shell, const std::shared_ptr<Container>& container, Login login) {
  return run_in_container(shell, container, [login = std::move(login)](Process& process) {
    Shell own(process, "bash");
    own.scope().variables.clear();
    for (const auto& [name, value] : login.variables) own.scope().variables[name] = ShellVariable{value, true};
    own.scope().folder = own.has_folder(login.folder) ? login.folder : "/";
    return own.exec(login.command);
  });
}

// A container has one user, so another user of the same machine gets a container that shares all else.
int run_as_account(Shell& shell, const Container& base, std::shared_ptr<FileSystem> files, const Account& account,
                   Login login) {
  if (base.processes->by_id.size() + 2 > kMaxProcesses) return shell.fail("fork: Resource temporarily unavailable");
  const auto own = std::make_shared<Container>(base.kernel, Rng(shell.container().rng.next()));
  own->image_name = base.image_name;
  own->image = base.image;
  own->is_privileged = base.is_privileged;
  own->is_machine = base.is_machine;
  own->credentials = account.credentials;
  own->credentials.capabilities = base.credentials.capabilities;
  own->files = std::move(files);
  own->network = base.network;
  own->processes = base.processes;
  own->start([](Process& self) { return self.linger(), 0; });
  return run_logged_in(shell, own, std::move(login));
}

Login fresh_login(const Machine& machine, const Account& account, Words command) {
  Login login{std::move(command), machine.system->variables.unpacked(), account.home};
  login.variables["HOME"] = account.home;
  login.variables["USER"] = login.variables["LOGNAME"] = account.name;
  return login;
}

Variables exported_variables(Shell& shell) {
  Variables all;
  for (const auto& [name, one] : shell.scope().variables) {
    if (one.is_exported) all[name] = one.value;
  }
  return all;
}

int change_user(Shell& shell, const Account& account, Login login) {
  if (account.credentials.user != shell.container().credentials.user)
    return run_as_account(shell, shell.container(), shell.process().files, account, std::move(login));
  shell.scope().variables.clear();
  for (const auto& [name, value] : login.variables) shell.scope().variables[name] = ShellVariable{value, true};
  if (shell.has_folder(login.folder)) shell.scope().folder = login.folder;
  return shell.exec(login.command);
}

Words shell_command(const Words& words) {
  return words.empty() ? Words{"bash"} : Words{"bash", "-c", fmt::format("{}", fmt::join(words, " "))};
}

struct RemoteLogin {
  Machine* machine = nullptr;
  Account account;
};

// `destination` is "[USER@]HOST". Prints why it fails.
std::optional<RemoteLogin> log_in(Machine& own, Shell& shell, const std::string& destination, std::string user,
                                  const std::string& port) {
  const auto at = destination.find('@');
  const std::string host = destination.substr(at + 1);
  if (at != std::string::npos) user = destination.substr(0, at);
  const auto addresses = own.find_machine(host) ? Words{host} : resolve_host(shell.process(), host).value_or(Words());
  if (addresses.empty()) {
    shell.fail(fmt::format("ssh: Could not resolve hostname {}: Name or service not known", host));
    return std::nullopt;
  }
  Machine* machine = addresses[0].starts_with("127.") ? &own : own.find_machine(addresses[0]);
  if (!machine || port != "22" || machine->system->has_ended()) {
    shell.fail(fmt::format("ssh: connect to host {} port {}: Connection refused", host, port));
    return std::nullopt;
  }
  auto account = is_root(shell) ? find_account(*machine->system->files, user) : std::nullopt;
  if (account) return RemoteLogin{machine, std::move(*account)};
  shell.fail(fmt::format("{}@{}: Permission denied (publickey).", user, host));
  return std::nullopt;
}

// A file that scp reads or writes.
struct CopiedPlace {
  std::shared_ptr<FileSystem> files;
  Credentials who;
  std::string path;

  CopiedPlace below(std::string_view name) const { return {files, who, path_below(path, name)}; }
};

std::optional<CopiedPlace> find_copied_place(Machine& own, Shell& shell, const std::string& word,
                                             const CommandLine& options) {
  const auto colon = word.find(':');
  if (colon >= word.find('/'))
    return CopiedPlace{shell.process().files, shell.container().credentials, shell.absolute(word)};
  const auto remote = log_in(own, shell, word.substr(0, colon), "root", options.value('P', "22"));
  if (!remote) return std::nullopt;
  std::string path = word.substr(colon + 1);
  if (path == "~" || path.starts_with("~/")) path[0] = '.';
  return CopiedPlace{remote->machine->system->files, remote->account.credentials,
                     absolute_path(remote->account.home, path)};
}

int copy_between_nodes(Shell& shell, const CopiedPlace& from, const CopiedPlace& to, const CommandLine& options) {
  const auto fail = [&](const CopiedPlace& place, std::string_view why) {
    return shell.fail(fmt::format("scp: {}: {}", place.path, why));
  };
  shell.take_step();
  const auto file = from.files->find(from.path);
  if (!file) return fail(from, kNoSuchFile);
  if (to.path.size() >= kMaxPathBytes) return fail(to, "File name too long");
  if (!file->allows(from.who, File::kRead)) return fail(from, kDenied);
  const bool is_folder = file->is_folder() && options.has('r');
  if (!is_folder && file->kind != File::Kind::kRegular) return fail(from, "not a regular file");
  if (const auto load = file->load) load(*file, shell.process());
  Words names;
  for (const auto& entry : file->entries()) names.push_back(entry.first);
  if (const auto present = to.files->find(to.path); !is_folder || !present || !present->is_folder()) {
    const auto copy = to.files->create(to.path, file->kind, to.who, shell.process().wall());
    if (!copy) return fail(to, copy.error());
    if (!present) (*copy)->mode = file->mode;
    const bool is_written =
        is_folder || (*copy)->kind != File::Kind::kRegular || (*copy)->set_text(file->text(), shell.process().wall());
    if (!is_written) return fail(to, kNoSpace);
    if (options.has('p')) {
      (*copy)->mode = file->mode;
      (*copy)->modified = file->modified;
    }
    shell.scan(file->text().size());
  }
  int code = 0;
  for (const auto& name : names) code |= copy_between_nodes(shell, from.below(name), to.below(name), options);
  return code;
}

// The shell cannot expand a pattern for another node. It may be in the last name.
std::vector<CopiedPlace> matching_places(Shell& shell, const CopiedPlace& place) {
  const CopiedPlace folder{place.files, place.who, absolute_path(place.path, "..")};
  const auto file = folder.files->find(folder.path);
  if (!file || !has_wildcards(base_name(place.path))) return {place};
  std::vector<CopiedPlace> found;
  for (const auto& [name, entry] : File::Entries(file->entries())) {
    if (!name.starts_with('.') && matches_pattern(base_name(place.path), name, &shell.process()))
      found.push_back(folder.below(name));
  }
  if (found.empty()) found.push_back(place);
  return found;
}

}  // namespace

int run_in_container(Shell& shell, const std::shared_ptr<Container>& container, Process::Body body) {
  Process& self = shell.process();
  self.work(kForkCost);
  const LoggedIn guest{container, container->spawn(std::move(body))};
  if (!guest.process) return shell.fail("fork: Resource temporarily unavailable", kSshError);
  guest.process->session->is_attended = self.session->is_attended;
  guest.process->session->gap = self.session->gap;
  guest.process->streams = {self.streams[0], self.streams[1], self.streams[2]};
  self.handled.set(SIGINT);
  self.on_signal = [there = std::weak_ptr(container), session = guest.process->session](int number) {
    if (const auto target = there.lock()) target->signal(*session, number);
  };
  return self.join(*guest.process).value_or(1);
}

int run_sudo(Machine& machine, Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  const Words& command = options.operands;
  const std::string me = account_name(shell, "/etc/passwd", shell.container().credentials.user);
  const Credentials& who = shell.container().credentials;
  const std::string& host = machine.node.name;
  if (options.has('U') && !(options.has('l') && is_root(shell)))
    return shell.fail("sudo: -U is only for root, and with -l");
  const auto user = options.has('U') ? find_account(*shell.process().files, options.value('U'))
                                     : Account{.name = me, .credentials = who};
  if (!user) return shell.fail("sudo: unknown user " + options.value('U'));
  const Sudoers rules(shell, *user);
  if (!is_root(shell) && (rules.is_empty() || !who.gains_privileges))
    return shell.fail(me + " is not in the sudoers file.");
  if (options.has('l') && command.empty()) shell.print(rules.text(user->name, host));
  if (command.empty() && (options.has('l') || options.has('v') || options.has('k'))) return 0;
  const auto account = find_account(*shell.process().files, options.value('u', "root"));
  if (!account) return shell.fail("sudo: unknown user " + options.value('u', "root"));
  Login login = fresh_login(machine, *account, {});
  if (!options.has('i')) login.folder = shell.scope().folder;
  for (auto& [name, value] : exported_variables(shell)) {
    const bool names_user = name == "USER" || name == "LOGNAME" || (name == "HOME" && options.has('H'));
    if (options.has('E') && !names_user) login.variables[name] = std::move(value);
  }
  login.variables["SUDO_USER"] = me;
  const auto program = std::ranges::find_if(command, [](const auto& word) { return !word.contains('='); });
  for (auto word = command.begin(); word != program; ++word)
    login.variables[word->substr(0, word->find('='))] = word->substr(word->find('=') + 1);
  login.command.assign(program, command.end());
  if (login.command.empty() && !options.has('i') && !options.has('s'))
    return shell.fail("usage: sudo [-EHis] [-u user] [VAR=value] [command [arg ...]]");
  if (login.command.empty()) {
    login.command = {"bash"};
  } else if (options.has('i') || options.has('s')) {
    login.command.insert(login.command.begin(), {"bash", "-c", "\"$@\"", "bash"});  // it may be a builtin
  }
  if (!shell.has_program(login.command[0])) {
    const std::string message = fmt::format("sudo: {}: command not found", login.command[0]);
    shell.process().session->note_gap(message);
    return shell.fail(message);
  }
  Words whole = login.command;
  whole[0] = shell.program_path(whole[0]);
  const std::string text = fmt::format("{}", fmt::join(whole, " "));
  if (user->credentials.user != 0 && !rules.allows(*account, whole))
    return options.has('l') ? 1
                            : shell.fail(fmt::format("Sorry, user {} is not allowed to execute '{}' as {} on {}.", me,
                                                     text, account->name, host));
  if (options.has('l')) return shell.print(text + "\n"), 0;
  if (options.has('n') && !is_root(shell) && !rules.allows(*account, whole, true))
    return shell.fail("sudo: a password is required");
  if (const Words idle = rules.idle_defaults(); !idle.empty())
    return shell.fail(fmt::format("kubeloop: these Defaults of sudoers are not simulated: {}", fmt::join(idle, ", ")));
  return change_user(shell, *account, std::move(login));
}

int run_su(Machine& machine, Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  Words words = options.operands;
  const bool is_login = std::erase(words, "-") > 0 || options.has('l');
  const std::string name = words.empty() ? "root" : words[0];
  const auto account = find_account(*shell.process().files, name);
  if (!account) return shell.fail(fmt::format("su: user {} does not exist", name));
  if (!is_root(shell)) return shell.fail("su: Authentication failure");
  const std::string program = options.value('s', account->shell);
  if (program.ends_with("nologin") || program.ends_with("false"))
    return shell.fail("This account is currently not available.");
  Login login = fresh_login(machine, *account, shell_command(options.has('c') ? Words{options.value('c')} : Words()));
  if (!is_login) {
    login.folder = shell.scope().folder;
    login.variables.merge(exported_variables(shell));
  }
  return change_user(shell, *account, std::move(login));
}

int run_ssh(Machine& machine, Shell& shell, const Words& line) {
  const Words rest = CommandLine(shell, line).operands;
  if (rest.empty()) return shell.fail("usage: ssh [-l user] [-p port] [user@]node [command [argument ...]]", kSshError);
  Words without_node = line;  // options may also follow it
  without_node.erase(without_node.end() - std::ssize(rest));
  const CommandLine options(shell, without_node);
  const Words& command = options.operands;
  const auto remote = log_in(machine, shell, rest[0], options.value('l', "root"), options.value('p', "22"));
  if (!remote) return kSshError;
  if (options.has('n')) shell.process().streams[0] = std::make_shared<Stream>();
  const auto system = remote->machine->system;
  Login login = fresh_login(*remote->machine, remote->account, shell_command(command));
  const int code = remote->account.credentials.user == 0
                       ? run_logged_in(shell, system, std::move(login))
                       : run_as_account(shell, *system, system->files, remote->account, std::move(login));
  if (command.empty() && shell.input()->is_terminal) shell.fail(fmt::format("Connection to {} closed.", rest[0]));
  return code;
}

int run_scp(Machine& machine, Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  Words words = options.operands;
  if (words.size() < 2) return shell.fail("usage: scp [-r] [[user@]node:]source ... [[user@]node:]target");
  const auto target = find_copied_place(machine, shell, words.back(), options);
  if (!target) return kSshError;
  const auto folder = target->files->find(target->path);
  const bool is_folder = folder && folder->is_folder();
  if (!is_folder && (words.size() > 2 || (words.back().ends_with('/') && !options.has('r'))))
    return shell.fail(fmt::format("scp: {}: {}", target->path, folder ? kNotFolder : kNoSuchFile));
  words.pop_back();
  int code = 0;
  for (const auto& word : words) {
    const auto named = find_copied_place(machine, shell, word, options);
    if (!named) return kSshError;
    for (const auto& source : matching_places(shell, *named)) {
      const auto copy = is_folder ? target->below(base_name(source.path)) : *target;
      const bool is_inside = source.files == copy.files && is_within(copy.path, source.path);
      code |= is_inside ? shell.fail(fmt::format("scp: {}: cannot be copied into itself", source.path))
                        : copy_between_nodes(shell, source, copy, options);
    }
  }
  return code;
}

}  // namespace kubeloop::kubelet_sim
