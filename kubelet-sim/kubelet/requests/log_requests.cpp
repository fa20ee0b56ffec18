// Answers the API server's requests for the logs of containers: GET /containerLogs/NAMESPACE/POD/CONTAINER, once or,
// with `follow`, until the container ends. Follows the kubelet's server and kuberuntime (v1.35).
#include <fmt/format.h>

#include <algorithm>
#include <charconv>

#include "kubelet-sim/kubelet/lifecycle/container_status.hpp"
#include "kubelet-sim/kubelet_sim.hpp"
#include "libs/api/time.hpp"
#include "libs/http/query_switch.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::kubelet_sim {
namespace {

http::Response plain(int code, std::string text) {
  return http::Response(code, "text/plain", std::move(text));
}

std::optional<std::size_t> number_at(const http::Url& url, const char* name) {
  auto text = url.get(name);
  std::size_t value = 0;
  auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  return text.empty() || error != std::errc() ? std::nullopt : std::optional(value);
}

// Where the part of the log begins that the client asks for.
std::size_t first_position(const ContainerLog& log, const http::Url& url, WallTime now) {
  constexpr std::size_t kLongest = 1'000'000'000;  // s
  std::optional<WallTime> since = api::parse_time(url.get("sinceTime"));
  if (auto seconds = number_at(url, "sinceSeconds")) since = now - std::chrono::seconds(std::min(*seconds, kLongest));
  const auto lines = number_at(url, "tailLines");
  return std::max(since ? log.position_at(*since) : 0, lines ? log.position_of_last(*lines) : 0);
}

const api::ContainerStatus* status_of(const api::Pod& pod, const std::string& container) {
  const auto* status = find_status(pod.status.containerStatuses, container);
  return status ? status : find_status(pod.status.initContainerStatuses, container);
}

// Why the container has no log yet.
std::string waiting_text(const api::Pod& pod, const std::string& container) {
  const auto* status = status_of(pod, container);
  std::string reason = status && status->state.waiting ? status->state.waiting->reason : "ContainerCreating";
  if (reason == "ErrImagePull") reason = "image can't be pulled";
  if (reason == "ImagePullBackOff") reason = "trying and failing to pull image";
  return fmt::format("container \"{}\" in pod \"{}\" is waiting to start: {}", container, pod.metadata.name, reason);
}

// Reads a log from a position on. As the body of a response, it follows the log until the container ends.
class LogReader final : public http::BodyReader {
 public:
  LogReader(std::shared_ptr<Container> container, const http::Url& url, WallTime now)
      : container_(std::move(container)),
        position_(first_position(container_->log, url, now)),
        left_(number_at(url, "limitBytes").value_or(SIZE_MAX)),
        has_timestamps_(http::is_switched_on(url, "timestamps")) {}

  // What is there now; it stops after about `enough` bytes.
  std::string take(std::size_t enough) {
    std::string text;
    while (text.size() < std::min(enough, left_)) {
      const auto piece = container_->log.next(position_);
      if (!piece) break;
      has_timestamps_ ? add_with_timestamps(*piece, text) : void(text += piece->text);
    }
    text.resize(std::min(text.size(), left_));
    left_ -= text.size();
    return text;
  }

  awaitable<Result<http::Body>> next() override {
    for (;;) {
      std::string text = take(kPipeBytes);
      if (!text.empty() || left_ == 0 || container_->has_ended()) co_return http::Body(std::move(text));
      container_->log.changed.add(waiter_);
      co_await waiter_->signal.wait();
    }
  }

 private:
  void add_with_timestamps(const ContainerLog::Piece& piece, std::string& text) {
    std::string time = api::format_time(piece.at) + " ";
    time.insert(time.size() - 2, fmt::format(".{:09}", (piece.at.time_since_epoch() % 1s).count()));
    for (char c : piece.text) {
      if (std::exchange(is_at_line_start_, c == '\n')) text += time;
      text += c;
    }
  }

  std::shared_ptr<Container> container_;
  std::size_t position_, left_;
  bool has_timestamps_, is_at_line_start_ = true;
  std::shared_ptr<SignalWaiter> waiter_ = std::make_shared<SignalWaiter>();
};

}  // namespace

http::Response serve_log(const KubeletSim& sim, const http::Request& request, bool may_follow) {
  auto url = http::parse_url(request.target);
  if (url.segments.size() != 4) return plain(404, "no such path: " + url.path + "\n");
  const auto& name = url.segments[3];
  std::string key = url.segments[1] + "/" + url.segments[2];
  auto pod = sim.find_pod(key);
  if (!pod) return plain(404, fmt::format("pod \"{}\" not found", url.segments[2]));
  if (!sim.is_node_running(pod->spec.nodeName)) return plain(503, "the kubelet is silent");
  if (sim.lacks_serving_certificate(pod->spec.nodeName)) return plain(500, "remote error: tls: internal error");
  bool is_previous = http::is_switched_on(url, "previous");
  // While a container waits for its restart, the previous instance is also the latest one.
  const auto* status = status_of(*pod, name);
  std::string previous = status && status->lastState.terminated ? status->lastState.terminated->containerID : "";
  const auto* runtime = sim.runtime().find(pod->spec.nodeName, identity_of(*pod));
  const ContainerRecord* record = runtime ? runtime->latest(name) : nullptr;
  if (record && is_previous && record->id != previous) record = runtime->previous(name);
  // Until the next instance has started, the log is that of the one that crashed.
  if (record && record->started_at > sim.env().clock.now() && runtime->previous(name)) record = runtime->previous(name);
  if (!record && is_previous) {
    return plain(400,
                 fmt::format("previous terminated container \"{}\" in pod \"{}\" not found", name, pod->metadata.name));
  }
  if (!record) return plain(400, waiting_text(*pod, name));
  // The kubelet has already sent the status when it asks the runtime.
  if (record->inside->is_removed) return plain(200, "unable to retrieve container logs for " + record->id);
  auto reader = std::make_unique<LogReader>(record->inside, url, sim.env().clock.wall());
  if (!may_follow || !http::is_switched_on(url, "follow")) return plain(200, reader->take(4 * kMaxLogBytes));
  http::Response response = plain(200, "");
  response.body = std::move(reader);
  return response;
}

}  // namespace kubeloop::kubelet_sim
