// `crictl` on a node: lists, inspects, enters and stops containers behind the back of the kubelet. It needs containerd,
// but no kubelet.
#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "features/toolbox/console/tools.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/api/time.hpp"
#include "libs/base/text.hpp"
#include "libs/os/kernel/confinement.hpp"
#include "libs/os/shell/patterns.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::size_t kShortIdLength = 13, kMaxPulledImages = 1000;
constexpr std::string_view kCallsOfDefaultProfile =
    "bind chmod chown chroot close connect execve fchmodat fchownat link linkat listen mkdir mknodat mmap openat "
    "ptrace read rename renameat2 rmdir socket symlink symlinkat uname unlink unlinkat write";

std::string digest_digits(const std::string& digest) {
  return digest.substr(digest.rfind(':') + 1);
}

// By its name with or without a tag, or by the beginning of its id.
bool is_named_image(const std::string& wanted, const std::string& name, const std::string& digest) {
  const std::string whole = normalized_image(wanted);
  const bool has_version = base_name(wanted).find_first_of(":@") != std::string_view::npos;
  if (has_version ? name == whole : name.starts_with(whole.substr(0, whole.rfind(':') + 1))) return true;
  return wanted.size() > 2 && digest_digits(digest).starts_with(wanted.substr(wanted.starts_with("sha256:") ? 7 : 0));
}

// A Localhost profile is shown as it was when the container started.
nlohmann::json shown_seccomp(Machine& machine, const NodeContainer& one) {
  const PodRuntime* pod = machine.runtime.find(machine.node.name, one.pod_identity);
  const api::Container* container = pod && pod->spec ? find_container(*pod->spec, one.name) : nullptr;
  const auto named = container ? seccomp_profile_of(*pod->spec, *container) : api::SecurityProfile();
  if (named.type == "Localhost") {
    const auto& confinement = one.record.inside->confinement;
    return api::parse_json(confinement ? confinement->seccomp().text : "")
        .value_or("kubeloop: the profile " + named.localhostProfile + " is not known");
  }
  nlohmann::json allowed = {{"action", "SCMP_ACT_ALLOW"},
                            {"comment", "kubeloop lists only the system calls that it simulates"}};
  allowed["names"] = split(kCallsOfDefaultProfile, ' ');
  if (one.record.inside->credentials.can(Capability::kSysAdmin))
    allowed["names"].insert(allowed["names"].end(), {"mount", "setns", "umount2", "unshare"});
  nlohmann::json profile = {{"defaultAction", "SCMP_ACT_ERRNO"}};
  profile["architectures"] = Words{"SCMP_ARCH_X86_64", "SCMP_ARCH_X86", "SCMP_ARCH_X32"};
  profile["syscalls"].push_back(std::move(allowed));
  return profile;
}

// Writes to a stream of crictl without keeping it open, since what `crictl exec` starts may outlive crictl.
class BorrowedOutput final : public Stream {
 public:
  explicit BorrowedOutput(const StreamPointer& stream) : stream_(stream) {
    is_terminal = stream && stream->is_terminal;
  }
  Written put(std::string_view bytes, WallTime now) override {
    return stream_.expired() ? Written::kNoReader : stream_.lock()->put(bytes, now);
  }
  bool is_full() const override { return !stream_.expired() && stream_.lock()->is_full(); }
  void watch(const std::shared_ptr<Waiter>& waiter) override {
    if (const auto stream = stream_.lock()) stream->watch(waiter);
  }

 private:
  std::weak_ptr<Stream> stream_;
};

// Ends the command of `crictl exec` when crictl is killed.
struct GuestProcess {
  ProcessPointer process;
  ~GuestProcess() {
    if (process && !process->exit_code()) process->container().signal(*process->session, SIGKILL);
  }
};

struct Crictl {
  Machine& machine;
  Shell& shell;
  CommandLine options;
  Words command;  // of `exec`

