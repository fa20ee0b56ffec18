// kubectl debug: adds an ephemeral container to a pod, creates a changed copy of a pod, or creates a pod on a node.
#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/kubectl/writing.hpp"
#include "libs/api/patch/apply_patch.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

struct DebugProfile {
  std::string_view name;
  std::string_view security;  // a merge patch for the securityContext of the container
  bool shares_node = false;   // on a node: its network, processes and IPC
  bool mounts_node = false;   // on a node: its files, at /host
};

constexpr DebugProfile kDebugProfiles[] = {
    {"legacy", "{}", true, true},
    {"general", R"({"capabilities":{"add":["SYS_PTRACE"]}})", true, true},
    {"baseline", "null"},
    {"restricted", R"({"runAsNonRoot":true,"capabilities":{"drop":["ALL"],"add":null},)"
                   R"("allowPrivilegeEscalation":false,"seccompProfile":{"type":"RuntimeDefault"}})"},
    {"netadmin", R"({"capabilities":{"add":["NET_ADMIN","NET_RAW"]}})", true},
    {"sysadmin", R"({"privileged":true})", true, true}};

class DebugSession {
 public:
  explicit DebugSession(Invocation& run) : run_(run), flags_(run.flags) {
    const std::string name = flags_.value("profile", "legacy");
    const auto* found = std::ranges::find(kDebugProfiles, name, &DebugProfile::name);
    if (found == std::end(kDebugProfiles)) give_up("unknown profile: " + name);
    profile_ = *found;
  }

  void debug(const Target& target) {
    container_ = flags_.value("container");
    Target pod;
    if (target.kind.name == "Node") {
      pod = create_on_node(target);
    } else if (target.kind.name != "Pod") {
      give_up(fmt::format("\"{}, Kind={}\" not supported by debug", target.kind.api_version(), target.kind.name));
    } else {
      pod = flags_.has("copy-to") ? create_copy(target) : add_ephemeral_container(target);
    }
    if (flags_.is_on("attach", flags_.is_on("stdin")) && !container_.empty()) attach_from_start(run_, pod, container_);
  }

 private:
  void tell(const std::string& text) {
    if (!flags_.is_on("quiet")) run_.shell.print(text + "\n");
  }

  Json named_container() {
    if (container_.empty()) {
      container_ = "debugger-" + random_name_suffix(run_.shell);
      tell(fmt::format("Defaulting debug container name to {}.", container_));
    }
    return {{"name", container_}};
  }

  // Gives the container what the flags and the profile say.
  void configure(Json& container, bool is_on_node) {
    if (flags_.has("image")) container["image"] = flags_.value("image");
    if (flags_.has("image-pull-policy")) container["imagePullPolicy"] = flags_.value("image-pull-policy");
    if (!flags_.command.empty()) {
      container.erase("args");
      container[flags_.is_on("arguments-only") ? "args" : "command"] = flags_.command;
    }
    if (flags_.has("env")) container.erase("env");
    const Json variables = pairs_in_flag(flags_, "env");
    for (const auto& [name, value] : variables.items()) container["env"].push_back({{"name", name}, {"value", value}});
    container["stdin"] = flags_.is_on("stdin");
    container["tty"] = flags_.is_on("tty") && run_.shell.input()->is_terminal;
    const bool stays_plain = profile_.name == "legacy" || (profile_.name == "general" && is_on_node);
    if (!stays_plain) container["securityContext"].merge_patch(Json::parse(profile_.security));
    if (is_on_node && profile_.mounts_node)
      container["volumeMounts"][0] = {{"name", "host-root"}, {"mountPath", "/host"}};
    if (flags_.has("custom")) customize(container);
  }

  void customize(Json& container) {
    const std::string path = flags_.value("custom");
    for (const Json& custom : read_yaml(run_.shell, read_file(run_.shell, path), path)) {
      for (const char* field : {"name", "command", "image", "lifecycle", "volumeDevices"}) {
        if (custom.contains(field))
          give_up("name, command, image, lifecycle and volume devices are not modifiable via custom profile");
      }
      auto result =
          api::apply_strategic_merge(container, custom, *api::Schema::newest().find_type("core/v1.Container"));
      if (!result) give_up(result.error().message());
      container = std::move(*result);
    }
  }

  Target add_ephemeral_container(const Target& pod) {
    Json container = named_container();
    configure(container, false);
    if (flags_.has("target")) container["targetContainerName"] = flags_.value("target");
    Json patch;
    Json& order = patch["spec"]["$setElementOrder/ephemeralContainers"];
    for (const Json& other : json_at(pod.manifest, "spec.ephemeralContainers")) {
      if (text_at(other, "name") != container_) order.push_back({{"name", text_at(other, "name")}});
    }
    order.push_back({{"name", container_}});
    patch["spec"]["ephemeralContainers"].push_back(std::move(container));
    run_.api.patch(pod.path() + "/ephemeralcontainers" + run_.write_query("kubectl"), "strategic-merge", patch);
    return pod;
  }

