// `kubeloop-next-start [PROGRAM...]` predicts what a restart of the kubelet or of a control plane component would do,
// so that a lab can grade that without restarting anything. Without arguments, it checks all that run on the node.
// For NAMESPACE/POD/CONTAINER, it predicts whether the liveness probe will cause a restart.
#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "features/toolbox/console/kubelet_configuration.hpp"
#include "features/toolbox/console/programs.hpp"
#include "kubelet-sim/runtime/handler_runs.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::string_view kRestartablePrograms = "kubelet etcd kube-apiserver kube-controller-manager kube-scheduler";

// The values are the exit codes.
enum class NextStart { kSame = 0, kDiffers = 1, kFails = 2 };

struct Prediction {
  NextStart outcome = NextStart::kSame;
  std::string text;
};

std::optional<Prediction> predict_loss(FileSystem& files, const std::string& path) {
  const auto entry = files.look_up(path);
  for (const char* cleared : {"/tmp", "/run", "/var/run", "/dev/shm"}) {
    if (is_within(path, cleared) || (entry && is_within(entry->path, cleared)))
      return Prediction{NextStart::kFails, fmt::format("would lose {} in a reboot, which clears {}", path, cleared)};
  }
  return std::nullopt;
}

// A field with its zero value means the same as a missing one. The Booleans whose default is true are always present.
nlohmann::json effective_kubelet_settings(const KubeletSetup& setup) {
  nlohmann::json settings = nlohmann::json::parse(server_configuration(setup)).flatten();
  std::erase_if(settings.get_ref<nlohmann::json::object_t&>(), [](const auto& field) {
    const nlohmann::json& value = field.second;
    return value.is_null() || value == false || value == 0 || value == "0s" || value == std::string();
  });
  return settings;
}

std::optional<Prediction> predict_kubelet(Machine& machine) {
  if (!machine.kubelet().is_active()) return std::nullopt;
  FileSystem& files = *machine.system->files;
  const UnitFiles unit = read_unit(files, "kubelet");
  for (const auto& [path, text] : unit) {
    if (auto loss = predict_loss(files, path)) return loss;
  }
  const Words command = unit_command(files, unit);
  if (command.empty()) return Prediction{NextStart::kFails, "would not start: its unit has no ExecStart"};
  const auto next = machine.next_kubelet_setup(command);
  if (!next) return Prediction{NextStart::kFails, "would not start: " + next.error()};
  if (!next->cut_off_by.empty() && machine.setup().cut_off_by.empty())
    return Prediction{NextStart::kFails, "would not reach the API server: " + next->cut_off_by};
  if (auto loss = predict_loss(files, absolute_path("/", next->static_pod_path))) return loss;
  Words notes;
  KubeletFlags running = given_kubelet_flags(machine.kubelet().command, notes).value_or(KubeletFlags());
  KubeletFlags written = given_kubelet_flags(command, notes).value_or(KubeletFlags());
  for (const char* flag : {"config", "config-dir", "kubeconfig"}) {
    if (auto loss = predict_loss(files, absolute_path("/", written[flag]))) return loss;
  }
  // These flags have no field in the configuration.
  for (const std::string flag : {"hostname-override", "kubeconfig", "node-ip", "node-labels"}) {
    if (written[flag] != running[flag])
      return Prediction{NextStart::kDiffers, "would start with another value of --" + flag};
  }
  const auto now = effective_kubelet_settings(machine.setup()), then = effective_kubelet_settings(*next);
  if (now == then) return Prediction();
  std::string field = nlohmann::json::diff(now, then).at(0).at("path");
  field = replace_all(field.substr(std::string_view("/~1").size()), "~1", ".");
  return Prediction{NextStart::kDiffers, "would start with another value of " + field};
}

// Comments, indentation and the order of keys do not count.
bool has_same_meaning(const std::string& one, const std::string& other) {
  if (one == other) return true;
  const auto left = api::parse_yaml(one, ""), right = api::parse_yaml(other, "");
  const auto is_same = [](const auto& a, const auto& b) { return a.value == b.value; };
  return left && right && std::ranges::equal(*left, *right, is_same);
}

// The file on the node that a new container would get at that path; "" if no hostPath volume provides it.
std::string host_path_of(const api::Pod& pod, const std::string& container, const std::string& path) {
  std::string found;
  std::size_t longest = 0;
  for (const api::Container& spec : pod.spec.containers) {
    for (const api::VolumeMount& mount : spec.volumeMounts) {
      const std::string place = absolute_path("/", mount.mountPath);
      const auto volume = std::ranges::find(pod.spec.volumes, mount.name, &api::Volume::name);
      if (spec.name != container || !is_within(path, place) || place.size() <= longest) continue;
      if (volume == pod.spec.volumes.end() || !volume->hostPath) continue;
      longest = place.size();
      found = absolute_path(absolute_path("/", volume->hostPath->path), mount.subPath) + path.substr(place.size());
    }
  }
  return found;
}

