// The small ones among a node's tools.
#include "features/toolbox/console/tools.hpp"

#include <fmt/format.h>

#include "features/toolbox/console/cpu_manager.hpp"
#include "kubelet-sim/programs/clients/certificate_check.hpp"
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

int run_nproc(Machine& machine, Shell& shell, const Words& line) {
  if (!CommandLine(shell, line).operands.empty()) return shell.fail("nproc: extra operand");
  shell.print(fmt::format("{}\n", cpu_count(machine.node)));
  return 0;
}

// It always writes zeros, as with -z -x.
int run_shred(Machine&, Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  int code = options.operands.empty() ? shell.fail("shred: missing file operand") : 0;
  for (const std::string& path : options.operands) {
    const auto file = shell.find_file(path);
    if (!file || file->is_folder()) {
      code = shell.fail(fmt::format("shred: {}: failed to open for writing: {}", path, file ? kIsFolder : kNoSuchFile));
    } else if (!shell.write_file(path, std::string(file->text().size(), '\0'), Process::Open::kTruncate) ||
               (options.has('u') && shell.run({"rm", "--", path}) != 0)) {
      code = 1;
    }
  }
  return code;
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

// The public CAs are not simulated, so the bundle has only the local ones.
int run_update_ca_certificates(Machine&, Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  const std::string before = node_file_text(*shell.process().files, kSystemCaBundle);
  shell.print("Updating certificates in /etc/ssl/certs...\n");
  std::string bundle;
  int added = 0;
  const auto add = [&](const std::string& path, File& file, int) {
    if (file.is_folder() || !path.ends_with(".crt")) return true;
    const std::string text = std::string(trim(shell.text_of_file(path))) + "\n";
    if (!before.contains(text)) ++added;
    bundle += text;
    shell.use_memory(text.size());
    return true;
  };
  if (!walk_files(shell, line[0], "/usr/local/share/ca-certificates", add)) return 1;
  if (!shell.write_file(kSystemCaBundle, bundle, Process::Open::kTruncate)) return 1;
  shell.print(
      fmt::format("{} added, 0 removed; done.\nRunning hooks in /etc/ca-certificates/update.d...\ndone.\n", added));
  return 0;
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
