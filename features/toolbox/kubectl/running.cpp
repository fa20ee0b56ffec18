// kubectl run, exec and attach. No connection of a simulated program can be upgraded, so on a node the API server only
// decides whether the request may be made, and the streams are then joined within the simulation, or by DistantPods.
#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/console/tools.hpp"
#include "features/toolbox/kubectl/verbs.hpp"
#include "features/toolbox/kubectl/writing.hpp"
#include "libs/base/text.hpp"
#include "libs/http/url.hpp"
#include "libs/os/images/reference.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

constexpr Duration kPodStartLimit = 1min, kPodStartPoll = 200ms;

// `request` is "exec?..." or "attach?...".
std::shared_ptr<Container> enter_container(Invocation& run, const Target& pod, const std::string& name,
                                           const std::string& request) {
  const Machine& machine = node_for_stream(run, pod, request + "&stdout=true&container=" + http::url_encode(name));
  for (const auto& one : containers_on(machine.runtime, machine.node.name)) {
    if (one.namespace_ == pod.namespace_ && one.pod == pod.name && one.name == name) return one.record.inside;
  }
  give_up(fmt::format("Internal error occurred: unable to upgrade connection: container not found (\"{}\")", name));
}

// The values of a flag such as --env=NAME=VALUE, in their order.
std::vector<std::pair<std::string, std::string>> assignments_in_flag(const Flags& flags, const std::string& name) {
  std::vector<std::pair<std::string, std::string>> pairs;
  for (const auto& text : flags.all(name)) {
    const auto equals = text.find('=');
    if (equals == 0 || equals == text.npos) give_up(fmt::format("invalid {}: {}", name, text));
    pairs.emplace_back(text.substr(0, equals), text.substr(equals + 1));
  }
  return pairs;
}

Json container_to_run(Invocation& run, const std::string& name, const Words& words) {
  const Flags& flags = run.flags;
  const std::string image = flags.required("image"), policy = flags.value("image-pull-policy");
  if (!is_image_reference(image)) give_up(fmt::format("Invalid image name \"{}\": invalid reference format", image));
  if (!policy.empty() && policy != "Always" && policy != "IfNotPresent" && policy != "Never")
    give_up("invalid image pull policy: " + policy);
  Json container{{"name", name}, {"image", image}, {"imagePullPolicy", policy}};
  Words arguments(words.begin() + 1, words.end());
  arguments.insert(arguments.end(), flags.command.begin(), flags.command.end());
  container[flags.is_on("command") ? "command" : "args"] = arguments;
  for (const auto& [key, value] : assignments_in_flag(flags, "env"))
    container["env"].push_back({{"name", key}, {"value", value}});
  if (flags.has("port")) container["ports"][0]["containerPort"] = flags.number("port", 0);
  if (flags.is_on("privileged")) container["securityContext"]["privileged"] = true;
  container["stdin"] = flags.is_on("stdin");
  container["stdinOnce"] = flags.is_on("stdin") && !flags.is_on("leave-stdin-open");
  container["tty"] = flags.is_on("tty") && run.shell.input()->is_terminal;
  return container;
}

Target pod_from_flags(Invocation& run, const Words& words) {
  Target pod = new_object(run, {words[0]}, "", "Pod");
  Json& metadata = pod.manifest["metadata"];
  metadata["labels"] = run.flags.has("labels") ? pairs_in_flag(run.flags, "labels") : Json{{"run", pod.name}};
  for (const auto& [key, value] : assignments_in_flag(run.flags, "annotations")) metadata["annotations"][key] = value;
  const std::string restart = run.flags.value("restart", "Always");
  if (restart != "Always" && restart != "OnFailure" && restart != "Never")
    give_up("invalid restart policy: " + restart);
  pod.manifest["spec"] = {{"containers", Json::array({container_to_run(run, pod.name, words)})},
                          {"dnsPolicy", "ClusterFirst"},
                          {"restartPolicy", restart}};
  apply_overrides(run, pod);
  return pod;
}

