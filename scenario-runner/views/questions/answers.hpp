// Questions that the page, and some commands, ask a running cluster through its hub.
#pragma once
#include <functional>
#include <nlohmann/json.hpp>
#include <string>

#include "libs/http/transport.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::simulator {

// The body of a successful answer; of any other, the message of its Status is the error.
awaitable<Result<std::string>> fetch_text(http::Transport& hub, http::Request request);

// Whether the pod can reach the target, as kubelet-sim answers it. The pod "-" is an imaginary one without labels.
awaitable<Result<nlohmann::json>> ask_kubelet_for_reach(http::Transport& hub, std::string namespace_, std::string pod,
                                                        std::string target);
std::string reach_text(const nlohmann::json& answer);

// What the pod's kubelet takes for granted about it: a list of {container, text}. Empty if no kubelet runs the pod.
awaitable<nlohmann::json> ask_kubelet_for_guesses(http::Transport& hub, std::string namespace_, std::string pod);
// "" for an empty list.
std::string guesses_text(const nlohmann::json& guesses);

// The end of the log. 403 for a pod that reads a Secret, which it might have printed.
awaitable<Result<std::string>> fetch_shown_log(http::Transport& hub, std::string namespace_, std::string pod,
                                               std::string container);

// The page's routes /explain, /reach, /log and /delete, for the pod that the query names. `ask` must outlive the call.
using AskScheduler = std::function<awaitable<Result<std::string>>(const std::string& target)>;
awaitable<Result<std::string>> serve_pod_route(http::Transport& hub, const AskScheduler& ask, http::Url url);

}  // namespace kubeloop::simulator
