// kubectl run and exec. No connection of a simulated program can be upgraded, so on a node the API server only decides
// whether the request may be made, and the streams are then joined within the simulation.
#include <fmt/format.h>

#include <algorithm>

#include "kubelet-sim/programs/console/tools.hpp"
#include "kubelet-sim/programs/kubectl/verbs.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

constexpr Duration kPodStartLimit = 1min, kPodStartPoll = 200ms;

void require_node(const Invocation& run) {
  if (!run.machine) give_up("kubeloop: exec and attach from a container are not simulated");
}

// `request` is "exec?..." or "attach?...". It passes authorization, admission and the audit log.
std::shared_ptr<Container> enter_container(Invocation& run, const Target& pod, const std::string& name,
                                           const std::string& request) {
  const auto refusal = refusal_of(
      [&] { run.api.send("POST", pod.path() + "/" + request + "&stdout=true&container=" + http::url_encode(name)); });
  if (!refusal) give_up("unable to upgrade connection");
  if (refusal->message != "Upgrade request required") throw Refusal(*refusal);
  const std::string node = text_at(pod.manifest, "spec.nodeName");
  const Machine* machine = run.machine->find_machine(node);
  if (!machine || !machine->does_kubelet_work())
    give_up(fmt::format("error dialing backend: dial tcp {}:10250: connect: connection refused", node));
  for (const auto& one : containers_on(machine->runtime, node)) {
    if (one.namespace_ == pod.namespace_ && one.pod == pod.name && one.name == name) return one.record.inside;
  }
  give_up(fmt::format("Internal error occurred: unable to upgrade connection: container not found (\"{}\")", name));
}

Json pod_from_flags(Invocation& run, Json pod) {
  const std::string name = text_at(pod, "metadata.name");
  pod["metadata"]["labels"] = run.flags.has("labels") ? pairs_in_flag(run.flags, "labels") : Json{{"run", name}};
  if (run.flags.has("annotations")) pod["metadata"]["annotations"] = pairs_in_flag(run.flags, "annotations");
  Json container{{"name", name}, {"image", run.flags.required("image")}, {"resources", Json::object()}};
  Words arguments(run.flags.operands.begin() + 2, run.flags.operands.end());
  arguments.insert(arguments.end(), run.flags.command.begin(), run.flags.command.end());
  if (!arguments.empty()) container[run.flags.is_on("command") ? "command" : "args"] = arguments;
  for (const auto& pair : run.flags.all("env")) {
    if (!pair.contains('=')) give_up("invalid env: " + pair);
    container["env"].push_back({{"name", pair.substr(0, pair.find('='))}, {"value", pair.substr(pair.find('=') + 1)}});
  }
  if (run.flags.has("port")) container["ports"][0]["containerPort"] = run.flags.number("port", 0);
  if (run.flags.has("image-pull-policy")) container["imagePullPolicy"] = run.flags.value("image-pull-policy");
  if (run.flags.is_on("privileged")) container["securityContext"]["privileged"] = true;
  if (run.flags.is_on("stdin")) container["stdin"] = container["stdinOnce"] = true;
  if (run.flags.is_on("tty") && run.shell.input()->is_terminal) container["tty"] = true;
  pod["spec"] = {{"containers", Json::array({container})},
                 {"dnsPolicy", "ClusterFirst"},
                 {"restartPolicy", run.flags.value("restart", "Always")}};
  pod["status"] = Json::object();
  for (const Json& overrides : read_yaml(run.shell, run.flags.value("overrides"), "--overrides"))
    pod.merge_patch(overrides);
  return pod;
}

