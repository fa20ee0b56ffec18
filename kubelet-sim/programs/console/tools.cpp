// The small ones among a node's tools.
#include "kubelet-sim/programs/console/tools.hpp"

#include <fmt/format.h>

#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {

// The exams have it as an alias. As a program it also works in scripts and after `watch`.
int run_k(Machine&, Shell& shell, const Words& line) {
  Words command = line;
  command[0] = "kubectl";
  return shell.exec(command);
}

int run_whereis(Machine&, Shell& shell, const Words& line) {
  for (const auto& name : CommandLine(shell, line).operands) {
    std::string found = name + ":";
    for (const char* folder : {"/usr/bin/", "/usr/sbin/", "/etc/", "/usr/local/bin/", "/usr/local/sbin/"}) {
      if (shell.find_file(folder + name)) found += concatenated({" ", folder, name});
    }
    shell.print(found + "\n");
  }
  return 0;
}

int run_strings(Machine&, Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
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
