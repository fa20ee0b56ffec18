// Implements FlowControl and Ticket: reads the configuration from the object map, sorts requests, and lets them wait.
#include "apiserver/fairness/flow_control.hpp"

#include <algorithm>

#include "apiserver/kinds/strategies/system_flow_control.hpp"
#include "apiserver/request/responses.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr std::string_view kSchemaKeys = "/registry/flowschemas/";
constexpr std::string_view kLevelKeys = "/registry/prioritylevelconfigurations/";
constexpr Duration kLendingPeriod = 10s;
constexpr Duration kLongestQueuing = 1min;
// A client that ignores Retry-After could fill the event loop with rejections. So in real time they are spaced out.
constexpr Duration kBetweenRejections = 1ms;
constexpr int kRejectionsAtOnce = 100;
constexpr Duration kLongestRejectionDelay = 1s;

namespace flow_metrics {
using metrics::Definition;
using enum metrics::Type;
constexpr std::string_view kFlow = "flow_schema,priority_level";
constexpr double kSeconds[] = {0, 0.005, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 15, 30};
constexpr double kSeats[] = {1, 2, 4, 8, 16, 32, 64, 100};
constexpr Definition kDispatched{kCounter, "apiserver_flowcontrol_dispatched_requests_total", kFlow,
                                 "Requests that have got their seats."};
constexpr Definition kRejected{kCounter, "apiserver_flowcontrol_rejected_requests_total",
                               "flow_schema,priority_level,reason", "Requests that have got no seats."};
constexpr Definition kInQueue{kGauge, "apiserver_flowcontrol_current_inqueue_requests", kFlow, "Requests that wait."};
constexpr Definition kExecutingRequests{kGauge, "apiserver_flowcontrol_current_executing_requests", kFlow,
                                        "Requests that have seats."};
constexpr Definition kExecutingSeats{kGauge, "apiserver_flowcontrol_current_executing_seats", kFlow, "Seats in use."};
constexpr Definition kEstimates{kHistogram, "apiserver_flowcontrol_work_estimated_seats", kFlow,
                                "Seats that a request is charged.", kSeats};
constexpr Definition kWaits{kHistogram, "apiserver_flowcontrol_request_wait_duration_seconds",
                            "execute,flow_schema,priority_level", "Time until a request leaves its queue.", kSeconds};
constexpr Definition kExecutions{kHistogram, "apiserver_flowcontrol_request_execution_seconds",
                                 "flow_schema,priority_level,type", "Time for which a request has seats.", kSeconds};
constexpr Definition kNominal{kGauge, "apiserver_flowcontrol_nominal_limit_seats", "priority_level",
                              "Seats of a level by its shares."};
constexpr Definition kLowerLimit{kGauge, "apiserver_flowcontrol_lower_limit_seats", "priority_level",
                                 "Seats that a level keeps after lending."};
constexpr Definition kUpperLimit{kGauge, "apiserver_flowcontrol_upper_limit_seats", "priority_level",
                                 "Seats that a level may have after borrowing."};
constexpr Definition kCurrentLimit{kGauge, "apiserver_flowcontrol_current_limit_seats", "priority_level",
                                   "Seats that a level has now."};
constexpr Definition kPeakDemand{kGauge, "apiserver_flowcontrol_demand_seats_high_watermark", "priority_level",
                                 "Most seats asked for at once in the last period."};
constexpr Definition kSmoothedDemand{kGauge, "apiserver_flowcontrol_demand_seats_smoothed", "priority_level",
                                     "Seats asked for, smoothed over some minutes."};
}  // namespace flow_metrics

struct ConfiguredSpec {
  std::string uid;
  Json spec;
};

// By name. `exempt` and `catch-all` always count, even while their objects are missing.
std::map<std::string, ConfiguredSpec> configured_specs(const ObjectMap& objects, std::string_view prefix,
                                                       std::vector<NamedSpec> (*defaults)()) {
  std::map<std::string, ConfiguredSpec> specs;
  for (const auto& stored : objects.list(prefix, prefix)) {
    auto& configured = specs[stored->header->name];
    configured.uid = stored->header->uid;
    configured.spec = member(stored->object->copy_document(), "spec");
  }
  if (specs.contains("exempt") && specs.contains("catch-all")) return specs;
  for (auto& [name, spec] : defaults()) {
    const bool is_mandatory = std::string_view(name) == "exempt" || std::string_view(name) == "catch-all";
    if (is_mandatory && !specs.contains(name)) specs[name].spec = std::move(spec);
  }
  return specs;
}

awaitable<filters::Refusal> reject_later(const Env* env, Duration delay, int retry_after_seconds) {
  co_await sleep_for(*env, delay);
  co_return too_many_requests_response(retry_after_seconds);
}

}  // namespace

http::Response too_many_requests_response(int retry_after_seconds) {
  auto response = text_response(429, "Too many requests, please try again later.\n");
  response.headers.set("Retry-After", std::to_string(retry_after_seconds));
  response.headers.set("X-Content-Type-Options", "nosniff");
  return response;
}