Prediction compare_loaded_files(Machine& machine, const NodeContainer& container, const LoadedFiles& loaded) {
  const api::Pod& pod = *machine.runtime.find(machine.node.name, container.pod_identity)->spec;
  Prediction worst;
  for (const auto& [path, text] : loaded) {
    const std::string on_node = host_path_of(pod, container.name, path);
    if (on_node.empty()) continue;
    const auto now = read_node_config(*machine.system->files, on_node);
    if (!now) return {NextStart::kFails, "would not start: " + now.error()};
    if (const auto loss = predict_loss(*machine.system->files, on_node)) return *loss;
    if (has_same_meaning(text, *now)) continue;
    if (now->empty() || (api::parse_yaml(text, "") && !api::parse_yaml(*now, "")))
      return {NextStart::kFails, fmt::format("would not start: {} is empty or malformed", on_node)};
    worst = {NextStart::kDiffers, "runs with an older version of " + on_node};
  }
  return worst;
}

// The kubelet follows the manifest by itself, so only the files that the manifest names can be out of date.
std::optional<Prediction> predict_component(Machine& machine, std::string_view program) {
  const ControlPlane* plane = machine.system->kernel.control_plane;
  if (!plane) return std::nullopt;
  const auto loaded = plane->loaded_files.find({machine.node.name, std::string(program)});
  if (loaded == plane->loaded_files.end()) return std::nullopt;
  for (const NodeContainer& container : containers_on(machine.runtime, machine.node.name)) {
    const Container& inside = *container.record.inside;
    if (!inside.is_static || inside.has_ended() || !inside.main() || inside.main()->line.empty()) continue;
    if (base_name(inside.main()->line[0]) == program) return compare_loaded_files(machine, container, loaded->second);
  }
  return std::nullopt;
}

// A probe that cannot be run at all causes no restart.
bool causes_restart(const ProbeReply& reply) {
  return reply.kind != ProbeReply::Kind::kOk && reply.kind != ProbeReply::Kind::kErrors;
}

bool fails_liveness_probe(Machine& machine, Process& self, const NodeContainer& one) {
  const api::Pod& pod = *machine.runtime.find(machine.node.name, one.pod_identity)->spec;
  const api::Container* container = find_container(pod, one.name);
  if (!container || !container->livenessProbe) return false;
  const api::Probe& probe = *container->livenessProbe;
  if (const auto script = probe_script(machine.runtime.behaviour(pod, *container), ProbeKind::kLiveness, probe)) {
    const Duration delay = std::chrono::seconds(probe.initialDelaySeconds);
    return causes_restart(script->reply_at(std::max(self.now() - one.record.started_at, delay)));
  }
  const HandlerBody body = probe_body(pod, *container, probe, "kube-probe/next-start");
  const auto prober = one.record.inside->spawn([body](Process& inner) { return causes_restart(body(inner)) ? 1 : 0; });
  return prober && self.join(*prober).value_or(0) != 0;  // at its timeout, a command is killed with the prober
}

std::optional<Prediction> predict_container(Machine& machine, Process& self, std::string_view path) {
  for (const NodeContainer& one : containers_on(machine.runtime, machine.node.name)) {
    if (fmt::format("{}/{}/{}", one.namespace_, one.pod, one.name) != path || !one.record.is_running(self.now()))
      continue;
    if (!fails_liveness_probe(machine, self, one)) return Prediction();
    return Prediction{NextStart::kFails, "would fail its liveness probe"};
  }
  return std::nullopt;
}

}  // namespace

int run_next_start(Machine& machine, Shell& shell, const Words& line) {
  const auto known = split(kRestartablePrograms, ' ');
  const bool checks_all = line.size() == 1;
  NextStart worst = NextStart::kSame;
  const Words programs = checks_all ? Words(known.begin(), known.end()) : Words(line.begin() + 1, line.end());
  for (const std::string& program : programs) {
    const bool is_container = std::ranges::count(program, '/') == 2;
    if (!is_container && std::ranges::count(known, program) == 0) {
      shell.fail(fmt::format("{}: {:?} is not one of: {} NAMESPACE/POD/CONTAINER", line[0], program,
                             kRestartablePrograms));
      return 3;
    }
    const auto found = is_container           ? predict_container(machine, shell.process(), program)
                       : program == "kubelet" ? predict_kubelet(machine)
                                              : predict_component(machine, program);
    if (!found && checks_all) continue;
    const auto [outcome, text] = found.value_or(Prediction{NextStart::kDiffers, "does not run"});
    if (outcome != NextStart::kSame) shell.print(fmt::format("{} {}\n", program, text));
    worst = std::max(worst, outcome);
  }
  return static_cast<int>(worst);
}

}  // namespace kubeloop::kubelet_sim