bool has_container_started(const Json& pod, const std::string& name) {
  for (const char* list : {"containerStatuses", "initContainerStatuses", "ephemeralContainerStatuses"}) {
    for (const Json& status : json_at(json_at(pod, "status"), list)) {
      if (text_at(status, "name") == name)
        return !json_at(status, "state").contains("waiting") || json_at(status, "lastState").contains("terminated");
    }
  }
  return text_at(pod, "status.phase") == "Failed";
}

template <class Condition>
void wait_for_pod(Invocation& run, Target& pod, Condition is_met) {
  Process& process = run.shell.process();
  const Instant deadline = process.own_time() + run.flags.duration("pod-running-timeout", kPodStartLimit);
  for (;; process.sleep(kPodStartPoll)) {
    run.shell.set_memory(0);
    pod.manifest = run.api.get(pod.path());
    if (is_met(pod.manifest)) return;
    if (process.own_time() >= deadline) give_up("timed out waiting for the condition");
  }
}

// Waits until the pod's status shows its end, so that `--rm` deletes it without a grace period. Returns the exit code.
int wait_for_completion(Invocation& run, Target& pod, std::string& complaint) {
  const bool may_fail = text_at(pod.manifest, "spec.restartPolicy") == "Never";
  wait_for_pod(run, pod, [may_fail](const Json& now) {
    const std::string phase = text_at(now, "status.phase");
    return phase == "Succeeded" || (may_fail && phase == "Failed");
  });
  if (text_at(pod.manifest, "status.phase") == "Succeeded") return 0;
  const Json& statuses = json_at(pod.manifest, "status.containerStatuses");
  const Json end = statuses.empty() ? Json() : json_at(statuses.at(0), "state.terminated");
  const int code = end.is_object() ? end.value("exitCode", 0) : 0;
  if (code == 0) give_up(fmt::format("pod {}/{} failed with unknown exit code", pod.namespace_, pod.name));
  complaint = fmt::format("pod {}/{} terminated ({})", pod.namespace_, pod.name, text_at(end, "reason"));
  if (const std::string message = text_at(end, "message"); !message.empty()) complaint += "\n" + message;
  return code;
}

// Ends the process that passes the input on.
struct InputCopier {
  ProcessPointer process;
  ~InputCopier() {
    if (process) process->signal(SIGKILL);
  }
};

int copy_input_to(Shell& shell, const std::weak_ptr<Container>& target) {
  for (std::string piece = "first"; !piece.empty();) {
    piece = shell.process().read(*shell.input()).value_or("");
    const auto input = target.expired() ? nullptr : target.lock()->input;
    if (!input) return 0;
    shell.process().write(*input, piece);
  }
  if (const auto container = target.lock()) container->input = nullptr;
  return 0;
}

// Prints the log from `position` on, until the container ends.
void join_streams(Invocation& run, const std::shared_ptr<Container>& inside, std::size_t position) {
  InputCopier copier;
  if (run.flags.is_on("stdin"))
    copier.process =
        run.shell.fork([target = std::weak_ptr(inside)](Shell& own) { return copy_input_to(own, target); });
  for (;;) {
    if (const auto piece = inside->log.next(position)) {
      run.shell.write(piece->is_error ? 2 : 1, piece->text);
    } else if (inside->has_ended() || !inside->main()) {
      break;
    } else {
      run.shell.process().wait(inside->log.changed);
    }
  }
}

// The same for a pod of another process. An attached client gets no earlier output, so that comes from the log.
void join_distant_streams(Invocation& run, const Target& pod, const std::string& name, bool is_from_start) {
  const std::string container = "container=" + http::url_encode(name);
  ask_for_stream(run, pod, "attach?stdout=true&" + container);
  const auto whole_log = [&] { return run.api.send("GET", pod.path() + "/log?" + container); };
  std::size_t shown = is_from_start ? 0 : whole_log().size();
  InputCopier copier;
  if (run.flags.is_on("stdin")) {
    const std::string target = pod.path() + "/attach?stdout=true&" + container;
    copier.process = run.shell.fork([target, join = run.machine->distant_pods->join](Shell& own) {
      own.process().streams[1] = own.process().streams[2] = std::make_shared<Stream>();
      return join(own, target, true, false);
    });
  }
  for (bool goes_on = true; goes_on; run.shell.process().sleep(kPodStartPoll)) {
    run.shell.set_memory(0);
    goes_on = is_container_running(run.api.get(pod.path()), name);
    const std::string log = whole_log();
    if (log.size() < shown) return;  // it is that of the next container
    run.shell.print(std::string_view(log).substr(std::exchange(shown, log.size())));
  }
}