void wait_for_first_start(Invocation& run, Target& pod) {
  Process& process = run.shell.process();
  for (const Instant deadline = process.now() + kPodStartLimit;; process.sleep(kPodStartPoll)) {
    run.shell.set_memory(0);
    pod.manifest = run.api.get(pod.path());
    if (text_at(pod.manifest, "status.phase") != "Pending") return;
    if (process.now() >= deadline) give_up("timed out waiting for the condition");
  }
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

// Prints all that the container prints, until it ends.
void attach_to_pod(Invocation& run, Target pod) {
  wait_for_first_start(run, pod);
  const std::string name = text_at(json_at(pod.manifest, "spec.containers").at(0), "name");
  const auto inside = enter_container(run, pod, name, "attach?stderr=true");
  InputCopier copier;
  if (run.flags.is_on("stdin"))
    copier.process =
        run.shell.fork([target = std::weak_ptr(inside)](Shell& own) { return copy_input_to(own, target); });
  for (std::size_t position = 0;;) {
    if (const auto piece = inside->log.next(position)) {
      run.shell.write(piece->is_error ? 2 : 1, piece->text);
    } else if (inside->has_ended() || !inside->main()) {
      break;
    } else {
      run.shell.process().wait(inside->log.changed);
    }
  }
  run.exit_code = inside->main() ? inside->main()->exit_code().value_or(0) : 0;
}

}  // namespace

void run_pod(Invocation& run, const Words& words) {
  if (words.empty()) give_up("NAME is required for run");
  const bool attaches = run.flags.is_on("attach", run.flags.is_on("stdin")) && !run.is_dry_run("client");
  if (run.flags.is_on("rm") && !attaches) give_up("--rm should only be used for attached containers");
  if (attaches) require_node(run);
  Target pod = new_object(run, {words[0]}, "", "Pod");
  pod.manifest = pod_from_flags(run, pod.manifest);
  if (run.flags.is_on("expose")) {
    Target service = new_object(run, {words[0]}, "", "Service");
    run.flags.required("port");
    const Json port{
        {"port", run.flags.number("port", 0)}, {"protocol", "TCP"}, {"targetPort", run.flags.number("port", 0)}};
    service.manifest["spec"] = {{"ports", Json::array({port})}, {"selector", json_at(pod.manifest, "metadata.labels")}};
    create_object(run, service, "kubectl-run");
    if (run.flags.value("output") == "yaml") run.shell.print("---\n");
  }
  if (!attaches) return create_object(run, pod, "kubectl-run");
  run.api.write("POST", pod.collection_path() + run.write_query("kubectl-run"), pod.manifest);
  run.attempt([&] { attach_to_pod(run, pod); });
  if (!run.flags.is_on("rm")) return;
  run.api.write("DELETE", pod.path(), Json::object());
  if (!run.flags.is_on("quiet"))
    run.shell.print(fmt::format("pod \"{}\" deleted from {} namespace\n", pod.name, pod.namespace_));
}

void exec_in_pod(Invocation& run, const Words& words) {
  require_node(run);
  if (words.size() != 1 || run.flags.command.empty())
    give_up("expected 'exec (POD | TYPE/NAME) [-c CONTAINER] -- COMMAND'");
  const Target pod =
      pod_of(run, run.fetch(run.targets({words[0].contains('/') ? words[0] : "pods/" + words[0]}).at(0)).at(0));
  const std::string name = containers_of(run, pod.manifest, run.flags.value("container")).at(0);
  std::string request = "exec?stderr=true";
  for (const auto& word : run.flags.command) request += "&command=" + http::url_encode(word);
  const auto inside = enter_container(run, pod, name, request);
  if (inside->has_ended() || !inside->main())
    give_up(fmt::format("Internal error occurred: unable to upgrade connection: container not found (\"{}\")", name));
  if (const auto error = exec_error(*inside, run.flags.command[0]); !error.empty())
    give_up("Internal error occurred: error executing command in container: " + exec_failure(error));
  if (!run.flags.is_on("stdin")) run.shell.process().streams[0] = std::make_shared<Stream>();
  run.exit_code = run_in_container(run.shell, inside, command_body(run.flags.command));
  if (run.exit_code != 0) run.shell.fail(fmt::format("command terminated with exit code {}", run.exit_code));
}

}  // namespace kubeloop::kubelet_sim::kubectl
