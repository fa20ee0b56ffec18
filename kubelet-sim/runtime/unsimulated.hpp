// What of a pod is not simulated although it looks as if it ran. The kubelet reports it in Warning events. Pure.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "libs/api/views/pod.hpp"
#include "libs/os/kernel/container.hpp"

namespace kubeloop::kubelet_sim {

// The ends of guesses (Container::guess) by which a program says that its logic does not run.
inline constexpr std::string_view kUnknownServerGuess =
    " is not simulated; it is taken for a server that answers every request";
inline constexpr std::string_view kKnownServerGuess = " only listens; its own logic does not run";
inline constexpr std::string_view kWebhookGuess = "as a webhook, it is taken to allow everything and to change nothing";

// The warning for one guess of a container that looks like an operator or was called as a webhook; else "".
std::string logic_warning(const api::Pod& pod, const api::Container& container, std::string_view guess);

}  // namespace kubeloop::kubelet_sim