  Instant now() const { return shell.process().now(); }
  int fatal(const std::string& text) { return shell.fail("FATA[0000] " + text); }
  std::string state_of(const ContainerRecord& record) const {
    return record.has_exited(now()) ? "Exited" : record.has_started(now()) ? "Running" : "Created";
  }
  bool is_matched(const std::string& text, std::string_view option) const {
    if (options.value(option).empty()) return true;
    const auto pattern = RegularExpression::parse_go(options.value(option));
    return pattern && pattern->matches(text);
  }
  bool is_selected(const std::string& name, const std::string& namespace_, const std::string& state) const {
    return is_matched(name, "name") && is_matched(namespace_, "namespace") &&
           to_lower(options.value('s', state)) == to_lower(state);
  }
  // `labels` are those besides the two that name the pod.
  bool has_labels(api::StringMap labels, const std::string& namespace_, const std::string& pod) const {
    labels.insert({{"io.kubernetes.pod.name", pod}, {"io.kubernetes.pod.namespace", namespace_}});
    return std::ranges::all_of(options.values("label"), [&](const std::string& wanted) {
      if (wanted.starts_with("io.kubernetes.pod.uid"))
        shell.process().exit(shell.fail("kubeloop: that label is not simulated"));
      return std::ranges::any_of(labels, [&](const auto& one) { return one.first + "=" + one.second == wanted; });
    });
  }
  // With -q, prints only the whole ids.
  int print_rows(std::vector<Words> rows, std::size_t id_column) {
    rows.erase(std::remove_if(rows.begin() + 1, rows.end(),
                              [&](const Words& row) { return !row[id_column].starts_with(options.value("id")); }),
               rows.end());
    std::string ids;
    for (std::size_t i = 1; i < rows.size(); ++i) {
      std::string& id = rows[i][id_column];
      ids += id + "\n";
      if (!options.has("no-trunc")) id = id.substr(0, kShortIdLength);
    }
    shell.print(options.has('q') ? ids : aligned_rows(rows));
    return 0;
  }

