// What the live page shows of a lab: the task, the checks, the hints that were taken, and at the end the debrief and
// the replay of the setup. Of an exam's task it shows only what `kubeloop exam task` prints.
#pragma once
#include <nlohmann/json_fwd.hpp>
#include <string>

#include "lab-runner/attempt.hpp"
#include "libs/http/message.hpp"

namespace kubeloop::lab {

// `result`: of the latest grading, or why there is none. Pure.
nlohmann::json panel_json(const Attempt& attempt, const Result<TaskResult>& result);

// GET /lab, POST /lab/hint and GET /lab/replay, for the attempt with that cluster.
awaitable<http::Response> serve_lab_panel(Host host, std::string cluster, http::Request request);

}  // namespace kubeloop::lab
