// Implements Hub: loads the store, creates the system objects, starts the background tasks, answers requests through
// the handler chain, and stops everything in order.
#include "apiserver/hub/hub.hpp"

#include "apiserver/aggregation/availability.hpp"
#include "apiserver/registry/owed_heartbeats.hpp"
#include "apiserver/server/handler_chain.hpp"
#include "apiserver/system/background.hpp"
#include "apiserver/system/controller.hpp"
#include "libs/base/cancellable.hpp"

namespace kubeloop::apiserver {

namespace {

constexpr Duration kPauseWhileStarting = std::chrono::seconds(1);
constexpr Duration kLongestLeave = std::chrono::seconds(1);

// A shared store may be away for a while. If it refuses for good, because it is full or has a value that cannot be
// decoded, the hub starts all the same: somebody must be able to read and delete.
awaitable<Result<void>> ensure_part(HubPtr hub, const SystemPart* part) {
  for (bool is_first_attempt = true;; is_first_attempt = false) {
    auto made = co_await part->ensure(hub);
    if (made || !hub->store.shared() || hub->serving.is_stopping) co_return made;
    const bool is_passing = made.error().code() == 503 || made.error().code() == 504;
    if (is_first_attempt || !is_passing)
      hub->env.log.error("a system object cannot be written: {}", made.error().message());
    if (!is_passing) co_return Result<void>();
    co_await sleep_for(hub->env, kPauseWhileStarting);
  }
}

}  // namespace

struct Hub::State {
  State(Env env, Store& store, HubOptions options)
      : hub(std::make_shared<HubState>(std::move(env), store, std::move(options))) {
    hub->serving.schema = api::Schema::of(hub->env.release);
  }
  HubPtr hub;
};

Hub::Hub(Env env, Store& store, HubOptions options)
    : state_(std::make_shared<State>(std::move(env), store, std::move(options))) {}

Hub::~Hub() {
  auto hub = state_->hub;
  hub->serving.is_stopping = true;
  hub->watches.close();
  hub->flow.log().close();
  hub->tasks.stop();
}

awaitable<Result<void>> Hub::start() {
  auto hub = state_->hub;
  auto loaded = co_await load(hub);
  if (!loaded) co_return loaded;
  hub->start_random_streams();
  hub->tasks.spawn("changes", follow_changes(hub));
  for (const auto& part : kSystemParts) {
    auto made = co_await ensure_part(hub, &part);
    if (!made) co_return made;
    for (const char* check : part.checks) hub->serving.finished_checks.emplace_back(check);
  }
  hub->tasks.spawn("expiry", expire_objects(hub));
  hub->tasks.spawn("kubernetes-service", maintain_kubernetes_service(hub));
  hub->tasks.spawn("conditions", maintain_conditions(hub));
  hub->tasks.spawn("definitions", maintain_definitions(hub));
  hub->tasks.spawn("remote-apis", check_remote_apis(hub));
  hub->tasks.spawn("compaction", compact_store(hub));
  if (!hub->store.shared() && hub->options.compaction_interval >= std::chrono::hours(1))
    hub->tasks.spawn("history-limit", limit_history(hub));
  if (hub->options.stage_costs.empty()) hub->tasks.spawn("loop-lag", measure_loop_lag(hub));
  hub->tasks.spawn("store-recovery", recover_store(hub));
  if (hub->store.shared()) hub->tasks.spawn("address-claims", repair_address_claims(hub));
  hub->serving.is_started = true;
  co_return Result<void>();
}

void Hub::set_schema(api::SchemaPtr schema) {
  state_->hub->serving.schema = std::move(schema);
}

void Hub::set_secure_port(int port) {
  state_->hub->options.secure_port = port;
}

awaitable<http::Response> Hub::handle(http::Request request) {
  auto hub = state_->hub;
  return handle_request(std::move(hub), std::move(request));
}

std::optional<http::Response> Hub::refuse(const http::Request& head) {
  return refuse_sender(state_->hub, head);
}

awaitable<std::string> Hub::identify(http::Request head) {
  return identify_sender(state_->hub, std::move(head));
}

awaitable<void> Hub::settle_heartbeats() {
  return apiserver::settle_heartbeats(state_->hub, nullptr);
}

bool Hub::is_serving() const {
  return state_->hub->serving.is_started && !state_->hub->serving.is_stopping;
}

std::shared_ptr<FlowLog> Hub::flow_log() const {
  return {state_->hub, &state_->hub->flow.log()};
}

awaitable<void> Hub::until_stopped() {
  auto hub = state_->hub;
  co_await hub->tasks.until_stopped();
}

awaitable<void> Hub::stop() {
  auto hub = state_->hub;
  if (hub->store.shared() && is_serving() && hub->store.write_error().empty()) {
    auto leaving = leave_kubernetes_service(hub);
    co_await with_deadline(hub->env, kLongestLeave, std::move(leaving));
  }
  hub->serving.is_stopping = true;
  interrupt_all_heartbeats(*hub);
  hub->watches.close();
  hub->flow.log().close();
  hub->applied.notify();
  co_await hub->tasks.stop_and_join();
}

}  // namespace kubeloop::apiserver