  Target create_on_node(const Target& node) {
    if (container_.empty()) container_ = "debugger";
    Target pod =
        new_object(run_, {fmt::format("node-debugger-{}-{}", node.name, random_name_suffix(run_.shell))}, "", "Pod");
    tell(fmt::format("Creating debugging pod {} with container {} on node {}.", pod.name, container_, node.name));
    pod.manifest["metadata"]["labels"]["app.kubernetes.io/managed-by"] = "kubectl-debug";
    Json& spec = pod.manifest["spec"];
    spec["nodeName"] = node.name;
    spec["restartPolicy"] = "Never";
    spec["tolerations"][0]["operator"] = "Exists";
    for (const char* field : {"hostNetwork", "hostPID", "hostIPC"}) spec[field] = profile_.shares_node;
    if (profile_.mounts_node) spec["volumes"][0] = {{"name", "host-root"}, {"hostPath", {{"path", "/"}}}};
    configure(spec["containers"][0] = named_container(), true);
    send_creation(run_, pod, "kubectl");
    return pod;
  }

  // What would let a Service, a controller or the kubelet disturb the copy.
  void remove_disturbances(Json& pod) {
    if (!flags_.is_on("keep-labels")) pod["metadata"].erase("labels");
    if (!flags_.is_on("keep-annotations")) pod["metadata"].erase("annotations");
    if (!flags_.is_on("keep-init-containers", true)) pod["spec"].erase("initContainers");
    for (Json& container : pod["spec"]["containers"]) {
      for (const std::string probe : {"liveness", "readiness", "startup"}) {
        if (!flags_.is_on("keep-" + probe)) container.erase(probe + "Probe");
      }
    }
    if (!pod["spec"].contains("shareProcessNamespace")) pod["spec"]["shareProcessNamespace"] = true;
  }

  Target create_copy(const Target& original) {
    Target pod{original.kind, original.namespace_, flags_.value("copy-to")};
    pod.manifest = {{"apiVersion", "v1"}, {"kind", "Pod"}, {"spec", json_at(original.manifest, "spec")}};
    pod.manifest["metadata"] = {{"name", pod.name},
                                {"labels", json_at(original.manifest, "metadata.labels")},
                                {"annotations", json_at(original.manifest, "metadata.annotations")}};
    Json& spec = pod.manifest["spec"];
    spec.erase("ephemeralContainers");
    if (!flags_.is_on("same-node")) spec.erase("nodeName");
    if (flags_.has("share-processes")) spec["shareProcessNamespace"] = flags_.is_on("share-processes");
    const Json images = pairs_in_flag(flags_, "set-image");
    Json* debugged = nullptr;
    for (Json& container : spec["containers"]) {
      const std::string name = text_at(container, "name");
      container["image"] = images.value(name, images.value("*", text_at(container, "image")));
      if (name == container_) debugged = &container;
    }
    if (!debugged && flags_.has("image")) debugged = &spec["containers"].emplace_back(named_container());
    if (!debugged && images.empty()) give_up("you must specify image when creating new container");
    if (debugged) {
      configure(*debugged, false);
      if (profile_.name == "legacy") {
        pod.manifest["metadata"].erase("labels");
      } else {
        remove_disturbances(pod.manifest);
      }
    } else {
      container_.clear();
    }
    send_creation(run_, pod, "kubectl");
    if (flags_.is_on("replace")) run_.api.write("DELETE", original.path(), {{"gracePeriodSeconds", 0}});
    return pod;
  }

  Invocation& run_;
  const Flags& flags_;
  DebugProfile profile_;
  std::string container_;  // the one to attach to
};

void check_debug_flags(const Flags& flags) {
  if (flags.is_on("tty") && !flags.is_on("stdin")) give_up("-i/--stdin is required for containers with -t/--tty=true");
  if (!flags.has("copy-to")) {
    for (const char* flag : {"replace", "same-node", "set-image"}) {
      if (flags.has(flag)) give_up(fmt::format("--{} may only be used with --copy-to.", flag));
    }
    if (!flags.has("image")) give_up("you must specify --image when not using --copy-to.");
    return;
  }
  if (!flags.has("image") && !flags.has("set-image") && flags.command.empty())
    give_up("you must specify --image, --set-image or command arguments.");
  if (!flags.command.empty() && !flags.has("container") && !flags.has("image"))
    give_up("you must specify an existing container or a new image when specifying args.");
  if (flags.has("target")) give_up("--target is incompatible with --copy-to. Use --share-processes instead.");
}

}  // namespace

void debug_objects(Invocation& run, const Words& words) {
  DebugSession session(run);
  check_debug_flags(run.flags);
  if (words.empty() && !run.flags.has("filename")) give_up("NAME or filename is required for debug");
  if (run.flags.is_on("attach", run.flags.is_on("stdin"))) require_node(run);
  if (run.flags.has("target") && !run.flags.is_on("quiet")) {
    run.shell.print(
        fmt::format("Targeting container \"{}\". If you don't see processes from this container it may be because the "
                    "container runtime doesn't support this feature.\n",
                    run.flags.value("target")));
  }
  Words named;
  for (const auto& word : words) named.push_back(word.contains('/') ? word : "pods/" + word);
  run.for_each_object(named, [&](const Target& target) { session.debug(target); });
}

}  // namespace kubeloop::kubelet_sim::kubectl
