// What programs do that are no usual commands: servers and their ports, languages, programs that fill the memory, and
// clients that ask a server.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>

#include "kubelet-sim/shell/shell.hpp"
#include "libs/api/quantity.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

template <std::size_t N>
bool is_listed(std::string_view word, const std::array<std::string_view, N>& words) {
  return std::ranges::find(words, word) != words.end();
}

bool has_word(const Words& line, std::string_view part) {
  return std::any_of(line.begin() + 1, line.end(), [&](const std::string& word) { return word.contains(part); });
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

// The value after one of these options: "--port 80", "--port=80", "-p80". Empty if there is none.
template <std::size_t N>
std::string_view value_of(const Words& line, const std::array<std::string_view, N>& options) {
  for (std::size_t i = 1; i < line.size(); ++i) {
    for (auto option : options) {
      std::string_view word = line[i];
      if (!word.starts_with(option)) continue;
      auto rest = word.substr(option.size());
      if (rest.empty()) return i + 1 < line.size() ? std::string_view(line[i + 1]) : "";
      if (rest[0] == '=') return rest.substr(1);
      if (option.size() == 2 && is_digit(rest[0])) return rest;
    }
  }
  return "";
}

// The port in "--port 80", "-listen=:5678" or "0.0.0.0:8080"; 0 if the command line has none.
std::int64_t port_in(const Words& line) {
  static constexpr std::array<std::string_view, 12> kOptions = {
      "--port", "-port", "--http-port", "-listen", "--listen", "-addr", "--address", "--web.listen-address",
      "-p",     "-l",    "--bind",      "-b"};
  auto value = value_of(line, kOptions);
  value = value.substr(value.rfind(':') + 1);
  return std::ranges::all_of(value, is_digit) ? first_number(value) : 0;
}

Listener listener_at(std::int64_t port, std::vector<std::string_view> paths, Duration from = {}) {
  Listener listener;
  listener.from = from;
  listener.served.port = port;
  listener.served.paths = std::move(paths);
  return listener;
}

Effect serving(std::int64_t port, std::vector<std::string_view> paths, Duration from = 50ms) {
  Effect effect = Effect::forever();
  effect.is_handling_sigterm = true;
  effect.listeners.push_back(listener_at(port, std::move(paths), from));
  return effect;
}

// A server of which nothing is known: it listens on the ports that the container declares, else on any.
Effect run_unknown_server(const Shell& shell) {
  if (shell.around().main) return Effect();  // beside the container's command, it is rather a check
  Effect effect = serving(0, {"*"}, Duration(0));
  const auto& ports = shell.around().container->ports;
  if (ports.empty()) return effect;
  effect.listeners.clear();
  for (const auto& port : ports) effect.listeners.push_back(listener_at(port.containerPort, {"*"}));
  return effect;
}

bool has_mount(const Shell& shell, std::string_view folder) {
  return std::ranges::any_of(shell.around().container->volumeMounts, [&](const api::VolumeMount& mount) {
    return mount.mountPath.starts_with(folder) || (mount.mountPath.size() > 1 && folder.starts_with(mount.mountPath));
  });
}

bool is_read_only(const api::Container& container) {
  return container.securityContext && container.securityContext->readOnlyRootFilesystem.value_or(false);
}

// What its entrypoint or the server itself prints if something is missing; null if nothing is.
const ServerNeed* unmet_need(const Shell& shell, const KnownImage& image) {
  const auto& container = *shell.around().container;
  bool is_by_entrypoint = container.command.empty();
  auto is_met = [&](const ServerNeed& need) {
    switch (need.kind) {
      case ServerNeed::Kind::kVariable:
        return !is_by_entrypoint || !container.envFrom.empty() ||
               std::ranges::any_of(container.env, [&](const api::EnvVar& one) {
                 return (!one.value.empty() || one.valueFrom) &&
                        std::ranges::find(need.names, one.name) != need.names.end();
               });
      case ServerNeed::Kind::kRoot: {
        return (user_of(shell.around()) == 0 && !is_read_only(container)) || has_mount(shell, need.names.at(0));
      }
      case ServerNeed::Kind::kFile:
        return has_mount(shell, need.names.at(0));
      case ServerNeed::Kind::kCommand:
        return !is_by_entrypoint || !container.args.empty();
    }
    return true;
  };
  auto it = std::ranges::find_if_not(image.needs, is_met);
  return it == image.needs.end() ? nullptr : &*it;
}

// Without a certain option, some servers go to the background, and their command ends at once.
bool goes_to_background(const Shell& shell, std::string_view name, const Words& line) {
  if (name.starts_with("nginx")) return !has_word(line, "daemon off") && !has_mount(shell, "/etc/nginx/nginx.conf");
  if (name == "httpd" || name == "apachectl") return !has_word(line, "FOREGROUND") && !has_word(line, "-X");
  return has_word(line, "--daemonize") || has_word(line, "--fork");
}

Effect run_image_server(const Shell& shell, const KnownImage& image, std::string_view name, const Words& line) {
  static constexpr std::array<std::string_view, 4> kIgnoring = {"node", "python", "python3", "npm"};
  if (const auto* need = unmet_need(shell, image)) return Effect::failed(1, need->log);
  Effect effect = Effect::forever();
  // As the first process, a program without a handler ignores SIGTERM.
  effect.is_handling_sigterm = !is_listed(name, kIgnoring);
  effect.memory = image.memory;
  std::int64_t port = name.starts_with("nginx") ? 0 : port_in(line);
  for (const auto& served : image.ports) {
    Listener listener;
    listener.from = image.ready_after;
    listener.served = served;
    if (served.sick_after != Duration::max()) listener.sick_from = image.ready_after + served.sick_after;
    std::int64_t by_variable = served.variable.empty() ? 0 : first_number(shell.variable(std::string(served.variable)));
    if (by_variable > 0) listener.served.port = by_variable;
    if (port > 0) listener.served.port = std::exchange(port, 0);
    effect.listeners.push_back(std::move(listener));
  }
  // Nobody knows what stands in a configuration or in a website that comes with a volume.
  for (const auto& mount : shell.around().container->volumeMounts) {
    bool is_configuration = mount.mountPath.contains("/etc") || mount.mountPath.contains("conf");
    bool is_site =
        mount.mountPath.contains("html") || mount.mountPath.contains("www") || mount.mountPath.contains("htdocs");
    if (is_configuration) effect.listeners.push_back(listener_at(0, {"*"}, image.ready_after));
    if (is_site && !effect.listeners.empty()) effect.listeners[0].served.paths = {"*"};
  }
  if (goes_to_background(shell, name, line)) effect.takes = 100ms;
  return effect;
}

// A server that is not the image's own, such as nginx after "apt-get install nginx": it does what its own image does.
Effect run_installed_server(const Shell& shell, std::string_view name, const Words& line) {
  const auto* image = find_known_image(name);
  return image && image->servers.contains(name) ? run_image_server(shell, *image, name, line)
                                                : run_unknown_server(shell);
}

Effect run_agnhost(const Words& line) {
  std::string_view what = line.size() > 1 ? std::string_view(line[1]) : "pause";
  std::int64_t port = port_in(line);
  if (what == "pause") return serving(-1, {});
  if (what == "netexec") return serving(port > 0 ? port : 8080, {"*"});
  if (what == "serve-hostname") return serving(port > 0 ? port : 9376, {"*"});
  if (what == "liveness") {
    Effect effect = serving(8080, {"*"});
    effect.listeners[0].sick_from = 10s;
    return effect;
  }
  return serving(port > 0 ? port : 80, {"*"});
}

// stress and its relatives: "--vm 2 --vm-bytes 150M", "-mem-total 950Mi".
Effect run_stress(const Words& line) {
  static constexpr std::array<std::string_view, 2> kWorkers = {"--vm", "-m"};
  static constexpr std::array<std::string_view, 1> kBytes = {"--vm-bytes"};
  static constexpr std::array<std::string_view, 1> kTotal = {"-mem-total"};
  static constexpr std::array<std::string_view, 2> kTimeout = {"--timeout", "-t"};
  constexpr std::int64_t kUsual = 256'000'000;
  if (line.size() == 1 && !line[0].contains("-ng") && !line[0].starts_with('/')) {
    return Effect::printing(
        "`stress' imposes certain types of compute stress on your system\n\nUsage: stress [OPTION [ARG]] ...\n");
  }
  Effect effect = Effect::forever();
  effect.is_handling_sigterm = true;
  std::string bytes(value_of(line, kBytes));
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
  effect.memory = std::min(first_number(value_of(line, kWorkers)), kMost) * each + 1'000'000;
  if (auto total = value_of(line, kTotal); !total.empty()) effect.memory = api::quantity_value(total);
  if (auto timeout = value_of(line, kTimeout); !timeout.empty()) effect.takes = sleep_length(std::string(timeout));
  return effect;
}

// How long a program text runs, judged by the words in it, and how it ends.
Effect run_code(const std::string& code) {
  static constexpr std::array<std::string_view, 9> kEndless = {"while True",    "while true",  "while(true)",
                                                               "while (true)",  "while 1",     "while(1)",
                                                               "serve_forever", "setInterval", "loop do"};
  static constexpr std::array<std::string_view, 3> kErrors = {"raise ", "throw ", "die "};
  Effect effect;
  effect.takes = code.contains("bpi(") ? 6s : 100ms;
  if (code.contains("listen(") || code.contains("serve_forever")) return serving(0, {"*"}, 200ms);
  if (std::ranges::any_of(kEndless, [&](auto word) { return code.contains(word); })) return Effect::forever();
  for (auto at = code.find("sleep("); at != std::string::npos; at = code.find("sleep(", at + 1)) {
    auto seconds = std::min(first_number(std::string_view(code).substr(at)), kLongestRun / 1s);
    effect.takes = std::min<Duration>(*effect.takes + std::chrono::seconds(seconds), kLongestRun);
  }
  if (auto at = code.find("exit("); at != std::string::npos) {
    effect.code = static_cast<int>(first_number(code.substr(at, code.find(')', at) - at))) & 0xff;
  }
  if (std::ranges::any_of(kErrors, [&](auto word) { return code.contains(word); })) effect.code = 1;
  return effect;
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

Effect run_language(const Shell& shell, const Language& language, const Words& line) {
  bool is_file_server = std::ranges::any_of(
      line, [](const std::string& word) { return word == "http.server" || word == "SimpleHTTPServer"; });
  if (is_file_server) {
    std::int64_t port = last_number(line);
    return serving(port > 0 ? port : 8000, {"/"}, 300ms);
  }
  if (line.size() == 1) return run_interactive(shell);
  for (std::size_t i = 1; i < line.size(); ++i) {
    const std::string& word = line[i];
    if (language.name == "php" && word == "-S" && i + 1 < line.size()) {
      return serving(first_number(line[i + 1].substr(line[i + 1].rfind(':') + 1)), {"*"});
    }
    if (word.starts_with('-') && language.code_option != 0 && word.back() == language.code_option) {
      return i + 1 < line.size() ? run_code(line[i + 1]) : Effect();
    }
    if (word.starts_with('-')) continue;
    if (!shell.has_added_file(word)) {
      return Effect::failed(language.missing_code, fmt::format(fmt::runtime(language.missing), word));
    }
    std::string text = shell.text_of_file(word);
    return text.empty() ? run_unknown_server(shell) : run_code(text);
  }
  return Effect();
}

struct Address {
  std::string host;
  std::int64_t port = 0;
  std::string path = "/";
  bool is_local() const { return host.empty() || host == "localhost" || host.starts_with("127.") || host == "0.0.0.0"; }
  // Hosts that are there in every cluster, or outside.
  bool is_always_there() const {
    static constexpr std::array<std::string_view, 5> kEnds = {".com", ".org", ".io", ".net", ".dev"};
    return host.starts_with("kubernetes") || std::ranges::any_of(kEnds, [&](auto end) { return host.ends_with(end); });
  }
};

Address address_in(const Words& line, std::int64_t usual_port) {
  Address address;
  address.port = usual_port;
  std::string_view url;
  for (std::size_t i = 1; i < line.size(); ++i) {
    if (line[i].contains("://")) url = line[i];
  }
  for (std::size_t i = line.size() - 1; i > 0 && url.empty(); --i) {
    if (!line[i].starts_with('-') && !is_digit(line[i][0])) url = line[i];
  }
  if (url.starts_with("https")) address.port = 443;
  if (auto at = url.find("://"); at != std::string_view::npos) url.remove_prefix(at + 3);
  auto slash = std::min(url.find('/'), url.size());
  if (slash < url.size()) address.path = url.substr(slash);
  auto colon = std::min(url.find(':'), slash);
  address.host = url.substr(0, colon);
  if (colon < slash) address.port = first_number(url.substr(colon, slash - colon));
  return address;
}

// curl and wget.
Effect ask_over_http(const Shell& shell, std::string_view name, const Words& line) {
  if (line.size() == 1) return Effect::failed(name == "curl" ? 2 : 1, fmt::format("{}: no URL specified\n", name));
  Address address = address_in(line, 80);
  Effect effect;
  if (!address.is_local()) {
    if (!address.is_always_there()) effect.asks_host = address.host;
    return effect;
  }
  int status = http_status(shell.listeners(), address.port, address.path, Duration(0));
  bool is_curl = name == "curl";
  if (status == 0) {
    return is_curl ? Effect::failed(
                         7, fmt::format(
                                "curl: (7) Failed to connect to {} port {} after 0 ms: Could not connect to server\n",
                                address.host, address.port))
                   : Effect::failed(1, "wget: can't connect to remote host (127.0.0.1): Connection refused\n");
  }
  if (status < 400 || (is_curl && !has_word(line, "-f") && !has_word(line, "--fail"))) return effect;
  return is_curl ? Effect::failed(22, fmt::format("curl: (22) The requested URL returned error: {}\n", status))
                 : Effect::failed(1, fmt::format("wget: server returned error: HTTP/1.1 {}\n", status));
}

// Clients that reach their own server without a host: databases, and nc with -z.
std::optional<Effect> ask_server(const Shell& shell, std::string_view name, const Words& line) {
  static constexpr std::array<std::string_view, 5> kLookups = {"nslookup", "dig", "host", "ping", "getent"};
  static constexpr std::array<std::string_view, 20> kClients = {
      "pg_isready",    "psql",        "redis-cli",      "valkey-cli", "mysqladmin",           "mysql",
      "mariadb-admin", "mariadb",     "mongo",          "mongosh",    "rabbitmq-diagnostics", "rabbitmqctl",
      "cqlsh",         "nodetool",    "healthcheck.sh", "zkCli.sh",   "zookeeper-ready",      "etcdctl",
      "influx",        "cypher-shell"};
  static constexpr std::array<std::string_view, 3> kHost = {"-h", "--host", "-H"};
  if (name == "curl" || name == "wget") return ask_over_http(shell, name, line);
  Effect effect;
  Address address;
  bool is_netcat = name == "nc" || name == "ncat" || name == "telnet";
  if (is_netcat || is_listed(name, kLookups)) {
    if (line.size() == 1) return Effect::failed(1, fmt::format("{}: missing host\n", name));
    address = address_in(line, last_number(line));
  } else if (is_listed(name, kClients)) {
    address.host = value_of(line, kHost);
  } else {
    return std::nullopt;
  }
  if (!address.is_local()) {
    if (!address.is_always_there()) effect.asks_host = address.host;
    return effect;
  }
  if (is_listed(name, kLookups)) return effect;
  auto listeners = shell.listeners();
  constexpr std::array kGreetings = {std::pair(std::string_view("redis-cli"), "PONG\n"),
                                     std::pair(std::string_view("mysqladmin"), "mysqld is alive\n")};
  for (auto [client, greeting] : kGreetings) {
    if (client == name) effect.output = greeting;
  }
  bool is_open = is_netcat ? http_status(listeners, address.port, "/", Duration(0)) != 0 : !listeners.empty();
  return is_open ? effect
                 : Effect::failed(1, fmt::format("{}: could not connect to server: Connection refused\n", name));
}

}  // namespace

Effect run_interactive(const Shell& shell) {
  const auto& container = *shell.around().container;
  bool has_user = !shell.around().main && (container.stdin_ || container.tty);
  return has_user ? Effect::forever() : Effect();
}

Effect run_program(Shell& shell, const Words& line) {
  static constexpr std::array<std::string_view, 10> kQuestions = {"--version", "-version", "version", "-v",     "-V",
                                                                  "--help",    "-h",       "-t",      "reload", "-s"};
  static constexpr std::array<std::string_view, 4> kStress = {"stress", "stress-ng", "consumer", "cpustress"};
  auto name = base_name(line[0]);
  const auto* image = shell.around().image;
  if (is_listed(name, kStress)) return run_stress(line);
  if (name == "agnhost") return run_agnhost(line);
  bool is_own = image && (image->servers.contains(name) || image->servers.contains(line[0]));
  if (line.size() > 1 && is_listed(line[1], kQuestions) && (name != "redis-server" || line.size() == 2))
    return Effect();
  if (is_own) return run_image_server(shell, *image, name, line);
  for (const auto& language : kLanguages) {
    if (name == language.name || (language.name == "python" && name.starts_with("python"))) {
      return run_language(shell, language, line);
    }
  }
  bool is_netcat_server = (name == "nc" || name == "ncat") && std::ranges::any_of(line, [](const std::string& word) {
                            return word.size() > 1 && word[0] == '-' && word.contains('l');
                          });
  if (is_netcat_server) return serving(last_number(line), {"*"}, Duration(0));
  if (auto effect = ask_server(shell, name, line)) return *effect;
  if (name == "httpd" && has_word(line, "-f")) {
    std::int64_t port = port_in(line);
    return serving(port > 0 ? port : 80, {"*"}, Duration(0));
  }
  if (name == "service" && line.size() > 2 && line[2] == "start") {
    Effect effect = run_installed_server(shell, line[1], {line[1]});
    effect.takes = 100ms;
    return effect;
  }
  if (shell.has_installed() && !is_usual_program(name)) return run_installed_server(shell, name, line);
  if (is_usual_program(name) || (image && !image->has_every_program && !line[0].contains('/'))) return Effect();
  return run_unknown_server(shell);
}

}  // namespace kubeloop::kubelet_sim
