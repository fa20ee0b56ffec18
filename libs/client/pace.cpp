// The flags of a component's pace, its token buckets, and the transport that holds requests back until their turn.
#include "libs/client/pace.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <exception>

#include "libs/base/command_line.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::client {
namespace {

constexpr double kClientGoQps = 5;  // what client-go makes of 0
constexpr double kLowestQps = 0.001;
constexpr double kLongestCredit = 1e9;  // seconds; keeps the sums of times within their type

std::string set_qps(Pace& pace, const std::string& text) {
  const auto qps = parse_number<double>(text);
  if (!qps || !std::isfinite(*qps)) return "\"" + text + "\" is not a number";
  pace.qps = *qps == 0 ? kClientGoQps : *qps;
  return "";
}

std::string set_burst(Pace& pace, const std::string& text) {
  const auto burst = parse_number<int>(text);
  if (!burst || *burst < 1) return "\"" + text + "\" is not a whole number of at least 1";
  pace.burst = *burst;
  return "";
}

std::string set_unlimited(Pace& pace, const std::string& text) {
  if (text != "real" && text != "unlimited") return "\"" + text + "\" is neither real nor unlimited";
  pace.is_unlimited = text == "unlimited";
  return "";
}

constexpr std::array<PaceFlag, 3> kPaceFlags = {{
    {"kube-api-qps", "requests per second of each client; negative: no limit (Kubernetes' default)", set_qps},
    {"kube-api-burst", "requests that a rested client may send at once (Kubernetes' default)", set_burst},
    {"pace", "unlimited: as fast as the machine allows, for load tests (real)", set_unlimited},
}};

Duration time_for(double requests, Pace pace) {
  if (pace.is_unlimited || pace.qps < 0) return Duration::zero();
  const std::chrono::duration<double> seconds(std::min(requests / std::max(pace.qps, kLowestQps), kLongestCredit));
  return std::chrono::round<Duration>(seconds);
}

}  // namespace

std::span<const PaceFlag> pace_flags() {
  return kPaceFlags;
}

void add_pace_flags(CommandLine& line, Pace& pace) {
  for (const PaceFlag& flag : kPaceFlags) {
    const auto set = [&pace, &flag](const std::string& value) { return flag.set(pace, value); };
    line.add_reader(std::string("--") + flag.name, set, flag.help).checked(set);
  }
}

TokenBucket::TokenBucket(Pace pace) : interval_(time_for(1, pace)), credit_(time_for(pace.burst, pace)) {}

Instant TokenBucket::take(Instant now) {
  full_at_ = std::max(full_at_, now) + interval_;
  last_turn_ = std::max(now, full_at_ - credit_);
  return last_turn_;
}

bool takes_token(const http::Request& request) {
  constexpr std::string_view kNamespaced = "/api/v1/namespaces/";
  std::string_view target = request.target;
  if (!target.starts_with("/api") || (request.method == "GET" && target.contains('?'))) return false;
  if (target.starts_with(kNamespaced)) {
    target.remove_prefix(std::min(target.find('/', kNamespaced.size()), target.size()));
    return !target.starts_with("/events");
  }
  return !target.starts_with("/api/v1/nodes") && !target.starts_with("/apis/coordination.k8s.io/") &&
         !target.starts_with("/apis/events.k8s.io/");
}

PacedTransport::Line& PacedTransport::line_of(std::string_view actor) {
  const auto known = lines_.find(actor);
  return known != lines_.end() ? known->second : lines_.emplace(actor, Line{TokenBucket(pace_)}).first->second;
}

awaitable<Result<http::Response>> PacedTransport::send(http::Request request) {
  const bool is_paced = !pace_.is_unlimited && takes_token(request);
  return is_paced ? send_in_turn(std::move(request)) : hub_.send(std::move(request));
}

awaitable<Result<http::Response>> PacedTransport::send_in_turn(http::Request request) {
  Line& line = line_of(request.headers.get("Kubeloop-Actor"));
  const Instant now = env_.clock.now();
  const Instant turn = line.bucket.take(now);
  // A real timer may be late, and no request may overtake the one that waits for it.
  if (turn > now || line.waiting > 0) {
    ++line.waiting;
    std::exception_ptr error;
    try {
      co_await sleep_until(env_, turn);
    } catch (...) {
      error = std::current_exception();
    }
    --line.waiting;
    if (error) std::rethrow_exception(error);
  }
  co_return co_await hub_.send(std::move(request));
}

awaitable<void> PacedTransport::wait_for_turns(std::string actor) {
  const Instant turn = line_of(actor).bucket.last_turn();
  if (turn > env_.clock.now()) co_await sleep_until(env_, turn);
}

}  // namespace kubeloop::client
