// What the live page shows of a lab: the task, the checks, the hints that were taken, and at the end the debrief and
// the replay of the setup. Of an exam's task it shows only what `kubeloop exam task` prints.
#pragma once
#include <nlohmann/json_fwd.hpp>
#include <string>

#include "features/labs/attempt.hpp"
#include "libs/http/message.hpp"
#include "scenario-runner/views/report/run_report.hpp"

namespace kubeloop::lab {

// `result`: of the latest grading, or why there is none. Pure.
nlohmann::json panel_json(const Lab& lab, const Progress& progress, bool is_in_exam, const Result<TaskResult>& result);
// The run that the debrief offers to replay.
Result<simulator::RunReport> replay_of(const Lab& lab, std::uint64_t seed);

// GET /lab, POST /lab/hint and GET /lab/replay, for the attempt with that cluster.
awaitable<http::Response> serve_lab_panel(Host host, std::string cluster, http::Request request);

}  // namespace kubeloop::lab
