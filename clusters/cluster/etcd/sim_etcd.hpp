// An etcd cluster in virtual time, as its clients see it. There is one copy of the data and no consensus: the members
// decide only who can be reached, whether there is a quorum, and when an answer is lost. Every watch lags by a time
// that the seed draws. Owned by the virtual cluster; must outlive its clients and their watches.
#pragma once
#include <functional>
#include <memory>
#include <set>
#include <vector>

#include "clusters/cluster/etcd/key_history.hpp"
#include "libs/base/signal.hpp"

namespace kubeloop::simulator {

class SimEtcd {
 public:
  // The client of one hub. From cut() on, nothing that it sends arrives.
  class Connection : public etcd::Client {
   public:
    virtual void cut() = 0;
  };

  // With `has_long_lags`, a watch now and then lags by up to a second.
  SimEtcd(const Env& env, std::size_t members, bool has_long_lags);
  ~SimEtcd();

  // It asks the member with this number first. `on_death` is called when die_at() hits a transaction of this client,
  // which has been cut then.
  std::shared_ptr<Connection> connect(std::size_t member, std::function<void()> on_death);

  // Called with the events of each revision, at once.
  std::function<void(const std::vector<etcd::Event>&)> on_revision;
  const KeyHistory& data() const { return data_; }
  // Applies it at once, whatever the members do.
  etcd::TransactionResponse apply(const etcd::Transaction& transaction);

  std::size_t members() const { return members_.size(); }
  bool has_quorum() const;
  bool is_alive(std::size_t member) const { return members_.at(member).is_alive; }
  void set_alive(std::size_t member, bool is_alive);
  void set_frozen(std::size_t member, bool is_frozen);

  // As when etcd has reached its quota: no key can be put.
  void set_full(bool is_full) { is_full_ = is_full; }
  // How long a transaction takes; zero: the default.
  void set_slow(Duration commit) { slow_commit_ = commit; }
  // The sender of the `count`-th transaction from now dies, after it was applied or before. 0: nobody does.
  void die_at(std::uint64_t count, bool is_applied);

 private:
  class Client;
  class Watch;
  struct Member {
    bool is_alive = true, is_frozen = false;
    std::uint64_t outages = 0;  // a connection breaks when this changes

    bool is_up() const { return is_alive && !is_frozen; }
  };

  bool has_leader() const { return has_quorum() && env_.clock.now() >= elected_at_; }
  void change_member(std::size_t member, bool Member::* field, bool value);
  etcd::LeaseId grant(Duration lifetime);
  void announce_after(etcd::Revision revision);
  Duration draw_lag();

  const Env& env_;
  Rng rng_;
  bool has_long_lags_;
  KeyHistory data_;
  std::vector<Member> members_;
  std::size_t leader_ = 0;
  std::uint64_t term_ = 0;
  Instant elected_at_{};
  etcd::LeaseId last_lease_ = 0;
  std::map<etcd::LeaseId, TimerId> leases_;
  Signal changed_;  // the data or a member
  bool is_full_ = false;
  Duration slow_commit_{};
  std::uint64_t transactions_to_death_ = 0;
  bool is_applied_before_death_ = false;
};

}  // namespace kubeloop::simulator