std::string container_for_command(Invocation& run, const Target& pod) {
  if (const auto phase = text_at(pod.manifest, "status.phase"); phase == "Succeeded" || phase == "Failed")
    give_up("cannot exec into a container in a completed pod; current phase is " + phase);
  return containers_of(run, pod.manifest, run.flags.value("container")).at(0);
}

std::string exec_query(const Words& command) {
  std::string request = "exec?stderr=true";
  for (const auto& word : command) request += "&command=" + http::url_encode(word);
  return request;
}

int exec_in_distant_pod(Invocation& run, const Target& pod) {
  const std::string request =
      exec_query(run.flags.command) + "&stdout=true&container=" + http::url_encode(container_for_command(run, pod));
  ask_for_stream(run, pod, request);
  const bool has_input = run.flags.is_on("stdin");
  return run.machine->distant_pods->join(run.shell, pod.path() + "/" + request, has_input,
                                         has_input && run.flags.is_on("tty"));
}

void remove_created(Invocation& run, const Target& made) {
  run.api.write("DELETE", made.path(), Json::object());
  if (run.flags.is_on("quiet")) return;
  run.shell.print(fmt::format("{} \"{}\" deleted from {} namespace\n", made.kind.singular, made.name, made.namespace_));
}

}  // namespace

void require_node(const Invocation& run) {
  if (!run.machine) give_up("kubeloop: exec and attach from a container are not simulated; run them outside the pod");
}

void ask_for_stream(Invocation& run, const Target& pod, const std::string& request) {
  const auto refusal = refusal_of([&] { run.api.send("POST", pod.path() + "/" + request); });
  if (!refusal) give_up("unable to upgrade connection");
  if (refusal->message != "Upgrade request required") throw Refusal(*refusal);
}

const Machine& node_for_stream(Invocation& run, const Target& pod, const std::string& request) {
  ask_for_stream(run, pod, request);
  const std::string node = text_at(pod.manifest, "spec.nodeName");
  const Machine* machine = run.machine->find_machine(node);
  if (!machine || !machine->does_kubelet_work())
    give_up(fmt::format("error dialing backend: dial tcp {}:10250: connect: connection refused", node));
  return *machine;
}

Target pod_named(Invocation& run, const std::string& word) {
  return pod_of(run, run.fetch(run.targets({word.contains('/') ? word : "pods/" + word}).at(0)).at(0));
}

std::shared_ptr<Container> enter_for_command(Invocation& run, const Target& pod, const Words& command) {
  const std::string name = container_for_command(run, pod);
  auto inside = enter_container(run, pod, name, exec_query(command));
  if (inside->has_ended() || !inside->main())
    give_up(fmt::format("Internal error occurred: unable to upgrade connection: container not found (\"{}\")", name));
  if (const auto error = exec_error(*inside, command[0]); !error.empty())
    give_up("Internal error occurred: error executing command in container: " + exec_failure(error));
  return inside;
}

void attach_from_start(Invocation& run, Target pod, const std::string& container) {
  wait_for_pod(run, pod, [&container](const Json& now) { return has_container_started(now, container); });
  if (run.machine->distant_pods) return join_distant_streams(run, pod, container, true);
  join_streams(run, enter_container(run, pod, container, "attach?stderr=true"), 0);
}

