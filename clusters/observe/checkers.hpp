// Runs all built-in checkers as one Observer. It maintains what they share (the ledger, the state at rest), forwards
// every observation to each of them, and collects the violations. It never influences the run. Must outlive the
// cluster.
#pragma once
#include <memory>
#include <string>
#include <vector>

#include "clusters/observe/checker.hpp"

namespace kubeloop::simulator {

class Interference;

// Which checks make sense at rest: without the controllers or the kubelets, the status of objects is no longer updated.
struct RestScope {
  bool has_controllers = true;
  bool has_kubelets = true;
};

struct CheckerDescription {
  std::string name;
  std::string rule;
};

class Checkers final : public Observer {
 public:
  static constexpr std::size_t kKept = 20;

  // `wall_at_start` is the wall time at Instant{}, as in SimLoop.
  explicit Checkers(WallTime wall_at_start = WallTime{std::chrono::sys_days(std::chrono::year(2026) / 1 / 1)},
                    bool has_etcd = false);
  ~Checkers() override;

  void committed(const apiserver::Change& change, Instant at) override;
  void skipped(apiserver::Revision revision) override;
  void asked(std::string_view actor, const http::Request& request) override;
  void answered(const Answered& answer, Instant at) override;
  void watch_opened(const WatchOpened& watch, Instant at) override;
  void watch_line(const WatchLine& line, Instant at) override;
  void watch_ended(std::uint64_t stream, Instant at) override;
  void hub_restarted(apiserver::Revision current, Instant at) override;
  void came_to_rest(const StoredObjects& objects, Instant at) override;

  // Between these calls the cluster is at rest (checker "quiet").
  void begin_quiet();
  void end_quiet();
  void set_rest_scope(RestScope scope) { scope_ = scope; }

  std::size_t count() const { return count_; }
  // The first violations, at most kKept.
  const std::vector<Violation>& violations() const { return violations_; }
  const Violation* first() const { return violations_.empty() ? nullptr : &violations_.front(); }

  // Name and rule of every checker, in the order in which they run.
  std::vector<CheckerDescription> list() const;

 private:
  void add_violation(Violation violation);

  WallTime wall_at_start_;
  RestScope scope_;
  Ledger ledger_;
  std::unique_ptr<Interference> interference_;
  const Commit* commit_ = nullptr;  // the one that is being checked
  std::vector<std::unique_ptr<Checker>> checkers_;
  std::vector<Checker*> controller_checkers_;
  Checker* leftovers_checker_ = nullptr;
  Checker* quiet_checker_ = nullptr;
  std::vector<Violation> violations_;
  std::size_t count_ = 0;
};

}  // namespace kubeloop::simulator
