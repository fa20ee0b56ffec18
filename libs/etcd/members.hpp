// Keeps one connection to each member of etcd, asks each one every second whether it has a leader, and chooses the
// member that gets the calls: the same one as long as it is well. Its tasks share it until stop() has ended them.
#pragma once
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "libs/base/task_group.hpp"
#include "libs/etcd/client.hpp"
#include "libs/etcd/grpc_call.hpp"

namespace kubeloop::etcd {

struct Endpoint {
  std::string url;
  std::string authority;  // "HOST:PORT"
  bool is_tls = false;
  std::function<std::unique_ptr<http::ByteStream>()> make_stream;
};

struct Member {
  enum class Health : std::uint8_t { kUnreachable, kWrongCertificate, kLeaderless, kWell };

  Endpoint endpoint;
  std::shared_ptr<Http2Connection> connection;
  Health health = Health::kUnreachable;
  std::string problem = "there is no answer yet";  // unless it is well
  bool has_been_tried = false;
  Signal doubted;  // it shall be asked now

  bool is_connected() const { return connection && connection->accepts_streams(); }
  // Requires a connection. The member refuses the call if it `needs_leader` and knows none.
  std::unique_ptr<GrpcCall> call(std::string_view method, std::string request, GrpcCall::Shape shape,
                                 bool needs_leader = true) const;
};

class Members : public std::enable_shared_from_this<Members> {
 public:
  Members(Env env, std::vector<Endpoint> endpoints);
  void start();
  // Closes the connections, which ends all calls.
  void stop();

  const Env& env() const { return env_; }
  const std::vector<std::unique_ptr<Member>>& all() const { return members_; }
  // Null when none is well.
  Member* choose();
  // Waits until a member is well. Null when the deadline comes first, or waiting is of no use.
  awaitable<Member*> wait_for_one(Instant deadline);
  // Waits until each member has answered or failed once, or for the deadline.
  awaitable<void> wait_until_tried(Instant deadline);
  // Why none is well.
  Error why_none() const;
  // Notes that a call to this member has failed in a way that may pass, so that the next one goes elsewhere.
  void doubt(Member& member, Error::Kind kind);

 private:
  static awaitable<void> keep_connected(std::shared_ptr<Members> self, Member* member);
  awaitable<void> supervise(Member& member);
  awaitable<void> await_probe(Member& member, GrpcCall& probe);
  void set_health(Member& member, Member::Health health, std::string problem);
  bool has_other_than(const Member& member) const;

  Env env_;
  std::vector<std::unique_ptr<Member>> members_;
  std::size_t chosen_ = 0;
  bool is_stopped_ = false;
  Signal changed_;
  TaskGroup tasks_;
};

}  // namespace kubeloop::etcd
