// Creates all checkers, and passes every observation of the hub on to them.
#include "clusters/observe/checkers.hpp"

#include "clusters/observe/interference.hpp"
#include "clusters/observe/rest_state.hpp"

namespace kubeloop::simulator {

Checkers::Checkers(WallTime wall_at_start, bool has_etcd)
    : wall_at_start_(wall_at_start), interference_(std::make_unique<Interference>()) {
  auto add = [this](std::unique_ptr<Checker> checker) {
    checker->connect([this](Violation violation) { add_violation(std::move(violation)); }, &ledger_);
    checkers_.push_back(std::move(checker));
    return checkers_.back().get();
  };
  // For a rule that our components keep, but that the API server lets a user break.
  auto add_for_components = [this](std::unique_ptr<Checker> checker) {
    const auto take = [this](Violation violation) {
      if (commit_ == nullptr || !interference_->is_users_write(*commit_)) add_violation(std::move(violation));
    };
    checker->connect(take, &ledger_);
    return checkers_.emplace_back(std::move(checker)).get();
  };
  add(make_revisions_grow(has_etcd));
  add(make_acknowledged_writes());
  if (has_etcd) add(make_reads_are_fresh());
  add(make_watch_guarantees());
  add(make_bound_once());
  add_for_components(make_node_capacity());
  add(make_finalizers_honoured());
  add(make_one_controller());
  controller_checkers_.push_back(add_for_components(make_one_pod_per_ordinal()));
  add_for_components(make_scheduled_once());
  add_for_components(make_rollout_limits());
  add(make_identity_kept());
  add_for_components(make_phases_forward());
  add_for_components(make_lease_takeover());
  add(make_unique_addresses());
  add(make_within_rights());
  quiet_checker_ = add_for_components(make_quiet());
  controller_checkers_.push_back(add(make_rest_workloads()));
  controller_checkers_.push_back(add(make_rest_services()));
  controller_checkers_.push_back(add(make_rest_quotas()));
  controller_checkers_.push_back(add_for_components(make_volume_bindings()));
  leftovers_checker_ = add(make_rest_leftovers());
}

Checkers::~Checkers() = default;

void Checkers::committed(const apiserver::Change& change, Instant at) {
  Commit commit(change, ledger_.find(change.key), at);
  interference_->committed(commit);
  commit_ = &commit;
  for (auto& checker : checkers_) checker->check(commit);
  commit_ = nullptr;
  ledger_.apply(change);
}

void Checkers::skipped(apiserver::Revision revision) {
  for (auto& checker : checkers_) checker->skipped(revision);
}

void Checkers::asked(std::string_view actor, const http::Request& request) {
  interference_->asked(actor, request);
}

void Checkers::answered(const Answered& answer, Instant at) {
  interference_->answered(answer, at);
  for (auto& checker : checkers_) checker->answered(answer, at);
}

void Checkers::watch_opened(const WatchOpened& watch, Instant at) {
  for (auto& checker : checkers_) checker->watch_opened(watch, at);
}

void Checkers::watch_line(const WatchLine& line, Instant at) {
  for (auto& checker : checkers_) checker->watch_line(line, at);
}

void Checkers::watch_ended(std::uint64_t stream, Instant at) {
  for (auto& checker : checkers_) checker->watch_ended(stream, at);
}

void Checkers::hub_restarted(apiserver::Revision current, Instant at) {
  for (auto& checker : checkers_) checker->hub_restarted(current, at);
}

void Checkers::came_to_rest(const StoredObjects& objects, Instant at) {
  for (auto& checker : checkers_) checker->came_to_rest(objects, at);
  if (!scope_.has_controllers || interference_->is_component_blocked(at)) return;
  auto state = read_rest_state(objects, ledger_, at, wall_at_start_ + at.time_since_epoch());
  for (auto* checker : controller_checkers_) checker->check_rest(state);
  if (scope_.has_kubelets) leftovers_checker_->check_rest(state);
}

void Checkers::begin_quiet() {
  quiet_checker_->begin_quiet();
}

void Checkers::end_quiet() {
  quiet_checker_->end_quiet();
}

std::vector<CheckerDescription> Checkers::list() const {
  std::vector<CheckerDescription> out;
  for (const auto& checker : checkers_) {
    out.push_back(CheckerDescription{std::string(checker->name()), std::string(checker->rule())});
  }
  return out;
}

void Checkers::add_violation(Violation violation) {
  ++count_;
  if (violations_.size() < kKept) violations_.push_back(std::move(violation));
}

}  // namespace kubeloop::simulator
