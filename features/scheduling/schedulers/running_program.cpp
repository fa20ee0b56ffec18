// Serves the program's requests while waiting for it.
#include "features/scheduling/schedulers/running_program.hpp"

#include <fmt/format.h>
#include <algorithm>

#include "clusters/launcher/cluster_directory.hpp"
#include "features/scheduling/schedulers/mirror.hpp"
#include "features/scheduling/schedulers/score_log.hpp"
#include "libs/base/printable.hpp"
#include "libs/base/real_clock.hpp"
#include "libs/base/time.hpp"

namespace kubeloop::simulator {

constexpr Duration kProgramLookPeriod = std::chrono::milliseconds(20);

void announce_scheduler_program(const ComponentSetup& setup) {
  fmt::print(stderr, "note: the scenario runs a program on this machine: {}\n", printable_line(setup.program.line));
}

Result<void> RunningScheduler::start_process() {
  for (;;) {
    process_ = std::make_unique<ProgramProcess>(is_score_line);
    auto started = process_->prepare(server_->kubeconfig());
    const std::string access = process_->file("kubeconfig");
    const std::string configuration = process_->file("config.yaml");
    if (started) started = write_file(configuration, configuration_text(launch_, access));
    if (started) started = process_->start(launch_words(launch_, access, configuration), launch_.command.folder);
    if (!started) return started;
    const auto is_there = wait_until([this] { return server_->was_asked_for_pods(); }, launch_.command.patience);
    if (is_there && *is_there) break;
    if (is_there) {
      return failed(fmt::format("has not asked the API server of $KUBECONFIG for pods within {}",
                                format_go_duration(launch_.command.patience)));
    }
    if (!launch_.takes_flags || !has_refused_flags(process_->log_end())) return failure(is_there.error());
    launch_.takes_flags = false;
  }
  wait_until_calm();
  return {};
}

// False if the time has run out.
Result<bool> RunningScheduler::wait_until(const std::function<Result<bool>()>& is_done, Duration longest) {
  const Duration began = monotonic_time();
  for (Duration next_look = kProgramLookPeriod;; server_->serve(kProgramLookPeriod)) {
    if (auto done = is_done(); !done || *done) return done;
    const Duration waited = monotonic_time() - began;
    if (waited < next_look) continue;
    next_look = waited + kProgramLookPeriod;
    if (has_quit_ && has_quit_()) return failure(500, "Interrupted", "interrupted");
    if (const auto ending = process_->how_it_ended(); !ending.empty()) return failed(ending);
    if (waited >= longest) return false;
  }
}

// Watches, and the handlers of one watch, may overtake each other. A write on loopback wakes its reader at once, so the
// program has taken in all of them when neither it nor the server has anything to do.
bool RunningScheduler::wait_until_calm() {
  constexpr int kCalmLooks = 3;
  constexpr Duration kLongest = std::chrono::seconds(2);
  const Duration began = monotonic_time();
  int calm = 0;
  while (calm < kCalmLooks && monotonic_time() - began < kLongest) {
    const bool has_served = server_->serve(std::chrono::milliseconds(1));
    calm = has_served || process_->is_busy() ? 0 : calm + 1;
  }
  return calm == kCalmLooks;
}

std::unexpected<Status> RunningScheduler::failed(const std::string& how) {
  process_->take_log();
  const std::string end = end_of_log(process_->log_end());
  return failure(500, "InternalError",
                 fmt::format("the scheduler `{}` {}; {}", printable_line(launch_.command.line), how,
                             end.empty() ? "it has logged nothing" : "its log ends with: " + end));
}

Result<bool> RunningScheduler::plug_queue(Duration longest) {
  auto pod = nlohmann::json::parse(R"({"apiVersion": "v1", "kind": "Pod", "status": {"phase": "Pending"},
        "metadata": {"namespace": "default", "name": "kubeloop-holds-the-queue"},
        "spec": {"preemptionPolicy": "Never", "nodeSelector": {"kubeloop.dev/no-such-node": ""},
                 "containers": [{"name": "none", "image": "none", "resources": {"requests": {"cpu": "1M"}}}]}})");
  pod["metadata"]["uid"] = fmt::format("plug-{}", ++plugs_);
  pod["spec"]["schedulerName"] = *launch_.names.begin();
  const std::string path = "/pods/" + pod["metadata"].value("name", "");
  server_->hold_writes({path});
  if (auto put = server_->put(pod_change(std::move(pod))); !put) return failure(put.error());
  const auto is_plug = [&path](const HeldWrite& one) { return one.path.contains(path); };
  const auto is_held = wait_until([&] { return std::ranges::any_of(server_->held_writes(), is_plug); }, longest);
  const auto erased = server_->erase(pod_store_key(kPlugPod));
  return erased ? is_held : failure(erased.error());
}

}  // namespace kubeloop::simulator