ActiveSchema::ActiveSchema(std::string n, std::string u, FlowSchemaSpec s, metrics::Registry& registry)
    : name(std::move(n)),
      uid(std::move(u)),
      spec(std::move(s)),
      dispatched(registry.series(flow_metrics::kDispatched, {name, spec.level})),
      waiting(registry.series(flow_metrics::kInQueue, {name, spec.level})),
      executing(registry.series(flow_metrics::kExecutingRequests, {name, spec.level})),
      executing_seats(registry.series(flow_metrics::kExecutingSeats, {name, spec.level})),
      estimates(registry.series(flow_metrics::kEstimates, {name, spec.level})),
      waits(registry.series(flow_metrics::kWaits, {"true", name, spec.level})),
      executions(registry.series(flow_metrics::kExecutions, {name, spec.level, "regular"})) {}

void Ticket::on_dispatch() {
  if (std::exchange(is_counted_as_waiting_, false)) schema->waiting.add(-1);
  schema->dispatched.add();
  schema->executing.add();
  schema->executing_seats.add(seats);
  schema->waits.observe(queue < 0 ? Duration() : started - request.started);
  if (dispatched_) dispatched_->notify();
}

void Ticket::release() {
  if (turn_) {
    turn_.reset();
    control_->turns_->resume();
  }
  if (phase == Phase::kOutside) return;
  const Instant now = control_->env_.clock.now();
  if (phase == Phase::kExecuting) {
    schema->executing.add(-1);
    schema->executing_seats.add(-seats);
    schema->executions.observe(now - started);
  } else {
    schema->waiting.add(-1);
    ++schema->level->counts.cancelled;
    control_->registry_.series(flow_metrics::kWaits, {"false", schema->name, schema->spec.level})
        .observe(now - request.started);
  }
  schema->level->leave(*this, now);
}

void Ticket::add_headers(http::Response& response) const {
  if (!schema) return;
  response.headers.add("X-Kubernetes-Pf-Flowschema-Uid", schema->uid);
  response.headers.add("X-Kubernetes-Pf-Prioritylevel-Uid", schema->level->uid);
}

awaitable<void> Ticket::wait_for_turn() const {
  return control_->turns_->wait_to_continue(client_);
}

FlowControl::FlowControl(const Env& env, const HubOptions& options, const ObjectMap& objects,
                         metrics::Registry& registry)
    : env_(env),
      hub_options_(options),
      options_(options.fairness ? *options.fairness : FairnessOptions()),
      objects_(objects),
      registry_(registry),
      estimator_(objects),
      turns_(options_.takes_turns ? std::make_shared<Turns>(env) : nullptr) {}

void FlowControl::note_change(std::string_view key) {
  if (key.starts_with(kSchemaKeys) || key.starts_with(kLevelKeys)) is_outdated_ = true;
}

// A level that is gone lives on in the tickets of its requests, with its last limit.
void FlowControl::read_levels() {
  const auto specs = configured_specs(objects_, kLevelKeys, system_priority_levels);
  std::erase_if(levels_, [&specs](const auto& level) { return !specs.contains(level.first); });
  double all_shares = 0;
  for (const auto& [name, configured] : specs) all_shares += LevelSpec(configured.spec).shares;
  const int seats = options_.max_requests_inflight + options_.max_mutating_requests_inflight;
  for (const auto& [name, configured] : specs) {
    auto& level = levels_[name];
    if (!level) level = std::make_shared<LevelSeats>();
    level->uid = configured.uid;
    level->configure(LevelSpec(configured.spec), seats, all_shares);
  }
}

void FlowControl::read_schemas() {
  schemas_.clear();
  for (const auto& [name, configured] : configured_specs(objects_, kSchemaKeys, system_flow_schemas)) {
    FlowSchemaSpec spec(configured.spec);
    const auto level = levels_.find(spec.level);
    if (level == levels_.end()) continue;
    auto schema = std::make_shared<ActiveSchema>(name, configured.uid, std::move(spec), registry_);
    schema->level = level->second;
    if (name == "exempt") exempt_ = schema;
    if (name == "catch-all") catch_all_ = schema;
    schemas_.push_back(std::move(schema));
  }
  std::ranges::stable_sort(schemas_, {}, [](const auto& schema) { return schema->spec.precedence; });
}

void FlowControl::update(Instant now) {
  if (!is_outdated_ && now < period_ends_) return;
  if (std::exchange(is_outdated_, false)) {
    read_levels();
    read_schemas();
  }
  std::vector<SeatClaim> claims;
  for (const auto& [name, level] : levels_) {
    level->end_period(now);
    claims.push_back(level->claim());
  }
  const std::vector<int> limits = divide_seats(claims);
  auto limit = limits.begin();
  for (const auto& [name, level] : levels_) level->begin_period(*limit++, now);
  period_ends_ = now + kLendingPeriod;
}

const std::map<std::string, std::shared_ptr<LevelSeats>>& FlowControl::levels() {
  update(env_.clock.now());
  return levels_;
}

