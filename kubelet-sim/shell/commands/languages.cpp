// The interpreters of languages other than the shell's: they find the program, and run it or guess what it does.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>

#include "kubelet-sim/servers/servers.hpp"
#include "kubelet-sim/shell/commands/commands.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// The last word that is a number: "nc -l -p 8080", "python -m http.server 8080". 0 if there is none.
std::int64_t last_number(const Words& line) {
  for (auto word = line.rbegin(); word != line.rend(); ++word) {
    if (!word->empty() && std::ranges::all_of(*word, is_digit)) return first_number(*word);
  }
  return 0;
}

int run_python_server(Shell& shell, const Words& line) {
  Site site;
  site.texts = server_texts("http.server", "");
  site.root = shell.absolute(option_value(line, {"-d", "--directory"}, "."));
  site.lists_folders = true;
  ServerPlan plan;
  plan.ready_after = 300ms;
  plan.handles_sigterm = false;
  return run_site(shell, last_number(line) > 0 ? last_number(line) : 8000, site, plan);
}

// How long a program text runs, judged by the words in it, and how it ends.
int run_code(Shell& shell, const Words& line, const std::string& code) {
  static constexpr std::array<std::string_view, 9> kEndless = {"while True",    "while true",  "while(true)",
                                                               "while (true)",  "while 1",     "while(1)",
                                                               "serve_forever", "setInterval", "loop do"};
  static constexpr std::array<std::string_view, 3> kErrors = {"raise ", "throw ", "die "};
  const bool print_ends_line = line[0].contains("python") || std::ranges::any_of(line, [](const auto& word) {
                                 return word.starts_with('-') && word.size() < 5 && word.contains('l');
                               });
  if (const auto status = run_plain_code(shell, code, print_ends_line)) return *status;
  not_simulated(shell);
  int exit_code = 0;
  Duration takes = 100ms;
  if (code.contains("listen(") || code.contains("serve_forever")) return run_site(shell, 0, Site());
  if (std::ranges::any_of(kEndless, [&](auto word) { return code.contains(word); })) takes = kLongestRun;
  for (auto at = code.find("sleep("); at != std::string::npos; at = code.find("sleep(", at + 1)) {
    auto seconds = std::min(first_number(std::string_view(code).substr(at, 30)), kLongestRun / 1s);
    takes = std::min<Duration>(takes + std::chrono::seconds(seconds), kLongestRun);
  }
  if (auto at = code.find("exit("); at != std::string::npos) {
    exit_code = static_cast<int>(first_number(code.substr(at, code.find(')', at) - at))) & 0xff;
  }
  if (std::ranges::any_of(kErrors, [&](auto word) { return code.contains(word); })) exit_code = 1;
  shell.process().sleep(takes);
  return exit_code;
}

struct Language {
  std::string_view name;
  char code_option;
  int missing_code;          // when the file does not exist
  std::string_view missing;  // {}: the file
};
constexpr std::array kLanguages = {
    Language{"python", 'c', 2, "python: can't open file '/{}': [Errno 2] No such file or directory\n"},
    Language{"node", 'e', 1, "Error: Cannot find module '/{}'\n"},
    Language{"nodejs", 'e', 1, "Error: Cannot find module '/{}'\n"},
    Language{"ruby", 'e', 1, "ruby: No such file or directory -- {} (LoadError)\n"},
    Language{"perl", 'e', 2, "Can't open perl script \"{}\": No such file or directory\n"},
    Language{"php", 'r', 1, "Could not open input file: {}\n"},
    Language{"java", 0, 1, "Error: Unable to access jarfile {}\n"},
    Language{"go", 0, 1, "go: go.mod file not found in current directory or any parent directory\n"},
    Language{"npm", 0, 254, "npm error enoent Could not read package.json: Error: ENOENT: no such file or directory\n"},
    Language{"yarn", 0, 1, "error Couldn't find a package.json file in \"/\"\n"},
    Language{"dotnet", 0, 1, "Could not execute because the specified command or file was not found.\n"}};

int run_language(Shell& shell, const Language& language, const Words& line) {
  if (std::ranges::count(line, "http.server") + std::ranges::count(line, "SimpleHTTPServer") > 0)
    return run_python_server(shell, line);
  for (std::size_t i = 1; i < line.size(); ++i) {
    const std::string& word = line[i];
    if (language.name == "php" && word == "-S" && i + 1 < line.size()) {
      return run_site(shell, first_number(line[i + 1].substr(line[i + 1].rfind(':') + 1)), Site());
    }
    if (word.starts_with('-') && language.code_option != 0 && word.back() == language.code_option) {
      return i + 1 < line.size() ? run_code(shell, line, line[i + 1]) : 0;
    }
    if (word.starts_with('-')) continue;
    if (!shell.has_file(word))
      return shell.write(2, fmt::format(fmt::runtime(language.missing), word)), language.missing_code;
    const std::string text = shell.text_of_file(word);
    return text.empty() ? run_unknown_server(shell) : run_code(shell, line, text);
  }
  const std::string text = shell.read_all();
  return text.empty() ? 0 : run_code(shell, line, text);
}

}  // namespace

std::int64_t first_number(std::string_view text) {
  std::int64_t value = 0;
  auto at = text.find_first_of("0123456789");
  if (at != std::string_view::npos) std::from_chars(text.data() + at, text.data() + text.size(), value);
  return value;
}

std::optional<int> run_as_language(Shell& shell, const Words& line) {
  const auto name = base_name(line[0]);
  for (const auto& language : kLanguages) {
    if (name == language.name || (language.name == "python" && name.starts_with("python")))
      return run_language(shell, language, line);
  }
  return std::nullopt;
}

}  // namespace kubeloop::kubelet_sim