  // Only fields are simulated: "{{.info.pid}}".
  int print_template(const nlohmann::json& whole) {
    const std::string text = options.value("template");
    std::size_t at = 0;
    for (std::size_t open = 0; (open = text.find("{{", at)) != std::string::npos && shell.take_step();) {
      const auto close = text.find("}}", open);
      const std::string action(trim(text.substr(open + 2, close - open - 2)));
      const nlohmann::json* field = close != std::string::npos && action.starts_with('.') ? &whole : nullptr;
      for (const auto name : split(trim(action, "."), '.'))
        field = field && field->contains(name) ? &field->at(name) : nullptr;
      if (!field || field->is_structured()) refuse_unknown(shell, "crictl", "the template {{" + action + "}}");
      shell.print(text.substr(at, open - at) + (field->is_string() ? field->get<std::string>() : field->dump()));
      at = close + 2;
    }
    shell.print(text.substr(at) + "\n");
    return 0;
  }
  int print_document(nlohmann::json whole) {
    if (options.has('q')) whole.erase("info");
    const auto text = whole.dump(2, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
    const auto format = options.value('o', "json");
    if (format == "go-template") return print_template(whole);
    shell.print(format == "json" ? text : api::to_yaml(nlohmann::json::parse(text)));
    return 0;
  }
  void end(const NodeContainer& one, Duration grace) {
    const auto first = one.record.inside->main();
    if (!first) return;
    if (grace > 0s) first->signal(SIGTERM);
    first->exit_after(grace, 128 + SIGKILL);
    shell.process().join(*first);
  }

  // For `ps` and `stats`.
  std::vector<NodeContainer> selected_containers() const {
    auto found = containers_on(machine.runtime, machine.node.name);
    const bool has_all = options.has('a') || options.has('s') || options.has('l') || options.has('n');
    const std::string image = options.value("image");
    std::erase_if(found, [&](const NodeContainer& one) {
      const std::string state = state_of(one.record);
      if (state != "Running" && !has_all) return true;
      if (!is_selected(one.name, one.namespace_, state) || !one.sandbox_id.starts_with(options.value('p'))) return true;
      if (!image.empty() && !is_named_image(image, one.record.image(), one.record.image_id())) return true;
      return !has_labels({{"io.kubernetes.container.name", one.name}}, one.namespace_, one.pod);
    });
    const std::size_t count = options.has('l') ? 1 : byte_count(options.value('n'));
    while (count > 0 && found.size() > count) found.pop_back();
    return found;
  }
  int ps() {
    std::vector<Words> rows = {
        {"CONTAINER", "IMAGE", "CREATED", "STATE", "NAME", "ATTEMPT", "POD ID", "POD", "NAMESPACE"}};
    for (const auto& one : selected_containers()) {
      rows.push_back({one.id(), digest_digits(one.record.image_id()).substr(0, kShortIdLength),
                      created_ago(now() - one.record.started_at), state_of(one.record), one.name,
                      std::to_string(one.record.attempt), one.sandbox_id.substr(0, kShortIdLength), one.pod,
                      one.namespace_});
    }
    return print_rows(std::move(rows), 0);
  }
  int stats() {
    if (!options.operands.empty()) options.options.emplace_back("id", options.operands[0]);
    std::vector<Words> rows = {{"CONTAINER", "NAME", "CPU %", "MEM"}};
    for (const auto& one : selected_containers()) {
      const Container& inside = *one.record.inside;
      rows.push_back({one.id(), one.name, fmt::format("{:.2f}", static_cast<double>(inside.millicores()) / 10),
                      fmt::format("{:.4g}MB", static_cast<double>(inside.memory_bytes()) / 1e6)});
    }
    return print_rows(std::move(rows), 0);
  }
  int pods() {
    std::vector<Words> rows = {{"POD ID", "CREATED", "STATE", "NAME", "NAMESPACE", "ATTEMPT", "RUNTIME"}};
    for (const auto& identity : machine.runtime.pods_on(machine.node.name)) {
      const PodRuntime& pod = *machine.runtime.find(machine.node.name, identity);
      if (!pod.sandbox) continue;
      const std::string state = pod.sandbox->is_ready(now()) ? "Ready" : "NotReady";
      if (!is_selected(pod.name, pod.namespace_, state)) continue;
      if (!has_labels(pod.spec ? pod.spec->metadata.labels : api::StringMap(), pod.namespace_, pod.name)) continue;
      const std::string handler = pod.spec ? machine.runtime.runtime_handler(*pod.spec) : "";
      rows.push_back({machine.runtime.sandbox_id(pod), created_ago(now() - pod.sandbox->ready_at), state, pod.name,
                      pod.namespace_, "0", handler.empty() ? "(default)" : handler});
    }
    return print_rows(std::move(rows), 0);
  }
  int images() {
    if (!options.operands.empty() && (options.operands[0] == "ls" || options.operands[0] == "list"))
      return not_simulated(shell);
    std::vector<Words> rows = {{"IMAGE", "TAG", "DIGEST", "IMAGE ID", "SIZE"}};
    for (const auto& [name, image] : machine.runtime.images(machine.node.name)) {
      if (image.present_from > now()) continue;
      if (!options.operands.empty() && !is_named_image(options.operands[0], name, image.digest)) continue;
      rows.push_back({name.substr(0, name.find_first_of(":@", name.rfind('/'))),
                      name.contains('@') ? "<none>" : image_tag(name),
                      digest_digits(image.digest).substr(0, kShortIdLength), digest_digits(image.digest),
                      fmt::format("{:.1f}MB", static_cast<double>(image.size_bytes) / 1e6)});
    }
    if (options.has("digests")) return print_rows(std::move(rows), 3);
    for (Words& row : rows) row.erase(row.begin() + 2);
    return print_rows(std::move(rows), 2);
  }
  // As the kubelet would pull it for a pod.
  int pull() {
    if (options.operands.size() != 1) return fatal("Image name cannot be empty");
    api::Container container;
    container.image = options.operands[0].substr(0, kMaxPathBytes);
    const PullBehaviour plan = machine.runtime.behaviour(api::Pod(), container).pulls.back();
    shell.process().sleep(plan.latency);
    if (const auto error = pull_error_text(plan.error, container.image); !error.empty())
      return fatal("pulling image: " + error);
    if (machine.runtime.images(machine.node.name).size() >= kMaxPulledImages)
      return fatal("pulling image: no space left on device");
    machine.runtime.add_image(machine.node.name, container.image, plan.size_bytes);
    shell.print(fmt::format("Image is up to date for sha256:{}\n", digest_digits(image_digest(container.image))));
    return 0;
  }
  int inspect_image() {
    if (options.operands.size() != 1) return fatal("name one image");
    for (const auto& [name, image] : machine.runtime.images(machine.node.name)) {
      if (image.present_from > now() || !is_named_image(options.operands[0], name, image.digest)) continue;
      nlohmann::json whole;
      whole["status"] = {{"id", "sha256:" + digest_digits(image.digest)},
                         {"repoTags", Words{name}},
                         {"repoDigests", Words{image.digest}},
                         {"size", std::to_string(image.size_bytes)}};
      return print_document(std::move(whole));
    }
    return fatal(fmt::format("no such image \"{}\" present", options.operands[0]));
  }
  int inspect_pod() {
    if (options.operands.size() != 1 || options.operands[0].empty()) return fatal("name one pod by its ID");
    for (const auto& identity : machine.runtime.pods_on(machine.node.name)) {
      const PodRuntime& pod = *machine.runtime.find(machine.node.name, identity);
      if (!pod.sandbox || !machine.runtime.sandbox_id(pod).starts_with(options.operands[0])) continue;
      nlohmann::json whole;
      whole["status"] = {{"id", machine.runtime.sandbox_id(pod)},
                         {"metadata", {{"name", pod.name}, {"namespace", pod.namespace_}, {"uid", pod.uid}}},
                         {"state", pod.sandbox->is_ready(now()) ? "SANDBOX_READY" : "SANDBOX_NOTREADY"},
                         {"labels", pod.spec ? pod.spec->metadata.labels : api::StringMap()}};
      whole["status"]["network"]["ip"] = pod.sandbox->ip;
      return print_document(std::move(whole));
    }
    return fatal("getting the pod sandbox status for \"" + options.operands[0] + "\": not found");
  }

  int info() {
    const auto condition = [](const char* type, bool holds, const char* reason, const char* message) {
      return nlohmann::json{
          {"type", type}, {"status", holds}, {"reason", holds ? "" : reason}, {"message", holds ? "" : message}};
    };
    nlohmann::json whole;
    whole["status"]["conditions"] = {condition("RuntimeReady", true, "", ""),
                                     condition("NetworkReady", machine.has_network_plugin(), "NetworkPluginNotReady",
                                               "Network plugin returns error: cni plugin not initialized")};
    whole["config"]["cni"] = {{"binDirs", Words{"/opt/cni/bin"}}, {"confDir", "/etc/cni/net.d"}};
    whole["config"]["containerd"]["defaultRuntimeName"] = "runc";
    whole["config"]["containerdEndpoint"] = kContainerdSocket;
    return print_document(whole);
  }
  int version() {
    shell.print(fmt::format("Version:  0.1.0\nRuntimeName:  containerd\nRuntimeVersion:  v{}\nRuntimeApiVersion:  v1\n",
                            kContainerdVersion));
    return 0;
  }
  // `stopp` and `rmp`. The kubelet starts the containers again, in the same sandbox.
  int stop_pods(bool removes) {
    if (options.operands.empty() && !options.has('a')) return fatal("ID cannot be empty");
    for (const auto& id : options.has('a') ? Words{""} : options.operands) {
      auto found = containers_on(machine.runtime, machine.node.name);
      std::erase_if(found, [&](const NodeContainer& one) { return !one.sandbox_id.starts_with(id); });
      if (found.empty() && !id.empty()) return fatal("getting sandbox status of pod \"" + id + "\": not found");
      const auto runs = [&](const NodeContainer& one) { return state_of(one.record) == "Running"; };
      if (removes && !options.has('f') && std::ranges::any_of(found, runs))
        return fatal("pod sandbox \"" + id + "\" is running, please stop it first, or add --force");
      std::set<std::string> sandboxes;
      for (const auto& one : found) {
        end(one, 0s);
        one.record.inside->is_removed |= removes;
        if (sandboxes.insert(one.sandbox_id).second)
          shell.print(fmt::format("{} sandbox {}\n", removes ? "Removed" : "Stopped", one.sandbox_id));
      }
    }
    return 0;
  }

  int logs(const NodeContainer& one) {
    if (!options.has('p')) return print_log(*one.record.inside);
    for (const auto& other : containers_on(machine.runtime, machine.node.name)) {
      if (other.pod_identity == one.pod_identity && other.name == one.name &&
          other.record.attempt + 1 == one.record.attempt)
        return print_log(*other.record.inside);
    }
    return fatal(fmt::format("previous terminated container {} not found", one.name));
  }
  int print_log(Container& inside) {
    const auto lines = whole_number(options.value("tail", "-1"));
    std::size_t position = lines < 0 ? 0 : inside.log.position_of_last(static_cast<std::size_t>(lines));
    if (options.has("since")) {
      const auto age = parse_go_duration(options.value("since"));
      const auto since = age ? shell.process().wall() - *age : api::parse_time(options.value("since"));
      if (!since) return fatal("failed to parse --since: " + options.value("since"));
      position = std::max(position, inside.log.position_at(*since));
    }
    bool is_line_start = true;
    do {
      while (const auto piece = inside.log.next(position)) {
        std::string text;
        for (const char c : piece->text) {
          if (std::exchange(is_line_start, c == '\n') && options.has('t'))
            text += api::format_micro_time(piece->at) + " ";
          text += c;
        }
        shell.write(piece->is_error ? 2 : 1, text);
      }
    } while (options.has('f') && !inside.has_ended() && shell.process().wait(inside.log.changed));
    return 0;
  }
  int inspect(const NodeContainer& one) {
    const ContainerRecord& record = one.record;
    const bool has_exited = record.has_exited(now());
    nlohmann::json whole;
    whole["status"] = {
        {"id", one.id()},
        {"metadata", {{"name", one.name}, {"attempt", record.attempt}}},
        {"state", has_exited                  ? "CONTAINER_EXITED"
                  : record.has_started(now()) ? "CONTAINER_RUNNING"
                                              : "CONTAINER_CREATED"},
        {"startedAt", api::format_micro_time(record.started_wall)},
        {"finishedAt", has_exited ? api::format_micro_time(record.finished_wall()) : "0001-01-01T00:00:00Z"},
        {"exitCode", has_exited ? record.exit_code : 0},
        {"reason", has_exited ? record.reason : ""},
        {"image", {{"image", record.image()}}},
        {"imageRef", record.image_id()},
        {"logPath", one.log_path()}};
    whole["status"]["labels"] = {{"io.kubernetes.container.name", one.name},
                                 {"io.kubernetes.pod.name", one.pod},
                                 {"io.kubernetes.pod.namespace", one.namespace_},
                                 {"io.kubernetes.pod.uid", one.pod_identity}};
    whole["info"] = {{"sandboxID", one.sandbox_id}, {"runtimeType", "io.containerd.runc.v2"}};
    whole["info"]["pid"] = 0;
    for (const auto& running : node_processes(machine)) {
      if (running.process == record.inside->main()) whole["info"]["pid"] = running.id;
    }
    if (record.inside->has_seccomp_filter)
      whole["info"]["runtimeSpec"]["linux"]["seccomp"] = shown_seccomp(machine, one);
    auto& process = whole["info"]["runtimeSpec"]["process"];
    if (record.inside->main()) process["args"] = record.inside->main()->line;
    for (const auto& [name, value] : record.inside->variables.unpacked()) process["env"].push_back(name + "=" + value);
    return print_document(whole);
  }
  // Without --timeout, the container gets no SIGTERM.
  int stop(const NodeContainer& one) {
    end(one, sleep_length(options.value('t', "0")).value_or(0s));
    shell.print(one.id() + "\n");
    return 0;
  }
  int remove(const NodeContainer& one) {
    if (!one.record.has_exited(now()) && !options.has('f')) {
      return fatal(fmt::format("container \"{}\" is running, please stop it first", one.id()));
    }
    one.record.inside->is_removed = true;
    return stop(one);
  }
  int exec(const NodeContainer& one) {
    Container& inside = *one.record.inside;
    const std::string failed = "execing command in container: ";
    if (command.empty()) return fatal(failed + "no command is given");
    if (inside.has_ended() || !one.record.is_running(now())) return fatal(failed + "container is not running");
    if (const auto error = exec_error(inside, command[0]); !error.empty()) return fatal(failed + exec_failure(error));
    const GuestProcess guest{inside.spawn(command_body(command))};
    if (!guest.process) return fatal(failed + "resource temporarily unavailable");
    Process& self = shell.process();
    guest.process->session->is_attended = self.session->is_attended;
    guest.process->container().was_entered = true;
    guest.process->streams = {options.has('i') ? shell.input() : std::make_shared<Stream>(),
                              std::make_shared<BorrowedOutput>(self.streams[1]),
                              std::make_shared<BorrowedOutput>(self.streams[2])};
    const int code = self.join(*guest.process).value_or(1);
    return code == 0 ? 0 : fatal(fmt::format("{}command terminated with exit code {}", failed, code));
  }

  // Applies a command to each container whose id begins with an operand.
  int for_each_named(int (Crictl::*run)(const NodeContainer&)) {
    if (options.operands.empty() && !options.has('a')) return fatal("ID cannot be empty");
    int status = 0;
    for (const auto& one :
         options.has('a') ? containers_on(machine.runtime, machine.node.name) : std::vector<NodeContainer>())
      status |= (this->*run)(one);
    for (const auto& id : options.operands) {
      shell.take_step();
      auto found = containers_on(machine.runtime, machine.node.name);
      std::erase_if(found, [&](const NodeContainer& one) { return id.empty() || !one.id().starts_with(id); });
      if (found.size() != 1) {
        return fatal(
            fmt::format("rpc error: code = NotFound desc = an error occurred when try to find container \"{}\": {}", id,
                        found.empty() ? "not found" : "multiple IDs found with provided prefix"));
      }
      if (const int code = (this->*run)(found[0])) return code;
    }
    return status;
  }
};

const std::map<std::string, int (Crictl::*)()> kRuntimeVerbs = {{"ps", &Crictl::ps},
                                                                {"stats", &Crictl::stats},
                                                                {"pods", &Crictl::pods},
                                                                {"inspectp", &Crictl::inspect_pod},
                                                                {"images", &Crictl::images},
                                                                {"image", &Crictl::images},
                                                                {"img", &Crictl::images},
                                                                {"pull", &Crictl::pull},
                                                                {"inspecti", &Crictl::inspect_image},
                                                                {"info", &Crictl::info},
                                                                {"version", &Crictl::version}};
const std::map<std::string, int (Crictl::*)(const NodeContainer&)> kContainerVerbs = {{"logs", &Crictl::logs},
                                                                                      {"inspect", &Crictl::inspect},
                                                                                      {"stop", &Crictl::stop},
                                                                                      {"rm", &Crictl::remove},
                                                                                      {"exec", &Crictl::exec}};

// Ends the process if its configuration names another runtime.
void expect_containerd_in_config(Shell& shell) {
  for (const Words& row : rows_of_words(node_file_text(*shell.process().files, "/etc/crictl.yaml"))) {
    if (row.size() < 2 || (row[0] != "runtime-endpoint:" && row[0] != "image-endpoint:")) continue;
    const auto endpoint = trim(row[1], "\"'");
    if (!endpoint.empty() && !endpoint.ends_with(kContainerdSocket))
      refuse_unknown(shell, "crictl", fmt::format("the endpoint {} in /etc/crictl.yaml", endpoint));
  }
}

}  // namespace

