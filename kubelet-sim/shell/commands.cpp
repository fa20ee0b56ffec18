// The table of the usual commands, and how they read their options and files.
#include "kubelet-sim/shell/commands.hpp"

#include <fmt/format.h>

#include <charconv>
#include <unordered_map>

namespace kubeloop::kubelet_sim {

CommandFunction find_command(std::string_view name) {
  static const std::unordered_map<std::string_view, CommandFunction> kCommands = {{"cat", play_cat},
                                                                                  {"head", play_head},
                                                                                  {"tail", play_tail},
                                                                                  {"tee", play_tee},
                                                                                  {"wc", play_wc},
                                                                                  {"tac", play_tac},
                                                                                  {"rev", play_rev},
                                                                                  {"nl", play_nl},
                                                                                  {"cut", play_cut},
                                                                                  {"tr", play_tr},
                                                                                  {"paste", play_paste},
                                                                                  {"sort", play_sort},
                                                                                  {"uniq", play_uniq},
                                                                                  {"grep", play_grep},
                                                                                  {"egrep", play_grep},
                                                                                  {"fgrep", play_grep},
                                                                                  {"sed", play_sed},
                                                                                  {"awk", play_awk},
                                                                                  {"gawk", play_awk},
                                                                                  {"mawk", play_awk},
                                                                                  {"echo", play_echo},
                                                                                  {"printf", play_printf},
                                                                                  {"seq", play_seq},
                                                                                  {"yes", play_yes},
                                                                                  {"basename", play_basename},
                                                                                  {"dirname", play_dirname},
                                                                                  {"base64", play_base64},
                                                                                  {"sha256sum", play_checksum},
                                                                                  {"test", play_test},
                                                                                  {"[", play_test},
                                                                                  {"expr", play_expr},
                                                                                  {"ls", play_ls},
                                                                                  {"touch", play_touch},
                                                                                  {"rm", play_rm},
                                                                                  {"rmdir", play_rmdir},
                                                                                  {"mkdir", play_mkdir},
                                                                                  {"cp", play_copy},
                                                                                  {"mv", play_copy},
                                                                                  {"ln", play_copy},
                                                                                  {"chmod", play_chmod},
                                                                                  {"chown", play_chmod},
                                                                                  {"chgrp", play_chmod},
                                                                                  {"mktemp", play_mktemp},
                                                                                  {"readlink", play_readlink},
                                                                                  {"realpath", play_readlink},
                                                                                  {"stat", play_stat},
                                                                                  {"find", play_find},
                                                                                  {"true", play_true},
                                                                                  {":", play_true},
                                                                                  {"sync", play_true},
                                                                                  {"dd", play_dd},
                                                                                  {"truncate", play_dd},
                                                                                  {"tar", play_tar},
                                                                                  {"fold", play_fold},
                                                                                  {"md5sum", play_checksum},
                                                                                  {"sha1sum", play_checksum},
                                                                                  {"cmp", play_diff},
                                                                                  {"diff", play_diff},
                                                                                  {"usleep", play_true},
                                                                                  {"false", play_false},
                                                                                  {"sleep", play_sleep},
                                                                                  {"date", play_date},
                                                                                  {"hostname", play_hostname},
                                                                                  {"id", play_id},
                                                                                  {"whoami", play_whoami},
                                                                                  {"nproc", play_nproc},
                                                                                  {"uname", play_uname},
                                                                                  {"apt-get", play_install},
                                                                                  {"apt", play_install},
                                                                                  {"apk", play_install},
                                                                                  {"yum", play_install},
                                                                                  {"dnf", play_install},
                                                                                  {"microdnf", play_install},
                                                                                  {"killall", play_find_process},
                                                                                  {"pkill", play_find_process},
                                                                                  {"pgrep", play_find_process},
                                                                                  {"pidof", play_find_process},
                                                                                  {"top", play_top},
                                                                                  {"watch", play_top},
                                                                                  {"which", play_which},
                                                                                  {"sh", play_shell},
                                                                                  {"bash", play_shell},
                                                                                  {"ash", play_shell},
                                                                                  {"dash", play_shell},
                                                                                  {"zsh", play_shell},
                                                                                  {"env", play_env},
                                                                                  {"printenv", play_env},
                                                                                  {"nohup", play_wrapper},
                                                                                  {"sudo", play_wrapper},
                                                                                  {"tini", play_wrapper},
                                                                                  {"dumb-init", play_wrapper},
                                                                                  {"setsid", play_wrapper},
                                                                                  {"catatonit", play_wrapper},
                                                                                  {"time", play_wrapper},
                                                                                  {"stdbuf", play_wrapper},
                                                                                  {"busybox", play_wrapper},
                                                                                  {"gosu", play_wrapper},
                                                                                  {"nice", play_wrapper},
                                                                                  {"timeout", play_timeout},
                                                                                  {"xargs", play_xargs}};
  auto it = kCommands.find(name);
  if (it != kCommands.end()) return it->second;
  return name.ends_with("entrypoint.sh") ? play_wrapper : nullptr;
}

CommandLine::CommandLine(const Words& line, std::string_view with_value) {
  bool is_over = false;
  for (std::size_t i = 1; i < line.size(); ++i) {
    const std::string& word = line[i];
    if (is_over || word.size() < 2 || word[0] != '-') {
      operands.push_back(word);
    } else if (word == "--") {
      is_over = true;
    } else if (word[1] == '-') {
      // A long option counts as its first letter, which is right for all that scripts use.
      auto equals = word.find('=');
      options.emplace(word[2], equals == std::string::npos ? "" : word.substr(equals + 1));
    } else {
      for (std::size_t at = 1; at < word.size(); ++at) {
        if (!with_value.contains(word[at])) {
          options.emplace(word[at], "");
          continue;
        }
        bool is_next = at + 1 == word.size();
        options.emplace(word[at], !is_next ? word.substr(at + 1) : i + 1 < line.size() ? line[i + 1] : "");
        if (is_next) ++i;
        break;
      }
    }
  }
}

std::string CommandLine::value(char letter, std::string otherwise) const {
  auto end = options.upper_bound(letter);
  return end == options.begin() || std::prev(end)->first != letter ? std::move(otherwise) : std::prev(end)->second;
}

int report_missing(Shell& shell, const Words& line, const std::string& file) {
  std::string_view problem = shell.has_folder(file) ? "Is a directory" : "No such file or directory";
  bool is_cat = base_name(line[0]) == "cat" || base_name(line[0]) == "head" || base_name(line[0]) == "tail";
  if (shell.has_busybox())
    return shell.fail(
        fmt::format("{}: {}{}", line[0], is_cat ? "can't open '" + file + "'" : file, fmt::format(": {}", problem)));
  return shell.fail(fmt::format("{}: {}: {}", line[0], file, problem));
}

int for_each_line(Shell& shell, const Words& line, const Words& files,
                  const std::function<void(std::string&& text, bool has_end)>& use) {
  int status = 0;
  auto read = [&](std::string text) {
    bool has_end = text.ends_with('\n');
    if (has_end) text.pop_back();
    use(std::move(text), has_end);
  };
  if (files.empty()) {
    while (auto text = shell.read_line()) read(std::move(*text));
  }
  for (const auto& file : files) {
    if (file == "-") {
      while (auto text = shell.read_line()) read(std::move(*text));
    } else if (!shell.has_file(file) || shell.has_folder(file)) {
      status = report_missing(shell, line, file);
    } else {
      const std::string all = shell.text_of_file(file);
      for (std::size_t at = 0; at < all.size() && shell.is_live();) {
        std::size_t end = std::min(all.find('\n', at), all.size() - 1) + 1;
        read(all.substr(at, end - at));
        at = end;
      }
    }
  }
  return status;
}

std::int64_t whole_number(std::string_view text) {
  std::int64_t value = 0;
  if (text.starts_with('+')) text.remove_prefix(1);
  std::from_chars(text.data(), text.data() + text.size(), value);
  return value;
}

}  // namespace kubeloop::kubelet_sim
