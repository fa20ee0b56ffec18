// The commands for the containers of `docker run`. While one runs, a process of the node watches it and owns its
// published ports.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <span>

#include "features/toolbox/docker/engine.hpp"
#include "libs/api/time.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim::docker {
namespace {

constexpr std::size_t kMaxLocalContainers = 100;
constexpr Duration kDetachTime = 500ms;  // so that most servers listen when `run -d` returns
constexpr const char* kBridgeAddress = "10.88.0.1";
constexpr int kCannotRun = 127;

using LocalPointer = std::shared_ptr<LocalContainer>;

// Ends a container in the foreground together with the command that waits for it.
struct Foreground {
  ProcessPointer first;
  ~Foreground() { first->signal(SIGKILL); }
};

bool is_running(const LocalContainer& container) {
  return container.inside->main() && !container.inside->has_ended();
}

LocalPointer find_local_container(const Engine& engine, const std::string& given) {
  const auto& all = engine.machine.local_containers();
  if (const auto named = std::ranges::find(all, given, &LocalContainer::name); named != all.end()) return *named;
  const auto has_id = [&](const LocalPointer& container) { return container->id.starts_with(given); };
  return std::ranges::count_if(all, has_id) == 1 && !given.empty() ? *std::ranges::find_if(all, has_id) : nullptr;
}

void add_options(Engine& engine, LocalContainer& container, const StoredImage& image) {
  Shell& shell = engine.shell;
  Container& inside = *container.inside;
  Variables variables = image.variables();
  for (const auto& pair : engine.options.values('e')) {
    const auto value = pair.contains('=') ? pair.substr(pair.find('=') + 1) : shell.value_of(pair);
    if (value) variables[pair.substr(0, pair.find('='))] = *value;
  }
  container.user = engine.options.value('u', image.text("User"));
  engine.set_user(inside, container.user, std::move(variables));
  const auto root = inside.files->find("/");
  if (!inside.files->find(inside.folder)) root->add(inside.folder, File::Kind::kFolder);
  for (const auto& pair : engine.options.values('p')) {
    const auto parts = split(pair.ends_with("/tcp") ? std::string_view(pair).substr(0, pair.rfind('/')) : pair, ':');
    const int outer = leading_number<std::uint16_t>(parts[0]);
    const int inner = leading_number<std::uint16_t>(parts.back());
    if (outer == 0 || inner == 0 || !pair.starts_with(fmt::format("{}:{}", outer, inner)) || pair.ends_with("/udp"))
      engine.give_up("-p " + pair + " is invalid or not simulated; write HOST_PORT:PORT");
    container.ports[outer] = inner;
    inside.declared_ports.push_back(inner);
  }
  for (const auto& pair : engine.options.values('v')) {
    const auto parts = split(pair, ':');
    const bool is_read_only = parts.size() == 3 && parts[2] == "ro";
    if (parts.size() != (is_read_only ? 3 : 2) || parts[0].find_first_of("/.") != 0 || !parts[1].starts_with('/'))
      engine.give_up("-v " + pair + " is invalid or not simulated; write /HOST_PATH:/PATH[:ro]");
    const bool exists = shell.find_file(parts[0]) || shell.make_folders(parts[0]);
    const auto source = exists ? shell.find_file(parts[0]) : nullptr;
    const std::string path = absolute_path("/", parts[1]);
    if (!source || path == "/") engine.give_up("cannot mount " + pair);
    if (!inside.files->find(path)) root->add(path, source->kind);
    inside.files->mount(path, source, is_read_only);
  }
}

LocalPointer new_local_container(Engine& engine) {
  const Words& words = engine.operands(1);
  const StoredImage image = engine.pulled_image(words[0]);
  auto container = std::make_shared<LocalContainer>();
  container->id = engine.machine.system->rng.fork(api::format_micro_time(engine.now())).word(64, "0123456789abcdef");
  container->name = engine.options.value("name", "container_" + container->id.substr(0, 6));
  container->image = engine.is_podman ? engine.entries_named(words[0]).begin()->first : words[0];
  container->image_id = image.id();
  container->created = engine.now();
  container->has_input = engine.options.has('i');
  container->has_terminal = engine.options.has('t');
  container->is_temporary = engine.options.has("rm");
  container->inside = engine.new_container(image, container->id.substr(0, kShortId));
  add_options(engine, *container, image);
  api::Container spec;
  // As in a pod's spec, "$$" stands for "$".
  for (const auto& word : std::span(words).subspan(1)) spec.args.push_back(replace_all(word, "$", "$$"));
  if (engine.options.value("entrypoint") != "") spec.command = {engine.options.value("entrypoint")};
  if (engine.options.value("entrypoint", "unset") == "") spec.command.swap(spec.args);
  container->command = command_in_image(image, *container->inside, spec, {});
  if (container->command.empty()) engine.give_up("no command specified");
  auto& all = engine.machine.local_containers();
  if (std::ranges::count(all, container->name, &LocalContainer::name) > 0)
    engine.give_up("the container name " + container->name + " is already in use");
  if (all.size() >= kMaxLocalContainers)
    engine.give_up(fmt::format("a node has at most {} containers", kMaxLocalContainers));
  return all.emplace_back(std::move(container));
}

// Prints the log until the container ends. A program that is not simulated is taken for a server, which never ends. So
// it is refused if somebody waits for its result.
void follow_foreground(Engine& engine, const LocalContainer& container) {
  Process& self = engine.shell.process();
  Container& inside = *container.inside;
  const bool awaits_result = container.ports.empty() && !self.ignored[SIGINT] && (container.has_input || !inside.image);
  const Instant began = self.now();
  for (std::size_t position = 0;;) {
    while (const auto piece = inside.log.next(position)) engine.shell.write(piece->is_error ? 2 : 1, piece->text);
    if (inside.has_ended()) return;
    if (awaits_result && inside.runs_unknown_program)
      engine.give_up("the program of " + container.image + " is not simulated; with -d, it is taken for a server");
    self.wait(inside.log.changed, awaits_result ? self.now() + kDetachTime + (self.now() - began) : Instant::max());
  }
}

// A Container runs only once. This one has the files, the settings and the log of `ended`.
std::shared_ptr<Container> renewed_container(Container& ended) {
  auto inside = std::make_shared<Container>(ended.kernel, Rng(ended.rng.next()));
  const auto settings = [](Container& c) {
    return std::tie(c.image_name, c.image, c.has_every_program, c.uses_entrypoint, c.has_arguments, c.declared_ports,
                    c.variables, c.folder, c.credentials, c.files, c.known_paths, c.network, c.processes);
  };
  settings(*inside) = settings(ended);
  if (inside->processes->by_id.empty()) inside->processes->next_id = 1;
  for (std::size_t at = 0; const auto piece = ended.log.next(at);)
    inside->log.append(piece->text, piece->is_error, piece->at);
  return inside;
}

// Returns the process that watches it.
ProcessPointer start_local_container(Engine& engine, const LocalPointer& container) {
  Machine& machine = engine.machine;
  if (container->inside->main()) container->inside = renewed_container(*container->inside);
  const auto inside = container->inside;
  if (const std::string error = exec_error(*inside, container->command[0]); !error.empty()) {
    if (container->is_temporary) std::erase(machine.local_containers(), container);
    engine.shell.process().exit(engine.shell.fail("Error: unable to start container process: " + error, kCannotRun));
  }
  for (const auto& [outer, inner] : container->ports) {
    if (std::ranges::count(machine.system->network->listeners, outer, &Listener::port) > 0)
      engine.give_up(fmt::format("Bind for 0.0.0.0:{} failed: port is already allocated", outer));
  }
  const auto watcher = machine.system->spawn([&machine, container, inside](Process& self) {
    self.line = {"conmon", "--name", container->name};
    self.join(*inside->main());
    container->changed = self.wall();
    if (container->is_temporary) std::erase(machine.local_containers(), container);
    return 0;
  });
  if (!watcher) engine.give_up("fork: Resource temporarily unavailable");
  container->changed = engine.now();
  inside->start(command_body(container->command), container->has_input, container->has_terminal);
  for (const auto& [outer, inner] : container->ports) {
    const auto server = [inside, port = inner] {
      return inside->network->listener_for(port, kBridgeAddress, inside->kernel.clock.now());
    };
    const auto forward = [server, port = inner](const Connection& connection) {
      const auto accept = server()->accept;  // which may close the listener
      accept({connection.in, connection.out, kBridgeAddress, port});
    };
    // On the node's own network, it would forward to itself.
    if (inside->network == machine.system->network) continue;
    machine.system->network->listen({.port = outer, .owner = watcher.get(), .accept = forward, .is_open = [server] {
                                       return server() != nullptr;
                                     }});
  }
  return watcher;
}

void end_local_container(Engine& engine, const LocalPointer& container, Duration grace) {
  if (!is_running(*container)) return;
  const auto inside = container->inside;
  if (grace > 0s) inside->main()->signal(SIGTERM);
  inside->main()->exit_after(grace, 128 + SIGKILL);
  engine.shell.process().join(*inside->main());
  engine.shell.process().sleep(1ms);  // its watcher ends too
}

// The containers that the operands name, or with --all every one. Each comes with the word that is printed for it.
std::vector<std::pair<std::string, LocalPointer>> chosen_containers(const Engine& engine) {
  std::vector<std::pair<std::string, LocalPointer>> chosen;
  for (const auto& given : engine.operands(engine.options.has('a') ? 0 : 1)) {
    if (!engine.options.has('f') || find_local_container(engine, given))
      chosen.emplace_back(given, container_named(engine, given));
  }
  for (const auto& container : engine.machine.local_containers()) {
    if (engine.options.has('a')) chosen.emplace_back(container->id, container);
  }
  return chosen;
}

nlohmann::json describe_container(const LocalContainer& container) {
  const Container& inside = *container.inside;
  nlohmann::json whole = {{"Id", container.id},
                          {"Name", container.name},
                          {"Created", api::format_time(container.created)},
                          {"Image", container.image_id},
                          {"Path", container.command[0]},
                          {"Args", Words(container.command.begin() + 1, container.command.end())}};
  whole["State"] = {{"Status", !inside.main()          ? "created"
                               : is_running(container) ? "running"
                                                       : "exited"},
                    {"Running", is_running(container)},
                    {"ExitCode", inside.main() ? inside.main()->exit_code().value_or(0) : 0}};
  whole["Config"] = {{"Image", container.image}, {"WorkingDir", inside.folder}, {"User", container.user}};
  for (const auto& [name, value] : inside.variables.unpacked()) whole["Config"]["Env"].push_back(name + "=" + value);
  return whole;
}

int inspect_all(Engine& engine, bool with_containers) {
  auto all = nlohmann::json::array();
  for (const auto& given : engine.operands(1)) {
    const auto container = with_containers ? find_local_container(engine, given) : nullptr;
    all.push_back(container ? describe_container(*container) : describe_image(engine, engine.image_named(given)));
    engine.shell.use_memory(all.back().dump(-1, ' ', false, nlohmann::json::error_handler_t::replace).size());
    if (engine.options.has("format")) engine.print_template(all.back());
  }
  if (!engine.options.has("format"))
    engine.shell.print(all.dump(4, ' ', false, nlohmann::json::error_handler_t::replace) + "\n");
  return 0;
}

}  // namespace

