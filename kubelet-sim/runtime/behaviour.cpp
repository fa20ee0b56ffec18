// Works out how a simulated container behaves from its image, its command, the image rules and the pod's annotations.
#include "kubelet-sim/runtime/behaviour.hpp"

#include <algorithm>

#include "kubelet-sim/shell/timeline.hpp"
#include "libs/api/quantity.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// Images with "nosuch" or "missing" in their name or tag cannot be pulled, so that users and tests can see how pulls
// fail. Of the images without an organisation, only the known ones exist, and of the known ones only their tags.
PullError pull_error_of(const std::string& name, const KnownImage* image, bool is_described) {
  std::string tag = image_tag(name);
  std::string_view repository = std::string_view(name).substr(0, name.find('@'));
  if (repository.ends_with(":" + tag)) repository.remove_suffix(tag.size() + 1);
  auto says_missing = [](std::string_view text) { return text.contains("nosuch") || text.contains("missing"); };
  if (says_missing(repository)) return PullError::kDenied;
  if (says_missing(tag)) return PullError::kNotFound;
  if (image) return image->has_tag(tag) ? PullError::kNone : PullError::kNotFound;
  bool is_official = !repository.contains('/') || repository.starts_with("docker.io/library/");
  return is_official && !is_described ? PullError::kDenied : PullError::kNone;
}

// The annotation for this container, else the one for all containers, else null.
const std::string* find_annotation(const api::Pod& pod, const api::Container& container, std::string_view name) {
  const auto& all = pod.metadata.annotations;
  std::string key = "kubeloop.dev/" + std::string(name);
  if (auto it = all.find(key + "." + container.name); it != all.end()) return &it->second;
  if (auto it = all.find(key); it != all.end()) return &it->second;
  return nullptr;
}

void apply_annotations(Behaviour& behaviour, const api::Pod& pod, const api::Container& container) {
  auto first = pod.metadata.annotations.lower_bound("kubeloop.dev/");
  if (first == pod.metadata.annotations.end() || !first->first.starts_with("kubeloop.dev/")) return;
  for (const auto& name : behaviour_names()) {
    if (auto* text = find_annotation(pod, container, name)) apply_behaviour(behaviour, name, *text);
  }
}

std::int64_t memory_limit_of(const api::Pod& pod, const api::Container& container) {
  const auto* limits = &container.resources.limits;
  auto it = limits->find("memory");
  if (it == limits->end() && pod.spec.resources) {
    limits = &pod.spec.resources->limits;
    it = limits->find("memory");
  }
  return it == limits->end() ? 0 : std::max<std::int64_t>(api::quantity_value(it->second), 1);
}

void apply_timeline(Behaviour& behaviour, const Timeline& timeline, std::int64_t memory_limit) {
  constexpr std::int64_t kLeastMemory = 1 << 20;
  constexpr std::size_t kMaxLog = 2048;  // what the kubelet takes over into a termination message
  auto& run = behaviour.runs[0];
  run.exit_after = timeline.ends_at;
  run.exit_code = timeline.exit_code;
  behaviour.stop.ignores_sigterm = !timeline.handles_sigterm;
  behaviour.waits_for = timeline.waits_for;
  if (timeline.memory > 0) behaviour.memory = timeline.memory;
  if (!timeline.start_error.empty()) behaviour.start_errors = {timeline.start_error};
  if (memory_limit > 0 && memory_limit < kLeastMemory) {  // "100m" in place of "100M"
    behaviour.start_errors = {
        "failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: "
        "unable to start container process: container init was OOM-killed (memory limit too low?)"};
  }
  if (memory_limit > 0 && timeline.memory > memory_limit) {
    run.exit_after = timeline.memory_at + 1s;
    run.exit_code = 137;
    run.is_oom = true;
  }
  for (const auto& lines : timeline.printed) {
    behaviour.log += lines.text;
    if (behaviour.log.size() > 2 * kMaxLog) behaviour.log.erase(0, behaviour.log.size() - kMaxLog);
  }
  for (const auto& change : timeline.files) {
    if (change.path == "/dev/termination-log") behaviour.message = change.text;
  }
}

