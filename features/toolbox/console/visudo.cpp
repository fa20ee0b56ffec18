// visudo: checks the syntax of sudoers files, and lets the user edit one safely. The grammar is that of sudoers(5).
// Neither the names of Defaults nor whether an alias is defined are checked.
#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/console/sudoers.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// Each function takes one part of the grammar from `rest`, and returns false where the text does not fit.
struct SudoersSyntax {
  std::string_view rest;
  const char* problem = "syntax error";

  bool take(std::string_view wanted) {
    rest = trim(rest);
    if (!rest.starts_with(wanted)) return false;
    rest.remove_prefix(wanted.size());
    return true;
  }
  bool take_keyword(std::string_view keyword) {
    SudoersSyntax ahead = *this;
    return ahead.word() == keyword && take(keyword);
  }
  bool is_at_end() { return (take("") && rest.empty()) || (rest[0] == '#' && !is_at_id()); }
  bool is_at_id() const { return rest.size() > 1 && rest[0] == '#' && is_digit(rest[1]); }
  // Up to one of `ends` that no backslash precedes. A quoted text, a regular expression and an ID such as #0 are whole.
  std::string_view word(std::string_view ends = " \t,=:()!#>") {
    take("");
    std::size_t at = is_at_id() ? 1 : rest.starts_with("%#") || rest.starts_with("%:") ? 2 : 0;
    if (rest.starts_with('"') || rest.starts_with('^')) {
      at = rest.find(rest[0] == '"' ? '"' : '$', 1) + 1;
      if (at == 0) return "";
    }
    while (at < rest.size() && !ends.contains(rest[at])) at += rest[at] == '\\' ? 2 : 1;
    const std::string_view taken = rest.substr(0, at);
    rest.remove_prefix(taken.size());
    return taken;
  }
  static bool is_alias_name(std::string_view name) {
    return !name.empty() && name[0] >= 'A' && name[0] <= 'Z' &&
           name.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_") == std::string_view::npos;
  }
  bool list(bool (SudoersSyntax::*entry)()) {
    while ((this->*entry)()) {
      if (!take(",")) return true;
    }
    return false;
  }

  bool member() {
    while (take("!")) continue;
    return !take("/") && !trim(word(), "%+").empty();
  }
  bool program() {
    while (take("!")) continue;
    const std::string_view name = word(" \t,:=#");
    if (name.starts_with("sha") && take(":")) return !word(" \t").empty() && program();
    if (is_alias_name(name) || name == "list") return true;
    has_arguments = name.starts_with('/') || name.starts_with('^') || name == "sudoedit";
    if (!has_arguments && !name.empty()) problem = "expected a fully-qualified path name";
    return has_arguments;
  }
  bool command() {
    has_arguments = false;
    if (!program()) return false;
    if (has_arguments) word(",:#");
    return true;
  }
  bool grant() {
    if (take("(")) {
      if (!take("") || (!rest.starts_with(':') && !rest.starts_with(')') && !list(&SudoersSyntax::member)))
        return false;
      if (take(":") && !list(&SudoersSyntax::member)) return false;
      if (!take(")")) return false;
    }
    for (const char* option : {"ROLE=", "TYPE=", "NOTBEFORE=", "NOTAFTER=", "TIMEOUT=", "CWD=", "CHROOT="}) {
      if (take(option)) word();
    }
    for (SudoersSyntax ahead = *this;; *this = ahead) {
      const std::string_view tag = ahead.word();
      const bool is_tag = kSudoTags.contains(concatenated({" ", tag.substr(tag.starts_with("NO") ? 2 : 0), " "}));
      if (!is_tag || !ahead.take(":")) return command();
    }
  }
  bool setting() {
    while (take("!")) continue;
    const std::string_view name = word(" \t,=+-#");
    if (name.empty() || !trim(name, "abcdefghijklmnopqrstuvwxyz_").empty()) return false;
    return !(take("=") || take("+=") || take("-=")) || !word(" \t,").empty();
  }

  bool line() {
    if (is_at_end()) return true;
    if (take("@includedir") || take("@include")) return !word(" \t").empty() && is_at_end();
    if (take("Defaults")) {
      const char scope = rest.empty() ? ' ' : rest[0];
      if (!is_space(scope) && !std::string_view(":@>!").contains(scope)) return false;
      if (!is_space(scope) && take({&scope, 1}) &&
          !list(scope == '!' ? &SudoersSyntax::program : &SudoersSyntax::member))
        return false;
      return list(&SudoersSyntax::setting) && is_at_end();
    }
    const bool names_commands = take_keyword("Cmnd_Alias") || take_keyword("Cmd_Alias");
    const bool is_alias =
        names_commands || take_keyword("User_Alias") || take_keyword("Host_Alias") || take_keyword("Runas_Alias");
    if (!is_alias && !list(&SudoersSyntax::member)) return false;
    const auto alias_entry = names_commands ? &SudoersSyntax::command : &SudoersSyntax::member;
    do {
      if (!(is_alias ? is_alias_name(word()) : list(&SudoersSyntax::member)) || !take("=")) return false;
      if (!list(is_alias ? alias_entry : &SudoersSyntax::grant)) return false;
    } while (take(":"));
    return is_at_end();
  }