LocalPointer container_named(const Engine& engine, const std::string& given) {
  auto container = find_local_container(engine, given);
  if (!container) engine.give_up("No such container: " + given);
  return container;
}

void follow_log(Shell& shell, Container& inside, std::size_t position, Instant deadline, std::size_t limit) {
  do {
    while (const auto piece = inside.log.next(position)) {
      if (position > limit) return;
      shell.write(piece->is_error ? 2 : 1, piece->text);
    }
  } while (!inside.has_ended() && shell.process().wait(inside.log.changed, deadline));
}

int create_container(Engine& engine) {
  engine.shell.print(new_local_container(engine)->id + "\n");
  return 0;
}

int run_container(Engine& engine) {
  Process& self = engine.shell.process();
  const auto container = new_local_container(engine);
  const auto watcher = start_local_container(engine, container);
  const auto inside = container->inside;
  if (engine.options.has('d')) {
    // A lab that is resumed runs this command again, like those that were started with `&` (saved_machine.cpp).
    watcher->parent = 1;
    watcher->started_as = std::make_unique<Words>(engine.line);
    Words& again = *watcher->started_as;
    again[0] = "--name=" + container->name;
    again.insert(again.begin(), {engine.shell.scope().folder, engine.is_podman ? "podman" : "docker", "run"});
    self.sleep(kDetachTime);
    engine.shell.print(container->id + "\n");
    return 0;
  }
  const Foreground foreground{inside->main()};
  Process& first = *foreground.first;
  if (container->has_input) first.streams[0] = self.streams[0];
  if (container->has_input && container->has_terminal) {
    first.streams = {self.streams[0], self.streams[1], self.streams[2]};
    self.handled.set(SIGINT);
    self.on_signal = [inside](int number) { inside->signal(*inside->main()->session, number); };
  }
  follow_foreground(engine, *container);
  self.join(*watcher);
  return first.exit_code().value_or(1);
}

