// What of a pod is not simulated although it looks as if it ran. The kubelet reports it in Warning events. Pure.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "libs/api/views/pod.hpp"
#include "libs/os/kernel/container.hpp"

namespace kubeloop::kubelet_sim {

// The ends of guesses (Container::guess) by which a program says that its logic does not run.
inline constexpr std::string_view kUnknownServerGuess =
    " is not simulated; it is assumed to be a server that answers every request";
inline constexpr std::string_view kKnownServerGuess = " only listens; its own logic does not run";
inline constexpr std::string_view kWebhookGuess = "as a webhook, it is assumed to allow everything and change nothing";

// The warning for one guess of a container that looks like an operator or was called as a webhook; else "".
std::string logic_warning(const api::Pod& pod, const api::Container& container, std::string_view guess);

// Whether `key` is kubeloop.dev/NAME or kubeloop.dev/NAME.CONTAINER, with the name of a behaviour.
bool is_behaviour_annotation(std::string_view key);

struct AnnotationMistake {
  std::string problem, remedy;
};
// Why the kubelet ignores an annotation of a pod that has these containers. Nothing if it is valid, or not kubeloop's.
std::optional<AnnotationMistake> annotation_mistake(std::string_view key, std::string_view value,
                                                    const std::vector<std::string>& containers);

}  // namespace kubeloop::kubelet_sim
