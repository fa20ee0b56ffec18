// Works out how a simulated container behaves from its image, the image rules and the pod's annotations.
#include "kubelet-sim/runtime/behaviour.hpp"

#include <algorithm>
#include <array>

#include "kubelet-sim/runtime/pod_runtime.hpp"
#include "libs/os/images/mistakes.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// In the manifest of a component, an image that nobody knows is a misspelt one.
bool is_control_plane_program(const api::Pod& pod, const api::Container& container) {
  static constexpr std::array kPrograms = {"etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"};
  return !container.command.empty() && std::ranges::count(kPrograms, container.command[0]) > 0 && is_mirror(pod);
}

// The annotation for this container, else the one for all containers, else null.
const std::string* find_annotation(const api::Pod& pod, const api::Container& container, std::string_view name) {
  const auto& all = pod.metadata.annotations;
  if (all.empty()) return nullptr;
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

}  // namespace

ProbeReply ProbeScript::reply_at(Duration since_start) const {
  for (const auto& span : spans) {
    if (since_start >= span.from && since_start < span.to) return span.reply;
  }
  return ProbeReply();
}

const Boxed<api::Probe>& probe_of(const api::Container& container, ProbeKind kind) {
  if (kind == ProbeKind::kStartup) return container.startupProbe;
  return kind == ProbeKind::kLiveness ? container.livenessProbe : container.readinessProbe;
}

const std::optional<ProbeScript>& Behaviour::probe(ProbeKind kind) const {
  if (kind == ProbeKind::kStartup) return startup;
  return kind == ProbeKind::kLiveness ? liveness : readiness;
}

std::int64_t image_user(const api::Pod& pod, const api::Container& container, const KnownImage* image) {
  constexpr std::int64_t kUsualNonRoot = 65532;
  if (image && image->is_user_known) return image->user;
  std::optional<bool> is_demanded = container.securityContext ? container.securityContext->runAsNonRoot : std::nullopt;
  if (!is_demanded && pod.spec.securityContext) is_demanded = pod.spec.securityContext->runAsNonRoot;
  return is_demanded.value_or(false) ? kUsualNonRoot : 0;
}

Behaviour behaviour_of(const api::Pod& pod, const api::Container& container, const ImageRules& rules) {
  Behaviour behaviour;
  behaviour.pulls.resize(1);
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
  }
  behaviour.user = image_user(pod, container, image);
  const bool is_described = is_replaced || !matching.empty();
  ImageMistake mistake = find_image_mistake(container.image, is_described);
  if (!image && !is_described && is_control_plane_program(pod, container))
    mistake = {PullError::kNotFound, "it is none of the images of the control plane"};
  pull.error = mistake.error;
  pull.rule = std::move(mistake.rule);

  for (const auto* rule : matching) {
    for (const auto& [name, text] : rule->texts) apply_behaviour(behaviour, name, text);
  }
  apply_annotations(behaviour, pod, container);
  if (!behaviour.runs.empty() && !behaviour.stop) behaviour.stop.emplace();
  return behaviour;
}

}  // namespace kubeloop::kubelet_sim