int start_containers(Engine& engine) {
  for (const auto& [given, container] : chosen_containers(engine)) {
    if (!is_running(*container)) start_local_container(engine, container);
    engine.shell.process().sleep(kDetachTime);
    engine.shell.print(given + "\n");
  }
  return 0;
}

int stop_containers(Engine& engine) {
  const Duration grace =
      engine.line[0].ends_with("kill") ? 0s : sleep_length(engine.options.value('t', "10")).value_or(0s);
  for (const auto& [given, container] : chosen_containers(engine)) {
    end_local_container(engine, container, grace);
    engine.shell.print(given + "\n");
  }
  return 0;
}

int remove_containers(Engine& engine) {
  for (const auto& [given, container] : chosen_containers(engine)) {
    if (is_running(*container) && !engine.options.has('f'))
      engine.give_up("the container " + given + " is running; stop it first, or use --force");
    end_local_container(engine, container, 0s);
    std::erase(engine.machine.local_containers(), container);
    engine.shell.print(given + "\n");
  }
  return 0;
}

int list_containers(Engine& engine) {
  engine.operands(0, 0);
  auto rows = nlohmann::json::array();
  for (const auto& container : engine.machine.local_containers()) {
    if (!is_running(*container) && !engine.options.has('a')) continue;
    const auto& first = container->inside->main();
    const std::string ago = created_ago(engine.now() - container->changed);
    const std::string status = !first ? "Created"
                               : is_running(*container)
                                   ? "Up " + ago.substr(0, ago.rfind(' '))
                                   : fmt::format("Exited ({}) {}", first->exit_code().value_or(0), ago);
    Words ports;
    for (const auto& [outer, inner] : container->ports)
      ports.push_back(fmt::format("0.0.0.0:{}->{}/tcp", outer, inner));
    const std::string command = replace_all(fmt::format("{}", fmt::join(container->command, " ")), "\n", " ");
    nlohmann::json row = {
        {"ID", container->id}, {"Image", container->image}, {"Status", status}, {"Names", container->name}};
    row["Command"] = engine.options.has("no-trunc") || command.size() <= 20 ? command : command.substr(0, 17) + "...";
    row["RunningFor"] = created_ago(engine.now() - container->created);
    row["Ports"] = fmt::format("{}", fmt::join(ports, ", "));
    rows.insert(rows.begin(), std::move(row));
  }
  engine.print_table({{"CONTAINER ID", "ID"},
                      {"IMAGE", "Image"},
                      {"COMMAND", "Command"},
                      {"CREATED", "RunningFor"},
                      {"STATUS", "Status"},
                      {"PORTS", "Ports"},
                      {"NAMES", "Names"}},
                     rows);
  return 0;
}