int run_crictl(Machine& machine, Shell& shell, const Words& line) {
  Words words = CommandLine(shell, line).operands;
  const std::string usage =
      "Usage: crictl ps|stats|pods|images|info|version, crictl logs|inspect|stop|rm|exec ID, "
      "crictl inspectp|stopp|rmp POD-ID, crictl pull|inspecti IMAGE";
  if (words.empty()) return shell.fail(usage);
  const std::string verb = std::exchange(words[0], "crictl " + words[0]);
  if (!kRuntimeVerbs.contains(verb) && !kContainerVerbs.contains(verb) && verb != "stopp" && verb != "rmp")
    return shell.fail(fmt::format("kubeloop: crictl {} is not simulated\n{}", verb, usage));
  Crictl crictl{machine, shell, CommandLine(shell, words)};
  if (Words& operands = crictl.options.operands; verb == "exec" && !operands.empty()) {
    crictl.command.assign(operands.begin() + 1, operands.end());
    operands.resize(1);
  }
  if (!has_word(line, kContainerdSocket)) expect_containerd_in_config(shell);
  if (!machine.containerd().is_active()) return crictl.fatal(runtime_dial_error(kContainerdSocket));
  if (kRuntimeVerbs.contains(verb)) return std::invoke(kRuntimeVerbs.at(verb), crictl);
  if (kContainerVerbs.contains(verb)) return crictl.for_each_named(kContainerVerbs.at(verb));
  return crictl.stop_pods(verb == "rmp");
}

}  // namespace kubeloop::kubelet_sim
