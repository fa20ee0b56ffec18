// Implements Members. The probe is a call and no HTTP/2 ping: etcd hangs up on clients that ping more often than every
// five seconds, and a ping would not show that a member is cut off from the others.
#include "libs/etcd/members.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "libs/base/cancellable.hpp"
#include "libs/etcd/messages.hpp"

namespace kubeloop::etcd {
namespace {

using Health = Member::Health;

constexpr Duration kProbePeriod = 1s;
constexpr Duration kUneasyProbePeriod = 200ms;  // without a leader, and after a change of the leader
constexpr Duration kConnectLimit = 5s;
constexpr Duration kReconnectPause = 250ms;
constexpr Duration kCertificatePause = 5s;  // etcd logs each refused handshake
// Silence is counted in steps and not by the clock, so that a pause of our own process counts as one step.
constexpr Duration kSilenceStep = 250ms;
constexpr int kStepsUntilLeft = 10;    // if another member is well
constexpr int kStepsUntilClosed = 40;  // otherwise
constexpr int kLeaderlessProbesUntilLeft = 3;

awaitable<void> read_from_member(std::shared_ptr<Http2Connection> connection, Member* member,
                                 [[maybe_unused]] std::shared_ptr<Members> owner) {
  co_await connection->read();
  member->doubted.notify();
}

awaitable<void> write_to_member(std::shared_ptr<Http2Connection> connection) {
  co_await connection->write();
}

awaitable<bool> until_greeted(Http2Connection& connection) {
  co_await connection.until_settled();
  co_return true;
}

std::string explain_closing(const Member& member, bool was_greeted) {
  std::string problem = member.connection->problem().value_or("");
  if (was_greeted) return problem;
  if (!member.connection->has_tls_problem()) {
    const bool is_hang_up = problem.contains("closed the connection") || problem.contains("reset by peer");
    if (!is_hang_up && !problem.contains("HTTP/2")) return problem;
    return problem + (member.endpoint.is_tls ? "; does it serve https?" : "; does it want https?");
  }
  if (problem.starts_with("certificate verify failed")) return "its certificate is not accepted: " + problem;
  const bool is_about_ours = problem.contains("alert") && (problem.contains("certificate") || problem.contains(" ca"));
  if (is_about_ours) return "it wants a client certificate that its authority has signed: " + problem;
  return "the TLS handshake has failed: " + problem;
}

}  // namespace

std::unique_ptr<GrpcCall> Member::call(std::string_view method, std::string request, GrpcCall::Shape shape,
                                       bool needs_leader) const {
  const Http2Header headers[] = {{":method", "POST"},
                                 {":scheme", endpoint.is_tls ? "https" : "http"},
                                 {":path", method},
                                 {":authority", endpoint.authority},
                                 {"content-type", "application/grpc"},
                                 {"te", "trailers"},
                                 {"hasleader", needs_leader ? "true" : "false"}};
  return std::make_unique<GrpcCall>(connection, headers, std::move(request), shape);
}

Members::Members(Env env, std::vector<Endpoint> endpoints) : env_(std::move(env)), tasks_(env_) {
  for (auto& endpoint : endpoints) {
    members_.push_back(std::make_unique<Member>());
    members_.back()->endpoint = std::move(endpoint);
  }
}

void Members::start() {
  for (const auto& member : members_) tasks_.spawn("member", keep_connected(shared_from_this(), member.get()));
}

void Members::stop() {
  is_stopped_ = true;
  tasks_.stop();
  for (const auto& member : members_) {
    if (member->connection) member->connection->close("the client has stopped");
  }
  changed_.notify();
}

Member* Members::choose() {
  for (std::size_t tried = 0; tried < members_.size(); ++tried) {
    Member& member = *members_[chosen_];
    if (member.health == Health::kWell && member.is_connected()) return &member;
    chosen_ = (chosen_ + 1) % members_.size();
  }
  return nullptr;
}

awaitable<Member*> Members::wait_for_one(Instant deadline) {
  const auto is_locked_out = [](const auto& member) { return member->health == Health::kWrongCertificate; };
  while (!is_stopped_ && env_.clock.now() < deadline) {
    if (Member* member = choose()) co_return member;
    if (std::ranges::all_of(members_, is_locked_out)) break;
    co_await changed_.wait_until(env_, deadline);
  }
  co_return nullptr;
}

awaitable<void> Members::wait_until_tried(Instant deadline) {
  const auto is_tried = [](const auto& member) { return member->has_been_tried; };
  while (!is_stopped_ && env_.clock.now() < deadline && !std::ranges::all_of(members_, is_tried)) {
    co_await changed_.wait_until(env_, deadline);
  }
}

Error Members::why_none() const {
  Error error;
  for (const auto& member : members_) {
    if (member->health == Health::kLeaderless) error.kind = Error::Kind::kNoLeader;
    if (!error.message.empty()) error.message += "; ";
    const bool is_well = member->health == Health::kWell;
    error.message += member->endpoint.url + ": " + (is_well ? "the time was up before it was asked" : member->problem);
  }
  return error;
}

void Members::doubt(Member& member, Error::Kind kind) {
  if (kind == Error::Kind::kNoLeader && member.is_connected()) {
    set_health(member, Health::kLeaderless, "etcdserver: no leader");
  }
  if (members_[chosen_].get() == &member) chosen_ = (chosen_ + 1) % members_.size();
  member.doubted.notify();
}

void Members::set_health(Member& member, Health health, std::string problem) {
  if (member.has_been_tried && health == member.health && problem == member.problem) return;
  if (health == Health::kWell) {
    if (member.has_been_tried) env_.log.info("{} is well again", member.endpoint.url);
  } else if (health != member.health || !member.has_been_tried) {
    env_.log.warning("{}: {}", member.endpoint.url, problem);
  }
  member.health = health;
  member.problem = std::move(problem);
  member.has_been_tried = true;
  changed_.notify();
}

bool Members::has_other_than(const Member& member) const {
  return std::ranges::any_of(
      members_, [&](const auto& other) { return other.get() != &member && other->health == Health::kWell; });
}

awaitable<void> Members::keep_connected(std::shared_ptr<Members> self, Member* member) {
  for (;;) {
    const auto connection = std::make_shared<Http2Connection>(member->endpoint.make_stream());
    member->connection = connection;
    self->tasks_.spawn("read", read_from_member(connection, member, self));
    self->tasks_.spawn("write", write_to_member(connection));
    co_await with_deadline(self->env_, kConnectLimit, until_greeted(*connection));
    const bool is_greeted = connection->accepts_streams();
    if (is_greeted) {
      co_await self->supervise(*member);
    } else {
      connection->close("it does not answer");
    }
    const bool is_locked_out = connection->has_tls_problem();
    self->set_health(*member, is_locked_out ? Health::kWrongCertificate : Health::kUnreachable,
                     explain_closing(*member, is_greeted));
    const Duration pause = is_locked_out ? kCertificatePause : kReconnectPause;
    co_await sleep_for(self->env_, pause);
  }
}

// Returns when the connection is closed.
awaitable<void> Members::supervise(Member& member) {
  Http2Connection& connection = *member.connection;
  std::uint64_t term = 0;
  int leaderless_probes = 0;
  while (connection.accepts_streams()) {
    const auto probe = member.call(kRangeMethod, encode_probe(), GrpcCall::Shape::kOneAnswer);
    const std::int32_t mark = connection.mark();
    co_await await_probe(member, *probe);
    if (!connection.accepts_streams()) break;
    const GrpcStatus& status = probe->status();
    // Any other refusal, such as "permission denied", is left to the real calls to report.
    const bool is_well = status.code == GrpcStatus::kOk || !refusal_of(status).may_pass;
    const bool is_leaderless = !is_well && refusal_of(status).kind == Error::Kind::kNoLeader;
    leaderless_probes = is_leaderless ? leaderless_probes + 1 : 0;
    if (!is_well) {
      set_health(member, is_leaderless ? Health::kLeaderless : Health::kUnreachable, status.message);
      const bool is_cut_off = leaderless_probes >= kLeaderlessProbesUntilLeft && has_other_than(member);
      if (is_cut_off && connection.has_streams()) connection.close("it is cut off from the other members");
      co_await sleep_for(env_, kUneasyProbePeriod);
      continue;
    }
    set_health(member, Health::kWell, "");
    const std::uint64_t previous = std::exchange(term, decode_term(probe->take_message().value_or("")).value_or(0));
    if (previous != 0 && term > previous) {
      // What a member has passed on to the old leader is lost, but it would say so only after seven seconds.
      co_await sleep_for(env_, kUneasyProbePeriod);
      connection.give_up_until(mark, "the leader has changed");
    } else {
      co_await member.doubted.wait_until(env_, env_.clock.now() + kProbePeriod);
    }
  }
  // A member that shuts down still answers what it has begun. It waits for watches, which do not end by themselves.
  if (connection.has_streams()) co_await sleep_for(env_, kUneasyProbePeriod);
  connection.close("the server has ended the connection");
}

awaitable<void> Members::await_probe(Member& member, GrpcCall& probe) {
  member.connection->take_sign_of_life();
  int silent_steps = 0;
  while (!probe.has_ended()) {
    const bool has_changed = co_await probe.wait_until(env_, env_.clock.now() + kSilenceStep);
    if (has_changed) continue;
    silent_steps = member.connection->take_sign_of_life() ? 0 : silent_steps + 1;
    if (silent_steps >= (has_other_than(member) ? kStepsUntilLeft : kStepsUntilClosed)) {
      member.connection->close("it does not answer");
    }
  }
}

}  // namespace kubeloop::etcd
