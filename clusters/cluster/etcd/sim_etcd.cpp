// Implements SimEtcd: elections, leases, and the time that requests and events take.
#include "clusters/cluster/etcd/sim_etcd.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace kubeloop::simulator {
namespace {

using EtcdError = etcd::Error::Kind;

constexpr Duration kEtcdLatency = 100us;  // in one direction
constexpr Duration kEtcdCommit = 400us;
constexpr Duration kEtcdElection = 1s;  // etcd's --election-timeout
constexpr Duration kEtcdRetry = 100ms;
constexpr Duration kUsualWatchLag = 2ms, kLongWatchLag = 1s;
constexpr std::uint64_t kWatchLagsPerLongOne = 100;

}  // namespace

class SimEtcd::Watch final : public etcd::Watch {
 public:
  Watch(SimEtcd& cluster, std::size_t member, etcd::KeyRange keys, etcd::Revision first)
      : cluster_(cluster),
        member_(cluster.members_[member]),
        outages_(member_.outages),
        keys_(std::move(keys)),
        next_(first) {}

  awaitable<etcd::Answer<std::vector<etcd::Event>>> next(Instant deadline) override {
    const Env& env = cluster_.env_;
    std::vector<etcd::Event> none;
    for (;;) {
      if (member_.outages != outages_) co_return etcd::error(EtcdError::kNotApplied, "the connection has broken");
      if (!cluster_.has_quorum()) co_return etcd::error(EtcdError::kNoLeader, "etcdserver: no leader");
      if (sent_ < next_ && cluster_.data_.revision() >= next_) {
        sent_ = cluster_.data_.revision();
        arrives_ = env.clock.now() + cluster_.draw_lag();
      }
      if (sent_ >= next_ && env.clock.now() >= arrives_) {
        auto events = cluster_.data_.events(keys_, std::exchange(next_, sent_ + 1), sent_);
        if (!events || !events->empty()) co_return events;
        continue;
      }
      if (env.clock.now() >= deadline) co_return none;
      const Instant until = sent_ >= next_ ? std::min(arrives_, deadline) : deadline;
      co_await cluster_.changed_.wait_until(env, until);
    }
  }

 private:
  SimEtcd& cluster_;
  const Member& member_;
  std::uint64_t outages_;
  etcd::KeyRange keys_;
  etcd::Revision next_;
  etcd::Revision sent_ = 0;  // the events from `next_` up to this are on their way
  Instant arrives_{};
};

class SimEtcd::Client final : public SimEtcd::Connection {
 public:
  Client(SimEtcd& cluster, std::size_t member, std::function<void()> on_death)
      : cluster_(cluster), env_(cluster.env_), member_(member % cluster.members()), on_death_(std::move(on_death)) {}

  void cut() override { is_cut_ = true; }

  awaitable<etcd::Answer<etcd::RangeResponse>> range(etcd::RangeRequest request, Instant deadline) override {
    const auto reached = co_await reach(deadline);
    if (!reached) co_return std::unexpected(reached.error());
    auto response = cluster_.data_.range(request);
    co_await sleep_for(env_, kEtcdLatency);
    co_return response;
  }

  awaitable<etcd::Answer<etcd::TransactionResponse>> transact(etcd::Transaction transaction,
                                                              Instant deadline) override {
    const auto reached = co_await reach(deadline);
    if (!reached) co_return std::unexpected(reached.error());
    if (auto refusal = check(transaction); !refusal) co_return std::unexpected(refusal.error());
    const auto unknown = etcd::error(EtcdError::kOutcomeUnknown, "etcdserver: request timed out");
    const Member& member = cluster_.members_[member_];
    const auto before = std::pair(cluster_.term_, member.outages);
    const Instant durable = env_.clock.now() + std::max(cluster_.slow_commit_, kEtcdCommit);
    const Instant end = std::min(durable, deadline);
    co_await sleep_until(env_, end);
    const bool is_fatal = cluster_.transactions_to_death_ == 1;
    if (cluster_.transactions_to_death_ > 0) --cluster_.transactions_to_death_;
    if (is_fatal || is_cut_ || durable > deadline || before != std::pair(cluster_.term_, member.outages)) {
      if (is_fatal ? cluster_.is_applied_before_death_ : cluster_.rng_.below(2) == 0) cluster_.apply(transaction);
      if (is_fatal && !std::exchange(is_cut_, true)) on_death_();
      co_return unknown;
    }
    auto response = cluster_.apply(transaction);
    co_await sleep_for(env_, kEtcdLatency);
    co_return response;
  }

  awaitable<etcd::Answer<std::unique_ptr<etcd::Watch>>> watch(etcd::KeyRange keys, etcd::Revision first,
                                                              Instant deadline) override {
    const auto reached = co_await reach(deadline);
    if (!reached) co_return std::unexpected(reached.error());
    co_return std::make_unique<Watch>(cluster_, member_, std::move(keys), first);
  }

  awaitable<etcd::Answer<void>> compact(etcd::Revision revision, Instant deadline) override {
    const auto reached = co_await reach(deadline);
    if (!reached) co_return reached;
    co_return cluster_.data_.compact(revision);
  }

  awaitable<etcd::Answer<etcd::LeaseId>> grant_lease(std::int64_t seconds, Instant deadline) override {
    const auto reached = co_await reach(deadline);
    if (!reached) co_return std::unexpected(reached.error());
    co_return cluster_.grant(std::chrono::seconds(seconds));
  }

