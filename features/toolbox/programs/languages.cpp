// The interpreters of languages other than the shell's: they find the program, and run it or guess what it does.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>

#include "features/toolbox/programs/programs.hpp"
#include "features/toolbox/python/python.hpp"
#include "kubelet-sim/programs/clients/databases.hpp"
#include "kubelet-sim/programs/servers/servers.hpp"
#include "libs/base/text.hpp"
#include "libs/os/commands/guessed_code.hpp"
#include "libs/os/shell/commands.hpp"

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

// Says what a program is taken to do, and does that. `what`: "this Python program is not simulated (REASON)".
int run_guess(Shell& shell, const std::string& what, const CodeGuess& guess) {
  if (shell.container().is_machine) return shell.fail("kubeloop: " + what);  // nodes never guess
  const std::string text = fmt::format("{}; it is assumed to {}", what, guess.description());
  assume_program(shell.process(), text);
  shell.fail("kubeloop: " + text);
  if (guess.serves) return run_site(shell, 0, Site());
  shell.process().sleep(guess.takes);
  if (guess.exit_code != 0) shell.process().guess = nullptr;  // its source fails unconditionally
  return guess.exit_code;
}

// `arguments` are those of the program, beginning with its name.
int run_code(Shell& shell, const Words& line, const std::string& code, const Words& arguments) {
  const bool is_python = base_name(line[0]).starts_with("python");
  std::string what = fmt::format("this program for {} is not simulated", base_name(line[0]));
  if (is_python) {
    const PythonOutcome outcome = run_python(shell, code, arguments);
    if (outcome.obstacle.empty()) return outcome.exit_code;
    what = fmt::format("{}this Python program is not simulated ({})", outcome.has_begun ? "the rest of " : "",
                       outcome.obstacle);
    if (outcome.has_begun || shell.container().is_machine) return run_guess(shell, what, guess_at_code(code, true));
  }
  const bool print_ends_line = is_python || std::ranges::any_of(line, [](const auto& word) {
                                 return word.starts_with('-') && word.size() < 5 && word.contains('l');
                               });
  if (const auto status = run_plain_code(shell, code, print_ends_line)) return *status;
  shell.scan(code.size() * 20);
  return run_guess(shell, what, guess_at_code(code, is_python));
}

struct Language {
  std::string_view name;
  char code_option;
  int missing_code;          // when the file does not exist
  std::string_view missing;  // {}: the file
  std::string_view project_file = "";  // with it, the first argument is a command, as in `go build`
};
// is_interpreter() in kubelet-sim/programs/programs.cpp has the same names.
constexpr std::array kLanguages = {
    Language{"python", 'c', 2, "python: can't open file '/{}': [Errno 2] No such file or directory\n"},
    Language{"node", 'e', 1, "Error: Cannot find module '/{}'\n"},
    Language{"nodejs", 'e', 1, "Error: Cannot find module '/{}'\n"},
    Language{"ruby", 'e', 1, "ruby: No such file or directory -- {} (LoadError)\n"},
    Language{"perl", 'e', 2, "Can't open perl script \"{}\": No such file or directory\n"},
    Language{"php", 'r', 1, "Could not open input file: {}\n"},
    Language{"java", 0, 1, "Error: Unable to access jarfile {}\n"},
    Language{"go", 0, 1, "go: go.mod file not found in current directory or any parent directory\n", "go.mod"},
    Language{"npm", 0, 254, "npm error enoent Could not read package.json: Error: ENOENT: no such file or directory\n",
             "package.json"},
    Language{"yarn", 0, 1, "error Couldn't find a package.json file in \"/\"\n", "package.json"},
    Language{"dotnet", 0, 1, "Could not execute because the specified command or file was not found.\n"}};

int run_language(Shell& shell, const Language& language, const Words& line) {
  if (std::ranges::count(line, "http.server") + std::ranges::count(line, "SimpleHTTPServer") > 0)
    return run_python_server(shell, line);
  auto words_from = [&](std::size_t first) {
    return Words(line.begin() + static_cast<std::ptrdiff_t>(first), line.end());
  };
  for (std::size_t i = 1; i < line.size(); ++i) {
    const std::string& word = line[i];
    if (word == "-mjson.tool" || (word == "json.tool" && line[i - 1] == "-m")) {
      Words own = words_from(i);
      own[0] = "python3 -m json.tool";
      return run_json_tool(shell, own);
    }
    if (language.name == "php" && word == "-S" && i + 1 < line.size()) {
      return run_site(shell, first_number(line[i + 1].substr(line[i + 1].rfind(':') + 1)), Site());
    }
    if (word.starts_with('-') && language.code_option != 0 && word.back() == language.code_option) {
      if (i + 1 == line.size()) return 0;
      Words arguments = words_from(i + 1);
      const std::string code = std::exchange(arguments[0], "-c");
      return run_code(shell, line, code, arguments);
    }
    if (language.name == "python" && word == "-") return run_code(shell, line, shell.read_all(), words_from(i));
    if (word.starts_with('-')) continue;
    const bool is_command = !language.project_file.empty() && !shell.find_file(word);
    // `npm install NAME` and `go version` work anywhere.
    const bool needs_project = word == "run" || word == "start" || word == "test" || word == "build" || word == "ci" ||
                               (word == "install" && i + 1 == line.size());
    if (is_command && (!needs_project || shell.find_file(language.project_file) || shell.is_text_known(line.back())))
      return word == "run" || word == "start" ? run_unknown_server(shell) : unsimulated_program(shell);
    if (!shell.has_file(word))
      return shell.write(2, fmt::format(fmt::runtime(language.missing), word)), language.missing_code;
    const std::string text = shell.text_of_file(word);
    return text.empty() ? run_unknown_server(shell) : run_code(shell, line, text, words_from(i));
  }
  const std::string text = shell.read_all();
  return text.empty() ? 0 : run_code(shell, line, text, {""});
}

}  // namespace

std::optional<int> run_as_language(Shell& shell, const Words& line) {
  const auto name = base_name(line[0]);
  for (const auto& language : kLanguages) {
    if (name == language.name || (language.name == "python" && name.starts_with("python")))
      return run_language(shell, language, line);
  }
  return std::nullopt;
}

}  // namespace kubeloop::kubelet_sim
