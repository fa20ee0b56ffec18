// The pace of a component: how many requests its clients may send, as with client-go's token bucket. The same code
// serves real and virtual time, because it uses the component's clock.
#pragma once
#include <map>
#include <span>
#include <string>
#include <string_view>

#include "libs/base/env.hpp"
#include "libs/http/transport.hpp"

namespace kubeloop {
class CommandLine;
}

namespace kubeloop::client {

// The defaults are those of kube-scheduler and of the kubelet.
struct Pace {
  double qps = 50;  // negative: no limit
  int burst = 100;
  bool is_unlimited = false;  // --pace=unlimited: no limit, and no other cost either
};

struct PaceFlag {
  const char* name;
  const char* help;
  std::string (*set)(Pace&, const std::string& value);  // returns what is wrong with the value, or ""
};
// --kube-api-qps, --kube-api-burst and --pace.
std::span<const PaceFlag> pace_flags();
void add_pace_flags(CommandLine& line, Pace& pace);

class TokenBucket {
 public:
  explicit TokenBucket(Pace pace);
  // Takes a token, and returns when its request may go. Requests go in the order in which they ask.
  Instant take(Instant now);
  // When the last of them may go.
  [[nodiscard]] Instant last_turn() const { return last_turn_; }

 private:
  Duration interval_, credit_;
  Instant full_at_ = Instant::min(), last_turn_ = Instant::min();
};

// Not lists and watches, which fill the informers at the start. Not Events and Leases, which a run may leave out
// without changing its course; see spend_token(). And not Nodes: ours all register at one moment, where real ones join
// over days.
bool takes_token(const http::Request& request);

// Gives each actor (ClientIdentity::actor) a bucket of its own, as each controller and each kubelet has its own client.
// Put it above the LeaderFence, so that a request that has waited is sent only if its component still leads.
class PacedTransport final : public http::Transport {
 public:
  // `env` and `hub` must outlive it.
  PacedTransport(const Env& env, http::Transport& hub, Pace pace) : env_(env), hub_(hub), pace_(pace) {}
  // For an actor whose pace is not the usual one. Call it before the first request.
  void set_pace(const std::string& actor, Pace pace) { lines_.insert_or_assign(actor, Line{TokenBucket(pace)}); }

  awaitable<Result<http::Response>> send(http::Request request) override;
  [[nodiscard]] bool is_gathering() const override { return hub_.is_gathering(); }
  // Takes a token without a request. A controller's Event costs one whether it is written or left out.
  void spend_token(std::string_view actor) { line_of(actor).bucket.take(env_.clock.now()); }
  // Returns when all requests that the actor has made so far have had their turn.
  awaitable<void> wait_for_turns(std::string actor);

 private:
  struct Line {
    TokenBucket bucket;
    int waiting = 0;
  };
  Line& line_of(std::string_view actor);
  awaitable<Result<http::Response>> send_in_turn(http::Request request);

  const Env& env_;
  http::Transport& hub_;
  Pace pace_;
  std::map<std::string, Line, std::less<>> lines_;
};

}  // namespace kubeloop::client
