// The interface of checkers, which watch a run and report violations of rules that must always hold. Each checker is a
// single .cpp file in this folder; the list at the end of this header names them, and checkers.cpp creates them.
#pragma once
#include <functional>
#include <memory>
#include <string>

#include "clusters/observe/ledger.hpp"
#include "clusters/observe/observer.hpp"

namespace kubeloop::simulator {

struct Violation {
  std::string checker;         // name of the checker: "bound-once"
  std::string text;            // "pods/default/web was bound to node-2 at revision 41, it was bound to node-1 at 38"
  std::uint64_t revision = 0;  // of the first wrong commit; 0 = none
  Instant at{};
};

struct RestState;

class Checker : public Observer {
 public:
  virtual std::string_view name() const = 0;
  // The rule that it checks, in one line, for the documentation.
  virtual std::string_view rule() const = 0;

  // A commit has become durable. The ledger still has the state before it.
  virtual void check(const Commit&) {}
  // The scenario has ended and the cluster is at rest; `state` is everything in the store.
  virtual void check_rest(const RestState&) {}

  // From begin_quiet() to end_quiet() the cluster is at rest, unless a timer ends that.
  virtual void begin_quiet() {}
  virtual void end_quiet() {}

  // Where violations go, and the state of all objects. Called before the run begins.
  void connect(std::function<void(Violation)> sink, const Ledger* ledger) {
    sink_ = std::move(sink);
    ledger_ = ledger;
  }

 protected:
  void report_violation(std::string text, std::uint64_t revision, Instant at) {
    sink_(Violation{std::string(name()), std::move(text), revision, at});
  }
  const Ledger& ledger() const { return *ledger_; }

 private:
  std::function<void(Violation)> sink_;
  const Ledger* ledger_ = nullptr;
};

// The built-in checkers, in the order in which they run. make_NAME() is defined in NAME.cpp.
std::unique_ptr<Checker> make_revisions_grow(bool has_etcd = false);
std::unique_ptr<Checker> make_acknowledged_writes();
std::unique_ptr<Checker> make_reads_are_fresh();
std::unique_ptr<Checker> make_watch_guarantees();
std::unique_ptr<Checker> make_bound_once();
std::unique_ptr<Checker> make_node_capacity();
std::unique_ptr<Checker> make_finalizers_honoured();
std::unique_ptr<Checker> make_one_controller();
std::unique_ptr<Checker> make_one_pod_per_ordinal();  // in workload_names.cpp, like the next one
std::unique_ptr<Checker> make_scheduled_once();
std::unique_ptr<Checker> make_rollout_limits();
std::unique_ptr<Checker> make_identity_kept();
std::unique_ptr<Checker> make_phases_forward();
std::unique_ptr<Checker> make_lease_takeover();
std::unique_ptr<Checker> make_unique_addresses();
std::unique_ptr<Checker> make_within_rights();
std::unique_ptr<Checker> make_quiet();
std::unique_ptr<Checker> make_rest_workloads();
std::unique_ptr<Checker> make_rest_services();
std::unique_ptr<Checker> make_rest_quotas();
std::unique_ptr<Checker> make_volume_bindings();
std::unique_ptr<Checker> make_rest_leftovers();

}  // namespace kubeloop::simulator
