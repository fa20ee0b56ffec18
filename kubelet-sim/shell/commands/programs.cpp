// The programs of simulated containers that are no usual commands: servers, languages, and those that make load.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>

#include "kubelet-sim/servers/servers.hpp"
#include "kubelet-sim/shell/commands/commands.hpp"
#include "libs/api/quantity.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

template <std::size_t N>
bool is_listed(std::string_view word, const std::array<std::string_view, N>& words) {
  return std::ranges::find(words, word) != words.end();
}

std::int64_t first_number(std::string_view text) {
  std::int64_t value = 0;
  auto at = text.find_first_of("0123456789");
  if (at != std::string_view::npos) std::from_chars(text.data() + at, text.data() + text.size(), value);
  return value;
}

// The last word that is a number: "nc -l -p 8080", "python -m http.server 8080". 0 if there is none.
std::int64_t last_number(const Words& line) {
  for (auto word = line.rbegin(); word != line.rend(); ++word) {
    if (!word->empty() && std::ranges::all_of(*word, is_digit)) return first_number(*word);
  }
  return 0;
}

// A server that is not the image's own, such as nginx after "apt-get install nginx", does what its own image does.
int run_installed_server(Shell& shell, const Words& line) {
  const auto* image = shell.container().image ? find_known_image(base_name(line[0])) : nullptr;
  if (!image || !image->servers.contains(base_name(line[0]))) return run_unknown_server(shell);
  for (const auto& file : files_of(image)) {
    if (file.path.ends_with(".html") && !shell.find_file(file.path))
      shell.find_file("/")->add(file.path, File::Kind::kRegular, std::string(file.text));
  }
  return run_image_server(shell, *image, line);
}

int run_agnhost(Shell& shell, const Words& line) {
  const std::string_view what = line.size() > 1 ? std::string_view(line[1]) : "pause";
  if (what == "pause") return run_server(shell, ServerPlan());
  Site site;
  site.texts = server_texts("agnhost", "");
  if (what == "liveness") site.sick_from = shell.process().now() + 10s;
  const int usual = what == "netexec" || what == "liveness" ? 8080 : what == "serve-hostname" ? 9376 : 80;
  return run_site(shell, port_in(line, usual), site);
}

int run_busybox_httpd(Shell& shell, const Words& line) {
  const CommandLine options(line, "phcu");
  Site site;
  site.root = shell.absolute(options.value('h', "."));
  if (!shell.has_folder(site.root))
    return shell.fail(fmt::format("httpd: can't change directory to '{}': {}", site.root, kNoSuchFile));
  site.texts.access_line =
      options.has('v') ? "[::ffff:{client}]: url:{path}\n[::ffff:{client}]: response:{code}\n" : "";
  ServerPlan plan;
  plan.is_daemon = !options.has('f');
  plan.handles_sigterm = false;
  return run_site(shell, port_in({"", "-p", options.value('p')}, 80), site, plan);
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

// stress and its relatives: "--vm 2 --vm-bytes 150M", "-mem-total 950Mi".
int run_stress(Shell& shell, const Words& line) {
  constexpr std::int64_t kUsual = 256'000'000;
  if (line.size() == 1 && !line[0].contains("-ng") && !line[0].starts_with('/')) {
    shell.print(
        "`stress' imposes certain types of compute stress on your system\n\nUsage: stress [OPTION [ARG]] ...\n");
    return 0;
  }
  std::string bytes(option_value(line, {"--vm-bytes"}));
  std::int64_t each = kUsual;
  if (!bytes.empty()) {
    // Its units are binary, and K, M and G without more.
    if (bytes.back() == 'b' || bytes.back() == 'B') bytes.pop_back();
    if (!bytes.empty() && std::string_view("kKmMgG").contains(bytes.back())) {
      bytes.back() = static_cast<char>(std::toupper(static_cast<unsigned char>(bytes.back())));
      bytes += "i";
    }
    each = api::quantity_value(bytes);
  }
  constexpr std::int64_t kMost = 1 << 20;  // workers; more memory than a node has ends in the same way
  each = std::min(each, std::int64_t{1} << 40);
  const auto hogs = std::min(first_number(option_value(line, {"--vm", "-m"})), kMost);
  const auto cores = std::min(first_number(option_value(line, {"--cpu", "-cpus", "-c"})), kMost);
  const auto total = option_value(line, {"-mem-total"});
  shell.print(fmt::format("stress: info: [{}] dispatching hogs: {} cpu, 0 io, {} vm, 0 hdd\n", shell.process().id(),
                          cores, hogs));
  shell.process().pretended_millicores = cores * 1000;
  if (auto timeout = sleep_length(std::string(option_value(line, {"--timeout", "-t"}))))
    shell.process().exit_after(*timeout, 0);
  ServerPlan plan;
  plan.memory = total.empty() ? hogs * each + 1'000'000 : api::quantity_value(total);
  return run_server(shell, plan);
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

int play_program(Shell& shell, const Words& line) {
  static constexpr std::array<std::string_view, 10> kQuestions = {"--version", "-version", "version", "-v",     "-V",
                                                                  "--help",    "-h",       "-t",      "reload", "-s"};
  static constexpr std::array<std::string_view, 4> kStress = {"stress", "stress-ng", "consumer", "cpustress"};
  const auto name = base_name(line[0]);
  const auto* image = shell.container().image;
  const bool is_own = image && (image->servers.contains(name) || image->servers.contains(line[0]));
  if (is_listed(name, kStress)) return run_stress(shell, line);
  if (name == "agnhost") return run_agnhost(shell, line);
  if (name == "httpd" && !is_own && shell.has_busybox()) return run_busybox_httpd(shell, line);
  const bool is_question = line.size() > 1 && is_listed(line[1], kQuestions);
  if (is_question && !(is_own && image->name.ends_with("nginx"))) return not_simulated(shell);
  if (is_own) return run_image_server(shell, *image, line);
  for (const auto& language : kLanguages) {
    if (name == language.name || (language.name == "python" && name.starts_with("python")))
      return run_language(shell, language, line);
  }
  if (name == "service" && line.size() > 2 && line[2] == "start") {
    shell.fork([server = line[1]](Shell& child) { return run_installed_server(child, {server}); });
    shell.process().sleep(200ms);
    return 0;
  }
  if (image && image->name == "hello-world") return shell.print(server_texts("", image->name).greeting), 0;
  if (is_usual_program(name) || (!shell.container().has_every_program && !line[0].contains('/')))
    return not_simulated(shell);
  return run_installed_server(shell, line);
}

}  // namespace kubeloop::kubelet_sim
