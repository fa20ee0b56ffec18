// The list of a node's tools, and the small ones among them.
#include "kubelet-sim/programs/console/tools.hpp"

#include <fmt/format.h>

#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// The exams have it as an alias. As a program it also works in scripts and after `watch`.
int run_k(Machine&, Shell& shell, const Words& line) {
  Words command = line;
  command[0] = "kubectl";
  return shell.exec(command);
}

int run_whereis(Machine&, Shell& shell, const Words& line) {
  for (const auto& name : CommandLine(line, "").operands) {
    std::string found = name + ":";
    for (const char* folder : {"/usr/bin/", "/usr/sbin/", "/etc/", "/usr/local/bin/", "/usr/local/sbin/"}) {
      if (shell.find_file(folder + name)) found += concatenated({" ", folder, name});
    }
    shell.print(found + "\n");
  }
  return 0;
}

int run_strings(Machine&, Shell& shell, const Words& line) {
  const CommandLine options(line, "n");
  const std::size_t least = std::max<std::size_t>(byte_count(options.value('n', "4")), 1);
  return for_each_input(shell, line, options.operands, [&](Stream& stream) {
    std::string run, found;
    for (char c : shell.read_all(stream) + '\0') {
      if ((c >= ' ' && c <= '~') || c == '\t') {
        run += c;
        continue;
      }
      if (run.size() >= least) found += run + "\n";
      run.clear();
    }
    shell.print(found);
  });
}

constexpr std::pair<NodeProgram*, std::string_view> kNodeTools[] = {
    {run_node_kubectl, "kubectl"},
    {run_k, "k"},
    {run_editor, "vi vim nano editor ex view"},
    {run_pager, "less more"},
    {run_sudo, "sudo"},
    {run_su, "su"},
    {run_ssh, "ssh"},
    {run_scp, "scp"},
    {run_id, "id groups"},
    {run_useradd, "useradd adduser"},
    {run_usermod, "usermod"},
    {run_userdel, "userdel deluser"},
    {run_groupadd, "groupadd addgroup"},
    {run_groupdel, "groupdel delgroup"},
    {run_ip, "ip"},
    {run_ss, "ss netstat"},
    {run_lsof, "lsof"},
    {run_ps, "ps"},
    {run_sysctl, "sysctl"},
    {run_modprobe, "modprobe rmmod"},
    {run_lsmod, "lsmod"},
    {run_swapon, "swapon"},
    {run_swapoff, "swapoff"},
    {run_mkswap, "mkswap"},
    {run_free, "free"},
    {run_whereis, "whereis"},
    {run_strings, "strings"},
    {nullptr, "jq hexdump hd xxd uptime dig host ifconfig"},  // as in containers
};

}  // namespace

void add_node_tools(File& programs, Machine& machine) {
  for (const auto& [run, names] : kNodeTools) {
    for (auto name : split(names, ' ')) {
      const auto file = programs.add(name, File::Kind::kProgram, std::string(name));
      if (run) file->run = std::bind_front(run, std::ref(machine));
    }
  }
}

std::string node_file_text(FileSystem& files, std::string_view path) {
  const auto file = files.find(path);
  return file ? file->text().substr(0, kMaxNodeConfigBytes) : "";
}

std::vector<Words> rows_of_words(std::string_view text) {
  std::vector<Words> rows;
  for (auto line : split(text, '\n')) {
    std::string plain(line.substr(0, line.find('#')));
    std::ranges::replace(plain, '\t', ' ');
    Words words;
    for (auto word : split(plain, ' ')) {
      if (!word.empty()) words.emplace_back(word);
    }
    if (!words.empty()) rows.push_back(std::move(words));
  }
  return rows;
}

}  // namespace kubeloop::kubelet_sim
