// The HTTP endpoints that every component serves: health checks, metrics, and one with which tests make a fault happen
// at a named place in the code. Synchronous; component_main.cpp runs the server.
#pragma once
#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "libs/base/env.hpp"
#include "libs/base/task_group.hpp"
#include "libs/http/message.hpp"

namespace kubeloop::client {

// The fault points of a running program. When an armed one is reached, it kills the process with SIGKILL, like a crash,
// or throws an exception, like a bug.
class ProcessFaults final : public Faults {
 public:
  enum class Kind { kKill, kThrow };

  void arm(std::string place, Kind kind = Kind::kKill) { armed_[std::move(place)] = kind; }
  // Returns false when it was not armed.
  bool disarm(std::string_view place);
  boost::asio::awaitable<void> reach(std::string_view place) override;

 private:
  std::map<std::string, Kind, std::less<>> armed_;
};

// Where the answers come from.
struct HealthFacts {
  std::function<bool()> is_ready;
  std::function<std::string()> storage_problem;  // "": none
  std::function<bool()> is_stopping;     // then it is not ready any more
  std::function<std::string()> metrics;  // Prometheus text
  ProcessFaults* faults = nullptr;
  std::string key;  // the bearer token that faults need; "" = none
};

// Answers GET /livez and /healthz (200 while the process runs), /readyz (500 until ready and while it stops) and
// /metrics. PUT /kubeloop/v1/faults/PLACE with the body `kill` or `throw` arms a fault, DELETE disarms it. Anything
// else is answered 404 or 405.
http::Response answer_health(const http::Request& request, const HealthFacts& facts);

// The metric kubeloop_task_failures_total as Prometheus text.
std::string task_failures_text(const TaskGroup& tasks);

}  // namespace kubeloop::client
