// Answers requests for /livez, /readyz and /metrics, and requests that make the process fail on purpose (for tests).
#include "libs/client/health_service.hpp"

#include <csignal>
#include <stdexcept>

#include "libs/base/crypto/encoding.hpp"
#include "libs/base/metrics.hpp"
#include "libs/http/message.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::client {

bool ProcessFaults::disarm(std::string_view place) {
  auto it = armed_.find(place);
  if (it == armed_.end()) return false;
  armed_.erase(it);
  return true;
}

boost::asio::awaitable<void> ProcessFaults::reach(std::string_view place) {
  auto it = armed_.find(place);
  if (it == armed_.end()) co_return;
  if (it->second == Kind::kKill) std::raise(SIGKILL);
  throw std::runtime_error("injected failure at " + std::string(place));
}

namespace {

constexpr std::string_view kFaults = "/kubeloop/v1/faults/";

http::Response text(int code, std::string body) {
  return http::Response(code, "text/plain; charset=utf-8", std::move(body));
}

http::Response answer_fault(const http::Request& request, std::string_view place, ProcessFaults& faults) {
  if (request.method == "DELETE") {
    if (faults.disarm(place)) return text(200, "ok\n");
    return http::status_response(404, "NotFound", "this fault is not armed");
  }
  if (request.method != "PUT")
    return http::status_response(405, "MethodNotAllowed", "faults are armed by PUT and disarmed by DELETE");
  std::string_view what = request.body;
  while (!what.empty() && (what.back() == '\n' || what.back() == '\r' || what.back() == ' ')) what.remove_suffix(1);
  if (what != "kill" && what != "throw") {
    return http::status_response(400, "BadRequest", "the body must be: kill, or throw");
  }
  faults.arm(std::string(place), what == "kill" ? ProcessFaults::Kind::kKill : ProcessFaults::Kind::kThrow);
  return text(200, "ok\n");
}

}  // namespace

std::string task_failures_text(const TaskGroup& tasks) {
  static constexpr metrics::Definition kFailures{metrics::Type::kCounter, "kubeloop_task_failures_total", "",
                                                 "Tasks of this process that ended with an exception."};
  metrics::Registry out;
  out.series(kFailures).set(tasks.failures());
  return out.text();
}

http::Response answer_health(const http::Request& request, const HealthFacts& facts) {
  auto url = http::parse_url(request.target);
  std::string_view path = url.path;
  if (path.starts_with(kFaults) && path.size() > kFaults.size() && facts.faults) {
    // The time that comparing hashes takes says nothing about the key.
    const bool has_key = crypto::sha256(request.headers.get("Authorization")) == crypto::sha256("Bearer " + facts.key);
    if (!facts.key.empty() && !has_key) return http::status_response(401, "Unauthorized", "Unauthorized");
    return answer_fault(request, path.substr(kFaults.size()), *facts.faults);
  }
  bool is_health = path == "/livez" || path == "/healthz" || path == "/readyz";
  if (!is_health && path != "/metrics") return http::status_response(404, "NotFound", "there is nothing at this path");
  if (request.method != "GET" && request.method != "HEAD") {
    return http::status_response(405, "MethodNotAllowed", "only GET is answered here");
  }
  if (path == "/metrics") {
    std::string metrics = facts.metrics ? facts.metrics() : "";
    return http::Response(200, "text/plain; version=0.0.4; charset=utf-8", std::move(metrics));
  }
  if (path == "/readyz" && facts.is_stopping && facts.is_stopping())
    return text(500, "[-]shutdown failed: process is shutting down\nreadyz check failed\n");
  if (path == "/readyz" && facts.storage_problem && !facts.storage_problem().empty())
    return text(500, "[-]storage failed: " + facts.storage_problem() + "\nreadyz check failed\n");
  if (path == "/readyz" && facts.is_ready && !facts.is_ready())
    return text(500, "[-]caches not synced yet\nreadyz check failed\n");
  return text(200, "ok");
}

}  // namespace kubeloop::client