  awaitable<std::vector<etcd::MemberStatus>> member_statuses(Instant) override {
    std::vector<etcd::MemberStatus> statuses(cluster_.members());
    for (std::size_t i = 0; i < statuses.size(); ++i) {
      statuses[i].endpoint = fmt::format("etcd-{}", i + 1);
      if (!cluster_.members_[i].is_up()) {
        statuses[i].problem = "it does not answer";
        continue;
      }
      statuses[i].member_id = i + 1;
      statuses[i].leader_id = cluster_.has_leader() ? cluster_.leader_ + 1 : 0;
      statuses[i].revision = cluster_.data_.revision();
    }
    co_return statuses;
  }

 private:
  // Returns when a request has arrived at a member that has a leader.
  awaitable<etcd::Answer<void>> reach(Instant deadline) {
    const auto& members = cluster_.members_;
    for (;;) {
      co_await sleep_for(env_, kEtcdLatency);
      if (is_cut_) co_return etcd::error(EtcdError::kNotApplied, "the API server is dead");
      for (std::size_t tried = 0; tried < members.size() && !members[member_].is_up(); ++tried) {
        member_ = (member_ + 1) % members.size();
      }
      const bool is_connected = members[member_].is_up();
      if (is_connected && cluster_.has_leader()) co_return etcd::Answer<void>();
      if (env_.clock.now() + kEtcdRetry >= deadline) {
        co_return is_connected ? etcd::error(EtcdError::kNoLeader, "etcdserver: no leader")
                               : etcd::error(EtcdError::kNotApplied, "no member can be reached");
      }
      co_await sleep_for(env_, kEtcdRetry);
    }
  }

  etcd::Answer<void> check(const etcd::Transaction& transaction) const {
    for (const auto& operation : transaction.on_success) {
      if (operation.kind != etcd::Operation::Kind::kPut) continue;
      if (cluster_.is_full_) return etcd::error(EtcdError::kNoSpace, "etcdserver: mvcc: database space exceeded");
      if (operation.lease != 0 && !cluster_.leases_.contains(operation.lease)) {
        return etcd::error(EtcdError::kLeaseNotFound, "etcdserver: requested lease not found");
      }
    }
    return {};
  }

  SimEtcd& cluster_;
  const Env& env_;
  std::size_t member_;
  std::function<void()> on_death_;
  bool is_cut_ = false;
};

SimEtcd::SimEtcd(const Env& env, std::size_t members, bool has_long_lags)
    : env_(env), rng_(env.rng.fork("etcd")), has_long_lags_(has_long_lags), members_(members) {}

SimEtcd::~SimEtcd() {
  for (const auto& [lease, timer] : leases_) env_.clock.disarm(timer);
}

std::shared_ptr<SimEtcd::Connection> SimEtcd::connect(std::size_t member, std::function<void()> on_death) {
  return std::make_shared<Client>(*this, member, std::move(on_death));
}

etcd::TransactionResponse SimEtcd::apply(const etcd::Transaction& transaction) {
  const etcd::Revision before = data_.revision();
  auto response = data_.transact(transaction);
  announce_after(before);
  return response;
}

void SimEtcd::announce_after(etcd::Revision revision) {
  if (data_.revision() == revision) return;
  if (on_revision) on_revision(data_.events(etcd::KeyRange::everything(), revision + 1, revision + 1).value());
  changed_.notify();
}

etcd::LeaseId SimEtcd::grant(Duration lifetime) {
  const etcd::LeaseId lease = ++last_lease_;
  leases_[lease] = env_.clock.arm(env_.clock.now() + lifetime, [this, lease] {
    const etcd::Revision before = data_.revision();
    leases_.erase(lease);
    data_.end_lease(lease);
    announce_after(before);
  });
  return lease;
}

Duration SimEtcd::draw_lag() {
  const bool is_long = has_long_lags_ && rng_.below(kWatchLagsPerLongOne) == 0;
  const auto longest = static_cast<std::uint64_t>((is_long ? kLongWatchLag : kUsualWatchLag) / 1us);
  return kEtcdLatency + std::chrono::microseconds(rng_.below(longest));
}

bool SimEtcd::has_quorum() const {
  return 2 * static_cast<std::size_t>(std::ranges::count_if(members_, &Member::is_up)) > members_.size();
}

void SimEtcd::change_member(std::size_t member, bool Member::* field, bool value) {
  const bool had_quorum = has_quorum();
  members_.at(member).*field = value;
  if (!members_[member].is_up()) ++members_[member].outages;
  if (!members_[leader_].is_up() || !had_quorum || !has_quorum()) {
    ++term_;
    elected_at_ = env_.clock.now() + kEtcdElection;
    const auto up = std::ranges::find_if(members_, &Member::is_up);
    if (has_quorum()) leader_ = static_cast<std::size_t>(up - members_.begin());
  }
  changed_.notify();
}

void SimEtcd::set_alive(std::size_t member, bool is_alive) {
  members_.at(member).is_frozen = false;
  change_member(member, &Member::is_alive, is_alive);
}

void SimEtcd::set_frozen(std::size_t member, bool is_frozen) {
  change_member(member, &Member::is_frozen, is_frozen);
}

void SimEtcd::die_at(std::uint64_t count, bool is_applied) {
  transactions_to_death_ = count;
  is_applied_before_death_ = is_applied;
}

}  // namespace kubeloop::simulator
