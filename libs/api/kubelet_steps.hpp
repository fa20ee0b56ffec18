// The steps that a kubelet notes in the flow log while it works on a pod.
#pragma once
#include <algorithm>
#include <array>
#include <string_view>

namespace kubeloop::api {

// In both texts, {0} is the pod, {1} the step's subject, such as a container, and {2} its detail.
struct KubeletStep {
  enum class Weight : char { kRoutine, kNotable, kFailure };

  std::string_view name;
  std::string_view noted;  // for the flow log
  std::string_view told;   // for the story, after "the kubelet"
  std::string_view part;   // of a pod's life, as the web UI draws it
  Weight weight = Weight::kRoutine;
};

// Null for an unknown name.
inline const KubeletStep* find_kubelet_step(std::string_view name) {
  using enum KubeletStep::Weight;
  static constexpr auto kSteps = std::to_array<KubeletStep>({
      {"admitted", "the node admits the pod: it has what the pod requests, and no rule forbids it",
       "checks that the node has room for {0}, and accepts it", "admit"},
      {"refused", "the node refuses the pod: {2}", "refuses {0}: {2}", "admit", kFailure},
      {"mounted", "its volumes are mounted: {2}", "mounts the volumes of {0}", "volumes"},
      {"devices", "its devices are prepared: {2}", "has their drivers prepare the devices of {0}: {2}", "volumes",
       kNotable},
      {"sandbox", "its sandbox is ready, with the address {2}",
       "has the container runtime make a sandbox for {0}, with the address {2}", "sandbox"},
      {"no-sandbox", "the sandbox cannot be created: {2}", "gets no sandbox for {0} from the container runtime: {2}",
       "sandbox", kFailure},
      {"pulled", "image {1} is pulled, in {2}", "has the runtime pull the image {1}, which takes {2}", "pull"},
      {"cached", "image {1} is on the node already", "finds the image {1} on the node already", "pull"},
      {"no-image", "container {1} does not start: {2}", "cannot start the container {1} of {0}: {2}", "pull", kFailure},
      {"started", "container {1} is created and started", "has the runtime create and start the container {1}",
       "start"},
      {"restarting", "container {1} is restarted", "restarts the container {1} of {0}", "start", kNotable},
      {"not-started", "container {1} does not start: {2}", "cannot start the container {1} of {0}: {2}", "start",
       kFailure},
      {"crashed", "container {1} has failed", "sees the container {1} of {0} fail", "stop", kFailure},
      {"replacing", "container {1} must stop", "stops the container {1} of {0}", "stop", kNotable},
      {"signalled", "container {1} gets SIGTERM, and SIGKILL after {2}",
       "tells the container {1} of {0} to stop within {2}", "stop"},
      {"stopped", "container {1} has ended", "sees that the container {1} of {0} has ended", "stop"},
      {"post-start", "the postStart hook of {1} has run", "runs the postStart hook of the container {1}", "hook"},
      {"pre-stop", "the preStop hook of {1} has run", "runs the preStop hook of the container {1} of {0}", "stop",
       kNotable},
      {"pre-stop-failed", "the preStop hook of {1} has failed",
       "sees the preStop hook of the container {1} of {0} fail", "stop", kFailure},
      {"probed", "the {2} probe of {1} succeeds", "runs the {2} probe of {1}, which succeeds", "probe"},
      {"probe-failed", "the {2} probe of {1} fails", "runs the {2} probe of {1} in {0}, which fails", "probe",
       kFailure},
  });
  const auto* found = std::ranges::find(kSteps, name, &KubeletStep::name);
  return found == kSteps.end() ? nullptr : found;
}

}  // namespace kubeloop::api
