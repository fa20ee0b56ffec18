// Follows the life of a pod to the first stage at which it fails. Declared in causes.hpp.
#include "libs/api/time.hpp"
#include "libs/os/images/catalogue.hpp"
#include "scenario-runner/diagnosis/causes.hpp"
#include "scenario-runner/language/did_you_mean.hpp"

namespace kubeloop::simulator::diagnosis {
namespace {

RootCause image_cause(const Part& container, const Part& waiting) {
  const std::string &image = container["image"].text(), &message = waiting["message"].text();
  if (waiting["reason"].text() == "ErrImageNeverPull")
    return {Rule::kImagePull,
            message,
            "use IfNotPresent, or load the image onto the nodes",
            {container["imagePullPolicy"]}};
  if (waiting["reason"].text() == "InvalidImageName") {
    const char* remedy = image.contains('$') || image.contains('{')
                             ? "replace the placeholder; Kubernetes does not expand variables in an image name"
                             : "write it as [HOST/]NAME[:TAG][@DIGEST], with NAME in lower case";
    return {Rule::kImagePull, message, remedy, {container["image"]}};
  }
  std::vector<std::string> known;
  for (const auto& one : kubelet_sim::known_images()) known.emplace_back(one.name);
  const bool is_known = kubelet_sim::find_known_image(image) != nullptr;
  const std::string near = did_you_mean(image.substr(0, image.find_first_of(":@")), known);
  const std::string advice = near.empty() ? "correct the name." : "did you mean " + near + "?";
  const std::string error = message.contains("ErrImagePull: ") ? text_after(message, "ErrImagePull: ", "") : message;
  FaultyField field = container["image"];
  field.part = is_known ? image.substr(image.rfind(':') + 1) : image.substr(0, image.find_first_of(":@"));
  return {Rule::kImagePull,
          fmt::format("the image {} cannot be pulled: {}", image, error),
          (is_known ? "correct the tag." : advice) +
              " kubeloop does not contact registries. If the image exists, add it with `kubeloop image load`, or with "
              "--image of `kubeloop run`",
          {field}};
}

// The kubelet's message stays until its next attempt. Call this only if no reference of the pod itself is broken.
Finding repaired_reference_cause(const PodCase& at, const std::string& message) {
  const bool is_about_object = message.contains("secret \"") || message.contains("configmap \"");
  const bool is_about_key = message.contains("couldn't find key ") || message.contains("references non-existent ");
  if (!at.evidence.is_complete() || !(is_about_key || (is_about_object && message.ends_with(" not found"))))
    return std::nullopt;
  return RootCause{Rule::kUnfinished, "what the pod lacked exists now, and its kubelet will try again", "wait"};
}

RootCause configuration_cause(const PodCase& at, const Part& container, const std::string& message) {
  if (auto cause = environment_cause(at.evidence, container)) return *cause;
  const auto is_broken = [&at](const Part& own) { return environment_cause(at.evidence, own).has_value(); };
  if (std::ranges::none_of(container_parts(at.pod["spec"]), is_broken)) {
    if (auto repaired = repaired_reference_cause(at, message)) return *repaired;
  }
  if (message.contains("runAsNonRoot") || message.contains("non-root")) {
    const std::string key = message.contains("runAsUser") ? "runAsUser" : "runAsNonRoot";
    const Part own = container["securityContext"][key];
    return {Rule::kPodSetup,
            message,
            "set runAsUser to a user other than 0, with an image that supports it",
            {own ? own : at.spec["securityContext"][key]}};
  }
  return {Rule::kPodSetup,
          message,
          "fix the error in the message",
          {message.contains("ubPath") ? container["volumeMounts"] : container}};
}

RootCause probe_cause(const PodCase& at, const Part& container, const std::string& kind, const std::string& effect) {
  const Part probe = container[kind + "Probe"];
  std::string answer = at.evidence.event(at.pod, "Unhealthy", kind.substr(1) + " probe ", container["name"].text());
  answer = text_after(answer, ": ", "");
  if (probe["exec"]) answer = without_secrets(at, answer);
  RootCause cause{Rule::kProbeFails,
                  fmt::format("the {} probe of the container {} {}{}{}", kind, container["name"].text(), effect,
                              answer.empty() ? "" : ": ", answer),
                  "correct the probe, or what it checks",
                  {probe}};
  if (probe["exec"]) cause.fields = {probe["exec"]["command"]};
  for (const char* handler : {"httpGet", "tcpSocket", "grpc"}) {
    const Part port = probe[handler]["port"];
    if (!port || answer.empty()) continue;
    if (answer.contains("statuscode") || answer.contains("HTTPS client")) {
      cause.fields = {probe[handler][answer.contains("statuscode") ? "path" : "scheme"]};
      continue;
    }
    cause.fields = {port};
    cause.remedy = "probe a port on which the container listens";
    if (const Part named = container["ports"].find("name", port.text())) cause.fields.push_back(named["containerPort"]);
    const auto* image = kubelet_sim::find_known_image(container["image"].text());
    if (image == nullptr || image->ports.empty() || image->ports.front().port == 0) continue;
    if (image->ports.front().port != port.number()) {
      cause.remedy += fmt::format("; by default its image listens on {}", image->ports.front().port);
    } else if (kind != "readiness") {
      cause.remedy += ", and give it time to start";
      cause.fields.insert(cause.fields.begin(), probe["initialDelaySeconds"]);
    }
  }
  return cause;
}

RootCause exit_cause(const PodCase& at, const Part& container, const Part& status, const Part& end) {
  const std::string& name = container["name"].text();
  const Part command = container[container["command"] || !container["args"] ? "command" : "args"];
  if (end["reason"].text() == "OOMKilled" || end["message"].text().contains("container init was OOM-killed")) {
    const Part own = container["resources"]["limits"]["memory"],
               limit = own ? own : amount_field(at, "limits", "memory");
    return {Rule::kOutOfMemory,
            fmt::format("the container {} is OOMKilled: it needs more memory than {}", name,
                        limit ? "its limit of " + limit.text() : "it gets"),
            limit.text().ends_with('m') ? "m means thousandths of a byte: write Mi" : "raise the limit",
            {limit}};
  }
  if (end["reason"].text() == "StartError") {
    const std::string message =
        (*command).dump().contains("$(") ? without_secrets(at, end["message"].text()) : end["message"].text();
    if (message.contains("mount")) return {Rule::kPodSetup, message, "correct the mount", {container["volumeMounts"]}};
    return {Rule::kContainerExits,
            fmt::format("the container {} cannot start: {}", name, message),
            "name a program that the image has, with each argument as an item of its own",
            {command}};
  }
  for (const std::string kind : {"startup", "liveness"}) {
    if (!at.evidence.event(at.pod, "Killing", fmt::format("ontainer {} failed {} probe", name, kind)).empty())
      return probe_cause(at, container, kind, "fails, so the kubelet kills it");
  }
  if (const Part hook = container["lifecycle"]["postStart"];
      hook && !at.evidence.event(at.pod, "FailedPostStartHook", "", name).empty())
    return {
        Rule::kContainerExits, "the postStart hook of the container " + name + " fails", "correct the hook", {hook}};
  const auto code = end["exitCode"].number();
  RootCause cause = logged_cause(
      at, container,
      fmt::format("the container {} exits with code {}{}", name, code, code == 0 ? ", and keeps restarting" : ""),
      static_cast<bool>(status["state"]["running"]));
  if (code != 0 || cause.is_note()) return cause;
  return {Rule::kContainerExits, cause.text, "give it a command that keeps running, or make it a Job", {command}};
}

// A restarted container has recovered when it has clearly outlived its last run.
bool may_fail_again(const Part& status, WallTime now) {
  constexpr Duration kMargin = 30s, kBackOffReset = 10min;
  const auto time = [](const Part& stamp) { return api::parse_time(stamp.text()).value_or(WallTime()); };
  const Part last = status["lastState"]["terminated"];
  if (!last) return false;
  const Duration lived = std::min<Duration>(time(last["finishedAt"]) - time(last["startedAt"]), kBackOffReset);
  return now - time(status["state"]["running"]["startedAt"]) < std::min(2 * lived + kMargin, kBackOffReset);
}

Finding container_cause(const PodCase& at, const Part& container, const Part& status, bool is_init) {
  const Part state = status["state"], last = status["lastState"]["terminated"];
  const std::string& waits = state["waiting"]["reason"].text();
  if (waits.contains("Image")) return image_cause(container, state["waiting"]);
  if (waits.starts_with("CreateContainer"))
    return configuration_cause(at, container, state["waiting"]["message"].text());
  const bool is_sidecar = container["restartPolicy"].text() == "Always";
  const bool must_run = is_sidecar || (!is_init && at.pod["spec"]["restartPolicy"].text() == "Always");
  if (const Part end = state["terminated"]) {
    const bool is_done =
        (end["exitCode"].number() == 0 && !must_run) || (is_sidecar && at.pod["status"]["phase"].text() == "Failed");
    return is_done ? Finding() : exit_cause(at, container, status, end);
  }
  if (state["running"] ? may_fail_again(status, at.evidence.now()) : static_cast<bool>(last))
    return exit_cause(at, container, status, last);
  if (!state["running"] || *status["ready"] == true) return std::nullopt;
  if (is_init && !is_sidecar) {
    RootCause cause =
        logged_cause(at, container, "the init container " + container["name"].text() + " has not finished yet", false);
    if (!cause.is_note()) cause.rule = Rule::kUnfinished;
    return cause;
  }
  return probe_cause(at, container, *status["started"] == true ? "readiness" : "startup", "does not succeed");
}

Finding setup_cause(const PodCase& at) {
  if (auto cause = volume_cause(at)) return cause;
  const PodCase as_stored{at.evidence, at.pod["spec"], at.pod};
  for (const char* reason : {"FailedAttachVolume", "FailedMount"}) {
    const std::string message = at.evidence.event(at.pod, reason);
    if (auto repaired = repaired_reference_cause(at, message); repaired && !volume_cause(as_stored)) return repaired;
    if (!message.empty())
      return RootCause{message.starts_with("Multi-Attach") ? Rule::kPodConflict : Rule::kPodSetup,
                       message,
                       "correct the volume, or run only one pod with it",
                       {at.spec["volumes"].find("name", text_after(message, "volume \"", "\""))}};
  }
  for (const char* reason : {"FailedCreatePodSandBox", "NetworkNotReady", "FailedPrepareDynamicResources"}) {
    if (const std::string message = at.evidence.event(at.pod, reason); !message.empty())
      return RootCause{Rule::kPodSetup, message, "check its node"};
  }
  return RootCause{Rule::kUnfinished, "the kubelet is still starting the pod", "try again in a few seconds"};
}

RootCause ending_cause(const PodCase& at) {
  const std::string &reason = at.pod["status"]["reason"].text(), &message = at.pod["status"]["message"].text();
  RootCause cause{Rule::kPodTerminated, reason + ": " + message, "fix the error in the message"};
  if (reason == "DeadlineExceeded") cause.fields = {at.spec["activeDeadlineSeconds"]};
  if (reason == "SysctlForbidden") cause.fields = {at.spec["securityContext"]["sysctls"]};
  if (reason.starts_with("OutOf")) cause.fields = {amount_field(at, "requests", text_after(reason, "OutOf", ""))};
  if (message.contains("ephemeral")) cause.fields = {amount_field(at, "limits", "ephemeral-storage")};
  if (message.contains("EmptyDir")) cause.fields = {at.spec["volumes"].find("name", text_after(message, "\"", "\""))};
  if (cause.fields.empty()) cause.fields = {at.spec["nodeName"] ? at.spec["nodeName"] : at.spec};
  return cause;
}

}  // namespace

Finding node_cause(const Part& node) {
  const Part conditions = node["status"]["conditions"], ready = conditions.find("type", "Ready");
  if (ready["status"].text() == "False")
    return RootCause{Rule::kNodeUnavailable,
                     fmt::format("the node {} is not Ready: {}", node.name(), ready["message"].text()),
                     "repair the node"};
  if (ready["status"].text() != "True")
    return RootCause{Rule::kNodeUnavailable, fmt::format("the kubelet of the node {} sends no heartbeats", node.name()),
                     "start the node or its kubelet"};
  for (const Part& condition : conditions.items()) {
    if (condition["type"].text().ends_with("Pressure") && condition["status"].text() == "True")
      return as_warning(
          {Rule::kNodeUnavailable,
           fmt::format("the node {} has {}, and takes few new pods", node.name(), condition["type"].text()),
           "free that resource"});
  }
  if (*node["spec"]["unschedulable"] != true) return std::nullopt;
  return as_warning({Rule::kNodeUnavailable,
                     "the node " + node.name() + " is cordoned, and takes no new pods",
                     "kubectl uncordon " + node.name(),
                     {node["spec"]["unschedulable"]}});
}

Finding pod_cause(const PodCase& at) {
  const Part status = at.pod["status"], node = at.pod["spec"]["nodeName"];
  if (status["phase"].text() == "Succeeded") return std::nullopt;
  if (!node) return placement_cause(at);
  if (status["phase"].text() == "Failed" && status["reason"]) return ending_cause(at);
  if (auto missing = missing_object(at.evidence, "nodes", at.spec["nodeName"] ? at.spec["nodeName"] : node))
    return missing;
  if (auto cause = node_cause(at.evidence.find("nodes", "", node.text())); cause && !cause->is_warning) return cause;
  if (at.pod["metadata"]["deletionTimestamp"])
    return RootCause{Rule::kUnfinished,
                     "the pod is being deleted, and waits for its containers to stop or for a finalizer",
                     "wait for its grace period"};
  for (const bool is_init : {true, false}) {
    const char* list = is_init ? "initContainers" : "containers";
    for (const Part& one : status[is_init ? "initContainerStatuses" : "containerStatuses"].items()) {
      const Part actual = at.pod["spec"][list].find("name", one["name"].text()),
                 written = at.spec[list].find("name", one["name"].text());
      if (auto cause = container_cause(at, *written["image"] == *actual["image"] ? written : actual, one, is_init))
        return cause;
    }
  }
  if (has_condition(*at.pod, "Ready")) return std::nullopt;
  if (status["phase"].text() == "Pending") return setup_cause(at);
  if (auto cause = decided_cause(at.evidence, at.pod, at.spec)) return cause;
  if (at.pod["spec"]["restartPolicy"].text() != "Always" && status["phase"].text() == "Running")
    return std::nullopt;  // some containers are done
  return RootCause{Rule::kUnfinished, "its kubelet does not report it as Ready", "wait"};
}

}  // namespace kubeloop::simulator::diagnosis
