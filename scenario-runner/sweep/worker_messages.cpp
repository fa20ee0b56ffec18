// A worker's line is its message in Base64.
#include "scenario-runner/sweep/worker_messages.hpp"

#include "libs/base/crypto/encoding.hpp"
#include "scenario-runner/sweep/worker_pool.hpp"

namespace kubeloop::simulator {

Result<void> run_message_jobs(const WorkerSettings& settings, const std::string& what, std::size_t count,
                              const std::function<void(std::size_t, WorkerMessage&)>& work,
                              const std::function<void(std::size_t, Result<WorkerMessage>)>& on_result) {
  WorkerJobs jobs{.count = count, .workers = settings.workers, .forks_each = true, .has_quit = settings.has_quit};
  jobs.work = [&work](std::size_t job) {
    WorkerMessage message;
    work(job, message);
    return crypto::base64_encode(message.bytes);
  };
  std::size_t done = 0;
  jobs.on_result = [&](std::size_t job, const Result<std::string>& line) {
    if (settings.on_progress) settings.on_progress(what, ++done, count);
    auto bytes = line ? crypto::base64_decode(*line) : line;
    if (!bytes) return on_result(job, failure(bytes.error()));
    on_result(job, WorkerMessage{std::move(*bytes), true});
  };
  return run_in_workers(jobs);
}

}  // namespace kubeloop::simulator
