// Priority and fairness: FlowControl sorts each request into a flow and a priority level, and lets it run, wait or be
// refused. The request's Ticket holds what it has been given. Owned by the hub; single-threaded. There is no background
// task: the configuration is read again, and seats are lent, when a request arrives or waits.
#pragma once
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "apiserver/fairness/flow_schema.hpp"
#include "apiserver/fairness/level_seats.hpp"
#include "apiserver/fairness/options.hpp"
#include "apiserver/fairness/seats.hpp"
#include "apiserver/fairness/turns.hpp"
#include "apiserver/hub/filters.hpp"
#include "libs/base/metrics.hpp"

namespace kubeloop::apiserver {

// A FlowSchema whose level exists, with the series that its requests count in.
struct ActiveSchema {
  ActiveSchema(std::string name, std::string uid, FlowSchemaSpec spec, metrics::Registry& registry);

  std::string name, uid;
  FlowSchemaSpec spec;
  std::shared_ptr<LevelSeats> level;
  metrics::Series &dispatched, &waiting, &executing, &executing_seats, &estimates, &waits, &executions;
};

class Ticket final : public Seated {
 public:
  explicit Ticket(const RequestContext& ctx) : request(ctx) {}
  Ticket(const Ticket&) = delete;

  // Gives back everything. Must be called before the ticket is destroyed; may be called again.
  void release();
  // The uids of its schema and level, if it has been sorted.
  void add_headers(http::Response& response) const;
  // Whether it is a large list in real time, which works in slices and calls wait_for_turn() between them.
  bool takes_turns() const { return work_ == Turns::Work::kLargeList; }
  awaitable<void> wait_for_turn() const;

  const RequestContext& request;
  std::shared_ptr<const ActiveSchema> schema;  // null: not sorted

 private:
  friend class FlowControl;
  void on_dispatch() override;

  FlowControl* control_ = nullptr;
  std::optional<Turns::Work> work_;  // nothing: it needs no turn
  std::uint64_t client_ = 0;
  std::shared_ptr<Turn> turn_;
  std::unique_ptr<Signal> dispatched_;  // once it waits
  bool is_counted_as_waiting_ = false;
};

// Wraps the body of a list that takes_turns(), so that it is written in turns, and releases the ticket at its end.
// `owner` keeps the ticket and its hub alive.
void keep_until_written(Ticket& ticket, std::shared_ptr<void> owner, http::Response& response);

class FlowControl {
 public:
  // The references must outlive it, and it must outlive the tickets.
  FlowControl(const Env& env, const HubOptions& options, const ObjectMap& objects, metrics::Registry& registry);

  // Call it with the key of every change to the object map.
  void note_change(std::string_view key);
  // The filter: nothing if the request may run now, else a 429, or a coroutine that waits.
  filters::Verdict admit(RequestContext& ctx, Ticket& ticket);

  const FairnessOptions& options() const { return options_; }
  // By name, up to date.
  const std::map<std::string, std::shared_ptr<LevelSeats>>& levels();
  // The metrics of the levels' limits, which are read at a scrape.
  void report(metrics::Registry& out);

 private:
  friend class Ticket;

  void update(Instant now);
  void read_levels();
  void read_schemas();
  const std::shared_ptr<const ActiveSchema>& sort(const RequestContext& ctx) const;
  bool must_wait_for_turn(Ticket& ticket);
  awaitable<filters::Refusal> wait(Ticket* ticket);
  filters::Verdict reject(Ticket& ticket, std::string_view reason);

  const Env& env_;
  const HubOptions& hub_options_;
  FairnessOptions options_;
  const ObjectMap& objects_;
  metrics::Registry& registry_;
  SeatEstimator estimator_;
  std::shared_ptr<Turns> turns_;  // null in virtual time
  std::map<std::string, std::shared_ptr<LevelSeats>> levels_;
  std::vector<std::shared_ptr<const ActiveSchema>> schemas_;  // in matching order
  std::shared_ptr<const ActiveSchema> exempt_, catch_all_;
  bool is_outdated_ = true;
  Instant period_ends_{};
  Instant next_rejection_{};  // if they were evenly spaced
};

// The 429 of priority and fairness, which is plain text.
http::Response too_many_requests_response(int retry_after_seconds);

// The pages below /debug/api_priority_and_fairness/ (debug_pages.cpp). Nothing for any other path.
std::optional<http::Response> serve_fairness_page(FlowControl& control, const Clock& clock, const RequestContext& ctx);

}  // namespace kubeloop::apiserver