void run_pod(Invocation& run, const Words& words) {
  if (words.empty()) give_up("NAME is required for run");
  const bool attaches = run.flags.is_on("attach", run.flags.is_on("stdin"));
  if (run.flags.is_on("tty") && !run.flags.is_on("stdin"))
    give_up("-i/--stdin is required for containers with -t/--tty=true");
  if (run.flags.is_on("expose") && !run.flags.has("port")) give_up("--port must be set when exposing a service");
  if (run.flags.is_on("rm") && !attaches) give_up("--rm should only be used for attached containers");
  if (attaches && (run.is_dry_run("client") || run.is_dry_run("server")))
    give_up("--dry-run=[server|client] can't be used with attached containers options (--attach, --stdin, or --tty)");
  if (attaches) require_node(run);
  Target pod = pod_from_flags(run, words);
  Target service = new_object(run, {words[0]}, "", "Service");
  if (run.flags.is_on("expose")) {
    const Json port{
        {"port", run.flags.number("port", 0)}, {"protocol", "TCP"}, {"targetPort", run.flags.number("port", 0)}};
    service.manifest["spec"] = {{"ports", Json::array({port})}, {"selector", json_at(pod.manifest, "metadata.labels")}};
    if (run.flags.has("labels")) service.manifest["metadata"]["labels"] = service.manifest["spec"]["selector"];
    create_object(run, service, "kubectl-run");
    if (run.flags.value("output") == "yaml" && run.is_dry_run("client")) run.shell.print("---\n");
  }
  if (!attaches) return create_object(run, pod, "kubectl-run");
  pod.manifest = as_generated(run, pod);
  send_creation(run, pod, "kubectl-run");
  std::string complaint;
  run.attempt([&] {
    attach_from_start(run, pod, text_at(json_at(pod.manifest, "spec.containers").at(0), "name"));
    if (!run.flags.is_on("leave-stdin-open") && text_at(pod.manifest, "spec.restartPolicy") != "Always")
      run.exit_code = wait_for_completion(run, pod, complaint);
  });
  if (run.flags.is_on("rm")) remove_created(run, pod);
  if (run.flags.is_on("rm") && run.flags.is_on("expose")) remove_created(run, service);
  if (!complaint.empty()) run.shell.fail(complaint);
}

void exec_in_pod(Invocation& run, const Words& words) {
  require_node(run);
  if (words.empty()) give_up("pod, type/name or --filename must be specified");
  if (words.size() > 1) give_up("exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead");
  if (run.flags.command.empty()) give_up("you must specify at least one command for the container");
  const Target pod = pod_named(run, words[0]);
  if (!run.flags.is_on("stdin")) run.shell.process().streams[0] = std::make_shared<Stream>();
  const Words& command = run.flags.command;
  run.exit_code = run.machine->distant_pods
                      ? exec_in_distant_pod(run, pod)
                      : run_in_container(run.shell, enter_for_command(run, pod, command), command_body(command));
  if (run.exit_code != 0) run.shell.fail(fmt::format("command terminated with exit code {}", run.exit_code));
}

void attach_to_pod(Invocation& run, const Words& words) {
  require_node(run);
  if (words.empty()) give_up("at least 1 argument is required for attach");
  if (words.size() > 2) give_up("expected POD, TYPE/NAME, or TYPE NAME");
  const Target pod = pod_named(run, words.size() == 2 ? words[0] + "/" + words[1] : words[0]);
  if (const auto phase = text_at(pod.manifest, "status.phase"); phase == "Succeeded" || phase == "Failed")
    give_up("cannot attach a container in a completed pod; current phase is " + phase);
  const std::string name = containers_of(run, pod.manifest, run.flags.value("container")).at(0);
  if (run.machine->distant_pods) return join_distant_streams(run, pod, name, false);
  const auto inside = enter_container(run, pod, name, "attach?stderr=true");
  if (!run.flags.is_on("quiet")) run.shell.fail("If you don't see a command prompt, try pressing enter.");
  std::size_t position = 0;
  while (inside->log.next(position)) run.shell.take_step();
  join_streams(run, inside, position);
}

}  // namespace kubeloop::kubelet_sim::kubectl
