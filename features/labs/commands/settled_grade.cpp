// Gathers the Activity of an attempt from its flow log, its pods and its consoles, and grades until it has settled.
#include "features/labs/commands/settled_grade.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "clusters/flow/flow_record.hpp"
#include "features/labs/daemons/daemon_lab.hpp"
#include "features/labs/steps.hpp"
#include "features/toolbox/commands/console_use.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/base/cancellable.hpp"
#include "libs/client/api_client.hpp"
#include "scheduler/autoscaling/scaling_pool.hpp"

namespace kubeloop::cli {
namespace {

constexpr std::uint64_t kRecentFlowEvents = 10'000;  // a lab needs many minutes for so many
constexpr Duration kActivityTimeout = 5s, kRegradingPause = 500ms, kUnannouncedWait = 3s;

bool has_node_autoscaler(const simulator::ClusterDirectory& directory) {
  auto record = directory.read().value_or(simulator::ClusterRecord());
  return std::ranges::any_of(record.daemons["scheduler"].argv,
                             [](const std::string& word) { return word.contains(scheduler::kNodePoolsFlag); });
}

class ActivityReader {
 public:
  ActivityReader(lab::DaemonLab& cluster, const lab::Attempt& attempt)
      : cluster_(cluster),
        lab_began_(time_of_last_write(attempt.kubeconfig())),
        has_autoscaler_(has_node_autoscaler(attempt.directory)),
        activity_{.grading_began = cluster.env().clock.wall()} {
    if (const WallTime used = last_console_use(attempt.directory); used > lab_began_)
      activity_.last_command = std::min(used, activity_.grading_began);
  }

  // An API server that does not answer adds nothing. The grading says whether that is an error.
  awaitable<lab::Activity> read() {
    activity_.next_start = activity_.next_removal = WallTime();
    const auto server = cluster_.connect_as_admin();
    if (server) std::ignore = co_await with_deadline(cluster_.env(), kActivityTimeout, read_from(**server));
    co_return activity_;
  }

 private:
  awaitable<Result<void>> read_from(http::Transport& server) {
    auto read = co_await read_recent_events(server);
    if (read) read = co_await read_pods(server);
    co_return read;
  }

  awaitable<Result<void>> read_recent_events(http::Transport& server) {
    std::uint64_t end = 0;
    const simulator::TakeFlowLine take_end = [&end](std::string_view line) {
      end = simulator::flow_log_end(line).value_or(0);
      return false;
    };
    const auto asked = co_await simulator::read_flow_lines(server, "kinds=gap&object=none", take_end);
    if (!asked) co_return asked;
    const simulator::TakeFlowLine take_event = [this](std::string_view line) {
      if (const auto event = simulator::parse_flow_event(line); event && event->time > lab_began_)
        activity_.add_event(*event);
      return true;
    };
    const std::uint64_t first = end > kRecentFlowEvents ? end - kRecentFlowEvents : 1;
    co_return co_await simulator::read_flow_lines(server, fmt::format("kinds=request,commit&from={}", first),
                                                  take_event);
  }

  awaitable<Result<void>> read_pods(http::Transport& server) {
    client::ApiClient client(server, client::ClientIdentity{"kubeloop"});
    const auto list = co_await client.list(api::kPods, client::ListOptions());
    const auto start = list ? cluster_.start_objects() : failure(list.error());
    if (!start) co_return failure(start.error());
    const nlohmann::json pods = api::parse_document(*list);
    for (const nlohmann::json& pod : api::member_of(pods, "items")) {
      const nlohmann::json* before = (*start)->find("pods", simulator::key_of(pod));
      const bool is_as_set_up = before != nullptr && lab::last_step_of_pod(pod) == lab::last_step_of_pod(*before) &&
                                simulator::at(pod, {"metadata", "deletionGracePeriodSeconds"}) == nullptr;
      if (!is_as_set_up) activity_.add_pod(pod, has_autoscaler_);
    }
    co_return Result<void>();
  }

  lab::DaemonLab& cluster_;
  WallTime lab_began_;
  bool has_autoscaler_;
  lab::Activity activity_;
};

}  // namespace

awaitable<Result<lab::TaskResult>> grade_when_settled(LabCall& call, lab::Attempt& attempt, lab::Patience patience,
                                                      WallTime* last_command) {
  const Env& env = call.host.env;
  lab::DaemonLab cluster(call.host, attempt);
  ActivityReader reader(cluster, attempt);
  for (bool has_announced = false;;) {
    // The activity comes first, so that the grade has all changes that it shows.
    const WallTime now = env.clock.wall();
    const lab::Activity activity = co_await reader.read();
    if (last_command != nullptr) *last_command = std::max(*last_command, activity.last_command);
    auto result = co_await lab::grade(cluster);
    if (!result) co_return result;
    const bool is_solved = !result->is_api_down && !lab::find_open_check(attempt.lab, attempt.progress.steps, *result);
    const Duration left = lab::settled_at(activity, patience, is_solved) - now;
    if (left <= 0s) co_return result;
    if (left > kUnannouncedWait && !std::exchange(has_announced, true)) {
      call.terminal.line(fmt::format("Waiting up to {} for the cluster{} to act on your last commands ...",
                                     format_duration(std::chrono::ceil<std::chrono::seconds>(left)),
                                     attempt.is_in_exam() ? " of " + attempt.lab.id : ""));
    }
    co_await sleep_for(env, std::min(left, kRegradingPause));
  }
}

}  // namespace kubeloop::cli