// Two servers of a pod cannot have the same port, since they share an address: the later one fails.
void apply_port_conflict(Behaviour& behaviour, const Timeline& timeline, const std::vector<Listener>& earlier) {
  for (const auto& own : timeline.listeners) {
    auto is_same = [&](const Listener& other) { return other.served.port == own.served.port; };
    if (own.served.port <= 0 || !std::ranges::any_of(earlier, is_same)) continue;
    behaviour.runs[0].exit_after = own.from + 2s;
    behaviour.runs[0].exit_code = 1;
    behaviour.log = "bind() to 0.0.0.0:" + std::to_string(own.served.port) + " failed (98: Address already in use)\n";
    return;
  }
}

HookBehaviour hook_of(const std::optional<api::LifecycleHandler>& handler, Surroundings around, Timeline& main) {
  HookBehaviour hook;
  if (!handler || !handler->exec) return hook;
  around.main = &main;
  Timeline played = play_command(handler->exec->command, around);
  hook.takes = played.ends_at;
  hook.exit_code = played.exit_code;
  main.files.insert(main.files.end(), played.files.begin(), played.files.end());
  std::ranges::stable_sort(main.files, {}, &FileChange::at);
  return hook;
}

}  // namespace

ProbeReply ProbeScript::reply_at(Duration since_start) const {
  if (cycle > Duration(0) && since_start >= cycle_from + cycle) {
    since_start = cycle_from + (since_start - cycle_from) % cycle;
  }
  for (const auto& span : spans) {
    if (since_start >= span.from && since_start < span.to) return span.reply;
  }
  return ProbeReply();
}

const ProbeScript& Behaviour::probe(ProbeKind kind) const {
  if (kind == ProbeKind::kStartup) return startup;
  return kind == ProbeKind::kLiveness ? liveness : readiness;
}

Behaviour behaviour_of(const api::Pod& pod, const api::Container& container, const ImageRules& rules,
                       const ContainerRecord* record) {
  static const ContainerRecord kNew;
  if (!record) record = &kNew;
  Behaviour behaviour;
  behaviour.pulls.resize(1);
  behaviour.runs.resize(1);
  std::vector<const ImageRule*> matching;
  for (const auto& rule : rules) {
    if (matches_image(rule.image, container.image)) matching.push_back(&rule);
  }
  bool is_replaced = find_annotation(pod, container, "run") != nullptr ||
                     std::ranges::any_of(matching, [](const auto* rule) { return rule->texts.contains("run"); });
  const KnownImage* image = find_known_image(container.image);
  auto& pull = behaviour.pulls[0];
  if (image) {
    pull.latency = image->pull_time();
    pull.size_bytes = image->size_bytes;
    behaviour.user = image->user;
  }
  pull.error = pull_error_of(container.image, image, is_replaced || !matching.empty());

  Surroundings around = surroundings_of(pod, container, *record);
  around.started = WallTime{};  // so that a behaviour does not depend on the date
  Timeline timeline;
  if (is_replaced) {
    around.image = nullptr;
    timeline.listeners.resize(1);
    timeline.listeners[0].served.paths = {"*"};
  } else {
    timeline = play_container(around);
    apply_timeline(behaviour, timeline, memory_limit_of(pod, container));
    bool may_conflict = image && pod.spec.containers.size() > 1 && !timeline.listeners.empty();
    if (may_conflict) apply_port_conflict(behaviour, timeline, listeners_beside(pod, container, true));
  }
  timeline.files_by_others = record->changes;
  if (container.lifecycle) {
    behaviour.post_start = hook_of(container.lifecycle->postStart, around, timeline);
    behaviour.pre_stop = hook_of(container.lifecycle->preStop, around, timeline);
  }
  if (container.startupProbe) behaviour.startup = replies_to(*container.startupProbe, around, timeline);
  if (container.livenessProbe) behaviour.liveness = replies_to(*container.livenessProbe, around, timeline);
  if (container.readinessProbe) behaviour.readiness = replies_to(*container.readinessProbe, around, timeline);

  for (const auto* rule : matching) {
    for (const auto& [name, text] : rule->texts) apply_behaviour(behaviour, name, text);
  }
  apply_annotations(behaviour, pod, container);
  return behaviour;
}

}  // namespace kubeloop::kubelet_sim