const std::shared_ptr<const ActiveSchema>& FlowControl::sort(const RequestContext& ctx) const {
  if (hub_options_.is_insecure && ctx.user.is_in("system:unauthenticated") && exempt_) return exempt_;
  for (const auto& schema : schemas_) {
    if (schema->spec.matches(ctx.user, ctx.info)) return schema;
  }
  return catch_all_;
}

filters::Verdict FlowControl::admit(RequestContext& ctx, Ticket& ticket) {
  using namespace std::string_view_literals;
  const Instant now = env_.clock.now();
  update(now);
  ticket.control_ = this;
  ticket.schema = sort(ctx);
  if (!ticket.schema) return std::nullopt;
  const ActiveSchema& schema = *ticket.schema;
  LevelSeats& level = *schema.level;
  const std::int64_t seats = estimator_.seats(ctx);
  ticket.seats = seats == 1 ? 1 : static_cast<int>(std::min<std::int64_t>(seats, level.widest_request()));
  schema.estimates.observe(ticket.seats);
  if (!level.spec().is_exempt) ticket.flow = flow_hash(schema.name, schema.spec.distinguisher(ctx.user, ctx.info));
  if (turns_ && ctx.info.verb == "list"sv) {
    ticket.work_ = seats > 1 ? Turns::Work::kLargeList : Turns::Work::kList;
  } else if (turns_ && !level.spec().is_exempt && !ctx.info.is_write()) {
    ticket.work_ = Turns::Work::kRead;
  }
  level.enter(ticket, now);
  if (ticket.phase == Seated::Phase::kOutside) {
    return reject(ticket, level.spec().queues > 0 ? "queue-full" : "concurrency-limit");
  }
  if (ticket.phase == Seated::Phase::kWaiting) {
    ticket.is_counted_as_waiting_ = true;
    schema.waiting.add();
    ticket.dispatched_ = std::make_unique<Signal>();
  } else if (!must_wait_for_turn(ticket)) {
    return std::nullopt;
  }
  return wait(&ticket);
}

bool FlowControl::must_wait_for_turn(Ticket& ticket) {
  if (ticket.work_ && !ticket.turn_) {
    ticket.client_ = flow_hash(ticket.schema->name, ticket.request.user.name);
    ticket.turn_ = turns_->ask_to_start(ticket.client_, *ticket.work_);
  }
  return ticket.turn_ != nullptr;
}

// A request waits for its seats for a quarter of its time limit.
awaitable<filters::Refusal> FlowControl::wait(Ticket* ticket) {
  const RequestContext& ctx = ticket->request;
  const Duration time_limit = ctx.url.has("timeout") ? ctx.timeout : hub_options_.request_timeout;
  const Instant deadline = ctx.started + std::min(time_limit / 4, kLongestQueuing);
  while (ticket->phase == Seated::Phase::kWaiting && env_.clock.now() < deadline) {
    const Instant wake_at = std::min(deadline, period_ends_);
    co_await ticket->dispatched_->wait_until(env_, wake_at);
    update(env_.clock.now());
  }
  if (ticket->phase == Seated::Phase::kWaiting) {
    ticket->release();
    --ticket->schema->level->counts.cancelled;
    ++ticket->schema->level->counts.timed_out;
    auto verdict = reject(*ticket, "time-out");
    if (verdict.must_wait()) verdict.refusal = co_await std::move(verdict.later);
    co_return std::move(verdict.refusal);
  }
  if (must_wait_for_turn(*ticket)) co_await ticket->turn_->given.wait();
  co_return std::nullopt;
}

filters::Verdict FlowControl::reject(Ticket& ticket, std::string_view reason) {
  const ActiveSchema& schema = *ticket.schema;
  const Instant now = env_.clock.now();
  ticket.work_.reset();
  ++schema.level->counts.rejected;
  registry_.series(flow_metrics::kRejected, {schema.name, schema.spec.level, reason}).add();
  const int retry_after = schema.level->retry_after.note_rejection(now);
  next_rejection_ = std::clamp(next_rejection_ + kBetweenRejections, now, now + kLongestRejectionDelay);
  const Duration delay = next_rejection_ - now - kRejectionsAtOnce * kBetweenRejections;
  if (turns_ && delay > Duration::zero()) return reject_later(&env_, delay, retry_after);
  return too_many_requests_response(retry_after);
}

void FlowControl::report(metrics::Registry& out) {
  if (!options_.is_enabled) return;
  for (const auto& [name, level] : levels()) {
    out.series(flow_metrics::kNominal, {name}).set(level->claim().nominal);
    out.series(flow_metrics::kLowerLimit, {name}).set(level->claim().lower);
    out.series(flow_metrics::kUpperLimit, {name}).set(level->claim().upper);
    out.series(flow_metrics::kCurrentLimit, {name}).set(level->limit());
    out.series(flow_metrics::kPeakDemand, {name}).set(level->claim().peak_demand);
    out.series(flow_metrics::kSmoothedDemand, {name}).set(level->claim().smoothed_demand);
  }
}

}  // namespace kubeloop::apiserver