int print_logs(Engine& engine) {
  const auto inside = container_named(engine, engine.operands(1, 1)[0])->inside;
  const auto lines = parse_number<std::size_t>(engine.options.value("tail"));
  const bool follows = engine.options.has('f') && inside->main();
  follow_log(engine.shell, *inside, lines ? inside->log.position_of_last(*lines) : 0,
             follows ? Instant::max() : Instant());
  return 0;
}

int exec_in_container(Engine& engine) {
  const Words& words = engine.operands(2);
  const auto container = container_named(engine, words[0]);
  const auto inside = container->inside;
  if (!is_running(*container)) engine.give_up("the container " + words[0] + " is not running");
  if (const std::string error = exec_error(*inside, words[1]); !error.empty())
    return engine.shell.fail("Error: unable to start container process: " + error, kCannotRun);
  if (!engine.options.has('i')) engine.shell.process().streams[0] = std::make_shared<Stream>();
  inside->was_entered = true;
  return run_in_container(engine.shell, inside, command_body({words.begin() + 1, words.end()}));
}

int inspect_containers(Engine& engine) {
  return inspect_all(engine, engine.options.value("type") != "image");
}

int inspect_images(Engine& engine) {
  return inspect_all(engine, false);
}

}  // namespace kubeloop::kubelet_sim::docker