  bool has_arguments = false;  // the last program may have some
};

// Prints each error, and returns whether there is none.
bool check_sudoers(Shell& shell, const std::string& name, const std::string& text) {
  bool is_valid = true;
  int number = 0;
  std::string line;
  for (const auto part : split(text, '\n')) {
    shell.scan(10 * part.size());
    ++number;
    line += part;
    if (line.ends_with('\\') && !trim(line).starts_with('#')) {
      line.back() = ' ';
      continue;
    }
    const std::string whole = std::exchange(line, "");
    SudoersSyntax syntax{whole};
    if (syntax.line()) continue;
    const auto column =
        syntax.rest.empty() ? whole.size() : static_cast<std::size_t>(syntax.rest.data() - whole.data());
    shell.fail(
        fmt::format("{}:{}:{}: {}\n{}\n{:>{}}", name, number, column + 1, syntax.problem, whole, "^", column + 1));
    is_valid = false;
  }
  return is_valid;
}

// Without `-f`, the files of /etc/sudoers.d count too, and their modes.
int check_sudoers_files(Shell& shell, const std::string& path, bool is_default) {
  Words paths{path};
  if (is_default && shell.text_of_file(path).contains("includedir /etc/sudoers.d")) {
    for (const auto& name : shell.names_in("/etc/sudoers.d")) {
      if (!name.contains('.') && !name.ends_with('~')) paths.push_back("/etc/sudoers.d/" + name);
    }
  }
  int code = 0;
  for (const auto& name : paths) {
    const auto stream = name == "-" ? FileResult<StreamPointer>(shell.input()) : shell.open(name);
    if (!stream) return shell.fail(fmt::format("visudo: unable to open {}: {}", name, stream.error()));
    if (!check_sudoers(shell, name == "-" ? "stdin" : name, shell.read_all(**stream))) code = 1;
  }
  for (const auto& name : code == 0 ? paths : Words()) {
    if (const auto file = shell.find_file(name); is_default && file && file->mode != kSudoersMode) {
      code = shell.fail(name + ": bad permissions, should be mode 0440");
    } else {
      shell.print((name == "-" ? "stdin" : name) + ": parsed OK\n");
    }
  }
  return code;
}

int edit_sudoers(Shell& shell, const std::string& path) {
  const auto place = shell.process().files->writable(shell.absolute(path), shell.container().credentials);
  if (!place) return shell.fail(fmt::format("visudo: {}: {}", path, place.error()));
  const std::string before = shell.text_of_file(path);
  const std::string copy = path + ".tmp";
  if (!shell.write_file(copy, before)) return 1;
  std::string after;
  for (std::string answer = "e"; !answer.starts_with('Q');) {
    if (answer.starts_with('e')) {
      shell.run({"sh", "-c", "${SUDO_EDITOR:-${VISUAL:-${EDITOR:-vi}}} \"$0\"", copy});
      after = shell.text_of_file(copy);
      if (after == before) shell.fail(fmt::format("visudo: {} unchanged", copy));
      if (after == before || check_sudoers(shell, path, after)) break;
    } else if (answer.starts_with('x')) {
      after = before;
      break;
    }
    shell.print("What now? (e)dit again, e(x)it without saving, (Q)uit and save (DANGER!) ");
    answer = shell.read_line().value_or("x");
  }
  std::ignore = shell.remove_file(copy);
  if (after == before) return 0;
  if (!shell.write_file(path, after)) return 1;
  if (const auto file = shell.find_file(path); file && !place->file) file->mode = kSudoersMode;
  return 0;
}

}  // namespace

int run_visudo(Machine&, Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  const std::string named = options.value('f', options.operands.empty() ? "" : options.operands[0]);
  const std::string path = named.empty() ? "/etc/sudoers" : named;
  if (!options.has('c')) return edit_sudoers(shell, path);
  if (options.has('q')) shell.process().streams[1] = shell.process().streams[2] = std::make_shared<Stream>();
  return check_sudoers_files(shell, path, named.empty());
}

}  // namespace kubeloop::kubelet_sim
