// Hands the jobs to the workers in order, and replaces a worker that has ended.
#include "scenario-runner/sweep/worker_pool.hpp"

#include <poll.h>
#include <sched.h>

#include <algorithm>
#include <vector>

#include "libs/base/crypto/encoding.hpp"
#include "libs/base/noted_texts.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/sweep/worker.hpp"

namespace kubeloop::simulator {
namespace {

constexpr int kQuitPollMs = 200;

// The parent prints what a worker has found, so it must know what the worker has read. The line begins with each text
// that the job has noted: the digit of its kind, Base64 and a comma. A space ends them.
std::string answer_with_noted_texts(const WorkerJobs& jobs, std::size_t job) {
  const std::size_t known = noted_text_count();
  const std::string answer = jobs.work(job);
  std::string line;
  for (const NotedText& noted : noted_texts_from(known))
    line += concatenated({std::to_string(static_cast<int>(noted.kind)), crypto::base64_encode(noted.text), ","});
  return concatenated({line, " ", answer});
}

// Notes the texts in this process, and returns the answer.
std::string take_noted_texts(std::string_view line) {
  const std::size_t end = line.find(' ');
  for (const auto entry : split(line.substr(0, end), ',')) {
    if (entry.empty()) continue;
    const std::string text = crypto::base64_decode(entry.substr(1)).value();
    note_text(static_cast<NotedAs>(entry.front() - '0'), text);
  }
  return std::string(line.substr(end + 1));
}

class WorkerPool {
 public:
  explicit WorkerPool(const WorkerJobs& jobs) : jobs_(jobs) {}

  Result<void> run() {
    const int wanted = worker_count(jobs_.workers);
    while (!(jobs_.has_quit && jobs_.has_quit())) {
      while (std::ssize(busy_) < wanted && has_job()) {
        if (!start_worker()) break;
      }
      if (busy_.empty() && has_job()) return failure(500, "InternalError", "no worker could be started");
      if (busy_.empty()) break;
      wait();
    }
    return {};
  }

 private:
  struct Busy {
    Worker worker;
    std::size_t job = 0;
    std::string unread;
  };

  bool has_job() {
    while (next_ < jobs_.count && jobs_.skips && jobs_.skips(next_)) ++next_;
    return next_ < jobs_.count;
  }

  bool start_worker() {
    auto worker =
        Worker::start([this](const std::string& line) { return answer_with_noted_texts(jobs_, std::stoull(line)); });
    if (!worker) return false;
    Busy busy{std::move(*worker), 0, {}};
    if (!give_job(busy)) return false;
    busy_.push_back(std::move(busy));
    return true;
  }

  // False if the worker has died; the job then waits for another one.
  bool give_job(Busy& busy) {
    if (!busy.worker.send(std::to_string(next_) + "\n")) return false;
    busy.job = next_++;
    return true;
  }

  void wait() {
    std::vector<pollfd> polled;
    polled.reserve(busy_.size());
    for (const auto& busy : busy_) polled.push_back({busy.worker.reading_end(), POLLIN, 0});
    if (::poll(polled.data(), polled.size(), kQuitPollMs) <= 0) return;
    for (std::size_t i = polled.size(); i-- > 0;) {
      if (polled[i].revents != 0 && !read_from(busy_[i])) busy_.erase(busy_.begin() + static_cast<std::ptrdiff_t>(i));
    }
  }

  // Returns whether the worker still has a job.
  bool read_from(Busy& busy) {
    if (!busy.worker.read_into(busy.unread)) {
      jobs_.on_result(busy.job, failure(500, "InternalError", "the run ended the process: " + busy.worker.reap()));
      return false;
    }
    if (!busy.unread.ends_with('\n')) return true;
    busy.unread.pop_back();
    jobs_.on_result(busy.job, take_noted_texts(std::exchange(busy.unread, {})));
    return !jobs_.forks_each && has_job() && give_job(busy);
  }

  const WorkerJobs& jobs_;
  std::size_t next_ = 0;
  std::vector<Busy> busy_;
};

}  // namespace

int worker_count(int workers) {
  if (workers > 0) return workers;
  cpu_set_t cores{};
  return sched_getaffinity(0, sizeof cores, &cores) == 0 ? std::max(1, CPU_COUNT(&cores)) : 1;
}

Result<void> run_in_workers(const WorkerJobs& jobs) {
  return WorkerPool(jobs).run();
}

}  // namespace kubeloop::simulator
